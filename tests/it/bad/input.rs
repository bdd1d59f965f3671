//! Bad input is rejected with a specific error code, and nothing is stored.

use serde_json::{Value, json};

use crate::support::http::{HttpResponse, http_request};
use crate::support::node::API_KEY;
use crate::support::{Agent, Customer, Node};

/// Asserts that the response is an error (`application/problem+json`) with this status and code, and returns
/// the response's body.
#[track_caller]
pub fn expect_problem(response: &HttpResponse, status: u16, code: &str) -> Value {
    assert_eq!((response.status, response.error_code().as_str()), (status, code), "{}", response.text);
    assert_eq!(response.content_type, "application/problem+json");
    let problem = response.json();
    assert_eq!(problem["type"], format!("/problems/{code}"));
    assert!(problem["title"].is_string() && problem["detail"].is_string());
    problem
}

async fn post_raw(customer: &Customer, kind: &str, body: impl Into<reqwest::Body>) -> HttpResponse {
    customer.request("POST", "/messages").header("content-type", kind).body(body).send().await
}

#[tokio::test]
async fn invalid_bodies_are_rejected() {
    let node = Node::start().await;
    let customer = Customer::create(&node, "support").await;
    let before = customer.events().await;

    expect_problem(&post_raw(&customer, "application/json", "{\"text\":").await, 400, "malformed_json");
    expect_problem(
        &post_raw(&customer, "application/json", b"{\"text\":\"\xff\"}".to_vec()).await,
        400,
        "malformed_utf8",
    );
    expect_problem(&post_raw(&customer, "text/plain", "{\"text\":\"a\"}").await, 415, "media_type");
    let missing = expect_problem(
        &post_raw(&customer, "application/json", "{\"id\":\"m\"}").await,
        400,
        "malformed_json",
    );
    assert_eq!(missing["field"], "text");
    let large = format!("{{\"text\":\"{}\"}}", "x".repeat(300 * 1024));
    expect_problem(&post_raw(&customer, "application/json", large).await, 413, "too_large");

    let over = expect_problem(&customer.send("m1", &"x".repeat(32 * 1024 + 1)).await, 413, "too_large");
    assert_eq!((&over["field"], &over["limit"]), (&json!("text"), &json!(32 * 1024)));
    for text in ["", "\0", "\u{7}\u{1b}"] {
        assert_eq!(expect_problem(&customer.send("m2", text).await, 422, "malformed_field")["field"], "text");
    }
    for id in ["", "with space", "ü", &"x".repeat(65)] {
        assert_eq!(expect_problem(&customer.send(id, "text").await, 422, "malformed_field")["field"], "id");
    }
    let data = json!({"set": {"staff.vip": "1"}});
    expect_problem(&customer.request("POST", "/data").json(&data).send().await, 403, "wrong_namespace");
    let data = json!({"set": {"customer.big": "x".repeat(70 * 1024)}});
    expect_problem(&customer.request("POST", "/data").json(&data).send().await, 413, "too_large");
    assert_eq!(customer.events().await, before);
}

#[tokio::test]
async fn reused_ids_wrong_tokens_and_messages_to_closed_sessions_are_rejected() {
    let node = Node::start().await;
    let one = Customer::create(&node, "support").await;
    let two = Customer::create(&node, "support").await;
    assert_eq!(one.send("m1", "hello").await.ok_json()["repeated"], false);
    assert_eq!(one.send("m1", "hello").await.ok_json()["repeated"], true);
    expect_problem(&one.send("m1", "other").await, 409, "message_id_reused");

    let url = format!("{}/v1/sessions/{}/messages", node.public_url(), one.session);
    let body = json!({"id": "x", "text": "x"});
    expect_problem(
        &http_request("POST", &url).bearer(&two.token).json(&body).send().await,
        403,
        "wrong_session",
    );
    expect_problem(&http_request("POST", &url).json(&body).send().await, 401, "token_missing");
    expect_problem(&http_request("POST", &url).bearer("nonsense").json(&body).send().await, 401, "token_bad");
    let ann = Agent::sign_in(&node, "ann").await;
    expect_problem(&http_request("POST", &url).bearer(&ann.token).json(&body).send().await, 401, "token_bad");
    let unknown = format!("{}/v1/sessions/00000000-0000-7000-8000-000000000000", node.staff_url());
    expect_problem(&http_request("GET", &unknown).bearer(API_KEY).send().await, 404, "no_session");
    expect_problem(
        &http_request("GET", &format!("{}/v1/sessions/xyz", node.staff_url())).bearer(API_KEY).send().await,
        404,
        "no_session",
    );

    one.request("POST", "/close").json(&json!({"id": "bye"})).send().await.ok_json();
    // No agent served this session, so there is no wrap-up. The session may therefore stop as soon as it is
    // closed.
    let late = one.send("m2", "late").await;
    assert!(
        late.status == 410 && ["session_closed", "session_stopped"].contains(&late.error_code().as_str())
    );
    assert_eq!(one.send("m1", "hello").await.ok_json()["repeated"], true, "a retry must still succeed");
}

