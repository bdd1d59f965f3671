//! The routes of the ops listener: metrics, probes, and the admin routes for the configuration and the
//! cluster. This listener serves no routes for customers or agents.

mod admin;
mod body;
mod center;
pub mod channels;
pub mod cluster;
pub mod drill;
mod probes;
mod problem;
mod replay;
mod responses;
pub mod statistics;
#[cfg(test)]
mod tests;
mod trail;

use std::sync::{Arc, OnceLock};

use axum::Router;
use axum::extract::{DefaultBodyLimit, Request, State};
use axum::http::StatusCode;
use axum::http::request::Parts;
use axum::middleware::{self, Next};
use axum::response::{IntoResponse as _, Response};
use axum::routing::get;
pub use cluster::ClusterAdmin;
use holdfast_api::http::limiter::limit_concurrency;
use holdfast_api::policy::request::Origin;
use holdfast_api::routes::openapi::describe;
use holdfast_audit::AuditLog;
use holdfast_base::limits;
use holdfast_files::Files;
use holdfast_integrations::channels::Channels;
use holdfast_runtime::Runtime;
use holdfast_shard_api::StaffRouter;
pub use problem::Problem;
use tower::ServiceExt as _;
use utoipa::PartialSchema as _;
use utoipa::openapi::OpenApi;

use crate::lifecycle::Lifecycle;
use crate::listeners::REQUEST_ID_HEADER;
use crate::settings::Role;

/// An authenticated caller.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Caller {
    /// The sign-in name or API key name, for the audit log.
    pub name: String,
    pub is_admin: bool,
}

/// Authenticates the bearer token of a request.
pub trait Authenticator: Send + Sync + 'static {
    /// The caller, or `None` if the token or key is invalid or expired.
    fn authenticate(&self, bearer: &str) -> Option<Caller>;

    /// Where a request came from, for audit entries.
    fn origin(&self, _request: &Parts) -> Origin {
        Origin::default()
    }
}

/// A readiness check in addition to the lifecycle phase. The error says why the node is not ready.
pub type ReadinessCheck = Arc<dyn Fn() -> Result<(), String> + Send + Sync>;

/// The backend of the admin routes. The backend is available once the store is open.
pub struct AdminBackend {
    /// Reads and applies the configuration.
    pub router: Arc<dyn StaffRouter>,
    pub files: Option<Files>,
    pub channels: Option<Arc<Channels>>,
    pub authenticator: Arc<dyn Authenticator>,
    /// The operations on the cluster; `None` on a single node.
    pub cluster: Option<Arc<dyn ClusterAdmin>>,
    pub drills_enabled: bool,
    /// The routes under `/v1/admin`.
    pub admin_api: Router,
    pub audit_log: Option<AuditLog>,
}

/// The shared state of the ops routes.
#[derive(Clone)]
pub struct Ops {
    lifecycle: Lifecycle,
    runtime: Arc<dyn Runtime>,
    backend: Arc<OnceLock<AdminBackend>>,
    readiness_check: Arc<OnceLock<ReadinessCheck>>,
    drill_lock: drill::DrillLock,
}

impl Ops {
    /// The state of a node that has not started yet.
    #[must_use]
    pub fn new(lifecycle: Lifecycle, runtime: Arc<dyn Runtime>) -> Self {
        Self {
            lifecycle,
            runtime,
            backend: Arc::default(),
            readiness_check: Arc::default(),
            drill_lock: drill::DrillLock::default(),
        }
    }

    /// Sets the additional check of `/readyz`.
    pub fn set_readiness_check(&self, check: ReadinessCheck) {
        let _ = self.readiness_check.set(check);
    }

    /// Enables the admin routes.
    pub fn enable_admin_routes(&self, backend: AdminBackend) {
        let router = Arc::clone(&backend.router);
        holdfast_metrics::before_scrape(move || {
            let version = i64::try_from(router.center().version).unwrap_or(i64::MAX);
            holdfast_metrics::process().config_version.set(version);
        });
        let _ = self.backend.set(backend);
    }

