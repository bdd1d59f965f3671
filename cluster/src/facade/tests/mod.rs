//! Tests of `Cluster` on an in-process network.

#![expect(clippy::disallowed_methods, reason = "these tests spawn tasks directly on tokio")]

mod policy;

use std::sync::Arc;
use std::time::Duration;

use futures_util::FutureExt as _;

use super::{Cluster, Config};
use crate::ownership::{Addresses, Command, Incarnation, Join, NodeName, Nonce, Outcome, Reason, State};
use crate::transport::Peer;
use crate::transport::local::Network;

const TIMEOUT: Duration = Duration::from_secs(10);

struct Node {
    cluster: Cluster,
    _dir: tempfile::TempDir,
}

async fn start(network: &Network, name: &str) -> Node {
    start_with_sender(network, name, None).await
}

/// Starts a node that attributes all incoming pipes to `from`.
async fn start_with_sender(network: &Network, name: &str, from: Option<&str>) -> Node {
    let from = from.map(NodeName::from);
    let dir = tempfile::tempdir().unwrap();
    let cluster = Cluster::open(dir.path(), Config::new(name, name), network.transport(name)).await.unwrap();
    let serving = cluster.clone();
    network.listen(name, Arc::new(move |pipe, _| drop(tokio::spawn(serving.serve(from.clone(), pipe)))));
    Node { cluster, _dir: dir }
}

fn seed(name: &str) -> Peer {
    Peer { name: None, address: name.to_owned() }
}

async fn join_map(node: &Node, nonce: u128) -> Incarnation {
    let join = Join {
        node: node.cluster.name().clone(),
        addresses: Addresses::default(),
        zone: String::new(),
        level: 1,
        nonce: Nonce(nonce),
    };
    match node.cluster.propose(Command::Join(join), TIMEOUT).await.unwrap() {
        Outcome::Joined(incarnation) => incarnation,
        other => panic!("{other:?}"),
    }
}

/// Proposals that were sent during a partition can arrive after it heals.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn an_evicted_node_cannot_evict_others_until_it_rejoins() {
    let network = Network::default();
    let a = start_with_sender(&network, "a", Some("b")).await;
    a.cluster.bootstrap(7, 8, TIMEOUT).await.unwrap();
    let b = start(&network, "b").await;
    b.cluster.join(&[seed("a")], TIMEOUT).await.unwrap();
    let (first, second) = (join_map(&a, 1).await, join_map(&b, 2).await);
    let eviction = |incarnation| Command::Evict { incarnation, reason: Reason::Silent };
    a.cluster.propose(eviction(second), TIMEOUT).await.unwrap();
    b.cluster.propose(eviction(first), TIMEOUT).await.unwrap_err();
    assert_eq!(a.cluster.map().map.state(first), Some(State::Up));
    // A node evicts itself before it rejoins, and might not know that it has already been evicted.
    b.cluster.propose(eviction(second), TIMEOUT).await.unwrap();
    join_map(&b, 3).await;
    b.cluster.propose(eviction(first), TIMEOUT).await.unwrap();
}

#[tokio::test]
async fn the_leader_leaves_an_abandoned_joint_configuration() {
    let network = Network::default();
    let [a, b, c] = [start(&network, "a").await, start(&network, "b").await, start(&network, "c").await];
    a.cluster.bootstrap(7, 8, TIMEOUT).await.unwrap();
    for learner in [&b, &c] {
        learner.cluster.join(&[seed("a")], TIMEOUT).await.unwrap();
    }
    let all = [&a, &b, &c].map(|node| node.cluster.status().member_id);
    // Dropping the request abandons the change after its first entry.
    assert_eq!(a.cluster.core.set_voters(all.into(), false).now_or_never(), None);
    let completed = async {
        let mut ticks = tokio::time::interval(Duration::from_millis(10));
        while a.cluster.status().voters.len() < 3 || a.cluster.status().is_changing_voters {
            ticks.tick().await;
        }
    };
    tokio::time::timeout(TIMEOUT, completed).await.unwrap();
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn three_nodes_share_the_map_and_become_voters() {
    let network = Network::default();
    let a = start(&network, "a").await;
    a.cluster.bootstrap(7, 8, TIMEOUT).await.unwrap();
    let first = join_map(&a, 1).await;
    assert_eq!(a.cluster.map().map.owned_by(first).count(), 8);
    let b = start(&network, "b").await;
    b.cluster.join(&[seed("a")], TIMEOUT).await.unwrap();
    let c = start(&network, "c").await;
    c.cluster.join(&[seed("b"), seed("a")], TIMEOUT).await.unwrap();
    let second = join_map(&b, 2).await;
    assert!(b.cluster.map().map.nodes().contains_key(&NodeName::from("b")));
    join_map(&c, 3).await;
    let mut changed = a.cluster.watch_applied();
    while a.cluster.status().voters.len() < 3 {
        tokio::time::timeout(TIMEOUT, changed.changed()).await.unwrap().unwrap();
    }
    assert!(second > first);
    // If its seeds are gone, a member uses the other members that it knows.
    b.cluster.join(&[seed("nobody")], TIMEOUT).await.unwrap();
    for node in [&a, &b, &c] {
        println!("{:?}", node.cluster.status());
        node.cluster.stop().await;
    }
}
