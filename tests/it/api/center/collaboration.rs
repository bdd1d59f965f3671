//! Consults, conferences, pulls and transfers, as agents, supervisors and customers see them.

use serde_json::{Value, json};

use crate::support::customer::texts;
use crate::support::http::{HttpResponse, http_request};
use crate::support::node::{API_KEY, NodePlan, center};
use crate::support::wait::until;
use crate::support::{Agent, Customer, Node, Shell, Socket};

const CONFIGURATION: &str = r#"
[unit.other]
title = "Other"

[queue.pool]
unit = "demo"
pull = true

[queue.foreign]
unit = "other"

[queue.experts]
unit = "demo"

[service.pool]
unit = "demo"
queue = "pool"
flow = "pool"

[flow]
pool = [
  { step = "agent", queue = "pool" },
  { step = "payment", title = "Payment", ask = "Card or invoice?", choices = ["Card", "Invoice"], next = "agent" },
]
"#;

/// Agents with their unit, role, queue and capacity.
const AGENTS: [(&str, &str, &str, &str, u32); 5] = [
    ("pia", "demo", "agent", "\"pool\"", 1),
    ("pat", "demo", "agent", "\"pool\"", 1),
    ("eli", "demo", "agent", "\"experts\"", 0),
    ("ada", "demo", "admin", "", 1),
    ("oli", "other", "supervisor", "", 1),
];

async fn start() -> Node {
    let demo = center();
    let hash = demo.lines().find(|line| line.starts_with("password_hash")).expect("a password");
    let agents = AGENTS.map(|(name, unit, role, queues, capacity)| {
        format!(
            "[agent.{name}]\nnick = \"{}\"\nunits = [\"{unit}\"]\nroles = [\"{role}\"]\nqueues = [{queues}]\n\
             capacity = {capacity}\n{hash}\n",
            name.to_uppercase()
        )
    });
    NodePlan::new().center(&format!("{demo}{CONFIGURATION}{}", agents.concat())).start().await
}

async fn post(agent: &Agent, customer: &Customer, resource: &str, body: Value) -> HttpResponse {
    agent.request("POST", &format!("/v1/sessions/{}/{resource}", customer.session)).json(&body).send().await
}

async fn status(agent: &Agent, customer: &Customer) -> Value {
    agent.request("GET", &format!("/v1/sessions/{}", customer.session)).send().await.ok_json()
}

fn error(response: &HttpResponse) -> String {
    format!("{} {}", response.status, response.error_code())
}

/// A customer whom Pia has pulled.
async fn pulled_chat(node: &Node) -> (Customer, Agent) {
    let customer = Customer::create(node, "pool").await;
    let pia = Agent::sign_in(node, "pia").await;
    post(&pia, &customer, "pull", json!({"id": "pull"})).await.ok_json();
    (customer, pia)
}

async fn offer(socket: &mut Socket) -> Value {
    socket.find(|frame| frame.get("offer").cloned()).await
}

async fn accept(agent: &Agent, offer: &Value) -> Value {
    let path = format!("/v1/offers/{}/accept", offer["reservation"].as_str().expect("a reservation"));
    agent.request("POST", &path).json(&json!({"session": offer["session"]})).send().await.ok_json()
}

/// Invites an agent, who accepts.
async fn invite(node: &Node, from: &Agent, customer: &Customer, name: &str, mode: &str) -> Agent {
    let colleague = Agent::sign_in(node, name).await;
    let mut desk = colleague.socket().await.expect("a socket");
    post(from, customer, "consults", json!({"agent": name, "mode": mode})).await.ok_json();
    accept(&colleague, &offer(&mut desk).await).await;
    colleague
}

async fn wait_for_load(agent: &Agent, load: u64) {
    let is_so = || async {
        (agent.request("GET", "/v1/agents/me").send().await.ok_json()["load"] == load).then_some(())
    };
    until("the agent's load", is_so).await;
}

