//! Signing in with a second factor, and adding, replacing and removing it.

use axum::Json;
use axum::extract::Path;
use axum::http::StatusCode;
use holdfast_api_types::errors::{Code, Problem};
use holdfast_api_types::responses::SignedIn;
use holdfast_config_store::accounts::security::AccountSecurity;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::by_password::{self, Credentials};
use super::profile::find_agent;
use super::{revoke, sign_in_end};
use crate::auth::app_secret::SecretCipher;
use crate::auth::second_factor as rules;
use crate::http::Body;
use crate::policy::request::Origin;
use crate::policy::{ApiState, Caller, Roster};
use crate::resource::{Routes, SharedState, handlers};

const AUDIT_ACTION: &str = "second_factor_change";

pub(super) fn routes() -> Routes {
    handlers![
        sign_in_with_second_factor,
        create_second_factor_secret,
        enable_second_factor,
        renew_recovery_codes,
        remove_second_factor
    ]
}

pub(super) fn admin_routes() -> Routes {
    handlers![reset_second_factor]
}

/// A sign-in with a password and a code.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
struct SecondFactorSignIn {
    /// The sign-in name or email address.
    agent: String,
    password: String,
    /// A code from the authenticator app, or a recovery code.
    code: String,
    /// The device name; generated when absent.
    device: Option<String>,
}

/// Sign in with a password and a second factor
///
/// Each code works once. After a 503, use the next one.
#[utoipa::path(post, path = "/v1/sign-in/second-factor", tag = "agents", security(()),
    request_body = SecondFactorSignIn,
    responses((status = 200, body = SignedIn), (status = 401, description = "sign_in_failed"),
        (status = 403, description = "wrong_code"), (status = 429, description = "too_many_attempts")))]
async fn sign_in_with_second_factor(
    state: SharedState,
    roster: Roster,
    origin: Origin,
    Body(body): Body<SecondFactorSignIn>,
) -> Result<Json<SignedIn>, Problem> {
    let credentials = Credentials { name: body.agent, password: body.password, device: body.device };
    by_password::sign_in(&state, &roster, &origin, credentials, Some(body.code.as_str())).await.map(Json)
}

/// The account that is about to get a second factor.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
struct SecondFactorAccount {
    /// The sign-in name or email address.
    agent: String,
    password: String,
    /// The device name.
    device: Option<String>,
}

/// What an authenticator app needs.
#[derive(Serialize, ToSchema)]
struct SecondFactorSecret {
    /// In Base32, for codes of 6 digits with SHA-1 and steps of 30 seconds.
    secret: String,
    /// The `otpauth:` URI for a QR code.
    uri: String,
}

/// Generate a secret for an authenticator app
///
/// Nothing is stored.
#[utoipa::path(post, path = "/v1/sign-in/second-factor/secret", tag = "agents", security(()),
    request_body = SecondFactorAccount,
    responses((status = 200, body = SecondFactorSecret), (status = 401, description = "sign_in_failed"), (status = 429, description = "too_many_attempts")))]
async fn create_second_factor_secret(
    state: SharedState,
    origin: Origin,
    Body(body): Body<SecondFactorAccount>,
) -> Result<Json<SecondFactorSecret>, Problem> {
    let credentials = Credentials { name: body.agent, password: body.password, device: body.device };
    let (verified, attempt) = by_password::verify(&state, &origin, credentials).await?;
    attempt.cancel();
    let secret = rules::new_secret(&*state.runtime);
    let name: String = form_urlencoded::byte_serialize(verified.agent.0.as_bytes()).collect();
    let uri = format!("otpauth://totp/Holdfast:{name}?secret={secret}&issuer=Holdfast");
    Ok(Json(SecondFactorSecret { secret, uri }))
}

/// A new second factor.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
struct NewSecondFactor {
    /// The sign-in name or email address.
    agent: String,
    password: String,
    /// The generated secret.
    secret: String,
    /// The code that the app shows for this secret.
    code: String,
    /// To replace a second factor: a code from the previous app, or a recovery code.
    current_code: Option<String>,
    /// The device name; generated when absent.
    device: Option<String>,
}

/// The result of adding a second factor.
#[derive(Serialize, ToSchema)]
struct SecondFactorEnabled {
    signed_in: SignedIn,
    /// Each replaces the app once. They cannot be retrieved later.
    recovery_codes: Vec<String>,
}

/// Add or replace a second factor, and sign in
///
/// Revokes all earlier tokens of the account. A retry with the same secret and the next code returns new
/// recovery codes.
#[utoipa::path(post, path = "/v1/sign-in/second-factor/enable", tag = "agents", security(()),
    request_body = NewSecondFactor,
    responses((status = 200, body = SecondFactorEnabled), (status = 401, description = "sign_in_failed"),
        (status = 403, description = "wrong_code, second_factor_required"), (status = 429, description = "too_many_attempts")))]