    /// The routes for this role. An edge has only metrics and probes.
    pub fn router(&self, role: Role) -> Router {
        let probes = Router::new()
            .route("/metrics", get(metrics_page))
            .route("/livez", get(probes::live))
            .route("/readyz", get(probes::ready));
        let routes = match role {
            Role::Node => probes.merge(
                admin_routes()
                    .route_layer(middleware::from_fn_with_state(Arc::clone(&self.runtime), limit_concurrency))
                    .route_layer(middleware::from_fn_with_state(
                        self.clone(),
                        body::require_admin_for_large_body,
                    ))
                    .route_layer(middleware::from_fn_with_state(self.clone(), trail::record_rejections)),
            ),
            Role::Edge => probes,
        };
        routes
            .fallback(move |State(ops): State<Self>, request: Request| fallback(ops, role, request))
            .method_not_allowed_fallback(|| async {
                Problem::new(
                    StatusCode::METHOD_NOT_ALLOWED,
                    "method_not_allowed",
                    "method not allowed for this path",
                )
            })
            .layer(DefaultBodyLimit::max(limits::CENTER_CONFIG_BYTES))
            .layer(middleware::from_fn_with_state(self.clone(), count_request))
            .with_state(self.clone())
    }

    fn backend(&self) -> Result<&AdminBackend, Problem> {
        self.backend.get().ok_or_else(|| {
            Problem::new(StatusCode::SERVICE_UNAVAILABLE, "closing", "this node is starting; retry shortly")
                .with_retry_after(1)
        })
    }
}

/// Forwards requests to the admin API, whose router exists only once the store is open. This handler is the
/// fallback of the ops router, because a wildcard route would pass an extra path parameter to the admin API's
/// handlers.
async fn fallback(ops: Ops, role: Role, request: Request) -> Result<Response, Problem> {
    if role == Role::Edge || !holdfast_api::routes::admin::is_admin_path(request.uri().path()) {
        return Err(Problem::new(StatusCode::NOT_FOUND, "not_found", "path not found"));
    }
    let api = ops.backend()?.admin_api.clone();
    Ok(api.oneshot(request).await.into_response())
}

fn admin_routes() -> Router<Ops> {
    configuration_api()
        .0
        .merge(drill::routes())
        .merge(cluster::routes())
        .merge(replay::routes())
        .merge(channels::routes())
        .merge(statistics::routes())
}

fn configuration_api() -> (Router<Ops>, OpenApi) {
    let about = "Endpoints of the ops listener for admins to read and change the configuration. This listener \
                 also serves the routes under /v1/admin that the staff API describes.";
    describe(center::routes().merge(responses::routes()).merge(drill::verdict::routes()), "admin", about)
}

/// The OpenAPI document of the configuration routes, and of the admin routes that only this listener serves.
pub fn openapi() -> String {
    let mut document = configuration_api().1;
    document.merge(holdfast_api::routes::openapi::ops_only_document());
    document.components.get_or_insert_default().schemas.insert("Problem".into(), problem::Body::schema());
    document.to_json().unwrap_or_default()
}

async fn metrics_page() -> ([(&'static str, &'static str); 1], Vec<u8>) {
    ([("content-type", "text/plain; version=0.0.4; charset=utf-8")], holdfast_metrics::scrape())
}

/// Counts each request by its outcome, and copies the request's id to the response.
async fn count_request(State(ops): State<Ops>, request: Request, next: Next) -> Response {
    let began = ops.runtime.monotonic_nanos();
    let id = request.headers().get(REQUEST_ID_HEADER).cloned();
    let mut response = next.run(request).await;
    if let Some(id) = id {
        response.headers_mut().insert(REQUEST_ID_HEADER, id);
    }
    let status = response.status();
    let outcome = match status {
        _ if status.is_success() => "ok",
        StatusCode::SERVICE_UNAVAILABLE => "unknown",
        _ if status.is_server_error() => "failed",
        _ => "refused",
    };
    let nanos = ops.runtime.monotonic_nanos().saturating_sub(began);
    holdfast_metrics::record_request("ops", outcome, std::time::Duration::from_nanos(nanos).as_secs_f64());
    response
}
