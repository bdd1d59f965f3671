//! The converter of the chat history format.

mod bad_input;

use std::fs;
use std::path::PathBuf;

use holdfast_base::limits;
use holdfast_base::types::{AgentId, Audience};
use holdfast_domain::session::event::{Actor, EventKind, Notice, SessionInit};
use holdfast_import_export::ImportedRecord;
use holdfast_import_export::archive::read_conversations;
use holdfast_import_export::chats::{self, Dropped, Report, Settings, session_id};
use serde_json::{Value, json};

const START_SECS: u64 = 1_600_000_000;
const HOUR_SECS: u64 = 3_600;
const DAY_SECS: u64 = 24 * HOUR_SECS;

/// A directory with the input, `files` and the archive.
struct Fixture(tempfile::TempDir);

impl Fixture {
    fn new() -> Self {
        let fixture = Self(tempfile::tempdir().unwrap());
        fs::create_dir(fixture.path("files")).unwrap();
        fixture
    }

    fn path(&self, name: &str) -> PathBuf {
        self.0.path().join(name)
    }

    /// The report, and each error with its place.
    fn convert(&self, input: impl AsRef<[u8]>) -> (Report, Vec<String>) {
        fs::write(self.path("in.jsonl"), input).unwrap();
        let settings = Settings {
            source: "old".to_owned(),
            default_service: "support".to_owned(),
            agents_by_author_id: [("1", "tom"), ("2", "ida")]
                .map(|(id, name)| (id.into(), AgentId(name.into())))
                .into(),
            dropped_key_parts: vec!["Secret".to_owned()],
            files_dir: Some(self.path("files")),
            detect_type: |_, _| Ok("text/plain"),
            render: None,
        };
        let mut errors = Vec::new();
        let report =
            chats::convert(&[self.path("in.jsonl")], &self.path("out"), &settings, |location, error| {
                errors
                    .extend(error.map(|error| format!("{}: {error}", location.rsplit('/').next().unwrap())));
            });
        (report.unwrap(), errors)
    }

    fn conversations(&self) -> Vec<ImportedRecord> {
        read_conversations(&self.path("out")).unwrap()
    }
}

fn customer(seconds: u64, text: &str) -> Value {
    json!({"at": START_SECS + seconds, "from": "customer", "text": text})
}

fn agent(seconds: u64, id: u32, text: &str) -> Value {
    json!({"at": START_SECS + seconds, "from": "agent", "author": {"id": id}, "internal": false, "text": text})
}

fn with(mut object: Value, key: &str, value: Value) -> Value {
    object[key] = value;
    object
}

#[track_caller]
fn convert(chat: &Value) -> (Vec<ImportedRecord>, Report) {
    let fixture = Fixture::new();
    let (report, errors) = fixture.convert(chat.to_string());
    assert_eq!(errors, [""; 0]);
    (fixture.conversations(), report)
}

fn init(conversation: &ImportedRecord) -> &SessionInit {
    let EventKind::Created(init) = &conversation.events[0].kind else { panic!("no creation") };
    init
}

fn texts(conversation: &ImportedRecord) -> Vec<&str> {
    let texts = conversation.events.iter().filter_map(|event| match &event.kind {
        EventKind::Message { text, .. } | EventKind::Note { text, .. } => Some(text.as_str()),
        _ => None,
    });
    texts.collect()
}

/// Each assignment's agent and seconds.
fn assignments(conversation: &ImportedRecord) -> Vec<(&str, u64)> {
    let mut all = Vec::new();
    let mut since = conversation.events[0].at;
    for event in &conversation.events {
        match &event.kind {
            EventKind::Assigned { .. } => since = event.at,
            EventKind::Concluded { agent, .. } => all.push((agent.0.as_str(), event.at.since(since) / 1_000)),
            _ => {}
        }
    }
    all
}

