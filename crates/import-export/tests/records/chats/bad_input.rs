//! Invalid lines, other formats, paths, and the ways in which a file is saved.

use std::fs;
use std::os::unix::fs::symlink;

use holdfast_domain::session::event::EventKind;
use serde_json::{Value, json};

use super::{Fixture, START_SECS, agent, customer, with};

fn chat(id: impl Into<Value>, message: Value) -> Value {
    json!({"id": id.into(), "messages": [message]})
}

fn valid_chat(id: u32) -> Value {
    chat(id, customer(0, "Grüße 👋"))
}

#[test]
fn an_invalid_line_is_named_and_the_others_are_converted() {
    let message = |key, value| chat(2, with(agent(0, 1, "Hi"), key, value)).to_string();
    let field = |key, value| with(valid_chat(2), key, value).to_string();
    let html = |html: String| chat(2, json!({"at": START_SECS, "from": "bot", "html": html})).to_string();
    for (line, expected) in [
        ("{\"id\": 2,".to_owned(), "invalid JSON at column 9"),
        ("[".repeat(1_000), "recursion limit"),
        ("7".to_owned(), "expected an object with `id` and `messages`"),
        (" ".repeat(16 << 20) + "{}", "it is longer than 16 MiB"),
        (field("id", Value::Null), "missing field `id`"),
        (field("id", json!(1.5)), "`id`: must be a string or an integer"),
        (field("id", json!(" ")), "`id`: must have 1 to 256 bytes"),
        (field("id", json!("1")), "`id`: must be unique"),
        (field("title", json!("x")), "unknown field `title`, expected one of `id`"),
        (field("rating", json!(6)), "`rating`: must be from 1 to 5"),
        (field("messages", json!([])), "`messages`: must have a message"),
        (field("error", json!("TooBig")), "the conversation 2 is incomplete: TooBig"),
        (message("at", Value::Null), "`messages[0]`: missing field `at`"),
        (
            message("at", json!(START_SECS * 1_000)),
            "`messages[0].at`: must be in Unix seconds, not milliseconds",
        ),
        (message("at", json!("2024-05-01T09:30:00")), "`messages[0].at`: must be RFC 3339 with an offset"),
        (message("at", json!(-1)), "`messages[0].at`: must be between the years"),
        (message("from", json!("user")), "`messages[0].from`: unknown variant `user`, expected one of"),
        (message("internal", Value::Null), "`messages[0].internal`: must be true or false"),
        (message("internal", json!("no".repeat(9_999))), "expected a boolean"),
        (message("private", json!(true)), "unknown field `private`"),
        (message("html", json!("<p>Hi")), "`messages[0].html`: must be absent"),
        (html("<div>".repeat(300)), "`messages[0].html`: the HTML is nested"),
        (html("a".repeat((2 << 20) + 1)), "`messages[0].html`: the HTML is larger than 2 MiB"),
    ] {
        let folder = Fixture::new();
        let (report, errors) = folder.convert(format!("{}\n\n{line}\n{}\n", valid_chat(1), valid_chat(3)));
        let [error] = &errors[..] else { panic!("{expected}: {errors:?}") };
        assert!(error.starts_with("in.jsonl, line 3: ") && error.contains(expected), "{expected}: {error}");
        assert!(error.len() < 500, "{expected}");
        assert_eq!((report.summary.failed, folder.conversations().len()), (1, 2));
    }
}

