//! Sends messages to workers and the matchmaker, on this node or another. Senders do not wait: a message is
//! dropped if a queue is full or the network fails, and the sender resends the message later.

use std::sync::Arc;
use std::sync::atomic::AtomicU64;
use std::sync::atomic::Ordering::Relaxed;

use holdfast_base::limits;
use holdfast_base::types::routing::WaitEstimate;
use holdfast_base::types::{AgentId, SessionId};
use holdfast_domain::contact::{ContactRequest, DirectoryResponse, Identification, IdentifyRequest};
use holdfast_domain::session::input::ActRequest;
use holdfast_runtime::{mpsc, oneshot, watch};
use holdfast_shard_api::background::import::ToImporter;
use holdfast_shard_api::contacts::{DirectoryError, ToDirectory, into_identification};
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
    workers: Arc<[RwLock<Option<mpsc::Sender<WorkerMessage>>>]>,
    matchmaker: Arc<RwLock<Option<mpsc::Sender<ToMatchmaker>>>>,
    directory: Arc<RwLock<Option<mpsc::Sender<ToDirectory>>>>,
    remote: Arc<dyn RemoteShards>,
    worker_starts: Arc<watch::Sender<u64>>,
    matchmaker_moves: Arc<AtomicU64>,
}

/// Sends messages to the workers and the matchmaker of other nodes. A message may be lost, and is then resent
/// by its sender.
pub trait RemoteShards: Send + Sync + 'static {
    fn send_to_session(&self, id: SessionId, message: ToSession);

    fn send_to_agent(&self, id: &AgentId, message: ToAgent);

    /// Sends a request to the owner of its shard, in a single attempt with a deadline.
    fn call(&self, request: Request) -> BoxFuture<Result<Response, RequestError>>;

    /// Sends to the matchmaker, and returns whether the message was sent.
    fn send_to_matchmaker(&self, message: ToMatchmaker) -> bool;

    fn send_estimates(&self, shard: u16, estimates: Vec<(SessionId, WaitEstimate)>);
}

/// The [`RemoteShards`] of a single node, which has no peers.
#[derive(Clone, Copy, Debug)]
pub struct NoRemoteShards;

impl RemoteShards for NoRemoteShards {
    fn send_to_session(&self, _: SessionId, _: ToSession) {}

    fn send_to_agent(&self, _: &AgentId, _: ToAgent) {}

    fn call(&self, _: Request) -> BoxFuture<Result<Response, RequestError>> {
        Box::pin(std::future::ready(Err(RequestError::Closing)))
    }

    fn send_to_matchmaker(&self, _: ToMatchmaker) -> bool {
        false
    }

    fn send_estimates(&self, _: u16, _: Vec<(SessionId, WaitEstimate)>) {}
}

/// Why a message was not sent. Each variant returns the message to the sender.
#[derive(Debug)]
pub enum SendFailure<T> {
    QueueFull(T),
    NoLocalWorker(T),
}

impl LocalShards {
    /// Creates an empty set of senders, for a node that has no workers yet.
    #[must_use]
    pub fn new(shards: u16, remote: Arc<dyn RemoteShards>) -> Self {
        let workers = (0..shards).map(|_| RwLock::new(None)).collect();
        Self {
            workers,
            matchmaker: Arc::default(),
            directory: Arc::default(),
            remote,
            worker_starts: Arc::new(watch::channel(0).0),
            matchmaker_moves: Arc::default(),
        }
    }

    /// Whether this node runs a worker for the shard.
    #[must_use]
    pub fn has_worker(&self, shard: u16) -> bool {
        self.workers[usize::from(shard)].read().as_ref().is_some_and(|worker| !worker.is_closed())
    }

    /// Completes when this node runs a worker for the shard.
    pub async fn wait_for_worker(&self, shard: u16) {
        let mut started = self.worker_starts.subscribe();
        // This cannot fail, because `self` owns the sender.
        let _ = started.wait_for(|_| self.has_worker(shard)).await;
    }

