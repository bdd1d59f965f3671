//! What a customer has not seen: connections in the background, and receipts after the end.

use std::future::ready;

use serde_json::{Value, json};

use super::push::{Receiver, ec_key, register, reply, start, wait_for_events};
use crate::support::http::{HttpResponse, http_request};
use crate::support::node::API_KEY;
use crate::support::wait::until;
use crate::support::{Customer, Node, Socket};

const SHORT_TIMERS_TOML: &str = "[service.brief]\nunit = 'demo'\nqueue = 'support'\n\
                     timers = { absent_after = '1s', leave_after = '2s' }\n";

async fn background_socket(node: &Node, customer: &Customer) -> Socket {
    let url = format!("{}/v1/sessions/{}/ws?from=0&background=true", node.public_url(), customer.session);
    let mut socket = Socket::open(&url, &customer.token).await.expect("a socket");
    socket.wait_joined("customer").await;
    socket
}

async fn customer_with_device(node: &Node, receiver: &Receiver, path: &str) -> Customer {
    let customer = Customer::create(node, "app").await;
    assert_eq!(register(&customer, "browser", &receiver.subscription(path)).await.status, 204);
    customer
}

async fn wait_for_push(receiver: &Receiver, path: &str) {
    until(path, || ready((receiver.count(path) > 0).then_some(()))).await;
}

async fn close(node: &Node, session: &str) {
    let url = format!("{}/v1/sessions/{session}/close", node.staff_url());
    http_request("POST", &url).bearer(API_KEY).json(&json!({})).send().await.ok_json();
}

async fn mark_read(customer: &Customer, id: &str, seq: u64) -> HttpResponse {
    customer.request("POST", "/notices").json(&json!({"id": id, "kind": "read", "seq": seq})).send().await
}

async fn receipts(customer: &Customer) -> Vec<Value> {
    let events = customer.events().await;
    events.iter().filter(|event| event["kind"] == "read").map(|event| event["read"].clone()).collect()
}

#[tokio::test]
async fn a_reply_that_only_a_background_connection_receives_is_notified() {
    let receiver = Receiver::start().await;
    let node = start(&receiver.web_table(&ec_key())).await;
    for path in ["/connected", "/page-view", "/closed", "/polled"] {
        let customer = customer_with_device(&node, &receiver, path).await;
        let mut socket = background_socket(&node, &customer).await;
        reply(&node, &customer.session, json!({"text": "Unseen"})).await;
        socket.wait_message("Unseen").await;
        match path {
            "/page-view" => drop(socket),
            "/closed" => close(&node, &customer.session).await,
            "/polled" => {
                customer.request("GET", "/events?background=true").send().await.ok_json();
            }
            _ => {}
        }
        wait_for_push(&receiver, path).await;
    }
}

#[tokio::test]
async fn a_background_connection_keeps_a_customer_present_while_they_miss_no_notification() {
    let receiver = Receiver::start().await;
    let node = start(&format!("{SHORT_TIMERS_TOML}{}", receiver.web_table(&ec_key()))).await;
    let notified = customer_with_device(&node, &receiver, "/").await;
    let plain = Customer::create(&node, "brief").await;
    let _sockets = [background_socket(&node, &notified).await, background_socket(&node, &plain).await];
    reply(&node, &plain.session, json!({"text": "Unseen"})).await;
    // This customer's timers started later.
    wait_for_events(&node, &Customer::create(&node, "brief").await.session, "left", 1).await;
    for customer in [notified, plain] {
        let events = wait_for_events(&node, &customer.session, "created", 1).await;
        assert!(events.iter().all(|event| event["type"] != "away"), "{events:?}");
    }
}

#[tokio::test]
async fn a_receipt_after_the_end_reaches_the_customers_other_devices() {
    let node = start(SHORT_TIMERS_TOML).await;
    // The second customer is dropped for absence, and may read nothing else that follows.
    for service in ["support", "brief"] {
        let customer = Customer::create(&node, service).await;
        let seq = reply(&node, &customer.session, json!({"text": "Unread"})).await;
        if service == "support" {
            close(&node, &customer.session).await;
        }
        let last = wait_for_events(&node, &customer.session, "stopped", 1).await.len() as u64;
        for id in ["phone", "phone", "tablet"] {
            mark_read(&customer, id, seq).await.ok_json();
        }
        assert_eq!(receipts(&customer).await, [seq], "{service}");
        assert_eq!(mark_read(&customer, "future", last + 100).await.error_code(), "session_stopped");
        assert_eq!(customer.send("late", "Hello?").await.error_code(), "session_stopped");
        for seq in last..last + 8 {
            mark_read(&customer, &format!("read-{seq}"), seq).await.ok_json();
        }
        assert_eq!(receipts(&customer).await.len(), 8, "{service}");
    }
}
