//! `cargo xtask load`: builds Holdfast, and runs `holdfast load` against a temporary node or against the
//! nodes that `--url` names.

pub mod center;
pub mod check;
mod disturb;
mod store;

use std::path::{Path, PathBuf};
use std::process::Command;
use std::time::Duration;

use anyhow::{Context as _, bail};
use holdfast_testkit::node::Node;
use holdfast_testkit::step;

use crate::cluster::BinaryChoice;
use crate::corpus;

const START_TIMEOUT: Duration = Duration::from_secs(30);

/// Replay recorded conversations against a node, and verify what the simulated customers and agents received.
#[derive(Debug, clap::Args)]
#[command(after_help = "Without --url, starts a temporary node with an empty store and enough agents.
The last line of output is the verdict. The exit code is 1 unless the verdict is ok. To check the history
again, run `cargo xtask check`. Arguments after -- are passed to `holdfast load`.

Examples:
  cargo xtask load --corpus chitchat --sessions 200
  cargo xtask load --conversations 100 -- --transport sse --pace recorded --speed 20
  cargo xtask load --synthetic --sessions 100 -- --duration 20 --size 100
  cargo xtask load --store cassandra --disturb all --sessions 50")]
pub struct Args {
    /// chitchat, or a file of your own conversations
    #[arg(long, default_value = "chitchat", value_name = "NAME|FILE")]
    corpus: String,
    /// Use no corpus: customers send again after each acknowledgement; needs `-- --duration SECONDS`
    #[arg(long, conflicts_with = "corpus")]
    synthetic: bool,
    /// Concurrent sessions
    #[arg(long, default_value_t = 200, value_name = "N")]
    sessions: u32,
    /// Total conversations [default: 1000; the whole corpus with --disturb]
    #[arg(long, value_name = "N")]
    conversations: Option<u32>,
    /// Number of agents
    #[arg(long, default_value_t = 20, value_name = "N")]
    agents: u32,
    /// Public listener of a running node (repeatable). Requires --staff-url; pass the agent options after
    /// `--`
    #[arg(long, value_name = "URL", requires = "staff_url")]
    url: Vec<String>,
    /// Staff listener of a running node (repeatable)
    #[arg(long, value_name = "URL", requires = "url")]
    staff_url: Vec<String>,
    /// Fail unless at least this many messages were acknowledged
    #[arg(long, default_value_t = 1, value_name = "N")]
    expect: u64,
    /// Store of the temporary node [default: embedded]
    #[arg(long, value_enum, conflicts_with = "url")]
    store: Option<store::Kind>,
    #[command(flatten)]
    disturb: disturb::FaultOptions,
    #[command(flatten)]
    program: BinaryChoice,
    /// Extra arguments for `holdfast load`
    #[arg(last = true)]
    load: Vec<String>,
}

fn output_dir() -> PathBuf {
    step::target_dir().join("load")
}

pub fn history_file() -> PathBuf {
    output_dir().join("history.jsonl")
}

/// Runs the load test, and exits with the exit code of `holdfast load`.
pub fn run(args: &Args) -> anyhow::Result<()> {
    let holdfast = args.program.path()?;
    std::fs::create_dir_all(output_dir()).context("cannot write to the build directory")?;
    let mut load = Command::new(&holdfast);
    load.arg("load").arg("--history").arg(history_file());
    load.args(["--sessions", &args.sessions.to_string(), "--expect", &args.expect.to_string()]);
    match (args.synthetic, args.corpus.as_str()) {
        (true, _) => load.arg("--synthetic"),
        (false, "chitchat") => load.arg("--corpus").arg(corpus::ensure_corpus(&holdfast)?),
        (false, file) => load.arg("--corpus").arg(file),
    };
    // A run with faults is limited by its duration, so it has no default number of conversations.
    let all = args.conversations.or_else(|| args.disturb.has_no_faults().then_some(1_000));
    if let Some(all) = all.filter(|_| !args.synthetic) {
        load.args(["--conversations", &all.to_string()]);
    }
    let code = run_load(args, &holdfast, &mut load)?;
    match code {
        Some(0) => Ok(()),
        // `exit` skips destructors, but the node and the store have already been stopped.
        Some(code) => std::process::exit(code),
        None => bail!("holdfast load was ended by a signal"),
    }
}

fn start_node(holdfast: &Path, store: &store::Store, args: &Args) -> anyhow::Result<Node> {
    let [data, file, log] = ["data", "center.toml", "node.log"].map(|name| output_dir().join(name));
    if data.exists() {
        std::fs::remove_dir_all(&data).with_context(|| format!("cannot remove {}", data.display()))?;
    }
    center::write(holdfast, &file, args.sessions, args.agents)?;
    eprintln!("--- start a node; its log is {}", log.display());
    let mut serve = Command::new(holdfast);
    store.configure(&mut serve);
    serve.args(["serve", "--log-level", "warn", "--data"]).arg(data).arg("--center").arg(file);
    Node::start(serve, log, START_TIMEOUT, || {})
}

/// Runs `holdfast load`. Without `--url`, starts a store and a node first, and stops both afterwards.
fn run_load(args: &Args, holdfast: &Path, load: &mut Command) -> anyhow::Result<Option<i32>> {
    if !args.url.is_empty() {
        load.args(args.url.iter().flat_map(|url| ["--url", url]));
        load.args(args.staff_url.iter().flat_map(|url| ["--staff-url", url]));
        eprintln!("--- run the load");
        return Ok(load.args(&args.load).status().context("holdfast load cannot be run")?.code());
    }
    let store = store::Store::start(args.store.unwrap_or(store::Kind::Embedded), holdfast)?;
    // The node is declared after the store, so that the node is dropped first.
    let node = start_node(holdfast, &store, args)?;
    load.args(["--url", &format!("http://{}", node.listeners.public)]);
    load.args(["--staff-url", &format!("http://{}", node.listeners.staff)]);
    load.args(["--agents-prefix", center::AGENT_PREFIX, "--agents-count", &args.agents.to_string()]);
    load.env("HOLDFAST_LOAD_PASSWORD", center::PASSWORD);
    if args.disturb.has_no_faults() {
        eprintln!("--- run the load");
        return Ok(load.args(&args.load).status().context("holdfast load cannot be run")?.code());
    }
    let cluster =
        store.cluster.as_ref().context("--disturb needs Cassandra servers that this command starts")?;
    args.disturb.add_limit_args(load, cluster.settings.nodes);
    eprintln!("--- run the load with fault injection");
    let mut process = load.args(&args.load).spawn().context("holdfast load cannot be run")?;
    let disturbed = args.disturb.run(cluster, &mut process);
    if disturbed.is_err() {
        // The fault may not have been repaired, and `holdfast load` could then block for a long time.
        let _ = process.kill();
    }
    let status = process.wait()?;
    disturbed?;
    Ok(status.code())
}
