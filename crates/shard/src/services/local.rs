//! Sends messages to workers and the matchmaker, on this node or another. Senders do not wait: a message is
//! dropped if a queue is full or the network fails, and the sender resends the message later.

use std::sync::Arc;
use std::sync::atomic::AtomicU64;
use std::sync::atomic::Ordering::Relaxed;

use holdfast_base::limits;
use holdfast_base::types::routing::Estimate;
use holdfast_base::types::{AgentId, SessionId};
use holdfast_domain::contact::{ContactRequest, Identification, Identify, Outcome};
use holdfast_domain::session::input::ActRequest;
use holdfast_runtime::{mpsc, oneshot, watch};
use holdfast_shard_api::background::import::ToImporter;
use holdfast_shard_api::contacts::{DirectoryError, ToDirectory, identification};
use holdfast_shard_api::messages::{
    ErasureOrder, PublishedQuery, Reply, ToAgent, ToMatchmaker, ToSession, WorkerMessage,
};
use holdfast_shard_api::request::{Request, Response};
use holdfast_shard_api::{BoxFuture, Principal, Receipt, RequestError, place};
use parking_lot::RwLock;

/// The channel senders for this node's workers, by shard. Also holds the sender for the matchmaker if the
/// matchmaker runs on this node.
#[derive(Clone)]
pub struct LocalShards {
    shards: Arc<[RwLock<Option<mpsc::Sender<WorkerMessage>>>]>,
    matchmaker: Arc<RwLock<Option<mpsc::Sender<ToMatchmaker>>>>,
    directory: Arc<RwLock<Option<mpsc::Sender<ToDirectory>>>>,
    remote: Arc<dyn RemoteShards>,
    /// Incremented whenever a worker starts.
    started: Arc<watch::Sender<u64>>,
    matchmaker_moves: Arc<AtomicU64>,
}

/// Sends messages to the workers and the matchmaker of other nodes. A message may be lost, and is then resent
/// by its sender.
pub trait RemoteShards: Send + Sync + 'static {
    /// Sends to the owner of a session.
    fn session(&self, id: SessionId, what: ToSession);

    /// Sends to the owner of an agent's journal.
    fn agent(&self, id: &AgentId, what: ToAgent);

    /// Sends a request to the owner of its shard, in a single attempt with a deadline.
    fn call(&self, request: Request) -> BoxFuture<Result<Response, RequestError>>;

    /// Sends to the matchmaker, and returns whether the message was sent.
    fn matchmaker(&self, what: ToMatchmaker) -> bool;

    /// Sends wait estimates to the owner of a shard.
    fn estimates(&self, shard: u16, estimates: Vec<(SessionId, Estimate)>);
}

/// The [`RemoteShards`] of a single node, which has no peers.
#[derive(Clone, Copy, Debug)]
pub struct NoRemoteShards;

impl RemoteShards for NoRemoteShards {
    fn session(&self, _: SessionId, _: ToSession) {}

    fn agent(&self, _: &AgentId, _: ToAgent) {}

    fn call(&self, _: Request) -> BoxFuture<Result<Response, RequestError>> {
        Box::pin(std::future::ready(Err(RequestError::Closing)))
    }

    fn matchmaker(&self, _: ToMatchmaker) -> bool {
        false
    }

    fn estimates(&self, _: u16, _: Vec<(SessionId, Estimate)>) {}
}

/// Why a message was not sent. Each variant returns the message to the sender.
#[derive(Debug)]
pub enum SendFailure<T> {
    /// The worker's queue is full.
    Full(T),
    /// The shard has no worker on this node.
    NotHere(T),
}

impl LocalShards {
    /// Creates an empty set of senders, for a node that has no workers yet.
    #[must_use]
    pub fn open(shards: u16, remote: Arc<dyn RemoteShards>) -> Self {
        let shards = (0..shards).map(|_| RwLock::new(None)).collect();
        Self {
            shards,
            matchmaker: Arc::default(),
            directory: Arc::default(),
            remote,
            started: Arc::new(watch::channel(0).0),
            matchmaker_moves: Arc::default(),
        }
    }

