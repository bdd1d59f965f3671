//! The stored audit entries of the ops listener's own routes. Their log lines keep their released wording, so the
//! handlers write those separately.

use std::convert::Infallible;

use axum::extract::{FromRequestParts, MatchedPath, Request, State};
use axum::http::StatusCode;
use axum::http::request::Parts;
use axum::middleware::Next;
use axum::response::Response;
use holdfast_api::policy::request::Origin;
use holdfast_api::routes::admin::guard::REJECTED_REQUEST_ACTION;
use holdfast_api::routes::admin::unavailable;
use holdfast_audit::{AuditLog, Class, Event, Outcome};

use super::admin::authenticate;
use super::{Caller, Ops, Problem};

/// Extracts the audit log, with the origin of the request.
pub(super) struct AuditTrail {
    log: Option<AuditLog>,
    origin: Origin,
}

impl FromRequestParts<Ops> for AuditTrail {
    type Rejection = Infallible;

    async fn from_request_parts(parts: &mut Parts, ops: &Ops) -> Result<Self, Infallible> {
        Ok(Self::from_parts(parts, ops))
    }
}

impl AuditTrail {
    fn from_parts(parts: &Parts, ops: &Ops) -> Self {
        let backend = ops.backend.get();
        let origin = backend.map(|backend| backend.authenticator.origin(parts)).unwrap_or_default();
        Self { log: backend.and_then(|backend| backend.audit_log.clone()), origin }
    }

    pub(super) fn event(&self, caller: &Caller, action: &'static str) -> Event {
        self.origin.audit_event(&caller.name, action)
    }

    /// Queues an entry. Cluster operations use this, because they must work while the store is unavailable.
    pub(super) fn record(&self, class: Class, event: &Event, outcome: Outcome) {
        self.log.as_ref().inspect(|log| log.record(class, event, outcome));
    }

    /// Stores a `requested` entry, runs `work`, and stores its outcome. `detail` describes a success.
    pub(super) async fn audited<T>(
        &self,
        event: Event,
        work: impl Future<Output = Result<T, Problem>>,
        detail: impl FnOnce(&T) -> String,
    ) -> Result<T, Problem> {
        let Some(log) = &self.log else { return work.await };
        let change = log.begin_change(event).await.map_err(unavailable)?;
        let result = work.await;
        change.finish(outcome(&result), result.as_ref().ok().map(detail)).await;
        result
    }
}

pub(super) fn outcome<T>(result: &Result<T, Problem>) -> Outcome {
    match result {
        Ok(_) => Outcome::Done,
        Err(problem) if problem.is_server_error() => Outcome::Unknown,
        Err(_) => Outcome::Rejected,
    }
}

/// Middleware that records each request that is rejected because its caller is not an admin.
pub(super) async fn record_rejections(State(ops): State<Ops>, request: Request, next: Next) -> Response {
    let (parts, body) = request.into_parts();
    let AuditTrail { log, origin } = AuditTrail::from_parts(&parts, &ops);
    let caller = ops.backend.get().and_then(|backend| authenticate(backend, &parts.headers));
    let pattern = parts.extensions.get::<MatchedPath>().map(MatchedPath::as_str).unwrap_or_default();
    let route = format!("{} {pattern}", parts.method);
    let response = next.run(Request::from_parts(parts, body)).await;
    match (log, caller, response.status()) {
        (Some(log), None, StatusCode::UNAUTHORIZED) => {
            log.record_aggregated(&origin.anonymous_audit_event(REJECTED_REQUEST_ACTION).detail(route));
        }
        (Some(log), Some(caller), StatusCode::FORBIDDEN) if !caller.is_admin => {
            log.record(
                Class::Access,
                &origin.audit_event(caller.name, REJECTED_REQUEST_ACTION).detail(route),
                Outcome::Rejected,
            );
        }
        _ => {}
    }
    response
}
