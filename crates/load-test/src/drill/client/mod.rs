//! `holdfast drill-client`: injects faults between any customer client and a temporary node. The client
//! echoes the agent's messages, so the transcript shows what the client received and what it sent.

mod node;
mod proxy;
mod rules;
mod scenarios;
mod tap;

use std::net::SocketAddr;
use std::process::ExitCode;
use std::time::Duration;

use anyhow::{Context as _, Result, anyhow};
use clap::ValueEnum as _;
use tokio::signal::unix::{SignalKind, signal};

use self::node::Node;
use self::proxy::Proxy;
use self::rules::Rule;
use self::scenarios::{Drill, Scenario, Violation};
use super::EXIT_NOT_STARTED;
use super::canaries::CANARY_NAME;
use super::report::EXIT_ABORTED;
use crate::clock::Clock;

const CHECK_EVERY: Duration = Duration::from_millis(40);

const HELP: &str = "\
The client starts one chat in the service `drill` at the printed URL, and sends back the text of each agent
message that it would display. The command uses a temporary node, and never an existing installation.

Examples:
  holdfast drill-client
  holdfast drill-client --listen 0.0.0.0:7090 silence outage
  holdfast drill-client --restart ./restart-app.sh

Exit codes:
   0  passed
   1  failed: the client broke a rule
   2  invalid command line
   3  not started: no client started a chat, or the node could not start
   4  aborted";

/// Options of `drill-client`.
#[derive(Debug, clap::Args)]
#[command(after_help = HELP)]
pub struct ClientDrillArgs {
    /// Scenarios to run [default: all]
    #[arg(value_name = "SCENARIO", requires_if("client-restart", "restart"))]
    scenarios: Vec<Scenario>,
    /// The address for the client; port 0 selects a free one
    #[arg(long, value_name = "ADDRESS:PORT", default_value = "127.0.0.1:0")]
    listen: SocketAddr,
    /// A shell command that kills the client, starts it again in the background, and exits
    #[arg(long, value_name = "COMMAND")]
    restart: Option<String>,
    /// How long to wait for the client to start its chat
    #[arg(long, value_name = "SECONDS", default_value_t = 120)]
    wait: u32,
    /// How long to wait for an echo, or for the restart command
    #[arg(long, value_name = "SECONDS", default_value_t = 30)]
    timeout: u32,
}

impl ClientDrillArgs {
    /// Runs the drill. `hash_password` computes the password hash of its agent.
    pub fn main(&self, hash_password: fn(&str) -> Result<String>) -> ExitCode {
        let mut error_code = EXIT_NOT_STARTED;
        let until_signal = async {
            let mut terminated = signal(SignalKind::terminate())?;
            tokio::select! {
                has_passed = self.run(hash_password, &mut error_code) => has_passed,
                _ = tokio::signal::ctrl_c() => Err(anyhow!("interrupted")),
                _ = terminated.recv() => Err(anyhow!("terminated")),
            }
        };
        let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build();
        let result = runtime.map_err(anyhow::Error::from).and_then(|runtime| runtime.block_on(until_signal));
        match result {
            Ok(has_passed) => ExitCode::from(u8::from(!has_passed)),
            Err(error) => {
                eprintln!("holdfast: {error:#}");
                ExitCode::from(error_code)
            }
        }
    }

    fn includes(&self, scenario: Scenario) -> bool {
        self.scenarios.is_empty() || self.scenarios.contains(&scenario)
    }

    async fn run(&self, hash_password: fn(&str) -> Result<String>, error_code: &mut u8) -> Result<bool> {
        let listener = tokio::net::TcpListener::bind(self.listen).await;
        let listener = listener.with_context(|| format!("cannot listen on {}", self.listen))?;
        let node = Node::start(hash_password).await?;
        println!("URL: http://{}", listener.local_addr()?);
        println!(
            "Start a chat in the service `{CANARY_NAME}`, and send back the text of each agent message."
        );
        let proxy = Proxy::start(listener, node.public_address());
        let mut drill = Drill::new(node, proxy, self);
        drill.await_client().await?;
        *error_code = EXIT_ABORTED;
        let has_passed = self.run_scenarios(&mut drill).await?;
        drill.close().await?;
        println!("{}", if has_passed { "PASSED" } else { "FAILED" });
        Ok(has_passed)
    }

    /// Stops at the first failure, after which the client's state is unknown.
    async fn run_scenarios(&self, drill: &mut Drill<'_>) -> Result<bool> {
        let mut omitted = Vec::new();
        for &scenario in Scenario::value_variants() {
            let name = scenario.to_possible_value().expect("no scenario is hidden").get_name().to_owned();
            // If the `Creation` scenario is not selected, `Echo` runs first even if it is not selected
            // either.
            let is_first = scenario == Scenario::Echo && !self.includes(Scenario::Creation);
            if !self.includes(scenario) && !is_first {
                omitted.extend((scenario != Scenario::Echo).then_some(name));
                continue;
            }
            if scenario == Scenario::ClientRestart && self.restart.is_none() {
                println!("skipped {name}: it needs --restart");
                omitted.push(name);
                continue;
            }
            if let Err(error) = drill.run(scenario).await {
                let violation = error.downcast::<Violation>()?;
                let Rule { number, text, docs_page: page } = violation.rule.unwrap_or(scenario.rule());
                let cited = number.map(|number| format!(" (rule {number})")).unwrap_or_default();
                println!("failed  {name}: {violation}{cited}\n  Rule: {text}\n  See docs/integration/{page}");
                return Ok(false);
            }
            println!("passed  {name}");
        }
        self.print_untested(&omitted, drill.has_parsed_echo());
        Ok(true)
    }

    fn print_untested(&self, omitted: &[String], has_read_echo: bool) {
        println!("Not tested:");
        if !omitted.is_empty() {
            println!("  scenarios that did not run: {}", omitted.join(", "));
        }
        if self.restart.is_none() {
            println!("  rule 6, which needs --restart");
        }
        if !has_read_echo {
            println!(
                "  rules 2 to 4: `after`, parallel writes, Retry-After and early-ack; no request was parsed"
            );
        }
        println!("  {}", rules::UNTESTED_RULES.join("\n  "));
    }
}

/// Checks a condition until it holds. Returns false if it does not within `timeout`.
async fn poll_until(timeout: Duration, mut holds: impl AsyncFnMut() -> Result<bool>) -> Result<bool> {
    let clock = Clock::start();
    while !holds().await? {
        if Duration::from_micros(clock.micros()) > timeout {
            return Ok(false);
        }
        Clock::sleep(CHECK_EVERY).await;
    }
    Ok(true)
}
