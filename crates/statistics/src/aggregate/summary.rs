//! The totals of a journal, and their stored form. They hold configured names and numbers, but nothing that a
//! customer typed. Durations are milliseconds of clock time.

use holdfast_base::codec::{DecodeError, Decoded, Fields, Row, Store, Writer};
use holdfast_base::types::{SessionId, Time};
use holdfast_domain::session::event::CloseReason;

use crate::reports::Vector;

const VERSION: u8 = 1;

/// The totals of one journal.
#[derive(Clone, Debug, PartialEq, Eq, Row)]
#[store(tag = 1)]
pub enum Summary {
    #[store(1)]
    Conversation(#[store(2)] Box<ConversationSummary>),
    #[store(2)]
    AgentDay(#[store(3)] AgentDaySummary),
}

impl Summary {
    /// The unit that controls access.
    #[must_use]
    pub fn unit(&self) -> &str {
        match self {
            Self::Conversation(summary) => &summary.unit,
            Self::AgentDay(summary) => &summary.unit,
        }
    }

    /// The stored form.
    #[must_use]
    pub fn encode(&self) -> Vec<u8> {
        let mut out = Vec::new();
        Writer::<Store>::row(VERSION, &mut out, |row| row.flatten(self));
        out
    }

    /// Reads what [`Self::encode`] wrote.
    pub fn decode(bytes: &[u8]) -> Decoded<Self> {
        Fields::<Store>::read(VERSION, bytes)?.flatten()
    }
}

/// The totals of an agent's journal.
#[derive(Clone, Debug, PartialEq, Eq, Row)]
pub struct AgentDaySummary {
    /// The agent's home unit when the journal was first aggregated.
    #[store(1)]
    pub unit: String,
    /// Time is counted up to here.
    #[store(2)]
    pub counted_to: Time,
    #[store(3, put = put_vector, get = get_vector)]
    pub totals: Vector,
}

/// The totals of a conversation. Its queue, agent and bot are the last ones before the close.
#[derive(Clone, Debug, PartialEq, Eq, Row)]
pub struct ConversationSummary {
    #[store(1)]
    pub unit: String,
    #[store(2)]
    pub service: String,
    /// `web`, or a configured channel.
    #[store(3)]
    pub channel: String,
    #[store(4)]
    pub queue: Option<String>,
    /// A human agent.
    #[store(5)]
    pub agent: Option<String>,
    #[store(6)]
    pub bot: Option<String>,
    /// The first conversation of the thread, if this one continues another.
    #[store(7)]
    pub thread: Option<SessionId>,
    #[store(8)]
    pub started: Time,
    #[store(9)]
    pub closed: Option<Closure>,
    /// A configured code or `other`.
    #[store(10)]
    pub disposition: Option<String>,
    /// One of the survey's configured scores.
    #[store(11)]
    pub score: Option<String>,
    /// Sorted.
    #[store(12)]
    pub tags: Vec<String>,
    /// Sorted and distinct: `first`, `idle` and `next`. Empty if no deadline was missed.
    #[store(13)]
    pub missed_deadlines: Vec<String>,
    /// The sum of everything that it contributes to reports.
    #[store(14, put = put_vector, get = get_vector)]
    pub totals: Vector,
    #[store(15)]
    pub facts: SessionFacts,
    /// In the order of their starts. A very long conversation lists only the first 1,000 to end.
    #[store(16)]
    pub engagements: Vec<Engagement>,
}

/// How a conversation closed.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Row)]
pub struct Closure {
    #[store(1)]
    pub at: Time,
    #[store(2)]
    pub reason: CloseReason,
    #[store(3)]
    pub outcome: Outcome,
}

impl Closure {
    /// The name of the reason in reports and exports.
    #[must_use]
    pub const fn reason_name(&self) -> &'static str {
        match self.reason {
            CloseReason::Requested => "asked",
            CloseReason::AfterLeave => "after_leave",
            CloseReason::NoPartiesLeft => "empty",
            CloseReason::LongestWait => "longest_wait",
            CloseReason::Idle => "idle",
            CloseReason::Flow => "flow",
        }
    }
}

/// What became of the customer's request. The first variant that applies counts.
#[rustfmt::skip]
#[derive(Clone, Copy, Debug, PartialEq, Eq, Row)]
pub enum Outcome {
    #[store(1)] TurnedAway,
    /// The customer abandoned the last queue entry.
    #[store(2)] Abandoned,
    /// The last queue entry timed out.
    #[store(3)] TimedOut,
    /// A human agent took part.
    #[store(4)] Handled,
    /// The customer wrote to a bot, and needed no human agent.
    #[store(5)] Contained,
    #[store(0)] Other,
}

impl Outcome {
    /// The name in the API and in exports.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::TurnedAway => "turned_away",
            Self::Abandoned => "abandoned",
            Self::TimedOut => "timed_out",
            Self::Handled => "handled",
            Self::Contained => "contained",
            Self::Other => "other",
        }
    }
}

