//! Replaces secrets with placeholders, and placeholders that come back with their secrets.

mod comments;
mod scrub;

use std::borrow::Cow;

use holdfast_config::center::is_secret_file_name;
use serde_json::Value;

pub use self::comments::redact_comments;
pub use self::scrub::Scrubber;
use crate::schema::SchemaNode;
use crate::values::identity;

/// Replaces a credential inside a text.
pub const HIDDEN_MARKER: &str = "(hidden)";
/// The start of every placeholder for a whole value.
pub const PLACEHOLDER_PREFIX: &str = "(hidden";

fn is_file_reference(text: &str) -> bool {
    text.strip_prefix("file:").is_some_and(is_secret_file_name)
}

/// Whether a string at this position is a secret as a whole.
pub fn is_literal_secret(text: &str, node: SchemaNode) -> bool {
    match node {
        SchemaNode::Secret => !text.is_empty() && !is_file_reference(text),
        SchemaNode::WebhookCredential => !text.is_empty() && !text.contains("{{"),
        SchemaNode::Declared(_) | SchemaNode::WebhookValues | SchemaNode::Undeclared => false,
    }
}

/// A URL without its user, password and query: the scheme and host, and the path.
pub fn origin_and_path(url: &str) -> Option<(String, &str)> {
    let (scheme, rest) = url.split_once("://")?;
    let (authority, tail) = rest.split_at(rest.find(['/', '?', '#']).unwrap_or(rest.len()));
    let host = authority.rsplit('@').next()?;
    let is_host = host.chars().all(|c| c.is_alphanumeric() || ".-_:[]".contains(c));
    // After an unescaped `/` in a password, the start of the password would look like the host.
    let is_url = ["http", "https", "smtp", "smtps"].contains(&scheme) && is_host && !tail.contains('@');
    is_url.then(|| (format!("{scheme}://{host}"), tail.split(['?', '#']).next().unwrap_or_default()))
}

/// What replaces a secret. `mark` tells it from others. A URL keeps only its host, because some services put
/// the credential in the path.
pub fn placeholder(secret: &str, mark: &str) -> String {
    let host = origin_and_path(secret).map(|(host, _)| format!(" {host}")).unwrap_or_default();
    format!("{PLACEHOLDER_PREFIX}{mark}){host}")
}

/// A value as pages see it.
pub fn redacted_value(value: &Value, node: SchemaNode, scrubber: &Scrubber) -> Value {
    redacted_at(value, node, 0, scrubber)
}

fn redacted_at(value: &Value, node: SchemaNode, index: usize, scrubber: &Scrubber) -> Value {
    match value {
        Value::String(text) if is_literal_secret(text, node) => {
            placeholder(text, &if index == 0 { String::new() } else { format!(" {}", index + 1) }).into()
        }
        Value::String(text) => scrubber.scrub(text).into(),
        Value::Array(values) => values
            .iter()
            .enumerate()
            .map(|(index, value)| redacted_at(value, node, index, scrubber))
            .collect(),
        Value::Object(table) => Value::Object(
            table
                .iter()
                .map(|(key, value)| (key.clone(), redacted_value(value, node.child(key), scrubber)))
                .collect(),
        ),
        Value::Null | Value::Bool(_) | Value::Number(_) => value.clone(),
    }
}

/// Replaces the placeholders in `new` with the values that they stand for in `stored`, which is the value at
/// the same position. Returns false if one stands for none.
pub fn restore_secrets(
    new: &mut Value,
    stored: Option<&Value>,
    node: SchemaNode,
    scrubber: &Scrubber,
) -> bool {
    let shown = stored.map(|stored| redacted_value(stored, node, scrubber));
    restore_from(new, stored.zip(shown.as_ref()).into_iter().collect())
}

/// `candidates` are stored values, each with its visible form.
fn restore_from(new: &mut Value, candidates: Vec<(&Value, &Value)>) -> bool {
    // A list may have been reordered, and a single value may have become a list.
    let candidates =
        candidates.into_iter().flat_map(|(stored, shown)| elements(stored).iter().zip(elements(shown)));
    let mut candidates: Vec<_> = candidates.collect();
    if let Some(id) = identity(new) {
        // A renamed step must not take the credential of another webhook's step.
        let webhook = new.get("call");
        candidates.sort_by_key(|(stored, _)| (identity(stored) != Some(id), stored.get("call") != webhook));
    }
    match new {
        Value::String(text) if text.starts_with(PLACEHOLDER_PREFIX) || text.contains(HIDDEN_MARKER) => {
            let found = candidates.iter().find(|(_, shown)| shown.as_str() == Some(text.as_str()));
            found.map(|(stored, _)| *new = (*stored).clone()).is_some()
        }
        Value::Array(values) => values.iter_mut().all(|value| restore_from(value, candidates.clone())),
        Value::Object(table) => table.iter_mut().all(|(key, value)| {
            let below = candidates.iter().filter_map(|(stored, shown)| stored.get(key).zip(shown.get(key)));
            restore_from(value, below.collect())
        }),
        Value::Null | Value::Bool(_) | Value::Number(_) | Value::String(_) => true,
    }
}

fn elements(value: &Value) -> &[Value] {
    value.as_array().map_or(std::slice::from_ref(value), Vec::as_slice)
}

/// Applies replacements that do not overlap.
pub fn splice(text: &str, mut replacements: Vec<(std::ops::Range<usize>, Cow<'_, str>)>) -> String {
    replacements.sort_by_key(|(range, _)| range.start);
    let mut spliced = String::with_capacity(text.len());
    let mut copied = 0;
    for (range, replacement) in replacements {
        spliced.extend([&text[copied..range.start], &*replacement]);
        copied = range.end;
    }
    spliced + &text[copied..]
}
