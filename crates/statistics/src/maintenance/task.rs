//! The loop of the maintenance task: what each pass works on, and when.

use std::collections::BTreeSet;
use std::pin::pin;
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};
use std::time::Duration;

use futures_util::future::{Either, select};
use futures_util::{StreamExt, stream};
use holdfast_base::types::{JournalId, Time};
use holdfast_runtime::{Runtime, mpsc};
use holdfast_shard_api::BoxFuture;
use holdfast_shard_api::background::{JournalSource, Lease, MaintenanceJob, SourceError};
use holdfast_store::changes::{self, ChangeState, FeedCursor, FeedReader, RETENTION_MS, SETTLED_AFTER_MS};
use holdfast_store::reading;
use holdfast_store::rows::Rows;
use jiff::tz::TimeZone;
use tokio::sync::Mutex;

use super::derive::{CONCURRENT_JOURNALS, Deriver, JournalUpdate, Reason, TargetJournal};
use super::finalize::{Finalizer, Request, WaitingErasures};
use super::pass::{LoggedBackoff, Pass, Writer};
use super::walk::{Days, Position, StepWork, Walk, WalkPurpose, day_of};
use super::{names, rebuild};
use crate::progress::Progress;
use crate::reports::Day;

const CHANGES_PER_PASS: usize = 10_000;

/// The pause after a pass over the feed is this multiple of its duration, within these bounds, but never
/// shorter than the pass.
const PAUSE_FACTOR: u32 = 20;
const PAUSE_MIN: Duration = Duration::from_secs(2);
const PAUSE_MAX: Duration = Duration::from_secs(5);

/// Milliseconds by which `as_of` must have moved for an idle pass to store it.
const IDLE_PROGRESS_MIN_MS: u64 = 4_000;
/// Milliseconds after the last change during which a walk yields half of its time to live traffic.
const YIELD_AFTER_CHANGE_MS: u64 = 15_000;
/// Milliseconds between two deletions of expired change rows.
const EXPIRY_INTERVAL_MS: u64 = 3_600_000;
/// The hour of the nightly work, in the time zone of reports. It precedes the export.
const NIGHTLY_HOUR: i8 = 2;
/// The interval of polling for a configuration, and of updating the lag metric.
const POLL_INTERVAL: Duration = Duration::from_secs(1);

/// Derives the statistics from the change feed. Register it with the router of every node.
pub struct MaintenanceTask {
    source: Arc<dyn JournalSource>,
    finalizer: Finalizer,
    /// The running task holds the lock.
    requests: Arc<Mutex<mpsc::Receiver<Request>>>,
}

impl MaintenanceTask {
    /// The task waits for a configuration.
    #[must_use]
    pub fn new(source: Arc<dyn JournalSource>) -> Self {
        let (finalizer, requests) = Finalizer::new(source.runtime());
        Self { source, finalizer, requests: Arc::new(Mutex::new(requests)) }
    }

    /// The handle through which erasure reaches this task.
    #[must_use]
    pub fn finalizer(&self) -> Finalizer {
        self.finalizer.clone()
    }
}

impl MaintenanceJob for MaintenanceTask {
    fn run(&self, lease: Arc<dyn Lease>) -> BoxFuture<()> {
        let source = self.source.clone();
        let runtime = self.source.runtime();
        let requests = self.requests.clone();
        let erasures = self.finalizer.waiting.clone();
        Box::pin(async move {
            while source.center().version == 0 {
                runtime.sleep(POLL_INTERVAL).await;
            }
            let lag = Lag(AtomicU64::new(runtime.now().0));
            let mut requests = requests.lock().await;
            let work = async { Task::resume(source, lease, erasures).await.run(&lag, &mut requests).await };
            select(pin!(work), pin!(lag.report(&*runtime))).await;
        })
    }
}

/// The stored `as_of`, from which the metric keeps growing while a pass is stuck.
struct Lag(AtomicU64);

impl Lag {
    async fn report(&self, runtime: &dyn Runtime) {
        loop {
            let millis = runtime.now().since(Time(self.0.load(Ordering::Relaxed)));
            holdfast_metrics::reports().statistics_lag.set((millis / 1_000).cast_signed());
            runtime.sleep(POLL_INTERVAL).await;
        }
    }
}

