//! The archive format: what is written is read, and damage costs only the entries that it hits.

use std::fs;
use std::path::{Path, PathBuf};

use holdfast_base::types::{Audience, Seq, SessionId, Time};
use holdfast_domain::session::event::{Actor, Event, EventKind, SessionInit, StopReason};
use holdfast_import_export::archive::{
    Archive, ArchiveError, ArchiveWriter, FileName, Filter, Origin, read_conversations,
};
use holdfast_import_export::entry::{Entry, Kind, Section};
use holdfast_import_export::{ImportedRecord, InvalidJournal};
use proptest::prelude::*;
use proptest::test_runner::RngSeed;
use tempfile::TempDir;

/// 2026-03-04 at 12:00 UTC.
pub const MARCH: Time = Time(1_772_625_600_000);
pub const MONTH_MS: u64 = 31 * 86_400_000;

fn conversation(number: u8, at: Time, texts: &[String]) -> ImportedRecord {
    let created = EventKind::Created(SessionInit {
        service: "support".into(),
        unit: "demo".into(),
        config_version: 0,
        contact_attributes: Default::default(),
        signed_subject: None,
        creator: Actor::System,
        data: Default::default(),
        reopened: None,
        channel: None,
        has_excerpt: false,
    });
    let messages = texts.iter().map(EventKind::message);
    let kinds =
        [created].into_iter().chain(messages).chain([EventKind::Stopped { reason: StopReason::Done }]);
    let event = |(kind, seq)| Event {
        seq: Seq(seq),
        at,
        by: Actor::System,
        audience: Audience::All,
        request_id: None,
        masked_count: 0,
        kind,
    };
    ImportedRecord { id: SessionId([number; 16]), events: kinds.zip(1..).map(event).collect() }
}

fn small_record(number: u8) -> ImportedRecord {
    conversation(number, MARCH, &[format!("Grüße\r\n{number} 😀")])
}

fn render(event: &Event) -> serde_json::Result<String> {
    serde_json::to_string(&event.kind.redactable_text())
}

/// The archive, and the file of March.
fn write_archive(conversations: &[ImportedRecord]) -> (TempDir, PathBuf) {
    let directory = tempfile::tempdir().unwrap();
    let mut writer =
        ArchiveWriter::create(directory.path(), Origin::Converted).unwrap().with_renderer(render);
    conversations.iter().for_each(|conversation| writer.add(conversation).unwrap());
    writer.finish().unwrap();
    let file = directory.path().join("conversations-2026-03.jsonl");
    (directory, file)
}

fn read_ids_and_damage(directory: &Path) -> (Vec<u8>, Vec<String>) {
    let archive = Archive::open(directory).unwrap();
    let mut ids = Vec::new();
    let mut damage = Vec::new();
    for entry in archive.manifest.files.iter().flat_map(|file| archive.entries(file)) {
        match entry {
            Ok(located) => ids.push(SessionId::parse(&located.entry.id).unwrap().0[0]),
            Err(error) => damage.push(error.to_string().replace("conversations-2026-03.jsonl", "FILE")),
        }
    }
    (ids, damage)
}

fn edit_lines(file: &Path, edit: impl FnOnce(&mut Vec<String>)) {
    let mut lines: Vec<String> = fs::read_to_string(file).unwrap().lines().map(str::to_owned).collect();
    edit(&mut lines);
    fs::write(file, lines.join("\n")).unwrap();
}

#[test]
fn conversations_of_many_months_are_read_as_they_were_written() {
    let spread = |number: u8| conversation(number, Time(MARCH.0 - MONTH_MS * u64::from(number % 40)), &[]);
    let written: Vec<_> = (0..80).map(spread).collect();
    let (directory, _) = write_archive(&written);
    let mut read = read_conversations(directory.path()).unwrap();
    read.sort_by_key(|conversation| conversation.id);
    assert_eq!(read, written);
    assert_eq!(Archive::open(directory.path()).unwrap().manifest.files.len(), 40);
}

