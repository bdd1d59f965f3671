//! The contact center configuration over HTTP, for admins. Each change is audited.

use axum::Json;
use axum::body::Bytes;
use axum::extract::{Path, State};
use axum::http::{HeaderMap, StatusCode, header};
use axum::response::{IntoResponse, Response};
use holdfast_api::http::Params;
use holdfast_api::resource::{Binary, handlers};
use holdfast_api::routes::admin::audit::{ACCOUNT_CHANGE_ACTION, account_changes};
use holdfast_api_types::responses::NewVersion;
use holdfast_audit::{Class, Outcome};
use holdfast_config::center::version::{ForceLevel, Provenance};
use holdfast_shard_api::{ApplyError, RequestError};
use holdfast_text::encoding;
use utoipa_axum::router::OpenApiRouter;

use super::admin::require_admin;
use super::trail::AuditTrail;
use super::{Ops, Problem};
use crate::logs::audit;

/// The action in the audit line of a rejected caller.
const ACCESS_AUDIT_ACTION: &str = "reach the configuration";

pub(super) fn routes() -> OpenApiRouter<Ops> {
    handlers![get_config, get_config_version, apply_config]
}

/// Get the active configuration, with its version in `ETag`
#[utoipa::path(get, path = "/v1/config", tag = "config",
    responses((status = 200, body = inline(Binary), content_type = "application/toml", headers(("ETag" = String)))))]
async fn get_config(State(ops): State<Ops>, headers: HeaderMap) -> Result<Response, Problem> {
    read(&ops, &headers, None).await
}

/// Get one version of the configuration
#[utoipa::path(get, path = "/v1/config/{version}", tag = "config", params(("version" = u64, Path)),
    responses((status = 200, body = inline(Binary), content_type = "application/toml", headers(("ETag" = String)))))]
async fn get_config_version(
    State(ops): State<Ops>,
    Path(version): Path<String>,
    headers: HeaderMap,
) -> Result<Response, Problem> {
    let number = version.parse().map_err(|_| no_such_version(&version))?;
    read(&ops, &headers, Some(number)).await
}

/// Apply a configuration that is based on the version in `If-Match`
///
/// It is rejected with 409 if it would discard changes of the console, unless `force` is `changes` or `all`, or
/// if it would restore revoked access, unless `force` is `all`.
#[utoipa::path(put, path = "/v1/config", tag = "config",
    request_body(content = inline(Binary), content_type = "application/toml"),
    params(("If-Match" = String, Header), ("force" = Option<String>, Query)),
    responses((status = 200, body = NewVersion), (status = 409, description = "discards_changes, restores_access")))]
async fn apply_config(
    State(ops): State<Ops>,
    trail: AuditTrail,
    headers: HeaderMap,
    params: Params,
    body: Bytes,
) -> Result<Json<NewVersion>, Problem> {
    let (backend, caller) = require_admin(&ops, &headers, ACCESS_AUDIT_ACTION)?;
    let base = base_version(&headers)?;
    let force = parse_force(params.text("force"))?;
    let provenance = Provenance { author: caller.name.clone(), force, ..Provenance::default() };
    let body =
        encoding::decode(&body).map_err(|why| apply_problem(ApplyError::Invalid(vec![why.to_string()])))?;
    let apply = async {
        backend.router.refresh_center().await;
        let old = backend.router.center();
        match backend.router.apply_center_as(base, body, provenance).await {
            Ok(version) => {
                let events = account_changes(
                    &trail.event(&caller, ACCOUNT_CHANGE_ACTION),
                    &old,
                    &backend.router.center(),
                );
                events.iter().for_each(|event| trail.record(Class::Change, event, Outcome::Done));
                audit(&caller.name, "apply the configuration", &format!("version {version}"), "done");
                Ok(Json(NewVersion { version, warnings: Vec::new() }))
            }
            Err(error) => {
                audit(&caller.name, "apply the configuration", &format!("on version {base}"), "refused");
                Err(apply_problem(error))
            }
        }
    };
    let event = trail.event(&caller, "config_change").detail(format!("on version {base}"));
    let forced = if force == ForceLevel::Nothing { "" } else { " (forced)" };
    trail.audited(event, apply, |applied| format!("version {}{forced}", applied.version)).await
}

