//! `holdfast drill`: injects faults into a running cluster and measures their effect on canary conversations.
//! The drill asks a node to inject a fault into itself. A timer on the node ends the fault, even if the drill
//! is killed. The drill authenticates with an admin's key, and needs no access to the machines or Kubernetes.
//!
//! Reading order: `scenario` (the faults), `nodes` (the cluster and the safety checks), `round`, `report`.
//! The crate `drill-analysis` evaluates the rounds. `watch` is the continuous canary.

mod args;
pub mod canaries;
mod client;
mod custom;
mod flood;
mod guard;
mod nodes;
mod report;
mod round;
mod scenario;
mod set_up;
mod watch;

use std::io::{BufRead as _, IsTerminal as _};
use std::path::PathBuf;
use std::process::ExitCode;
use std::time::Duration;

use anyhow::{Context as _, Result, ensure};
pub use args::DrillArgs;
pub use client::ClientDrillArgs;
pub use custom::repair;
use holdfast_base::limits::DRILL_LOCK_RENEW_INTERVAL;
use holdfast_drill_analysis::history::History;
use holdfast_drill_analysis::window::Span;
use nodes::status::{DrillStatus, Status};
use nodes::{Nodes, margin};
pub use report::is_scenario;
use report::{Load, MeasuredRound, Report, TestedCluster, files};
use round::{Round, now_micros};
use scenario::Scenario;
use tokio::signal::unix::{SignalKind, signal};

use crate::clock::{Clock, random};
use crate::load::RunHandle;

const EXIT_NOT_STARTED: u8 = 3;
/// How long the drill may spend verifying the canaries' messages after SIGTERM or Ctrl-C. Kubernetes kills a
/// pod 30 seconds after SIGTERM.
const SIGNAL_GRACE: Duration = Duration::from_secs(20);

struct Drill<'a> {
    args: &'a DrillArgs,
    nodes: &'a Nodes,
    canaries: &'a RunHandle,
}

/// A drill whose canaries are running.
struct Prepared {
    nodes: Nodes,
    canaries: RunHandle,
    subject: TestedCluster,
    folder: PathBuf,
}

enum Preparation {
    /// The canaries are running.
    Ready(Box<Prepared>),
    Exit(u8),
}

impl DrillArgs {
    /// Runs the drill on a new Tokio runtime, and returns the exit code.
    pub fn main(&self) -> ExitCode {
        let failed = |code: u8| {
            move |error: anyhow::Error| {
                eprintln!("holdfast: {error:#}");
                ExitCode::from(code)
            }
        };
        let runtime = match tokio::runtime::Builder::new_multi_thread().enable_all().build() {
            Ok(runtime) => runtime,
            Err(error) => return failed(EXIT_NOT_STARTED)(error.into()),
        };
        // An error only means that a crypto provider is already installed.
        let _ = rustls::crypto::aws_lc_rs::default_provider().install_default();
        runtime.block_on(async {
            if self.watch || self.set_up {
                return self
                    .run_canary_command()
                    .await
                    .map_or_else(failed(EXIT_NOT_STARTED), |()| ExitCode::SUCCESS);
            }
            match self.prepare().await {
                Ok(Preparation::Ready(prepared)) => {
                    self.run_prepared(*prepared).await.unwrap_or_else(failed(report::EXIT_ABORTED))
                }
                Ok(Preparation::Exit(code)) => ExitCode::from(code),
                Err(error) => failed(EXIT_NOT_STARTED)(error),
            }
        })
    }

    /// Runs the continuous canary, or adds or prints its configuration.
    async fn run_canary_command(&self) -> Result<()> {
        if self.watch {
            return watch::run(self).await;
        }
        if self.plan {
            watch::canary_tables().iter().for_each(|table| print!("{}", table.toml()));
            return Ok(());
        }
        set_up::add_missing_tables(self, &watch::canary_tables()).await
    }

    async fn prepare(&self) -> Result<Preparation> {
        let drill = format!("{:08x}", random() as u32);
        let (nodes, status) = Nodes::discover(&self.ops, self.key()?, drill).await?;
        let drill_statuses = nodes.drill_statuses().await?;
        let is_clear = self.print_plan(&status, &drill_statuses);
        if self.plan || !is_clear || !self.confirm()? {
            return Ok(Preparation::Exit(if self.plan && is_clear { 0 } else { EXIT_NOT_STARTED }));
        }
        let listeners =
            if self.urls.is_empty() { nodes.urls() } else { (self.urls.clone(), self.staff_urls.clone()) };
        nodes.lock().await?;
        let started = async {
            let subject = TestedCluster::gather(self, &nodes, &listeners).await?;
            let folder = files::prepare_dir(&self.report, self.keep, timestamp()?).context("--report")?;
            eprintln!("--- starting canary conversations");
            let history = folder.join(files::HISTORY_FILE);
            let agents = canaries::prepare_agents(self, &nodes).await?;
            let canaries =
                files::replace_history(&history, canaries::start(agents, listeners, &history)).await?;
            anyhow::Ok((subject, folder, canaries))
        }
        .await;
        if started.is_err() {
            nodes.end_faults_and_unlock().await;
        }
        let (subject, folder, canaries) = started?;
        Ok(Preparation::Ready(Box::new(Prepared { nodes, canaries, subject, folder })))
    }

