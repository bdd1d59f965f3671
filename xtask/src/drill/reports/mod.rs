//! `cargo xtask drill reports`: scripted conversations run while nodes are killed. Reports must then equal the
//! drill's own counts in every format, and search must survive the loss of an index.

pub(super) mod figures;
pub(super) mod search;
pub(super) mod traffic;

use std::path::{Path, PathBuf};
use std::time::Duration;

use anyhow::Context as _;
use figures::ReportCheck;
use holdfast_drill_analysis::history::directory_shard;
use holdfast_testkit::api::Api;
use holdfast_testkit::cluster::control::{Cluster, KillGuard};
use holdfast_testkit::cluster::store::Store;
use holdfast_testkit::cluster::{key, ready};
use holdfast_testkit::config::Config;
use holdfast_testkit::wait::{now, pause};
use traffic::Traffic;

use super::observe::owners::Owners;
use super::{drill_dir, testbed};
use crate::cluster::BinaryChoice;
use crate::load::center;
use crate::report::{Bound, Report};

const NODES: u8 = 3;
/// The time that the cluster runs undisturbed between two kills.
const KILL_INTERVAL: Duration = Duration::from_secs(12);
const DOWNTIME: Duration = Duration::from_secs(3);
/// The supervisor who opens the report page.
const SUPERVISOR: &str = "supervisor";

/// Kill nodes while conversations are counted and indexed, and verify reports and search.
#[derive(Debug, clap::Args)]
#[command(
    after_help = "It needs Python and Chromium, and `npm ci` in tests/browser. The node logs are in target/drill/reports. To
use an existing Cassandra, set HOLDFAST_CASSANDRA=host:port,... Exits with 1 if a figure differs or a search
is incomplete.

Examples:
  cargo xtask drill reports
  cargo xtask drill reports --embedded --conversations 100 --seconds 20 --debug"
)]
pub struct Args {
    /// Number of conversations
    #[arg(long, default_value_t = 2_000, value_name = "N", value_parser = clap::value_parser!(u32).range(10..=100_000))]
    conversations: u32,
    /// The time over which they start, if the cluster keeps up
    #[arg(long, default_value_t = 120, value_parser = clap::value_parser!(u64).range(1..=86_400))]
    seconds: u64,
    /// Use one node with the embedded store instead of three with Cassandra
    #[arg(long)]
    embedded: bool,
    /// Omit the comparisons with DuckDB and the report page
    #[arg(long)]
    skip_scripts: bool,
    #[command(flatten)]
    program: BinaryChoice,
}

pub fn run(args: &Args) -> anyhow::Result<Report> {
    let began = now();
    let binary = args.program.path()?;
    let home = drill_dir().join("reports");
    std::fs::create_dir_all(&home).context("cannot write to the build directory")?;
    let length = Duration::from_secs(args.seconds);
    let (store, _cassandra) =
        if args.embedded { (Store::embedded(), None) } else { testbed::ensure_store(1, length)? };
    let file = home.join("center.toml");
    let key = write_center(&binary, &file)?;
    let guard = start(&home, binary, store, &file)?;
    let cluster = &guard.0;

    let mut report = Report::new("reports");
    let traffic = Traffic::new(&cluster.plan, args.conversations, length);
    let tally = traffic.run_during(|| kill_nodes(cluster, &key, &traffic, &mut report))?;
    report.headline("conversations", f64::from(args.conversations), "conversations");
    let staff = Api::staff(&cluster.plan, &key);
    let figures = ReportCheck { plan: &cluster.plan, staff: &staff, key: &key, tally: &tally };
    figures.evaluate(&mut report)?;
    if !args.skip_scripts {
        figures.run_scripts(&mut report);
    }
    search::lose_index(cluster, &key, args.conversations, &mut report)?;
    report.headline("duration", began.elapsed().as_secs_f64(), "s");
    report.finish(&drill_dir(), false)?;
    Ok(report)
}

