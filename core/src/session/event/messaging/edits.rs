//! Events that refer to an earlier message. That message's own event never changes.

use crate::codec::{Redacted, Row};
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
