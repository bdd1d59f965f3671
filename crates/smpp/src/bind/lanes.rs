//! The deliveries of one connection that are not yet answered: in order per sender, and concurrent across
//! senders.

use std::collections::{HashMap, VecDeque};

use futures_util::future::BoxFuture;
use futures_util::stream::{FuturesUnordered, StreamExt as _};

use super::Listener;
use super::frames::Frame;
use crate::{Content, Incoming, Unavailable, status};

/// Unanswered deliveries. The connection must keep reading responses, so further ones get a temporary error.
const DELIVERIES_MAX: usize = 1_000;

/// The two addresses, and whether it holds messages. A receipt can wait for a send, and must not delay them.
type Lane = (String, String, bool);

/// A delivery that the listener has handled.
type Handled = (Lane, Frame, Result<(), Unavailable>);

pub(super) struct Lanes<'a, L> {
    listener: &'a L,
    running: FuturesUnordered<BoxFuture<'a, Handled>>,
    /// Has an entry for each lane with a running delivery.
    waiting: HashMap<Lane, VecDeque<(Frame, Incoming)>>,
    count: usize,
}

impl<'a, L: Listener> Lanes<'a, L> {
    pub(super) fn new(listener: &'a L) -> Self {
        Self { listener, running: FuturesUnordered::new(), waiting: HashMap::new(), count: 0 }
    }

    pub(super) const fn is_empty(&self) -> bool {
        self.count == 0
    }

    /// Accepts a delivery, or returns its rejection.
    pub(super) fn push(&mut self, request: Frame) -> Option<Frame> {
        if self.count >= DELIVERIES_MAX {
            return Some(request.response(status::TEMPORARY_ERROR));
        }
        let Some(incoming) = request.incoming() else {
            self.listener.unreadable();
            return Some(request.response(status::PERMANENT_ERROR));
        };
        self.count += 1;
        let is_message = matches!(incoming.content, Content::Message(_));
        let lane = (incoming.source.clone(), incoming.destination.clone(), is_message);
        match self.waiting.get_mut(&lane) {
            Some(queue) => queue.push_back((request, incoming)),
            None => {
                self.waiting.insert(lane.clone(), VecDeque::new());
                self.start(lane, request, incoming);
            }
        }
        None
    }

    /// The next responses; `None` if nothing is running. Safe to cancel. A failure also rejects the deliveries
    /// behind it, which would otherwise overtake it.
    pub(super) async fn next(&mut self) -> Option<Vec<Frame>> {
        let (lane, request, result) = self.running.next().await?;
        let mut queue = self.waiting.remove(&lane).unwrap_or_default();
        let status = if result.is_ok() { status::OK } else { status::TEMPORARY_ERROR };
        let mut responses = vec![request.response(status)];
        if result.is_err() {
            responses.extend(queue.into_iter().map(|(request, _)| request.response(status)));
        } else if let Some((request, incoming)) = queue.pop_front() {
            self.waiting.insert(lane.clone(), queue);
            self.start(lane, request, incoming);
        }
        self.count -= responses.len();
        Some(responses)
    }

    fn start(&mut self, lane: Lane, request: Frame, incoming: Incoming) {
        let listener = self.listener;
        self.running.push(Box::pin(async move { (lane, request, listener.receive(incoming).await) }));
    }
}
