//! Starts a node as a child process on reserved ports. The node ends when its [`Node`] is dropped.

use std::ffi::OsStr;
use std::fs::File;
use std::net::SocketAddr;
use std::path::{Path, PathBuf};
use std::process::{Child, Command, ExitStatus, Stdio};
use std::time::Duration;

use anyhow::{Context as _, bail, ensure};
pub use rustix::process::Signal;

use crate::http;
use crate::ports::ReservedPort;
use crate::wait::Wait;

const LOG_TAIL_CHARS: usize = 8_000;

/// The addresses of a node.
#[derive(Clone, Copy, Debug)]
pub struct Listeners {
    pub public: SocketAddr,
    pub staff: SocketAddr,
    pub ops: SocketAddr,
    pub peer: SocketAddr,
}

impl Listeners {
    /// The flags of `holdfast serve` that select them.
    pub fn flags(self) -> impl Iterator<Item = String> {
        let all =
            [("--public", self.public), ("--staff", self.staff), ("--ops", self.ops), ("--peer", self.peer)];
        all.into_iter().flat_map(|(flag, address)| [flag.to_owned(), address.to_string()])
    }
}

/// A command for the binary, without the settings in the caller's environment.
pub fn command(binary: impl AsRef<OsStr>) -> Command {
    let mut command = Command::new(binary);
    for (name, _) in
        std::env::vars().filter(|(name, _)| name.starts_with("HOLDFAST_") || name.starts_with("AWS_"))
    {
        command.env_remove(name);
    }
    command.envs(test_env_vars());
    command
}

/// The variables that run any test or drill on an encrypted store, or with reversed ties.
pub fn test_env_vars() -> impl Iterator<Item = (&'static str, String)> {
    [
        ("HOLDFAST_TEST_KEY_FILE", "HOLDFAST_ENCRYPTION__KEY_FILE"),
        ("HOLDFAST_REVERSE_TIES", "HOLDFAST_REVERSE_TIES"),
    ]
    .into_iter()
    .filter_map(|(switch, variable)| Some((variable, std::env::var(switch).ok()?)))
}

/// Starts a server, and appends its standard error to a file.
pub fn spawn(command: &mut Command, log: &Path) -> anyhow::Result<Child> {
    let file = File::options().create(true).append(true).open(log);
    let file = file.with_context(|| format!("cannot write {}", log.display()))?;
    let child = command.stdin(Stdio::null()).stdout(Stdio::null()).stderr(file).spawn();
    child.with_context(|| format!("cannot run {}", command.get_program().display()))
}

/// Whether the server behind this ops listener accepts traffic.
pub fn is_ready(ops: SocketAddr) -> bool {
    http::probe(ops, "/readyz", None).is_ok_and(|response| response.status == 200)
}

/// A node that can be restarted on the same ports.
pub struct Node {
    pub listeners: Listeners,
    command: Command,
    log: PathBuf,
    child: Option<Child>,
    _ports: [ReservedPort; 4],
}

impl Node {
    /// `serve` is `holdfast serve` with everything but the listeners. Nothing is started yet.
    pub fn new(mut serve: Command, log: PathBuf) -> Self {
        let ports: [ReservedPort; 4] = std::array::from_fn(|_| ReservedPort::loopback());
        let [public, staff, ops, peer] = ports.each_ref().map(ReservedPort::address);
        let listeners = Listeners { public, staff, ops, peer };
        serve.args(listeners.flags());
        Self { listeners, command: serve, log, child: None, _ports: ports }
    }

    /// Starts a node with an empty log, and calls `on_poll` repeatedly until it is ready.
    pub fn start(
        serve: Command,
        log: PathBuf,
        timeout: Duration,
        mut on_poll: impl FnMut(),
    ) -> anyhow::Result<Self> {
        File::create(&log).with_context(|| format!("cannot write {}", log.display()))?;
        let mut node = Self::new(serve, log);
        node.spawn()?;
        let ready = Wait::within(timeout).every(5).until("the node to be ready", || {
            if let Some(status) = node.exit_status()? {
                bail!("the node exited ({status})");
            }
            on_poll();
            Ok(is_ready(node.listeners.ops).then_some(()))
        });
        ready.with_context(|| format!("the node did not start; its log ends:\n{}", node.log_tail()))?;
        Ok(node)
    }

    /// Starts the process without waiting for it.
    pub fn spawn(&mut self) -> anyhow::Result<()> {
        ensure!(self.child.is_none(), "the node is already running");
        self.child = Some(spawn(&mut self.command, &self.log)?);
        Ok(())
    }

    /// The process id, unless the node is known to have exited.
    pub fn pid(&self) -> Option<u32> {
        self.child.as_ref().map(Child::id)
    }

    /// How the process ended; `None` while it runs. The status is returned once.
    pub fn exit_status(&mut self) -> anyhow::Result<Option<ExitStatus>> {
        let status = self.child.as_mut().context("the node is not running")?.try_wait()?;
        self.child.take_if(|_| status.is_some());
        Ok(status)
    }

    /// Sends a signal, such as `STOP` to freeze the node.
    pub fn signal(&self, signal: Signal) -> anyhow::Result<()> {
        let child = self.child.as_ref().context("the node is not running")?;
        Ok(rustix::process::kill_process(rustix::process::Pid::from_child(child), signal)?)
    }

    /// Sends SIGKILL, and waits until the process is gone.
    pub fn kill(&mut self) -> anyhow::Result<()> {
        let mut child = self.child.take().context("the node is not running")?;
        child.kill()?;
        Ok(child.wait().map(drop)?)
    }

    /// Sends SIGTERM, and waits for the exit.
    pub fn stop(&mut self, timeout: Duration) -> anyhow::Result<ExitStatus> {
        self.signal(Signal::TERM)?;
        Wait::within(timeout).every(5).until("the node to exit", || self.exit_status())
    }

    /// Everything that it has logged, in all its starts.
    pub fn log(&self) -> String {
        String::from_utf8_lossy(&std::fs::read(&self.log).unwrap_or_default()).into_owned()
    }

    fn log_tail(&self) -> String {
        let mut log = self.log();
        log.split_off(log.char_indices().rev().nth(LOG_TAIL_CHARS).map_or(0, |(at, _)| at))
    }
}

impl Drop for Node {
    fn drop(&mut self) {
        // It may have exited already.
        let _ = self.kill();
        if std::thread::panicking() {
            eprintln!("--- the node's log\n{}", self.log_tail());
        }
    }
}
