//! The embedded store of a single node: `Rows` on a redb file with a write-ahead log. It has its own threads,
//! and needs no async runtime.
//!
//! A write passes from the [`queue`] into a [`group`], and [`apply`] resolves its changes. The [`writer`]
//! syncs them to the log ([`file::wal`]), adds them to the overlay in [`memory`], and acknowledges the write.
//! The [`flusher`] later moves them to the database ([`file::database`]), whose layout [`key`] defines. A
//! [`reader`] merges the overlay and the database. [`rewrite`] removes deleted rows from both files.

use std::collections::BTreeSet;
use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::sync::atomic::{AtomicU8, Ordering};
use std::thread::JoinHandle;
use std::time::Duration;

use bytes::Bytes;
use holdfast_base::limits;
use parking_lot::{Condvar, Mutex, RwLock};
use redb::{Database, StorageBackend};
use tokio::sync::oneshot;

use self::file::directory::LockedDirectory;
use self::file::wal::Wal;
use self::file::{FailStopBackend, database};
use self::flusher::LapHandover;
use self::group::{Job, batch_weight};
use self::memory::{Changes, Layers};
use self::queue::{Queue, Weight};
use self::reader::QueuedRead;
use self::rewrite::DraftSlot;
use super::{
    Batch, BoxFuture, FenceKey, FenceState, Mutation, Page, ReadError, Rows, Slice, SwapOutcome, Table,
    WriteError, WriteRejection, fences,
};

mod apply;
#[cfg(any(test, feature = "test-util"))]
pub mod disk;
mod file;
mod flusher;
mod group;
mod key;
mod memory;
mod pace;
mod queue;
mod reader;
mod rewrite;
mod stats;
mod writer;

#[cfg(test)]
mod tests;

pub use self::file::compact::{CompactError, Compacted, compact};
pub use self::file::untouched::{ReadOnlyStore, ScannedRow};
pub use self::file::{EXIT_STORE_FAILED, FatalHandler, StoreFiles, default_fatal_handler};
pub use self::rewrite::RewriteError;
pub use self::stats::{COMMIT_BUCKETS_MICROS, Stats};

/// How to open a store.
#[derive(Clone)]
pub struct Options {
    /// The directory; created if it is missing. Only one process may use it at a time.
    pub dir: PathBuf,
    /// Free bytes below which new input is rejected.
    pub reserve_bytes: u64,
    pub cache_bytes: usize,
    pub reader_threads: usize,
    pub on_fatal: FatalHandler,
    /// Starts no threads, so that a test can run the writer, flusher and readers step by step.
    #[cfg(test)]
    pub(crate) manual_stepping: bool,
}

impl Options {
    /// The default options for a store in `dir`.
    #[must_use]
    pub fn new(dir: impl Into<PathBuf>) -> Self {
        Self {
            dir: dir.into(),
            reserve_bytes: limits::STORE_RESERVE_BYTES,
            cache_bytes: limits::STORE_CACHE_BYTES,
            reader_threads: limits::STORE_READ_THREADS,
            on_fatal: default_fatal_handler(),
            #[cfg(test)]
            manual_stepping: false,
        }
    }
}

impl std::fmt::Debug for Options {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_struct("Options")
            .field("dir", &self.dir)
            .field("reserve_bytes", &self.reserve_bytes)
            .field("cache_bytes", &self.cache_bytes)
            .finish_non_exhaustive()
    }
}

/// Why a store could not be opened. Its data was not overwritten.
#[derive(Debug, thiserror::Error)]
pub enum OpenError {
    #[error("{dir} is in use by process {pid}: stop that process or use a different directory")]
    Locked {
        dir: String,
        /// The process id from the lock file; may be empty.
        pid: String,
    },
    #[error(
        "{name} is damaged ({detail}): keep the file for analysis, move it away and restore a backup into its place; nothing was overwritten"
    )]
    Damaged {
        /// The file.
        name: String,
        detail: String,
    },
    #[error(
        "{name} has store format {found}, but this release supports {known}: start the release that wrote it"
    )]
    UnsupportedFormat {
        /// The file.
        name: String,
        /// Its format; 0 when it has none.
        found: u32,
        /// The format of this release.
        known: u32,
    },
    #[error("cannot open {name}: {source}; check its permissions, the mount and free space")]
    Io {
        /// The file or directory.
        name: String,
        source: std::io::Error,
    },
}

