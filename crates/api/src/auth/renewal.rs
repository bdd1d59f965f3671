//! The sign-in behind a staff token, which decides how long the token can be renewed.

use holdfast_base::types::{AgentId, Time};
use holdfast_config::center::{Agent, Center};
use holdfast_config_store::passwords::password_mark;

use super::token::Claim;

/// The lifetime of a single sign-on token, in milliseconds. The token can be renewed while the account is
/// valid.
const PROVIDER_TOKEN: u64 = 3_600_000;

/// The details of the sign-in that produced a staff token. These details determine whether the token can be
/// renewed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Renewal {
    /// A fingerprint of the password or of the identity provider.
    pub mark: u64,
    /// The deadline for renewals.
    pub until: Time,
    /// Whether the tokens of this sign-in are short-lived.
    pub is_short: bool,
}

impl Renewal {
    /// A sign-in through an identity provider.
    #[must_use]
    pub fn by_way(name: &str, until: Time) -> Self {
        Self { mark: way_mark(name), until, is_short: true }
    }

    /// Whether the sign-in is still valid: its password is still accepted, or its identity provider is still
    /// configured. Always `false` for a disabled account.
    #[must_use]
    pub fn counts(&self, center: &Center, agent: &Agent) -> bool {
        let by_password = center.takes_password(agent) && self.is_by_password(agent);
        by_password || !agent.disabled && center.sign_in.keys().any(|name| self.mark == way_mark(name))
    }

    /// Whether the sign-in used the agent's current password.
    #[must_use]
    pub fn is_by_password(&self, agent: &Agent) -> bool {
        self.mark == password_mark(agent.effective_password())
    }

    /// Whether the sign-in used a temporary password, and therefore permits only a password change and a
    /// sign-out.
    #[must_use]
    pub fn is_temporary(&self, agent: &Agent) -> bool {
        agent.must_change_password() && self.is_by_password(agent)
    }

    /// The expiry of a token that is issued now.
    #[must_use]
    pub fn expires(&self, now: Time) -> Time {
        if self.is_short { self.until.min(now.plus(PROVIDER_TOKEN)) } else { self.until }
    }

    /// Builds the claim that this sign-in's tokens carry.
    #[must_use]
    pub fn claim(&self, agent: &AgentId, device: &str) -> Claim {
        Claim::Staff {
            agent: agent.clone(),
            device: device.to_owned(),
            password: self.mark,
            until: self.is_short.then_some(self.until),
        }
    }
}

/// A fingerprint of an identity provider. Staff tokens carry the fingerprint, so they become invalid when the
/// provider is removed from the configuration.
#[must_use]
pub fn way_mark(name: &str) -> u64 {
    password_mark(&format!("sign_in.{name}"))
}
