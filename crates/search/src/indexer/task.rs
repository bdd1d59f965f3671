//! The indexing task. Each pass takes one batch from the feed and one from the rebuild or the nightly work, so
//! new conversations become searchable during a rebuild.

use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};
use std::time::Duration;

use holdfast_base::types::Time;
use holdfast_runtime::{Backoff, Runtime, SteadyClock, watch};
use holdfast_shard_api::background::JournalSource;
use holdfast_store::changes::{Change, ChangeState, FeedReader, FeedScan, ListWalk, SETTLED_AFTER_MS};
use holdfast_store::rows::ReadError;

use crate::indexer::apply::{Applier, BatchContext, BatchOutcome, Job};
use crate::indexer::handle::{Options, PublishedIndex, Shared};
use crate::indexer::peers::IndexPeers;
use crate::indexer::progress::{self, Progress};
use crate::{Index, IndexError, Writer};

pub(crate) const IDLE_PAUSE: Duration = Duration::from_secs(1);
const PURGE_POLL_INTERVAL: Duration = Duration::from_millis(50);
const CONFIG_POLL_INTERVAL: Duration = Duration::from_millis(250);
const METRIC_INTERVAL: Duration = Duration::from_secs(5);
const REOPEN_BACKOFF_MAX: Duration = Duration::from_secs(60);

const SUBJECTS_PER_BATCH: usize = 512;

/// Milliseconds between commits under steady load. A commit syncs several files, which competes with the store.
const COMMIT_INTERVAL_MS: u64 = 5_000;
/// The commits that may follow each other sooner after a quiet period.
const COMMIT_BURST_MAX: u64 = 6;
/// Milliseconds after which the position is stored although no document has changed.
const IDLE_COMMIT_AFTER_MS: u64 = 3_600_000;

/// An erasure that is this many milliseconds old when it is processed happened while this node was unavailable.
const MISSED_ERASURE_AGE_MS: u64 = 30_000;

const COMMIT_OVERHEAD_BYTES: u64 = 1 << 20;

const PEER_CHECK_INTERVAL_MS: u64 = 60_000;
/// Milliseconds for which a former voter keeps its index, because a vote often moves back.
const RETIRE_AFTER_MS: u64 = 600_000;

#[derive(Debug, thiserror::Error)]
enum PassFailure {
    /// The next pass tries again.
    #[error("{0}")]
    Paused(String),
    #[error(transparent)]
    NeedsReopen(#[from] IndexError),
}

impl From<ReadError> for PassFailure {
    fn from(error: ReadError) -> Self {
        Self::Paused(error.0)
    }
}

/// What lasts while the index is closed and opened again.
pub(crate) struct Context {
    pub options: Options,
    pub applier: Applier,
    pub runtime: Arc<dyn Runtime>,
    pub peers: Arc<dyn IndexPeers>,
    pub shared: Arc<Shared>,
    /// The time up to which changes are searchable; `u64::MAX` while no index is expected.
    pub searchable_until: AtomicU64,
}

/// Runs until `stopping` changes or closes, and drops it when the index is closed.
pub async fn run(
    options: Options,
    source: Arc<dyn JournalSource>,
    peers: Arc<dyn IndexPeers>,
    shared: Arc<Shared>,
    mut stopping: watch::Receiver<()>,
) {
    let runtime = source.runtime();
    let applier = Applier::new(source, &options.secret);
    let context =
        Context { options, applier, runtime, peers, shared, searchable_until: AtomicU64::new(u64::MAX) };
    tokio::select! {
        _ = stopping.changed() => {}
        () = context.maintain() => {}
        () = context.report_lag() => {}
    }
    holdfast_metrics::reports().search_lag.set(0);
    context.close().await;
}

impl Context {
    async fn maintain(&self) {
        while self.applier.source.center().version == 0 {
            self.runtime.sleep(CONFIG_POLL_INTERVAL).await;
        }
        self.searchable_until.store(self.runtime.now().0, Ordering::Relaxed);
        let mut backoff = Backoff::new(IDLE_PAUSE, REOPEN_BACKOFF_MAX);
        let mut is_replaced = false;
        loop {
            let opened_at = self.runtime.monotonic_nanos();
            let work = async {
                self.wait_until_needed(is_replaced).await?;
                Task::open(self).await?.run().await
            };
            let result = work.await;
            is_replaced = result.is_ok();
            match result {
                Ok(()) => tracing::info!("a peer's search index replaces this node's"),
                Err(error) => tracing::warn!(%error, "the search index is closed and will be opened again"),
            }
            self.close().await;
            let has_worked =
                Duration::from_nanos(self.runtime.monotonic_nanos() - opened_at) > REOPEN_BACKOFF_MAX;
            if has_worked {
                backoff.reset();
            }
            self.runtime.sleep(backoff.next_delay()).await;
        }
    }

