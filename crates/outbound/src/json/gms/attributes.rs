//! The `messageType` and `eventAttributes` that a message is shown with.

use std::borrow::Cow;

use holdfast_conversation::session::content::Rich;
use serde_json::{Value, json};

use super::position;

/// The field with a message's type.
pub const TYPE: &str = "messageType";
/// The field with its attributes.
pub const ATTRIBUTES: &str = "eventAttributes";
/// The default message type.
pub const TEXT: &str = "text";

/// The type and the attributes that a message was sent with.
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

/// The attributes of an answer to the event at this transcript position.
pub fn relating_to(index: u64) -> Value {
    json!({"general-properties": {"related-event-id": index.to_string()}})
}
