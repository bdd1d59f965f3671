//! What edits do to the text, and how they are reported.

use holdfast_config_editor::{Caller, LineKind};
use serde_json::json;

use crate::{HASH, accepted, added_text, agent, edit, parse, proposal, review, snapshot_with};

#[test]
fn only_the_edited_values_change() {
    let base = snapshot_with(
        r#"# The shop.
[service.shop]   # busy
  timers.leave_after = '5m'   # short
  unit = 'u'
  # Chosen in May.
  title = "Shop"
  queue   =   "q"
  timers.idle_alert_after = "10m"
  dispositions = [
    # Good news.
    "sold",  # counted
    "lost",  # not counted
  ]
# flow = "old"

# ---- Tags ----

# Old.
[tag.old]
title = "Old"

[tag.vip]
"#,
    );
    let set = json!({ "timers.leave_after": "6m", "timers.idle_close_after": "9m", "greeting": "Hi", "dispositions": ["new", "sold"] });
    let edited = edit(
        &base,
        json!([
            { "section": "service", "name": "shop", "set": set, "unset": ["title"] },
            { "section": "tag", "name": "old", "delete": true },
            { "section": "service", "name": "help", "create": true, "set": { "queue": "q", "unit": "u" } },
            { "section": "privacy" },
        ]),
    );
    assert_eq!(
        added_text(&edited),
        r#"# The shop.
[service.shop]   # busy
  timers.leave_after = "6m"   # short
  unit = 'u'
  # Chosen in May.
  queue   =   "q"
  timers.idle_alert_after = "10m"
  timers.idle_close_after = "9m"
  dispositions = [
    "new",
    # Good news.
    "sold",  # counted
  ]
  greeting = "Hi"
# flow = "old"

[service.help]
unit = "u"
queue = "q"

# ---- Tags ----

[tag.vip]

[privacy]
"#
    );
}

#[test]
fn reordered_tables_of_a_list_keep_their_comments() {
    let service = "[service.s]\nunit = \"u\"\nqueue = \"q\"\n";
    let email = "\n# Mail.\n[[service.s.fields]]\nname = \"email\"\n";
    let order = "\n# Order.\n[[service.s.fields]]\nname = \"order\"\n";
    let base = snapshot_with(&format!("{service}{email}{order}"));
    let fields = json!([{ "name": "order", "required": true }, { "name": "city" }, { "name": "email" }]);
    let edited = edit(&base, json!([{ "section": "service", "name": "s", "set": { "fields": fields } }]));
    assert_eq!(
        added_text(&edited),
        format!("{service}{order}required = true\n\n[[service.s.fields]]\nname = \"city\"\n{email}")
    );
}

#[test]
fn the_example_files_survive_an_edit_and_its_reversal() {
    for text in [
        include_str!("../../../../config/center.example.toml"),
        include_str!("../../../../config/flows.example.toml"),
        include_str!("../../../../config/demo.toml"),
    ] {
        for written in [text.to_owned(), format!("\u{feff}{}", text.trim_end().replace('\n', "\r\n"))] {
            let added = edit(
                &parse(&written),
                json!([{ "section": "unit", "name": "x", "create": true, "set": { "title": "X" } }]),
            );
            assert_eq!(
                edit(&added, json!([{ "section": "unit", "name": "x", "delete": true }])).text(),
                text
            );
        }
    }
}

#[test]
fn a_report_has_the_changes_in_words_and_by_line() {
    let edits =
        json!([{ "section": "unit", "name": "u", "set": { "title": "V" } }, { "section": "privacy" }]);
    let report = review(&snapshot_with(""), &proposal(edits)).report;
    let texts: Vec<_> = report.changes.changes.iter().map(|change| change.text.as_str()).collect();
    assert_eq!(texts, ["Change title of unit u from \"U\" to \"V\"", "Add privacy"]);
    let lines =
        report.diff.hunks.iter().flat_map(|hunk| &hunk.lines).filter(|line| line.kind != LineKind::Same);
    let lines: Vec<_> =
        lines.map(|line| (line.kind, line.text.as_str())).filter(|(_, text)| !text.is_empty()).collect();
    assert_eq!(
        lines,
        [
            (LineKind::Removed, "title = \"U\""),
            (LineKind::Added, "title = \"V\""),
            (LineKind::Added, "[privacy]")
        ]
    );
}