    /// Runs beside the work, so that the gauge grows while the work hangs.
    async fn report_lag(&self) {
        loop {
            let seconds =
                self.runtime.now().since(Time(self.searchable_until.load(Ordering::Relaxed))) / 1_000;
            holdfast_metrics::reports().search_lag.set(i64::try_from(seconds).unwrap_or(i64::MAX));
            self.runtime.sleep(METRIC_INTERVAL).await;
        }
    }

    pub(crate) async fn close(&self) {
        holdfast_metrics::reports().search_rebuilding.set(0);
        holdfast_metrics::reports().search_free_bytes.set(0);
        let published = self.shared.published.lock().take();
        let closed = self.applier.with_writer_slot(move |slot| {
            drop((published, slot.take()));
            Ok(())
        });
        if let Err(error) = closed.await {
            tracing::warn!(%error, "the search index was not closed");
        }
    }
}

pub(crate) fn free_bytes(directory: &std::path::Path) -> Result<u64, IndexError> {
    let space = rustix::fs::statvfs(directory).map_err(std::io::Error::from)?;
    Ok(space.f_bavail.saturating_mul(space.f_frsize))
}

/// The work on one open index.
struct Task<'a> {
    context: &'a Context,
    index: Index,
    progress: Progress,
    feed: FeedReader,
    processed_until: Time,
    /// Whether there is more to commit than the position.
    is_dirty: bool,
    clock: SteadyClock,
    committed_at: Time,
    /// When the next commit would be due if all earlier ones had kept their distance.
    paced_commit_at: Time,
    opened_at: Time,
    covered_purge_request: u64,
    /// A copy discards the rebuild so far, so one that has failed is not repeated.
    has_tried_copy: bool,
    peers_checked_at: Time,
    /// The last time at which this node was expected to index.
    last_needed_at: Time,
}

impl<'a> Task<'a> {
    async fn open(context: &'a Context) -> Result<Self, IndexError> {
        let (index, payload, has_tried_copy) = context.open_or_copy().await?;
        context.shared.needs_verification.store(false, Ordering::Relaxed);
        let now = context.runtime.now();
        let clock = SteadyClock::new(context.runtime.clone());
        let stored = payload.as_deref().and_then(Progress::decode).filter(|it| !it.cursor.is_expired(now));
        let is_outdated = payload.is_some() && stored.is_none();
        let progress =
            stored.unwrap_or_else(|| Progress::new(now, progress::age_cutoff(now, context.options.max_age)));
        let mut task = Self {
            context,
            index,
            feed: FeedReader::new(progress.cursor),
            processed_until: progress.cursor.time().plus(SETTLED_AFTER_MS),
            progress,
            is_dirty: false,
            committed_at: clock.now(),
            paced_commit_at: Time(0),
            opened_at: now,
            has_tried_copy,
            peers_checked_at: now,
            last_needed_at: now,
            covered_purge_request: *context.shared.purges_done.borrow(),
            clock,
        };
        task.progress.phone_regions.get_or_insert_with(|| context.phone_regions());
        if is_outdated {
            tracing::warn!("the search index is older than the change feed and is rebuilt");
            context.applier.with_writer(|writer| writer.delete_before(u64::MAX)).await?;
            task.commit().await?;
        }
        // This node may have missed a request for it.
        task.progress.purge_at = task.progress.purge_at.map(|_| now);
        task.apply_age_limit(now).await?;
        task.publish();
        if has_tried_copy && !task.progress.is_rebuilding() {
            tracing::info!("the search index is complete");
        }
        Ok(task)
    }

