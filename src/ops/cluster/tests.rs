//! Tests of the cluster routes, using a fake `ClusterAdmin` that records its calls.

use axum::body::{Body, to_bytes};
use axum::http::{Request, StatusCode};
use holdfast_runtime::SystemRuntime;
use holdfast_shard_api::StaffRouter;
use parking_lot::Mutex;
use tower::ServiceExt as _;

use super::super::{Authenticator, Caller};
use super::*;
use crate::lifecycle::Lifecycle;
use crate::settings::Role;

/// Operations succeed for `n1`, are rejected for `n2`, and have an unknown outcome for `n3`.
#[derive(Default)]
struct RecordingAdmin(Mutex<Vec<(NodeOperation, String)>>);

impl ClusterAdmin for RecordingAdmin {
    fn report(&self) -> Report {
        Report {
            node: "n1".into(),
            release: "1".into(),
            at: 1,
            generation: 1,
            level: 1,
            raft: Raft::default(),
            nodes: vec![Node { name: "n1".into(), ..Node::default() }],
            shards: Vec::new(),
            edges: 0,
            cluster: String::new(),
            store: None,
            takeovers: Vec::new(),
        }
    }

    fn change_node(&self, operation: NodeOperation, node: &str) -> BoxFuture<Result<bool, OperationError>> {
        self.0.lock().push((operation, node.to_owned()));
        let done = match node {
            "n1" => Ok(operation == NodeOperation::Drain),
            "n2" => Err(OperationError::WrongState("it is up".into())),
            "n3" => Err(OperationError::UnknownOutcome("no answer".into())),
            _ => Err(OperationError::NoSuchNode),
        };
        Box::pin(std::future::ready(done))
    }
}

/// Accepts the tokens `admin` and `ann`. Only `admin` has the admin role.
struct TestTokens;

impl Authenticator for TestTokens {
    fn authenticate(&self, bearer: &str) -> Option<Caller> {
        let admin = bearer == "admin";
        (admin || bearer == "ann").then(|| Caller { name: bearer.to_owned(), is_admin: admin })
    }
}

async fn ops_router(cluster: Option<Arc<dyn ClusterAdmin>>) -> Router {
    let runtime = SystemRuntime::start();
    let ops = Ops::new(Lifecycle::default(), runtime.clone());
    ops.enable_admin_routes(AdminBackend {
        router: unused_router().await,
        authenticator: Arc::new(TestTokens),
        cluster,
        files: None,
        channels: None,
        drills_enabled: true,
        admin_api: Router::new(),
        audit_log: None,
    });
    ops.router(Role::Node)
}

async fn unused_router() -> Arc<dyn StaffRouter> {
    holdfast_shard::start(SystemRuntime::start(), crate::temporary_store::store(), 1)
        .await
        .expect("the shards must start")
        .router
}

async fn send_request(
    router: &Router,
    (method, path): (&str, &str),
    bearer: &str,
    body: &str,
) -> (StatusCode, String) {
    let request = Request::builder().method(method).uri(path);
    let request = request.header("authorization", format!("Bearer {bearer}"));
    let request = request.body(Body::from(body.to_owned())).expect("a request");
    let response = router.clone().oneshot(request).await.expect("a response");
    let status = response.status();
    let body = to_bytes(response.into_body(), 1 << 20).await.expect("a body");
    (status, String::from_utf8(body.to_vec()).expect("text"))
}

const ROUTES: [(&str, &str); 5] = [
    ("GET", "/cluster.json"),
    ("POST", "/cluster/promote"),
    ("POST", "/cluster/drain"),
    ("POST", "/cluster/undrain"),
    ("POST", "/cluster/remove"),
];

#[tokio::test]
async fn only_an_admin_can_read_or_change_the_cluster() {
    let recorder = Arc::<RecordingAdmin>::default();
    let router = ops_router(Some(recorder.clone())).await;
    for route in ROUTES {
        let body = r#"{"node":"n1"}"#;
        assert_eq!(
            send_request(&router, route, "nobody", body).await.0,
            StatusCode::UNAUTHORIZED,
            "{route:?}"
        );
        assert_eq!(send_request(&router, route, "ann", body).await.0, StatusCode::FORBIDDEN, "{route:?}");
    }
    assert!(recorder.0.lock().is_empty(), "a rejected request must not reach the cluster");
    for route in ROUTES {
        assert_eq!(
            send_request(&router, route, "admin", r#"{"node":"n1"}"#).await.0,
            StatusCode::OK,
            "{route:?}"
        );
    }
    let done: Vec<NodeOperation> = recorder.0.lock().iter().map(|(operation, _)| *operation).collect();
    assert_eq!(
        done,
        [NodeOperation::Promote, NodeOperation::Drain, NodeOperation::Undrain, NodeOperation::Remove]
    );
}

#[tokio::test]
async fn each_outcome_of_an_operation_has_its_status_and_code() {
    let router = ops_router(Some(Arc::<RecordingAdmin>::default())).await;
    let drain = ("POST", "/cluster/drain");
    for (body, status, code) in [
        (r#"{"node":"n1"}"#, StatusCode::OK, r#""outcome":"done""#),
        (r#"{"node":"n2"}"#, StatusCode::CONFLICT, "not_now"),
        (r#"{"node":"n3"}"#, StatusCode::SERVICE_UNAVAILABLE, "unknown"),
        (r#"{"node":"n9"}"#, StatusCode::NOT_FOUND, "no_such_node"),
        (r#"{"name":"n1"}"#, StatusCode::BAD_REQUEST, "malformed"),
        ("", StatusCode::BAD_REQUEST, "malformed"),
    ] {
        let (found, text) = send_request(&router, drain, "admin", body).await;
        assert!(found == status && text.contains(code), "{body}: {found} {text}");
    }
    let (_, text) = send_request(&router, ("POST", "/cluster/undrain"), "admin", r#"{"node":"n1"}"#).await;
    assert!(text.contains(r#""outcome":"unchanged""#), "{text}");
}

#[tokio::test]
async fn a_single_node_rejects_the_cluster_routes() {
    let router = ops_router(None).await;
    for route in ROUTES {
        let (status, text) = send_request(&router, route, "admin", r#"{"node":"n1"}"#).await;
        assert_eq!(status, StatusCode::CONFLICT, "{route:?}");
        assert!(text.contains("no_cluster") && text.contains("embedded"), "{text}");
    }
}

#[tokio::test]
async fn the_page_has_its_assets_and_no_inline_code() {
    let router = ops_router(None).await;
    let (status, page) = send_request(&router, ("GET", "/cluster"), "", "").await;
    assert_eq!(status, StatusCode::OK);
    assert!(!page.contains("<style") && !page.contains(" style=") && !page.contains(" onclick="), "{page}");
    let named = ["src=\"", "href=\""].into_iter().flat_map(|mark| page.split(mark).skip(1));
    let named: Vec<&str> = named.filter_map(|rest| rest.split('"').next()).collect();
    let files = named.iter().filter(|name| name.starts_with("assets/"));
    let mut count = 0;
    for file in files {
        count += 1;
        assert_eq!(
            send_request(&router, ("GET", &format!("/{file}")), "", "").await.0,
            StatusCode::OK,
            "{file}"
        );
    }
    assert!(count >= 3, "{named:?}");
}
