//! A cluster under load, on which the drill runs its rounds. This module records when each fault was injected
//! and when the cluster recovered; other modules analyze the records.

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
mod sickness;
pub mod side;
mod upgrade;
pub mod who;
mod wiped;

use std::path::PathBuf;
use std::time::Duration;

use anyhow::Context as _;
use holdfast_testkit::cassandra::Cluster as Servers;
use holdfast_testkit::cluster::control::{Cluster, Guard};
use holdfast_testkit::cluster::ready::{self, SHARDS};
use holdfast_testkit::cluster::snapshot::Snapshot;
use holdfast_testkit::wait::pause;

use super::address::Haproxy;
use super::cut::Cuts;
use super::observe::owners::Owners;
use super::observe::window::Span;
use super::play::LoadProcess;
use super::scenario::Scenario;
use crate::report::Bound;
use clock::{micros, unix};
use round::Round;
use side::Side;

/// The interval between scrapes of the surviving nodes.
const SCRAPE_EVERY: Duration = Duration::from_millis(20);

/// A cluster under load.
pub struct Scene {
    /// The process that generates the load.
    pub play: LoadProcess,
    /// Owns the cluster's processes.
    pub guard: Guard,
    /// The load balancer, if the scenarios use one.
    pub address: Option<Haproxy>,
    /// The rules that partition the network, if the scenarios need a partition.
    pub cuts: Option<Cuts>,
    /// The Cassandra servers, if the drill started them. The drill may kill only these servers.
    pub servers: Option<Servers>,
    /// The binary of a later release, for the upgrade scenario.
    pub next: Option<PathBuf>,
    /// Whether the binary in `next` only simulates a later release. Such a binary writes events that no real
    /// release can decode.
    pub next_pretends: bool,
    /// The number of signed-in agent desks in the `crowd` scenario.
    pub desks: usize,
    /// An admin's API key.
    pub key: String,
    /// How long clients are observed before and after a fault.
    pub window: Duration,
    /// The number of rounds from one baseline window (a period without a fault) to the next.
    pub quiet_every: u32,
    /// The latest baseline window.
    pub quiet: Option<Span>,
}

impl Scene {
    fn cluster(&self) -> &Cluster {
        &self.guard.0
    }

    /// Runs one round, during which `side` keeps a bot flow, a parked chat and a channel conversation open on
    /// each node.
    ///
    /// If the scenario only slows the cluster down, the round also counts how often a client opened a second
    /// connection because its node seemed to hang.
    pub fn round(&mut self, scenario: Scenario, number: u32, side: &Side) -> anyhow::Result<Round> {
        ready::wait(self.cluster())?;
        let before = if scenario.is_slowdown() { self.play.second_connections()? } else { None };
        let plan = self.cluster().plan.clone();
        let owners = self.owners()?;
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
        let node = self.cluster().plan.nodes.first().context("the cluster has no nodes")?;
        Owners::fetch(node.ops(), &self.key)
    }

    /// Injects the fault, and waits until the cluster has settled.
    fn inject(&mut self, scenario: Scenario, number: u32) -> anyhow::Result<Round> {
        let mut probes = (scenario == Scenario::Crowd).then(|| self.start_probes()).transpose()?;
        self.play.rebalance_clients()?;
        let quiet_from = (probes.is_some() || self.is_quiet(number)).then(unix);
        if quiet_from.is_some() {
            self.play.wait(probes.as_ref().map_or(self.window, crowd::Probes::lead))?;
        }
        let snapshots = self.snapshots();
        let victims = who::victims(scenario, number, &snapshots);
        let owners = self.owners()?;
        let at = unix();
        self.quiet = quiet_from.map(|from| Span { from, to: at }).or(self.quiet);
        let quiet = self.quiet.unwrap_or(Span { from: at, to: at });
        let mut round = Round::new((scenario, number), victims, (quiet, at));
        let suspect_after =
            snapshots.iter().map(|(_, snapshot)| snapshot.sum("holdfast_suspect_after_milliseconds", ""));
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
        if scenario.is_slowdown() || scenario == Scenario::SlowStore {
            let owners = self.owners()?;
            let moved =
                owners.all().iter().zip(round.owners.all()).filter(|(now, before)| now != before).count();
            round.fact("shards that moved", moved as f64, ("", Bound::Most(0.0)));
        }
        let after = self.snapshots();
        round.phases = phases::phases(&snapshots, &after);
        round.new_terms = phases::term(&after).saturating_sub(phases::term(&snapshots));
        Ok(round)
    }

    /// Whether this round starts with a new baseline window.
    fn is_quiet(&self, number: u32) -> bool {
        self.quiet.is_none() || (number - 1).is_multiple_of(self.quiet_every.max(1))
    }

    /// Waits for the end of the fault's window, even if the cluster has already recovered.
    fn let_pass(&mut self, round: &Round) -> anyhow::Result<()> {
        let end = round.fault.from + micros(round.scenario.window(self.window));
        self.play.wait(Duration::from_micros(end.saturating_sub(unix())))
    }

    fn snapshots(&self) -> Vec<(u8, Snapshot)> {
        snapshots(self.cluster())
    }

    /// Polls the surviving nodes until their ownership map has changed and they serve all shards. Stops
    /// polling when the fault's window ends.
    fn watch(&mut self, round: &mut Round) -> anyhow::Result<()> {
        let survivors = self.cluster().numbers();
        let survivors: Vec<u8> =
            survivors.into_iter().filter(|number| !round.victims.contains(number)).collect();
        let end = round.fault.from + micros(self.window);
        while round.served.is_none() && unix() < end {
            self.play.alive()?;
            let mut owned = 0;
            for number in &survivors {
                let Ok(snapshot) = self.cluster().node(*number)?.snapshot() else { continue };
                if snapshot.up() <= survivors.len() {
                    round.map_changed.get_or_insert_with(unix);
                }
                owned += snapshot.owned();
            }
            // Until the ownership map changes, no surviving node owns the victims' shards.
            if round.map_changed.is_some() && owned == SHARDS {
                round.served = Some(unix());
            }
            pause(SCRAPE_EVERY);
        }
        Ok(())
    }
}

/// Scrapes the metrics of each node that responds.
pub fn snapshots(cluster: &Cluster) -> Vec<(u8, Snapshot)> {
    cluster.nodes().filter_map(|node| Some((node.slot.number, node.snapshot().ok()?))).collect()
}
