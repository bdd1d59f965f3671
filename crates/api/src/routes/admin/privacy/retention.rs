//! `/v1/admin/retention`. The periods themselves are part of the configuration.

use axum::Json;
use axum::http::StatusCode;
use holdfast_api_types::errors::Problem;
use holdfast_privacy::api::{DateConfirmation, RetentionStatus};

use crate::http::Body;
use crate::policy::{AdminAccess, Staff, privacy};
use crate::resource::{Routes, SharedState, handlers};

pub(super) fn routes() -> Routes {
    handlers![get_retention, start_retention_pass, confirm_retention_date]
}

/// Get the retention rules and their progress
#[utoipa::path(get, path = "/v1/admin/retention", tag = "admin",
    responses((status = 200, body = RetentionStatus)))]
async fn get_retention(router: AdminAccess) -> Result<Json<RetentionStatus>, Problem> {
    Ok(Json(privacy(router.as_ref()).retention_status().await?))
}

/// Start a retention pass now
///
/// It applies only the periods that are in effect, and has finished when `pass_requested` is false again. A
/// retry is safe.
#[utoipa::path(post, path = "/v1/admin/retention/passes", tag = "admin",
    responses((status = 202, body = RetentionStatus)))]
async fn start_retention_pass(
    state: SharedState,
    router: AdminAccess,
    caller: Staff,
) -> Result<(StatusCode, Json<RetentionStatus>), Problem> {
    let privacy = privacy(router.as_ref());
    state
        .audit_change(caller.audit_event("retention_start"), async { Ok(privacy.request_pass().await?) })
        .await?;
    Ok((StatusCode::ACCEPTED, Json(privacy.retention_status().await?)))
}

/// Confirm the date after a clock jump
///
/// Retention pauses when the clock is more than seven days ahead of its last activity. This resumes it. A
/// retry is safe.
#[utoipa::path(post, path = "/v1/admin/retention/confirm-date", tag = "admin",
    request_body = DateConfirmation,
    responses((status = 200, body = RetentionStatus),
        (status = 422, description = "malformed_field")))]
async fn confirm_retention_date(
    state: SharedState,
    router: AdminAccess,
    caller: Staff,
    Body(body): Body<DateConfirmation>,
) -> Result<Json<RetentionStatus>, Problem> {
    let privacy = privacy(router.as_ref());
    let confirm = async { Ok(privacy.confirm_date(&body.date).await?) };
    state.audit_change(caller.audit_event("retention_confirm_date"), confirm).await?;
    Ok(Json(privacy.retention_status().await?))
}
