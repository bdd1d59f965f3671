//! The receiving side of the router. The server passes calls, notes (one-way messages) and streams from other
//! nodes and edges to this node's workers. If a shard has no worker here, the server waits briefly for a
//! worker to start. If none starts, the server tells the caller that this node is not the owner. Only the
//! caller retries requests.

use std::collections::{BTreeMap, HashMap};
use std::sync::Arc;
use std::sync::atomic::AtomicU64;
use std::sync::atomic::Ordering::Relaxed;

use bytes::Bytes;
use futures_util::future::{Either, select};
use holdfast_base::limits;
use holdfast_base::types::Seq;
use holdfast_domain::session::rejection::Rejection;
use holdfast_runtime::mpsc;
use holdfast_shard_api::messages::{ReplySink, ToSession};
use holdfast_shard_api::nodes::{Method, NoResponse, Owner, Timeout};
use holdfast_shard_api::overview::SessionFilter;
use holdfast_shard_api::request::{Request, Response};
use holdfast_shard_api::wire::{Answer, FromOwner, Open, PeerError, PeerNote, ToOwner};
use holdfast_shard_api::{BoxFuture, Delivery, Mailbox, Receipt, RequestError, place};
use holdfast_store::journal::Epoch;
use holdfast_store::rows::FenceKey;
use parking_lot::Mutex;
use tokio::sync::Notify;

use super::overviews::EncodedOverview;
use super::owner_search::OwnerSearch;
use super::{StreamFrame, StreamOpen};
use crate::router::edge::{Denied, PeerRights};
use crate::router::local_calls::{CallFailure, Called};
use crate::services::NodeServices;

/// Serves the requests of other nodes.
#[derive(Clone)]
pub struct PeerServer {
    services: NodeServices,
    search: OwnerSearch,
    streams: OpenStreams,
    rights: PeerRights,
    overview: Arc<EncodedOverview>,
    /// The monotonic time at which a denied request was last logged.
    last_logged: Arc<AtomicU64>,
}

/// The open streams by token, each with the queue of its incoming frames.
type OpenStreams = Arc<Mutex<HashMap<u128, mpsc::Sender<(u64, Bytes)>>>>;

impl PeerServer {
    /// A server for this node's workers.
    #[must_use]
    pub fn new(services: NodeServices, search: OwnerSearch) -> Self {
        Self {
            services,
            search,
            streams: Arc::default(),
            rights: PeerRights::Node,
            overview: Arc::default(),
            last_logged: Arc::default(),
        }
    }

    /// A server for edges. An edge has fewer rights than a node, and its streams are registered separately.
    #[must_use]
    pub fn for_edges(&self) -> Self {
        Self {
            streams: Arc::default(),
            rights: PeerRights::Edge,
            last_logged: Arc::default(),
            ..self.clone()
        }
    }

    /// Handles one call from another node or an edge.
    pub fn call(&self, from: &str, method: Method, body: Bytes) -> BoxFuture<Result<Bytes, NoResponse>> {
        let serve = self.clone();
        let from = Arc::<str>::from(from);
        Box::pin(async move {
            match method {
                Method::Call => {
                    let mut request = Request::decode(&body).map_err(|_| NoResponse)?;
                    Ok(match serve.rights.request(&mut request, &serve.services.centers.current()) {
                        Ok(()) if matches!(request, Request::Overview) => serve.overview(&body),
                        Ok(()) => serve.answer(request).await.encode(),
                        Err(denied) => serve.log_denied(&from, denied).encode(),
                    })
                }
                Method::Note => {
                    if let Err(denied) = serve.rights.note() {
                        serve.log_denied(&from, denied);
                        return Err(NoResponse);
                    }
                    let now = serve.services.runtime.now();
                    serve.note(PeerNote::decode_at(&body, now).map_err(|_| NoResponse)?).await;
                    Ok(Bytes::new())
                }
                Method::Up => serve.up(StreamFrame::decode(body).ok_or(NoResponse)?),
            }
        })
    }

