//! The [`Rows`] store on Apache Cassandra, using the `scylla` driver. It is independent of the journal
//! protocol.
//!
//! [`options`] describe the cluster, and [`connect`] opens the session and maintains it in the background.
//! [`mod@write`] batches concurrent writes, [`read`] pages through slices and combines similar reads, and a
//! [`claim`] is a lightweight transaction. The [`connect::circuit`] breaker holds requests back while no quorum
//! responds.
//!
//! A single-partition write that is sent without queuing costs only two acquisitions of the write queue lock,
//! and needs no task or channel. Only the driver copies keys and values. A queued write needs a channel, but
//! usually shares a request.
//!
//! A write that times out is [`WriteError::Unknown`]. The caller retries it; the driver does not.

use std::future::Future;
use std::sync::Arc;
use std::sync::atomic::AtomicBool;
use std::sync::atomic::Ordering::{Acquire, Relaxed, Release};
use std::task::{Context, Poll, Waker};
use std::time::Duration;

use arc_swap::ArcSwapOption;
use bytes::Bytes;
use holdfast_base::limits;
use holdfast_runtime::{Runtime, watch};
use holdfast_store::rows::{
    Batch, BoxFuture, FenceKey, FenceState, Page, ReadError, Rows, Slice, SwapOutcome, Table, WriteError,
    WriteRejection, fences,
};
use parking_lot::Mutex;
use scylla::client::session::Session;
use scylla::observability::history::HistoryListener;
use tokio::sync::Semaphore;

use self::connect::circuit::Circuit;
use self::options::Options;
use self::statements::PreparedStatements;
use self::stats::{Fault, RequestKind, Stats};
use self::write::queues::{InFlightLimits, WriteQueues};

mod claim;
pub mod connect;
pub mod options;
pub mod preflight;
mod read;
pub mod schema;
pub mod statements;
pub mod stats;
mod write;

#[cfg(test)]
mod tests;

/// Validates a new session, for example its schema version. The error tells the operator what to do, and the
/// connection is retried later.
pub type SessionCheck = Arc<dyn Fn(Arc<Session>) -> BoxFuture<Result<(), String>> + Send + Sync>;

/// A check that accepts any cluster.
#[must_use]
pub fn no_check() -> SessionCheck {
    Arc::new(|_| Box::pin(std::future::ready(Ok(()))))
}

/// The Cassandra store. It connects in the background, and closes when it is dropped.
pub struct Cassandra {
    shared: Arc<Shared>,
}

#[derive(Debug)]
struct PreparedSession {
    session: Arc<Session>,
    prepared: PreparedStatements,
    listener: Arc<dyn HistoryListener>,
}

struct Shared {
    runtime: Arc<dyn Runtime>,
    options: Options,
    session_check: SessionCheck,
    stats: Arc<Stats>,
    session: ArcSwapOption<PreparedSession>,
    circuit: Mutex<Circuit>,
    /// Whether requests may be sent: there is a link and the circuit is closed.
    is_available: watch::Sender<bool>,
    is_closing: AtomicBool,
    write_queues: Mutex<WriteQueues>,
    read_permits: Semaphore,
    read_queue: Mutex<read::combined::ReadQueue>,
    compare_and_set_lock: tokio::sync::Mutex<()>,
    unavailable_reason: Mutex<Option<String>>,
}