#[tokio::test]
async fn the_customer_sees_nothing_of_a_consult() {
    let node = start().await;
    let (customer, pia) = pulled_chat(&node).await;
    customer.send("c1", "My order is late").await.ok_json();
    let mut widget = customer.socket(0).await.expect("a socket");
    let eli = Agent::sign_in(&node, "eli").await;
    let mut desk = eli.socket().await.expect("a socket");

    let body = json!({"id": "ask", "agent": "ELI", "note": "Card 4111 1111 1111 1111"});
    let consult = post(&pia, &customer, "consults", body.clone()).await.ok_json()["seq"].clone();
    assert_eq!(post(&pia, &customer, "consults", body).await.ok_json()["repeated"], true);
    let offer = offer(&mut desk).await;
    assert_eq!((&offer["mode"], &offer["from"]), (&json!("consult"), &json!("pia")), "{offer}");
    assert!(offer["note"].as_str().is_some_and(|note| note.starts_with("Card *")), "{offer}");
    let transcript = format!("/v1/sessions/{}/transcript", customer.session);
    assert!(eli.request("GET", &transcript).send().await.text.contains("My order is late"));
    let party = accept(&eli, &offer).await["party"].clone();
    desk.wait_message("My order is late").await;
    let expected = json!([{"consult": consult, "mode": "consult", "state": "active", "agent": "eli",
        "queue": null, "from": "pia", "party": party}]);
    assert_eq!(status(&pia, &customer).await["consults"], expected);

    post(&eli, &customer, "typing", json!({"preview": "secret"})).await;
    post(&eli, &customer, "messages", json!({"text": "secret advice"})).await.ok_json();
    post(&eli, &customer, "data", json!({"set": {"customer.note": "secret"}})).await.ok_json();
    assert_eq!(
        error(&post(&eli, &customer, "messages", json!({"text": "secret", "to": 1})).await),
        "403 not_allowed"
    );
    let mut seen = vec![customer.request("GET", "").send().await.text];
    let path = format!("/v1/sessions/{}/consults/{consult}", customer.session);
    pia.request("DELETE", &path).send().await.ok_json();
    assert_eq!(error(&pia.request("DELETE", &path).send().await), "404 no_consult");
    post(&pia, &customer, "messages", json!({"text": "It ships today"})).await.ok_json();

    let is_last = |frame: &Value| {
        seen.push(frame.to_string());
        (frame["event"]["text"] == "It ships today").then_some(())
    };
    widget.find(is_last).await;
    for resource in ["/events", "/transcript", "/transcript?format=xml"] {
        seen.push(customer.request("GET", resource).send().await.text);
    }
    for text in seen {
        assert!(
            ["consult", "secret", "ELI", "eli\"", "typing"].iter().all(|word| !text.contains(word)),
            "{text}"
        );
    }
    let metrics = http_request("GET", &format!("{}/metrics", node.ops_url())).send().await.text;
    assert!(metrics.contains("holdfast_consults_total{mode=\"consult\",result=\"accepted\"} 1"), "{metrics}");
}

#[tokio::test]
async fn a_queue_consult_goes_to_a_ready_expert_without_free_capacity() {
    let node = start().await;
    let (customer, pia) = pulled_chat(&node).await;
    let mut own = pia.socket().await.expect("a socket");
    let session = &customer.session;
    assert!(own.send(&json!({"op": "consult", "id": "ask", "session": session, "queue": "experts"})).await);
    let consult = own.wait_ack("ask").await;
    assert_eq!(status(&pia, &customer).await["consults"][0]["state"], "waiting");
    assert_eq!(customer.request("GET", "").send().await.ok_json()["queue"], json!({"state": "served"}));

    let eli = Agent::sign_in(&node, "eli").await;
    accept(&eli, &offer(&mut eli.go_ready().await).await).await;
    assert_eq!(status(&pia, &customer).await["consults"][0]["agent"], "eli");
    assert!(
        own.send(&json!({"op": "end_consult", "id": "end", "session": session, "consult": consult})).await
    );
    own.wait_ack("end").await;
    assert_eq!(status(&pia, &customer).await["consults"], json!([]));
}

#[tokio::test]
async fn a_conference_participant_inherits_the_conversation() {
    let node = start().await;
    let (customer, pia) = pulled_chat(&node).await;
    let pat = invite(&node, &pia, &customer, "pat", "conference").await;
    post(&pat, &customer, "messages", json!({"text": "Hello from Pat"})).await.ok_json();
    post(&pia, &customer, "conclude", json!({})).await.ok_json();
    let session = status(&pat, &customer).await;
    assert_eq!((&session["assigned"], &session["consults"]), (&json!("pat"), &json!([])), "{session}");
    assert_eq!(
        texts(&customer.events().await)[1..],
        ["Hello from Pat"],
        "after the notice that nobody is there"
    );
    wait_for_load(&pia, 0).await;
    wait_for_load(&pat, 1).await;
    post(&pat, &customer, "conclude", json!({})).await.ok_json();
    wait_for_load(&pat, 0).await;
}

