//! The standard responses over HTTP: read a version, apply the next. For admins, as the configuration is; each change writes an audit line.

use axum::Json;
use axum::body::{Body, Bytes};
use axum::extract::{Path, State};
use axum::http::{HeaderMap, StatusCode, header};
use axum::response::{IntoResponse, Response};
use serde::Serialize;

use super::super::logs::audit;
use super::admin::admin;
use super::center::{base, closed, missing, refused};
use super::{Ops, Problem};
use crate::edge::http::buffer;
use crate::edge::responses::{read_change, read_stored, removal_warning};
use crate::json::errors::Code;
use crate::limits;
use crate::shard::api::{ApplyError, RequestError};
use crate::text::encoding;

/// For the audit line of whoever may not.
const REACH: &str = "reach the standard responses";

/// The result of an apply.
#[derive(Debug, Serialize)]
pub(super) struct Applied {
    version: u64,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    warnings: Vec<String>,
}

/// The active version.
pub(super) async fn current(State(ops): State<Ops>, headers: HeaderMap) -> Result<Response, Problem> {
    let (inside, _) = admin(&ops, &headers, REACH)?;
    let document = inside.router.responses();
    Ok(answer(document.version, document.text.to_string()))
}

/// One version.
pub(super) async fn version(
    State(ops): State<Ops>,
    Path(version): Path<String>,
    headers: HeaderMap,
) -> Result<Response, Problem> {
    let (inside, _) = admin(&ops, &headers, REACH)?;
    let number = version.parse().map_err(|_| missing(&version))?;
    let text = inside.router.responses_text(number).await.map_err(closed)?;
    text.map(|text| answer(number, text)).ok_or_else(|| missing(&version))
}

/// Takes a new version that was made from the one in `If-Match`.
pub(super) async fn apply(
    State(ops): State<Ops>,
    headers: HeaderMap,
    body: Bytes,
) -> Result<Json<Applied>, Problem> {
    let (inside, person) = admin(&ops, &headers, REACH)?;
    let base = base(&headers)?;
    let text = encoding::text(&body).map_err(|why| refused(ApplyError::Invalid(vec![why.to_string()])))?;
    let old = read_stored(&inside.router.responses().text).unwrap_or_default();
    let new =
        read_change("responses", &text, &old).map_err(|findings| refused(ApplyError::Invalid(findings)))?;
    let applied = inside.router.apply_responses(base, text).await;
    let outcome = if applied.is_ok() { "done" } else { "refused" };
    audit(&person.name, "apply the standard responses", &format!("on version {base}"), outcome);
    let (version, warning) = (applied.map_err(refused)?, removal_warning(old.len(), new.len()));
    if warning.is_some() {
        tracing::warn!(version, count = old.len(), "an empty file removed standard responses");
    }
    Ok(Json(Applied { version, warnings: warning.into_iter().collect() }))
}

/// Stores a file that responses are about to name; answers its id.
pub(super) async fn store_file(
    State(ops): State<Ops>,
    headers: HeaderMap,
    body: Body,
) -> Result<String, Problem> {
    let (inside, person) = admin(&ops, &headers, REACH)?;
    let off = || {
        Problem::new(
            StatusCode::CONFLICT,
            "no_file_store",
            "responses cannot have files because `files.url` is off",
        )
    };
    let files = inside.files.as_ref().ok_or_else(off)?;
    let bytes =
        buffer::read(body, limits::STORED_FILE_BYTES as usize).await.map_err(|why| unread(why.code))?;
    let id = files.add_to_library(bytes).await.map_err(|_| closed(RequestError::Unknown))?.to_string();
    audit(&person.name, "store a file of the standard responses", &id, "done");
    Ok(id)
}

fn unread(code: Code) -> Problem {
    match code {
        Code::TooLarge => Problem::new(
            StatusCode::PAYLOAD_TOO_LARGE,
            "file_too_large",
            "the file of a response must be at most 10 MiB",
        ),
        Code::Busy => {
            Problem::new(StatusCode::SERVICE_UNAVAILABLE, "busy", "the node is busy; retry").retry(1)
        }
        _ => Problem::new(
            StatusCode::BAD_REQUEST,
            "body_incomplete",
            "the file did not arrive completely; retry",
        ),
    }
}

fn answer(version: u64, text: String) -> Response {
    let headers = [
        (header::CONTENT_TYPE, "application/toml; charset=utf-8".to_owned()),
        (header::ETAG, format!("\"{version}\"")),
    ];
    (headers, text).into_response()
}
