//! A signed-in customer continues on another device, and nobody else does.

use std::sync::Arc;

use axum::body::Body;
use axum::extract::Request;
use serde_json::{Value, json};
use tower::ServiceExt as _;

use crate::support::http::http_request;
use crate::support::in_process::InProcess;
use crate::support::node::{self, Node, NodePlan};
use crate::support::tunnel::Tunnel;
use crate::support::wait::until;
use crate::support::{Agent, Customer};

const KEY: &str = "the bank signs its identities with this key";
const FAR_EXPIRY: u64 = 9_999_999_999;
const CURRENT_PATH: &str = "/v1/sessions/current";
const EARLIER_PATH: &str = "/v1/sessions/earlier";

fn center() -> String {
    let service = |(name, more): (&str, &str)| {
        format!(
            "\n[service.{name}]\nunit = 'demo'\nqueue = 'support'\nidentity_key = '{KEY}'\n\
             identity_realm = 'bank'\n{more}"
        )
    };
    let on = "resume_by_identity = true";
    node::center() + &[("bank", on), ("loans", on), ("old", "")].map(service).concat()
}

fn signed_body(service: &str, subject: &str, key: &str, expires: u64) -> Value {
    let claims = json!({"sub": subject, "exp": expires});
    let key = jsonwebtoken::EncodingKey::from_secret(key.as_bytes()).expect("a key");
    let identity = jsonwebtoken::encode(&jsonwebtoken::Header::default(), &claims, &key).expect("a token");
    json!({"service": service, "identity": identity})
}

async fn current_chat(node: &Node, service: &str, subject: &str) -> Value {
    let body = signed_body(service, subject, KEY, FAR_EXPIRY);
    let response =
        http_request("POST", &format!("{}{CURRENT_PATH}", node.public_url())).json(&body).send().await;
    if response.status == 204 { Value::Null } else { response.ok_json() }
}

async fn chat_on_second_device(node: &Node, subject: &str) -> Customer {
    let first = Customer::create_with(node, &signed_body("bank", subject, KEY, FAR_EXPIRY)).await;
    let found = until("the contact's link", || async {
        Some(current_chat(node, "bank", subject).await)
            .filter(|found| found["session"] == first.session.as_str())
    })
    .await;
    Customer::existing(node, &first.session, 1, found["token"].as_str().expect("a token"))
}

#[tokio::test]
async fn an_identity_opens_only_its_own_newest_open_chat() {
    let node = NodePlan::new().center(&center()).start().await;
    Customer::create_with(&node, &signed_body("old", "alice", KEY, FAR_EXPIRY)).await;
    let older = chat_on_second_device(&node, "alice").await;
    let newer = chat_on_second_device(&node, "alice").await;
    let bob = chat_on_second_device(&node, "bob").await;
    for (service, subject) in [("old", "alice"), ("loans", "alice"), ("bank", "Alice"), ("bank", "carol")] {
        assert_eq!(current_chat(&node, service, subject).await, Value::Null, "{service} {subject}");
    }
    let sue = Agent::sign_in(&node, "sue").await;
    let staff = async |method: &str, path: String, body: Value| {
        sue.request(method, &path).json(&body).send().await.ok_json()
    };
    let contact = async |of: &Customer| {
        let record = sue.request("GET", &format!("/v1/records/{}", of.session)).send().await.ok_json();
        record["contact_id"].as_str().expect("a contact").to_owned()
    };
    staff(
        "POST",
        format!("/v1/contacts/{}/merge", contact(&older).await),
        json!({"id": "m", "from": contact(&bob).await}),
    )
    .await;
    newer.request("POST", "/close").json(&json!({})).send().await.ok_json();
    assert_eq!(current_chat(&node, "bank", "alice").await["session"], older.session.as_str());

    staff("POST", format!("/v1/sessions/{}/join", bob.session), json!({"as": "supervisor"})).await;
    staff("POST", format!("/v1/sessions/{}/parties/1/remove", bob.session), json!({})).await;
    assert_eq!(current_chat(&node, "bank", "bob").await, Value::Null);
    staff("PUT", format!("/v1/sessions/{}/block", newer.session), json!({})).await;
    assert_eq!(current_chat(&node, "bank", "alice").await, Value::Null);
}

#[tokio::test]
async fn a_closed_chat_opens_only_for_a_reply_that_its_customer_has_not_seen() {
    let node = NodePlan::new().center(&center()).start().await;
    let sue = Agent::sign_in(&node, "sue").await;
    for (subject, has_seen) in [("alice", false), ("bob", true)] {
        let customer = chat_on_second_device(&node, subject).await;
        let path = |act: &str| format!("/v1/sessions/{}/{act}", customer.session);
        sue.request("POST", &path("join")).json(&json!({"as": "supervisor"})).send().await.ok_json();
        sue.request("POST", &path("messages")).json(&json!({"text": "Refunded"})).send().await.ok_json();
        if has_seen {
            customer.send("m1", "Thanks").await.ok_json();
        }
        sue.request("POST", &path("close")).json(&json!({})).send().await.ok_json();
        let found = current_chat(&node, "bank", subject).await;
        assert_eq!(found.is_null(), has_seen, "{subject}");
        if let Some(token) = found["token"].as_str() {
            let events = Customer::existing(&node, &customer.session, 1, token).events().await;
            assert!(events.iter().any(|event| event["text"] == "Refunded"));
        }
    }
}

