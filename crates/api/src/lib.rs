//! The API layer: routes, sockets, authentication and pages. It reaches conversations only through
//! [`shard::api::SessionRouter`], and keeps no durable state. The server exports it as `holdfast::edge`.
//!
//! It imports `outbound`, the layers up to `shard-api` and the feature crates, but not `shard`. Start at
//! [`public`], and then read `acts/handlers.rs`.
//!
//! | Module | Purpose |
//! |---|---|
//! | [`api`] | The public routes, and what staff routes share with them |
//! | [`mod@staff`] | The staff routes; the console's are in `admin/`, invitations and resets in `sign_in/` |
//! | [`acts`] | The routes and socket operations that change a session |
//! | [`channels`] | The webhooks of messaging providers, and the status of channels |
//! | [`files`] | Uploads and downloads; `relay.rs` passes them through an edge |
//! | `gms` | The chat API of Genesys Mobile Services, for existing clients |
//! | [`live`] | WebSocket connections, followers and page sizes |
//! | [`transcript`] | Transcripts as JSON and XML, records as CSV |
//! | [`auth`] | Tokens, keys, passwords, single sign-on and rate limits; `access/` decides when access ends |
//! | [`policy`] | Who may do what (`rules/`), and the only way to customer data |
//! | [`responses`] | Standard responses: parsing, search and rendering |
//! | [`http`] | Body limits, parameters, the budget for unread output, and the queues of exports and reports |
//! | [`resource`], [`mod@openapi`] | How routes are declared; the documents made from them |
//! | [`pages`] | The built-in web pages |
//! | `scenes` | Runs flows on a simulated clock, for `holdfast flow test` and the console |

pub mod acts;
pub mod api;
pub mod auth;
pub mod channels;
pub mod files;
mod gms;
pub mod http;
pub mod live;
pub mod openapi;
pub mod pages;
pub mod policy;
pub mod resource;
pub mod responses;
pub mod scenes;
mod shared;
pub mod staff;
pub mod transcript;

use std::sync::Arc;

use axum::{Extension, Router, middleware};
pub use gms::{Relay, answer_relayed, fuzzed as gms_fuzzed};
use holdfast_outbound::json::errors::{Code, Problem};
use holdfast_shard_api::api::StaffRouter;
use http::layers::{Surface, around};
pub use shared::{ApiState, Audit, AuditLine};

/// The public listener: customers, and nothing else.
pub fn public(shared: Arc<ApiState>) -> Router {
    let routes = openapi::documented(Surface::Public);
    let routes = match shared.file_relay.get() {
        Some(_) => {
            routes.route_layer(middleware::from_fn_with_state(Arc::clone(&shared), files::relay::intercept))
        }
        None => routes,
    };
    let routes = routes.merge(channels::webhook_routes()).merge(pages::public()).fallback(gms::serve);
    let cross_origin = middleware::from_fn_with_state(Arc::clone(&shared), gms::cross_origin);
    around(routes, Surface::Public, shared).layer(cross_origin)
}

/// The routes that a node serves to edges: the public file routes, which require a customer token, and the
/// providers' webhooks and the current session, which require signatures.
pub fn files_of_edges(shared: Arc<ApiState>) -> Router {
    let routes =
        Router::from(api::files::routes().merge(api::current::routes())).merge(channels::webhook_routes());
    around(routes.fallback(gms::serve_files), Surface::Public, shared)
}

/// The staff listener: agents, supervisors, integrations. `frame_ancestors` may embed the desk.
pub fn staff(shared: Arc<ApiState>, router: Arc<dyn StaffRouter>, frame_ancestors: &[String]) -> Router {
    let routes = authenticated(openapi::documented(Surface::Staff), &shared);
    let routes = routes.merge(pages::staff(frame_ancestors)).fallback(no_route);
    let routes =
        routes.layer(middleware::from_fn_with_state(Arc::clone(&shared), staff::admin::config::hide_if_off));
    around(routes, Surface::Staff, shared).layer(Extension(policy::Backend::new(router)))
}

/// The admin API of the ops listener.
pub fn admin(shared: Arc<ApiState>, router: Arc<dyn StaffRouter>) -> Router {
    let routes = authenticated(openapi::admin_on_ops(), &shared).fallback(no_route);
    http::layers::around_ops(routes, shared).layer(Extension(policy::Backend::new(router)))
}

/// Authenticates the caller, and then requires the role admin for the admin API.
fn authenticated(routes: Router<Arc<ApiState>>, shared: &Arc<ApiState>) -> Router<Arc<ApiState>> {
    routes
        .route_layer(middleware::from_fn_with_state(Arc::clone(&shared.runtime), http::limiter::take_turns))
        .route_layer(middleware::from_fn_with_state(Arc::clone(shared), staff::admin::guard::require_admin))
        .route_layer(middleware::from_fn_with_state(Arc::clone(shared), auth::access::guard::enforce))
}

async fn no_route() -> Problem {
    Code::NotFound.into()
}

/// The OpenAPI document that a listener serves at `/openapi.json`.
pub fn openapi(surface: Surface) -> String {
    openapi::api(surface).1.to_json().unwrap_or_default()
}
