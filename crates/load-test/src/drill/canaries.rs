//! Canaries are the test conversations that a drill runs alongside the real ones. Canaries use a separate
//! service and separate agents, so real customers never see them.

use std::path::Path;
use std::time::Duration;

use anyhow::{Context as _, Result, bail};
use serde_json::{Value, json};

use super::args::DrillArgs;
use super::nodes::Nodes;
use super::set_up::{self, Table};
use super::watch;
use crate::check::Expect;
use crate::clock::{Clock, random};
use crate::load::{self, Content, Credential, Options, Pace, Playing, Transport};
use holdfast_base::limits::{DRILL_WARM_UP, LOAD_GLANCE};
use holdfast_base::types::synthetic::{DRILL, DRILL_AGENT};

/// The name of the canary service, and the prefix of the names of the operator's canary agents.
pub const NAME: &str = DRILL;
/// The number of canary agents.
pub const AGENTS: usize = 4;
/// The number of concurrent conversations.
const SESSIONS: usize = 40;
/// The total number of messages per second.
pub(super) const RATE: f64 = 100.0;
/// The size of a message, in bytes.
const SIZE: usize = 100;
/// A duration longer than any drill. The drill stops the canaries explicitly.
const FOR_EVER: Duration = Duration::from_secs(86_400);

fn tables() -> Vec<Table> {
    let service = json!({
        "unit": NAME, "queue": NAME, "anonymous": true,
        "limits.events_per_second": 1000, "limits.burst": 1000,
    });
    vec![
        Table::new("unit", NAME, json!({"title": "Drills"})),
        Table::new("queue", NAME, json!({"unit": NAME, "offer_timeout": "30s"})),
        Table::new("service", NAME, service),
    ]
}

fn agent(number: usize) -> Value {
    // An ended conversation occupies an agent's capacity until its disposition is set, so each agent gets
    // some spare capacity.
    let capacity = SESSIONS / AGENTS + 5;
    let nick = format!("Canary {number}");
    json!({"nick": nick, "units": [NAME], "roles": ["agent"], "queues": [NAME], "capacity": capacity})
}

/// The configuration for an operator who keeps the agents' password. `hash` is the hash of that password.
#[must_use]
pub fn center(hash: &str) -> String {
    let agents = (1..=AGENTS).map(|number| {
        let mut keys = agent(number);
        keys["password_hash"] = hash.into();
        Table::new("agent", &format!("{NAME}-{number}"), keys)
    });
    let text: String = tables().into_iter().chain(agents).map(|table| table.toml()).collect();
    format!("# For `holdfast drill`: canary conversations, which customers never see.{text}")
}

/// The operator's agents if their password is given. Otherwise the drill adds its own, or replaces their
/// password, so it must already have locked out other drills.
pub(super) async fn agents(args: &DrillArgs, nodes: &Nodes) -> Result<Vec<Credential>> {
    let credentials = |prefix: &str, password: &str| -> Vec<Credential> {
        let credential =
            |number| Credential { agent: format!("{prefix}-{number}"), password: password.to_owned() };
        (1..=AGENTS).map(credential).collect()
    };
    if args.has_password() {
        return Ok(credentials(NAME, &args.password()?));
    }
    let agents = credentials(DRILL_AGENT, &format!("{:032x}", random()));
    let mut tables = tables();
    tables.extend(watch::tables());
    for (own, number) in agents.iter().zip(1..) {
        tables.push(Table::new("agent", &own.agent, agent(number)).with_password(&own.password));
    }
    set_up::add(args, &tables).await?;
    nodes.refresh_configuration().await;
    Ok(agents)
}

/// Starts the canaries, and waits until they are exchanging messages.
pub async fn start(
    agents: Vec<Credential>,
    (urls, staff_urls): (Vec<String>, Vec<String>),
    history: &Path,
) -> Result<Playing> {
    let playing = load::start(Options {
        urls,
        staff_urls,
        ops_urls: Vec::new(),
        ops_key: None,
        agents,
        service: NAME.to_owned(),
        disposition: "resolved".to_owned(),
        transfer_every: 0,
        strew: false,
        hesitation: Duration::ZERO,
        transport: Transport::Ws,
        pace: Pace::Rate(RATE),
        content: Content::Synthetic { size: SIZE, outstanding: 1, talkers: usize::MAX },
        sessions: SESSIONS,
        conversations: SESSIONS,
        duration: Some(FOR_EVER),
        ramp: Duration::ZERO,
        patience: FOR_EVER,
        history: history.to_owned(),
        expect: Expect::from(1),
        progress: false,
    })?;
    let clock = Clock::start();
    while playing.acknowledged().is_some_and(|count| count < 2 * SESSIONS as u64) {
        if Duration::from_micros(clock.micros()) > DRILL_WARM_UP {
            bail!("no canary messages after {DRILL_WARM_UP:?}: do the canary agents receive offers?");
        }
        Clock::sleep(LOAD_GLANCE).await;
    }
    if playing.acknowledged().is_none() {
        let ended =
            playing.report().await.and_then(|report| bail!("the canaries stopped: {}", report.verdict));
        return ended.context(
            "cannot start the canary conversations; without a password, the drill adds its own agents",
        );
    }
    Ok(playing)
}
