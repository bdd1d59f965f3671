//! The OpenAI-compatible wire format, for `llm` bots and `[model.NAME]` alike.

use std::collections::{BTreeMap, BTreeSet};

use holdfast_base::types::Role;
use holdfast_domain::session::outbound::TranscriptEntry;
use serde_json::{Value, json};

use super::extra::ExtraFields;
use super::reasoning;
use crate::{Failure, transcript};

/// The endpoint, below a model's `url`.
pub const COMPLETIONS_PATH: &str = "/chat/completions";
const REASONING_FIELD: &str = "reasoning_content";

/// Roles and texts, oldest first.
pub type History = Vec<(&'static str, String)>;

pub(crate) fn with_request_fields(mut body: Value, fields: &BTreeMap<String, String>) -> Value {
    for (name, text) in fields {
        body[name] = serde_json::from_str(text).unwrap_or_else(|_| json!(text));
    }
    body
}

/// A part of the conversation that a model receives.
#[derive(Clone)]
pub(crate) enum Part {
    /// A role and its text.
    Text(&'static str, String),
    Call(ToolCall),
}

/// A tool call and its result, which a model accepts only together.
#[derive(Clone)]
pub(crate) struct ToolCall {
    /// Used unless `extra` has an id that no earlier call has.
    pub(crate) id: String,
    pub(crate) name: String,
    pub(crate) arguments: String,
    /// An encoded [`ExtraFields`].
    pub(crate) extra: String,
    pub(crate) result: String,
}

impl Part {
    pub(crate) fn char_count(&self) -> usize {
        match self {
            Self::Text(_, text) => text.chars().count(),
            Self::Call(call) => call.arguments.chars().count() + call.result.chars().count(),
        }
    }
}

impl ToolCall {
    /// The call, with the text that the model wrote before it, and the result.
    fn messages(&self, text: &Value, ids: &mut BTreeSet<String>) -> [Value; 2] {
        let ExtraFields { mut message, mut call, mut function } = ExtraFields::decode(&self.extra);
        let own_id = call
            .get("id")
            .and_then(Value::as_str)
            .filter(|id| !id.is_empty() && ids.insert((*id).to_owned()));
        let id = own_id.unwrap_or(&self.id).to_owned();
        // Servers parse the arguments, which a redaction may have broken.
        let is_object = serde_json::from_str::<Value>(&self.arguments).is_ok_and(|json| json.is_object());
        let arguments = if is_object { self.arguments.as_str() } else { "{}" };
        let field = |(name, value): (&str, Value)| (name.to_owned(), value);
        function.extend([("name", json!(self.name)), ("arguments", json!(arguments))].map(field));
        call.extend(
            [("id", json!(id)), ("type", json!("function")), ("function", json!(function))].map(field),
        );
        message.entry("content").or_insert_with(|| text.clone());
        message.extend([("role", json!("assistant")), ("tool_calls", json!([call]))].map(field));
        [message.into(), json!({ "role": "tool", "tool_call_id": id, "content": self.result })]
    }
}

/// The messages of a conversation without tool calls.
pub fn messages(system: String, history: History) -> Vec<Value> {
    messages_with_calls(system, history.into_iter().map(|(role, text)| Part::Text(role, text)).collect())
}

/// Many chat templates require that roles alternate, starting and ending with the user. So neighbors of one
/// role are merged, and a greeting moves into the system message.
pub(crate) fn messages_with_calls(mut system: String, mut parts: Vec<Part>) -> Vec<Value> {
    parts.dedup_by(|part, earlier| match (part, earlier) {
        (Part::Text(role, text), Part::Text(earlier_role, earlier)) if role == earlier_role => {
            earlier.push_str("\n\n");
            earlier.push_str(text);
            true
        }
        _ => false,
    });
    if let Some(Part::Text("assistant", greeting)) = parts.first() {
        system.push_str(&format!("\n\nThe customer has already been told:\n{greeting}"));
        parts.remove(0);
    }
    let mut messages = vec![json!({ "role": "system", "content": system })];
    let mut ids = BTreeSet::new();
    for part in parts {
        match part {
            Part::Text(role, text) => {
                // Mistral's template requires a reply between a result and the user.
                if role == "user" && messages.last().is_some_and(|last| last["role"] == "tool") {
                    messages.push(json!({ "role": "assistant", "content": "…" }));
                }
                messages.push(json!({ "role": role, "content": text }));
            }
            Part::Call(call) => {
                let before = messages.pop_if(|last| last["role"] == "assistant").unwrap_or_default();
                messages.extend(call.messages(&before["content"], &mut ids));
            }
        }
    }
    // After a call with reasoning, DeepSeek requires the field in every message of the model.
    if messages.iter().any(|message| message[REASONING_FIELD].is_string()) {
        let lacking =
            messages.iter_mut().filter(|it| it["role"] == "assistant" && it[REASONING_FIELD].is_null());
        lacking.for_each(|message| message[REASONING_FIELD] = " ".into());
    }
    messages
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
pub fn completion_text(json: &Value) -> Result<String, Failure> {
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
