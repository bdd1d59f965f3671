//! The events and the transcript of a session, as staff see them.

use std::sync::Arc;

use axum::http::HeaderMap;
use axum::response::Response;

use crate::edge::api::stream::{self, Reader};
use crate::edge::auth::{Session, Staff};
use crate::edge::http::{Params, wants_stream};
use crate::edge::resource::{Routes, SharedState, handlers};
use crate::edge::staff::admin::audit::{EVENTS_READ, Outcome, outcome};
use crate::edge::transcript as transcripts;
use crate::json::errors::Problem;
use crate::json::frames::StreamPayload;
use crate::json::responses::session::{PageJson, Transcript};

pub(super) fn routes() -> Routes {
    handlers![events, transcript]
}

/// Read events by page, long poll or SSE
#[utoipa::path(get, path = "/v1/sessions/{session}/events", tag = "reading",
    params(("from" = Option<u64>, Query), ("wait" = Option<u64>, Query), ("limit" = Option<usize>, Query),
        ("Last-Event-ID" = Option<u64>, Header)),
    responses((status = 200, content((PageJson = "application/json"), (StreamPayload = "text/event-stream")))))]
async fn events(
    shared: SharedState,
    caller: Staff,
    Session(session): Session,
    headers: HeaderMap,
    params: Params,
) -> Result<Response, Problem> {
    let event = caller.event(EVENTS_READ).object(session);
    let reader = Reader { who: caller.who, session, until: caller.expires, staff: true };
    // A stream is authorized after its response has begun, and a client may leave before a long poll ends.
    let is_live = wants_stream(&headers) || params.text("wait").is_some();
    if is_live {
        shared.audit_hourly(&event, Outcome::Requested);
    }
    let response = stream::events(Arc::clone(&shared), reader, &headers, &params).await;
    if !is_live {
        shared.audit_hourly(&event, outcome(&response));
    }
    response
}

/// Get the transcript visible to the caller, as JSON or XML
#[utoipa::path(get, path = "/v1/sessions/{session}/transcript", tag = "reading",
    params(("format" = Option<String>, Query)),
    responses((status = 200, content((Transcript = "application/json"), (String = "application/xml")))))]
async fn transcript(
    shared: SharedState,
    caller: Staff,
    Session(session): Session,
    headers: HeaderMap,
    params: Params,
) -> Result<Response, Problem> {
    let format = transcripts::format(&headers, &params)?;
    let event = caller.event("transcript_read").object(session);
    let reader = Reader { who: caller.who, session, until: caller.expires, staff: true };
    let response = transcripts::answer(Arc::clone(&shared), reader, format).await;
    shared.audit_access(&event, response.is_ok());
    response
}
