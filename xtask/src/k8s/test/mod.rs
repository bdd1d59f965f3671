//! `cargo xtask k8s test`: tests the chart on a real Kubernetes cluster, from installation to removal, under
//! continuous load. `holdfast load` checks that no message is lost.

mod alerts;
mod impact;
mod machines;
mod pods;
pub mod product;
mod release;
mod sites;
mod step;
mod trial;

use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};
use std::time::Duration;

use anyhow::{Context as _, ensure};
use clap::ValueEnum as _;
use holdfast_testkit::wait::now;

use super::cluster;
use super::image::{Image, program};
use crate::drill::observe::window::Span;
use crate::drill::play::LoadProcess;
use crate::drill::scene::clock::unix_now;
use crate::load::center;
use crate::machine;
use crate::report::{Bound, Report};
use alerts::AlertMonitor;
use impact::CompletedStep;
use release::Release;
use step::Step;

const MACHINES: u8 = 3;
/// The maximum time from `helm install` to the first conversation through the Service, in seconds.
const FIRST_CHAT_SECS_MAX: f64 = 120.0;
const OBSERVE_AFTER_STEP: Duration = Duration::from_secs(3);

/// Install the chart, and inject faults into pods and machines under load.
#[derive(Debug, clap::Args)]
#[command(after_help = "\
If no cluster is running, starts a cluster and removes it afterwards. After the steps, checks search, reports,
the admin console, a messaging channel and an erasure. The folder target/k8s holds all figures (k8s.json),
a plot (k8s.svg), the load history and the Helm values. Exits with 1 if a limit is missed or a check fails.

Examples:
  cargo xtask k8s test
  cargo xtask k8s test --sites
  cargo xtask k8s test --trial
  cargo xtask k8s test --step kill-leader,freeze --keep
  cargo xtask k8s test --binary target/release/holdfast --later target/release/holdfast-next")]
pub struct Args {
    /// Steps to run under load [default: all]
    #[arg(long, value_enum, value_delimiter = ',', value_name = "STEP")]
    step: Vec<Step>,
    /// Instead of the steps, install a Helm release at each of three sites, and simulate the loss of a site
    #[arg(long, conflicts_with = "step")]
    sites: bool,
    /// Instead of the steps, install values-demo.yaml in an empty namespace, and delete each pod in turn
    #[arg(long, conflicts_with_all = ["step", "sites", "sessions"])]
    trial: bool,
    /// Concurrent sessions
    #[arg(long, default_value_t = 100, value_name = "N")]
    sessions: u32,
    /// Total sends per second (open loop)
    #[arg(long, default_value_t = 50.0, value_name = "N")]
    rate: f64,
    /// Major version of Helm
    #[arg(long, default_value_t = 4, value_name = "N", value_parser = clap::value_parser!(u8).range(3..=4))]
    helm: u8,
    /// Use a debug build; pause limits are not checked
    #[arg(long)]
    debug: bool,
    /// Make the image from this existing binary
    #[arg(long, value_name = "FILE", conflicts_with = "debug")]
    binary: Option<PathBuf>,
    /// With --binary: the binary to upgrade to, built with `--release --features next`
    #[arg(long, value_name = "FILE", requires = "binary")]
    later: Option<PathBuf>,
    /// Keep the cluster and the Helm release afterwards
    #[arg(long)]
    keep: bool,
    /// Print every figure, not only the summary
    #[arg(long)]
    verbose: bool,
}

impl Args {
    fn steps(&self) -> &[Step] {
        if self.step.is_empty() && !self.sites && !self.trial { Step::value_variants() } else { &self.step }
    }

    /// Passes the requested sessions and rate to the `load` command. The command runs until the test stops
    /// it.
    fn add_load(&self, load: &mut Command, agents: u32) {
        load.args(["--sessions", &self.sessions.to_string(), "--rate", &self.rate.to_string()]);
        load.args(["--synthetic", "--agents-count", &agents.to_string(), "--duration", "86400"]);
        eprintln!("--- {} sessions, {} sends/s", self.sessions, self.rate);
    }

    /// The image to install and, if the steps include `upgrade`, the image to upgrade to.
    fn images(&self) -> anyhow::Result<(program::Args, Option<program::Args>)> {
        let upgrades = self.steps().contains(&Step::Upgrade);
        let [this, next] = match (&self.binary, &self.later) {
            (None, _) => program::Args::current_and_next(self.debug),
            (Some(binary), later) => {
                ensure!(later.is_some() || !upgrades, "with --binary, the step `upgrade` requires --later");
                program::Args::prebuilt(binary, later.as_ref().unwrap_or(binary))
            }
        };
        Ok((this, upgrades.then_some(next)))
    }
}

/// Runs the test, and exits with status 1 if a limit was missed.
pub fn run(args: &Args) -> anyhow::Result<()> {
    let was_running = super::is_running();
    let result = test(args);
    if !args.keep && !was_running {
        cluster::down()?;
    }
    if result?.has_missed_bound() {
        std::process::exit(1);
    }
    Ok(())
}

fn folder() -> anyhow::Result<PathBuf> {
    let folder = std::path::absolute(holdfast_testkit::step::target_dir().join("k8s"))?;
    std::fs::create_dir_all(&folder).context("cannot write to the build directory")?;
    Ok(folder)
}

