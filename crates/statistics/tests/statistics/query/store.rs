//! A store in memory that can return short pages, count reads and fail.

use std::collections::BTreeMap;
use std::future::ready;
use std::ops::Bound;
use std::sync::atomic::{AtomicUsize, Ordering};

use bytes::Bytes;
use holdfast_core::store::rows::{
    Batch, FenceKey, FenceState, Mutation, Page, Pending, ReadError, Refused, Row, Rows, Slice, Swap, Table,
    WriteError,
};
use holdfast_core::types::JournalId;
use holdfast_reports::{IntervalRow, Quarter};
use holdfast_statistics::rows::{DayRollups, RollupChange, interval_mutation};
use parking_lot::Mutex;

pub struct Store {
    partitions: Mutex<BTreeMap<Bytes, BTreeMap<Bytes, Bytes>>>,
    page_rows: usize,
    pub reads: AtomicUsize,
    /// The read with this number fails.
    pub failing_read: AtomicUsize,
}

impl Store {
    pub fn new(page_rows: usize) -> Self {
        Self { partitions: Mutex::default(), page_rows, reads: 0.into(), failing_read: usize::MAX.into() }
    }

    pub fn apply(&self, mutation: Mutation) {
        let Mutation::Put { table: Table::Statistics, partition, clustering, value, .. } = mutation else {
            panic!("unexpected write: {mutation:?}");
        };
        self.partitions.lock().entry(partition).or_default().insert(clustering, value);
    }

    pub fn put(&self, quarter: Quarter, journal: &JournalId, row: &IntervalRow) {
        self.apply(interval_mutation(quarter, journal, row.encode().into(), 1));
    }

    /// The rollups that must change after interval rows of one day have changed.
    pub async fn changes(&self, quarters: &[Quarter]) -> Vec<RollupChange> {
        let mut rollups = DayRollups::read(self, quarters[0].day()).await.unwrap();
        assert_eq!(rollups.refresh(self, quarters).await.unwrap(), []);
        rollups.take_changes()
    }

    /// Stores those changes.
    pub async fn roll_up(&self, quarters: &[Quarter]) -> Vec<RollupChange> {
        let changes = self.changes(quarters).await;
        changes.iter().for_each(|change| self.apply(change.mutation(1)));
        changes
    }
}

impl Rows for Store {
    fn admits(&self) -> Option<Refused> {
        None
    }

    fn write(&self, _: Batch) -> Pending<Result<(), WriteError>> {
        panic!("queries do not write");
    }

    fn read(&self, slice: Slice) -> Pending<Result<Page, ReadError>> {
        if self.reads.fetch_add(1, Ordering::Relaxed) == self.failing_read.load(Ordering::Relaxed) {
            return Box::pin(ready(Err(ReadError("injected".into()))));
        }
        let partitions = self.partitions.lock();
        let bounds = (Bound::Included(slice.from), slice.to.map_or(Bound::Unbounded, Bound::Excluded));
        let mut found = partitions.get(&slice.partition).map(|rows| rows.range(bounds)).into_iter().flatten();
        let row = |(clustering, value): (&Bytes, &Bytes)| Row {
            clustering: clustering.clone(),
            value: value.clone(),
        };
        let rows = found.by_ref().take(self.page_rows.min(slice.limit)).map(row).collect();
        Box::pin(ready(Ok(Page { rows, more: found.next().is_some() })))
    }

    fn check_fence(&self, _: FenceKey) -> Pending<Result<FenceState, ReadError>> {
        panic!("queries do not check fences");
    }

    fn fence(&self, _: FenceKey) -> Pending<Result<(), WriteError>> {
        panic!("queries do not write");
    }

    fn compare_and_set(
        &self,
        _: Table,
        _: (Bytes, Bytes),
        _: Option<Bytes>,
        _: Bytes,
    ) -> Pending<Result<Swap, WriteError>> {
        panic!("queries do not write");
    }
}
