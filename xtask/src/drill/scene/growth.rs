//! The scenario without a fault. It measures Raft traffic, memory and log size in an idle cluster and under
//! full load, to show that Raft's cost does not grow with the number of messages.

use std::path::Path;
use std::time::Duration;

use holdfast_testkit::cluster::control::Cluster;
use holdfast_testkit::cluster::ready;
use holdfast_testkit::wait::{now, pause};

use super::clock::{micros, unix};
use super::round::Round;
use super::snapshots;
use crate::drill::observe::window::Span;
use crate::drill::play::{LoadProcess, People};
use crate::drill::scenario::Scenario;
use crate::report::Bound;

/// How long to wait for conversations to start and be assigned to agents. The measurement excludes that work,
/// which is not part of the cost of messages.
const SETTLING: Duration = Duration::from_secs(20);
/// The maximum number of Raft entries per second. Periodic checks of the leader and the voters may cause a
/// few entries.
const MAX_RAFT_RATE: f64 = 0.2;

/// A snapshot of the nodes' metrics and resource usage.
struct Snapshot {
    /// The highest Raft log index that any node has applied.
    entries: f64,
    /// The number of proposals to change the ownership map.
    proposals: f64,
    /// The number of acknowledged messages.
    messages: f64,
    /// Requests to Cassandra, of every kind.
    requests: f64,
    /// The memory of all nodes, in MiB.
    memory: f64,
    /// The size of the Raft log files, in KiB.
    disk: f64,
}

impl Snapshot {
    fn of(cluster: &Cluster) -> Self {
        let snapshots = snapshots(cluster);
        let sum = |name: &str| snapshots.iter().map(|(_, snapshot)| snapshot.sum(name, "")).sum();
        let applied = snapshots.iter().map(|(_, snapshot)| snapshot.sum("holdfast_map_applied", ""));
        let memory = cluster.nodes().filter_map(|node| Some(node.about()?.1 as f64));
        Self {
            entries: applied.fold(0.0, f64::max),
            proposals: sum("holdfast_proposals"),
            messages: sum("holdfast_sends_acknowledged_total"),
            requests: sum("holdfast_cassandra_requests_total"),
            memory: memory.sum(),
            disk: cluster.nodes().map(|node| size(&node.raft())).sum::<u64>() as f64 / 1024.0,
        }
    }
}

/// The total size of a directory in bytes. Files that disappear during the scan count as zero.
fn size(folder: &Path) -> u64 {
    let Ok(entries) = std::fs::read_dir(folder) else { return 0 };
    let of = |entry: std::fs::DirEntry| match entry.metadata() {
        Ok(about) if about.is_dir() => size(&entry.path()),
        Ok(about) => about.len(),
        Err(_) => 0,
    };
    entries.flatten().map(of).sum()
}

/// Measures the cluster first while it is idle, and then under load. Also returns the verdict of the load
/// run.
pub fn round(
    (cluster, number): (&Cluster, u32),
    (people, history): (&People, &Path),
    window: Duration,
) -> anyhow::Result<(Round, (bool, String))> {
    ready::wait(cluster)?;
    let from = unix();
    let before = Snapshot::of(cluster);
    pause(window);
    let at = unix();
    let mut round = Round::new((Scenario::FullLoad, number), Vec::new(), (Span { from, to: at }, at));
    add_facts(&mut round, "0", &before, &Snapshot::of(cluster), window.as_secs_f64());
    let mut play = LoadProcess::start(cluster, (people, None), history)?;
    play.acknowledges(cluster, f64::from(people.sessions))?;
    play.wait(SETTLING)?;
    // Measure two intervals, to distinguish continuous growth from a one-time cost.
    for half in ["full load", "full load, second interval"] {
        let began = now();
        let before = Snapshot::of(cluster);
        play.wait(window)?;
        add_facts(&mut round, half, &before, &Snapshot::of(cluster), began.elapsed().as_secs_f64());
    }
    round.fault.to = round.fault.from + micros(window * 2 + SETTLING);
    round.settled = unix();
    Ok((round, play.end()?))
}

fn add_facts(round: &mut Round, load: &str, before: &Snapshot, after: &Snapshot, seconds: f64) {
    let mut rate = |what: &str, grown: f64, bound| {
        round.fact(format!("{what} per second at {load}"), grown / seconds, ("", bound));
    };
    rate("messages", after.messages - before.messages, Bound::None);
    rate("Cassandra requests", after.requests - before.requests, Bound::None);
    rate("proposals", after.proposals - before.proposals, Bound::Most(MAX_RAFT_RATE));
    rate("Raft log entries", after.entries - before.entries, Bound::Most(MAX_RAFT_RATE));
    round.fact(format!("memory of all nodes at {load}"), after.memory, ("MiB", Bound::None));
    round.fact(format!("Raft logs at {load}"), after.disk, ("KiB", Bound::None));
}
