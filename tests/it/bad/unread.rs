//! Pages are bounded in bytes, clients still get every event, and stalled readers share a budget.
//! `tests/fuzz/stalled_readers.py` measures the memory.

use serde_json::{Value, json};
use tokio::io::{AsyncReadExt as _, AsyncWriteExt as _};
use tokio::net::{TcpSocket, TcpStream};

use crate::support::customer::texts;
use crate::support::http::{http_request, sse_events};
use crate::support::large::{self, MESSAGE_BYTES};
use crate::support::socket::SocketRead;
use crate::support::wait::until;
use crate::support::{Customer, Node, Socket};

const PAGE_BYTES_MAX: usize = 1_100_000;

/// Reads pages until the message `last`, continuing after the last event as the widget and Genesys Widgets do.
/// Returns the number of large messages and the size of the largest page.
async fn read_all(node: &Node, customer: &Customer, is_gms: bool) -> (usize, usize) {
    let (list, position) = if is_gms { ("messages", "index") } else { ("events", "seq") };
    let mut seen = 0;
    let mut messages = 0;
    let mut largest = 0;
    loop {
        let request = if is_gms {
            http_request(
                "POST",
                &format!("{}/genesys/2/chat/bulk/{}/refresh", node.public_url(), customer.session),
            )
            .header("content-type", "application/x-www-form-urlencoded")
            .text(format!("secureKey={}&transcriptPosition={}", customer.token, seen + 1))
        } else {
            customer.request("GET", &format!("/events?from={seen}&limit=500"))
        };
        let response = request.send().await;
        let page = response.ok_json();
        let events = page[list].as_array().expect("events");
        let is_large =
            |event: &&Value| event["text"].as_str().is_some_and(|text| text.len() == MESSAGE_BYTES);
        messages += events.iter().filter(is_large).count();
        largest = largest.max(response.text.len());
        if events.iter().any(|event| event["text"] == "last") {
            return (messages, largest);
        }
        assert!(page["more"] == true || page["chatEnded"] == false, "only the last page ends the chat");
        seen = events.last().and_then(|event| event[position].as_u64()).expect("a page that is not empty");
    }
}

/// Requests a URL, and reads only the status.
async fn stalled_request(url: &str, token: &str) -> TcpStream {
    let (address, path) = url.trim_start_matches("http://").split_once('/').expect("a path");
    let socket = TcpSocket::new_v4().expect("a socket");
    socket.set_recv_buffer_size(4096).expect("a small buffer");
    let mut stream = socket.connect(address.parse().expect("an address")).await.expect("a connection");
    let head = format!("GET /{path} HTTP/1.1\r\nhost: {address}\r\nauthorization: Bearer {token}\r\n\r\n");
    stream.write_all(head.as_bytes()).await.expect("a request");
    let mut status = [0; 12];
    stream.read_exact(&mut status).await.expect("a response");
    assert_eq!(&status, b"HTTP/1.1 200");
    stream
}

#[tokio::test]
async fn pages_of_a_closed_conversation_are_bounded_and_complete() {
    let mut node = large::start().await;
    let customer = Customer::create(&node, "bulk").await;
    large::send_large(&customer, 100).await;
    customer.send("last", "last").await.ok_json();
    large::close(&customer).await;
    // Afterwards, the events can only come from the record.
    node.stop().await;
    node.start_and_wait().await;
    let customer = Customer::existing(&node, &customer.session, customer.party, &customer.token);
    for is_gms in [false, true] {
        let (messages, largest) = read_all(&node, &customer, is_gms).await;
        assert!(
            messages == 100 && largest < PAGE_BYTES_MAX,
            "{messages} messages, in pages of {largest} bytes"
        );
    }
}

#[tokio::test]
async fn polling_clients_get_past_a_page_of_hidden_events() {
    let node = large::start().await;
    let customer = Customer::create(&node, "bulk").await;
    let hidden = json!({"text": "x".repeat(MESSAGE_BYTES), "audience": "staff"});
    for _ in 0..40 {
        large::staff_request(&node, &customer, "POST", "/messages").json(&hidden).send().await.ok_json();
    }
    customer.send("last", "last").await.ok_json();
    for is_gms in [false, true] {
        assert_eq!(read_all(&node, &customer, is_gms).await.0, 0);
    }
}

