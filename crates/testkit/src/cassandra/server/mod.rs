//! Controls one Cassandra process, which has its own folder for configuration and data.

mod files;

use std::net::TcpListener;
use std::path::PathBuf;
use std::process::{Command, Stdio};
use std::time::Duration;

use anyhow::{Context as _, bail, ensure};

use crate::process::{Process, State};
pub use files::container_files;

use super::settings::{ClusterLayout, INTERNODE_PORT, Settings};
use super::{artifacts, tls};
use crate::sites;
use crate::wait::{now, pause};

const STOP_TIMEOUT: Duration = Duration::from_secs(30);
const SIGNAL_TIMEOUT: Duration = Duration::from_secs(30);

/// A handle to a Cassandra server, which may or may not be running.
#[derive(Debug, Clone, Copy)]
pub struct Server {
    pub layout: ClusterLayout,
    /// The server's number in its cluster, starting at 1.
    pub node: u8,
}

impl Server {
    fn folder(self) -> PathBuf {
        self.layout.node_folder(self.node)
    }

    fn site(self) -> Option<u8> {
        (self.layout == sites::CASSANDRA_LAYOUT).then_some(self.node)
    }

    fn pid_file(self) -> PathBuf {
        self.folder().join("pid")
    }

    /// The path of the server's log.
    pub fn log_path(self) -> PathBuf {
        self.folder().join("out.log")
    }

    fn process(self) -> Option<Process> {
        Process::load(&self.pid_file())
    }

    /// The state of the server's process.
    pub fn state(self) -> State {
        self.process().map_or(State::Gone, Process::state)
    }

    /// The server's process id, and its resident memory in MiB.
    pub fn pid_and_memory(self) -> Option<(u32, u64)> {
        let process = self.process()?;
        Some((process.pid, process.memory_mib()?))
    }

    /// Writes the server's configuration and starts the server. Does nothing if the server is already
    /// running. If `dies_with_thread` is true, the server is killed when the calling thread ends.
    pub fn start(self, settings: &Settings, dies_with_thread: bool) -> anyhow::Result<()> {
        if self.state() != State::Gone {
            return Ok(());
        }
        let (java, jar_dir) = artifacts::ensure_installed(settings.version)?;
        if settings.tls {
            tls::ensure_certificate(self.layout)?;
        }
        files::write_all(self.layout, self.node, settings, &jar_dir)?;
        let log = std::fs::File::options().create(true).append(true).open(self.log_path())?;
        let child = self
            .command(dies_with_thread)
            .arg(java)
            .arg(format!("@{}", std::path::absolute(self.folder().join("server.args"))?.display()))
            .stdin(Stdio::null())
            .stdout(log.try_clone()?)
            .stderr(log)
            .spawn()
            .context("cannot run setsid and setpriv (package util-linux)")?;
        Process::from_pid(child.id())?.save(&self.pid_file())
    }

    /// Builds the wrapper command that runs Java in a new Unix session. If this process is root, the wrapper
    /// also sets the server's group id and drops the capability to lock memory. Locked memory would double
    /// the server's resident size.
    fn command(self, dies_with_thread: bool) -> Command {
        let mut command = sites::command(self.site(), "setsid");
        command.arg("setpriv");
        if artifacts::is_root() {
            command.args(["--regid", &self.layout.group_id(self.node).to_string(), "--clear-groups"]);
            command.arg("--bounding-set=-ipc_lock");
        }
        command.args(["--pdeathsig", if dies_with_thread { "KILL" } else { "clear" }]);
        command
    }

    /// Fails if the server is stopped and another process uses one of its ports.
    pub fn check_ports_free(self) -> anyhow::Result<()> {
        if self.state() != State::Gone || self.site().is_some() {
            return Ok(());
        }
        let link = (self.layout.ip(self.node), INTERNODE_PORT).into();
        for address in [self.layout.cql(self.node), link, self.layout.jmx(self.node)] {
            TcpListener::bind(address).with_context(|| {
                format!("{address} is in use by another process; choose other addresses with --first K")
            })?;
        }
        Ok(())
    }

