//! The scenarios in which Cassandra fails. In the zone scenarios, a Cassandra server and a Holdfast node fail
//! together. In the other scenario, all Cassandra servers hang briefly.

use std::time::Duration;

use anyhow::Context as _;
use holdfast_testkit::cassandra::Cluster as Servers;
use holdfast_testkit::wait::now;

use super::Scene;
use super::round::Round;
use crate::drill::scenario::STOPPED;
use crate::report::Bound;

/// How many milliseconds all servers hang in successive rounds. The short durations resemble garbage
/// collection pauses; the longest duration makes the Cassandra driver's connections time out.
const HANGS: [u64; 4] = [750, 1_100, 900, 10_000];

impl Scene {
    /// Kills a node and a Cassandra server, and restarts them after the fault's window.
    pub(super) fn kill_zone(&mut self, round: &mut Round) -> anyhow::Result<()> {
        let (victim, server) = self.zone(round)?;
        self.servers()?.kill(server)?;
        self.cluster().node(victim)?.kill()?;
        self.watch(round)?;
        self.let_pass(round)?;
        self.servers()?.restart(&[server])?;
        self.cluster().start_all()?;
        self.caught_up()
    }

    /// Freezes a node and a Cassandra server for a while.
    pub(super) fn stop_zone(&mut self, round: &mut Round) -> anyhow::Result<()> {
        let (victim, server) = self.zone(round)?;
        let began = now();
        self.servers()?.pause(server)?;
        self.cluster().node(victim)?.stop()?;
        let seen = self.watch(round);
        let waited = seen.and_then(|()| self.wait_remaining(began.elapsed()));
        // Resume the server and the node even after an error.
        self.servers()?.resume(server)?;
        self.cluster().node(victim)?.resume()?;
        waited?;
        self.caught_up()
    }

    /// Freezes all Cassandra servers for a while. No node can reach Cassandra, so a takeover would not help,
    /// and every node must keep its shards. The round fails if a node's incarnation (its period of cluster
    /// membership) ends, for example through an eviction.
    pub(super) fn hang_store(&mut self, round: &mut Round) -> anyhow::Result<()> {
        let servers = self.servers()?.clone();
        let each = |act: fn(&Servers, u8) -> anyhow::Result<()>| {
            (1..=servers.settings.nodes).map(|server| act(&servers, server)).fold(Ok(()), Result::and)
        };
        let turn = usize::try_from(round.number - 1)? % HANGS.len();
        let before = self.ended_incarnations();
        let waited = each(Servers::pause).and_then(|()| self.play.wait(Duration::from_millis(HANGS[turn])));
        // Resume the servers even after an error.
        each(Servers::resume)?;
        waited?;
        self.let_pass(round)?;
        let ended = self.ended_incarnations() - before;
        round.fact("nodes whose incarnation ended", ended, ("", Bound::Most(0.0)));
        Ok(())
    }

    fn ended_incarnations(&self) -> f64 {
        self.snapshots().iter().map(|(_, snapshot)| snapshot.sum("holdfast_lives_ended_total", "")).sum()
    }

    /// Waits until the failed Cassandra server has received the writes that it missed, so that the next round
    /// starts with identical replicas.
    pub(super) fn caught_up(&self) -> anyhow::Result<()> {
        let took = self.servers()?.caught_up()?;
        eprintln!("    the server caught up on missed writes after {:.1} s", took.as_secs_f64());
        Ok(())
    }

    fn wait_remaining(&mut self, elapsed: Duration) -> anyhow::Result<()> {
        self.play.wait(STOPPED.saturating_sub(elapsed))
    }

    /// The node and the Cassandra server that fail together. Each round uses the next server.
    fn zone(&self, round: &Round) -> anyhow::Result<(u8, u8)> {
        let victim = *round.victims.first().context("the round has no victim")?;
        let nodes = u32::from(self.servers()?.settings.nodes);
        Ok((victim, 1 + u8::try_from(round.number % nodes)?))
    }

    pub(super) fn servers(&self) -> anyhow::Result<&Servers> {
        self.servers.as_ref().context("this scenario requires that the drill start the Cassandra servers")
    }
}
