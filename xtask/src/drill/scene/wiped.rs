//! Wipes all Raft disks while the nodes run. One node then bootstraps a new cluster on the same store, which
//! still holds the conversations. The old processes must detect the new cluster and exit by themselves.

use std::time::Duration;

use anyhow::{Context as _, ensure};
use holdfast_testkit::cluster::ready;
use holdfast_testkit::process::State;
use holdfast_testkit::wait::now;

use super::Scene;
use super::clock::unix_now;
use super::round::Round;
use crate::report::Bound;

const EXIT_TIMEOUT: Duration = Duration::from_secs(60);

impl Scene {
    /// Wipes the disks, bootstraps the cluster, and restarts each old process after it has exited.
    pub(super) fn wipe(&mut self, round: &mut Round) -> anyhow::Result<()> {
        let cluster = self.guard.0.clone();
        cluster.nodes().try_for_each(|node| node.wipe_raft())?;
        let bootstrapper = *round.victims.first().context("no node to bootstrap the cluster")?;
        cluster.node(bootstrapper)?.kill()?;
        cluster.start_bootstrapper(bootstrapper)?;
        let bootstrapped = unix_now();
        let mut remaining: Vec<u8> =
            cluster.node_numbers().into_iter().filter(|number| *number != bootstrapper).collect();
        let old = remaining.len();
        let began = now();
        while !remaining.is_empty() {
            ensure!(
                began.elapsed() < EXIT_TIMEOUT,
                "old processes are still running after {EXIT_TIMEOUT:?}: nodes {remaining:?}"
            );
            for number in remaining.clone() {
                let node = cluster.node(number)?;
                if node.state() == State::Gone {
                    remaining.retain(|other| *other != number);
                    // Restart the node, as a process supervisor would.
                    cluster.start(number)?;
                }
            }
            self.load.wait(Duration::from_millis(20))?;
        }
        let exit_ms = (unix_now() - bootstrapped) as f64 / 1e3;
        ready::wait_until_settled(&cluster)?;
        round.served_at = Some(unix_now());
        round.fault_window.to = unix_now();
        round.add_measurement(
            "old processes that exited on their own",
            old as f64,
            ("", Bound::AtLeast(old as f64)),
        );
        round.add_measurement("time from the new bootstrap to the last exit", exit_ms, ("ms", Bound::None));
        Ok(())
    }
}
