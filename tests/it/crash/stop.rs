//! Tests that a node shuts down gracefully within its deadline, and reports the outcome in its exit code.

use axum::body::Body;
use axum::extract::Request;
use futures_util::FutureExt as _;
use holdfast_base::types::{PartyId, SessionId};
use rustix::process::Signal;
use serde_json::json;
use tokio::io::{AsyncReadExt as _, AsyncWriteExt as _};
use tokio::net::TcpStream;
use tower::ServiceExt as _;

use crate::support::http::http_request;
use crate::support::in_process::InProcess;
use crate::support::node::{NodePlan, holdfast, run};
use crate::support::wait::until;
use crate::support::{Agent, Customer, Node};

#[tokio::test]
async fn a_stop_is_graceful_and_loses_nothing() {
    let mut node = Node::start().await;
    let customer = Customer::create(&node, "support").await;
    customer.send("m1", "before the stop").await.ok_json();
    let mut socket = customer.socket(0).await.expect("a socket");
    socket.wait_message("before the stop").await;

    node.signal(Signal::TERM);
    let resume = socket.find(|frame| frame.get("resume").cloned()).await;
    assert!(resume["within_ms"].as_u64().is_some_and(|within| within > 0), "{resume}");
    assert!(socket.send(&json!({"op": "send", "id": "m2", "text": "on its way"})).await);
    socket.wait_ack("m2").await;
    assert_eq!(socket.close_code().await, 4000, "a remaining client must be told to resume");
    assert_eq!(node.wait_for_exit().await.code(), Some(0));
    assert!(!node.data_dir().join("addresses.json").exists());

    node.start_and_wait().await;
    let mut socket = customer.socket(0).await.expect("a socket");
    socket.wait_message("before the stop").await;
}

#[tokio::test]
async fn open_sockets_and_long_polls_do_not_delay_shutdown() {
    let mut node = NodePlan::new().env("HOLDFAST_STOP__DEADLINE", "15s").start().await;
    let customer = Customer::create(&node, "support").await;
    let ann = Agent::sign_in(&node, "ann").await;
    let mut desk = ann.socket().await.expect("a socket");
    let poll = customer.request("GET", "/events?from=1000&wait=60").try_send();
    let stop = async {
        desk.find(|frame| frame.get("agent").map(|_| ())).await;
        node.stop().await.code()
    };
    let (_, code) = tokio::join!(poll, stop);
    assert_eq!(code, Some(0), "the node must stop before its deadline (exit code 75 means a timeout)");
}

#[tokio::test]
async fn streams_and_polls_are_told_to_resume_before_the_listener_closes() {
    let mut node = Node::start().await;
    let customer = Customer::create(&node, "support").await;
    let events = customer.request("GET", "/events?from=0").header("accept", "text/event-stream");
    let mut stream = events.open_stream().await;
    let mut received = String::from_utf8_lossy(&stream.next_chunk().await).into_owned();
    let last = customer.events().await.last().and_then(|event| event["seq"].as_u64()).expect("a seq");
    let poll = customer.request("GET", &format!("/events?from={last}&wait=60")).send();
    let stop = async {
        node.signal(Signal::TERM);
        while !received.contains("event: resume") {
            received.push_str(&String::from_utf8_lossy(&stream.next_chunk().await));
        }
        let answer = KeepAliveConnection::open(&node.public_url()).await.head("/openapi.json").await;
        assert!(answer.starts_with("http/1.1 200") && !answer.contains("connection: close"), "{answer}");
        drop(stream);
    };
    let (page, ()) = tokio::join!(poll, stop);
    assert!(page.ok_json()["resume"]["within_ms"].as_u64() > Some(0), "{page:?}");
    assert_eq!(node.wait_for_exit().await.code(), Some(0));
}

#[tokio::test]
async fn a_keep_alive_connection_gets_its_response_with_connection_close() {
    let mut node = Node::start().await;
    let customer = Customer::create(&node, "support").await;
    // Keep a WebSocket open, so that the node is still shutting down when the second request arrives.
    let mut socket = customer.socket(0).await.expect("a socket");
    let mut connection = KeepAliveConnection::open(&node.public_url()).await;
    assert!(!connection.head("/openapi.json").await.contains("connection: close"));
    node.signal(Signal::TERM);
    socket.find(|frame| frame.get("resume").cloned()).await;
    let answer = connection.head("/openapi.json").await;
    assert!(answer.starts_with("http/1.1 200") && answer.contains("connection: close"), "{answer}");
    assert_eq!(node.wait_for_exit().await.code(), Some(0));
}

