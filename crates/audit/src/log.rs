//! A node's writer. A change waits for its entry; everything else is queued and never delays a request.

use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};
use std::time::Duration;

use bytes::Bytes;
use holdfast_base::types::Time;
use holdfast_runtime::Runtime;
use holdfast_store::rows::{Batch, Rows, WriteError};
use parking_lot::Mutex;

use crate::layout::Position;
use crate::queue::{QUEUE_ENTRIES_MAX, Queue};
use crate::{Class, Entry, Event, Outcome, StoreError, layout};

const FLUSH_INTERVAL: Duration = Duration::from_secs(1);
const WRITE_TIMEOUT: Duration = Duration::from_secs(5);
pub(crate) const BATCH_ENTRIES_MAX: usize = 100;

/// Records entries. It is cheap to clone.
#[derive(Clone)]
pub struct AuditLog(Arc<Inner>);

struct Inner {
    rows: Arc<dyn Rows>,
    runtime: Arc<dyn Runtime>,
    node: String,
    /// Starts at a random number, so that nodes do not collide.
    next_id: AtomicU64,
    queue: Mutex<Queue>,
    /// Held during a flush.
    run_marker: tokio::sync::Mutex<Option<RunMarker>>,
}

/// The row that says that a node is running. If the next start finds it, the queue was lost.
struct RunMarker {
    partition: Bytes,
    /// What to store if an earlier run did not end. Its position is that of the row.
    gap: Entry,
    is_stored: bool,
}

impl RunMarker {
    const fn position(&self) -> Position {
        layout::position(self.gap.at, self.gap.id)
    }
}

impl AuditLog {
    /// Starts the task that stores the queue; it ends with the last clone.
    #[must_use]
    pub fn start(rows: Arc<dyn Rows>, runtime: Arc<dyn Runtime>, node: &str) -> Self {
        let inner = Arc::new(Inner {
            rows,
            runtime: Arc::clone(&runtime),
            node: node.to_owned(),
            next_id: AtomicU64::new(runtime.random() as u64 >> 1),
            queue: Mutex::default(),
            run_marker: tokio::sync::Mutex::default(),
        });
        let weak = Arc::downgrade(&inner);
        Arc::clone(&runtime).spawn(Box::pin(async move {
            let mut was_stored = true;
            loop {
                runtime.sleep(FLUSH_INTERVAL).await;
                let Some(log) = weak.upgrade().map(Self) else { return };
                let result = log.flush().await;
                if let (Err(error), true) = (&result, was_stored) {
                    tracing::warn!(%error, "cannot store audit entries; retrying every second");
                }
                was_stored = result.is_ok();
            }
        }));
        Self(inner)
    }

    /// Marks the node as running until [`Self::close`], and records a `gap` if it still is. `identity` must be
    /// the same after a restart. If the store fails, the next flush tries again.
    pub async fn mark_running(&self, identity: &str) {
        let event = Event::new("system", "gap").detail("the node did not stop cleanly");
        let gap = Entry { count: 0, ..self.new_entry(Class::Access, &event, Outcome::Done) };
        let partition = layout::running_partition(identity);
        *self.0.run_marker.lock().await = Some(RunMarker { partition, gap, is_stored: false });
        if let Err(error) = self.flush().await {
            tracing::warn!(%error, "cannot store audit entries; retrying every second");
        }
    }

    /// The name of this node.
    #[must_use]
    pub fn node(&self) -> &str {
        &self.0.node
    }

    /// Queues an entry.
    pub fn record(&self, class: Class, event: &Event, outcome: Outcome) {
        let entry = self.new_entry(class, event, outcome);
        self.0.queue.lock().push(entry);
    }

    /// Records a read that clients repeat by themselves, such as a poll: once an hour for each actor and object.
    pub fn record_hourly(&self, event: &Event, outcome: Outcome) {
        let entry = self.new_entry(Class::Access, event, outcome);
        self.0.queue.lock().push_once_per_hour(entry);
    }

    /// Records a rejection that anyone can cause at will, such as a failed sign-in. Each actor and action gets
    /// at most two entries a minute: the first occurrence, and the sum of the others.
    pub fn record_aggregated(&self, event: &Event) {
        let entry = self.new_entry(Class::Access, event, Outcome::Rejected);
        self.0.queue.lock().tally(entry);
    }

    /// Stores the `requested` entry of a change.
    ///
    /// # Errors
    /// The entry may not be stored, so the caller must not make the change.
    pub async fn begin_change(&self, event: Event) -> Result<PendingChange, StoreError> {
        let entry = self.new_entry(Class::Change, &event, Outcome::Requested);
        self.within_timeout(self.write(&[entry])).await?;
        Ok(PendingChange { log: self.clone(), event: Some(event) })
    }

    /// Stores the only entry of finished background work.
    ///
    /// # Errors
    /// The entry may not be stored, so the caller repeats the call.
    pub async fn store_done(&self, event: &Event) -> Result<(), StoreError> {
        self.within_timeout(self.write(&[self.new_entry(Class::Change, event, Outcome::Done)])).await
    }

