//! The fields of a model's tool call that Holdfast does not interpret, such as reasoning and signatures. They
//! are stored with the proposal, because servers reject the result of a call that returns without them.

use holdfast_domain::session::event::MODEL_DATA_BYTES_MAX;
use serde::{Deserialize, Serialize};
use serde_json::{Map, Value};

use super::reasoning;

/// What remains of each text of a message that is too large to store.
const SHORTENED_CHARS: usize = 2_000;
/// Gemini's field of a call. If there is no other, it is stored bare.
const GEMINI_SIGNATURE_FIELD: &str = "extra_content";

type Fields = Map<String, Value>;

/// The further fields of a message, of its first call, and of that call's function.
#[derive(Default, Deserialize, Serialize)]
pub(crate) struct ExtraFields {
    pub(super) message: Fields,
    pub(super) call: Fields,
    pub(super) function: Fields,
}

impl ExtraFields {
    /// The text to store for an assistant's message; empty if it has nothing that must return.
    pub(crate) fn encode(message: &Value) -> String {
        let call = &message["tool_calls"][0];
        let mut extra = Self {
            message: fields_except(message, &["role", "tool_calls"]),
            call: fields_except(call, &["type", "function"]),
            function: fields_except(&call["function"], &["name", "arguments"]),
        };
        // The transcript has the text, but not the reasoning that some models put into it.
        if message["content"].as_str().is_some_and(|text| reasoning::strip(text) == text) {
            extra.message.remove("content");
        }
        let has_only_signature = extra.call.keys().all(|name| name == "id" || name == GEMINI_SIGNATURE_FIELD);
        let text = |extra: &Self| serde_json::to_string(extra).unwrap_or_default();
        if text(&extra).len() > MODEL_DATA_BYTES_MAX {
            // DeepSeek and Kimi require the field, but accept a part of its text.
            let shorten = |(name, value): (&String, &Value)| {
                Some((name.clone(), value.as_str()?.chars().take(SHORTENED_CHARS).collect::<String>().into()))
            };
            extra.message = extra.message.iter().filter_map(shorten).collect();
        }
        let stored = if extra.message.is_empty() && extra.function.is_empty() && has_only_signature {
            extra.call.get(GEMINI_SIGNATURE_FIELD).map(Value::to_string).unwrap_or_default()
        } else {
            text(&extra)
        };
        if stored.len() <= MODEL_DATA_BYTES_MAX { stored } else { String::new() }
    }

    /// A text that a redaction has broken has no fields.
    pub(super) fn decode(text: &str) -> Self {
        serde_json::from_str(text).unwrap_or_else(|_| {
            let signature =
                serde_json::from_str(text).ok().map(|value| (GEMINI_SIGNATURE_FIELD.to_owned(), value));
            Self { call: signature.into_iter().collect(), ..Self::default() }
        })
    }
}

/// Omits null and empty lists too, which some servers send and do not accept.
fn fields_except(object: &Value, known: &[&str]) -> Fields {
    let is_empty = |value: &Value| value.is_null() || value.as_array().is_some_and(Vec::is_empty);
    let fields = object.as_object().into_iter().flatten();
    let further = fields.filter(|(name, value)| !known.contains(&name.as_str()) && !is_empty(value));
    further.map(|(name, value)| (name.clone(), value.clone())).collect()
}
