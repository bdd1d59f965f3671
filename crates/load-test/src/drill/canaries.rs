//! Canaries are the test conversations that a drill runs alongside the real ones. Canaries use a separate
//! service and separate agents, so real customers never see them.

use std::path::Path;
use std::time::Duration;

use anyhow::{Context as _, Result, bail};
use serde_json::{Value, json};

use super::args::DrillArgs;
use super::nodes::Nodes;
use super::set_up::{self, ConfigTable};
use super::watch;
use crate::check::RunThresholds;
use crate::clock::{Clock, random};
use crate::load::{self, Content, Credential, Options, Pace, RunHandle, Transport};
use holdfast_base::limits::{DRILL_WARM_UP_TIMEOUT, LOAD_POLL_INTERVAL};
use holdfast_base::types::synthetic::{DRILL_AGENT_PREFIX, DRILL_NAME};

/// The name of the canary service, and the prefix of the names of the operator's canary agents.
pub const CANARY_NAME: &str = DRILL_NAME;
/// The number of canary agents.
pub const CANARY_AGENTS: usize = 4;
const CONCURRENT_SESSIONS: usize = 40;
pub(super) const MESSAGES_PER_SECOND: f64 = 100.0;
const MESSAGE_BYTES: usize = 100;
const UNTIL_STOPPED: Duration = Duration::from_secs(86_400);

fn tables() -> Vec<ConfigTable> {
    let service = json!({
        "unit": CANARY_NAME, "queue": CANARY_NAME, "anonymous": true,
        "limits.events_per_second": 1000, "limits.burst": 1000,
    });
    vec![
        ConfigTable::new("unit", CANARY_NAME, json!({"title": "Drills"})),
        ConfigTable::new("queue", CANARY_NAME, json!({"unit": CANARY_NAME, "offer_timeout": "30s"})),
        ConfigTable::new("service", CANARY_NAME, service),
    ]
}

fn agent_keys(number: usize) -> Value {
    // An ended conversation occupies an agent's capacity until its disposition is set, so each agent gets
    // some spare capacity.
    let capacity = CONCURRENT_SESSIONS / CANARY_AGENTS + 5;
    let nick = format!("Canary {number}");
    json!({"nick": nick, "units": [CANARY_NAME], "roles": ["agent"], "queues": [CANARY_NAME], "capacity": capacity})
}

/// The configuration for an operator who keeps the agents' password. `hash` is the hash of that password.
#[must_use]
pub fn center_config(hash: &str) -> String {
    let agents = (1..=CANARY_AGENTS).map(|number| {
        let mut keys = agent_keys(number);
        keys["password_hash"] = hash.into();
        ConfigTable::new("agent", &format!("{CANARY_NAME}-{number}"), keys)
    });
    let text: String = tables().into_iter().chain(agents).map(|table| table.toml()).collect();
    format!("# For `holdfast drill`: canary conversations, which customers never see.{text}")
}

/// The operator's agents if their password is given. Otherwise the drill adds its own, or replaces their
/// password, so it must already have locked out other drills.
pub(super) async fn prepare_agents(args: &DrillArgs, nodes: &Nodes) -> Result<Vec<Credential>> {
    let credentials = |prefix: &str, password: &str| -> Vec<Credential> {
        let credential =
            |number| Credential { agent: format!("{prefix}-{number}"), password: password.to_owned() };
        (1..=CANARY_AGENTS).map(credential).collect()
    };
    if args.has_password() {
        return Ok(credentials(CANARY_NAME, &args.password()?));
    }
    let agents = credentials(DRILL_AGENT_PREFIX, &format!("{:032x}", random()));
    let mut tables = tables();
    tables.extend(watch::canary_tables());
    for (own, number) in agents.iter().zip(1..) {
        tables.push(ConfigTable::new("agent", &own.agent, agent_keys(number)).with_password(&own.password));
    }
    set_up::add_missing_tables(args, &tables).await?;
    nodes.refresh_configuration().await;
    Ok(agents)
}

/// Starts the canaries, and waits until they are exchanging messages.
pub async fn start(
    agents: Vec<Credential>,
    (urls, staff_urls): (Vec<String>, Vec<String>),
    history: &Path,
) -> Result<RunHandle> {
    let run = load::start(Options {
        urls,
        staff_urls,
        ops_urls: Vec::new(),
        ops_key: None,
        agents,
        service: CANARY_NAME.to_owned(),
        disposition: "resolved".to_owned(),
        transfer_every: 0,
        plants_canaries: false,
        agent_delay_max: Duration::ZERO,
        transport: Transport::Ws,
        pace: Pace::Rate(MESSAGES_PER_SECOND),
        content: Content::Synthetic {
            text_bytes: MESSAGE_BYTES,
            sends_in_flight: 1,
            active_sessions: usize::MAX,
        },
        concurrent_sessions: CONCURRENT_SESSIONS,
        total_sessions: CONCURRENT_SESSIONS,
        duration: Some(UNTIL_STOPPED),
        ramp_up: Duration::ZERO,
        stall_timeout: UNTIL_STOPPED,
        history_path: history.to_owned(),
        thresholds: RunThresholds::from(1),
        shows_progress: false,
    })?;
    let clock = Clock::start();
    while run.acked_messages().is_some_and(|count| count < 2 * CONCURRENT_SESSIONS as u64) {
        if Duration::from_micros(clock.micros()) > DRILL_WARM_UP_TIMEOUT {
            bail!("no canary messages after {DRILL_WARM_UP_TIMEOUT:?}: do the canary agents receive offers?");
        }
        Clock::sleep(LOAD_POLL_INTERVAL).await;
    }
    if run.acked_messages().is_none() {
        let ended = run.report().await.and_then(|report| bail!("the canaries stopped: {}", report.verdict));
        return ended.context(
            "cannot start the canary conversations; without a password, the drill adds its own agents",
        );
    }
    Ok(run)
}
