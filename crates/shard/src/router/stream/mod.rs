//! The stream from one connection to one session or agent. The stream keeps each request until the response
//! arrives. When the owner changes, the stream resends the pending requests in order, before any newer
//! request. An established subscription does not survive a change of owner, so the connection must subscribe
//! again.

mod way;

use std::collections::VecDeque;
use std::sync::{Arc, Weak};
use std::time::Duration;

use futures_util::future::{Either, select};
use holdfast_base::limits;
use holdfast_base::types::{AgentId, Seq, SessionId};
use holdfast_domain::session::input::ActRequest;
use holdfast_domain::session::rejection::Rejection;
use holdfast_runtime::oneshot;
use holdfast_shard_api::messages::ReplySink;
use holdfast_shard_api::nodes::{Method, Owner};
use holdfast_shard_api::{BoxFuture, Delivery, Mailbox, Principal, Receipt, RequestError, place, wire};
use parking_lot::Mutex;
use tokio::sync::Notify;

use super::StreamFrame;
use super::owner_search::OwnerSearch;
use super::streams::Streams;
use crate::router::local_calls::CallFailure;

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum StreamTarget {
    Session(SessionId),
    /// An agent's journal, with the name of the subscribing device.
    Agent(AgentId, String),
}

pub(super) struct JournalStream {
    search: OwnerSearch,
    streams: Weak<Streams>,
    principal: Principal,
    target: StreamTarget,
    shard: u16,
    mailbox: Mailbox,
    state: Mutex<State>,
}

#[derive(Default)]
struct State {
    pending_requests: VecDeque<PendingRequest>,
    pending_attach: Option<PendingAttach>,
    is_attached: bool,
    route: Route,
    /// Incremented for each new route, so that failures of earlier routes can be ignored.
    route_number: u64,
}

struct PendingRequest {
    tag: u64,
    request: ActRequest,
    /// The monotonic time at which the request fails with `RequestError::Unknown`.
    deadline: u64,
}

struct PendingAttach {
    from: Seq,
    reply: oneshot::Sender<Result<Seq, RequestError>>,
    /// How many times an owner has reported fewer events than the connection has already seen.
    stale_responses: u32,
}

#[derive(Default)]
enum Route {
    /// No route, because there is nothing to send.
    #[default]
    Idle,
    FindingOwner,
    Local(Arc<StreamReplies>),
    Remote(RemoteSender),
}

struct RemoteSender {
    node: Arc<str>,
    stream_id: u128,
    next_frame: u64,
    /// Notified when the route must be closed, because the route has failed or the stream is finished.
    close_signal: Arc<Notify>,
    /// Notified when a request is sent while no other request is pending.
    first_request_signal: Arc<Notify>,
}

struct StreamReplies {
    stream: Arc<JournalStream>,
    route_number: u64,
}

impl ReplySink for StreamReplies {
    fn on_result(&self, tag: u64, result: Result<Receipt, RequestError>) {
        self.stream.on_result(tag, result);
    }

    fn on_lost(&self, _tag: u64) {
        // This method can be called during a send, while the stream's lock is held. Handle the loss in a new
        // task, to avoid a deadlock.
        let stream = self.stream.clone();
        let route_number = self.route_number;
        self.stream.search.runtime.spawn(Box::pin(async move { stream.on_worker_ended(route_number).await }));
    }
}

impl JournalStream {
    pub(super) fn new(
        search: OwnerSearch,
        streams: Weak<Streams>,
        principal: Principal,
        target: StreamTarget,
        mailbox: Mailbox,
    ) -> Arc<Self> {
        let count = search.local_shards.shard_count();
        let shard = match &target {
            StreamTarget::Session(session) => place::shard_of_session(*session, count),
            StreamTarget::Agent(agent, _) => place::shard_of_agent(agent, count),
        };
        Arc::new(Self { search, streams, principal, target, shard, mailbox, state: Mutex::default() })
    }

    /// Whether the stream has no pending request and no subscription.
    pub(super) fn is_idle(&self) -> bool {
        let state = self.state.lock();
        state.pending_requests.is_empty() && state.pending_attach.is_none() && !state.is_attached
    }

    /// Sends an act. Its result is delivered to the mailbox.
    pub(super) fn submit(self: &Arc<Self>, request: ActRequest, tag: u64) {
        let now = self.search.runtime.monotonic_nanos();
        let until = now.saturating_add(limits::ROUTER_TIMEOUT_MS * 1_000_000);
        let mut state = self.state.lock();
        state.pending_requests.push_back(PendingRequest { tag, request, deadline: until });
        self.send_or_find_route(&mut state, |stream, state| stream.send_last(state));
    }

