//! The supervisor board, as a response and as a WebSocket frame.

use std::collections::BTreeMap;

use holdfast_base::types::SessionId;
use serde::Serialize;
use utoipa::ToSchema;

use super::AsDisplay;
use crate::enums::{DeadlineKindJson, SessionState};
use crate::time::Moment;

/// A snapshot of queues, agents and active conversations.
#[derive(Debug, Serialize, ToSchema)]
pub struct Board<'a> {
    /// When the snapshot was taken.
    pub at: Moment,
    pub queues: Vec<QueueRow<'a>>,
    pub waiting: Vec<WaitingRow<'a>>,
    pub agents: Vec<AgentRow<'a>>,
    pub open: Vec<OpenRow<'a>>,
    pub more: More,
    /// Whether data is missing from a node that is unreachable or shutting down.
    pub partial: bool,
    /// The conversations of the caller's units that need a follow-up. It may be a few
    /// seconds old, and is absent until the node has counted them.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub follow_ups: Option<u32>,
    /// The conversations in the caller's inbox view `unattended`, up to 1,000. Absent without the team inbox.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub unattended: Option<u32>,
    /// For supervisors. It is also absent until the node has read the figures.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub today: Option<Today<'a>>,
}

/// The queues' figures since local midnight. They are refreshed every ten seconds.
#[derive(Debug, Serialize, ToSchema)]
pub struct Today<'a> {
    /// The time zone, `reports.zone`.
    pub zone: &'a str,
    /// The start of the day, with the zone's offset.
    #[schema(format = DateTime)]
    pub from: String,
    /// Later changes may not be counted yet; null until the statistics have been computed once.
    #[schema(required)]
    pub as_of: Option<Moment>,
    pub queues: Vec<TodayRow<'a>>,
    /// Absent if no reply in the team inbox was sent or due.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub inbox: Vec<TodayInboxRow<'a>>,
}

/// Today's replies in the team inbox, for one channel and unit.
#[derive(Debug, Serialize, ToSchema)]
pub struct TodayInboxRow<'a> {
    /// `web`, or a configured channel.
    pub channel: &'a str,
    pub unit: &'a str,
    /// Replies within the reply target.
    pub in_time: u64,
    /// Waits that passed it.
    pub late: u64,
}

/// One queue's figures for today.
#[derive(Debug, Serialize, ToSchema)]
pub struct TodayRow<'a> {
    pub queue: &'a str,
    pub offered: u64,
    pub answered: u64,
    pub abandoned: u64,
    /// The numerator of `service_level`.
    pub answered_in_time: u64,
    /// The denominator of `service_level`.
    pub service_level_base: u64,
    /// The numerator of `asa`.
    pub answered_wait_ms: u64,
    /// From 0 to 1; null if the denominator is zero.
    #[schema(required)]
    pub service_level: Option<f64>,
    /// The average speed of answer in milliseconds; null if nothing was answered.
    #[schema(required)]
    pub asa: Option<f64>,
    /// The queue's threshold for an answer in time.
    pub service_level_ms: u64,
    /// The queue's target in percent.
    pub service_level_target: u32,
}

/// A queue.
#[derive(Debug, Serialize, ToSchema)]
pub struct QueueRow<'a> {
    pub queue: &'a str,
    pub waiting: u32,
    /// When the longest-waiting conversation was queued.
    #[schema(required)]
    pub longest_since: Option<Moment>,
    /// Agents who are signed in for it.
    pub staffed: u32,
    /// Signed-in agents who can take an offer now.
    pub ready: u32,
    /// The estimated wait in seconds of a conversation that enters the queue now; null if it is unknown.
    #[schema(required)]
    pub wait_s: Option<u32>,
}

/// A conversation that waits for an agent.
#[derive(Debug, Serialize, ToSchema)]
pub struct WaitingRow<'a> {
    #[schema(value_type = String)]
    pub session: AsDisplay<SessionId>,
    #[schema(required)]
    pub queue: Option<&'a str>,
    pub service: &'a str,
    /// The messaging channel; absent for a web chat.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub channel: Option<&'a str>,
    #[schema(required)]
    pub nick: Option<&'a str>,
    pub since: Moment,
    /// The queue's or step's priority plus the tag's. Absent if it is 0.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub priority: Option<i32>,
    /// The tag that raises the priority. Absent if the caller may not see `nick`.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub priority_tag: Option<&'a str>,
    /// The reply deadline that was missed, until the customer gets a reply.
    #[schema(required)]
    pub overdue: Option<DeadlineKindJson>,
}

/// An agent.
#[derive(Debug, Serialize, ToSchema)]
pub struct AgentRow<'a> {
    pub agent: &'a str,
    pub nick: &'a str,
    pub state: AgentRowState,
    #[schema(required)]
    pub reason: Option<&'a str>,
    /// When the state began; null after a change of owner until the state changes again.
    #[schema(required)]
    pub since: Option<Moment>,
    pub capacity: u32,
    /// The number of offers and conversations.
    pub busy: u32,
    /// The capacity in use: the weights of offers, conversations, consults and external work.
    pub load: u32,
    /// Levels from 1 to 5, by skill.
    pub skills: &'a BTreeMap<String, u8>,
}

/// An agent's state; `unknown` while the owning node does not respond.
#[derive(Debug, PartialEq, Eq, Serialize, ToSchema)]
#[serde(rename_all = "snake_case")]
pub enum AgentRowState {
    Ready,
    NotReady,
    SignedOut,
    Unknown,
}

/// A conversation that is not in a queue.
#[derive(Debug, Serialize, ToSchema)]
pub struct OpenRow<'a> {
    #[schema(value_type = String)]
    pub session: AsDisplay<SessionId>,
    pub service: &'a str,
    /// The messaging channel; absent for a web chat.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub channel: Option<&'a str>,
    #[schema(required)]
    pub queue: Option<&'a str>,
    #[schema(required)]
    pub agent: Option<&'a str>,
    #[schema(required)]
    pub nick: Option<&'a str>,
    pub since: Moment,
    /// `online`, or `offline` during wrap-up.
    pub state: SessionState,
    /// The reply deadline that was missed, until the customer gets a reply.
    #[schema(required)]
    pub overdue: Option<DeadlineKindJson>,
}

/// Number of omitted rows.
#[derive(Debug, Serialize, ToSchema)]
pub struct More {
    pub waiting: u32,
    pub agents: u32,
    pub open: u32,
}
