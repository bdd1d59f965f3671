//! All messages that a shard's worker and the matchmaker can receive, and the channels for their replies.

use std::fmt;
use std::sync::Arc;
use std::time::Duration;

use holdfast_base::types::routing::{Availability, RoutingRequest, RoutingRequestId, WaitEstimate};
use holdfast_base::types::{AgentId, JournalId, MessageId, ReservationId, Seq, SessionId};
use holdfast_domain::agent::AgentRejection;
use holdfast_domain::agent::event::{AgentAct, AgentInput};
use holdfast_domain::session::input::{ActRequest, FromAgent, ReservationReply};
use holdfast_routing::WaitReport;
use holdfast_runtime::oneshot;
use holdfast_store::erasure::Marker;
use holdfast_store::journal::epoch_start::Chain;

use crate::background::erasure::ErasureRequest;
use crate::{AgentSummary, EventPage, Mailbox, Principal, Receipt, RequestError, Summary};

/// Where the result of an act is sent.
#[derive(Debug)]
pub enum Reply {
    Caller(oneshot::Sender<Result<Receipt, RequestError>>),
    /// To a connection's mailbox, with the request's tag.
    Mailbox(Mailbox, u64),
    /// To a [`ReplySink`]. The sink is also notified if the worker ends without producing a result.
    Sink(PendingReply),
    /// Nowhere, because the worker made the request itself.
    Nobody,
}

impl Reply {
    /// Sends the result, or drops it if the caller no longer waits.
    pub fn send(self, result: Result<Receipt, RequestError>) {
        match self {
            Self::Caller(to) => drop(to.send(result)),
            Self::Mailbox(to, tag) => {
                to.put(crate::Delivery::ActResult { tag, result });
            }
            Self::Sink(waiter) => waiter.send(result),
            Self::Nobody => {}
        }
    }
}

/// Receives the results of several requests, each identified by a tag.
pub trait ReplySink: Send + Sync + 'static {
    fn on_result(&self, tag: u64, result: Result<Receipt, RequestError>);

    /// Called if the worker ended without producing a result. The act may still have been stored, so the
    /// caller must retry the act with the same id at the shard's next owner.
    fn on_lost(&self, tag: u64);
}

/// A reply that is owed to a [`ReplySink`]. If it is dropped without a result, it calls [`ReplySink::on_lost`].
pub struct PendingReply {
    sink: Option<Arc<dyn ReplySink>>,
    tag: u64,
}

impl PendingReply {
    /// A reply to the request with this tag.
    #[must_use]
    pub fn new(to: Arc<dyn ReplySink>, tag: u64) -> Self {
        Self { sink: Some(to), tag }
    }

    /// Discards the reply without notifying the sink.
    pub fn forget(mut self) {
        self.sink = None;
    }

    fn send(mut self, result: Result<Receipt, RequestError>) {
        if let Some(to) = self.sink.take() {
            to.on_result(self.tag, result);
        }
    }
}

impl Drop for PendingReply {
    fn drop(&mut self) {
        if let Some(to) = self.sink.take() {
            to.on_lost(self.tag);
        }
    }
}

impl fmt::Debug for PendingReply {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Waiter").field("tag", &self.tag).finish_non_exhaustive()
    }
}

/// A request to read a session or to subscribe to its events.
#[derive(Debug)]
pub enum Query {
    /// Subscribes to the session's events.
    Attach {
        /// Only events after this seq are sent.
        from: Seq,
        mailbox: Mailbox,
        /// Receives the last published seq.
        reply: oneshot::Sender<Result<Seq, RequestError>>,
    },
    /// Reads a page of published events.
    Page {
        /// Only events after this seq are returned.
        from: Seq,
        limit: usize,
        reply: oneshot::Sender<Result<EventPage, RequestError>>,
    },
    Summary(oneshot::Sender<Result<Summary, RequestError>>),
}

