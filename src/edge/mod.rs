//! The API layer: routes, sockets, authentication and pages. It reaches sessions and agents only through
//! [`crate::shard::api::SessionRouter`], and keeps no durable state.
//!
//! | module | what it is |
//! |---|---|
//! | [`api`] | the public routes, and what staff routes share with them |
//! | [`mod@staff`] | the staff routes |
//! | [`gms`] | the chat API of Genesys Mobile Services, for clients that exist |
//! | [`live`] | WebSocket connections and followers |
//! | [`transcript`] | transcripts as JSON and XML, records as CSV |
//! | [`auth`] | tokens, keys, passwords, identities |
//! | [`responses`] | standard responses: read, found, filled in |
//! | [`http`] | bodies, parameters, ids, layers |
//! | [`pages`] | pages and the OpenAPI documents |

pub mod api;
pub mod auth;
mod drain;
pub mod files;
mod gms;
pub mod http;
pub mod live;
pub mod pages;
pub mod responses;
mod shared;
pub mod staff;
pub mod transcript;

use std::sync::Arc;

use axum::routing::get;
use axum::{Extension, Router, middleware};

use crate::json::errors::{Code, Problem};
use crate::shard::api::StaffRouter;
pub use gms::{Relay, answer_relayed, fuzzed as gms_fuzzed};
use http::layers::{Surface, around};
pub use shared::{ApiState, Audit, AuditLine};

/// The public listener: customers, and nothing else.
pub fn public(shared: Arc<ApiState>) -> Router {
    let routes = pages::openapi::documented(api::routes(), Surface::Public);
    let routes = match shared.file_relay.get() {
        Some(_) => {
            routes.route_layer(middleware::from_fn_with_state(Arc::clone(&shared), files::relay::intercept))
        }
        None => routes,
    };
    let routes = routes.merge(pages::routes(Surface::Public)).fallback(gms::serve);
    let cross_origin = middleware::from_fn_with_state(Arc::clone(&shared), gms::cross_origin);
    around(routes, Surface::Public, shared).layer(cross_origin)
}

/// What a node answers edges: the public routes of files, which ask for a customer's token as everywhere, and no others.
pub fn files_of_edges(shared: Arc<ApiState>) -> Router {
    let routes = Router::new()
        .route("/v1/sessions/{session}/files", get(api::files::limits).post(api::files::upload))
        .route("/v1/sessions/{session}/files/{seq}", get(api::files::link).delete(api::files::remove))
        .route("/v1/files/{link}", get(api::files::download));
    around(routes.fallback(gms::serve_files), Surface::Public, shared)
}

/// The staff listener: agents, supervisors, integrations. It needs the `StaffRouter` too.
pub fn staff(shared: Arc<ApiState>, router: Arc<dyn StaffRouter>) -> Router {
    let routes = pages::openapi::documented(staff::routes(), Surface::Staff);
    let enforce = middleware::from_fn_with_state(Arc::clone(&shared), auth::access::guard::enforce);
    let routes = routes.route_layer(enforce);
    let routes = routes.merge(pages::routes(Surface::Staff)).fallback(no_route);
    around(routes, Surface::Staff, shared).layer(Extension(router))
}

async fn no_route() -> Problem {
    Code::NotFound.into()
}

/// The OpenAPI document of a listener, as it answers it at `/openapi.json`.
pub fn openapi(surface: Surface) -> String {
    let routes = match surface {
        Surface::Public => api::routes(),
        Surface::Staff => staff::routes(),
    };
    pages::openapi::document(routes, surface)
}
