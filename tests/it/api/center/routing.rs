//! Routing by skill, its explanations and its estimates, through the API.

use serde_json::{Value, json};

use crate::support::customer::texts;
use crate::support::http::HttpResponse;
use crate::support::node::{API_KEY, NodePlan, center};
use crate::support::wait::until;
use crate::support::{Agent, Customer, Node, Shell, Socket};

const CONFIGURATION: &str = r#"
[unit.other]
title = "Other"

[skill.law]

[queue.legal]
unit = "demo"
skills = { law = 3 }
overflow = [{ queue = "backup", after = "1h" }]
prefer_for = "1h"

[queue.backup]
unit = "demo"

[service.legal]
unit = "demo"
queue = "legal"
weight = 2

[service.urgent]
unit = "demo"
queue = "legal"
flow = "urgent"

[service.backup]
unit = "demo"
queue = "backup"
flow = "backup"

[flow]
urgent = [{ step = "agent", queue = "legal", overflow = [{ queue = "backup", after = "1s", skills = {} }] }]
backup = [{ step = "agent", queue = "backup", announce = "Number {{ position }}, {{ wait_minutes }} min" }]
"#;

/// Each with unit, role, queues and skills. All have a capacity of 3.
const STAFF: [(&str, &str, &str, &str, &str); 7] = [
    ("nova", "demo", "agent", "'legal'", "law = 1"),
    ("lea", "demo", "agent", "'legal'", "law = 4"),
    ("lou", "demo", "agent", "'legal'", "law = 3"),
    ("bo", "demo", "agent", "'backup'", ""),
    ("sid", "demo", "supervisor", "", ""),
    ("ada", "demo", "admin", "", ""),
    ("oli", "other", "supervisor", "", ""),
];

fn configuration() -> String {
    let demo = center();
    let hash = demo.lines().find(|line| line.starts_with("password_hash")).expect("a password");
    let staff = STAFF.map(|(name, unit, role, queues, skills)| {
        format!(
            "[agent.{name}]\nnick = '{name}'\nunits = ['{unit}']\nroles = ['{role}']\nqueues = [{queues}]\n\
             capacity = 3\nskills = {{ {skills} }}\n{hash}\n"
        )
    });
    format!("{demo}{CONFIGURATION}{}", staff.concat())
}

async fn start() -> Node {
    NodePlan::new().center(&configuration()).start().await
}

async fn ready_agent(node: &Node, name: &str) -> (Agent, Socket) {
    let agent = Agent::sign_in(node, name).await;
    let socket = agent.go_ready().await;
    (agent, socket)
}

async fn offer(socket: &mut Socket) -> Value {
    socket.find(|frame| frame.get("offer").cloned()).await
}

async fn routing(agent: &Agent, customer: &Customer) -> HttpResponse {
    agent.request("GET", &format!("/v1/sessions/{}/routing", customer.session)).send().await
}

/// The report on a waiting conversation, once it has these exclusions.
async fn wait_for_exclusions(node: &Node, customer: &Customer, excluded: Value) -> Value {
    let key = Agent::with_token(node, API_KEY);
    let report = || async {
        let report = routing(&key, customer).await.ok_json()["waiting"].take();
        (report["excluded"] == excluded).then_some(report)
    };
    until("the expected exclusions", report).await
}

#[tokio::test]
async fn a_skilled_agent_is_chosen_and_only_supervisors_see_the_others() {
    let node = start().await;
    let (nova, _nova) = ready_agent(&node, "nova").await;
    let customer = Customer::create(&node, "legal").await;
    let report = wait_for_exclusions(&node, &customer, json!([{"cause": "skills", "agents": 1}])).await;
    assert_eq!(report["tiers"], json!([{"after_s": 0, "queue": "legal", "skills": {"law": 3}}]));
    assert_eq!(report["next_tier"]["tier"]["queue"], "backup");
    assert_eq!((&report["position"], &report["weight"]), (&json!(1), &json!(2)));

    let (lea, mut desk) = ready_agent(&node, "lea").await;
    let reasons = offer(&mut desk).await["reasons"].take();
    assert_eq!((&reasons["tier"], &reasons["levels"]), (&json!(1), &json!({"law": 4})));
    let own = routing(&lea, &customer).await;
    let decision = own.ok_json()["decisions"][0].take();
    assert_eq!((&decision["agent"], &decision["outcome"]), (&json!("lea"), &json!("open")));
    assert_eq!(decision["skipped"], json!([{"agent": null, "cause": "skills"}]));
    let events = lea.request("GET", &format!("/v1/sessions/{}/events", customer.session)).send().await;
    assert!(events.text.contains("\"reasons\""), "{}", events.text);
    assert!(!events.text.contains("nova") && !own.text.contains("nova"));
    let supervised = routing(&Agent::sign_in(&node, "sid").await, &customer).await.ok_json();
    assert_eq!(supervised["decisions"][0]["skipped"], json!([{"agent": "nova", "cause": "skills"}]));

    assert_eq!(routing(&nova, &customer).await.status, 403);
    assert_eq!(routing(&Agent::sign_in(&node, "ada").await, &customer).await.status, 404);
    assert_eq!(routing(&Agent::sign_in(&node, "oli").await, &customer).await.status, 404);
    assert_eq!(routing(&Agent::with_token(&node, &customer.token), &customer).await.status, 401);
    assert_eq!(customer.request("GET", "/routing").send().await.status, 404);
    assert!(!customer.request("GET", "/transcript").send().await.text.contains("law"));

    // One point of Lea's capacity is left, which is less than the weight.
    let second = Customer::create(&node, "legal").await;
    let excluded = json!([{"cause": "skills", "agents": 1}, {"cause": "at_capacity", "agents": 1}]);
    wait_for_exclusions(&node, &second, excluded).await;
}

