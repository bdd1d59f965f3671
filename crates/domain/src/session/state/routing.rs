//! The routing part of a session's state. The queue entry, offer and assignment share the keys of one row.

use std::collections::VecDeque;

use holdfast_base::codec::Row;
use holdfast_base::types::routing::Requirements;
use holdfast_base::types::{AgentId, ReservationId, Seq, Time};

use crate::session::event::ReservationCommand;

/// The queue, offer and assignment of a session.
#[derive(Clone, Debug, Default, PartialEq, Eq, Row)]
pub(crate) struct RoutingState {
    /// Kept after the wait, so that a conversation does not lose its queue position.
    #[store(1, flatten)]
    pub(crate) place: Option<QueueEntry>,
    #[store(4)]
    pub(crate) waiting: bool,
    /// Since when it has had no agent; `longest_wait` counts from here.
    #[store(5)]
    pub(crate) wait_from: Time,
    /// The event that last changed the request for an agent.
    #[store(6)]
    pub(crate) changed: Seq,
    #[store(7)]
    pub(crate) prefer: Option<AgentId>,
    /// Agents who declined or missed an offer during this wait.
    #[store(8)]
    pub(crate) avoid: Vec<AgentId>,
    #[store(10, flatten)]
    pub(crate) offer: Option<Offer>,
    #[store(13, flatten)]
    pub(crate) work: Option<Work>,
    #[store(14)]
    pub(crate) outbox: Vec<Entry>,
    /// The reservations that ended most recently, oldest first. They are never offered again.
    #[store(15)]
    pub(crate) ended: VecDeque<ReservationId>,
    /// Whether it was transferred, which overrides the service's queue.
    #[store(16)]
    pub(crate) sent: bool,
    /// Those of the last `Queued`, without a preference that has ended.
    #[store(160)]
    pub(crate) requirements: Option<Box<Requirements>>,
    /// When the wait in this queue began. Only requirements need it, so it is set only with them.
    #[store(161)]
    pub(crate) queued_at: Option<Time>,
    /// The queue that a rule chose in place of the service's own.
    #[store(170, level = 7)]
    pub(crate) routed: Option<String>,
}

/// A position in a queue.
#[derive(Clone, Debug, PartialEq, Eq, Row)]
pub(crate) struct QueueEntry {
    #[store(1)]
    pub(crate) queue: String,
    #[store(2)]
    pub(crate) priority: i32,
    #[store(3)]
    pub(crate) since: Time,
}

/// An open offer.
#[derive(Clone, Debug, PartialEq, Eq, Row)]
pub(crate) struct Offer {
    #[store(9)]
    pub(crate) reservation: ReservationId,
    #[store(10)]
    pub(crate) agent: AgentId,
    #[store(11)]
    pub(crate) deadline: Time,
}

/// An accepted offer.
#[derive(Clone, Debug, PartialEq, Eq, Row)]
pub(crate) struct Work {
    #[store(12)]
    pub(crate) reservation: ReservationId,
    #[store(13)]
    pub(crate) agent: AgentId,
}

/// A command that an agent's journal has not acknowledged; at most one per reservation.
#[derive(Clone, Debug, PartialEq, Eq, Row)]
pub(crate) struct Entry {
    #[store(1)]
    pub(crate) reservation: ReservationId,
    #[store(2)]
    pub(crate) agent: AgentId,
    #[store(3)]
    pub(crate) command: ReservationCommand,
    #[store(4)]
    pub(crate) seq: Seq,
    /// It releases an offer that timed out.
    #[store(180)]
    pub(crate) missed: bool,
}
