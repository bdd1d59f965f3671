//! How an agent comes to work on a conversation.

use crate::codec::Row;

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
pub enum AssignedVia {
    #[default]
    #[row(0)] Offer,
    #[row(1)] Pull,
    #[row(2)] WarmTransfer,
    /// As a conference participant, when the assigned agent left.
    #[row(3)] Promoted,
}
