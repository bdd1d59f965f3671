//! The Cassandra store's metrics. They are independent atomics, so updating them never blocks.

use std::sync::atomic::Ordering::Relaxed;
use std::sync::atomic::{AtomicBool, AtomicI64, AtomicU64};
use std::time::Duration;

use holdfast_base::limits;

/// Upper bounds of the latency histogram, in microseconds. One extra bucket counts slower requests.
pub const LATENCY_BUCKETS_MICROS: [u64; 14] = [
    500, 1_000, 2_000, 5_000, 10_000, 20_000, 50_000, 100_000, 200_000, 500_000, 1_000_000, 2_000_000,
    5_000_000, 10_000_000,
];

/// What a request is for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RequestKind {
    /// Puts and deletes.
    Write,
    /// A page of a slice.
    Read,
    FenceCheck,
    /// A compare-and-set.
    Claim,
    /// A liveness probe of an idle session.
    Probe,
}

impl RequestKind {
    /// Every kind.
    pub const ALL: [Self; 5] = [Self::Write, Self::Read, Self::FenceCheck, Self::Claim, Self::Probe];

    /// The label of a metric.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::Write => "write",
            Self::Read => "read",
            Self::FenceCheck => "look",
            Self::Claim => "claim",
            Self::Probe => "pulse",
        }
    }
}

/// Why a request failed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Fault {
    Timeout,
    /// The coordinator sees too few live replicas.
    Unavailable,
    Overloaded,
    Connection,
    /// Replicas failed, usually because of too many tombstones.
    ReplicaFailure,
    /// Any other error, such as a bug or an unexpected schema.
    Other,
}

impl Fault {
    /// Every fault.
    pub const ALL: [Self; 6] = [
        Self::Timeout,
        Self::Unavailable,
        Self::Overloaded,
        Self::Connection,
        Self::ReplicaFailure,
        Self::Other,
    ];

    /// The label of a metric.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::Timeout => "timeout",
            Self::Unavailable => "unavailable",
            Self::Overloaded => "overloaded",
            Self::Connection => "connection",
            Self::ReplicaFailure => "failure",
            Self::Other => "other",
        }
    }
}

/// Requests of one kind.
#[derive(Debug, Default)]
pub struct RequestStats {
    /// Completed requests, including failures.
    pub completed: AtomicU64,
    pub in_flight: AtomicI64,
    /// The total latency of successful requests.
    pub latency_sum_micros: AtomicU64,
    /// Successful requests per bucket of [`LATENCY_BUCKETS_MICROS`], not cumulative. The last has no upper
    /// bound.
    pub latency_buckets: [AtomicU64; LATENCY_BUCKETS_MICROS.len() + 1],
    /// Failed requests, by [`Fault`].
    pub faults: [AtomicU64; Fault::ALL.len()],
}

/// Counters and gauges of one store.
#[derive(Debug, Default)]
pub struct Stats {
    /// By [`RequestKind`].
    pub requests: [RequestStats; RequestKind::ALL.len()],
    /// Requests that were retried at another server.
    pub retries: AtomicU64,
    pub speculative_requests: AtomicU64,
    pub(crate) slow_servers: crate::connect::slow_servers::SlowServers,
    pub multi_row_requests: AtomicU64,
    pub rows_written: AtomicU64,
    pub bytes_written: AtomicU64,
    /// Groups of rows that shared another group's request.
    pub merged_groups: AtomicU64,
    pub queued_groups: AtomicI64,
    pub pending_batches: AtomicI64,
    pub pending_bytes: AtomicI64,
    /// Batches rejected because the queues were full or the circuit breaker was open.
    pub rejected_batches: AtomicU64,
    /// Ranges that the server rejected, and that were then read in pieces.
    pub split_ranges: AtomicU64,
    pub combined_reads: AtomicU64,
    pub rows_read: AtomicU64,
    /// The driver's TCP connections, at the last poll.
    pub connections: AtomicI64,
    pub is_connected: AtomicBool,
    pub connects: AtomicU64,
    pub connect_failures: AtomicU64,
    pub circuit_open: AtomicBool,
    pub circuit_openings: AtomicU64,
    median_micros: AtomicU64,
}

/// Each sample moves the estimated median by `median / MEDIAN_STEPS`.
const MEDIAN_STEP_DIVISOR: u64 = 512;
const MEDIAN_STEP_MIN_MICROS: u64 = 10;

impl Stats {
    /// The requests of a kind.
    #[must_use]
    pub fn for_kind(&self, kind: RequestKind) -> &RequestStats {
        &self.requests[kind as usize]
    }

    /// The estimated median latency.
    #[must_use]
    pub fn median(&self) -> Duration {
        Duration::from_micros(self.median_micros.load(Relaxed))
    }

    pub(super) fn record_start(&self, kind: RequestKind) {
        self.for_kind(kind).in_flight.fetch_add(1, Relaxed);
    }

    /// Counts the end of a request that [`Self::record_start`] counted.
    pub(super) fn record_end(&self, kind: RequestKind, latency: Duration, fault: Option<Fault>) {
        let requests = self.for_kind(kind);
        requests.in_flight.fetch_sub(1, Relaxed);
        requests.completed.fetch_add(1, Relaxed);
        let micros = u64::try_from(latency.as_micros()).unwrap_or(u64::MAX);
        self.step_median(micros);
        if let Some(fault) = fault {
            requests.faults[fault as usize].fetch_add(1, Relaxed);
            return;
        }
        let bucket = LATENCY_BUCKETS_MICROS.iter().position(|bound| micros <= *bound);
        requests.latency_buckets[bucket.unwrap_or(LATENCY_BUCKETS_MICROS.len())].fetch_add(1, Relaxed);
        requests.latency_sum_micros.fetch_add(micros, Relaxed);
    }

    /// The latency above which a request counts as slow, given the current median.
    #[must_use]
    pub fn slow_threshold(&self) -> Duration {
        let medians = self.median().saturating_mul(limits::CASSANDRA_SLOW_WRITE_MEDIANS);
        medians.max(Duration::from_millis(limits::CASSANDRA_SLOW_WRITE_MIN_MS))
    }

    /// Moves the estimate one step toward the sample, so that it settles at the median. Steps are small
    /// because responses come in bursts: if a burst of fast responses lowered the estimate sharply, the next
    /// pause would trigger speculative execution for every request. A step that is lost in a race does not
    /// matter.
    fn step_median(&self, micros: u64) {
        let median = self.median_micros.load(Relaxed);
        let step = (median / MEDIAN_STEP_DIVISOR).max(MEDIAN_STEP_MIN_MICROS);
        let next = if micros > median { median + step } else { median.saturating_sub(step) };
        self.median_micros.store(next, Relaxed);
    }
}
