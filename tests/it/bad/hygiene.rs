//! Tests that user content and credentials never appear in the metrics or the log, even at the most verbose
//! log level.

use serde_json::{Value, json};

use crate::support::agent::PASSWORD;
use crate::support::http::http_request;
use crate::support::node::{API_KEY, NodePlan};
use crate::support::wait::until;
use crate::support::{Agent, Customer, Node};

const SECRET_MARKER: &str = "Xyzzyq7";

fn mark(of: &str) -> String {
    format!("{SECRET_MARKER}-{of}")
}

async fn create_marked_customer(node: &Node) -> Customer {
    let body = json!({
        "service": "support", "nick": mark("nick"), "text": mark("first"),
        "contact": {mark("contactkey"): mark("contact")},
        "data": {format!("customer.{}", mark("key")): mark("value")},
    });
    Customer::create_with(node, &body).await
}

/// Makes every kind of customer request, both valid and invalid.
async fn send_customer_requests(customer: &Customer) {
    customer.send(&mark("id"), &mark("text")).await.ok_json();
    let post = |subpath: &str, body: Value| customer.request("POST", subpath).json(&body).send();
    for notice in [
        json!({"kind": "url", "url": format!("https://x/{}", mark("url"))}),
        json!({"kind": "custom", "name": mark("custom"), "data": mark("customdata")}),
        json!({"kind": "file", "file": mark("file"), "name": mark("filename.pdf"), "bytes": 3, "mime": "text/plain"}),
        json!({"kind": "nick", "nick": mark("newnick")}),
    ] {
        post("/notices", notice).await.ok_json();
    }
    post("/data", json!({"set": {"customer.x": mark("set")}})).await.ok_json();
    post("/typing", json!({"on": true, "preview": mark("preview")})).await;
    // Rejected input must not be logged either.
    customer.send(&mark("id"), &mark("othertext")).await;
    customer.send("ctl", &format!("{}\u{0}", mark("control"))).await;
    post("/data", json!({"set": {format!("staff.{}", mark("wrongkey")): mark("wrongvalue")}})).await;
    post("/messages", json!({"id": "u", "text": "x", mark("unknownfield"): 1})).await;
    customer.request("POST", "/messages").text(format!("{{\"text\":\"{}", mark("malformed"))).send().await;
    customer.request("GET", &format!("/events?from={}", mark("query"))).send().await;
    customer.request("GET", &format!("/{}", mark("path"))).send().await;
}

async fn send_staff_requests(ann: &Agent, session: &str) {
    let post = |subpath: &str, body: Value| {
        ann.request("POST", &format!("/v1/sessions/{session}/{subpath}")).json(&body).send()
    };
    post("messages", json!({"id": "a1", "text": mark("agenttext")})).await.ok_json();
    post("messages", json!({"id": "a2", "text": mark("coaching"), "audience": "staff"})).await.ok_json();
    post("notes", json!({"id": "a3", "text": mark("note")})).await.ok_json();
    post("data", json!({"set": {"staff.x": mark("staffdata")}})).await.ok_json();
    let state = json!({"state": "not_ready", "reason": mark("reason")});
    ann.request("POST", "/v1/agents/me/state").json(&state).send().await.ok_json();
    post("conclude", json!({"id": "a4", "disposition": mark("disposition"), "note": mark("closingnote")}))
        .await
        .ok_json();
    for form in ["json", "xml"] {
        ann.request("GET", &format!("/v1/records/{session}/transcript?format={form}")).send().await.ok_json();
    }
    ann.request("GET", &format!("/v1/records?contact.{}={}", mark("contactkey"), mark("contact")))
        .send()
        .await
        .ok_json();
}

fn find_leak<'a>(log: &'a str, secret: &str) -> Option<&'a str> {
    log.lines().find(|line| line.contains(secret))
}

#[tokio::test]
async fn content_and_credentials_are_in_no_log_line_or_metric() {
    let mut node = NodePlan::new().env("HOLDFAST_LOG__LEVEL", "trace").start().await;
    let ann = Agent::sign_in(&node, "ann").await;
    let wrong = json!({"agent": "ben", "password": mark("password")});
    http_request("POST", &format!("{}/v1/sign-in", node.staff_url())).json(&wrong).send().await;
    let mut desk = ann.go_ready().await;
    let customer = create_marked_customer(&node).await;
    ann.accept(&mut desk, &customer.session).await;
    let mut page = customer.socket(0).await.expect("a socket");
    assert!(page.send(&json!({"op": "send", "id": "w1", "text": mark("sockettext")})).await);
    page.wait_ack("w1").await;
    assert!(page.send(&json!({"op": "typing", "on": true, "preview": mark("socketpreview")})).await);
    assert!(page.send(&json!({"op": mark("op"), "text": mark("malformedframe")})).await);
    send_customer_requests(&customer).await;
    send_staff_requests(&ann, &customer.session).await;
    let made =
        json!({"service": "support", "nick": mark("invited"), "contact": {"x": mark("invitedcontact")}});
    let made = http_request("POST", &format!("{}/v1/sessions", node.staff_url()))
        .bearer(API_KEY)
        .json(&made)
        .send()
        .await
        .ok_json();
    let invitation = made["invitation"].as_str().expect("an invitation").to_owned();
    let metrics = http_request("GET", &format!("{}/metrics", node.ops_url())).send().await.text;
    customer.request("POST", "/close").json(&json!({"id": "bye"})).send().await;
    until("the record", || async {
        let head = ann.request("GET", &format!("/v1/records/{}", customer.session)).send().await;
        (head.status == 200).then_some(())
    })
    .await;
    node.kill();
    node.start_and_wait().await;
    customer.events().await;
    assert!(node.stop().await.success());

    let log = node.log();
    assert!(
        log.lines().filter(|line| line.contains("\"level\":\"DEBUG\"")).count() > 20,
        "the log must be verbose"
    );
    let secrets = [SECRET_MARKER, &customer.token, &ann.token, &invitation, API_KEY, PASSWORD];
    for secret in secrets {
        assert_eq!(find_leak(&log, secret), None, "the log contains a secret");
        assert_eq!(find_leak(&metrics, secret), None, "the metrics contain a secret");
    }
    assert!(!metrics.contains(&customer.session));
    println!("no secret in {} log lines and {} metrics lines", log.lines().count(), metrics.lines().count());
}
