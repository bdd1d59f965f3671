//! Files on an edge, which has no file store: a request goes on to a node as it came, and the answer comes back as it is. The node judges
//! token, size and type; an edge is never believed.

use std::sync::Arc;

use axum::body::{Body, to_bytes};
use axum::extract::{MatchedPath, Request, State};
use axum::http::{HeaderMap, Method, header};
use axum::middleware::Next;
use axum::response::{IntoResponse, Response};
use futures_util::{StreamExt as _, stream};

use super::FileLimits;
use super::upload::listen_on;
use crate::ApiState;
use crate::auth::token::Claim;
use crate::http::forward::without_own;
use crate::json::errors::{Code, Problem};
use crate::limits::{FILE_LINK, WIRE_BYTES};
use crate::runtime::mpsc;
use crate::session::event::Actor;
use crate::shard::api::{Principal, Wait};
use crate::types::SessionId;

/// The way to the nodes.
pub trait FileRelay: Send + Sync + 'static {
    /// What [`crate::files_of_edges`] answers on one of them.
    fn send(&self, request: Request) -> Wait<Result<Response, NotRelayed>>;
}

/// Why there is no answer.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum NotRelayed {
    /// No node took the request: none is reached, or all are of a release that serves edges no files.
    NoNode,
    /// One may have done it.
    Unknown,
}

/// Takes requests for files out of the public routes.
pub async fn intercept(
    State(shared): State<Arc<ApiState>>,
    route: MatchedPath,
    request: Request,
    next: Next,
) -> Response {
    // Limits have an answer without a node's file store, too.
    let is_upload = route.as_str().ends_with("/files") && request.method() == Method::POST;
    if is_upload || route.as_str().contains("/files/") {
        return forward(&shared, request).await.into_response();
    }
    next.run(request).await
}

/// Sends a request on, and its answer back.
///
/// # Errors
/// No node answers; it can be sent again under the same id.
pub async fn forward(shared: &Arc<ApiState>, request: Request) -> Result<Response, Problem> {
    let relay = shared.file_relay.get().ok_or(Code::NoFileStore)?;
    let mut request = request.map(|body| heard_out(shared, body));
    for_next_hop(request.headers_mut());
    let mut response = relay.send(request).await.map_err(|why| match why {
        NotRelayed::NoNode => Code::NoFileStore,
        NotRelayed::Unknown => Code::Unknown,
    })?;
    for_next_hop(response.headers_mut());
    Ok(response)
}

/// The length stays: by it a node refuses before the first byte, and a client notices a file that was cut off.
fn for_next_hop(headers: &mut HeaderMap) {
    let length = headers.remove(header::CONTENT_LENGTH);
    *headers = without_own(headers);
    headers.extend(length.map(|length| (header::CONTENT_LENGTH, length)));
}

/// The same bytes; when the node wants no more of them, their sender is listened to until it has heard why.
fn heard_out(shared: &Arc<ApiState>, body: Body) -> Body {
    let (parts, mut next) = mpsc::channel(1);
    let (own, mut body) = (shared.clone(), body.into_data_stream());
    shared.runtime.spawn(Box::pin(async move {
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
            listen_on(own, body).await;
        }
    }));
    Body::from_stream(stream::poll_fn(move |context| next.poll_recv(context)))
}

/// What a node lets a customer send; nothing on a node, and where none says it.
pub(super) async fn limits(shared: &ApiState, who: &Principal, session: SessionId) -> Option<FileLimits> {
    let (relay, Actor::Party(party)) = (shared.file_relay.get()?, &who.by) else { return None };
    let token =
        shared.signer.seal(&Claim::Customer { session, party: *party }, shared.runtime.now().plus(FILE_LINK));
    let request = Request::get(format!("/v1/sessions/{session}/files"))
        .header(header::AUTHORIZATION, format!("Bearer {token}"));
    let answer = relay.send(request.body(Body::empty()).ok()?).await.ok()?;
    serde_json::from_slice(&to_bytes(answer.into_body(), WIRE_BYTES).await.ok()?).ok()
}
