//! The receiving side of the router: passes calls, notes and streams from other nodes and edges to local
//! workers. If a shard has no worker here, it waits briefly and then reports that. Only the caller retries.

use std::collections::{BTreeMap, HashMap};
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering::Relaxed};

use bytes::Bytes;
use futures_util::future::{Either, select};
use parking_lot::Mutex;
use tokio::sync::Notify;

use super::overviews::EncodedOverview;
use super::owner_search::OwnerSearch;
use super::{StreamFrame, StreamOpen};
use crate::api::messages::{ReplySink, ToSession};
use crate::api::nodes::{Lost, Method, Owner, Timeout};
use crate::api::overview::SessionFilter;
use crate::api::place;
use crate::api::request::{Request, Response};
use crate::api::{Delivery, Mailbox, Receipt, RequestError, Wait};
use crate::limits;
use crate::router::edge::{Denied, PeerRights};
use crate::router::local_calls::{Called, Missed};
use crate::runtime::mpsc;
use crate::services::NodeServices;
use crate::session::refusal::Refusal;
use crate::store::journal::Epoch;
use crate::store::rows::FenceKey;
use crate::types::Seq;
use crate::wire::{Answer, Down, Open, PeerError, PeerNote, Up};

/// What serves other nodes.
#[derive(Clone)]
pub struct PeerServer {
    services: NodeServices,
    search: OwnerSearch,
    streams: Known,
    rights: PeerRights,
    overview: Arc<EncodedOverview>,
    /// When something that was denied was last told to the log, by the monotonic clock.
    told: Arc<AtomicU64>,
}

/// The streams that are served, by token: where what goes up waits for its turn.
type Known = Arc<Mutex<HashMap<u128, mpsc::Sender<(u64, Bytes)>>>>;

impl PeerServer {
    /// By the workers of this ground.
    #[must_use]
    pub fn new(services: NodeServices, search: OwnerSearch) -> Self {
        Self {
            services,
            search,
            streams: Arc::default(),
            rights: PeerRights::Node,
            overview: Arc::default(),
            told: Arc::default(),
        }
    }

    /// The same for edges, which have fewer rights and streams of their own.
    #[must_use]
    pub fn for_edges(&self) -> Self {
        Self { streams: Arc::default(), rights: PeerRights::Edge, told: Arc::default(), ..self.clone() }
    }

    /// Answers one call of another node, or of an edge.
    pub fn call(&self, from: &str, method: Method, body: Bytes) -> Wait<Result<Bytes, Lost>> {
        let (serve, from) = (self.clone(), Arc::<str>::from(from));
        Box::pin(async move {
            match method {
                Method::Call => {
                    let mut request = Request::decode(&body).map_err(|_| Lost)?;
                    Ok(match serve.rights.request(&mut request, &serve.services.centers.current()) {
                        Ok(()) if matches!(request, Request::Overview) => serve.overview(&body),
                        Ok(()) => serve.answer(request).await.encode(),
                        Err(denied) => serve.log_denied(&from, denied).encode(),
                    })
                }
                Method::Note => {
                    if let Err(denied) = serve.rights.note() {
                        serve.log_denied(&from, denied);
                        return Err(Lost);
                    }
                    let now = serve.services.runtime.now();
                    serve.note(PeerNote::decode_at(&body, now).map_err(|_| Lost)?).await;
                    Ok(Bytes::new())
                }
                Method::Up => serve.up(StreamFrame::decode(body).ok_or(Lost)?),
            }
        })
    }

    /// Counts what an edge asked for and does not get. A customer may ask for what is not theirs, or for a service that was just
    /// taken away; all else tells of an edge that is not what it should be, and is told to the log, but not as often as it likes.
    fn log_denied(&self, from: &str, Denied(what): Denied) -> Answer {
        crate::metrics::cluster().edge_denied.with_label_values(&[what]).inc();
        let now = self.search.runtime.monotonic();
        let before = self.told.load(Relaxed);
        let is_time = before == 0 || now.saturating_sub(before) >= limits::EDGE_DENIED_TOLD * 1_000_000_000;
        let is_strange = !matches!(what, "act" | "service");
        if is_strange && is_time && self.told.compare_exchange(before, now.max(1), Relaxed, Relaxed).is_ok() {
            tracing::warn!(
                peer = from,
                what,
                "denied a request that edges never make; the edge may be compromised"
            );
        }
        Answer(Err(PeerError::Refused(Refusal::NotAllowed.into())))
    }

    fn overview(&self, body: &[u8]) -> Bytes {
        let Ok(filter) = SessionFilter::decode(body) else { return self.overview.get(&self.services) };
        Answer(Ok(Response::Overview(Box::new(self.services.overviews.filtered(&filter))))).encode()
    }