    /// Returns when the index has failed or is replaced.
    async fn run(mut self) -> Result<(), IndexError> {
        let mut is_paused = false;
        while !self.is_replaced().await? {
            let result = self.run_pass().await;
            let has_more = matches!(result, Ok(true));
            match result {
                Ok(_) if std::mem::take(&mut is_paused) => tracing::info!("search indexing has resumed"),
                Err(PassFailure::Paused(error)) if !std::mem::replace(&mut is_paused, true) => {
                    tracing::warn!(%error, "search indexing is paused");
                }
                Ok(_) | Err(PassFailure::Paused(_)) => {}
                Err(PassFailure::NeedsReopen(error)) => return Err(error),
            }
            if !has_more {
                self.pause().await;
            }
        }
        Ok(())
    }

    /// Whether a peer has an index that makes this one unnecessary, or that can be copied to end a rebuild.
    async fn is_replaced(&mut self) -> Result<bool, IndexError> {
        let now = self.context.runtime.now();
        if now.since(self.peers_checked_at) < PEER_CHECK_INTERVAL_MS {
            return Ok(false);
        }
        self.peers_checked_at = now;
        if !self.context.peers.should_index() {
            return Ok(
                now.since(self.last_needed_at) >= RETIRE_AFTER_MS && self.context.has_successor().await
            );
        }
        self.last_needed_at = now;
        Ok(self.progress.is_rebuilding()
            && !self.has_tried_copy
            && !self.context.copy_sources().await?.is_empty())
    }

    /// A new request for a purge ends the pause.
    async fn pause(&self) {
        let mut requests = self.context.shared.purges_requested.subscribe();
        let is_awaited = *self.context.shared.purges_done.borrow() < self.covered_purge_request;
        tokio::select! {
            () = self.context.runtime.sleep(if is_awaited { PURGE_POLL_INTERVAL } else { IDLE_PAUSE }) => {}
            _ = requests.changed() => {}
        }
    }

    /// Returns whether more work is ready.
    async fn run_pass(&mut self) -> Result<bool, PassFailure> {
        let now = self.context.runtime.now();
        self.check_health(now).await?;
        self.apply_age_limit(now).await?;
        let (as_of, has_changes) = self.follow_feed(now).await?;
        self.advance_purge(now, has_changes).await?;
        let has_backlog = match self.work_on_backlog(now).await {
            Err(failure @ PassFailure::NeedsReopen(_)) => return Err(failure),
            other => other,
        };
        // A rebuild that makes no progress also counts as lag.
        if has_backlog.is_ok() {
            self.processed_until = as_of;
        }
        if self.is_commit_due() {
            self.commit().await?;
        }
        if !self.is_dirty {
            self.publish();
        }
        if has_changes { Ok(true) } else { has_backlog }
    }

    async fn check_health(&mut self, now: Time) -> Result<(), PassFailure> {
        if self.context.shared.needs_verification.load(Ordering::Relaxed) {
            return Err(IndexError::Damaged.into());
        }
        let directory = self.context.options.directory.clone();
        let free = self.context.applier.with_writer(move |writer| {
            if writer.is_deleted() {
                return Err(std::io::Error::other("its files were deleted").into());
            }
            free_bytes(&directory)
        });
        let free = free.await?;
        let usable = free.checked_sub(self.context.options.reserve_bytes.saturating_mul(2));
        holdfast_metrics::reports()
            .search_free_bytes
            .set(i64::try_from(usable.unwrap_or(0)).unwrap_or(i64::MAX));
        if usable.is_none() {
            self.purge_in_reserve(now, free).await?;
            return Err(PassFailure::Paused("free disk space is below twice store.reserve".to_owned()));
        }
        if self.progress.cursor.is_expired(now) {
            return Err(IndexError::Io(std::io::Error::other("it is older than the change feed")).into());
        }
        Ok(())
    }

