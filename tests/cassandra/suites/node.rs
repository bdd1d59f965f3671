//! Runs the real binary against Cassandra: a missing schema, an outage, and a second node on the same
//! keyspace.

#![expect(clippy::disallowed_methods, reason = "the test spawns its TCP relay directly on tokio")]

use std::net::{SocketAddr, ToSocketAddrs as _};
use std::process::{Command, ExitStatus};
use std::time::Duration;

use holdfast_testkit::http::{Response, probe};
use holdfast_testkit::node;
use holdfast_testkit::ports::ReservedPort;
use holdfast_testkit::wait::Wait;

use super::fresh::FreshKeyspace;

const TIMEOUT: Duration = Duration::from_secs(60);

/// Polls until `check` returns a value. This blocks only the test's thread, so spawned tasks keep running.
fn poll_until<T>(description: &str, mut check: impl FnMut() -> Option<T>) -> T {
    Wait::within(TIMEOUT).every(50).until(description, || Ok(check())).expect("the condition holds")
}

/// Reserves a port on a host; `None` when the host is not this machine.
fn reserve_port(host: &str) -> Option<ReservedPort> {
    (host, 0).to_socket_addrs().ok()?.find_map(|address| ReservedPort::at(address).ok())
}

struct Node {
    process: node::Node,
    _directory: tempfile::TempDir,
}

impl Node {
    fn start(fresh: &FreshKeyspace, points: &str) -> Self {
        Self::with_log(fresh, points, "")
    }

    fn with_log(fresh: &FreshKeyspace, points: &str, decision_log: &str) -> Self {
        let directory = tempfile::tempdir().expect("a temporary directory");
        let mut command = Command::new(env!("CARGO_BIN_EXE_holdfast"));
        command.args(["serve", "--demo", "--store", "cassandra", "--contact-points", points]);
        command.args(["--data", "data"]).current_dir(directory.path());
        command.env("HOLDFAST_STORE__CASSANDRA__DATACENTER", &fresh.options.datacenter);
        command.env("HOLDFAST_STORE__CASSANDRA__ALLOW_UNSYNCED_COMMITLOG", "true");
        command.env("HOLDFAST_STORE__CASSANDRA__KEYSPACE", &fresh.options.keyspace);
        command.env("HOLDFAST_DECISION_LOG__URL", decision_log);
        let mut process = node::Node::new(command, directory.path().join("log"));
        process.spawn().expect("the binary starts");
        Self { process, _directory: directory }
    }

    /// Status and body of a probe; `None` without a response.
    fn get(&self, path: &str) -> Option<(u16, String)> {
        probe(self.process.listeners.ops, path, None).ok().map(|Response { status, body }| (status, body))
    }

    fn wait_until_ready(&self) {
        poll_until("a node to be ready", || node::is_ready(self.process.listeners.ops).then_some(()));
    }

    fn wait_for_metric(&self, line: &str) {
        poll_until(line, || self.get("/metrics").filter(|(_, text)| text.lines().any(|found| found == line)));
    }

    fn wait_for_exit(&mut self) -> ExitStatus {
        poll_until("a node to end", || self.process.exit_status().expect("its status should be readable"))
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn missing_schema_error_names_the_command_to_run() {
    let Some(fresh) = FreshKeyspace::for_test("tables").await else { return };
    let mut node = Node::start(&fresh, &fresh.options.contact_points.join(","));
    assert_eq!(node.wait_for_exit().code(), Some(1));
    assert!(node.process.log().contains("run holdfast schema apply"), "{}", node.process.log());
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn second_node_stops_idle_first_node() {
    let Some(fresh) = FreshKeyspace::for_test("second").await else { return };
    fresh.apply_schema().await;
    let points = fresh.options.contact_points.join(",");
    let log = tempfile::tempdir().expect("a temporary directory");
    let log = log.path().to_str().expect("UTF-8");
    let mut first = Node::with_log(&fresh, &points, log);
    first.wait_until_ready();
    first.wait_for_metric("holdfast_store_assumption{code=\"redundancy\"} 1");
    let mut second = Node::with_log(&fresh, &points, log);
    second.wait_until_ready();
    assert_eq!(first.wait_for_exit().code(), Some(holdfast_runtime::EXIT_UNRECOVERABLE));
    assert!(second.process.stop(TIMEOUT).expect("the node should exit").success());
}

/// Relays TCP connections to a server until dropped.
async fn relay_tcp(from: SocketAddr, to: String) {
    let listener = tokio::net::TcpListener::bind(from).await.expect("the port is free again");
    let mut relays = tokio::task::JoinSet::new();
    while let Ok((mut here, _)) = listener.accept().await {
        let to = to.clone();
        relays.spawn(async move {
            if let Ok(mut there) = tokio::net::TcpStream::connect(to).await {
                // Either side may close the connection.
                let _ = tokio::io::copy_bidirectional(&mut here, &mut there).await;
            }
        });
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn node_waits_for_cassandra_and_survives_outage() {
    let Some(fresh) = FreshKeyspace::for_test("away").await else { return };
    let server = fresh.options.contact_points.first().expect("there should be a contact point").clone();
    // The driver uses the server's IP address with the contact point's port, so the relay must listen there.
    let host = server.rsplit_once(':').map_or(server.as_str(), |(host, _)| host);
    let one = fresh.session.get_cluster_state().get_nodes_info().len() == 1;
    let Some(port) = reserve_port(host).filter(|_| one) else {
        eprintln!("\n!!! SKIPPED: needs a single server on this machine\n");
        return;
    };
    let forwarded = port.address();
    fresh.apply_schema().await;
    let node = Node::start(&fresh, &forwarded.to_string());
    let starting = || node.get("/readyz").filter(|(_, body)| body.contains("waiting for Cassandra"));
    let (status, body) = poll_until("the node to report that it is waiting for Cassandra", starting);
    assert!(status == 503 && body.contains("\"phase\":\"starting\""), "{status} {body}");
    assert_eq!(node.get("/livez").map(|(status, _)| status), Some(200));

    let way = tokio::spawn(relay_tcp(forwarded, server.clone()));
    node.wait_until_ready();
    node.wait_for_metric("holdfast_cassandra_connected 1");
    way.abort();
    assert!(way.await.expect_err("the relay was aborted").is_cancelled());
    node.wait_for_metric("holdfast_cassandra_circuit_open 1");
    assert_eq!(node.get("/readyz").map(|(status, _)| status), Some(200), "the node must stay ready");

    let _way = tokio::spawn(relay_tcp(forwarded, server));
    node.wait_for_metric("holdfast_cassandra_circuit_open 0");
    node.wait_for_metric("holdfast_cassandra_connected 1");
}
