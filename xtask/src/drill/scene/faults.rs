//! Injects each scenario's fault, and records the measurements in the `Round`.

use std::time::Duration;

use anyhow::Context as _;
use holdfast_testkit::cluster::ready;
use holdfast_testkit::cluster::snapshot::Snapshot;
use holdfast_testkit::wait::{now, pause};

use super::Scene;
use super::clock::unix_now;
use super::hog::CpuHog;
use super::round::Round;
use crate::drill::scenario::{OUTAGE_TIME, SECOND_KILL_DELAY, Scenario};
use crate::report::Bound;

/// The interval between scrapes of a node that has just been resumed.
const SCRAPE_INTERVAL: Duration = Duration::from_millis(2);
/// How long a resumed node is observed.
const OBSERVE_FOR: Duration = Duration::from_secs(5);

impl Scene {
    pub fn run_scenario(&mut self, round: &mut Round) -> anyhow::Result<()> {
        match round.scenario {
            Scenario::KillFollower
            | Scenario::KillLeader
            | Scenario::TwoInARow
            | Scenario::AddressOwner
            | Scenario::AddressEdge => self.kill(round),
            Scenario::Stop | Scenario::AddressEdgeStop => self.freeze(round),
            Scenario::Flap
            | Scenario::FlapThenHang
            | Scenario::Stutter
            | Scenario::Stuck
            | Scenario::SlowNode
            | Scenario::SlowDisk
            | Scenario::PacketLoss => self.degrade_victim(round),
            Scenario::SlowServer => self.stall_server(round),
            Scenario::SlowStore => self.slow_store(round),
            Scenario::ZoneKill => self.kill_zone(round),
            Scenario::ZoneStop => self.freeze_zone(round),
            Scenario::StoreHangs => self.hang_store(round),
            Scenario::Wiped => self.wipe(round),
            Scenario::Poison => self.run_poison(round),
            Scenario::RestartAll => self.restart_all(round),
            Scenario::Rolling => self.rolling_restart(round),
            Scenario::Upgrade => self.upgrade_and_roll_back(round),
            Scenario::AddRemove => self.add_remove(round),
            Scenario::Busy => self.saturate_cpu(round),
            Scenario::CutPeers | Scenario::CutStore | Scenario::AddressEdgeCut => {
                self.partition_victim(round)
            }
            Scenario::Silent | Scenario::FullLoad | Scenario::Crowd => {
                anyhow::bail!("`Scene::act` cannot run a scenario that has its own clients")
            }
        }
    }

    fn kill(&mut self, round: &mut Round) -> anyhow::Result<()> {
        for (index, victim) in round.victims.clone().into_iter().enumerate() {
            if index > 0 {
                pause(SECOND_KILL_DELAY);
            }
            self.cluster().node(victim)?.kill()?;
        }
        self.wait_for_takeover(round)?;
        self.wait_out_window(round)?;
        self.cluster().start_all()
    }

    fn freeze(&mut self, round: &mut Round) -> anyhow::Result<()> {
        let victim = *round.victims.first().context("no node to stop")?;
        let before = self.cluster().node(victim)?.snapshot()?;
        let began = now();
        self.cluster().node(victim)?.pause()?;
        self.wait_for_takeover(round)?;
        self.load.wait(OUTAGE_TIME.saturating_sub(began.elapsed()))?;
        self.cluster().node(victim)?.resume()?;
        if let Some(acks_after_resume) = self.acks_after_resume(victim, &before)? {
            round.add_measurement(
                "acknowledgements by a resumed node before it saw its eviction",
                acks_after_resume,
                ("", Bound::None),
            );
        }
        Ok(())
    }

    /// How many sends a resumed node acknowledged before it learned of its eviction. The count may include a
    /// send that was in flight when the node was stopped.
    fn acks_after_resume(&mut self, victim: u8, before: &Snapshot) -> anyhow::Result<Option<f64>> {
        let began = now();
        let mut acknowledged = None;
        while began.elapsed() < OBSERVE_FOR {
            self.load.ensure_running()?;
            let Ok(snapshot) = self.cluster().node(victim)?.snapshot() else { continue };
            let grown = |name: &str| snapshot.sum(name, "") - before.sum(name, "");
            if grown("holdfast_lives_ended_total") > 0.0 {
                // The node may have learned of its eviction before the first scrape, so there may be no count
                // yet.
                return Ok(acknowledged.or(Some(0.0)));
            }
            acknowledged = Some(grown("holdfast_sends_acknowledged_total"));
            pause(SCRAPE_INTERVAL);
        }
        Ok(acknowledged)
    }

    fn restart_all(&mut self, round: &mut Round) -> anyhow::Result<()> {
        self.cluster().kill_all()?;
        self.cluster().start_all()?;
        ready::wait_until_settled(self.cluster())?;
        round.served_at = Some(unix_now());
        Ok(())
    }

    pub(super) fn rolling_restart(&mut self, round: &mut Round) -> anyhow::Result<()> {
        let before = self.term();
        for number in round.victims.clone() {
            self.cluster().node(number)?.terminate()?;
            self.cluster().start(number)?;
            ready::wait_until_settled(self.cluster())?;
        }
        round.fault_window.to = unix_now();
        // Stopping the leader causes one election, and every node may be the leader when its turn comes.
        let bound = Bound::AtMost(round.victims.len() as f64);
        round.add_measurement("elections", self.term() - before, ("", bound));
        Ok(())
    }

    fn term(&self) -> f64 {
        self.snapshots()
            .iter()
            .map(|(_, snapshot)| snapshot.sum("holdfast_raft_term", ""))
            .fold(0.0, f64::max)
    }

    fn add_remove(&mut self, round: &mut Round) -> anyhow::Result<()> {
        let added = self.guard.0.add_node()?;
        round.victims.push(added);
        ready::wait_until_settled(self.cluster())?;
        self.guard.0.remove_node(added)?;
        ready::wait_until_settled(self.cluster())?;
        round.fault_window.to = unix_now();
        Ok(())
    }

    fn saturate_cpu(&mut self, round: &mut Round) -> anyhow::Result<()> {
        let cores = std::thread::available_parallelism().map_or(1, usize::from);
        // Scrape once to reset the gauge of the longest heartbeat gap.
        let _ = self.snapshots();
        let hogs: Vec<CpuHog> = (0..cores).map(|_| CpuHog::start()).collect::<Result<_, _>>()?;
        self.wait_out_window(round)?;
        drop(hogs);
        let gaps = self.snapshots();
        let gaps = gaps.iter().map(|(_, snapshot)| snapshot.sum("holdfast_beat_gap_microseconds", "") / 1e3);
        round.add_measurement("longest heartbeat gap", gaps.fold(0.0, f64::max), ("ms", Bound::None));
        Ok(())
    }
}