    /// An erasure waits for its purge, so the purge may use the reserve. It can copy the whole index, and starts
    /// only if that leaves half of the free space.
    async fn purge_in_reserve(&mut self, now: Time, free_space: u64) -> Result<(), PassFailure> {
        if !self.progress.is_purging {
            if *self.context.shared.purges_requested.borrow() <= self.covered_purge_request {
                return Ok(());
            }
            let directory = self.context.options.directory.clone();
            let size = self.context.applier.with_writer(move |_| {
                // A merge may delete a file meanwhile.
                let files = std::fs::read_dir(&directory)?.filter_map(|file| file.ok()?.metadata().ok());
                Ok(files.map(|file| file.len()).sum::<u64>())
            });
            if size.await? + COMMIT_OVERHEAD_BYTES > free_space / 2 {
                return Ok(());
            }
        }
        self.advance_purge(now, false).await
    }

    async fn apply_age_limit(&mut self, now: Time) -> Result<(), IndexError> {
        let oldest = progress::age_cutoff(now, self.context.options.max_age);
        if oldest != self.progress.oldest_indexed {
            self.progress.set_oldest(oldest, now);
            // Only committed documents are deleted.
            self.commit_if_dirty().await?;
            self.is_dirty =
                self.context.applier.with_writer(move |writer| writer.delete_before(oldest.0)).await?;
            self.commit_if_dirty().await?;
        }
        Ok(())
    }

    /// Returns the time up to which the feed is processed, and whether more changes are ready.
    async fn follow_feed(&mut self, now: Time) -> Result<(Time, bool), PassFailure> {
        let batch = self.feed.read(&*self.context.applier.source.rows(), now, SUBJECTS_PER_BATCH).await?;
        let is_missed =
            |change: &Change| change.at < self.opened_at || now.since(change.at) > MISSED_ERASURE_AGE_MS;
        if batch.changes.iter().any(|change| change.state == ChangeState::Erased && is_missed(change)) {
            self.progress.purge_at = Some(now);
        }
        let outcome = self.apply(batch.changes.into_iter().filter_map(Job::from_change).collect()).await?;
        let now = self.context.runtime.now();
        for change in outcome.deferred_jobs.into_iter().filter_map(|job| job.change) {
            self.feed.defer(change, now);
        }
        self.progress.cursor = self.feed.cursor();
        Ok((batch.as_of.min(self.progress.cursor.time().plus(SETTLED_AFTER_MS)), batch.has_more))
    }

    /// Does one step of the most urgent background work, and returns whether there was any.
    async fn work_on_backlog(&mut self, now: Time) -> Result<bool, PassFailure> {
        if self.progress.is_rebuilding() {
            self.progress.session_walk = self.index_list_page(self.progress.session_walk.clone()).await?;
            self.progress.item_walk = self.index_list_page(self.progress.item_walk.clone()).await?;
            if !self.progress.is_rebuilding() {
                self.commit_if_dirty().await?;
                tracing::info!("the search index is complete");
            }
        } else if let Some(mut scan) = self.progress.pending_reread(now) {
            let changes = scan.next(&*self.context.applier.source.rows(), SUBJECTS_PER_BATCH).await?;
            self.apply_all(changes.into_iter().filter_map(Job::from_change).collect()).await?;
            self.progress.reread = scan;
        } else {
            return Ok(false);
        }
        Ok(true)
    }

    /// Indexes the next entries of a list, and returns the position after them.
    async fn index_list_page(&mut self, mut walk: ListWalk) -> Result<ListWalk, PassFailure> {
        let listed = walk.next(&*self.context.applier.source.rows(), SUBJECTS_PER_BATCH).await?;
        self.apply_all(listed.into_iter().filter_map(Job::from_listed).collect()).await?;
        Ok(walk)
    }

