//! The load of a drill. One `holdfast load` process runs during all faults, and then reports whether the
//! messages were delivered correctly.

use std::fs::File;
use std::path::{Path, PathBuf};
use std::process::{Child, Command, Stdio};
use std::time::Duration;

use anyhow::{Context as _, bail, ensure};
use holdfast_testkit::cluster::control::Cluster;
use holdfast_testkit::wait::{now, pause};

use super::address::Haproxy;
use crate::load::center;

/// The `--duration` of the load run in seconds. The duration exceeds that of any drill, so that the run
/// continues until the drill stops it with a signal.
const DURATION_SECS: &str = "86400";
/// The timeout for the first acknowledgements. The same timeout limits how long the load run may go without
/// progress while it reads the transcripts at the end.
const PROGRESS_TIMEOUT: Duration = Duration::from_secs(300);

/// The name of the file for progress lines. The file is in the same directory as the history file.
const PROGRESS_FILE: &str = "load.log";

const PRINTED_LINES: usize = 80;

/// The time that clients need to reconnect to their original nodes after [`LoadProcess::rebalance_clients`].
/// Each client checks once a second whether it should reconnect.
const REBALANCE_TIME: Duration = Duration::from_secs(3);

/// The options for the simulated customers and agents.
#[derive(Debug, Clone, clap::Args)]
pub struct LoadOptions {
    /// Concurrent sessions
    #[arg(long, default_value_t = 200, value_name = "N")]
    pub sessions: u32,
    /// Total sends per second (open loop)
    #[arg(long, default_value_t = 100.0, value_name = "N")]
    pub rate: f64,
    /// Number of agents who receive the customers' messages
    #[arg(long, default_value_t = 20, value_name = "N")]
    pub agents: u32,
    /// Concurrent sessions in the crowd scenario
    #[arg(long, default_value_t = 5_000, value_name = "N")]
    pub crowd: u32,
    /// Number of sessions in which customers send messages [default: all; one in twenty in the crowd
    /// scenario]
    #[arg(long, value_name = "N")]
    pub talkers: Option<u32>,
    /// Total sends per second in the growth scenario
    #[arg(long, default_value_t = 1_000.0, value_name = "N")]
    pub full_rate: f64,
    /// Customer transport: ws, sse, poll, or mixed (a third each)
    #[arg(long, default_value = "ws", value_parser = ["ws", "sse", "poll", "mixed"])]
    pub transport: String,
}

/// Returns a `holdfast load` command that runs until it receives a signal. The simulated clients connect
/// through the load balancer if there is one, and otherwise directly to all nodes. The caller adds the
/// options that select the conversations.
pub fn load_command(cluster: &Cluster, balancer: Option<&Haproxy>) -> Command {
    let mut load = Command::new("setpriv");
    // Kill the load run when this process exits, for example after Ctrl-C.
    load.args(["--pdeathsig", "KILL"]).arg(&cluster.plan.binary).arg("load");
    let each = cluster.plan.nodes.iter().map(|slot| (slot.public(), slot.staff()));
    let listeners: Vec<_> =
        balancer.map_or_else(|| each.collect(), |balancer| vec![(balancer.public, balancer.staff)]);
    for (public, staff) in listeners {
        load.args(["--url", &format!("http://{public}"), "--staff-url", &format!("http://{staff}")]);
    }
    load.args(["--duration", DURATION_SECS, "--agents-prefix", center::AGENT_PREFIX]);
    load.env("HOLDFAST_LOAD_PASSWORD", center::PASSWORD);
    if let Some(key) = &cluster.plan.admin_key {
        // These options let the run poll shard ownership, so that the run fails if a shard has two owners.
        let nodes = cluster.plan.nodes.iter();
        load.args(nodes.flat_map(|slot| ["--ops-url".to_owned(), format!("http://{}", slot.ops())]));
        load.env("HOLDFAST_ADMIN_KEY", key);
    }
    load
}