impl Query {
    /// The last seq that the caller already has.
    #[must_use]
    pub const fn after_seq(&self) -> Seq {
        match self {
            Self::Attach { from, .. } | Self::Page { from, .. } => *from,
            Self::Summary(_) => Seq(0),
        }
    }

    /// Responds with an error.
    pub fn reject(self, error: RequestError) {
        match self {
            Self::Attach { reply, .. } => drop(reply.send(Err(error))),
            Self::Page { reply, .. } => drop(reply.send(Err(error))),
            Self::Summary(reply) => drop(reply.send(Err(error))),
        }
    }
}

/// Asks a worker which rows of a journal are published. See [`crate::request::Request::PublishedRows`].
#[derive(Debug)]
pub struct PublishedQuery {
    pub journal: JournalId,
    pub may_load: bool,
    pub reply: oneshot::Sender<Result<Chain, RequestError>>,
}

/// Asks a worker to erase a journal. See [`crate::request::Request::Erase`].
#[derive(Debug)]
pub struct ErasureOrder {
    pub request: ErasureRequest,
    pub reply: oneshot::Sender<Result<Marker, RequestError>>,
}

/// A message to a shard's worker.
#[derive(Debug)]
pub enum WorkerMessage {
    Session(SessionId, ToSession),
    Agent(AgentId, ToAgent),
    /// The matchmaker's estimated queue positions and wait times for this shard's waiting sessions.
    Estimates(Vec<(SessionId, WaitEstimate)>),
    /// Shards have changed owners, so pending messages to other journals may be lost and must be sent again.
    OwnersChanged,
    AwaitRecovery(oneshot::Sender<()>),
    Published(PublishedQuery),
    Import(Box<crate::background::import::ToImporter>),
    Erase(Box<ErasureOrder>),
    /// Each epoch has a limited range of write timestamps for maintenance jobs. That range is used up, so the
    /// shard needs a new epoch.
    RenewEpoch,
    /// Tells the worker to stop accepting input. The worker exits when nothing is in flight, or at the latest
    /// after the timeout.
    Stop(oneshot::Sender<()>, Duration),
}

/// A message to a session.
#[derive(Debug)]
pub enum ToSession {
    Act(Principal, ActRequest, Reply),
    Query(Principal, Query),
    /// A message from an agent's journal. The session sends its reply to that journal.
    Agent(AgentId, FromAgent),
    /// The connection has closed.
    Detach(Mailbox),
}

/// A message to an agent's journal.
#[derive(Debug)]
pub enum ToAgent {
    Act(MessageId, AgentAct, Reply),
    /// A command from a session. The agent's journal sends its reply to that session.
    Command(SessionId, AgentInput),
    /// The matchmaker's proposal to reserve the agent for a session. The agent's journal sends its reply to
    /// the matchmaker.
    Reserve(ReservationId, AgentInput),
    /// A session's reply about a reservation.
    Reply(ReservationId, ReservationReply),
    Summary(oneshot::Sender<Result<AgentSummary, RequestError>>),
    /// Subscribes a device to new events. The device counts as connected while it is attached.
    Attach(String, Mailbox, oneshot::Sender<Result<(), RequestError>>),
    /// The connection has closed.
    Detach(Mailbox),
}

/// A message to the matchmaker.
#[derive(Debug)]
pub enum ToMatchmaker {
    RequestAgent(SessionId, Box<RoutingRequest>),
    WithdrawRequest(RoutingRequestId),
    /// An agent is signed in.
    Announce(AgentId, Availability),
    SignedOut(AgentId),
    ProposalResult(ReservationId, Result<(), AgentRejection>),
    /// Shards have changed owners, so any proposal without a response may have been lost.
    OwnersChanged,
    /// Asks for a session's queue position and estimated wait.
    Position(SessionId, oneshot::Sender<Option<WaitEstimate>>),
    WaitReport(SessionId, oneshot::Sender<Option<WaitReport>>),
}
