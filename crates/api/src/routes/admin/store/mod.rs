//! `/v1/admin/store`: the state of restores, signing keys and maintenance. `holdfast store` calls these routes.

pub mod verify;

use axum::Json;
use holdfast_api_types::errors::Problem;
use holdfast_api_types::time::Moment;
use holdfast_config::center::{format_duration_ms, parse_duration_ms};
use holdfast_store::status::{RestorePhase, StoreStatus};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::unavailable;
use crate::auth::token::random_secret;
use crate::http::Body;
use crate::policy::{AdminAccess, ApiState, MaintenanceAccess, Staff};
use crate::resource::{Routes, SharedState, handlers};

const DAY_MS: u64 = 86_400_000;
/// It exceeds the lifetime of every token.
const DEFAULT_KEY_OVERLAP_MS: u64 = 31 * DAY_MS;
const OVERLAP_MAX_MS: u64 = 366 * DAY_MS;
const PAUSE_MAX_MS: u64 = DAY_MS / 2;

pub(super) fn routes() -> Routes {
    let own: Routes =
        handlers![get_store_status, release_restore, rotate_keys, pause_for_backup, record_maintenance];
    own.merge(verify::routes())
}

/// The state of restores, signing keys and maintenance. A time is null if the event has never happened.
#[derive(Debug, Serialize, ToSchema)]
struct StoreReport {
    /// Whether a restore suspends deliveries, outbound requests and retention.
    held: bool,
    /// Whether this node writes the decision log.
    decision_log: bool,
    /// Whether the store is encrypted at rest.
    encrypted: bool,
    /// The storage level. A release that does not support it cannot open the store.
    level: u32,
    #[schema(required)]
    restored_at: Option<Moment>,
    /// When the keys from before the last rotation stop being accepted.
    #[schema(required)]
    overlap_ends_at: Option<Moment>,
    #[schema(required)]
    backed_up_at: Option<Moment>,
    #[schema(required)]
    repaired_at: Option<Moment>,
    /// When the pause for a backup expires; null if none is active.
    #[schema(required)]
    backup_pause_ends_at: Option<Moment>,
}

/// A pause for a backup.
#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
struct BackupPauseRequest {
    /// When it ends by itself, up to `12h`. `0s` ends it now.
    expires: String,
}

/// A rotation of the signing keys.
#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
struct KeyRotation {
    /// How long tokens of earlier keys stay valid, from `0s` to `366d`. The default is `31d`.
    overlap: Option<String>,
}

/// Maintenance that has just succeeded.
#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
struct StoreMaintenance {
    task: StoreTask,
}

/// A regular task of the store's operator.
#[derive(Clone, Copy, Debug, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
enum StoreTask {
    Backup,
    Repair,
}

fn report(state: &ApiState, router: &AdminAccess) -> Json<StoreReport> {
    let status = router.journals().status().get();
    Json(StoreReport {
        held: status.is_held(),
        decision_log: state.decisions.get().is_some_and(|log| log.is_active()),
        encrypted: router.journals().rows().is_encrypted(),
        level: state.center().level,
        restored_at: status.restored_at.map(Moment),
        overlap_ends_at: status.customer_keys.overlap_ends_at().map(Moment),
        backed_up_at: status.backed_up_at.map(Moment),
        repaired_at: status.repaired_at.map(Moment),
        backup_pause_ends_at: status.active_pause(state.runtime.now()).map(|pause| Moment(pause.until)),
    })
}

async fn update_status(
    state: &ApiState,
    router: &AdminAccess,
    event: holdfast_audit::Event,
    change: impl Fn(&mut StoreStatus) + Send,
) -> Result<Json<StoreReport>, Problem> {
    let cell = router.journals().status();
    let rows = router.journals().rows();
    let work = async { cell.update(&*rows, state.runtime.now(), change).await.map_err(unavailable) };
    state.audit_change(event, work).await?;
    Ok(report(state, router))
}

/// Get the state of restores, signing keys and maintenance
#[utoipa::path(get, path = "/v1/admin/store", tag = "admin", responses((status = 200, body = StoreReport)))]
async fn get_store_status(
    state: SharedState,
    MaintenanceAccess(router): MaintenanceAccess,
) -> Json<StoreReport> {
    report(&state, &router)
}

