//! Configures and starts `holdfast load` for the nemesis. The conversations are short and include transfers,
//! so that whenever a fault occurs, some conversations are queued, some offered, some being transferred, and
//! so on (see `phases::Phase`).

use std::path::Path;

use holdfast_testkit::cluster::control::Cluster;
use holdfast_testkit::config::Config;
use serde_json::json;

use super::visitors::LOBBY_SERVICE;
use crate::drill::play::{LoadProcess, load_command};
use crate::drill::silent;
use crate::load::center;

const AGENTS: u32 = 20;
/// The number of distinct conversation scripts. Each script is replayed many times.
const SCRIPTS: u64 = 60;
/// The value of `--conversations`. The value is high enough to keep the load running until the nemesis ends.
const CONVERSATIONS_ARGUMENT: &str = "60000";
/// Long timeouts, so that the customer of a dormant conversation is never marked absent or removed.
const LONG_TIMERS: &str = "absent_after = '1h'\nleave_after = '2h'\nidle_alert_after = '2h'";

/// Writes the configuration for `sessions` concurrent conversations, and for the additional customers that
/// the modules `dormant` and `visitors` simulate.
pub fn write_center(binary: &Path, file: &Path, sessions: u32) -> anyhow::Result<()> {
    center::write(binary, file, sessions, AGENTS)?;
    let mut config = Config::with_agents("load", &center::password_hash(binary)?);
    config.queue("talk", "offer_timeout = '30s'").service("talk", "talk", "anonymous = true");
    config.table("service.talk.timers", LONG_TIMERS).agent(
        silent::people::ACCEPTING_AGENT,
        "Talker",
        &["talk"],
        1000,
    );
    config.queue(LOBBY_SERVICE, "limit = 100000").service(LOBBY_SERVICE, LOBBY_SERVICE, "anonymous = true");
    Ok(std::fs::write(file, std::fs::read_to_string(file)? + &config.text())?)
}

/// Returns the script of a conversation with 4 to 9 messages, sent 0.7 to 1.6 seconds apart.
fn script(number: u64) -> serde_json::Value {
    let turn = |at: u64| {
        let side = if at.is_multiple_of(2) { "customer" } else { "agent" };
        json!({ "side": side, "at_ms": at * (700 + number * 37 % 900), "text": format!("turn {at} of {number}") })
    };
    json!({ "id": format!("{number:03}"), "turns": (0..4 + number % 6).map(turn).collect::<Vec<_>>() })
}

pub fn start_load(cluster: &Cluster, sessions: u32, history: &Path) -> anyhow::Result<LoadProcess> {
    let corpus = history.with_file_name("corpus.jsonl");
    let lines: String = (0..SCRIPTS).map(|number| format!("{}\n", script(number))).collect();
    std::fs::write(&corpus, lines)?;
    let mut load = load_command(cluster, None);
    load.arg("--corpus").arg(&corpus).args([
        "--pace",
        "recorded",
        "--conversations",
        CONVERSATIONS_ARGUMENT,
        "--ramp",
        "10",
    ]);
    load.args(["--sessions", &sessions.to_string(), "--agents-count", &AGENTS.to_string()]);
    load.args(["--transfer-every", "3", "--hesitation", "2", "--patience", "120", "--transport", "mixed"]);
    LoadProcess::spawn(load, cluster.node_numbers(), history)
}
