//! Records the rights that a staff request had when it was authorized, so that open streams and file links
//! can check them again later. The checks never read the store; they use state that the node polls.

pub mod guard;

use std::sync::{Arc, Weak};
use std::time::Duration;

use holdfast_api_types::enums;
use holdfast_base::types::Time;
use holdfast_config::center::{Center, StaffRole};
use holdfast_config_store::passwords::password_fingerprint;
use holdfast_domain::session::event::Actor;
use holdfast_shard_api::Principal;

use super::ApiState;
use crate::auth::grant::{Grant, StaffCredential};

impl StaffCredential {
    /// The holder's current roles and units; `None` once the credential is revoked or removed.
    #[must_use]
    pub fn principal(&self, state: &ApiState) -> Option<Principal> {
        let center = state.center();
        match self {
            Self::Agent { .. } if self.is_revoked(state) => None,
            Self::Agent { agent, renewal, .. } => {
                let known = center.agents.get(agent).filter(|known| renewal.is_valid(&center, known))?;
                Some(Principal {
                    by: Actor::Staff(agent.clone()),
                    roles: known.roles.clone(),
                    units: known.units.clone(),
                    is_in_background: false,
                })
            }
            Self::ApiKey { name, key_fingerprint } => {
                let key = center
                    .keys
                    .get(name)
                    .filter(|key| password_fingerprint(&key.hash) == *key_fingerprint)?;
                Some(Principal {
                    by: Actor::Integration(name.clone()),
                    roles: key.roles.clone(),
                    units: key.units.clone(),
                    is_in_background: false,
                })
            }
        }
    }

    fn is_revoked(&self, state: &ApiState) -> bool {
        let Self::Agent { agent, device, renewal } = self else { return false };
        let access = state.sessions().access();
        access.is_none_or(|access| {
            access.revocation_cutoff(agent, device).is_some_and(|cutoff| renewal.renewable_until <= cutoff)
        })
    }
}

/// Why a grant is no longer valid.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum LapseReason {
    /// The credential has expired, or was revoked or removed.
    #[error("the credential is no longer valid")]
    CredentialInvalid,
    #[error("the caller's roles or units have changed")]
    RightsChanged,
}

impl Grant {
    /// The grant of a caller who is being admitted as `principal`.
    #[must_use]
    pub fn new(credential: StaffCredential, principal: &Principal, expires_at: Option<Time>) -> Self {
        Self { credential, rights_fingerprint: fingerprint(&principal.roles, &principal.units), expires_at }
    }

    /// If team reading is enabled, marks an agent's grant by inverting its fingerprint. A marked grant
    /// becomes invalid when team reading is disabled.
    pub(crate) fn bound_to_team_reading(self, state: &ApiState) -> Self {
        Self {
            rights_fingerprint: if state.center().has_team_reading() {
                !self.rights_fingerprint
            } else {
                self.rights_fingerprint
            },
            ..self
        }
    }

    /// The same grant for a socket or a link, which outlive the token that they were requested with.
    #[must_use]
    pub fn without_expiry(self) -> Self {
        Self { expires_at: None, ..self }
    }

    /// Whether the grant is still valid.
    pub fn check(&self, state: &ApiState) -> Result<(), LapseReason> {
        if self.expires_at.is_some_and(|expires| expires <= state.runtime.now_without_jumps()) {
            return Err(LapseReason::CredentialInvalid);
        }
        let principal = self.credential.principal(state).ok_or(LapseReason::CredentialInvalid)?;
        let rights = fingerprint(&principal.roles, &principal.units);
        let is_current = self.rights_fingerprint == rights
            || self.rights_fingerprint == !rights && state.center().has_team_reading();
        if is_current { Ok(()) } else { Err(LapseReason::RightsChanged) }
    }

    /// Like [`Self::check`], but cheap enough for every frame of a socket. `checked_under` remembers the
    /// configuration of the last success; until that changes, only an expiry or a revocation can end the
    /// grant.
    pub(crate) fn recheck(
        &self,
        state: &ApiState,
        checked_under: &mut Weak<Center>,
    ) -> Result<(), LapseReason> {
        let center = state.center();
        if checked_under.as_ptr() != Arc::as_ptr(&center)
            || self.expires_at.is_some()
            || self.credential.is_revoked(state)
        {
            self.check(state)?;
            *checked_under = Arc::downgrade(&center);
        }
        Ok(())
    }

    /// Completes when the grant is no longer valid.
    pub async fn lapsed(self, state: Arc<ApiState>) -> LapseReason {
        let Some(access) = state.sessions().access() else { return LapseReason::CredentialInvalid };
        loop {
            // Subscribe before checking, so that no change is missed in between.
            let revoked = match &self.credential {
                StaffCredential::Agent { agent, .. } => access.changed_for(agent),
                StaffCredential::ApiKey { .. } => access.changed(),
            };
            let reconfigured = state.sessions().center_changed(state.center().version);
            if let Err(lapse) = self.check(&state) {
                return lapse;
            }
            tokio::select! {
                () = revoked => {}
                () = reconfigured => {}
                () = wait_for_expiry(&state, self.expires_at) => {}
            }
        }
    }
}

/// Completes when a token expires; never for `None`.
pub async fn wait_for_expiry(state: &ApiState, expires: Option<Time>) {
    match expires {
        Some(expires) => {
            state
                .runtime
                .sleep(Duration::from_millis(expires.since(state.runtime.now_without_jumps())))
                .await;
        }
        None => std::future::pending().await,
    }
}

/// Hashes the roles and units. The result does not depend on their order, and is the same on every node.
fn fingerprint(roles: &[StaffRole], units: &[String]) -> u64 {
    let mut roles: Vec<&str> = roles.iter().map(|role| enums::StaffRoleJson::from(*role).as_str()).collect();
    let mut units: Vec<&str> = units.iter().map(String::as_str).collect();
    roles.sort_unstable();
    units.sort_unstable();
    password_fingerprint(&format!("{}/{}", roles.join(","), units.join(",")))
}
