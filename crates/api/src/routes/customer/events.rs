//! The events and the transcript of a customer's session.

use axum::http::HeaderMap;
use axum::response::Response;
use holdfast_api_types::errors::Problem;
use holdfast_api_types::frames::StreamPayload;
use holdfast_api_types::responses::session::{PageJson, Transcript};

use crate::http::Params;
use crate::policy::Customer;
use crate::policy::stream::{self, Reader};
use crate::resource::{Routes, SharedState, handlers};
use crate::transcript;

pub(super) fn routes() -> Routes {
    handlers![events, transcript]
}

/// Read events by page, long poll or SSE
///
/// `from` is the last seq that the caller has. `wait`, in seconds, makes it a long poll. With `Accept:
/// text/event-stream` the response is SSE, and `Last-Event-ID` overrides `from`.
#[utoipa::path(get, path = "/v1/sessions/{session}/events", tag = "reading",
    params(("from" = Option<u64>, Query), ("wait" = Option<u64>, Query), ("limit" = Option<usize>, Query),
        ("background" = Option<bool>, Query, description = "The client does not show the conversation."),
        ("Last-Event-ID" = Option<u64>, Header)),
    responses((status = 200, content((PageJson = "application/json"), (StreamPayload = "text/event-stream")))))]
async fn events(
    state: SharedState,
    caller: Customer,
    headers: HeaderMap,
    params: Params,
) -> Result<Response, Problem> {
    let principal = caller.follower_principal(&params)?;
    let reader =
        Reader { principal, session: caller.session, expires_at: Some(caller.expires_at), is_staff: false };
    stream::events_for(state.0, reader, caller.recipient, &headers, &params).await
}

/// Get the transcript visible to the customer
///
/// JSON by default. `Accept: application/xml` or `format=xml` returns the XML format of classic chat servers.
#[utoipa::path(get, path = "/v1/sessions/{session}/transcript", tag = "reading",
    params(("format" = Option<String>, Query)),
    responses((status = 200, content((Transcript = "application/json"), (String = "application/xml")))))]
async fn transcript(
    state: SharedState,
    caller: Customer,
    headers: HeaderMap,
    params: Params,
) -> Result<Response, Problem> {
    let reader = Reader {
        principal: caller.principal(),
        session: caller.session,
        expires_at: Some(caller.expires_at),
        is_staff: false,
    };
    state.audit(format!("party:{}", caller.party.0), "transcript_read", caller.session.to_string(), true);
    transcript::respond(state.0, reader, transcript::requested_format(&headers, &params)?).await
}
