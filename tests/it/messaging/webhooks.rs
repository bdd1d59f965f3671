//! Event webhooks through a running node: bodies, audiences, retries, the list of failures and replay.
#![expect(clippy::disallowed_methods, reason = "the consumer runs as a task of the test")]

use std::collections::BTreeSet;
use std::future::ready;
use std::sync::Arc;

use axum::http::{HeaderMap, StatusCode, Uri};
use holdfast_api::http::Surface;
use holdfast_api_types::event::EventJson;
use holdfast_base::types::Seq;
use holdfast_config::center::integrations::{CUSTOMER_EVENT_TYPES, STAFF_EVENT_TYPES};
use holdfast_domain::stored::decode_event;
use parking_lot::Mutex;
use serde_json::{Value, json};

use crate::support::http::{HttpResponse, http_request};
use crate::support::node::{API_KEY, NodePlan, center};
use crate::support::wait::until;
use crate::support::{Agent, Customer, Node};

const SECRET: &str = "whsec_bmV2ZXIgdXNlIHRoaXMgb25lLCBtYWtlIGFub3RoZXI=";
const SERVICE: &str = "[service.shop]\nunit = \"demo\"\nqueue = \"support\"\nflow = \"quiet\"\n\
    [[flow.quiet]]\nstep = \"hold\"\nwait = \"1h\"\n[[flow.quiet]]\nstep = \"agent\"\nqueue = \"support\"\n";

/// Records the path, `webhook-id` and body of every request, and responds with the current status.
#[derive(Default)]
struct Consumer {
    requests: Mutex<Vec<(String, String, String)>>,
    status: Mutex<StatusCode>,
}

impl Consumer {
    async fn start() -> (Arc<Self>, String) {
        let listener = tokio::net::TcpListener::bind("127.0.0.1:0").await.expect("a port");
        let consumer = Arc::new(Self::default());
        let url = format!("http://{}", listener.local_addr().expect("an address"));
        let shared = consumer.clone();
        let handler = move |uri: Uri, headers: HeaderMap, body: String| {
            let id = headers["webhook-id"].to_str().expect("an id").to_owned();
            let status = *shared.status.lock();
            // As a web application firewall does.
            if !headers.contains_key("user-agent") {
                return ready(StatusCode::FORBIDDEN);
            }
            shared.requests.lock().push((uri.path().to_owned(), id, body));
            ready(status)
        };
        tokio::spawn(axum::serve(listener, axum::Router::new().fallback(handler)).into_future());
        (consumer, url)
    }

    /// Waits for this number of requests to a path, and returns their ids and bodies.
    async fn wait_for_requests(&self, path: &str, count: usize) -> Vec<(String, String)> {
        until("the webhook's requests", || {
            let requests = self.requests.lock();
            let own = requests
                .iter()
                .filter(|(own, ..)| own == path)
                .map(|(_, id, body)| (id.clone(), body.clone()));
            ready(Some(own.collect::<Vec<_>>()).filter(|own| own.len() >= count))
        })
        .await
    }
}

fn webhook_toml(url: &str, name: &str, keys: &str) -> String {
    format!(
        "[webhook.{name}]\nurl = \"{url}/{name}\"\nsecret = \"{SECRET}\"\nservices = [\"shop\"]\n{keys}\n"
    )
}

async fn chat(node: &Node) -> Customer {
    Customer::create_with(
        node,
        &json!({"service": "shop", "nick": "Cleo", "text": "Card 4111 1111 1111 1111"}),
    )
    .await
}

async fn close(customer: &Customer) {
    customer.request("POST", "/close").json(&json!({})).send().await.ok_json();
}

async fn replay(node: &Node, token: &str, name: &str, body: &Value) -> HttpResponse {
    http_request("POST", &format!("{}/v1/webhooks/{name}/replay", node.staff_url()))
        .bearer(token)
        .json(body)
        .send()
        .await
}

async fn undelivered(node: &Node, token: &str) -> Vec<Value> {
    let list = http_request("GET", &format!("{}/v1/records?undelivered=crm", node.staff_url()))
        .bearer(token)
        .send()
        .await
        .ok_json();
    list["records"].as_array().expect("records").iter().map(|record| record["session"].clone()).collect()
}