    async fn answer(&self, request: Request) -> Answer {
        let shard = request.shard(self.search.local_shards.count());
        match &request {
            // Any node can say that.
            Request::StoreAnswers => return self.store().await,
            Request::PurgeSearch => return self.purge_search().await,
            closed @ (Request::Reopen { .. } | Request::Continue { .. }) => {
                let search = self.search.clone();
                let reopened =
                    self.services.follow_closed(closed.clone(), move |request| search.send(request));
                return Answer(reopened.await.map_err(PeerError::Refused));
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

    /// Whether the store answers now. Which fence is looked for does not matter: there is none of an incarnation that never was.
    async fn store(&self) -> Answer {
        let services = &self.services;
        let late = services.runtime.sleep(Timeout::StoreAsked.on(&*self.search.peers));
        match select(services.rows.check_fence(FenceKey { generation: 0, number: 0 }), late).await {
            Either::Left((Ok(_), _)) => Answer(Ok(Response::Yes)),
            Either::Left((Err(_), _)) | Either::Right(_) => Answer(Err(RequestError::Unknown.into())),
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

    fn why(&self, shard: u16, missed: Missed) -> PeerError {
        match missed {
            Missed::Refused(RequestError::Refused(Refusal::Stale { known })) => {
                PeerError::Stale { seq: known }
            }
            Missed::Refused(error) => PeerError::Refused(error),
            Missed::NotOwner => {
                let epoch = match self.search.owners.owner(shard) {
                    Owner::Here(epoch) | Owner::There(_, epoch) => Epoch(epoch),
                    Owner::Nobody => Epoch(0),
                };
                PeerError::NotOwner { epoch }
            }
        }
    }

    /// Waits a moment for the worker of a shard that is, or soon will be, this node's.
    async fn wait_for_worker(&self, shard: u16, epoch: u64) {
        let local_shards = &self.search.local_shards;
        if local_shards.is_here(shard) {
            return;
        }
        let a_moment = self.search.runtime.sleep(std::time::Duration::from_millis(limits::OWNER_WAIT));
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
        select(Box::pin(arrived), a_moment).await;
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
        // A note to somebody who is not here is said again, to whoever is the owner then.
        match note {
            PeerNote::Session(session, agent, said) => {
                let _ = local_shards.session(session, ToSession::Agent(agent, said));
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

    fn up(&self, climbing: StreamFrame) -> Result<Bytes, Lost> {
        let stream = self.streams.lock().get(&climbing.token).cloned().ok_or(Lost)?;
        stream.try_send((climbing.number, climbing.up)).map_err(|_| Lost)?;
        Ok(Bytes::new())
    }

    /// Feeds one stream, until either side ends it. Its end says: look at the map and ask again.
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
        let _named = Named { serve: self, token: opening.token };
        let (mailbox, inbox) = Mailbox::open(limits::MAILBOX_PLACES);
        let replies = Arc::new(StreamReplies { to: mailbox.clone(), lost: Notify::new() });
        let far = StreamServer { serve: self, from, open, mailbox, replies, down };
        far.serve(ups, inbox).await;
    }
}

/// Forgets a stream when it ends.
struct Named<'a> {
    serve: &'a PeerServer,
    token: u128,
}

impl Drop for Named<'_> {
    fn drop(&mut self) {
        self.serve.streams.lock().remove(&self.token);
    }
}

/// What hears of the answers that a stream waits for.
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

/// The stream ends.
struct Over;

/// What the owner's end waited for.
enum Turn {
    Up((u64, Bytes)),
    /// The attachment that was asked for has its answer.
    Attached(Result<Seq, Missed>),
    Delivery(Delivery),
    /// The worker has ended without an answer to something.
    Lost,
    Over,
}

/// An attachment that was asked for and has no answer yet.
type Attaching = Option<Called<Seq>>;

/// What has come up a stream before its turn, by its place, and whose turn is next.
#[derive(Default)]
struct FrameOrder {
    early: BTreeMap<u64, Bytes>,
    next: u64,
}

/// What the worker says next. What it delivers to a follower comes after the answer that there is one.
async fn news(attaching: &mut Attaching, inbox: &mut mpsc::Receiver<Delivery>) -> Turn {
    match attaching {
        Some(asked) => Turn::Attached(asked.await),
        None => inbox.recv().await.map_or(Turn::Over, Turn::Delivery),
    }
}

/// Also when the link is lost in the middle of something.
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
        let (mut climbers, mut attaching) = (FrameOrder::default(), None);
        let mut going = self.tell(&Down::Opened).await;
        while going.is_ok() && !self.mailbox.overflowed() {
            let turn = {
                let up = Box::pin(ups.recv());
                let news = Box::pin(news(&mut attaching, &mut inbox));
                let lost = Box::pin(self.replies.lost.notified());
                match select(select(up, news), select(lost, Box::pin(self.down.closed()))).await {
                    Either::Left((Either::Left((Some(up), _)), _)) => Turn::Up(up),
                    Either::Left((Either::Right((news, _)), _)) => news,
                    Either::Right((Either::Left(_), _)) => Turn::Lost,
                    Either::Left(_) | Either::Right((Either::Right(_), _)) => Turn::Over,
                }
            };
            going = match turn {
                Turn::Up(up) => self.climb(&mut climbers, up, &mut attaching).await,
                Turn::Attached(result) => {
                    attaching = None;
                    self.attached(result).await
                }
                Turn::Delivery(delivery) => self.deliver(delivery).await,
                Turn::Lost => self.tell_the_rest(&mut inbox).await,
                Turn::Over => Err(Over),
            };
        }
        if self.mailbox.overflowed() {
            crate::metrics::shed("slow_lane");
        }
    }

    /// What the worker has said before it ended still goes down.
    async fn tell_the_rest(&self, inbox: &mut mpsc::Receiver<Delivery>) -> Result<(), Over> {
        while let Ok(delivery) = inbox.try_recv() {
            self.deliver(delivery).await?;
        }
        Err(Over)
    }

    async fn deliver(&self, delivery: Delivery) -> Result<(), Over> {
        self.tell(&self.serve.rights.delivery(delivery).into()).await
    }

    async fn tell(&self, down: &Down) -> Result<(), Over> {
        self.down.send(down.encode()).await.map_err(|_| Over)
    }

    /// Takes what has come up, in its order.
    async fn climb(
        &self,
        climbers: &mut FrameOrder,
        (place, up): (u64, Bytes),
        attaching: &mut Attaching,
    ) -> Result<(), Over> {
        climbers.early.insert(place, up);
        while let Some(up) = climbers.early.remove(&climbers.next) {
            climbers.next += 1;
            match Up::decode(&up).map_err(|_| Over)? {
                Up::Attach { from } => {
                    // One after the other, for a mailbox follows once.
                    if let Some(before) = attaching.take() {
                        self.attached(before.await).await?;
                    }
                    *attaching = Some(self.attach(from));
                }
                up => self.take(up).await?,
            }
        }
        if climbers.early.len() > limits::STREAM_FRAMES { Err(Over) } else { Ok(()) }
    }

    /// Asks to follow. Nobody waits for the answer: it may take its time where many follow, and what is said next must not.
    fn attach(&self, from: Seq) -> Called<Seq> {
        let (local, mailbox) = (&self.serve.search.local, self.mailbox.clone());
        match &self.open {
            Open::Session { who, session } => local.attach(who.clone(), *session, from, mailbox),
            Open::Agent { agent, device } => {
                let attached = local.attach_agent(agent, device.clone(), mailbox);
                Box::pin(async move { attached.await.map(|()| Seq(0)) })
            }
        }
    }

    async fn take(&self, up: Up) -> Result<(), Over> {
        match (up, &self.open) {
            (Up::Submit { tag, ask }, Open::Session { who, session }) => {
                if let Err(denied) = self.serve.rights.ask(who, &ask) {
                    self.serve.log_denied(self.from, denied);
                    let refused = PeerError::Refused(Refusal::NotAllowed.into());
                    return self.tell(&Down::Answer { tag, result: Err(refused) }).await;
                }
                let to = (self.replies.clone() as Arc<dyn ReplySink>, tag);
                match self.serve.search.local.submit((who.clone(), *session), ask, to) {
                    Ok(()) => Ok(()),
                    Err(Missed::Refused(error)) => {
                        self.tell(&Down::Answer { tag, result: Err(PeerError::Refused(error)) }).await
                    }
                    Err(Missed::NotOwner) => Err(Over),
                }
            }
            (Up::Submit { .. }, Open::Agent { .. }) | (Up::Detach | Up::Attach { .. }, _) => Err(Over),
        }
    }

    async fn attached(&self, result: Result<Seq, Missed>) -> Result<(), Over> {
        match result {
            Ok(seq) => self.tell(&Down::Attached(seq)).await,
            Err(Missed::Refused(error)) => self.tell(&Down::Refused(PeerError::Refused(error))).await,
            Err(Missed::NotOwner) => Err(Over),
        }
    }
}
