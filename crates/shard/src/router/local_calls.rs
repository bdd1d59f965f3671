//! Makes calls to this node's workers. A call returns the worker's response, or `CallFailure::NotOwner` if
//! the shard has no worker on this node. `NotOwner` is also returned if the worker ended during the call. In
//! that case, the worker may already have processed the request. The caller is responsible for retries and
//! for contacting other nodes.

use std::sync::Arc;

use holdfast_base::limits;
use holdfast_base::types::routing::Estimate;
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
    /// The owner rejected the request.
    Rejected(RequestError),
    /// The shard has no worker on this node, or the worker ended before responding. The caller should retry
    /// with the same id at the next owner.
    NotOwner,
}

/// The result of a call.
pub type Called<T> = BoxFuture<Result<T, CallFailure>>;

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
    pub fn send(&self, request: Request) -> Called<Response> {
        match request {
            Request::Change { principal, session, request: act_request } => {
                self.session(session, Response::Receipt, |reply| {
                    ToSession::Act(principal, act_request, Reply::Once(reply))
                })
            }
            Request::Page { principal, session, from, limit } => {
                self.session(session, Response::Page, |reply| {
                    ToSession::Query(principal, Query::Page { from, limit, reply })
                })
            }
            Request::Summary { principal, session } => {
                let boxed = |summary| Response::Summary(Box::new(summary));
                self.session(session, boxed, |reply| ToSession::Query(principal, Query::Summary(reply)))
            }
            Request::QueuePosition { session } => {
                let wrap = |it: Option<Estimate>| {
                    Response::Position(it.map(|it| it.position), it.and_then(|it| it.wait_s))
                };
                self.matchmaker(wrap, |reply| ToMatchmaker::Position(session, reply))
            }
            Request::WaitReport { session } => {
                let wrap = |report: Option<_>| Response::WaitReport(report.map(Box::new));
                self.matchmaker(wrap, |reply| ToMatchmaker::Report(session, reply))
            }
            Request::ChangeAgent { agent, id, act } => {
                self.to_agent(&agent, Response::Receipt, |reply| ToAgent::Act(id, act, Reply::Once(reply)))
            }
            Request::AgentSummary { agent } => self.to_agent(&agent, Response::Agent, ToAgent::Summary),
            Request::Contact(request) => {
                let (reply, answer) = oneshot::channel();
                let sent = self.local_shards.directory(ToDirectory { request: *request, reply });
                answered(sent, answer, |outcome| Response::Contact(Box::new(outcome)))
            }
            Request::Published { journal, load } => {
                let (reply, answer) = oneshot::channel();
                let sent = self.local_shards.published(PublishedQuery { journal, load, reply });
                answered(sent, answer, Response::Published)
            }
            Request::Import(request) => {
                let (reply, answer) = oneshot::channel();
                let sent = self.local_shards.import(ToImporter { request: *request, reply });
                answered(sent, answer, Response::Imported)
            }
            Request::Erase(request) => {
                let (reply, answer) = oneshot::channel();
                answered(
                    self.local_shards.erase(ErasureOrder { request: *request, reply }),
                    answer,
                    Response::Erased,
                )
            }
            Request::Recovered { shard, .. } => self.recovered(shard),
            // These requests involve no worker. The `server` module handles them.
            Request::QueueStats
            | Request::StoreAnswers
            | Request::Health
            | Request::Overview
            | Request::PurgeSearch
            | Request::Continue { .. }
            | Request::Reopen { .. } => Box::pin(std::future::ready(Err(CallFailure::NotOwner))),
        }
    }

    /// Submits an act without waiting. The reply sink (`to`) later receives `tag` and the act's result. If
    /// the worker ends without responding, [`ReplySink::lost`] is called instead.
    ///
    /// # Errors
    /// The request was not enqueued. The reply sink then receives nothing.
    pub fn submit(
        &self,
        (principal, session): (Principal, SessionId),
        request: ActRequest,
        (to, tag): (Arc<dyn ReplySink>, u64),
    ) -> Result<(), CallFailure> {
        let reply = Reply::Sink(PendingReply::new(to, tag));
        let (missed, unsent) =
            match self.local_shards.session(session, ToSession::Act(principal, request, reply)) {
                Ok(()) => return Ok(()),
                Err(SendFailure::Full(unsent)) => {
                    holdfast_metrics::shed("shard_queue");
                    (CallFailure::Rejected(busy()), unsent)
                }
                Err(SendFailure::NotHere(unsent)) => (CallFailure::NotOwner, unsent),
            };
        if let ToSession::Act(_, _, Reply::Sink(waiter)) = unsent {
            waiter.forget();
        }
        Err(missed)
    }

    /// Subscribes a connection to a session.
    pub fn attach(&self, principal: Principal, session: SessionId, from: Seq, to: Mailbox) -> Called<Seq> {
        self.session(
            session,
            |seq| seq,
            |reply| ToSession::Query(principal, Query::Attach { from, to, reply }),
        )
    }

    /// Ends a subscription. If the worker's queue is full, the `Detach` message is dropped. The worker then
    /// ends the subscription when it notices that the mailbox is closed.
    pub fn detach(&self, session: SessionId, to: &Mailbox) {
        let _ = self.local_shards.session(session, ToSession::Detach(to.clone()));
    }

    /// Subscribes a device to its agent's journal.
    pub fn attach_agent(&self, agent: &AgentId, device: String, to: Mailbox) -> Called<()> {
        self.to_agent(agent, |()| (), |reply| ToAgent::Attach(device, to, reply))
    }

    /// Ends a device's subscription.
    pub fn detach_agent(&self, agent: &AgentId, to: &Mailbox) {
        let _ = self.local_shards.agent(agent, ToAgent::Detach(to.clone()));
    }

    /// Asks the matchmaker, if it is on this node.
    fn matchmaker<T: Send + 'static>(
        &self,
        wrap: fn(T) -> Response,
        make: impl FnOnce(oneshot::Sender<T>) -> ToMatchmaker,
    ) -> Called<Response> {
        let (reply, answer) = oneshot::channel();
        let sent = self.local_shards.matchmaker(make(reply)).map_err(|unsent| match unsent {
            SendFailure::Full(_) => CallFailure::Rejected(busy()),
            SendFailure::NotHere(_) => CallFailure::NotOwner,
        });
        Box::pin(async move {
            sent?;
            answer.await.map(wrap).map_err(|_| CallFailure::NotOwner)
        })
    }

    /// Completes when the shard's worker has read all journals that the shard lists as active.
    fn recovered(&self, shard: u16) -> Called<Response> {
        let asked = self.local_shards.recovered(shard).map_err(|unsent| match unsent {
            SendFailure::Full(()) => CallFailure::Rejected(busy()),
            SendFailure::NotHere(()) => CallFailure::NotOwner,
        });
        Box::pin(async move { asked?.await.map(|()| Response::Yes).map_err(|_| CallFailure::NotOwner) })
    }

    fn session<T: Send + 'static, R: Send + 'static>(
        &self,
        session: SessionId,
        wrap: fn(T) -> R,
        make: impl FnOnce(oneshot::Sender<Result<T, RequestError>>) -> ToSession,
    ) -> Called<R> {
        let (reply, answer) = oneshot::channel();
        answered(self.local_shards.session(session, make(reply)), answer, wrap)
    }

    fn to_agent<T: Send + 'static, R: Send + 'static>(
        &self,
        agent: &AgentId,
        wrap: fn(T) -> R,
        make: impl FnOnce(oneshot::Sender<Result<T, RequestError>>) -> ToAgent,
    ) -> Called<R> {
        let (reply, answer) = oneshot::channel();
        answered(self.local_shards.agent(agent, make(reply)), answer, wrap)
    }
}

fn answered<T: Send + 'static, R: Send + 'static, M>(
    sent: Result<(), SendFailure<M>>,
    answer: oneshot::Receiver<Result<T, RequestError>>,
    wrap: fn(T) -> R,
) -> Called<R> {
    match sent {
        Ok(()) => Box::pin(async move {
            match answer.await {
                Ok(result) => result.map(wrap).map_err(CallFailure::Rejected),
                Err(_) => Err(CallFailure::NotOwner),
            }
        }),
        Err(SendFailure::Full(_)) => {
            holdfast_metrics::shed("shard_queue");
            Box::pin(std::future::ready(Err(CallFailure::Rejected(busy()))))
        }
        Err(SendFailure::NotHere(_)) => Box::pin(std::future::ready(Err(CallFailure::NotOwner))),
    }
}

fn busy() -> RequestError {
    RequestError::Busy { retry_ms: limits::REPEAT_AFTER }
}
