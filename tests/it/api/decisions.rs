//! Tests that a sign-out or a configuration change takes effect for clients that are already connected.

use std::time::Duration;

use serde_json::{Value, json};

use crate::support::node::center;
use crate::support::wait::until;
use crate::support::{Agent, Customer, Node};

const PROPAGATION_TIMEOUT: Duration = Duration::from_secs(2);

async fn apply(node: &Node, change: impl FnOnce(String) -> String) {
    let version = node.ops_request("GET", "/v1/config").send().await.etag;
    let put = node.ops_request("PUT", "/v1/config").header("if-match", &version);
    assert_eq!(put.text(change(center())).send().await.status, 200);
}

#[tokio::test]
async fn the_customer_is_notified_and_requeued_when_the_agent_signs_out() {
    let node = Node::start().await;
    let ann = Agent::sign_in(&node, "ann").await;
    let ben = Agent::sign_in(&node, "ben").await;
    let customer = Customer::create(&node, "support").await;
    let mut socket = ann.go_ready().await;
    ann.accept(&mut socket, &customer.session).await;
    let mut next = ben.go_ready().await;
    assert_eq!(ann.request("POST", "/v1/sign-out").send().await.status, 204);
    assert_eq!(socket.close_code().await, 4001);
    tokio::time::timeout(PROPAGATION_TIMEOUT, ben.accept(&mut next, &customer.session))
        .await
        .expect("expected an offer to Ben");
    let events = customer.events().await;
    let queued: Vec<&Value> = events.iter().filter(|event| event["type"] == "queued").collect();
    assert_eq!(queued.len(), 2);
    assert_eq!(queued[0]["since"], queued[1]["since"], "the customer must keep the queue position");
    let is_requeue_notice =
        |event: &Value| event["text"].as_str().is_some_and(|text| text.contains("place in line"));
    assert!(events.iter().any(is_requeue_notice), "{events:?}");
}

#[tokio::test]
async fn an_applied_configuration_reaches_a_signed_in_agent() {
    let node = Node::start().await;
    let ann = Agent::sign_in(&node, "ann").await;
    let mut socket = ann.go_ready().await;
    apply(&node, |text| text.replace("capacity = ", "capacity = 1")).await;
    let is_new = |frame: &Value| frame["agent"]["capacity"].as_u64().filter(|capacity| *capacity >= 10);
    let capacity = tokio::time::timeout(PROPAGATION_TIMEOUT, socket.find(is_new))
        .await
        .expect("expected the new capacity");
    assert_eq!(ann.request("GET", "/v1/agents/me").send().await.ok_json()["capacity"], json!(capacity));
    let customer = Customer::create(&node, "support").await;
    ann.accept(&mut socket, &customer.session).await;
    apply(&node, |text| text.replace("[agent.ann]", "[agent.anna]")).await;
    assert_eq!(
        tokio::time::timeout(PROPAGATION_TIMEOUT, socket.close_code())
            .await
            .expect("the socket must close promptly"),
        4001,
        "expected the close code for a removed account"
    );
    until("the customer to be queued again", async || {
        let events = customer.events().await;
        (events.iter().filter(|event| event["type"] == "queued").count() == 2).then_some(())
    })
    .await;
}
