//! The upstream GMS server that runs beside Holdfast during a migration: which requests belong to it, and how
//! they get there.

use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;

use axum::body::{Body, Bytes};
use axum::http::request::Parts;
use axum::http::{HeaderMap, header};
use axum::response::{IntoResponse, Response};
use holdfast_api_types::errors::{Code, Problem};
use holdfast_config::center::{Center, Upstream};
use holdfast_integrations::http_client::{LazyClient, describe_error};
use serde_json::Value;

use crate::http::buffer;
use crate::http::forward::without_hop_by_hop;
use crate::policy::ApiState;

/// Deadline of a request. GMS holds long polls for 30 seconds.
const TIMEOUT: Duration = Duration::from_secs(60);
const BAYEUX_RESPONSE_BYTES_MAX: usize = 4 << 20;

static CLIENT: LazyClient = LazyClient::new(|builder| builder.timeout(TIMEOUT));
/// Whether the last request failed, so that an outage is logged once.
static IS_FAILING: AtomicBool = AtomicBool::new(false);

/// The upstream server of a service. If `service` is unknown or `None`, returns the first configured upstream
/// server.
pub fn for_service<'a>(center: &'a Center, service: Option<&str>) -> Option<&'a Upstream> {
    let named = service.and_then(|named| super::operations::resolve_service(center, named, false));
    match named {
        Some((_, service)) => service.gms.as_ref(),
        None => center.services.values().find_map(|service| service.gms.as_ref()),
    }
}

/// Decides at random, by `share`, whether a new conversation starts upstream.
pub fn starts_upstream(state: &ApiState, server: &Upstream) -> bool {
    state.runtime.random() % 100 >= u128::from(server.share)
}

/// Whether a `secureKey` belongs to the upstream server, which is true of any key that Holdfast did not
/// issue.
pub fn owns_key(state: &ApiState, key: &str) -> bool {
    state.signer.verify(key, state.runtime.now_without_jumps()).err() == Some(Code::TokenInvalid)
}

/// Forwards a request and returns the response, both unchanged.
pub async fn forward(server: &Upstream, rest: &str, parts: &Parts, body: Bytes) -> Result<Response, Problem> {
    let query = parts.uri.query().map(|query| format!("?{query}")).unwrap_or_default();
    let parse = |url: String| reqwest::Url::parse(&url).map_err(|_| Code::NotFound);
    let base = parse(format!("{}/", server.url))?;
    let url = parse(format!("{}/{rest}{query}", server.url))?;
    // Rejects paths whose dot segments would leave the base URL.
    if !url.as_str().starts_with(base.as_str()) {
        return Err(Code::NotFound.into());
    }
    let request = client()?.request(parts.method.clone(), url).headers(without_hop_by_hop(&parts.headers));
    let response = send(request.body(body)).await?;
    IS_FAILING.store(false, Ordering::Relaxed);
    Ok(response)
}

/// Sends one Bayeux message to the server at `url`. Returns the response's headers and messages.
pub async fn send_bayeux(
    url: &str,
    headers: &HeaderMap,
    message: &Value,
) -> Result<(HeaderMap, Vec<Value>), Problem> {
    let request = client()?.post(format!("{url}/cometd")).headers(headers.clone());
    let request = request.header(header::CONTENT_TYPE, "application/json;charset=UTF-8");
    let (parts, body) = send(request.body(format!("[{message}]"))).await?.into_parts();
    let body = buffer::read(body, BAYEUX_RESPONSE_BYTES_MAX)
        .await
        .map_err(|problem| report_failure(&problem.detail))?;
    let messages = serde_json::from_slice(&body).map_err(|_| {
        report_failure(&format!("its response (HTTP {}) is not a Bayeux message list", parts.status.as_u16()))
    })?;
    IS_FAILING.store(false, Ordering::Relaxed);
    Ok((parts.headers, messages))
}

/// Logs the cause of a failure and returns the error for the client, which may retry.
pub fn report_failure(cause: &str) -> Problem {
    if !IS_FAILING.swap(true, Ordering::Relaxed) {
        tracing::warn!(error = cause, "a request to the upstream GMS server failed");
    }
    Problem { detail: "The server that hosts this chat is unavailable.".into(), ..Code::Unknown.into() }
}

fn client() -> Result<&'static reqwest::Client, Problem> {
    CLIENT.get().map_err(|error| report_failure(&error.to_string()))
}

async fn send(request: reqwest::RequestBuilder) -> Result<Response, Problem> {
    let received = request.send().await.map_err(|error| {
        let is_unreachable = error.is_connect() || error.is_timeout();
        let problem = report_failure(&describe_error(error));
        if is_unreachable { problem } else { Problem { detail: problem.detail, ..Code::Internal.into() } }
    })?;
    let status = received.status();
    let headers = without_hop_by_hop(received.headers());
    let mut response = Body::new(reqwest::Body::from(received)).into_response();
    *response.status_mut() = status;
    *response.headers_mut() = headers;
    Ok(response)
}
