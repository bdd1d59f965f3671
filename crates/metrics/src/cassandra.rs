//! The metrics of the Cassandra store and of its preflight checks. The store keeps its own counts, which are
//! copied into these metrics before each scrape.

use prometheus::{IntCounter, IntCounterVec, IntGauge, IntGaugeVec, Registry};

use crate::copied::CopiedHistogram;
use crate::held::{counter, counters, gauge, gauges, register_collector};
use crate::table;

/// The handles of the Cassandra metrics. The values stay at zero with the embedded store.
#[derive(Debug)]
pub struct Cassandra {
    requests: IntCounterVec,
    /// The latency of successful requests, by kind.
    pub latency_seconds: CopiedHistogram,
    pub in_flight: IntGaugeVec,
    /// Requests that were retried at another server.
    pub retries: IntCounter,
    /// Requests that were sent to a second server because the first was slow.
    pub speculative_requests: IntCounter,
    /// Writes of more than one row.
    pub batches: IntCounter,
    pub rows_written: IntCounter,
    pub bytes_written: IntCounter,
    /// Row groups that were merged into another group's request. A row group is the part of a batch that
    /// belongs to one partition.
    pub merged_row_groups: IntCounter,
    pub merged_reads: IntCounter,
    pub rows_read: IntCounter,
    /// Range reads that Cassandra rejected and that were retried in two halves.
    pub split_range_reads: IntCounter,
    pub queued_row_groups: IntGauge,
    /// Bytes that are queued or in flight.
    pub pending_bytes: IntGauge,
    /// Batches rejected because the queue was full or Cassandra was unavailable.
    pub rejected_batches: IntCounter,
    pub connections: IntGauge,
    /// Whether the driver has a Cassandra session.
    pub is_connected: IntGauge,
    /// Cassandra sessions that were opened.
    pub connects: IntCounter,
    pub connect_failures: IntCounter,
    pub is_circuit_open: IntGauge,
    pub circuit_openings: IntCounter,
    preflight_results: IntGaugeVec,
}

impl Cassandra {
    pub(super) fn register(registry: &Registry) -> Self {
        Self {
            requests: counters(registry, table::CASSANDRA_REQUESTS),
            latency_seconds: register_collector(registry, Ok(CopiedHistogram::new(table::CASSANDRA_SECONDS))),
            in_flight: gauges(registry, table::CASSANDRA_IN_FLIGHT),
            retries: counter(registry, table::CASSANDRA_RETRIES),
            speculative_requests: counter(registry, table::CASSANDRA_SPECULATED),
            batches: counter(registry, table::CASSANDRA_BATCHES),
            rows_written: counter(registry, table::CASSANDRA_ROWS),
            bytes_written: counter(registry, table::CASSANDRA_BYTES),
            merged_row_groups: counter(registry, table::CASSANDRA_MERGED),
            merged_reads: counter(registry, table::CASSANDRA_READ_TOGETHER),
            rows_read: counter(registry, table::CASSANDRA_ROWS_READ),
            split_range_reads: counter(registry, table::CASSANDRA_HALVED),
            queued_row_groups: gauge(registry, table::CASSANDRA_QUEUED),
            pending_bytes: gauge(registry, table::CASSANDRA_HELD_BYTES),
            rejected_batches: counter(registry, table::CASSANDRA_REFUSED),
            connections: gauge(registry, table::CASSANDRA_CONNECTIONS),
            is_connected: gauge(registry, table::CASSANDRA_CONNECTED),
            connects: counter(registry, table::CASSANDRA_CONNECTS),
            connect_failures: counter(registry, table::CASSANDRA_CONNECT_FAILURES),
            is_circuit_open: gauge(registry, table::CASSANDRA_CIRCUIT_OPEN),
            circuit_openings: counter(registry, table::CASSANDRA_CIRCUIT_OPENED),
            preflight_results: gauges(registry, table::STORE_ASSUMPTION),
        }
    }

    /// Sets the request counter of one kind and outcome. The argument `total` is the store's own running
    /// total.
    pub fn set_requests(&self, kind: &'static str, outcome: &'static str, total: u64) {
        crate::raise_to(&self.requests.with_label_values(&[kind, outcome]), total);
    }

    /// Sets the result of one preflight check: 0 for ok, 1 for a warning and 2 for an error.
    pub fn set_preflight_result(&self, code: &'static str, severity: i64) {
        self.preflight_results.with_label_values(&[code]).set(severity);
    }
}