#[test]
fn an_archive_that_windows_tools_have_copied_is_read() {
    let written = [small_record(1), small_record(2)];
    let changes: [fn(&str) -> String; 6] = [
        |text| text.replace('\n', "\r\n"),
        |text| format!("\u{feff}{}", text.replace('\n', "\r\n")),
        |text| text.replace('\n', "\r"),
        |text| text.replace('\n', "\r\r\n"),
        |text| text.trim_end().to_owned(),
        |text| format!("{}\n\n", text.replace('\n', " \n")),
    ];
    for change in changes {
        let (directory, file) = write_archive(&written);
        for path in [file, directory.path().join("manifest.json")] {
            fs::write(&path, change(&fs::read_to_string(&path).unwrap())).unwrap();
        }
        assert_eq!(read_conversations(directory.path()).unwrap(), written);
    }
    let (directory, file) = write_archive(&written);
    let text = format!("\u{feff}{}", fs::read_to_string(&file).unwrap());
    fs::write(&file, text.encode_utf16().flat_map(u16::to_le_bytes).collect::<Vec<_>>()).unwrap();
    assert!(read_ids_and_damage(directory.path()).1[0].contains("UTF-16"));
}

#[test]
fn damage_is_named_by_file_and_line() {
    type Case = (fn(&mut Vec<String>), &'static [u8], &'static str);
    let cases: [Case; 7] = [
        (
            |lines| lines[1] = lines[1].replace("Grüße", "Gruesse"),
            &[1, 3],
            "FILE, line 2: the line does not match",
        ),
        (|lines| lines[2].truncate(90), &[1, 2], "FILE, line 3: the line does not end with a checksum"),
        (|lines| lines[0] = "x".repeat(5 << 20), &[2, 3], "FILE, line 1: the line is longer than 4 MiB"),
        (|lines| drop(lines.remove(1)), &[1, 3], "FILE: the file has 2 entries, but the manifest lists 3"),
        (|lines| lines.push(lines[0].clone()), &[1, 2, 3, 1], "FILE: the file has 4 entries"),
        (|lines| lines[1] = lines[0].clone(), &[1, 1, 3], "FILE: the file's lines differ"),
        (Vec::clear, &[], "FILE: the file has 0 entries"),
    ];
    for (edit, ids, message) in cases {
        let (directory, file) = write_archive(&[small_record(1), small_record(2), small_record(3)]);
        edit_lines(&file, edit);
        let (read, damage) = read_ids_and_damage(directory.path());
        assert!(read == ids && damage.len() == 1 && damage[0].starts_with(message), "{read:?} {damage:?}");
    }
    let (directory, file) = write_archive(&[small_record(1)]);
    fs::remove_file(file).unwrap();
    assert!(read_ids_and_damage(directory.path()).1[0].starts_with("FILE: the file cannot be read"));
}

#[test]
fn a_large_conversation_takes_several_lines_and_is_lost_only_as_a_whole() {
    let written = [small_record(1), conversation(2, MARCH, &vec!["x".repeat(32_000); 34]), small_record(3)];
    let (directory, file) = write_archive(&written);
    assert_eq!(read_conversations(directory.path()).unwrap(), written);
    let original = fs::read(&file).unwrap();
    for (line, message) in [(1, "line 2: the line before"), (2, "line 2: the last part")] {
        fs::write(&file, &original).unwrap();
        edit_lines(&file, |lines| drop(lines.remove(line)));
        let (ids, damage) = read_ids_and_damage(directory.path());
        assert!(ids == [1, 3] && damage.len() == 1 && damage[0].contains(message), "{ids:?} {damage:?}");
    }
}

