//! Authenticates staff and issues their tokens. Only the policy reads their roles.

use std::sync::Arc;

use axum::extract::FromRequestParts;
use axum::http::request::Parts;
use holdfast_api_types::errors::{Code, Problem};
use holdfast_api_types::responses::SignedIn;
use holdfast_api_types::time::Moment;
use holdfast_base::types::{AgentId, Time};
use holdfast_config_store::passwords::password_fingerprint;
use holdfast_domain::session::event::Actor;
use holdfast_shard_api::Principal;

use super::request::{Origin, actor_name};
use super::{ApiState, Backend};
use crate::auth::grant::{Grant, StaffCredential};
use crate::auth::renewal::Renewal;
use crate::auth::token::Claim;
use crate::auth::{bearer, keys};

/// The only paths that an agent may request after signing in with a temporary password.
const TEMPORARY_PASSWORD_PATHS: [&str; 2] = ["/v1/agents/me/password", "/v1/sign-out"];

/// An agent, a supervisor or an integration.
#[derive(Clone, Debug)]
pub struct Staff {
    pub(super) principal: Principal,
    /// Whether the caller is an API key with the role `maintenance`. Its principal has no roles.
    pub(super) is_maintenance: bool,
    /// The device of a signed-in agent; `None` for integrations.
    pub device: Option<String>,
    /// When the token expires; API keys do not expire.
    pub expires_at: Option<Time>,
    /// The sign-in details that are needed to renew the token; `None` for integrations.
    pub renewal: Option<Renewal>,
    /// The caller's rights at the time of authentication. Later checks compare them with the current rights.
    pub grant: Grant,
    pub origin: Origin,
}

impl Staff {
    /// The account or API key.
    #[must_use]
    pub const fn actor(&self) -> &Actor {
        &self.principal.by
    }

    /// The units that the caller belongs to.
    #[must_use]
    pub fn units(&self) -> &[String] {
        &self.principal.units
    }

    /// The signed-in agent and their device. Fails if the caller is an API key.
    pub fn agent(&self) -> Result<(&AgentId, &str), Problem> {
        match (&self.principal.by, &self.device) {
            (Actor::Staff(agent), Some(device)) => Ok((agent, device)),
            _ => Err(Problem {
                detail: "This request requires a signed-in agent, not an API key.".into(),
                ..Code::NotAllowed.into()
            }),
        }
    }

    /// Creates an audit event for an action that this caller performs.
    #[must_use]
    pub fn audit_event(&self, action: &'static str) -> holdfast_audit::Event {
        self.origin.audit_event(self.audit_name(), action)
    }

    /// The caller's name in the audit log.
    #[must_use]
    pub fn audit_name(&self) -> String {
        actor_name(&self.principal.by)
    }
}

impl FromRequestParts<Arc<ApiState>> for Staff {
    type Rejection = Problem;

    async fn from_request_parts(parts: &mut Parts, state: &Arc<ApiState>) -> Result<Self, Problem> {
        match parts.extensions.remove::<Result<Self, Code>>() {
            Some(caller) => Ok(caller?),
            None => Ok(authenticate(parts, state).await?),
        }
    }
}

/// The staff member or integration that sent a request.
pub async fn authenticate(parts: &Parts, state: &ApiState) -> Result<Staff, Code> {
    let token = bearer::token(&parts.headers).ok_or(Code::TokenMissing)?;
    let verify = if TEMPORARY_PASSWORD_PATHS.contains(&parts.uri.path()) {
        authenticate_even_temporary
    } else {
        authenticate_token
    };
    let mut found = verify(token, state);
    // A valid token can look expired if this node's configuration is stale. For example, another node may
    // just have changed the password, or created the account during the user's first single sign-on. Reload
    // the configuration and retry.
    if found.as_ref().err() == Some(&Code::TokenExpired)
        && may_config_be_stale(token, state)
        && let Some(router) = parts.extensions.get::<Backend>()
    {
        router.refresh_center().await;
        found = verify(token, state);
    }
    let found = found?;
    // Some routes serve every authenticated caller. The admin API's guard decides route by route.
    if found.is_maintenance && !parts.uri.path().starts_with("/v1/admin/") {
        return Err(Code::NotAllowed);
    }
    Ok(Staff { origin: Origin::from_parts(parts, state), ..found })
}

