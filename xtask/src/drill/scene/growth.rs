//! The scenario without a fault. It measures Raft traffic, memory and log size in an idle cluster and under
//! full load, to show that Raft's cost does not grow with the number of messages.

use std::path::Path;
use std::time::Duration;

use holdfast_testkit::cluster::control::Cluster;
use holdfast_testkit::cluster::ready;
use holdfast_testkit::wait::{now, pause};

use super::clock::{micros, unix_now};
use super::round::Round;
use super::snapshots;
use crate::drill::observe::window::Span;
use crate::drill::play::{LoadOptions, LoadProcess};
use crate::drill::scenario::Scenario;
use crate::report::Bound;

/// How long to wait for conversations to start and be assigned to agents. The measurement excludes that work,
/// which is not part of the cost of messages.
const SETTLE_TIME: Duration = Duration::from_secs(20);
/// The maximum number of Raft entries per second. Periodic checks of the leader and the voters may cause a
/// few entries.
const RAFT_ENTRIES_PER_SEC_MAX: f64 = 0.2;

/// A snapshot of the nodes' metrics and resource usage.
struct Snapshot {
    /// The highest Raft log index that any node has applied.
    raft_index: f64,
    map_proposals: f64,
    acked_messages: f64,
    store_requests: f64,
    memory_mib: f64,
    raft_log_kib: f64,
}

impl Snapshot {
    fn of(cluster: &Cluster) -> Self {
        let snapshots = snapshots(cluster);
        let sum = |name: &str| snapshots.iter().map(|(_, snapshot)| snapshot.sum(name, "")).sum();
        let applied = snapshots.iter().map(|(_, snapshot)| snapshot.sum("holdfast_map_applied", ""));
        let memory = cluster.nodes().filter_map(|node| Some(node.pid_and_memory()?.1 as f64));
        Self {
            raft_index: applied.fold(0.0, f64::max),
            map_proposals: sum("holdfast_proposals"),
            acked_messages: sum("holdfast_sends_acknowledged_total"),
            store_requests: sum("holdfast_cassandra_requests_total"),
            memory_mib: memory.sum(),
            raft_log_kib: cluster.nodes().map(|node| directory_bytes(&node.raft_dir())).sum::<u64>() as f64
                / 1024.0,
        }
    }
}

/// The total size of a directory in bytes. Files that disappear during the scan count as zero.
fn directory_bytes(folder: &Path) -> u64 {
    let Ok(entries) = std::fs::read_dir(folder) else { return 0 };
    let of = |entry: std::fs::DirEntry| match entry.metadata() {
        Ok(metadata) if metadata.is_dir() => directory_bytes(&entry.path()),
        Ok(metadata) => metadata.len(),
        Err(_) => 0,
    };
    entries.flatten().map(of).sum()
}

/// Measures the cluster first while it is idle, and then under load. Also returns the verdict of the load
/// run.
pub fn run_round(
    cluster: &Cluster,
    number: u32,
    options: &LoadOptions,
    history: &Path,
    window: Duration,
) -> anyhow::Result<(Round, (bool, String))> {
    ready::wait_until_settled(cluster)?;
    let from = unix_now();
    let before = Snapshot::of(cluster);
    pause(window);
    let at = unix_now();
    let mut round = Round::new(Scenario::FullLoad, number, Vec::new(), Span { from, to: at }, at);
    add_measurements(&mut round, "0", &before, &Snapshot::of(cluster), window.as_secs_f64());
    let mut load = LoadProcess::start(cluster, options, None, history)?;
    load.wait_for_acks(cluster, f64::from(options.sessions))?;
    load.wait(SETTLE_TIME)?;
    // Measure two intervals, to distinguish continuous growth from a one-time cost.
    for half in ["full load", "full load, second interval"] {
        let began = now();
        let before = Snapshot::of(cluster);
        load.wait(window)?;
        add_measurements(&mut round, half, &before, &Snapshot::of(cluster), began.elapsed().as_secs_f64());
    }
    round.fault_window.to = round.fault_window.from + micros(window * 2 + SETTLE_TIME);
    round.settled_at = unix_now();
    Ok((round, load.finish()?))
}

fn add_measurements(round: &mut Round, load: &str, before: &Snapshot, after: &Snapshot, seconds: f64) {
    let mut rate = |label: &str, grown: f64, bound| {
        round.add_measurement(format!("{label} per second at {load}"), grown / seconds, ("", bound));
    };
    rate("messages", after.acked_messages - before.acked_messages, Bound::None);
    rate("Cassandra requests", after.store_requests - before.store_requests, Bound::None);
    rate("proposals", after.map_proposals - before.map_proposals, Bound::AtMost(RAFT_ENTRIES_PER_SEC_MAX));
    rate("Raft log entries", after.raft_index - before.raft_index, Bound::AtMost(RAFT_ENTRIES_PER_SEC_MAX));
    round.add_measurement(format!("memory of all nodes at {load}"), after.memory_mib, ("MiB", Bound::None));
    round.add_measurement(format!("Raft logs at {load}"), after.raft_log_kib, ("KiB", Bound::None));
}
