//! Waits until a local cluster is serving or settled. A cluster is *serving* when every node is ready and
//! linked to all others, every shard has a worker, and Raft has one leader and enough voters. A serving
//! cluster is *settled* when its shards are spread evenly.

use std::time::Duration;

use anyhow::{Context as _, bail, ensure};
pub use holdfast_drill_analysis::history::SHARDS;

use super::control::Cluster;
use super::snapshot::Snapshot;
use crate::process::State;
use crate::wait::{Wait, now};

/// How long to wait for a cluster. A debug build on two busy cores takes most of a minute to recover a few
/// hundred sessions.
const READY_WAIT: Wait = Wait::within(Duration::from_secs(240));

/// Waits until the cluster has settled. All of its nodes must be running.
pub fn wait_until_settled(cluster: &Cluster) -> anyhow::Result<Duration> {
    wait_until(cluster, "the cluster to settle", || check_settled(cluster))
}

/// Waits until the cluster is serving, even if shards are still being handed over.
pub fn wait_until_serving(cluster: &Cluster) -> anyhow::Result<Duration> {
    wait_until(cluster, "the cluster to serve", || serving_snapshots(cluster).map(drop))
}

fn wait_until(
    cluster: &Cluster,
    description: &str,
    check: impl Fn() -> anyhow::Result<()>,
) -> anyhow::Result<Duration> {
    let began = now();
    let waited = READY_WAIT.poll(description, || match check() {
        Ok(()) => Ok(Ok(began.elapsed())),
        Err(missing) => check_alive(cluster).map(|()| Err(missing)),
    });
    waited.with_context(|| format!("the logs are in {}", cluster.plan.folder.display()))
}

/// Waits until the given node is ready, regardless of the other nodes.
pub fn wait_for_node(cluster: &Cluster, number: u8) -> anyhow::Result<Duration> {
    let node = cluster.node(number)?;
    wait_until(cluster, &format!("node {number}"), || {
        ensure!(node.snapshot()?.is_ready, "node {number} is not ready");
        Ok(())
    })
}

/// Waits until all edges are ready and receive heartbeats from every node.
pub fn wait_for_edges(cluster: &Cluster) -> anyhow::Result<Duration> {
    let began = now();
    let nodes = cluster.node_numbers().len();
    let is_connected =
        |snapshot: Snapshot| snapshot.is_ready && snapshot.count("holdfast_edge_nodes_heard") == nodes;
    for edge in cluster.edges() {
        let name = edge.slot.name();
        let log = edge.log_path();
        READY_WAIT.until(&format!("edge {name} to connect to all nodes; see {}", log.display()), || {
            ensure!(
                edge.state() != State::Gone,
                "edge {name} exited; {}:\n{}",
                log.display(),
                edge.log_excerpt()
            );
            Ok(edge.snapshot().is_ok_and(is_connected).then_some(()))
        })?;
    }
    Ok(began.elapsed())
}

/// Fails if a node has exited unexpectedly. The error includes the end of that node's log.
fn check_alive(cluster: &Cluster) -> anyhow::Result<()> {
    let started = |number: &u8| cluster.node(*number).is_ok_and(|node| node.should_be_running());
    for number in cluster.node_numbers().into_iter().filter(started) {
        let node = cluster.node(number)?;
        if node.state() == State::Gone {
            bail!("node {number} exited; {}:\n{}", node.log_path().display(), node.log_excerpt());
        }
    }
    Ok(())
}

/// Checks once whether the cluster has settled. The error names the condition that is not met yet.
pub fn check_settled(cluster: &Cluster) -> anyhow::Result<()> {
    let snapshots = serving_snapshots(cluster)?;
    let share = SHARDS / snapshots.len();
    for (number, own) in snapshots.iter().map(|(number, snapshot)| (number, snapshot.owned_shards())) {
        ensure!(
            (share..=share + 1).contains(&own),
            "node {number} owns {own} shards; expected about {share}"
        );
    }
    Ok(())
}

/// Returns a snapshot of each node. Fails unless the cluster is serving. The error names the condition that
/// is not met yet.
fn serving_snapshots(cluster: &Cluster) -> anyhow::Result<Vec<(u8, Snapshot)>> {
    let mut snapshots = Vec::new();
    for number in cluster.node_numbers() {
        let snapshot = cluster
            .node(number)?
            .snapshot()
            .with_context(|| format!("node {number} does not respond yet"))?;
        ensure!(snapshot.is_ready, "node {number} is not ready yet");
        snapshots.push((number, snapshot));
    }
    check_links(&snapshots)?;
    let owned: usize = snapshots.iter().map(|(_, snapshot)| snapshot.owned_shards()).sum();
    ensure!(owned == SHARDS, "{owned} of {SHARDS} shards are served");
    let leaders = snapshots.iter().filter(|(_, snapshot)| snapshot.is_leader()).count();
    ensure!(leaders == 1, "expected one Raft leader, found {leaders}");
    let votes = snapshots.iter().filter(|(_, snapshot)| snapshot.count("holdfast_raft_votes") == 1).count();
    let min_voters = expected_voters(cluster.plan.voters, snapshots.len());
    ensure!(votes >= min_voters, "expected at least {min_voters} Raft voters, found {votes}");
    Ok(snapshots)
}

fn check_links(snapshots: &[(u8, Snapshot)]) -> anyhow::Result<()> {
    let nodes = snapshots.len();
    for (number, snapshot) in snapshots {
        ensure!(snapshot.nodes_up() == nodes, "node {number} knows {} of {nodes} nodes", snapshot.nodes_up());
        let links = snapshot.sum("holdfast_links", "\"connected\"") as usize;
        ensure!(links + 1 == nodes, "node {number} is linked to {links} of {} peers", nodes - 1);
    }
    Ok(())
}

/// The number of Raft voters to wait for: the largest odd number that exceeds neither `wanted` nor `nodes`.
fn expected_voters(wanted: usize, nodes: usize) -> usize {
    let max_voters = wanted.min(nodes);
    if max_voters.is_multiple_of(2) { max_voters.saturating_sub(1) } else { max_voters }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_number_of_voters_is_odd() {
        let min_voters = |wanted, nodes| expected_voters(wanted, nodes);
        assert_eq!(
            [
                min_voters(3, 1),
                min_voters(3, 2),
                min_voters(3, 3),
                min_voters(3, 4),
                min_voters(5, 4),
                min_voters(5, 5)
            ],
            [1, 1, 3, 3, 3, 5]
        );
    }
}
