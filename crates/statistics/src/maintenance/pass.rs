//! The writes of a pass, in the order that lets a successor repeat it (rules S1 to S5 of `docs/protocol.md`).

use std::collections::{BTreeMap, BTreeSet};
use std::fmt::Display;
use std::sync::Arc;
use std::time::Duration;

use futures_util::{StreamExt, stream};
use holdfast_runtime::{Backoff, Runtime};
use holdfast_shard_api::background::Lease;
use holdfast_store::rows::{Batch, BoxFuture, Mutation, Rows, WriteRejection};

use super::derive::JournalUpdate;
use super::finalize::WaitingErasures;
use super::names;
use super::walk::day_of;
use crate::progress::{self, Progress};
use crate::reports::{Day, Quarter};
use crate::rows::rollups::RecentIntervals;
use crate::rows::{DayRollups, RollupChange, interval_mutation};
use crate::stored::StoredSummary;

/// The most rows and bytes of one write, and the writes in flight. They leave room for live traffic.
const BATCH_ROWS_MAX: usize = 256;
const BATCH_BYTES_MAX: usize = 256 << 10;
const CONCURRENT_WRITES: usize = 4;

const BACKOFF_MIN: Duration = Duration::from_millis(100);
const BACKOFF_MAX: Duration = Duration::from_secs(10);

/// The pauses between the attempts of one operation.
pub(super) struct LoggedBackoff(Backoff);

impl LoggedBackoff {
    /// Starts with the shortest pause.
    pub const fn new() -> Self {
        Self(Backoff::new(BACKOFF_MIN, BACKOFF_MAX))
    }

    /// Only a failure that has lasted for some seconds is logged.
    pub fn pause(&mut self, runtime: &dyn Runtime, error: impl Display) -> BoxFuture<()> {
        let pause = self.0.next_delay();
        if pause == BACKOFF_MAX {
            tracing::warn!(%error, "statistics are delayed; retrying");
        }
        runtime.sleep(pause)
    }
}

/// What a pass stores.
#[derive(Default)]
pub(super) struct Pass {
    pub updates: Vec<JournalUpdate>,
    /// Whether a later pass sums the updated quarter hours.
    pub defers_sums: bool,
    /// Rollups that were summed already.
    pub rollups: Vec<RollupChange>,
    pub after_fence_check: Vec<Mutation>,
}

pub(super) struct Writer {
    rows: Arc<dyn Rows>,
    runtime: Arc<dyn Runtime>,
    lease: Arc<dyn Lease>,
    erasures: WaitingErasures,
    /// The stored rollups of the current day, which nearly every pass changes.
    today: Option<(Day, DayRollups)>,
    recent: RecentIntervals,
}

impl Writer {
    /// The writer of one lease. It assumes that nothing else changes rollups.
    pub fn new(
        rows: Arc<dyn Rows>,
        runtime: Arc<dyn Runtime>,
        lease: Arc<dyn Lease>,
        erasures: WaitingErasures,
    ) -> Self {
        Self { rows, runtime, lease, erasures, today: None, recent: RecentIntervals::default() }
    }

    /// Stores the pass and then the progress. It retries until it succeeds, because interval rows must not be
    /// left without their sums.
    pub async fn commit(&mut self, pass: Pass, progress: &mut Progress) {
        let Pass { updates, defers_sums, rollups, mut after_fence_check } = pass;
        let stamp = self.lease.stamp().await;
        let days: BTreeSet<Day> = updates.iter().flat_map(JournalUpdate::days).collect();
        self.store(days.into_iter().map(|day| progress::revision_mutation(day, stamp)).collect()).await;
        let mut intervals = Vec::new();
        let mut affected = BTreeMap::<Day, BTreeSet<Quarter>>::new();
        for JournalUpdate { id, rows, summary } in updates {
            for (quarter, row) in rows {
                affected.entry(quarter.day()).or_default().insert(quarter);
                self.recent.record_write(quarter, &id, &row);
                intervals.push(interval_mutation(quarter, &id, row, stamp));
            }
            after_fence_check.extend(summary.map(|summary| StoredSummary { stamp, ..summary }.mutation(&id)));
        }
        self.store(intervals).await;
        if !defers_sums {
            self.update_rollups(affected, stamp).await;
        }
        if !rollups.is_empty() {
            (self.today, self.recent) = (None, RecentIntervals::default());
            self.store(rollups.iter().map(|change| change.mutation(stamp)).collect()).await;
        }
        self.lease.confirm().await;
        self.store(after_fence_check).await;
        progress.stamp = stamp;
        self.store(vec![progress.mutation()]).await;
    }

