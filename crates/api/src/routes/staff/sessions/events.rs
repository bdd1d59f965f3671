//! The events and the transcript of a session, as staff see them.

use axum::http::HeaderMap;
use axum::response::Response;
use holdfast_api_types::errors::Problem;
use holdfast_api_types::frames::StreamPayload;
use holdfast_api_types::responses::session::{PageJson, Transcript};

use crate::http::Params;
use crate::policy::{Caller, ReadKind, SessionPath};
use crate::resource::{Routes, SharedState, handlers};
use crate::transcript as transcripts;

pub(super) fn routes() -> Routes {
    handlers![events, transcript]
}

/// Read events by page, long poll or SSE
#[utoipa::path(get, path = "/v1/sessions/{session}/events", tag = "reading",
    params(("from" = Option<u64>, Query), ("wait" = Option<u64>, Query), ("limit" = Option<usize>, Query),
        ("Last-Event-ID" = Option<u64>, Header)),
    responses((status = 200, content((PageJson = "application/json"), (StreamPayload = "text/event-stream")))))]
async fn events(
    caller: Caller,
    SessionPath(session): SessionPath,
    headers: HeaderMap,
    params: Params,
) -> Result<Response, Problem> {
    caller.events(session, &headers, &params).await
}

/// Get the transcript visible to the caller, as JSON or XML
#[utoipa::path(get, path = "/v1/sessions/{session}/transcript", tag = "reading",
    params(("format" = Option<String>, Query)),
    responses((status = 200, content((Transcript = "application/json"), (String = "application/xml")))))]
async fn transcript(
    state: SharedState,
    caller: Caller,
    SessionPath(session): SessionPath,
    headers: HeaderMap,
    params: Params,
) -> Result<Response, Problem> {
    let format = transcripts::requested_format(&headers, &params)?;
    let reader = caller.record_permit(session, None, ReadKind::Transcript).await?.reader();
    transcripts::respond(state.0, reader, format).await
}
