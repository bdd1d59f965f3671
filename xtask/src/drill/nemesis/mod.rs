//! `cargo xtask nemesis`: breaks a cluster again and again, by chance, while people are in every phase of a conversation, and
//! counts which fault met which phase. Judges no message: `holdfast check` does, and the sleepers their own.
//!
//! | file | what it does |
//! |---|---|
//! | `fault` | what can happen, and that it ends |
//! | `people` | short conversations that go through every phase |
//! | `voices` | people who talk by themselves, and judge |
//! | `sleepers` | conversations that fall asleep between two words |
//! | `visitors` | customers who come and go at once |
//! | `phases` | when a conversation was in which phase |
//! | `matrix` | how often which fault met which phase |
//! | `ledger` | every fault of every run, with what it met |

mod fault;
mod ledger;
mod matrix;
mod people;
mod phases;
mod sleepers;
mod visitors;
mod voices;

use std::path::PathBuf;
use std::process::Command;
use std::time::Duration;

use anyhow::{Context as _, ensure};
use holdfast_testkit::wait::now;

use self::fault::{Dice, Fault, Scene, Struck};
use self::ledger::Ledger;
use self::matrix::Matrix;
use self::voices::{PublicEndpoints, Told};
use super::cut::Cuts;
use super::scene::clock::unix;
use super::stage::{draw, settle, store};
use crate::cluster::Program;
use crate::step;

/// Between the first words and the first fault.
const WARM_UP: Duration = Duration::from_secs(15);
/// Lines of proof that are shown when a run was broken.
const PROOF: usize = 80;

/// Break a cluster by chance for as long as you like, and see whether any conversation suffers.
#[derive(Debug, clap::Args)]
#[command(
    after_help = "Runs three nodes on Cassandra and injects faults in an order determined by the seed: kills, freezes, partitions
(two-way, one-way and from the store), clock jumps, and kills of one Cassandra server. target/nemesis holds
history.jsonl, the logs, and ledger.jsonl with every fault of every run. Exits with 1 if the verdict is not ok.

Examples:
  cargo xtask nemesis --minutes 60
  cargo xtask nemesis --seed 7 --cassandra 3 --verbose"
)]
pub struct Args {
    /// Duration in minutes
    #[arg(long, default_value_t = 3, value_name = "MINUTES")]
    minutes: u64,
    /// Random seed; the same seed gives the same fault sequence [default: from the clock]
    #[arg(long, value_name = "N")]
    seed: Option<u64>,
    /// Number of Cassandra servers; a single server is never killed
    #[arg(long, default_value_t = 1, value_name = "N", value_parser = clap::value_parser!(u8).range(1..=3))]
    cassandra: u8,
    /// Concurrent conversations
    #[arg(long, default_value_t = 90, value_name = "N")]
    sessions: u32,
    /// Print how many conversations each fault hit in each phase
    #[arg(long)]
    verbose: bool,
    #[command(flatten)]
    program: Program,
}

/// Where its files are.
fn folder() -> PathBuf {
    step::target().join("nemesis")
}