/// A retry with the same idempotency key returns the session that the first request created.
#[tokio::test]
async fn creation_keys_find_the_first_session() {
    let node = Node::start().await;
    let url = format!("{}/v1/sessions", node.public_url());
    let body = json!({"service": "support", "nick": "Zoë", "text": "hi"});
    let with = |key: &str| http_request("POST", &url).header("idempotency-key", key);
    expect_problem(&with("short").json(&body).send().await, 400, "creation_key_short");
    let key = "0123456789abcdefghijkl";
    let first = with(key).json(&body).send().await.ok_json();
    let again = with(key).json(&body).send().await.ok_json();
    assert_eq!((&first["session"], &first["party"]), (&again["session"], &again["party"]));
    assert_eq!(again["repeated"], true);
    let other = json!({"service": "support", "nick": "Zoë", "contact": {"phone": "1"}});
    expect_problem(&with(key).json(&other).send().await, 409, "creation_key_reused");
    let unknown = json!({"service": "nowhere"});
    assert_eq!(
        expect_problem(&http_request("POST", &url).json(&unknown).send().await, 404, "no_service")["field"],
        "service"
    );
}

#[tokio::test]
async fn failed_sign_ins_do_not_reveal_which_accounts_exist() {
    let node = Node::start().await;
    let url = format!("{}/v1/sign-in", node.staff_url());
    let try_as = |agent: &str| http_request("POST", &url).json(&json!({"agent": agent, "password": "wrong"}));
    let known = try_as("ben").send().await;
    let unknown = try_as("nobody").send().await;
    assert_eq!((known.status, &known.text), (401, &unknown.text));
    for _ in 0..9 {
        expect_problem(&try_as("ben").send().await, 401, "sign_in_failed");
    }
}

#[tokio::test]
async fn a_signed_out_token_is_rejected() {
    let node = Node::start().await;
    let ann = Agent::sign_in(&node, "ann").await;
    ann.request("GET", "/v1/agents/me").send().await.ok_json();
    assert_eq!(ann.request("POST", "/v1/sign-out").send().await.status, 204);
    expect_problem(&ann.request("GET", "/v1/agents/me").send().await, 401, "token_expired");
}

#[tokio::test]
async fn invalid_frames_are_rejected() {
    let node = Node::start().await;
    let customer = Customer::create(&node, "support").await;
    let mut page = customer.socket(0).await.expect("a socket");
    let code = |frame: &Value| frame["refused"]["code"].as_str().map(ToOwned::to_owned);
    for (frame, expected) in [
        (json!({"op": "fly"}), "malformed_json"),
        (json!({"op": "send", "id": "a"}), "malformed_field"),
        (json!({"op": "watch", "session": customer.session}), "not_allowed"),
        (json!({"op": "send", "id": "a", "text": "\u{0}"}), "malformed_field"),
        (
            json!({"op": "send", "id": "b", "text": "x", "session": "00000000-0000-7000-8000-000000000000"}),
            "wrong_session",
        ),
        (json!({"op": "note", "id": "c", "text": "x"}), "not_allowed"),
    ] {
        assert!(page.send(&frame).await);
        assert_eq!(page.find(code).await, expected, "{frame}");
    }
    assert!(page.send(&json!({"op": "send", "id": "ok", "text": "still here"})).await);
    page.wait_ack("ok").await;
    for _ in 0..20 {
        page.send(&json!("nonsense")).await;
    }
    assert_eq!(page.close_code().await, 4003);
}
