//! `bench peers`: the same closed-loop workload on Holdfast, PostgreSQL, Redis and ejabberd, in interleaved
//! rounds. Each round starts one system on an empty directory and stops it, so that no system's background
//! work runs during the round of another.

mod chart;
mod summary;

use std::path::{Path, PathBuf};
use std::time::Duration;

use anyhow::{Context as _, ensure};
use clap::{ValueEnum, value_parser};

use super::beside::round::{Round, Workload};
use super::beside::{ejabberd, postgres, redis};
use super::server::Server;
use super::{bench_dir, existing_file, holdfast_binary, machine, sends};
use crate::report::Report;
use summary::Series;

const BASELINES: [&str; 3] = ["Holdfast baseline", "Holdfast baseline 2", "Holdfast baseline 3"];

/// Holdfast and other systems under the same workload.
#[derive(Debug, clap::Args)]
#[command(after_help = "Needs Debian's packages, but none of their services:
  apt-get install --no-install-recommends postgresql redis-server ejabberd erlang-p1-pgsql

Also writes a table and a chart to target/bench/peers.md and peers.svg.

Examples:
  cargo xtask bench peers
  cargo xtask bench peers --only holdfast,postgres --postgres-setting commit_delay=200
  cargo xtask bench peers --only holdfast --binary new/holdfast --baseline old/holdfast")]
pub struct Args {
    /// Rounds of every system; the figures are medians
    #[arg(long, default_value_t = 5, value_parser = value_parser!(u32).range(1..=100))]
    rounds: u32,
    /// Seconds of sending per round, at least 5
    #[arg(long, default_value_t = 10, value_parser = value_parser!(u64).range(5..=600))]
    seconds: u64,
    /// Concurrent senders, each with one message in flight
    #[arg(long, default_value_t = 100, value_parser = value_parser!(u32).range(1..=400))]
    clients: u32,
    /// Message size in bytes
    #[arg(long, default_value_t = 100, value_parser = value_parser!(u32).range(16..=4_000))]
    size: u32,
    /// Systems to run
    #[arg(
        long,
        value_name = "SYSTEMS",
        value_delimiter = ',',
        default_value = "holdfast,postgres,redis,ejabberd"
    )]
    only: Vec<System>,
    /// Also run this Holdfast binary, with the same load client; up to three. The target is to be at least as fast
    #[arg(long, value_name = "FILE")]
    baseline: Vec<PathBuf>,
    /// An additional PostgreSQL setting, which also applies to ejabberd's database; repeatable
    #[arg(long = "postgres-setting", value_name = "NAME=VALUE")]
    postgres_settings: Vec<String>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, ValueEnum)]
enum System {
    Holdfast,
    #[value(skip)]
    Baseline(usize),
    Postgres,
    Redis,
    Ejabberd,
}

impl System {
    const fn name(self) -> &'static str {
        match self {
            Self::Holdfast => "Holdfast",
            Self::Baseline(index) => BASELINES[index],
            Self::Postgres => "PostgreSQL",
            Self::Redis => "Redis streams",
            Self::Ejabberd => "ejabberd",
        }
    }

    const fn work_per_message(self) -> &'static str {
        match self {
            Self::Holdfast | Self::Baseline(_) => {
                "deduplicates, masks and syncs the message, then acknowledges and delivers it to both parties"
            }
            Self::Postgres => {
                "inserts one row with one index and syncs the commit; no delivery or deduplication"
            }
            Self::Redis => "appends to a stream in memory and syncs its log; no delivery or deduplication",
            Self::Ejabberd => {
                "commits the sender's archive row and acknowledges; then commits the recipient's and \
                 delivers; no deduplication"
            }
        }
    }

    /// The apt packages that the system needs and that are not installed.
    fn missing_packages(self) -> Vec<&'static str> {
        let unless = |is_installed: bool, packages| (!is_installed).then_some(packages);
        let database = unless(postgres::is_installed(), "postgresql");
        match self {
            Self::Holdfast | Self::Baseline(_) => Vec::new(),
            Self::Postgres => database.into_iter().collect(),
            Self::Redis => unless(redis::is_installed(), "redis-server").into_iter().collect(),
            Self::Ejabberd => database
                .into_iter()
                .chain(unless(ejabberd::is_installed(), "ejabberd erlang-p1-pgsql"))
                .collect(),
        }
    }
}

