//! Servers of Cassandra fail: one together with a node of its zone, or all for a moment. Never leaves a server as the fault has
//! left it.

use std::time::Duration;

use anyhow::Context as _;
use holdfast_testkit::cassandra::Cluster as Servers;
use holdfast_testkit::wait::now;

use super::Scene;
use super::round::Round;
use crate::drill::scenario::STOPPED;
use crate::report::Bound;

/// How long all servers stand still, in turn: as in a collection of garbage, and longer than a connection survives.
const HANGS: [u64; 4] = [750, 1_100, 900, 10_000];

impl Scene {
    /// Kills both.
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

    /// Stops both for a while.
    pub(super) fn stop_zone(&mut self, round: &mut Round) -> anyhow::Result<()> {
        let (victim, server) = self.zone(round)?;
        let began = now();
        self.servers()?.pause(server)?;
        self.cluster().node(victim)?.stop()?;
        let seen = self.watch(round);
        let waited = seen.and_then(|()| self.rest(began.elapsed()));
        // Whatever went wrong, nobody stays stopped.
        self.servers()?.resume(server)?;
        self.cluster().node(victim)?.go_on()?;
        waited?;
        self.caught_up()
    }

    /// All servers stand still for a while. Nobody can go on with anything meanwhile, so nobody is to lose its life.
    pub(super) fn hang_store(&mut self, round: &mut Round) -> anyhow::Result<()> {
        let servers = self.servers()?.clone();
        let each = |act: fn(&Servers, u8) -> anyhow::Result<()>| {
            (1..=servers.settings.nodes).map(|server| act(&servers, server)).fold(Ok(()), Result::and)
        };
        let turn = usize::try_from(round.number - 1)? % HANGS.len();
        let before = self.ended_lives();
        let waited = each(Servers::pause).and_then(|()| self.play.wait(Duration::from_millis(HANGS[turn])));
        // Whatever went wrong, nobody stays stopped.
        each(Servers::resume)?;
        waited?;
        self.let_pass(round)?;
        let ended = self.ended_lives() - before;
        round.fact("nodes whose incarnation ended", ended, ("", Bound::Most(0.0)));
        Ok(())
    }

    fn ended_lives(&self) -> f64 {
        self.looks().iter().map(|(_, look)| look.sum("holdfast_lives_ended_total", "")).sum()
    }

    /// The next round begins with servers that all have the same.
    fn caught_up(&self) -> anyhow::Result<()> {
        let took = self.servers()?.caught_up()?;
        eprintln!("    the server caught up on missed writes after {:.1} s", took.as_secs_f64());
        Ok(())
    }

    fn rest(&mut self, gone: Duration) -> anyhow::Result<()> {
        self.play.wait(STOPPED.saturating_sub(gone))
    }

    /// The node and the server of the zone; another one each round.
    fn zone(&self, round: &Round) -> anyhow::Result<(u8, u8)> {
        let victim = *round.victims.first().context("a node of the zone")?;
        let nodes = u32::from(self.servers()?.settings.nodes);
        Ok((victim, 1 + u8::try_from(round.number % nodes)?))
    }

    fn servers(&self) -> anyhow::Result<&Servers> {
        self.servers.as_ref().context("this scenario needs Cassandra servers started by the drill")
    }
}
