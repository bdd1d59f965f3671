//! The sign-in behind a staff token, which decides how long the token can be renewed.

use holdfast_base::types::{AgentId, Time};
use holdfast_config::center::{Agent, Center};
use holdfast_config_store::passwords::password_fingerprint;

use super::token::Claim;

/// The lifetime of a single sign-on token, in milliseconds. The token can be renewed while the account is
/// valid.
const SSO_TOKEN_TTL_MS: u64 = 3_600_000;

/// The details of the sign-in that produced a staff token. These details determine whether the token can be
/// renewed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Renewal {
    /// A fingerprint of the password or of the identity provider.
    pub fingerprint: u64,
    pub renewable_until: Time,
    pub is_short_lived: bool,
}

impl Renewal {
    /// A sign-in through an identity provider.
    #[must_use]
    pub fn by_provider(name: &str, until: Time) -> Self {
        Self { fingerprint: provider_fingerprint(name), renewable_until: until, is_short_lived: true }
    }

    /// Whether the sign-in is still valid: its password is still accepted, or its identity provider is still
    /// configured. Always `false` for a disabled account.
    #[must_use]
    pub fn is_valid(&self, center: &Center, agent: &Agent) -> bool {
        let by_password = center.allows_password(agent) && self.is_by_password(agent);
        by_password
            || !agent.disabled
                && center.sign_in.keys().any(|name| self.fingerprint == provider_fingerprint(name))
    }

    /// Whether the sign-in used the agent's current password.
    #[must_use]
    pub fn is_by_password(&self, agent: &Agent) -> bool {
        self.fingerprint == password_fingerprint(agent.effective_password_hash())
    }

    /// Whether the sign-in used a temporary password, and therefore permits only a password change and a
    /// sign-out.
    #[must_use]
    pub fn is_temporary(&self, agent: &Agent) -> bool {
        agent.must_change_password() && self.is_by_password(agent)
    }

    /// The expiry of a token that is issued now.
    #[must_use]
    pub fn token_expiry(&self, now: Time) -> Time {
        if self.is_short_lived {
            self.renewable_until.min(now.plus(SSO_TOKEN_TTL_MS))
        } else {
            self.renewable_until
        }
    }

    /// Builds the claim that this sign-in's tokens carry.
    #[must_use]
    pub fn claim(&self, agent: &AgentId, device: &str) -> Claim {
        Claim::Staff {
            agent: agent.clone(),
            device: device.to_owned(),
            sign_in_fingerprint: self.fingerprint,
            renewable_until: self.is_short_lived.then_some(self.renewable_until),
        }
    }
}

/// A fingerprint of an identity provider. Staff tokens carry the fingerprint, so they become invalid when the
/// provider is removed from the configuration.
#[must_use]
pub fn provider_fingerprint(name: &str) -> u64 {
    password_fingerprint(&format!("sign_in.{name}"))
}
