//! Authorizes requests to the admin routes. An error never reveals why a token is invalid.

use axum::http::{HeaderMap, StatusCode, header};

use super::{AdminBackend, Ops, Person, Problem};
use crate::logs::audit;

/// Checks that the caller is an admin, and returns the node's backend and the caller. If the caller is not an
/// admin, an audit line records `what` as the rejected action.
pub(super) fn admin<'a>(
    ops: &'a Ops,
    headers: &HeaderMap,
    what: &'static str,
) -> Result<(&'a AdminBackend, Person), Problem> {
    let inside = ops.inside()?;
    let person = identify(inside, headers).ok_or_else(|| {
        Problem::new(
            StatusCode::UNAUTHORIZED,
            "unauthorized",
            "the API key or token is missing or invalid; commands read it from HOLDFAST_KEY or --key-file, and \
             other clients send Authorization: Bearer ...",
        )
    })?;
    if !person.admin {
        audit(&person.name, what, "", "refused");
        return Err(Problem::new(StatusCode::FORBIDDEN, "forbidden", "the role admin is required"));
    }
    Ok((inside, person))
}

/// Authenticates the caller, without checking the caller's role.
pub(super) fn identify(inside: &AdminBackend, headers: &HeaderMap) -> Option<Person> {
    let bearer = headers.get(header::AUTHORIZATION)?.to_str().ok()?.strip_prefix("Bearer ")?;
    inside.admit.admit(bearer.trim())
}
