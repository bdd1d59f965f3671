//! Writes entries. A caller waits briefly for its entry, but never fails because of the log: an outage of the
//! bucket must not block a revocation or an opt-out.

use std::sync::atomic::AtomicBool;
use std::sync::atomic::Ordering::Relaxed;
use std::sync::{Arc, OnceLock, Weak};
use std::time::Duration;

use holdfast_base::types::Time;
use holdfast_runtime::{Backoff, Runtime, oneshot, watch};
use holdfast_shard_api::StaffRouter;
use holdfast_store::rows::{Batch, Mutation, Rows};
use holdfast_store::status::StatusCell;
use parking_lot::Mutex;

use crate::entry::{Decision, EntryName, ErasureTrace, last_served_row};
use crate::replica::share_entry;
use crate::{LogError, LogLocation, StoreLog, last_served_at};

const CALLER_TIMEOUT: Duration = Duration::from_secs(1);
pub(super) const BACKOFF_RANGE: (Duration, Duration) = (Duration::from_millis(250), Duration::from_secs(30));
/// The most bytes of unwritten entries, and the least that one of them counts for.
const PENDING_BYTES_MAX: usize = 128 << 20;
const ENTRY_BYTES_MIN: usize = 4 << 10;
/// From this storage level on, every release that can open the store has a log by default.
const LOG_BY_DEFAULT_LEVEL: u32 = 7;
/// Below this level, release 0.6.0 may restore the store, and would reject [`Decision::Erased`].
const ERASED_LEVEL: u32 = 7;
const TRACES_PER_ENTRY: usize = 1_024;

/// A node's handle to the log.
#[derive(Clone)]
pub struct DecisionLog(pub(super) Arc<Shared>);

pub(super) struct Shared {
    pub rows: Arc<dyn Rows>,
    pub runtime: Arc<dyn Runtime>,
    location: LogLocation,
    is_default_location: bool,
    open_log: OnceLock<OpenLog>,
    /// Set once the shards have started.
    router: OnceLock<Weak<dyn StaffRouter>>,
    pending_bytes: watch::Sender<usize>,
    /// While it is set, callers do not wait.
    is_slow: AtomicBool,
    has_marker: AtomicBool,
    is_suspended: AtomicBool,
    is_replicated: AtomicBool,
    /// Closes when the last ordered entry is written, so that a crash leaves none without those before it.
    last_ordered: Mutex<Option<oneshot::Receiver<()>>>,
}

/// The log of one store.
struct OpenLog {
    status: StatusCell,
    log: StoreLog,
}

impl DecisionLog {
    /// It writes nothing before [`Self::open`]. `is_default_location` means that no setting names the
    /// location.
    #[must_use]
    pub fn new(
        location: LogLocation,
        is_default_location: bool,
        rows: Arc<dyn Rows>,
        runtime: Arc<dyn Runtime>,
    ) -> Self {
        let pending_bytes = watch::Sender::new(0);
        let is_slow = AtomicBool::new(false);
        Self(Arc::new(Shared {
            rows,
            runtime,
            location,
            is_default_location,
            open_log: OnceLock::new(),
            router: OnceLock::new(),
            pending_bytes,
            is_slow,
            has_marker: AtomicBool::new(false),
            is_suspended: AtomicBool::new(false),
            is_replicated: AtomicBool::new(false),
            last_ordered: Mutex::default(),
        }))
    }

    /// Starts logging, and returns the log of the store with this secret.
    pub fn open(&self, secret: &[u8; 32], status: StatusCell) -> StoreLog {
        self.0.open_log.get_or_init(|| OpenLog { status, log: self.0.location.store_log(secret) }).log.clone()
    }

    /// Opens the log of the router's store. Logging ends with the router.
    pub fn open_for_router(&self, router: &Arc<dyn StaffRouter>) -> StoreLog {
        self.0.router.get_or_init(|| Arc::downgrade(router));
        self.open(&router.secret(), router.journals().status())
    }

    /// Whether it is open, and its node has not stopped.
    #[must_use]
    pub fn is_active(&self) -> bool {
        self.0.open_log.get().is_some() && self.0.router.get().is_none_or(|router| router.strong_count() > 0)
    }

    /// While it is suspended, entries wait as they do during an outage.
    pub fn set_suspended(&self, is_suspended: bool) {
        self.0.is_suspended.store(is_suspended, Relaxed);
    }

    /// Shares later entries with the other nodes.
    pub fn start_replicating(&self) {
        self.0.is_replicated.store(true, Relaxed);
    }

    /// Whether entries are shared now.
    #[must_use]
    pub fn is_replicating(&self) -> bool {
        self.0.is_replicating()
    }

    /// Advances [`last_served_at`].
    pub async fn update_last_served(&self) -> Result<(), LogError> {
        if last_served_at(&*self.0.rows).await?.is_some() {
            self.0.rows.write(Batch { mutations: vec![last_served_row(self.0.runtime.now())] }).await?;
        }
        Ok(())
    }

    /// Logs a decision that the store already has.
    pub async fn record(&self, decision: &Decision) {
        self.record_at(self.0.runtime.now(), decision).await;
    }

