//! `cargo xtask bench`: measures the real binary's throughput, latency and resource usage. The node and the
//! client are separate processes, and the kernel reports the node's memory and CPU time. A figure from
//! `holdfast load` is used only if the load run found no correctness violation, such as a lost message.

mod beside;
mod calls;
pub mod center;
mod conversations;
mod dormant;
mod floor;
mod idle;
mod long;
mod pace;
mod parked;
mod peers;
mod reports;
mod sends;
pub mod server;
mod sockets;
pub mod training;
mod webhooks;

use std::path::PathBuf;
use std::process::Command;
use std::sync::OnceLock;

use anyhow::Context as _;
use holdfast_testkit::step;

use crate::binaries::Profile;
use crate::report::Report;
use crate::{machine, providers};

/// The value of `--binary`.
static BINARY: OnceLock<PathBuf> = OnceLock::new();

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
  cargo xtask bench center --baseline old/holdfast
  cargo xtask bench sockets --count 9000
  cargo xtask bench dormant --count 1000000    # fills several GB in a few minutes; --again reuses the store
  cargo xtask bench parked --count 100000
  cargo xtask bench inbound --rate 1000
  cargo xtask bench dead-webhook --count 100000
  cargo xtask bench reports --conversations 500000    # --again reuses the store
  cargo xtask bench long --count 50 --events 100000
  cargo xtask bench floor --rounds 5
  cargo xtask bench pace --minutes 10 --sessions 2000"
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
    what: What,
}

#[derive(Debug, clap::Parser)]
enum What {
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
    /// Memory and startup time with a million dormant sessions
    Dormant(dormant::Args),
    /// Memory of 100,000 parked conversations, and the time from a customer's message to an offer
    Parked(parked::Args),
    /// Latency of signed webhooks from a provider, at 1,000 requests a second
    Inbound(webhooks::InboundArgs),
    /// Extra memory for 100,000 dormant conversations while an event webhook is unreachable
    DeadWebhook(webhooks::DeadArgs),
    /// Backfill, indexing, search and reports over a year of generated conversations
    Reports(reports::Args),
    /// Time and memory needed to open sessions with 100,000 events
    Long(long::Args),
    /// Sends on Cassandra, compared with a baseline server that does one prepared insert per send
    Floor(floor::Args),
    /// Latency while 2,000 recorded conversations are replayed concurrently, at their original pace
    Pace(pace::Args),
}

/// Builds the binary, runs the benchmark, and prints and saves its report.
pub fn run(args: &Args) -> anyhow::Result<()> {
    if let What::Peers(peers) = &args.what {
        peers.check_packages()?;
    }
    if let Some(binary) = &args.binary {
        let binary = existing_file(binary)?;
        BINARY.get_or_init(|| binary);
    } else if !args.no_build {
        step::run("build holdfast", &mut step::cargo(&["build", "--release", "--bin", "holdfast"]))?;
    }
    if !args.no_build && matches!(args.what, What::Inbound(_) | What::DeadWebhook(_)) {
        providers::build(Profile::Release)?;
    }
    let report = measure(&args.what)?;
    report.finish(&folder(), args.verbose)?;
    if report.is_missed() {
        std::process::exit(1);
    }
    Ok(())
}

fn measure(what: &What) -> anyhow::Result<Report> {
    std::fs::create_dir_all(folder()).context("cannot write to the build directory")?;
    match what {
        What::Sends(args) => sends::run(args),
        What::Peers(args) => peers::run(args),
        What::Conversations(args) => conversations::run(args),
        What::Center(args) => center::run(args),
        What::Sockets(args) => sockets::run(args),
        What::Dormant(args) => dormant::run(args),
        What::Parked(args) => parked::run(args),
        What::Inbound(args) => webhooks::inbound(args),
        What::DeadWebhook(args) => webhooks::dead(args),
        What::Reports(args) => reports::run(args),
        What::Long(args) => long::run(args),
        What::Floor(args) => floor::run(args),
        What::Pace(args) => pace::run(args),
    }
}

/// The directory for the benchmarks' files.
fn folder() -> PathBuf {
    step::target().join("bench")
}

/// The binary under measurement.
fn holdfast() -> PathBuf {
    BINARY.get().cloned().unwrap_or_else(|| step::target().join("release").join("holdfast"))
}

/// The absolute path of a file that an argument names.
fn existing_file(argument: &std::path::Path) -> anyhow::Result<PathBuf> {
    let path = std::path::absolute(argument)?;
    anyhow::ensure!(path.is_file(), "{} is not a file", argument.display());
    Ok(path)
}

/// Fills the store in `data` with generated sessions, and returns a sample of their ids.
fn fill(what: &[&str], data: &std::path::Path, center: &std::path::Path) -> anyhow::Result<Vec<String>> {
    if data.exists() {
        std::fs::remove_dir_all(data).with_context(|| format!("cannot remove {}", data.display()))?;
    }
    let filler = built("fill")?;
    eprintln!("--- filling a store ({}); this takes several minutes", what.join(" "));
    let mut command = Command::new(filler);
    command.arg(what[0]).arg(data).arg(center).args(&what[1..]);
    let output =
        command.stderr(std::process::Stdio::inherit()).output().context("cannot run the program `fill`")?;
    anyhow::ensure!(output.status.success(), "the program `fill` failed ({})", output.status);
    let text = String::from_utf8(output.stdout)?;
    std::fs::write(data.with_extension("ids"), &text)?;
    Ok(ids(&text))
}

/// Builds a helper program from `benches`, and returns the path of the executable.
fn built(name: &str) -> anyhow::Result<PathBuf> {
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

/// The session ids in the output of `fill`.
fn ids(text: &str) -> Vec<String> {
    text.lines().map(str::trim).filter(|line| line.len() == 36).map(ToOwned::to_owned).collect()
}
