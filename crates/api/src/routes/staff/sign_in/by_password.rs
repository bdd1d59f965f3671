//! Sign-in with a password. A token is issued only by [`sign_in`], or after the user adds a second factor.

use std::sync::Arc;

use holdfast_api_types::errors::{Code, Problem};
use holdfast_api_types::responses::SignedIn;
use holdfast_base::types::{AgentId, Time};
use holdfast_config_store::accounts::security::AccountSecurity;
use holdfast_config_store::passwords::password_fingerprint;
use holdfast_text::normalize::fold_name;

use super::{CREDENTIAL_BYTES_MAX, audit_sign_in, device_name, sign_in_end, verify_password};
use crate::auth::app_secret::SecretCipher;
use crate::auth::attempts::{PendingAttempt, SignInAttempt};
use crate::auth::renewal::Renewal;
use crate::auth::second_factor;
use crate::policy::request::Origin;
use crate::policy::staff::issue_token;
use crate::policy::{ApiState, Roster};

pub(super) struct Credentials {
    /// A sign-in name or an email address.
    pub name: String,
    pub password: String,
    pub device: Option<String>,
}

pub(super) struct VerifiedAccount {
    pub agent: AgentId,
    pub device: String,
    password_fingerprint: u64,
}

/// Verifies a password, and audits a failure. The returned attempt still counts against the rate limit.
pub(super) async fn verify<'a>(
    state: &'a ApiState,
    origin: &Origin,
    credentials: Credentials,
) -> Result<(VerifiedAccount, PendingAttempt<'a>), Problem> {
    let Credentials { name: typed, password, device: named_device } = credentials;
    if typed.len().max(password.len()) > CREDENTIAL_BYTES_MAX
        || typed.trim().is_empty()
        || password.is_empty()
    {
        return Err(Code::SignInFailed.into());
    }
    // Use the configured spelling, so that all variants of a name share one rate limit.
    let center = state.center();
    let account = center.account(&typed).map(|(agent, _)| agent);
    let name = account.map_or_else(|| fold_name(&typed), |agent| agent.0.clone());
    let sign_in = SignInAttempt { agent: &name, device: named_device.as_deref(), address: origin.address };
    let device = device_name(state, sign_in.device)?;
    let (attempt, hash) = verify_password(state, sign_in, password)
        .await
        .inspect_err(|_| audit_sign_in(state, origin, account, "password", &device, false))?;
    Ok((
        VerifiedAccount { agent: AgentId(name), device, password_fingerprint: password_fingerprint(&hash) },
        attempt,
    ))
}

/// Signs in with a password, and with a code if the account has a second factor.
pub(super) async fn sign_in(
    state: &Arc<ApiState>,
    roster: &Roster,
    origin: &Origin,
    credentials: Credentials,
    code: Option<&str>,
) -> Result<SignedIn, Problem> {
    let named_device = credentials.device.clone();
    let (verified, attempt) = verify(state, origin, credentials).await?;
    match verified.check_second_factor(state, roster, code).await {
        Ok((until, has_factor)) => {
            let sign_in = SignInAttempt {
                agent: &verified.agent.0,
                device: named_device.as_deref(),
                address: origin.address,
            };
            attempt.record_success(sign_in, state.runtime.monotonic_nanos());
            verified.audit_sign_in(state, origin, has_factor, true);
            verified.start_sign_in(state, roster, until).await
        }
        Err(problem) => {
            if matches!(problem.code, Code::WrongCode | Code::TooManyAttempts) {
                attempt.record_failure(state.runtime.monotonic_nanos());
                verified.audit_sign_in(state, origin, true, false);
            } else {
                attempt.cancel();
            }
            Err(problem)
        }
    }
}

pub(super) fn requires_second_factor(state: &ApiState, agent: &AgentId) -> bool {
    let center = state.center();
    center.agents.get(agent).is_some_and(|known| center.requires_second_factor(known))
        && !center.is_drill_agent(&agent.0)
}

impl VerifiedAccount {
    /// Returns when the sign-in ends, and whether a code was used.
    async fn check_second_factor(
        &self,
        state: &ApiState,
        roster: &Roster,
        code: Option<&str>,
    ) -> Result<(Time, bool), Problem> {
        // This must come first, so that a second factor that is added after the read below revokes this
        // sign-in.
        let until = sign_in_end(state, roster, &self.agent, &self.device).await?;
        let cipher = SecretCipher::new(state.center(), &self.agent, &*state.runtime);
        let now = state.runtime.now();
        let check = |row: &mut AccountSecurity| {
            second_factor::consume_code(row, &cipher, code, now).map(|()| row.totp_secret.is_some())
        };
        let has_factor = roster.update_security(&self.agent, check).await??;
        if !has_factor && requires_second_factor(state, &self.agent) {
            return Err(Code::SecondFactorSetupRequired.into());
        }
        Ok((until, has_factor))
    }

    pub(super) fn audit_sign_in(&self, state: &ApiState, origin: &Origin, with_code: bool, allowed: bool) {
        let method = if with_code { "password+code" } else { "password" };
        audit_sign_in(state, origin, Some(&self.agent), method, &self.device, allowed);
    }

    /// Signs the device in. The caller has checked the second factor.
    pub(super) async fn start_sign_in(
        &self,
        state: &Arc<ApiState>,
        roster: &Roster,
        until: Time,
    ) -> Result<SignedIn, Problem> {
        roster.sign_in(state, &self.agent, &self.device).await?;
        issue_token(
            state,
            &self.agent,
            &self.device,
            Renewal { fingerprint: self.password_fingerprint, renewable_until: until, is_short_lived: false },
        )
    }
}