    async fn run_prepared(
        &self,
        Prepared { nodes, canaries, subject, folder }: Prepared,
    ) -> Result<ExitCode> {
        let began = timestamp()?.to_string();
        let scenarios = self.scenarios.clone();
        let mut report =
            Report { began_at: began, subject, scenarios, pause_limit_ms: self.most, ..Report::default() };
        let mut terminate = signal(SignalKind::terminate())?;
        let mut interrupt = signal(SignalKind::interrupt())?;
        let mut signalled = async || {
            tokio::select! {
                _ = terminate.recv() => "interrupted by SIGTERM".to_owned(),
                _ = interrupt.recv() => "interrupted by Ctrl-C".to_owned(),
            }
        };
        let mut rounds = Vec::new();
        let mut verify_timeout = self.recovery_timeout().max(SIGNAL_GRACE);
        let drill = Drill { args: self, nodes: &nodes, canaries: &canaries };
        report.abort_reason = tokio::select! {
            done = drill.run_scenarios(&mut rounds) => done.err().map(|error| format!("{error:#}")),
            why = signalled() => {
                verify_timeout = SIGNAL_GRACE;
                Some(why)
            }
            // This future never completes.
            () = renew_lock(&nodes) => None,
        };
        nodes.end_faults_and_unlock().await;
        eprintln!("--- verifying transcripts");
        canaries.stop_sending();
        let checked = tokio::select! {
            checked = canaries.report() => checked.map_err(|error| format!("{error:#}")),
            why = signalled() => Err(why),
            () = Clock::sleep(verify_timeout), if report.abort_reason.is_some() => Err("timed out".to_owned()),
        };
        let file = folder.join(files::HISTORY_FILE);
        let history = match checked {
            Ok(checked) => {
                checked.findings.iter().for_each(|finding| println!("{finding}"));
                report.verdict = Some(checked.verdict);
                report.history_sha256 = Some(files::sha256(&file)?);
                History::read(&file)?
            }
            Err(reason) => {
                report.abort_reason.get_or_insert(reason);
                // The history is incomplete, so nothing is measured.
                History::default()
            }
        };
        // `homes` lists the nodes to which the canary customers connect. With `--url`, those nodes are
        // unknown, because the URL may belong to a load balancer.
        let homes = nodes.endpoints.iter().filter(|_| self.urls.is_empty());
        let homes: Vec<_> = homes.map(|node| node.name.clone()).collect();
        report.rounds =
            rounds.into_iter().map(|round| MeasuredRound::measure(round, &history, &homes)).collect();
        report.load = Load::measure(&history);
        report.ended_at = timestamp()?.to_string();
        report.evaluate()?;
        report.print(self.verbose);
        report.write(&folder, &history)?;
        eprintln!("full report: {}", folder.join("report.html").display());
        report.submit_verdicts(&nodes, self.rounds).await;
        Ok(report.exit_code())
    }

    /// Prints the plan, and returns whether all safety checks passed.
    fn print_plan(&self, status: &Status, drill_statuses: &[DrillStatus]) -> bool {
        let names: Vec<&str> = status.members().map(|node| node.name.as_str()).collect();
        println!("{} nodes: {}", names.len(), names.join(", "));
        let mut is_clear = true;
        for scenario in &self.scenarios {
            let victims = margin::victims(*scenario, status).join(", ");
            println!(
                "{:<12} {}{}",
                scenario.name(),
                scenario.description(),
                if victims.is_empty() { String::new() } else { format!(": currently {victims}") }
            );
            for reason in margin::blockers(*scenario, status, drill_statuses) {
                is_clear = false;
                println!("{:<12} BLOCKED: {reason}", "");
            }
            let unmanaged = margin::unmanaged_nodes(*scenario, drill_statuses);
            if !unmanaged.is_empty() {
                println!(
                    "{:<12} no supervisor detected; be ready to restart manually: {}",
                    "",
                    unmanaged.join(", ")
                );
            }
        }
        is_clear
    }

    /// Asks for confirmation, unless `--yes` was given.
    fn confirm(&self) -> Result<bool> {
        if self.yes {
            return Ok(true);
        }
        ensure!(std::io::stdin().is_terminal(), "cannot ask for confirmation without a terminal: pass --yes");
        eprint!("This drill will affect live conversations. Type yes to continue: ");
        let mut answer = String::new();
        std::io::stdin().lock().read_line(&mut answer)?;
        Ok(answer.trim() == "yes")
    }
}

fn timestamp() -> Result<jiff::Timestamp> {
    Ok(jiff::Timestamp::from_microsecond(i64::try_from(now_micros())?)?)
}

/// Renews this drill's lock on the nodes until the future is dropped.
async fn renew_lock(nodes: &Nodes) {
    loop {
        // If a node does not respond, the next renewal tries to lock that node again.
        let _ = nodes.lock().await;
        Clock::sleep(DRILL_LOCK_RENEW_INTERVAL).await;
    }
}

impl Drill<'_> {
    async fn run_scenarios(&self, rounds: &mut Vec<Round>) -> Result<()> {
        for scenario in &self.args.scenarios {
            self.run_scenario(*scenario, rounds).await?;
        }
        Ok(())
    }

    async fn run_scenario(&self, scenario: Scenario, rounds: &mut Vec<Round>) -> Result<()> {
        eprintln!("--- {}: measuring the baseline", scenario.name());
        let from = now_micros();
        self.sleep_watching_failures(self.args.window()).await?;
        let baseline = Span { from, to: now_micros() };
        for number in 1..=self.args.rounds {
            let round = self.run_round(scenario, number, baseline).await;
            rounds.push(round.with_context(|| format!("{}, round {number}", scenario.name()))?);
        }
        Ok(())
    }
}
