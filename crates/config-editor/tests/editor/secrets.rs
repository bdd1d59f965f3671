//! No secret appears in anything that the editor shows.

use std::sync::Arc;

use holdfast_config::center::{self, Shape, TableInfo};
use holdfast_config_editor::{Proposal, Snapshot};
use proptest::prelude::*;
use serde_json::{Value, json};

use crate::{edit, proposal, review, snapshot_with};

/// The path of every secret key of the schema, with `x` for names.
fn secret_paths(table: &TableInfo, path: &[&'static str]) -> Vec<Vec<&'static str>> {
    let mut paths = Vec::new();
    for key in table.keys.iter().chain(table.variants.iter().flat_map(|variant| &variant.keys)) {
        let mut path = [path, &[key.name]].concat();
        if let Some(table) = key.shape.table() {
            path.extend(matches!(key.shape, Shape::NamedTables(..)).then_some("x"));
            paths.extend(secret_paths(table, &path));
        } else if key.is_hidden || format!("{:?}", key.shape).contains("Secret(") {
            paths.push(path);
        }
    }
    paths
}

/// Everything that a page can get about a version, and about the way to it.
fn all_visible_text(old: &Snapshot, new: Snapshot) -> String {
    let mut shown =
        vec![json!([old.changes_to(&new), old.diff_to(&new), new.changes_to(old), new.diff_to(old)])];
    for section in new.sections() {
        let page = new.search(section.name, "", None, 100).expect("a section");
        shown.extend(page.entries.iter().map(|entry| json!([entry, new.entry(section.name, &entry.name)])));
    }
    let rollback = Proposal::Rollback(Arc::new(new));
    shown.push(json!([review(old, &rollback).report]));
    Value::from(shown).to_string()
}

const STORED: &str = r#"
[service.s]
unit = "u"
queue = "q"
identity_key = <CANARY>
greeting = "See https://ann:CANARY@example.com/?api_key=CANARY&id={{ nick }}"
[agent]
"a.b" = { nick = "A", units = ["u"], roles = ["agent"], password_hash = <$argon2id$v=19$m=8,t=1,p=1$c2FsdA$CANARY> }
[webhook.w]
url = <https://example.com/hooks/CANARY>
"secret" = <whsec_CANARYCANARY> # until May: whsec_CANARYaaaaCANARYaaaa
[bot]
cx.kind = "dialogflow"
cx.url = <https://user:CANARY@example.com/environments/live?x=CANARY>
cx.client_email = "e"
cx.private_key_id = <CANARY>
cx.private_key = """
-----BEGIN PRIVATE KEY-----
CANARY
-----END PRIVATE KEY-----
"""
[channel.wa]
kind = "whatsapp"
service = "s"
business_account_id = "1"
phone_number_id = "2"
token = <CANARY>
app_secret = [
  <CANARY>, # the same as CANARY
  <CANARY2>,
]
[mail]
from = "chat@example.com"
smtp = <smtps://user:CANARY@mail.example.com>
"#;

/// Writes each `<text>` in one of the ways in which TOML writes a string.
fn snapshot_with_canary(canary: &str, styles: &[u8]) -> Snapshot {
    let text = STORED.replace("CANARY", canary);
    let mut styles = styles.iter().cycle();
    let parts = text.split(['<', '>']).enumerate().map(|(index, part)| {
        match styles.next().filter(|_| index % 2 == 1) {
            None => part.to_owned(),
            Some(0) => format!("\"{part}\""),
            Some(1) => format!("'{part}'"),
            Some(2) => format!("'''\n{part}'''"),
            Some(_) => format!("\"\"\"\\\n  {}\\\n\"\"\"", part.replace('@', "\\u0040")),
        }
    });
    snapshot_with(&parts.collect::<String>())
}

proptest! {
    #![proptest_config(ProptestConfig { cases: 12, failure_persistence: None, ..ProptestConfig::default() })]

    #[test]
    fn stored_secrets_are_hidden_however_they_are_written(
        canaries in prop::array::uniform2("[a-zA-Z0-9]{16}"),
        styles in prop::collection::vec(0..4_u8, 23),
    ) {
        let [old, new] = canaries.each_ref().map(|canary| snapshot_with_canary(canary, &styles));
        let shown = all_visible_text(&snapshot_with(""), snapshot_with_canary(&canaries[1], &styles)) + &all_visible_text(&old, new);
        prop_assert!(canaries.iter().all(|canary| !shown.contains(canary)), "{}", shown);
        prop_assert!(shown.contains("(hidden, new)"), "a diff must show that a secret changed");
    }

    #[test]
    fn every_secret_key_of_the_schema_is_hidden_as_a_value_and_in_comments(canary in "[a-zA-Z0-9]{16}", form in 0..4_usize) {
        let paths = secret_paths(&center::keys(), &[]);
        prop_assert!(paths.len() > 30, "{:?}", paths);
        let value = [json!(canary), json!([canary, canary]), json!(format!("a\n{canary}\nb")), json!(format!("https://example.com/{canary}"))];
        let mut comments = String::new();
        for path in &paths {
            let (name, key) = if path[1] == "x" { ("x", path[2..].join(".")) } else { ("", path[1..].join(".")) };
            let edit = json!({ "section": path[0], "name": name, "create": true, "set": { &key: value[form] } });
            let report = review(&snapshot_with(""), &proposal(json!([edit]))).report;
            prop_assert!(!report.diff.hunks.is_empty() && !json!(report).to_string().contains(&canary), "{:?}", report);
            comments += &[
                format!("# {key} = \"{canary}\"\n"),
                format!("#{key}=[\n#  '{canary}',\n#]\n"),
                format!("# {key} = \"\"\"\n# a\n\n# {canary}\"\"\"\n"),
                format!("## x = {{ a = 1, \"{key}\" = '{canary}' }}\n"),
            ][form];
        }
        let shown = all_visible_text(&snapshot_with(""), snapshot_with(&format!("[tag.t]\n{comments}# The end stays visible.\n")));
        prop_assert!(!shown.contains(&canary) && shown.contains("The end stays visible."), "{}", shown);
    }
}

#[test]
fn placeholders_that_come_back_keep_their_secrets() {
    let base = snapshot_with_canary("0123456789abcdef", &[0]);
    let unchanged = base.sections().into_iter().flat_map(|section| {
        let entries = base.search(section.name, "", None, 100).expect("a section").entries.into_iter();
        entries.map(move |entry| json!({ "section": section.name, "name": entry.name, "set": entry.values }))
    });
    assert_eq!(edit(&base, unchanged.collect()).text(), base.text());

    let channel = |set: Value| json!([{ "section": "channel", "name": "wa", "set": set }]);
    let rotated = edit(&base, channel(json!({ "app_secret": ["file:new", "(hidden 2)"] })));
    assert!(rotated.text().contains("[\n  \"file:new\",\n  \"0123456789abcdef2\",\n]"), "{}", rotated.text());
    let values = rotated.entry("channel", "wa").expect("a channel").entry.values;
    assert_eq!(values["app_secret"], json!(["file:new", "(hidden 2)"]));

    let copied = review(&base, &proposal(channel(json!({ "title": "(hidden)" })))).report.errors;
    assert!(copied[0].message.contains("matches no stored value"), "{copied:?}");
    let literal = review(&rotated, &proposal(channel(json!({ "app_secret": "typed" })))).report;
    assert!(literal.changes.changes[0].secret && !json!(literal).to_string().contains("typed"));
}
