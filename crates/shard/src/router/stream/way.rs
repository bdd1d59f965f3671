//! Manages a stream's route: finds the local or remote owner, sends everything that is pending, and receives
//! responses until the route ends. The stream looks for a new route as long as anything is left to send.

use std::sync::Arc;
use std::time::Duration;

use bytes::Bytes;
use futures_util::StreamExt as _;
use futures_util::future::{Either, select};
use futures_util::stream::BoxStream;
use holdfast_base::types::SessionId;
use holdfast_shard_api::nodes::{Owner, Timeout};
use holdfast_shard_api::{Delivery, RequestError, wire};
use tokio::sync::Notify;

use super::super::StreamOpen;
use super::{JournalStream, RemoteSender, Route, StreamTarget};

impl JournalStream {
    /// Looks for a new route after the local worker has ended.
    pub(super) async fn on_worker_ended(self: Arc<Self>, route_number: u64) {
        if self.drop_route(route_number) {
            self.find_owner().await;
        }
    }

    /// Abandons a failed route. Returns false if the route was already abandoned or replaced.
    fn drop_route(&self, route_number: u64) -> bool {
        let mut state = self.state.lock();
        if state.route_number != route_number || matches!(state.route, Route::Idle | Route::FindingOwner) {
            return false;
        }
        let was_remote = matches!(std::mem::replace(&mut state.route, Route::FindingOwner), Route::Remote(_));
        // Tell the subscriber that a remote stream has ended. On a local route, the worker sends that
        // notification.
        if std::mem::take(&mut state.is_attached) && was_remote {
            self.mailbox.put(match &self.target {
                StreamTarget::Session(session) => Delivery::Ended { session: *session, resume: true },
                StreamTarget::Agent(..) => Delivery::AgentEnded,
            });
        }
        true
    }

    /// Tries to reach the owner until an attempt succeeds or nothing is left to send.
    pub(super) async fn find_owner(self: Arc<Self>) {
        for tries in 0_u32.. {
            if !self.expire_and_check_pending() {
                return;
            }
            let owner = self.search.owners.owner(self.shard);
            match &owner {
                Owner::Local(_) => {
                    let mut state = self.state.lock();
                    if self.use_local(&mut state) {
                        return;
                    }
                    state.route = Route::FindingOwner;
                }
                Owner::Remote(node, epoch) => {
                    if let Some((frames, stream_id)) = self.open(node, *epoch)
                        && self.use_remote(node.clone(), stream_id, &owner, frames).await
                    {
                        continue;
                    }
                }
                Owner::Nobody => {}
            }
            self.search.wait_before_retry(self.shard, &owner, tries).await;
        }
    }

    fn expire_and_check_pending(&self) -> bool {
        self.fail_expired();
        let has_pending = {
            let mut state = self.state.lock();
            let has_pending = !state.pending_requests.is_empty() || state.pending_attach.is_some();
            if !has_pending {
                state.route = Route::Idle;
            }
            has_pending
        };
        if !has_pending {
            self.close_if_idle();
        }
        has_pending
    }

    fn fail_expired(&self) {
        let now = self.search.runtime.monotonic_nanos();
        let mut state = self.state.lock();
        while state.pending_requests.front().is_some_and(|first| first.deadline <= now) {
            if let Some(late) = state.pending_requests.pop_front() {
                self.mailbox.put(Delivery::ActResult { tag: late.tag, result: Err(RequestError::Unknown) });
            }
        }
    }

    fn open(&self, node: &str, epoch: u64) -> Option<(BoxStream<'static, Bytes>, u128)> {
        let stream_id = self.search.runtime.random();
        let open = match &self.target {
            StreamTarget::Session(session) => {
                wire::StreamRequest::Session { principal: self.principal.clone(), session: *session }
            }
            StreamTarget::Agent(agent, device) => {
                wire::StreamRequest::Agent { agent: agent.clone(), device: device.clone() }
            }
        };
        let opening = StreamOpen { stream_id, epoch, open: open.encode() };
        let frames = self.search.peers.open_stream(node, opening.encode()).ok()?;
        Some((frames, stream_id))
    }

