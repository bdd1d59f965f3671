//! Signing an agent out on all devices, and the other routes of an agent's account.

use axum::extract::Path;
use axum::http::StatusCode;
use holdfast_api_types::errors::Problem;

use crate::policy::{AdminAccess, Roster, Staff};
use crate::resource::{Routes, SharedState, handlers};
use crate::routes::staff::sign_in::{admin_routes, find_agent, revoke};

pub(super) fn routes() -> Routes {
    admin_routes().merge(handlers![sign_out_everywhere])
}

/// Sign an agent out on all devices
///
/// Revokes every token of the agent and ends their streams: on this node at once, on the others within a second.
/// The agent can sign in again. A retry is safe.
#[utoipa::path(post, path = "/v1/admin/agents/{agent}/sign-out", tag = "admin",
    responses((status = 204), (status = 404, description = "not_found")))]
async fn sign_out_everywhere(
    state: SharedState,
    router: AdminAccess,
    caller: Staff,
    Path(name): Path<String>,
) -> Result<StatusCode, Problem> {
    let center = state.center();
    let (agent, _) = find_agent(&center, &name)?;
    let sign_out = async {
        let roster = Roster::new(&router);
        // Revoke first: a client that still has a valid token signs its device in again when it reconnects.
        revoke(&state, &roster, agent, None).await?;
        roster.sign_out_others(&state, agent, None).await?;
        Ok(StatusCode::NO_CONTENT)
    };
    state
        .audit_change(caller.audit_event("agent_sign_out").object(format!("agent:{}", agent.0)), sign_out)
        .await
}
