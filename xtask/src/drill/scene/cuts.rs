//! The network partition scenarios. [`Cuts`](crate::drill::cut::Partitioner) removes its rules on drop, so an error
//! leaves no partition behind.

use std::time::Duration;

use anyhow::Context as _;
use holdfast_testkit::wait::now;

use super::Scene;
use super::round::Round;
use crate::drill::cut::CutTarget;
use crate::drill::scenario::{OUTAGE_TIME, Scenario};
use crate::report::Bound;

impl Scene {
    /// Partitions the victim for a while, and heals the partition.
    pub(super) fn partition_victim(&mut self, round: &mut Round) -> anyhow::Result<()> {
        let victim = *round.victims.first().context("no node to partition")?;
        let from: &[CutTarget] = match round.scenario {
            Scenario::CutPeers => &[CutTarget::Peers],
            Scenario::CutStore => &[CutTarget::Store],
            _ => &[CutTarget::Peers, CutTarget::Store, CutTarget::Clients],
        };
        let began = now();
        let partitioner =
            self.partitioner.as_ref().context("the nodes' links cannot be cut in this setup")?;
        partitioner.cut(&self.cluster().plan, victim, from)?;
        self.wait_for_takeover(round)?;
        if from.contains(&CutTarget::Clients) {
            // The ops listener is cut off too, so the node's metrics cannot be read.
            self.load.wait(OUTAGE_TIME.saturating_sub(began.elapsed()))?;
        } else {
            self.check_partitioned(round, victim, OUTAGE_TIME.saturating_sub(began.elapsed()))?;
        }
        self.partitioner.as_ref().context("the nodes' links cannot be cut in this setup")?.heal()
    }

    /// Checks that the partitioned node acknowledges nothing for `time` after the failover.
    fn check_partitioned(&mut self, round: &mut Round, victim: u8, time: Duration) -> anyhow::Result<()> {
        let counted = |scene: &Self| -> anyhow::Result<f64> {
            let snapshot = scene.cluster().node(victim)?.snapshot()?;
            Ok(snapshot.sum("holdfast_sends_acknowledged_total", ""))
        };
        let before = counted(self)?;
        self.load.wait(time)?;
        if round.served_at.is_some() {
            let more = counted(self)? - before;
            round.add_measurement(
                "acknowledgements by the partitioned node after failover",
                more,
                ("", Bound::AtMost(0.0)),
            );
        }
        Ok(())
    }
}
