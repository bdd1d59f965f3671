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
use holdfast_testkit::cluster::control::{Cluster, KillGuard};
use holdfast_testkit::cluster::ready::{self, SHARDS};
use holdfast_testkit::cluster::snapshot::Snapshot;
use holdfast_testkit::wait::pause;

use super::address::Haproxy;
use super::cut::Partitioner;
use super::observe::owners::Owners;
use super::observe::window::Span;
use super::play::LoadProcess;
use super::scenario::Scenario;
use crate::report::Bound;
use clock::{micros, unix_now};
use round::Round;
use side::SideTraffic;

/// The interval between scrapes of the surviving nodes.
const SCRAPE_INTERVAL: Duration = Duration::from_millis(20);

pub struct Scene {
    pub load: LoadProcess,
    pub guard: KillGuard,
    pub balancer: Option<Haproxy>,
    pub partitioner: Option<Partitioner>,
    /// The Cassandra servers, if the drill started them. The drill may kill only these servers.
    pub servers: Option<Servers>,
    /// The binary of a later release, for the upgrade scenario.
    pub next_binary: Option<PathBuf>,
    /// Whether `next_binary` only simulates a later release. Such a binary writes events that no real
    /// release can decode.
    pub is_next_simulated: bool,
    pub crowd_desks: usize,
    pub admin_key: String,
    /// How long clients are observed before and after a fault.
    pub window: Duration,
    /// The number of rounds from one baseline window (a period without a fault) to the next.
    pub rounds_per_baseline: u32,
    pub baseline: Option<Span>,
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
    pub fn run_round(
        &mut self,
        scenario: Scenario,
        number: u32,
        side: &SideTraffic,
    ) -> anyhow::Result<Round> {
        ready::wait_until_settled(self.cluster())?;
        let before = if scenario.is_slowdown() { self.load.second_connections()? } else { None };
        let plan = self.cluster().plan.clone();
        let owners = self.owners()?;
        let (mut round, measurements) = side.run_during(&plan, &owners, || self.inject(scenario, number))?;
        round.measurements.extend(measurements);
        if let Some(before) = before {
            round.second_connections = self.load.second_connections()?.map(|after| after - before);
        } else if scenario.is_slowdown() {
            eprintln!("    this release's load client does not count second connections");
        }
        Ok(round)
    }

    fn owners(&self) -> anyhow::Result<Owners> {
        let node = self.cluster().plan.nodes.first().context("the cluster has no nodes")?;
        Owners::fetch(node.ops(), &self.admin_key)
    }

    /// Injects the fault, and waits until the cluster has settled.
    fn inject(&mut self, scenario: Scenario, number: u32) -> anyhow::Result<Round> {
        let mut probes = (scenario == Scenario::Crowd).then(|| self.start_probes()).transpose()?;
        self.load.rebalance_clients()?;
        let quiet_from = (probes.is_some() || self.needs_baseline(number)).then(unix_now);
        if quiet_from.is_some() {
            self.load.wait(probes.as_ref().map_or(self.window, crowd::Probes::time_to_first_timer))?;
        }
        let snapshots = self.snapshots();
        let victims = who::victims(scenario, number, &snapshots);
        let owners = self.owners()?;
        let at = unix_now();
        self.baseline = quiet_from.map(|from| Span { from, to: at }).or(self.baseline);
        let baseline = self.baseline.unwrap_or(Span { from: at, to: at });
        let mut round = Round::new(scenario, number, victims, baseline, at);
        let suspect_after =
            snapshots.iter().map(|(_, snapshot)| snapshot.sum("holdfast_suspect_after_milliseconds", ""));
        round.suspect_after_ms = suspect_after.fold(0.0, f64::max);
        round.owners_before = owners;
        round.home_nodes =
            if scenario.hits_connected_node() { round.victims.clone() } else { self.load.home_nodes.clone() };
        match &mut probes {
            Some(probes) => self.kill_in_crowd(&mut round, probes)?,
            None => self.run_scenario(&mut round)?,
        }
        ready::wait_until_settled(self.cluster())?;
        round.settled_at = unix_now();
        round.fault_window.to = round.fault_window.to.max(at + micros(scenario.window(self.window)));
        self.wait_out_window(&round)?;
        probes.iter().try_for_each(|probes| probes.add_timer_delay(&mut round))?;
        if scenario.is_slowdown() || scenario == Scenario::SlowStore {
            let owners = self.owners()?;
            let moved = owners
                .by_shard()
                .iter()
                .zip(round.owners_before.by_shard())
                .filter(|(now, before)| now != before)
                .count();
            round.add_measurement("shards that moved", moved as f64, ("", Bound::AtMost(0.0)));
        }
        let after = self.snapshots();
        round.phase_increases = phases::phase_increases(&snapshots, &after);
        round.new_terms = phases::highest_term(&after).saturating_sub(phases::highest_term(&snapshots));
        Ok(round)
    }

    fn needs_baseline(&self, number: u32) -> bool {
        self.baseline.is_none() || (number - 1).is_multiple_of(self.rounds_per_baseline.max(1))
    }

    /// Waits for the end of the fault's window, even if the cluster has already recovered.
    fn wait_out_window(&mut self, round: &Round) -> anyhow::Result<()> {
        let end = round.fault_window.from + micros(round.scenario.window(self.window));
        self.load.wait(Duration::from_micros(end.saturating_sub(unix_now())))
    }

    fn snapshots(&self) -> Vec<(u8, Snapshot)> {
        snapshots(self.cluster())
    }

    /// Polls the surviving nodes until their ownership map has changed and they serve all shards. Stops
    /// polling when the fault's window ends.
    fn wait_for_takeover(&mut self, round: &mut Round) -> anyhow::Result<()> {
        let survivors = self.cluster().node_numbers();
        let survivors: Vec<u8> =
            survivors.into_iter().filter(|number| !round.victims.contains(number)).collect();
        let end = round.fault_window.from + micros(self.window);
        while round.served_at.is_none() && unix_now() < end {
            self.load.ensure_running()?;
            let mut owned = 0;
            for number in &survivors {
                let Ok(snapshot) = self.cluster().node(*number)?.snapshot() else { continue };
                if snapshot.nodes_up() <= survivors.len() {
                    round.map_changed_at.get_or_insert_with(unix_now);
                }
                owned += snapshot.owned_shards();
            }
            // Until the ownership map changes, no surviving node owns the victims' shards.
            if round.map_changed_at.is_some() && owned == SHARDS {
                round.served_at = Some(unix_now());
            }
            pause(SCRAPE_INTERVAL);
        }
        Ok(())
    }
}

pub fn snapshots(cluster: &Cluster) -> Vec<(u8, Snapshot)> {
    cluster.nodes().filter_map(|node| Some((node.slot.number, node.snapshot().ok()?))).collect()
}
