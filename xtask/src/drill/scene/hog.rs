//! CPU load for the `busy` scenario.

use std::process::{Child, Command, Stdio};

use anyhow::Context as _;

/// A process that keeps one core busy. It is killed on drop, or when the drill exits.
pub struct CpuHog(Child);

impl CpuHog {
    pub fn start() -> anyhow::Result<Self> {
        let mut hog = Command::new("setpriv");
        hog.args(["--pdeathsig", "KILL", "sh", "-c", "while :; do :; done"]).stdin(Stdio::null());
        Ok(Self(
            hog.spawn().context("cannot run setpriv (package util-linux) and sh to keep the cores busy")?,
        ))
    }
}

impl Drop for CpuHog {
    fn drop(&mut self) {
        // The shell loop never ends by itself.
        let _ = self.0.kill();
        let _ = self.0.wait();
    }
}
