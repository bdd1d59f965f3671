//! Runs nodes and edges in one process, with real links and an in-memory store. Each has its own runtime, so
//! that it can be killed separately.

use std::future::Future;
use std::net::SocketAddr;
use std::time::Duration;

use axum::Router;
use axum::body::{Body, to_bytes};
use axum::http::{Request, StatusCode};
use holdfast_api::policy::files::relay::FileRelay as _;
use holdfast_base::types::SessionId;
use holdfast_cluster::link::{Addressee, ConnectionKind, DialError, HelloError, Peer};
use holdfast_runtime::SystemRuntime;
use holdfast_shard::fence::CheckPace;
use holdfast_shard_api::place;
use holdfast_store::rows::{BoxFuture, Rows};
use holdfast_testkit::ports::ReservedPort;
use serde_json::{Value, json};
use tempfile::TempDir;
use tower::ServiceExt as _;

use super::super::initial::initialize;
use super::super::{RunningShards, build_backend, cluster};
use super::*;
use crate::cli::demo;
use crate::ops::ClusterAdmin;
use crate::temporary_store::store;

const TIMEOUT: Duration = Duration::from_secs(60);
const SECRET: &str = "a secret of edges with enough letters";

/// A simulated process with its own runtime.
pub(in crate::startup) struct Process<T> {
    runtime: Option<tokio::runtime::Runtime>,
    pub inner: T,
}

impl<T: Send + 'static> Process<T> {
    pub async fn start(starting: impl Future<Output = T> + Send + 'static) -> Self {
        let threads = tokio::runtime::Builder::new_multi_thread().worker_threads(1).enable_all().build();
        let threads = threads.expect("the runtime should be built");
        let started = tokio::time::timeout(TIMEOUT, threads.spawn(starting)).await;
        let inner = started.expect("startup should not time out").expect("startup should not panic");
        Self { runtime: Some(threads), inner }
    }
}

impl<T> Process<T> {
    /// Drops all its tasks, as in a crash.
    pub fn kill(&mut self) {
        self.runtime.take().into_iter().for_each(tokio::runtime::Runtime::shutdown_background);
    }
}

impl<T> Drop for Process<T> {
    fn drop(&mut self) {
        self.kill();
    }
}

struct Node {
    address: String,
    port: Arc<ReservedPort>,
    public: Router,
    staff: Router,
    admin: Arc<dyn ClusterAdmin>,
    _folder: TempDir,
}

fn settings(name: &str, join: &[String]) -> Settings {
    let mut settings = Settings::default();
    settings.node.name = name.to_owned();
    settings.cluster.join.0 = join.to_vec();
    settings.search.index = name == "a";
    settings.edge_secret = Some(SECRET.to_owned().into());
    settings
}

async fn start_node(rows: Arc<dyn Rows>, name: &'static str, join: Vec<String>) -> Process<Node> {
    start_node_at(rows, name, join, Arc::new(ReservedPort::loopback())).await
}

/// Binds a port, retrying while a killed process still holds it.
pub(in crate::startup) async fn bind_with_retry(address: SocketAddr) -> tokio::net::TcpListener {
    loop {
        match tokio::net::TcpListener::bind(address).await {
            Ok(socket) => return socket,
            Err(_) => tokio::task::yield_now().await,
        }
    }
}

