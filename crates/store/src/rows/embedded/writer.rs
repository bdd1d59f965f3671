//! The writer thread. It takes the queued writes, syncs their changes to the log, makes them visible to
//! readers, and then acknowledges them. Only the flusher writes to the database.

use std::sync::Arc;
use std::sync::atomic::Ordering;
use std::time::{Duration, Instant};

use holdfast_base::limits;
use redb::Error;

use super::apply::{DeleteBudget, View};
use super::file::space::SpaceMonitor;
use super::file::wal::{LapFit, Wal};
use super::group::{Group, GroupResults, Job};
use super::memory::{Changes, FrozenLap};
use super::queue::{Taken, Weight};
use super::{Shared, now, pace};
use crate::rows::{FenceKey, Mutation, Table, WriteRejection, fences};

const COMMIT_WEIGHT_MAX: Weight = Weight { ops: limits::STORE_COMMIT_OPS, bytes: limits::STORE_COMMIT_BYTES };

#[derive(Debug)]
pub(super) struct Writer {
    shared: Arc<Shared>,
    group: Group,
    results: GroupResults,
    space: SpaceMonitor,
    wal: Wal,
    writes_to_await: usize,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Step {
    Next,
    Stop,
}

/// The store failed permanently, or was closed during an outage.
struct StoreStopped;

impl Writer {
    pub(super) fn new(shared: Arc<Shared>, wal: Wal) -> Self {
        let space = SpaceMonitor::new(shared.options.reserve_bytes);
        Self {
            shared,
            group: Group::default(),
            results: GroupResults::default(),
            space,
            wal,
            writes_to_await: 0,
        }
    }

    /// Runs until the queue is closed and empty, or the store has failed permanently.
    pub(super) fn run(mut self) {
        while self.step() == Step::Next {
            if self.writes_to_await > 1 && self.group.deletions.is_empty() {
                self.shared
                    .writes
                    .wait_for_entries(std::mem::take(&mut self.writes_to_await), pace::GATHER_TIMEOUT);
            }
        }
        // Later writes must fail immediately instead of waiting forever.
        self.shared.writes.close();
        self.group.fail("the store has shut down");
        for job in self.shared.writes.remove_matching(|_| true) {
            job.reject(WriteRejection::Closing);
        }
    }

    /// Commits and acknowledges one group.
    pub(super) fn step(&mut self) -> Step {
        let taken = self.shared.writes.take(COMMIT_WEIGHT_MAX, self.max_wait());
        let closed = matches!(taken, Taken::Closed);
        if let Taken::Entries(jobs) = taken {
            self.group.jobs = jobs;
        }
        self.refresh_space();
        if self.group.is_empty() {
            return if closed { Step::Stop } else { Step::Next };
        }
        let began = now();
        match self.commit_group() {
            Ok(()) => {
                self.acknowledge(began);
                Step::Next
            }
            Err(StoreStopped) => {
                self.group.fail("the store has shut down");
                Step::Stop
            }
        }
    }

    /// How long to wait for jobs. The writer does not wait while deletions are unfinished. While the store is
    /// full, the writer wakes periodically to recheck free space.
    fn max_wait(&self) -> Option<Duration> {
        if !self.group.deletions.is_empty() {
            Some(Duration::ZERO)
        } else if self.shared.stats.is_full.load(Ordering::Relaxed) {
            Some(Duration::from_millis(limits::STORE_SPACE_CHECK_MS))
        } else {
            None
        }
    }

    fn refresh_space(&mut self) {
        self.space.refresh(&*self.shared.files, &self.shared.stats, now());
        self.shared.stats.queue_depth.store(self.shared.writes.depth() as u64, Ordering::Relaxed);
    }

    /// Makes the group's changes durable and only then visible, so that a power failure cannot undo what a
    /// reader saw.
    fn commit_group(&mut self) -> Result<(), StoreStopped> {
        if self.shared.laps_to_wipe.load(Ordering::SeqCst) > 0 && self.shared.handover.is_flushed() {
            self.rotate_lap()?;
        }
        let changes = self.resolve_changes()?;
        if changes.is_empty() {
            return Ok(());
        }
        match self.wal.fit_for(&changes) {
            LapFit::CurrentLap => {}
            LapFit::NextLap => self.rotate_lap()?,
            LapFit::Never => return self.commit_without_log(changes),
        }
        self.append(&changes)?;
        self.shared.layers.write().active.extend(changes);
        Ok(())
    }

