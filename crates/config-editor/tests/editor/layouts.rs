//! Edits give the same values, and keep comments, however the tables are written.

use holdfast_config::center::toml_key;
use proptest::prelude::*;
use serde_json::{Map, Value, json};

use crate::{HASH, edit, parse};

fn model() -> Value {
    let agent = json!({ "nick": "N", "units": ["u"], "roles": ["agent"], "password_hash": HASH, "skills": { "de": 2 } });
    json!({
        "unit": { "u": { "title": "U" } },
        "queue": { "q": { "unit": "u" }, "spare": { "unit": "u", "limit": 5 } },
        "skill": { "de": {}, "en": {} },
        "agent": { "ann": agent, "b.c@example.com": agent },
        "privacy": { "audit_keep": "30d" },
        "service": { "s": {
            "unit": "u",
            "queue": "q",
            "greeting": { "en": "Hello", "de": "Hallo" },
            "timers": { "leave_after": "5m", "idle_alert_after": "10m" },
            "fields": [{ "name": "email" }, { "name": "order", "label": { "en": "Order" } }],
        } },
    })
}

fn edits() -> Vec<Value> {
    let service = |change: &str, value: Value| json!({ "section": "service", "name": "s", change: value });
    let fields = json!([{ "name": "order", "label": { "en": "Order", "de": "Nr." } }, { "name": "city" }]);
    let zoe = json!({ "nick": "Zoë \"Z\"", "units": ["u"], "roles": ["agent"], "password_hash": HASH });
    vec![
        service("set", json!({ "timers.leave_after": "7m", "timers.idle_close_after": "2m" })),
        service("unset", json!(["timers.leave_after", "timers.idle_alert_after"])),
        service("set", json!({ "greeting": "Two\nlines # no comment", "limits.burst": 9 })),
        service("set", json!({ "greeting.fr": "Salut", "title": "T" })),
        service("set", json!({ "fields": fields })),
        service("set", json!({ "fields": [] })),
        json!({ "section": "agent", "name": "b.c@example.com", "set": { "skills": { "en": 5 }, "capacity": 3 } }),
        json!({ "section": "agent", "name": "ann", "unset": ["skills.de"] }),
        json!({ "section": "agent", "name": "z.z@example.com", "create": true, "set": zoe }),
        json!({ "section": "queue", "name": "spare", "delete": true }),
        json!({ "section": "skill", "name": "en", "set": { "title": "English" } }),
        json!({ "section": "privacy", "unset": ["audit_keep"] }),
        json!({ "section": "reports", "set": { "zone": "UTC" } }),
        json!({ "section": "tag", "name": "vip", "create": true }),
    ]
}

/// Writes each table with a header, with dotted keys or inline, as the next choice says.
struct Writer<I> {
    choices: I,
}

fn inline(value: &Value) -> String {
    match value {
        Value::Object(table) => {
            let pairs: Vec<_> =
                table.iter().map(|(key, value)| format!("{} = {}", toml_key(key), inline(value))).collect();
            format!("{{ {} }}", pairs.join(", "))
        }
        Value::Array(values) => format!("[{}]", values.iter().map(inline).collect::<Vec<_>>().join(", ")),
        _ => value.to_string(),
    }
}

impl<I: Iterator<Item = u8>> Writer<I> {
    /// The statements of a table, and the tables with headers below it. Paths end with a dot.
    fn table(&mut self, table: &Map<String, Value>, path: &str, dotted: &str) -> (String, String) {
        let mut statements = String::new();
        let mut tables = String::new();
        for (key, value) in table {
            let full = format!("{path}{}", toml_key(key));
            let key = format!("{dotted}{}", toml_key(key));
            match (value, self.choices.next().unwrap_or_default() % 5) {
                (Value::Object(below), choice @ 0..=2) => {
                    let (own, nested) = self.table(below, &format!("{full}."), "");
                    let is_implied = own.is_empty() && !nested.is_empty() && choice > 0;
                    tables += &if is_implied {
                        nested
                    } else {
                        format!("\n# above {full}\n[{full}]\n{own}{nested}")
                    };
                }
                (Value::Object(below), 3) if !below.is_empty() => {
                    let (own, nested) = self.table(below, &format!("{full}."), &format!("{key}."));
                    statements += &own;
                    tables += &nested;
                }
                (Value::Array(items), 0..=2) if items[0].is_object() => {
                    for item in items.iter().filter_map(Value::as_object) {
                        let (own, nested) = self.table(item, &format!("{full}."), "");
                        tables += &format!("\n[[{full}]]\n{own}{nested}");
                    }
                }
                _ => statements += &format!("# about {full}\n{key} = {}\n", inline(value)),
            }
        }
        (statements, tables)
    }
}

fn write(choices: Vec<u8>) -> String {
    let (statements, tables) =
        Writer { choices: choices.into_iter() }.table(model().as_object().expect("a table"), "", "");
    statements + &tables
}

proptest! {
    #![proptest_config(ProptestConfig { cases: 150, failure_persistence: None, ..ProptestConfig::default() })]

    #[test]
    fn edits_do_not_depend_on_the_layout(
        choices in prop::collection::vec(any::<u8>(), 60),
        chosen in prop::sample::subsequence(edits(), 1..6),
    ) {
        let (text, chosen) = (write(choices), Value::from(chosen));
        let expected = edit(&parse(&write(vec![4; 60])), chosen.clone());
        let edited = edit(&parse(&text), chosen);
        prop_assert_eq!(expected.changes_to(&edited).changes, [], "{}", edited.text());
        // These tables may be removed, with their comments.
        let stays = |line: &&str| {
            line.starts_with('#') && !["spare", "timers", "greeting", "fields", "skills"].iter().any(|key| line.contains(key))
        };
        prop_assert!(text.lines().filter(stays).eq(edited.text().lines().filter(stays)), "{}", edited.text());
    }
}
