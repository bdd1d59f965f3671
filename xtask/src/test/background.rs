//! Runs a command at the lowest priority, so that the command gets only the CPU time that other tests do not
//! use. Tests with timeouts must not run this way.

use std::fs::File;
use std::path::PathBuf;
use std::process::{Child, Command};

use anyhow::{Context as _, ensure};
use holdfast_testkit::step;

/// A running command. The process is killed on drop.
pub struct Background {
    name: &'static str,
    child: Child,
    log: PathBuf,
}

impl Background {
    /// Starts `command` at the lowest priority. Only the command's program and arguments are used.
    pub fn start(name: &'static str, command: &Command) -> anyhow::Result<Self> {
        let mut nice = Command::new("nice");
        nice.args(["-n", "19"])
            .arg(command.get_program())
            .args(command.get_args())
            .current_dir(step::repo_root());
        let log = step::log_to(&mut nice, "background.log")?;
        eprintln!("--- {name}: in the background, writing to {}", log.display());
        let child = nice.spawn().with_context(|| format!("{name}: cannot run {nice:?}"))?;
        Ok(Self { name, child, log })
    }

    /// Waits for the command and prints its output. Returns an error if the command failed.
    pub fn wait(mut self) -> anyhow::Result<()> {
        eprintln!(
            "--- {}: waiting for the command to finish; output is in {}",
            self.name,
            self.log.display()
        );
        let status = self.child.wait()?;
        std::io::copy(&mut File::open(&self.log)?, &mut std::io::stdout())?;
        ensure!(status.success(), "{} failed ({status})", self.name);
        Ok(())
    }
}

impl Drop for Background {
    fn drop(&mut self) {
        // The process may already have exited.
        let _ = self.child.kill();
        let _ = self.child.wait();
    }
}
