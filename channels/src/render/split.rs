//! Splits a message into parts that a channel can carry.

use crate::{Capabilities, Outgoing, Part, PartBody};

/// The parts of a message, in order.
#[must_use]
pub fn split(message: &Outgoing, capabilities: &Capabilities) -> Vec<Part> {
    let part = |text| Part { seq: message.seq, body: PartBody::Text(text), reply_to: None, fallback: None };
    super::text::chunks(&message.text, capabilities.text, capabilities.unit).into_iter().map(part).collect()
}
