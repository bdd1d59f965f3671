//! The fields `messageType` and `eventAttributes` of a chat message in the GMS (Genesys Mobile Services) API.

use std::borrow::Cow;

use holdfast_domain::session::content::RichPart;
use serde_json::{Value, json};

use super::position;

/// The name of the field that holds a message's type.
pub const TYPE_FIELD: &str = "messageType";
/// The name of the field that holds a message's attributes.
pub const ATTRIBUTES_FIELD: &str = "eventAttributes";
/// The default message type.
pub const DEFAULT_TYPE: &str = "text";

/// Returns the type and the attributes with which a message was sent.
pub fn type_and_attributes(rich: Option<&RichPart>) -> (Cow<'static, str>, Option<Value>) {
    match rich {
        Some(RichPart::Attributes(attributes)) => (
            attributes.get(TYPE_FIELD).map_or(DEFAULT_TYPE.into(), |kind| kind.clone().into()),
            attributes.get(ATTRIBUTES_FIELD).and_then(|text| serde_json::from_str(text).ok()),
        ),
        Some(RichPart::Answer(answer)) => {
            (DEFAULT_TYPE.into(), Some(reply_attributes(position::of_event(answer.question_seq))))
        }
        Some(RichPart::Content(_) | RichPart::Template(_)) | None => (DEFAULT_TYPE.into(), None),
    }
}

/// Returns the attributes that mark a message as the answer to the event at transcript position `index`.
pub fn reply_attributes(index: u64) -> Value {
    json!({"general-properties": {"related-event-id": index.to_string()}})
}
