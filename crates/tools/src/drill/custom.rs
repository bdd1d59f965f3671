//! Trouble that a drill cannot make itself, such as the end of a server of Cassandra: a command of the operator's breaks something, and
//! another one mends it. The second is held ready by a process of its own, so that it runs whatever becomes of the drill.

use std::io::Read as _;
use std::os::unix::process::CommandExt as _;
use std::process::{Command, Stdio};
use std::time::Duration;

use anyhow::{Context as _, Result, bail, ensure};

use crate::clock::Clock;

/// The two commands, as a shell reads them.
#[derive(Clone, Debug)]
pub struct Commands {
    /// Breaks something.
    pub breaks: String,
    /// Mends it.
    pub mends: String,
}

/// Breaks something that is mended after a while.
pub fn play(commands: &Commands, lasts: Duration) -> Result<()> {
    let mut mender = Command::new("/proc/self/exe")
        .args(["mend", &lasts.as_millis().to_string(), &commands.mends])
        // Ctrl-C is for the drill alone.
        .process_group(0)
        .stdin(Stdio::piped())
        .spawn()
        .context("cannot start the watchdog process that would run --mend")?;
    let line = mender.stdin.take();
    let broken = Command::new("sh").args(["-c", &commands.breaks]).status();
    let broken = broken.context("--break needs a shell")?;
    if !broken.success() {
        drop(line);
        mender.wait()?;
        bail!("--break failed ({broken}); --mend was run anyway");
    }
    Clock::spawn(async move {
        Clock::sleep(lasts).await;
        drop(line);
    });
    Ok(())
}

/// The process that mends: when its time has come, or when the drill is gone.
///
/// # Errors
/// If the command cannot be run, or fails.
#[expect(clippy::disallowed_methods, reason = "a process of its own, which does nothing but wait")]
pub fn mend(within: Duration, command: &str) -> Result<()> {
    let (gone, told) = std::sync::mpsc::channel::<()>();
    std::thread::spawn(move || {
        let _ = std::io::stdin().read_to_end(&mut Vec::new());
        drop(gone);
    });
    // Either the time is over, or nobody is at the other end any more.
    let _ = told.recv_timeout(within);
    let mended = Command::new("sh").args(["-c", command]).status()?;
    ensure!(mended.success(), "--mend failed ({mended}); repair the fault manually: {command}");
    Ok(())
}
