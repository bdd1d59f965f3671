//! `cargo xtask drill shipped`: runs `holdfast drill` as an operator would. This command starts a cluster for
//! the drill, and restarts dead nodes as a process supervisor does.

use std::path::Path;
use std::process::Command;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::thread::JoinHandle;
use std::time::Duration;

use anyhow::{Context as _, ensure};
use holdfast_testkit::cluster::control::Cluster;
use holdfast_testkit::process::State;
use holdfast_testkit::step;
use holdfast_testkit::wait::{Wait, pause};

use crate::cluster::BinaryChoice;
use crate::drill::testbed;
use crate::load::center::PASSWORD;

/// The default scenarios: every scenario that a cluster of three nodes can survive.
const DEFAULT_SCENARIOS: &str = "noop,kill,kill-leader,freeze,cut-peers,cut-store,slow-store,full-store,clock,drain,rolling,\
                   flood,custom,stuck,slow-disk,slow-node,stutter,flap";
const RESTART_INTERVAL: Duration = Duration::from_millis(500);

/// Run `holdfast drill` on a temporary cluster whose dead nodes are restarted.
#[derive(Debug, clap::Args)]
pub struct Args {
    /// Scenarios for `holdfast drill`
    #[arg(long, value_delimiter = ',', default_value = DEFAULT_SCENARIOS, value_name = "SCENARIO")]
    scenario: Vec<String>,
    /// Rounds per scenario
    #[arg(long, default_value_t = 1, value_name = "N")]
    rounds: u32,
    /// Number of nodes
    #[arg(long, default_value_t = 3, value_name = "N", value_parser = clap::value_parser!(u8).range(1..=8))]
    nodes: u8,
    /// Length in seconds of the measurement windows before and after a fault
    #[arg(long, default_value_t = 10, value_name = "SECONDS")]
    window: u32,
    /// Pause limit in milliseconds [default: depends on the scenario]
    #[arg(long, value_name = "MS")]
    most: Option<u32>,
    #[command(flatten)]
    program: BinaryChoice,
}

pub fn run(args: &Args) -> anyhow::Result<()> {
    let binary = args.program.path()?;
    let home = step::target_dir().join("drill/shipped");
    std::fs::create_dir_all(&home).context("cannot write to the build directory")?;
    let (store, _servers) = testbed::ensure_store(1, Duration::ZERO)?;
    store.apply_schema(&binary, true)?;
    let plan = testbed::plan_cluster(home.join("cluster"), (binary.clone(), store), args.nodes)?;
    let center = home.join("center.toml");
    std::fs::write(&center, canary_center(&binary)?)?;
    let (guard, key) = testbed::start_cluster(plan, &center)?;
    let _supervisor = Supervisor::start(guard.0.clone());
    let slot = guard.0.plan.nodes.first().context("the cluster has no nodes")?;
    let mut drill = Command::new(&binary);
    drill.arg("drill").args(&args.scenario).args(["--yes", "--ops", &format!("http://{}", slot.ops())]);
    drill.args(["--rounds", &args.rounds.to_string(), "--window", &args.window.to_string()]);
    let broken = home.join("broken");
    let report = home.join("report");
    drill.args(["--break", &format!("touch {}", broken.display())]);
    drill.args(["--mend", &format!("rm {}", broken.display())]).arg("--report").arg(&report);
    drill.args(args.most.map(|most| format!("--most={most}")));
    check_failed_start(drill.env("HOLDFAST_KEY", key), &report)?;
    drill.env_remove("HOLDFAST_DRILL_PASSWORD");
    let status = drill.status().context("holdfast drill cannot be run")?;
    ensure!(!broken.exists(), "the custom scenario's fault was not repaired");
    ensure!(status.success(), "holdfast drill: {status}");
    let page = std::fs::read_to_string(report.join("report.html"))?;
    ensure!(page.contains(guard.0.plan.store.keyspace()), "the report must name the keyspace");
    if args.scenario == ["kill"] {
        wait_for_metric(&guard.0, "holdfast_send_seconds_count", r#"drill="true",outcome="ok""#)?;
        wait_for_metric(&guard.0, "holdfast_takeover_seconds_count", r#"drill="true",phase="deposed""#)?;
    }
    Ok(())
}

/// Checks that a drill with a wrong password fails to start and does not overwrite the existing history file.
/// The caller then runs a second drill. Its success proves that the failed drill left no lock behind.
fn check_failed_start(drill: &mut Command, report: &Path) -> anyhow::Result<()> {
    let history = report.join("history.jsonl");
    std::fs::create_dir_all(report)?;
    std::fs::write(&history, "earlier")?;
    let output = drill.env("HOLDFAST_DRILL_PASSWORD", "not the canaries' password").output()?;
    let error = String::from_utf8_lossy(&output.stderr);
    ensure!(output.status.code() == Some(3) && error.contains("cannot start the canary"), "{output:?}");
    ensure!(std::fs::read(history)? == b"earlier", "the failed drill must not overwrite the history");
    Ok(())
}

/// Waits until a node reports a nonzero value for the metric `name` with these labels. Drill traffic must
/// have the `drill` label, because the SLO rules use that label to exclude such traffic from the error
/// budget.
fn wait_for_metric(cluster: &Cluster, name: &str, label: &str) -> anyhow::Result<()> {
    Wait::within(Duration::from_secs(90)).until(name, || {
        let mut snapshots = cluster.nodes().filter_map(|node| node.snapshot().ok());
        Ok(snapshots.any(|snapshot| snapshot.sum(name, label) > 0.0).then_some(()))
    })
}

pub fn canary_center(binary: &Path) -> anyhow::Result<String> {
    let printed =
        Command::new(binary).args(["drill", "--canaries"]).env("HOLDFAST_DRILL_PASSWORD", PASSWORD).output();
    let printed = printed.context("holdfast drill cannot be run")?;
    ensure!(printed.status.success(), "{}", String::from_utf8_lossy(&printed.stderr));
    Ok(String::from_utf8(printed.stdout)?)
}

/// A thread that restarts dead nodes. When the thread ends, the kernel kills the nodes that the thread
/// started, because they run with a parent-death signal (`setpriv --pdeathsig`).
struct Supervisor {
    should_stop: Arc<AtomicBool>,
    handle: Option<JoinHandle<()>>,
}

impl Supervisor {
    #[expect(clippy::disallowed_methods, reason = "`drop` joins the thread; xtask is never simulated")]
    fn start(cluster: Cluster) -> Self {
        let should_stop = Arc::<AtomicBool>::default();
        let stop = should_stop.clone();
        let handle = std::thread::spawn(move || {
            while !stop.load(Ordering::Relaxed) {
                pause(RESTART_INTERVAL);
                restart_dead_nodes(&cluster);
            }
        });
        Self { should_stop, handle: Some(handle) }
    }
}

fn restart_dead_nodes(cluster: &Cluster) {
    for node in cluster.nodes().filter(|node| node.state() == State::Gone) {
        if let Err(error) = cluster.start(node.slot.number) {
            eprintln!("    cannot restart node {}: {error:#}", node.slot.number);
        }
    }
}

impl Drop for Supervisor {
    fn drop(&mut self) {
        self.should_stop.store(true, Ordering::Relaxed);
        if let Some(handle) = self.handle.take() {
            // Ignore a panic in the thread. A panic only stops the restarts of dead nodes.
            let _ = handle.join();
        }
    }
}
