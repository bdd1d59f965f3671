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
use holdfast_shard_api::wire::{FromOwner, PeerError, PeerNote, PeerResponse, StreamRequest, ToOwner};
use holdfast_shard_api::{BoxFuture, Delivery, Mailbox, Receipt, RequestError, place};
use holdfast_store::journal::Epoch;
use holdfast_store::rows::FenceKey;
use parking_lot::Mutex;
use tokio::sync::Notify;

use super::overviews::EncodedOverview;
use super::owner_search::OwnerSearch;
use super::{StreamFrame, StreamOpen};
use crate::router::edge::{Denied, PeerRights};
use crate::router::local_calls::{CallFailure, CallFuture};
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
    denial_logged_at: Arc<AtomicU64>,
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
            denial_logged_at: Arc::default(),
        }
    }

    /// A server for edges. An edge has fewer rights than a node, and its streams are registered separately.
    #[must_use]
    pub fn for_edges(&self) -> Self {
        Self {
            streams: Arc::default(),
            rights: PeerRights::Edge,
            denial_logged_at: Arc::default(),
            ..self.clone()
        }
    }

    /// Handles one call from another node or an edge.
    pub fn call(&self, from: &str, method: Method, body: Bytes) -> BoxFuture<Result<Bytes, NoResponse>> {
        let server = self.clone();
        let from = Arc::<str>::from(from);
        Box::pin(async move {
            match method {
                Method::Call => {
                    let mut request = Request::decode(&body).map_err(|_| NoResponse)?;
                    Ok(
                        match server
                            .rights
                            .authorize_request(&mut request, &server.services.centers.current())
                        {
                            Ok(()) if matches!(request, Request::Overview) => server.encode_overview(&body),
                            Ok(()) => server.handle_request(request).await.encode(),
                            Err(denied) => server.log_denied(&from, denied).encode(),
                        },
                    )
                }
                Method::Note => {
                    if let Err(denied) = server.rights.authorize_note() {
                        server.log_denied(&from, denied);
                        return Err(NoResponse);
                    }
                    let now = server.services.runtime.now();
                    server.handle_note(PeerNote::decode_at(&body, now).map_err(|_| NoResponse)?).await;
                    Ok(Bytes::new())
                }
                Method::StreamFrame => server.queue_frame(StreamFrame::decode(body).ok_or(NoResponse)?),
            }
        })
    }

    /// Counts a denied request from an edge, and returns the rejection. A customer can cause two kinds of
    /// denial: a forbidden act, and a request for a service that was just removed. Any other denial suggests
    /// a compromised edge, and is logged at a limited rate.
    fn log_denied(&self, from: &str, Denied(what): Denied) -> PeerResponse {
        holdfast_metrics::cluster().denied_edge_requests.with_label_values(&[what]).inc();
        let now = self.search.runtime.monotonic_nanos();
        let before = self.denial_logged_at.load(Relaxed);
        let is_time = before == 0
            || now.saturating_sub(before) >= limits::EDGE_DENIED_LOG_INTERVAL_SECS * 1_000_000_000;
        let is_suspicious = !matches!(what, "act" | "service");
        if is_suspicious
            && is_time
            && self.denial_logged_at.compare_exchange(before, now.max(1), Relaxed, Relaxed).is_ok()
        {
            tracing::warn!(
                peer = from,
                what,
                "denied a request that edges never make; the edge may be compromised"
            );
        }
        PeerResponse(Err(PeerError::Rejected(Rejection::NotAllowed.into())))
    }

    fn encode_overview(&self, body: &[u8]) -> Bytes {
        let Ok(filter) = SessionFilter::decode(body) else { return self.overview.get(&self.services) };
        PeerResponse(Ok(Response::Overview(Box::new(self.services.overviews.filtered(&filter))))).encode()
    }

    async fn handle_request(&self, request: Request) -> PeerResponse {
        let shard = request.shard(self.search.local_shards.shard_count());
        match &request {
            // Any node can serve the requests in the first four arms, so those arms do not wait for a
            // worker.
            Request::ProbeStore => return self.check_store().await,
            Request::Health => {
                let report = self.services.health.lock().report_to_peers(self.services.uptime());
                return PeerResponse(Ok(Response::Health(report)));
            }
            Request::PurgeSearch => return self.purge_search().await,
            closed @ (Request::Reopen { .. } | Request::Continue { .. }) => {
                let search = self.search.clone();
                let reopened =
                    self.services.reopen_or_continue(closed.clone(), move |request| search.send(request));
                return PeerResponse(reopened.await.map_err(PeerError::Rejected));
            }
            Request::AwaitRecovery { epoch, .. } => self.wait_for_worker(shard, epoch.0 + 1).await,
            _ => self.wait_for_worker(shard, 0).await,
        }
        if matches!(request, Request::QueueStats)
            && matches!(self.search.owners.owner(shard), Owner::Local(_))
        {
            return PeerResponse(Ok(Response::Queues(self.services.queue_stats.all())));
        }
        PeerResponse(match self.search.local_calls.send(request).await {
            Ok(response) => Ok(self.rights.filter_response(response)),
            Err(failure) => Err(self.to_peer_error(shard, failure)),
        })
    }

    /// Checks whether the store responds in time, and has been doing so. Any read is sufficient, so this method
    /// reads a fence key that no node uses, and ignores the fence's state.
    async fn check_store(&self) -> PeerResponse {
        let services = &self.services;
        let limit = Timeout::StoreProbe.duration(&*self.search.peers);
        let late = services.runtime.sleep(limit);
        match select(services.rows.check_fence(FenceKey { generation: 0, number: 0 }), late).await {
            Either::Left((Ok(_), _)) if services.health.lock().has_fast_store(limit) => {
                PeerResponse(Ok(Response::Done))
            }
            Either::Left(_) | Either::Right(_) => PeerResponse(Err(RequestError::Unknown.into())),
        }
    }

    async fn purge_search(&self) -> PeerResponse {
        self.services.overviews.expire();
        let Some(ports) = self.services.erasure_ports.get() else {
            return PeerResponse(Err(RequestError::Closing.into()));
        };
        let late = self.services.runtime.sleep(super::background::PURGE_TIMEOUT);
        match select(ports.index.purge(), late).await {
            Either::Left(_) => PeerResponse(Ok(Response::Done)),
            Either::Right(_) => PeerResponse(Err(RequestError::Unknown.into())),
        }
    }

    fn to_peer_error(&self, shard: u16, failure: CallFailure) -> PeerError {
        match failure {
            CallFailure::Rejected(RequestError::Rejected(Rejection::StaleOwner { known_seq })) => {
                PeerError::Stale { seq: known_seq }
            }
            CallFailure::Rejected(error) => PeerError::Rejected(error),
            CallFailure::NotOwner => {
                let epoch = match self.search.owners.owner(shard) {
                    Owner::Local(epoch) | Owner::Remote(_, epoch) => Epoch(epoch),
                    Owner::Nobody => Epoch(0),
                };
                PeerError::NotOwner { epoch }
            }
        }
    }

    /// Briefly waits for the worker of a shard that this node owns or is about to own.
    async fn wait_for_worker(&self, shard: u16, epoch: u64) {
        let local_shards = &self.search.local_shards;
        if local_shards.has_worker(shard) {
            return;
        }
        let timeout =
            self.search.runtime.sleep(std::time::Duration::from_millis(limits::WORKER_START_WAIT_MS));
        let arrived = async {
            let known = self.search.owners.owner(shard);
            let is_behind = match &known {
                Owner::Local(_) => false,
                Owner::Remote(_, known) => *known < epoch,
                Owner::Nobody => true,
            };
            if is_behind {
                self.search.owners.changed(shard, known).await;
            }
            if matches!(self.search.owners.owner(shard), Owner::Local(_)) {
                local_shards.wait_for_worker(shard).await;
            }
        };
        select(Box::pin(arrived), timeout).await;
    }

    async fn handle_note(&self, note: PeerNote) {
        let local_shards = &self.search.local_shards;
        let shard = match &note {
            PeerNote::Session(session, ..) => place::shard_of_session(*session, local_shards.shard_count()),
            PeerNote::Agent(agent, _) => place::shard_of_agent(agent, local_shards.shard_count()),
            PeerNote::Estimates(estimates) => estimates
                .first()
                .map_or(0, |(session, _)| place::shard_of_session(*session, local_shards.shard_count())),
            PeerNote::Matchmaker(_) => place::shard_of_matchmaker(local_shards.shard_count()),
        };
        self.wait_for_worker(shard, 0).await;
        // A note that cannot be delivered is dropped. The sender later resends the note to the current owner.
        match note {
            PeerNote::Session(session, agent, message) => {
                let _ = local_shards.send_to_session(session, ToSession::Agent(agent, message));
            }
            PeerNote::Agent(agent, note) => {
                let _ = local_shards.send_to_agent(&agent, note.into());
            }
            PeerNote::Estimates(estimates) => local_shards.send_local_estimates(shard, estimates),
            PeerNote::Matchmaker(note) => {
                let _ = local_shards.send_to_matchmaker(note.into());
            }
        }
    }

    fn queue_frame(&self, frame: StreamFrame) -> Result<Bytes, NoResponse> {
        let stream = self.streams.lock().get(&frame.stream_id).cloned().ok_or(NoResponse)?;
        stream.try_send((frame.number, frame.to_owner)).map_err(|_| NoResponse)?;
        Ok(Bytes::new())
    }

    /// Serves one stream until either side ends it. If requests are still pending, the calling node then
    /// looks up the owner and reconnects.
    pub async fn serve_stream(&self, peer: &str, opening: Bytes, to_caller: mpsc::Sender<Bytes>) {
        let Some(opening) = StreamOpen::decode(opening) else { return };
        let Ok(open) = StreamRequest::decode(&opening.open) else { return };
        if let Err(denied) = self.rights.authorize_stream(&open) {
            self.log_denied(peer, denied);
            return;
        }
        let count = self.search.local_shards.shard_count();
        let shard = match &open {
            StreamRequest::Session { session, .. } => place::shard_of_session(*session, count),
            StreamRequest::Agent { agent, .. } => place::shard_of_agent(agent, count),
        };
        self.wait_for_worker(shard, opening.epoch).await;
        if !self.search.local_shards.has_worker(shard) {
            return;
        }
        let (to, frames) = mpsc::channel(limits::STREAM_QUEUED_FRAMES_MAX);
        self.streams.lock().insert(opening.stream_id, to);
        let _registration = StreamGuard { server: self, stream_id: opening.stream_id };
        let (mailbox, inbox) = Mailbox::open(limits::MAILBOX_CAPACITY);
        let replies = Arc::new(StreamReplies { mailbox: mailbox.clone(), lost: Notify::new() });
        let server = StreamServer { server: self, peer, open, mailbox, replies, to_caller };
        server.serve(frames, inbox).await;
    }
}

