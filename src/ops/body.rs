//! Authenticates a request before a large body is read. Handlers check the role again, with their own audit
//! line.

use axum::body::HttpBody as _;
use axum::extract::{Request, State};
use axum::middleware::Next;
use axum::response::Response;
use holdfast_api::http::buffer::UNMETERED_BYTES;

use super::admin::require_admin;
use super::{Ops, Problem};

pub(super) async fn require_admin_for_large_body(
    State(ops): State<Ops>,
    request: Request,
    next: Next,
) -> Result<Response, Problem> {
    if request.body().size_hint().upper().is_none_or(|bytes| bytes > UNMETERED_BYTES as u64) {
        require_admin(&ops, request.headers(), "send a large request")?;
    }
    Ok(next.run(request).await)
}