async fn earlier_chats(node: &Node, service: &str, subject: &str) -> Vec<Value> {
    let request = http_request("POST", &format!("{}{EARLIER_PATH}", node.public_url()));
    let list = request.json(&signed_body(service, subject, KEY, FAR_EXPIRY)).send().await.ok_json();
    list["chats"].as_array().expect("a list").clone()
}

#[tokio::test]
async fn an_identity_lists_and_opens_only_its_own_earlier_chats() {
    let node = NodePlan::new().center(&center()).start().await;
    let sue = Agent::sign_in(&node, "sue").await;
    let staff = async |method: &str, path: String, body: Value| {
        sue.request(method, &path).json(&body).send().await.ok_json()
    };
    let open = async |subject: &str, session: &str| {
        let mut body = signed_body("bank", subject, KEY, FAR_EXPIRY);
        body["session"] = session.into();
        http_request("POST", &format!("{}{CURRENT_PATH}", node.public_url())).json(&body).send().await
    };
    Customer::create_with(&node, &signed_body("old", "alice", KEY, FAR_EXPIRY)).await;
    let closed = chat_on_second_device(&node, "alice").await;
    closed.send("m1", "My card\nis lost").await.ok_json();
    closed.request("POST", "/close").json(&json!({})).send().await.ok_json();
    let removed = chat_on_second_device(&node, "alice").await;
    staff("POST", format!("/v1/sessions/{}/join", removed.session), json!({"as": "supervisor"})).await;
    staff("POST", format!("/v1/sessions/{}/parties/1/remove", removed.session), json!({})).await;
    sue.request("POST", &format!("/v1/sessions/{}/close", removed.session)).json(&json!({})).send().await;
    let (newest, bob) =
        (chat_on_second_device(&node, "alice").await, chat_on_second_device(&node, "bob").await);
    let contact = async |of: &Customer| {
        sue.request("GET", &format!("/v1/records/{}", of.session)).send().await.ok_json()["contact_id"]
            .clone()
    };
    let merge = format!("/v1/contacts/{}/merge", contact(&newest).await.as_str().expect("a contact"));
    staff("POST", merge, json!({"id": "m", "from": contact(&bob).await})).await;

    let chats = earlier_chats(&node, "bank", "alice").await;
    let rows: Vec<_> = chats.iter().map(|it| json!([it["session"], it["open"], it["preview"]])).collect();
    assert_eq!(
        rows,
        [json!([newest.session, true, null]), json!([closed.session, false, "My card is lost"])]
    );
    for (service, subject) in [("old", "alice"), ("loans", "alice"), ("bank", "carol")] {
        assert!(earlier_chats(&node, service, subject).await.is_empty(), "{service} {subject}");
    }
    let entered = open("alice", &closed.session).await.ok_json();
    let reader = Customer::existing(&node, &closed.session, 1, entered["token"].as_str().expect("a token"));
    assert!(reader.events().await.iter().any(|event| event["text"] == "My card\nis lost"));
    for (subject, session) in [("alice", &bob), ("bob", &closed), ("alice", &removed)] {
        assert_eq!(open(subject, &session.session).await.status, 204, "{subject}");
    }
    assert_eq!(open("alice", "the last one").await.json()["field"], "session");

    staff("PUT", format!("/v1/sessions/{}/block", newest.session), json!({})).await;
    assert!(earlier_chats(&node, "bank", "alice").await.is_empty());
    assert_eq!(open("alice", &closed.session).await.status, 204);
}

#[tokio::test(flavor = "multi_thread")]
async fn a_node_verifies_the_identity_behind_an_edge() {
    let inner = InProcess::start().await;
    let router = inner.shards.router.clone();
    router.apply_center(0, center()).await.expect("applied");
    let node = inner.api();
    let relaying = inner.api();
    holdfast_api::routes::providers::start(&node, router.clone(), inner.rows.clone());
    let for_edges = holdfast_api::router_for_edges(node.clone());
    let tunnel = Arc::new(parking_lot::Mutex::new(Some(for_edges.clone())));
    relaying.file_relay.get_or_init(|| Box::new(Tunnel(tunnel)));
    let routers = [holdfast_api::public_router(node), holdfast_api::public_router(relaying), for_edges];
    let status = async |at: usize, path: &str, body: Value| {
        let request = Request::post(path).header("content-type", "application/json");
        let request = request.body(Body::from(body.to_string())).expect("a request");
        routers[at].clone().oneshot(request).await.expect("a response").status().as_u16()
    };
    let alice = || signed_body("bank", "alice", KEY, FAR_EXPIRY);
    assert_eq!(status(0, "/v1/sessions", alice()).await, 201);
    for at in [0, 1, 2] {
        until("her chat", || async { (status(at, CURRENT_PATH, alice()).await == 201).then_some(()) }).await;
        assert_eq!(status(at, CURRENT_PATH, signed_body("bank", "bob", KEY, FAR_EXPIRY)).await, 204);
        assert_eq!(
            status(at, CURRENT_PATH, signed_body("bank", "alice", "another site's key", FAR_EXPIRY)).await,
            401
        );
        assert_eq!(status(at, CURRENT_PATH, signed_body("bank", "alice", KEY, 1)).await, 401);
        assert_eq!(status(at, EARLIER_PATH, alice()).await, 200);
        assert_eq!(
            status(at, EARLIER_PATH, signed_body("bank", "alice", "another site's key", FAR_EXPIRY)).await,
            401
        );
    }
}
