//! `cargo xtask demo`: builds Holdfast, starts one node with the demo configuration, and prints the node's
//! URLs. The node's data is in the build directory, unless `--data` is set.

mod balancer;
mod cluster;

use std::net::{Ipv4Addr, SocketAddr};
use std::os::unix::process::CommandExt as _;
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};

use anyhow::{Context as _, ensure};
use holdfast_testkit::step;

use crate::binaries::{self, Profile};
use crate::providers::{self, Simulator};

const FLOW_INSTRUCTIONS: &str = "
  Bot, agents, survey and email       http://127.0.0.1:7080/?service=support
  Customer lookup in CRM              http://127.0.0.1:7080/?service=vip
  Asynchronous messaging              http://127.0.0.1:7080/?service=messages
  Answer as an agent                  http://127.0.0.1:7081/   ann, password holdfast-demo

Emails and CRM requests are printed here.
";

/// The files from which `--channels` builds its configuration. The configuration also includes
/// the simulator's TOML tables.
const CHANNELS_CENTER_FILES: [&str; 2] = ["crates/sample-data/demo.toml", "config/demo-channels.toml"];
/// Added to `--phone-port`. The mock mail server uses the ports between them.
const SHOP_PORT_OFFSET: u16 = 4;
const LOG_LEVEL_WITH_MOCKS: &str = "warn,holdfast_config_store::versions=error";
/// A message template that is approved for the simulated WhatsApp account.
const WHATSAPP_TEMPLATE: &str = r#"
[channel.whatsapp.template.follow-up]
name = "follow_up"
text = "Hello {{1}}, we have news about your request."
values = ["{{ nick }}"]
"#;

/// Build Holdfast, start one node with demo agents, and print its URLs.
#[derive(Debug, clap::Args)]
#[command(
    after_help = "A new store gets a sample inbox, two weeks of history, and with Python a mailbox and shop.
Conversations are kept across runs; --fresh deletes them.
Arguments after -- are passed to `holdfast serve`.

Examples:
  cargo xtask demo
  cargo xtask demo --cluster
  cargo xtask demo --channels
  cargo xtask demo -- --public 0.0.0.0:7080"
)]
pub struct Args {
    /// Data directory [default: demo in the build directory]
    #[arg(long, value_name = "DIR")]
    data: Option<PathBuf>,
    /// Run the example flows instead of the demo services. Starts a bot, a CRM and a mail server; needs
    /// Python
    #[arg(long)]
    flows: bool,
    /// Add WhatsApp, SMS and the other messaging channels, with simulated providers and a phone page
    #[arg(long, conflicts_with = "flows")]
    channels: bool,
    /// Start three empty nodes, and a page on which you can kill and freeze nodes during a chat. Also starts
    /// Cassandra (needs Java 17 and Maven), unless HOLDFAST_CASSANDRA=host:port names an existing server
    #[arg(long, conflicts_with_all = ["flows", "channels", "serve", "fresh"])]
    cluster: bool,
    /// The cluster's port for customers. Add 1 for the staff port, 2 for the ops port, and 10 for the page
    /// that injects faults
    #[arg(long, default_value_t = 7080, requires = "cluster")]
    #[arg(value_parser = clap::value_parser!(u16).range(1..65_500))]
    port: u16,
    /// Use this binary instead of building Holdfast
    #[arg(long, value_name = "FILE")]
    binary: Option<PathBuf>,
    /// Port of the page that simulates a customer's phone or email; after changing the port, start with --fresh
    #[arg(long, default_value_t = 7090, value_name = "PORT")]
    phone_port: u16,
    /// Delete the data of earlier runs first
    #[arg(long)]
    fresh: bool,
    /// Do not generate sample conversations in a new store
    #[arg(long)]
    empty: bool,
    /// Build with optimizations: slower to build, faster to run
    #[arg(long)]
    release: bool,
    /// Extra arguments for `holdfast serve`
    #[arg(last = true)]
    serve: Vec<String>,
}

/// Builds Holdfast and replaces this process with the node, so that Ctrl-C reaches the node.
pub fn run(args: &Args) -> anyhow::Result<()> {
    let profile = if args.release { Profile::Release } else { Profile::Debug };
    let binary = match &args.binary {
        Some(file) => file.canonicalize().with_context(|| format!("cannot find {}", file.display()))?,
        None => binaries::build("holdfast", profile, &[])?,
    };
    if args.cluster {
        let folder = args.data.clone().unwrap_or_else(|| step::target_dir().join("demo-cluster"));
        return cluster::run(binary, &folder, args.port);
    }
    let name = match (args.flows, args.channels) {
        (true, _) => "demo-flows",
        (false, true) => "demo-channels",
        (false, false) => "demo",
    };
    let data = args.data.clone().unwrap_or_else(|| step::target_dir().join(name));
    if args.fresh && data.exists() {
        std::fs::remove_dir_all(&data).with_context(|| format!("{} cannot be removed", data.display()))?;
    }
    let mut node = Command::new(binary);
    // The mocks' credentials are public. Suppress the resulting warnings, so that the URLs are easy to
    // find in the output.
    let level = if args.flows { "warn" } else { LOG_LEVEL_WITH_MOCKS };
    node.args(["serve", "--log-format", "text", "--log-level", level, "--data"]);
    node.arg(&data);
    if args.channels {
        return run_with_channels(args, node, &providers::build(profile)?);
    }
    if args.flows {
        let systems = Command::new("python3").arg(step::repo_root().join("config/flows.example.py")).spawn();
        systems.context("the bot of the example flows needs python3")?;
        node.args(["--center", "config/flows.example.toml"]);
        println!("{FLOW_INSTRUCTIONS}");
    } else if args.empty {
        node.arg("--demo");
    } else {
        node.args(["--sample-data", "--sample-inbox"]);
        let has_store = std::fs::read_dir(&data).is_ok_and(|mut files| files.next().is_some());
        node.arg("--sample-tables").arg(start_mocks(args, !has_store)?);
    }
    node.args(&args.serve).current_dir(step::repo_root());
    Err(node.exec()).context("the node cannot be started")
}

