//! `holdfast drill`: breaks a running cluster on purpose and measures what people notice. Nodes break themselves, each for a while
//! and by its own clock, so that nothing stays broken; the drill asks them to, holds conversations of its own, and tells. Never needs
//! a right beyond an admin's, neither on the machines nor at Kubernetes.
//!
//! Reading order: `scenario` (what can be done), `nodes` (who is there, and what speaks against it), `round`, `report`.
//! The crate `holdfast-pauses` evaluates the rounds.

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

use std::io::{BufRead as _, IsTerminal as _};
use std::path::PathBuf;
use std::process::ExitCode;
use std::time::Duration;

use anyhow::{Context as _, Result, ensure};
use holdfast_pauses::history::History;
use holdfast_pauses::window::Span;
use tokio::signal::unix::{SignalKind, signal};

pub use args::DrillArgs;
pub use client::ClientDrillArgs;
pub use custom::mend;

use crate::clock::{Clock, random};
use crate::load::Playing;
use holdfast_base::limits::DRILL_HOLD_EVERY;
use nodes::status::{DrillStatus, Status};
use nodes::{Nodes, margin};
use report::{Measured, Report, Subject, files};
use round::{Round, now};
use scenario::Scenario;

/// Nothing was begun.
const NOT_BEGUN: u8 = 3;
/// Time to verify the messages after a signal. Kubernetes kills a pod 30 seconds after SIGTERM.
const SIGNAL_GRACE: Duration = Duration::from_secs(20);

/// A drill under way.
struct Drill<'a> {
    args: &'a DrillArgs,
    nodes: &'a Nodes,
    canaries: &'a Playing,
}

/// A drill whose canaries are running.
struct Prepared {
    nodes: Nodes,
    canaries: Playing,
    subject: Subject,
    folder: PathBuf,
}

/// What became of the preparations.
enum Begun {
    /// The canaries talk.
    Yes(Box<Prepared>),
    /// Nothing is to be done, with the exit code that says so.
    No(u8),
}

impl DrillArgs {
    /// Does it, on a runtime of its own, and gives the exit code.
    #[must_use]
    pub fn main(&self) -> ExitCode {
        let failed = |code: u8| {
            move |error: anyhow::Error| {
                eprintln!("holdfast: {error:#}");
                ExitCode::from(code)
            }
        };
        let runtime = match tokio::runtime::Builder::new_multi_thread().enable_all().build() {
            Ok(runtime) => runtime,
            Err(error) => return failed(NOT_BEGUN)(error.into()),
        };
        runtime.block_on(async {
            match self.begin().await {
                Ok(Begun::Yes(prepared)) => {
                    self.play(*prepared).await.unwrap_or_else(failed(report::BROKEN_OFF))
                }
                Ok(Begun::No(code)) => ExitCode::from(code),
                Err(error) => failed(NOT_BEGUN)(error),
            }
        })
    }

    async fn begin(&self) -> Result<Begun> {
        let drill = format!("{:08x}", random() as u32);
        let (nodes, status) = Nodes::find(&self.ops, self.key()?, drill).await?;
        let drill_statuses = nodes.drill_statuses().await?;
        let is_clear = self.say(&status, &drill_statuses);
        if self.plan || !is_clear || !self.is_wanted()? {
            return Ok(Begun::No(if self.plan && is_clear { 0 } else { NOT_BEGUN }));
        }
        let doors =
            if self.urls.is_empty() { nodes.doors()? } else { (self.urls.clone(), self.staff_urls.clone()) };
        nodes.hold().await?;
        let started = async {
            let subject = Subject::gather(self, &nodes).await?;
            let folder = files::prepare(&self.report, self.keep, timestamp()?).context("--report")?;
            eprintln!("--- starting canary conversations");
            let history = folder.join(files::HISTORY);
            let canaries = files::replace(&history, canaries::start(self, doors, &history)).await?;
            anyhow::Ok((subject, folder, canaries))
        }
        .await;
        if started.is_err() {
            nodes.heal().await;
        }
        let (subject, folder, canaries) = started?;
        Ok(Begun::Yes(Box::new(Prepared { nodes, canaries, subject, folder })))
    }