/// The figures of Info Mart's `CHAT_SESSION_FACT` that no measure holds. An agent here is any human member
/// of staff whom the customer can see.
#[derive(Clone, Debug, Default, PartialEq, Eq, Row)]
pub struct SessionFacts {
    /// The number of distinct agents.
    #[store(1, default)]
    pub agent_count: u64,
    /// The time during which at least one agent was in the chat.
    #[store(2, default)]
    pub served_time: u64,
    /// From the start until an agent joined.
    #[store(3)]
    pub until_first_agent: Option<u64>,
    /// From the start until an agent wrote to the customer.
    #[store(4)]
    pub until_first_reply: Option<u64>,
    /// From each oldest unanswered customer message to an agent's reply, including time in queues.
    #[store(5, default)]
    pub customer_wait_time: u64,
    /// From each oldest unanswered agent message to the customer's reply.
    #[store(6, default)]
    pub customer_reply_time: u64,
    /// From each oldest unanswered agent message until the customer replied or no agent was left.
    #[store(7, default)]
    pub agent_wait_time: u64,
    #[store(8, default)]
    pub park_count: u64,
    #[store(9, default)]
    pub parked_time: u64,
    /// The characters in the customer's messages.
    #[store(10, default)]
    pub customer_characters: u64,
    /// The characters in the messages that `Measure::AgentMessages` counts.
    #[store(11, default)]
    pub agent_characters: u64,
}

/// One agent's or bot's work on a conversation.
#[derive(Clone, Debug, PartialEq, Eq, Row)]
pub struct Engagement {
    #[store(1)]
    pub kind: EngagementKind,
    /// The name of the agent or bot.
    #[store(2)]
    pub name: String,
    /// The conversation's current or last queue at the start.
    #[store(3)]
    pub queue: Option<String>,
    #[store(4)]
    pub started: Time,
    /// `None` while it lasts.
    #[store(5)]
    pub ended_at: Option<Time>,
    /// Set at the end. With `wrap_up_time`, it is the whole duration.
    #[store(6, default)]
    pub chat_time: u64,
    #[store(7, default)]
    pub wrap_up_time: u64,
    /// A bot's result, or how an assignment ended: `done`, `transferred`, `left`, `too_long` or `parked`.
    #[store(8)]
    pub result: Option<String>,
    #[store(9, default)]
    pub messages: u64,
    #[store(10, default)]
    pub files: u64,
    /// From accepting to the first message to the customer.
    #[store(11)]
    pub first_response_time: Option<u64>,
    /// Replies to a waiting customer. Those of bots are not counted.
    #[store(12, default)]
    pub responses: u64,
    #[store(13, default)]
    pub response_time: u64,
}

/// In which capacity somebody worked on a conversation.
#[rustfmt::skip]
#[derive(Clone, Copy, Debug, PartialEq, Eq, Row)]
pub enum EngagementKind {
    /// An assignment of a human agent. Only these count as handled.
    #[store(1)] Assignment,
    #[store(2)] Consult,
    #[store(3)] Conference,
    /// Visible to the customer without an assignment, such as a supervisor who steps in.
    #[store(4)] Unassigned,
    #[store(5)] Bot,
}

impl EngagementKind {
    /// The name in the API and in exports.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::Assignment => "assignment",
            Self::Consult => "consult",
            Self::Conference => "conference",
            Self::Unassigned => "unassigned",
            Self::Bot => "bot",
        }
    }
}

fn put_vector(vector: &Vector, row: &mut Writer<'_, Store>, key: u64) {
    row.bytes(key, &vector.encode());
}

fn get_vector(row: &Fields<'_, Store>, key: u64) -> Decoded<Vector> {
    Vector::decode(row.bytes(key)?).map_err(|_| DecodeError::Malformed(key))
}
