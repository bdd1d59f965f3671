//! Routes for admins to see, set and remove the identity that an account is bound to. Like the configuration, they
//! are not limited to the admin's units.

use axum::Json;
use axum::extract::Path;
use axum::http::StatusCode;
use holdfast_api_types::errors::{Code, Problem};
use holdfast_base::types::AgentId;
use holdfast_config::center::sign_in::{IdentityBinding, is_sign_in_name};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::providers::find_provider;
use super::revoke;
use crate::auth::oidc::SUBJECT_BYTES_MAX;
use crate::http::Body;
use crate::policy::{ApiState, Caller, Permission, Roster};
use crate::resource::{Routes, SharedState, handlers};

pub(super) fn routes() -> Routes {
    handlers![show_identity, bind_identity, unbind_identity]
}

/// The identity that an account is bound to; both fields are null while it is unbound.
#[derive(Serialize, ToSchema)]
struct BoundIdentity {
    /// The provider's issuer URL.
    #[schema(required)]
    issuer: Option<String>,
    /// The `sub` claim.
    #[schema(required)]
    subject: Option<String>,
}

/// The identity to bind an account to.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
struct NewIdentity {
    /// The provider's name; optional if there is only one.
    provider: Option<String>,
    /// The `sub` claim.
    subject: String,
}

/// Show the identity that an account is bound to
#[utoipa::path(get, path = "/v1/identities/{agent}", tag = "agents",
    responses((status = 200, body = BoundIdentity), (status = 403, description = "not_allowed")))]
async fn show_identity(
    roster: Roster,
    caller: Caller,
    Path(name): Path<String>,
) -> Result<Json<BoundIdentity>, Problem> {
    let binding = roster.binding(authorized_agent_id(&caller, &name)?).await?;
    let (issuer, subject) = binding.map(|binding| (binding.issuer, binding.subject)).unzip();
    Ok(Json(BoundIdentity { issuer, subject }))
}

/// Bind an account to an identity
///
/// The account need not exist yet. Unless it was already bound to this identity, all its devices are signed
/// out.
#[utoipa::path(put, path = "/v1/identities/{agent}", tag = "agents", request_body = NewIdentity,
    responses((status = 204), (status = 403, description = "not_allowed")))]
async fn bind_identity(
    state: SharedState,
    roster: Roster,
    caller: Caller,
    Path(name): Path<String>,
    Body(body): Body<NewIdentity>,
) -> Result<StatusCode, Problem> {
    let agent = authorized_agent_id(&caller, &name)?;
    if !(1..=SUBJECT_BYTES_MAX).contains(&body.subject.len()) {
        return Err(Problem::malformed("subject", "`subject` must have 1 to 255 bytes."));
    }
    let binding =
        IdentityBinding::new(find_provider(&roster.center(), body.provider.as_deref())?.1, &body.subject);
    replace_binding(&state, &roster, &caller, agent, Some(binding)).await
}

/// Unbind an account
///
/// All its devices are signed out, and the next single sign-on under its name binds it again.
#[utoipa::path(delete, path = "/v1/identities/{agent}", tag = "agents",
    responses((status = 204), (status = 403, description = "not_allowed")))]
async fn unbind_identity(
    state: SharedState,
    roster: Roster,
    caller: Caller,
    Path(name): Path<String>,
) -> Result<StatusCode, Problem> {
    let agent = authorized_agent_id(&caller, &name)?;
    replace_binding(&state, &roster, &caller, agent, None).await
}

fn authorized_agent_id(caller: &Caller, name: &str) -> Result<AgentId, Problem> {
    caller.rights().require(Permission::Administer)?;
    let name = name.to_lowercase();
    if !is_sign_in_name(&name) {
        return Err(Problem::malformed(
            "agent",
            "A sign-in name has 1 to 64 characters: a-z, 0-9 and . _ - @ ' + #",
        ));
    }
    Ok(AgentId(name))
}

async fn replace_binding(
    state: &ApiState,
    roster: &Roster,
    caller: &Caller,
    agent: AgentId,
    new: Option<IdentityBinding>,
) -> Result<StatusCode, Problem> {
    let change = async {
        let old = roster.binding(agent.clone()).await?;
        if new.is_none() || old != new {
            // First, because a retry that finds the new binding skips this.
            revoke(state, roster, &agent, None).await?;
        }
        if !roster.rebind(agent.clone(), old, new).await? {
            return Err(Problem::retry_after(Code::Busy, 100));
        }
        Ok(StatusCode::NO_CONTENT)
    };
    state
        .audit_change(caller.audit_event("identity_change").object(format!("agent:{}", agent.0)), change)
        .await
}