fn test(args: &Args) -> anyhow::Result<Report> {
    let (this, next) = args.images()?;
    // Build the later release first. Cargo writes both binaries to the same path, and the tests need the
    // current release's binary to remain there.
    let images = next.into_iter().chain([this.clone()]).map(|release| Image::Holdfast(release).build());
    let images = images.collect::<anyhow::Result<Vec<_>>>()?;
    let binary = program::binary(&this)?;
    let folder = folder()?;
    let mut report = Report::new("k8s");
    machine::note_load(&mut report)?;
    cluster::up(MACHINES)?;
    release::remove_namespace()?;
    for image in images {
        cluster::import_image(&image)?;
    }
    if args.trial {
        trial::test(args, &binary, &folder, &mut report)?;
        report.finish(&folder, args.verbose)?;
        return Ok(report);
    }
    let agents = args.sessions.div_ceil(10);
    let release = Release::prepare(&binary, &folder, args.helm, (args.sessions, agents))?;
    if args.sites {
        sites::test(args, &release, &binary, &folder, agents, &mut report)?;
        report.finish(&folder, args.verbose)?;
        return Ok(report);
    }
    let began = now();
    let took = release.install_as(release::RELEASE_NAME, &serde_json::json!({}))?;
    report.figure("helm install", took.as_secs_f64(), "s");
    run_chat(&binary, &folder)?;
    let first = began.elapsed().as_secs_f64();
    report.bounded(
        "from helm install to the first conversation",
        first,
        "s",
        Bound::AtMost(FIRST_CHAT_SECS_MAX),
    );
    // The nodes started simultaneously on empty volumes, and must have bootstrapped only one cluster.
    release.check_single_bootstrap()?;
    report.figure("helm test", release.test()?.as_secs_f64(), "s");
    let done = run_steps(args, &release, &binary, &folder, agents, &mut report)?;
    impact::add_steps(&mut report, &done, &folder, !args.debug)?;
    let checked = release.check_product(args.sessions);
    record_result(&mut report, "search, reports, console, channel and erasure", checked.map(drop));
    if !args.keep {
        release.uninstall()?;
    }
    report.finish(&folder, args.verbose)?;
    Ok(report)
}

/// Records a failure as a missed limit, so that the run goes on and keeps its other results.
fn record_result(report: &mut Report, label: &str, result: anyhow::Result<()>) {
    report.bounded(
        format!("{label}: failures"),
        f64::from(u8::from(result.is_err())),
        "",
        Bound::AtMost(0.0),
    );
    if let Err(error) = result {
        report.note(format!("{label} FAILED: {error:#}"));
    }
}

/// Returns a `holdfast load` command that connects to the Services of one or more Helm releases. Each entry
/// of `prefixes` selects the Services `holdfast-{prefix}public` and `holdfast-{prefix}staff`.
fn load_command(binary: &Path, prefixes: &[String]) -> anyhow::Result<Command> {
    let mut load = cluster::command_in_network(binary)?;
    load.arg("load");
    for prefix in prefixes {
        load.args(["--url", &release::service_url(&format!("{prefix}public"))?]);
        load.args(["--staff-url", &release::service_url(&format!("{prefix}staff"))?]);
    }
    load.args(["--agents-prefix", center::AGENT_PREFIX]);
    load.env("HOLDFAST_LOAD_PASSWORD", center::PASSWORD);
    Ok(load)
}

/// Ends the load run, whose verdict must be ok.
fn end_load(load_process: LoadProcess, report: &mut Report) -> anyhow::Result<()> {
    let (is_ok, verdict) = load_process.finish()?;
    report.note(verdict);
    report.bounded("the verdict of the load is ok", f64::from(u8::from(is_ok)), "", Bound::AtLeast(1.0));
    Ok(())
}

fn run_chat(binary: &Path, folder: &Path) -> anyhow::Result<()> {
    let mut load = load_command(binary, &[String::new()])?;
    load.args(["--sessions", "1", "--conversations", "1", "--pace", "fast", "--agents-count", "1"]);
    load.arg("--corpus").arg(holdfast_testkit::step::repo_root().join("tests/it/crash/corpus.jsonl"));
    load.arg("--history").arg(folder.join("first.jsonl")).stdin(Stdio::null()).stdout(Stdio::null());
    holdfast_testkit::step::run("run the first conversation", &mut load).map(drop)
}

/// Runs the steps under load.
fn run_steps(
    args: &Args,
    release: &Release,
    binary: &Path,
    folder: &Path,
    agents: u32,
    report: &mut Report,
) -> anyhow::Result<Vec<CompletedStep>> {
    let mut load = load_command(binary, &[String::new()])?;
    args.add_load(&mut load, agents);
    // A debug build is so slow that alerts fire without any fault. Alerts are therefore checked only with a
    // release build.
    let pods = pods::nodes()?.len() + pods::edges()?.len();
    let monitor = (!args.debug).then(|| AlertMonitor::start(folder, pods)).transpose()?.flatten();
    let mut load_process = LoadProcess::spawn(load, Vec::new(), &folder.join("history.jsonl"))?;
    load_process.wait(Duration::from_secs(10))?;
    let mut done = Vec::new();
    for step in args.steps() {
        let from = unix_now();
        if let Err(error) = step.run(release, &mut load_process) {
            record_result(report, &format!("step {step:?}"), Err(error));
            if pods::wait_for_recovery(step::NODES, &mut || load_process.ensure_running()).is_ok() {
                continue;
            }
            report.note("the release has not recovered, so the remaining steps are skipped");
            break;
        }
        // Extend the step's window to cover requests in flight and the next evaluation of the alerts.
        let lasted = Duration::from_micros(unix_now() - from);
        load_process.wait(
            OBSERVE_AFTER_STEP.max((alerts::EVALUATION_INTERVAL + OBSERVE_AFTER_STEP).saturating_sub(lasted)),
        )?;
        let span = Span { from, to: unix_now() };
        let watched = monitor.as_ref().map(|monitor| monitor.observe(*step, span)).transpose()?;
        done.push(CompletedStep { step: *step, span, observations: watched });
    }
    end_load(load_process, report)?;
    ensure!(!done.is_empty(), "no step succeeded");
    Ok(done)
}
