//! Makes calls to this node's workers. A call returns the worker's response, or `CallFailure::NotOwner` if
//! the shard has no worker on this node. `NotOwner` is also returned if the worker ended during the call. In
//! that case, the worker may already have processed the request. The caller is responsible for retries and
//! for contacting other nodes.

use std::sync::Arc;

use holdfast_base::limits;
use holdfast_base::types::routing::WaitEstimate;
use holdfast_base::types::{AgentId, Seq, SessionId};
use holdfast_domain::session::input::ActRequest;
use holdfast_runtime::oneshot;
use holdfast_shard_api::background::import::ToImporter;
use holdfast_shard_api::contacts::ToDirectory;
use holdfast_shard_api::messages::{
    ErasureOrder, PendingReply, PublishedQuery, Query, Reply, ReplySink, ToAgent, ToMatchmaker, ToSession,
};
use holdfast_shard_api::request::{Request, Response};
use holdfast_shard_api::{BoxFuture, Mailbox, Principal, RequestError};

use crate::services::local::{LocalShards, SendFailure};

/// Why a call has no result.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum CallFailure {
    Rejected(RequestError),
    /// The shard has no worker on this node, or the worker ended before responding. The caller should retry
    /// with the same id at the next owner.
    NotOwner,
}

/// The result of a call.
pub type CallFuture<T> = BoxFuture<Result<T, CallFailure>>;

/// Makes calls to this node's workers.
#[derive(Clone)]
pub struct LocalCalls {
    local_shards: LocalShards,
}

impl LocalCalls {
    /// Calls the workers in `local_shards`.
    #[must_use]
    pub fn new(local_shards: LocalShards) -> Self {
        Self { local_shards }
    }

    /// Sends a request to the local worker or matchmaker.
    pub fn send(&self, request: Request) -> CallFuture<Response> {
        match request {
            Request::Change { principal, session, request: act_request } => {
                self.call_session(session, Response::Receipt, |reply| {
                    ToSession::Act(principal, act_request, Reply::Caller(reply))
                })
            }
            Request::Page { principal, session, from, limit } => {
                self.call_session(session, Response::Page, |reply| {
                    ToSession::Query(principal, Query::Page { from, limit, reply })
                })
            }
            Request::Summary { principal, session } => {
                let boxed = |summary| Response::Summary(Box::new(summary));
                self.call_session(session, boxed, |reply| ToSession::Query(principal, Query::Summary(reply)))
            }
            Request::QueuePosition { session } => {
                let wrap = |it: Option<WaitEstimate>| {
                    Response::Position(it.map(|it| it.position), it.and_then(|it| it.wait_secs))
                };
                self.call_matchmaker(wrap, |reply| ToMatchmaker::Position(session, reply))
            }
            Request::WaitReport { session } => {
                let wrap = |report: Option<_>| Response::WaitReport(report.map(Box::new));
                self.call_matchmaker(wrap, |reply| ToMatchmaker::WaitReport(session, reply))
            }
            Request::ChangeAgent { agent, id, act } => self
                .call_agent(&agent, Response::Receipt, |reply| ToAgent::Act(id, act, Reply::Caller(reply))),
            Request::AgentSummary { agent } => self.call_agent(&agent, Response::Agent, ToAgent::Summary),
            Request::Contact(request) => {
                let (reply, receiver) = oneshot::channel();
                let sent = self.local_shards.send_to_directory(ToDirectory { request: *request, reply });
                await_reply(sent, receiver, |outcome| Response::Contact(Box::new(outcome)))
            }
            Request::PublishedRows { journal, may_load } => {
                let (reply, receiver) = oneshot::channel();
                let sent = self.local_shards.query_published(PublishedQuery { journal, may_load, reply });
                await_reply(sent, receiver, Response::PublishedRows)
            }
            Request::Import(request) => {
                let (reply, receiver) = oneshot::channel();
                let sent = self.local_shards.import(ToImporter { request: *request, reply });
                await_reply(sent, receiver, Response::Imported)
            }
            Request::Erase(request) => {
                let (reply, receiver) = oneshot::channel();
                await_reply(
                    self.local_shards.erase(ErasureOrder { request: *request, reply }),
                    receiver,
                    Response::Erased,
                )
            }
            Request::AwaitRecovery { shard, .. } => self.wait_for_recovery(shard),
            // These requests involve no worker. The `server` module handles them.
            Request::QueueStats
            | Request::ProbeStore
            | Request::Health
            | Request::Overview
            | Request::PurgeSearch
            | Request::Continue { .. }
            | Request::Reopen { .. } => Box::pin(std::future::ready(Err(CallFailure::NotOwner))),
        }
    }

