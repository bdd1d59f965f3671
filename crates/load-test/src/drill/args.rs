//! The command line of `holdfast drill`.

use std::net::SocketAddr;
use std::path::{Path, PathBuf};
use std::time::Duration;

use anyhow::{Context as _, Result};
use clap::Args;
use secrecy::SecretString;

use super::custom::Commands;
use super::scenario::Scenario;

const PASSWORD_VARIABLE: &str = "HOLDFAST_DRILL_PASSWORD";

/// Injects faults into a running cluster, and measures their effect on conversations.
///
/// Runs test conversations (canaries) alongside the real ones. The report shows how long conversations
/// paused, how long each recovery phase took, and any lost, duplicated or reordered messages. Every fault
/// ends by itself, even if this command is killed. Killed nodes must be restarted manually or by a process
/// manager such as Kubernetes or systemd.
#[derive(Args, Clone, Debug)]
#[command(
    arg_required_else_help = true,
    after_help = "A drill adds a unit, a service and agents for its canaries to the configuration, and gives
those agents a new random password each time.

Examples:
  export HOLDFAST_KEY=...                            # an admin's API key or token
  holdfast drill --plan kill                         # dry run: show the target and the safety checks
  holdfast drill kill --rounds 3
  holdfast drill freeze cut-store rolling --yes --report /tmp/drill
  holdfast drill custom --break 'ssh cass-2 systemctl stop cassandra' \\
      --mend 'ssh cass-2 systemctl start cassandra'
  holdfast drill --set-up                            # once, for the continuous canary
  holdfast drill --watch --url https://chat.example.com

Exit codes:
   0  passed
   1  failed: a limit was exceeded, or a message was lost, duplicated or reordered
   2  invalid command line
   3  not started: a safety check failed
   4  aborted; all faults were repaired
   5  inconclusive: the cluster was slow before the fault"
)]
pub struct DrillArgs {
    /// Scenarios to run, in order
    #[arg(value_enum, value_name = "SCENARIO", required_unless_present_any = ["canaries", "set_up", "watch"])]
    pub scenarios: Vec<Scenario>,
    /// Dry run: show the targets and the results of the safety checks
    #[arg(long)]
    pub plan: bool,
    /// Print a configuration with canary agents whose password you keep, and exit
    #[arg(long, conflicts_with_all = ["scenarios", "plan"])]
    pub canaries: bool,
    /// Add the continuous canary's configuration if it is missing, and exit; with --plan, only print it
    #[arg(long, conflicts_with_all = ["scenarios", "canaries"])]
    pub set_up: bool,
    /// Run the continuous canary: hold one conversation per --window through --url; it needs no key
    #[arg(long, group = "staff_or_watch", requires = "urls")]
    #[arg(conflicts_with_all = ["scenarios", "plan", "canaries", "set_up"])]
    pub watch: bool,
    /// For --watch: the address at which /metrics is served
    #[arg(long, value_name = "ADDRESS", default_value = "127.0.0.1:7083")]
    pub listen: SocketAddr,
    /// Do not ask for confirmation
    #[arg(long)]
    pub yes: bool,
    /// Print a table of all rounds before the summary
    #[arg(long)]
    pub verbose: bool,
    /// Rounds per scenario
    #[arg(long, default_value_t = 1, value_name = "N", value_parser = clap::value_parser!(u32).range(1..=100))]
    pub rounds: u32,
    /// Length in seconds of the measurement windows before and after a fault
    #[arg(long, default_value_t = 10, value_name = "SECONDS", value_parser = clap::value_parser!(u32).range(3..=300))]
    pub window: u32,
    /// Timeout in seconds for full recovery; increase it if Kubernetes delays repeated pod restarts
    #[arg(long, default_value_t = 180, value_name = "SECONDS")]
    pub patience: u32,
    /// Milliseconds by which a pause may exceed the pre-fault baseline [default: depends on the scenario]
    #[arg(long, value_name = "MS")]
    pub most: Option<f64>,
    /// Abort the drill and end its faults when the percentage of failed sends in a ten-second period exceeds
    /// this value
    #[arg(long, default_value_t = 20.0, value_name = "PERCENT")]
    pub abort_above: f64,
    /// Directory for report.html, report.json and the canaries' message history
    #[arg(long, default_value = "drill-report", value_name = "FOLDER")]
    pub report: PathBuf,
    /// Write to a dated subdirectory of --report, and keep only the newest N such subdirectories
    #[arg(long, value_name = "N", value_parser = clap::value_parser!(u16).range(1..))]
    pub keep: Option<u16>,
    /// Name of the person who runs the drill; the report also names the authenticated admin or key
    #[arg(long, value_name = "NAME")]
    pub operator: Option<String>,
    /// URL of any node's ops listener; the drill asks that node for the other nodes' addresses
    #[arg(long, value_name = "URL", env = "HOLDFAST_OPS_URL", default_value = "http://127.0.0.1:7082")]
    pub ops: String,
    /// File containing an admin's API key or token [default: the HOLDFAST_KEY environment variable]
    #[arg(long, value_name = "FILE")]
    pub key_file: Option<PathBuf>,
    /// File containing the password of the agents from --canaries; the drill then changes no configuration
    /// [default: the HOLDFAST_DRILL_PASSWORD environment variable, if it is set]
    #[arg(long, value_name = "FILE")]
    pub password_file: Option<PathBuf>,
    /// Public URL for canary customers, such as a load balancer [default: the nodes' own addresses]
    #[arg(long = "url", value_name = "URL", requires = "staff_or_watch")]
    pub urls: Vec<String>,
    /// Staff URL for canary agents, such as a load balancer
    #[arg(long = "staff-url", value_name = "URL", group = "staff_or_watch", requires = "urls")]
    pub staff_urls: Vec<String>,
    /// For the custom scenario: the shell command that injects the fault
    #[arg(long = "break", value_name = "COMMAND", requires = "mends")]
    pub breaks: Option<String>,
    /// The shell command that repairs the --break fault; runs after ten seconds, or earlier if the drill
    /// exits
    #[arg(long = "mend", value_name = "COMMAND", requires = "breaks")]
    pub mends: Option<String>,
}

