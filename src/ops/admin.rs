//! Authorizes requests to the admin routes. An error never reveals why a token is invalid.

use axum::http::{HeaderMap, StatusCode, header};

use super::{AdminBackend, Caller, Ops, Problem};
use crate::logs::audit;

/// Checks that the caller is an admin, and returns the node's backend and the caller. If the caller is not an
/// admin, an audit line records `action` as the rejected action.
pub(super) fn require_admin<'a>(
    ops: &'a Ops,
    headers: &HeaderMap,
    action: &'static str,
) -> Result<(&'a AdminBackend, Caller), Problem> {
    let backend = ops.backend()?;
    let caller = authenticate(backend, headers).ok_or_else(|| {
        Problem::new(
            StatusCode::UNAUTHORIZED,
            "unauthorized",
            "the API key or token is missing or invalid; commands read it from HOLDFAST_KEY or --key-file, and \
             other clients send Authorization: Bearer ...",
        )
    })?;
    if !caller.is_admin {
        audit(&caller.name, action, "", "refused");
        return Err(Problem::new(StatusCode::FORBIDDEN, "forbidden", "the role admin is required"));
    }
    Ok((backend, caller))
}

/// Authenticates the caller, without checking the caller's role.
pub(super) fn authenticate(backend: &AdminBackend, headers: &HeaderMap) -> Option<Caller> {
    let bearer = headers.get(header::AUTHORIZATION)?.to_str().ok()?.strip_prefix("Bearer ")?;
    backend.authenticator.authenticate(bearer.trim())
}