/// A running `holdfast load`, which is killed on drop.
pub struct LoadProcess {
    process: Child,
    output_file: PathBuf,
    history: PathBuf,
    ended: bool,
    /// The nodes to which clients first connect, in round-robin order.
    pub home_nodes: Vec<u8>,
}

impl LoadProcess {
    /// Starts a synthetic load, and records it in `history`. The clients connect through the load balancer
    /// if there is one, and otherwise directly to all nodes.
    pub fn start(
        cluster: &Cluster,
        options: &LoadOptions,
        balancer: Option<&Haproxy>,
        history: &Path,
    ) -> anyhow::Result<Self> {
        eprintln!("--- {} sessions, {} sends/s", options.sessions, options.rate);
        let mut load = load_command(cluster, balancer);
        load.args(["--synthetic", "--rate", &options.rate.to_string()]);
        load.args(["--sessions", &options.sessions.to_string(), "--transport", &options.transport]);
        load.args(["--agents-count", &options.agents.to_string()]);
        if let Some(talkers) = options.talkers {
            // More than 200 new conversations a second overload two cores.
            let ramp = options.sessions.div_ceil(200);
            // Use a long `--patience`, so that a conversation whose customer never sends is not reported as
            // stuck.
            load.args([
                "--talkers",
                &talkers.to_string(),
                "--patience",
                DURATION_SECS,
                "--ramp",
                &ramp.to_string(),
            ]);
        }
        let home_nodes = if balancer.is_some() { Vec::new() } else { cluster.node_numbers() };
        Self::spawn(load, home_nodes, history)
    }

    /// Starts a command that [`load_command`] returned. The caller must first add the options that select the
    /// conversations.
    pub fn spawn(mut load: Command, home_nodes: Vec<u8>, history: &Path) -> anyhow::Result<Self> {
        let output_file = history.with_file_name("load.out");
        let progress = history.with_file_name(PROGRESS_FILE);
        eprintln!("    progress: {}", progress.display());
        load.arg("--history").arg(history);
        load.stdin(Stdio::null()).stdout(File::create(&output_file)?).stderr(File::create(&progress)?);
        let process = load.spawn().context("cannot run setpriv (package util-linux)")?;
        Ok(Self { process, output_file, history: history.to_owned(), ended: false, home_nodes })
    }

    pub fn wait_for_acks(&mut self, cluster: &Cluster, min: f64) -> anyhow::Result<()> {
        let began = now();
        let name = "holdfast_sends_acknowledged_total";
        let scrapes = || cluster.nodes().filter_map(|node| node.snapshot().ok());
        while scrapes().map(|snapshot| snapshot.sum(name, "")).sum::<f64>() < min {
            self.ensure_running()?;
            ensure!(
                began.elapsed() < PROGRESS_TIMEOUT,
                "fewer than {min} sends were acknowledged in {PROGRESS_TIMEOUT:?}"
            );
            pause(Duration::from_millis(200));
        }
        Ok(())
    }

    pub fn wait_for_connections(&mut self, cluster: &Cluster, sessions: f64) -> anyhow::Result<()> {
        let began = now();
        let name = "holdfast_connections";
        let scrapes = || cluster.nodes().filter_map(|node| node.snapshot().ok());
        while scrapes().map(|snapshot| snapshot.sum(name, "\"public\"")).sum::<f64>() < sessions {
            self.ensure_running()?;
            ensure!(
                began.elapsed() < PROGRESS_TIMEOUT,
                "fewer than {sessions} customers connected within {PROGRESS_TIMEOUT:?}"
            );
            pause(Duration::from_millis(500));
        }
        eprintln!("    {sessions} customers connected after {:.0} s", began.elapsed().as_secs_f64());
        Ok(())
    }

