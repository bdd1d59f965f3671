//! The OpenAI-compatible wire format, for `llm` bots and `[model.NAME]` alike.

use std::collections::BTreeMap;

use holdfast_base::types::Role;
use holdfast_conversation::session::outbound::TranscriptEntry;
use reqwest::Url;
use serde_json::{Value, json};

use super::reasoning;
use crate::outbound::http::{self, Post};
use crate::outbound::{Failure, transcript};

/// The endpoint, below a model's `url`.
pub const PATH: &str = "/chat/completions";

/// Roles and texts, oldest first.
pub type History = Vec<(&'static str, String)>;

/// Adds the fields of a model's `request` key to a body.
pub(in crate::outbound) fn with_fields(mut body: Value, fields: &BTreeMap<String, String>) -> Value {
    for (name, text) in fields {
        body[name] = serde_json::from_str(text).unwrap_or_else(|_| json!(text));
    }
    body
}

/// A request with the API key, if there is one.
pub(in crate::outbound) fn post(
    base: &str,
    path: &str,
    key: &str,
    header: Option<&str>,
    body: &Value,
) -> Result<Post, Failure> {
    let url = http::endpoint(base, path)?;
    let header = header.unwrap_or_else(|| default_key_header(&url));
    let post = Post::json(url, body);
    match key.trim() {
        "" => Ok(post),
        key if header.eq_ignore_ascii_case("authorization") => post.header(header, &format!("Bearer {key}")),
        key => post.header(header, key),
    }
}

/// An Azure OpenAI deployment URL is recognized by its `api-version` parameter.
fn default_key_header(url: &Url) -> &'static str {
    if url.query_pairs().any(|(name, _)| name == "api-version") { "api-key" } else { "authorization" }
}

/// Many chat templates require that roles alternate, starting and ending with the user. So neighbors of one
/// role are merged, and a greeting moves into the system message.
pub fn messages(mut system: String, mut history: History) -> Vec<Value> {
    history.dedup_by(|(role, text), (earlier_role, earlier)| {
        let same_role = role == earlier_role;
        if same_role {
            earlier.push_str("\n\n");
            earlier.push_str(text);
        }
        same_role
    });
    if history.first().is_some_and(|(role, _)| *role == "assistant") {
        system.push_str(&format!("\n\nThe customer has already been told:\n{}", history.remove(0).1));
    }
    let all = [("system", system)].into_iter().chain(history);
    all.map(|(role, content)| json!({ "role": role, "content": content })).collect()
}

/// Roles and texts up to the customer's last entry, as many of the newest as fit into `max_chars`.
pub fn recent_history(entries: &[TranscriptEntry], max_chars: usize) -> History {
    let mut history = Vec::new();
    let mut available = max_chars;
    for entry in entries.iter().rev().skip_while(|entry| entry.role != Role::Customer) {
        let text = transcript::plain_text(entry);
        let length = text.chars().count();
        if length > available && !history.is_empty() {
            break;
        }
        let role = if entry.role == Role::Customer { "user" } else { "assistant" };
        history.push((role, text.chars().take(available).collect()));
        available = available.saturating_sub(length);
    }
    history.reverse();
    history
}

/// The text of a response, without reasoning.
pub fn completion(json: &Value) -> Result<String, Failure> {
    let choice = &json["choices"][0];
    match choice["finish_reason"].as_str() {
        Some("length") => return Err(Failure::EmptyResponse("the model reached its token limit")),
        Some("content_filter") => {
            return Err(Failure::EmptyResponse("a content filter blocked the completion"));
        }
        _ => {}
    }
    let message =
        choice.get("message").ok_or_else(|| Failure::invalid_response("`choices` has no message"))?;
    Ok(reasoning::strip(&content_text(&message["content"])))
}

/// `content` is a string or a list of parts, of which only the text parts are for the customer.
fn content_text(content: &Value) -> String {
    let parts = content
        .as_array()
        .into_iter()
        .flatten()
        .filter(|part| part["type"] == "text")
        .map(|part| &part["text"]);
    parts.chain([content]).filter_map(Value::as_str).collect()
}