    /// Finishes the running purge, or starts one that is requested or due. One that is only due waits until the
    /// feed is read and reread, so that it covers all erasures that this node has missed.
    async fn advance_purge(&mut self, now: Time, has_changes: bool) -> Result<(), PassFailure> {
        let requested = *self.context.shared.purges_requested.borrow();
        if self.progress.is_purging {
            if self.context.applier.with_writer(Writer::poll_purge).await? {
                self.progress.is_purging = false;
                self.commit().await?;
                self.context.shared.purges_done.send_replace(self.covered_purge_request);
                tracing::info!("deleted text is purged from the search index");
            }
            return Ok(());
        }
        if requested > self.covered_purge_request {
            self.apply_erasures().await?;
            self.covered_purge_request = requested;
        } else if has_changes
            || self.progress.pending_reread(now).is_some()
            || self.progress.purge_at.is_none_or(|at| at > now)
        {
            return Ok(());
        }
        (self.progress.purge_at, self.progress.is_purging) = (None, true);
        self.commit().await?;
        Ok(self.context.applier.with_writer(Writer::start_purge).await?)
    }

    /// Processes every erasure after the cursor, also those of owners whose clocks differ from this node's.
    async fn apply_erasures(&mut self) -> Result<(), PassFailure> {
        let until = self.context.runtime.now().plus(SETTLED_AFTER_MS);
        let mut scan = FeedScan::new(self.progress.cursor.time(), until);
        while !scan.is_finished() {
            let mut changes = scan.next(&*self.context.applier.source.rows(), SUBJECTS_PER_BATCH).await?;
            changes.retain(|change| change.state == ChangeState::Erased);
            self.apply_all(changes.into_iter().filter_map(Job::from_change).collect()).await?;
        }
        Ok(())
    }

    /// Fails unless every job is done, so that the caller keeps its position.
    async fn apply_all(&mut self, jobs: Vec<Job>) -> Result<(), PassFailure> {
        self.apply(jobs).await?.defer_reason.map_or(Ok(()), |reason| Err(PassFailure::Paused(reason)))
    }

    async fn apply(&mut self, jobs: Vec<Job>) -> Result<BatchOutcome, IndexError> {
        if jobs.is_empty() {
            return Ok(BatchOutcome::default());
        }
        let batch = BatchContext { cutoff: self.progress.oldest_indexed, payload: self.payload()? };
        let outcome = self.context.applier.apply(jobs, batch).await?;
        self.is_dirty |= outcome.has_changed;
        if outcome.needs_purge {
            self.progress.schedule_purge(self.context.runtime.now());
        }
        Ok(outcome)
    }

    fn is_commit_due(&self) -> bool {
        let now = self.clock.now();
        let has_turn = self.paced_commit_at.since(now) < COMMIT_BURST_MAX * COMMIT_INTERVAL_MS;
        (self.is_dirty && has_turn) || now.since(self.committed_at) >= IDLE_COMMIT_AFTER_MS
    }

    async fn commit_if_dirty(&mut self) -> Result<(), IndexError> {
        if self.is_dirty { self.commit().await } else { Ok(()) }
    }

    async fn commit(&mut self) -> Result<(), IndexError> {
        let payload = self.payload()?;
        self.context.applier.with_writer(move |writer| writer.commit(&payload)).await?;
        (self.is_dirty, self.committed_at) = (false, self.clock.now());
        self.paced_commit_at = self.paced_commit_at.max(self.committed_at).plus(COMMIT_INTERVAL_MS);
        Ok(())
    }

    fn payload(&self) -> Result<String, IndexError> {
        Ok(self.progress.encode().map_err(std::io::Error::from)?)
    }

    /// Makes the progress visible to searches and the metric. All documents must be committed.
    fn publish(&self) {
        let now = self.context.runtime.now();
        let complete_from = |walk: &ListWalk| walk.reached_time().map(|reached| reached.plus(1).min(now).0);
        let sessions_complete_from = complete_from(&self.progress.session_walk);
        let items_complete_from = complete_from(&self.progress.item_walk);
        holdfast_metrics::reports()
            .search_rebuilding
            .set(sessions_complete_from.or(items_complete_from).is_some().into());
        *self.context.shared.published.lock() =
            Some(PublishedIndex { index: self.index.clone(), sessions_complete_from, items_complete_from });
        self.context.searchable_until.store(self.processed_until.0, Ordering::Relaxed);
    }
}
