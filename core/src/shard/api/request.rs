//! Everything that is asked of whoever owns a journal, and what comes back: one closed list from the edge to the worker, on this node
//! and between nodes. Never says where the owner is, nor how either looks as bytes.

use std::collections::BTreeMap;

use super::overview::Overview;
use super::queues::QueueNow;
use super::{AgentSummary, EventPage, Principal, Receipt, RequestError, Summary, place};
use crate::agent::event::AgentAct;
use crate::session::input::ActRequest;
use crate::store::journal::Epoch;
use crate::types::{AgentId, MessageId, Seq, SessionId};

/// What is asked.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Request {
    /// A change of a session; answered when it is published.
    Change {
        /// As whom.
        who: Principal,
        /// Of which session.
        session: SessionId,
        /// What.
        ask: ActRequest,
    },
    /// Events of a live session or a sealed record.
    Page {
        /// As whom.
        who: Principal,
        /// Of which session.
        session: SessionId,
        /// Above this seq.
        from: Seq,
        /// At most this many.
        limit: usize,
    },
    /// How a session stands, without its place in line.
    Summary {
        /// As whom.
        who: Principal,
        /// Of which session.
        session: SessionId,
    },
    /// A session's place in line, of the matchmaker.
    QueuePosition {
        /// Of which session.
        session: SessionId,
    },
    /// A change of an agent's journal; answered when it is published.
    ChangeAgent {
        /// Of whom.
        agent: AgentId,
        /// The caller's id for it.
        id: MessageId,
        /// What.
        act: AgentAct,
    },
    /// How an agent stands.
    AgentSummary {
        /// Of whom.
        agent: AgentId,
    },
    /// How many wait in each queue, of the matchmaker.
    QueueStats,
    /// Answered when the next owner of a shard that was given away has read the journals of its active list.
    Recovered {
        /// Which shard.
        shard: u16,
        /// In which epoch it was given away.
        epoch: Epoch,
    },
    /// Whether the store answers; asked by a node which it does not answer.
    StoreAnswers,
    /// How the conversations and agents of one node stand, for those who supervise.
    Overview,
}

impl Request {
    /// The shard whose owner knows the answer. What any node can say is asked as of the matchmaker.
    #[must_use]
    pub fn shard(&self, shards: u16) -> u16 {
        match self {
            Self::Change { session, .. } | Self::Page { session, .. } | Self::Summary { session, .. } => {
                place::shard_of_session(*session, shards)
            }
            Self::ChangeAgent { agent, .. } | Self::AgentSummary { agent } => {
                place::shard_of_agent(agent, shards)
            }
            Self::QueuePosition { .. } | Self::QueueStats | Self::StoreAnswers | Self::Overview => {
                place::shard_of_matchmaker(shards)
            }
            Self::Recovered { shard, .. } => (*shard).min(shards.saturating_sub(1)),
        }
    }
}

/// What comes back.
#[derive(Clone, Debug, PartialEq)]
pub enum Response {
    /// Of a change, of a session or an agent: it is published.
    Receipt(Receipt),
    /// Of a page.
    Page(EventPage),
    /// Of a session's summary, without the place in line, which the matchmaker knows.
    Summary(Box<Summary>),
    /// Of an agent's summary.
    Agent(AgentSummary),
    /// Of a place in line; `None` for a session that seeks nobody.
    Position(Option<u32>),
    /// Of all queues.
    Queues(BTreeMap<String, QueueNow>),
    /// Of a question that is answered so or not at all.
    Yes,
    /// Of conversations and agents.
    Overview(Box<Overview>),
}

/// A response of another kind than was asked for is the other node's mistake: what became of the request is then unknown, which is
/// always safe to say.
macro_rules! of_kind {
    ($($(#[$doc:meta])* $name:ident -> $type:ty: $pattern:pat => $value:expr;)*) => {
        impl Response {
            $($(#[$doc])*
            ///
            /// # Errors
            /// It is of another kind.
            pub fn $name(self) -> Result<$type, RequestError> {
                match self {
                    $pattern => Ok($value),
                    _ => Err(RequestError::Unknown),
                }
            })*
        }
    };
}

of_kind! {
    /// The result of a change.
    into_receipt -> Receipt: Self::Receipt(receipt) => receipt;
    /// The page.
    into_page -> EventPage: Self::Page(page) => page;
    /// How the session stands.
    into_summary -> Summary: Self::Summary(summary) => *summary;
    /// How the agent stands.
    into_agent -> AgentSummary: Self::Agent(summary) => summary;
    /// The place in line.
    into_position -> Option<u32>: Self::Position(position) => position;
    /// All queues.
    into_queues -> BTreeMap<String, QueueNow>: Self::Queues(queues) => queues;
    /// Conversations and agents.
    into_overview -> Overview: Self::Overview(overview) => *overview;
}
