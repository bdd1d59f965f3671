//! The scenarios in which Cassandra fails. In the zone scenarios, a Cassandra server and a Holdfast node fail
//! together. In the other scenario, all Cassandra servers hang briefly.

use std::time::Duration;

use anyhow::Context as _;
use holdfast_testkit::cassandra::Cluster as Servers;
use holdfast_testkit::wait::now;

use super::Scene;
use super::round::Round;
use crate::drill::scenario::OUTAGE_TIME;
use crate::report::Bound;

/// How many milliseconds all servers hang in successive rounds. The short durations resemble garbage
/// collection pauses; the longest duration makes the Cassandra driver's connections time out.
const HANG_DURATIONS_MS: [u64; 4] = [750, 1_100, 900, 10_000];

impl Scene {
    /// Kills a node and a Cassandra server, and restarts them after the fault's window.
    pub(super) fn kill_zone(&mut self, round: &mut Round) -> anyhow::Result<()> {
        let (victim, server) = self.zone_victims(round)?;
        self.servers()?.kill(server)?;
        self.cluster().node(victim)?.kill()?;
        self.wait_for_takeover(round)?;
        self.wait_out_window(round)?;
        self.servers()?.start_and_wait(&[server])?;
        self.cluster().start_all()?;
        self.wait_until_caught_up()
    }

    /// Freezes a node and a Cassandra server for a while.
    pub(super) fn freeze_zone(&mut self, round: &mut Round) -> anyhow::Result<()> {
        let (victim, server) = self.zone_victims(round)?;
        let began = now();
        self.servers()?.pause(server)?;
        self.cluster().node(victim)?.pause()?;
        let seen = self.wait_for_takeover(round);
        let waited = seen.and_then(|()| self.wait_remaining(began.elapsed()));
        // Resume the server and the node even after an error.
        self.servers()?.resume(server)?;
        self.cluster().node(victim)?.resume()?;
        waited?;
        self.wait_until_caught_up()
    }

    /// Freezes all Cassandra servers for a while. No node can reach Cassandra, so a takeover would not help,
    /// and every node must keep its shards. The round fails if a node's incarnation (its period of cluster
    /// membership) ends, for example through an eviction.
    pub(super) fn hang_store(&mut self, round: &mut Round) -> anyhow::Result<()> {
        let servers = self.servers()?.clone();
        let each = |act: fn(&Servers, u8) -> anyhow::Result<()>| {
            (1..=servers.settings.nodes).map(|server| act(&servers, server)).fold(Ok(()), Result::and)
        };
        let turn = usize::try_from(round.number - 1)? % HANG_DURATIONS_MS.len();
        let before = self.ended_incarnations();
        let waited = each(Servers::pause)
            .and_then(|()| self.load.wait(Duration::from_millis(HANG_DURATIONS_MS[turn])));
        // Resume the servers even after an error.
        each(Servers::resume)?;
        waited?;
        self.wait_out_window(round)?;
        let ended = self.ended_incarnations() - before;
        round.add_measurement("nodes whose incarnation ended", ended, ("", Bound::AtMost(0.0)));
        Ok(())
    }

    fn ended_incarnations(&self) -> f64 {
        self.snapshots().iter().map(|(_, snapshot)| snapshot.sum("holdfast_lives_ended_total", "")).sum()
    }

    /// Waits until the failed Cassandra server has received the writes that it missed, so that the next round
    /// starts with identical replicas.
    pub(super) fn wait_until_caught_up(&self) -> anyhow::Result<()> {
        let took = self.servers()?.wait_for_hints()?;
        eprintln!("    the server caught up on missed writes after {:.1} s", took.as_secs_f64());
        Ok(())
    }

    fn wait_remaining(&mut self, elapsed: Duration) -> anyhow::Result<()> {
        self.load.wait(OUTAGE_TIME.saturating_sub(elapsed))
    }

    /// The node and the Cassandra server that fail together. Each round uses the next server.
    fn zone_victims(&self, round: &Round) -> anyhow::Result<(u8, u8)> {
        let victim = *round.victims.first().context("the round has no victim")?;
        let nodes = u32::from(self.servers()?.settings.nodes);
        Ok((victim, 1 + u8::try_from(round.number % nodes)?))
    }

    pub(super) fn servers(&self) -> anyhow::Result<&Servers> {
        self.servers.as_ref().context("this scenario requires that the drill start the Cassandra servers")
    }
}
