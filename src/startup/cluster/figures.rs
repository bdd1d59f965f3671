//! Copies the cluster's counters into the metrics before each scrape.

use std::sync::Arc;

use holdfast_cluster::Cluster;
use holdfast_cluster::detector::Detector;
use holdfast_cluster::link::{LinkCounters, LinkFigures, LinkState, Links, Port};
use holdfast_cluster::ownership::{Map, NodeName, State};
use holdfast_shard::router::CenterSource as _;
use holdfast_shard::router::edge::EdgeView;

/// Copies the Raft, failure detector and link counters.
pub(super) fn record_cluster(
    cluster: &Cluster,
    detector: &Arc<Detector>,
    links: &Arc<Links>,
    counters: &LinkCounters,
) {
    let metrics = holdfast_metrics::cluster();
    let status = cluster.status();
    record_links(links, counters);
    metrics.term.set(to_i64(status.term));
    metrics.is_leader.set(i64::from(status.is_leader));
    metrics.is_voter.set(i64::from(status.is_voter));
    record_voters(&cluster.map().map, &status.voters);
    metrics.applied_index.set(to_i64(status.applied_index));
    let outcomes = [
        ("answered", status.proposals_decided),
        ("refused", status.proposals_rejected),
        ("unknown", status.proposals_unknown),
        ("unsent", status.proposals_unsent),
        ("busy", status.proposals_busy),
    ];
    for (outcome, count) in outcomes {
        metrics.proposals.with_label_values(&[outcome]).set(to_i64(count));
    }
    metrics.nodes_up.set(to_i64(cluster.map().map.in_state(State::Up).count() as u64));
    let found = detector.stats();
    metrics
        .heartbeat_gap_max_micros
        .set(to_i64(u64::try_from(found.longest_gap.as_micros()).unwrap_or(u64::MAX)));
    metrics.stall_max_micros.set(to_i64(u64::try_from(found.longest_stall.as_micros()).unwrap_or(u64::MAX)));
    metrics
        .heartbeat_timeout_ms
        .set(to_i64(u64::try_from(found.longest_timeout.as_millis()).unwrap_or(u64::MAX)));
}

/// Counts the voters that are up and down.
fn record_voters(map: &Map, voters: &[NodeName]) {
    let state = |name: &NodeName| map.nodes().get(name).and_then(|node| map.state(node.incarnation));
    let is_up = |name: &&NodeName| matches!(state(name), Some(State::Up | State::Draining));
    let up = voters.iter().filter(is_up).count();
    for (state, count) in [("up", up), ("down", voters.len() - up)] {
        holdfast_metrics::cluster().voters.with_label_values(&[state]).set(to_i64(count as u64));
    }
}

/// Copies the link states and handshake counters of a node or an edge.
pub(in crate::startup) fn record_links(links: &Links, counters: &LinkCounters) {
    record_handshakes(&counters.figures());
    let states = links.states();
    for (state, name) in LINK_STATE_LABELS {
        let count = states.iter().filter(|(_, found)| *found == state).count();
        holdfast_metrics::cluster().links.with_label_values(&[name]).set(to_i64(count as u64));
    }
}

pub(super) fn record_edge_count(port: &Port) {
    holdfast_metrics::cluster().connected_edges.set(to_i64(port.edge_count() as u64));
}

/// Copies an edge's view of the cluster.
pub(in crate::startup) fn record_edge(edge_view: &Arc<EdgeView>) {
    holdfast_metrics::cluster().heartbeating_nodes.set(to_i64(edge_view.live_node_count() as u64));
    holdfast_metrics::process().config_version.set(to_i64(edge_view.center().version));
}

fn record_handshakes(found: &LinkFigures) {
    let outcomes = [
        ("welcomed", found.welcomed),
        ("secret", found.refused_secret),
        ("named", found.refused_named),
        ("tls", found.refused_tls),
        ("broken", found.broken_hellos),
        ("crowded_out", found.crowded_out),
        ("dialed", found.dialed),
        ("refused_there", found.hellos_refused),
        ("failed_there", found.dials_failed),
    ];
    for (outcome, count) in outcomes {
        holdfast_metrics::cluster().handshakes.with_label_values(&[outcome]).set(to_i64(count));
    }
}

const LINK_STATE_LABELS: [(LinkState, &str); 6] = [
    (LinkState::Connected, "connected"),
    (LinkState::Resetting, "resetting"),
    (LinkState::PortClosed, "refused"),
    (LinkState::Unreachable, "unreachable"),
    (LinkState::TimedOut, "silent"),
    (LinkState::HelloRejected, "turned_away"),
];

pub(super) fn state_label(state: LinkState) -> &'static str {
    LINK_STATE_LABELS.iter().find(|(found, _)| *found == state).map_or("", |(_, name)| name)
}

fn to_i64(number: u64) -> i64 {
    i64::try_from(number).unwrap_or(i64::MAX)
}