async fn enable_second_factor(
    state: SharedState,
    roster: Roster,
    origin: Origin,
    Body(body): Body<NewSecondFactor>,
) -> Result<Json<SecondFactorEnabled>, Problem> {
    let NewSecondFactor { agent: name, password, secret, code, current_code, device } = body;
    // The attempt stays counted, because each one stores audit entries.
    let (verified, _) = by_password::verify(&state, &origin, Credentials { name, password, device }).await?;
    let agent = &verified.agent;
    let now = state.runtime.now();
    let step = rules::matching_time_step(&secret, &code, now)
        .ok_or_else(|| Problem { field: Some("code".into()), ..Code::WrongCode.into() })?;
    let recovery_codes = rules::new_recovery_codes(&*state.runtime);
    let cipher = SecretCipher::new(state.center(), agent, &*state.runtime);
    let stored = cipher.encrypt(&secret)?;
    let enable = |row: &mut AccountSecurity| -> Result<(), Problem> {
        let is_retry = rules::has_secret(row, &cipher, &secret);
        let proof = if is_retry { Some(code.as_str()) } else { current_code.as_deref() };
        rules::consume_code(row, &cipher, proof, now)?;
        (row.totp_secret, row.last_totp_step) = (Some(stored.clone()), step);
        rules::set_recovery_codes(row, &recovery_codes, now);
        Ok(())
    };
    let change = async {
        roster.update_security(agent, enable).await??;
        revoke(&state, &roster, agent, None).await
    };
    let actor = format!("agent:{}", agent.0);
    state
        .audit_change(origin.audit_event(actor.clone(), AUDIT_ACTION).object(actor).detail("enabled"), change)
        .await?;
    roster.sign_out_others(&state, agent, Some(&verified.device)).await?;
    let until = sign_in_end(&state, &roster, agent, &verified.device).await?;
    verified.audit_sign_in(&state, &origin, true, true);
    let signed_in = verified.start_sign_in(&state, &roster, until).await?;
    Ok(Json(SecondFactorEnabled { signed_in, recovery_codes }))
}

/// Proof of the second factor.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
struct SecondFactorCode {
    /// A code from the authenticator app, or a recovery code.
    code: String,
}

/// New recovery codes.
#[derive(Serialize, ToSchema)]
struct RecoveryCodes {
    /// They cannot be retrieved later.
    recovery_codes: Vec<String>,
}

/// Replace the caller's recovery codes
#[utoipa::path(post, path = "/v1/agents/me/second-factor/recovery-codes", tag = "agents",
    request_body = SecondFactorCode,
    responses((status = 200, body = RecoveryCodes), (status = 403, description = "wrong_code"),
        (status = 429, description = "too_many_attempts")))]
async fn renew_recovery_codes(
    state: SharedState,
    roster: Roster,
    caller: Caller,
    Body(body): Body<SecondFactorCode>,
) -> Result<Json<RecoveryCodes>, Problem> {
    let recovery_codes = rules::new_recovery_codes(&*state.runtime);
    change_own_factor(&state, &roster, &caller, &body.code, FactorChange::RecoveryCodes(&recovery_codes))
        .await?;
    Ok(Json(RecoveryCodes { recovery_codes }))
}

/// Remove the caller's second factor
///
/// This is rejected while the configuration requires one.
#[utoipa::path(post, path = "/v1/agents/me/second-factor/remove", tag = "agents", request_body = SecondFactorCode,
    responses((status = 204), (status = 403, description = "wrong_code, not_allowed"),
        (status = 429, description = "too_many_attempts")))]
async fn remove_second_factor(
    state: SharedState,
    roster: Roster,
    caller: Caller,
    Body(body): Body<SecondFactorCode>,
) -> Result<StatusCode, Problem> {
    if by_password::requires_second_factor(&state, caller.agent()?.0) {
        let detail = "Your account must have a second factor. You can replace it, but not remove it.";
        return Err(Problem { detail: detail.into(), ..Code::NotAllowed.into() });
    }
    change_own_factor(&state, &roster, &caller, &body.code, FactorChange::Remove).await?;
    Ok(StatusCode::NO_CONTENT)
}

#[derive(Clone, Copy)]
enum FactorChange<'a> {
    RecoveryCodes(&'a [String]),
    Remove,
}

async fn change_own_factor(
    state: &ApiState,
    roster: &Roster,
    caller: &Caller,
    code: &str,
    change: FactorChange<'_>,
) -> Result<(), Problem> {
    let ((agent, _), now) = (caller.agent()?, state.runtime.now());
    let cipher = SecretCipher::new(state.center(), agent, &*state.runtime);
    let apply = |row: &mut AccountSecurity| -> Result<(), Problem> {
        if row.totp_secret.is_none() {
            return Err(Problem::field(Code::WrongCode, "code", "This account has no second factor."));
        }
        rules::consume_code(row, &cipher, Some(code), now)?;
        match change {
            FactorChange::RecoveryCodes(codes) => rules::set_recovery_codes(row, codes, now),
            FactorChange::Remove => rules::remove(row, now),
        }
        Ok(())
    };
    let detail = match change {
        FactorChange::RecoveryCodes(_) => "new recovery codes",
        FactorChange::Remove => "removed",
    };
    let event = caller.audit_event(AUDIT_ACTION).object(caller.audit_name()).detail(detail);
    state.audit_change(event, async { roster.update_security(agent, apply).await? }).await
}

/// Reset an agent's second factor
///
/// Removes the app and the recovery codes, and signs the agent out on all devices. A retry is safe.
#[utoipa::path(delete, path = "/v1/admin/agents/{agent}/second-factor", tag = "admin",
    responses((status = 204), (status = 404, description = "not_found")))]
async fn reset_second_factor(
    state: SharedState,
    roster: Roster,
    caller: Caller,
    Path(name): Path<String>,
) -> Result<StatusCode, Problem> {
    let center = state.center();
    let now = state.runtime.now();
    let (agent, _) = find_agent(&center, &name)?;
    let reset = async {
        roster.update_security(agent, |row| rules::remove(row, now)).await?;
        revoke(&state, &roster, agent, None).await?;
        roster.sign_out_others(&state, agent, None).await?;
        Ok(StatusCode::NO_CONTENT)
    };
    state
        .audit_change(
            caller.audit_event(AUDIT_ACTION).object(format!("agent:{}", agent.0)).detail("reset"),
            reset,
        )
        .await
}
