//! The detector with real threads, sockets, processes and signals.

use std::time::Duration;

use holdfast_cluster::detector::{SuspicionReason, limits};
use holdfast_cluster::link::Peer;
use tokio::task::JoinSet;
use tokio::time::Instant;

use super::support::wait_until;
use super::watched::{ChildNode, DetectorNode};

async fn three_nodes() -> [DetectorNode; 3] {
    let nodes = [
        DetectorNode::start("a", 1).await,
        DetectorNode::start("b", 2).await,
        DetectorNode::start("c", 3).await,
    ];
    let peers: Vec<_> = nodes.iter().map(DetectorNode::peer).collect();
    for node in &nodes {
        let own = node.identity.incarnation();
        let others: Vec<Peer> = peers.iter().filter(|peer| peer.incarnation != own).cloned().collect();
        node.set_peers(&others);
    }
    nodes
}

#[tokio::test(flavor = "multi_thread")]
async fn healthy_nodes_suspect_no_peer() {
    let nodes = three_nodes().await;
    for node in &nodes {
        node.wait_for_heartbeats(40).await;
        assert!(node.suspects_nobody());
        let figures = node.detector.stats();
        assert!(
            figures.beats_sent >= 20 && figures.longest_timeout < limits::HEARTBEAT_TIMEOUT_MAX,
            "{figures:?}"
        );
    }
    nodes.iter().for_each(|node| node.detector.stop());
}

#[tokio::test(flavor = "multi_thread")]
async fn a_node_that_falls_silent_is_suspected_and_one_that_comes_back_is_not() {
    let [a, b, c] = three_nodes().await;
    a.wait_for_heartbeats(40).await;
    // Simulates a hang: the port is open and the link is up, but heartbeats stop.
    b.identity.set_incarnation(0);
    let silent = Instant::now();
    wait_until("b is suspected", || a.suspicion_of(2) == Some(SuspicionReason::TimedOut)).await;
    let waited = silent.elapsed();
    println!("suspected after {waited:?} of silence");
    assert!(waited >= limits::HEARTBEAT_TIMEOUT_MIN - limits::HEARTBEAT_INTERVAL, "{waited:?}");
    assert_eq!(a.suspicion_of(3), None);
    b.identity.set_incarnation(2);
    wait_until("heartbeats resume", || a.suspects_nobody()).await;
    assert_eq!(a.detector.stats().withdrawn_suspicions, 1);
    assert!(a.detector.stats().longest_timeout >= limits::HEARTBEAT_TIMEOUT_MIN * 2);
    drop(c);
}

#[tokio::test(flavor = "multi_thread")]
async fn heartbeats_of_a_new_incarnation_do_not_count_for_the_old_one() {
    let [a, b, _c] = three_nodes().await;
    a.wait_for_heartbeats(20).await;
    b.identity.set_incarnation(9);
    wait_until("the old incarnation times out", || a.suspicion_of(2) == Some(SuspicionReason::TimedOut))
        .await;
    a.set_peers(&[b.peer()]);
    assert!(a.suspects_nobody());
    a.wait_for_heartbeats(20).await;
    assert!(a.suspects_nobody());
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn heartbeats_continue_while_every_worker_is_busy() {
    let [a, b, _c] = three_nodes().await;
    a.wait_for_heartbeats(20).await;
    b.wait_for_heartbeats(20).await;
    let _ = a.detector.stats();
    let mut busy = JoinSet::new();
    for _ in 0..2 {
        busy.spawn(async {
            let end = Instant::now() + Duration::from_millis(1_500);
            while Instant::now() < end {
                std::hint::spin_loop();
            }
        });
    }
    busy.join_all().await;
    let figures = a.detector.stats();
    println!("longest gap {:?}, longest stall {:?}", figures.longest_gap, figures.longest_stall);
    assert!(a.suspects_nobody() && b.suspects_nobody());
    assert!(figures.longest_gap < limits::HEARTBEAT_TIMEOUT_MIN, "{figures:?}");
    assert_eq!(figures.timeout_suspicions + figures.withdrawn_suspicions, 0);
}

/// Two connected nodes: one in this process, and one in a child process.
async fn connected_pair() -> (DetectorNode, ChildNode) {
    let a = DetectorNode::start("a", 1).await;
    let b = ChildNode::start("b", 2, &a.peer());
    a.set_peers(std::slice::from_ref(&b.peer));
    a.wait_for_heartbeats(20).await;
    assert!(a.links.wait_until_up("b").await);
    (a, b)
}

#[tokio::test(flavor = "multi_thread")]
async fn a_killed_process_is_suspected_within_milliseconds() {
    let (a, b) = connected_pair().await;
    b.signal("-KILL");
    let killed = Instant::now();
    wait_until("b is suspected", || a.suspicion_of(2).is_some()).await;
    println!("suspected {:?} after the kill", killed.elapsed());
    assert_eq!(
        a.suspicion_of(2),
        Some(SuspicionReason::PortClosed),
        "the closed port is detected before the timeout"
    );
}

#[tokio::test(flavor = "multi_thread")]
async fn a_frozen_process_is_suspected_until_it_resumes() {
    let (a, b) = connected_pair().await;
    b.signal("-STOP");
    let stopped = Instant::now();
    wait_until("b is suspected", || a.suspicion_of(2).is_some()).await;
    println!("suspected {:?} after the stop", stopped.elapsed());
    assert_eq!(a.suspicion_of(2), Some(SuspicionReason::TimedOut));
    b.signal("-CONT");
    wait_until("heartbeats resume", || a.suspects_nobody()).await;
}

#[tokio::test(flavor = "multi_thread")]
async fn a_frozen_process_suspects_no_peer_when_it_resumes() {
    let (a, b) = connected_pair().await;
    b.signal("-STOP");
    // Keeps the child frozen for longer than the timeout. The heartbeats sent to it meanwhile are buffered in
    // its sockets.
    wait_until("b is suspected", || a.suspicion_of(2).is_some()).await;
    b.signal("-CONT");
    wait_until("heartbeats resume", || a.suspects_nobody()).await;
    a.wait_for_heartbeats(20).await;
    assert!(b.suspicions().is_empty(), "{:?}", b.suspicions());
    // Check that the child still detects a real failure.
    a.kill().await;
    wait_until("the dead node is suspected", || b.suspicions().len() == 1).await;
    assert!(b.suspicions()[0].contains("PortClosed"), "{:?}", b.suspicions());
}

#[tokio::test(flavor = "multi_thread")]
async fn a_node_never_suspects_itself() {
    let a = DetectorNode::start("a", 1).await;
    a.set_peers(&[a.peer()]);
    // Longer than the timeout for the first heartbeat.
    let began = Instant::now();
    wait_until("the timeout has passed", || {
        began.elapsed() > limits::FIRST_HEARTBEAT_TIMEOUT + limits::HEARTBEAT_TIMEOUT_MIN
    })
    .await;
    assert!(a.suspects_nobody());
    assert_eq!(a.detector.stats().beats_sent, 0);
}

#[tokio::test(flavor = "multi_thread")]
async fn a_node_that_dies_is_suspected_by_both_others() {
    let [a, b, c] = three_nodes().await;
    a.wait_for_heartbeats(20).await;
    c.wait_for_heartbeats(20).await;
    assert!(a.links.wait_until_up("b").await && c.links.wait_until_up("b").await);
    b.kill().await;
    wait_until("a and c suspect b", || a.suspicion_of(2).is_some() && c.suspicion_of(2).is_some()).await;
    assert_eq!((a.suspicion_of(3), c.suspicion_of(1)), (None, None));
}
