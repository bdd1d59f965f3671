//! Requests that release 0.1.0 accepted and its recorded stories do not cover.

use serde_json::{Value, json};

use crate::support::http::{HttpRequest, http_request};
use crate::support::node::{API_KEY, NodePlan, center};
use crate::support::wait::until;
use crate::support::{Agent, Customer, Node};

fn records(node: &Node, query: &str) -> HttpRequest {
    http_request("GET", &format!("{}/v1/records?{query}", node.staff_url())).bearer(API_KEY)
}

async fn count(node: &Node, query: &str) -> usize {
    records(node, query).send().await.ok_json()["records"].as_array().expect("records").len()
}

#[tokio::test]
async fn record_filters_match_what_is_stored() {
    let free_text: Vec<_> =
        center().lines().filter(|line| !line.starts_with("dispositions")).map(str::to_owned).collect();
    let node = NodePlan::new().center(&free_text.join("\n")).start().await;
    let ann = Agent::sign_in(&node, "ann").await;
    let mut desk = ann.go_ready().await;
    let creation =
        json!({"service": "support", "contact": {"email": "cora@example.com", "first name": "Cora"}});
    let customer = Customer::create_with(&node, &creation).await;
    ann.accept(&mut desk, &customer.session).await;
    let conclude = ann.request("POST", &format!("/v1/sessions/{}/conclude", customer.session));
    conclude.json(&json!({"disposition": "Call back"})).send().await.ok_json();
    until("the record", || async { (count(&node, "agent=ann&state=closed").await == 1).then_some(()) }).await;
    for (query, found) in [
        ("contact.email=", 0),
        ("contact.email", 0),
        ("agent=", 0),
        ("service=", 0),
        ("agent=former", 0),
        ("service=retired", 0),
        ("queue=retired", 0),
        ("disposition=Call%20back", 1),
        ("disposition=call+back", 1),
        ("disposition=other", 0),
        ("contact.first+name=Cora", 1),
        ("contact.email=K%F6ln", 0),
        ("agent=ben&agent=ann", 1),
        ("from=2020-01-01+00%3A00%3A00Z", 1),
        ("from=1970-01-01T00:00:00Z&to=9000-01-01T00:00:00Z", 1),
        ("cursor=null", 1),
        ("cursor=9999-12.00", 1),
        ("t=1&ts=2&v=3&page=1&sort=asc&random=4&date=5&token=6", 1),
    ] {
        assert_eq!(count(&node, query).await, found, "{query}");
    }
    for typo in ["agnet", "form", "sevrice", "contakt.email", "contact_email"] {
        let rejected = records(&node, &format!("{typo}=x")).send().await;
        assert_eq!((rejected.status, &rejected.json()["field"]), (400, &json!(typo)));
    }
    for (query, start) in
        [("", "session,"), ("&bom=true", "\u{feff}session,"), ("&bom=true&limit=1", "\u{feff}s")]
    {
        let (_, _, body) = records(&node, &format!("format=csv{query}")).send_raw().await;
        assert!(body.starts_with(start.as_bytes()), "{query}");
    }
}

#[tokio::test]
async fn unknown_parameters_are_ignored_and_named_in_a_header() {
    let node = Node::start().await;
    let customer = Customer::create(&node, "support").await;
    for (request, status, ignored) in [
        (customer.request("GET", "/events?from=0"), 200, None),
        (customer.request("GET", "/events?t=123&a%0D%0Ab=1"), 200, Some("a%0D%0Ab, t")),
        (customer.request("GET", "/events?from=1000&from=1"), 200, Some("from")),
        (customer.request("GET", "/transcript?from=0"), 200, Some("from")),
        (records(&node, "cursor=null&v=2"), 200, Some("cursor, v")),
        (with_upgrade_headers(customer.request("GET", "/ws?v=2")), 101, Some("v")),
    ] {
        let (got, headers, _) = request.send_raw().await;
        let named = headers.get("x-ignored-parameters").map(|names| names.to_str().expect("ASCII"));
        assert_eq!((got, named), (status, ignored));
    }
}

fn with_upgrade_headers(request: HttpRequest) -> HttpRequest {
    let request = request.header("connection", "upgrade").header("upgrade", "websocket");
    request.header("sec-websocket-version", "13").header("sec-websocket-key", "AAAAAAAAAAAAAAAAAAAAAA==")
}

#[tokio::test]
async fn data_for_programs_is_kept_byte_for_byte() {
    let node = Node::start().await;
    let data = "a,b\r\n1,2\r3\u{2028}\t ";
    let creation = json!({"service": "support", "contact": {"a": data}, "data": {"customer.a": data}});
    let customer = Customer::create_with(&node, &creation).await;
    for (path, body) in [
        ("/data", json!({"id": "d", "set": {"customer.b": data}})),
        ("/notices", json!({"id": "n", "kind": "custom", "name": "csv", "data": data})),
        ("/notices", json!({"id": "j", "kind": "custom", "name": "json", "data": "[\"a\u{85}b\"]"})),
    ] {
        for repeated in [false, true] {
            assert_eq!(
                customer.request("POST", path).json(&body).send().await.ok_json()["repeated"],
                repeated
            );
        }
    }
    let url = format!("{}/v1/sessions/{}/transcript", node.staff_url(), customer.session);
    let stored = http_request("GET", &url).bearer(API_KEY).send().await.text;
    assert_eq!(stored.matches(&json!(data).to_string()).count(), 4, "{stored}");
    let escaped = Value::from(r#"["a\u0085b"]"#).to_string();
    assert!(stored.contains(&escaped), "a control character in JSON is escaped: {stored}");
}