    /// Subscribes to the events after `from`, and returns the seq of the last published event.
    pub(super) fn attach(self: &Arc<Self>, from: Seq) -> BoxFuture<Result<Seq, RequestError>> {
        let (reply, answer) = oneshot::channel();
        {
            let mut state = self.state.lock();
            state.pending_attach = Some(PendingAttach { from, reply, stale_responses: 0 });
            self.send_or_find_route(&mut state, |stream, state| stream.send_attach(state));
        }
        let deadline = self.search.runtime.sleep(Duration::from_millis(limits::ROUTER_TIMEOUT_MS));
        let stream = self.clone();
        Box::pin(async move {
            match select(answer, deadline).await {
                Either::Left((Ok(result), _)) => result,
                Either::Left((Err(_), _)) | Either::Right(_) => {
                    stream.state.lock().pending_attach = None;
                    stream.close_if_idle();
                    Err(RequestError::Unknown)
                }
            }
        })
    }

    pub(super) fn detach(self: &Arc<Self>) {
        let mut state = self.state.lock();
        state.pending_attach = None;
        state.is_attached = false;
        match &state.route {
            Route::Local(_) => match &self.target {
                StreamTarget::Session(session) => self.search.local_calls.detach(*session, &self.mailbox),
                StreamTarget::Agent(agent, _) => self.search.local_calls.detach_agent(agent, &self.mailbox),
            },
            Route::Remote(_) => self.send_frame(&mut state, &wire::ToOwner::Detach),
            Route::Idle | Route::FindingOwner => {}
        }
        drop(state);
        self.close_if_idle();
    }

    /// Records that the owner has ended the subscription.
    pub(super) fn mark_detached(&self) {
        self.state.lock().is_attached = false;
        self.close_if_idle();
    }

    /// Calls `send` if the stream has a route. Otherwise finds a route, and then sends everything that is
    /// pending.
    fn send_or_find_route(
        self: &Arc<Self>,
        state: &mut State,
        send: impl FnOnce(&Arc<Self>, &mut State) -> bool,
    ) {
        let sent = match state.route {
            Route::FindingOwner => return,
            Route::Idle => self.use_local(state),
            Route::Local(_) | Route::Remote(_) => send(self, state),
        };
        if !sent {
            state.route = Route::FindingOwner;
            let stream = self.clone();
            self.search.runtime.spawn(Box::pin(async move { stream.find_owner().await }));
        }
    }

    /// Routes the stream to the local worker, and sends everything that is pending. Returns false if this
    /// node does not own the shard or the send fails.
    fn use_local(self: &Arc<Self>, state: &mut State) -> bool {
        if !matches!(self.search.owners.owner(self.shard), Owner::Local(_)) {
            return false;
        }
        state.route_number += 1;
        state.route =
            Route::Local(Arc::new(StreamReplies { stream: self.clone(), route_number: state.route_number }));
        self.send_all(state)
    }

    fn send_all(self: &Arc<Self>, state: &mut State) -> bool {
        if state.pending_attach.is_some() && !self.send_attach(state) {
            return false;
        }
        // Send the oldest request first. Each index is computed from the number of unsent requests, because
        // `send_one` may remove a rejected request, which shifts the later requests.
        (1..=state.pending_requests.len())
            .rev()
            .all(|unsent| self.send_one(state, state.pending_requests.len() - unsent))
    }

    fn send_last(self: &Arc<Self>, state: &mut State) -> bool {
        let last = state.pending_requests.len().saturating_sub(1);
        self.send_one(state, last)
    }

    /// Sends the pending request at index `index`. Returns false if the route has failed.
    fn send_one(self: &Arc<Self>, state: &mut State, index: usize) -> bool {
        let Some(next) = state.pending_requests.get(index) else { return true };
        let tag = next.tag;
        let request = next.request.clone();
        match (&state.route, &self.target) {
            (Route::Local(replies), StreamTarget::Session(session)) => {
                let to = replies.clone() as Arc<dyn ReplySink>;
                match self.search.local_calls.submit(self.principal.clone(), *session, request, to, tag) {
                    Ok(()) => true,
                    Err(CallFailure::NotOwner) => false,
                    Err(CallFailure::Rejected(error)) => {
                        state.pending_requests.remove(index);
                        self.mailbox.put(Delivery::ActResult { tag, result: Err(error) });
                        true
                    }
                }
            }
            (Route::Remote(remote), StreamTarget::Session(_)) => {
                if index == 0 {
                    remote.first_request_signal.notify_one();
                }
                self.send_frame(state, &wire::ToOwner::Submit { tag, request });
                true
            }
            // An agent's stream carries no requests.
            (Route::Local(_) | Route::Remote(_), StreamTarget::Agent(..)) => true,
            (Route::Idle | Route::FindingOwner, _) => false,
        }
    }

