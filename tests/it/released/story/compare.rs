//! Whether a response contains a recorded one.

use serde_json::Value;

pub const fn json_type(value: &Value) -> &'static str {
    match value {
        Value::Null => "null",
        Value::Bool(_) => "bool",
        Value::Number(_) => "number",
        Value::String(_) => "string",
        Value::Array(_) => "array",
        Value::Object(_) => "object",
    }
}

/// Checks that the current response (`current`) contains everything in the recorded response (`recorded`).
/// The current response may have more fields and list items, and longer strings.
pub fn check_compatible(recorded: &Value, current: &Value) -> Result<(), String> {
    let other = || Err(format!("{current} instead of {recorded}"));
    match (recorded, current) {
        (Value::Null, _) => Ok(()),
        (Value::Object(recorded), Value::Object(now)) => recorded.iter().try_for_each(|(name, recorded)| {
            let now = now.get(name).ok_or_else(|| format!("no {name} in {current}"))?;
            // Timers add events, such as `away`, to an open conversation, so its `last_activity` may be later
            // than recorded. RFC 3339 timestamps can be compared as strings.
            if name == "last_activity" && current["state"] != "closed" && now.as_str() > recorded.as_str() {
                return Ok(());
            }
            check_compatible(recorded, now).map_err(|other| format!("{name}: {other}"))
        }),
        (Value::Array(recorded), Value::Array(now)) => {
            let mut now = now.iter();
            recorded.iter().try_for_each(|recorded| {
                let found = now.by_ref().any(|now| check_compatible(recorded, now).is_ok());
                if found { Ok(()) } else { Err(format!("{recorded} is missing from {current}")) }
            })
        }
        (Value::String(any), now) if any.strip_prefix('~') == Some(json_type(now)) => Ok(()),
        (Value::String(recorded), Value::String(now)) if now.starts_with(recorded.as_str()) => Ok(()),
        _ if recorded == current => Ok(()),
        _ => other(),
    }
}

#[test]
fn a_response_may_add_values_but_not_remove_or_change_them() {
    let recorded = serde_json::json!({"a": 1, "b": ["x", {"c": "~string"}]});
    let is_compatible = |now: Value| check_compatible(&recorded, &now).is_ok();
    assert!(is_compatible(serde_json::json!({"a": 1, "b": ["x", "y", {"c": "d", "e": 2}], "f": null})));
    assert!(!is_compatible(serde_json::json!({"a": 2, "b": ["x", {"c": "d"}]})));
    assert!(!is_compatible(serde_json::json!({"a": 1, "b": [{"c": "d"}, "x"]})), "expected a mismatch");
    assert!(!is_compatible(serde_json::json!({"a": 1, "b": ["x", {"c": 7}]})));
    assert!(!is_compatible(serde_json::json!({"b": ["x", {"c": "d"}]})));
}

#[test]
fn only_an_open_conversation_may_have_later_activity() {
    let head = |state, time| serde_json::json!({"state": state, "last_activity": time});
    let early = "2026-12-26T18:13:14.450Z";
    let late = "2026-12-26T18:13:34.450Z";
    assert!(check_compatible(&head("new", early), &head("new", late)).is_ok());
    assert!(check_compatible(&head("new", late), &head("new", early)).is_err());
    assert!(check_compatible(&head("closed", early), &head("closed", late)).is_err());
}
