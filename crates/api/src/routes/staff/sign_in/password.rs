//! Changing one's own password.

use axum::Json;
use holdfast_api_types::errors::{Code, Problem};
use holdfast_api_types::responses::SignedIn;
use holdfast_base::types::AgentId;
use holdfast_config_store::passwords::password_fingerprint;
use holdfast_text::normalize::to_nfc;
use serde::Deserialize;
use utoipa::ToSchema;

use super::{CREDENTIAL_BYTES_MAX, verify_password};
use crate::auth::attempts::SignInAttempt;
use crate::auth::password::PASSWORD_CHARS_MIN;
use crate::auth::renewal::Renewal;
use crate::http::Body;
use crate::policy::staff::issue_token;
use crate::policy::{ApiState, Caller, Roster};
use crate::resource::{Routes, SharedState, handlers};

const AUDIT_ACTION: &str = "password_change";

pub(super) fn routes() -> Routes {
    handlers![change_password]
}

/// The caller's current and new password.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
struct PasswordChange {
    current: String,
    /// At least 8 characters, and not the current password.
    new: String,
}

impl PasswordChange {
    fn validate(&self) -> Result<(), Problem> {
        if self.current.len() > CREDENTIAL_BYTES_MAX {
            return Err(Problem::too_large("current", CREDENTIAL_BYTES_MAX as u64));
        }
        validate_new_password(&self.new)?;
        if to_nfc(&self.new) == to_nfc(&self.current) {
            return Err(Problem::malformed("new", "The new password must differ from the current one."));
        }
        Ok(())
    }
}

pub(super) fn validate_new_password(new: &str) -> Result<(), Problem> {
    if new.len() > CREDENTIAL_BYTES_MAX {
        return Err(Problem::too_large("new", CREDENTIAL_BYTES_MAX as u64));
    }
    if to_nfc(new).chars().count() < PASSWORD_CHARS_MIN {
        let detail = format!("The new password must have at least {PASSWORD_CHARS_MIN} characters.");
        return Err(Problem::field(Code::Malformed, "new", detail));
    }
    Ok(())
}

/// Change the caller's password
///
/// Ends every token that the old password gave, on all devices; the response has a new one for this device.
/// Each attempt counts against the rate limit of sign-ins. After a 503, the change may have been made: if the
/// retry gets a 401, sign in with the new password.
#[utoipa::path(post, path = "/v1/agents/me/password", tag = "agents", request_body = PasswordChange,
    responses((status = 200, body = SignedIn), (status = 403, description = "wrong_password"),
        (status = 409, description = "no_password"), (status = 429, description = "too_many_attempts")))]
async fn change_password(
    state: SharedState,
    roster: Roster,
    caller: Caller,
    Body(body): Body<PasswordChange>,
) -> Result<Json<SignedIn>, Problem> {
    let (agent, device) = caller.agent()?;
    let center = state.center();
    let renewal = caller.renewal.ok_or(Code::NotAllowed)?;
    let account =
        center.agents.get(agent).filter(|account| center.allows_password(account)).ok_or(Code::NoPassword)?;
    body.validate()?;
    let event = caller.audit_event(AUDIT_ACTION).object(caller.audit_name());
    let sign_in = SignInAttempt { agent: &agent.0, device: Some(device), address: caller.origin.address };
    // A successful attempt stays counted too, because each change stores a row.
    let (_, old) = verify_password(&state, sign_in, body.current).await.map_err(|problem| {
        state.audit_aggregated(&event);
        match problem.code {
            Code::SignInFailed => Problem { field: Some("current".into()), ..Code::WrongPassword.into() },
            _ => problem,
        }
    })?;
    let new = state.passwords.hash(body.new).await?;
    let fingerprint =
        if renewal.is_by_password(account) { password_fingerprint(&new) } else { renewal.fingerprint };
    let change = async {
        let is_changed = roster.change_password(agent.clone(), old, new).await?;
        if is_changed { Ok(()) } else { Err(Code::TokenExpired.into()) }
    };
    state.audit_change(event, change).await?;
    sign_out_after_change(&state, &roster, agent, Some(device)).await;
    issue_token(&state, agent, device, Renewal { fingerprint, ..renewal }).map(Json)
}

/// The devices' tokens have ended, so a failure only leaves them listed as signed in until they time out.
pub(super) async fn sign_out_after_change(
    state: &ApiState,
    roster: &Roster,
    agent: &AgentId,
    except: Option<&str>,
) {
    if let Err(error) = roster.sign_out_others(state, agent, except).await {
        tracing::warn!(agent = agent.0, %error, "cannot sign out the other devices after a password change");
    }
}