    /// Counts a denied request from an edge, and returns the rejection. A customer can cause two kinds of
    /// denial: a forbidden act, and a request for a service that was just removed. Any other denial suggests
    /// a compromised edge, and is logged at a limited rate.
    fn log_denied(&self, from: &str, Denied(what): Denied) -> Answer {
        holdfast_metrics::cluster().edge_denied.with_label_values(&[what]).inc();
        let now = self.search.runtime.monotonic();
        let before = self.last_logged.load(Relaxed);
        let is_time =
            before == 0 || now.saturating_sub(before) >= limits::EDGE_DENIED_LOG_INTERVAL * 1_000_000_000;
        let is_suspicious = !matches!(what, "act" | "service");
        if is_suspicious
            && is_time
            && self.last_logged.compare_exchange(before, now.max(1), Relaxed, Relaxed).is_ok()
        {
            tracing::warn!(
                peer = from,
                what,
                "denied a request that edges never make; the edge may be compromised"
            );
        }
        Answer(Err(PeerError::Rejected(Rejection::NotAllowed.into())))
    }

    fn overview(&self, body: &[u8]) -> Bytes {
        let Ok(filter) = SessionFilter::decode(body) else { return self.overview.get(&self.services) };
        Answer(Ok(Response::Overview(Box::new(self.services.overviews.filtered(&filter))))).encode()
    }

    async fn answer(&self, request: Request) -> Answer {
        let shard = request.shard(self.search.local_shards.count());
        match &request {
            // Any node can serve the requests in the first four arms, so those arms do not wait for a
            // worker.
            Request::StoreAnswers => return self.store().await,
            Request::Health => {
                let report = self.services.health.lock().report_to_peers(self.services.uptime());
                return Answer(Ok(Response::Health(report)));
            }
            Request::PurgeSearch => return self.purge_search().await,
            closed @ (Request::Reopen { .. } | Request::Continue { .. }) => {
                let search = self.search.clone();
                let reopened =
                    self.services.follow_closed(closed.clone(), move |request| search.send(request));
                return Answer(reopened.await.map_err(PeerError::Rejected));
            }
            Request::Recovered { epoch, .. } => self.wait_for_worker(shard, epoch.0 + 1).await,
            _ => self.wait_for_worker(shard, 0).await,
        }
        if matches!(request, Request::QueueStats) && matches!(self.search.owners.owner(shard), Owner::Here(_))
        {
            return Answer(Ok(Response::Queues(self.services.queue_stats.all())));
        }
        Answer(match self.search.local.send(request).await {
            Ok(response) => Ok(self.rights.response(response)),
            Err(missed) => Err(self.why(shard, missed)),
        })
    }

    /// Checks whether the store responds in time, and has been doing so. Any read is sufficient, so this method
    /// reads a fence key that no node uses, and ignores the fence's state.
    async fn store(&self) -> Answer {
        let services = &self.services;
        let limit = Timeout::StoreAsked.on(&*self.search.peers);
        let late = services.runtime.sleep(limit);
        match select(services.rows.check_fence(FenceKey { generation: 0, number: 0 }), late).await {
            Either::Left((Ok(_), _)) if services.health.lock().has_fast_store(limit) => {
                Answer(Ok(Response::Yes))
            }
            Either::Left(_) | Either::Right(_) => Answer(Err(RequestError::Unknown.into())),
        }
    }

    async fn purge_search(&self) -> Answer {
        self.services.overviews.expire();
        let Some(ports) = self.services.erasure_ports.get() else {
            return Answer(Err(RequestError::Closing.into()));
        };
        let late = self.services.runtime.sleep(super::background::PURGE_WAIT);
        match select(ports.index.purge(), late).await {
            Either::Left(_) => Answer(Ok(Response::Yes)),
            Either::Right(_) => Answer(Err(RequestError::Unknown.into())),
        }
    }