impl Cassandra {
    /// Starts connecting, without waiting. Until there is a session, requests wait briefly and are then
    /// rejected.
    #[must_use]
    pub fn open(runtime: Arc<dyn Runtime>, options: Options, session_check: SessionCheck) -> Arc<Self> {
        let bounds = InFlightLimits {
            per_partition: options.partition_writes_max.max(1),
            total: options.total_writes_max.max(1),
        };
        let shared = Arc::new(Shared {
            runtime,
            options,
            session_check,
            stats: Arc::default(),
            session: ArcSwapOption::empty(),
            circuit: Mutex::default(),
            is_available: watch::Sender::new(false),
            is_closing: AtomicBool::new(false),
            write_queues: Mutex::new(WriteQueues::new(bounds)),
            read_permits: Semaphore::new(limits::CASSANDRA_CONCURRENT_READS),
            read_queue: Mutex::default(),
            compare_and_set_lock: tokio::sync::Mutex::default(),
            unavailable_reason: Mutex::default(),
        });
        shared.runtime.spawn(Box::pin(connect::reconnect::maintain_session(shared.clone())));
        Arc::new(Self { shared })
    }

    /// The store's counters, for the metrics of the node.
    #[must_use]
    pub fn stats(&self) -> Arc<Stats> {
        self.shared.stats.clone()
    }

    /// Why the store is unavailable, or `None` if it is available.
    #[must_use]
    pub fn unavailable_reason(&self) -> Option<String> {
        (!self.shared.is_available()).then(|| {
            self.shared.unavailable_reason.lock().clone().unwrap_or_else(|| "still connecting".into())
        })
    }

    /// Waits until the store is available or closed.
    pub async fn wait_until_available(&self) {
        let mut availability = self.shared.is_available.subscribe();
        // An error means that the store has been dropped.
        let _ = availability.wait_for(|open| *open || self.shared.is_closing.load(Acquire)).await;
    }

    /// The current session, for preflight checks. It may be replaced at any time.
    #[must_use]
    pub fn session(&self) -> Option<Arc<Session>> {
        self.shared.session.load().as_ref().map(|session| session.session.clone())
    }

    /// Rejects further requests, and lets those in flight finish.
    pub fn close(&self) {
        self.shared.is_closing.store(true, Release);
        self.shared.is_available.send_modify(|_| {});
    }
}

impl Drop for Cassandra {
    fn drop(&mut self) {
        self.close();
    }
}

impl std::fmt::Debug for Cassandra {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_struct("Cassandra").field("options", &self.shared.options).finish_non_exhaustive()
    }
}

/// Why a request was not sent.
#[derive(Clone, Debug, PartialEq, Eq)]
enum Unavailable {
    Closing,
    /// No session, or a circuit that stayed open for the whole wait.
    Unreachable,
}

impl Shared {
    fn is_available(&self) -> bool {
        !self.stats.circuit_open.load(Acquire)
            && !self.is_closing.load(Acquire)
            && self.stats.is_connected.load(Acquire)
    }

    fn now_ms(&self) -> u64 {
        self.runtime.monotonic_nanos() / 1_000_000
    }

    async fn wait_for_session(&self) -> Result<Arc<PreparedSession>, Unavailable> {
        if !self.is_available() {
            let mut availability = self.is_available.subscribe();
            let opened = availability.wait_for(|open| *open || self.is_closing.load(Acquire));
            tokio::select! {
                _ = opened => {}
                () = self.runtime.sleep(Duration::from_millis(limits::CASSANDRA_SESSION_WAIT_MS)) => {}
            }
        }
        if self.is_closing.load(Acquire) {
            return Err(Unavailable::Closing);
        }
        let session = self.session.load_full().filter(|_| self.is_available());
        session.ok_or(Unavailable::Unreachable)
    }

    fn read_error(&self, unavailable: &Unavailable) -> ReadError {
        match unavailable {
            Unavailable::Closing => ReadError("the store is closing".into()),
            Unavailable::Unreachable => {
                let reason = self.unavailable_reason.lock().clone();
                ReadError(reason.unwrap_or_else(|| "not connected to Cassandra yet".into()))
            }
        }
    }

    fn record_metrics(&self, kind: RequestKind, began: u64, fault: Option<Fault>) {
        let took = Duration::from_nanos(self.runtime.monotonic_nanos().saturating_sub(began));
        self.stats.record_end(kind, took, fault);
    }

