//! Runs `holdfast records`, and measures its time and peak memory.

use std::fs::File;
use std::net::SocketAddr;
use std::path::Path;
use std::process::Command;
use std::time::Duration;

use holdfast_testkit::wait::{now, pause};

use crate::machine::peak_resident_bytes;
use crate::report::{Bound, Report};

const MEMORY_MB_MAX: f64 = 256.0;

/// A node and the archive.
#[derive(Clone, Copy)]
pub struct RecordsCommand<'a> {
    pub binary: &'a Path,
    pub ops: SocketAddr,
    pub key: &'a str,
    pub archive: &'a Path,
}

pub struct CommandResult {
    name: &'static str,
    code: Option<i32>,
    /// Standard output and standard error.
    pub output: String,
}

impl RecordsCommand<'_> {
    /// Adds the command's figures to the report, under `name`.
    pub fn run(
        &self,
        name: &'static str,
        subcommand: &str,
        report: &mut Report,
    ) -> anyhow::Result<CommandResult> {
        eprintln!("--- {name}");
        let path = self.archive.with_file_name("command.log");
        let log = File::create(&path)?;
        let mut command = Command::new(self.binary);
        command.args(["records", subcommand]).arg(self.archive).stdout(log.try_clone()?).stderr(log);
        command.env("HOLDFAST_OPS_URL", format!("http://{}", self.ops)).env("HOLDFAST_KEY", self.key);
        let (began, mut child, mut peak) = (now(), command.spawn()?, 0.0_f64);
        let status = loop {
            // The kernel keeps the peak, but only while the process runs.
            peak = peak_resident_bytes(child.id()).unwrap_or(peak);
            if let Some(status) = child.try_wait()? {
                break status;
            }
            pause(Duration::from_millis(10));
        };
        report.headline(name, began.elapsed().as_secs_f64(), "s");
        report.bounded(format!("{name}: peak memory"), peak / 1e6, "MB", Bound::AtMost(MEMORY_MB_MAX));
        let output = std::fs::read_to_string(path)?;
        output.lines().take(30).for_each(|line| eprintln!("    {line}"));
        Ok(CommandResult { name, code: status.code(), output })
    }
}

impl CommandResult {
    /// Describes each way in which it differs from this exit code and these texts.
    pub fn mismatches(&self, code: i32, texts: &[&str]) -> Vec<String> {
        let missing = texts.iter().filter(|text| !self.output.contains(**text));
        let mut failures: Vec<_> =
            missing.map(|text| format!("{} did not print {text:?}", self.name)).collect();
        if self.code != Some(code) {
            failures.push(format!("{} ended with {:?} instead of {code}", self.name, self.code));
        }
        failures
    }
}
