//! Signing in and out, and token renewal. Attempts are rate-limited and audited, and an unknown name takes as
//! long as a known one.

mod accounts;
mod by_password;
mod identities;
mod links;
mod password;
mod profile;
mod providers;
mod second_factor;

use std::sync::Arc;

use axum::Json;
use axum::http::StatusCode;
use axum::response::{IntoResponse, Response};
use holdfast_api_types::bodies;
use holdfast_api_types::errors::{Code, Problem};
use holdfast_api_types::responses::SignedIn;
use holdfast_audit::{Class, Outcome};
use holdfast_base::limits::{DEVICE_NAME_BYTES, STAFF_TOKEN_TTL_MS};
use holdfast_base::types::{AgentId, Time};
use holdfast_config::center::sign_in::Revocation;
use holdfast_domain::agent::AgentRejection;
use holdfast_domain::agent::event::AgentAct;
use holdfast_shard_api::RequestError;
use holdfast_text::normalize::single_line;

use self::by_password::Credentials;
pub(crate) use self::profile::find_agent;
use crate::auth::attempts::{PendingAttempt, SignInAttempt};
use crate::http::Body;
use crate::policy::request::Origin;
use crate::policy::staff::issue_token;
use crate::policy::{ApiState, Caller, Roster};
use crate::resource::{Routes, SharedState, handlers};

/// Maximum length of a name or password; thousands of attempts may be waiting for verification.
const CREDENTIAL_BYTES_MAX: usize = 4_096;

pub(super) fn routes() -> Routes {
    let routes = handlers![sign_in, renew, sign_out];
    routes
        .merge(password::routes())
        .merge(providers::routes())
        .merge(identities::routes())
        .merge(links::routes())
        .merge(profile::routes())
        .merge(second_factor::routes())
}

pub(crate) fn admin_routes() -> Routes {
    links::admin_routes().merge(profile::admin_routes()).merge(second_factor::admin_routes())
}

/// Sign in on a device
///
/// With a name and a password, or with an identity provider's authorization code. `GET /v1/sign-in` lists the
/// providers. An account with a second factor uses `POST /v1/sign-in/second-factor`.
#[utoipa::path(post, path = "/v1/sign-in", tag = "agents", security(()), request_body = bodies::SignIn,
    responses((status = 200, body = SignedIn), (status = 401, description = "sign_in_failed"),
        (status = 403, description = "second_factor_required, second_factor_setup_required, no_group"),
        (status = 429, description = "too_many_attempts")))]
async fn sign_in(
    state: SharedState,
    roster: Roster,
    origin: Origin,
    Body(body): Body<bodies::SignIn>,
) -> Result<Response, Problem> {
    if body.code.is_some() {
        return sign_in_with_provider(&state, &roster, &origin, body).await;
    }
    let name = body.agent.ok_or_else(|| Problem::malformed("agent", "Please enter your name."))?;
    let password =
        body.password.ok_or_else(|| Problem::malformed("password", "Please enter your password."))?;
    let credentials = Credentials { name, password, device: body.device };
    Ok(Json(by_password::sign_in(&state, &roster, &origin, credentials, None).await?).into_response())
}

async fn sign_in_with_provider(
    state: &Arc<ApiState>,
    roster: &Roster,
    origin: &Origin,
    body: bodies::SignIn,
) -> Result<Response, Problem> {
    let device = device_name(state, body.device.as_deref())?;
    let found = providers::complete_sign_in(state, roster, body, &device).await;
    let account = found.as_ref().ok().map(|(agent, _)| agent);
    audit_sign_in(state, origin, account, "sso", &device, found.is_ok());
    let (agent, renewal) = found?;
    roster.sign_in(state, &agent, &device).await?;
    Ok(Json(issue_token(state, &agent, &device, renewal)?).into_response())
}

/// Audits a sign-in. It omits an unknown name, which may be a password. The stored entry also omits the device of
/// a failed attempt, which anyone can choose.
fn audit_sign_in(
    state: &ApiState,
    origin: &Origin,
    account: Option<&AgentId>,
    method: &str,
    device: &str,
    allowed: bool,
) {
    let event = match account {
        Some(agent) => origin.audit_event(format!("agent:{}", agent.0), "sign_in"),
        None => origin.anonymous_audit_event("sign_in"),
    };
    state.audit(event.actor.clone(), event.action, device.to_owned(), allowed);
    let event = event.detail(method);
    if allowed {
        state.audit_entry(Class::Access, &event.object(device), Outcome::Done);
    } else if let Some(log) = state.audit_log.get() {
        log.record_aggregated(&event);
    }
}