    /// Adds a finished request to the metrics and to the circuit breaker.
    fn record_completion(&self, kind: RequestKind, began: u64, fault: Option<Fault>) {
        self.record_metrics(kind, began, fault);
        let now = self.now_ms();
        let mut circuit = self.circuit.lock();
        let changed = match fault {
            None | Some(Fault::ReplicaFailure | Fault::Other) => circuit.record_response(now),
            Some(_) => circuit.record_failure(now),
        };
        if changed {
            // Publish under the lock, so that concurrent changes cannot be reordered.
            self.publish_circuit(circuit.is_open(), fault);
        }
    }

    /// Publishes and logs a change of the circuit breaker. `is_open` is true if it has opened.
    fn publish_circuit(&self, is_open: bool, fault: Option<Fault>) {
        self.stats.circuit_open.store(is_open, Release);
        if is_open {
            self.stats.circuit_openings.fetch_add(1, Relaxed);
            let why = fault.map_or("unknown", Fault::name);
            *self.unavailable_reason.lock() =
                Some(format!("no recent request has succeeded; last error: {why}"));
            tracing::error!(why, "no local quorum of Cassandra responds; the circuit breaker is open");
        } else {
            *self.unavailable_reason.lock() = None;
            tracing::info!("Cassandra answers again");
        }
        self.is_available.send_replace(!is_open && self.session.load().is_some());
    }

    /// Replaces the session with one that has just reached a quorum, and closes the circuit breaker.
    fn install(&self, session: PreparedSession) {
        self.stats.connects.fetch_add(1, Relaxed);
        let mut circuit = self.circuit.lock();
        self.session.store(Some(Arc::new(session)));
        self.stats.is_connected.store(true, Release);
        circuit.record_response(self.now_ms());
        self.stats.circuit_open.store(false, Release);
        *self.unavailable_reason.lock() = None;
        self.is_available.send_replace(true);
    }

    /// Reserves capacity for a batch until the guard is dropped, or rejects it.
    fn reserve(self: &Arc<Self>, bytes: usize) -> Result<CapacityGuard, WriteRejection> {
        let bytes = i64::try_from(bytes).unwrap_or(i64::MAX);
        let guard = CapacityGuard { shared: self.clone(), bytes };
        let held = self.stats.pending_bytes.fetch_add(bytes, Relaxed).saturating_add(bytes);
        let batches = self.stats.pending_batches.fetch_add(1, Relaxed) + 1;
        if batches > limits::CASSANDRA_PENDING_BATCHES_MAX || held > limits::CASSANDRA_PENDING_BYTES_MAX {
            return Err(WriteRejection::Busy);
        }
        Ok(guard)
    }

    /// Whether three quarters of the write capacity are in use. The rest is reserved for inputs that were
    /// already accepted.
    fn is_nearly_full(&self) -> bool {
        let beyond = |value: i64, bound: i64| value > bound / 4 * 3;
        beyond(self.stats.pending_batches.load(Relaxed), limits::CASSANDRA_PENDING_BATCHES_MAX)
            || beyond(self.stats.pending_bytes.load(Relaxed), limits::CASSANDRA_PENDING_BYTES_MAX)
    }
}

/// Polls a future once, so that its request is sent before the caller awaits it. The next poll replaces the
/// no-op waker. Outside a tokio runtime, which the driver needs, the future is left unpolled.
fn start_eagerly<T: Send + 'static>(work: impl Future<Output = T> + Send + 'static) -> BoxFuture<T> {
    let mut work: BoxFuture<T> = Box::pin(work);
    if tokio::runtime::Handle::try_current().is_ok()
        && let Poll::Ready(done) = work.as_mut().poll(&mut Context::from_waker(Waker::noop()))
    {
        return Box::pin(std::future::ready(done));
    }
    work
}

struct CapacityGuard {
    shared: Arc<Shared>,
    bytes: i64,
}