    /// Waits for the next progress line, and returns how many "second connections" the clients have opened so
    /// far. A client opens such an additional connection when its node seems to hang. Returns `None` if the
    /// `holdfast` binary is too old to report the count.
    pub fn second_connections(&mut self) -> anyhow::Result<Option<usize>> {
        let began = now();
        let path = self.history.with_file_name(PROGRESS_FILE);
        let known = std::fs::read_to_string(&path)?.rfind('\n').map_or(0, |end| end + 1);
        loop {
            self.wait(Duration::from_millis(200))?;
            let text = std::fs::read_to_string(&path)?;
            let mut lines = text[known..].split_inclusive('\n');
            if let Some(line) = lines.find(|line| line.contains(" reconnects") && line.ends_with('\n')) {
                return Ok(parse_second_connections(line));
            }
            ensure!(
                began.elapsed() < PROGRESS_TIMEOUT,
                "the load run has shown no progress for {PROGRESS_TIMEOUT:?}"
            );
        }
    }

    pub fn ensure_running(&mut self) -> anyhow::Result<()> {
        let Some(status) = self.process.try_wait()? else { return Ok(()) };
        let error = last_line(&self.history.with_file_name(PROGRESS_FILE));
        let last_output = last_line(&self.output_file);
        bail!("the load run ended before the drill ({status}): {error}; its output ends with: {last_output}")
    }

    /// Waits for `time`, and fails if the process exits meanwhile.
    pub fn wait(&mut self, time: Duration) -> anyhow::Result<()> {
        let began = now();
        while began.elapsed() < time {
            self.ensure_running()?;
            pause(Duration::from_millis(10).min(time.saturating_sub(began.elapsed())));
        }
        Ok(())
    }

    /// Makes the clients reconnect to their original nodes. Otherwise, the clients would stay on the nodes
    /// that survived the last fault.
    pub fn rebalance_clients(&mut self) -> anyhow::Result<()> {
        self.ensure_running()?;
        let status = Command::new("kill").args(["-USR1", &self.process.id().to_string()]).status()?;
        ensure!(status.success(), "the load run cannot be signalled");
        self.wait(REBALANCE_TIME)
    }

    /// Ends the load run. Returns whether all its checks passed, and its last line of output.
    pub fn finish(mut self) -> anyhow::Result<(bool, String)> {
        eprintln!("--- transcripts and verdict");
        self.ensure_running()?;
        let asked = Command::new("kill").args(["-INT", &self.process.id().to_string()]).status()?;
        ensure!(asked.success(), "cannot signal the load run to stop");
        let mut last_progress = now();
        let mut length = 0;
        loop {
            if let Some(status) = self.process.try_wait()? {
                self.ended = true;
                if !status.success() {
                    self.print_findings();
                }
                return Ok((status.success(), last_line(&self.output_file)));
            }
            // Reading can outlast the timeout, because a one-hour run has ten thousand transcripts. Restart
            // the timeout whenever the history grows.
            let written = std::fs::metadata(&self.history).map_or(0, |history| history.len());
            if written > length {
                (last_progress, length) = (now(), written);
            }
            ensure!(
                last_progress.elapsed() < PROGRESS_TIMEOUT,
                "the load run has read no transcript for {PROGRESS_TIMEOUT:?}"
            );
            pause(Duration::from_millis(100));
        }
    }

    /// Prints the run's findings, because the output file may not be accessible, for example in CI.
    fn print_findings(&self) {
        let output = std::fs::read_to_string(&self.output_file).unwrap_or_default();
        output.lines().take(PRINTED_LINES).for_each(|line| eprintln!("    {line}"));
    }
}

impl Drop for LoadProcess {
    fn drop(&mut self) {
        if !self.ended {
            // The process may already have exited.
            let _ = self.process.kill();
            let _ = self.process.wait();
        }
    }
}

fn last_line(file: &Path) -> String {
    let text = std::fs::read_to_string(file).unwrap_or_default();
    text.lines().last().unwrap_or("no output").to_owned()
}

fn parse_second_connections(progress: &str) -> Option<usize> {
    progress.split_once(" second connections")?.0.rsplit(' ').next()?.parse().ok()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn second_connections_are_read_from_a_progress_line() {
        let line = "0/200 conversations  900 acknowledged, 100/s, 2 retried, 3 reconnects";
        assert_eq!(parse_second_connections(&format!("{line}, 14 second connections\n")), Some(14));
        assert_eq!(parse_second_connections(line), None);
    }
}
