//! The messages that staff may still retract, and those that they have retracted or redacted.

use holdfast_base::codec::Row;
use holdfast_base::types::{Audience, PartyId, Seq, Time};

use crate::session::event::MessageRedacted;

/// The latest staff messages that can be retracted.
pub(crate) const RETRACTABLE_MAX: usize = 32;
/// Retractions in one conversation.
pub(crate) const RETRACTIONS_MAX: usize = 50;

#[derive(Clone, Debug, Default, PartialEq, Eq, Row)]
pub(crate) struct ModerationState {
    /// Oldest first; empty after the close.
    #[store(1)]
    pub(crate) retractable: Vec<StaffMessage>,
    #[store(2)]
    pub(crate) retractions: Vec<Retraction>,
    #[store(3)]
    pub(crate) redactions: Vec<MessageRedacted>,
}

/// A message of an agent or supervisor.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Row)]
pub(crate) struct StaffMessage {
    #[store(1)]
    pub(crate) seq: Seq,
    #[store(2)]
    pub(crate) author: PartyId,
    #[store(3)]
    pub(crate) at: Time,
    #[store(4)]
    pub(crate) audience: Audience,
}

/// A retracted message.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Row)]
pub(crate) struct Retraction {
    #[store(1)]
    pub(crate) message: Seq,
    /// The event that retracted it.
    #[store(2)]
    pub(crate) by: Seq,
}