#[tokio::test]
async fn each_audience_gets_the_events_of_the_api_in_order() {
    let (consumer, url) = Consumer::start().await;
    let staff = webhook_toml(&url, "staff", "events = ['created', 'message', 'stopped']\naudience = 'staff'");
    let public = webhook_toml(&url, "public", "events = ['message', 'closed']");
    let node = NodePlan::new().center(&[center(), SERVICE.into(), staff, public].concat()).start().await;
    Customer::create_with(&node, &json!({"service": "support", "nick": "Other", "text": "Elsewhere"})).await;
    let customer = chat(&node).await;
    let session = format!("{}/v1/sessions/{}", node.staff_url(), customer.session);
    let aside = json!({"text": "Aside", "audience": "staff"});
    http_request("POST", &format!("{session}/messages")).bearer(API_KEY).json(&aside).send().await.ok_json();
    close(&customer).await;

    let for_staff = consumer.wait_for_requests("/staff", 4).await;
    let for_public = consumer.wait_for_requests("/public", 2).await;
    let transcript =
        http_request("GET", &format!("{session}/transcript")).bearer(API_KEY).send().await.ok_json();
    let views = [
        (for_staff, transcript["events"].as_array().unwrap().clone(), &["created", "message", "stopped"][..]),
        (for_public, customer.events().await, &["message", "closed"][..]),
    ];
    for (received, events, types) in views {
        let expected =
            events.iter().filter(|event| types.iter().any(|name| event["type"] == *name)).map(|event| {
                let data = json!({"session": customer.session, "service": "shop", "event": event});
                let kind = format!("session.{}", event["type"].as_str().unwrap());
                (
                    format!("{}.{}", customer.session, event["seq"]),
                    json!({"type": kind, "timestamp": event["at"], "data": data}),
                )
            });
        let received =
            received.into_iter().map(|(id, body)| (id, serde_json::from_str::<Value>(&body).unwrap()));
        assert_eq!(received.collect::<Vec<_>>(), expected.collect::<Vec<_>>());
    }
}

#[tokio::test]
async fn a_failed_conversation_is_listed_and_only_an_admin_of_its_unit_replays_it() {
    let (consumer, url) = Consumer::start().await;
    *consumer.status.lock() = StatusCode::NOT_FOUND;
    let key = |name: &str, role: &str, unit: &str| {
        let token = format!("hk_{}", name.repeat(64));
        let hash = aws_lc_rs::digest::digest(&aws_lc_rs::digest::SHA256, token.as_bytes());
        let hash: String = hash.as_ref().iter().map(|byte| format!("{byte:02x}")).collect();
        (token, format!("[key.{name}]\nkey_sha256 = \"{hash}\"\nroles = [{role}]\nunits = [\"{unit}\"]\n"))
    };
    let supervisor = key("a", "'supervisor'", "demo");
    let stranger = key("b", "'supervisor', 'admin'", "north");
    let crm = webhook_toml(&url, "crm", "events = ['message', 'closed']\nretry_for = '1s'");
    let tables =
        [center(), SERVICE.into(), "[unit.north]\ntitle = 'North'\n".into(), supervisor.1, stranger.1, crm];
    let node = NodePlan::new().center(&tables.concat()).start().await;
    let customer = chat(&node).await;
    close(&customer).await;
    until("the failure", || async {
        (undelivered(&node, API_KEY).await == [json!(customer.session)]).then_some(())
    })
    .await;
    assert_eq!(undelivered(&node, &stranger.0).await.len(), 0);

    let body = json!({"session": customer.session});
    let agent = Agent::sign_in(&node, "ann").await;
    for (token, name, body, code) in [
        (agent.token.as_str(), "crm", &body, "not_allowed"),
        (&supervisor.0, "crm", &body, "not_allowed"),
        (&stranger.0, "crm", &body, "no_session"),
        (API_KEY, "other", &body, "no_webhook"),
        (API_KEY, "crm", &json!({"session": "1"}), "malformed"),
        (API_KEY, "crm", &json!({"session": customer.session, "from": 999}), "malformed"),
    ] {
        let rejected = replay(&node, token, name, body).await;
        assert!(rejected.error_code().starts_with(code), "{code}: {}", rejected.text);
    }
    assert_eq!(replay(&node, &customer.token, "crm", &body).await.status, 401);
    let failed = replay(&node, API_KEY, "crm", &body).await.ok_json();
    assert_eq!(failed, json!({"sent": 0, "next": 3, "reason": "unavailable", "code": "404"}));

    *consumer.status.lock() = StatusCode::OK;
    // The owner may still record a failure of the last event, which lists the conversation again.
    until("an empty list", || async {
        assert_eq!(replay(&node, API_KEY, "crm", &body).await.ok_json(), json!({"sent": 2, "next": null}));
        undelivered(&node, API_KEY).await.is_empty().then_some(())
    })
    .await;
    let distinct: BTreeSet<_> = consumer.wait_for_requests("/crm", 4).await.into_iter().collect();
    assert_eq!(distinct.len(), 2, "retries and replays have the same ids and bytes");
    assert!(node.log().contains("a delivery failed") && !node.log().contains("Card"), "{}", node.log());
}

