//! The routing part of a session's state. The queue entry, offer and assignment share the keys of one row.

use std::collections::VecDeque;

use holdfast_base::codec::Row;
use holdfast_base::types::routing::Requirements;
use holdfast_base::types::{AgentId, ReservationId, Seq, Time};

use crate::session::event::ReservationCommand;

#[derive(Clone, Debug, Default, PartialEq, Eq, Row)]
pub(crate) struct RoutingState {
    /// Kept after the wait, so that a conversation does not lose its queue position.
    #[store(1, flatten)]
    pub(crate) queue_entry: Option<QueueEntry>,
    #[store(4)]
    pub(crate) is_waiting: bool,
    /// Since when it has had no agent; `longest_wait` counts from here.
    #[store(5)]
    pub(crate) unassigned_since: Time,
    /// The event that last changed the request for an agent.
    #[store(6)]
    pub(crate) changed_seq: Seq,
    #[store(7)]
    pub(crate) preferred_agent: Option<AgentId>,
    /// Agents who declined or missed an offer during this wait.
    #[store(8)]
    pub(crate) avoided_agents: Vec<AgentId>,
    #[store(10, flatten)]
    pub(crate) offer: Option<Offer>,
    #[store(13, flatten)]
    pub(crate) assignment: Option<AcceptedOffer>,
    #[store(14)]
    pub(crate) outbox: Vec<PendingCommand>,
    /// The reservations that ended most recently, oldest first. They are never offered again.
    #[store(15)]
    pub(crate) ended_reservations: VecDeque<ReservationId>,
    /// Whether it was transferred, which overrides the service's queue.
    #[store(16)]
    pub(crate) is_transferred: bool,
    /// Those of the last `Queued`, without a preference that has ended.
    #[store(160)]
    pub(crate) requirements: Option<Box<Requirements>>,
    /// When the wait in this queue began. Only requirements need it, so it is set only with them.
    #[store(161)]
    pub(crate) queued_at: Option<Time>,
    /// The queue that a rule chose in place of the service's own.
    #[store(170, level = 7)]
    pub(crate) rule_queue: Option<String>,
    /// Dropped when a person takes the conversation.
    #[store(171, level = 7)]
    pub(crate) guessed_queue: Option<Box<GuessedQueue>>,
    /// Dropped when a person takes the conversation, or its assignee changes.
    #[store(172, level = 7)]
    pub(crate) guessed_assignee: Option<Box<GuessedAssignee>>,
}

/// An agent whom a rule assigned while the language was only a guess.
#[derive(Clone, Debug, PartialEq, Eq, Row)]
pub(crate) struct GuessedAssignee {
    #[store(1)]
    pub(crate) agent: AgentId,
    /// Whether the language has changed since.
    #[store(2)]
    pub(crate) is_wrong: bool,
}

/// A queue that a rule chose while the language was only a guess.
#[derive(Clone, Debug, Default, PartialEq, Eq, Row)]
pub(crate) struct GuessedQueue {
    #[store(1)]
    pub(crate) queue: String,
    /// The queue that the conversation left for it.
    #[store(2)]
    pub(crate) previous: Option<String>,
    /// Whether the language has changed, and the conversation has not been queued since.
    #[store(3)]
    pub(crate) is_wrong: bool,
}

#[derive(Clone, Debug, PartialEq, Eq, Row)]
pub(crate) struct QueueEntry {
    #[store(1)]
    pub(crate) queue: String,
    #[store(2)]
    pub(crate) priority: i32,
    #[store(3)]
    pub(crate) since: Time,
}

#[derive(Clone, Debug, PartialEq, Eq, Row)]
pub(crate) struct Offer {
    #[store(9)]
    pub(crate) reservation: ReservationId,
    #[store(10)]
    pub(crate) agent: AgentId,
    #[store(11)]
    pub(crate) deadline: Time,
}

#[derive(Clone, Debug, PartialEq, Eq, Row)]
pub(crate) struct AcceptedOffer {
    #[store(12)]
    pub(crate) reservation: ReservationId,
    #[store(13)]
    pub(crate) agent: AgentId,
}

/// A command that an agent's journal has not acknowledged; at most one per reservation.
#[derive(Clone, Debug, PartialEq, Eq, Row)]
pub(crate) struct PendingCommand {
    #[store(1)]
    pub(crate) reservation: ReservationId,
    #[store(2)]
    pub(crate) agent: AgentId,
    #[store(3)]
    pub(crate) command: ReservationCommand,
    #[store(4)]
    pub(crate) seq: Seq,
    #[store(180)]
    pub(crate) is_offer_missed: bool,
}