#[test]
fn an_error_names_its_edit_and_key() {
    let base = snapshot_with(&agent("a.b@example.com", "\"agent\"", HASH));
    let cases = [
        (
            json!({ "section": "agent", "name": "a.b@example.com", "set": { "capacity": -1 } }),
            Some("capacity"),
            "must be",
        ),
        (
            json!({ "section": "agent", "name": "a.b@example.com", "set": { "nik": "x" } }),
            Some("nik"),
            "unknown key",
        ),
        (json!({ "section": "queue", "name": "q", "set": { "unit": null } }), Some("unit"), "null"),
        (json!({ "section": "queue", "name": "q", "set": { "a b": 1 } }), Some("a b"), "TOML key"),
        (json!({ "section": "queue", "name": "q", "create": true }), None, "already exists"),
        (json!({ "section": "queue", "name": "r" }), None, "does not exist"),
        (json!({ "section": "queue", "name": "x]\n[key.y", "create": true }), None, "name"),
        (json!({ "section": "queues", "name": "q" }), None, "queue"),
        (json!({ "section": "mail", "name": "m" }), None, "single table"),
        (json!({ "section": "queue", "name": "q", "password": "long enough" }), None, "only an agent"),
        (json!({ "section": "queue", "name": "q", "toml": "" }), None, "only a flow"),
    ];
    for (wrong, key, message) in cases {
        let outcome = review(&base, &proposal(json!([{ "section": "privacy" }, wrong])));
        let error = outcome.report.errors.first().unwrap_or_else(|| panic!("{wrong} was accepted"));
        assert_eq!((error.edit, error.key.as_deref()), (Some(1), key), "{error:?}");
        assert!(error.message.contains(message) && outcome.new_version.is_none(), "{error:?}");
    }
}

#[test]
fn only_new_warnings_are_reported() {
    let base = snapshot_with("[service.s]\nunit = \"u\"\nqueue = \"q\"\n");
    let keep =
        review(&base, &proposal(json!([{ "section": "service", "name": "s", "set": { "keep": "30d" } }])));
    let [warning] = &keep.report.warnings[..] else { panic!("{:?}", keep.report.warnings) };
    assert!(warning.key.as_deref() == Some("keep") && warning.message.contains("contacts_keep"));
    assert_eq!(review(&accepted(keep), &proposal(json!([{ "section": "privacy" }]))).report.warnings, []);
}

#[test]
fn admins_are_warned_when_they_remove_their_own_access() {
    let base = snapshot_with(&agent("sue", "\"admin\"", HASH));
    let sue = Caller::Agent(holdfast_base::types::AgentId("sue".into()));
    let key = Caller::ApiKey("ops".into());
    for (edit, expected) in [
        (json!({ "section": "agent", "name": "sue", "set": { "nick": "S" } }), [false, false]),
        (json!({ "section": "agent", "name": "sue", "set": { "roles": ["agent"] } }), [true, false]),
        (json!({ "section": "agent", "name": "sue", "delete": true }), [true, false]),
        (json!({ "section": "key", "name": "ops", "set": { "key_sha256": "b2".repeat(32) } }), [false, true]),
    ] {
        let warned = [&sue, &key]
            .map(|caller| proposal(json!([edit])).review(&base, caller).report.removes_own_access);
        assert_eq!(warned, expected, "{edit}");
    }
}

#[test]
fn five_thousand_agents_are_paged_searched_and_edited() {
    let name = |n: usize| format!("agent-{n:04}@example.com");
    let nick = |n: usize| if n % 20 == 7 { "Jürgen Müller" } else { "Kim" };
    let create = |n| {
        let set = json!({ "nick": nick(n), "units": ["u"], "roles": ["agent"], "password_hash": HASH });
        json!({ "section": "agent", "name": name(n), "create": true, "set": set })
    };
    let outcome = review(&snapshot_with(""), &proposal((0..5_000).rev().map(create).collect()));
    assert_eq!((outcome.report.changes.change_count, outcome.report.changes.changes.len()), (5_000, 1_000));
    assert!(outcome.report.diff.truncated);
    let large = accepted(outcome);
    let find = |query: &str| {
        let mut names = Vec::new();
        let mut cursor = None;
        loop {
            let page = large.search("agent", query, cursor.as_deref(), 100).expect("a section");
            names.extend(page.entries.into_iter().map(|entry| entry.name));
            cursor = page.cursor;
            if cursor.is_none() {
                assert_eq!(page.total, names.len());
                return names;
            }
        }
    };
    assert_eq!(find(""), (0..5_000).map(name).collect::<Vec<_>>());
    assert_eq!(find("MULLER jür"), (7..5_000).step_by(20).map(name).collect::<Vec<_>>());
    assert_eq!(find("agent-4711@"), [name(4_711)]);
    assert!(find("c2FsdHNhbHQ").is_empty(), "a search must not reveal a hash");
}

#[test]
fn only_a_shorter_retention_delay_gets_a_warning() {
    for (delay, expected) in [("0s", 1), ("1d", 0), ("2d", 0)] {
        let edits = json!([{ "section": "privacy", "set": { "retention_delay": delay } }]);
        let report = review(&snapshot_with(""), &proposal(edits)).report;
        let found = report.warnings.iter().filter(|warning| warning.path == "privacy.retention_delay");
        assert_eq!((report.errors.len(), found.count()), (0, expected), "{delay}");
    }
}
