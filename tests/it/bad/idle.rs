//! Tests that a node accepts idle connections up to its limit, rejects further connections with 503, and
//! keeps serving other clients.

use std::net::SocketAddr;
use std::time::Instant;

use serde_json::json;
use tokio::io::{AsyncReadExt as _, AsyncWriteExt as _};
use tokio::net::TcpStream;

use crate::support::http::http_request;
use crate::support::node::NodePlan;
use crate::support::wait::until;
use crate::support::{Agent, Customer, Node};

const IDLE_CONNECTIONS: usize = 10_000;

/// Raises the open file limit of this process and its children. Returns `false` if the hard limit is too low.
fn raise_file_limit(files: u64) -> bool {
    use rustix::process::{Resource, getrlimit, setrlimit};
    let mut limit = getrlimit(Resource::Nofile);
    if limit.current.is_some_and(|current| current < files) {
        limit.current = Some(limit.maximum.map_or(files, |max| max.min(files)));
        let _ = setrlimit(Resource::Nofile, limit);
    }
    getrlimit(Resource::Nofile).current.is_none_or(|current| current >= files)
}

fn address(node: &Node) -> SocketAddr {
    node.public_url().trim_start_matches("http://").parse().expect("an address")
}

async fn open_idle(at: SocketAddr, count: usize) -> Vec<TcpStream> {
    let mut all = Vec::with_capacity(count);
    for _ in 0..count {
        all.push(TcpStream::connect(at).await.expect("cannot connect"));
    }
    all
}

async fn raw_response(at: SocketAddr) -> String {
    let mut stream = TcpStream::connect(at).await.expect("cannot connect");
    let mut response = Vec::new();
    let _ = stream.write_all(b"GET /chat HTTP/1.1\r\nhost: x\r\nconnection: close\r\n\r\n").await;
    let _ = stream.read_to_end(&mut response).await;
    String::from_utf8_lossy(&response).into_owned()
}

async fn open_connections(node: &Node) -> f64 {
    let text = http_request("GET", &format!("{}/metrics", node.ops_url())).send().await.text;
    let line = text.lines().find_map(|line| line.strip_prefix("holdfast_connections{listener=\"public\"} "));
    line.and_then(|value| value.parse().ok()).unwrap_or(f64::NAN)
}

async fn resident_kib(node: &Node) -> f64 {
    let text = http_request("GET", &format!("{}/metrics", node.ops_url())).send().await.text;
    let line = text.lines().find_map(|line| line.strip_prefix("process_resident_memory_bytes "));
    line.and_then(|value| value.parse::<f64>().ok()).unwrap_or(f64::NAN) / 1024.0
}

#[tokio::test]
#[expect(clippy::disallowed_methods, reason = "the test prints real durations")]
async fn ten_thousand_idle_connections_do_not_block_a_conversation() {
    if !raise_file_limit(IDLE_CONNECTIONS as u64 + 1_000) {
        eprintln!("SKIPPED: this system does not let a process open {IDLE_CONNECTIONS} files");
        return;
    }
    let node = Node::start().await;
    let ann = Agent::sign_in(&node, "ann").await;
    let mut desk = ann.go_ready().await;
    let before = resident_kib(&node).await;
    let began = Instant::now();
    let idle = open_idle(address(&node), IDLE_CONNECTIONS).await;
    until("all connections to be accepted", || async {
        (open_connections(&node).await >= IDLE_CONNECTIONS as f64).then_some(())
    })
    .await;
    let opened = began.elapsed();
    let began = Instant::now();

    let customer = Customer::create(&node, "support").await;
    ann.accept(&mut desk, &customer.session).await;
    let mut page = customer.socket(0).await.expect("a socket");
    assert!(page.send(&json!({"op": "send", "id": "m1", "text": "still served"})).await);
    page.wait_ack("m1").await;
    desk.wait_message("still served").await;
    let each = (resident_kib(&node).await - before) / IDLE_CONNECTIONS as f64;
    println!(
        "opened {IDLE_CONNECTIONS} idle connections in {opened:?} ({each:.1} KiB each); a new conversation took {:?}",
        began.elapsed()
    );
    drop(idle);
    until("all connections to be closed", || async { (open_connections(&node).await < 100.0).then_some(()) })
        .await;
}

#[tokio::test]
async fn connections_over_the_limit_are_rejected_and_existing_ones_work() {
    let node = NodePlan::new().env("HOLDFAST_LISTEN__PUBLIC__CONNECTIONS", "50").start().await;
    let customer = Customer::create(&node, "support").await;
    let mut page = customer.socket(0).await.expect("a socket");
    until("only the WebSocket to be open", || async { (open_connections(&node).await <= 1.0).then_some(()) })
        .await;
    let mut idle = open_idle(address(&node), 49).await;
    until("all connections to be accepted", || async {
        (open_connections(&node).await >= 50.0).then_some(())
    })
    .await;
    for _ in 0..5 {
        let response = raw_response(address(&node)).await;
        assert!(response.is_empty() || response.starts_with("HTTP/1.1 503 "), "{response}");
    }
    assert!(page.send(&json!({"op": "send", "id": "m1", "text": "inside already"})).await);
    page.wait_ack("m1").await;
    // The limit of the public listener does not affect the ops listener.
    assert_eq!(
        http_request("GET", &format!("{}/readyz", node.ops_url())).send().await.status,
        200,
        "expected readiness"
    );
    idle.truncate(10);
    until("a free connection slot", || async {
        raw_response(address(&node)).await.starts_with("HTTP/1.1 200 ").then_some(())
    })
    .await;
    customer.send("m2", "room again").await.ok_json();
}
