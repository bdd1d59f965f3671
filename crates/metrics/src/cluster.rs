//! The metrics of Raft, the failure detector and the peer links.

use prometheus::{HistogramVec, IntCounter, IntCounterVec, IntGauge, IntGaugeVec, Registry};

use crate::held::{counter, counters, gauge, gauges, histograms};
use crate::table;

/// The handles of the cluster metrics. The values stay at zero on a single node.
#[derive(Debug)]
pub struct Cluster {
    /// Evictions that this node proposed, by reason.
    pub depositions: IntCounterVec,
    /// Attempts to mark a Kubernetes pod as not ready, by outcome.
    pub pods_unready: IntCounterVec,
    /// The Raft term.
    pub term: IntGauge,
    /// Whether this node is the Raft leader.
    pub leads: IntGauge,
    /// Whether this node is a Raft voter.
    pub votes: IntGauge,
    /// Raft voters, by state.
    pub voters: IntGaugeVec,
    /// The index of the last log entry that was applied to the ownership map.
    pub applied: IntGauge,
    /// Proposals of this node, by outcome.
    pub proposals: IntGaugeVec,
    /// Nodes that are up.
    pub nodes_up: IntGauge,
    /// The longest gap between a peer's heartbeats since the last scrape, in microseconds.
    pub longest_gap: IntGauge,
    /// The longest stall of this process since the last scrape, in microseconds.
    pub longest_stall: IntGauge,
    /// The current heartbeat timeout, in milliseconds.
    pub suspect_after: IntGauge,
    /// Peer links, by state.
    pub links: IntGaugeVec,
    /// Peer handshakes, by outcome.
    pub hellos: IntGaugeVec,
    /// Edges that are connected.
    pub edges: IntGauge,
    /// Denied edge requests, by kind.
    pub edge_denied: IntCounterVec,
    /// The number of nodes from which this process receives heartbeats. Only an edge sets this gauge.
    pub nodes_heard: IntGauge,
    /// Shards that were handed over.
    pub handed_over: IntCounter,
    /// When the last drill ended or will end, in Unix seconds.
    pub drill_end: IntGauge,
    /// Whether the Raft log's file system is full.
    pub disk_full: IntGauge,
    /// The time from the start of a takeover to the end of each phase, in seconds.
    pub(super) takeovers: HistogramVec,
}

impl Cluster {
    pub(super) fn register(registry: &Registry) -> Self {
        let depositions = counters(registry, table::DEPOSITIONS);
        for why in ["port_closed", "unreachable", "silent", "never_heard"] {
            depositions.with_label_values(&[why]);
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
            drill_end: gauge(registry, table::DRILL_END),
            disk_full: gauge(registry, table::RAFT_DISK_FULL),
            depositions,
            pods_unready,
            takeovers,
            term: gauge(registry, table::RAFT_TERM),
            leads: gauge(registry, table::RAFT_LEADS),
            votes: gauge(registry, table::RAFT_VOTES),
            voters: gauges(registry, table::RAFT_VOTERS),
            applied: gauge(registry, table::MAP_APPLIED),
            proposals: gauges(registry, table::PROPOSALS),
            nodes_up: gauge(registry, table::NODES_UP),
            longest_gap: gauge(registry, table::BEAT_GAP),
            longest_stall: gauge(registry, table::STALL),
            suspect_after: gauge(registry, table::SUSPECT_AFTER),
            links: gauges(registry, table::LINKS),
            hellos: hellos(registry),
            edges: gauge(registry, table::EDGES),
            edge_denied: edge_denied(registry),
            nodes_heard: gauge(registry, table::NODES_HEARD),
            handed_over: counter(registry, table::HANDED_OVER),
        }
    }
}

fn edge_denied(registry: &Registry) -> IntCounterVec {
    let denied = counters(registry, table::EDGE_DENIED);
    for what in ["who", "act", "service", "agent", "note", "queues", "recovered", "store"] {
        denied.with_label_values(&[what]);
    }
    denied
}

/// Creates one series in advance, so that the metric is exported before the first handshake.
fn hellos(registry: &Registry) -> IntGaugeVec {
    let hellos = gauges(registry, table::PEER_HELLOS);
    hellos.with_label_values(&["welcomed"]).set(0);
    hellos
}