async fn start_node_at(
    rows: Arc<dyn Rows>,
    name: &'static str,
    join: Vec<String>,
    reserved: Arc<ReservedPort>,
) -> Process<Node> {
    Process::start(async move {
        let folder = TempDir::new().expect("a temporary directory");
        let mut settings = settings(name, &join);
        settings.store.directory = folder.path().join("data");
        std::fs::create_dir(&settings.store.directory).expect("a directory");
        let socket = bind_with_retry(reserved.address()).await;
        let address = socket.local_addr().expect("the socket should be bound").to_string();
        let runtime = SystemRuntime::start();
        let lifecycle = Lifecycle::default();
        let peer = PeerSocket { socket: Some(socket), tls: None };
        let fence_checks = CheckPace { in_flight_max: 2, interval_min: Duration::ZERO };
        let settings = &settings;
        let at = &runtime;
        let join_within = TIMEOUT;
        let inputs = cluster::Inputs {
            settings,
            runtime: at,
            rows: rows.clone(),
            lifecycle: &lifecycle,
            peer,
            fence_checks,
            join_timeout: join_within,
        };
        let member = cluster::start(inputs).await.expect("the node should join its cluster");
        initialize(member.router.as_ref(), &*runtime, settings.store.kind, demo::InitialData::Demo)
            .await
            .expect("the initial configuration should be applied");
        let admin = member.admin.clone();
        let location = crate::startup::restore::open_location(settings).expect("a directory");
        let decisions =
            holdfast_decision_log::DecisionLog::new(location, true, rows.clone(), runtime.clone());
        let running = RunningShards {
            keys: None,
            relay: Some(member.relay),
            router: member.router,
            outbound: member.outbound,
            rows,
            decisions,
            rewriter: None,
            cluster: Some(member.admin),
            isolated: Some(member.isolated),
            stop: member.stop,
            close: Box::new(|| -> BoxFuture<()> { Box::pin(std::future::ready(())) }),
        };
        let BuiltBackend { public_routes: public, internal, .. } =
            build_backend(settings, runtime.clone(), running).expect("the backend should be built");
        Node {
            address,
            port: reserved,
            public,
            staff: internal.expect("a node has staff routes").staff_routes,
            admin,
            _folder: folder,
        }
    })
    .await
}

async fn start_edge(name: &'static str, join: Vec<String>) -> Process<BuiltBackend> {
    Process::start(async move {
        let settings = settings(name, &join);
        let lifecycle = Lifecycle::default();
        start(&settings, SystemRuntime::start(), &lifecycle, None).await.expect("the edge should start")
    })
    .await
}

/// Starts three nodes, and waits until each owns shards.
async fn start_three_nodes(rows: &Arc<dyn Rows>) -> Vec<Process<Node>> {
    let first = start_node(rows.clone(), "a", Vec::new()).await;
    let via = vec![first.inner.address.clone()];
    let mut nodes = vec![first];
    for name in ["b", "c"] {
        nodes.push(start_node(rows.clone(), name, via.clone()).await);
    }
    wait_until("the shards are balanced across all nodes", || {
        nodes[0].inner.admin.report().nodes.iter().filter(|node| node.shards > 60).count() == 3
    })
    .await;
    nodes
}

#[expect(clippy::disallowed_methods, reason = "the test polls in real time")]
pub(in crate::startup) async fn wait_until(description: &str, condition: impl Fn() -> bool) {
    let waited = tokio::time::timeout(TIMEOUT, async {
        while !condition() {
            tokio::time::sleep(Duration::from_millis(5)).await;
        }
    });
    assert!(waited.await.is_ok(), "timed out waiting until {description}");
}

/// Retries a request on 503, as clients do.
#[expect(clippy::disallowed_methods, reason = "the test sleeps in real time between retries")]
async fn send_with_retry(
    router: &Router,
    route: (&str, &str),
    token: &str,
    body: Option<Value>,
) -> (StatusCode, Value) {
    loop {
        let (status, response) = send_request(router, route, token, body.clone()).await;
        if status != StatusCode::SERVICE_UNAVAILABLE {
            return (status, response);
        }
        tokio::time::sleep(Duration::from_millis(20)).await;
    }
}

async fn send_request(
    router: &Router,
    (method, path): (&str, &str),
    token: &str,
    body: Option<Value>,
) -> (StatusCode, Value) {
    let request =
        Request::builder().method(method).uri(path).header("authorization", format!("Bearer {token}"));
    let request =
        request.header("content-type", "application/json").header("idempotency-key", "k".repeat(32));
    let body = body.map_or_else(Body::empty, |body| Body::from(body.to_string()));
    let response =
        router.clone().oneshot(request.body(body).expect("a valid request")).await.expect("a response");
    let status = response.status();
    let body = to_bytes(response.into_body(), 1 << 20).await.expect("a readable body");
    (status, serde_json::from_slice(&body).unwrap_or_default())
}

struct Customer {
    session: String,
    token: String,
}

impl Customer {
    async fn create(router: &Router) -> Self {
        let (status, made) =
            send_with_retry(router, ("POST", "/v1/sessions"), "", Some(json!({"service": "support"}))).await;
        assert_eq!(status, StatusCode::CREATED, "{made}");
        let text = |name: &str| made[name].as_str().expect("the field should be a string").to_owned();
        Self { session: text("session"), token: text("token") }
    }

