//! The router of a node that owns every shard. Each call goes to the shard's local worker, with a deadline.

use std::sync::Arc;
use std::time::Duration;

use futures_util::future::{Either, select};
use holdfast_base::limits;
use holdfast_base::types::{AgentId, Seq, SessionId};
use holdfast_config::center::Center;
use holdfast_domain::session::input::ActRequest;
use holdfast_runtime::Runtime;
use holdfast_shard_api::access::Access;
use holdfast_shard_api::messages::{Reply, ToSession};
use holdfast_shard_api::request::{Request, Response};
use holdfast_shard_api::{BoxFuture, Mailbox, Principal, RequestError, SessionRouter};

use crate::router::local_calls::{CallFailure, CallFuture, LocalCalls};
use crate::router::staff::{NodeRouter, RequestSender};
use crate::services::NodeServices;
use crate::services::local::SendFailure;

/// The router of this node.
pub struct SingleNodeRouter {
    services: NodeServices,
    local_calls: LocalCalls,
}

impl SingleNodeRouter {
    /// Creates a router for a node whose workers are already running.
    #[must_use]
    pub fn new(services: NodeServices) -> Self {
        let local_calls = LocalCalls::new(services.local_shards.clone());
        Self { services, local_calls }
    }

    /// Waits for a response. Fails with `RequestError::Unknown` if the deadline passes first.
    fn with_deadline<T: Send + 'static>(&self, call: CallFuture<T>) -> BoxFuture<Result<T, RequestError>> {
        await_with_deadline(&self.services.runtime, call)
    }
}

fn await_with_deadline<T: Send + 'static>(
    runtime: &Arc<dyn Runtime>,
    call: CallFuture<T>,
) -> BoxFuture<Result<T, RequestError>> {
    let deadline = runtime.sleep(Duration::from_millis(limits::ROUTER_TIMEOUT_MS));
    Box::pin(async move {
        match select(call, deadline).await {
            Either::Left((Ok(result), _)) => Ok(result),
            Either::Left((Err(CallFailure::Rejected(error)), _)) => Err(error),
            // The worker ended or timed out, but may have processed the request.
            Either::Left((Err(CallFailure::NotOwner), _)) | Either::Right(_) => Err(RequestError::Unknown),
        }
    })
}

impl SessionRouter for SingleNodeRouter {
    fn center(&self) -> Arc<Center> {
        self.services.centers.current()
    }

    fn center_changed(&self, known: u64) -> BoxFuture<()> {
        Box::pin(self.services.centers.wait_for_new_version(known))
    }

    fn access(&self) -> Option<&Access> {
        Some(&self.services.access)
    }

    fn send(&self, request: Request) -> BoxFuture<Result<Response, RequestError>> {
        if matches!(request, Request::Reopen { .. } | Request::Continue { .. }) {
            let runtime = self.services.runtime.clone();
            let local = self.local_calls.clone();
            return self.services.reopen_or_continue(request, move |request| {
                await_with_deadline(&runtime, local.send(request))
            });
        }
        self.with_deadline(self.local_calls.send(request))
    }

    fn submit(
        &self,
        principal: Principal,
        session: SessionId,
        request: ActRequest,
        (mailbox, tag): (Mailbox, u64),
    ) {
        let request = ToSession::Act(principal, request, Reply::Mailbox(mailbox, tag));
        match self.services.local_shards.send_to_session(session, request) {
            Ok(()) => {}
            Err(SendFailure::QueueFull(ToSession::Act(_, _, reply))) => {
                holdfast_metrics::count_shed("shard_queue");
                reply.send(Err(RequestError::Busy { retry_ms: limits::RESEND_INTERVAL_MS }));
            }
            Err(SendFailure::NoLocalWorker(ToSession::Act(_, _, reply))) => {
                reply.send(Err(RequestError::Closing))
            }
            // An `SendFailure` error returns the original message, which is always `ToSession::Act` here.
            Err(_) => unreachable!("the message that was sent comes back"),
        }
    }

    fn attach(
        &self,
        principal: Principal,
        session: SessionId,
        from: Seq,
        to: Mailbox,
    ) -> BoxFuture<Result<Seq, RequestError>> {
        self.with_deadline(self.local_calls.attach(principal, session, from, to))
    }

    fn detach(&self, session: SessionId, to: &Mailbox) {
        self.local_calls.detach(session, to);
    }
}

impl NodeRouter for SingleNodeRouter {
    fn services(&self) -> &NodeServices {
        &self.services
    }

    fn sender(&self) -> RequestSender {
        let runtime = self.services.runtime.clone();
        let local = self.local_calls.clone();
        Arc::new(move |request| await_with_deadline(&runtime, local.send(request)))
    }

    fn attach_device(
        &self,
        agent: AgentId,
        device: String,
        to: Mailbox,
    ) -> BoxFuture<Result<(), RequestError>> {
        self.with_deadline(self.local_calls.attach_agent(&agent, device, to))
    }

    fn detach_device(&self, agent: &AgentId, to: &Mailbox) {
        self.local_calls.detach_agent(agent, to);
    }
}
