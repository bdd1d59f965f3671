//! Signing an agent out on all devices, and the other routes of an agent's account.

use axum::extract::Path;
use axum::http::StatusCode;
use holdfast_base::types::AgentId;
use holdfast_conversation::agent::AgentRefusal;
use holdfast_conversation::agent::event::AgentAct;
use holdfast_outbound::json::errors::Problem;
use holdfast_shard_api::api::{RequestError, StaffRouter};

use crate::ApiState;
use crate::auth::Staff;
use crate::policy::{AdminAccess, Roster};
use crate::resource::{Routes, SharedState, handlers};
use crate::staff::sign_in::{admin_routes, find_agent, revoke};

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
    shared: SharedState,
    router: AdminAccess,
    caller: Staff,
    Path(name): Path<String>,
) -> Result<StatusCode, Problem> {
    let center = shared.center();
    let (agent, _) = find_agent(&center, &name)?;
    let sign_out = async {
        // Revoke first: a client that still has a valid token signs its device in again when it reconnects.
        revoke(&shared, &Roster::new(&router), agent, None).await?;
        sign_out_devices(&shared, router.as_ref(), agent, None).await?;
        Ok(StatusCode::NO_CONTENT)
    };
    shared.audit_change(caller.event("agent_sign_out").object(format!("agent:{}", agent.0)), sign_out).await
}

/// Signs out an agent's devices in their journal, so that they are no longer offered conversations.
pub async fn sign_out_devices(
    shared: &ApiState,
    router: &dyn StaffRouter,
    agent: &AgentId,
    except: Option<&str>,
) -> Result<(), RequestError> {
    let sign_out = async {
        for device in router.agent(agent.clone()).await?.devices {
            if except != Some(device.as_str()) {
                router.ask_agent(agent.clone(), shared.draw_id(), AgentAct::SignOut { device }).await?;
            }
        }
        Ok(())
    };
    match sign_out.await {
        Err(RequestError::AgentRefused(AgentRefusal::NotOpen | AgentRefusal::Ended)) => Ok(()),
        result => result,
    }
}
