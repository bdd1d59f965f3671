//! How an agent comes to work on a conversation.

use super::Seq;
use crate::codec::{Row, not_redacted};

/// What a reservation of an agent's capacity is for.
#[rustfmt::skip]
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Row)]
#[row(tag = 1)]
pub enum Purpose {
    #[default]
    #[row(0)] Offer,
    /// The consult or conference that this event requested.
    #[row(1)] Consult(#[row(2)] Seq),
    /// A pull or a warm transfer.
    #[row(2)] Pull,
}

/// How an invited colleague takes part in a conversation.
#[rustfmt::skip]
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Row)]
pub enum ConsultMode {
    /// The customer does not see the colleague.
    #[default]
    #[row(0)] Consult,
    #[row(1)] Conference,
}

/// How an agent got an assignment.
#[rustfmt::skip]
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Row)]
pub enum Via {
    #[default]
    #[row(0)] Offer,
    #[row(1)] Pull,
    /// By a warm transfer.
    #[row(2)] Warm,
    /// As a conference participant, when the assigned agent left.
    #[row(3)] Promoted,
}

not_redacted!(Purpose);
