//! Stores the last verdict of each scenario in the status row, from which every node exports it.

use axum::body::Bytes;
use axum::extract::State;
use axum::http::{HeaderMap, StatusCode};
use holdfast_api::resource::handlers;
use holdfast_api::routes::admin::unavailable;
use holdfast_load_test::drill::is_scenario;
use holdfast_store::status::{DrillVerdict, StoreStatus};
use serde::Deserialize;
use utoipa::ToSchema;
use utoipa_axum::router::OpenApiRouter;

use super::super::admin::require_admin;
use super::super::trail::AuditTrail;
use super::super::{Ops, Problem};
use super::AUDIT_ACTION;
use crate::logs::audit;

/// The verdict of one scenario that has just ended.
#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
struct DrillReport {
    /// A scenario of `holdfast drill`, such as `kill`.
    scenario: String,
    result: DrillResult,
    /// The p99 pause in milliseconds, if it was measured.
    pause_ms: Option<u32>,
}

/// How a scenario ended.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
enum DrillResult {
    Passed,
    Failed,
    Inconclusive,
    Aborted,
}

pub(in crate::ops) fn routes() -> OpenApiRouter<Ops> {
    handlers![record_drill_verdict]
}

/// Record the verdict of a drill's scenario
///
/// It replaces the scenario's previous verdict in the metrics of all nodes. A retry is safe.
#[utoipa::path(post, path = "/v1/drill/verdicts", tag = "drills", request_body = DrillReport,
    responses((status = 204), (status = 400, description = "bad_request")))]
async fn record_drill_verdict(
    State(ops): State<Ops>,
    trail: AuditTrail,
    headers: HeaderMap,
    body: Bytes,
) -> Result<StatusCode, Problem> {
    let (backend, caller) = require_admin(&ops, &headers, AUDIT_ACTION)?;
    let invalid = |detail: String| Problem::new(StatusCode::BAD_REQUEST, "bad_request", detail);
    let DrillReport { scenario, result, pause_ms } =
        serde_json::from_slice(&body).map_err(|error| invalid(error.to_string()))?;
    // This bounds the row and the metrics' labels.
    if !is_scenario(&scenario) {
        return Err(invalid("scenario must be one of those in `holdfast drill --help`".to_owned()));
    }
    let now = ops.runtime.now();
    let verdict = DrillVerdict { finished_at: now, passed: result == DrillResult::Passed, pause_ms };
    let record = |status: &mut StoreStatus| {
        status.drills.insert(scenario.clone(), verdict);
    };
    let source = backend.router.journals();
    let (status, rows) = (source.status(), source.rows());
    let store =
        async { status.update(&*rows, now, record).await.map_err(|error| Problem::from(unavailable(error))) };
    let detail = format!("verdict of {scenario}: {result:?}");
    let stored = trail
        .audited(trail.event(&caller, AUDIT_ACTION).detail(detail.clone()), store, |()| detail.clone())
        .await;
    audit(&caller.name, AUDIT_ACTION, &detail, if stored.is_ok() { "done" } else { "refused" });
    stored.map(|()| StatusCode::NO_CONTENT)
}
