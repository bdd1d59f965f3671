//! The command line of `holdfast load`.

use std::path::PathBuf;
use std::process::ExitCode;
use std::time::Duration;

use anyhow::{Context, Result, bail, ensure};
use clap::{Args, ValueEnum};
use holdfast_text::encoding;

use super::options::{Content, Credential, Options, Pace, Transport};
use crate::check::RunThresholds;
use crate::corpus;

/// Plays conversations as real customers and agents through the public API, and judges what they saw.
///
/// Customers create sessions; agents sign in, accept offers and reply. A client sends its next message only
/// after it has received the preceding ones. A client that loses its node connects to the next --url, resumes
/// from its last seq and retries unacknowledged sends with the same ids, so nodes may be killed during the
/// run. At the end, every transcript is read back, and the history is written and verified as by `holdfast
/// check`. The last output line and the exit code both report the result. Ctrl-C stops sending; the messages
/// sent so far are still verified.
#[derive(Args, Clone, Debug)]
#[command(after_help = "Examples:
  holdfast load --corpus target/corpus/chitchat.jsonl --agents-count 20 --password secret --sessions 200 --conversations 1000
  holdfast load --corpus corpus.jsonl --agents agents.txt --pace recorded --sessions 2000 --duration 600
  holdfast load --synthetic --size 100 --agents-count 10 --password secret --sessions 100 --duration 30")]
pub struct LoadArgs {
    /// Public listener URL; repeat for each node of a cluster
    #[arg(long = "url", default_values = ["http://127.0.0.1:7080"], value_name = "URL")]
    pub urls: Vec<String>,
    /// Staff listener URL; repeat for each node of a cluster
    #[arg(long = "staff-url", default_values = ["http://127.0.0.1:7081"], value_name = "URL")]
    pub staff_urls: Vec<String>,
    /// Ops listener URL, polled to detect shards with two owners; repeat for each node
    #[arg(long = "ops-url", value_name = "URL", requires = "ops_key")]
    pub ops_urls: Vec<String>,
    /// Admin API key for --ops-url
    #[arg(long, env = "HOLDFAST_ADMIN_KEY", hide_env_values = true, value_name = "KEY")]
    pub ops_key: Option<String>,
    /// File of agent credentials, one name and password per line
    #[arg(long, value_name = "FILE", conflicts_with = "agents_count")]
    pub agents: Option<PathBuf>,
    /// Prefix of agent names, followed by a number from 1 to --agents-count
    #[arg(long, default_value = "load-", value_name = "PREFIX")]
    pub agents_prefix: String,
    /// Number of agents; their total capacity should be at least --sessions
    #[arg(long, default_value_t = 20, value_name = "N")]
    pub agents_count: usize,
    /// Password of the numbered agents
    #[arg(long, env = "HOLDFAST_LOAD_PASSWORD", hide_env_values = true, value_name = "PASSWORD")]
    pub password: Option<String>,
    /// Service that customers request
    #[arg(long, default_value = "default", value_name = "NAME")]
    pub service: String,
    /// Disposition that agents set at wrap-up
    #[arg(long, default_value = "resolved", value_name = "CODE")]
    pub disposition: String,
    /// Transfer every Nth conversation to another agent; 0 for none
    #[arg(long, default_value_t = 0, value_name = "N")]
    pub transfer_every: usize,
    /// Maximum seconds that agents take to accept an offer and to wrap up
    #[arg(long, default_value_t = 0.0, value_name = "SECONDS")]
    pub hesitation: f64,
    /// Insert test card numbers, IBANs and email addresses through every API; the service must have masks =
    /// ["card", "iban", "email"]. Then search for leaks with `holdfast check --search`
    #[arg(long, conflicts_with = "synthetic")]
    pub strew: bool,
    /// Transport that customers use
    #[arg(long, value_enum, default_value_t = Transport::Ws)]
    pub transport: Transport,
    /// Conversations to replay: a file from `cargo xtask corpus` or `holdfast corpus`, or a CSV with the
    /// columns conversation, side, at_ms, text
    #[arg(long, value_name = "FILE", required_unless_present = "synthetic")]
    pub corpus: Option<PathBuf>,
    /// Use no corpus: customers send --size bytes as fast as they are acknowledged, and agents only read
    #[arg(long, conflicts_with = "corpus")]
    pub synthetic: bool,
    /// Size of a synthetic message in bytes, at least 16
    #[arg(long, default_value_t = 100, value_name = "BYTES")]
    pub size: usize,
    /// Sends in flight per synthetic customer
    #[arg(long, default_value_t = 1, value_name = "N")]
    pub outstanding: usize,
    /// Number of conversations in which synthetic customers send; the rest are idle [default: all]
    #[arg(long, value_name = "N")]
    pub talkers: Option<usize>,
    /// Replay pace of a corpus
    #[arg(long, value_enum, default_value_t = PaceName::Fast)]
    pub pace: PaceName,
    /// Speed-up factor for --pace recorded
    #[arg(long, default_value_t = 1.0, value_name = "X")]
    pub speed: f64,
    /// Open-loop rate in sends per second over all sessions; latency is measured from the intended send time
    #[arg(long, value_name = "N", conflicts_with = "pace")]
    pub rate: Option<f64>,
    /// Concurrent sessions
    #[arg(long, default_value_t = 50, value_name = "N")]
    pub sessions: usize,
    /// Total sessions [default: one pass over the corpus, or --sessions with --synthetic]
    #[arg(long, value_name = "N")]
    pub conversations: Option<usize>,
    /// Stop starting sessions and sending messages after this many seconds
    #[arg(long, value_name = "SECONDS")]
    pub duration: Option<f64>,
    /// Ramp-up time in seconds
    #[arg(long, default_value_t = 0.0, value_name = "SECONDS")]
    pub ramp: f64,
    /// Abandon a conversation after this many seconds without progress
    #[arg(long, default_value_t = 300.0, value_name = "SECONDS")]
    pub patience: f64,
    /// History file to write, for `holdfast check`
    #[arg(long, default_value = "history.jsonl", value_name = "FILE")]
    pub history: PathBuf,
    /// Thresholds that the run must meet to pass
    #[command(flatten)]
    pub expect: RunThresholds,
}

