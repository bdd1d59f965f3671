//! The scenarios in which a node or a Cassandra server is slow or unreliable, but does not fail.

use std::time::Duration;

use anyhow::{Context as _, ensure};
use holdfast_testkit::cluster::ready;
use holdfast_testkit::wait::now;
use serde_json::json;

use super::Scene;
use super::clock::unix;
use super::round::Round;
use crate::drill::cut::From;
use crate::drill::scenario::{STOPPED, Scenario};
use crate::drill::testbed::inject;

/// How long a sickness lasts.
const SICK_FOR: Duration = Duration::from_secs(25);
/// The times for which a process hangs and runs in turn.
type Rhythm = [Duration; 2];
const FLAPPING: Rhythm = [Duration::from_secs(3), Duration::from_secs(2)];
const STUTTERING: Rhythm = [Duration::from_millis(400), Duration::from_millis(100)];
/// The share of its packets that a node loses in each direction.
const LOSS_PERCENT: u8 = 10;

impl Scene {
    /// Makes the victim sick. The fault's window lasts until the victim has returned by itself.
    pub(super) fn sicken(&mut self, round: &mut Round) -> anyhow::Result<()> {
        let victim = *round.victims.first().context("the round has no victim")?;
        match round.scenario {
            Scenario::Stutter => self.stall_node(victim, STUTTERING)?,
            Scenario::Flap => self.stall_node(victim, FLAPPING)?,
            Scenario::FlapThenHang => {
                self.stall_node(victim, FLAPPING)?;
                ready::wait(self.cluster())?;
                self.cluster().node(victim)?.stop()?;
                self.play.wait(STOPPED)?;
                self.cluster().node(victim)?.resume()?;
            }
            Scenario::PacketLoss => {
                let cuts = self.cuts.as_ref().context("the nodes' links cannot be cut in this setup")?;
                let links = [From::Peers, From::Store, From::Clients];
                cuts.lose(&self.guard.0.plan, victim, &links, LOSS_PERCENT)?;
                self.play.wait(SICK_FOR)?;
                cuts.heal()?;
            }
            _ => self.inject_sickness(round.scenario, victim)?,
        }
        ready::wait(self.cluster())?;
        round.fault.to = unix();
        // A new process has no relapses, which would lengthen its probation in later rounds.
        self.restart(victim)
    }

    fn inject_sickness(&mut self, scenario: Scenario, victim: u8) -> anyhow::Result<()> {
        let fault = match scenario {
            Scenario::Stuck => json!("stuck_workers"),
            Scenario::SlowDisk => json!({ "slow_disk": { "by_ms": 500 } }),
            _ => json!({ "slow_store": { "by_ms": 300 } }),
        };
        let began = now();
        inject(self.cluster(), victim, &fault, SICK_FOR)?;
        if scenario == Scenario::SlowDisk {
            // Only a change of ownership writes to the Raft log.
            let other = self.cluster().numbers().into_iter().find(|number| *number != victim);
            self.restart(other.context("the cluster has one node")?)?;
        }
        self.play.wait(SICK_FOR.saturating_sub(began.elapsed()))
    }

    fn restart(&self, node: u8) -> anyhow::Result<()> {
        self.cluster().node(node)?.end()?;
        self.cluster().start(node)
    }

    fn stall_node(&mut self, victim: u8, rhythm: Rhythm) -> anyhow::Result<()> {
        let cluster = self.cluster().clone();
        self.stall(rhythm, || cluster.node(victim)?.stop(), || cluster.node(victim)?.resume())
    }

    /// Lets one Cassandra server stutter.
    pub(super) fn stall_server(&mut self, round: &mut Round) -> anyhow::Result<()> {
        let servers = self.servers()?.clone();
        ensure!(servers.settings.nodes >= 3, "this scenario needs three Cassandra servers");
        let server = 1 + u8::try_from(round.number % u32::from(servers.settings.nodes))?;
        self.stall(STUTTERING, || servers.pause(server), || servers.resume(server))?;
        round.fault.to = unix();
        self.caught_up()
    }

    fn stall(
        &mut self,
        [hangs, runs]: Rhythm,
        stop: impl Fn() -> anyhow::Result<()>,
        resume: impl Fn() -> anyhow::Result<()>,
    ) -> anyhow::Result<()> {
        let began = now();
        while began.elapsed() < SICK_FOR {
            let waited = stop().and_then(|()| self.play.wait(hangs));
            resume()?;
            waited?;
            self.play.wait(runs)?;
        }
        Ok(())
    }

    /// Slows the store down for every node alike.
    pub(super) fn slow_store(&mut self, round: &mut Round) -> anyhow::Result<()> {
        let fault = json!({ "slow_store": { "by_ms": 300 } });
        for node in self.cluster().numbers() {
            inject(self.cluster(), node, &fault, SICK_FOR)?;
        }
        self.play.wait(SICK_FOR + STOPPED)?;
        round.fault.to = unix();
        Ok(())
    }
}