    fn why(&self, shard: u16, missed: CallFailure) -> PeerError {
        match missed {
            CallFailure::Rejected(RequestError::Rejected(Rejection::Stale { known })) => {
                PeerError::Stale { seq: known }
            }
            CallFailure::Rejected(error) => PeerError::Rejected(error),
            CallFailure::NotOwner => {
                let epoch = match self.search.owners.owner(shard) {
                    Owner::Here(epoch) | Owner::There(_, epoch) => Epoch(epoch),
                    Owner::Nobody => Epoch(0),
                };
                PeerError::NotOwner { epoch }
            }
        }
    }

    /// Briefly waits for the worker of a shard that this node owns or is about to own.
    async fn wait_for_worker(&self, shard: u16, epoch: u64) {
        let local_shards = &self.search.local_shards;
        if local_shards.is_here(shard) {
            return;
        }
        let timeout = self.search.runtime.sleep(std::time::Duration::from_millis(limits::OWNER_WAIT));
        let arrived = async {
            let known = self.search.owners.owner(shard);
            let is_behind = match &known {
                Owner::Here(_) => false,
                Owner::There(_, known) => *known < epoch,
                Owner::Nobody => true,
            };
            if is_behind {
                self.search.owners.changed(shard, known).await;
            }
            if matches!(self.search.owners.owner(shard), Owner::Here(_)) {
                local_shards.entered(shard).await;
            }
        };
        select(Box::pin(arrived), timeout).await;
    }

    async fn note(&self, note: PeerNote) {
        let local_shards = &self.search.local_shards;
        let shard = match &note {
            PeerNote::Session(session, ..) => place::shard_of_session(*session, local_shards.count()),
            PeerNote::Agent(agent, _) => place::shard_of_agent(agent, local_shards.count()),
            PeerNote::Estimates(estimates) => estimates
                .first()
                .map_or(0, |(session, _)| place::shard_of_session(*session, local_shards.count())),
            PeerNote::Matchmaker(_) => place::shard_of_matchmaker(local_shards.count()),
        };
        self.wait_for_worker(shard, 0).await;
        // A note that cannot be delivered is dropped. The sender later resends the note to the current owner.
        match note {
            PeerNote::Session(session, agent, message) => {
                let _ = local_shards.session(session, ToSession::Agent(agent, message));
            }
            PeerNote::Agent(agent, note) => {
                let _ = local_shards.agent(&agent, note.into());
            }
            PeerNote::Estimates(estimates) => local_shards.estimates(shard, estimates),
            PeerNote::Matchmaker(note) => {
                let _ = local_shards.matchmaker(note.into());
            }
        }
    }

    fn up(&self, frame: StreamFrame) -> Result<Bytes, NoResponse> {
        let stream = self.streams.lock().get(&frame.token).cloned().ok_or(NoResponse)?;
        stream.try_send((frame.number, frame.up)).map_err(|_| NoResponse)?;
        Ok(Bytes::new())
    }

    /// Serves one stream until either side ends it. If requests are still pending, the calling node then
    /// looks up the owner and reconnects.
    pub async fn stream(&self, from: &str, opening: Bytes, down: mpsc::Sender<Bytes>) {
        let Some(opening) = StreamOpen::decode(opening) else { return };
        let Ok(open) = Open::decode(&opening.open) else { return };
        if let Err(denied) = self.rights.open(&open) {
            self.log_denied(from, denied);
            return;
        }
        let count = self.search.local_shards.count();
        let shard = match &open {
            Open::Session { session, .. } => place::shard_of_session(*session, count),
            Open::Agent { agent, .. } => place::shard_of_agent(agent, count),
        };
        self.wait_for_worker(shard, opening.epoch).await;
        if !self.search.local_shards.is_here(shard) {
            return;
        }
        let (to, ups) = mpsc::channel(limits::STREAM_FRAMES);
        self.streams.lock().insert(opening.token, to);
        let _registration = Registration { serve: self, token: opening.token };
        let (mailbox, inbox) = Mailbox::open(limits::MAILBOX_PLACES);
        let replies = Arc::new(StreamReplies { to: mailbox.clone(), lost: Notify::new() });
        let server = StreamServer { serve: self, from, open, mailbox, replies, down };
        server.serve(ups, inbox).await;
    }
}

