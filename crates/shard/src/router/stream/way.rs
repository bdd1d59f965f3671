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
use super::{RemoteSender, Route, SessionStream, Target};

impl SessionStream {
    /// Looks for a new route after the local worker has ended.
    pub(super) async fn lost(self: Arc<Self>, route_number: u64) {
        if self.drop_route(route_number) {
            self.find_owner().await;
        }
    }

    /// Abandons a failed route. Returns false if the route was already abandoned or replaced.
    fn drop_route(&self, route_number: u64) -> bool {
        let mut state = self.state.lock();
        if state.route_number != route_number || matches!(state.route, Route::Idle | Route::Seeking) {
            return false;
        }
        let there = matches!(std::mem::replace(&mut state.route, Route::Seeking), Route::There(_));
        // Tell the subscriber that a remote stream has ended. On a local route, the worker sends that
        // notification.
        if std::mem::take(&mut state.attached) && there {
            self.to.put(match &self.of {
                Target::Session(session) => Delivery::Ended { session: *session, resume: true },
                Target::Agent(..) => Delivery::AgentEnded,
            });
        }
        true
    }

    /// Tries to reach the owner until an attempt succeeds or nothing is left to send.
    pub(super) async fn find_owner(self: Arc<Self>) {
        for tries in 0_u32.. {
            if !self.still_wanted() {
                return;
            }
            let owner = self.search.owners.owner(self.shard);
            match &owner {
                Owner::Here(_) => {
                    let mut state = self.state.lock();
                    if self.use_local(&mut state) {
                        return;
                    }
                    state.route = Route::Seeking;
                }
                Owner::There(node, epoch) => {
                    if let Some((down, token)) = self.open(node, *epoch)
                        && self.use_remote(node.clone(), token, &owner, down).await
                    {
                        continue;
                    }
                }
                Owner::Nobody => {}
            }
            self.search.pause(self.shard, &owner, tries).await;
        }
    }

    /// Responds to expired requests with an error, and returns whether anything is left to send.
    fn still_wanted(&self) -> bool {
        self.fail_expired();
        let wanted = {
            let mut state = self.state.lock();
            let wanted = !state.unanswered.is_empty() || state.attaching.is_some();
            if !wanted {
                state.route = Route::Idle;
            }
            wanted
        };
        if !wanted {
            self.finish();
        }
        wanted
    }

    /// Responds with `RequestError::Unknown` to each request whose deadline has passed.
    fn fail_expired(&self) {
        let now = self.search.runtime.monotonic();
        let mut state = self.state.lock();
        while state.unanswered.front().is_some_and(|first| first.until <= now) {
            if let Some(late) = state.unanswered.pop_front() {
                self.to.put(Delivery::Answer { tag: late.tag, result: Err(RequestError::Unknown) });
            }
        }
    }

    fn open(&self, node: &str, epoch: u64) -> Option<(BoxStream<'static, Bytes>, u128)> {
        let token = self.search.runtime.random();
        let open = match &self.of {
            Target::Session(session) => {
                wire::Open::Session { principal: self.principal.clone(), session: *session }
            }
            Target::Agent(agent, device) => {
                wire::Open::Agent { agent: agent.clone(), device: device.clone() }
            }
        };
        let opening = StreamOpen { token, epoch, open: open.encode() };
        let down = self.search.peers.open(node, opening.encode()).ok()?;
        Some((down, token))
    }

    /// Sends all pending requests to a remote owner, and receives frames until the route ends. Returns
    /// whether the route was established.
    async fn use_remote(
        self: &Arc<Self>,
        node: Arc<str>,
        token: u128,
        owner: &Owner,
        mut down: BoxStream<'static, Bytes>,
    ) -> bool {
        let over = Arc::new(Notify::new());
        let asked = Arc::new(Notify::new());
        let mut changed = self.search.owners.changed(self.shard, owner.clone());
        let mut route_number = 0;
        loop {
            let timeout = Box::pin(self.until_late(route_number != 0, &asked));
            let ended = Box::pin(over.notified());
            let frame = match select(select(down.next(), &mut changed), select(ended, timeout)).await {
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
                    let over = over.clone();
                    let asked = asked.clone();
                    let way = RemoteSender { node: node.clone(), token, next: 0, over, asked };
                    state.route = Route::There(way);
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
    /// notification on `asked`.
    async fn until_late(&self, is_open: bool, asked: &Notify) {
        let runtime = &self.search.runtime;
        if !is_open {
            return runtime.sleep(Timeout::StreamOpen.on(&*self.search.peers)).await;
        }
        let first = self.state.lock().unanswered.front().map(|first| first.until);
        match first {
            Some(until) => {
                runtime.sleep(Duration::from_nanos(until.saturating_sub(runtime.monotonic()))).await;
            }
            None => asked.notified().await,
        }
    }

    /// Handles a frame from the owner. Returns false if the frame is invalid.
    fn receive(self: &Arc<Self>, frame: wire::FromOwner) -> bool {
        match frame {
            wire::FromOwner::Opened => {}
            wire::FromOwner::Attached(seq) => self.attached(Ok(seq)),
            wire::FromOwner::Rejected(why) => self.attached(Err(why.into())),
            wire::FromOwner::Answer { tag, result } => self.answered(tag, result.map_err(RequestError::from)),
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
            self.state.lock().attached = false;
        }
        self.to.put(delivery);
        if ends {
            self.finish();
        }
    }

    /// The session to which incoming events belong. For an agent's stream, which has no session, the result
    /// is a placeholder.
    fn session(&self) -> SessionId {
        match &self.of {
            Target::Session(session) => *session,
            Target::Agent(..) => SessionId([0; 16]),
        }
    }
}