    /// Registers a worker for the shard, and returns the worker's inbox. Any previous worker receives no more
    /// messages.
    #[must_use]
    pub fn register_worker(&self, shard: u16) -> mpsc::Receiver<WorkerMessage> {
        let (to, from) = mpsc::channel(limits::SHARD_QUEUE_CAPACITY);
        *self.workers[usize::from(shard)].write() = Some(to);
        self.worker_starts.send_modify(|started| *started += 1);
        from
    }

    /// Unregisters the shard's worker, and returns the worker's sender so that the caller can stop the
    /// worker.
    pub fn unregister_worker(&self, shard: u16) -> Option<mpsc::Sender<WorkerMessage>> {
        self.workers[usize::from(shard)].write().take()
    }

    /// Asks a local worker to report when it has read all journals that the shard lists as active.
    ///
    /// # Errors
    /// The worker's queue is full, or the worker is not on this node.
    pub fn watch_recovery(&self, shard: u16) -> Result<oneshot::Receiver<()>, SendFailure<()>> {
        let (reply, recovered) = oneshot::channel();
        self.send(shard, WorkerMessage::AwaitRecovery(reply)).map_err(|unsent| unsent.map(drop))?;
        Ok(recovered)
    }

    /// Asks a worker of this node which rows of a journal are published.
    pub fn query_published(&self, query: PublishedQuery) -> Result<(), SendFailure<()>> {
        let shard = place::shard_of_journal(&query.journal, self.shard_count());
        self.send(shard, WorkerMessage::Published(query)).map_err(|unsent| unsent.map(drop))
    }

    /// Asks a worker of this node to store a part of an imported record.
    pub fn import(&self, message: ToImporter) -> Result<(), SendFailure<()>> {
        let shard = place::shard_of_journal(&message.request.journal, self.shard_count());
        self.send(shard, WorkerMessage::Import(Box::new(message))).map_err(|unsent| unsent.map(drop))
    }

    /// Asks a worker of this node to erase a journal.
    pub fn erase(&self, order: ErasureOrder) -> Result<(), SendFailure<()>> {
        let shard = place::shard_of_journal(&order.request.journal, self.shard_count());
        self.send(shard, WorkerMessage::Erase(Box::new(order))).map_err(|unsent| unsent.map(drop))
    }