/// Starts the mock mail server and the mock shop. Returns the file with the tables of those that started.
fn start_mocks(args: &Args, is_new: bool) -> anyhow::Result<PathBuf> {
    let port = args.phone_port;
    let public = format!("http://{}", listener_address(args, "--public", 7080));
    let mut mailbox = vec![port.to_string(), public.clone()];
    mailbox.extend(is_new.then(|| "--fill".to_owned()));
    let shop = vec![if port == 0 { 0 } else { port.saturating_add(SHOP_PORT_OFFSET) }.to_string()];
    let mocks = [
        (
            "mailbox",
            "server.py",
            mailbox,
            format!("Read and write email as a customer   http://127.0.0.1:{port}/"),
        ),
        ("shop", "shop.py", shop, format!("Ask about an order, get a refund     {public}/?service=orders")),
    ];
    let mut tables = String::new();
    println!();
    for (name, script, arguments, link) in mocks {
        match start_mock(&step::repo_root().join(format!("config/demo-{name}/{script}")), &arguments) {
            Ok(own) => {
                tables.push_str(&own);
                println!("  {link}");
            }
            Err(error) => println!("  The demo has no {name}: {error:#}"),
        }
    }
    let file = std::path::absolute(step::target_dir().join("demo-mocks.toml"))?;
    std::fs::create_dir_all(step::target_dir())?;
    std::fs::write(&file, tables).with_context(|| format!("cannot write {}", file.display()))?;
    Ok(file)
}

/// Starts a script that ends with this process. Returns the tables that it prints.
fn start_mock(script: &Path, arguments: &[String]) -> anyhow::Result<String> {
    let mut command = Command::new("python3");
    command.arg("-B").arg(script).args(arguments);
    let mut server = command.stdout(Stdio::piped()).spawn().context("it needs python3")?;
    let tables = std::io::read_to_string(server.stdout.take().context("no output")?)?;
    ensure!(!tables.is_empty(), "its server did not start; choose other ports with --phone-port");
    Ok(tables)
}

/// Runs the node as a child process instead of calling `exec`, because the simulator stops when this process
/// ends.
fn run_with_channels(args: &Args, mut node: Command, simulator: &Path) -> anyhow::Result<()> {
    let simulator = Simulator::start(simulator, args.phone_port, 1)?;
    let mut center = String::new();
    for name in CHANNELS_CENTER_FILES {
        center.push_str(&std::fs::read_to_string(step::repo_root().join(name))?);
    }
    center.push_str(&simulator.request_text("config?service=orders", None)?);
    let file = std::path::absolute(step::target_dir().join("demo-channels.toml"))?;
    std::fs::write(&file, center + WHATSAPP_TEMPLATE)
        .with_context(|| format!("cannot write {}", file.display()))?;
    let public = listener_address(args, "--public", 7080);
    simulator.set_webhook_targets([public])?;
    println!("\n  Write as a customer    http://{}/", simulator.address);
    println!("  Use the web chat       http://{public}/?service=care");
    println!(
        "  Answer as an agent     http://{}/   ann, password holdfast-demo\n",
        listener_address(args, "--staff", 7081)
    );
    node.arg("--center").arg(file).args(&args.serve).current_dir(step::repo_root());
    let status = node.status().context("the node cannot be started")?;
    ensure!(status.success(), "the node exited ({status})");
    Ok(())
}

/// The loopback address of a listener. The port comes from the option `flag` in the arguments for `holdfast
/// serve`. Without that option, the port is `default`.
fn listener_address(args: &Args, flag: &str, default: u16) -> SocketAddr {
    let mut words = args.serve.iter().flat_map(|argument| argument.split('='));
    let given = words.find(|word| *word == flag).and_then(|_| words.next()?.parse::<SocketAddr>().ok());
    (Ipv4Addr::LOCALHOST, given.map_or(default, |address| address.port())).into()
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;

    use super::*;

    /// The demo joins these files, and does not start if two of them define one table.
    #[test]
    fn the_files_of_the_demo_share_no_table() {
        let mut seen = BTreeSet::new();
        for file in [
            "crates/sample-data/demo.toml",
            "crates/sample-data/center.toml",
            "config/demo-mailbox/tables.toml",
            "config/demo-shop/tables.toml",
        ] {
            let text = std::fs::read_to_string(step::repo_root().join(file)).expect(file);
            let headers = text.lines().filter(|line| line.starts_with('['));
            for header in headers.map(str::to_owned).collect::<BTreeSet<_>>() {
                assert!(seen.insert(header.clone()), "{file} repeats {header}");
            }
        }
    }

    #[test]
    fn the_log_filter_names_the_module_that_warns_of_the_configuration() {
        let target = LOG_LEVEL_WITH_MOCKS.trim_start_matches("warn,holdfast_").trim_end_matches("=error");
        let (name, module) = target.split_once("::").expect("a crate and a module");
        let file = format!("crates/{}/src/{}.rs", name.replace('_', "-"), module.replace("::", "/"));
        let source = std::fs::read_to_string(step::repo_root().join(&file)).expect(&file);
        assert!(source.contains("\"configuration warning\""), "{file}");
    }
}
