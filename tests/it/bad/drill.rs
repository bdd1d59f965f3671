//! Tests the faults that a node injects into itself for a drill. Each fault has a real effect, and ends even
//! if the drill never clears the fault.

use std::future::ready;

use serde_json::{Value, json};

use crate::support::customer::texts;
use crate::support::http::{HttpResponse, http_request};
use crate::support::node::NodePlan;
use crate::support::wait::until;
use crate::support::{Customer, Node};

async fn inject_fault(node: &Node, drill: &str, fault: Value, for_ms: u64) -> HttpResponse {
    let body = json!({ "drill": drill, "harm": fault, "for_ms": for_ms });
    node.ops_request("POST", "/v1/drill").json(&body).send().await
}

async fn last_text(customer: &Customer) -> String {
    texts(&customer.events().await).pop().unwrap_or_default()
}

/// Whether the kernel reports every thread of the node as stopped by a tracer.
fn is_frozen(node: &Node) -> bool {
    let tasks =
        std::fs::read_dir(format!("/proc/{}/task", node.addresses().pid)).expect("the node must be running");
    tasks.flatten().all(|task| {
        let stat = std::fs::read_to_string(task.path().join("stat")).unwrap_or_default();
        stat.rsplit(") ").next().is_some_and(|rest| rest.starts_with('t'))
    })
}

#[tokio::test]
async fn a_frozen_node_resumes_by_itself() {
    let node = Node::start().await;
    let customer = Customer::create(&node, "support").await;
    inject_fault(&node, "a", json!("freeze"), 1_500).await.ok_json();
    until("the node to freeze", || ready(is_frozen(&node).then_some(()))).await;
    customer.send("m1", "are you there?").await.ok_json();
    assert!(!is_frozen(&node));
    assert_eq!(last_text(&customer).await, "are you there?");
}

#[tokio::test]
async fn a_node_that_kills_itself_loses_nothing() {
    let mut node = Node::start().await;
    let customer = Customer::create(&node, "support").await;
    customer.send("m1", "before").await.ok_json();
    inject_fault(&node, "a", json!("kill"), 0).await.ok_json();
    assert!(!node.wait_for_exit().await.success());
    node.start_and_wait().await;
    assert_eq!(last_text(&customer).await, "before");
    inject_fault(&node, "a", json!("stop"), 0).await.ok_json();
    assert!(node.wait_for_exit().await.success());
}

#[tokio::test]
async fn a_full_store_fault_rejects_sends_until_the_drill_ends() {
    let node = Node::start().await;
    let customer = Customer::create(&node, "support").await;
    inject_fault(&node, "a", json!("full_store"), 60_000).await.ok_json();
    let refused = customer.send("m1", "hello").await;
    assert_eq!((refused.status, refused.error_code().as_str()), (503, "store_full"));
    node.ops_request("DELETE", "/v1/drill").send().await.ok_json();
    customer.send("m1", "hello").await.ok_json();
    assert_eq!(last_text(&customer).await, "hello");
}

#[tokio::test]
async fn a_node_accepts_one_drill_at_a_time_and_enforces_its_limits() {
    let node = Node::start().await;
    let anybody = http_request("POST", &format!("{}/v1/drill", node.ops_url()));
    assert_eq!(anybody.json(&json!({})).send().await.status, 401);
    let outcome = async |fault: HttpResponse| (fault.status, fault.error_code());
    let hour = json!({ "clock": { "ahead_ms": 3_600_000 } });
    assert_eq!(outcome(inject_fault(&node, "a", hour, 1_000).await).await, (422, "out_of_range".into()));
    assert_eq!(
        outcome(inject_fault(&node, "a", json!("hold"), 3_600_000).await).await,
        (422, "out_of_range".into())
    );
    assert_eq!(outcome(inject_fault(&node, "a", json!("drown"), 1).await).await, (400, "bad_request".into()));
    assert_eq!(
        outcome(inject_fault(&node, "a", json!("cut_peers"), 1).await).await,
        (409, "no_cluster".into())
    );
    inject_fault(&node, "a", json!("hold"), 60_000).await.ok_json();
    assert_eq!(outcome(inject_fault(&node, "b", json!("kill"), 0).await).await, (409, "drilled".into()));
    let status = node.ops_request("GET", "/v1/drill").send().await.ok_json();
    assert_eq!((&status["allowed"], &status["drill"]), (&json!(true), &json!("a")));
}

#[tokio::test]
async fn a_node_rejects_faults_if_drills_are_disabled() {
    let node = NodePlan::new().env("HOLDFAST_NODE__DRILLS", "false").start().await;
    let refused = inject_fault(&node, "a", json!("kill"), 0).await;
    assert_eq!((refused.status, refused.error_code().as_str()), (403, "no_drills"));
}