impl OpenError {
    fn io(path: &Path, source: std::io::Error) -> Self {
        Self::Io { name: path.display().to_string(), source }
    }

    fn damaged(name: &str, detail: &str) -> Self {
        Self::Damaged { name: name.to_owned(), detail: detail.to_owned() }
    }
}

/// An open embedded store. Dropping it closes it.
#[derive(Debug)]
pub struct Embedded {
    shared: Arc<Shared>,
    threads: Mutex<Vec<JoinHandle<()>>>,
}

#[derive(Debug)]
struct Shared {
    options: Options,
    files: Box<dyn StoreFiles>,
    /// `None` while the file is being opened again.
    database: RwLock<Option<Database>>,
    /// The unflushed changes. Lock `database` first if both are needed.
    layers: RwLock<Layers>,
    handover: LapHandover,
    /// Held for a whole rewrite.
    rewrite_lock: Mutex<()>,
    /// Its lock is the right to write to the database or to replace it. Take it before `database`.
    draft: Mutex<DraftSlot>,
    /// The laps that must still end early and be overwritten in the log. It changes under the lock of `draft`.
    laps_to_wipe: AtomicU8,
    /// A copy of all stored fences, for [`Rows::check_fence`].
    fences: RwLock<BTreeSet<FenceKey>>,
    writes: Queue<Job>,
    reads: Queue<QueuedRead>,
    stats: Arc<Stats>,
    closing: (Mutex<bool>, Condvar),
}

/// Opens or creates the store in a directory.
///
/// # Errors
/// The store is locked or damaged, or a file operation failed.
pub fn open(options: Options) -> Result<Arc<Embedded>, OpenError> {
    let files = LockedDirectory::acquire(&options.dir)?;
    open_at(Box::new(files), options)
}

/// Opens the store on the given files, ignoring `options.dir`.
///
/// # Errors
/// The files cannot be opened, or are damaged.
pub fn open_at(files: Box<dyn StoreFiles>, options: Options) -> Result<Arc<Embedded>, OpenError> {
    let (shared, wal) = Shared::open(files, options)?;
    Embedded::start(shared, wal)
}

impl Shared {
    /// Opens and recovers the files, without starting any threads.
    fn open(files: Box<dyn StoreFiles>, options: Options) -> Result<(Arc<Self>, Wal), OpenError> {
        let shared = Self {
            files,
            database: RwLock::new(None),
            fences: RwLock::default(),
            writes: Queue::new(Weight { ops: limits::STORE_QUEUE_OPS, bytes: limits::STORE_QUEUE_BYTES }),
            reads: Queue::new(Weight { ops: limits::STORE_QUEUED_READS_MAX, bytes: usize::MAX }),
            stats: Arc::default(),
            layers: RwLock::default(),
            handover: LapHandover::default(),
            rewrite_lock: Mutex::default(),
            draft: Mutex::default(),
            laps_to_wipe: AtomicU8::new(0),
            closing: (Mutex::new(false), Condvar::new()),
            options,
        };
        let database = shared.open_database()?;
        let wal = shared.open_log(&database)?;
        let fences = reader::all_fences(&database);
        let fences = fences.map_err(|e| database::explain_any(&shared.files.name(), &e))?;
        shared.fences.write().extend(fences);
        *shared.database.write() = Some(database);
        Ok((Arc::new(shared), wal))
    }

    fn open_database(&self) -> Result<Database, OpenError> {
        let backend = self.fail_stop(self.files.database()?);
        database::open(backend, &self.files.name(), self.options.cache_bytes)
    }

