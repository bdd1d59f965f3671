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
pub enum Kind {
    /// Puts and deletes.
    Write,
    /// A page of a slice.
    Read,
    /// A fence check.
    FenceCheck,
    /// A compare-and-set.
    Claim,
    /// A liveness probe of an idle session.
    Pulse,
}

impl Kind {
    /// Every kind.
    pub const ALL: [Self; 5] = [Self::Write, Self::Read, Self::FenceCheck, Self::Claim, Self::Pulse];

    /// The label of a metric.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::Write => "write",
            Self::Read => "read",
            Self::FenceCheck => "look",
            Self::Claim => "claim",
            Self::Pulse => "pulse",
        }
    }
}

/// Why a request failed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Fault {
    /// The driver or the server timed out.
    Timeout,
    /// The coordinator sees too few live replicas.
    Unavailable,
    Overloaded,
    /// No connection, or one that broke.
    Connection,
    /// Replicas failed, usually because of too many tombstones.
    Failure,
    /// Any other error, such as a bug or an unexpected schema.
    Other,
}

impl Fault {
    /// Every fault.
    pub const ALL: [Self; 6] =
        [Self::Timeout, Self::Unavailable, Self::Overloaded, Self::Connection, Self::Failure, Self::Other];

    /// The label of a metric.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::Timeout => "timeout",
            Self::Unavailable => "unavailable",
            Self::Overloaded => "overloaded",
            Self::Connection => "connection",
            Self::Failure => "failure",
            Self::Other => "other",
        }
    }
}

/// Requests of one kind.
#[derive(Debug, Default)]
pub struct Requests {
    /// Completed requests, including failures.
    pub done: AtomicU64,
    /// In flight now.
    pub in_flight: AtomicI64,
    /// The total latency of successful requests.
    pub micros: AtomicU64,
    /// Successful requests per bucket of [`LATENCY_BUCKETS_MICROS`], not cumulative. The last has no upper
    /// bound.
    pub buckets: [AtomicU64; LATENCY_BUCKETS_MICROS.len() + 1],
    /// Failed requests, by [`Fault`].
    pub faults: [AtomicU64; Fault::ALL.len()],
}

/// Counters and gauges of one store.
#[derive(Debug, Default)]
pub struct Stats {
    /// By [`Kind`].
    pub requests: [Requests; Kind::ALL.len()],
    /// Requests that were retried at another server.
    pub retries: AtomicU64,
    /// Requests that were sent to a second server because the first was slow.
    pub speculated: AtomicU64,
    pub(crate) slow_servers: crate::connect::slow_servers::SlowServers,
    /// Write requests that carried more than one row.
    pub batches: AtomicU64,
    /// Rows put or deleted.
    pub rows: AtomicU64,
    /// Bytes of keys and values in those rows.
    pub bytes: AtomicU64,
    /// Groups of rows that shared another group's request.
    pub merged: AtomicU64,
    /// Groups of rows that wait to be sent.
    pub queued: AtomicI64,
    /// Batches that wait or are in flight.
    pub held: AtomicI64,
    /// Bytes of keys and values in those batches.
    pub held_bytes: AtomicI64,
    /// Batches rejected because the queues were full or the circuit breaker was open.
    pub refused_busy: AtomicU64,
    /// Ranges that the server rejected, and that were then read in pieces.
    pub halved: AtomicU64,
    /// Slices that were read with another slice's request.
    pub read_together: AtomicU64,
    /// Rows that reads returned.
    pub rows_read: AtomicU64,
    /// The driver's TCP connections, at the last poll.
    pub connections: AtomicI64,
    /// Whether there is a session.
    pub connected: AtomicBool,
    /// Sessions opened.
    pub connects: AtomicU64,
    /// Failed attempts to open a session.
    pub connect_failures: AtomicU64,
    /// Whether the circuit breaker is open.
    pub circuit_open: AtomicBool,
    /// Times that the circuit opened.
    pub circuit_opened: AtomicU64,
    /// The estimated median latency of all requests, in microseconds.
    median_micros: AtomicU64,
}

/// Each sample moves the estimated median by `median / MEDIAN_STEPS`.
const MEDIAN_STEPS: u64 = 512;
/// The smallest step, in microseconds.
const MEDIAN_STEP_MIN: u64 = 10;

impl Stats {
    /// The requests of a kind.
    #[must_use]
    pub fn of(&self, kind: Kind) -> &Requests {
        &self.requests[kind as usize]
    }

    /// The estimated median latency.
    #[must_use]
    pub fn median(&self) -> Duration {
        Duration::from_micros(self.median_micros.load(Relaxed))
    }

    pub(super) fn sent(&self, kind: Kind) {
        self.of(kind).in_flight.fetch_add(1, Relaxed);
    }

    /// Counts the end of a request that [`Self::sent`] counted.
    pub(super) fn ended(&self, kind: Kind, took: Duration, fault: Option<Fault>) {
        let requests = self.of(kind);
        requests.in_flight.fetch_sub(1, Relaxed);
        requests.done.fetch_add(1, Relaxed);
        let micros = u64::try_from(took.as_micros()).unwrap_or(u64::MAX);
        self.step_median(micros);
        if let Some(fault) = fault {
            requests.faults[fault as usize].fetch_add(1, Relaxed);
            return;
        }
        let bucket = LATENCY_BUCKETS_MICROS.iter().position(|bound| micros <= *bound);
        requests.buckets[bucket.unwrap_or(LATENCY_BUCKETS_MICROS.len())].fetch_add(1, Relaxed);
        requests.micros.fetch_add(micros, Relaxed);
    }

    /// The latency above which a request counts as slow, given the current median.
    #[must_use]
    pub fn late_after(&self) -> Duration {
        let medians = self.median().saturating_mul(limits::CASSANDRA_LATE_MEDIANS);
        medians.max(Duration::from_millis(limits::CASSANDRA_LATE_MS))
    }

    /// Moves the estimate one step toward the sample, so that it settles at the median. Steps are small
    /// because responses come in bursts: if a burst of fast responses lowered the estimate sharply, the next
    /// pause would trigger speculative execution for every request. A step that is lost in a race does not
    /// matter.
    fn step_median(&self, micros: u64) {
        let median = self.median_micros.load(Relaxed);
        let step = (median / MEDIAN_STEPS).max(MEDIAN_STEP_MIN);
        let next = if micros > median { median + step } else { median.saturating_sub(step) };
        self.median_micros.store(next, Relaxed);
    }
}
