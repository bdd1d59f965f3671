//! Builds the cluster report from one node's local state.

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use holdfast_base::types::Time;
use holdfast_cluster::Status;
use holdfast_cluster::ownership::{self, Incarnation, Map, NodeName, ShardOwnership, State};
use holdfast_shard::takeovers::{TakeoverEntry, TakeoverKind, reason_label};

use crate::ops::cluster::{Node, Phase, Raft, Report, Shard, Takeover};

pub(super) struct NodeView<'a> {
    pub node: &'a NodeName,
    pub at: Time,
    pub map: &'a Map,
    pub status: Status,
    pub connected_edges: usize,
    /// The state of each link, by peer name.
    pub links: BTreeMap<String, &'static str>,
}

pub(super) fn build(view: NodeView<'_>, entries: &[TakeoverEntry]) -> Report {
    Report {
        node: view.node.0.clone(),
        release: env!("CARGO_PKG_VERSION").to_owned(),
        at: view.at.0,
        generation: view.map.generation(),
        level: view.map.feature_level(),
        nodes: nodes(&view),
        shards: shards(view.map),
        edges: view.connected_edges,
        takeovers: entries.iter().map(takeover).collect(),
        raft: raft(view.status),
        cluster: String::new(),
        store: None,
    }
}

fn nodes(NodeView { map, status, links, .. }: &NodeView<'_>) -> Vec<Node> {
    let members = status.voters.iter().chain(&status.learners);
    let names: BTreeSet<&NodeName> = map.nodes().keys().chain(members).collect();
    let node = |name: &NodeName| Node {
        name: name.0.clone(),
        votes: status.voters.contains(name),
        learns: status.learners.contains(name),
        leads: status.leader.as_ref() == Some(name),
        lag: status.lag.get(name).copied(),
        link: links.get(&name.0).map(|state| (*state).to_owned()),
        ..map.nodes().get(name).map_or_else(joining_node, |node| mapped_node(map, node))
    };
    names.into_iter().map(node).collect()
}

/// A Raft member that is not in the map yet.
fn joining_node() -> Node {
    Node { state: "joining".to_owned(), ..Node::default() }
}

fn mapped_node(map: &Map, node: &ownership::Node) -> Node {
    let state = match map.state(node.incarnation) {
        Some(State::Up) => "up",
        Some(State::Draining) => "draining",
        Some(State::Deposed) => "deposed",
        Some(State::Gone) | None => "gone",
    };
    let ended = map.incarnations().get(&node.incarnation).and_then(|record| record.ended);
    Node {
        incarnation: node.incarnation.0,
        state: state.to_owned(),
        ended: ended.map(|reason| reason_label(reason).to_owned()),
        zone: node.zone.clone(),
        peer: node.addresses.peer.clone(),
        doors: node.addresses.listeners.iter().map(|(name, address)| format!("{name}={address}")).collect(),
        shards: map.owned_by(node.incarnation).count(),
        level: node.level,
        ..Node::default()
    }
}

fn shards(map: &Map) -> Vec<Shard> {
    let name = |owner: Incarnation| map.incarnations().get(&owner).map(|record| record.node.0.clone());
    let shard = |(shard, ShardOwnership { owner, epoch }): (ownership::Shard, ShardOwnership)| Shard {
        shard: shard.0,
        owner: owner.and_then(name),
        epoch: epoch.to_string(),
    };
    map.shards().map(shard).collect()
}

fn raft(status: Status) -> Raft {
    Raft {
        term: status.term,
        leader: status.leader.map(|name| name.0),
        changing: status.is_changing_voters,
        last_log: status.last_log_index,
        committed: status.committed_index,
        applied: status.applied_index,
        snapshot: status.snapshot_index,
        quorum_silent_ms: status.quorum_silent_ms,
        failed: status.fatal_error,
    }
}

fn takeover(entry: &TakeoverEntry) -> Takeover {
    let rounded_ms = |elapsed: Duration| (elapsed.as_secs_f64() * 1e4).round() / 10.0;
    let phase =
        |(phase, elapsed): (&str, Duration)| Phase { phase: phase.to_owned(), ms: rounded_ms(elapsed) };
    let mut phases: Vec<(&str, Duration)> = entry.phases.completed().collect();
    // Phases can finish out of order: a session with a waiting request is opened before the lists are fully
    // read.
    phases.sort_by_key(|(_, elapsed)| *elapsed);
    Takeover {
        what: match entry.kind {
            TakeoverKind::Takeover => "takeover",
            TakeoverKind::HandOver => "hand_over",
        }
        .to_owned(),
        node: entry.former_owner.0.clone(),
        incarnation: entry.incarnation.0,
        why: entry.reason.map(|reason| reason_label(reason).to_owned()),
        found_here: entry.is_detected_here,
        at: entry.began_at.0,
        shards: entry.moved_shards,
        gained: entry.gained_shards,
        sessions: entry.sessions,
        phases: phases.into_iter().map(phase).collect(),
    }
}