struct StreamGuard<'a> {
    server: &'a PeerServer,
    stream_id: u128,
}

impl Drop for StreamGuard<'_> {
    fn drop(&mut self) {
        self.server.streams.lock().remove(&self.stream_id);
    }
}

struct StreamReplies {
    mailbox: Mailbox,
    lost: Notify,
}

impl ReplySink for StreamReplies {
    fn on_result(&self, tag: u64, result: Result<Receipt, RequestError>) {
        self.mailbox.put(Delivery::ActResult { tag, result });
    }

    fn on_lost(&self, _tag: u64) {
        self.lost.notify_one();
    }
}

struct StreamServer<'a> {
    server: &'a PeerServer,
    peer: &'a str,
    open: StreamRequest,
    mailbox: Mailbox,
    replies: Arc<StreamReplies>,
    to_caller: mpsc::Sender<Bytes>,
}

struct StreamEnded;

enum WakeReason {
    Frame((u64, Bytes)),
    /// The worker responded to the attach request, which subscribes this stream to events.
    Attached(Result<Seq, CallFailure>),
    Delivery(Delivery),
    WorkerEnded,
    Closed,
}

type PendingAttach = Option<CallFuture<Seq>>;

/// The state for reordering a stream's frames. `early` holds the frames that arrived out of order, by number,
/// and `next` is the number of the next frame to process.
#[derive(Default)]
struct FrameOrder {
    early: BTreeMap<u64, Bytes>,
    next: u64,
}

