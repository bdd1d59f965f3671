//! A client that stops reading is disconnected with close code 4000, which tells the client to resume. The
//! stalled client blocks no other client, and loses no event.

use serde_json::{Value, json};

use crate::support::http::http_request;
use crate::support::node::{NodePlan, center};
use crate::support::socket::SocketRead;
use crate::support::{Customer, Socket};

/// The number of messages to send. The messages must overflow both the socket's buffers and the server's
/// queue, which holds 1,024 events per connection.
const MESSAGES: usize = 1_400;
/// The number of large messages. These messages fill the socket's buffers, so that the server's write blocks.
/// The remaining messages must overflow the server's queue before that write times out. The queue counts
/// events instead of bytes, so the test saves time by keeping the remaining messages small.
const LARGE_MESSAGES: usize = 300;
const SENDS_IN_FLIGHT: usize = 48;

fn seq(frame: &Value) -> Option<u64> {
    frame["event"]["seq"].as_u64()
}

/// Sends all messages over one socket, reads the acknowledgements, and returns the last seq.
async fn send_all(page: &mut Socket, text: &str) -> u64 {
    let mut sent = 0;
    let mut acked = 0;
    let mut last = 0;
    while acked < MESSAGES {
        while sent < MESSAGES && sent - acked < SENDS_IN_FLIGHT {
            let text = if sent < LARGE_MESSAGES { text } else { "x" };
            assert!(page.send(&json!({"op": "send", "id": format!("m{sent}"), "text": text})).await);
            sent += 1;
        }
        last = page.find(|frame| frame["ack"]["seq"].as_u64()).await;
        acked += 1;
    }
    last
}

#[tokio::test]
async fn a_stalled_reader_is_disconnected_and_resumes_without_loss() {
    let unlimited = "[service.support.limits]\nevents_per_second = 0\nburst = 0\n";
    let node = NodePlan::new().center(&format!("{}\n{unlimited}", center())).start().await;
    let customer = Customer::create(&node, "support").await;
    let url = format!("{}/v1/sessions/{}/ws", node.public_url(), customer.session);
    let mut slow = Socket::open_with_tiny_buffer(&url, &customer.token).await;
    let mut fast = customer.socket(0).await.expect("a socket");
    let last = send_all(&mut fast, &"x".repeat(4_000)).await;

    let mut seen: Vec<u64> = Vec::new();
    let code = loop {
        match slow.next().await {
            SocketRead::Frame(frame) => seen.extend(seq(&frame)),
            SocketRead::Closed(code) => break code,
        }
    };
    let before = seen.last().copied().unwrap_or(0);
    assert!(before < last, "expected a disconnect, but the slow reader saw {before} of {last} events");
    assert_eq!(code, 4000, "wrong close code after {before} of {last} events");
    let mut page = customer.socket(before).await.expect("a socket");
    while seen.last() < Some(&last) {
        seen.push(page.find(seq).await);
    }
    let all: Vec<u64> = customer.events().await.iter().filter_map(|event| event["seq"].as_u64()).collect();
    assert_eq!(seen, all, "expected every event once and in order");
    let metrics = http_request("GET", &format!("{}/metrics", node.ops_url())).send().await.text;
    assert!(metrics.contains("holdfast_shed_total{reason=\"slow_reader\"} 1"), "{metrics}");
    println!("the reader was disconnected after {} of {} events, and then resumed", before, last);
}
