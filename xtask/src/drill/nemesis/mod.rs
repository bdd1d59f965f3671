//! `cargo xtask nemesis`: injects random faults into a cluster, and counts how often each fault hit a
//! conversation in each phase (such as queued or dormant). `holdfast load` runs most conversations and checks
//! their messages. The modules `dormant` and `visitors` run and check additional conversations.
//!
//! | Module | Purpose |
//! |---|---|
//! | `fault` | Injects and undoes faults |
//! | `people` | Short conversations that pass through every phase |
//! | `clients` | Client threads for `dormant` and `visitors` |
//! | `dormant` | Conversations that become dormant between messages |
//! | `visitors` | Customers who leave soon after they arrive |
//! | `phases` | When a conversation was in each phase |
//! | `matrix` | How often each fault hit each phase |
//! | `ledger` | The record of all faults of all runs |

mod clients;
mod dormant;
mod fault;
mod ledger;
mod matrix;
mod people;
mod phases;
mod visitors;

use std::path::PathBuf;
use std::process::Command;
use std::time::Duration;

use anyhow::{Context as _, ensure};
use holdfast_testkit::step;
use holdfast_testkit::wait::now;

use self::clients::{ClientResults, PublicEndpoints};
use self::fault::{Fault, Injection, Nemesis, Rng};
use self::ledger::Ledger;
use self::matrix::CoverageMatrix;
use super::cut::Partitioner;
use super::scene::clock::unix_now;
use super::testbed::{ensure_store, plan_cluster, start_cluster};
use crate::cluster::BinaryChoice;

/// The time between the start of the load and the first fault.
const WARM_UP: Duration = Duration::from_secs(15);
/// How many lines from `holdfast check --explain` are printed for a failed run.
const EVIDENCE_LINES: usize = 80;

/// Inject random faults into a cluster under load, and verify every conversation.
#[derive(Debug, clap::Args)]
#[command(
    after_help = "Runs three nodes on Cassandra and injects faults in an order determined by the seed: kills, freezes, partitions
(two-way, one-way and from the store), clock jumps, and kills of one Cassandra server. target/nemesis holds
history.jsonl, the logs, and ledger.jsonl with every fault of every run. Exits with 1 if a check fails.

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
    program: BinaryChoice,
}

fn output_dir() -> PathBuf {
    step::target_dir().join("nemesis")
}

/// Runs the nemesis. Fails if a check finds a violation, such as a lost message, or if the run was aborted.
pub fn run(args: &Args) -> anyhow::Result<()> {
    let binary = args.program.path()?;
    std::fs::create_dir_all(output_dir()).context("cannot write to the build directory")?;
    let seed = args.seed.unwrap_or_else(|| unix_now() / 1_000_000);
    eprintln!("--- seed {seed}");
    let (store, servers) = ensure_store(args.cassandra, Duration::from_secs(args.minutes * 60))?;
    store.apply_schema(&binary, true)?;
    let mut plan = plan_cluster(output_dir().join("cluster"), (binary, store), 3)?;
    plan.has_own_group_ids = true;
    let partitioner = Partitioner::install(&plan)?;
    let center = output_dir().join("center.toml");
    people::write_center(&plan.binary, &center, args.sessions)?;
    let (guard, key) = start_cluster(plan, &center)?;
    let history = output_dir().join("history.jsonl");
    let endpoints = PublicEndpoints::new(&guard.0.plan.nodes);
    let dormant = dormant::start_clients(&guard.0.plan.nodes, &endpoints)?;
    let load = people::start_load(&guard.0, args.sessions, &history)?;
    let visitors = visitors::start_clients(&endpoints, seed);
    let servers = servers.as_deref().cloned().filter(|_| args.cassandra > 1);
    let mut nemesis =
        Nemesis { cluster: &guard.0, partitioner, servers, admin_key: key, load, rng: Rng(seed) };
    let (injected, abort_error) = inject_faults(&mut nemesis, args);
    let others = [("sleepers", dormant.finish()?), ("visitors", visitors.finish()?)];
    let Nemesis { load, partitioner, .. } = nemesis;
    let ended = load.finish()?;
    if !ended.0 {
        print_violations(&guard.0.plan.binary, &history);
    }
    report(&injected, seed, ended, &history, &others, args.verbose)?;
    drop((guard, partitioner));
    // Report an abort only now, so that the ledger includes the faults that preceded the abort.
    abort_error.map_or(Ok(()), |error| Err(error.context("the run was aborted")))
}

/// Injects faults in shuffled rounds, so that each kind is equally frequent. Returns the injected faults and
/// any error that aborted the run.
fn inject_faults(nemesis: &mut Nemesis<'_>, args: &Args) -> (Vec<Injection>, Option<anyhow::Error>) {
    let mut injected = Vec::new();
    let mut all = || -> anyhow::Result<()> {
        nemesis.load.wait(WARM_UP)?;
        let began = now();
        let time = Duration::from_secs(args.minutes * 60);
        let mut faults = Vec::new();
        while began.elapsed() < time {
            let Some(fault) = faults.pop() else {
                faults = nemesis.rng.shuffled(Fault::applicable(nemesis.servers.is_some()));
                faults.reverse();
                continue;
            };
            if !nemesis.allows(fault) {
                continue;
            }
            let injection =
                nemesis.inject(fault).with_context(|| format!("fault {} of the run", injected.len() + 1))?;
            eprintln!("    {:>5.0} s: {injection}", began.elapsed().as_secs_f64());
            injected.push(injection);
        }
        Ok(())
    };
    let abort_error = all().err();
    (injected, abort_error)
}

fn print_violations(binary: &std::path::Path, history: &std::path::Path) {
    match Command::new(binary).args(["check", "--explain"]).arg(history).output() {
        Ok(checked) => {
            String::from_utf8_lossy(&checked.stdout)
                .lines()
                .take(EVIDENCE_LINES)
                .for_each(|line| eprintln!("    {line}"));
        }
        Err(error) => eprintln!("    cannot explain the history: {error}"),
    }
}

/// Records the faults in the ledger and prints the results. Fails if a guarantee was violated.
fn report(
    injected: &[Injection],
    seed: u64,
    (is_ok, verdict): (bool, String),
    history: &std::path::Path,
    others: &[(&str, ClientResults)],
    verbose: bool,
) -> anyhow::Result<()> {
    let mut timelines = phases::read_timelines(history)?;
    timelines.extend(others.iter().flat_map(|(_, outcome)| &outcome.timelines).cloned());
    let findings: Vec<_> = others.iter().flat_map(|(_, outcome)| &outcome.findings).collect();
    let is_ok = is_ok && findings.is_empty();
    let ledger = Ledger::at(output_dir().join("ledger.jsonl"));
    let mut matrix = CoverageMatrix::default();
    for injected in injected {
        let coverage = matrix::coverage(injected, &timelines);
        ledger.append(injected, seed, &coverage, is_ok)?;
        matrix.add(injected.fault, &coverage);
    }
    if verbose {
        println!(
            "conversations hit, by fault and phase: this run\n{matrix}\nall successful runs\n{}",
            ledger.total_coverage()?
        );
    }
    println!("seed {seed}: {} faults injected", injected.len());
    findings.iter().for_each(|finding| println!("{finding}"));
    for (name, outcome) in others {
        println!(
            "{name}: {} conversations, {} requests compared",
            outcome.timelines.len(),
            outcome.compared_requests
        );
    }
    println!("{verdict}");
    ensure!(is_ok, "a guarantee was violated; to reproduce, run: cargo xtask nemesis --seed {seed}");
    Ok(())
}