/// Imported conversations are stored under these ids.
#[test]
fn the_ids_of_converted_conversations_never_change() {
    assert_eq!(session_id("old", "7", 1).to_string(), "ea7b87cc-7f9b-8029-bc7a-5f9c769f730e");
}

#[test]
fn fields_become_contact_attributes_and_staff_userdata() {
    let chat = json!({
        "id": 7, "service": "Sales", "subject": "Late parcel", "tags": ["vip", null, "late"], "rating": 4,
        "disposition": "Sent again", "unknown": null,
        "customer": {"name": "Kim", "email": "kim@example.com", "phone": "n/a", "customer": 4711},
        "data": {"id": 1, "order": {"items": [{"sku": "a", "api_token": "x"}]}, "my_secret": "x"},
        "messages": [customer(9, "Hi"), customer(0, "Earlier"), customer(10, " "), agent(20, 3, "Hello")],
    });
    let (conversations, report) = convert(&chat);
    let init = init(&conversations[0]);
    let events = &conversations[0].events;
    assert_eq!(init.service, "sales");
    assert_eq!(
        json!(init.contact_attributes),
        json!({"name": "Kim", "email": "kim@example.com", "customer": "4711"})
    );
    let data = json!({
        "import.source": "old", "import.id": "7", "import.subject": "Late parcel", "import.tags": "vip, late",
        "import.data.id": "1", "import.data.order.items.0.sku": "a",
    });
    assert_eq!(json!(init.data), data);
    assert_eq!(texts(&conversations[0]), ["Hi", "Earlier", "Hello"]);
    assert!(events.is_sorted_by_key(|event| event.at));
    assert!(events.iter().any(|event| event.kind == EventKind::Disposition { code: "Sent again".into() }));
    let dropped = [(Dropped::EmptyMessage, 1), (Dropped::SecretData, 2), (Dropped::Placeholder, 1)];
    assert_eq!(report.summary.dropped, dropped.into());
    assert_eq!(report.summary.unmapped_agents, ["3".to_owned()].into());
}

#[test]
fn customers_see_neither_a_note_nor_its_author_or_files() {
    let mut messages = vec![customer(0, "Hi"), agent(1, 1, "Hello")];
    for (from, id) in [("agent", 1), ("agent", 2), ("agent", 3), ("bot", 4), ("system", 5), ("customer", 6)] {
        let author = json!({"id": id, "name": format!("canary {id}")});
        let files = json!([{"name": "canary.txt"}]);
        messages.push(json!({"at": START_SECS, "from": from, "author": author, "internal": true, "text": "canary", "files": files}));
    }
    let (conversations, _) = convert(&json!({"id": 1, "customer": {"name": "Kim"}, "messages": messages}));
    let public = conversations[0].events.iter().filter(|event| event.audience == Audience::All);
    let shown = public.filter_map(|event| match &event.kind {
        EventKind::Joined(party) => Some(party.nick.as_str()),
        EventKind::Message { text, .. } | EventKind::Note { text, .. } => Some(text.as_str()),
        EventKind::Notice(Notice::File { name, .. }) => Some(name.as_str()),
        _ => None,
    });
    assert_eq!(shown.collect::<Vec<_>>(), ["Kim", "Hi", "tom", "Hello"]);
    assert_eq!((texts(&conversations[0]).len(), assignments(&conversations[0])), (8, vec![("tom", 0)]));
}

