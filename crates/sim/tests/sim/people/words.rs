//! Test data: the contact center's configuration, principals and acts.

use std::collections::BTreeMap;

use holdfast_base::types::{AgentId, Audience, MessageId, PartyId, Seq, SessionId};
use holdfast_config::center::StaffRole;
use holdfast_domain::session::event::{Actor, SessionInit};
use holdfast_domain::session::input::{Act, ActRequest};
use holdfast_shard_api::Principal;

/// Three services: `quick` for active customers, `slow` for those whose sessions become dormant, and `shop` for
/// actions.
const CENTER: &str = r#"
[service_defaults]
leave_message = false
ask_rating = false
inbox = false
[unit.demo]
title = "Demo"
[queue.quick]
unit = "demo"
offer_timeout = "10s"
[queue.slow]
unit = "demo"
offer_timeout = "10s"
[service.quick]
unit = "demo"
queue = "quick"
limits = { events_per_second = 1000000, burst = 1000000 }
[service.quick.timers]
absent_after = "5s"
leave_after = "40s"
longest_wait = "60s"
idle_alert_after = "40s"
idle_close_after = "20s"
wrap_up_max = "30s"
post_max = "60s"
[service.slow]
unit = "demo"
queue = "slow"
limits = { events_per_second = 1000000, burst = 1000000 }
[service.slow.timers]
absent_after = "5s"
leave_after = "300s"
longest_wait = "300s"
idle_alert_after = "240s"
idle_close_after = "120s"
wrap_up_max = "120s"
post_max = "200s"
[queue.shop]
unit = "demo"
[service.shop]
unit = "demo"
queue = "shop"
flow = "shop"
announce_bots = false
timers = { absent_after = "5s", leave_after = "40s", longest_wait = "60s", wrap_up_max = "60s", post_max = "60s" }
[flow]
shop = [{ step = "bot", bot = "shop" }, { step = "agent", queue = "shop" }]
[bot.shop]
url = "https://bot.example.com"
secret = "whsec_AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA"
answer_within = "30s"
actions = ["refund", "credit"]
[webhook.shop]
url = "https://shop.example.com"
secret = "whsec_AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA"
[agent.sue]
nick = "sue"
units = ["demo"]
roles = ["supervisor"]
password_hash = "$argon2id$v=19$m=19456,t=2,p=1$AAAAAAAAAAAAAAAAAAAAAA$AAAAAAAAAAAAAAAAAAAAAA"
"#;

const SHARED_ACTION_KEYS: &str = r#"
description = "Pays money back."
webhook = "shop"
units = ["demo"]
parameters = '{"type": "object", "properties": {"order": {}, "amount": {}}}'
confirm = "Pay {{ args.amount }} back?"
approve_if = "args.amount > 50"
"#;

/// The supervisor who approves actions.
pub const SUPERVISOR: &str = "sue";

/// Agents with the queue that they serve and their capacity.
pub const AGENTS: [(&str, &str, u32); 7] = [
    ("ann", "quick", 2),
    ("ben", "quick", 3),
    ("cem", "quick", 1),
    ("dot", "slow", 4),
    ("eva", "slow", 4),
    ("fay", "slow", 3),
    ("gil", "quick", 2),
];

pub fn center_toml() -> String {
    let agent = |(name, queue, capacity): &(&str, &str, u32)| {
        let hash = "$argon2id$v=19$m=19456,t=2,p=1$AAAAAAAAAAAAAAAAAAAAAA$AAAAAAAAAAAAAAAAAAAAAA";
        format!(
            "[agent.{name}]\nnick = \"{name}\"\nunits = [\"demo\"]\nroles = [\"agent\"]\nqueues = [\"{queue}\"]\n\
             capacity = {capacity}\npassword_hash = \"{hash}\"\n"
        )
    };
    let actions = format!(
        "[action.refund]{SHARED_ACTION_KEYS}[action.credit]{SHARED_ACTION_KEYS}effect = \"idempotent\"\n"
    );
    format!("{CENTER}{actions}{}", AGENTS.iter().map(agent).collect::<String>())
}

/// Derives a session id from the run's seed and the session's number.
pub fn session(seed: u64, number: u64) -> SessionId {
    let mut id = [0; 16];
    id[..8].copy_from_slice(&seed.wrapping_mul(0x9e37_79b9_7f4a_7c15).to_be_bytes());
    id[8..].copy_from_slice(&number.to_be_bytes());
    SessionId(id)
}

/// The customer who created a session.
pub fn customer() -> Principal {
    Principal { by: Actor::Party(PartyId(1)), roles: Vec::new(), units: Vec::new(), is_in_background: false }
}

pub fn staff(name: &str) -> Principal {
    Principal {
        by: Actor::Staff(AgentId(name.into())),
        roles: vec![StaffRole::Agent],
        units: vec!["demo".into()],
        is_in_background: false,
    }
}

/// A principal that may see all events.
pub fn auditor() -> Principal {
    let by = Actor::Integration("auditor".into());
    Principal {
        by,
        roles: vec![StaffRole::Supervisor, StaffRole::Admin],
        units: vec!["demo".into()],
        is_in_background: false,
    }
}

pub fn create_act(service: &str) -> Act {
    let init = SessionInit {
        service: service.into(),
        unit: "demo".into(),
        config_version: 1,
        contact_attributes: BTreeMap::new(),
        signed_subject: None,
        creator: Actor::Party(PartyId(1)),
        data: BTreeMap::new(),
        reopened: None,
        channel: None,
        has_excerpt: false,
    };
    Act::Create { init: Box::new(init), customer_nick: Some("Cleo".into()), first_message: None }
}

pub fn message(text: &str, audience: Audience) -> Act {
    Act::message(text, audience)
}

/// Builds a request with this id. `after` is the last seq that the sender knows.
pub fn act_request(principal: &Principal, id: &str, after: Option<u64>, act: Act) -> ActRequest {
    ActRequest { by: principal.by.clone(), id: MessageId(id.into()), known_seq: after.map(Seq), act }
}
