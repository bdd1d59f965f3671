//! Everything that can reach a shard's worker, as one closed list. Never says what comes of it.

use std::fmt;
use std::sync::Arc;
use std::time::Duration;

use crate::agent::AgentRefusal;
use crate::agent::event::{AgentAct, AgentInput};
use crate::api::background::erasure::ErasureRequest;
use crate::api::{AgentSummary, EventPage, Mailbox, Principal, Receipt, RequestError, Summary};
use crate::routing::WaitReport;
use crate::runtime::oneshot;
use crate::session::input::{ActRequest, FromAgent, ReservationReply};
use crate::store::erasure::Marker;
use crate::store::journal::epoch_start::Chain;
use crate::types::routing::{Availability, Estimate, RequestId, RoutingRequest};
use crate::types::{AgentId, JournalId, MessageId, ReservationId, Seq, SessionId};

/// Where the result of a change goes.
#[derive(Debug)]
pub enum Reply {
    /// To a caller who waits.
    Once(oneshot::Sender<Result<Receipt, RequestError>>),
    /// To a connection, under its own number.
    Mail(Mailbox, u64),
    /// To somebody who hears also that no result will come from here.
    Sink(PendingReply),
    /// To nobody: the worker asked itself.
    Nobody,
}

impl Reply {
    /// Gives the result; a caller who is gone gets nothing.
    pub fn give(self, result: Result<Receipt, RequestError>) {
        match self {
            Self::Once(to) => drop(to.send(result)),
            Self::Mail(to, tag) => {
                to.put(crate::api::Delivery::Answer { tag, result });
            }
            Self::Sink(waiter) => waiter.give(result),
            Self::Nobody => {}
        }
    }
}

/// Who waits for results, each under a number.
pub trait ReplySink: Send + Sync + 'static {
    fn answered(&self, tag: u64, result: Result<Receipt, RequestError>);

    /// The worker has ended and gives no result. What was asked may be stored all the same: the next owner is asked again,
    /// under the same id.
    fn lost(&self, tag: u64);
}

/// One result that is waited for. When it goes without having been given, it is lost.
pub struct PendingReply {
    to: Option<Arc<dyn ReplySink>>,
    tag: u64,
}

impl PendingReply {
    /// Waits under a number.
    #[must_use]
    pub fn new(to: Arc<dyn ReplySink>, tag: u64) -> Self {
        Self { to: Some(to), tag }
    }

    /// Nobody waits any more, and nothing is lost.
    pub fn forget(mut self) {
        self.to = None;
    }

    fn give(mut self, result: Result<Receipt, RequestError>) {
        if let Some(to) = self.to.take() {
            to.answered(self.tag, result);
        }
    }
}

impl Drop for PendingReply {
    fn drop(&mut self) {
        if let Some(to) = self.to.take() {
            to.lost(self.tag);
        }
    }
}

impl fmt::Debug for PendingReply {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Waiter").field("tag", &self.tag).finish_non_exhaustive()
    }
}

/// A question about a session that changes nothing, or an attachment.
#[derive(Debug)]
pub enum Query {
    /// Stream from here on.
    Attach {
        /// Above this seq.
        from: Seq,
        to: Mailbox,
        /// Answered with the published seq.
        reply: oneshot::Sender<Result<Seq, RequestError>>,
    },
    /// Events of the past.
    Page {
        /// Above this seq.
        from: Seq,
        /// At most this many.
        limit: usize,
        reply: oneshot::Sender<Result<EventPage, RequestError>>,
    },
    /// How it stands.
    Summary(oneshot::Sender<Result<Summary, RequestError>>),
}

impl Query {
    /// Up to where the caller knows everything.
    #[must_use]
    pub const fn from(&self) -> Seq {
        match self {
            Self::Attach { from, .. } | Self::Page { from, .. } => *from,
            Self::Summary(_) => Seq(0),
        }
    }

    /// Answers that there is no result.
    pub fn refuse(self, error: RequestError) {
        match self {
            Self::Attach { reply, .. } => drop(reply.send(Err(error))),
            Self::Page { reply, .. } => drop(reply.send(Err(error))),
            Self::Summary(reply) => drop(reply.send(Err(error))),
        }
    }
}

/// See [`super::request::Request::Published`].
#[derive(Debug)]
pub struct PublishedQuery {
    pub journal: JournalId,
    pub load: bool,
    pub reply: oneshot::Sender<Result<Chain, RequestError>>,
}

/// See [`super::request::Request::Erase`].
#[derive(Debug)]
pub struct ErasureOrder {
    pub request: ErasureRequest,
    pub reply: oneshot::Sender<Result<Marker, RequestError>>,
}

/// Something for a worker.
#[derive(Debug)]
pub enum Msg {
    /// Something for a session.
    Session(SessionId, ToSession),
    /// Something for an agent's journal.
    Agent(AgentId, ToAgent),
    /// The matchmaker's estimates for waiting sessions of this shard.
    Estimates(Vec<(SessionId, Estimate)>),
    /// Shards have changed their owners: what was said to others may have been said to nobody, and is said again.
    OwnersChanged,
    /// Say when the journals of the active list have been read.
    Recovered(oneshot::Sender<()>),
    Published(PublishedQuery),
    Import(Box<super::background::import::ToImporter>),
    Erase(Box<ErasureOrder>),
    /// The maintenance jobs have used up their timestamps, so the shard needs a new epoch.
    RenewEpoch,
    /// End, when nothing is in flight any more or so much time has passed. Nothing new is decided.
    Stop(oneshot::Sender<()>, Duration),
}

/// Something for a session.
#[derive(Debug)]
pub enum ToSession {
    Act(Principal, ActRequest, Reply),
    Query(Principal, Query),
    /// An agent's journal speaks; the answer goes back to it.
    Agent(AgentId, FromAgent),
    /// A connection is gone.
    Detach(Mailbox),
}

/// Something for an agent's journal.
#[derive(Debug)]
pub enum ToAgent {
    Act(MessageId, AgentAct, Reply),
    /// A session's errand; the answer goes back to it.
    Errand(SessionId, AgentInput),
    /// The matchmaker proposes; the answer goes back to it.
    Reserve(ReservationId, AgentInput),
    /// A session's answer.
    Told(ReservationId, ReservationReply),
    /// How they stand.
    Summary(oneshot::Sender<Result<AgentSummary, RequestError>>),
    /// Stream from here on; the device counts as connected.
    Attach(String, Mailbox, oneshot::Sender<Result<(), RequestError>>),
    /// A connection is gone.
    Detach(Mailbox),
}

/// What the matchmaker hears.
#[derive(Debug)]
pub enum ToMatchmaker {
    /// A session seeks an agent.
    Seek(SessionId, Box<RoutingRequest>),
    /// A session withdraws a request.
    Unseek(RequestId),
    /// An agent is signed in.
    Announce(AgentId, Availability),
    /// An agent is not signed in any more.
    Gone(AgentId),
    /// An agent's journal answered a proposal.
    Answered(ReservationId, Result<(), AgentRefusal>),
    /// Shards have changed their owners: a proposal that nobody has answered may have been made to nobody.
    OwnersChanged,
    /// A session's queue position and estimated wait.
    Position(SessionId, oneshot::Sender<Option<Estimate>>),
    /// Why a session is waiting.
    Report(SessionId, oneshot::Sender<Option<WaitReport>>),
}
