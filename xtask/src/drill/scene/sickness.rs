//! The scenarios in which a node or a Cassandra server is slow or unreliable, but does not fail.

use std::time::Duration;

use anyhow::{Context as _, ensure};
use holdfast_testkit::cluster::ready;
use holdfast_testkit::wait::now;
use serde_json::json;

use super::Scene;
use super::clock::unix_now;
use super::round::Round;
use crate::drill::cut::CutTarget;
use crate::drill::scenario::{OUTAGE_TIME, Scenario};
use crate::drill::testbed::inject;

const DEGRADED_FOR: Duration = Duration::from_secs(25);
/// The times for which a process hangs and runs in turn.
type StutterCycle = [Duration; 2];
const FLAPPING: StutterCycle = [Duration::from_secs(3), Duration::from_secs(2)];
const STUTTERING: StutterCycle = [Duration::from_millis(400), Duration::from_millis(100)];
/// The share of its packets that a node loses in each direction.
const LOSS_PERCENT: u8 = 10;

impl Scene {
    /// Makes the victim sick. The fault's window lasts until the victim has returned by itself.
    pub(super) fn degrade_victim(&mut self, round: &mut Round) -> anyhow::Result<()> {
        let victim = *round.victims.first().context("the round has no victim")?;
        match round.scenario {
            Scenario::Stutter => self.stall_node(victim, STUTTERING)?,
            Scenario::Flap => self.stall_node(victim, FLAPPING)?,
            Scenario::FlapThenHang => {
                self.stall_node(victim, FLAPPING)?;
                ready::wait_until_settled(self.cluster())?;
                self.cluster().node(victim)?.pause()?;
                self.load.wait(OUTAGE_TIME)?;
                self.cluster().node(victim)?.resume()?;
            }
            Scenario::PacketLoss => {
                let partitioner =
                    self.partitioner.as_ref().context("the nodes' links cannot be cut in this setup")?;
                let links = [CutTarget::Peers, CutTarget::Store, CutTarget::Clients];
                partitioner.drop_packets(&self.guard.0.plan, victim, &links, LOSS_PERCENT)?;
                self.load.wait(DEGRADED_FOR)?;
                partitioner.heal()?;
            }
            _ => self.inject_degradation(round.scenario, victim)?,
        }
        ready::wait_until_settled(self.cluster())?;
        round.fault_window.to = unix_now();
        // A new process has no relapses, which would lengthen its probation in later rounds.
        self.restart(victim)
    }

    fn inject_degradation(&mut self, scenario: Scenario, victim: u8) -> anyhow::Result<()> {
        let fault = match scenario {
            Scenario::Stuck => json!("stuck_workers"),
            Scenario::SlowDisk => json!({ "slow_disk": { "by_ms": 500 } }),
            _ => json!({ "slow_store": { "by_ms": 300 } }),
        };
        let began = now();
        inject(self.cluster(), victim, &fault, DEGRADED_FOR)?;
        if scenario == Scenario::SlowDisk {
            // Only a change of ownership writes to the Raft log.
            let other = self.cluster().node_numbers().into_iter().find(|number| *number != victim);
            self.restart(other.context("the cluster has one node")?)?;
        }
        self.load.wait(DEGRADED_FOR.saturating_sub(began.elapsed()))
    }

    fn restart(&self, node: u8) -> anyhow::Result<()> {
        self.cluster().node(node)?.terminate()?;
        self.cluster().start(node)
    }

    fn stall_node(&mut self, victim: u8, cycle: StutterCycle) -> anyhow::Result<()> {
        let cluster = self.cluster().clone();
        self.stall(cycle, || cluster.node(victim)?.pause(), || cluster.node(victim)?.resume())
    }

    /// Lets one Cassandra server stutter.
    pub(super) fn stall_server(&mut self, round: &mut Round) -> anyhow::Result<()> {
        let servers = self.servers()?.clone();
        ensure!(servers.settings.nodes >= 3, "this scenario needs three Cassandra servers");
        let server = 1 + u8::try_from(round.number % u32::from(servers.settings.nodes))?;
        self.stall(STUTTERING, || servers.pause(server), || servers.resume(server))?;
        round.fault_window.to = unix_now();
        self.wait_until_caught_up()
    }

    fn stall(
        &mut self,
        [hangs, runs]: StutterCycle,
        stop: impl Fn() -> anyhow::Result<()>,
        resume: impl Fn() -> anyhow::Result<()>,
    ) -> anyhow::Result<()> {
        let began = now();
        while began.elapsed() < DEGRADED_FOR {
            let waited = stop().and_then(|()| self.load.wait(hangs));
            resume()?;
            waited?;
            self.load.wait(runs)?;
        }
        Ok(())
    }

    /// Slows the store down for every node alike.
    pub(super) fn slow_store(&mut self, round: &mut Round) -> anyhow::Result<()> {
        let fault = json!({ "slow_store": { "by_ms": 300 } });
        for node in self.cluster().node_numbers() {
            inject(self.cluster(), node, &fault, DEGRADED_FOR)?;
        }
        self.load.wait(DEGRADED_FOR + OUTAGE_TIME)?;
        round.fault_window.to = unix_now();
        Ok(())
    }
}