    /// Replays the log into the database, and starts a new *lap* (one pass over half of the log).
    fn open_log(&self, database: &Database) -> Result<Wal, OpenError> {
        let log = self.fail_stop(self.files.log()?);
        let catch_up = || {
            let applied = database::applied_lap(database)?;
            let mut wal = Wal::open(Arc::new(log), applied)?;
            let mut changes = Changes::new();
            // The lap that was being flushed, and the one that was being written.
            for _ in 0..2 {
                wal.begin_lap();
                wal.replay(&mut changes)?;
            }
            flusher::commit_lap(database, &changes, wal.lap())?;
            wal.begin_lap();
            Ok(wal)
        };
        catch_up().map_err(|e| database::explain_any(&self.files.name(), &e))
    }

    fn fail_stop(&self, inner: Box<dyn StorageBackend>) -> FailStopBackend {
        FailStopBackend { inner, on_fatal: self.options.on_fatal.clone() }
    }

    /// Asks the flusher to reopen the database, which redb requires after a failed read.
    fn request_reopen(&self) {
        self.handover.request_reopen();
    }

    /// Whether an error is worth retrying. Any other error terminates the process.
    fn is_transient(&self, error: &redb::Error) -> bool {
        let is_transient =
            matches!(error, redb::Error::Io(_) | redb::Error::PreviousIo | redb::Error::DatabaseClosed);
        if !is_transient {
            let name = self.files.name();
            (self.options.on_fatal)(&format!(
                "{name} is damaged: {error}. Restore a backup; the file was left unchanged."
            ));
        }
        is_transient
    }

    /// Rejects new input until the returned guard is dropped. Accepted writes are retried meanwhile.
    fn begin_outage(&self, error: &dyn std::fmt::Display) -> OutageGuard<'_> {
        tracing::error!(error = %error, "store.access failed; retrying until it succeeds");
        self.stats.outages.fetch_add(1, Ordering::Relaxed);
        OutageGuard(&self.stats)
    }

    /// Waits up to `timeout`, and returns whether the store is closing.
    fn wait_for_close(&self, timeout: Duration) -> bool {
        let mut closing = self.closing.0.lock();
        if !*closing {
            self.closing.1.wait_for(&mut closing, timeout);
        }
        *closing
    }

    fn enqueue(&self, job: Job, weight: Weight) -> Result<(), WriteRejection> {
        self.writes.push(job, weight).inspect_err(|rejection| {
            if *rejection == WriteRejection::Busy {
                self.stats.rejected_busy.fetch_add(1, Ordering::Relaxed);
            }
        })
    }
}

/// A guard that is held while a file's reads or writes are failing.
struct OutageGuard<'a>(&'a Stats);

impl Drop for OutageGuard<'_> {
    fn drop(&mut self) {
        self.0.outages.fetch_sub(1, Ordering::Relaxed);
    }
}

impl Embedded {
    fn start(shared: Arc<Shared>, wal: Wal) -> Result<Arc<Self>, OpenError> {
        let store = Arc::new(Self { shared: shared.clone(), threads: Mutex::default() });
        let writer = writer::Writer::new(shared.clone(), wal);
        store.spawn("store-write", move |_| writer.run())?;
        for _ in 0..shared.options.reader_threads.max(1) {
            store.spawn("store-read", reader::run)?;
        }
        store.spawn("store-flush", flusher::run)?;
        Ok(store)
    }

    fn spawn(&self, name: &str, run: impl FnOnce(&Shared) + Send + 'static) -> Result<(), OpenError> {
        let shared = self.shared.clone();
        let body = move || guard_against_panic(&shared, || run(&shared));
        let thread = std::thread::Builder::new().name(name.into()).spawn(body);
        self.threads.lock().push(thread.map_err(|e| OpenError::io(Path::new(name), e))?);
        Ok(())
    }

    /// The store's counters, for the metrics of the node.
    #[must_use]
    pub fn stats(&self) -> Arc<Stats> {
        self.shared.stats.clone()
    }

    /// Rejects further requests, finishes the queued ones and closes the files. Blocks until that is done.
    pub fn close(&self) {
        self.shared.writes.close();
        self.shared.reads.close();
        *self.shared.closing.0.lock() = true;
        self.shared.closing.1.notify_all();
        for thread in std::mem::take(&mut *self.threads.lock()) {
            // The writer needs the flusher, so the flusher is stopped last. The result of `join` is ignored,
            // because a panic in a store thread terminates the process.
            if thread.thread().name() == Some("store-flush") {
                self.shared.handover.close();
            }
            let _ = thread.join();
        }
        let _no_rewrite = self.shared.rewrite_lock.lock();
        drop(self.shared.database.write().take());
    }
}