/// Waits for the worker's next message. A pending attach request is awaited first, so that the subscriber
/// gets that request's result before any delivery.
async fn next_from_worker(attaching: &mut PendingAttach, inbox: &mut mpsc::Receiver<Delivery>) -> WakeReason {
    match attaching {
        Some(asked) => WakeReason::Attached(asked.await),
        None => inbox.recv().await.map_or(WakeReason::Closed, WakeReason::Delivery),
    }
}

/// Detaches from the worker whenever the stream ends, including after a lost connection.
impl Drop for StreamServer<'_> {
    fn drop(&mut self) {
        match &self.open {
            StreamRequest::Session { session, .. } => {
                self.server.search.local_calls.detach(*session, &self.mailbox)
            }
            StreamRequest::Agent { agent, .. } => {
                self.server.search.local_calls.detach_agent(agent, &self.mailbox)
            }
        }
    }
}

impl StreamServer<'_> {
    async fn serve(&self, mut frames: mpsc::Receiver<(u64, Bytes)>, mut inbox: mpsc::Receiver<Delivery>) {
        let mut order = FrameOrder::default();
        let mut attaching = None;
        let mut status = self.send_to_caller(&FromOwner::Opened).await;
        while status.is_ok() && !self.mailbox.has_overflowed() {
            let wake = {
                let frame = Box::pin(frames.recv());
                let worker = Box::pin(next_from_worker(&mut attaching, &mut inbox));
                let lost = Box::pin(self.replies.lost.notified());
                match select(select(frame, worker), select(lost, Box::pin(self.to_caller.closed()))).await {
                    Either::Left((Either::Left((Some(frame), _)), _)) => WakeReason::Frame(frame),
                    Either::Left((Either::Right((wake, _)), _)) => wake,
                    Either::Right((Either::Left(_), _)) => WakeReason::WorkerEnded,
                    Either::Left(_) | Either::Right((Either::Right(_), _)) => WakeReason::Closed,
                }
            };
            status = match wake {
                WakeReason::Frame(frame) => self.receive_in_order(&mut order, frame, &mut attaching).await,
                WakeReason::Attached(result) => {
                    attaching = None;
                    self.on_attached(result).await
                }
                WakeReason::Delivery(delivery) => self.deliver(delivery).await,
                WakeReason::WorkerEnded => self.forward_remaining(&mut inbox).await,
                WakeReason::Closed => Err(StreamEnded),
            };
        }
        if self.mailbox.has_overflowed() {
            holdfast_metrics::count_shed("slow_lane");
        }
    }

    async fn forward_remaining(&self, inbox: &mut mpsc::Receiver<Delivery>) -> Result<(), StreamEnded> {
        while let Ok(delivery) = inbox.try_recv() {
            self.deliver(delivery).await?;
        }
        Err(StreamEnded)
    }

    async fn deliver(&self, delivery: Delivery) -> Result<(), StreamEnded> {
        self.send_to_caller(&self.server.rights.filter_delivery(delivery).into()).await
    }

    async fn send_to_caller(&self, message: &FromOwner) -> Result<(), StreamEnded> {
        self.to_caller.send(message.encode()).await.map_err(|_| StreamEnded)
    }

    async fn receive_in_order(
        &self,
        order: &mut FrameOrder,
        (number, frame): (u64, Bytes),
        attaching: &mut PendingAttach,
    ) -> Result<(), StreamEnded> {
        order.early.insert(number, frame);
        while let Some(frame) = order.early.remove(&order.next) {
            order.next += 1;
            match ToOwner::decode(&frame).map_err(|_| StreamEnded)? {
                ToOwner::Attach { from } => {
                    // A mailbox has only one subscription, so finish the previous attach request first.
                    if let Some(before) = attaching.take() {
                        self.on_attached(before.await).await?;
                    }
                    *attaching = Some(self.attach(from));
                }
                frame => self.handle_submit(frame).await?,
            }
        }
        if order.early.len() > limits::STREAM_QUEUED_FRAMES_MAX { Err(StreamEnded) } else { Ok(()) }
    }

    /// Sends an attach request without waiting for the result. Attaching can be slow when many clients
    /// subscribe, and must not delay later requests.
    fn attach(&self, from: Seq) -> CallFuture<Seq> {
        let local = &self.server.search.local_calls;
        let mailbox = self.mailbox.clone();
        match &self.open {
            StreamRequest::Session { principal, session } => {
                local.attach(principal.clone(), *session, from, mailbox)
            }
            StreamRequest::Agent { agent, device } => {
                let attached = local.attach_agent(agent, device.clone(), mailbox);
                Box::pin(async move { attached.await.map(|()| Seq(0)) })
            }
        }
    }

    async fn handle_submit(&self, frame: ToOwner) -> Result<(), StreamEnded> {
        match (frame, &self.open) {
            (ToOwner::Submit { tag, request }, StreamRequest::Session { principal, session }) => {
                if let Err(denied) = self.server.rights.authorize_act(principal, &request) {
                    self.server.log_denied(self.peer, denied);
                    let rejected = PeerError::Rejected(Rejection::NotAllowed.into());
                    return self.send_to_caller(&FromOwner::ActResult { tag, result: Err(rejected) }).await;
                }
                let to = self.replies.clone() as Arc<dyn ReplySink>;
                match self.server.search.local_calls.submit(principal.clone(), *session, request, to, tag) {
                    Ok(()) => Ok(()),
                    Err(CallFailure::Rejected(error)) => {
                        self.send_to_caller(&FromOwner::ActResult {
                            tag,
                            result: Err(PeerError::Rejected(error)),
                        })
                        .await
                    }
                    Err(CallFailure::NotOwner) => Err(StreamEnded),
                }
            }
            (ToOwner::Submit { .. }, StreamRequest::Agent { .. })
            | (ToOwner::Detach | ToOwner::Attach { .. }, _) => Err(StreamEnded),
        }
    }

    async fn on_attached(&self, result: Result<Seq, CallFailure>) -> Result<(), StreamEnded> {
        match result {
            Ok(seq) => self.send_to_caller(&FromOwner::Attached(seq)).await,
            Err(CallFailure::Rejected(error)) => {
                self.send_to_caller(&FromOwner::Rejected(PeerError::Rejected(error))).await
            }
            Err(CallFailure::NotOwner) => Err(StreamEnded),
        }
    }
}
