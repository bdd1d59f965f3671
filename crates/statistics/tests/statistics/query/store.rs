//! A store of interval rows and rollups.

use std::sync::Arc;

use holdfast_base::types::JournalId;
use holdfast_statistics::reports::{IntervalRow, Quarter};
use holdfast_statistics::rows::{DayRollups, RollupChange, interval_mutation};
use holdfast_store::rows::Mutation;
use holdfast_store::rows::doubles::{FaultyRows, MemoryRows};

pub type Store = FaultyRows<MemoryRows>;

pub fn paged_store(page_rows: usize) -> Store {
    FaultyRows::new(Arc::new(MemoryRows::with_page_rows(page_rows)))
}

pub trait Statistics {
    /// Stores a row whatever its timestamp.
    fn apply(&self, mutation: Mutation);
    fn put(&self, quarter: Quarter, journal: &JournalId, row: &IntervalRow);
    /// The rollups that must change after interval rows of one day have changed.
    async fn rollup_changes(&self, quarters: &[Quarter]) -> Vec<RollupChange>;
    /// Stores those changes.
    async fn roll_up(&self, quarters: &[Quarter]) -> Vec<RollupChange>;
}

impl Statistics for Store {
    fn apply(&self, mutation: Mutation) {
        let Mutation::Put { table, partition, clustering, value, .. } = mutation else {
            panic!("unexpected write: {mutation:?}");
        };
        self.inner.damage(table, &(partition, clustering), Some(value));
    }

    fn put(&self, quarter: Quarter, journal: &JournalId, row: &IntervalRow) {
        self.apply(interval_mutation(quarter, journal, row.encode().into(), 1));
    }

    async fn rollup_changes(&self, quarters: &[Quarter]) -> Vec<RollupChange> {
        let mut rollups = DayRollups::read(self, quarters[0].day()).await.unwrap();
        assert_eq!(rollups.refresh(self, quarters).await.unwrap(), []);
        rollups.take_changes()
    }

    async fn roll_up(&self, quarters: &[Quarter]) -> Vec<RollupChange> {
        let changes = self.rollup_changes(quarters).await;
        changes.iter().for_each(|change| self.apply(change.mutation(1)));
        changes
    }
}
