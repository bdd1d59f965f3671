//! Folders, CSV exports and the list of agents.

use std::fs;
use std::path::Path;

use holdfast_import_export::ImportedRecord;
use holdfast_import_export::archive::read_conversations;
use holdfast_import_export::ucs::{self, Dropped, Summary};

use super::{COMPACT, MODERN, convert, init, pairs, settings};

/// The archive's conversations by start, the summary, and the errors.
fn convert_and_read(source: &Path) -> (Vec<ImportedRecord>, Summary, Vec<String>) {
    let out = tempfile::tempdir().expect("a directory");
    let mut errors = Vec::new();
    let report = |location: &str, error: Option<&ucs::TranscriptError>| {
        errors.extend(
            error.map(|error| format!("{}: {error}", location.rsplit('/').next().unwrap_or(location))),
        );
    };
    let summary = ucs::convert(source, out.path(), &settings(), report).expect("the source is readable");
    let mut conversations = read_conversations(out.path()).expect("the archive is valid");
    conversations.sort_by_key(|conversation| conversation.events[0].at);
    (conversations, summary, errors)
}

fn quoted(xml: &str) -> String {
    format!("\"{}\"", xml.replace('"', "\"\""))
}

#[test]
fn a_bad_file_is_named_and_the_rest_of_the_folder_is_converted() {
    let folder = tempfile::tempdir().unwrap();
    fs::create_dir(folder.path().join("2022")).unwrap();
    let ancient = COMPACT.replace("2017-", "1980-").replace("COMPACT", "ANCIENT");
    for (name, text) in [
        ("2022/a.XML", MODERN),
        ("b.xml", &COMPACT[..300]),
        ("c.xml", COMPACT),
        ("d.xml", COMPACT),
        ("e.xml", &ancient),
        ("._c.xml", "hidden"),
        ("notes.txt", "other"),
    ] {
        fs::write(folder.path().join(name), text).unwrap();
    }
    let (conversations, summary, errors) = convert_and_read(folder.path());
    assert_eq!(conversations, [convert(COMPACT).0, convert(MODERN).0]);
    assert_eq!((summary.converted, summary.failed, summary.dropped[&Dropped::OtherFile]), (2, 3, 1));
    assert!(errors[0].starts_with("b.xml: it is not well-formed XML"), "{errors:?}");
    assert_eq!(errors[1], "d.xml: an earlier transcript has the same `sessionId`");
    assert!(errors[2].starts_with("e.xml: the time of event 1"), "{errors:?}");
}

#[test]
fn an_export_gives_the_same_conversations_however_it_is_saved() {
    let folder = tempfile::tempdir().unwrap();
    let file = folder.path().join("export.csv");
    let table = |header: &str, separator: char| {
        format!("{header}\n1{separator}{}\n\n2{separator}{}\n", quoted(MODERN), quoted(COMPACT))
    };
    let windows = table("Chats\r\n\r\nId;StructuredText", ';');
    for bytes in [
        table("id,structured_text", ',').into_bytes(),
        windows.chars().map(|c| u8::try_from(c).unwrap()).collect(),
        format!("\u{feff}{}", table("ID\tSTRUCTURED_TEXT", '\t'))
            .encode_utf16()
            .flat_map(u16::to_le_bytes)
            .collect(),
    ] {
        fs::write(&file, bytes).unwrap();
        assert_eq!(convert_and_read(&file).0, [convert(COMPACT).0, convert(MODERN).0]);
    }
}

#[test]
fn contact_columns_win_and_bad_rows_are_named() {
    let folder = tempfile::tempdir().unwrap();
    let file = folder.path().join("export.csv");
    let rows = format!("{},mia@example.com,4.9E+11,NULL\n,a@example.com\n\"<chat", quoted(COMPACT.trim()));
    fs::write(&file, format!("structured_text,EmailAddress,Phone,LastName\n{rows}")).unwrap();
    let (conversations, summary, errors) = convert_and_read(&file);
    assert_eq!(
        pairs(&init(&conversations[0]).contact_attributes),
        ["email=mia@example.com", "name=Mia Test"]
    );
    assert_eq!(summary.dropped, [(Dropped::DamagedIdentifier, 1)].into());
    assert_eq!(errors[0], "export.csv, row 3 (line 3): it is empty");
    assert!(
        errors[1].starts_with("export.csv, all remaining rows: row 4 opens a quotation mark"),
        "{errors:?}"
    );
}

#[test]
fn a_source_without_transcripts_writes_nothing() {
    let folder = tempfile::tempdir().unwrap();
    let file = folder.path().join("export.csv");
    let out = folder.path().join("out");
    fs::write(&file, "id,text\n1,hello\n").unwrap();
    let error = |source| ucs::convert(source, &out, &settings(), |_, _| ()).unwrap_err().to_string();
    assert!(error(&file).contains("a column `structured_text`"));
    assert!(error(folder.path()).contains("no transcripts"));
    assert!(!out.exists());
}

#[test]
fn the_list_of_agents_is_checked() {
    let folder = tempfile::tempdir().unwrap();
    let read = |text: &str| {
        fs::write(folder.path().join("agents.csv"), text).unwrap();
        ucs::read_agents(&folder.path().join("agents.csv")).map_err(|error| error.to_string())
    };
    assert_eq!(
        read("Staff\nName;Person ID\nTom;2001\n ida ;'2002\n;2003\n"),
        Ok(settings().agents_by_person_id)
    );
    assert!(read("personId,name\n1,Tom Lee\n").unwrap_err().contains("row 2: `name` must be"));
    assert!(
        read("personId,name\n1,a\n1,b\n")
            .unwrap_err()
            .contains("row 3: an earlier row gives `1` another name")
    );
    assert!(read("2001,tom\n").unwrap_err().contains("a column `personId`"));
}
