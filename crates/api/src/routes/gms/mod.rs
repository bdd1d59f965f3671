//! Implements version 2 of the Genesys Mobile Services (GMS) chat API, so that existing clients work
//! unchanged. Every GMS operation maps to a public API operation, and a node keeps no state that another node
//! would need to continue a chat. This module never sends an event type that GMS clients do not know.

mod answer;
mod attributes;
mod chat;
mod comet;
mod files;
pub(crate) mod form;
pub mod fuzzed;
mod operations;
mod payload;
mod rest;
mod upstream;

use std::sync::Arc;

use axum::extract::{Request, State};
use axum::http::{HeaderMap, HeaderValue, Method, StatusCode, header};
use axum::middleware::Next;
use axum::response::{IntoResponse, Response};
pub use comet::{Clients, Relay, handle_relayed};
use holdfast_api_types::errors::{Code, Problem};
use holdfast_api_types::gms::{events, position};
use holdfast_config::center::Center;

use crate::policy::ApiState;

/// The rest of a path after the configured GMS prefix; `None` for any other path.
fn strip_gms_prefix<'a>(center: &Center, path: &'a str) -> Option<&'a str> {
    let gms = center.gms.as_ref()?;
    path.strip_prefix('/')?.strip_prefix(gms.prefix.as_str())?.strip_prefix('/')
}

/// The router's fallback. The GMS prefix is configurable, so GMS paths cannot be static routes.
pub async fn serve(State(state): State<Arc<ApiState>>, request: Request) -> Response {
    let center = state.center();
    let path = request.uri().path().to_owned();
    let Some(rest) = strip_gms_prefix(&center, &path) else {
        return Problem::from(Code::NotFound).into_response();
    };
    let (parts, body) = request.into_parts();
    if comet::is_comet(rest) {
        return comet::handle(&state, &center, rest, parts, body).await.into_response();
    }
    rest::handle(&state, &center, rest, parts, body).await
}

/// Like [`serve`], but only for file requests.
pub async fn serve_files(State(state): State<Arc<ApiState>>, request: Request) -> Response {
    let route = strip_gms_prefix(&state.center(), request.uri().path()).map(rest::Route::parse);
    if route.is_some_and(|route| route.is_file_operation()) {
        return serve(State(state), request).await;
    }
    Problem::from(Code::NotFound).into_response()
}

/// CORS middleware that allows any origin to call the GMS API. Some clients send cookies, and browsers do not
/// accept the origin `*` for such requests. The response therefore echoes the request's origin. Echoing is
/// safe because cookies are not used for authentication.
pub async fn cross_origin(State(state): State<Arc<ApiState>>, request: Request, next: Next) -> Response {
    let origin = request.headers().get(header::ORIGIN).cloned();
    let (Some(origin), Some(_)) = (origin, strip_gms_prefix(&state.center(), request.uri().path())) else {
        return next.run(request).await;
    };
    let wanted = request.headers().get(header::ACCESS_CONTROL_REQUEST_HEADERS).cloned();
    let mut response = if request.method() == Method::OPTIONS {
        let mut response = StatusCode::NO_CONTENT.into_response();
        let headers = response.headers_mut();
        headers.insert(header::ACCESS_CONTROL_ALLOW_METHODS, HeaderValue::from_static("GET, POST, OPTIONS"));
        headers.insert(header::ACCESS_CONTROL_MAX_AGE, HeaderValue::from_static("86400"));
        wanted.map(|wanted| headers.insert(header::ACCESS_CONTROL_ALLOW_HEADERS, wanted));
        response
    } else {
        next.run(request).await
    };
    allow_origin(response.headers_mut(), origin);
    response
}

fn allow_origin(headers: &mut HeaderMap, origin: HeaderValue) {
    headers.insert(header::ACCESS_CONTROL_ALLOW_ORIGIN, origin);
    headers.insert(header::ACCESS_CONTROL_ALLOW_CREDENTIALS, HeaderValue::from_static("true"));
    headers.append(header::VARY, HeaderValue::from_static("origin"));
}
