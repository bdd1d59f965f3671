//! All Raft disks are wiped while the processes run: one node founds the cluster anew over the conversations that are there, and
//! the old processes have to find out. Never ends them: they do.

use std::time::Duration;

use anyhow::{Context as _, ensure};
use holdfast_testkit::cluster::ready;
use holdfast_testkit::process::State;
use holdfast_testkit::wait::now;

use super::Scene;
use super::clock::unix;
use super::round::Round;
use crate::report::Bound;

/// Longest wait for the old processes to end, and for a node that has founded the cluster anew.
const FOUND_OUT: Duration = Duration::from_secs(60);

impl Scene {
    /// Wipes, founds, and starts what has ended.
    pub(super) fn wipe(&mut self, round: &mut Round) -> anyhow::Result<()> {
        let cluster = self.guard.0.clone();
        cluster.nodes().try_for_each(|node| node.wipe_raft())?;
        let founder = *round.victims.first().context("no node to bootstrap the cluster")?;
        cluster.node(founder)?.kill()?;
        cluster.start_founder(founder)?;
        let founded = unix();
        let mut left: Vec<u8> = cluster.numbers().into_iter().filter(|number| *number != founder).collect();
        let old = left.len();
        let began = now();
        while !left.is_empty() {
            ensure!(
                began.elapsed() < FOUND_OUT,
                "old processes still run after {FOUND_OUT:?}: nodes {left:?}"
            );
            for number in left.clone() {
                let node = cluster.node(number)?;
                if node.state() == State::Gone {
                    left.retain(|other| *other != number);
                    // As a supervisor of processes does.
                    cluster.start(number)?;
                }
            }
            self.play.wait(Duration::from_millis(20))?;
        }
        let found_out = (unix() - founded) as f64 / 1e3;
        ready::wait(&cluster)?;
        round.served = Some(unix());
        round.fault.to = unix();
        round.fact("old processes that exited on their own", old as f64, ("", Bound::Least(old as f64)));
        round.fact("time from the new bootstrap to the last exit", found_out, ("ms", Bound::None));
        Ok(())
    }
}
