//! A store that keeps tombstones as Cassandra does, can be searched, and holds back one owner's writes.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};

use bytes::Bytes;
use parking_lot::Mutex;

use crate::runtime::watch;
use crate::store::reading;
use crate::store::rows::embedded::tests::disk::Disk;
use crate::store::rows::embedded::{Embedded, Options, open_at};
use crate::store::rows::{
    Batch, FenceKey, FenceState, Mutation, Page, Pending, ReadError, Refused, Rows, Slice, Swap, Table,
    WriteError,
};

/// A table, a partition and a clustering key. A partition's tombstone has no clustering key.
type TombstoneKey = (Table, Bytes, Option<Bytes>);

/// What all owners share.
pub(super) struct Store {
    pub(super) rows: Arc<Embedded>,
    pub(super) is_full: AtomicBool,
    keeps_tombstones: bool,
    partitions: Mutex<BTreeSet<(Table, Bytes)>>,
    /// The timestamps of deletes.
    tombstones: Mutex<BTreeMap<TombstoneKey, i64>>,
}

impl Store {
    pub(super) fn new(keeps_tombstones: bool) -> Arc<Self> {
        let options = Options {
            reserve_bytes: 0,
            cache_bytes: 1 << 20,
            die: Arc::new(|_| ()),
            ..Options::new("unused")
        };
        Arc::new(Self {
            rows: open_at(Box::new(Disk::new()), options).unwrap(),
            is_full: AtomicBool::new(false),
            keeps_tombstones,
            partitions: Mutex::default(),
            tombstones: Mutex::default(),
        })
    }

    pub(super) fn write(&self, mut mutations: Vec<Mutation>) -> Pending<Result<(), WriteError>> {
        mutations.retain(|mutation| self.takes_effect(mutation));
        if mutations.is_empty() {
            return Box::pin(std::future::ready(Ok(())));
        }
        self.rows.write(Batch { mutations })
    }

    fn takes_effect(&self, mutation: &Mutation) -> bool {
        let mut tombstones = self.tombstones.lock();
        let (key, timestamp) = match mutation.clone() {
            Mutation::Put { table, partition, clustering, timestamp, .. } => {
                self.partitions.lock().insert((table, partition.clone()));
                let covering = [Some(clustering), None].map(|row| (table, partition.clone(), row));
                let deleted = covering.iter().filter_map(|key| tombstones.get(key)).max();
                return !self.keeps_tombstones || deleted.is_none_or(|deleted| *deleted < timestamp);
            }
            Mutation::Delete { table, partition, clustering, timestamp } => {
                ((table, partition, Some(clustering)), timestamp)
            }
            Mutation::DeletePartition { table, partition } => ((table, partition, None), i64::MAX),
        };
        let known = tombstones.entry(key).or_insert(timestamp);
        *known = timestamp.max(*known);
        true
    }

    /// The table of every live row whose keys or value contain the text.
    pub(super) async fn find(&self, text: &str) -> Vec<Table> {
        let (partitions, mut found) = (self.partitions.lock().clone(), Vec::new());
        for (table, partition) in partitions {
            for row in reading::partition(&*self.rows, table, partition.clone(), Bytes::new()).await.unwrap()
            {
                let bytes = [&partition[..], &row.clustering, &row.value].concat();
                found.extend(String::from_utf8_lossy(&bytes).contains(text).then_some(table));
            }
        }
        found
    }

    /// The number of live rows in the partitions of a table that start with `prefix`.
    pub(super) async fn count(&self, table: Table, prefix: &[u8]) -> usize {
        let (partitions, mut count) = (self.partitions.lock().clone(), 0);
        for (_, partition) in
            partitions.into_iter().filter(|(of, key)| *of == table && key.starts_with(prefix))
        {
            count += reading::partition(&*self.rows, table, partition, Bytes::new()).await.unwrap().len();
        }
        count
    }
}

/// One owner's connection to the store.
pub(super) struct Connection {
    store: Arc<Store>,
    /// The writes that may still pass; `None` for all.
    allowed: Mutex<Option<usize>>,
    held: watch::Sender<Vec<Batch>>,
}

impl Connection {
    pub(super) fn new(store: Arc<Store>) -> Arc<Self> {
        Arc::new(Self { store, allowed: Mutex::default(), held: watch::Sender::default() })
    }

    pub(super) fn allow(&self, writes: Option<usize>) {
        *self.allowed.lock() = writes;
    }

    /// Completes when a write is held back.
    pub(super) async fn holds(&self) {
        self.held.subscribe().wait_for(|held| !held.is_empty()).await.unwrap();
    }

    /// Stores what was held back, even if its writer has ended, and lets the writer continue.
    pub(super) async fn release(&self) {
        self.allow(None);
        let held = self.held.borrow().clone();
        for batch in held {
            self.store.write(batch.mutations).await.unwrap();
        }
        self.held.send_replace(Vec::new());
    }
}

impl Rows for Connection {
    fn write(&self, batch: Batch) -> Pending<Result<(), WriteError>> {
        let mut allowed = self.allowed.lock();
        if *allowed != Some(0) {
            *allowed = allowed.map(|left| left - 1);
            return self.store.write(batch.mutations);
        }
        self.held.send_modify(|held| held.push(batch));
        let mut held = self.held.subscribe();
        Box::pin(async move {
            let released = held.wait_for(Vec::is_empty).await.map(drop);
            released.map_err(|error| WriteError::Unknown(error.to_string()))
        })
    }

    fn admits(&self) -> Option<Refused> {
        self.store.is_full.load(Ordering::Relaxed).then_some(Refused::Full)
    }

    fn read(&self, slice: Slice) -> Pending<Result<Page, ReadError>> {
        self.store.rows.read(slice)
    }

    fn check_fence(&self, of: FenceKey) -> Pending<Result<FenceState, ReadError>> {
        self.store.rows.check_fence(of)
    }

    fn fence(&self, of: FenceKey) -> Pending<Result<(), WriteError>> {
        self.store.rows.fence(of)
    }

    fn compare_and_set(
        &self,
        table: Table,
        key: (Bytes, Bytes),
        expected: Option<Bytes>,
        value: Bytes,
    ) -> Pending<Result<Swap, WriteError>> {
        self.store.rows.compare_and_set(table, key, expected, value)
    }
}