/// Does it; exits with 1 when the verdict is not ok.
pub fn run(args: &Args) -> anyhow::Result<()> {
    let binary = args.program.get()?;
    std::fs::create_dir_all(folder()).context("cannot write to the build directory")?;
    let seed = args.seed.unwrap_or_else(|| unix() / 1_000_000);
    eprintln!("--- seed {seed}");
    let (store, servers) = store(args.cassandra, Duration::from_secs(args.minutes * 60))?;
    store.prepare(&binary, true)?;
    let mut plan = draw(folder().join("cluster"), (binary, store), 3)?;
    plan.apart = true;
    let cuts = Cuts::begin(&plan)?;
    let center = folder().join("center.toml");
    people::center(&plan.binary, &center, args.sessions)?;
    let (guard, key) = settle(plan, &center)?;
    let history = folder().join("history.jsonl");
    let endpoints = PublicEndpoints::of(&guard.0.plan.nodes);
    let sleepers = sleepers::begin(&guard.0.plan.nodes, &endpoints)?;
    let play = people::begin(&guard.0, args.sessions, &history)?;
    let visitors = visitors::begin(&endpoints, seed);
    let servers = servers.as_deref().cloned().filter(|_| args.cassandra > 1);
    let mut scene = Scene { cluster: &guard.0, cuts, servers, key, play, dice: Dice(seed) };
    let (struck, broken) = rage(&mut scene, args);
    let others = [("sleepers", sleepers.end()?), ("visitors", visitors.end()?)];
    let Scene { play, cuts, .. } = scene;
    let ended = play.end()?;
    if !ended.0 {
        explain(&guard.0.plan.binary, &history);
    }
    tell((&struck, seed), ended, (&history, &others), args.verbose)?;
    drop((guard, cuts));
    // What was met until then counts all the same.
    broken.map_or(Ok(()), |error| Err(error.context("the run was aborted")))
}

/// One fault after the other, each as often as the others where it may happen; and what ended it early.
fn rage(scene: &mut Scene<'_>, args: &Args) -> (Vec<Struck>, Option<anyhow::Error>) {
    let mut struck = Vec::new();
    let mut all = || -> anyhow::Result<()> {
        scene.play.wait(WARM_UP)?;
        let (began, time) = (now(), Duration::from_secs(args.minutes * 60));
        let mut faults = Vec::new();
        while began.elapsed() < time {
            let Some(fault) = faults.pop() else {
                faults = scene.dice.shuffled(Fault::all(scene.servers.is_some()));
                faults.reverse();
                continue;
            };
            if !scene.allows(fault) {
                continue;
            }
            let what =
                scene.strike(fault).with_context(|| format!("fault {} of the run", struck.len() + 1))?;
            eprintln!("    {:>5.0} s: {what}", began.elapsed().as_secs_f64());
            struck.push(what);
        }
        Ok(())
    };
    let broken = all().err();
    (struck, broken)
}

/// Shows the few lines of the history that prove what was found, where there are any.
fn explain(binary: &std::path::Path, history: &std::path::Path) {
    match Command::new(binary).args(["check", "--explain"]).arg(history).output() {
        Ok(told) => {
            String::from_utf8_lossy(&told.stdout)
                .lines()
                .take(PROOF)
                .for_each(|line| eprintln!("    {line}"));
        }
        Err(error) => eprintln!("    cannot explain the history: {error}"),
    }
}

/// Writes down and shows what was met, and says whether all is well.
fn tell(
    (struck, seed): (&[Struck], u64),
    (is_ok, verdict): (bool, String),
    (history, others): (&std::path::Path, &[(&str, Told)]),
    verbose: bool,
) -> anyhow::Result<()> {
    let mut talks = phases::read(history)?;
    talks.extend(others.iter().flat_map(|(_, told)| &told.talks).cloned());
    let findings: Vec<_> = others.iter().flat_map(|(_, told)| &told.findings).collect();
    let is_ok = is_ok && findings.is_empty();
    let ledger = Ledger::at(folder().join("ledger.jsonl"));
    let mut matrix = Matrix::default();
    for struck in struck {
        let met = matrix::met(struck, &talks);
        ledger.keep((struck, seed), &met, is_ok)?;
        matrix.add(struck.fault, &met);
    }
    if verbose {
        println!(
            "conversations hit, by fault and phase: this run\n{matrix}\nall successful runs\n{}",
            ledger.sum()?
        );
    }
    println!("seed {seed}: {} faults injected", struck.len());
    findings.iter().for_each(|finding| println!("{finding}"));
    for (who, told) in others {
        println!("{who}: {} conversations, {} requests compared", told.talks.len(), told.said);
    }
    println!("{verdict}");
    ensure!(is_ok, "a guarantee was violated; to reproduce, run: cargo xtask nemesis --seed {seed}");
    Ok(())
}
