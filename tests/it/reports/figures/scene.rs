//! Three conversations in the unit `claims`, and one in the unit `demo`.

use jiff::Timestamp;
use jiff::tz::TimeZone;
use serde_json::json;

use crate::reports::support::{get, post, wait_for_total};
use crate::support::node::{API_KEY, NodePlan, center};
use crate::support::wait::until;
use crate::support::{Agent, Customer, Node};

const CLAIMS: &str = r#"
[unit.claims]
title = "Claims"
[unit.elsewhere]
title = "Elsewhere"
[queue.claims]
unit = "claims"
title = "Claims desk"
service_level = "10m"
service_level_target = 90
short_abandon = "1m"
[service.claims]
unit = "claims"
queue = "claims"
dispositions = ["solved"]
[tag.damaged]
[tag.late]
"#;

const STAFF: [(&str, &str, &str); 5] = [
    ("tia", "agent", "claims"),
    ("tom", "agent", "claims"),
    ("tess", "supervisor", "claims"),
    ("tad", "admin", "claims"),
    ("otto", "supervisor", "elsewhere"),
];

pub struct Scene {
    pub node: Node,
    pub zone: String,
    pub supervisor: Agent,
    pub tia: Agent,
    pub served_by_tia: String,
    pub abandoned_session: String,
}

/// A zone in which it is about noon, so that the local day does not end during the test.
fn zone_at_noon() -> String {
    format!("Etc/GMT{:+}", Timestamp::now().to_zoned_datetime(TimeZone::UTC).hour() - 12)
}

async fn start(zone: &str) -> Node {
    let center = center().replace("units = [\"demo\"]", "units = [\"demo\", \"claims\"]");
    let password = center.lines().find(|line| line.starts_with("password")).expect("a password");
    let staff = STAFF.map(|(name, role, unit)| {
        let nick = name.to_uppercase();
        let queues = if role == "agent" { "queues = ['claims']" } else { "" };
        format!(
            "[agent.{name}]\nnick = '{nick}'\nunits = ['{unit}']\nroles = ['{role}']\n{queues}\n{password}\n"
        )
    });
    NodePlan::new()
        .center(&format!("{center}{CLAIMS}{}[reports]\nzone = '{zone}'\n", staff.concat()))
        .start()
        .await
}

async fn abandon(node: &Node, service: &str) -> String {
    let customer = Customer::create(node, service).await;
    let key = Agent::with_token(node, API_KEY);
    let events = format!("/v1/sessions/{}/events", customer.session);
    until("the queue", || async {
        get(&key, &events).await.to_string().contains("\"queued\"").then_some(())
    })
    .await;
    customer.request("POST", "/leave").json(&json!({"then": "close"})).send().await.ok_json();
    customer.session
}

async fn solve(agent: &Agent, session: &str, tags: &[&str]) {
    let path = format!("/v1/sessions/{session}");
    post(agent, &format!("{path}/messages"), json!({"text": "How can I help?"})).await;
    post(agent, &format!("{path}/tags"), json!({"add": tags})).await;
    post(agent, &format!("{path}/conclude"), json!({"disposition": "solved"})).await;
}

impl Scene {
    /// One customer of each unit abandons. Tia serves the next one and declines the last, whom Tom serves.
    pub async fn set_up() -> Self {
        let zone = zone_at_noon();
        let node = start(&zone).await;
        abandon(&node, "support").await;
        let abandoned_session = abandon(&node, "claims").await;

        let tia = Agent::sign_in(&node, "tia").await;
        let tom = Agent::sign_in(&node, "tom").await;
        let mut desk = tia.go_ready().await;
        let served_by_tia = Customer::create(&node, "claims").await.session;
        tia.accept(&mut desk, &served_by_tia).await;
        solve(&tia, &served_by_tia, &["damaged", "late"]).await;

        let last = Customer::create(&node, "claims").await.session;
        let offer =
            desk.find(|frame| frame.get("offer").filter(|offer| offer["session"] == last).cloned()).await;
        let reservation = offer["reservation"].as_str().expect("a reservation");
        post(&tia, &format!("/v1/offers/{reservation}/decline"), json!({"session": last})).await;
        assert!(desk.send(&json!({"op": "state", "state": "not_ready"})).await);
        desk.find(|frame| (frame["agent"]["state"] == "not_ready").then_some(())).await;
        let mut desk = tom.go_ready().await;
        tom.accept(&mut desk, &last).await;
        solve(&tom, &last, &["damaged"]).await;

        // Each dimension has its own rows, so one report cannot show that a pass has written them all.
        let key = Agent::with_token(&node, API_KEY);
        wait_for_total(&key, "", "closed", 4).await;
        wait_for_total(&key, "", "handled", 2).await;
        let written = Timestamp::now();
        until("a later pass", || async {
            let as_of = get(&key, "/v1/statistics?from=2026-01-01&to=2026-01-01").await["as_of"].take();
            as_of.as_str()?.parse::<Timestamp>().ok().filter(|as_of| *as_of >= written)
        })
        .await;
        let supervisor = Agent::sign_in(&node, "tess").await;
        Self { node, zone, supervisor, tia, served_by_tia, abandoned_session }
    }
}