impl Drop for Lag {
    fn drop(&mut self) {
        holdfast_metrics::reports().statistics_lag.set(0);
    }
}

struct Task {
    source: Arc<dyn JournalSource>,
    rows: Arc<dyn Rows>,
    runtime: Arc<dyn Runtime>,
    deriver: Deriver,
    writer: Writer,
    reader: FeedReader,
    progress: Progress,
    /// Every later timestamp is this task's.
    first_stamp: i64,
    last_change: Time,
    last_expiry: Time,
}

impl Task {
    async fn resume(
        source: Arc<dyn JournalSource>,
        lease: Arc<dyn Lease>,
        erasures: WaitingErasures,
    ) -> Self {
        let rows = source.rows();
        let runtime = source.runtime();
        let mut backoff = LoggedBackoff::new();
        let progress = loop {
            match Progress::read(&*rows).await {
                Ok(stored) => break stored.unwrap_or_else(|| initial_progress(runtime.now())),
                Err(error) => backoff.pause(&*runtime, error).await,
            }
        };
        let first_stamp = lease.stamp().await;
        Self {
            deriver: Deriver::new(source.clone()),
            writer: Writer::new(rows.clone(), runtime.clone(), lease, erasures),
            reader: FeedReader::new(progress.cursor),
            source,
            rows,
            runtime,
            progress,
            first_stamp,
            last_change: Time(0),
            last_expiry: Time(0),
        }
    }

    /// Alternates between a pass over the feed and, during the pause after it, the steps of a walk.
    async fn run(mut self, lag: &Lag, requests: &mut mpsc::Receiver<Request>) {
        let mut backoff = LoggedBackoff::new();
        loop {
            lag.0.store(self.progress.as_of.0, Ordering::Relaxed);
            let began = self.monotonic_now();
            let has_more = match self.follow_feed().await {
                Ok(has_more) => has_more,
                Err(error) => {
                    backoff.pause(&*self.runtime, error).await;
                    continue;
                }
            };
            lag.0.store(self.progress.as_of.0, Ordering::Relaxed);
            self.expire_feed().await;
            let took = self.monotonic_now().saturating_sub(began);
            let pause = (took * PAUSE_FACTOR).clamp(PAUSE_MIN, PAUSE_MAX).max(took);
            let until = self.monotonic_now() + if has_more { Duration::ZERO } else { pause };
            match self.walk_until(until).await {
                Ok(()) => backoff = LoggedBackoff::new(),
                Err(error) => backoff.pause(&*self.runtime, error).await,
            }
            self.finalize_until(until, requests).await;
        }
    }

    /// Serves erasure for the rest of the pause, and at least one request if any waits.
    async fn finalize_until(&mut self, until: Duration, requests: &mut mpsc::Receiver<Request>) {
        loop {
            let pause = self.runtime.sleep(until.saturating_sub(self.monotonic_now()));
            let request = match select(pin!(requests.recv()), pause).await {
                Either::Left((Some(request), _)) => request,
                Either::Left((None, pause)) => return pause.await,
                Either::Right(_) => return,
            };
            // The caller may have stopped waiting; it then asks again.
            request.response.send(self.finalize(request.journals).await).ok();
            if self.monotonic_now() >= until {
                return;
            }
        }
    }

    /// Stores the rows of these journals, and returns those that need nothing more.
    async fn finalize(&mut self, journals: Vec<JournalId>) -> BTreeSet<JournalId> {
        let mut finalized: BTreeSet<JournalId> = journals.iter().cloned().collect();
        let targets = journals.into_iter().map(|id| TargetJournal { id, reason: Reason::Listed }).collect();
        let (updates, failed) = self.plan_updates(targets).await;
        for (target, _) in failed {
            finalized.remove(&target.id);
        }
        for JournalUpdate { id, summary, .. } in &updates {
            // An evicted owner may have responded with the open journal. A quarantined one has no record.
            let is_open = summary.as_ref().is_some_and(|summary| summary.state == ChangeState::Open);
            if is_open && !matches!(reading::end_proof(&*self.rows, id).await, Ok(None)) {
                finalized.remove(id);
            }
        }
        if !updates.is_empty() {
            self.writer.commit(Pass { updates, ..Pass::default() }, &mut self.progress).await;
        }
        finalized
    }

