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

use anyhow::{Context as _, Result, ensure};
use holdfast_pauses::evaluate::Evaluator;
use holdfast_pauses::history::History;
use holdfast_pauses::limits::Suite;
use holdfast_pauses::window::Span;

pub use args::DrillArgs;
pub use client::ClientDrillArgs;
pub use custom::mend;

use crate::clock::{Clock, random};
use crate::load::Playing;
use holdfast_base::limits::DRILL_HOLD_EVERY;
use nodes::status::{DrillStatus, Status};
use nodes::{Nodes, margin};
use report::{Measured, Report};
use round::{Round, now};
use scenario::Scenario;

/// Nothing was begun.
const NOT_BEGUN: u8 = 3;

/// A drill under way.
struct Drill<'a> {
    args: &'a DrillArgs,
    nodes: &'a Nodes,
    canaries: &'a Playing,
}

/// What became of the preparations.
enum Begun {
    /// The canaries talk.
    Yes(Nodes, Playing),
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
                Ok(Begun::Yes(nodes, canaries)) => {
                    self.play(&nodes, canaries).await.unwrap_or_else(failed(report::BROKEN_OFF))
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
        std::fs::create_dir_all(&self.report).context("--report")?;
        eprintln!("--- starting canary conversations");
        let canaries = canaries::start(self, doors, &self.history()).await?;
        Ok(Begun::Yes(nodes, canaries))
    }

    fn history(&self) -> PathBuf {
        self.report.join("history.jsonl")
    }

    async fn play(&self, nodes: &Nodes, canaries: Playing) -> Result<ExitCode> {
        let began = jiff::Timestamp::from_microsecond(i64::try_from(now())?)?.to_string();
        let (rounds, broken) = self.drill(nodes, &canaries).await;
        eprintln!("--- verifying transcripts");
        canaries.end();
        let judged = canaries.report().await?;
        let report =
            self.tell((nodes, began), (rounds, broken), &judged, &History::read(&self.history())?)?;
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

    /// All rounds that could be done, and what ended them early. Everything is healed afterwards.
    async fn drill(&self, nodes: &Nodes, canaries: &Playing) -> (Vec<Round>, Option<String>) {
        let drill = Drill { args: self, nodes, canaries };
        let mut rounds = Vec::new();
        let all = async {
            for scenario in &self.scenarios {
                drill.scenario(*scenario, &mut rounds).await?;
            }
            Ok::<_, anyhow::Error>(())
        };
        let broken = tokio::select! {
            done = all => done.err().map(|error| format!("{error:#}")),
            _ = tokio::signal::ctrl_c() => Some("interrupted by Ctrl-C".to_owned()),
            // It never ends before the others.
            () = keep(nodes) => None,
        };
        nodes.heal().await;
        (rounds, broken)
    }

    fn tell(
        &self,
        (nodes, began): (&Nodes, String),
        (rounds, broken): (Vec<Round>, Option<String>),
        judged: &crate::check::Report,
        history: &History,
    ) -> Result<Report> {
        // Behind one address nobody knows where a customer is.
        let homes = if self.urls.is_empty() {
            nodes.endpoints.iter().map(|node| node.name.clone()).collect()
        } else {
            Vec::new()
        };
        let rounds: Vec<_> = rounds.into_iter().map(|round| Measured::of(round, history, &homes)).collect();
        let evaluator = Evaluator { pause_limit: self.most, ..Evaluator::new(Suite::Operator) };
        let mut findings = Vec::new();
        for scenario in &self.scenarios {
            let own = rounds.iter().filter(|measured| measured.round.scenario == *scenario);
            let impacts: Vec<_> = own.map(|measured| &measured.impact).collect();
            findings.extend(evaluator.evaluate(&scenario.name(), &impacts)?);
        }
        judged.findings.iter().for_each(|finding| println!("{finding}"));
        let verdict = Some((judged.verdict.is_ok(), judged.verdict.to_string()));
        let report = Report { began, rounds, findings, verdict, broken };
        report.write(&self.report, history)?;
        report.print(self.verbose);
        eprintln!("full report: {}", self.report.join("report.html").display());
        Ok(report)
    }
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
