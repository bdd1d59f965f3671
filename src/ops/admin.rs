//! Authorizes requests to the admin routes. An error never reveals why a token is invalid.

use axum::http::{HeaderMap, StatusCode, header};

use super::{AdminBackend, Caller, Ops, Problem};
use crate::logs::audit;

/// Checks that the caller is an admin, and returns the node's backend and the caller. If the caller is not an
/// admin, an audit line records `what` as the rejected action.
pub(super) fn require_admin<'a>(
    ops: &'a Ops,
    headers: &HeaderMap,
    what: &'static str,
) -> Result<(&'a AdminBackend, Caller), Problem> {
    let inside = ops.inside()?;
    let person = authenticate(inside, headers).ok_or_else(|| {
        Problem::new(
            StatusCode::UNAUTHORIZED,
            "unauthorized",
            "the API key or token is missing or invalid; commands read it from HOLDFAST_KEY or --key-file, and \
             other clients send Authorization: Bearer ...",
        )
    })?;
    if !person.is_admin {
        audit(&person.name, what, "", "refused");
        return Err(Problem::new(StatusCode::FORBIDDEN, "forbidden", "the role admin is required"));
    }
    Ok((inside, person))
}

/// Authenticates the caller, without checking the caller's role.
pub(super) fn authenticate(inside: &AdminBackend, headers: &HeaderMap) -> Option<Caller> {
    let bearer = headers.get(header::AUTHORIZATION)?.to_str().ok()?.strip_prefix("Bearer ")?;
    inside.authenticator.authenticate(bearer.trim())
}
