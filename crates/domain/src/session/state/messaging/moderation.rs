//! The messages that staff may still retract, and those that they have retracted or redacted.

use holdfast_base::codec::Row;
use holdfast_base::types::{Audience, PartyId, Seq, Time};

use crate::session::event::MessageRedacted;

pub(crate) const RETRACTABLE_MESSAGES_MAX: usize = 32;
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

#[derive(Clone, Copy, Debug, PartialEq, Eq, Row)]
pub(crate) struct Retraction {
    #[store(1)]
    pub(crate) message_seq: Seq,
    #[store(2)]
    pub(crate) retraction_seq: Seq,
}