    /// Asks a worker of this node to end its epoch. If the worker's queue is full, waits until the queue has
    /// room.
    pub fn renew_epoch(&self, shard: u16) -> BoxFuture<()> {
        let worker = self.workers[usize::from(shard)].read().clone();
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
    pub fn register_directory(&self) -> mpsc::Receiver<ToDirectory> {
        let (to, from) = mpsc::channel(limits::SHARD_QUEUE_CAPACITY);
        *self.directory.write() = Some(to);
        from
    }

    /// Sends a request to this node's contact directory. Fails if the directory's queue is full or the
    /// directory is not on this node. The error contains the request.
    pub fn send_to_directory(&self, request: ToDirectory) -> Result<(), SendFailure<Box<ContactRequest>>> {
        let sent = match &*self.directory.read() {
            Some(directory) => directory.try_send(request).map_err(send_failure),
            None => Err(SendFailure::NoLocalWorker(request)),
        };
        sent.map_err(|unsent| unsent.map(|returned| Box::new(returned.request)))
    }

    /// Sends an identification request to the contact directory on any node, in a single attempt. The caller
    /// retries after an error.
    pub fn identify(&self, request: IdentifyRequest) -> BoxFuture<Result<Identification, DirectoryError>> {
        let (reply, answer) = oneshot::channel();
        let request = ToDirectory { request: ContactRequest::Identify(request), reply };
        let outcome: BoxFuture<Result<DirectoryResponse, RequestError>> = match self
            .send_to_directory(request)
        {
            Ok(()) => Box::pin(async move { answer.await.unwrap_or(Err(RequestError::Unknown)) }),
            Err(SendFailure::QueueFull(_)) => {
                holdfast_metrics::count_shed("shard_queue");
                Box::pin(std::future::ready(Err(RequestError::Busy { retry_ms: limits::RESEND_INTERVAL_MS })))
            }
            Err(SendFailure::NoLocalWorker(request)) => {
                let response = self.remote.call(Request::Contact(request));
                Box::pin(async move { response.await?.into_contact() })
            }
        };
        Box::pin(async move { into_identification(outcome.await?) })
    }

    /// Registers the matchmaker on this node, and returns the matchmaker's inbox.
    #[must_use]
    pub fn register_matchmaker(&self) -> mpsc::Receiver<ToMatchmaker> {
        let (to, from) = mpsc::channel(limits::SHARD_QUEUE_CAPACITY);
        *self.matchmaker.write() = Some(to);
        from
    }

    /// Unregisters the matchmaker.
    pub fn unregister_matchmaker(&self) {
        *self.matchmaker.write() = None;
    }

    /// Sends a message to a session whose worker is on this node.
    ///
    /// # Errors
    /// The worker's queue is full, or the worker is not on this node. The error contains the message.
    #[expect(clippy::result_large_err, reason = "the caller needs the unsent message in order to reply")]
    pub fn send_to_session(&self, id: SessionId, message: ToSession) -> Result<(), SendFailure<ToSession>> {
        let shard = place::shard_of_session(id, self.shard_count());
        self.send(shard, WorkerMessage::Session(id, message)).map_err(|unsent| {
            unsent.map(|msg| match msg {
                WorkerMessage::Session(_, message) => message,
                _ => unreachable!("the message that was sent comes back"),
            })
        })
    }

    /// Sends a message to an agent's journal whose worker is on this node.
    ///
    /// # Errors
    /// The worker's queue is full, or the worker is not on this node. The error contains the message.
    #[expect(clippy::result_large_err, reason = "the caller needs the unsent message in order to reply")]
    pub fn send_to_agent(&self, id: &AgentId, message: ToAgent) -> Result<(), SendFailure<ToAgent>> {
        let shard = place::shard_of_agent(id, self.shard_count());
        self.send(shard, WorkerMessage::Agent(id.clone(), message)).map_err(|unsent| {
            unsent.map(|msg| match msg {
                WorkerMessage::Agent(_, message) => message,
                _ => unreachable!("the message that was sent comes back"),
            })
        })
    }

    /// Sends a server-generated act to a session on any node, in a single attempt. The caller retries after
    /// an error.
    pub fn act_on_session(
        &self,
        session: SessionId,
        request: ActRequest,
    ) -> BoxFuture<Result<Receipt, RequestError>> {
        let principal = Principal::from_actor(request.by.clone());
        let (reply, receipt) = oneshot::channel();
        match self.send_to_session(
            session,
            ToSession::Act(principal.clone(), request.clone(), Reply::Caller(reply)),
        ) {
            Ok(()) => Box::pin(async move { receipt.await.unwrap_or(Err(RequestError::Unknown)) }),
            Err(SendFailure::QueueFull(_)) => Box::pin(std::future::ready(Err(RequestError::Unknown))),
            Err(SendFailure::NoLocalWorker(_)) => {
                let response = self.remote.call(Request::Change { session, principal, request });
                Box::pin(async move { response.await?.into_receipt() })
            }
        }
    }

    /// Sends a message to a session on any node.
    pub fn notify_session(&self, id: SessionId, message: ToSession) {
        if let Err(SendFailure::NoLocalWorker(message)) = self.send_to_session(id, message) {
            self.remote.send_to_session(id, message);
        }
    }

    /// Sends estimates to the owner of a shard, on any node. The estimates are dropped if the owner's queue
    /// is full.
    pub fn send_estimates(&self, shard: u16, estimates: Vec<(SessionId, WaitEstimate)>) {
        if self.has_worker(shard) {
            self.send_local_estimates(shard, estimates);
        } else {
            self.remote.send_estimates(shard, estimates);
        }
    }

    /// Sends estimates to a worker of this node. The estimates are dropped if the worker is absent or its
    /// queue is full.
    pub fn send_local_estimates(&self, shard: u16, estimates: Vec<(SessionId, WaitEstimate)>) {
        let _ = self.send(shard, WorkerMessage::Estimates(estimates));
    }

    /// Sends a message to an agent's journal on any node. Returns false if the message was definitely not
    /// delivered. A result of true does not guarantee delivery.
    pub fn notify_agent(&self, id: &AgentId, message: ToAgent) -> bool {
        match self.send_to_agent(id, message) {
            Ok(()) => true,
            Err(SendFailure::QueueFull(_)) => false,
            Err(SendFailure::NoLocalWorker(message)) => {
                self.remote.send_to_agent(id, message);
                true
            }
        }
    }

    /// Sends a message to the matchmaker on any node. Returns false if the message was definitely not
    /// delivered. A result of true does not guarantee delivery.
    #[must_use]
    pub fn notify_matchmaker(&self, message: ToMatchmaker) -> bool {
        match self.send_to_matchmaker(message) {
            Ok(()) => true,
            Err(SendFailure::QueueFull(_)) => false,
            Err(SendFailure::NoLocalWorker(message)) => self.remote.send_to_matchmaker(message),
        }
    }

    /// Sends to the matchmaker of this node.
    ///
    /// # Errors
    /// The matchmaker's queue is full, or the matchmaker is not on this node. The error contains the message.
    pub fn send_to_matchmaker(&self, message: ToMatchmaker) -> Result<(), SendFailure<ToMatchmaker>> {
        match &*self.matchmaker.read() {
            Some(matchmaker) => matchmaker.try_send(message).map_err(send_failure),
            None => Err(SendFailure::NoLocalWorker(message)),
        }
    }

    /// Notifies the local workers and the matchmaker that shards have changed owners. A recipient whose queue
    /// is full misses the notification, but still reaches the new owners when it periodically resends its
    /// messages.
    pub fn notify_owners_changed(&self) {
        self.notify_shards_moved(true);
    }

    /// How many times the workers have been notified that the matchmaker may have moved.
    pub(crate) fn matchmaker_moves(&self) -> u64 {
        self.matchmaker_moves.load(Relaxed)
    }

    /// Like [`Self::notify_owners_changed`], for a caller that knows whether the matchmaker's shard has moved.
    pub(crate) fn notify_shards_moved(&self, with_matchmaker: bool) {
        self.matchmaker_moves.fetch_add(with_matchmaker.into(), Relaxed);
        for shard in self.workers.iter() {
            if let Some(worker) = &*shard.read() {
                let _ = worker.try_send(WorkerMessage::OwnersChanged);
            }
        }
        let _ = self.send_to_matchmaker(ToMatchmaker::OwnersChanged);
    }

    /// How many shards the cluster has.
    #[must_use]
    pub fn shard_count(&self) -> u16 {
        u16::try_from(self.workers.len()).unwrap_or(u16::MAX)
    }

    #[expect(clippy::result_large_err, reason = "the caller needs the unsent message in order to reply")]
    fn send(&self, shard: u16, msg: WorkerMessage) -> Result<(), SendFailure<WorkerMessage>> {
        match &*self.workers[usize::from(shard)].read() {
            Some(worker) => worker.try_send(msg).map_err(send_failure),
            None => Err(SendFailure::NoLocalWorker(msg)),
        }
    }
}

impl<T> SendFailure<T> {
    fn map<U>(self, make: impl FnOnce(T) -> U) -> SendFailure<U> {
        match self {
            Self::QueueFull(message) => SendFailure::QueueFull(make(message)),
            Self::NoLocalWorker(message) => SendFailure::NoLocalWorker(make(message)),
        }
    }
}

/// Converts a send error. A worker that has ended counts as absent, even while its sender is still
/// registered.
fn send_failure<T>(error: mpsc::error::TrySendError<T>) -> SendFailure<T> {
    match error {
        mpsc::error::TrySendError::Full(message) => SendFailure::QueueFull(message),
        mpsc::error::TrySendError::Closed(message) => SendFailure::NoLocalWorker(message),
    }
}