/// Resume deliveries and retention after a restore
///
/// A retry is safe.
#[utoipa::path(post, path = "/v1/admin/store/release", tag = "admin",
    responses((status = 200, body = StoreReport)))]
async fn release_restore(
    state: SharedState,
    router: AdminAccess,
    caller: Staff,
) -> Result<Json<StoreReport>, Problem> {
    let release = |status: &mut StoreStatus| {
        if status.phase == RestorePhase::Held {
            status.phase = RestorePhase::Normal;
        }
    };
    update_status(&state, &router, caller.audit_event("restore_release"), release).await
}

/// Rotate the keys that sign tokens and links
///
/// Nobody is signed out during the overlap. API keys are not affected.
#[utoipa::path(post, path = "/v1/admin/store/key-rotations", tag = "admin", request_body = KeyRotation,
    responses((status = 200, body = StoreReport),
        (status = 422, description = "malformed_field")))]
async fn rotate_keys(
    state: SharedState,
    router: AdminAccess,
    caller: Staff,
    Body(body): Body<KeyRotation>,
) -> Result<Json<StoreReport>, Problem> {
    let overlap = body.overlap.map_or(Some(DEFAULT_KEY_OVERLAP_MS), |text| parse_duration_ms(&text));
    let overlap = overlap.filter(|overlap| *overlap <= OVERLAP_MAX_MS).ok_or_else(|| {
        Problem::malformed("overlap", "`overlap` must be a duration from 0s to 366d, such as \"12h\".")
    })?;
    let runtime = state.runtime.clone();
    let rotate = move |status: &mut StoreStatus| {
        status.staff_keys.rotate(random_secret(), runtime.now(), overlap);
        status.customer_keys.rotate(random_secret(), runtime.now(), overlap);
    };
    let event = caller.audit_event("keys_rotate").detail(format!("overlap {}", format_duration_ms(overlap)));
    update_status(&state, &router, event, rotate).await
}

/// Begin, extend or end the pause for a backup
///
/// From ten seconds after the response until the pause ends, Cassandra's tables may be copied in any order.
#[utoipa::path(post, path = "/v1/admin/store/backup-pause", tag = "admin", request_body = BackupPauseRequest,
    responses((status = 200, body = StoreReport),
        (status = 422, description = "malformed_field")))]
async fn pause_for_backup(
    state: SharedState,
    MaintenanceAccess(router): MaintenanceAccess,
    caller: Staff,
    Body(body): Body<BackupPauseRequest>,
) -> Result<Json<StoreReport>, Problem> {
    let millis =
        parse_duration_ms(&body.expires).filter(|millis| *millis <= PAUSE_MAX_MS).ok_or_else(|| {
            Problem::malformed("expires", "`expires` must be a duration from 0s to 12h, such as \"2h\".")
        })?;
    let now = state.runtime.now();
    let event = caller.audit_event("backup_pause").detail(format_duration_ms(millis));
    update_status(&state, &router, event, move |status: &mut StoreStatus| status.pause_for(now, millis)).await
}

/// Record a finished backup or repair
///
/// Alerts and `holdfast doctor` use its time.
#[utoipa::path(post, path = "/v1/admin/store/maintenance", tag = "admin", request_body = StoreMaintenance,
    responses((status = 200, body = StoreReport),
        (status = 422, description = "malformed_field")))]
async fn record_maintenance(
    state: SharedState,
    MaintenanceAccess(router): MaintenanceAccess,
    caller: Staff,
    Body(StoreMaintenance { task }): Body<StoreMaintenance>,
) -> Result<Json<StoreReport>, Problem> {
    let now = Some(state.runtime.now());
    let record = move |status: &mut StoreStatus| match task {
        StoreTask::Backup => status.backed_up_at = now,
        StoreTask::Repair => status.repaired_at = now,
    };
    let action = match task {
        StoreTask::Backup => "backup_record",
        StoreTask::Repair => "repair_record",
    };
    update_status(&state, &router, caller.audit_event(action), record).await
}
