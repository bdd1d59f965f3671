//! The routing vocabulary that sessions, agents' journals and the matchmaker share: what a conversation
//! requires, what an agent can take, and why an agent was chosen. Durations are milliseconds.

use std::collections::BTreeMap;

use super::{AgentId, Seq, SessionId, Time};
use crate::codec::{Row, not_redacted};

/// Levels from 1 to 5, by skill name.
pub type Skills = BTreeMap<String, u8>;

/// What a conversation requires of an agent, besides serving its queue. The default requires nothing more.
#[derive(Clone, Debug, PartialEq, Eq, Row)]
pub struct Requirements {
    /// The capacity that it takes. Only a consult may have weight 0.
    #[row(1)]
    pub weight: u32,
    #[row(2)]
    pub preference: Option<AgentPreference>,
    /// In the order in which they open. Empty means one tier: the request's queue, without skills.
    #[row(3)]
    pub tiers: Vec<Tier>,
    /// The part of the request's priority that a tag gave.
    #[store(4, level = 7)]
    #[peer(skip)]
    pub tag_priority: Option<TagPriority>,
}

/// A tag that raises a conversation's priority.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Row)]
pub struct TagPriority {
    #[store(1)]
    pub priority: i32,
    #[store(2)]
    pub tag: String,
}

impl Default for Requirements {
    fn default() -> Self {
        Self { weight: 1, preference: None, tiers: Vec::new(), tag_priority: None }
    }
}

/// An agent who alone is offered the conversation at first, regardless of skills.
#[derive(Clone, Debug, PartialEq, Eq, Row)]
pub struct AgentPreference {
    #[row(1)]
    pub agent: AgentId,
    /// Counted from the start of the wait.
    #[row(2)]
    pub duration_ms: u64,
}

/// The agents of one queue who have certain skill levels. A tier that has opened stays open.
#[derive(Clone, Debug, PartialEq, Eq, Row)]
pub struct Tier {
    /// When it opens, counted from the start of the wait.
    #[row(1)]
    pub opens_after_ms: u64,
    #[row(2)]
    pub queue: String,
    #[row(3)]
    pub min_skills: Skills,
}

/// Identifies a routing request: a conversation's own, or that of one of its consults.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct RoutingRequestId {
    pub session: SessionId,
    pub consult_seq: Option<Seq>,
}

impl From<SessionId> for RoutingRequestId {
    fn from(session: SessionId) -> Self {
        Self { session, consult_seq: None }
    }
}

/// A session's request for an agent.
#[derive(Clone, Debug, Default, PartialEq, Eq, Row)]
pub struct RoutingRequest {
    #[peer(1)]
    pub queue: String,
    /// Higher is served first.
    #[peer(2)]
    pub priority: i32,
    /// When the customer started waiting. Earlier is served first.
    #[peer(3)]
    pub waiting_since: Time,
    /// Gets the first offer while signed in, and is waited for as long as an offer lasts.
    /// [`Requirements::preference`] overrides it.
    #[peer(4)]
    pub preferred_agent: Option<AgentId>,
    /// Agents who just declined or missed an offer. They are asked last but not excluded, or a lone agent
    /// would never be asked again.
    #[peer(5)]
    pub avoided_agents: Vec<AgentId>,
    /// Used only if the queue is not configured.
    #[peer(6)]
    pub offer_timeout_ms: u64,
    /// The event that requested a consult; `None` for the conversation's own request.
    #[peer(160)]
    pub consult_seq: Option<Seq>,
    /// The unit that the agent must belong to; `None` for any.
    #[peer(161)]
    pub unit: Option<String>,
    #[peer(162, default)]
    pub requirements: Requirements,
    /// The start of the wait in this queue, from which tiers and the preference count; by default
    /// `waiting_since`.
    #[peer(163)]
    pub queued_at: Option<Time>,
    /// Agents who are never asked, such as those who are already in the conversation.
    #[peer(164)]
    pub excluded_agents: Vec<AgentId>,
    /// A left message or an email, which may wait overnight. It does not affect matching.
    #[peer(165)]
    pub is_offline_message: bool,
}

impl RoutingRequest {
    /// Converts its times to a clock that is `millis` ahead.
    pub fn shift_times(&mut self, millis: i64) {
        self.waiting_since = self.waiting_since.shifted(millis);
        self.queued_at = self.queued_at.map(|at| at.shifted(millis));
    }
}

/// What a signed-in agent can be offered.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Availability {
    pub queues: Vec<String>,
    pub is_ready: bool,
    /// Unreserved capacity; 0 while the agent is not ready or in a cooldown.
    pub free_capacity: u32,
    /// How many more consults of weight 0 the agent may take.
    pub free_consults: u32,
    /// When the agent last became ready, or was assigned or finished work.
    pub idle_since: Time,
    /// The capacity that conversations, open offers and external work take.
    pub used_capacity: u32,
    pub capacity: u32,
}

/// Why the matchmaker chose an agent.
#[derive(Clone, Debug, Default, PartialEq, Eq, Row)]
pub struct MatchReasons {
    /// The first open tier that the agent met, counted from 1; 0 for the preferred agent.
    #[row(1)]
    pub tier: u32,
    #[row(2)]
    pub sessions_ahead: u32,
    /// The number of eligible agents, including the chosen one.
    #[row(3)]
    pub eligible_agents: u32,
    /// How long ago the agent last became ready, or was assigned or finished work.
    #[row(4)]
    pub idle_ms: u64,
    #[row(5)]
    pub skill_levels: Skills,
    /// Who would have been chosen otherwise.
    #[row(6)]
    pub runner_up: Option<AgentId>,
    /// Up to 8 agents whose turn came earlier: those without work first, then by idle time.
    #[row(7)]
    pub skipped: Vec<SkippedCandidate>,
}

/// An agent who was not chosen.
#[derive(Clone, Debug, PartialEq, Eq, Row)]
pub struct SkippedCandidate {
    #[row(1)]
    pub agent: AgentId,
    #[row(2)]
    pub cause: NoOfferCause,
}

/// Why an agent is not offered a conversation. Of several causes, the first in this order is reported.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Row)]
pub enum NoOfferCause {
    #[row(0)]
    OtherUnit,
    /// The agent is already in the conversation, or is a bot and cannot be consulted.
    #[row(1)]
    Participant,
    #[row(2)]
    LacksSkills,
    #[row(3)]
    NotReady,
    /// The agent's free capacity is less than the weight.
    #[row(4)]
    AtCapacity,
    /// The agent's journal just rejected a reservation.
    #[row(5)]
    Paused,
    /// The conversation waits for its preferred agent.
    #[row(6)]
    NotPreferred,
    /// The agent just declined or missed an offer of this conversation.
    #[row(7)]
    Declined,
    /// The agent is eligible, but `skill_weight` favored higher levels.
    #[row(8)]
    LowerLevels,
    /// The agent is eligible, but `balance_load` favored a lower share of capacity in use.
    #[row(9)]
    HigherLoad,
}

/// A conversation's queue position and estimated wait.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Row)]
pub struct WaitEstimate {
    /// Counted from 1.
    #[peer(1)]
    pub position: u32,
    /// In seconds; `None` if the queue had too few recent answers.
    #[peer(2)]
    pub wait_secs: Option<u32>,
}

// They hold configured names only.
not_redacted!(Requirements, AgentPreference, Tier, MatchReasons);
