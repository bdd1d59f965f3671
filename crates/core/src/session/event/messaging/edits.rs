//! Events that refer to an earlier message. That message's own event never changes.

use crate::codec::{Redacted, Row, not_redacted};
use crate::types::Seq;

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

/// A supervisor removed text from the message, edit or note `seq`; see [`crate::session::redaction`].
#[derive(Clone, Debug, PartialEq, Eq, Row)]
pub struct MessageRedacted {
    #[row(1)]
    pub seq: Seq,
    /// Empty for the whole text.
    #[row(2)]
    pub ranges: Vec<CharRange>,
}

/// A part of a text, counted from 0 in Unicode scalar values. `end` is exclusive.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Row)]
pub struct CharRange {
    #[row(1)]
    pub start: u32,
    #[row(2)]
    pub end: u32,
}

not_redacted!(MessageRedacted);
