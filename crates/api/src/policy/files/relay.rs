//! An edge has no file store, so it relays file requests to a node. Requests and responses pass through
//! unchanged. The node checks the token, size and type itself, because edges are not trusted.

use std::sync::Arc;

use axum::body::{Body, to_bytes};
use axum::extract::{MatchedPath, Request, State};
use axum::http::{HeaderMap, Method, header};
use axum::middleware::Next;
use axum::response::{IntoResponse, Response};
use futures_util::{StreamExt as _, stream};
use holdfast_api_types::errors::{Code, Problem};
use holdfast_base::limits::{FILE_LINK_TTL_MS, REQUEST_BYTES_MAX};
use holdfast_base::types::SessionId;
use holdfast_domain::session::event::Actor;
use holdfast_runtime::mpsc;
use holdfast_shard_api::{BoxFuture, Principal};

use super::FileLimits;
use super::upload::drain_body;
use crate::auth::token::Claim;
use crate::http::forward::without_hop_by_hop;
use crate::policy::ApiState;

/// Sends file requests to a node.
pub trait FileRelay: Send + Sync + 'static {
    fn send(&self, request: Request) -> BoxFuture<Result<Response, RelayError>>;
}

/// Why a relayed request has no response.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RelayError {
    /// No node accepted the request. Each node is unreachable or runs a release that does not serve files to
    /// edges.
    NoNode,
    OutcomeUnknown,
}

/// Middleware for the public routes. Relays file requests, and passes other requests to their handlers.
pub async fn relay_file_requests(
    State(state): State<Arc<ApiState>>,
    route: MatchedPath,
    request: Request,
    next: Next,
) -> Response {
    // Do not relay a request for the file limits here. The edge must respond to that request even if no node
    // has a file store.
    let is_upload = route.as_str().ends_with("/files") && request.method() == Method::POST;
    if is_upload || route.as_str().contains("/files/") {
        return forward(&state, request).await.into_response();
    }
    next.run(request).await
}

/// Relays a request to a node, and returns the node's response.
///
/// # Errors
/// No node responds. The client can retry with the same id.
pub async fn forward(state: &Arc<ApiState>, request: Request) -> Result<Response, Problem> {
    let relay = state.file_relay.get().ok_or(Code::NoFileStore)?;
    let mut request = request.map(|body| drained_on_abort(state, body));
    strip_hop_by_hop(request.headers_mut());
    let mut response = relay.send(request).await.map_err(|error| match error {
        RelayError::NoNode => Code::NoFileStore,
        RelayError::OutcomeUnknown => Code::Unknown,
    })?;
    strip_hop_by_hop(response.headers_mut());
    Ok(response)
}

/// Removes the hop-by-hop headers. `Content-Length` is kept, so that a node can reject an oversized upload
/// before reading it, and a client can detect a truncated download.
fn strip_hop_by_hop(headers: &mut HeaderMap) {
    let length = headers.remove(header::CONTENT_LENGTH);
    *headers = without_hop_by_hop(headers);
    headers.extend(length.map(|length| (header::CONTENT_LENGTH, length)));
}

/// Wraps a request body for relaying. If the node stops reading the body, a task reads and discards the rest.
/// The client then receives the node's error instead of a connection reset.
fn drained_on_abort(state: &Arc<ApiState>, body: Body) -> Body {
    let (parts, mut next) = mpsc::channel(1);
    let own = state.clone();
    let mut body = body.into_data_stream();
    state.runtime.spawn(Box::pin(async move {
        let pass_on = async {
            while let Some(part) = body.next().await {
                parts.send(part).await.ok()?;
            }
            Some(())
        };
        let is_whole = tokio::select! {
            passed = pass_on => passed.is_some(),
            () = parts.closed() => false,
        };
        if !is_whole {
            drain_body(own, body).await;
        }
    }));
    Body::from_stream(stream::poll_fn(move |context| next.poll_recv(context)))
}

/// Asks a node for a customer's file limits. Returns `None` if this process is a node or no node responds.
pub(super) async fn limits_from_node(
    state: &ApiState,
    principal: &Principal,
    session: SessionId,
) -> Option<FileLimits> {
    let (relay, Actor::Party(party)) = (state.file_relay.get()?, &principal.by) else { return None };
    let token = state
        .signer
        .sign(&Claim::Customer { session, party: *party }, state.runtime.now().plus(FILE_LINK_TTL_MS));
    let request = Request::get(format!("/v1/sessions/{session}/files"))
        .header(header::AUTHORIZATION, format!("Bearer {token}"));
    let response = relay.send(request.body(Body::empty()).ok()?).await.ok()?;
    serde_json::from_slice(&to_bytes(response.into_body(), REQUEST_BYTES_MAX).await.ok()?).ok()
}
