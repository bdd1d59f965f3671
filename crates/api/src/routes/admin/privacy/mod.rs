//! Legal holds, erasure requests and retention. The crate `holdfast-privacy` does the work.

mod erasures;
mod holds;
mod retention;

use crate::resource::Routes;

pub(super) use erasures::ops_routes;

pub(super) fn routes() -> Routes {
    holds::routes().merge(erasures::routes()).merge(retention::routes())
}

/// The first of these values that is a session or contact id. The audit log must not get what a client typed.
fn audited_id<const N: usize>(values: [&Option<String>; N]) -> Option<String> {
    let id =
        values.into_iter().flatten().find_map(|value| holdfast_base::types::SessionId::parse(value.trim()));
    id.map(|id| id.to_string())
}