    /// Stores the queue now.
    ///
    /// # Errors
    /// The remaining entries stay queued.
    pub async fn flush(&self) -> Result<(), StoreError> {
        self.0.queue.lock().close_tallies(self.0.runtime.now());
        self.within_timeout(self.write_queue()).await
    }

    /// Stores the queue and the sums of the current minute, before the node stops.
    pub async fn close(&self) {
        self.0.queue.lock().close_tallies(Time(u64::MAX));
        if let Err(error) = self.within_timeout(self.end_run()).await {
            tracing::warn!(%error, "the node stops with audit entries that are not stored");
        }
    }

    async fn end_run(&self) -> Result<(), StoreError> {
        self.write_queue().await?;
        let Some(run) = self.0.run_marker.lock().await.take().filter(|run| run.is_stored) else {
            return Ok(());
        };
        let mutations = vec![layout::delete(run.partition.clone(), run.position())];
        Ok(self.0.rows.write(Batch { mutations }).await?)
    }

    /// A retry writes the same rows. Earlier runs are deleted last, so that an interruption loses no `gap`.
    async fn begin_run(&self, run: &RunMarker) -> Result<(), StoreError> {
        let rows = &*self.0.rows;
        let (found, _) =
            layout::read_newest(rows, run.partition.clone(), 0..Position::MAX, BATCH_ENTRIES_MAX).await?;
        let mut earlier = found.iter().map(layout::position_of).collect::<Result<Vec<_>, _>>()?;
        earlier.retain(|at| *at != run.position());
        let mutations = vec![layout::put(run.partition.clone(), run.position(), Bytes::new())];
        rows.write(Batch { mutations }).await?;
        if !earlier.is_empty() {
            self.write(std::slice::from_ref(&run.gap)).await?;
            let mutations = earlier.into_iter().map(|at| layout::delete(run.partition.clone(), at)).collect();
            rows.write(Batch { mutations }).await?;
        }
        Ok(())
    }

    async fn write_queue(&self) -> Result<(), StoreError> {
        let mut run = self.0.run_marker.lock().await;
        let can_write = self.0.rows.input_rejection().is_none();
        if let Some(run) = run.as_mut().filter(|run| !run.is_stored && can_write) {
            self.begin_run(run).await?;
            run.is_stored = true;
        }
        // Bounded, because requests keep adding entries. The extra round stores a `gap` entry.
        for _ in 0..=QUEUE_ENTRIES_MAX / BATCH_ENTRIES_MAX {
            let entries = {
                let mut queue = self.0.queue.lock();
                queue.report_gap(|| {
                    self.new_entry(Class::Access, &Event::new("system", "gap"), Outcome::Done)
                });
                queue.oldest(BATCH_ENTRIES_MAX)
            };
            if entries.is_empty() {
                break;
            }
            // The reserve of a full store is for conversations and erasures.
            if let Some(reason) = self.0.rows.input_rejection() {
                return Err(WriteError::Rejected(reason).into());
            }
            self.write(&entries).await?;
            self.0.queue.lock().remove_stored(entries.len());
        }
        Ok(())
    }

    fn new_entry(&self, class: Class, event: &Event, outcome: Outcome) -> Entry {
        let id = self.0.next_id.fetch_add(1, Ordering::Relaxed);
        Entry::new(class, self.0.runtime.now(), id, &self.0.node, event, outcome)
    }

    async fn write(&self, entries: &[Entry]) -> Result<(), StoreError> {
        Ok(self.0.rows.write(layout::batch(entries)).await?)
    }

    async fn within_timeout(
        &self,
        work: impl Future<Output = Result<(), StoreError>>,
    ) -> Result<(), StoreError> {
        tokio::select! {
            biased;
            result = work => result,
            () = self.0.runtime.sleep(WRITE_TIMEOUT) => Err(StoreError::Timeout),
        }
    }
}

/// A change whose `requested` entry is stored. If it is dropped, its outcome is recorded as unknown.
#[must_use = "call `finish` with the outcome"]
pub struct PendingChange {
    log: AuditLog,
    /// `None` once the outcome is recorded.
    event: Option<Event>,
}

impl PendingChange {
    /// Stores the outcome, with a new detail if one is given. If the store fails, the entry stays queued.
    pub async fn finish(mut self, outcome: Outcome, detail: Option<String>) {
        let Some(mut event) = self.event.take() else { return };
        event.detail = detail.unwrap_or(event.detail);
        let mut unstored = RequeueGuard {
            log: &self.log,
            entries: vec![self.log.new_entry(Class::Change, &event, outcome)],
        };
        if self.log.within_timeout(self.log.write(&unstored.entries)).await.is_ok() {
            unstored.entries.clear();
        }
    }
}

impl Drop for PendingChange {
    fn drop(&mut self) {
        if let Some(event) = self.event.take() {
            self.log.record(Class::Change, &event, Outcome::Unknown);
        }
    }
}

/// Queues entries whose write failed, or was canceled because the client disconnected.
struct RequeueGuard<'a> {
    log: &'a AuditLog,
    entries: Vec<Entry>,
}

impl Drop for RequeueGuard<'_> {
    fn drop(&mut self) {
        self.entries.drain(..).for_each(|entry| self.log.0.queue.lock().push(entry));
    }
}
