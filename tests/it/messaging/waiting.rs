//! A customer's wait through canceled replies, the close and the thread.

use holdfast_simulator::{Fault, Kind};
use serde_json::{Value, json};

use super::follow_ups::{listed, reply};
use super::support::Harness;
use crate::support::Agent;

async fn act(agent: &Agent, session: &str, act: &str, body: Value) -> Value {
    agent.ask("POST", &format!("/v1/sessions/{session}/{act}")).json(&body).send().await.good()
}

/// The wait in the staff view, and in the inbox.
async fn waits(harness: &Harness, session: &str) -> [Value; 2] {
    let status = harness.staff("GET", &format!("/v1/sessions/{session}")).send().await.good();
    [status["waiting_since"].clone(), status["head"]["inbox"]["waiting_since"].clone()]
}

#[tokio::test]
async fn a_canceled_reply_and_a_promise_keep_the_customers_wait_through_the_thread() {
    let harness = Harness::builder(&[Kind::WhatsApp]).service_keys("inbox = true").start().await;
    let (ann, phone) = (harness.ready_agent("ann").await, harness.phone(Kind::WhatsApp, 1));
    phone.text("Where is my parcel?").await;
    let first = harness.session(&phone).await;
    let asked = harness.event(&first, |event| event["text"] == "Where is my parcel?").await["at"].clone();
    let waiting = [asked.clone(), asked.clone()];

    harness.simulator.inject_randomly(Kind::WhatsApp, Fault::Throttle, 1.0);
    let sent = act(&ann, &first, "messages", json!({"text": "It arrives today."})).await;
    assert_eq!(waits(&harness, &first).await, [Value::Null, Value::Null]);
    phone.text("Thanks!").await;
    harness.event(&first, |event| event["text"] == "Thanks!").await;
    act(&ann, &first, &format!("messages/{}/retract", sent["seq"]), json!({})).await;
    assert_eq!(waits(&harness, &first).await, waiting);

    act(&ann, &first, "conclude", json!({})).await;
    assert_eq!(listed(&ann, &[&first]).await["entries"][0]["since"], asked);
    let replied = reply(&ann, &first, "a", json!({"text": "Let me check."})).await.good();
    let second = replied["session"].as_str().expect("the next conversation");
    listed(&ann, &[]).await;
    assert_eq!(waits(&harness, second).await, waiting);
    act(&ann, second, "conclude", json!({})).await;
    assert_eq!(listed(&ann, &[second]).await["entries"][0]["since"], asked);
}
