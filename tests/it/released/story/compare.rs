//! Whether a response contains a recorded one.

use serde_json::Value;

pub const fn kind(value: &Value) -> &'static str {
    match value {
        Value::Null => "null",
        Value::Bool(_) => "bool",
        Value::Number(_) => "number",
        Value::String(_) => "string",
        Value::Array(_) => "array",
        Value::Object(_) => "object",
    }
}

/// Checks that the current response (`is`) contains everything in the recorded response (`was`). The current
/// response may have more fields and list items, and longer strings.
pub fn check_compatible(was: &Value, is: &Value) -> Result<(), String> {
    let other = || Err(format!("{is} instead of {was}"));
    match (was, is) {
        (Value::Null, _) => Ok(()),
        (Value::Object(was), Value::Object(now)) => was.iter().try_for_each(|(name, was)| {
            let now = now.get(name).ok_or_else(|| format!("no {name} in {is}"))?;
            // Timers add events, such as `away`, to an open conversation, so its `last_activity` may be later
            // than recorded. RFC 3339 timestamps can be compared as strings.
            if name == "last_activity" && is["state"] != "closed" && now.as_str() > was.as_str() {
                return Ok(());
            }
            check_compatible(was, now).map_err(|other| format!("{name}: {other}"))
        }),
        (Value::Array(was), Value::Array(now)) => {
            let mut now = now.iter();
            was.iter().try_for_each(|was| {
                let found = now.by_ref().any(|now| check_compatible(was, now).is_ok());
                if found { Ok(()) } else { Err(format!("{was} is missing from {is}")) }
            })
        }
        (Value::String(any), now) if any.strip_prefix('~') == Some(kind(now)) => Ok(()),
        (Value::String(was), Value::String(now)) if now.starts_with(was.as_str()) => Ok(()),
        _ if was == is => Ok(()),
        _ => other(),
    }
}

#[test]
fn a_response_may_add_values_but_not_remove_or_change_them() {
    let was = serde_json::json!({"a": 1, "b": ["x", {"c": "~string"}]});
    let is_compatible = |now: Value| check_compatible(&was, &now).is_ok();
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
