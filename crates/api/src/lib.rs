//! The API layer: routes, sockets, authentication and pages. It reaches conversations only through
//! [`holdfast_shard_api::SessionRouter`], and keeps no durable state.
//!
//! It imports `integrations`, the layers below it and the feature crates, but not `shard`. Start at
//! [`public_router`], and then read `acts/handlers.rs`.
//!
//! Each module uses only those above it.
//!
//! | Module | Purpose |
//! |---|---|
//! | [`http`] | Bodies, parameters, page sizes, the budget for unread output, and the queues of exports |
//! | [`auth`] | Tokens, keys, passwords, single sign-on and rate limits |
//! | [`responses`] | Standard responses: parsing, search and rendering |
//! | [`policy`] | [`ApiState`], who may do what (`rules/`), and the only way to customer data and files |
//! | [`resource`] | How routes are declared |
//! | [`transcript`] | Transcripts as JSON and XML, records as CSV |
//! | [`acts`] | The routes and socket operations that change a session |
//! | [`live`] | WebSocket connections |
//! | [`routes`] | All other routes, the pages, the OpenAPI documents and the middleware |

pub mod acts;
pub mod auth;
pub mod http;
pub mod live;
pub mod policy;
pub mod resource;
pub mod responses;
pub mod routes;
pub mod transcript;

use std::sync::Arc;

use axum::{Extension, Router, middleware};
use holdfast_api_types::errors::{Code, Problem};
use holdfast_shard_api::StaffRouter;

use self::http::Surface;
pub use self::policy::{ApiState, AuditLine, AuditSink};
pub use self::routes::gms::{Relay, fuzzed as gms_fuzzed, handle_relayed};
use self::routes::layers::{with_middleware, with_ops_middleware};
use self::routes::{admin, customer, gms, openapi, pages, providers};

/// The public listener: customers, and nothing else.
pub fn public_router(state: Arc<ApiState>) -> Router {
    let routes = openapi::routes_with_docs(Surface::Public);
    let routes = match state.file_relay.get() {
        Some(_) => routes.route_layer(middleware::from_fn_with_state(
            Arc::clone(&state),
            policy::files::relay::relay_file_requests,
        )),
        None => routes,
    };
    let routes = routes.merge(providers::webhook_routes()).merge(pages::public_pages()).fallback(gms::serve);
    let cross_origin = middleware::from_fn_with_state(Arc::clone(&state), gms::cross_origin);
    with_middleware(routes, Surface::Public, state).layer(cross_origin)
}

/// The routes that a node serves to edges: the public file routes, which require a customer token, the
/// providers' webhooks and a customer's sessions, which require signatures, and the public articles.
pub fn router_for_edges(state: Arc<ApiState>) -> Router {
    let routes =
        customer::files::routes().merge(customer::current::routes()).merge(customer::articles::routes());
    let routes = Router::from(routes).merge(providers::webhook_routes());
    with_middleware(routes.fallback(gms::serve_files), Surface::Public, state)
}

/// The staff listener: agents, supervisors, integrations. `frame_ancestors` may embed the desk.
pub fn staff_router(
    state: Arc<ApiState>,
    router: Arc<dyn StaffRouter>,
    frame_ancestors: &[String],
) -> Router {
    let routes = authenticated(openapi::routes_with_docs(Surface::Staff), &state);
    let routes = routes.merge(pages::staff_pages(frame_ancestors)).fallback(no_route);
    let routes = routes.layer(middleware::from_fn_with_state(Arc::clone(&state), admin::config::hide_if_off));
    with_middleware(routes, Surface::Staff, state).layer(Extension(policy::Backend::new(router)))
}

/// The admin API of the ops listener.
pub fn admin_router(state: Arc<ApiState>, router: Arc<dyn StaffRouter>) -> Router {
    let routes = authenticated(openapi::admin_on_ops(), &state).fallback(no_route);
    with_ops_middleware(routes, state).layer(Extension(policy::Backend::new(router)))
}

/// Authenticates the caller, and then requires the role admin for the admin API.
fn authenticated(routes: Router<Arc<ApiState>>, state: &Arc<ApiState>) -> Router<Arc<ApiState>> {
    routes
        .route_layer(middleware::from_fn_with_state(
            Arc::clone(&state.runtime),
            http::limiter::limit_concurrency,
        ))
        .route_layer(middleware::from_fn_with_state(Arc::clone(state), admin::guard::require_admin))
        .route_layer(middleware::from_fn_with_state(Arc::clone(state), policy::access::guard::enforce))
}

async fn no_route() -> Problem {
    Code::NotFound.into()
}

/// The OpenAPI document that a listener serves at `/openapi.json`.
pub fn openapi(surface: Surface) -> String {
    openapi::routes_and_document(surface).1.to_json().unwrap_or_default()
}