/// Starts three nodes on Cassandra, or one on the embedded store, with the configuration in `file`.
pub(super) fn start(home: &Path, binary: PathBuf, store: Store, file: &Path) -> anyhow::Result<KillGuard> {
    if store != Store::embedded() {
        store.apply_schema(&binary, true)?;
        return Ok(testbed::start_cluster(
            testbed::plan_cluster(home.join("cluster"), (binary, store), NODES)?,
            file,
        )?
        .0);
    }
    let mut plan = testbed::plan_cluster(home.join("cluster"), (binary, store), 1)?;
    plan.center_file = std::path::absolute(file)?;
    plan.save()?;
    let guard = KillGuard(Cluster::from_plan(plan, true));
    restart(&guard.0, 1)?;
    Ok(guard)
}

/// Writes the configuration, and returns an API key with the supervisor and admin roles.
pub(super) fn write_center(binary: &Path, file: &Path) -> anyhow::Result<String> {
    let (key, key_hash) = key::generate(binary)?;
    let mut config = Config::with_agents("drill", &center::password_hash(binary)?);
    config.unit("Drill").key("drill", &["supervisor", "admin"], &key_hash);
    traffic::configure(config.account(SUPERVISOR, "Supervisor", &["supervisor"], ""));
    std::fs::write(file, config.text())?;
    Ok(key)
}

/// Kills nodes until the conversations are over. Every second kill, and the last one, targets the node that
/// runs the maintenance task.
fn kill_nodes(cluster: &Cluster, key: &str, traffic: &Traffic, report: &mut Report) -> anyhow::Result<()> {
    let began = now();
    let nodes = cluster.node_numbers();
    let mut kills = 0_u32;
    let mut task_kills = 0_u32;
    let mut is_last = false;
    while !is_last {
        let calm = now();
        while calm.elapsed() < KILL_INTERVAL && !traffic.is_over() {
            pause(Duration::from_millis(100));
        }
        is_last = traffic.is_over();
        let task = maintenance_node(cluster, key)?;
        let other =
            nodes.iter().copied().cycle().skip(kills as usize).take(nodes.len()).find(|own| *own != task);
        let victim = other.filter(|_| kills % 2 == 1 && !is_last).unwrap_or(task);
        let role = if victim == task { ", which runs the maintenance task" } else { "" };
        eprintln!("--- {} s, {}: kill node {victim}{role}", began.elapsed().as_secs(), traffic.progress());
        cluster.node(victim)?.kill()?;
        (kills, task_kills) = (kills + 1, task_kills + u32::from(victim == task));
        pause(DOWNTIME);
        restart(cluster, victim)?;
    }
    report.headline("nodes killed", f64::from(kills), "kills");
    report.bounded("maintenance task killed", f64::from(task_kills), "kills", Bound::AtLeast(2.0));
    Ok(())
}

pub(super) fn maintenance_node(cluster: &Cluster, key: &str) -> anyhow::Result<u8> {
    let [first, _, ..] = &cluster.plan.nodes[..] else { return Ok(1) };
    // The shard may be moving to the node that was restarted last.
    for _ in 0..100 {
        if let Some(owner) = Owners::fetch(first.ops(), key)?.owner(directory_shard()) {
            return Ok(owner);
        }
        pause(Duration::from_millis(100));
    }
    anyhow::bail!("the shard of the maintenance task has no owner")
}

pub(super) fn restart(cluster: &Cluster, number: u8) -> anyhow::Result<()> {
    if cluster.plan.nodes.len() == 1 {
        cluster.start_bootstrapper(number)?;
        return ready::wait_for_node(cluster, number).map(drop);
    }
    cluster.start(number)?;
    ready::wait_until_serving(cluster).map(drop)
}

/// Reports the number of items in `found` as a figure that must be zero, and prints the first few items.
pub(super) fn expect_none(report: &mut Report, name: &str, found: &[String]) {
    if !found.is_empty() {
        report.note(format!("{name}: {}", found[..found.len().min(8)].join("; ")));
    }
    report.bounded(name, found.len() as f64, "differences", Bound::AtMost(0.0));
}
