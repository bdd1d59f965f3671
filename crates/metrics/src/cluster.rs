//! The metrics of Raft, the failure detector and the peer links.

use prometheus::{HistogramVec, IntCounter, IntCounterVec, IntGauge, IntGaugeVec, Registry};

use crate::held::{counter, counters, gauge, gauges, histograms};
use crate::table;

/// The handles of the cluster metrics. The values stay at zero on a single node.
#[derive(Debug)]
pub struct Cluster {
    /// Evictions that this node proposed, by reason.
    pub evictions: IntCounterVec,
    /// Attempts to mark a Kubernetes pod as not ready, by outcome.
    pub pods_unready: IntCounterVec,
    pub term: IntGauge,
    pub is_leader: IntGauge,
    pub is_voter: IntGauge,
    pub voters: IntGaugeVec,
    /// The index of the last log entry that was applied to the ownership map.
    pub applied_index: IntGauge,
    pub proposals: IntGaugeVec,
    pub nodes_up: IntGauge,
    /// The longest gap between a peer's heartbeats since the last scrape, in microseconds.
    pub heartbeat_gap_max_micros: IntGauge,
    /// The longest stall of this process since the last scrape, in microseconds.
    pub stall_max_micros: IntGauge,
    pub heartbeat_timeout_ms: IntGauge,
    pub links: IntGaugeVec,
    pub handshakes: IntGaugeVec,
    pub connected_edges: IntGauge,
    pub denied_edge_requests: IntCounterVec,
    /// The number of nodes from which this process receives heartbeats. Only an edge sets this gauge.
    pub heartbeating_nodes: IntGauge,
    pub shard_handovers: IntCounter,
    /// When the last drill ended or will end, in Unix seconds.
    pub drill_ends_at: IntGauge,
    /// Whether the Raft log's file system is full.
    pub is_disk_full: IntGauge,
    /// The time from the start of a takeover to the end of each phase, in seconds.
    pub(super) takeover_seconds: HistogramVec,
}

impl Cluster {
    pub(super) fn register(registry: &Registry) -> Self {
        let depositions = counters(registry, table::DEPOSITIONS);
        for reason in ["port_closed", "unreachable", "silent", "never_heard"] {
            depositions.with_label_values(&[reason]);
        }
        let pods_unready = counters(registry, table::PODS_UNREADY);
        for outcome in ["told", "failed"] {
            pods_unready.with_label_values(&[outcome]);
        }
        let takeovers = histograms(registry, table::TAKEOVER_SECONDS);
        for phase in ["deposed", "fenced", "read", "acknowledged"] {
            takeovers.with_label_values(&[phase, ""]);
            takeovers.with_label_values(&[phase, "true"]);
        }
        takeovers.with_label_values(&["handed_over", ""]);
        Self {
            drill_ends_at: gauge(registry, table::DRILL_END),
            is_disk_full: gauge(registry, table::RAFT_DISK_FULL),
            evictions: depositions,
            pods_unready,
            takeover_seconds: takeovers,
            term: gauge(registry, table::RAFT_TERM),
            is_leader: gauge(registry, table::RAFT_LEADS),
            is_voter: gauge(registry, table::RAFT_VOTES),
            voters: gauges(registry, table::RAFT_VOTERS),
            applied_index: gauge(registry, table::MAP_APPLIED),
            proposals: gauges(registry, table::PROPOSALS),
            nodes_up: gauge(registry, table::NODES_UP),
            heartbeat_gap_max_micros: gauge(registry, table::BEAT_GAP),
            stall_max_micros: gauge(registry, table::STALL),
            heartbeat_timeout_ms: gauge(registry, table::SUSPECT_AFTER),
            links: gauges(registry, table::LINKS),
            handshakes: handshake_gauges(registry),
            connected_edges: gauge(registry, table::EDGES),
            denied_edge_requests: edge_denied(registry),
            heartbeating_nodes: gauge(registry, table::NODES_HEARD),
            shard_handovers: counter(registry, table::HANDED_OVER),
        }
    }
}

fn edge_denied(registry: &Registry) -> IntCounterVec {
    let denied = counters(registry, table::EDGE_DENIED);
    for kind in ["who", "act", "service", "agent", "note", "queues", "recovered", "store"] {
        denied.with_label_values(&[kind]);
    }
    denied
}

/// Creates one series in advance, so that the metric is exported before the first handshake.
fn handshake_gauges(registry: &Registry) -> IntGaugeVec {
    let hellos = gauges(registry, table::PEER_HELLOS);
    hellos.with_label_values(&["welcomed"]).set(0);
    hellos
}
