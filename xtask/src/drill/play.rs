//! The people of a drill: one `holdfast load` from before the first fault to after the last. Never judges: its verdict does.

use std::fs::File;
use std::path::{Path, PathBuf};
use std::process::{Child, Command, Stdio};
use std::time::Duration;

use anyhow::{Context as _, bail, ensure};
use holdfast_testkit::cluster::whole::Cluster;
use holdfast_testkit::wait::{now, pause};

use super::address::Address;
use crate::load::center;

/// Longer than any drill: it is told when to end.
const DURATION: &str = "86400";
/// Longest wait for the first acknowledgements, and for transcripts and verdict at the end.
const PATIENCE: Duration = Duration::from_secs(300);

/// The file with the progress lines, beside the history.
const PROGRESS: &str = "load.log";

/// Lines of what a broken run found that are shown.
const SHOWN: usize = 80;

/// Until all clients that were called home are there: one looks up once a second.
const HOMECOMING: Duration = Duration::from_secs(3);

/// Who they are.
#[derive(Debug, Clone, clap::Args)]
pub struct People {
    /// Concurrent sessions
    #[arg(long, default_value_t = 200, value_name = "N")]
    pub sessions: u32,
    /// Total sends per second (open loop)
    #[arg(long, default_value_t = 100.0, value_name = "N")]
    pub rate: f64,
    /// Number of listening agents
    #[arg(long, default_value_t = 20, value_name = "N")]
    pub agents: u32,
    /// Concurrent sessions in the crowd scenario
    #[arg(long, default_value_t = 5_000, value_name = "N")]
    pub crowd: u32,
    /// Number of sessions in which customers send [default: all; one in twenty in the crowd scenario]
    #[arg(long, value_name = "N")]
    pub talkers: Option<u32>,
    /// Total sends per second in the growth scenario
    #[arg(long, default_value_t = 1_000.0, value_name = "N")]
    pub full_rate: f64,
    /// Customer transport: ws, sse, poll, or mixed (a third each)
    #[arg(long, default_value = "ws", value_parser = ["ws", "sse", "poll", "mixed"])]
    pub transport: String,
}

/// `holdfast load` that goes on until it is told to end, against all nodes or one address; what is said is left to be told.
pub fn load(cluster: &Cluster, one: Option<&Address>) -> Command {
    let mut load = Command::new("setpriv");
    // Ctrl-C reaches us, and the end of us reaches it.
    load.args(["--pdeathsig", "KILL"]).arg(&cluster.plan.binary).arg("load");
    let each = cluster.plan.nodes.iter().map(|slot| (slot.public(), slot.staff()));
    let doors: Vec<_> = one.map_or_else(|| each.collect(), |one| vec![(one.public, one.staff)]);
    for (public, staff) in doors {
        load.args(["--url", &format!("http://{public}"), "--staff-url", &format!("http://{staff}")]);
    }
    load.args(["--duration", DURATION, "--agents-prefix", center::PREFIX]);
    load.env("HOLDFAST_LOAD_PASSWORD", center::PASSWORD);
    if let Some(key) = &cluster.plan.key {
        // A shard with two owners breaks the verdict.
        let nodes = cluster.plan.nodes.iter();
        load.args(nodes.flat_map(|slot| ["--ops-url".to_owned(), format!("http://{}", slot.ops())]));
        load.env("HOLDFAST_ADMIN_KEY", key);
    }
    load
}

/// A load run under way; killed when it is dropped.
pub struct Play {
    process: Child,
    said: PathBuf,
    history: PathBuf,
    ended: bool,
    /// The nodes that clients begin at, in turn.
    pub homes: Vec<u8>,
}

impl Play {
    /// Starts one whose clients are spread over all nodes, or know one address only; its history goes to `history`.
    pub fn start(
        cluster: &Cluster,
        (people, one): (&People, Option<&Address>),
        history: &Path,
    ) -> anyhow::Result<Self> {
        eprintln!("--- {} sessions, {} sends/s", people.sessions, people.rate);
        let mut load = load(cluster, one);
        load.args(["--synthetic", "--rate", &people.rate.to_string()]);
        load.args(["--sessions", &people.sessions.to_string(), "--transport", &people.transport]);
        load.args(["--agents-count", &people.agents.to_string()]);
        if let Some(talkers) = people.talkers {
            // More than 200 new conversations a second overload two cores.
            let ramp = people.sessions.div_ceil(200);
            // Who only listens is no conversation that is stuck.
            load.args([
                "--talkers",
                &talkers.to_string(),
                "--patience",
                DURATION,
                "--ramp",
                &ramp.to_string(),
            ]);
        }
        let homes = if one.is_some() { Vec::new() } else { cluster.numbers() };
        Self::of(load, homes, history)
    }

