//! The preloaded history, the contact center's configuration, and its daily change.

use std::fmt::Write as _;

use anyhow::{anyhow, ensure};
use holdfast_testkit::api::{Api, items};
use holdfast_testkit::cluster::control::{Cluster, KillGuard};
use holdfast_testkit::cluster::key;
use holdfast_testkit::cluster::plan::Plan;
use holdfast_testkit::config::Config;
use holdfast_testkit::process::State;
use serde_json::{Value, json};

use super::schedule::Schedule;
use super::{BULK_WAIT, STEP_WAIT, Soak, idempotency_key, lock, rules, run_holdfast};
use crate::load::center as load;

/// The retention period of new conversations. It is short, so that the second week is a steady state.
pub const RETENTION_DAYS: u32 = 3;
pub const LOAD_SESSIONS_AND_AGENTS: (u32, u32) = (6, 1);

/// Each service with its queue and its other keys.
const SERVICES: [(&str, &str, &str); 9] = [
    ("web", "front", ""),
    ("bot", "front", "flow = \"triage\""),
    ("refunds", "front", "flow = \"refunds\""),
    ("inbox", "front", "async = true\npark_for = \"7d\"\nwake_prefer_for = \"0s\""),
    ("mail", "front", "async = true"),
    ("tickets", "front", "async = true\ninbox = true\npark_for = \"7d\"\nreply_target = \"3s\""),
    ("unstaffed", "unstaffed", ""),
    ("early", "early", "hours = \"early\"\nleave_message = true"),
    ("late", "late", "hours = \"late\"\nleave_message = true"),
];

const TABLES: &str = r#"
[unit.soak]
title = "Soak"

[workbin.soak]
unit = "soak"
title = "Soak"

[hours.early]
zone = "UTC"
open = ["mon-sun 06:00-14:00"]

[hours.late]
zone = "UTC"
open = ["mon-sun 14:00-22:00"]

[[flow.triage]]
step = "talk"
bot = "echo"

[[flow.triage]]
step = "agents"
queue = "front"

[[flow.refunds]]
step = "talk"
bot = "shop"

[[flow.refunds]]
step = "agents"
queue = "front"

[gms]
"#;

/// Starts the cluster, whose first node generates the history.
pub fn preload(mut plan: Plan, schedule: &Schedule) -> anyhow::Result<KillGuard> {
    let conversations = schedule.preload;
    let days = schedule.history_days();
    eprintln!("--- preload {conversations} conversations; logs: {}/n*/node.log", plan.folder.display());
    let options = format!("--sample-data --sample-conversations {conversations} --sample-days {days}");
    plan.sample_options = options.split(' ').map(str::to_owned).collect();
    let guard = KillGuard(Cluster::from_plan(plan, true));
    guard.0.start_bootstrapper(1)?;
    let first = guard.0.node(1)?;
    BULK_WAIT.poll("the preload", || {
        ensure!(first.state() != State::Gone, "node 1 exited: {}", first.log_excerpt());
        Ok(first.snapshot().and_then(|metrics| {
            let rows = metrics.count("holdfast_cassandra_rows_total");
            metrics.is_ready.then_some(()).ok_or_else(|| anyhow!("{rows} rows written"))
        }))
    })?;
    guard.0.up()?;
    Ok(guard)
}

