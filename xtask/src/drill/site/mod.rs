//! `cargo xtask drill site`: three sites, each with a node and a Cassandra server in its own network namespace.

mod files;
mod network;
mod scenarios;

use std::path::Path;
use std::process::Command;
use std::time::Duration;

use anyhow::{Context as _, ensure};
use holdfast_testkit::cassandra::{self, Cluster as Servers, CommitLog, Settings, Version, nft};
use holdfast_testkit::cluster::control::{Cluster, KillGuard};
use holdfast_testkit::cluster::store::Store;
use holdfast_testkit::sites::CASSANDRA_LAYOUT;

use super::observe::cpu_pressure::Sampler;
use super::observe::history::History;
use super::observe::timeline::Timeline;
use super::observe::window::{Percentiles, fault_pauses};
use super::play::{self, LoadProcess};
use super::scene::side::SideTraffic;
use super::testbed;
use crate::cluster::BinaryChoice;
use crate::load::center;
use crate::machine;
use crate::report::{Bound, Report};
use network::Network;
use scenarios::{Drill, Round, Scenario};

const SESSIONS: u32 = 50;
const AGENTS: u32 = 5;
const SENDS_PER_SECOND: u32 = 20;
/// The limit of the pause p99 when a site is lost.
const PAUSE_P99_MS_MAX: f64 = 5_000.0;
/// `cluster.round_trip` is an upper bound, so it is set this far above the links' delay.
const HEADROOM_MS: u32 = 2;

#[derive(Debug, clap::Args)]
#[command(
    after_help = "Needs root, iproute2, nftables and Python 3. Each round-trip time gets a new cluster and takes about half an
hour. Figures and logs are in target/drill/site-Nms. Exits with 1 if a limit is missed.

Examples:
  cargo xtask drill site
  cargo xtask drill site --round-trip 20 --scenario quiet,lose --quiet 30 --sites 1"
)]
pub struct Args {
    /// Round-trip times between the sites
    #[arg(long, value_delimiter = ',', default_values_t = [10, 20, 40], value_name = "MS")]
    #[arg(value_parser = clap::value_parser!(u32).range(1..=90))]
    round_trip: Vec<u32>,
    /// Scenarios to run
    #[arg(long, value_enum, value_delimiter = ',', value_name = "SCENARIO")]
    #[arg(default_values = ["quiet", "lose", "isolate", "cut", "one-way", "rolling"])]
    scenario: Vec<Scenario>,
    /// Length of the quiet period
    #[arg(long, default_value_t = 300, value_name = "SECONDS")]
    quiet: u64,
    /// How long a link stays cut
    #[arg(long, default_value_t = 120, value_name = "SECONDS")]
    cut: u64,
    /// How many sites are lost in turn, starting with that of the Raft leader
    #[arg(long, default_value_t = 3, value_name = "N", value_parser = clap::value_parser!(u8).range(1..=3))]
    sites: u8,
    /// The round-trip time of this run, after the drill has restarted itself in private namespaces
    #[arg(long, hide = true)]
    inside: Option<u32>,
    #[command(flatten)]
    program: BinaryChoice,
}

pub fn run(args: &Args) -> anyhow::Result<()> {
    let binary = args.program.path()?;
    if let Some(round_trip) = args.inside {
        ensure!(!run_inside(args, &binary, round_trip)?.has_missed_bound(), "a limit was missed");
        return Ok(());
    }
    ensure!(cassandra::is_root(), "creating network namespaces needs root");
    // The network namespaces have no internet access, so downloads must happen first.
    cassandra::ensure_installed(Version::V5_0)?;
    nft::ensure_installed()?;
    args.program.simulator_path()?;
    let mut failed = Vec::new();
    for round_trip in &args.round_trip {
        eprintln!("=== three sites with a round trip of {round_trip} ms");
        let mut inside = Command::new("setpriv");
        inside.args(["--pdeathsig", "KILL", "unshare", "--net", "--mount"]).arg(std::env::current_exe()?);
        inside.args(std::env::args_os().skip(1)).args(["--inside", &round_trip.to_string()]);
        let status = inside.env("HOLDFAST_BINARY", &binary).env("NO_PROXY", "*").status();
        if !status.context("cannot run setpriv (package util-linux)")?.success() {
            failed.push(round_trip);
        }
    }
    ensure!(failed.is_empty(), "the drill failed at {failed:?} ms");
    Ok(())
}

