//! `cargo xtask demo`: builds Holdfast, starts one node with the demo contact center and prints where to chat. Never
//! touches a store outside of the build folder unless told to.

use std::os::unix::process::CommandExt as _;
use std::path::PathBuf;
use std::process::Command;

use anyhow::Context as _;

use crate::step;

/// Where the example flows are tried.
const FLOWS: &str = "
  Bot, agents, survey and email       http://127.0.0.1:7080/?service=support
  Customer lookup in CRM              http://127.0.0.1:7080/?service=vip
  Asynchronous messaging              http://127.0.0.1:7080/?service=messages
  Answer as an agent                  http://127.0.0.1:7081/   ann, password holdfast-demo

Emails and CRM requests are printed here.
";

/// Build Holdfast, start one node with demo agents, and print where to chat.
#[derive(Debug, clap::Args)]
#[command(
    after_help = "Conversations are kept across runs; --fresh starts with an empty store. Arguments after -- are passed to
`holdfast serve`.

Examples:
  cargo xtask demo
  cargo xtask demo -- --public 0.0.0.0:7080"
)]
pub struct Args {
    /// Data directory [default: demo in the build directory]
    #[arg(long, value_name = "DIR")]
    data: Option<PathBuf>,
    /// Run the example flows, with a bot, a CRM and a mail server, instead of the demo services; needs Python
    #[arg(long)]
    flows: bool,
    /// Start with an empty store
    #[arg(long)]
    fresh: bool,
    /// Build with optimizations: slower to build, faster to run
    #[arg(long)]
    release: bool,
    /// Extra arguments for `holdfast serve`
    #[arg(last = true)]
    serve: Vec<String>,
}

/// Builds, then becomes the node, so that Ctrl-C reaches it.
pub fn run(args: &Args) -> anyhow::Result<()> {
    let mut build = step::cargo(&["build", "--bin", "holdfast"]);
    if args.release {
        build.arg("--release");
    }
    step::run("build (the first build takes several minutes)", &mut build)?;
    let data = args
        .data
        .clone()
        .unwrap_or_else(|| step::target().join(if args.flows { "demo-flows" } else { "demo" }));
    if args.fresh && data.exists() {
        std::fs::remove_dir_all(&data).with_context(|| format!("{} cannot be removed", data.display()))?;
    }
    let profile = if args.release { "release" } else { "debug" };
    let mut node = Command::new(step::target().join(profile).join("holdfast"));
    node.args(["serve", "--log-format", "text", "--log-level", "warn", "--data"]);
    node.arg(&data);
    if args.flows {
        let systems = Command::new("python3").arg(step::root().join("config/flows.example.py")).spawn();
        systems.context("the bot of the example flows needs python3")?;
        node.args(["--center", "config/flows.example.toml"]);
        println!("{FLOWS}");
    } else {
        node.arg("--demo");
    }
    node.args(&args.serve).current_dir(step::root());
    Err(node.exec()).context("the node cannot be started")
}
