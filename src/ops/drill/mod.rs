//! The admin API through which a drill injects faults into this node. Every fault expires on its own,
//! whatever happens to the drill, and only one drill runs at a time. No fault affects the machine or stored
//! data.

pub mod clock;
mod fault;
mod halt;
pub mod store;
#[cfg(test)]
mod tests;
pub(super) mod verdict;

use std::sync::Arc;
use std::time::Duration;

use axum::extract::State;
use axum::http::{HeaderMap, StatusCode};
use axum::routing::get;
use axum::{Json, Router};
use fault::Fault;
pub use halt::freeze_threads;
use holdfast_audit::{Class, Outcome};
use holdfast_base::limits::DRILL_FAULT_MAX_MS;
use parking_lot::Mutex;
use serde::{Deserialize, Serialize};

use super::admin::require_admin;
use super::trail::{self, AuditTrail};
use super::{Caller, Ops, Problem};
use crate::logs::audit;

const AUDIT_ACTION: &str = "drill";

/// The request body of `POST /v1/drill`.
#[derive(Clone, Debug, Deserialize)]
#[serde(deny_unknown_fields)]
struct DrillRequest {
    /// Identifies the drill. While a drill is running, the node rejects requests with any other id.
    drill: String,
    #[serde(rename = "harm")]
    fault: Fault,
    /// The fault's duration.
    for_ms: u64,
}

#[derive(Clone, Debug, PartialEq, Eq)]
struct LockHolder {
    drill: String,
    by: String,
    /// When the lock expires, in monotonic nanoseconds.
    expires_at_nanos: u64,
}

/// The lock that allows only one drill at a time on this node.
#[derive(Clone, Debug, Default)]
pub(super) struct DrillLock(Arc<Mutex<Option<LockHolder>>>);

impl DrillLock {
    /// Acquires or extends the lock. If another drill holds the lock, returns that drill's `LockHolder` as the
    /// error.
    fn acquire(&self, now: u64, new: LockHolder) -> Result<(), LockHolder> {
        let mut held = self.0.lock();
        match held.as_mut().filter(|other| now < other.expires_at_nanos) {
            Some(other) if other.drill != new.drill => Err(other.clone()),
            Some(same) => {
                same.expires_at_nanos = same.expires_at_nanos.max(new.expires_at_nanos);
                Ok(())
            }
            None => {
                *held = Some(new);
                Ok(())
            }
        }
    }

    fn holder(&self, now: u64) -> Option<LockHolder> {
        self.0.lock().clone().filter(|holder| now < holder.expires_at_nanos)
    }

    fn release(&self) {
        *self.0.lock() = None;
    }
}

/// The response of `GET /v1/drill`.
#[derive(Debug, Serialize)]
struct DrillStatus {
    /// Whether drills are enabled (`node.drills`).
    allowed: bool,
    /// The running drill, if any.
    drill: Option<String>,
    /// The admin who started the running drill.
    by: Option<String>,
    /// The process supervisor (Kubernetes or systemd) that would restart this process, if one is detected.
    restarted_by: Option<&'static str>,
}

pub(super) fn routes() -> Router<Ops> {
    Router::new().route("/v1/drill", get(status).post(inject_fault).delete(clear_faults))
}

async fn status(State(ops): State<Ops>, headers: HeaderMap) -> Result<Json<DrillStatus>, Problem> {
    let (backend, _) = require_admin(&ops, &headers, AUDIT_ACTION)?;
    let (drill, by) =
        ops.drill_lock.holder(ops.runtime.monotonic_nanos()).map(|holder| (holder.drill, holder.by)).unzip();
    Ok(Json(DrillStatus { allowed: backend.drills_enabled, drill, by, restarted_by: detect_supervisor() }))
}

/// Detects a process supervisor by the environment variable that the supervisor sets.
fn detect_supervisor() -> Option<&'static str> {
    let known = [("KUBERNETES_SERVICE_HOST", "Kubernetes"), ("INVOCATION_ID", "systemd")];
    known.into_iter().find(|(variable, _)| std::env::var_os(variable).is_some()).map(|(_, name)| name)
}

async fn inject_fault(
    State(ops): State<Ops>,
    trail: AuditTrail,
    headers: HeaderMap,
    body: String,
) -> Result<StatusCode, Problem> {
    let (backend, caller) = require_admin(&ops, &headers, AUDIT_ACTION)?;
    let request: DrillRequest = serde_json::from_str(&body)
        .map_err(|error| Problem::new(StatusCode::BAD_REQUEST, "bad_request", error.to_string()))?;
    let done = match validate_and_lock(&ops, backend.drills_enabled, &request, &caller) {
        Some(rejection) => Err(rejection),
        None => fault::inject(&ops, backend, &request.fault, Duration::from_millis(request.for_ms)).await,
    };
    let outcome = if done.is_ok() { "done" } else { "refused" };
    let fault = format!("{:?} for {} ms", request.fault, request.for_ms);
    audit(&caller.name, AUDIT_ACTION, &fault, outcome);
    trail.record(Class::Change, &trail.event(&caller, "drill").detail(fault), trail::outcome(&done));
    done.map(|()| StatusCode::NO_CONTENT)
}

/// Validates a request and acquires the lock. Returns the error if either step fails.
fn validate_and_lock(
    ops: &Ops,
    drills_enabled: bool,
    request: &DrillRequest,
    caller: &Caller,
) -> Option<Problem> {
    if !drills_enabled {
        let detail = "drills are disabled on this node: node.drills is false";
        return Some(Problem::new(StatusCode::FORBIDDEN, "no_drills", detail));
    }
    let out_of_range =
        |detail: String| Some(Problem::new(StatusCode::UNPROCESSABLE_ENTITY, "out_of_range", detail));
    if request.for_ms > DRILL_FAULT_MAX_MS {
        return out_of_range(format!("for_ms must be at most {DRILL_FAULT_MAX_MS}"));
    }
    if let Some(detail) = request.fault.range_error() {
        return out_of_range(detail);
    }
    let now = ops.runtime.monotonic_nanos();
    let until = now.saturating_add(request.for_ms.saturating_mul(1_000_000));
    let new = LockHolder { drill: request.drill.clone(), by: caller.name.clone(), expires_at_nanos: until };
    let other = ops.drill_lock.acquire(now, new).err()?;
    let detail = format!("drill {} by {} is already running on this node", other.drill, other.by);
    Some(Problem::new(StatusCode::CONFLICT, "drilled", detail).with_retry_after(5))
}

/// Clears the active faults, and releases the lock.
async fn clear_faults(
    State(ops): State<Ops>,
    trail: AuditTrail,
    headers: HeaderMap,
) -> Result<StatusCode, Problem> {
    let (_, caller) = require_admin(&ops, &headers, AUDIT_ACTION)?;
    fault::clear_all(&ops);
    ops.drill_lock.release();
    audit(&caller.name, AUDIT_ACTION, "ended", "done");
    trail.record(Class::Change, &trail.event(&caller, "drill").detail("ended"), Outcome::Done);
    Ok(StatusCode::NO_CONTENT)
}