impl Args {
    fn systems(&self) -> Vec<System> {
        let mut systems = self.only.clone();
        systems.extend((0..self.baseline.len()).map(System::Baseline));
        systems.sort_unstable();
        systems.dedup();
        systems
    }

    pub fn check_packages(&self) -> anyhow::Result<()> {
        let mut missing: Vec<_> = self.systems().into_iter().flat_map(System::missing_packages).collect();
        missing.sort_unstable();
        missing.dedup();
        ensure!(
            missing.is_empty(),
            "a peer is not installed: run `apt-get install --no-install-recommends {}`, or select other \
             systems with --only",
            missing.join(" ")
        );
        Ok(())
    }
}

pub fn run(args: &Args) -> anyhow::Result<Report> {
    ensure!(args.baseline.len() <= BASELINES.len(), "--baseline can be given at most three times");
    args.baseline.iter().try_for_each(|file| existing_file(file).map(drop))?;
    let mut report = Report::new("peers");
    machine::note_load(&mut report)?;
    let workload = Workload {
        clients: args.clients,
        message_bytes: args.size,
        duration: Duration::from_secs(args.seconds),
    };
    let conditions = format!(
        "{} clients, {}-byte messages, {} s per round; median and range of {}",
        args.clients, args.size, args.seconds, args.rounds
    );
    report.note(&conditions);
    for setting in &args.postgres_settings {
        report.note(format!("PostgreSQL runs with {setting}"));
    }
    let mut all: Vec<_> =
        args.systems().into_iter().map(|system| Series { system, rounds: Vec::new() }).collect();
    for series in &all {
        report.note(format!("{} {}", series.system.name(), series.system.work_per_message()));
    }
    for number in 1..=args.rounds {
        for series in &mut all {
            let name = series.system.name();
            let round = measure(series.system, args, workload).with_context(|| format!("{name} failed"))?;
            let Round { messages_per_sec: rate, p50_ms: p50, p99_ms: p99, cpu_cost: cost } = round;
            report.note(format!(
                "round {number}, {name}: {rate:.0}/s, p50 {p50:.2} p99 {p99:.2} ms, CPU per message: server \
                 {:.1} us, client {:.1} us",
                cost.server_us, cost.client_us
            ));
            series.rounds.push(round);
        }
        // Rotates the order, so that no system always runs first.
        all.rotate_left(1);
    }
    all.sort_unstable_by_key(|series| series.system);
    summary::add_figures(&mut report, &all);
    let table = summary::markdown_table(&all);
    print!("\n{table}");
    for (name, content) in [("peers.md", table), ("peers.svg", chart::render(&conditions, &all))] {
        let path = bench_dir().join(name);
        std::fs::write(&path, content).with_context(|| format!("cannot write {}", path.display()))?;
    }
    Ok(report)
}

fn measure(system: System, args: &Args, workload: Workload) -> anyhow::Result<Round> {
    match system {
        System::Holdfast => run_holdfast_round(&holdfast_binary(), workload),
        System::Baseline(index) => run_holdfast_round(&existing_file(&args.baseline[index])?, workload),
        System::Postgres => postgres::run_round(workload, &args.postgres_settings),
        System::Redis => redis::run_round(workload),
        System::Ejabberd => ejabberd::run_round(workload, &args.postgres_settings),
    }
}

/// Runs one round on a new Holdfast node. The configuration uses only keys that the first release supports.
fn run_holdfast_round(binary: &Path, workload: Workload) -> anyhow::Result<Round> {
    let center = sends::write_center("peers", workload.clients)?;
    let server = Server::start_binary(binary, &bench_dir().join("peers-node"), &center, (true, &[]))?;
    machine::flush_disk()?;
    Ok(sends::measure(&server, workload, 1)?.round)
}