#[tokio::test]
async fn an_overflow_tier_opens_and_its_agent_can_accept() {
    let node = start().await;
    let (bo, mut desk) = ready_agent(&node, "bo").await;
    let customer = Customer::create(&node, "urgent").await;
    bo.accept(&mut desk, &customer.session).await;
    let decision = routing(&bo, &customer).await.ok_json()["decisions"][0].take();
    assert_eq!((&decision["queue"], &decision["reasons"]["tier"]), (&json!("backup"), &json!(2)));
    assert_eq!(decision["outcome"], "accepted");
    let status = bo.request("GET", &format!("/v1/sessions/{}", customer.session)).send().await.ok_json();
    assert_eq!(status["head"]["queue"], "legal");
}

#[tokio::test]
async fn a_returning_customer_waits_for_the_last_agent_until_that_agent_signs_out() {
    let node = start().await;
    let body = json!({"service": "legal", "nick": "Cleo", "contact": {"email": "cleo@example.com"}});
    let (lou, mut desk) = ready_agent(&node, "lou").await;
    lou.accept(&mut desk, &Customer::create_with(&node, &body).await.session).await;
    let (_lea, mut colleague) = ready_agent(&node, "lea").await;

    let returning = Customer::create_with(&node, &body).await;
    let excluded = json!([{"cause": "at_capacity", "agents": 1}, {"cause": "not_preferred", "agents": 1}]);
    assert_eq!(wait_for_exclusions(&node, &returning, excluded).await["prefer"]["agent"], "lou");
    assert_eq!(lou.request("POST", "/v1/sign-out").send().await.status, 204);
    let offered = offer(&mut colleague).await;
    assert_eq!(offered["reasons"]["tier"], 1, "{offered}");
}

#[tokio::test]
async fn a_changed_configuration_applies_to_a_waiting_conversation() {
    let node = start().await;
    let (_nova, mut desk) = ready_agent(&node, "nova").await;
    let customer = Customer::create(&node, "legal").await;
    wait_for_exclusions(&node, &customer, json!([{"cause": "skills", "agents": 1}])).await;
    let file = node.scratch_dir().join("relaxed.toml");
    let relaxed = configuration().replacen("skills = { law = 3 }", "skills = { law = 1 }", 1);
    std::fs::write(&file, relaxed).expect("the file is written");
    let applied = node.run_cli(&["apply", file.to_str().expect("a path")]).await;
    assert!(applied.status.success(), "{applied:?}");
    assert_eq!(offer(&mut desk).await["reasons"]["levels"], json!({"law": 1}));
}

#[tokio::test]
async fn two_answers_give_customers_flows_and_the_board_an_estimate() {
    let node = start().await;
    let (bo, mut desk) = ready_agent(&node, "bo").await;
    for _ in 0..3 {
        bo.accept(&mut desk, &Customer::create(&node, "backup").await.session).await;
    }
    let first = Customer::create(&node, "backup").await;
    let queue = || async {
        let queue = first.request("GET", "").send().await.ok_json()["queue"].take();
        queue["wait_s"].is_u64().then_some(queue)
    };
    assert_eq!(until("the estimate", queue).await["position"], 1);
    let board = bo.request("GET", "/v1/board").send().await.ok_json();
    assert!(board["queues"][0]["wait_s"].is_u64(), "{board}");
    let second = Customer::create(&node, "backup").await;
    assert_eq!(texts(&second.events().await), ["Number 2, 1 min"]);
}

#[tokio::test]
async fn the_examples_of_the_manual_work() {
    let manual = include_str!("../../../../docs/administration/routing.md");
    let examples = manual.split("\n```toml\n").skip(1).filter_map(|block| block.split("```").next());
    let demo = center();
    let hash = demo.lines().find(|line| line.starts_with("password_hash")).expect("a password");
    let examples = examples.collect::<String>().replace("password_hash = \"…\"", hash);
    let node = NodePlan::new().center(&format!("{demo}{examples}")).start().await;
    let session = Customer::create(&node, "pricing").await.session;
    let shell = Shell::new().env("STAFF", &node.staff_url()).env("TOKEN", API_KEY).env("SESSION", &session);
    shell.run_document(manual, &[]).await;
}
