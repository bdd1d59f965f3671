//! `/v1/admin/holds`.

use axum::Json;
use axum::extract::Path;
use axum::http::StatusCode;
use holdfast_api_types::errors::{Code, Problem};
use holdfast_privacy::Requester;
use holdfast_privacy::api::{LegalHold, LegalHolds, NewLegalHold, PlacedHold};

use super::audited_id;
use crate::http::Body;
use crate::policy::audit::outcome_of;
use crate::policy::{AdminAccess, Staff};
use crate::resource::{Routes, SharedState, handlers};
use crate::routes::admin::IdempotencyKey;

pub(super) fn routes() -> Routes {
    handlers![list_holds, place_hold, release_hold]
}

/// List the legal holds
#[utoipa::path(get, path = "/v1/admin/holds", tag = "admin",
    responses((status = 200, body = LegalHolds)))]
async fn list_holds(state: SharedState, router: AdminAccess) -> Result<Json<LegalHolds>, Problem> {
    Ok(Json(state.privacy(router.as_ref()).holds().await?))
}

/// Place a legal hold
///
/// Protects a conversation, a contact or a service from retention, erasure and redaction. Check
/// `already_erasing`: the hold came too late for what it lists.
#[utoipa::path(post, path = "/v1/admin/holds", tag = "admin", request_body = NewLegalHold,
    params(IdempotencyKey),
    responses((status = 201, body = PlacedHold),
        (status = 404, description = "no_session, no_contact, no_service"),
        (status = 409, description = "message_id_reused"),
        (status = 410, description = "session_erased"), (status = 422, description = "malformed_field"),
        (status = 429, description = "too_many")))]
async fn place_hold(
    state: SharedState,
    router: AdminAccess,
    caller: Staff,
    IdempotencyKey(key): IdempotencyKey,
    Body(body): Body<NewLegalHold>,
) -> Result<(StatusCode, Json<PlacedHold>), Problem> {
    let center = state.center();
    let name = caller.audit_name();
    let service = body.service.as_ref().filter(|service| center.services.contains_key(*service));
    let object =
        audited_id([&body.session, &body.contact_id]).or(service.map(|name| format!("service:{name}")));
    let change =
        state.begin_change(caller.audit_event("hold_place").object(object.unwrap_or_default())).await?;
    let placed = state
        .privacy(router.as_ref())
        .place_hold(Requester { name: &name, idempotency_key: &key }, &body)
        .await;
    let placed = placed.map_err(Problem::from);
    change.finish(outcome_of(&placed), placed.as_ref().ok().map(|placed| describe(&placed.hold))).await;
    Ok((StatusCode::CREATED, Json(placed?)))
}

/// Release a legal hold
///
/// Erasure requests and retention then delete what only this hold protected.
#[utoipa::path(delete, path = "/v1/admin/holds/{hold}", tag = "admin",
    responses((status = 204), (status = 404, description = "no_hold")))]
async fn release_hold(
    state: SharedState,
    router: AdminAccess,
    caller: Staff,
    Path(id): Path<String>,
) -> Result<StatusCode, Problem> {
    let privacy = state.privacy(router.as_ref());
    let hold = privacy.holds().await?.holds.into_iter().find(|hold| hold.id == id).ok_or(Code::NoHold)?;
    let service = hold.service.as_ref().map(|name| format!("service:{name}"));
    let object = audited_id([&hold.session, &hold.contact_id]).or(service).unwrap_or_default();
    let event = caller.audit_event("hold_release").object(object).detail(describe(&hold));
    state.audit_change(event, async { Ok(privacy.release_hold(&id).await?) }).await?;
    Ok(StatusCode::NO_CONTENT)
}

/// A released hold is not stored, so the audit log keeps its reference.
fn describe(hold: &LegalHold) -> String {
    format!("hold {}, reference {}", hold.id, hold.reference)
}
