//! A customer's wait through canceled replies, the close and the thread, and when the assignee is gone.

use holdfast_simulator::{Fault, Kind};
use serde_json::{Value, json};

use super::follow_ups::{listed, reply};
use super::support::Harness;
use crate::support::Agent;
use crate::support::node::center;
use crate::support::wait::until;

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

#[tokio::test]
async fn a_message_for_a_removed_assignee_goes_to_the_team_at_once() {
    let demo = center();
    let hash = demo.lines().find(|line| line.starts_with("password_hash")).expect("a password");
    let account = format!("[agent.cy]\nnick = 'Cy'\nunits = ['demo']\nroles = ['agent']\n{hash}\n");
    let builder = Harness::builder(&[Kind::WhatsApp]).service_keys("inbox = true");
    let harness = builder.tables(&account).start().await;
    let (ann, phone) = (harness.ready_agent("ann").await, harness.phone(Kind::WhatsApp, 1));
    phone.text("Where is my parcel?").await;
    let session = harness.session(&phone).await;
    act(&ann, &session, "messages", json!({"text": "What is your order number?"})).await;
    act(&ann, &session, "transfer", json!({"agent": "cy"})).await;
    let active = harness.node.admin("GET", "/v1/config").send().await;
    let request = harness.node.admin("PUT", "/v1/config").header("if-match", &active.tag);
    request.text(active.text.replace(&account, "")).send().await.good();
    phone.text("It is 4711.").await;
    let is_for_team = |event: &Value| event["unattended"] == true && event["assignee"] == "cy";
    harness.event(&session, is_for_team).await;
    until("the conversation in the team's list", || async {
        let list = ann.ask("GET", "/v1/inbox?view=unattended").send().await;
        list.text.contains(&session).then_some(())
    })
    .await;
}
