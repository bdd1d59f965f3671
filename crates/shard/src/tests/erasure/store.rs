//! A store that keeps tombstones of rows and partitions as Cassandra does, and can be searched.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use bytes::Bytes;
use holdfast_store::reading;
use holdfast_store::rows::embedded::disk::Disk;
use holdfast_store::rows::embedded::{Embedded, Options, open_at};
use holdfast_store::rows::{Batch, BoxFuture, Mutation, Rows, RowsLayer, Table, WriteError, WriteRejection};
use parking_lot::Mutex;

/// A table, a partition and a clustering key. A partition's tombstone has no clustering key.
type TombstoneKey = (Table, Bytes, Option<Bytes>);

pub(super) struct TombstoneStore {
    pub(super) rows: Arc<Embedded>,
    keeps_tombstones: bool,
    partitions: Mutex<BTreeSet<(Table, Bytes)>>,
    /// The timestamps of deletes.
    tombstones: Mutex<BTreeMap<TombstoneKey, i64>>,
    /// The timestamps of record parts, which the embedded store ignores.
    part_timestamps: Mutex<BTreeMap<(Bytes, Bytes), i64>>,
}

impl TombstoneStore {
    pub(super) fn new(keeps_tombstones: bool) -> Arc<Self> {
        let options = Options {
            reserve_bytes: 0,
            cache_bytes: 1 << 20,
            on_fatal: Arc::new(|_| ()),
            ..Options::new("unused")
        };
        Arc::new(Self {
            rows: open_at(Box::new(Disk::new()), options).unwrap(),
            keeps_tombstones,
            partitions: Mutex::default(),
            tombstones: Mutex::default(),
            part_timestamps: Mutex::default(),
        })
    }

    fn takes_effect(&self, mutation: &Mutation) -> bool {
        let mut tombstones = self.tombstones.lock();
        let (key, timestamp) = match mutation.clone() {
            Mutation::Put { table, partition, clustering, timestamp, .. } => {
                self.partitions.lock().insert((table, partition.clone()));
                if self.keeps_tombstones && table == Table::Records {
                    let mut parts = self.part_timestamps.lock();
                    let known = parts.entry((partition.clone(), clustering.clone())).or_insert(timestamp);
                    if timestamp < *known {
                        return false;
                    }
                    *known = timestamp;
                }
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

    pub(super) async fn tables_containing(&self, text: &str) -> Vec<Table> {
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

    pub(super) async fn count_live_rows(&self, table: Table, prefix: &[u8]) -> usize {
        let (partitions, mut count) = (self.partitions.lock().clone(), 0);
        for (_, partition) in
            partitions.into_iter().filter(|(of, key)| *of == table && key.starts_with(prefix))
        {
            count += reading::partition(&*self.rows, table, partition, Bytes::new()).await.unwrap().len();
        }
        count
    }
}

impl RowsLayer for TombstoneStore {
    fn inner(&self) -> &dyn Rows {
        &*self.rows
    }

    fn on_write(&self, mut batch: Batch) -> BoxFuture<Result<(), WriteError>> {
        batch.mutations.retain(|mutation| self.takes_effect(mutation));
        if batch.mutations.is_empty() { Box::pin(std::future::ready(Ok(()))) } else { self.rows.write(batch) }
    }

    fn on_input_rejection(&self) -> Option<WriteRejection> {
        None
    }
}
