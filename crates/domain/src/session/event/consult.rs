//! The events and acts of consults and conferences. The `seq` of its request identifies a consult.

use holdfast_base::codec::{Redacted, Row, not_redacted};
use holdfast_base::types::{AgentId, ConsultMode, ReservationId, Seq, Time};

use crate::session::event::OfferEnd;

/// Who is invited to a consult.
#[rustfmt::skip]
#[derive(Clone, Debug, PartialEq, Eq, Row)]
#[row(tag = 1)]
pub enum ConsultTarget {
    #[row(1)] Agent(#[row(2)] AgentId),
    /// Any ready agent of this queue.
    #[row(2)] Queue(#[row(3)] String),
}

/// A request to invite a colleague.
#[derive(Clone, Redacted, PartialEq, Eq, Row)]
pub struct Consult {
    #[peer(1)]
    pub target: ConsultTarget,
    #[peer(2)]
    pub mode: ConsultMode,
    #[peer(3)]
    pub note: Option<String>,
    /// Whether a named agent was found to be signed in, with enough capacity.
    #[peer(4)]
    pub is_agent_available: bool,
}

/// A colleague was invited.
#[derive(Clone, Redacted, PartialEq, Eq, Row)]
pub struct ConsultRequested {
    #[store(1)]
    pub target: ConsultTarget,
    #[store(2)]
    pub mode: ConsultMode,
    /// A note for the invitee, of 1 byte to 32 KiB.
    #[store(3)]
    pub note: Option<String>,
    /// The capacity that it takes, which may be 0.
    #[store(4)]
    pub weight: u32,
    #[store(5, default)]
    pub queue_priority: i32,
    /// When the request ends, unless an offer is open.
    #[store(6)]
    pub deadline: Time,
}

/// A consult was offered to an agent, whose journal holds the reservation.
#[derive(Clone, Debug, PartialEq, Eq, Row)]
pub struct ConsultOffered {
    #[store(1)]
    pub consult_seq: Seq,
    #[store(2)]
    pub reservation: ReservationId,
    #[store(3)]
    pub agent: AgentId,
    #[store(4)]
    pub deadline: Time,
}

/// The offer of a consult ended without being accepted.
#[derive(Clone, Debug, PartialEq, Eq, Row)]
pub struct ConsultOfferEnded {
    #[store(1)]
    pub consult_seq: Seq,
    #[store(2)]
    pub reservation: ReservationId,
    #[store(5)]
    pub reason: OfferEnd,
}

/// The invitee accepted, and joins with the next event.
#[derive(Clone, Debug, PartialEq, Eq, Row)]
pub struct ConsultAccepted {
    #[store(1)]
    pub consult_seq: Seq,
    #[store(2)]
    pub reservation: ReservationId,
    #[store(3)]
    pub agent: AgentId,
}

/// A consult, or the request for one, ended.
#[derive(Clone, Debug, PartialEq, Eq, Row)]
pub struct ConsultEnded {
    #[store(1)]
    pub consult_seq: Seq,
    #[store(5)]
    pub reason: ConsultEnd,
}

/// Why a consult ended.
#[rustfmt::skip]
#[derive(Clone, Copy, Debug, PartialEq, Eq, Row)]
pub enum ConsultEnd {
    /// The colleague left, concluded or was lost.
    #[store(0)] Left,
    /// Another party cancelled the request or removed the colleague.
    #[store(1)] Cancelled,
    #[store(2)] Declined,
    #[store(3)] TimedOut,
    /// The named colleague is signed out or has no capacity.
    #[store(4)] Unavailable,
    /// The conversation was closed, parked or transferred, or its agent left.
    #[store(5)] Withdrawn,
    /// The consultant joined a conference instead.
    #[store(6)] Replaced,
    /// The colleague became the assigned agent.
    #[store(7)] Assigned,
}

not_redacted!(ConsultTarget, ConsultOffered, ConsultOfferEnded, ConsultAccepted, ConsultEnded);