    fn monotonic_now(&self) -> Duration {
        Duration::from_nanos(self.runtime.monotonic_nanos())
    }

    /// One pass over the feed. Returns whether more changes are ready.
    async fn follow_feed(&mut self) -> Result<bool, SourceError> {
        self.source.yield_to_chats().await;
        let batch = self.reader.read(&*self.rows, self.runtime.now(), CHANGES_PER_PASS).await?;
        let targets = batch.changes.into_iter().filter_map(TargetJournal::from_change).collect();
        let (updates, failed) = self.plan_updates(targets).await;
        let now = self.runtime.now();
        let mut as_of = batch.as_of;
        for (target, error) in failed {
            let Reason::Changed(change) = target.reason else { continue };
            tracing::debug!(journal = names::journal(&target.id), %error, "a changed journal is deferred");
            as_of = as_of.min(change.at);
            self.reader.defer(change, now);
        }
        let cursor = self.reader.cursor();
        as_of = as_of.min(cursor.time().plus(SETTLED_AFTER_MS));
        if !updates.is_empty() {
            self.last_change = now;
        } else if self.progress.stamp > 0 && as_of.0.abs_diff(self.progress.as_of.0) < IDLE_PROGRESS_MIN_MS {
            return Ok(batch.has_more);
        }
        (self.progress.cursor, self.progress.as_of) = (cursor, as_of);
        self.writer.commit(Pass { updates, ..Pass::default() }, &mut self.progress).await;
        Ok(batch.has_more)
    }

    /// The updates, and the journals that cannot be read now. Those that can never be read are skipped.
    async fn plan_updates(
        &self,
        targets: Vec<TargetJournal>,
    ) -> (Vec<JournalUpdate>, Vec<(TargetJournal, SourceError)>) {
        let deriver = &self.deriver;
        let first_stamp = self.first_stamp;
        let read = move |target: TargetJournal| async move {
            (deriver.plan_update(&target, first_stamp).await, target)
        };
        let mut reads = stream::iter(targets).map(read).buffer_unordered(CONCURRENT_JOURNALS);
        let mut updates = Vec::new();
        let mut failed = Vec::new();
        while let Some((result, target)) = reads.next().await {
            match result {
                Ok(update) => updates.extend(update),
                Err(error @ SourceError::Unavailable(_)) => failed.push((target, error)),
                Err(SourceError::Unreadable(error)) => {
                    let journal = names::journal(&target.id);
                    tracing::warn!(journal, error, "a journal cannot be read and is missing from statistics");
                }
            }
        }
        (updates, failed)
    }

    async fn expire_feed(&mut self) {
        let now = self.runtime.now();
        if now.0.abs_diff(self.last_expiry.0) < EXPIRY_INTERVAL_MS {
            return;
        }
        self.last_expiry = now;
        if let Err(error) = changes::delete_expired(&*self.rows, self.progress.cursor, now).await {
            tracing::warn!(%error, "could not delete expired change rows; retrying in an hour");
        }
    }

    /// Takes steps of the current walk, or of the next one that is due, until the time is up.
    async fn walk_until(&mut self, until: Duration) -> Result<(), SourceError> {
        if self.progress.walk.is_none() {
            self.progress.walk = self.next_walk().await?;
        }
        // A walk must not use the reserve that a waiting erasure opens.
        while let Some(walk) = self.progress.walk.clone().filter(|_| self.rows.input_rejection().is_none()) {
            let began = self.monotonic_now();
            self.step(&walk).await?;
            if self.runtime.now().since(self.last_change) < YIELD_AFTER_CHANGE_MS {
                self.runtime.sleep(self.monotonic_now().saturating_sub(began)).await;
            }
            if self.monotonic_now() >= until {
                break;
            }
        }
        Ok(())
    }

