//! The faults of the site drill, and what is checked at the nodes during each.

use std::collections::BTreeSet;
use std::time::Duration;

use anyhow::{Context as _, ensure};
use holdfast_testkit::api::items;
use holdfast_testkit::cassandra::Cluster as Servers;
use holdfast_testkit::cluster::control::Cluster;
use holdfast_testkit::cluster::ready;
use holdfast_testkit::cluster::snapshot::Snapshot;
use holdfast_testkit::wait::{Wait, now};
use holdfast_testkit::{http, sites};
use serde_json::Value;

use super::Args;
use super::files::Upload;
use super::network::{Network, SITES, other_sites};
use crate::drill::observe::owners::Owners;
use crate::drill::observe::window::Span;
use crate::drill::play::LoadProcess;
use crate::drill::scene::clock::unix_now;
use crate::drill::scene::side::SideTraffic;
use crate::drill::scene::{phases, snapshots};
use crate::report::{Bound, Report};

/// How long a site stays lost or isolated: enough for Cassandra to mark its server as down.
const OUTAGE_SECS: u64 = 25;
/// The time within which the Raft term must be stable, and an isolated node unready.
const REACTION_SECS_MAX: u64 = 5;

#[derive(Debug, Clone, Copy, PartialEq, Eq, clap::ValueEnum)]
pub enum Scenario {
    /// Reset the leader's connections, then inject nothing
    Quiet,
    /// Drop a site's packets, kill its node and server, restart them and repair
    Lose,
    /// Cut the leader's site off from the others, but not from its clients
    Isolate,
    /// Cut the link between the two followers' sites
    Cut,
    /// Drop the packets from the leader's site to one other
    OneWay,
    /// Restart each node in turn
    Rolling,
}

pub struct Round {
    pub name: String,
    pub scenario: Scenario,
    pub span: Span,
    pub new_terms: usize,
}

pub struct Drill<'a> {
    pub args: &'a Args,
    pub network: &'a Network,
    pub servers: &'a Servers,
    pub cluster: &'a Cluster,
    pub admin_key: String,
    pub side: &'a SideTraffic,
    pub load: LoadProcess,
    pub report: Report,
    pub rounds: Vec<Round>,
}