    fn send_attach(self: &Arc<Self>, state: &mut State) -> bool {
        let Some(attaching) = &state.pending_attach else { return true };
        let from = attaching.from;
        match &state.route {
            // The worker has ended, but the ownership map still names this node as the owner. Report the
            // route as failed, because retrying the attach request without a pause would be a busy loop.
            Route::Local(_) if !self.search.local_shards.has_worker(self.shard) => false,
            Route::Local(replies) => {
                let stream = self.clone();
                let route_number = replies.route_number;
                self.search
                    .runtime
                    .spawn(Box::pin(async move { stream.attach_local(from, route_number).await }));
                true
            }
            Route::Remote(_) => {
                self.send_frame(state, &wire::ToOwner::Attach { from });
                true
            }
            Route::Idle | Route::FindingOwner => false,
        }
    }

    async fn attach_local(self: Arc<Self>, from: Seq, route_number: u64) {
        let local = &self.search.local_calls;
        let result = match &self.target {
            StreamTarget::Session(session) => {
                local.attach(self.principal.clone(), *session, from, self.mailbox.clone()).await
            }
            StreamTarget::Agent(agent, device) => {
                let attached = local.attach_agent(agent, device.clone(), self.mailbox.clone()).await;
                attached.map(|()| Seq(0))
            }
        };
        match result {
            Ok(seq) => self.on_attached(Ok(seq)),
            Err(CallFailure::Rejected(error)) => self.on_attached(Err(error)),
            Err(CallFailure::NotOwner) => self.on_worker_ended(route_number).await,
        }
    }

    /// Sends one numbered frame to the remote owner. If the frame is lost, the route is closed.
    fn send_frame(self: &Arc<Self>, state: &mut State, message: &wire::ToOwner) {
        let Route::Remote(remote) = &mut state.route else { return };
        let frame = StreamFrame {
            stream_id: remote.stream_id,
            number: remote.next_frame,
            to_owner: message.encode(),
        };
        remote.next_frame += 1;
        let timeout = Duration::from_millis(limits::ROUTER_TIMEOUT_MS);
        let sent = self.search.peers.call(&remote.node, Method::StreamFrame, frame.encode(), timeout);
        let close_signal = remote.close_signal.clone();
        self.search.runtime.spawn(Box::pin(async move {
            if sent.await.is_err() {
                close_signal.notify_one();
            }
        }));
    }

    fn on_result(self: &Arc<Self>, tag: u64, result: Result<Receipt, RequestError>) {
        {
            let mut state = self.state.lock();
            let Some(at) = state.pending_requests.iter().position(|known| known.tag == tag) else { return };
            state.pending_requests.remove(at);
            self.mailbox.put(Delivery::ActResult { tag, result });
        }
        self.close_if_idle();
    }

    /// Retries an attach request if the owner has fewer events than the connection has already seen. Such an
    /// owner may have been evicted and not have noticed yet. Returns whether a retry was scheduled.
    fn retry_if_stale(self: &Arc<Self>, result: &Result<Seq, RequestError>) -> bool {
        if !matches!(result, Err(RequestError::Rejected(Rejection::StaleOwner { .. }))) {
            return false;
        }
        let mut state = self.state.lock();
        let Some(attaching) = state
            .pending_attach
            .as_mut()
            .filter(|asked| asked.stale_responses < limits::STALE_OWNER_RETRIES_MAX)
        else {
            return false;
        };
        attaching.stale_responses += 1;
        let stream = self.clone();
        let owner = self.search.owners.owner(self.shard);
        self.search.runtime.spawn(Box::pin(async move {
            stream.search.wait_before_retry(stream.shard, &owner, 0).await;
            let mut state = stream.state.lock();
            if state.pending_attach.is_some() {
                stream.send_or_find_route(&mut state, |stream, state| stream.send_attach(state));
            }
        }));
        true
    }

    fn on_attached(self: &Arc<Self>, result: Result<Seq, RequestError>) {
        if self.retry_if_stale(&result) {
            return;
        }
        {
            let mut state = self.state.lock();
            let Some(attaching) = state.pending_attach.take() else { return };
            state.is_attached = result.is_ok();
            // A failed send means that the connection has closed. No cleanup is needed here, because the
            // owner will notice that the connection's mailbox is closed.
            let _ = attaching.reply.send(result);
        }
        self.close_if_idle();
    }

    fn close_if_idle(&self) {
        if !self.is_idle() {
            return;
        }
        {
            let mut state = self.state.lock();
            match &state.route {
                Route::Remote(remote) => remote.close_signal.notify_one(),
                // The stream and its `StreamReplies` hold each other. Break the cycle, so that both are
                // freed.
                Route::Local(_) => state.route = Route::Idle,
                Route::Idle | Route::FindingOwner => {}
            }
        }
        if let Some(streams) = self.streams.upgrade() {
            streams.remove_if_idle(&self.target, &self.mailbox);
        }
    }
}