fn may_config_be_stale(token: &str, state: &ApiState) -> bool {
    let center = state.center();
    let has_other_password = || match state.signer.verify(token, state.runtime.now_without_jumps()) {
        Ok((Claim::Staff { agent, sign_in_fingerprint: fingerprint, .. }, _)) => center
            .agents
            .get(&agent)
            .is_some_and(|known| fingerprint != password_fingerprint(known.effective_password_hash())),
        Ok(_) | Err(_) => false,
    };
    !center.sign_in.is_empty() || has_other_password()
}

/// Authenticates a staff token or an API key. The ops listener also calls this function.
pub fn authenticate_token(token: &str, state: &ApiState) -> Result<Staff, Code> {
    let staff = authenticate_even_temporary(token, state)?;
    if let (Actor::Staff(agent), Some(renewal)) = (&staff.principal.by, &staff.renewal)
        && state.center().agents.get(agent).is_some_and(|known| renewal.is_temporary(known))
    {
        return Err(Code::PasswordChangeRequired);
    }
    Ok(staff)
}

fn authenticate_even_temporary(token: &str, state: &ApiState) -> Result<Staff, Code> {
    if token.starts_with(keys::PREFIX) {
        let center = state.center();
        let (name, key) = keys::find(&center, token).ok_or(Code::TokenInvalid)?;
        let credential = StaffCredential::ApiKey {
            name: name.to_owned(),
            key_fingerprint: password_fingerprint(&key.hash),
        };
        let principal = credential.principal(state).ok_or(Code::TokenInvalid)?;
        let grant = Grant::new(credential, &principal, None);
        return Ok(Staff {
            principal,
            is_maintenance: key.is_maintenance,
            device: None,
            expires_at: None,
            renewal: None,
            grant,
            origin: Origin::default(),
        });
    }
    let (claim, expires) = state.signer.verify(token, state.runtime.now_without_jumps())?;
    let Claim::Staff { agent, device, sign_in_fingerprint: fingerprint, renewable_until: until } = claim
    else {
        return Err(Code::TokenInvalid);
    };
    let renewal =
        Renewal { fingerprint, renewable_until: until.unwrap_or(expires), is_short_lived: until.is_some() };
    let credential = StaffCredential::Agent { agent, device: device.clone(), renewal };
    let principal = credential.principal(state).ok_or(Code::TokenExpired)?;
    let grant = Grant::new(credential, &principal, Some(expires)).bound_to_team_reading(state);
    Ok(Staff {
        principal,
        is_maintenance: false,
        device: Some(device),
        expires_at: Some(expires),
        renewal: Some(renewal),
        grant,
        origin: Origin::default(),
    })
}

/// Issues a token for a device, unless its password or identity provider is no longer valid.
pub fn issue_token(
    state: &ApiState,
    agent: &AgentId,
    device: &str,
    renewal: Renewal,
) -> Result<SignedIn, Problem> {
    let center = state.center();
    let now = state.runtime.now();
    let known = center.agents.get(agent).filter(|known| renewal.is_valid(&center, known));
    let known = known.ok_or(Code::TokenExpired)?;
    let expires = renewal.token_expiry(now);
    Ok(SignedIn {
        token: state.signer.sign(&renewal.claim(agent, device), expires),
        agent: agent.0.clone(),
        nick: known.nick.clone(),
        device: device.to_owned(),
        roles: known.roles.iter().map(|role| (*role).into()).collect(),
        expires_at: Moment(expires),
        must_change_password: renewal.is_temporary(known).then_some(true),
    })
}