    async fn play(&self, Prepared { nodes, canaries, subject, folder }: Prepared) -> Result<ExitCode> {
        let (began, scenarios) = (timestamp()?.to_string(), self.scenarios.clone());
        let mut report = Report { began, subject, scenarios, most: self.most, ..Report::default() };
        let (mut terminate, mut interrupt) =
            (signal(SignalKind::terminate())?, signal(SignalKind::interrupt())?);
        let mut signalled = async || {
            tokio::select! {
                _ = terminate.recv() => "interrupted by SIGTERM".to_owned(),
                _ = interrupt.recv() => "interrupted by Ctrl-C".to_owned(),
            }
        };
        let (mut rounds, mut patience) = (Vec::new(), self.patience().max(SIGNAL_GRACE));
        let drill = Drill { args: self, nodes: &nodes, canaries: &canaries };
        report.broken = tokio::select! {
            done = drill.scenarios(&mut rounds) => done.err().map(|error| format!("{error:#}")),
            why = signalled() => {
                patience = SIGNAL_GRACE;
                Some(why)
            }
            // It never ends before the others.
            () = keep(&nodes) => None,
        };
        nodes.heal().await;
        eprintln!("--- verifying transcripts");
        canaries.end();
        let checked = tokio::select! {
            checked = canaries.report() => checked.map_err(|error| format!("{error:#}")),
            why = signalled() => Err(why),
            () = Clock::sleep(patience), if report.broken.is_some() => Err("timed out".to_owned()),
        };
        let file = folder.join(files::HISTORY);
        let history = match checked {
            Ok(checked) => {
                checked.findings.iter().for_each(|finding| println!("{finding}"));
                report.verdict = Some(checked.verdict);
                report.checksum = Some(files::sha256(&file)?);
                History::read(&file)?
            }
            Err(why) => {
                report.broken.get_or_insert(why);
                // The history is incomplete, so nothing is measured.
                History::default()
            }
        };
        // Behind one address, a customer's node is unknown.
        let homes = nodes.endpoints.iter().filter(|_| self.urls.is_empty());
        let homes: Vec<_> = homes.map(|node| node.name.clone()).collect();
        report.rounds = rounds.into_iter().map(|round| Measured::of(round, &history, &homes)).collect();
        report.ended = timestamp()?.to_string();
        report.evaluate()?;
        report.print(self.verbose);
        report.write(&folder, &history)?;
        eprintln!("full report: {}", folder.join("report.html").display());
        Ok(report.exit_code())
    }

    /// Says what would be done; whether nothing speaks against it.
    fn say(&self, status: &Status, drill_statuses: &[DrillStatus]) -> bool {
        let names: Vec<&str> = status.members().map(|node| node.name.as_str()).collect();
        println!("{} nodes: {}", names.len(), names.join(", "));
        let mut is_clear = true;
        for scenario in &self.scenarios {
            let victims = margin::victims(*scenario, status).join(", ");
            println!(
                "{:<12} {}{}",
                scenario.name(),
                scenario.words(),
                if victims.is_empty() { String::new() } else { format!(": currently {victims}") }
            );
            for why in margin::refusals(*scenario, status, drill_statuses) {
                is_clear = false;
                println!("{:<12} BLOCKED: {why}", "");
            }
            let alone = margin::left_alone(*scenario, drill_statuses);
            if !alone.is_empty() {
                println!(
                    "{:<12} no supervisor detected; be ready to restart manually: {}",
                    "",
                    alone.join(", ")
                );
            }
        }
        is_clear
    }

    /// Whether somebody says yes.
    fn is_wanted(&self) -> Result<bool> {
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
    Ok(jiff::Timestamp::from_microsecond(i64::try_from(now())?)?)
}

/// Keeps other drills away for as long as it is waited for.
async fn keep(nodes: &Nodes) {
    loop {
        // Who does not answer now is held the next time.
        let _ = nodes.hold().await;
        Clock::sleep(DRILL_HOLD_EVERY).await;
    }
}

impl Drill<'_> {
    async fn scenarios(&self, rounds: &mut Vec<Round>) -> Result<()> {
        for scenario in &self.args.scenarios {
            self.scenario(*scenario, rounds).await?;
        }
        Ok(())
    }

    async fn scenario(&self, scenario: Scenario, rounds: &mut Vec<Round>) -> Result<()> {
        eprintln!("--- {}: measuring the baseline", scenario.name());
        let from = now();
        self.watch(self.args.window()).await?;
        let quiet = Span { from, to: now() };
        for number in 1..=self.args.rounds {
            let round = self.round((scenario, number), quiet).await;
            rounds.push(round.with_context(|| format!("{}, round {number}", scenario.name()))?);
        }
        Ok(())
    }
}