impl Drill<'_> {
    pub fn run(&mut self, scenario: Scenario) -> anyhow::Result<()> {
        ready::wait_until_settled(self.cluster)?;
        let (leader, _) = snapshots(self.cluster)
            .into_iter()
            .find(|(_, snapshot)| snapshot.is_leader())
            .context("no leader")?;
        let [second, third] = other_sites(leader);
        match scenario {
            Scenario::Quiet => self.run_quiet(leader),
            Scenario::Lose => {
                let mut sites = [leader, second, third].into_iter().take(self.args.sites.into());
                sites.try_for_each(|site| self.lose_site(site))
            }
            Scenario::Isolate => self.run_round(scenario, "isolate", |drill| drill.isolate(leader)),
            Scenario::Cut => self.cut(scenario, "cut", &[(second, third), (third, second)]),
            Scenario::OneWay => self.cut(scenario, "one-way", &[(leader, second)]),
            Scenario::Rolling => self.run_round(scenario, "rolling", |drill| drill.restart_each()),
        }?;
        ready::wait_until_serving(self.cluster).map(drop)
    }

    /// Runs a fault on a balanced cluster with the side traffic, and heals the network.
    fn run_round(
        &mut self,
        scenario: Scenario,
        name: &str,
        fault: impl FnOnce(&mut Self) -> anyhow::Result<()>,
    ) -> anyhow::Result<()> {
        let cluster = self.cluster;
        let side = self.side;
        ready::wait_until_settled(cluster)?;
        eprintln!("--- {name}");
        let owners = Owners::fetch(cluster.plan.slot(1)?.ops(), &self.admin_key)?;
        let ((), measurements) = side.run_during(&cluster.plan, &owners, || {
            self.load.rebalance_clients()?;
            let term = self.term();
            let from = unix_now();
            let outcome = fault(self).with_context(|| name.to_owned());
            let span = Span { from, to: unix_now() };
            self.network.heal()?;
            let new_terms = self.term().saturating_sub(term);
            self.rounds.push(Round { name: name.to_owned(), scenario, span, new_terms });
            outcome
        })?;
        for fact in measurements {
            self.report.bounded(format!("{name}: {}", fact.name), fact.value, "", fact.bound);
        }
        Ok(())
    }

    fn term(&self) -> usize {
        phases::highest_term(&snapshots(self.cluster))
    }

    fn snapshot(&self, site: u8) -> anyhow::Result<Snapshot> {
        self.cluster.node(site)?.snapshot()
    }

    fn wait(&mut self, seconds: u64) -> anyhow::Result<()> {
        self.load.wait(Duration::from_secs(seconds))
    }

    fn run_quiet(&mut self, leader: u8) -> anyhow::Result<()> {
        self.report.headline("cold start: Raft terms", self.term() as f64, "terms");
        self.network
            .reset_connections(leader, self.cluster.plan.nodes.iter().map(|slot| slot.peer().port()))?;
        self.wait(REACTION_SECS_MAX)?;
        let term = self.term();
        self.run_round(Scenario::Quiet, "quiet", |drill| drill.wait(drill.args.quiet))?;
        let new_terms = self.term().saturating_sub(term) as f64;
        self.report.bounded("quiet: new Raft terms", new_terms, "terms", Bound::AtMost(0.0));
        let micros = self.snapshot(1)?.sum("holdfast_zone_round_trip_microseconds", &sites::name(2));
        self.report.headline("quiet: measured round trip", micros / 1e3, "ms");
        Ok(())
    }

    fn lose_site(&mut self, site: u8) -> anyhow::Result<()> {
        let cluster = self.cluster;
        let name = format!("lose site {site}");
        let here = cluster.plan.slot(site)?.public();
        let elsewhere = cluster.plan.slot(other_sites(site)[0])?.public();
        let number = 2 * u32::try_from(self.rounds.len())?;
        let before = Upload::send(here, number)?;
        self.run_round(Scenario::Lose, &name, |drill| {
            drill.network.black_out(site)?;
            cluster.node(site)?.kill()?;
            drill.servers.kill(site)?;
            drill.wait(OUTAGE_SECS)
        })?;
        before.verify(elsewhere)?;
        let during = Upload::send(elsewhere, number + 1)?;

        eprintln!("--- restore and repair site {site}");
        cluster.start(site)?;
        self.servers.start_and_wait(&[site])?;
        let repair = ["repair", "--full", cluster.plan.store.keyspace()].map(str::to_owned);
        ensure!(self.servers.server(site).nodetool(&repair)? == 0, "the repair failed");
        ready::wait_until_settled(cluster)?;
        let snapshot = self.snapshot(site)?;
        let voters = snapshot.series("holdfast_zone_voters").filter(|(_, count)| *count == 1.0).count();
        self.report.bounded(
            format!("{name}: one voter afterwards"),
            voters as f64,
            "sites",
            Bound::AtLeast(3.0),
        );
        during.verify(here)
    }

    fn isolate(&mut self, site: u8) -> anyhow::Result<()> {
        let acknowledged = |snapshot: &Snapshot| snapshot.sum("holdfast_sends_acknowledged_total", "");
        self.network.isolate(site)?;
        let began = now();
        // A fence check that completed just before the cut may still be on its way to the node.
        self.load.wait(Duration::from_millis(250))?;
        let before = acknowledged(&self.snapshot(site)?);
        let unready = Wait::within(Duration::from_secs(OUTAGE_SECS))
            .until("the site to be unready", || {
                Ok((!self.snapshot(site)?.is_ready).then(|| began.elapsed()))
            })?;
        self.wait(OUTAGE_SECS)?;
        let snapshot = self.snapshot(site)?;
        ensure!(!snapshot.is_ready, "the isolated site became ready again");
        for (name, value, unit, max) in [
            ("unready after", unready.as_secs_f64(), "s", REACTION_SECS_MAX as f64),
            ("acknowledged by the site", acknowledged(&snapshot) - before, "sends", 0.0),
            ("left open at the site", snapshot.sum("holdfast_sockets", ""), "sockets", 0.0),
        ] {
            self.report.bounded(format!("isolate: {name}"), value, unit, Bound::AtMost(max));
        }
        Ok(())
    }

    fn cut(&mut self, scenario: Scenario, name: &str, directions: &[(u8, u8)]) -> anyhow::Result<()> {
        let before = self.evicted_incarnations()?;
        self.run_round(scenario, name, |drill| {
            directions.iter().try_for_each(|(from, to)| drill.network.cut(*from, *to))?;
            drill.wait(drill.args.cut)
        })?;
        ready::wait_until_serving(self.cluster)?;
        let evictions = self.evicted_incarnations()?.difference(&before).count() as f64;
        self.report.bounded(format!("{name}: evictions"), evictions, "nodes", Bound::AtMost(2.0));
        Ok(())
    }

    fn evicted_incarnations(&self) -> anyhow::Result<BTreeSet<u64>> {
        let mut evicted = BTreeSet::new();
        for slot in &self.cluster.plan.nodes {
            let status: Value =
                serde_json::from_str(&http::get(slot.ops(), "/cluster.json", Some(&self.admin_key))?.body)?;
            let takeovers = items(&status["takeovers"]).iter().filter(|entry| entry["what"] == "takeover");
            evicted.extend(takeovers.filter_map(|entry| entry["incarnation"].as_u64()));
        }
        Ok(evicted)
    }

    fn restart_each(&mut self) -> anyhow::Result<()> {
        let mut longest = Duration::ZERO;
        for site in SITES {
            let began = now();
            self.cluster.node(site)?.terminate()?;
            longest = longest.max(began.elapsed());
            self.cluster.start(site)?;
            ready::wait_until_settled(self.cluster)?;
        }
        self.report.headline("rolling: longest stop", longest.as_secs_f64(), "s");
        Ok(())
    }
}
