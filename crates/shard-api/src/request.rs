//! The requests to the owner of a journal and their responses, on one node and between nodes.

use std::collections::BTreeMap;

use holdfast_base::codec::{Peer, Row, Writer};
use holdfast_base::types::{AgentId, JournalId, MessageId, PartyId, Seq, SessionId};
use holdfast_domain::agent::event::AgentAct;
use holdfast_domain::contact::{ContactRequest, DirectoryResponse};
use holdfast_domain::session::input::ActRequest;
use holdfast_routing::WaitReport;
use holdfast_store::erasure::Marker;
use holdfast_store::journal::Epoch;
use holdfast_store::journal::epoch_start::Chain;

use crate::background::erasure::ErasureRequest;
use crate::background::import::{ImportOutcome, RecordImport};
use crate::health::HealthReport;
use crate::overview::Overview;
use crate::queues::QueueStatus;
use crate::{AgentSummary, EventPage, Principal, Receipt, RequestError, Summary, place};

/// A request to an owner.
#[rustfmt::skip]
#[derive(Clone, Debug, PartialEq, Eq, Row)]
#[peer(tag = 1, reserved(5))]
pub enum Request {
    /// An act; the response is sent when it is published.
    #[peer(1)]
    Change {
        #[peer(2)] session: SessionId,
        #[peer(3, put = put_caller)] principal: Principal,
        #[peer(4)] request: ActRequest,
    },
    /// Up to `limit` events after `from`, of an open or archived session.
    #[peer(2)]
    Page {
        #[peer(2)] session: SessionId,
        #[peer(3, put = put_caller)] principal: Principal,
        #[peer(6)] from: Seq,
        #[peer(7)] limit: usize,
    },
    /// The state of a session, without its queue position.
    #[peer(3)]
    Summary { #[peer(2)] session: SessionId, #[peer(3, put = put_caller)] principal: Principal },
    /// An agent's act; the response is sent when it is published.
    #[peer(4)]
    ChangeAgent { #[peer(8)] agent: AgentId, #[peer(9)] id: MessageId, #[peer(10)] act: AgentAct },
    #[peer(5)]
    AgentSummary { #[peer(8)] agent: AgentId },
    /// Sent to the matchmaker.
    #[peer(6)]
    QueuePosition { #[peer(2)] session: SessionId },
    /// Sent to the matchmaker.
    #[peer(7)]
    QueueStats,
    /// Why a session is waiting; sent to the matchmaker.
    #[peer(160)]
    WaitReport { #[peer(2)] session: SessionId },
    /// Waits until the next owner of a shard that was released in `epoch` has loaded its active journals.
    #[peer(8)]
    AwaitRecovery { #[peer(11)] shard: u16, #[peer(12)] epoch: Epoch },
    /// Stores a part of a record from another store.
    #[peer(251)]
    Import(#[peer(251)] Box<RecordImport>),
    /// Sent to the contact directory.
    #[peer(120)]
    Contact(#[peer(120)] Box<ContactRequest>),
    /// Whether the store responds; sent by a node that cannot reach it.
    #[peer(9)]
    ProbeStore,
    /// The delays of one node.
    #[peer(11)]
    Health,
    /// The conversations and agents of one node, for supervisors.
    #[peer(10)]
    Overview,
    /// Continues a closed conversation in a new one, for its customer. Any node serves it.
    #[peer(220)]
    Reopen { #[peer(2)] session: SessionId, #[peer(220)] party: PartyId },
    /// Starts an unverified conversation from a closed one, for the holder of its link. Any node serves it.
    #[peer(221)]
    Continue { #[peer(2)] session: SessionId, #[peer(220)] party: PartyId, #[peer(221)] first_message: FirstMessage },
    /// Which rows of a journal are published. With `may_load`, the owner starts to load it if necessary.
    #[peer(240)]
    PublishedRows { #[peer(240)] journal: JournalId, #[peer(241)] may_load: bool },
    #[peer(244)]
    Erase(#[peer(244)] Box<ErasureRequest>),
    /// Has one node purge its search index.
    #[peer(245)]
    PurgeSearch,
}

/// Also writes the unused field 5, which is part of the frozen encoding.
fn put_caller(principal: &Principal, row: &mut Writer<'_, Peer>, key: u64) {
    row.put(key, principal);
    row.u64(5, 0);
}

/// The message with which a customer continues a closed conversation.
#[derive(Clone, holdfast_base::codec::Redacted, PartialEq, Eq, Row)]
pub struct FirstMessage {
    /// Determines the new conversation's id.
    #[peer(1)]
    pub key: SessionId,
    #[peer(2)]
    pub text: String,
}

impl Request {
    /// The shard whose owner responds. A request that any node can serve goes to the matchmaker's shard.
    #[must_use]
    pub fn shard(&self, shards: u16) -> u16 {
        match self {
            Self::Change { session, .. }
            | Self::Page { session, .. }
            | Self::Summary { session, .. }
            | Self::Continue { session, .. }
            | Self::Reopen { session, .. } => place::shard_of_session(*session, shards),
            Self::ChangeAgent { agent, .. } | Self::AgentSummary { agent } => {
                place::shard_of_agent(agent, shards)
            }
            Self::PublishedRows { journal, .. } => place::shard_of_journal(journal, shards),
            Self::Erase(request) => place::shard_of_journal(&request.journal, shards),
            Self::QueuePosition { .. }
            | Self::PurgeSearch
            | Self::WaitReport { .. }
            | Self::QueueStats
            | Self::ProbeStore
            | Self::Health
            | Self::Overview => place::shard_of_matchmaker(shards),
            Self::Import(import) => place::shard_of_journal(&import.journal, shards),
            Self::Contact(_) => place::shard_of_directory(shards),
            Self::AwaitRecovery { shard, .. } => (*shard).min(shards.saturating_sub(1)),
        }
    }
}

/// The response to a [`Request`]. `shard::wire::PeerResponse` uses kind 7 for errors, and the reserved keys for
/// errors, pages and summaries.
#[derive(Clone, Debug, PartialEq, Row)]
#[peer(tag = 1, reserved(3, 4, 5, 6, 7, 8, 9, 13, 15, 16, 19, 20, 24, 200))]
pub enum Response {
    #[peer(1)]
    Receipt(#[peer(2)] Receipt),
    #[peer(2, skip)]
    Page(EventPage),
    /// Without the queue position, which the matchmaker knows.
    #[peer(3, skip)]
    Summary(Box<Summary>),
    #[peer(4)]
    Agent(#[peer(11)] AgentSummary),
    /// The queue position, which is `None` if the session is not waiting, and the estimated wait in seconds.
    #[peer(5)]
    Position(#[peer(10)] Option<u32>, #[peer(160)] Option<u32>),
    /// `None` if the session is not waiting.
    #[peer(160)]
    WaitReport(#[peer(161)] Option<Box<WaitReport>>),
    #[peer(6)]
    Queues(#[peer(12)] BTreeMap<String, QueueStatus>),
    #[peer(120)]
    Contact(#[peer(120)] Box<DirectoryResponse>),
    #[peer(251)]
    Imported(#[peer(251)] ImportOutcome),
    /// Success, for a request without a result.
    #[peer(8)]
    Done,
    #[peer(9)]
    Overview(#[peer(14)] Box<Overview>),
    #[peer(10)]
    Health(#[peer(25)] HealthReport),
    /// The conversation that continues the thread.
    #[peer(220)]
    Reopened {
        #[peer(220)]
        session: SessionId,
        #[peer(2)]
        receipt: Receipt,
    },
    /// The chain of the published events; empty if the journal is not in memory or not claimed yet.
    #[peer(240)]
    PublishedRows(#[peer(240)] Chain),
    #[peer(244)]
    Erased(#[peer(244)] Marker),
}

/// A response of the wrong kind is the other node's bug. The outcome is then reported as unknown, which is
/// always safe.
macro_rules! of_kind {
    ($($(#[$doc:meta])* $name:ident -> $type:ty: $pattern:pat => $value:expr;)*) => {
        impl Response {
            $($(#[$doc])*
            ///
            /// # Errors
            /// The response is of another kind.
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
    /// The state of the session.
    into_summary -> Summary: Self::Summary(summary) => *summary;
    /// The state of the agent.
    into_agent -> AgentSummary: Self::Agent(summary) => summary;
    /// The queue position and the estimated wait.
    into_position -> (Option<u32>, Option<u32>): Self::Position(position, wait_s) => (position, wait_s);
    /// Why the session is waiting.
    into_wait_report -> Option<Box<WaitReport>>: Self::WaitReport(report) => report;
    /// The contact directory's response.
    into_contact -> DirectoryResponse: Self::Contact(outcome) => *outcome;
    /// The reopened conversation.
    into_reopened -> (SessionId, Receipt): Self::Reopened { session, receipt } => (session, receipt);
    /// The chain of the published events.
    into_published -> Chain: Self::PublishedRows(chain) => chain;
    /// The result of an import.
    into_imported -> ImportOutcome: Self::Imported(imported) => imported;
    /// The marker of the erased journal.
    into_marker -> Marker: Self::Erased(marker) => marker;
    /// A node's delays.
    into_health -> HealthReport: Self::Health(report) => report;
    /// All queues.
    into_queues -> BTreeMap<String, QueueStatus>: Self::Queues(queues) => queues;
    /// Conversations and agents.
    into_overview -> Overview: Self::Overview(overview) => *overview;
}
