//! The contact center configuration for a load test: one service, and enough agents for all sessions. The
//! agents' password is public, so this configuration must not be used in production.

use std::fmt::Write as _;
use std::io::Write as _;
use std::path::Path;
use std::process::{Command, Stdio};

use anyhow::{Context as _, ensure};

/// The password of all agents in a load test.
pub const PASSWORD: &str = "holdfast-load";

/// An agent's name is this prefix followed by a number. The numbers start at 1.
pub const PREFIX: &str = "load-";

/// Writes the configuration for `sessions` concurrent sessions and `agents` agents.
pub fn write(holdfast: &Path, file: &Path, (sessions, agents): (u32, u32)) -> anyhow::Result<()> {
    let hash = hash(holdfast)?;
    // A closed conversation still uses the agent's capacity until the agent has finished the wrap-up, so each
    // agent needs a little more capacity than `sessions / agents`.
    let capacity = sessions.div_ceil(agents.max(1)) + 5;
    // Synthetic agents send no messages, so the default idle timer would requeue every chat after ten
    // minutes.
    let mut text = String::from(
        "[unit.load]\ntitle = \"Load\"\n\n[queue.load]\nunit = \"load\"\noffer_timeout = \"30s\"\n\
         limit = 100000\n\n[service.default]\nunit = \"load\"\nqueue = \"load\"\nanonymous = true\n\
         leave_message = false\nask_rating = false\n\
         [service.default.limits]\nevents_per_second = 1000000\nburst = 1000000\n\
         [service.default.timers]\nidle_alert_after = \"24h\"\n",
    );
    for number in 1..=agents {
        write!(
            text,
            "\n[agent.{PREFIX}{number}]\nnick = \"Agent {number}\"\nunits = [\"load\"]\nroles = [\"agent\"]\n\
             queues = [\"load\"]\ncapacity = {capacity}\npassword_hash = \"{hash}\"\n"
        )?;
    }
    std::fs::write(file, text).with_context(|| format!("cannot write {}", file.display()))
}

/// The hash of [`PASSWORD`].
pub fn hash(holdfast: &Path) -> anyhow::Result<String> {
    let mut child = Command::new(holdfast)
        .arg("hash-password")
        .stdin(Stdio::piped())
        .stdout(Stdio::piped())
        .spawn()
        .context("holdfast hash-password cannot be run")?;
    if let Some(mut input) = child.stdin.take() {
        writeln!(input, "{PASSWORD}")?;
    }
    let output = child.wait_with_output()?;
    ensure!(output.status.success(), "holdfast hash-password failed ({})", output.status);
    Ok(String::from_utf8(output.stdout)?.trim().to_owned())
}