/// The test's runtime has one thread, so the WebSocket's task cannot start between the 101 response and the
/// call to `api.close()`.
#[tokio::test]
async fn a_shutdown_waits_for_a_socket_whose_task_has_not_started() {
    let inner = InProcess::start().await;
    let session = SessionId([5; 16]);
    let api = inner.api();
    let (token, _) = api.customer_token(session, PartyId(1), false);
    let handshake = Request::get(format!("/v1/sessions/{session}/ws"))
        .header("authorization", format!("Bearer {token}"))
        .header("connection", "upgrade")
        .header("upgrade", "websocket")
        .header("sec-websocket-version", "13")
        .header("sec-websocket-key", "AAAAAAAAAAAAAAAAAAAAAA==")
        .extension(hyper::upgrade::on(Request::new(())));
    let handshake = handshake.body(Body::empty()).expect("a request");
    let response = holdfast_api::public_router(api.clone()).oneshot(handshake).await.expect("a response");
    assert_eq!(response.status(), 101);

    let mut shutdown = std::pin::pin!(api.drain_sockets());
    assert!(shutdown.as_mut().now_or_never().is_none(), "the shutdown must wait for the socket");
    // The request has no real connection, so the WebSocket upgrade fails and the shutdown completes.
    shutdown.await;
    assert_eq!(api.streams.sockets.count(), 0, "a failed upgrade must not count as an open socket");
}

struct KeepAliveConnection(TcpStream);

impl KeepAliveConnection {
    async fn open(base: &str) -> Self {
        Self(TcpStream::connect(base.trim_start_matches("http://")).await.expect("a connection"))
    }

    /// Sends a HEAD request, and returns the response's status line and headers in lower case.
    async fn head(&mut self, path: &str) -> String {
        let request = format!("HEAD {path} HTTP/1.1\r\nHost: node\r\n\r\n");
        self.0.write_all(request.as_bytes()).await.expect("cannot write the request");
        let mut head = Vec::new();
        while !head.ends_with(b"\r\n\r\n") {
            head.push(self.0.read_u8().await.expect("a response"));
        }
        String::from_utf8_lossy(&head).to_lowercase()
    }
}

#[tokio::test]
async fn probes_report_draining_before_the_listeners_close() {
    let mut node = NodePlan::new().env("HOLDFAST_STOP__NOTICE", "20s").start().await;
    assert_eq!(http_request("GET", &format!("{}/readyz", node.ops_url())).send().await.status, 200);
    node.signal(Signal::TERM);
    let url = format!("{}/readyz", node.ops_url());
    until("readiness to end", || async {
        let answer = http_request("GET", &url).send().await;
        (answer.status == 503 && answer.json()["phase"] == "draining").then_some(())
    })
    .await;
    // The node keeps serving for `stop.notice` after the signal.
    Customer::create(&node, "support").await.send("m1", "still served").await.ok_json();
    assert_eq!(http_request("GET", &format!("{}/livez", node.ops_url())).send().await.status, 200);
    // A second signal stops the node immediately.
    node.signal(Signal::INT);
    assert_eq!(node.wait_for_exit().await.code(), Some(130));
}

#[tokio::test]
async fn the_error_names_an_address_that_is_in_use() {
    let node = Node::start().await;
    let directory = tempfile::tempdir().expect("a directory");
    let mut command = holdfast();
    let public = node.public_url().trim_start_matches("http://").to_owned();
    command.args(["serve", "--data", "data", "--public", &public, "--staff", "127.0.0.1:0"]);
    command.args(["--ops", "127.0.0.1:0", "--peer", "127.0.0.1:0"]).current_dir(directory.path());
    let output = run(command).await;
    let stderr = String::from_utf8_lossy(&output.stderr).into_owned();
    assert_eq!(output.status.code(), Some(2), "{stderr}");
    assert!(stderr.contains(&format!("listen.public.address: cannot listen on {public}")), "{stderr}");
}

#[tokio::test]
async fn no_other_test_can_take_the_ports_of_a_stopped_node() {
    let mut node = Node::start().await;
    assert!(node.stop().await.success());
    for url in [node.public_url(), node.staff_url(), node.ops_url(), node.addresses().peer.clone()] {
        let address = url.trim_start_matches("http://").parse().expect("an address");
        let error =
            holdfast_testkit::ports::ReservedPort::at(address).expect_err("the port must be reserved");
        assert_eq!(error.kind(), std::io::ErrorKind::AddrInUse);
    }
}

#[tokio::test]
async fn a_data_directory_that_is_in_use_is_not_modified() {
    let node = Node::start().await;
    let mut command = holdfast();
    command.args(["serve", "--public", "127.0.0.1:0", "--staff", "127.0.0.1:0", "--ops", "127.0.0.1:0"]);
    command.args(["--peer", "127.0.0.1:0", "--data"]).arg(node.data_dir()).current_dir(node.scratch_dir());
    let output = run(command).await;
    let stderr = String::from_utf8_lossy(&output.stderr).into_owned();
    assert_eq!(output.status.code(), Some(1), "{stderr}");
    assert!(stderr.contains("in use by process"), "{stderr}");
    assert!(node.data_dir().join("addresses.json").exists(), "the running node's address file must remain");
    Customer::create(&node, "support").await;
}
