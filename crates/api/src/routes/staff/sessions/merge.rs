//! Merges two email conversations of one customer.

use axum::Json;
use axum::response::{IntoResponse, Response};
use holdfast_api_types::errors::Problem;
use holdfast_api_types::responses::Written;
use holdfast_base::types::{Seq, SessionId};
use serde::Deserialize;
use utoipa::ToSchema;

use crate::http::Body;
use crate::policy::{Caller, IdempotencyHeader, MergeRequest, SessionPath};
use crate::resource::{Routes, SharedState, handlers};

pub(super) fn routes() -> Routes {
    handlers![merge_session]
}

/// Merge a conversation into another one.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
struct MergeSession {
    /// The caller's idempotency ID for this request.
    id: Option<String>,
    /// The conversation that stays open.
    into: String,
    /// The last seq that the caller has read. The request fails if a message or a link has followed.
    after: u64,
    /// Both email addresses. Required if they or their verification differ.
    confirm: Option<Vec<String>>,
}

/// Merge an email conversation into another one of the same customer
///
/// Both must be open, and on one channel. This one closes; `into` takes over its wait and its later email.
#[utoipa::path(post, path = "/v1/sessions/{session}/merge", tag = "work", request_body = MergeSession,
    responses((status = 200, body = Written),
        (status = 409, description = "action_open, already_closed, different_customer or unread_messages"),
        (status = 413, description = "too_large"), (status = 422, description = "malformed_field")))]
async fn merge_session(
    state: SharedState,
    caller: Caller,
    SessionPath(source): SessionPath,
    key: IdempotencyHeader,
    Body(body): Body<MergeSession>,
) -> Result<Response, Problem> {
    let request = MergeRequest {
        id: key.message_id(&state, body.id.as_deref())?,
        source,
        target: SessionId::parse(&body.into)
            .ok_or_else(|| Problem::malformed("into", "`into` must be a session ID."))?,
        last_read_seq: Seq(body.after),
        confirmed_addresses: body.confirm.unwrap_or_default(),
    };
    let receipt = caller.merge(&request).await?;
    Ok(Json(Written::new(&request.id, None, &receipt)).into_response())
}
