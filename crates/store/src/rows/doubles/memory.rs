//! A store in memory that keeps the tombstones of rows, as Cassandra does.

use std::collections::{BTreeMap, BTreeSet};
use std::future::ready;
use std::ops::Bound;
use std::sync::Arc;
use std::sync::atomic::AtomicBool;
use std::sync::atomic::Ordering::SeqCst;

use bytes::Bytes;
use parking_lot::Mutex;

use crate::rows::{
    Batch, BoxFuture, FenceKey, FenceState, Mutation, Page, ReadError, Row, Rows, Slice, SwapOutcome, Table,
    WriteError, WriteRejection, tie_break,
};

/// Rows by clustering key, each with its timestamp. A deleted row has no value.
type Partition = BTreeMap<Bytes, (i64, Option<Bytes>)>;

/// An in-memory store whose calls complete immediately.
#[derive(Default)]
pub struct MemoryRows {
    partitions: Mutex<BTreeMap<(Table, Bytes), Partition>>,
    fences: Mutex<BTreeSet<FenceKey>>,
    page_rows_max: Option<usize>,
    pub is_down: AtomicBool,
}

impl MemoryRows {
    /// A store that returns at most `rows` rows per page.
    pub fn with_page_rows(rows: usize) -> Self {
        Self { page_rows_max: Some(rows), ..Self::default() }
    }

    /// Copies the rows into a new store, to simulate a backup.
    pub fn copy(&self) -> Arc<Self> {
        Arc::new(Self { partitions: Mutex::new(self.partitions.lock().clone()), ..Self::default() })
    }

    /// The timestamp and value of each row, by partition and clustering key.
    pub fn table(&self, table: Table) -> BTreeMap<(Bytes, Bytes), (i64, Bytes)> {
        let mut all = BTreeMap::new();
        for ((_, partition), rows) in self.partitions.lock().iter().filter(|((own, _), _)| *own == table) {
            for (clustering, (timestamp, value)) in rows {
                all.extend(
                    value.clone().map(|value| ((partition.clone(), clustering.clone()), (*timestamp, value))),
                );
            }
        }
        all
    }

    /// Replaces or removes a row without changing its timestamp, as a faulty disk would.
    pub fn damage(&self, table: Table, (partition, clustering): &(Bytes, Bytes), value: Option<Bytes>) {
        let mut partitions = self.partitions.lock();
        partitions.entry((table, partition.clone())).or_default().entry(clustering.clone()).or_default().1 =
            value;
    }

    /// Stores a mutation. Among equal timestamps a delete wins, and then the greater value.
    pub fn apply(&self, mutation: Mutation) {
        let mut partitions = self.partitions.lock();
        let (table, partition, clustering, new) = match mutation {
            Mutation::Put { table, partition, clustering, value, timestamp } => {
                (table, partition, clustering, (timestamp, Some(value)))
            }
            Mutation::Delete { table, partition, clustering, timestamp } => {
                (table, partition, clustering, (timestamp, None))
            }
            Mutation::DeletePartition { table, partition } => {
                return drop(partitions.remove(&(table, partition)));
            }
        };
        let rank = |(timestamp, value): &(i64, Option<Bytes>)| (*timestamp, value.is_none());
        let row =
            partitions.entry((table, partition)).or_default().entry(clustering).or_insert((i64::MIN, None));
        if rank(&new).cmp(&rank(row)).then(tie_break(&new.1, &row.1)).is_gt() {
            *row = new;
        }
    }
}

impl Rows for MemoryRows {
    fn input_rejection(&self) -> Option<WriteRejection> {
        None
    }

    fn write(&self, batch: Batch) -> BoxFuture<Result<(), WriteError>> {
        if self.is_down.load(SeqCst) {
            return Box::pin(ready(Err(WriteError::Unknown("the store is down".into()))));
        }
        batch.mutations.into_iter().for_each(|mutation| self.apply(mutation));
        Box::pin(ready(Ok(())))
    }

    fn read(&self, slice: Slice) -> BoxFuture<Result<Page, ReadError>> {
        if self.is_down.load(SeqCst) {
            return Box::pin(ready(Err(ReadError("the store is down".into()))));
        }
        let partitions = self.partitions.lock();
        let end = slice.to.map_or(Bound::Unbounded, |to| Bound::Excluded(to.max(slice.from.clone())));
        let partition = partitions.get(&(slice.table, slice.partition));
        let wanted =
            partition.map(|rows| rows.range((Bound::Included(slice.from), end))).into_iter().flatten();
        let row = |(key, (_, value)): (&Bytes, &(i64, Option<Bytes>))| {
            Some(Row { clustering: key.clone(), value: value.clone()? })
        };
        let limit = slice.limit.min(self.page_rows_max.unwrap_or(usize::MAX));
        let live = wanted.filter_map(row);
        let one_more = limit.saturating_add(1);
        let mut rows: Vec<_> =
            if slice.reverse { live.rev().take(one_more).collect() } else { live.take(one_more).collect() };
        let more = rows.len() > limit;
        rows.truncate(limit);
        Box::pin(ready(Ok(Page { rows, has_more: more })))
    }

    fn check_fence(&self, key: FenceKey) -> BoxFuture<Result<FenceState, ReadError>> {
        let fences = self.fences.lock();
        let is_fenced = fences.contains(&key) || fences.contains(&FenceKey { number: 0, ..key });
        Box::pin(ready(Ok(if is_fenced { FenceState::Fenced } else { FenceState::Clean })))
    }

    fn fence(&self, key: FenceKey) -> BoxFuture<Result<(), WriteError>> {
        self.fences.lock().insert(key);
        Box::pin(ready(Ok(())))
    }

    fn compare_and_set(
        &self,
        table: Table,
        key: (Bytes, Bytes),
        expected: Option<Bytes>,
        value: Bytes,
    ) -> BoxFuture<Result<SwapOutcome, WriteError>> {
        let found = self.table(table).remove(&key).map(|(_, value)| value);
        if found != expected {
            return Box::pin(ready(Ok(SwapOutcome::Lost(found))));
        }
        self.damage(table, &key, Some(value));
        Box::pin(ready(Ok(SwapOutcome::Won)))
    }
}
