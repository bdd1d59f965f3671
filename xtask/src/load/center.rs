//! The contact center configuration for a load test: one service, and enough agents for all sessions. The
//! agents' password is public, so this configuration must not be used in production.

use std::io::Write as _;
use std::path::Path;
use std::process::{Command, Stdio};

use anyhow::{Context as _, ensure};
use holdfast_testkit::config::Config;

pub const PASSWORD: &str = "holdfast-load";

/// An agent's name is this prefix followed by a number. The numbers start at 1.
pub const AGENT_PREFIX: &str = "load-";

/// Writes the configuration for `sessions` concurrent sessions and `agents` agents.
pub fn write(holdfast: &Path, file: &Path, sessions: u32, agents: u32) -> anyhow::Result<()> {
    let mut config = Config::with_agents("load", &password_hash(holdfast)?);
    // A closed conversation still uses the agent's capacity until the agent has finished the wrap-up, so each
    // agent needs a little more capacity than `sessions / agents`.
    let capacity = sessions.div_ceil(agents.max(1)) + 5;
    config.unit("Load").queue("load", "offer_timeout = \"30s\"\nlimit = 100000");
    config.service("default", "load", "anonymous = true\nleave_message = false\nask_rating = false");
    config.table("service.default.limits", "events_per_second = 1000000\nburst = 1000000");
    // Synthetic agents send no messages, so the default idle timer would requeue every chat after ten
    // minutes.
    config.table("service.default.timers", "idle_alert_after = \"24h\"");
    for number in 1..=agents {
        config.agent(&format!("{AGENT_PREFIX}{number}"), &format!("Agent {number}"), &["load"], capacity);
    }
    std::fs::write(file, config.text()).with_context(|| format!("cannot write {}", file.display()))
}

pub fn password_hash(holdfast: &Path) -> anyhow::Result<String> {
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
