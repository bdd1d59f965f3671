//! The state from which a session computes its reply deadlines.

use holdfast_base::codec::Row;
use holdfast_base::types::{AgentId, Time};

use crate::session::Session;
use crate::session::event::DeadlineKind;

/// The default starts no timer, so a checkpoint of an earlier release never causes a requeue.
#[derive(Clone, Debug, Default, PartialEq, Eq, Row)]
pub(crate) struct DeadlineState {
    #[store(1, default)]
    pub(crate) missed_count: u32,
    /// How often an agent was removed for not replying.
    #[store(2, default)]
    pub(crate) requeue_count: u32,
    #[store(3)]
    pub(crate) has_first_reply: bool,
    /// Since when the customer has been waiting for a reply.
    #[store(4)]
    pub(crate) waiting_since: Option<Time>,
    /// Whether this wait has missed its configured deadline.
    #[store(5)]
    pub(crate) is_miss_reported: bool,
    /// The deadline that was missed last, until the customer gets a reply.
    #[store(6)]
    pub(crate) missed_deadline: Option<DeadlineKind>,
    #[store(7)]
    pub(crate) assigned_at: Option<Time>,
    #[store(8)]
    pub(crate) is_unanswered_since_assignment: bool,
    /// An agent who was just removed for not replying, until the conversation is queued again.
    #[store(9)]
    pub(crate) removed_agent: Option<AgentId>,
}

impl Session {
    /// The reply deadline that the customer's current wait has missed.
    #[must_use]
    pub fn missed_deadline(&self) -> Option<DeadlineKind> {
        self.deadlines.missed_deadline.filter(|_| self.expects_agent())
    }

    /// Whether a customer is queued for an agent or has one. A flow's own steps have no reply deadlines.
    pub(crate) fn expects_agent(&self) -> bool {
        let is_queued = self.routing.is_waiting && !self.is_queued_without_message();
        self.has_customer() && (is_queued || self.has_serving_party_except(None) || self.inbox().is_some())
    }
}