    /// Submits an act without waiting. The reply sink (`sink`) later receives `tag` and the act's result. If
    /// the worker ends without responding, [`ReplySink::on_lost`] is called instead.
    ///
    /// # Errors
    /// The request was not enqueued. The reply sink then receives nothing.
    pub fn submit(
        &self,
        principal: Principal,
        session: SessionId,
        request: ActRequest,
        sink: Arc<dyn ReplySink>,
        tag: u64,
    ) -> Result<(), CallFailure> {
        let reply = Reply::Sink(PendingReply::new(sink, tag));
        let (failure, unsent) =
            match self.local_shards.send_to_session(session, ToSession::Act(principal, request, reply)) {
                Ok(()) => return Ok(()),
                Err(SendFailure::QueueFull(unsent)) => {
                    holdfast_metrics::count_shed("shard_queue");
                    (CallFailure::Rejected(busy()), unsent)
                }
                Err(SendFailure::NoLocalWorker(unsent)) => (CallFailure::NotOwner, unsent),
            };
        if let ToSession::Act(_, _, Reply::Sink(waiter)) = unsent {
            waiter.forget();
        }
        Err(failure)
    }

    /// Subscribes a connection to a session.
    pub fn attach(
        &self,
        principal: Principal,
        session: SessionId,
        from: Seq,
        mailbox: Mailbox,
    ) -> CallFuture<Seq> {
        self.call_session(
            session,
            |seq| seq,
            |reply| ToSession::Query(principal, Query::Attach { from, mailbox, reply }),
        )
    }

    /// Ends a subscription. If the worker's queue is full, the `Detach` message is dropped. The worker then
    /// ends the subscription when it notices that the mailbox is closed.
    pub fn detach(&self, session: SessionId, to: &Mailbox) {
        let _ = self.local_shards.send_to_session(session, ToSession::Detach(to.clone()));
    }

    /// Subscribes a device to its agent's journal.
    pub fn attach_agent(&self, agent: &AgentId, device: String, to: Mailbox) -> CallFuture<()> {
        self.call_agent(agent, |()| (), |reply| ToAgent::Attach(device, to, reply))
    }

    /// Ends a device's subscription.
    pub fn detach_agent(&self, agent: &AgentId, to: &Mailbox) {
        let _ = self.local_shards.send_to_agent(agent, ToAgent::Detach(to.clone()));
    }

    /// Asks the matchmaker, if it is on this node.
    fn call_matchmaker<T: Send + 'static>(
        &self,
        wrap: fn(T) -> Response,
        make: impl FnOnce(oneshot::Sender<T>) -> ToMatchmaker,
    ) -> CallFuture<Response> {
        let (reply, receiver) = oneshot::channel();
        let sent = self.local_shards.send_to_matchmaker(make(reply)).map_err(|unsent| match unsent {
            SendFailure::QueueFull(_) => CallFailure::Rejected(busy()),
            SendFailure::NoLocalWorker(_) => CallFailure::NotOwner,
        });
        Box::pin(async move {
            sent?;
            receiver.await.map(wrap).map_err(|_| CallFailure::NotOwner)
        })
    }

    /// Completes when the shard's worker has read all journals that the shard lists as active.
    fn wait_for_recovery(&self, shard: u16) -> CallFuture<Response> {
        let asked = self.local_shards.watch_recovery(shard).map_err(|unsent| match unsent {
            SendFailure::QueueFull(()) => CallFailure::Rejected(busy()),
            SendFailure::NoLocalWorker(()) => CallFailure::NotOwner,
        });
        Box::pin(async move { asked?.await.map(|()| Response::Done).map_err(|_| CallFailure::NotOwner) })
    }

    fn call_session<T: Send + 'static, R: Send + 'static>(
        &self,
        session: SessionId,
        wrap: fn(T) -> R,
        make: impl FnOnce(oneshot::Sender<Result<T, RequestError>>) -> ToSession,
    ) -> CallFuture<R> {
        let (reply, receiver) = oneshot::channel();
        await_reply(self.local_shards.send_to_session(session, make(reply)), receiver, wrap)
    }

    fn call_agent<T: Send + 'static, R: Send + 'static>(
        &self,
        agent: &AgentId,
        wrap: fn(T) -> R,
        make: impl FnOnce(oneshot::Sender<Result<T, RequestError>>) -> ToAgent,
    ) -> CallFuture<R> {
        let (reply, receiver) = oneshot::channel();
        await_reply(self.local_shards.send_to_agent(agent, make(reply)), receiver, wrap)
    }
}

fn await_reply<T: Send + 'static, R: Send + 'static, M>(
    sent: Result<(), SendFailure<M>>,
    receiver: oneshot::Receiver<Result<T, RequestError>>,
    wrap: fn(T) -> R,
) -> CallFuture<R> {
    match sent {
        Ok(()) => Box::pin(async move {
            match receiver.await {
                Ok(result) => result.map(wrap).map_err(CallFailure::Rejected),
                Err(_) => Err(CallFailure::NotOwner),
            }
        }),
        Err(SendFailure::QueueFull(_)) => {
            holdfast_metrics::count_shed("shard_queue");
            Box::pin(std::future::ready(Err(CallFailure::Rejected(busy()))))
        }
        Err(SendFailure::NoLocalWorker(_)) => Box::pin(std::future::ready(Err(CallFailure::NotOwner))),
    }
}

fn busy() -> RequestError {
    RequestError::Busy { retry_ms: limits::RESEND_INTERVAL_MS }
}
