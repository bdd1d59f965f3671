//! Events that refer to an earlier message. That message's own event never changes.

use holdfast_base::codec::{Redacted, Row, not_redacted};
use holdfast_base::types::Seq;

/// The author's reaction to message `seq`, which replaces their earlier one.
#[derive(Clone, Redacted, PartialEq, Eq, Row)]
pub struct Reaction {
    #[store(1)]
    pub seq: Seq,
    /// `None` removes the reaction.
    #[store(2)]
    pub emoji: Option<String>,
}

/// The author replaced the text of message `seq`.
#[derive(Clone, Redacted, PartialEq, Eq, Row)]
pub struct MessageEdited {
    #[store(1)]
    pub seq: Seq,
    #[store(2)]
    pub text: String,
}

/// A customer unsent message `seq`, or an agent retracted it.
#[derive(Clone, Redacted, PartialEq, Eq, Row)]
pub struct MessageDeleted {
    #[store(1)]
    pub seq: Seq,
    /// Whether an agent retracted it. Staff then still see its text.
    #[store(2)]
    pub retracted: bool,
}

/// A supervisor removed text from event `seq`; see [`crate::session::redaction`].
#[derive(Clone, Redacted, PartialEq, Eq, Row)]
pub struct MessageRedacted {
    #[row(1)]
    pub seq: Seq,
    /// Empty for the whole text.
    #[row(2)]
    pub ranges: Vec<CharRange>,
    /// One of the event's `text_fields`, or `content` for the structured part of a message. `None` stands for
    /// the text of a message, edit or note together with that part.
    #[store(3, default)]
    #[peer(3)]
    pub field: Option<String>,
    /// The fields of the session's state that hold the same text, and lose the same ranges.
    #[store(4, default)]
    #[peer(4)]
    pub state_fields: Vec<String>,
}

/// A part of a text, counted from 0 in Unicode scalar values. `end` is exclusive.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Row)]
pub struct CharRange {
    #[row(1)]
    pub start: u32,
    #[row(2)]
    pub end: u32,
}

not_redacted!(CharRange);