#[tokio::test]
async fn a_transfer_to_a_queue_whose_agents_cannot_see_the_conversation_is_rejected() {
    let node = start().await;
    let (customer, pia) = pulled_chat(&node).await;
    assert_eq!(error(&post(&pia, &customer, "transfer", json!({"queue": "foreign"})).await), "422 no_target");
    wait_for_load(&pia, 1).await;
}

#[tokio::test]
async fn a_warm_transfer_needs_capacity_and_never_queues_the_customer() {
    let node = start().await;
    let (customer, pia) = pulled_chat(&node).await;
    let before = customer.events().await.len();
    invite(&node, &pia, &customer, "eli", "consult").await;
    assert_eq!(error(&post(&pia, &customer, "transfer", json!({"agent": "eli"})).await), "409 at_capacity");
    assert_eq!(status(&pia, &customer).await["consults"][0]["state"], "active");

    let pat = invite(&node, &pia, &customer, "pat", "consult").await;
    let mut desk = pia.socket().await.expect("a socket");
    assert!(
        desk.send(&json!({"op": "transfer", "id": "warm", "session": customer.session, "agent": "pat"}))
            .await
    );
    desk.wait_ack("warm").await;
    let retry = post(&pia, &customer, "transfer", json!({"id": "warm", "agent": "pat"})).await;
    assert_eq!(retry.ok_json()["repeated"], true);
    let events = customer.events().await;
    let types: Vec<&Value> = events[before..].iter().map(|event| &event["type"]).collect();
    assert_eq!(types, ["joined", "left"]);
    wait_for_load(&pia, 0).await;
    wait_for_load(&pat, 1).await;
}

#[tokio::test]
async fn agents_see_and_pull_the_waiting_list_of_their_pull_queues() {
    let node = start().await;
    let pia = Agent::sign_in(&node, "pia").await;
    let pat = Agent::sign_in(&node, "pat").await;
    let routed = Customer::create(&node, "support").await;
    let customer = Customer::create(&node, "pool").await;
    let waiting = |agent: Agent| async move {
        agent.request("GET", "/v1/board").send().await.ok_json()["waiting"].clone()
    };
    let listed = || async { Some(waiting(pia.clone()).await).filter(|rows| *rows != json!([])) };
    let rows = until("the waiting list", listed).await;
    assert_eq!((rows.as_array().map(Vec::len), &rows[0]["session"]), (Some(1), &json!(customer.session)));
    let ann = Agent::sign_in(&node, "ann").await;
    assert_eq!(waiting(ann.clone()).await, json!([]));
    assert_eq!(error(&post(&ann, &routed, "pull", json!({})).await), "403 not_allowed");

    let pull = |agent| post(agent, &customer, "pull", json!({"id": "pull"}));
    let (first, second) = tokio::join!(pull(&pia), pull(&pat));
    let (winner, lost) = if first.status == 200 { (&pia, second) } else { (&pat, first) };
    assert_eq!(error(&lost), "409 already_assigned");
    assert_eq!(pull(winner).await.ok_json()["repeated"], true);
    let next = Customer::create(&node, "pool").await;
    assert_eq!(error(&post(winner, &next, "pull", json!({})).await), "409 at_capacity");
}

#[tokio::test]
async fn a_supervisor_takes_over_and_reassigns() {
    let node = start().await;
    let (customer, pia) = pulled_chat(&node).await;
    let sue = Agent::sign_in(&node, "sue").await;
    let pat = Agent::sign_in(&node, "pat").await;
    customer.send("c1", "A manager, please").await.ok_json();
    assert_eq!(error(&post(&sue, &customer, "pull", json!({})).await), "409 already_assigned");
    let mut desk = sue.socket().await.expect("a socket");
    assert!(
        desk.send(&json!({"op": "pull", "id": "take", "session": customer.session, "from": "pia"})).await
    );
    desk.wait_message("A manager, please").await;
    assert_eq!(status(&sue, &customer).await["assigned"], "sue");
    wait_for_load(&pia, 0).await;

    let mut desk = pat.go_ready().await;
    post(&Agent::with_token(&node, API_KEY), &customer, "transfer", json!({"agent": "pat"})).await.ok_json();
    accept(&pat, &offer(&mut desk).await).await;
    assert_eq!(status(&sue, &customer).await["assigned"], "pat");
}

