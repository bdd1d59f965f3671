//! Controls the process of one node or edge of a local cluster. Each process has its own folder.

use std::io::ErrorKind;
use std::path::PathBuf;
use std::process::Command;
use std::time::Duration;

use anyhow::{Context as _, ensure};

use super::plan::{NodeSlot, Plan, Role};
use super::snapshot::Snapshot;
use super::tls;
use crate::node::{Listeners, spawn};
use crate::process::{Process, State};
use crate::sites;
use crate::wait::Wait;

/// The log level of the nodes. The level matches the product's default, so that drills see the same log as
/// operators.
const LOG_LEVEL: &str = "info";
/// How long a graceful stop may take: slightly longer than the node's own shutdown deadline.
const STOP_TIMEOUT: Duration = Duration::from_secs(70);
const SIGNAL_TIMEOUT: Duration = Duration::from_secs(30);

/// The secret with which the edges of a local cluster authenticate. The value is public, so use it only in
/// tests.
const EDGE_SECRET: &str = "edges of a cluster of this machine alone";

/// A handle to a node or an edge, which may or may not be running.
#[derive(Debug, Clone, Copy)]
pub struct Node<'a> {
    pub plan: &'a Plan,
    pub slot: NodeSlot,
}

impl Node<'_> {
    fn folder(self) -> PathBuf {
        self.plan.folder.join(self.slot.name())
    }

    /// The node's data directory.
    pub fn data_dir(self) -> PathBuf {
        self.folder().join("data")
    }

    /// The path of the node's log.
    pub fn log_path(self) -> PathBuf {
        self.folder().join("node.log")
    }

    fn pid_file(self) -> PathBuf {
        self.folder().join("pid")
    }

    fn process(self) -> Option<Process> {
        Process::load(&self.pid_file())
    }

    /// The state of the node's process.
    pub fn state(self) -> State {
        self.process().map_or(State::Gone, Process::state)
    }

    /// The node's process id, and its resident memory in MiB; `None` if the process is gone.
    pub fn pid_and_memory(self) -> Option<(u32, u64)> {
        let process = self.process().filter(|process| process.state() != State::Gone)?;
        Some((process.pid, process.memory_mib()?))
    }

    /// Whether the process was started and has not been stopped or killed on purpose.
    pub fn should_be_running(self) -> bool {
        self.pid_file().exists()
    }

    /// Whether the node has ever joined the cluster.
    pub fn has_joined(self) -> bool {
        self.raft_dir().exists()
    }

    /// The node's Raft directory.
    pub fn raft_dir(self) -> PathBuf {
        self.data_dir().join("raft")
    }

    /// Removes the node's Raft directory, even while the node is running.
    pub fn wipe_raft(self) -> anyhow::Result<()> {
        let folder = self.raft_dir();
        std::fs::remove_dir_all(&folder).with_context(|| format!("cannot remove {}", folder.display()))
    }

    /// Reads the node's readiness and metrics.
    pub fn snapshot(self) -> anyhow::Result<Snapshot> {
        Snapshot::fetch(self.slot.ops())
    }

    /// Starts the process unless it is running. If `may_bootstrap` is true, the node may bootstrap the
    /// cluster. Otherwise the node joins through the other nodes. If `dies_with_thread` is true, the process
    /// is killed when the calling thread ends.
    pub fn start(self, may_bootstrap: bool, dies_with_thread: bool) -> anyhow::Result<()> {
        if self.state() != State::Gone {
            return Ok(());
        }
        std::fs::create_dir_all(self.folder())?;
        let mut command = sites::command(self.slot.site, "setsid");
        command.arg("setpriv");
        if self.plan.has_own_group_ids {
            command.args(["--regid", &self.slot.group_id().to_string(), "--clear-groups"]);
        }
        command.args(["--pdeathsig", if dies_with_thread { "KILL" } else { "clear" }]).arg(&self.plan.binary);
        match self.slot.role {
            Role::Node => self.add_node_arguments(&mut command, may_bootstrap),
            Role::Edge => self.add_edge_arguments(&mut command),
        }
        if !self.plan.edges.is_empty() {
            command.env("HOLDFAST_CLUSTER__EDGE_SECRET", EDGE_SECRET);
        }
        if self.plan.has_peer_tls {
            command.envs(tls::ensure(&self.plan.folder.join("tls"), &self.slot.name())?.env_vars());
        }
        let child = spawn(&mut command, &self.log_path())
            .context("a cluster needs setsid and setpriv (package util-linux)")?;
        Process::from_pid(child.id())?.save(&self.pid_file())
    }

    fn add_node_arguments(self, command: &mut Command, may_bootstrap: bool) {
        let Self { plan, slot } = self;
        command.args(["serve", "--log-format", "json", "--log-level", LOG_LEVEL, "--name", &slot.name()]);
        let listeners =
            Listeners { public: slot.public(), staff: slot.staff(), ops: slot.ops(), peer: slot.peer() };
        command.args(listeners.flags()).arg("--data").arg(self.data_dir()).envs(plan.store.env_vars());
        command.env("HOLDFAST_CLUSTER__VOTERS", plan.voters.to_string());
        command.envs(plan.env_vars.iter().cloned());
        command.envs(slot.site.map(|site| ("HOLDFAST_NODE__ZONE", sites::name(site))));
        let others = plan.nodes.iter().filter(|other| other.number != slot.number);
        let others: Vec<_> = others.map(|other| other.peer().to_string()).collect();
        if !may_bootstrap && !others.is_empty() {
            command.args(["--join", &others.join(",")]);
        }
        if may_bootstrap && plan.sample_options.is_empty() {
            command.arg("--center").arg(&plan.center_file);
        } else if may_bootstrap {
            command.args(&plan.sample_options);
        } else if !plan.sample_options.is_empty() {
            command.arg("--demo");
        }
    }

    fn add_edge_arguments(self, command: &mut Command) {
        let slot = self.slot;
        command.args(["serve", "--role", "edge", "--log-format", "json", "--log-level", LOG_LEVEL]);
        command.args(["--name", &slot.name(), "--public", &slot.public().to_string()]);
        command.args(["--ops", &slot.ops().to_string(), "--data"]).arg(self.data_dir());
        let nodes: Vec<_> = self.plan.nodes.iter().map(|node| node.peer().to_string()).collect();
        command.args(["--join", &nodes.join(",")]);
    }

    /// Sends SIGKILL, and waits until the process is gone.
    pub fn kill(self) -> anyhow::Result<()> {
        let Some(process) = self.process() else { return Ok(()) };
        process.signal("KILL")?;
        self.wait_for_exit(SIGNAL_TIMEOUT)
    }

    /// Sends SIGTERM, and waits for the process to exit. Only the node's log shows whether the shutdown was
    /// clean.
    pub fn terminate(self) -> anyhow::Result<()> {
        self.request_stop()?;
        self.wait_until_stopped()
    }

    /// Waits for the exit after [`Self::request_stop`].
    pub fn wait_until_stopped(self) -> anyhow::Result<()> {
        self.wait_for_exit(STOP_TIMEOUT)
    }

    /// Sends SIGTERM without waiting. Call this method only once, because a second signal forces an immediate
    /// exit.
    pub fn request_stop(self) -> anyhow::Result<()> {
        let Some(process) = self.process() else { return Ok(()) };
        process.signal("TERM")?;
        // A frozen process handles the signal only after the process is resumed.
        process.signal("CONT")
    }

    fn wait_for_exit(self, timeout: Duration) -> anyhow::Result<()> {
        self.wait_for_state(State::Gone, timeout)?;
        // Without its pid file, the node no longer counts as started.
        match std::fs::remove_file(self.pid_file()) {
            Err(error) if error.kind() != ErrorKind::NotFound => {
                Err(error).context("cannot remove a stale pid file")
            }
            _ => Ok(()),
        }
    }

    /// Freezes the process with SIGSTOP.
    pub fn pause(self) -> anyhow::Result<()> {
        self.process()
            .with_context(|| format!("node {} is not running", self.slot.number))?
            .signal("STOP")?;
        self.wait_for_state(State::Paused, SIGNAL_TIMEOUT)
    }

    /// Resumes the process with SIGCONT.
    pub fn resume(self) -> anyhow::Result<()> {
        self.process()
            .with_context(|| format!("node {} is not running", self.slot.number))?
            .signal("CONT")?;
        self.wait_for_state(State::Running, SIGNAL_TIMEOUT)
    }

    fn wait_for_state(self, expected: State, timeout: Duration) -> anyhow::Result<()> {
        let number = self.slot.number;
        Wait::within(timeout).every(2).until(&format!("node {number} to be {expected:?}"), || {
            let state = self.state();
            ensure!(state == expected || state != State::Gone, "node {number} is not running");
            Ok((state == expected).then_some(()))
        })
    }

    /// Removes the node's files and data. The node must be stopped.
    pub fn erase(self) -> anyhow::Result<()> {
        let folder = self.folder();
        if !folder.exists() {
            return Ok(());
        }
        std::fs::remove_dir_all(&folder).with_context(|| format!("cannot remove {}", folder.display()))
    }

    /// The last errors and non-JSON lines in the node's log. If the log has neither, returns the log's last
    /// lines.
    pub fn log_excerpt(self) -> String {
        let text = String::from_utf8_lossy(&std::fs::read(self.log_path()).unwrap_or_default()).into_owned();
        let last = |lines: Vec<&str>| lines[lines.len().saturating_sub(6)..].join("\n");
        let errors: Vec<&str> =
            text.lines().filter(|line| line.contains("\"ERROR\"") || !line.starts_with('{')).collect();
        last(if errors.is_empty() { text.lines().collect() } else { errors })
    }
}