/// When a sign-in that starts now ends: after every revocation of the device, even with clock skew.
async fn sign_in_end(
    state: &ApiState,
    roster: &Roster,
    agent: &AgentId,
    device: &str,
) -> Result<Time, Problem> {
    roster.refresh_revocations_of(agent).await?;
    let cutoff =
        roster.access().and_then(|access| access.revocation_cutoff(agent, device)).unwrap_or(Time(0));
    Ok(state.runtime.now().plus(STAFF_TOKEN_TTL_MS).max(cutoff.plus(1)))
}

/// Revokes on all nodes every token issued so far: those of one device, whose current sign-in ends at the
/// given time, or those of all devices.
pub(crate) async fn revoke(
    state: &ApiState,
    roster: &Roster,
    agent: &AgentId,
    device: Option<(&str, Time)>,
) -> Result<(), Problem> {
    let (device, until) = device.map(|(device, until)| (device.to_owned(), until)).unzip();
    let cutoff = state.runtime.now().plus(STAFF_TOKEN_TTL_MS).max(until.unwrap_or(Time(0)));
    Ok(roster.revoke(Revocation { agent: agent.clone(), device, cutoff }).await?)
}

/// Verifies a password. Returns the attempt, which still counts against the rate limit, and the hash that
/// matched, which may have been replaced meanwhile.
async fn verify_password<'a>(
    state: &'a ApiState,
    sign_in: SignInAttempt<'_>,
    password: String,
) -> Result<(PendingAttempt<'a>, String), Problem> {
    let attempt = state.sign_in_limiter.begin(sign_in, state.runtime.monotonic_nanos())?;
    let center = state.center();
    let account = center
        .agents
        .get(&AgentId(sign_in.agent.to_owned()))
        .filter(|account| center.allows_password(account));
    let hash = account.map(|account| account.effective_password_hash().to_owned());
    match state.passwords.verify(hash.clone(), password).await.map(|is_match| hash.filter(|_| is_match)) {
        Ok(Some(hash)) => Ok((attempt, hash)),
        Ok(None) => {
            attempt.record_failure(state.runtime.monotonic_nanos());
            Err(Code::SignInFailed.into())
        }
        Err(busy) => {
            attempt.cancel();
            Err(busy)
        }
    }
}

fn device_name(state: &ApiState, given: Option<&str>) -> Result<String, Problem> {
    match given {
        None => Ok(format!("device-{:08x}", state.runtime.random() & 0xffff_ffff)),
        Some(device) if device.len() > DEVICE_NAME_BYTES => {
            Err(Problem::too_large("device", DEVICE_NAME_BYTES as u64))
        }
        Some(device) => match single_line(device).into_owned() {
            device if device.is_empty() => {
                Err(Problem::malformed("device", "The device name must not be empty."))
            }
            device => Ok(device),
        },
    }
}

/// Renew the token of a signed-in device
///
/// Single sign-on tokens last an hour and can be renewed for twelve hours. The staff WebSocket sends new ones
/// automatically.
#[utoipa::path(post, path = "/v1/agents/me/token", tag = "agents",
    responses((status = 200, body = SignedIn)))]
async fn renew(state: SharedState, caller: Caller) -> Result<Json<SignedIn>, Problem> {
    let (agent, device) = caller.agent()?;
    let renewal = caller.renewal.ok_or(Code::NotAllowed)?;
    issue_token(&state, agent, device, renewal).map(Json)
}

/// Sign the device out
///
/// Revokes every token of this device and ends its streams: on this node at once, on the others within a
/// second.
#[utoipa::path(post, path = "/v1/sign-out", tag = "agents", responses((status = 204)))]
async fn sign_out(state: SharedState, roster: Roster, caller: Caller) -> Result<Response, Problem> {
    let (agent, device) = caller.agent()?;
    let renewal = caller.renewal.ok_or(Code::NotAllowed)?;
    // Revoke first: a client that still has a valid token signs its device in again when it reconnects.
    let revoked = revoke(&state, &roster, agent, Some((device, renewal.renewable_until))).await;
    let act = AgentAct::SignOut { device: device.to_owned() };
    match roster.act_as_agent(agent.clone(), state.random_id(), act).await {
        // The agent's last device has gone offline, or this is a retry.
        Ok(_) | Err(RequestError::AgentRejected(AgentRejection::NotOpen | AgentRejection::Ended)) => revoked?,
        Err(error) => return Err(error.into()),
    }
    state.audit_access(&caller.audit_event("sign_out").object(device), true);
    Ok(StatusCode::NO_CONTENT.into_response())
}