/// Extends the sample's configuration. Returns the keys of the supervisor and the outsider.
pub fn configure(
    cluster: &Cluster,
    staff: &Api,
    schedule: &Schedule,
    tables: &str,
) -> anyhow::Result<[String; 2]> {
    let binary = &cluster.plan.binary;
    let file = cluster.plan.folder.with_file_name("center.toml");
    let token = &staff.sign_in("sue", "holdfast-demo", None, Some(&idempotency_key("admin")))?;
    let (sessions, agents) = LOAD_SESSIONS_AND_AGENTS;
    load::write(binary, &file, sessions, agents)?;
    let sample = run_holdfast(cluster, token, &["export"])?;
    let mut center =
        [&sample, &std::fs::read_to_string(&file)?, TABLES, rules::RULES_TOML, tables].join("\n");
    center += &routing_toml(schedule.desks, &load::password_hash(binary)?);
    let mut add_key = |name: &str, roles: &[&str], units: &[&str]| {
        let (key, hash) = key::generate(binary)?;
        let roles = json!(roles);
        let units = json!(units);
        writeln!(center, "[key.{name}]\nroles = {roles}\nunits = {units}\nkey_sha256 = \"{hash}\"")?;
        anyhow::Ok(key)
    };
    let keys = [
        add_key("soak", &["supervisor", "admin"], &["soak"])?,
        add_key("outsider", &["supervisor"], &["demo"])?,
    ];
    add_key("rotated", &["supervisor"], &["soak", "demo", "load"])?;
    std::fs::write(&file, center)?;
    run_holdfast(cluster, token, &["apply", &file.to_string_lossy()])?;
    wait_for_key(cluster, &keys[0])?;

    let admin = staff.with_key(token);
    let keep = format!("{RETENTION_DAYS}d");
    let history = format!("{}d", schedule.history_days());
    let privacy = json!({
        "retention_delay": "0s", "audit_keep": keep, "contacts_keep": history, "agent_days_keep": history,
    });
    let mut edits = vec![
        json!({"section": "service_defaults", "set": {"leave_message": false, "ask_rating": false}}),
        json!({"section": "channel", "name": "help", "set": {"send_delay": "0s", "poll_every": "1s"}}),
        json!({"section": "privacy", "set": privacy}),
    ];
    for service in items(&admin.get("/v1/admin/config/service?limit=100")?["entries"]) {
        let keep = if service["values"]["unit"] == "demo" { &history } else { &keep };
        edits.push(json!({"section": "service", "name": service["name"], "set": {"keep": keep}}));
    }
    edit(&admin, &edits)?;
    // Otherwise a failover starts another working day, which is counted up to five real minutes later.
    admin.post("/v1/sign-out", &json!({}))?;
    Ok(keys)
}

/// The queues, services and agents. Every fifth desk, from the second on, takes transfers only.
fn routing_toml(desks: u32, password_hash: &str) -> String {
    let mut config = Config::with_agents("soak", password_hash);
    for queue in ["front", "experts", "unstaffed", "early", "late"] {
        config.queue(queue, "");
    }
    // The scripted clients keep no connection open.
    let timers = "timers = { absent_after = '10m', leave_after = '20m' }";
    for (name, queue, keys) in SERVICES {
        config.service(name, queue, &format!("{timers}\n{keys}"));
    }
    for (shift, desk) in (1..=desks).flat_map(|desk| [("early", desk), ("late", desk)]) {
        let queues = if desk % 5 == 2 { vec!["experts"] } else { vec!["front", shift] };
        config.agent(&format!("{shift}-{desk}"), "Agent", &queues, 40);
    }
    config.text()
}

fn edit(admin: &Api, edits: &[Value]) -> anyhow::Result<()> {
    let version = admin.get("/v1/admin/config")?["version"].to_string();
    let key = format!("soak-configuration-{version:0>8}");
    let headers = [("if-match", version.as_str()), ("idempotency-key", key.as_str())];
    admin.post_text("/v1/admin/config/changes", &headers, &json!({"edits": edits}).to_string()).map(drop)
}

fn wait_for_key(cluster: &Cluster, key: &str) -> anyhow::Result<()> {
    for node in &cluster.plan.nodes {
        let client = Api::new(vec![node.staff()], key);
        STEP_WAIT.retry("the new configuration", || client.get("/v1/choices"))?;
    }
    Ok(())
}

/// Rotates an API key, and changes a service that has open conversations.
pub fn change_config(soak: &Soak) -> anyhow::Result<()> {
    let (key, hash) = key::generate(&soak.cluster.0.plan.binary)?;
    let greeting = format!("Welcome on day {}.", soak.clock.day());
    let edits = [
        json!({"section": "key", "name": "rotated", "set": {"key_sha256": hash}}),
        json!({"section": "service", "name": "inbox", "set": {"greeting": greeting}}),
    ];
    edit(&soak.supervisor, &edits)?;
    wait_for_key(&soak.cluster.0, &key)?;
    let mut ledger = lock(&soak.ledger);
    let previous = ledger.rotated_key.replace(key);
    ledger.revoked_credentials.extend(previous);
    Ok(())
}