    /// Whether this node runs a worker for the shard.
    #[must_use]
    pub fn is_here(&self, shard: u16) -> bool {
        self.shards[usize::from(shard)].read().as_ref().is_some_and(|worker| !worker.is_closed())
    }

    /// Completes when this node runs a worker for the shard.
    pub async fn entered(&self, shard: u16) {
        let mut started = self.started.subscribe();
        // This cannot fail, because `self` owns the sender.
        let _ = started.wait_for(|_| self.is_here(shard)).await;
    }

    /// Registers a worker for the shard, and returns the worker's inbox. Any previous worker receives no more
    /// messages.
    #[must_use]
    pub fn enter(&self, shard: u16) -> mpsc::Receiver<WorkerMessage> {
        let (to, from) = mpsc::channel(limits::SHARD_QUEUE);
        *self.shards[usize::from(shard)].write() = Some(to);
        self.started.send_modify(|started| *started += 1);
        from
    }

    /// Unregisters the shard's worker, and returns the worker's sender so that the caller can stop the
    /// worker.
    pub fn leave(&self, shard: u16) -> Option<mpsc::Sender<WorkerMessage>> {
        self.shards[usize::from(shard)].write().take()
    }

    /// Asks a local worker to report when it has read all journals that the shard lists as active.
    ///
    /// # Errors
    /// The worker's queue is full, or the worker is not on this node.
    pub fn recovered(&self, shard: u16) -> Result<oneshot::Receiver<()>, SendFailure<()>> {
        let (reply, recovered) = oneshot::channel();
        self.send(shard, WorkerMessage::Recovered(reply)).map_err(|unsent| unsent.map(drop))?;
        Ok(recovered)
    }

    /// Asks a worker of this node which rows of a journal are published.
    pub fn published(&self, query: PublishedQuery) -> Result<(), SendFailure<()>> {
        let shard = place::shard_of_journal(&query.journal, self.count());
        self.send(shard, WorkerMessage::Published(query)).map_err(|unsent| unsent.map(drop))
    }

    /// Asks a worker of this node to store a part of an imported record.
    pub fn import(&self, message: ToImporter) -> Result<(), SendFailure<()>> {
        let shard = place::shard_of_journal(&message.request.journal, self.count());
        self.send(shard, WorkerMessage::Import(Box::new(message))).map_err(|unsent| unsent.map(drop))
    }

    /// Asks a worker of this node to erase a journal.
    pub fn erase(&self, order: ErasureOrder) -> Result<(), SendFailure<()>> {
        let shard = place::shard_of_journal(&order.request.journal, self.count());
        self.send(shard, WorkerMessage::Erase(Box::new(order))).map_err(|unsent| unsent.map(drop))
    }

    /// Asks a worker of this node to end its epoch. If the worker's queue is full, waits until the queue has
    /// room.
    pub fn renew_epoch(&self, shard: u16) -> BoxFuture<()> {
        let worker = self.shards[usize::from(shard)].read().clone();
        Box::pin(async move {
            if let Some(worker) = worker {
                // A failed send is harmless: if the worker has ended, its epoch has ended too.
                let _ = worker.send(WorkerMessage::RenewEpoch).await;
            }
        })
    }

    /// Creates the inbox for the contact directory when the directory starts on this node. Dropping the inbox
    /// unregisters the directory.
    #[must_use]
    pub fn enter_directory(&self) -> mpsc::Receiver<ToDirectory> {
        let (to, from) = mpsc::channel(limits::SHARD_QUEUE);
        *self.directory.write() = Some(to);
        from
    }

    /// Sends a request to this node's contact directory. Fails if the directory's queue is full or the
    /// directory is not on this node. The error contains the request.
    pub fn directory(&self, request: ToDirectory) -> Result<(), SendFailure<Box<ContactRequest>>> {
        let sent = match &*self.directory.read() {
            Some(directory) => directory.try_send(request).map_err(unsent),
            None => Err(SendFailure::NotHere(request)),
        };
        sent.map_err(|unsent| unsent.map(|returned| Box::new(returned.request)))
    }

