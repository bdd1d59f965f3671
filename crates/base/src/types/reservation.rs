//! What sessions, agents' journals and the matchmaker tell each other about a reservation of capacity.

use super::routing::MatchReasons;
use super::{ReservationId, Seq, Time};
use crate::codec::{Row, not_redacted};

/// How much capacity a reservation takes, and why. The default is an offer of weight 1, which is the only
/// kind below storage level 3.
#[derive(Clone, Debug, PartialEq, Eq, Row)]
pub struct ReservationTerms {
    /// Only a consult may have weight 0.
    #[row(1)]
    pub weight: u32,
    #[row(2, default)]
    pub purpose: ReservationPurpose,
    /// Why the matchmaker chose the agent. Kept only while the offer is open.
    #[row(3)]
    pub reasons: Option<Box<MatchReasons>>,
}

impl Default for ReservationTerms {
    fn default() -> Self {
        Self::new(1, ReservationPurpose::Offer)
    }
}

impl ReservationTerms {
    /// Terms without reasons.
    #[must_use]
    pub const fn new(weight: u32, purpose: ReservationPurpose) -> Self {
        Self { weight, purpose, reasons: None }
    }
}

/// What a reservation is for.
#[rustfmt::skip]
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Row)]
#[row(tag = 1)]
pub enum ReservationPurpose {
    /// The conversation itself, as routed by the matchmaker.
    #[default]
    #[row(1)] Offer,
    /// The consult or conference that this event requested.
    #[row(2)] Consult(#[row(2)] Seq),
    /// A pull or a warm transfer, which needs no offer.
    #[row(3)] Pull,
}

/// A session's request to reserve a named colleague for a consult or conference.
#[derive(Clone, Debug, PartialEq, Eq, Row)]
pub struct ConsultInvitation {
    /// The same in every retry.
    #[peer(1)]
    pub reservation: ReservationId,
    /// The conversation's queue, which the offer shows. The colleague need not serve it.
    #[peer(2)]
    pub queue: String,
    #[peer(3)]
    pub deadline: Time,
    #[peer(4)]
    pub weight: u32,
    #[peer(5)]
    pub consult_seq: Seq,
}

/// A customer's message woke a conversation in an agent's personal workbin.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Row)]
pub struct Alert {
    /// The event that unparked the conversation.
    #[peer(1)]
    pub seq: Seq,
    /// When the conversation is routed, unless the agent resumes it.
    #[peer(2)]
    pub route_at: Time,
    /// Set for an alert of the inbox, after which nothing is routed.
    #[peer(130)]
    pub inbox: Option<InboxAlert>,
}

/// What waits for an agent in the inbox.
#[rustfmt::skip]
#[derive(Clone, Copy, Debug, PartialEq, Eq, Row)]
pub enum InboxAlert {
    #[peer(0)] Unread,
    #[peer(1)] Mention,
}

not_redacted!(ReservationTerms, Alert);
