//! `cargo xtask demo`: builds Holdfast, starts one node with the demo contact center and prints where to chat. Never
//! touches a store outside of the build folder unless told to.

use std::os::unix::process::CommandExt as _;
use std::path::PathBuf;
use std::process::Command;

use anyhow::Context as _;

use crate::step;

/// Where the example flows are tried.
const FLOWS: &str = "
  A bot, agents, a survey, a letter   http://127.0.0.1:7080/?service=support
  The CRM says who it is              http://127.0.0.1:7080/?service=vip
  Messages that live for weeks        http://127.0.0.1:7080/?service=messages
  Answer as an agent                  http://127.0.0.1:7081/   ann, password holdfast-demo

Letters, and what the CRM is told, are printed here.
";

/// Build Holdfast, start one node with demo agents, and print where to chat.
#[derive(Debug, clap::Args)]
#[command(
    after_help = "Conversations stay in the directory from one start to the next; --fresh begins anew.\n\
                        What stands after -- goes to `holdfast serve`:  cargo xtask demo -- --public 0.0.0.0:7080"
)]
pub struct Args {
    /// Directory of the store [default: demo in the build folder]
    #[arg(long, value_name = "DIR")]
    data: Option<PathBuf>,
    /// The example flows in place of the demo's services, with a bot, a CRM and a mail server; needs Python
    #[arg(long)]
    flows: bool,
    /// Begin with an empty store
    #[arg(long)]
    fresh: bool,
    /// Build with optimizations: slower to build, faster to run
    #[arg(long)]
    release: bool,
    /// More for `holdfast serve`
    #[arg(last = true)]
    serve: Vec<String>,
}

/// Builds, then becomes the node, so that Ctrl-C reaches it.
pub fn run(args: &Args) -> anyhow::Result<()> {
    let mut build = step::cargo(&["build", "--bin", "holdfast"]);
    if args.release {
        build.arg("--release");
    }
    step::run("build (a first build takes some minutes)", &mut build)?;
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
