//! The standard responses over HTTP, for admins. Each change is audited.

use axum::Json;
use axum::body::{Body, Bytes};
use axum::extract::{Path, State};
use axum::http::{HeaderMap, StatusCode};
use axum::response::Response;
use holdfast_api::http::buffer;
use holdfast_api::resource::{Binary, handlers};
use holdfast_api::responses::{read_change, read_stored, removal_warning};
use holdfast_api_types::errors::Code;
use holdfast_api_types::responses::NewVersion;
use holdfast_base::limits;
use holdfast_shard_api::{ApplyError, RequestError};
use holdfast_text::encoding;
use utoipa_axum::router::OpenApiRouter;

use super::admin::require_admin;
use super::center::{apply_problem, base_version, no_such_version, request_problem, toml_response};
use super::trail::AuditTrail;
use super::{Ops, Problem};
use crate::logs::audit;

/// The action in the audit line of a rejected caller.
const ACCESS_AUDIT_ACTION: &str = "reach the standard responses";

pub(super) fn routes() -> OpenApiRouter<Ops> {
    handlers![get_responses, get_responses_version, apply_responses, store_file]
}

/// Get the active standard responses, with their version in `ETag`
#[utoipa::path(get, path = "/v1/responses", tag = "responses",
    responses((status = 200, body = inline(Binary), content_type = "application/toml", headers(("ETag" = String)))))]
async fn get_responses(State(ops): State<Ops>, headers: HeaderMap) -> Result<Response, Problem> {
    let (backend, _) = require_admin(&ops, &headers, ACCESS_AUDIT_ACTION)?;
    let document = backend.router.standard_responses();
    Ok(toml_response(document.version, document.text.to_string()))
}

/// Get one version of the standard responses
#[utoipa::path(get, path = "/v1/responses/{version}", tag = "responses", params(("version" = u64, Path)),
    responses((status = 200, body = inline(Binary), content_type = "application/toml", headers(("ETag" = String)))))]
async fn get_responses_version(
    State(ops): State<Ops>,
    Path(version): Path<String>,
    headers: HeaderMap,
) -> Result<Response, Problem> {
    let (backend, _) = require_admin(&ops, &headers, ACCESS_AUDIT_ACTION)?;
    let number = version.parse().map_err(|_| no_such_version(&version))?;
    let text = backend.router.responses_text(number).await.map_err(request_problem)?;
    text.map(|text| toml_response(number, text)).ok_or_else(|| no_such_version(&version))
}

/// Apply standard responses that are based on the version in `If-Match`
#[utoipa::path(put, path = "/v1/responses", tag = "responses",
    request_body(content = inline(Binary), content_type = "application/toml"),
    params(("If-Match" = String, Header)), responses((status = 200, body = NewVersion)))]
async fn apply_responses(
    State(ops): State<Ops>,
    trail: AuditTrail,
    headers: HeaderMap,
    body: Bytes,
) -> Result<Json<NewVersion>, Problem> {
    let (backend, caller) = require_admin(&ops, &headers, ACCESS_AUDIT_ACTION)?;
    let base = base_version(&headers)?;
    let text = encoding::decode(&body)
        .map_err(|error| apply_problem(ApplyError::Invalid(vec![error.to_string()])))?;
    let old = read_stored(&backend.router.standard_responses().text).unwrap_or_default();
    let new = read_change("responses", &text, &old)
        .map_err(|findings| apply_problem(ApplyError::Invalid(findings)))?;
    let event = trail.event(&caller, "responses_change").detail(format!("on version {base}"));
    let apply = async { backend.router.apply_responses(base, text).await.map_err(apply_problem) };
    let applied = trail.audited(event, apply, |version| format!("version {version}")).await;
    let outcome = if applied.is_ok() { "done" } else { "refused" };
    audit(&caller.name, "apply the standard responses", &format!("on version {base}"), outcome);
    let version = applied?;
    let warning = removal_warning(old.len(), new.len());
    if warning.is_some() {
        tracing::warn!(version, count = old.len(), "an empty file removed standard responses");
    }
    Ok(Json(NewVersion { version, warnings: warning.into_iter().collect() }))
}

/// Store a file for a standard response
#[utoipa::path(post, path = "/v1/response-files", tag = "responses",
    request_body(content = inline(Binary), content_type = "application/octet-stream"),
    responses((status = 200, body = String, description = "The file's id, for the document's inline table `files`")))]
async fn store_file(
    State(ops): State<Ops>,
    trail: AuditTrail,
    headers: HeaderMap,
    body: Body,
) -> Result<String, Problem> {
    let (backend, caller) = require_admin(&ops, &headers, ACCESS_AUDIT_ACTION)?;
    let no_file_store = || {
        Problem::new(
            StatusCode::CONFLICT,
            "no_file_store",
            "responses cannot have files because `files.url` is off",
        )
    };
    let files = backend.files.as_ref().ok_or_else(no_file_store)?;
    let bytes = buffer::read(body, limits::RESPONSE_FILE_BYTES as usize)
        .await
        .map_err(|error| body_error(error.code))?;
    let store =
        async { files.add_to_library(bytes).await.map_err(|_| request_problem(RequestError::Unknown)) };
    let id = trail
        .audited(trail.event(&caller, "response_file_add"), store, ToString::to_string)
        .await?
        .to_string();
    audit(&caller.name, "store a file of the standard responses", &id, "done");
    Ok(id)
}

fn body_error(code: Code) -> Problem {
    match code {
        Code::TooLarge => Problem::new(
            StatusCode::PAYLOAD_TOO_LARGE,
            "file_too_large",
            "the file of a response must be at most 10 MiB",
        ),
        Code::Busy => Problem::new(StatusCode::SERVICE_UNAVAILABLE, "busy", "the node is busy; retry")
            .with_retry_after(1),
        _ => Problem::new(
            StatusCode::BAD_REQUEST,
            "body_incomplete",
            "the file did not arrive completely; retry",
        ),
    }
}
