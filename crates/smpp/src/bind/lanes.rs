//! The deliveries of one connection that are not yet answered: in order per sender, and concurrent across
//! senders. Also tracks which responses the SMS center has received, because it redelivers only the others.

use std::collections::{HashMap, VecDeque};
use std::time::Duration;

use futures_util::future::BoxFuture;
use futures_util::stream::{FuturesUnordered, StreamExt as _};
use tokio::time::Instant;

use super::Listener;
use super::frames::Frame;
use crate::{Content, Incoming, Piece, Unavailable, status};

/// Unanswered deliveries. The connection must keep reading responses, so further ones get a temporary error.
const UNANSWERED_MAX: usize = 1_000;
/// Responses that await confirmation. Further ones count as possibly lost.
const UNCONFIRMED_MAX: usize = 10_000;
/// The SMS center may have stopped waiting for a slower response.
const PROMPT_RESPONSE_WITHIN: Duration = Duration::from_secs(5);

/// The two addresses, and whether it holds messages. A receipt can wait for a send, and must not delay them.
type LaneKey = (String, String, bool);

struct Delivery {
    request: Frame,
    incoming: Incoming,
    arrived_at: Instant,
}

/// A finished step of a lane. It has no delivery if it only confirmed a response.
type LaneResult = (LaneKey, Option<(Delivery, Result<(), Unavailable>)>);

pub(super) struct Lanes<'a, L> {
    listener: &'a L,
    running: FuturesUnordered<BoxFuture<'a, LaneResult>>,
    /// Has an entry for each running lane.
    waiting: HashMap<LaneKey, VecDeque<Delivery>>,
    /// The latest message of an idle lane, with the time of its prompt response.
    unconfirmed: HashMap<LaneKey, (Instant, Incoming)>,
    unanswered_count: usize,
}

impl<'a, L: Listener> Lanes<'a, L> {
    pub(super) fn new(listener: &'a L) -> Self {
        let waiting = HashMap::new();
        let unconfirmed = HashMap::new();
        Self { listener, running: FuturesUnordered::new(), waiting, unconfirmed, unanswered_count: 0 }
    }

    pub(super) fn is_empty(&self) -> bool {
        self.running.is_empty()
    }

    pub(super) fn awaits_confirmation(&self) -> bool {
        !self.unconfirmed.is_empty()
    }

    /// The SMS center has answered a request of this time, so it has read all earlier responses.
    pub(super) fn confirm(&mut self, sent: Instant) {
        let confirmed = self.unconfirmed.iter().filter(|(_, (responded, _))| *responded < sent);
        for lane in confirmed.map(|(lane, _)| lane.clone()).collect::<Vec<_>>() {
            self.start(lane, None, VecDeque::new());
        }
    }

    /// Accepts a delivery, or returns its rejection.
    pub(super) fn push(&mut self, request: Frame) -> Option<Frame> {
        if self.unanswered_count >= UNANSWERED_MAX {
            return Some(request.response(status::TEMPORARY_ERROR));
        }
        let Some(incoming) = request.incoming() else {
            self.listener.on_unreadable();
            return Some(request.response(status::PERMANENT_ERROR));
        };
        self.unanswered_count += 1;
        let is_message = matches!(incoming.content, Content::Message(_));
        let lane = (incoming.source.clone(), incoming.destination.clone(), is_message);
        let delivery = Delivery { request, incoming, arrived_at: Instant::now() };
        match self.waiting.get_mut(&lane) {
            Some(queue) => queue.push_back(delivery),
            None => self.start(lane, Some(delivery), VecDeque::new()),
        }
        None
    }

    /// The next responses; `None` if nothing is running. Safe to cancel. A failure also rejects the deliveries
    /// behind it, which would otherwise overtake it.
    pub(super) async fn next(&mut self) -> Option<Vec<Frame>> {
        let (lane, handled) = self.running.next().await?;
        let mut queue = self.waiting.remove(&lane).unwrap_or_default();
        let mut responses = Vec::new();
        match handled {
            Some((Delivery { request, incoming, arrived_at }, Ok(()))) => {
                responses.push(request.response(status::OK));
                // The reference of a long message already tells a new one from a redelivery.
                let is_whole =
                    matches!(incoming.content, Content::Message(Piece { concatenation: None, .. }));
                if is_whole
                    && arrived_at.elapsed() < PROMPT_RESPONSE_WITHIN
                    && self.unconfirmed.len() < UNCONFIRMED_MAX
                {
                    self.unconfirmed.insert(lane.clone(), (Instant::now(), incoming));
                }
            }
            Some((failed, Err(Unavailable))) => {
                let rejected = std::iter::once(failed).chain(queue.drain(..));
                responses.extend(rejected.map(|delivery| delivery.request.response(status::TEMPORARY_ERROR)));
            }
            None => {}
        }
        if let Some(delivery) = queue.pop_front() {
            self.start(lane, Some(delivery), queue);
        }
        self.unanswered_count -= responses.len();
        Some(responses)
    }

    /// A further delivery on the same connection also confirms the lane's last response: only a broken
    /// connection loses a prompt one.
    fn start(&mut self, lane: LaneKey, delivery: Option<Delivery>, queue: VecDeque<Delivery>) {
        let listener = self.listener;
        let confirmed = self.unconfirmed.remove(&lane);
        self.waiting.insert(lane.clone(), queue);
        self.running.push(Box::pin(async move {
            if let Some((_, earlier)) = confirmed {
                listener.on_acknowledged(&earlier).await;
            }
            let Some(delivery) = delivery else { return (lane, None) };
            let result = listener.receive(delivery.incoming.clone()).await;
            (lane, Some((delivery, result)))
        }));
    }
}
