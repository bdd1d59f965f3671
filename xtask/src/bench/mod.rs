//! `cargo xtask bench`: measures the real binary's throughput, latency and resource usage. The node and the
//! client are separate processes, and the kernel reports the node's memory and CPU time. A figure from
//! `holdfast load` is used only if the load run found no correctness violation, such as a lost message.

mod beside;
mod calls;
pub mod center;
mod conversations;
mod floor;
mod idle;
mod peers;
mod reports;
mod sends;
pub mod server;
mod sockets;
pub mod training;

use std::path::PathBuf;
use std::sync::OnceLock;

use anyhow::Context as _;
use holdfast_testkit::step;

use crate::machine;
use crate::report::Report;

/// The value of `--binary`.
static BINARY_OVERRIDE: OnceLock<PathBuf> = OnceLock::new();

/// Measure a node's throughput, latency and resource use on this machine.
#[derive(Debug, clap::Args)]
#[command(
    after_help = "Each benchmark builds the release binary, prints a summary and writes all figures to target/bench/NAME.json.
Use an idle machine: a concurrent build halves the throughput. Exits with 1 if a figure violates its limit.

Examples:
  cargo xtask bench sends
  cargo xtask bench sends --rounds 5 --seconds 20 --outstanding 4 --verbose
  cargo xtask bench sends --binary /usr/local/bin/holdfast
  cargo xtask bench peers --baseline old/holdfast
  cargo xtask bench conversations --baseline old/holdfast
  cargo xtask bench conversations --six-nodes
  cargo xtask bench center --baseline old/holdfast
  cargo xtask bench center --agents 10000 --open 100000
  cargo xtask bench sockets --count 9000
  cargo xtask bench reports --conversations 500000    # --again reuses the store
  cargo xtask bench floor --rounds 5"
)]
pub struct Args {
    /// Use the existing release binary
    #[arg(long, global = true)]
    no_build: bool,
    /// Use this binary as the node and the load client, instead of building the release binary
    #[arg(long, global = true, value_name = "FILE")]
    binary: Option<PathBuf>,
    /// Print every figure, not only the summary
    #[arg(long, global = true)]
    verbose: bool,
    /// What to measure
    #[command(subcommand)]
    what: Benchmark,
}

#[derive(Debug, clap::Parser)]
enum Benchmark {
    /// Durable sends per second at 100 sessions, compared with raw fsync and PostgreSQL
    Sends(sends::Args),
    /// Durable sends per second, compared with PostgreSQL, Redis streams and ejabberd
    Peers(peers::Args),
    /// CPU cost of a complete conversation on three nodes and Cassandra, compared with another release
    Conversations(conversations::Args),
    /// CPU time, memory and downloads per desk, with 1,000 and 10,000 agents
    Center(center::Args),
    /// Memory per idle WebSocket, and send latency with 10,000 idle connections
    Sockets(sockets::Args),
    /// Backfill, indexing, search and reports over a year of generated conversations
    Reports(reports::Args),
    /// Sends on Cassandra, compared with a baseline server that does one prepared insert per send
    Floor(floor::Args),
}

pub fn run(args: &Args) -> anyhow::Result<()> {
    if let Benchmark::Peers(peers) = &args.what {
        peers.check_packages()?;
    }
    if let Some(binary) = &args.binary {
        let binary = existing_file(binary)?;
        BINARY_OVERRIDE.get_or_init(|| binary);
    } else if !args.no_build {
        step::run("build holdfast", &mut step::cargo(&["build", "--release", "--bin", "holdfast"]))?;
    }
    let report = measure(&args.what)?;
    report.finish(&bench_dir(), args.verbose)?;
    if report.has_missed_bound() {
        std::process::exit(1);
    }
    Ok(())
}

fn measure(benchmark: &Benchmark) -> anyhow::Result<Report> {
    std::fs::create_dir_all(bench_dir()).context("cannot write to the build directory")?;
    match benchmark {
        Benchmark::Sends(args) => sends::run(args),
        Benchmark::Peers(args) => peers::run(args),
        Benchmark::Conversations(args) => conversations::run(args),
        Benchmark::Center(args) => center::run(args),
        Benchmark::Sockets(args) => sockets::run(args),
        Benchmark::Reports(args) => reports::run(args),
        Benchmark::Floor(args) => floor::run(args),
    }
}

fn bench_dir() -> PathBuf {
    step::target_dir().join("bench")
}

fn holdfast_binary() -> PathBuf {
    BINARY_OVERRIDE.get().cloned().unwrap_or_else(|| step::target_dir().join("release").join("holdfast"))
}

fn existing_file(argument: &std::path::Path) -> anyhow::Result<PathBuf> {
    let path = std::path::absolute(argument)?;
    anyhow::ensure!(path.is_file(), "{} is not a file", argument.display());
    Ok(path)
}

/// Builds a helper program from `benches`, and returns the path of the executable.
fn build_helper(name: &str) -> anyhow::Result<PathBuf> {
    eprintln!("--- build the program `{name}`");
    let mut build =
        step::cargo(&["build", "--release", "--bench", name, "--message-format", "json-render-diagnostics"]);
    let output = build.stderr(std::process::Stdio::inherit()).output().context("cargo cannot be run")?;
    anyhow::ensure!(output.status.success(), "the program `{name}` does not build");
    let messages = String::from_utf8(output.stdout)?;
    let of = |line: &str| serde_json::from_str::<serde_json::Value>(line).ok();
    let built = messages.lines().filter_map(of).filter(|message| message["target"]["name"] == name);
    let path = built.filter_map(|message| Some(message["executable"].as_str()?.to_owned())).next_back();
    path.map(PathBuf::from).with_context(|| format!("cargo reported no executable for `{name}`"))
}
