//! A simulated machine: a process tree in its own namespaces. When the machine's init process exits, all
//! other processes of the machine end.

use std::fs::File;
use std::path::PathBuf;
use std::process::{Command, Stdio};
use std::time::Duration;

use anyhow::{Context as _, bail, ensure};
use holdfast_testkit::process::{Process, State};
use holdfast_testkit::wait::{now, pause};

use super::place::{log_file, namespace, state_dir};

pub const TEARDOWN_TIMEOUT: Duration = Duration::from_secs(30);

#[derive(Debug, Clone)]
pub struct Machine(pub String);

impl Machine {
    fn process_file(&self) -> PathBuf {
        state_dir().join("machines").join(&self.0)
    }

    fn process(&self) -> Option<Process> {
        Process::load(&self.process_file())
    }

    pub fn is_running(&self) -> bool {
        self.process().is_some_and(|process| process.state() != State::Gone)
    }

    /// Starts the machine by running `command`. The machine keeps running after xtask exits.
    pub fn start(&self, command: &mut Command) -> anyhow::Result<()> {
        ensure!(!self.is_running(), "{} is already running", self.0);
        std::fs::create_dir_all(state_dir().join("machines"))?;
        let file = log_file(&self.0);
        let out = File::options().create(true).append(true).open(&file);
        let out = out.with_context(|| format!("cannot write {}", file.display()))?;
        command.stdin(Stdio::null()).stdout(out.try_clone()?).stderr(out);
        let child = command.spawn().with_context(|| format!("{} cannot be started", self.0))?;
        Process::from_pid(child.id())?.save(&self.process_file())
    }

    pub fn command_in_network(&self, program: &str) -> Command {
        let mut command = Command::new("setsid");
        command.arg("nsenter").arg(format!("--net=/run/netns/{}", namespace(&self.0))).arg(program);
        command
    }

    /// The machine's init process, with its pid on the host. `None` if the machine is not running.
    pub fn init_process(&self) -> Option<Process> {
        let pid = self.process().filter(|process| process.state() != State::Gone)?.pid;
        let children = std::fs::read_to_string(format!("/proc/{pid}/task/{pid}/children")).ok()?;
        Process::from_pid(children.split_whitespace().next()?.parse().ok()?).ok()
    }

    /// A command that runs in all of the machine's namespaces.
    pub fn command(&self, program: &str) -> anyhow::Result<Command> {
        let first = self.init_process().with_context(|| format!("{} is not running", self.0))?;
        let mut command = Command::new("nsenter");
        command.args(["--all", "--target", &first.pid.to_string(), program]);
        Ok(command)
    }

    /// Kills the machine and waits for its exit. The callback `release` runs after the signal is sent, and
    /// must remove any obstacle to the exit, for example by thawing a frozen cgroup.
    pub fn kill(&self, release: impl FnOnce() -> anyhow::Result<()>) -> anyhow::Result<()> {
        let processes: Vec<_> = self.init_process().into_iter().chain(self.process()).collect();
        processes.iter().try_for_each(|process| process.signal("KILL"))?;
        release()?;
        let began = now();
        while processes.iter().any(|process| process.state() != State::Gone) {
            if began.elapsed() > TEARDOWN_TIMEOUT {
                bail!("{} did not exit after SIGKILL", self.0);
            }
            pause(Duration::from_millis(10));
        }
        Ok(())
    }
}