/// A guard whose `Drop` unregisters a stream.
struct Registration<'a> {
    serve: &'a PeerServer,
    token: u128,
}

impl Drop for Registration<'_> {
    fn drop(&mut self) {
        self.serve.streams.lock().remove(&self.token);
    }
}

/// Receives the results of a stream's requests.
struct StreamReplies {
    to: Mailbox,
    lost: Notify,
}

impl ReplySink for StreamReplies {
    fn answered(&self, tag: u64, result: Result<Receipt, RequestError>) {
        self.to.put(Delivery::Answer { tag, result });
    }

    fn lost(&self, _tag: u64) {
        self.lost.notify_one();
    }
}

/// The owner's end of a stream.
struct StreamServer<'a> {
    serve: &'a PeerServer,
    from: &'a str,
    open: Open,
    mailbox: Mailbox,
    replies: Arc<StreamReplies>,
    down: mpsc::Sender<Bytes>,
}

/// Signals that the stream must end.
struct StreamEnded;

/// The reason why the loop in `StreamServer::serve` woke up.
enum Turn {
    Up((u64, Bytes)),
    /// The worker responded to the attach request, which subscribes this stream to events.
    Attached(Result<Seq, CallFailure>),
    Delivery(Delivery),
    /// The worker ended without responding to a request.
    Lost,
    Over,
}

/// The future result of the pending attach request, if any.
type Attaching = Option<Called<Seq>>;

/// The state for reordering a stream's frames. `early` holds the frames that arrived out of order, by number,
/// and `next` is the number of the next frame to process.
#[derive(Default)]
struct FrameOrder {
    early: BTreeMap<u64, Bytes>,
    next: u64,
}

/// Waits for the worker's next message. A pending attach request is awaited first, so that the subscriber
/// gets that request's result before any delivery.
async fn next_from_worker(attaching: &mut Attaching, inbox: &mut mpsc::Receiver<Delivery>) -> Turn {
    match attaching {
        Some(asked) => Turn::Attached(asked.await),
        None => inbox.recv().await.map_or(Turn::Over, Turn::Delivery),
    }
}

/// Detaches from the worker whenever the stream ends, including after a lost connection.
impl Drop for StreamServer<'_> {
    fn drop(&mut self) {
        match &self.open {
            Open::Session { session, .. } => self.serve.search.local.detach(*session, &self.mailbox),
            Open::Agent { agent, .. } => self.serve.search.local.detach_agent(agent, &self.mailbox),
        }
    }
}