    /// Logs an erasure's puts to `channel_addresses`, which a restore writes back.
    pub async fn record_erasure(&self, rows: Vec<Mutation>) {
        let traces: Vec<ErasureTrace> = rows.into_iter().filter_map(ErasureTrace::from_put).collect();
        for chunk in traces.chunks(TRACES_PER_ENTRY) {
            let decision = if self.0.has_level(ERASED_LEVEL) {
                Decision::Erased { traces: chunk.to_vec() }
            } else {
                Decision::Started { node: "erasure".to_owned(), traces: chunk.to_vec() }
            };
            self.record(&decision).await;
        }
    }

    /// Like [`Self::record`], without waiting.
    pub fn record_in_background(&self, decision: &Decision) {
        drop(self.enqueue(self.0.runtime.now(), decision));
    }

    pub(super) async fn record_at(&self, at: Time, decision: &Decision) {
        let Some(written) = self.enqueue(at, decision).filter(|_| !self.0.is_slow.load(Relaxed)) else {
            return;
        };
        tokio::select! {
            _ = written => {}
            () = self.0.runtime.sleep(CALLER_TIMEOUT) => self.0.is_slow.store(true, Relaxed),
        }
    }

    /// Gives unwritten entries a last chance before the node stops.
    pub async fn flush(&self) {
        self.flush_within(CALLER_TIMEOUT).await;
    }

    /// Waits this long for the unwritten entries, and reports them as lost afterward.
    pub async fn flush_within(&self, timeout: Duration) {
        let mut pending = self.0.pending_bytes.subscribe();
        let written = async move { pending.wait_for(|bytes| *bytes == 0).await.is_ok() };
        tokio::select! {
            _ = written => {}
            () = self.0.runtime.sleep(timeout) => report_loss("the node is stopping"),
        }
    }

    fn enqueue(&self, at: Time, decision: &Decision) -> Option<oneshot::Receiver<()>> {
        let store = self.0.open_log.get().filter(|_| self.is_active())?;
        if *self.0.pending_bytes.borrow() >= PENDING_BYTES_MAX {
            report_loss("too many entries are waiting");
            return None;
        }
        let restored_at = store.status.get().restored_at.unwrap_or_default();
        let name = EntryName { at, restored_at, random: self.0.runtime.random() };
        let shared = self.0.clone();
        let log = store.log.clone();
        let content = decision.to_bytes();
        let weight = content.len().max(ENTRY_BYTES_MIN);
        let (done, written) = oneshot::channel();
        shared.pending_bytes.send_modify(|bytes| *bytes += weight);
        holdfast_metrics::restore().decisions_pending.inc();
        let (turn, turn_ended) = oneshot::channel::<()>();
        let is_ordered = matches!(decision, Decision::RowChanged { change } if change.is_ordered());
        let previous = if is_ordered { self.0.last_ordered.lock().replace(turn_ended) } else { None };
        self.0.runtime.spawn(Box::pin(async move {
            if let Some(previous) = previous {
                let _closed = previous.await;
            }
            shared.write(&log, name, &content).await;
            drop(turn);
            shared.pending_bytes.send_modify(|bytes| *bytes -= weight);
            holdfast_metrics::restore().decisions_pending.dec();
            // The caller may have stopped waiting.
            let _ = done.send(());
        }));
        Some(written)
    }
}

impl Shared {
    fn has_level(&self, level: u32) -> bool {
        let router = self.router.get().and_then(Weak::upgrade);
        router.is_some_and(|router| router.center().level >= level)
    }

    fn is_replicating(&self) -> bool {
        self.is_replicated.load(Relaxed) && !self.is_suspended.load(Relaxed)
    }

    async fn write(&self, log: &StoreLog, name: EntryName, content: &[u8]) {
        let mut backoff = Backoff::new(BACKOFF_RANGE.0, BACKOFF_RANGE.1);
        let mut has_receipt = false;
        while let Err(error) = self.try_write_entry(log, name, content, &mut has_receipt).await {
            let delay = backoff.next_delay();
            if delay == BACKOFF_RANGE.0 {
                tracing::warn!(%error, "a decision is not logged yet; retrying");
            }
            self.runtime.sleep(delay).await;
        }
        self.is_slow.store(false, Relaxed);
    }

    /// The receipt goes first, so that only a restore leaves an entry without one.
    async fn try_write_entry(
        &self,
        log: &StoreLog,
        name: EntryName,
        content: &[u8],
        has_receipt: &mut bool,
    ) -> Result<(), LogError> {
        if self.is_suspended.load(Relaxed) {
            return Err(LogError::Unavailable("it could not be listed since the node started".into()));
        }
        if !*has_receipt {
            self.rows.write(Batch { mutations: vec![name.receipt(1)] }).await?;
            *has_receipt = true;
        }
        let object = log.encrypt(name, content);
        if self.is_replicating() {
            share_entry(&*self.rows, name, object.clone()).await?;
        }
        log.put_object(name, object).await?;
        // With the marker, release 0.6.0 starts only if its settings name the log.
        if !self.has_marker.load(Relaxed)
            && (!self.is_default_location || self.has_level(LOG_BY_DEFAULT_LEVEL))
        {
            self.rows.write(Batch { mutations: vec![last_served_row(self.runtime.now())] }).await?;
            self.has_marker.store(true, Relaxed);
        }
        Ok(())
    }
}

/// Counts a decision that will not be logged.
pub fn report_loss(why: &str) {
    holdfast_metrics::restore().decisions_dropped.inc();
    tracing::error!(why, "the decision log may be incomplete; take a new backup");
}