    async fn next_walk(&mut self) -> Result<Option<Walk>, SourceError> {
        if let Some((id, days)) = rebuild::read_requests(&*self.rows).await?.into_iter().next() {
            return Ok(Some(Walk::new(WalkPurpose::Rebuild(id), days)));
        }
        let now = self.runtime.now();
        // A day in the future was stored by a node whose clock was wrong.
        let day = self
            .progress
            .next_nightly_day
            .clamp(day_of(Time(now.0.saturating_sub(RETENTION_MS))), day_of(now));
        self.progress.next_nightly_day = day;
        let is_followed = self.progress.cursor.time() >= Days::single(day).end();
        if !is_followed
            || night_after(day, self.source.center().report_zone()).is_none_or(|night| now < night)
        {
            return Ok(None);
        }
        self.progress.next_nightly_day = Day(day.0 + 1);
        Ok(Some(Walk::new(WalkPurpose::Nightly, Days::single(day))))
    }

    /// One pass over a step of a walk. If a journal cannot be read now, the step is repeated later.
    async fn step(&mut self, walk: &Walk) -> Result<(), SourceError> {
        let (work, mut next) = walk.step(&*self.source).await?;
        let mut pass = Pass { defers_sums: walk.defers_sums(), ..Pass::default() };
        match work {
            StepWork::Journals(targets) => {
                let (updates, mut failed) = self.plan_updates(targets).await;
                if let Some((target, error)) = failed.pop() {
                    return Err(SourceError::Unavailable(format!("{}: {error}", names::journal(&target.id))));
                }
                pass.updates = updates;
            }
            StepWork::Rollups(_, changes, _) => pass.rollups = changes,
        }
        if pass.defers_sums {
            pass.updates.iter().flat_map(JournalUpdate::days).for_each(|day| next.add_day_to_sum(day));
        }
        let is_finished = next.position == Position::Finished;
        let count = next.visited_journals;
        if let (WalkPurpose::Rebuild(id), true) = (walk.purpose, is_finished) {
            pass.after_fence_check.push(rebuild::delete_mutation(id));
        }
        let repairs = (pass.updates.len() + pass.rollups.len()) as u64;
        self.progress.walk = (!is_finished).then_some(next);
        self.writer.commit(pass, &mut self.progress).await;
        match walk.purpose {
            WalkPurpose::Nightly if repairs > 0 => {
                holdfast_metrics::reports().statistics_repairs.inc_by(repairs);
                tracing::warn!(count = repairs, "the nightly check repaired statistics");
            }
            WalkPurpose::Backfill if is_finished => {
                tracing::info!(count, "the backfill of statistics is complete")
            }
            WalkPurpose::Rebuild(_) if is_finished => {
                tracing::info!(count, "a rebuild of statistics is complete")
            }
            _ => {}
        }
        Ok(())
    }
}

/// The progress of a store that has no statistics yet. The backfill starts at once.
fn initial_progress(now: Time) -> Progress {
    let cursor = FeedCursor::starting_at(now);
    let days = Days { first: Day(0), last: Day(day_of(now).0 + 1) };
    Progress {
        stamp: 0,
        cursor,
        as_of: now,
        next_nightly_day: day_of(now),
        walk: Some(Walk::new(WalkPurpose::Backfill, days)),
    }
}

/// The first [`NIGHTLY_HOUR`] in the zone after the end of a UTC day.
fn night_after(day: Day, zone: &str) -> Option<Time> {
    // The configuration was checked against the time zone database of the release that applied it.
    let zone = TimeZone::get(zone).unwrap_or(TimeZone::UTC);
    let end = names::start_timestamp(Day(day.0 + 1).quarter(0)).to_zoned_datetime(zone.clone());
    let date = if end.hour() < NIGHTLY_HOUR { end.date() } else { end.date().tomorrow().ok()? };
    let night = date.at(NIGHTLY_HOUR, 0, 0, 0).to_zoned_datetime(zone).ok()?;
    u64::try_from(night.timestamp().as_millisecond()).ok().map(Time)
}
