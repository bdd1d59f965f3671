//! A cluster with people on it, and what is done to it round by round. Never judges: it notes when what was done and seen.

pub mod clock;
pub mod crowd;
mod cuts;
mod faults;
pub mod growth;
mod hog;
pub mod phases;
mod poison;
pub mod round;
mod servers;
pub mod side;
mod upgrade;
pub mod who;
mod wiped;

use std::path::PathBuf;
use std::time::Duration;

use anyhow::Context as _;
use holdfast_testkit::cassandra::Cluster as Servers;
use holdfast_testkit::cluster::look::Look;
use holdfast_testkit::cluster::ready::{self, SHARDS};
use holdfast_testkit::cluster::whole::{Cluster, Guard};
use holdfast_testkit::wait::pause;

use super::address::Address;
use super::cut::Cuts;
use super::observe::owners::Owners;
use super::observe::window::Span;
use super::play::Play;
use super::scenario::Scenario;
use clock::{micros, unix};
use round::Round;
use side::Side;

/// Between two looks at the nodes that are left.
const GLANCE: Duration = Duration::from_millis(20);

/// A cluster with people on it.
pub struct Scene {
    /// The people.
    pub play: Play,
    /// The nodes.
    pub guard: Guard,
    /// The one address in front of them, where there is one.
    pub address: Option<Address>,
    /// What cuts their links, where that is to be done.
    pub cuts: Option<Cuts>,
    /// Cassandra, where servers of the drill's own are to fail.
    pub servers: Option<Servers>,
    /// A later release, where one is to come.
    pub next: Option<PathBuf>,
    /// Whether that one writes, on purpose, what no release knows.
    pub next_pretends: bool,
    /// Signed-in desks in the `crowd` scenario.
    pub desks: usize,
    /// The key of an admin.
    pub key: String,
    /// How long people are looked at before a fault and after it.
    pub window: Duration,
    /// In every how many rounds they are looked at before the fault.
    pub quiet_every: u32,
    /// When that was done last.
    pub quiet: Option<Span>,
}

impl Scene {
    fn cluster(&self) -> &Cluster {
        &self.guard.0
    }

    /// Runs one round, with the side traffic and the count of second connections around it.
    pub fn round(&mut self, scenario: Scenario, number: u32, side: &Side) -> anyhow::Result<Round> {
        ready::wait(self.cluster())?;
        let before = if scenario.is_slowdown() { self.play.second_connections()? } else { None };
        let (plan, owners) = (self.cluster().plan.clone(), self.owners()?);
        let (mut round, facts) = side.during(&plan, &owners, || self.inject(scenario, number))?;
        round.facts.extend(facts);
        if let Some(before) = before {
            round.second_connections = self.play.second_connections()?.map(|after| after - before);
        } else if scenario.is_slowdown() {
            eprintln!("    this release's load client does not count second connections");
        }
        Ok(round)
    }

    fn owners(&self) -> anyhow::Result<Owners> {
        let asked = self.cluster().plan.nodes.first().context("a cluster has a node")?;
        Owners::fetch(asked.ops(), &self.key)
    }

    /// Injects the fault, and waits until the cluster has settled.
    fn inject(&mut self, scenario: Scenario, number: u32) -> anyhow::Result<Round> {
        let mut probes = (scenario == Scenario::Crowd).then(|| self.start_probes()).transpose()?;
        self.play.call_home()?;
        let quiet_from = (probes.is_some() || self.is_quiet(number)).then(unix);
        if quiet_from.is_some() {
            self.play.wait(probes.as_ref().map_or(self.window, crowd::Probes::lead))?;
        }
        let looks = self.looks();
        let victims = who::victims(scenario, number, &looks);
        let owners = self.owners()?;
        let at = unix();
        self.quiet = quiet_from.map(|from| Span { from, to: at }).or(self.quiet);
        let quiet = self.quiet.unwrap_or(Span { from: at, to: at });
        let mut round = Round::new((scenario, number), victims, (quiet, at));
        let suspect_after = looks.iter().map(|(_, look)| look.sum("holdfast_suspect_after_milliseconds", ""));
        round.suspect_after = suspect_after.fold(0.0, f64::max);
        round.owners = owners;
        round.homes = if scenario.is_edge() { round.victims.clone() } else { self.play.homes.clone() };
        match &mut probes {
            Some(probes) => self.kill_in_crowd(&mut round, probes)?,
            None => self.act(&mut round)?,
        }
        ready::wait(self.cluster())?;
        round.settled = unix();
        round.fault.to = round.fault.to.max(at + micros(scenario.window(self.window)));
        self.let_pass(&round)?;
        probes.iter().try_for_each(|probes| probes.add_timers(&mut round))?;
        let after = self.looks();
        round.phases = phases::phases(&looks, &after);
        round.new_terms = phases::term(&after).saturating_sub(phases::term(&looks));
        Ok(round)
    }

    /// Whether people are looked at for a while before anything is done in the round of this number.
    fn is_quiet(&self, number: u32) -> bool {
        self.quiet.is_none() || (number - 1).is_multiple_of(self.quiet_every.max(1))
    }

    /// The window of a fault is looked at to its end, also when all is well before.
    fn let_pass(&mut self, round: &Round) -> anyhow::Result<()> {
        let end = round.fault.from + micros(round.scenario.window(self.window));
        self.play.wait(Duration::from_micros(end.saturating_sub(unix())))
    }

    fn looks(&self) -> Vec<(u8, Look)> {
        looks(self.cluster())
    }

    /// Looks at the nodes that are left until their map has changed and they work on all shards, or the window is over.
    fn watch(&mut self, round: &mut Round) -> anyhow::Result<()> {
        let left = self.cluster().numbers();
        let left: Vec<u8> = left.into_iter().filter(|number| !round.victims.contains(number)).collect();
        let end = round.fault.from + micros(self.window);
        while round.served.is_none() && unix() < end {
            self.play.alive()?;
            let mut owned = 0;
            for number in &left {
                let Ok(look) = self.cluster().node(*number)?.look() else { continue };
                if look.up() <= left.len() {
                    round.map_changed.get_or_insert_with(unix);
                }
                owned += look.owned();
            }
            // Before the map has changed the shards of the dead are nobody's.
            if round.map_changed.is_some() && owned == SHARDS {
                round.served = Some(unix());
            }
            pause(GLANCE);
        }
        Ok(())
    }
}

/// A look at each node that answers.
pub fn looks(cluster: &Cluster) -> Vec<(u8, Look)> {
    cluster.nodes().filter_map(|node| Some((node.slot.number, node.look().ok()?))).collect()
}