impl StreamServer<'_> {
    async fn serve(&self, mut ups: mpsc::Receiver<(u64, Bytes)>, mut inbox: mpsc::Receiver<Delivery>) {
        let mut order = FrameOrder::default();
        let mut attaching = None;
        let mut going = self.send_down(&FromOwner::Opened).await;
        while going.is_ok() && !self.mailbox.overflowed() {
            let turn = {
                let up = Box::pin(ups.recv());
                let worker = Box::pin(next_from_worker(&mut attaching, &mut inbox));
                let lost = Box::pin(self.replies.lost.notified());
                match select(select(up, worker), select(lost, Box::pin(self.down.closed()))).await {
                    Either::Left((Either::Left((Some(up), _)), _)) => Turn::Up(up),
                    Either::Left((Either::Right((turn, _)), _)) => turn,
                    Either::Right((Either::Left(_), _)) => Turn::Lost,
                    Either::Left(_) | Either::Right((Either::Right(_), _)) => Turn::Over,
                }
            };
            going = match turn {
                Turn::Up(up) => self.receive_in_order(&mut order, up, &mut attaching).await,
                Turn::Attached(result) => {
                    attaching = None;
                    self.attached(result).await
                }
                Turn::Delivery(delivery) => self.deliver(delivery).await,
                Turn::Lost => self.forward_remaining(&mut inbox).await,
                Turn::Over => Err(StreamEnded),
            };
        }
        if self.mailbox.overflowed() {
            holdfast_metrics::shed("slow_lane");
        }
    }

    /// Forwards the deliveries that an ended worker left in the inbox.
    async fn forward_remaining(&self, inbox: &mut mpsc::Receiver<Delivery>) -> Result<(), StreamEnded> {
        while let Ok(delivery) = inbox.try_recv() {
            self.deliver(delivery).await?;
        }
        Err(StreamEnded)
    }

    async fn deliver(&self, delivery: Delivery) -> Result<(), StreamEnded> {
        self.send_down(&self.serve.rights.delivery(delivery).into()).await
    }

    async fn send_down(&self, down: &FromOwner) -> Result<(), StreamEnded> {
        self.down.send(down.encode()).await.map_err(|_| StreamEnded)
    }

    /// Processes incoming frames in the order of their numbers.
    async fn receive_in_order(
        &self,
        order: &mut FrameOrder,
        (place, up): (u64, Bytes),
        attaching: &mut Attaching,
    ) -> Result<(), StreamEnded> {
        order.early.insert(place, up);
        while let Some(up) = order.early.remove(&order.next) {
            order.next += 1;
            match ToOwner::decode(&up).map_err(|_| StreamEnded)? {
                ToOwner::Attach { from } => {
                    // A mailbox has only one subscription, so finish the previous attach request first.
                    if let Some(before) = attaching.take() {
                        self.attached(before.await).await?;
                    }
                    *attaching = Some(self.attach(from));
                }
                up => self.take(up).await?,
            }
        }
        if order.early.len() > limits::STREAM_FRAMES { Err(StreamEnded) } else { Ok(()) }
    }

    /// Sends an attach request without waiting for the result. Attaching can be slow when many clients
    /// subscribe, and must not delay later requests.
    fn attach(&self, from: Seq) -> Called<Seq> {
        let local = &self.serve.search.local;
        let mailbox = self.mailbox.clone();
        match &self.open {
            Open::Session { principal, session } => local.attach(principal.clone(), *session, from, mailbox),
            Open::Agent { agent, device } => {
                let attached = local.attach_agent(agent, device.clone(), mailbox);
                Box::pin(async move { attached.await.map(|()| Seq(0)) })
            }
        }
    }

    async fn take(&self, up: ToOwner) -> Result<(), StreamEnded> {
        match (up, &self.open) {
            (ToOwner::Submit { tag, request }, Open::Session { principal, session }) => {
                if let Err(denied) = self.serve.rights.ask(principal, &request) {
                    self.serve.log_denied(self.from, denied);
                    let rejected = PeerError::Rejected(Rejection::NotAllowed.into());
                    return self.send_down(&FromOwner::Answer { tag, result: Err(rejected) }).await;
                }
                let to = (self.replies.clone() as Arc<dyn ReplySink>, tag);
                match self.serve.search.local.submit((principal.clone(), *session), request, to) {
                    Ok(()) => Ok(()),
                    Err(CallFailure::Rejected(error)) => {
                        self.send_down(&FromOwner::Answer { tag, result: Err(PeerError::Rejected(error)) })
                            .await
                    }
                    Err(CallFailure::NotOwner) => Err(StreamEnded),
                }
            }
            (ToOwner::Submit { .. }, Open::Agent { .. }) | (ToOwner::Detach | ToOwner::Attach { .. }, _) => {
                Err(StreamEnded)
            }
        }
    }

    async fn attached(&self, result: Result<Seq, CallFailure>) -> Result<(), StreamEnded> {
        match result {
            Ok(seq) => self.send_down(&FromOwner::Attached(seq)).await,
            Err(CallFailure::Rejected(error)) => {
                self.send_down(&FromOwner::Rejected(PeerError::Rejected(error))).await
            }
            Err(CallFailure::NotOwner) => Err(StreamEnded),
        }
    }
}