    /// Starts one that [`load`] has begun and somebody has told what is said.
    pub fn of(mut load: Command, homes: Vec<u8>, history: &Path) -> anyhow::Result<Self> {
        let (said, progress) = (history.with_file_name("load.out"), history.with_file_name(PROGRESS));
        eprintln!("    progress: {}", progress.display());
        load.arg("--history").arg(history);
        load.stdin(Stdio::null()).stdout(File::create(&said)?).stderr(File::create(&progress)?);
        let process = load.spawn().context("cannot run setpriv (package util-linux)")?;
        Ok(Self { process, said, history: history.to_owned(), ended: false, homes })
    }

    /// Waits until so many messages have been acknowledged.
    pub fn acknowledges(&mut self, cluster: &Cluster, least: f64) -> anyhow::Result<()> {
        let (began, name) = (now(), "holdfast_sends_acknowledged_total");
        let looks = || cluster.nodes().filter_map(|node| node.look().ok());
        while looks().map(|look| look.sum(name, "")).sum::<f64>() < least {
            self.alive()?;
            ensure!(began.elapsed() < PATIENCE, "nothing was acknowledged within {PATIENCE:?}");
            pause(Duration::from_millis(200));
        }
        Ok(())
    }

    /// Waits until so many sessions are there.
    pub fn gathers(&mut self, cluster: &Cluster, sessions: f64) -> anyhow::Result<()> {
        let (began, name) = (now(), "holdfast_connections");
        let looks = || cluster.nodes().filter_map(|node| node.look().ok());
        while looks().map(|look| look.sum(name, "\"public\"")).sum::<f64>() < sessions {
            self.alive()?;
            ensure!(began.elapsed() < PATIENCE, "{sessions} customers did not connect within {PATIENCE:?}");
            pause(Duration::from_millis(500));
        }
        eprintln!("    {sessions} customers connected after {:.0} s", began.elapsed().as_secs_f64());
        Ok(())
    }

    /// The second connections that clients have opened so far, from the next progress line. `None` if this
    /// release does not report them.
    pub fn second_connections(&mut self) -> anyhow::Result<Option<usize>> {
        let (began, path) = (now(), self.history.with_file_name(PROGRESS));
        let known = std::fs::read_to_string(&path)?.rfind('\n').map_or(0, |end| end + 1);
        loop {
            self.wait(Duration::from_millis(200))?;
            let text = std::fs::read_to_string(&path)?;
            let mut lines = text[known..].split_inclusive('\n');
            if let Some(line) = lines.find(|line| line.contains(" reconnects") && line.ends_with('\n')) {
                return Ok(parse_second_connections(line));
            }
            ensure!(began.elapsed() < PATIENCE, "the load run has shown no progress for {PATIENCE:?}");
        }
    }

    /// Fails when it has ended.
    pub fn alive(&mut self) -> anyhow::Result<()> {
        let Some(status) = self.process.try_wait()? else { return Ok(()) };
        let (error, output) = (last_line(&self.history.with_file_name(PROGRESS)), last_line(&self.said));
        bail!("the load run ended before the drill ({status}): {error}; its output ends with: {output}")
    }

    /// Waits, unless it ends.
    pub fn wait(&mut self, time: Duration) -> anyhow::Result<()> {
        let began = now();
        while began.elapsed() < time {
            self.alive()?;
            pause(Duration::from_millis(10).min(time.saturating_sub(began.elapsed())));
        }
        Ok(())
    }

    /// Calls clients back to the nodes that they began at: after a fault they gather on the others.
    pub fn call_home(&mut self) -> anyhow::Result<()> {
        self.alive()?;
        let asked = Command::new("kill").args(["-USR1", &self.process.id().to_string()]).status()?;
        ensure!(asked.success(), "the load run cannot be signalled");
        self.wait(HOMECOMING)
    }

    /// Tells it to end; whether its verdict is ok, and its last words.
    pub fn end(mut self) -> anyhow::Result<(bool, String)> {
        eprintln!("--- transcripts and verdict");
        self.alive()?;
        let asked = Command::new("kill").args(["-INT", &self.process.id().to_string()]).status()?;
        ensure!(asked.success(), "cannot signal the load run to stop");
        let (mut heard, mut length) = (now(), 0);
        loop {
            if let Some(status) = self.process.try_wait()? {
                self.ended = true;
                if !status.success() {
                    self.say_all();
                }
                return Ok((status.success(), last_line(&self.said)));
            }
            // After an hour there are ten thousand transcripts to read, which takes as long as it takes.
            let written = std::fs::metadata(&self.history).map_or(0, |history| history.len());
            if written > length {
                (heard, length) = (now(), written);
            }
            ensure!(heard.elapsed() < PATIENCE, "the load run has read no transcript for {PATIENCE:?}");
            pause(Duration::from_millis(100));
        }
    }

    /// Shows what it found: where nobody can look at files, that is all there is.
    fn say_all(&self) {
        let said = std::fs::read_to_string(&self.said).unwrap_or_default();
        said.lines().take(SHOWN).for_each(|line| eprintln!("    {line}"));
    }
}

impl Drop for Play {
    fn drop(&mut self) {
        if !self.ended {
            // It may have ended by itself.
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