#[tokio::test]
async fn the_backlog_keeps_the_time_of_the_oldest_event_until_it_is_accepted() {
    let (consumer, url) = Consumer::start().await;
    *consumer.status.lock() = StatusCode::SERVICE_UNAVAILABLE;
    let crm = webhook_toml(&url, "crm", "events = ['message']");
    let node = NodePlan::new().center(&[center(), SERVICE.into(), crm].concat()).start().await;
    let page = http_request("GET", &format!("{}/metrics", node.ops_url())).send().await.text;
    assert!(
        page.contains("name=\"crm\",outcome=\"failed\"} 0\n"),
        "the first failure must be an increase: {page}"
    );
    let backlog = async || {
        let page = http_request("GET", &format!("{}/metrics", node.ops_url())).send().await.text;
        ["holdfast_deliveries_pending", "holdfast_delivery_oldest_timestamp_seconds"].map(|name| {
            let series = format!("{name}{{kind=\"webhook\",name=\"crm\"}} ");
            page.lines().find_map(|line| line.strip_prefix(&series)?.parse::<i64>().ok())
        })
    };
    chat(&node).await;
    let (_, body) = consumer.wait_for_requests("/crm", 3).await.remove(0);
    let written = serde_json::from_str::<Value>(&body).unwrap()["timestamp"].take();
    let written = written.as_str().unwrap().parse::<jiff::Timestamp>().unwrap().as_second();
    let [pending, oldest] = backlog().await.map(Option::unwrap);
    assert!(pending == 1 && oldest.abs_diff(written) <= 1, "{pending} since {oldest}, written at {written}");

    *consumer.status.lock() = StatusCode::OK;
    until("an empty backlog", || async { (backlog().await == [Some(0); 2]).then_some(()) }).await;
}

#[test]
fn the_types_that_a_webhook_can_name_are_those_of_the_event_json() {
    let document: Value = serde_json::from_str(&holdfast_api::openapi(Surface::Staff)).unwrap();
    let schemas = &document["components"]["schemas"];
    let tag = |variant: &Value| {
        let schema = &schemas[variant["$ref"].as_str().unwrap().rsplit('/').next().unwrap()];
        let mut parts = schema["allOf"].as_array().into_iter().flatten().chain([schema]);
        parts.find_map(|part| part["properties"]["type"]["enum"][0].as_str())
    };
    let mut documented: BTreeSet<_> =
        schemas["Event"]["oneOf"].as_array().unwrap().iter().filter_map(tag).collect();
    // The disclosure table gives webhooks no actions.
    documented.retain(|name| !["action", "settled", "later"].contains(name));
    assert_eq!(documented, CUSTOMER_EVENT_TYPES.into_iter().chain(STAFF_EVENT_TYPES).collect());

    for line in include_str!("../../golden/session_event_v1.hex").lines() {
        let hex = line.split_once(' ').unwrap().1;
        let bytes: Vec<u8> =
            (0..hex.len()).step_by(2).map(|at| u8::from_str_radix(&hex[at..at + 2], 16).unwrap()).collect();
        let event = decode_event(Seq(7), &bytes).unwrap();
        let json = serde_json::to_value(EventJson::new(&event, true)).unwrap();
        assert_eq!(
            event.kind.type_name(),
            json["type"].as_str().filter(|name| documented.contains(name)),
            "{line}"
        );
    }
}
