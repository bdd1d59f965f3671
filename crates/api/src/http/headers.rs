//! Request headers that several modules read.

use axum::http::{HeaderMap, HeaderName, header};

/// The header that carries a request's id, in both the request and the response.
pub const REQUEST_ID: HeaderName = HeaderName::from_static("x-request-id");

/// Whether the request asks for server-sent events.
#[must_use]
pub fn accepts_sse(headers: &HeaderMap) -> bool {
    let accept = headers.get(header::ACCEPT).and_then(|value| value.to_str().ok());
    accept.is_some_and(|accept| accept.contains("text/event-stream"))
}