#[test]
fn a_manifest_of_another_format_or_with_a_foreign_file_is_rejected() {
    for (old, new, message) in [
        ("\"format\": 1", "\"format\": 2", "it has format 2"),
        ("conversations-2026-03", "../conversations-2026-03", "is not the name of an archive file"),
        ("{", "", "manifest.json is invalid"),
    ] {
        let (directory, _) = write_archive(&[small_record(1)]);
        let path = directory.path().join("manifest.json");
        fs::write(&path, fs::read_to_string(&path).unwrap().replacen(old, new, 1)).unwrap();
        let error = Archive::open(directory.path()).err().unwrap().to_string();
        assert!(error.contains(message), "{error}");
    }
}

#[test]
fn a_writer_replaces_only_an_archive_of_the_same_origin() {
    let (directory, file) = write_archive(&[small_record(1)]);
    let other = Origin::Exported { store: "other".into(), filter: Filter::default() };
    assert!(matches!(ArchiveWriter::create(directory.path(), other), Err(ArchiveError::NotEmpty(_))));
    let mut writer = ArchiveWriter::create(directory.path(), Origin::Converted).unwrap();
    assert!(!file.exists());
    assert!(matches!(Archive::open(directory.path()), Err(ArchiveError::Incomplete(_))));
    let entry = Entry { kind: Kind::Audit, id: "1".into(), data: Vec::new() };
    writer.append(FileName::for_entry(Section::Audit, MARCH), &entry).unwrap();
    assert_eq!(writer.finish().unwrap().entry_count(), 1);

    let documents = tempfile::tempdir().unwrap();
    fs::write(documents.path().join("letter.txt"), "Dear Kim").unwrap();
    assert!(matches!(
        ArchiveWriter::create(documents.path(), Origin::Converted),
        Err(ArchiveError::NotEmpty(_))
    ));
}

#[test]
fn a_conversation_that_no_node_would_import_is_not_written() {
    type Case = (fn(&mut Vec<Event>), InvalidJournal);
    let cases: [Case; 6] = [
        (Vec::clear, InvalidJournal::Unfinished),
        (|events| drop(events.pop()), InvalidJournal::Unfinished),
        (|events| drop(events.remove(1)), InvalidJournal::OutOfOrder(Seq(3))),
        (|events| events[1].kind = events[0].kind.clone(), InvalidJournal::BadStart),
        (|events| events[0].at = Time(0), InvalidJournal::ImplausibleTime(Seq(1))),
        (
            |events| events[1].kind = EventKind::message("x".repeat(100_000)),
            InvalidJournal::EventTooLarge(Seq(2)),
        ),
    ];
    let directory = tempfile::tempdir().unwrap();
    let mut writer = ArchiveWriter::create(directory.path(), Origin::Converted).unwrap();
    for (edit, expected) in cases {
        let mut conversation = small_record(1);
        edit(&mut conversation.events);
        assert!(
            matches!(writer.add(&conversation), Err(ArchiveError::Invalid(why)) if why == expected),
            "{expected}"
        );
    }
    assert_eq!(writer.finish().unwrap().entry_count(), 0);
}

#[test]
fn a_changed_byte_is_noticed_and_costs_at_most_two_entries() {
    let (directory, file) =
        write_archive(&[small_record(1), small_record(2), small_record(3), small_record(4)]);
    let original = fs::read(&file).unwrap();
    let config =
        ProptestConfig { rng_seed: RngSeed::Fixed(48), failure_persistence: None, ..Default::default() };
    proptest!(config, |(at in 0..original.len(), byte: u8)| {
        prop_assume!(byte != original[at] && !(original[at] == b'\n' && (byte.is_ascii_whitespace() || byte == 0x1a)));
        prop_assume!(at > 1);
        let mut bytes = original.clone();
        bytes[at] = byte;
        fs::write(&file, bytes).unwrap();
        let (ids, damage) = read_ids_and_damage(directory.path());
        prop_assert!(!damage.is_empty() && (2..4).contains(&ids.len()), "{:?} {:?}", ids, damage);
    });
}
