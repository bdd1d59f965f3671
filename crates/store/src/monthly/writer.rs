//! Detects monthly lists with many writes (*busy* lists), and redirects their new entries to quarter-hour
//! partitions (*buckets*).

use std::collections::BTreeMap;
use std::sync::atomic::AtomicU32;
use std::sync::atomic::Ordering::Relaxed;

use bytes::Bytes;
use parking_lot::Mutex;

use super::{bucket_partition, bucket_pointer};
use crate::rows::{Mutation, Table};

/// Once a process has written this many entries for one list and day, it uses buckets for that day. Counting
/// per day keeps small installations from creating nearly empty buckets, each of which would cost a read.
pub const BUSY_WRITES_PER_DAY: u32 = 4_000;
/// How many times [`BUSY_WRITES_PER_DAY`] may be halved. This keeps the threshold far above one customer's writes.
const THRESHOLD_HALVINGS_MAX: u32 = 3;

const DAY_MS: u64 = 86_400_000;

/// The maximum number of (list, day) pairs whose writes are counted at once.
pub const TRACKED_LISTS_MAX: usize = 4_096;

/// One process's counts of list writes.
///
/// The counts are a Misra-Gries summary, which never overestimates. A small list, such as that of one
/// customer's email address, is therefore never treated as busy and gets no pointer rows. This matters
/// because an erasure does not delete pointer rows. A count is underestimated by at most the total number of
/// writes divided by [`TRACKED_LISTS_MAX`].
#[derive(Debug, Default)]
pub struct ListWriter {
    counts: Mutex<BTreeMap<(Bytes, u64), u32>>,
    halvings: AtomicU32,
}

impl ListWriter {
    /// Halves the threshold [`BUSY_WRITES_PER_DAY`] at 8, 16 and 32 nodes. Each node counts only its own writes, so
    /// with a fixed threshold the month's partition would grow with the number of nodes.
    pub fn set_node_count(&self, nodes: usize) {
        self.halvings.store((nodes / 4).max(1).ilog2().min(THRESHOLD_HALVINGS_MAX), Relaxed);
    }

    /// Replaces each entry of a busy list with a pointer and an entry in the bucket, in this order. Every
    /// write to `record_index` must be an entry of a monthly list; other mutations are returned unchanged.
    pub fn route_to_buckets(&self, mutations: impl IntoIterator<Item = Mutation>) -> Vec<Mutation> {
        let mut placed = Vec::new();
        let threshold = BUSY_WRITES_PER_DAY >> self.halvings.load(Relaxed);
        for mut mutation in mutations {
            if let Mutation::Put { table: Table::RecordIndex, partition, clustering, .. } = &mut mutation
                && self.count_write((
                    partition.clone(),
                    !u64::from_be_bytes(bucket_pointer(clustering)) / DAY_MS,
                )) > threshold
            {
                let pointer = bucket_pointer(clustering);
                placed.push(Mutation::Put {
                    table: Table::RecordIndex,
                    partition: partition.clone(),
                    clustering: Bytes::copy_from_slice(&pointer),
                    value: Bytes::from_static(&[1]),
                    timestamp: 1,
                });
                *partition = bucket_partition(partition, pointer);
            }
            placed.push(mutation);
        }
        placed
    }

    /// Counts a write, and returns the count of its list and day.
    fn count_write(&self, list_day: (Bytes, u64)) -> u32 {
        let mut counts = self.counts.lock();
        if let Some(count) = counts.get_mut(&list_day) {
            // Cap the count, so that the counts of past days can decay to zero and be removed.
            *count = (*count + 1).min(2 * BUSY_WRITES_PER_DAY);
            return *count;
        }
        if counts.len() < TRACKED_LISTS_MAX {
            counts.insert(list_day, 1);
            return 1;
        }
        counts.retain(|_, count| {
            *count -= 1;
            *count > 0
        });
        0
    }
}