    fn resolve_changes(&mut self) -> Result<Changes, StoreStopped> {
        let shared = self.shared.clone();
        let mut outage = None;
        loop {
            let error = match self.try_resolve_changes() {
                Ok(changes) => return Ok(changes),
                Err(error) => error,
            };
            if !shared.is_transient(&error) {
                return Err(StoreStopped);
            }
            shared.request_reopen();
            outage.get_or_insert_with(|| shared.begin_outage(&error));
            self.wait_before_retry()?;
        }
    }

    fn try_resolve_changes(&mut self) -> Result<Changes, Error> {
        // The order of locks is the same everywhere: database, then layers.
        let database = self.shared.database.read();
        let layers = self.shared.layers.read();
        let mut view = View::new(&layers, database.as_ref());
        self.group.apply(&mut view, DeleteBudget(limits::STORE_DELETE_ROWS_PER_COMMIT), &mut self.results)?;
        Ok(view.uncommitted)
    }

    /// Appends to the log, retrying with the same bytes. Unlike a failed sync, a failed write is recoverable.
    fn append(&mut self, changes: &Changes) -> Result<(), StoreStopped> {
        let shared = self.shared.clone();
        let mut outage = None;
        while let Err(error) = self.wal.append(changes) {
            outage.get_or_insert_with(|| shared.begin_outage(&error));
            self.wait_before_retry()?;
        }
        Ok(())
    }

    /// Waits for the previous flush, hands the current *lap* (one pass over half of the log) to the flusher,
    /// and starts the next.
    fn rotate_lap(&mut self) -> Result<(), StoreStopped> {
        self.wait_for_flusher()?;
        let mut layers = self.shared.layers.write();
        let frozen = self.freeze(std::mem::take(&mut layers.active));
        layers.flushing = Some(frozen.clone());
        drop(layers);
        self.shared.handover.put(frozen);
        self.wal.begin_lap();
        Ok(())
    }

    /// Commits changes that are too large for the log directly to the database. They use up a lap number, but
    /// nothing is written to the log for that lap.
    fn commit_without_log(&mut self, changes: Changes) -> Result<(), StoreStopped> {
        self.rotate_lap()?;
        self.wait_for_flusher()?;
        self.shared.handover.put(self.freeze(changes));
        self.wal.begin_lap();
        self.wait_for_flusher()
    }

    fn freeze(&self, changes: Changes) -> Arc<FrozenLap> {
        Arc::new(FrozenLap { changes, lap: self.wal.lap(), half: self.wal.current_half() })
    }

    fn wait_for_flusher(&self) -> Result<(), StoreStopped> {
        #[cfg(test)]
        if self.shared.options.manual_stepping && !self.shared.handover.is_flushed() {
            super::flusher::step_or_close(&self.shared);
        }
        if self.shared.handover.wait_until_flushed() { Ok(()) } else { Err(StoreStopped) }
    }

    fn wait_before_retry(&self) -> Result<(), StoreStopped> {
        let closing = self.shared.wait_for_close(Duration::from_millis(limits::STORE_RETRY_MS));
        if closing { Err(StoreStopped) } else { Ok(()) }
    }

    fn acknowledge(&mut self, began: Instant) {
        let weight = self.group.weight();
        self.shared.stats.record_commit(weight.ops as u64, weight.bytes as u64, now() - began);
        self.cache_fences();
        self.writes_to_await = pace::writes_to_await(self.group.jobs.len(), self.shared.writes.count());
        self.group.complete(&mut self.results);
    }

    /// Updates the in-memory fences before the write is acknowledged, because fence checks read only those.
    fn cache_fences(&self) {
        for job in &self.group.jobs {
            let Job::Write { batch, .. } = job else { continue };
            for fence in batch.mutations.iter().filter_map(fence_key) {
                self.shared.fences.write().insert(fence);
            }
        }
    }
}

fn fence_key(change: &Mutation) -> Option<FenceKey> {
    match change {
        Mutation::Put { table: Table::Fences, partition, clustering, .. } => {
            fences::parse(partition, clustering)
        }
        _ => None,
    }
}
