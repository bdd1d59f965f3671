//! The network partition scenarios. [`Cuts`](crate::drill::cut::Cuts) removes its rules on drop, so an error
//! leaves no partition behind.

use std::time::Duration;

use anyhow::Context as _;
use holdfast_testkit::wait::now;

use super::Scene;
use super::round::Round;
use crate::drill::cut::From;
use crate::drill::scenario::{STOPPED, Scenario};
use crate::report::Bound;

impl Scene {
    /// Partitions the victim for a while, and heals the partition.
    pub(super) fn cut(&mut self, round: &mut Round) -> anyhow::Result<()> {
        let victim = *round.victims.first().context("no node to partition")?;
        let from: &[From] = match round.scenario {
            Scenario::CutPeers => &[From::Peers],
            Scenario::CutStore => &[From::Store],
            _ => &[From::Peers, From::Store, From::Clients],
        };
        let began = now();
        let cuts = self.cuts.as_ref().context("the nodes' links cannot be cut in this setup")?;
        cuts.cut(&self.cluster().plan, victim, from)?;
        self.watch(round)?;
        if from.contains(&From::Clients) {
            // The ops listener is cut off too, so the node's metrics cannot be read.
            self.play.wait(STOPPED.saturating_sub(began.elapsed()))?;
        } else {
            self.check_partitioned(round, victim, STOPPED.saturating_sub(began.elapsed()))?;
        }
        self.cuts.as_ref().context("the nodes' links cannot be cut in this setup")?.heal()
    }

    /// Checks that the partitioned node acknowledges nothing for `time` after the failover.
    fn check_partitioned(&mut self, round: &mut Round, victim: u8, time: Duration) -> anyhow::Result<()> {
        let counted = |scene: &Self| -> anyhow::Result<f64> {
            let snapshot = scene.cluster().node(victim)?.snapshot()?;
            Ok(snapshot.sum("holdfast_sends_acknowledged_total", ""))
        };
        let before = counted(self)?;
        self.play.wait(time)?;
        if round.served.is_some() {
            let more = counted(self)? - before;
            round.fact(
                "acknowledgements by the partitioned node after failover",
                more,
                ("", Bound::Most(0.0)),
            );
        }
        Ok(())
    }
}