/// Names of the paces.
#[derive(Clone, Copy, Debug, PartialEq, Eq, ValueEnum)]
pub enum PaceName {
    /// As fast as acknowledged
    Fast,
    /// At the recorded times
    Recorded,
}

impl LoadArgs {
    /// Runs the load, checks its history, prints the report and returns the exit code.
    ///
    /// # Errors
    /// An option is invalid, a file cannot be read or written, or an agent cannot sign in.
    pub async fn run(&self) -> Result<ExitCode> {
        let report = super::run(self.options()?).await?;
        report.print();
        Ok(report.verdict.exit_code())
    }

    /// [`LoadArgs::run`] on a runtime of its own.
    ///
    /// # Errors
    /// As [`LoadArgs::run`].
    pub fn main(&self) -> Result<ExitCode> {
        let runtime = tokio::runtime::Builder::new_multi_thread().enable_all().build()?;
        runtime.block_on(self.run())
    }

    /// Validates the arguments and loads their files.
    ///
    /// # Errors
    /// An option is invalid, or a file cannot be read.
    pub fn options(&self) -> Result<Options> {
        let (content, all) = self.content()?;
        ensure!(self.sessions > 0, "--sessions must be at least 1");
        let is_http = |url: &String| url.starts_with("http://") || url.starts_with("https://");
        ensure!(
            self.urls.iter().chain(&self.staff_urls).chain(&self.ops_urls).all(is_http),
            "--url, --staff-url and --ops-url must begin with http:// or https://"
        );
        let duration = self.duration.map(Duration::try_from_secs_f64).transpose().context("--duration")?;
        Ok(Options {
            urls: without_trailing_slashes(&self.urls),
            staff_urls: without_trailing_slashes(&self.staff_urls),
            ops_urls: without_trailing_slashes(&self.ops_urls),
            ops_key: self.ops_key.clone(),
            agents: self.agents()?,
            service: self.service.clone(),
            disposition: self.disposition.clone(),
            transfer_every: self.transfer_every,
            plants_canaries: self.strew,
            agent_delay_max: Duration::try_from_secs_f64(self.hesitation).context("--hesitation")?,
            transport: self.transport,
            pace: self.pace()?,
            content,
            concurrent_sessions: self.sessions,
            total_sessions: self.conversations.unwrap_or(all),
            duration,
            ramp_up: Duration::try_from_secs_f64(self.ramp).context("--ramp")?,
            stall_timeout: Duration::try_from_secs_f64(self.patience).context("--patience")?,
            history_path: self.history.clone(),
            thresholds: self.expect,
            shows_progress: true,
        })
    }

    /// The messages to send, and the number of sessions in one pass over them.
    fn content(&self) -> Result<(Content, usize)> {
        if let Some(path) = &self.corpus {
            let conversations = corpus::read(path, self.conversations.unwrap_or(usize::MAX))?;
            let count = conversations.len();
            return Ok((Content::Corpus(conversations), count));
        }
        ensure!(self.duration.is_some(), "--synthetic requires --duration");
        ensure!((16..=32 * 1024).contains(&self.size), "--size must be 16 to 32768 bytes");
        ensure!((1..=64).contains(&self.outstanding), "--outstanding must be 1 to 64");
        let talkers = self.talkers.unwrap_or(usize::MAX);
        ensure!(talkers > 0, "--talkers must be at least 1");
        let content = Content::Synthetic {
            text_bytes: self.size,
            sends_in_flight: self.outstanding,
            active_sessions: talkers,
        };
        Ok((content, self.sessions))
    }

    fn pace(&self) -> Result<Pace> {
        let positive = |x: f64| x.is_finite() && x > 0.0;
        match (self.rate, self.pace) {
            (Some(rate), _) if positive(rate) => Ok(Pace::Rate(rate)),
            (None, PaceName::Fast) => Ok(Pace::Fast),
            (None, PaceName::Recorded) if positive(self.speed) => Ok(Pace::Recorded(self.speed)),
            _ => bail!("--rate and --speed must be greater than 0"),
        }
    }

    fn agents(&self) -> Result<Vec<Credential>> {
        if let Some(path) = &self.agents {
            let cannot = || format!("cannot read the agents in {}", path.display());
            let text = encoding::decode(&std::fs::read(path).with_context(cannot)?).with_context(cannot)?;
            let agents: Vec<_> = text.lines().filter_map(parse_credential).collect();
            ensure!(!agents.is_empty(), "{} has no line with a name and a password", path.display());
            return Ok(agents);
        }
        ensure!(self.agents_count > 0, "--agents-count must be at least 1");
        let password = self.password.clone().context("--password is required for the numbered agents")?;
        let agent =
            |n| Credential { agent: format!("{}{n}", self.agents_prefix), password: password.clone() };
        Ok((1..=self.agents_count).map(agent).collect())
    }
}

fn parse_credential(line: &str) -> Option<Credential> {
    let (agent, password) = line.trim().split_once(char::is_whitespace)?;
    Some(Credential { agent: agent.into(), password: password.trim().into() })
}

fn without_trailing_slashes(urls: &[String]) -> Vec<String> {
    urls.iter().map(|url| url.trim_end_matches('/').to_owned()).collect()
}