fn run_inside(args: &Args, binary: &Path, round_trip: u32) -> anyhow::Result<Report> {
    let folder = super::drill_dir().join(format!("site-{round_trip}ms"));
    std::fs::create_dir_all(&folder).context("cannot write to the build directory")?;
    let mut report = Report::new("site");
    machine::note_load(&mut report)?;
    let network = &Network::create(round_trip)?;
    let side = &SideTraffic::start(&args.program.simulator_path()?, binary, &folder)?;
    side.ports().try_for_each(|port| network.forward(port))?;
    side.skipped.iter().for_each(|skipped| report.note(skipped));
    eprintln!("--- start a Cassandra server in each site");
    let settings = Settings { commitlog: CommitLog::Group, ..Settings::with_nodes(3, Version::V5_0) };
    let servers = &Servers::start_guarded(CASSANDRA_LAYOUT, settings)?;
    let (guard, key) = start_nodes(binary, &folder, servers, side, round_trip)?;
    let cluster = &guard.0;
    let history = folder.join("history.jsonl");
    let load_process = start_load(cluster, &history)?;
    let sampler = Sampler::start();
    let mut drill = Drill {
        args,
        network,
        servers,
        cluster,
        admin_key: key,
        side,
        load: load_process,
        report,
        rounds: Vec::new(),
    };
    let outcome = args.scenario.iter().try_for_each(|scenario| drill.run(*scenario));
    let (Drill { load: load_process, mut report, rounds, .. }, pressure) = (drill, sampler.stop());
    if let Err(error) = &outcome {
        report.note(format!("ABORTED: {error:#}"));
        network.heal()?;
    }
    let (is_ok, verdict) = load_process.finish()?;
    report.note(verdict);
    for (name, holds) in [("all rounds completed", outcome.is_ok()), ("load verdict is ok", is_ok)] {
        report.bounded(name, f64::from(u8::from(holds)), "", Bound::AtLeast(1.0));
    }
    let history = History::read(&history)?;
    let timeline = Timeline::read(cluster, Some(servers))?;
    for round in &rounds {
        evaluate(&mut report, round, &history, round_trip);
        if let Some(text) = timeline.explain(&round.name, round.span, round.new_terms, &history, &pressure) {
            report.note(text);
        }
    }
    report.finish(&folder, false)?;
    Ok(report)
}

fn start_nodes(
    binary: &Path,
    folder: &Path,
    servers: &Servers,
    side: &SideTraffic,
    round_trip: u32,
) -> anyhow::Result<(KillGuard, String)> {
    let store = Store::on_servers(servers.contact_points(), 3, "site");
    store.apply_schema(binary, false)?;
    let mut plan = testbed::plan_cluster(folder.join("cluster"), (binary.to_owned(), store), 3)?;
    plan.nodes.iter_mut().for_each(|slot| slot.site = Some(slot.number));
    plan.has_peer_tls = true;
    plan.env_vars = vec![
        ("HOLDFAST_CLUSTER__ROUND_TRIP", format!("{}ms", round_trip + HEADROOM_MS)),
        ("HOLDFAST_LISTEN__PEER__TLS_NAME", "localhost".to_owned()),
    ];
    let file = folder.join("center.toml");
    center::write(binary, &file, SESSIONS, AGENTS)?;
    std::fs::write(&file, std::fs::read_to_string(&file)? + &side.configuration + files::CONFIGURATION)?;
    testbed::start_cluster(plan, &file)
}

fn start_load(cluster: &Cluster, history: &Path) -> anyhow::Result<LoadProcess> {
    let mut load = play::load_command(cluster, None);
    for (flag, value) in [("--sessions", SESSIONS), ("--agents-count", AGENTS), ("--rate", SENDS_PER_SECOND)]
    {
        load.args([flag, &value.to_string()]);
    }
    load.arg("--synthetic");
    let mut load_process = LoadProcess::spawn(load, cluster.node_numbers(), history)?;
    load_process.wait_for_acks(cluster, f64::from(SESSIONS) * 4.0)?;
    load_process.wait(Duration::from_secs(5))?;
    Ok(load_process)
}

/// Adds the clients' measurements of a round to the report.
fn evaluate(report: &mut Report, round: &Round, history: &History, round_trip: u32) {
    let Round { name, span, scenario, .. } = round;
    let mut pause = Bound::None;
    match scenario {
        Scenario::Quiet => {
            let sends = history.customer_messages.iter().filter(|message| message.overlaps(*span));
            let median = Percentiles::of(sends.map(|message| message.pause_ms())).p50;
            let limit = Bound::AtMost(f64::from(3 * round_trip + 25));
            report.bounded(format!("{name}: median send"), median, "ms", limit);
        }
        Scenario::Lose => pause = Bound::AtMost(PAUSE_P99_MS_MAX),
        Scenario::Rolling => {
            let failed = history.failures.iter().filter(|failure| span.contains(failure.at)).count();
            report.bounded(format!("{name}: failed"), failed as f64, "requests", Bound::AtMost(0.0));
        }
        Scenario::Isolate | Scenario::Cut | Scenario::OneWay => {}
    }
    let pauses = Percentiles::of(fault_pauses(&history.customer_messages, *span).into_values());
    report.bounded(format!("{name}: pause p99"), pauses.p99, "ms", pause);
}
