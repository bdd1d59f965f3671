//! Files of a session, for staff.

use axum::Json;
use axum::body::Body;
use axum::http::{HeaderMap, StatusCode};
use axum::response::Response;
use holdfast_api_types::errors::Problem;
use holdfast_api_types::responses::Written;

use crate::http::Params;
use crate::policy::files::{self, FileLimits, Link};
use crate::policy::through::through_session;
use crate::policy::{Caller, IdempotencyHeader, Permission, SeqPath, SessionPath};
use crate::resource::{Binary, Routes, SharedState, handlers};
use crate::routes::customer::files::{download_route, receive_upload};

pub(super) fn routes() -> Routes {
    handlers![limits, upload, link, remove].merge(download_route())
}

/// Get file limits and usage
#[utoipa::path(get, path = "/v1/sessions/{session}/files", tag = "files",
    responses((status = 200, body = FileLimits)))]
async fn limits(
    state: SharedState,
    caller: Caller,
    SessionPath(session): SessionPath,
) -> Result<Json<FileLimits>, Problem> {
    files::limits(&state, caller.session_permit(session).await?.reader().principal, session).await.map(Json)
}

/// Send a file
///
/// The body is the raw file. With `audience=staff` it is hidden from the customer. With
/// `unless_answered=true`, it is rejected if a colleague has replied in the inbox since `after`.
#[utoipa::path(post, path = "/v1/sessions/{session}/files", tag = "files",
    params(("name" = String, Query), ("id" = Option<String>, Query), ("after" = Option<u64>, Query),
        ("to" = Option<u32>, Query), ("audience" = Option<String>, Query),
        ("unless_answered" = Option<bool>, Query)),
    request_body(content = inline(Binary), content_type = "application/octet-stream"),
    responses((status = 200, body = Written), (status = 413, description = "file_too_large"),
        (status = 415, description = "file_type"), (status = 422, description = "file_harmful"),
        (status = 503, description = "unknown: retry the request")))]
async fn upload(
    state: SharedState,
    caller: Caller,
    SessionPath(session): SessionPath,
    key: IdempotencyHeader,
    params: Params,
    headers: HeaderMap,
    body: Body,
) -> Result<Response, Problem> {
    let principal = caller.acting_principal(Permission::Write)?;
    receive_upload(&state, principal, session, &key, &params, &headers, body).await
}

/// Get a file link, valid for five minutes
///
/// `through` gives access to files in a customer's previous conversations, as for their transcripts.
#[utoipa::path(get, path = "/v1/sessions/{session}/files/{seq}", tag = "files",
    params(("seq" = u64, Path, description = "Seq of the event that shared the file"),
        ("through" = Option<String>, Query)),
    responses((status = 200, body = Link), (status = 404, description = "no_file"),
        (status = 410, description = "file_gone")))]
async fn link(
    caller: Caller,
    SessionPath(session): SessionPath,
    SeqPath(seq): SeqPath,
    params: Params,
) -> Result<Json<Link>, Problem> {
    let through = through_session(&params)?;
    caller.file_link(session, seq, through).await.map(Json)
}

/// Delete any participant's file
///
/// The file's event stays in the transcript. Supervisors can delete the content even after the interaction
/// has ended.
#[utoipa::path(delete, path = "/v1/sessions/{session}/files/{seq}", tag = "files",
    params(("seq" = u64, Path)), responses((status = 204), (status = 404, description = "no_file")))]
async fn remove(
    state: SharedState,
    caller: Caller,
    SessionPath(session): SessionPath,
    key: IdempotencyHeader,
    SeqPath(seq): SeqPath,
) -> Result<StatusCode, Problem> {
    let principal = caller.acting_principal(Permission::Write)?;
    let id = key.message_id(&state, None)?;
    let event = caller.audit_event("file_delete").object(session);
    let removed = files::remove(&state, principal, session, seq, id).await;
    state.audit_access(&event, removed.is_ok());
    removed.map(|()| StatusCode::NO_CONTENT)
}
