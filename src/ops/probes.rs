//! The liveness and readiness probes. They need no authentication, so they reveal only the process's state.

use axum::Json;
use axum::extract::State;
use axum::http::StatusCode;
use serde::Serialize;

use super::Ops;
use crate::lifecycle::Phase;

/// The response of `/readyz`.
#[derive(Debug, Serialize)]
pub(super) struct ReadinessResponse {
    ready: bool,
    phase: String,
    #[serde(skip_serializing_if = "Option::is_none")]
    reason: Option<String>,
}

/// Succeeds whenever the process responds.
pub(super) async fn live() -> &'static str {
    "live\n"
}

/// Reports whether the node accepts traffic. A node that is not ready also reports the reason.
pub(super) async fn ready(State(ops): State<Ops>) -> (StatusCode, Json<ReadinessResponse>) {
    let phase = ops.lifecycle.phase();
    let check = ops.readiness_check.get().map_or(Ok(()), |check| check());
    let ready = phase == Phase::Ready && check.is_ok();
    let status = if ready { StatusCode::OK } else { StatusCode::SERVICE_UNAVAILABLE };
    let reason = check.err().or_else(|| ops.lifecycle.waiting_for());
    (status, Json(ReadinessResponse { ready, phase: phase.to_string(), reason }))
}
