//! The admin API through which a drill injects faults into this node. Every fault expires on its own,
//! whatever happens to the drill, and only one drill runs at a time. No fault affects the machine or stored
//! data.

pub mod clock;
mod fault;
mod halt;
pub mod store;
#[cfg(test)]
mod tests;

use std::sync::Arc;
use std::time::Duration;

use axum::extract::State;
use axum::http::{HeaderMap, StatusCode};
use axum::routing::get;
use axum::{Json, Router};
use holdfast_audit::{Class, Outcome};
use parking_lot::Mutex;
use serde::{Deserialize, Serialize};

use super::super::logs::audit;
use super::admin::admin;
use super::trail::{self, Trail};
use super::{Ops, Person, Problem};
use crate::limits::DRILL_MS;

use fault::Fault;
pub use halt::hold;

/// For the audit line.
const WHAT: &str = "drill";

/// What a drill asks for.
#[derive(Clone, Debug, Deserialize)]
#[serde(deny_unknown_fields)]
struct Asked {
    /// Names the drill; while one is at work, others are refused.
    drill: String,
    #[serde(rename = "harm")]
    fault: Fault,
    /// For how long, milliseconds.
    for_ms: u64,
}

/// The drill at work.
#[derive(Clone, Debug, PartialEq, Eq)]
struct Holder {
    drill: String,
    by: String,
    /// Nanoseconds of the runtime until which others are kept away.
    until: u64,
}

/// Who drills this node now.
#[derive(Clone, Debug, Default)]
pub(super) struct Held(Arc<Mutex<Option<Holder>>>);

impl Held {
    /// Keeps others away until then, or says who is here already.
    fn take(&self, now: u64, new: Holder) -> Result<(), Holder> {
        let mut held = self.0.lock();
        match held.as_mut().filter(|other| now < other.until) {
            Some(other) if other.drill != new.drill => Err(other.clone()),
            Some(same) => {
                same.until = same.until.max(new.until);
                Ok(())
            }
            None => {
                *held = Some(new);
                Ok(())
            }
        }
    }

    fn holder(&self, now: u64) -> Option<Holder> {
        self.0.lock().clone().filter(|holder| now < holder.until)
    }

    fn release(&self) {
        *self.0.lock() = None;
    }
}

/// The response of `GET /v1/drill`.
#[derive(Debug, Serialize)]
struct DrillStatus {
    /// Whether it lets itself be drilled (`node.drills`).
    allowed: bool,
    /// The drill at work, if one is.
    drill: Option<String>,
    /// Whose that is.
    by: Option<String>,
    /// What starts this process again when it has ended, as far as it can know.
    restarted_by: Option<&'static str>,
}

/// The routes.
pub(super) fn routes() -> Router<Ops> {
    Router::new().route("/v1/drill", get(status).post(asked).delete(healed))
}

async fn status(State(ops): State<Ops>, headers: HeaderMap) -> Result<Json<DrillStatus>, Problem> {
    let (inside, _) = admin(&ops, &headers, WHAT)?;
    let (drill, by) =
        ops.drill.holder(ops.runtime.monotonic()).map(|holder| (holder.drill, holder.by)).unzip();
    Ok(Json(DrillStatus { allowed: inside.drills, drill, by, restarted_by: supervisor() }))
}

/// What is known to start processes again tells them that it is there.
fn supervisor() -> Option<&'static str> {
    let known = [("KUBERNETES_SERVICE_HOST", "Kubernetes"), ("INVOCATION_ID", "systemd")];
    known.into_iter().find(|(variable, _)| std::env::var_os(variable).is_some()).map(|(_, name)| name)
}

async fn asked(
    State(ops): State<Ops>,
    trail: Trail,
    headers: HeaderMap,
    body: String,
) -> Result<StatusCode, Problem> {
    let (inside, person) = admin(&ops, &headers, WHAT)?;
    let asked: Asked = serde_json::from_str(&body)
        .map_err(|error| Problem::new(StatusCode::BAD_REQUEST, "bad_request", error.to_string()))?;
    let done = match refusal(&ops, inside.drills, &asked, &person) {
        Some(refusal) => Err(refusal),
        None => fault::inject(&ops, inside, &asked.fault, Duration::from_millis(asked.for_ms)).await,
    };
    let outcome = if done.is_ok() { "done" } else { "refused" };
    let fault = format!("{:?} for {} ms", asked.fault, asked.for_ms);
    audit(&person.name, WHAT, &fault, outcome);
    trail.record(Class::Change, &trail.event(&person, "drill").detail(fault), trail::outcome(&done));
    done.map(|()| StatusCode::NO_CONTENT)
}

/// Why nothing is done; else the drill is at work here from now on.
fn refusal(ops: &Ops, drills: bool, asked: &Asked, person: &Person) -> Option<Problem> {
    if !drills {
        let detail = "drills are disabled on this node: node.drills is false";
        return Some(Problem::new(StatusCode::FORBIDDEN, "no_drills", detail));
    }
    let out_of_range =
        |detail: String| Some(Problem::new(StatusCode::UNPROCESSABLE_ENTITY, "out_of_range", detail));
    if asked.for_ms > DRILL_MS {
        return out_of_range(format!("for_ms must be at most {DRILL_MS}"));
    }
    if let Some(detail) = asked.fault.out_of_range() {
        return out_of_range(detail);
    }
    let now = ops.runtime.monotonic();
    let until = now.saturating_add(asked.for_ms.saturating_mul(1_000_000));
    let new = Holder { drill: asked.drill.clone(), by: person.name.clone(), until };
    let other = ops.drill.take(now, new).err()?;
    let detail = format!("drill {} by {} is already running on this node", other.drill, other.by);
    Some(Problem::new(StatusCode::CONFLICT, "drilled", detail).retry(5))
}

/// Ends whatever a drill has done here that is not over by itself yet.
async fn healed(State(ops): State<Ops>, trail: Trail, headers: HeaderMap) -> Result<StatusCode, Problem> {
    let (_, person) = admin(&ops, &headers, WHAT)?;
    fault::clear_all(&ops);
    ops.drill.release();
    audit(&person.name, WHAT, "ended", "done");
    trail.record(Class::Change, &trail.event(&person, "drill").detail("ended"), Outcome::Done);
    Ok(StatusCode::NO_CONTENT)
}
