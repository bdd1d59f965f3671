//! Files of a customer's session. A request or response body is the raw file.

use std::sync::Arc;

use axum::Json;
use axum::body::Body;
use axum::extract::Path;
use axum::http::{HeaderMap, StatusCode, header};
use axum::response::{IntoResponse, Response};
use holdfast_api_types::acts;
use holdfast_api_types::errors::{Code, Problem};
use holdfast_api_types::responses::Written;
use holdfast_base::types::SessionId;
use holdfast_shard_api::Principal;

use crate::http::Params;
use crate::policy::files::{self, FileLimits, Link, NewFile};
use crate::policy::{ApiState, Customer, IdempotencyHeader, SeqPath};
use crate::resource::{Binary, Routes, SharedState, handlers};

pub(crate) fn routes() -> Routes {
    handlers![limits, upload, link, remove].merge(download_route())
}

/// The route of file links, which the staff listener serves too.
pub(crate) fn download_route() -> Routes {
    handlers![download]
}

/// Get file limits and usage
#[utoipa::path(get, path = "/v1/sessions/{session}/files", tag = "files",
    responses((status = 200, body = FileLimits)))]
async fn limits(state: SharedState, caller: Customer) -> Result<Json<FileLimits>, Problem> {
    files::limits(&state, caller.principal(), caller.session).await.map(Json)
}

/// Send a file
///
/// The body is the raw file. The response is sent once the file is stored and its notice is published; it is
/// not visible before that. Retrying with the same ID is safe.
#[utoipa::path(post, path = "/v1/sessions/{session}/files", tag = "files",
    params(("name" = String, Query), ("id" = Option<String>, Query), ("after" = Option<u64>, Query),
        ("to" = Option<u32>, Query), ("audience" = Option<String>, Query)),
    request_body(content = inline(Binary), content_type = "application/octet-stream"),
    responses((status = 200, body = Written),
        (status = 413, description = "file_too_large, too_many_files, files_full"),
        (status = 415, description = "file_type"), (status = 422, description = "file_harmful"),
        (status = 503, description = "unknown: retry the request")))]
async fn upload(
    state: SharedState,
    caller: Customer,
    key: IdempotencyHeader,
    params: Params,
    headers: HeaderMap,
    body: Body,
) -> Result<Response, Problem> {
    receive_upload(&state, caller.principal(), caller.session, &key, &params, &headers, body).await
}

/// Get a file link, valid for five minutes
#[utoipa::path(get, path = "/v1/sessions/{session}/files/{seq}", tag = "files",
    params(("seq" = u64, Path, description = "Seq of the event that shared the file")),
    responses((status = 200, body = Link), (status = 404, description = "no_file"),
        (status = 410, description = "file_gone")))]
async fn link(state: SharedState, caller: Customer, SeqPath(seq): SeqPath) -> Result<Json<Link>, Problem> {
    files::link(&state, caller.principal(), caller.session, seq, None, None).await.map(Json)
}

/// Delete one of the caller's files
#[utoipa::path(delete, path = "/v1/sessions/{session}/files/{seq}", tag = "files",
    params(("seq" = u64, Path)),
    responses((status = 204), (status = 403, description = "not_allowed"), (status = 404, description = "no_file")))]
async fn remove(
    state: SharedState,
    caller: Customer,
    key: IdempotencyHeader,
    SeqPath(seq): SeqPath,
) -> Result<StatusCode, Problem> {
    let id = key.message_id(&state, None)?;
    files::remove(&state, caller.principal(), caller.session, seq, id).await?;
    Ok(StatusCode::NO_CONTENT)
}

/// Download a file by its link
///
/// Supports range requests. PNG, JPEG, GIF and WebP images are displayed inline unless `download` is set;
/// other files are downloaded.
#[utoipa::path(get, path = "/v1/files/{link}", tag = "files", security(()),
    params(("download" = Option<String>, Query), ("Range" = Option<String>, Header)),
    responses((status = 200, content((inline(Binary) = "application/octet-stream"), (inline(Binary) = "*/*"))),
        (status = 206, content((inline(Binary) = "application/octet-stream"), (inline(Binary) = "*/*"))),
        (status = 416), (status = 410, description = "link_over, file_gone")))]
async fn download(
    state: SharedState,
    Path(link): Path<String>,
    headers: HeaderMap,
    params: Params,
) -> Result<Response, Problem> {
    files::download(&state, &link, &headers, &params).await
}

/// Stores the request body as a file of the session, for customers and staff.
pub async fn receive_upload(
    state: &Arc<ApiState>,
    principal: Principal,
    session: SessionId,
    key: &IdempotencyHeader,
    params: &Params,
    headers: &HeaderMap,
    body: Body,
) -> Result<Response, Problem> {
    let header = |name| headers.get(name).and_then(|value| value.to_str().ok());
    if header(header::CONTENT_TYPE).is_some_and(|kind| kind.starts_with("multipart/")) {
        let detail = "The body must be the file itself, not a multipart form.";
        return Err(Problem { detail: detail.into(), ..Code::FileType.into() });
    }
    let id = key.message_id(state, params.text("id"))?;
    let new = NewFile {
        principal,
        session,
        id: id.clone(),
        after: params.number("after")?,
        name: params.form_text("name").unwrap_or_default().to_owned(),
        audience: acts::parse_audience(params.number("to")?, params.text("audience"))?,
        length: header(header::CONTENT_LENGTH).and_then(|length| length.parse().ok()),
    };
    let receipt = files::upload_with_params(state, new, params, body).await?;
    Ok(Json(Written::new(&id, None, &receipt)).into_response())
}