    /// Sends an identification request to the contact directory on any node, in a single attempt. The caller
    /// retries after an error.
    pub fn identify(&self, request: Identify) -> BoxFuture<Result<Identification, DirectoryError>> {
        let (reply, answer) = oneshot::channel();
        let request = ToDirectory { request: ContactRequest::Identify(request), reply };
        let outcome: BoxFuture<Result<Outcome, RequestError>> = match self.directory(request) {
            Ok(()) => Box::pin(async move { answer.await.unwrap_or(Err(RequestError::Unknown)) }),
            Err(SendFailure::Full(_)) => {
                holdfast_metrics::shed("shard_queue");
                Box::pin(std::future::ready(Err(RequestError::Busy { retry_ms: limits::REPEAT_AFTER })))
            }
            Err(SendFailure::NotHere(request)) => {
                let response = self.remote.call(Request::Contact(request));
                Box::pin(async move { response.await?.into_contact() })
            }
        };
        Box::pin(async move { identification(outcome.await?) })
    }

    /// Registers the matchmaker on this node, and returns the matchmaker's inbox.
    #[must_use]
    pub fn enter_matchmaker(&self) -> mpsc::Receiver<ToMatchmaker> {
        let (to, from) = mpsc::channel(limits::SHARD_QUEUE);
        *self.matchmaker.write() = Some(to);
        from
    }

    /// Unregisters the matchmaker.
    pub fn leave_matchmaker(&self) {
        *self.matchmaker.write() = None;
    }

    /// Sends a message to a session whose worker is on this node.
    ///
    /// # Errors
    /// The worker's queue is full, or the worker is not on this node. The error contains the message.
    #[expect(clippy::result_large_err, reason = "the caller needs the unsent message in order to reply")]
    pub fn session(&self, id: SessionId, what: ToSession) -> Result<(), SendFailure<ToSession>> {
        let shard = place::shard_of_session(id, self.count());
        self.send(shard, WorkerMessage::Session(id, what)).map_err(|unsent| {
            unsent.map(|msg| match msg {
                WorkerMessage::Session(_, what) => what,
                _ => unreachable!("the message that was sent comes back"),
            })
        })
    }

    /// Sends a message to an agent's journal whose worker is on this node.
    ///
    /// # Errors
    /// The worker's queue is full, or the worker is not on this node. The error contains the message.
    #[expect(clippy::result_large_err, reason = "the caller needs the unsent message in order to reply")]
    pub fn agent(&self, id: &AgentId, what: ToAgent) -> Result<(), SendFailure<ToAgent>> {
        let shard = place::shard_of_agent(id, self.count());
        self.send(shard, WorkerMessage::Agent(id.clone(), what)).map_err(|unsent| {
            unsent.map(|msg| match msg {
                WorkerMessage::Agent(_, what) => what,
                _ => unreachable!("the message that was sent comes back"),
            })
        })
    }

    /// Sends a server-generated act to a session on any node, in a single attempt. The caller retries after
    /// an error.
    pub fn ask_session(
        &self,
        session: SessionId,
        request: ActRequest,
    ) -> BoxFuture<Result<Receipt, RequestError>> {
        let principal = Principal::of(request.by.clone());
        let (reply, receipt) = oneshot::channel();
        match self.session(session, ToSession::Act(principal.clone(), request.clone(), Reply::Once(reply))) {
            Ok(()) => Box::pin(async move { receipt.await.unwrap_or(Err(RequestError::Unknown)) }),
            Err(SendFailure::Full(_)) => Box::pin(std::future::ready(Err(RequestError::Unknown))),
            Err(SendFailure::NotHere(_)) => {
                let response = self.remote.call(Request::Change { session, principal, request });
                Box::pin(async move { response.await?.into_receipt() })
            }
        }
    }

    /// Sends a message to a session on any node.
    pub fn notify_session(&self, id: SessionId, what: ToSession) {
        if let Err(SendFailure::NotHere(what)) = self.session(id, what) {
            self.remote.session(id, what);
        }
    }

    /// Sends estimates to the owner of a shard, on any node. The estimates are dropped if the owner's queue
    /// is full.
    pub fn send_estimates(&self, shard: u16, estimates: Vec<(SessionId, Estimate)>) {
        if self.is_here(shard) {
            self.estimates(shard, estimates);
        } else {
            self.remote.estimates(shard, estimates);
        }
    }