#[test]
fn a_thread_is_split_after_a_reply_and_a_day_of_silence_or_after_a_month() {
    let note = with(agent(HOUR_SECS, 1, "note"), "internal", json!(true));
    let messages = [
        vec![customer(0, "a"), note, customer(2 * DAY_SECS, "no reply yet"), agent(4 * DAY_SECS, 1, "b")],
        vec![
            customer(5 * DAY_SECS - 1, "thanks"),
            customer(6 * DAY_SECS - 1, "c"),
            agent(36 * DAY_SECS - 1, 1, "d"),
        ],
        vec![agent(66 * DAY_SECS, 1, "e")],
    ];
    let messages = messages.concat();
    let (parts, report) = convert(&json!({"id": "t", "rating": 5, "messages": messages}));
    let expected = [&["a", "note", "no reply yet", "b", "thanks"][..], &["c", "d"], &["e"]];
    assert_eq!(parts.iter().map(texts).collect::<Vec<_>>(), expected);
    assert_eq!((report.summary.converted, report.parts), (1, 3));
    let link = init(&parts[2]).reopened.as_ref().unwrap();
    assert_eq!((link.thread, link.predecessor), (session_id("old", "t", 1), parts[1].id));
    assert_eq!(init(&parts[2]).creator, Actor::System);

    let (earlier, _) = convert(&json!({"id": "t", "rating": 5, "messages": messages[..7]}));
    assert_eq!(earlier, parts[..2], "reopening a ticket changes none of its parts");
}

#[test]
fn handle_time_ends_at_a_silence_or_a_handover() {
    let mut messages =
        vec![customer(0, "Hi"), agent(60, 1, "a"), agent(100, 2, "b"), customer(130, "Thanks")];
    // For three years, nothing starts a new part.
    messages.extend((1..=55).map(|reminder| agent(reminder * 20 * DAY_SECS, 1, "Any news?")));
    let (parts, _) = convert(&json!({"id": 1, "messages": messages}));
    assert_eq!(assignments(&parts[0]), [vec![("tom", 40), ("ida", 30)], vec![("tom", 0); 55]].concat());
}

#[test]
fn long_texts_are_split_between_numbers_and_a_cut_is_reported() {
    let text = format!("{} 4111 1111 1111 1111 end", "a".repeat(limits::TEXT_BYTES - 10));
    let html = json!({"at": START_SECS, "from": "bot", "html": format!("<p>{}</p>", "ä".repeat(350_000))});
    let (parts, report) = convert(&json!({"id": 1, "messages": [customer(0, &text), html]}));
    let texts = texts(&parts[0]);
    assert_eq!((texts[..2].concat(), texts[1]), (text, " 4111 1111 1111 1111 end"));
    assert!(texts.iter().all(|text| text.len() <= limits::TEXT_BYTES));
    assert_eq!(report.truncated_texts, 1);
}

#[test]
fn an_image_that_is_not_among_the_files_appears_as_deleted() {
    let html = "<img src='listed?a&amp;b'><img src='other'><img src='e' alt='👍'><img src='pixel' width='1'>";
    let listed = json!({"at": START_SECS, "from": "customer", "html": html, "files": [{"name": "a.png", "url": "listed?a&b"}]});
    let alone =
        json!({"at": START_SECS, "from": "customer", "html": "<img src='data:image/png;base64,AA=='>"});
    let (parts, report) = convert(&json!({"id": 1, "messages": [listed, alone]}));
    let names = parts[0].events.iter().filter_map(|event| match &event.kind {
        EventKind::Notice(Notice::File { name, .. }) => Some(name.as_str()),
        _ => None,
    });
    assert_eq!(names.collect::<Vec<_>>(), ["a.png", "image", "image"]);
    assert_eq!(report.summary.dropped, [(Dropped::FileContent, 3)].into());
}

#[test]
fn the_schema_is_complete_without_references() {
    let schema = chats::schema();
    assert!(!schema.to_string().contains("$ref"), "{schema:#}");
    assert_eq!(
        (&schema["required"], &schema["additionalProperties"]),
        (&json!(["id", "messages"]), &json!(false))
    );
    let message = &schema["properties"]["messages"]["items"];
    assert_eq!(
        (&message["required"], &message["then"]["required"]),
        (&json!(["at", "from"]), &json!(["internal"]))
    );
    assert_eq!(message["properties"]["from"]["enum"], json!(["customer", "agent", "bot", "system"]));
}
