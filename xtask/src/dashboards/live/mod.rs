//! Runs each panel's queries on a real Prometheus. Prometheus scrapes a real cluster during a load test in
//! which one node is killed. This module checks only that the queries return data; other tests check the
//! values.

pub mod graph;
mod messaging;
pub mod picture;
pub mod prometheus;
pub mod seen;

use std::path::{Path, PathBuf};
use std::time::Duration;

use anyhow::{Context as _, ensure};
use holdfast_testkit::cassandra::{Cluster as Servers, ClusterLayout, Settings, Version};
use holdfast_testkit::cluster::control::{Cluster, Guard};
use holdfast_testkit::cluster::plan::Plan;
use holdfast_testkit::cluster::ready;
use holdfast_testkit::cluster::store::Store;
use holdfast_testkit::step;
use holdfast_testkit::wait::now;

use crate::cluster::Program;
use crate::drill::play::{LoadProcess, People};
use crate::load::center;
use crate::providers::Simulator;
use prometheus::{PROMETHEUS, Prometheus};

/// This command starts a Cassandra server whose IP address ends in this number.
const FIRST: u8 = 181;
/// The base of the Cassandra keyspace name.
const NAME: &str = "dashboards";
/// The node that is killed.
const VICTIM: u8 = 2;
/// The interval at which new customers send messages on the simulated messaging channels.
const CUSTOMER_EVERY: Duration = Duration::from_secs(3);

/// Run every panel's query against a real cluster.
#[derive(Debug, clap::Args)]
pub struct Args {
    /// Seconds of traffic before and after the fault; the error budget rules need two minutes in total
    #[arg(long, default_value_t = 70, value_name = "SECONDS")]
    seconds: u64,
    /// Render the dashboards with the collected data as pictures for the documentation
    #[arg(long)]
    pictures: bool,
    #[command(flatten)]
    program: Program,
}

/// The directory for logs and results.
fn folder() -> PathBuf {
    step::target().join("dashboards")
}

/// Starts the cluster, runs the load, kills a node, runs the queries, and stops everything.
pub fn run(args: &Args) -> anyhow::Result<()> {
    ensure!(step::installed(PROMETHEUS), "prometheus is missing: apt-get install prometheus");
    let binary = args.program.get()?;
    let folder = folder();
    std::fs::create_dir_all(&folder).context("cannot write to the build directory")?;
    let (store, _servers) = store()?;
    store.prepare(&binary, true)?;
    let people = people();
    let simulator = Simulator::start(&args.program.simulator()?, 0, 1)?;
    let plan = Plan::allocate(folder.join("cluster"), (binary, store), 3)?;
    let cluster = start(&folder, &people, plan, &messaging::configuration(&simulator)?)?;
    simulator.connect(cluster.0.edges().map(|edge| edge.slot.public()))?;
    let nodes = cluster.0.nodes().chain(cluster.0.edges());
    let targets: Vec<_> = nodes.map(|node| (node.slot.name(), node.slot.ops())).collect();
    let prometheus = Prometheus::start(&folder, &targets, 1)?;
    let from = prometheus.instant("time()")?.context("cannot get the time from Prometheus")?;
    converse(args, &cluster.0, &people, &folder, &simulator)?;
    prometheus.wait_for_result("holdfast:slo_budget:left30d")?;
    let to = prometheus.instant("time()")?.context("cannot get the time from Prometheus")?;
    let seen = seen::evaluate(&prometheus, (from, to))?;
    for board in seen.iter().filter(|_| args.pictures) {
        let file =
            step::root().join("docs/runbook/pictures").join(format!("dashboard-{}.svg", board.board.name));
        std::fs::write(&file, picture::draw(board, (from, to)))
            .with_context(|| format!("cannot write {}", file.display()))?;
        println!("{}", file.display());
    }
    Ok(())
}

pub(super) fn people() -> People {
    People {
        sessions: 40,
        rate: 40.0,
        agents: 6,
        crowd: 0,
        talkers: None,
        full_rate: 0.0,
        transport: "ws".to_owned(),
    }
}

/// Uses the configured Cassandra cluster if there is one. Otherwise starts a server, and returns a guard that
/// stops the server on drop.
fn store() -> anyhow::Result<(Store, Option<holdfast_testkit::cassandra::Guard>)> {
    if let Some(store) = Store::named(NAME) {
        return Ok((store, None));
    }
    eprintln!("--- start a server of Apache Cassandra");
    let guard = Servers::ours(ClusterLayout { first: FIRST }, Settings::of(1, Version::V5_0))?;
    Ok((Store::at(guard.contact_points(), 1, NAME), Some(guard)))
}

/// Starts three nodes and one edge, with TLS between the nodes.
fn start(folder: &Path, people: &People, mut plan: Plan, tables: &str) -> anyhow::Result<Guard> {
    if let Some(leftover) = Plan::kept(&plan.folder)? {
        // Clean up after a run that was killed.
        let leftover = Cluster::of(leftover, true);
        leftover.kill_all()?;
        leftover.erase()?;
    }
    plan.tls = true;
    plan.set_edges(1);
    let file = folder.join("center.toml");
    center::write(&plan.binary, &file, (people.sessions, people.agents))?;
    std::fs::write(&file, std::fs::read_to_string(&file)? + tables)?;
    plan.center = std::path::absolute(file)?;
    plan.keep()?;
    eprintln!("--- start 3 nodes and an edge; logs: {}/*/node.log", plan.folder.display());
    let guard = Guard(Cluster::of(plan, true));
    let took = guard.0.up()?;
    eprintln!("    settled after {:.1} s", took.as_secs_f64());
    Ok(guard)
}

/// Runs the load through two faults: an outage of a messaging provider, and the kill and restart of a node.
/// Then checks the recorded history, and fails on any correctness violation.
fn converse(
    args: &Args,
    cluster: &Cluster,
    people: &People,
    folder: &Path,
    simulator: &Simulator,
) -> anyhow::Result<()> {
    let time = Duration::from_secs(args.seconds);
    let mut play = LoadProcess::start(cluster, (people, None), &folder.join("history.jsonl"))?;
    play.acknowledges(cluster, f64::from(people.sessions))?;
    let mut customers = 0;
    let mut chat = |time: Duration| {
        let began = now();
        while began.elapsed() < time {
            customers += 1;
            messaging::write(simulator, customers)?;
            play.wait(CUSTOMER_EVERY)?;
        }
        anyhow::Ok(())
    };
    chat(time / 2)?;
    messaging::set_outage(simulator, true)?;
    chat(time / 2)?;
    messaging::set_outage(simulator, false)?;
    eprintln!("--- SIGKILL for node {VICTIM}");
    cluster.node(VICTIM)?.kill()?;
    chat(time / 2)?;
    cluster.start(VICTIM)?;
    ready::wait(cluster)?;
    chat(time)?;
    let (is_ok, verdict) = play.end()?;
    ensure!(is_ok, "{verdict}");
    eprintln!("    {verdict}");
    Ok(())
}