#[tokio::test]
async fn a_customer_returns_from_a_step_to_the_same_agent() {
    let node = start().await;
    let (customer, pia) = pulled_chat(&node).await;
    let choices = pia.request("GET", "/v1/choices").send().await.ok_json();
    let service = choices["services"].as_array().into_iter().flatten().find(|it| it["service"] == "pool");
    assert_eq!(service.expect("the service")["steps"], json!([{"step": "payment", "title": "Payment"}]));
    assert_eq!(error(&post(&pia, &customer, "transfer", json!({"step": "agent"})).await), "422 no_target");

    // Pat has been idle longer, and would get the offer without the preference.
    let _pats_desk = Agent::sign_in(&node, "pat").await.go_ready().await;
    post(&pia, &customer, "transfer", json!({"step": "payment"})).await.ok_json();
    wait_for_load(&pia, 0).await;
    let mut desk = pia.go_ready().await;
    assert!(texts(&customer.events().await).iter().any(|text| text.starts_with("Card or invoice?")));
    customer.send("answer", "Card").await.ok_json();
    assert_eq!(offer(&mut desk).await["session"], json!(customer.session));
}

#[tokio::test]
async fn each_role_and_another_unit_get_their_error() {
    let node = start().await;
    let (customer, pia) = pulled_chat(&node).await;
    let consult =
        post(&pia, &customer, "consults", json!({"queue": "experts"})).await.ok_json()["seq"].clone();
    let end = format!("/v1/sessions/{}/consults/{consult}", customer.session);
    for (name, expected, on_pull) in [
        ("pat", "409 not_assigned", "403 not_allowed"),
        ("ada", "403 not_allowed", "403 not_allowed"),
        ("oli", "404 no_session", "404 no_session"),
    ] {
        let agent = Agent::sign_in(&node, name).await;
        assert_eq!(error(&post(&agent, &customer, "consults", json!({"agent": "ann"})).await), expected);
        assert_eq!(error(&post(&agent, &customer, "transfer", json!({"step": "payment"})).await), expected);
        assert_eq!(error(&agent.request("DELETE", &end).send().await), expected);
        assert_eq!(error(&post(&agent, &customer, "pull", json!({"from": "pia"})).await), on_pull);
    }
    for resource in ["/consults", "/pull"] {
        assert_eq!(customer.request("POST", resource).json(&json!({})).send().await.status, 404);
    }
    let key = Agent::with_token(&node, API_KEY);
    assert_eq!(error(&post(&key, &customer, "pull", json!({"from": "pia"})).await), "403 not_allowed");
    key.request("DELETE", &end).send().await.ok_json();

    Agent::sign_in(&node, "eli").await;
    for (body, expected) in [
        (json!({"agent": "ann"}), "409 not_signed_in"),
        (json!({"agent": "eli", "mode": "conference"}), "409 at_capacity"),
        (json!({"agent": "pia"}), "409 already_invited"),
        (json!({"agent": "oli"}), "422 no_target"),
        (json!({"agent": "eli", "queue": "experts"}), "422 malformed_field"),
    ] {
        assert_eq!(error(&post(&pia, &customer, "consults", body).await), expected);
    }
    assert_eq!(status(&pia, &customer).await["consults"], json!([]));
}

#[tokio::test]
async fn the_examples_of_the_manual_work() {
    let manual = include_str!("../../../../docs/administration/collaboration.md");
    let example = manual.split("```toml").nth(1).and_then(|rest| rest.split("```").next());
    let demo = include_str!("../../../../config/demo.toml");
    let agents = demo[demo.find("[agent.").expect("agents")..].replace(", \"sales\"", "");
    let node =
        NodePlan::new().center(&format!("{}{agents}", example.expect("a configuration"))).start().await;
    let customer = Customer::create(&node, "support").await;
    let sue = Agent::sign_in(&node, "sue").await;
    Agent::sign_in(&node, "ben").await;
    post(&Agent::sign_in(&node, "ann").await, &customer, "pull", json!({})).await.ok_json();
    let desk = Shell::new().env("TOKEN", &sue.token).env("SESSION", &customer.session);
    if !desk.run_document(manual, &[("http://127.0.0.1:7081", &node.staff_url())]).await {
        return;
    }
    assert_eq!(status(&sue, &customer).await["assigned"], "sue");
}
