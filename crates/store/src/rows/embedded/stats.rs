//! The embedded store's metrics. They are atomics, so updating them never blocks.

use std::sync::atomic::{AtomicBool, AtomicU64, Ordering};
use std::time::Duration;

/// Upper bounds of the commit latency histogram, in microseconds. One extra bucket counts slower commits.
pub const COMMIT_BUCKETS_MICROS: [u64; 10] =
    [250, 500, 1_000, 2_500, 5_000, 10_000, 25_000, 100_000, 500_000, 2_000_000];

/// Counters and gauges of one store. They are not updated as one atomic set.
#[derive(Debug, Default)]
pub struct Stats {
    /// Groups of writes that became durable.
    pub commits: AtomicU64,
    /// Rows put or deleted by those commits.
    pub rows: AtomicU64,
    /// Bytes of keys and values in those commits.
    pub bytes: AtomicU64,
    /// Commits per bucket of [`COMMIT_BUCKETS_MICROS`], not cumulative. The last entry is the overflow
    /// bucket.
    pub commit_buckets: [AtomicU64; COMMIT_BUCKETS_MICROS.len() + 1],
    pub commit_micros: AtomicU64,
    /// Checkpoints: flushes of the write-ahead log's changes to the database.
    pub checkpoints: AtomicU64,
    pub checkpoint_micros: AtomicU64,
    pub queue_depth: AtomicU64,
    /// The file system's free space at the last check.
    pub free_bytes: AtomicU64,
    /// Whether new input is rejected because free space is below the reserve.
    pub is_full: AtomicBool,
    /// Nonzero while file operations are failing and being retried. New input is rejected meanwhile.
    pub outages: AtomicU64,
    /// Inputs rejected because of `is_full` or `outages`.
    pub rejected_full: AtomicU64,
    /// Batches rejected because the queue was full.
    pub rejected_busy: AtomicU64,
    pub reopens: AtomicU64,
    /// Reads, each of one partition.
    pub reads: AtomicU64,
}

impl Stats {
    pub(super) fn record_commit(&self, rows: u64, bytes: u64, took: Duration) {
        let micros = u64::try_from(took.as_micros()).unwrap_or(u64::MAX);
        let bucket = COMMIT_BUCKETS_MICROS.iter().position(|bound| micros <= *bound);
        let bucket = bucket.unwrap_or(COMMIT_BUCKETS_MICROS.len());
        self.commits.fetch_add(1, Ordering::Relaxed);
        self.rows.fetch_add(rows, Ordering::Relaxed);
        self.bytes.fetch_add(bytes, Ordering::Relaxed);
        self.commit_buckets[bucket].fetch_add(1, Ordering::Relaxed);
        self.commit_micros.fetch_add(micros, Ordering::Relaxed);
    }

    pub(super) fn record_checkpoint(&self, took: Duration) {
        self.checkpoints.fetch_add(1, Ordering::Relaxed);
        let micros = u64::try_from(took.as_micros()).unwrap_or(u64::MAX);
        self.checkpoint_micros.fetch_add(micros, Ordering::Relaxed);
    }

    pub(super) fn rejects_input(&self) -> bool {
        self.is_full.load(Ordering::Relaxed) || self.outages.load(Ordering::Relaxed) > 0
    }
}