    async fn update_rollups(&mut self, affected: BTreeMap<Day, BTreeSet<Quarter>>, stamp: i64) {
        let mut changes = Vec::new();
        for (day, quarters) in affected {
            let cached = self.today.take_if(|(cached, _)| *cached == day).map(|(_, rollups)| rollups);
            let mut rollups = self.refresh_rollups(day, cached, &Vec::from_iter(quarters)).await;
            changes.extend(rollups.take_changes().iter().map(|change| change.mutation(stamp)));
            if day == day_of(self.runtime.now()) {
                self.today = Some((day, rollups));
            }
            if changes.len() >= BATCH_ROWS_MAX * CONCURRENT_WRITES {
                self.store(std::mem::take(&mut changes)).await;
            }
        }
        self.store(changes).await;
    }

    async fn refresh_rollups(
        &mut self,
        day: Day,
        mut cached: Option<DayRollups>,
        quarters: &[Quarter],
    ) -> DayRollups {
        let mut backoff = LoggedBackoff::new();
        loop {
            let attempt = async {
                let mut rollups = match cached.take() {
                    Some(rollups) => rollups,
                    None => DayRollups::read(&*self.rows, day).await?,
                };
                let undecodable = rollups.refresh_with(&*self.rows, quarters, &mut self.recent).await;
                undecodable.map(|undecodable| (rollups, undecodable))
            };
            let (rollups, undecodable) = match attempt.await {
                Ok(found) => found,
                Err(error) => {
                    backoff.pause(&*self.runtime, error).await;
                    continue;
                }
            };
            if let Some((_, id)) = undecodable.first() {
                let journal = names::journal(id);
                tracing::warn!(journal, "an interval row is damaged; run `holdfast statistics check`");
            }
            return rollups;
        }
    }

    async fn store(&self, mutations: Vec<Mutation>) {
        let writes: Vec<_> = batches(mutations).into_iter().map(|batch| self.write(batch)).collect();
        stream::iter(writes).buffer_unordered(CONCURRENT_WRITES).collect::<()>().await;
    }

    /// Retries with the same bytes. It waits while the store rejects new input, whose reserve is for journals.
    /// An erasure frees space, so the writes that it waits for may use the reserve.
    async fn write(&self, batch: Batch) {
        let mut backoff = LoggedBackoff::new();
        loop {
            let rejected = self
                .rows
                .input_rejection()
                .filter(|rejection| *rejection != WriteRejection::Full || !self.erasures.any());
            let result = match rejected {
                Some(rejected) => Err(rejected.to_string()),
                None => self.rows.write(batch.clone()).await.map_err(|error| error.to_string()),
            };
            let Err(error) = result else { return };
            backoff.pause(&*self.runtime, error).await;
        }
    }
}

fn batches(mutations: Vec<Mutation>) -> Vec<Batch> {
    let mut batches = Vec::<Batch>::new();
    let mut bytes = 0;
    for mutation in mutations {
        let size = match &mutation {
            Mutation::Put { value, .. } => value.len(),
            Mutation::Delete { .. } | Mutation::DeletePartition { .. } => 0,
        };
        bytes += size;
        match batches.last_mut() {
            Some(batch) if batch.mutations.len() < BATCH_ROWS_MAX && bytes <= BATCH_BYTES_MAX => {
                batch.mutations.push(mutation);
            }
            _ => {
                batches.push(Batch { mutations: vec![mutation] });
                bytes = size;
            }
        }
    }
    batches
}