#[tokio::test]
async fn pages_are_small_while_readers_stall() {
    let node = large::start().await;
    let customer = Customer::create(&node, "bulk").await;
    large::send_large(&customer, 35).await;
    customer.send("last", "last").await.ok_json();
    let url = format!("{}/v1/sessions/{}/events", node.public_url(), customer.session);
    let mut stalled = Vec::new();
    for _ in 0..20 {
        stalled.push(stalled_request(&url, &customer.token).await);
    }
    let (messages, largest) = read_all(&node, &customer, false).await;
    assert!(messages == 35 && largest < 70_000, "{messages} messages, in pages of {largest} bytes");
    drop(stalled);
    until("full pages", || async { (read_all(&node, &customer, false).await.1 > 1_000_000).then_some(()) })
        .await;
}

#[tokio::test]
async fn a_full_budget_disconnects_only_stalled_readers() {
    let node = large::start().await;
    let customer = Customer::create(&node, "bulk").await;
    let url = format!("{}/v1/sessions/{}/ws", node.public_url(), customer.session);
    let mut stalled = Vec::new();
    for _ in 0..60 {
        stalled.push(Socket::open_with_tiny_buffer(&url, &customer.token).await);
    }
    let mut reader = customer.socket(0).await.expect("a socket");
    for round in 0..35 {
        large::send_large(&customer, 2).await;
        customer.send(&format!("m{round}"), "read").await.ok_json();
        reader.wait_message("read").await;
    }
    let metrics = http_request("GET", &format!("{}/metrics", node.ops_url())).send().await.text;
    let count = metrics.lines().find_map(|line| line.strip_prefix("holdfast_shed_total{reason=\"unread\"} "));
    let count: usize = count.expect("evictions").parse().expect("a number");
    assert!((1..stalled.len()).contains(&count), "{count} evictions");
}

#[tokio::test]
async fn streams_deliver_every_page_of_a_long_conversation() {
    let node = large::start().await;
    let customer = Customer::create(&node, "bulk").await;
    large::send_large(&customer, 70).await;
    large::close(&customer).await;
    let expected = texts(&customer.events().await);
    assert_eq!(expected.iter().filter(|text| text.len() == MESSAGE_BYTES).count(), 70);

    let (_, _, body) =
        customer.request("GET", "/events").header("accept", "text/event-stream").send_raw().await;
    assert!(texts(&sse_events(&body)) == expected, "SSE");
    let mut socket = customer.socket(0).await.expect("a socket");
    let mut events = Vec::new();
    while let SocketRead::Frame(mut frame) = socket.next().await {
        events.push(frame["event"].take());
    }
    assert!(texts(&events) == expected, "WebSocket");

    let url = format!("{}/genesys/cometd", node.public_url());
    let mut socket = Socket::open(&url, &customer.token).await.expect("a socket");
    socket.send(&json!([{"channel": "/meta/handshake"}])).await;
    let client = socket.find(|frame| frame[0].get("clientId").cloned()).await;
    let data = json!({"operation": "requestNotifications", "secureKey": customer.token});
    let follow = json!({"channel": "/service/chatV2/bulk", "clientId": client, "data": data});
    socket.send(&json!([{"channel": "/meta/connect", "clientId": client}, follow])).await;
    let mut pushed: Vec<Value> = Vec::new();
    while !pushed.iter().any(|message| message["data"]["chatEnded"] == true) {
        pushed.extend(socket.find(|frame| frame.as_array().cloned()).await);
    }
    let messages = pushed.iter().filter_map(|message| message["data"]["messages"].as_array()).flatten();
    let messages = messages.filter(|message| message["type"] == "Message");
    assert!(messages.filter_map(|message| message["text"].as_str()).eq(&expected), "CometD");
}
