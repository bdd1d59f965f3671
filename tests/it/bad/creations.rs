//! Session creation: an idempotency key is bound to one request body, and anonymous clients are rate limited.

use serde_json::{Value, json};

use super::input::expect_problem;
use crate::support::http::http_request;
use crate::support::node::{API_KEY, NodePlan};
use crate::support::{Agent, Node};

const FULL_BODY: &str = "{\"service\":\"support\",\"nick\":\"Zoë\",\"text\":\"hi\",\"contact\":{\"phone\":\"1\"},\"data\":{\"customer.a\":\"1\"}}";

fn full_except(field: &str, value: Value) -> Value {
    let mut body: Value = serde_json::from_str(FULL_BODY).expect("JSON");
    let fields = body.as_object_mut().expect("an object");
    fields.remove(field);
    if !value.is_null() {
        fields.insert(field.to_owned(), value);
    }
    body
}

#[tokio::test]
async fn a_creation_key_is_bound_to_every_field() {
    let node = Node::start().await;
    let url = format!("{}/v1/sessions", node.public_url());
    let with = |body: &Value| {
        http_request("POST", &url).header("idempotency-key", "0123456789abcdefghijkl").json(body).send()
    };
    let full: Value = serde_json::from_str(FULL_BODY).expect("JSON");
    let first = with(&full).await.ok_json();
    let others = [
        full_except("nick", json!("Zoe")),
        full_except("nick", Value::Null),
        full_except("text", json!("ho")),
        full_except("text", Value::Null),
        full_except("contact", json!({"phone": "2"})),
        full_except("contact", Value::Null),
        full_except("data", json!({"customer.a": "2"})),
        full_except("data", json!({"customer.b": "1"})),
    ];
    for other in &others {
        expect_problem(&with(other).await, 409, "creation_key_reused");
    }
    let again = with(&full).await.ok_json();
    assert_eq!((&again["session"], &again["repeated"]), (&first["session"], &json!(true)));

    let session = first["session"].as_str().expect("a session");
    let events = http_request("GET", &format!("{}/v1/sessions/{session}/events", node.staff_url()));
    let created = events.bearer(API_KEY).send().await.ok_json()["events"][0].take();
    assert!(created["data"]["system.reference"].is_string(), "the retry must ignore what the owner adds");
    let token = first["token"].as_str().expect("a token");
    http_request("POST", &format!("{url}/{session}/close"))
        .bearer(token)
        .json(&json!({"id": "c"}))
        .send()
        .await
        .ok_json();
    expect_problem(&with(&others[2]).await, 409, "creation_key_reused");
    assert_eq!(with(&full).await.ok_json()["repeated"], true, "a retry must succeed for a closed session");
}

/// A retry must have the same body as the original request. This rule applies when staff create a session,
/// and when a customer joins with an invitation.
#[tokio::test]
async fn retries_by_staff_and_invited_customers_must_be_identical() {
    let node = Node::start().await;
    let url = format!("{}/v1/sessions", node.staff_url());
    let with = |body: &Value| {
        http_request("POST", &url).bearer(API_KEY).header("idempotency-key", "case-7").json(body).send()
    };
    let created = with(&json!({"service": "support", "nick": "Zoë"})).await.ok_json();
    assert_eq!(
        with(&json!({"service": "support", "nick": "Zoë"})).await.ok_json()["session"],
        created["session"]
    );
    expect_problem(&with(&json!({"service": "support", "nick": "Zoe"})).await, 409, "creation_key_reused");
    expect_problem(
        &with(&json!({"service": "support", "data": {"system.x": "1"}})).await,
        409,
        "creation_key_reused",
    );

    let join =
        format!("{}/v1/sessions/{}/join", node.public_url(), created["session"].as_str().expect("a session"));
    let enter = |nick: &str| {
        http_request("POST", &join).json(&json!({"invitation": created["invitation"], "nick": nick})).send()
    };
    let first = enter("Zed").await.ok_json();
    assert_eq!(enter("Zed").await.ok_json()["party"], first["party"]);
    expect_problem(&enter("Zack").await, 410, "invitation_used");
}

#[tokio::test]
async fn anonymous_creations_are_rate_limited() {
    let plan = NodePlan::new().env("HOLDFAST_CREATE__PER_NODE", "5");
    let node = plan.start().await;
    let url = format!("{}/v1/sessions", node.public_url());
    let body = json!({"service": "support"});
    for _ in 0..5 {
        http_request("POST", &url).json(&body).send().await.ok_json();
    }
    let response = http_request("POST", &url).json(&body).send().await;
    let problem = expect_problem(&response, 429, "too_many_sessions");
    assert!(response.retry_after_secs.is_some_and(|wait| (1..=12).contains(&wait)), "{response:?}");
    assert!(problem["retry_ms"].as_u64().is_some_and(|wait| wait > 0));
    // The limit does not apply to authenticated clients.
    http_request("POST", &format!("{}/v1/sessions", node.staff_url()))
        .bearer(API_KEY)
        .json(&body)
        .send()
        .await
        .ok_json();
    let ann = Agent::sign_in(&node, "ann").await;
    ann.request("GET", "/v1/agents/me").send().await.ok_json();
    let metrics = http_request("GET", &format!("{}/metrics", node.ops_url())).send().await.text;
    assert!(metrics.contains("holdfast_shed_total{reason=\"creations\"} 1"), "{metrics}");
}
