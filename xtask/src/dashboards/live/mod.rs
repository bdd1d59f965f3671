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
use holdfast_testkit::cluster::control::{Cluster, KillGuard};
use holdfast_testkit::cluster::plan::Plan;
use holdfast_testkit::cluster::ready;
use holdfast_testkit::cluster::store::Store;
use holdfast_testkit::step;
use holdfast_testkit::wait::now;

use crate::cluster::BinaryChoice;
use crate::drill::play::{LoadOptions, LoadProcess};
use crate::load::center;
use crate::providers::Simulator;
use prometheus::{PROMETHEUS, Prometheus};

const CASSANDRA_LAST_OCTET: u8 = 181;
const KEYSPACE_BASE: &str = "dashboards";
const KILLED_NODE: u8 = 2;
const NEW_CUSTOMER_INTERVAL: Duration = Duration::from_secs(3);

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
    program: BinaryChoice,
}

fn output_dir() -> PathBuf {
    step::target_dir().join("dashboards")
}

/// Starts the cluster, runs the load, kills a node, runs the queries, and stops everything.
pub fn run(args: &Args) -> anyhow::Result<()> {
    ensure!(step::is_installed(PROMETHEUS), "prometheus is missing: apt-get install prometheus");
    let binary = args.program.path()?;
    let folder = output_dir();
    std::fs::create_dir_all(&folder).context("cannot write to the build directory")?;
    let (store, _servers) = ensure_store()?;
    store.apply_schema(&binary, true)?;
    let options = load_options();
    let simulator = Simulator::start(&args.program.simulator_path()?, 0, 1)?;
    let plan = Plan::allocate(folder.join("cluster"), (binary, store), 3)?;
    let cluster = start_cluster(&folder, &options, plan, &messaging::configuration(&simulator)?)?;
    simulator.set_webhook_targets(cluster.0.edges().map(|edge| edge.slot.public()))?;
    let nodes = cluster.0.nodes().chain(cluster.0.edges());
    let targets: Vec<_> = nodes.map(|node| (node.slot.name(), node.slot.ops())).collect();
    let prometheus = Prometheus::start(&folder, &targets, 1)?;
    let from = prometheus.query_instant("time()")?.context("cannot get the time from Prometheus")?;
    run_load_with_faults(args, &cluster.0, &options, &folder, &simulator)?;
    prometheus.wait_for_result("holdfast:slo_budget:left30d")?;
    let to = prometheus.query_instant("time()")?.context("cannot get the time from Prometheus")?;
    let boards = seen::evaluate(&prometheus, (from, to))?;
    for board in boards.iter().filter(|_| args.pictures) {
        let file = step::repo_root()
            .join("docs/runbook/pictures")
            .join(format!("dashboard-{}.svg", board.board.name));
        std::fs::write(&file, picture::draw(board, (from, to)))
            .with_context(|| format!("cannot write {}", file.display()))?;
        println!("{}", file.display());
    }
    Ok(())
}

pub(super) fn load_options() -> LoadOptions {
    LoadOptions {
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
fn ensure_store() -> anyhow::Result<(Store, Option<holdfast_testkit::cassandra::KillGuard>)> {
    if let Some(store) = Store::from_env(KEYSPACE_BASE) {
        return Ok((store, None));
    }
    eprintln!("--- start a server of Apache Cassandra");
    let guard = Servers::start_guarded(
        ClusterLayout { first_octet: CASSANDRA_LAST_OCTET },
        Settings::with_nodes(1, Version::V5_0),
    )?;
    Ok((Store::on_servers(guard.contact_points(), 1, KEYSPACE_BASE), Some(guard)))
}

/// Starts three nodes and one edge, with TLS between the nodes.
fn start_cluster(
    folder: &Path,
    options: &LoadOptions,
    mut plan: Plan,
    tables: &str,
) -> anyhow::Result<KillGuard> {
    if let Some(leftover) = Plan::load(&plan.folder)? {
        // Clean up after a run that was killed.
        let leftover = Cluster::from_plan(leftover, true);
        leftover.kill_all()?;
        leftover.erase()?;
    }
    plan.has_peer_tls = true;
    plan.set_edges(1);
    let file = folder.join("center.toml");
    center::write(&plan.binary, &file, options.sessions, options.agents)?;
    std::fs::write(&file, std::fs::read_to_string(&file)? + tables)?;
    plan.center_file = std::path::absolute(file)?;
    plan.save()?;
    eprintln!("--- start 3 nodes and an edge; logs: {}/*/node.log", plan.folder.display());
    let guard = KillGuard(Cluster::from_plan(plan, true));
    let took = guard.0.up()?;
    eprintln!("    settled after {:.1} s", took.as_secs_f64());
    Ok(guard)
}

/// Runs the load through two faults: an outage of a messaging provider, and the kill and restart of a node.
/// Then checks the recorded history, and fails on any correctness violation.
fn run_load_with_faults(
    args: &Args,
    cluster: &Cluster,
    options: &LoadOptions,
    folder: &Path,
    simulator: &Simulator,
) -> anyhow::Result<()> {
    let time = Duration::from_secs(args.seconds);
    let mut load = LoadProcess::start(cluster, options, None, &folder.join("history.jsonl"))?;
    load.wait_for_acks(cluster, f64::from(options.sessions))?;
    let mut customers = 0;
    let mut chat = |time: Duration| {
        let began = now();
        while began.elapsed() < time {
            customers += 1;
            messaging::send_as_customer(simulator, customers)?;
            load.wait(NEW_CUSTOMER_INTERVAL)?;
        }
        anyhow::Ok(())
    };
    chat(time / 2)?;
    messaging::set_outage(simulator, true)?;
    chat(time / 2)?;
    messaging::set_outage(simulator, false)?;
    eprintln!("--- SIGKILL for node {KILLED_NODE}");
    cluster.node(KILLED_NODE)?.kill()?;
    chat(time / 2)?;
    cluster.start(KILLED_NODE)?;
    ready::wait_until_settled(cluster)?;
    chat(time)?;
    let (is_ok, verdict) = load.finish()?;
    ensure!(is_ok, "{verdict}");
    eprintln!("    {verdict}");
    Ok(())
}
