//! Faults that are not built into the drill, such as stopping a Cassandra node. The operator supplies two
//! shell commands: one injects the fault, and the other repairs the fault. The repair runs in a separate
//! process, which survives if the drill is killed.

use std::io::Read as _;
use std::os::unix::process::CommandExt as _;
use std::process::{Command, Stdio};
use std::time::Duration;

use anyhow::{Context as _, Result, bail, ensure};

use crate::clock::Clock;

/// The operator's shell commands.
#[derive(Clone, Debug)]
pub struct Commands {
    pub inject: String,
    pub repair: String,
}

/// Injects the fault, and schedules the repair to run after the duration `duration`.
pub fn inject_and_schedule_repair(commands: &Commands, duration: Duration) -> Result<()> {
    let mut repairer = Command::new("/proc/self/exe")
        .args(["mend", &duration.as_millis().to_string(), &commands.repair])
        // Use a separate process group, so that Ctrl-C stops the drill but not the repair.
        .process_group(0)
        .stdin(Stdio::piped())
        .spawn()
        .context("cannot start the watchdog process that would run --mend")?;
    let pipe = repairer.stdin.take();
    let inject_status = Command::new("sh").args(["-c", &commands.inject]).status();
    let inject_status = inject_status.context("--break needs a shell")?;
    if !inject_status.success() {
        drop(pipe);
        repairer.wait()?;
        bail!("--break failed ({inject_status}); --mend was run anyway");
    }
    Clock::spawn(async move {
        Clock::sleep(duration).await;
        drop(pipe);
    });
    Ok(())
}

/// The body of the repair process. Runs `command` after the delay `delay`, or earlier if the drill exits.
///
/// # Errors
/// The command cannot be started, or fails.
#[expect(clippy::disallowed_methods, reason = "a separate process that only waits")]
pub fn repair(delay: Duration, command: &str) -> Result<()> {
    let (gone, closed) = std::sync::mpsc::channel::<()>();
    std::thread::spawn(move || {
        let _ = std::io::stdin().read_to_end(&mut Vec::new());
        drop(gone);
    });
    // This call returns when the timeout expires, or when the drill closes the pipe.
    let _ = closed.recv_timeout(delay);
    let repair_status = Command::new("sh").args(["-c", command]).status()?;
    ensure!(repair_status.success(), "--mend failed ({repair_status}); repair the fault manually: {command}");
    Ok(())
}