fn parse_force(given: Option<&str>) -> Result<ForceLevel, Problem> {
    let Some(given) = given else { return Ok(ForceLevel::Nothing) };
    let known = [ForceLevel::Nothing, ForceLevel::DiscardChanges, ForceLevel::All]
        .into_iter()
        .find(|force| force.name() == given);
    known.ok_or_else(|| {
        Problem::new(StatusCode::BAD_REQUEST, "malformed_query", "`force` must be nothing, changes or all")
    })
}

async fn read(ops: &Ops, headers: &HeaderMap, version: Option<u64>) -> Result<Response, Problem> {
    let (backend, _) = require_admin(ops, headers, ACCESS_AUDIT_ACTION)?;
    let found = backend.router.center_text(version).await.map_err(request_problem)?;
    let (number, text) = found.ok_or_else(|| no_such_version(&version.unwrap_or(0).to_string()))?;
    Ok(toml_response(number, text))
}

pub(super) fn toml_response(version: u64, text: String) -> Response {
    let headers = [
        (header::CONTENT_TYPE, "application/toml; charset=utf-8".to_owned()),
        (header::ETAG, format!("\"{version}\"")),
    ];
    (headers, text).into_response()
}

pub(super) fn no_such_version(version: &str) -> Problem {
    Problem::new(
        StatusCode::NOT_FOUND,
        "no_such_version",
        format!("there is no version {version} of the configuration"),
    )
}

pub(super) fn base_version(headers: &HeaderMap) -> Result<u64, Problem> {
    let given = headers.get(header::IF_MATCH).and_then(|value| value.to_str().ok());
    let number = given.map(|text| text.trim_matches('"').parse());
    match number {
        Some(Ok(version)) => Ok(version),
        Some(Err(_)) => Err(Problem::new(
            StatusCode::BAD_REQUEST,
            "if_match",
            "If-Match must be the number of the version on which this one is based",
        )),
        None => Err(Problem::new(
            StatusCode::PRECONDITION_REQUIRED,
            "if_match",
            "the If-Match header is required: the version on which this one is based, or 0 for the first",
        )),
    }
}

pub(super) fn apply_problem(error: ApplyError) -> Problem {
    match error {
        ApplyError::Invalid(findings) => Problem::new(
            StatusCode::UNPROCESSABLE_ENTITY,
            "invalid_config",
            "the configuration is invalid; nothing was applied",
        )
        .with_findings(findings),
        ApplyError::NeedsForce { restored, discarded } => {
            let (code, detail) = if restored.is_empty() {
                (
                    "discards_changes",
                    "discard changes that were made in the console; keep them by starting from \
                     `holdfast export`, or discard them with --yes (force=changes)",
                )
            } else {
                (
                    "restores_access",
                    "restore access that was revoked; start from `holdfast export`, or restore it \
                     with --force (force=all)",
                )
            };
            let detail = format!("nothing was applied, because it would {detail}");
            Problem::new(StatusCode::CONFLICT, code, detail).with_findings([restored, discarded].concat())
        }
        ApplyError::Conflict { current } => {
            let detail = ApplyError::Conflict { current }.to_string();
            Problem::new(StatusCode::PRECONDITION_FAILED, "version_conflict", detail).with_version(current)
        }
        ApplyError::Request(error) => request_problem(error),
    }
}

pub(super) fn request_problem(error: RequestError) -> Problem {
    let code = match error {
        RequestError::Unknown => "unknown",
        RequestError::StoreFull => "full",
        RequestError::Busy { .. } => "busy",
        _ => "closing",
    };
    Problem::new(StatusCode::SERVICE_UNAVAILABLE, code, error.to_string()).with_retry_after(1)
}