#[test]
fn another_format_gets_one_error_and_replaces_no_archive() {
    let folder = Fixture::new();
    assert_eq!(folder.convert(" \n").1, ["in.jsonl: it is empty"]);
    assert!(!folder.path("out").exists());
    let (_, errors) = folder.convert(format!("garbage\n{}", valid_chat(1)));
    assert!(errors[0].starts_with("in.jsonl, line 1: invalid JSON"), "{errors:?}");
    let archived = folder.conversations();
    for input in [
        json!([valid_chat(1), valid_chat(2)]).to_string(),
        format!("[\n{},\n{}\n]", valid_chat(1), valid_chat(2)),
        format!("{:#}", valid_chat(1)),
        "{\"type\":\"conversation\",\"id\":\"1\",\"conversation_parts\":{}}\n".repeat(500),
        "{\"id\":1,\"status\":\"closed\",\"comments\":[]}\n".repeat(2),
        "{\"id\":1,\"inbox_id\":1,\"messages\":[{\"content\":\"Hi\"}]}\n".repeat(2),
        "id,text\n1,Hi\n".to_owned(),
    ] {
        let (report, errors) = folder.convert(&input);
        let [error] = &errors[..] else { panic!("{input}: {errors:?}") };
        assert!(error.contains("JSON Lines") && error.contains("recipes"), "{error}");
        assert_eq!((report.summary.converted, &folder.conversations()), (0, &archived));
    }
    let (_, errors) = folder.convert(with(valid_chat(5), "rating", json!(0)).to_string());
    assert_eq!(errors, ["in.jsonl, line 1: `rating`: must be from 1 to 5"]);
    assert_eq!(folder.conversations(), archived);
}

#[test]
fn encodings_and_line_endings_give_the_same_archive() {
    let folder = Fixture::new();
    let text = format!("{}\n{}\n", valid_chat(1), valid_chat(2));
    folder.convert(&text);
    let expected = folder.conversations();
    let windows = format!("\u{feff}{}", text.replace('\n', "\r\n"));
    let wide =
        |text: &str, bytes: fn(u16) -> [u8; 2]| text.encode_utf16().flat_map(bytes).collect::<Vec<_>>();
    for saved in [
        windows.clone().into_bytes(),
        text.replace('\n', "\r").into_bytes(),
        format!("\n{}", text.replace('\n', "\n \n\u{feff}")).into_bytes(),
        text.trim_end().into(),
        wide(&windows, u16::to_le_bytes),
        wide(&windows, u16::to_be_bytes),
    ] {
        assert_eq!((folder.convert(&saved).1, &folder.conversations()), (Vec::new(), &expected));
    }
    let (_, errors) = folder.convert([text.as_bytes(), b"{\"id\":\"caf\xe9\"}"].concat());
    assert!(errors[0].starts_with("in.jsonl, line 3: the text is not UTF-8"), "{errors:?}");
}

#[test]
fn only_files_below_the_directory_are_copied() {
    let folder = Fixture::new();
    fs::write(folder.path("private.txt"), "private").unwrap();
    fs::write(folder.path("files/a.txt"), "shared").unwrap();
    symlink(folder.path("private.txt"), folder.path("files/link")).unwrap();
    symlink(folder.path(""), folder.path("files/up")).unwrap();
    symlink("a.txt", folder.path("files/inside")).unwrap();
    let absolute = folder.path("files/a.txt").display().to_string();
    let paths =
        ["../private.txt", "../none", &absolute, "link", "up/private.txt", ".", "inside", "none/b.txt"];
    let lines = paths.map(|path| {
        let files = json!([{"name": "a.txt", "path": "a.txt"}, {"name": "b.txt", "path": path}]);
        chat(path, with(customer(0, ""), "files", files)).to_string()
    });
    let (report, errors) = folder.convert(lines.join("\n"));
    assert!(errors.iter().all(|error| error.contains("`messages[0].files[1].path`: must")), "{errors:?}");
    assert_eq!((errors.len(), report.copied_files, report.missing_files), (6, 3, 1));
    let copies = fs::read_dir(folder.path("out/files/2020-09")).unwrap();
    let copies: Vec<_> = copies.map(|copy| fs::read_to_string(copy.unwrap().path()).unwrap()).collect();
    assert_eq!(copies, ["shared"; 3]);
    let deleted = folder.conversations().into_iter().map(|conversation| {
        conversation.events.iter().filter(|event| matches!(event.kind, EventKind::FileDeleted { .. })).count()
    });
    assert_eq!(deleted.collect::<Vec<_>>(), [0, 1]);
}
