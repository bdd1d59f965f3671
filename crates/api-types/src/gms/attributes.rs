//! The fields `messageType` and `eventAttributes` of a chat message in the GMS (Genesys Mobile Services) API.

use std::borrow::Cow;

use holdfast_domain::session::content::Rich;
use serde_json::{Value, json};

use super::position;

/// The name of the field that holds a message's type.
pub const TYPE: &str = "messageType";
/// The name of the field that holds a message's attributes.
pub const ATTRIBUTES: &str = "eventAttributes";
/// The default message type.
pub const TEXT: &str = "text";

/// Returns the type and the attributes with which a message was sent.
pub fn sent(rich: Option<&Rich>) -> (Cow<'static, str>, Option<Value>) {
    match rich {
        Some(Rich::Attributes(kept)) => (
            kept.get(TYPE).map_or(TEXT.into(), |kind| kind.clone().into()),
            kept.get(ATTRIBUTES).and_then(|text| serde_json::from_str(text).ok()),
        ),
        Some(Rich::Answer(answer)) => (TEXT.into(), Some(relating_to(position::index(answer.to)))),
        Some(Rich::Content(_) | Rich::Template(_)) | None => (TEXT.into(), None),
    }
}

/// Returns the attributes that mark a message as the answer to the event at transcript position `index`.
pub fn relating_to(index: u64) -> Value {
    json!({"general-properties": {"related-event-id": index.to_string()}})
}
