//! Applies the policy to the whole admin API, before a handler reads the body.

use axum::extract::{MatchedPath, Request, State};
use axum::middleware::Next;
use axum::response::Response;
use holdfast_api_types::errors::{Code, Problem};

use crate::policy::request::Origin;
use crate::policy::{Permission, Staff, require_maintenance, require_permission};
use crate::resource::SharedState;

/// The action in the audit entry of a rejected request.
pub const REJECTED_REQUEST_ACTION: &str = "admin_request";

/// The routes that take [`super::DryRun`]. Any other write rejects the parameter, because ignoring it would
/// make the change.
const DRY_RUN_ROUTES: &[&str] = &[
    "/v1/admin/config/changes",
    "/v1/admin/config/password-resets",
    "/v1/admin/config/reapply",
    "/v1/admin/config/rollback",
    "/v1/admin/config/undo",
    "/v1/admin/erasures",
    "/v1/admin/knowledge/import",
];

const MAINTENANCE_ROUTES: [&str; 3] =
    ["GET /v1/admin/store", "POST /v1/admin/store/backup-pause", "POST /v1/admin/store/maintenance"];

/// Middleware that requires an admin for the admin API, or a maintenance key for that key's routes. It must
/// run inside [`crate::policy::access::guard::enforce`], which authenticates the caller.
pub async fn require_admin(
    State(state): SharedState,
    request: Request,
    next: Next,
) -> Result<Response, Problem> {
    if !super::is_admin_path(request.uri().path()) {
        return Ok(next.run(request).await);
    }
    let (parts, body) = request.into_parts();
    // The route's pattern, because the path and the query may contain anything.
    let pattern = parts.extensions.get::<MatchedPath>().map(MatchedPath::as_str).unwrap_or_default();
    let route = format!("{} {pattern}", parts.method);
    match parts.extensions.get::<Result<Staff, Code>>() {
        Some(Ok(caller)) => {
            let permitted = if MAINTENANCE_ROUTES.contains(&route.as_str()) {
                require_maintenance(&state, caller)
            } else {
                require_permission(&state, caller, Permission::Administer)
            };
            permitted.inspect_err(|_| {
                state.audit_access(&caller.audit_event(REJECTED_REQUEST_ACTION).detail(route), false)
            })?;
        }
        Some(Err(code)) => {
            state.audit_aggregated(
                &Origin::from_parts(&parts, &state)
                    .anonymous_audit_event(REJECTED_REQUEST_ACTION)
                    .detail(route),
            );
            return Err((*code).into());
        }
        None => return Err(Code::Internal.into()),
    }
    let query = parts.uri.query().unwrap_or_default().to_ascii_lowercase();
    let has_dry_run = query.split('&').any(|pair| pair.starts_with("dry"));
    if has_dry_run && !parts.method.is_safe() && !DRY_RUN_ROUTES.contains(&pattern) {
        let detail = "This route has no dry run. Nothing was changed.";
        return Err(Problem::field(Code::MalformedQuery, "dry_run", detail));
    }
    Ok(next.run(Request::from_parts(parts, body)).await)
}