    async fn say(&self, router: &Router, id: &str) {
        let path = format!("/v1/sessions/{}/messages", self.session);
        let body = json!({"id": id, "text": id});
        let (status, response) = send_with_retry(router, ("POST", &path), &self.token, Some(body)).await;
        assert_eq!(status, StatusCode::OK, "{id}: {response}");
    }

    /// Waits for customer messages after seq `from`, and returns their texts and the last seq.
    async fn receive_messages(&self, router: &Router, from: u64) -> (Vec<String>, u64) {
        let polling = async {
            let mut page = (Vec::new(), from);
            // A poll also ends at any other event, such as the flow's greeting.
            while page.0.is_empty() {
                page = self.poll(router, page.1).await;
            }
            page
        };
        tokio::time::timeout(TIMEOUT, polling).await.expect("a message arrives")
    }

    async fn poll(&self, router: &Router, from: u64) -> (Vec<String>, u64) {
        let path = format!("/v1/sessions/{}/events?from={from}&wait=20", self.session);
        let (status, page) = send_with_retry(router, ("GET", &path), &self.token, None).await;
        assert_eq!(status, StatusCode::OK, "{page}");
        let events = page["events"].as_array().expect("`events` should be an array").clone();
        let received =
            events.iter().filter(|event| event["id"].as_str().is_some_and(|id| id.starts_with('m')));
        let texts = received.filter_map(|event| event["text"].as_str().map(ToOwned::to_owned)).collect();
        (texts, page["next"].as_u64().expect("the seq should be a number"))
    }

    /// Reads the event stream until it ends.
    async fn read_event_stream(&self, router: &Router) -> String {
        let request = Request::get(format!("/v1/sessions/{}/events?from=0", self.session))
            .header("authorization", format!("Bearer {}", self.token))
            .header("accept", "text/event-stream");
        let response = router.clone().oneshot(request.body(Body::empty()).expect("a valid request")).await;
        let body =
            to_bytes(response.expect("a response").into_body(), 1 << 20).await.expect("a readable body");
        String::from_utf8_lossy(&body).into_owned()
    }

