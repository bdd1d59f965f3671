//! A handle to a child process that may outlive its parent. The handle stores both the process id and the
//! start time, so it never signals a later process that reuses the id.

use std::path::Path;
use std::process::{Command, Stdio};

use anyhow::{Context as _, ensure};

/// Identifies one process.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Process {
    pub pid: u32,
    /// The start time, in clock ticks since boot.
    start_ticks: u64,
}

/// The state of a process.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum State {
    /// Running or sleeping.
    Running,
    /// Stopped by SIGSTOP, until SIGCONT.
    Paused,
    /// The process has exited, and its sockets are closed.
    Gone,
}

impl Process {
    /// Creates a handle to the running process with this id. The caller must have started that process.
    pub fn from_pid(pid: u32) -> anyhow::Result<Self> {
        let (_, start_time) = state_and_start(pid).with_context(|| format!("process {pid} is gone"))?;
        Ok(Self { pid, start_ticks: start_time })
    }

    /// Loads a handle that [`Self::save`] saved.
    pub fn load(file: &Path) -> Option<Self> {
        let text = std::fs::read_to_string(file).ok()?;
        let (pid, start_time) = text.trim().split_once(' ')?;
        Some(Self { pid: pid.parse().ok()?, start_ticks: start_time.parse().ok()? })
    }

    /// Saves the handle in a file.
    pub fn save(self, file: &Path) -> anyhow::Result<()> {
        let written = std::fs::write(file, format!("{} {}", self.pid, self.start_ticks));
        written.with_context(|| format!("cannot write {}", file.display()))
    }

    /// The process's current state.
    pub fn state(self) -> State {
        match state_and_start(self.pid) {
            Some((state, start_time)) if start_time == self.start_ticks => match state {
                'T' | 't' => State::Paused,
                // The process is a zombie. A zombie's sockets stay open until its last thread has exited.
                'Z' | 'X' if thread_count(self.pid) <= 1 => State::Gone,
                _ => State::Running,
            },
            _ => State::Gone,
        }
    }

    /// Sends a signal, unless the process has exited.
    pub fn signal(self, name: &str) -> anyhow::Result<()> {
        if self.state() == State::Gone {
            return Ok(());
        }
        // Use the shell's `kill` builtin, because a minimal system has no `kill` program.
        let mut kill = Command::new("sh");
        let sent = kill.args(["-c", &format!("kill -{name} {}", self.pid)]).stderr(Stdio::null()).status()?;
        ensure!(sent.success() || self.state() == State::Gone, "process {} cannot be signalled", self.pid);
        Ok(())
    }

    /// The process's resident memory in MiB.
    pub fn memory_mib(self) -> Option<u64> {
        let status = std::fs::read_to_string(format!("/proc/{}/status", self.pid)).ok()?;
        let line = status.lines().find_map(|line| line.strip_prefix("VmRSS:"))?;
        Some(line.trim().trim_end_matches(" kB").parse::<u64>().ok()? / 1024)
    }
}

fn thread_count(pid: u32) -> usize {
    std::fs::read_dir(format!("/proc/{pid}/task")).map_or(0, Iterator::count)
}

fn state_and_start(pid: u32) -> Option<(char, u64)> {
    let text = std::fs::read_to_string(format!("/proc/{pid}/stat")).ok()?;
    // The command name may contain spaces and parentheses, so parse only what follows the last `)`.
    let fields: Vec<&str> = text.rsplit_once(')')?.1.split_whitespace().collect();
    Some((fields.first()?.chars().next()?, fields.get(19)?.parse().ok()?))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_reused_pid_is_detected_by_the_start_time() {
        let own = Process::from_pid(std::process::id()).unwrap();
        assert_eq!(own.state(), State::Running);
        assert_eq!(Process { start_ticks: own.start_ticks + 1, ..own }.state(), State::Gone);
        assert!(own.memory_mib().is_some_and(|memory| memory > 0));
    }

    #[test]
    fn the_state_follows_stop_continue_and_kill() {
        let mut child = Command::new("sleep").arg("60").spawn().unwrap();
        let process = Process::from_pid(child.id()).unwrap();
        let until = |state| while process.state() != state {};
        process.signal("STOP").unwrap();
        until(State::Paused);
        process.signal("CONT").unwrap();
        until(State::Running);
        process.signal("KILL").unwrap();
        // The process has not been reaped yet, so it is a zombie.
        until(State::Gone);
        process.signal("KILL").unwrap();
        child.wait().unwrap();
    }
}
