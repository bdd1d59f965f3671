//! `/v1/admin/erasures`, the public key of certificates, and the export and replay of holds and requests.

use axum::Json;
use axum::extract::Path;
use axum::http::StatusCode;
use axum::response::{IntoResponse, Response};
use holdfast_api_types::errors::Problem;
use holdfast_privacy::api::{
    Erasure, ErasureCertificate, ErasureKey, ErasurePage, ErasurePreview, NewErasure, PrivacyRecord,
    PrivacyRecords, Replayed,
};
use holdfast_privacy::{Requester, RestoreMode};

use super::audited_id;
use crate::http::Params;
use crate::policy::audit::outcome_of;
use crate::policy::{AdminAccess, Staff, privacy};
use crate::resource::{Routes, SharedState, handlers};
use crate::routes::admin::{DryRun, IdempotencyKey, LargeBody};

/// The most bytes of a body, which can list 10,000 conversations.
const BODY_BYTES_MAX: usize = 1 << 20;

pub(super) fn routes() -> Routes {
    handlers![list_erasures, request_erasure, get_erasure, get_erasure_certificate, get_erasure_key]
}

pub(in crate::routes::admin) fn ops_routes() -> Routes {
    handlers![export_erasures, replay_erasure]
}

/// List the erasure requests
#[utoipa::path(get, path = "/v1/admin/erasures", tag = "admin",
    params(("cursor" = Option<String>, Query, description = "The `cursor` of the previous page.")),
    responses((status = 200, body = ErasurePage)))]
async fn list_erasures(router: AdminAccess, params: Params) -> Result<Json<ErasurePage>, Problem> {
    Ok(Json(privacy(router.as_ref()).erasures(params.text("cursor")).await?))
}

/// Preview or request an erasure
///
/// Send a dry run first, and then the same body with a `reference` and the preview's `count` as
/// `confirmed_count`. An accepted request cannot be undone.
#[utoipa::path(post, path = "/v1/admin/erasures", tag = "admin", request_body = NewErasure,
    params(IdempotencyKey, ("dry_run" = Option<bool>, Query, description = "Only lists what would be erased.")),
    responses((status = 200, description = "The preview", body = ErasurePreview),
        (status = 202, description = "The request is accepted", body = Erasure),
        (status = 404, description = "no_session, no_contact"),
        (status = 409, description = "erasure_changed, backfill_running, message_id_reused"),
        (status = 410, description = "session_erased"), (status = 413, description = "too_large"),
        (status = 422, description = "malformed_field"), (status = 429, description = "too_many")))]
async fn request_erasure(
    state: SharedState,
    router: AdminAccess,
    caller: Staff,
    DryRun(is_dry_run): DryRun,
    IdempotencyKey(key): IdempotencyKey,
    LargeBody(body): LargeBody<NewErasure, BODY_BYTES_MAX>,
) -> Result<Response, Problem> {
    let privacy = state.privacy(router.as_ref());
    let name = caller.audit_name();
    let object = audited_id([&body.contact_id, &body.session]).unwrap_or_default();
    if is_dry_run {
        let preview = privacy.preview(&body).await;
        state.audit_access(&caller.audit_event("erasure_preview").object(object), preview.is_ok());
        return Ok(Json(preview?).into_response());
    }
    let change = state.begin_change(caller.audit_event("erasure_request").object(object)).await?;
    let accepted = privacy
        .request_erasure(Requester { name: &name, idempotency_key: &key }, &body)
        .await
        .map_err(Problem::from);
    let detail = accepted.as_ref().ok().map(|erasure| {
        format!(
            "request {}, {} conversations, {} excluded",
            erasure.id, erasure.conversations, erasure.excluded
        )
    });
    change.finish(outcome_of(&accepted), detail).await;
    Ok((StatusCode::ACCEPTED, Json(accepted?)).into_response())
}

/// Get an erasure request and its progress
#[utoipa::path(get, path = "/v1/admin/erasures/{erasure}", tag = "admin",
    responses((status = 200, body = Erasure), (status = 404, description = "no_erasure")))]
async fn get_erasure(router: AdminAccess, Path(id): Path<String>) -> Result<Json<Erasure>, Problem> {
    Ok(Json(privacy(router.as_ref()).erasure(&id).await?))
}

/// Get the certificates of an erasure request
#[utoipa::path(get, path = "/v1/admin/erasures/{erasure}/certificate", tag = "admin",
    responses((status = 200, body = ErasureCertificate),
        (status = 404, description = "no_erasure, no_certificate")))]
async fn get_erasure_certificate(
    router: AdminAccess,
    Path(id): Path<String>,
) -> Result<Json<ErasureCertificate>, Problem> {
    Ok(Json(privacy(router.as_ref()).certificate(&id).await?))
}

/// Get the public key that verifies erasure certificates
#[utoipa::path(get, path = "/v1/admin/erasure-key", tag = "admin",
    responses((status = 200, body = ErasureKey)))]
async fn get_erasure_key(router: AdminAccess) -> Json<ErasureKey> {
    Json(privacy(router.as_ref()).public_key())
}

/// Export the legal holds and erasure requests
///
/// `holdfast erasure export` calls this.
#[utoipa::path(get, path = "/v1/admin/erasure-export", tag = "admin",
    params(("cursor" = Option<String>, Query, description = "The `cursor` of the previous page.")),
    responses((status = 200, body = PrivacyRecords)))]
async fn export_erasures(
    state: SharedState,
    router: AdminAccess,
    caller: Staff,
    params: Params,
) -> Result<Json<PrivacyRecords>, Problem> {
    let cursor = params.text("cursor");
    let page = async { Ok(Json(privacy(router.as_ref()).export(cursor).await?)) };
    match cursor {
        None => state.audit_change(caller.audit_event("erasure_export"), page).await,
        Some(_) => page.await,
    }
}

/// Restore a legal hold, or repeat an erasure request
///
/// `holdfast erasure replay` calls this for each line of an export, holds first. A retry is safe.
#[utoipa::path(post, path = "/v1/admin/erasure-replay", tag = "admin", request_body = PrivacyRecord,
    responses((status = 200, body = Replayed),
        (status = 409, description = "message_id_reused"),
        (status = 422, description = "malformed_field"), (status = 429, description = "too_many")))]
async fn replay_erasure(
    state: SharedState,
    router: AdminAccess,
    caller: Staff,
    LargeBody(record): LargeBody<PrivacyRecord, BODY_BYTES_MAX>,
) -> Result<Json<Replayed>, Problem> {
    record.validate()?;
    let hold =
        record.hold.as_ref().map(|hold| (format!("hold {}", hold.id), [&hold.session, &hold.contact_id]));
    let request = record.erasure.as_ref().map(|erasure| &erasure.request);
    let request =
        request.map(|request| (format!("request {}", request.id), [&request.session, &request.contact_id]));
    let (detail, object) =
        hold.or(request).map(|(detail, ids)| (detail, audited_id(ids))).unwrap_or_default();
    let event = caller.audit_event("erasure_replay").object(object.unwrap_or_default()).detail(detail);
    let replay = async { Ok(state.privacy(router.as_ref()).restore(&record, RestoreMode::Replay).await?) };
    Ok(Json(Replayed { outcome: state.audit_change(event, replay).await? }))
}
