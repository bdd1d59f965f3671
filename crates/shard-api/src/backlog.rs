//! The waiting customers in a unit's stored lists.

use holdfast_base::types::{AgentId, SessionId, Time};

/// Where a customer waits.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum WaitLocation {
    Queue,
    /// Open in the team inbox.
    Inbox,
    /// Snoozed, or in a workbin.
    Snoozed,
    FollowUp,
}

/// A conversation whose customer waits.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct WaitingCustomer {
    pub session: SessionId,
    pub since: Time,
    pub location: WaitLocation,
    pub service: String,
    /// `None` for a web chat.
    pub channel: Option<String>,
    pub queue: Option<String>,
    /// The assignee, or the agent of its workbin.
    pub agent: Option<AgentId>,
}

/// The customers who wait in a unit's inbox, workbins and follow-ups, each thread once.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct UnitBacklog {
    pub customers: Vec<WaitingCustomer>,
    /// Whether a list is longer than what was read.
    pub is_partial: bool,
}
