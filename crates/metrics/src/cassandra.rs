//! The metrics of the Cassandra store and of its preflight checks. The store keeps its own counts, which are
//! copied into these metrics before each scrape.

use prometheus::{IntCounter, IntCounterVec, IntGauge, IntGaugeVec, Registry};

use crate::copied::Copied;
use crate::held::{counter, counters, gauge, gauges, kept};
use crate::table;

/// The handles of the Cassandra metrics. The values stay at zero with the embedded store.
#[derive(Debug)]
pub struct Cassandra {
    /// Requests, by kind and outcome.
    requests: IntCounterVec,
    /// The latency of successful requests, by kind.
    pub seconds: Copied,
    /// The number of requests in flight, by kind.
    pub in_flight: IntGaugeVec,
    /// Requests that were retried at another server.
    pub retries: IntCounter,
    /// Requests that were sent to a second server because the first was slow.
    pub speculated: IntCounter,
    /// Writes of more than one row.
    pub batches: IntCounter,
    /// Rows written.
    pub rows: IntCounter,
    /// Bytes written.
    pub bytes: IntCounter,
    /// Row groups that were merged into another group's request. A row group is the part of a batch that
    /// belongs to one partition.
    pub merged: IntCounter,
    /// Reads that were merged into another read's request.
    pub read_together: IntCounter,
    /// Rows read.
    pub rows_read: IntCounter,
    /// Range reads that Cassandra rejected and that were retried in two halves.
    pub halved: IntCounter,
    /// Row groups that are waiting to be sent.
    pub queued: IntGauge,
    /// Bytes that are queued or in flight.
    pub held_bytes: IntGauge,
    /// Batches rejected because the queue was full or Cassandra was unavailable.
    pub refused: IntCounter,
    /// Connections to all servers.
    pub connections: IntGauge,
    /// Whether the driver has a Cassandra session.
    pub connected: IntGauge,
    /// Cassandra sessions that were opened.
    pub connects: IntCounter,
    /// Failed attempts to open a session.
    pub connect_failures: IntCounter,
    /// Whether the circuit breaker is open.
    pub circuit_open: IntGauge,
    /// Times that the circuit breaker opened.
    pub circuit_opened: IntCounter,
    assumptions: IntGaugeVec,
}

impl Cassandra {
    pub(super) fn register(registry: &Registry) -> Self {
        Self {
            requests: counters(registry, table::CASSANDRA_REQUESTS),
            seconds: kept(registry, Ok(Copied::new(table::CASSANDRA_SECONDS))),
            in_flight: gauges(registry, table::CASSANDRA_IN_FLIGHT),
            retries: counter(registry, table::CASSANDRA_RETRIES),
            speculated: counter(registry, table::CASSANDRA_SPECULATED),
            batches: counter(registry, table::CASSANDRA_BATCHES),
            rows: counter(registry, table::CASSANDRA_ROWS),
            bytes: counter(registry, table::CASSANDRA_BYTES),
            merged: counter(registry, table::CASSANDRA_MERGED),
            read_together: counter(registry, table::CASSANDRA_READ_TOGETHER),
            rows_read: counter(registry, table::CASSANDRA_ROWS_READ),
            halved: counter(registry, table::CASSANDRA_HALVED),
            queued: gauge(registry, table::CASSANDRA_QUEUED),
            held_bytes: gauge(registry, table::CASSANDRA_HELD_BYTES),
            refused: counter(registry, table::CASSANDRA_REFUSED),
            connections: gauge(registry, table::CASSANDRA_CONNECTIONS),
            connected: gauge(registry, table::CASSANDRA_CONNECTED),
            connects: counter(registry, table::CASSANDRA_CONNECTS),
            connect_failures: counter(registry, table::CASSANDRA_CONNECT_FAILURES),
            circuit_open: gauge(registry, table::CASSANDRA_CIRCUIT_OPEN),
            circuit_opened: counter(registry, table::CASSANDRA_CIRCUIT_OPENED),
            assumptions: gauges(registry, table::STORE_ASSUMPTION),
        }
    }

    /// Sets the request counter of one kind and outcome. The argument `now` is the store's own running total.
    pub fn requests(&self, kind: &'static str, outcome: &'static str, now: u64) {
        crate::catch_up(&self.requests.with_label_values(&[kind, outcome]), now);
    }

    /// Sets the result of one preflight check: 0 for ok, 1 for a warning and 2 for an error.
    pub fn assumption(&self, code: &'static str, severity: i64) {
        self.assumptions.with_label_values(&[code]).set(severity);
    }
}