    /// Sends all pending requests to a remote owner, and receives frames until the route ends. Returns
    /// whether the route was established.
    async fn use_remote(
        self: &Arc<Self>,
        node: Arc<str>,
        stream_id: u128,
        owner: &Owner,
        mut frames: BoxStream<'static, Bytes>,
    ) -> bool {
        let close_signal = Arc::new(Notify::new());
        let first_request_signal = Arc::new(Notify::new());
        let mut changed = self.search.owners.changed(self.shard, owner.clone());
        let mut route_number = 0;
        loop {
            let timeout = Box::pin(self.wait_for_timeout(route_number != 0, &first_request_signal));
            let ended = Box::pin(close_signal.notified());
            let frame = match select(select(frames.next(), &mut changed), select(ended, timeout)).await {
                Either::Left((Either::Left((Some(frame), _)), _)) => frame,
                Either::Left(_) | Either::Right((Either::Left(_), _)) => break,
                Either::Right((Either::Right(_), _)) => {
                    self.fail_expired();
                    if route_number == 0 {
                        break;
                    }
                    continue;
                }
            };
            match wire::FromOwner::decode(&frame) {
                Ok(wire::FromOwner::Opened) if route_number == 0 => {
                    let mut state = self.state.lock();
                    state.route_number += 1;
                    route_number = state.route_number;
                    let close_signal = close_signal.clone();
                    let first_request_signal = first_request_signal.clone();
                    let remote = RemoteSender {
                        node: node.clone(),
                        stream_id,
                        next_frame: 0,
                        close_signal,
                        first_request_signal,
                    };
                    state.route = Route::Remote(remote);
                    self.send_all(&mut state);
                }
                Ok(frame) => {
                    if !self.receive(frame) {
                        break;
                    }
                }
                Err(_) => break,
            }
        }
        route_number != 0 && self.drop_route(route_number)
    }

    /// Completes when a timeout may have expired: the timeout for opening the route, or the oldest request's
    /// timeout. Most subscribers never send a request, so an idle stream sets no timer and waits for a
    /// notification on `first_request_signal`.
    async fn wait_for_timeout(&self, is_open: bool, first_request_signal: &Notify) {
        let runtime = &self.search.runtime;
        if !is_open {
            return runtime.sleep(Timeout::StreamOpen.duration(&*self.search.peers)).await;
        }
        let first = self.state.lock().pending_requests.front().map(|first| first.deadline);
        match first {
            Some(until) => {
                runtime.sleep(Duration::from_nanos(until.saturating_sub(runtime.monotonic_nanos()))).await;
            }
            None => first_request_signal.notified().await,
        }
    }

    /// Handles a frame from the owner. Returns false if the frame is invalid.
    fn receive(self: &Arc<Self>, frame: wire::FromOwner) -> bool {
        match frame {
            wire::FromOwner::Opened => {}
            wire::FromOwner::Attached(seq) => self.on_attached(Ok(seq)),
            wire::FromOwner::Rejected(error) => self.on_attached(Err(error.into())),
            wire::FromOwner::ActResult { tag, result } => {
                self.on_result(tag, result.map_err(RequestError::from))
            }
            frame => match frame.into_delivery(self.session()) {
                Ok(Some(delivery)) => self.deliver(delivery),
                Ok(None) => {}
                Err(_) => return false,
            },
        }
        true
    }

    fn deliver(&self, delivery: Delivery) {
        let ends = matches!(delivery, Delivery::Ended { .. } | Delivery::AgentEnded);
        if ends {
            self.state.lock().is_attached = false;
        }
        self.mailbox.put(delivery);
        if ends {
            self.close_if_idle();
        }
    }

    /// The session to which incoming events belong. For an agent's stream, which has no session, the result
    /// is a placeholder.
    fn session(&self) -> SessionId {
        match &self.target {
            StreamTarget::Session(session) => *session,
            StreamTarget::Agent(..) => SessionId([0; 16]),
        }
    }
}