fn read_secret(file: Option<&Path>, variable: &str, description: &str) -> Result<String> {
    let text = match file {
        Some(file) => {
            std::fs::read_to_string(file).with_context(|| format!("cannot read {}", file.display()))?
        }
        None => {
            std::env::var(variable).ok().with_context(|| format!("{variable} is not set: {description}"))?
        }
    };
    Ok(text.trim().to_owned())
}

impl DrillArgs {
    pub(super) fn key(&self) -> Result<SecretString> {
        read_secret(self.key_file.as_deref(), "HOLDFAST_KEY", "an admin's API key or token").map(Into::into)
    }

    pub(super) fn has_password(&self) -> bool {
        self.password_file.is_some() || std::env::var_os(PASSWORD_VARIABLE).is_some()
    }

    /// The password of the operator's canary agents.
    ///
    /// # Errors
    /// Neither `--password-file` nor the environment variable provides the password.
    pub fn password(&self) -> Result<String> {
        let description = "the canary agents' password; see holdfast drill --help";
        read_secret(self.password_file.as_deref(), PASSWORD_VARIABLE, description)
    }

    pub(super) fn custom_commands(&self) -> Result<Commands> {
        let commands = self.breaks.clone().zip(self.mends.clone());
        let (breaks, mends) = commands.context("custom needs --break and --mend")?;
        Ok(Commands { inject: breaks, repair: mends })
    }

    pub(super) fn window(&self) -> Duration {
        Duration::from_secs(self.window.into())
    }

    pub(super) fn recovery_timeout(&self) -> Duration {
        Duration::from_secs(self.patience.into())
    }
}