    /// Sends estimates to a worker of this node. The estimates are dropped if the worker is absent or its
    /// queue is full.
    pub fn estimates(&self, shard: u16, estimates: Vec<(SessionId, Estimate)>) {
        let _ = self.send(shard, WorkerMessage::Estimates(estimates));
    }

    /// Sends a message to an agent's journal on any node. Returns false if the message was definitely not
    /// delivered. A result of true does not guarantee delivery.
    pub fn notify_agent(&self, id: &AgentId, what: ToAgent) -> bool {
        match self.agent(id, what) {
            Ok(()) => true,
            Err(SendFailure::Full(_)) => false,
            Err(SendFailure::NotHere(what)) => {
                self.remote.agent(id, what);
                true
            }
        }
    }

    /// Sends a message to the matchmaker on any node. Returns false if the message was definitely not
    /// delivered. A result of true does not guarantee delivery.
    #[must_use]
    pub fn notify_matchmaker(&self, what: ToMatchmaker) -> bool {
        match self.matchmaker(what) {
            Ok(()) => true,
            Err(SendFailure::Full(_)) => false,
            Err(SendFailure::NotHere(what)) => self.remote.matchmaker(what),
        }
    }

    /// Sends to the matchmaker of this node.
    ///
    /// # Errors
    /// The matchmaker's queue is full, or the matchmaker is not on this node. The error contains the message.
    pub fn matchmaker(&self, what: ToMatchmaker) -> Result<(), SendFailure<ToMatchmaker>> {
        match &*self.matchmaker.read() {
            Some(matchmaker) => matchmaker.try_send(what).map_err(unsent),
            None => Err(SendFailure::NotHere(what)),
        }
    }

    /// Notifies the local workers and the matchmaker that shards have changed owners. A recipient whose queue
    /// is full misses the notification, but still reaches the new owners when it periodically resends its
    /// messages.
    pub fn owners_changed(&self) {
        self.shards_moved(true);
    }

    /// How many times the workers have been notified that the matchmaker may have moved.
    pub(crate) fn matchmaker_moves(&self) -> u64 {
        self.matchmaker_moves.load(Relaxed)
    }

    /// Like [`Self::owners_changed`], for a caller that knows whether the matchmaker's shard has moved.
    pub(crate) fn shards_moved(&self, with_matchmaker: bool) {
        self.matchmaker_moves.fetch_add(with_matchmaker.into(), Relaxed);
        for shard in self.shards.iter() {
            if let Some(worker) = &*shard.read() {
                let _ = worker.try_send(WorkerMessage::OwnersChanged);
            }
        }
        let _ = self.matchmaker(ToMatchmaker::OwnersChanged);
    }

    /// How many shards the cluster has.
    #[must_use]
    pub fn count(&self) -> u16 {
        u16::try_from(self.shards.len()).unwrap_or(u16::MAX)
    }

    #[expect(clippy::result_large_err, reason = "the caller needs the unsent message in order to reply")]
    fn send(&self, shard: u16, msg: WorkerMessage) -> Result<(), SendFailure<WorkerMessage>> {
        match &*self.shards[usize::from(shard)].read() {
            Some(worker) => worker.try_send(msg).map_err(unsent),
            None => Err(SendFailure::NotHere(msg)),
        }
    }
}

impl<T> SendFailure<T> {
    fn map<U>(self, make: impl FnOnce(T) -> U) -> SendFailure<U> {
        match self {
            Self::Full(what) => SendFailure::Full(make(what)),
            Self::NotHere(what) => SendFailure::NotHere(make(what)),
        }
    }
}

/// Converts a send error. A worker that has ended counts as absent, even while its sender is still
/// registered.
fn unsent<T>(error: mpsc::error::TrySendError<T>) -> SendFailure<T> {
    match error {
        mpsc::error::TrySendError::Full(what) => SendFailure::Full(what),
        mpsc::error::TrySendError::Closed(what) => SendFailure::NotHere(what),
    }
}