impl Drop for CapacityGuard {
    fn drop(&mut self) {
        self.shared.stats.pending_batches.fetch_sub(1, Relaxed);
        self.shared.stats.pending_bytes.fetch_sub(self.bytes, Relaxed);
    }
}

impl Rows for Cassandra {
    fn input_rejection(&self) -> Option<WriteRejection> {
        if self.shared.is_closing.load(Relaxed) {
            return Some(WriteRejection::Closing);
        }
        (!self.shared.is_available() || self.shared.is_nearly_full()).then_some(WriteRejection::Busy)
    }

    fn write(&self, batch: Batch) -> BoxFuture<Result<(), WriteError>> {
        let shared = self.shared.clone();
        let guard = match shared.reserve(write::group::batch_bytes(&batch.mutations)) {
            Ok(guard) => guard,
            Err(reason) => {
                shared.stats.rejected_batches.fetch_add(1, Relaxed);
                return Box::pin(std::future::ready(Err(WriteError::Rejected(reason))));
            }
        };
        if self.shared.is_available() {
            return start_eagerly(async move {
                let _guard = guard;
                write::write_batch(&shared, batch.mutations).await
            });
        }
        Box::pin(async move {
            let _guard = guard;
            match shared.wait_for_session().await {
                Ok(_) => write::write_batch(&shared, batch.mutations).await,
                Err(Unavailable::Closing) => Err(WriteError::Rejected(WriteRejection::Closing)),
                Err(Unavailable::Unreachable) => {
                    shared.stats.rejected_batches.fetch_add(1, Relaxed);
                    Err(WriteError::Rejected(WriteRejection::Busy))
                }
            }
        })
    }

    fn read(&self, slice: Slice) -> BoxFuture<Result<Page, ReadError>> {
        let shared = self.shared.clone();
        Box::pin(async move {
            let session =
                shared.wait_for_session().await.map_err(|unavailable| shared.read_error(&unavailable))?;
            read::read_slice(&shared, &session, slice).await
        })
    }

    fn read_all_replicas(&self, slice: Slice) -> BoxFuture<Result<Page, ReadError>> {
        let shared = self.shared.clone();
        Box::pin(async move {
            let session =
                shared.wait_for_session().await.map_err(|unavailable| shared.read_error(&unavailable))?;
            read::read_all_replicas(&shared, &session, slice).await
        })
    }

    fn read_committed(&self, slice: Slice) -> BoxFuture<Result<Page, ReadError>> {
        let shared = self.shared.clone();
        Box::pin(async move {
            let session =
                shared.wait_for_session().await.map_err(|unavailable| shared.read_error(&unavailable))?;
            read::read_committed(&shared, &session, slice).await
        })
    }

    fn check_fence(&self, key: FenceKey) -> BoxFuture<Result<FenceState, ReadError>> {
        let shared = self.shared.clone();
        start_eagerly(async move {
            let session =
                shared.wait_for_session().await.map_err(|unavailable| shared.read_error(&unavailable))?;
            read::check_fence(&shared, &session, key, RequestKind::FenceCheck).await
        })
    }

    fn fence(&self, key: FenceKey) -> BoxFuture<Result<(), WriteError>> {
        self.write(Batch { mutations: fences::mutations(key) })
    }

    fn compare_and_set(
        &self,
        table: Table,
        key: (Bytes, Bytes),
        expected: Option<Bytes>,
        value: Bytes,
    ) -> BoxFuture<Result<SwapOutcome, WriteError>> {
        let shared = self.shared.clone();
        Box::pin(async move {
            match shared.wait_for_session().await {
                Ok(session) => {
                    claim::claim(&shared, &session, claim::CompareAndSet { table, key, expected, value })
                        .await
                }
                Err(Unavailable::Closing) => Err(WriteError::Rejected(WriteRejection::Closing)),
                Err(Unavailable::Unreachable) => Err(WriteError::Rejected(WriteRejection::Busy)),
            }
        })
    }
}