impl Drop for Embedded {
    fn drop(&mut self) {
        self.close();
    }
}

#[expect(
    clippy::disallowed_methods,
    reason = "the store's threads never run in a simulation, so they may read the real clock"
)]
fn now() -> std::time::Instant {
    std::time::Instant::now()
}

/// Makes a panic in a store thread fatal, because all callers would otherwise hang.
fn guard_against_panic(shared: &Shared, run: impl FnOnce()) {
    if std::panic::catch_unwind(std::panic::AssertUnwindSafe(run)).is_err() {
        (shared.options.on_fatal)("an assertion failed in a store thread");
        shared.writes.close();
        shared.reads.close();
        shared.handover.close();
        drop(shared.writes.remove_matching(|_| true));
        drop(shared.reads.remove_matching(|_| true));
    }
}

impl Rows for Embedded {
    fn input_rejection(&self) -> Option<WriteRejection> {
        let is_full = self.shared.stats.rejects_input();
        self.shared.stats.rejected_full.fetch_add(u64::from(is_full), Ordering::Relaxed);
        is_full.then_some(WriteRejection::Full)
    }

    fn write(&self, batch: Batch) -> BoxFuture<Result<(), WriteError>> {
        let fits = |change: &Mutation| match change {
            Mutation::Put { partition, .. }
            | Mutation::Delete { partition, .. }
            | Mutation::DeletePartition { partition, .. } => key::partition_fits(partition),
        };
        assert!(batch.mutations.iter().all(fits), "a partition key must be shorter than 64 KiB");
        let (reply, response) = oneshot::channel();
        let weight = batch_weight(&batch.mutations);
        assert!(weight.bytes <= limits::STORE_QUEUE_BYTES, "a batch must fit in the write queue");
        let queued = self.shared.enqueue(Job::Write { batch, reply }, weight);
        Box::pin(async move {
            queued.map_err(WriteError::Rejected)?;
            response.await.unwrap_or_else(|_| Err(shutdown_error()))
        })
    }

    fn read(&self, slice: Slice) -> BoxFuture<Result<Page, ReadError>> {
        assert!(key::partition_fits(&slice.partition), "a partition key must be shorter than 64 KiB");
        let (reply, response) = oneshot::channel();
        self.shared.stats.reads.fetch_add(1, Ordering::Relaxed);
        let queued = self.shared.reads.push(QueuedRead { slice, reply }, Weight { ops: 1, bytes: 0 });
        Box::pin(async move {
            queued.map_err(|rejection| ReadError(rejection.to_string()))?;
            response.await.unwrap_or_else(|_| Err(ReadError("the store has shut down".into())))
        })
    }

    /// Served from memory, because no other process can write a fence to this store.
    fn check_fence(&self, key: FenceKey) -> BoxFuture<Result<FenceState, ReadError>> {
        let fences = self.shared.fences.read();
        let fenced = fences.contains(&key) || fences.contains(&FenceKey { number: 0, ..key });
        Box::pin(std::future::ready(Ok(if fenced { FenceState::Fenced } else { FenceState::Clean })))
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
        let supports_cas =
            matches!(table, Table::Cluster | Table::Config | Table::ChannelAddresses | Table::Privacy);
        assert!(supports_cas, "this table does not support compare-and-set");
        assert!(key::partition_fits(&key.0), "a partition key must be shorter than 64 KiB");
        let (reply, response) = oneshot::channel();
        let weight = Weight { ops: 1, bytes: value.len() };
        let job =
            Job::CompareAndSet { row_key: (table, key.0, key.1), expected_and_new: (expected, value), reply };
        let queued = self.shared.enqueue(job, weight);
        Box::pin(async move {
            queued.map_err(WriteError::Rejected)?;
            response.await.unwrap_or_else(|_| Err(shutdown_error()))
        })
    }
}

fn shutdown_error() -> WriteError {
    WriteError::Unknown("the store has shut down".into())
}
