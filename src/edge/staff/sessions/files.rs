//! Files of a session, for staff.

use axum::Json;
use axum::body::Body;
use axum::http::{HeaderMap, StatusCode};
use axum::response::Response;

use crate::center::StaffRole;
use crate::edge::api::files::{download_route, receive_upload};
use crate::edge::auth::{Event, Session, Staff};
use crate::edge::files::{self, FileLimits, Link};
use crate::edge::http::{Key, Params};
use crate::edge::resource::{Binary, Routes, SharedState, StaffBackend, handlers};
use crate::edge::staff::records::related_sessions::related_record;
use crate::edge::staff::require_writer;
use crate::json::errors::Problem;
use crate::json::responses::Written;
use crate::types::SessionId;

pub(super) fn routes() -> Routes {
    handlers![limits, upload, link, remove].merge(download_route())
}

/// Get file limits and usage
#[utoipa::path(get, path = "/v1/sessions/{session}/files", tag = "files",
    responses((status = 200, body = FileLimits)))]
async fn limits(
    shared: SharedState,
    caller: Staff,
    Session(session): Session,
) -> Result<Json<FileLimits>, Problem> {
    files::limits(&shared, caller.who, session).await.map(Json)
}

/// Send a file
///
/// The body is the raw file. With `audience=staff` it is hidden from the customer.
#[utoipa::path(post, path = "/v1/sessions/{session}/files", tag = "files",
    params(("name" = String, Query), ("id" = Option<String>, Query), ("after" = Option<u64>, Query),
        ("to" = Option<u32>, Query), ("audience" = Option<String>, Query)),
    request_body(content = inline(Binary), content_type = "application/octet-stream"),
    responses((status = 200, body = Written), (status = 413, description = "file_too_large"),
        (status = 415, description = "file_type"), (status = 422, description = "file_harmful"),
        (status = 503, description = "unknown: retry the request")))]
async fn upload(
    shared: SharedState,
    caller: Staff,
    Session(session): Session,
    key: Key,
    params: Params,
    headers: HeaderMap,
    body: Body,
) -> Result<Response, Problem> {
    require_writer(&caller.who)?;
    receive_upload(&shared, (caller.who, session), (&key, &params, &headers), body).await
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
    shared: SharedState,
    router: StaffBackend,
    caller: Staff,
    Session(session): Session,
    Event(seq): Event,
    params: Result<Params, Problem>,
) -> Result<Json<Link>, Problem> {
    let (who, through) = match params {
        Ok(params) => (
            related_record(&shared, &*router.0, &caller, &params, session)
                .await?
                .map_or_else(|| caller.who.clone(), |(_, who)| who),
            params.text("through").and_then(SessionId::parse),
        ),
        // Earlier releases ignore the query of this route, so an invalid one must not fail the request.
        Err(_) => (caller.who.clone(), None),
    };
    // During a rolling upgrade the link must also work on nodes that cannot read a grant.
    let is_supervisor = caller.is(StaffRole::Supervisor);
    let event = caller.event("file_read").object(session).detail(format!("seq {seq}"));
    let grant = router.all_nodes_support(3).then(|| Box::new(caller.grant));
    let through = through.filter(|_| grant.is_some() && !is_supervisor);
    let link = files::link(&shared, who, session, seq, grant, through).await;
    shared.audit_access(&event, link.is_ok());
    link.map(Json)
}

/// Delete any participant's file
///
/// The file's event stays in the transcript. Supervisors can delete the content even after the interaction
/// has ended.
#[utoipa::path(delete, path = "/v1/sessions/{session}/files/{seq}", tag = "files",
    params(("seq" = u64, Path)), responses((status = 204), (status = 404, description = "no_file")))]
async fn remove(
    shared: SharedState,
    caller: Staff,
    Session(session): Session,
    key: Key,
    Event(seq): Event,
) -> Result<StatusCode, Problem> {
    require_writer(&caller.who)?;
    let id = key.id(&shared, None)?;
    let event = caller.event("file_delete").object(session);
    let removed = files::remove(&shared, caller.who, session, (seq, id)).await;
    shared.audit_access(&event, removed.is_ok());
    removed.map(|()| StatusCode::NO_CONTENT)
}