    fn owner_index(&self, nodes: &[Process<Node>], asked: usize) -> usize {
        let id = SessionId::parse(&self.session).expect("the session id should be valid");
        let shard = usize::from(place::shard_of_session(id, holdfast_base::limits::DEFAULT_SHARD_COUNT));
        let owner = nodes[asked].inner.admin.report().shards[shard]
            .owner
            .clone()
            .expect("the shard should have an owner");
        ["a", "b", "c"].iter().position(|name| *name == owner).expect("the owner should be a known node")
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn conversation_survives_node_and_edge_failures() {
    let rows = store();
    let mut nodes = start_three_nodes(&rows).await;
    let seeds: Vec<String> = nodes.iter().map(|node| node.inner.address.clone()).collect();
    let mut first = start_edge("dmz-1", seeds.clone()).await;
    let second = start_edge("dmz-2", vec![seeds[2].clone()]).await;
    let cleo = Customer::create(&first.inner.public_routes).await;
    for number in 0..5 {
        cleo.say(&first.inner.public_routes, &format!("m{number}")).await;
    }
    let (heard, last) = cleo.receive_messages(&first.inner.public_routes, 0).await;
    assert_eq!(heard, ["m0", "m1", "m2", "m3", "m4"]);

    // A pending long poll receives the message although the owner fails.
    let owner = cleo.owner_index(&nodes, 0);
    let router = first.inner.public_routes.clone();
    let (waited, ()) = tokio::join!(cleo.receive_messages(&router, last), async {
        nodes[owner].kill();
        cleo.say(&router, "m5").await;
    });
    assert_eq!(waited.0, ["m5"]);
    wait_until("the edge is ready with two nodes", || (first.inner.readiness_check)().is_ok()).await;

    // After the edge fails, the same token and seq work at another edge and at a node.
    first.kill();
    cleo.say(&second.inner.public_routes, "m6").await;
    assert_eq!(cleo.receive_messages(&second.inner.public_routes, waited.1).await.0, ["m6"]);
    let left = (owner + 1) % 3;
    cleo.say(&nodes[left].inner.public, "m7").await;
    let (all, _) = cleo.receive_messages(&second.inner.public_routes, 0).await;
    assert_eq!(all, ["m0", "m1", "m2", "m3", "m4", "m5", "m6", "m7"], "each message appears once, in order");
}

#[tokio::test(flavor = "multi_thread")]
async fn edge_without_nodes_fails_fast_and_recovers() {
    let rows = store();
    let mut only = start_node(rows.clone(), "a", Vec::new()).await;
    let edge = start_edge("dmz", vec![only.inner.address.clone()]).await;
    let cleo = Customer::create(&edge.inner.public_routes).await;
    cleo.say(&edge.inner.public_routes, "m0").await;
    wait_until("the node reports one connected edge", || only.inner.admin.report().edges == 1).await;
    only.kill();
    wait_until("the edge is not ready", || (edge.inner.readiness_check)().is_err()).await;
    let path = format!("/v1/sessions/{}", cleo.session);
    let asked = send_request(&edge.inner.public_routes, ("GET", &path), &cleo.token, None);
    let answered = tokio::time::timeout(Duration::from_secs(5), asked).await;
    let (status, problem) = answered.expect("an edge without nodes should fail the request promptly");
    assert_eq!(
        (status, problem["code"].as_str()),
        (StatusCode::SERVICE_UNAVAILABLE, Some("cut_off")),
        "{problem}"
    );
    let received =
        tokio::time::timeout(Duration::from_secs(5), cleo.read_event_stream(&edge.inner.public_routes)).await;
    let received = received.expect("a new stream should also end promptly");
    assert!(received.contains(r#""resume":true"#), "{received}");

    // A new node starts a new generation at the same address, and recovers the conversation from the store.
    // The edge accepts that node.
    let _next = start_node_at(rows, "a", Vec::new(), only.inner.port.clone()).await;
    wait_until("the edge is ready", || (edge.inner.readiness_check)().is_ok()).await;
    cleo.say(&edge.inner.public_routes, "m1").await;
    assert_eq!(cleo.receive_messages(&edge.inner.public_routes, 0).await.0, ["m0", "m1"]);
}

#[tokio::test(flavor = "multi_thread")]
async fn edge_serves_only_customer_routes() {
    let rows = store();
    let node = start_node(rows, "a", Vec::new()).await;
    let edge = start_edge("dmz", vec![node.inner.address.clone()]).await;
    assert!(edge.inner.internal.is_none(), "an edge has no staff or admin routes");
    for route in [
        ("POST", "/v1/sign-in"),
        ("GET", "/v1/agents/me"),
        ("GET", "/v1/records"),
        ("POST", "/v1/offers/x/accept"),
        ("GET", "/v1/config"),
        ("GET", "/cluster.json"),
        ("POST", "/cluster/drain"),
        ("GET", "/metrics"),
    ] {
        let (status, problem) = send_request(&edge.inner.public_routes, route, "", Some(json!({}))).await;
        assert_eq!(status, StatusCode::NOT_FOUND, "{route:?}: {problem}");
    }
    let cleo = Customer::create(&edge.inner.public_routes).await;
    let again = Customer::create(&node.inner.public).await;
    assert_eq!(cleo.session, again.session, "a retried creation returns the same session");
}

#[tokio::test(flavor = "multi_thread")]
async fn edge_with_wrong_secret_is_rejected_with_reason() {
    let rows = store();
    let node = start_node(rows, "a", Vec::new()).await;
    let lifecycle = Lifecycle::default();
    let mut settings = settings("dmz", std::slice::from_ref(&node.inner.address));
    settings.edge_secret = Some("another secret with enough letters".to_owned().into());
    let runtime = SystemRuntime::start();
    let starting = start(&settings, runtime, &lifecycle, None);
    tokio::select! {
        _ = starting => panic!("an edge with the wrong secret must not start"),
        () = wait_until("the edge reports the wrong secret", || {
            lifecycle.waiting_for().is_some_and(|why| why.contains("the other node has a different secret"))
        }) => {}
    }
    // The edge secret does not authenticate a node.
    let identity = Identity::new("holdfast", "thief", SECRET.as_bytes()).expect("a valid identity");
    let thief = Dialer::new(identity, None, Arc::default());
    let dialed = thief.dial(&node.inner.address, Addressee::Any, ConnectionKind::Calls).await;
    assert!(matches!(dialed, Err(DialError::Hello(HelloError::ProofRejected))), "{dialed:?}");
}

#[tokio::test(flavor = "multi_thread")]
async fn the_tunnel_of_an_edge_serves_only_file_routes() {
    let node = start_node(store(), "a", Vec::new()).await;
    let cleo = Customer::create(&node.inner.public).await;
    let identity = Identity::for_edge("holdfast", "dmz", SECRET.as_bytes()).expect("a valid identity");
    let links = Links::new(Dialer::new(identity, None, Arc::default()), Arc::new(|_, _| {}));
    links.set_peers(&[Peer::new("a", 0, &node.inner.address)]);
    let tunnels =
        files::TunnelOpener::new(links, EdgeView::start(SystemRuntime::start()), SystemRuntime::start());
    let own = |rest: &str| format!("/v1/sessions/{}/{rest}", cleo.session);
    for (path, token, status) in [
        (own("files"), cleo.token.as_str(), 200),
        (own("files"), "none", 401),
        (own("events"), &cleo.token, 404),
        ("/v1/records".to_owned(), &cleo.token, 404),
    ] {
        let request = Request::get(&path).header("authorization", format!("Bearer {token}"));
        let response = tunnels.send(request.body(Body::empty()).expect("a valid request")).await;
        assert_eq!(response.expect("a response").status(), status, "{path}");
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn a_webhook_goes_through_the_tunnel_to_a_node() {
    let node = start_node(store(), "a", Vec::new()).await;
    let edge = start_edge("dmz", vec![node.inner.address.clone()]).await;
    // Only a node knows which channels exist. An edge without a node responds with 503.
    let (status, problem) =
        send_with_retry(&edge.inner.public_routes, ("POST", "/channels/wa"), "", Some(json!({}))).await;
    assert_eq!((status, problem["code"].as_str()), (StatusCode::NOT_FOUND, Some("no_channel")));
}

#[tokio::test(flavor = "multi_thread")]
async fn a_customer_quotes_a_message_through_an_edge() {
    let node = start_node(store(), "a", Vec::new()).await;
    let edge = start_edge("dmz", vec![node.inner.address.clone()]).await;
    let cleo = Customer::create(&edge.inner.public_routes).await;
    let path = format!("/v1/sessions/{}/messages", cleo.session);
    let send = |body| send_with_retry(&edge.inner.public_routes, ("POST", &path), &cleo.token, Some(body));
    let (_, first) = send(json!({"id": "m0", "text": "First"})).await;
    let seq = first["seq"].as_u64().expect("the seq should be a number");
    let (status, response) = send(json!({"id": "m1", "text": "Second", "reply_to": seq})).await;
    assert_eq!(status, StatusCode::OK, "{response}");
}

/// Repeats a search until its response passes a check.
#[expect(clippy::disallowed_methods, reason = "the test polls in real time")]
async fn search_until(staff: &Router, token: &str, check: impl Fn(&Value) -> bool) {
    let searching = async {
        while !check(&send_request(staff, ("GET", "/v1/records?q=forwarded"), token, None).await.1) {
            tokio::time::sleep(Duration::from_millis(20)).await;
        }
    };
    tokio::time::timeout(TIMEOUT, searching).await.expect("the search gives the expected response");
}

#[tokio::test(flavor = "multi_thread")]
async fn a_node_without_an_index_forwards_searches_to_the_peer_that_has_one() {
    let mut nodes = start_three_nodes(&store()).await;
    let public = nodes[1].inner.public.clone();
    let staff = nodes[2].inner.staff.clone();
    let customer = Customer::create(&public).await;
    customer.say(&public, "forwarded").await;
    let body = json!({"agent": "sue", "password": "holdfast-demo", "device": "test"});
    let (_, signed_in) = send_with_retry(&staff, ("POST", "/v1/sign-in"), "", Some(body)).await;
    let token = signed_in["token"].as_str().expect("the sign-in should return a token");
    let leave = format!("/v1/sessions/{}/leave", customer.session);
    send_with_retry(&public, ("POST", &leave), &customer.token, Some(json!({"then": "close"}))).await;

    let snippet = json!([{"text": "forwarded", "match": true}]);
    search_until(&staff, token, |page| page["records"][0]["snippets"][0]["parts"] == snippet).await;
    nodes[0].kill();
    search_until(&staff, token, |problem| problem["code"] == "search_unavailable").await;
}