    /// Whether this server has undelivered hints for another server.
    pub fn has_pending_hints(self) -> bool {
        let entries = std::fs::read_dir(self.folder().join("data/hints"));
        entries.is_ok_and(|files| {
            files.flatten().any(|file| file.path().extension().is_some_and(|kind| kind == "hints"))
        })
    }

    /// Sends SIGKILL, and waits until the process is gone.
    pub fn kill(self) -> anyhow::Result<()> {
        let Some(process) = self.process() else { return Ok(()) };
        process.signal("KILL")?;
        ensure!(exits_within(process, SIGNAL_TIMEOUT), "process {} did not exit", process.pid);
        std::fs::remove_file(self.pid_file()).context("cannot remove a stale pid file")
    }

    /// Sends SIGTERM. Call [`Self::wait_until_stopped`] to wait for the exit.
    pub fn request_stop(self) -> anyhow::Result<()> {
        let Some(process) = self.process() else { return Ok(()) };
        process.signal("TERM")?;
        // A frozen process handles the signal only after the process is resumed.
        process.signal("CONT")
    }

    /// Waits until the server has stopped. Kills the server if it does not stop in time.
    pub fn wait_until_stopped(self) -> anyhow::Result<()> {
        if self.process().is_some_and(|process| !exits_within(process, STOP_TIMEOUT)) {
            eprintln!("    node {} did not stop within {STOP_TIMEOUT:?}; killing it", self.node);
        }
        self.kill()
    }

    /// Freezes the server with SIGSTOP.
    pub fn pause(self) -> anyhow::Result<()> {
        self.signal("STOP", State::Paused)
    }

    /// Resumes the server with SIGCONT.
    pub fn resume(self) -> anyhow::Result<()> {
        self.signal("CONT", State::Running)
    }

    fn signal(self, name: &str, expected: State) -> anyhow::Result<()> {
        let Some(process) = self.process() else { bail!("node {} is not running", self.node) };
        process.signal(name)?;
        let began = now();
        while process.state() != expected {
            ensure!(process.state() != State::Gone, "node {} is not running", self.node);
            ensure!(began.elapsed() < SIGNAL_TIMEOUT, "node {} did not react to {name}", self.node);
            pause(Duration::from_millis(5));
        }
        Ok(())
    }

    /// Runs `nodetool` against this server, and returns the exit code.
    pub fn nodetool(self, arguments: &[String]) -> anyhow::Result<i32> {
        let command = self.nodetool_command()?;
        let mut tool = sites::command(self.site(), &command[0]);
        Ok(tool.args(&command[1..]).args(arguments).stdin(Stdio::null()).status()?.code().unwrap_or(1))
    }

    /// The program and arguments that run `nodetool` against this server.
    pub fn nodetool_command(self) -> anyhow::Result<[String; 6]> {
        let java = artifacts::find_java().context("Java 17 is missing")?.display().to_string();
        let arguments = format!("@{}", std::path::absolute(self.folder().join("nodetool.args"))?.display());
        let jmx = self.layout.jmx(self.node);
        Ok([java, arguments, "-h".into(), jmx.ip().to_string(), "-p".into(), jmx.port().to_string()])
    }

    /// The last errors in the server's log, or the last lines if the log has no errors.
    pub fn log_excerpt(self) -> String {
        let text = std::fs::read(self.log_path()).unwrap_or_default();
        let text = String::from_utf8_lossy(&text);
        let last = |lines: Vec<&str>| lines[lines.len().saturating_sub(8)..].join("\n");
        let errors: Vec<&str> = text.lines().filter(|line| line.starts_with("ERROR")).collect();
        last(if errors.is_empty() { text.lines().collect() } else { errors })
    }
}

fn exits_within(process: Process, timeout: Duration) -> bool {
    let began = now();
    while process.state() != State::Gone {
        if began.elapsed() > timeout {
            return false;
        }
        pause(Duration::from_millis(10));
    }
    true
}
