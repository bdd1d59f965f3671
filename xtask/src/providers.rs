//! `cargo xtask providers`, and the simulator as a child process of the demo, drills and benchmarks.

use std::io::{BufRead as _, BufReader};
use std::net::SocketAddr;
use std::os::unix::process::CommandExt as _;
use std::path::{Path, PathBuf};
use std::process::{Child, Command, Stdio};
use std::time::Duration;

use anyhow::{Context as _, ensure};
use holdfast_testkit::http::{Client, Response, Timeouts};
use serde_json::{Value, json};

use crate::binaries::{self, Profile};

pub const BINARY: &str = "holdfast-simulator";
/// The longest control request, which is a load run.
const CONTROL_TIMEOUT: Duration = Duration::from_secs(3_600);

/// Simulate messaging providers for a node that you start yourself.
#[derive(Debug, clap::Args)]
#[command(after_help = "To start a node as well, run `cargo xtask demo --channels`.

Examples:
  cargo xtask providers
  cargo xtask providers --holdfast http://127.0.0.1:18010,http://127.0.0.1:18020")]
pub struct Args {
    /// Port on 127.0.0.1
    #[arg(long, default_value_t = 7090, value_parser = clap::value_parser!(u16).range(1..))]
    port: u16,
    /// Public listeners of Holdfast, which receive the webhooks in turn
    #[arg(long, value_name = "URL", default_value = "http://127.0.0.1:7080")]
    holdfast: String,
    /// Seed of the random faults
    #[arg(long, default_value_t = 1)]
    seed: u64,
}

/// Builds, then becomes the simulator.
pub fn run(args: &Args) -> anyhow::Result<()> {
    let mut simulator = Command::new(build(Profile::Debug)?);
    let port = args.port.to_string();
    let seed = args.seed.to_string();
    simulator.args(["--port", &port, "--holdfast", &args.holdfast, "--seed", &seed]);
    println!("Add the channels to center.toml:  curl 'http://127.0.0.1:{port}/control/config?service=NAME'");
    println!("Then open the phone:");
    Err(simulator.exec()).context("the simulator cannot be started")
}

pub fn build(profile: Profile) -> anyhow::Result<PathBuf> {
    binaries::build(BINARY, profile, &[])
}

/// A running simulator. It ends with this process, however that ends.
pub struct Simulator {
    process: Child,
    pub address: SocketAddr,
}

impl Simulator {
    /// Port 0 chooses a free one.
    pub fn start(binary: &Path, port: u16, seed: u64) -> anyhow::Result<Self> {
        Self::start_with(binary, port, seed, &[])
    }

    pub fn start_with(
        binary: &Path,
        port: u16,
        seed: u64,
        variables: &[(&str, String)],
    ) -> anyhow::Result<Self> {
        ensure!(binary.is_file(), "{} is missing; build it with cargo's --bin {BINARY}", binary.display());
        let mut command = Command::new(binary);
        command.args(["--until-stdin-closes", "--port", &port.to_string(), "--seed", &seed.to_string()]);
        command.envs(variables.iter().cloned());
        let mut process = command.stdin(Stdio::piped()).stdout(Stdio::piped()).spawn()?;
        let mut url = String::new();
        BufReader::new(process.stdout.take().context("no output")?).read_line(&mut url)?;
        let address = url.trim().trim_start_matches("http://").parse();
        Ok(Self { process, address: address.context("the simulator did not start")? })
    }

    pub fn pid(&self) -> u32 {
        self.process.id()
    }

    /// A request to the control API: a `POST` if there is a body.
    pub fn request(&self, path: &str, body: Option<&Value>) -> anyhow::Result<Response> {
        let method = if body.is_some() { "POST" } else { "GET" };
        let body = body.map(Value::to_string);
        let client =
            Client::with_timeouts(self.address, Timeouts { response: CONTROL_TIMEOUT, ..Timeouts::DEFAULT });
        client.send(method, &format!("/control/{path}"), None, body.as_deref())
    }

    /// The body of a request that must succeed.
    pub fn request_text(&self, path: &str, body: Option<&Value>) -> anyhow::Result<String> {
        let response = self.request(path, body)?;
        ensure!(
            response.status < 300,
            "the simulator responded to {path} with {}: {}",
            response.status,
            response.body
        );
        Ok(response.body)
    }

    pub fn json(&self, path: &str, body: Option<&Value>) -> anyhow::Result<Value> {
        Ok(serde_json::from_str(&self.request_text(path, body)?)?)
    }

    pub fn set_webhook_targets(&self, nodes: impl IntoIterator<Item = SocketAddr>) -> anyhow::Result<()> {
        let urls: Value = nodes.into_iter().map(|node| format!("http://{node}")).collect();
        self.request_text("nodes", Some(&urls)).map(drop)
    }

    pub fn set_fault(&self, target: &str, fault: &str, probability: f64) -> anyhow::Result<()> {
        self.request_text(
            "faults",
            Some(&json!({"target": target, "fault": fault, "probability": probability})),
        )
        .map(drop)
    }
}

impl Drop for Simulator {
    fn drop(&mut self) {
        // It may have ended already.
        let _ = self.process.kill();
        let _ = self.process.wait();
    }
}
