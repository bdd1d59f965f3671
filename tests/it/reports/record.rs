//! The statistics of one conversation.

use serde_json::json;

use super::support::{column, error_summary, get, post};
use crate::support::node::{API_KEY, NodePlan, center};
use crate::support::wait::until;
use crate::support::{Agent, Customer, Node};

/// The demo's staff, an admin, and a supervisor of another unit.
async fn start() -> Node {
    let demo = center();
    let hash = demo.lines().find(|line| line.starts_with("password_hash")).expect("a password");
    let staff = [("ada", "demo", "admin"), ("oli", "other", "supervisor")].map(|(name, unit, role)| {
        format!("[agent.{name}]\nnick = '{name}'\nunits = ['{unit}']\nroles = ['{role}']\n{hash}\n")
    });
    NodePlan::new().center(&format!("{demo}[unit.other]\ntitle = 'Other'\n{}", staff.concat())).start().await
}

#[tokio::test]
async fn staff_get_the_figures_of_the_parties_that_they_may_see() {
    let node = start().await;
    let ann = Agent::sign_in(&node, "ann").await;
    let sue = Agent::sign_in(&node, "sue").await;
    let customer = Customer::create_with(&node, &json!({"service": "support", "text": "Hello"})).await;
    let session = format!("/v1/sessions/{}", customer.session);
    let path = format!("/v1/records/{}/statistics", customer.session);
    let waiting = get(&sue, &path).await;
    assert_eq!(waiting["metrics"]["offered"], 1);
    assert!(waiting["outcome"].is_null() && waiting["queue_entries"][0]["wait_ms"].is_null(), "{waiting}");

    let mut desk = ann.go_ready().await;
    ann.accept(&mut desk, &customer.session).await;
    post(&sue, &format!("{session}/join"), json!({"as": "supervisor", "audience": "supervisors"})).await;
    post(&sue, &format!("{session}/messages"), json!({"text": "Unseen"})).await;
    customer.send("c1", "4111 1111 1111 1111").await.ok_json();
    ann.send_text(&mut desk, &customer.session, "m1", "Grüezi").await;
    post(&ann, &format!("{session}/conclude"), json!({})).await;
    let record = format!("/v1/records/{}", customer.session);
    until("the record", || async { (get(&sue, &record).await["state"] == "closed").then_some(()) }).await;

    let own = get(&ann, &path).await;
    let all = get(&sue, &format!("{path}?time=business")).await;
    assert_eq!(column(&own["parties"], "/role"), json!(["customer", "flow", "agent"]));
    assert_eq!(column(&own["parties"], "/messages"), json!([2, 1, 1]));
    assert_eq!(column(&own["parties"], "/masked_values"), json!([1, 0, 0]));
    assert_eq!(own["parties"][2]["characters"], 6);
    assert_eq!(column(&all["parties"], "/name"), json!([null, null, "ann", "sue"]));
    assert_eq!([&own["metrics"]["agent_messages"], &all["metrics"]["agent_messages"]], [1, 2]);
    assert_eq!(own["engagements"], all["engagements"]);
    assert_eq!(column(&own["engagements"], "/result"), json!(["done"]));
    assert_eq!(column(&own["queue_entries"], "/result"), json!(["answered"]));
    assert_eq!(own["metrics"]["asa"].as_f64(), own["queue_entries"][0]["wait_ms"].as_f64());
    assert_eq!(own["outcome"], "handled");
    assert_eq!(get(&Agent::with_token(&node, API_KEY), &path).await, all);

    for (name, expected) in
        [("ben", "403 not_in_session"), ("ada", "404 no_session"), ("oli", "404 no_session")]
    {
        assert_eq!(error_summary(&Agent::sign_in(&node, name).await, &path).await, expected, "{name}");
    }
    assert_eq!(Agent::with_token(&node, &customer.token).request("GET", &path).send().await.status, 401);
    assert_eq!(error_summary(&sue, &format!("{path}?time=lunar")).await, "400 malformed_query time");
    let unknown = "/v1/records/00000000-0000-7000-8000-000000000000/statistics";
    assert_eq!(error_summary(&sue, unknown).await, "404 no_session");
}
