//! Invitations and password resets. A link only sets a password; it never returns a token or removes a second
//! factor. No response to an anonymous client depends on whether an account exists.

mod link;

use std::sync::Arc;
use std::time::Duration;

use axum::Json;
use axum::extract::{Path, State};
use axum::http::{StatusCode, Uri};
use holdfast_api_types::errors::{Code, Problem};
use holdfast_api_types::time::Moment;
use holdfast_base::limits::{AttemptRate, URL_BYTES};
use holdfast_base::types::{AgentId, Time};
use holdfast_config::center::sign_in::is_sign_in_name;
use holdfast_config::center::{Agent, Center};
use holdfast_config_store::accounts::security::AccountSecurity;
use holdfast_text::normalize::fold_name;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use self::link::{Link, Purpose};
use super::CREDENTIAL_BYTES_MAX;
use super::password::{sign_out_after_change, validate_new_password};
use super::profile::{StaffLanguage, find_agent};
use crate::auth::attempts::SignInAttempt;
use crate::auth::second_factor::count_against_limit;
use crate::http::Body;
use crate::policy::request::Origin;
use crate::policy::{ApiState, Caller, Roster};
use crate::resource::{Routes, SharedState, handlers};

const AUDIT_ACTION: &str = "account_link";
/// Emails that anonymous clients can cause for one account, on all nodes together.
const RESET_EMAIL_RATE: AttemptRate = AttemptRate { burst: 3, refill_ms: 900_000 };
/// How long an email is retried while an admin waits, and in the background.
const ADMIN_EMAIL_TIMEOUT: Duration = Duration::from_secs(15);
const BACKGROUND_EMAIL_TIMEOUT: Duration = Duration::from_secs(600);

pub(super) fn routes() -> Routes {
    handlers![request_password_reset, check_account_link, use_account_link]
}

pub(super) fn admin_routes() -> Routes {
    handlers![create_account_link]
}

/// The URL must be configured, because an anonymous client could forge the host of its request.
pub(super) fn can_email_resets(center: &Center) -> bool {
    center.mail.is_some() && center.staff_url().is_some()
}

pub(super) fn can_request_reset(center: &Center, agent: &AgentId, account: &Agent) -> bool {
    can_email_resets(center)
        && center.allows_password(account)
        && !account.is_bot
        && account.email_address(agent).is_some()
}

/// Options of a new link.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
struct NewAccountLink {
    /// Where staff open Holdfast. Required unless `accounts.staff_url` is configured, which takes precedence.
    staff_url: Option<String>,
    /// The email's language, unless the agent has chosen one.
    language: Option<StaffLanguage>,
}

/// An invitation or a password reset link.
#[derive(Serialize, ToSchema)]
struct AccountLink {
    agent: String,
    url: String,
    expires_at: Moment,
    /// The address for which the mail server accepted it. If null, pass the link on yourself.
    #[schema(required)]
    emailed_to: Option<String>,
    /// Why the mail server did not accept it.
    #[schema(required)]
    email_error: Option<String>,
}

/// Create a link with which an agent chooses a password
///
/// It is an invitation for 7 days if the agent's password is temporary, and otherwise a reset for 1 hour. It is
/// emailed if there is a mail server and an address. Earlier links end.
#[utoipa::path(post, path = "/v1/admin/agents/{agent}/link", tag = "admin", request_body = NewAccountLink,
    responses((status = 200, body = AccountLink), (status = 404, description = "not_found"),
        (status = 409, description = "no_password")))]
async fn create_account_link(
    state: SharedState,
    roster: Roster,
    caller: Caller,
    Path(name): Path<String>,
    Body(body): Body<NewAccountLink>,
) -> Result<Json<AccountLink>, Problem> {
    // Another node may have just added the agent.
    roster.refresh_center().await;
    let center = state.center();
    let (agent, account) = find_agent(&center, &name)?;
    if !center.allows_password(account) {
        return Err(Code::NoPassword.into());
    }
    let base = center.staff_url().map_or_else(|| parse_staff_url(body.staff_url.as_deref()), Ok)?;
    let event = caller.audit_event(AUDIT_ACTION).object(format!("agent:{}", agent.0));
    let row = state.audit_change(event, revoke_links(&roster, agent)).await?;
    let purpose = if account.must_change_password() { Purpose::Invitation } else { Purpose::Reset };
    let expires = state.runtime.now().plus(purpose.lifetime_ms());
    let link = Link { agent, account, generation: row.link_generation, expires };
    let url = link.url(&state, base);
    let language = StaffLanguage::of(&row).or(body.language);
    let email = link.build_email(center.mail.as_ref(), &url, purpose, language.unwrap_or_default());
    let mut emailed_to = None;
    let mut email_error = None;
    if let Some((email, outbound)) = email.zip(state.outbound.get()) {
        let to = email.to.clone();
        match outbound.email_staff(email, ADMIN_EMAIL_TIMEOUT).await {
            Ok(()) => emailed_to = Some(to),
            Err(failure) => email_error = Some(failure.to_string()),
        }
    }
    Ok(Json(AccountLink {
        agent: agent.0.clone(),
        url,
        expires_at: Moment(expires),
        emailed_to,
        email_error,
    }))
}

fn parse_staff_url(url: Option<&str>) -> Result<&str, Problem> {
    let url = url.unwrap_or_default();
    let is_valid = url.len() <= URL_BYTES
        && !url.contains(['?', '#', '@'])
        && url.parse::<Uri>().is_ok_and(|uri| matches!(uri.scheme_str(), Some("http" | "https")));
    if !is_valid {
        let detail = "`staff_url` must be the address of the staff pages, such as https://desk.example.com.";
        return Err(Problem::malformed("staff_url", detail));
    }
    Ok(url.trim_end_matches('/'))
}

async fn revoke_links(roster: &Roster, agent: &AgentId) -> Result<AccountSecurity, Problem> {
    let raise = |row: &mut AccountSecurity| {
        row.link_generation += 1;
        row.clone()
    };
    roster.update_security(agent, raise).await
}

/// An account whose password is forgotten.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
struct ForgottenPassword {
    /// The sign-in name or email address.
    agent: String,
    /// The email's language, unless the agent has chosen one.
    language: Option<StaffLanguage>,
}

/// Request a password reset by email
///
/// The response is the same whether or not an email is sent. `GET /v1/sign-in` says if resets are available.
#[utoipa::path(post, path = "/v1/sign-in/forgot-password", tag = "agents", security(()),
    request_body = ForgottenPassword, responses((status = 204), (status = 429, description = "too_many_attempts")))]
async fn request_password_reset(
    State(state): SharedState,
    roster: Roster,
    origin: Origin,
    Body(body): Body<ForgottenPassword>,
) -> Result<StatusCode, Problem> {
    if body.agent.len() > CREDENTIAL_BYTES_MAX {
        return Err(Problem::too_large("agent", CREDENTIAL_BYTES_MAX as u64));
    }
    let name = format!("reset {}", fold_name(&body.agent));
    let now = state.runtime.monotonic_nanos();
    state
        .sign_in_limiter
        .begin(SignInAttempt { agent: &name, device: None, address: origin.address }, now)?
        .record_failure(now);
    // In the background, so that the response time reveals nothing.
    let runtime = Arc::clone(&state.runtime);
    runtime.spawn(Box::pin(async move {
        email_reset(&state, &roster, &origin, &body).await;
    }));
    Ok(StatusCode::NO_CONTENT)
}

/// `None` if no email was sent.
async fn email_reset(
    state: &ApiState,
    roster: &Roster,
    origin: &Origin,
    body: &ForgottenPassword,
) -> Option<()> {
    let cached = state.center();
    let (agent, _) =
        cached.account(&body.agent).filter(|(agent, account)| can_request_reset(&cached, agent, account))?;
    let now = state.runtime.now();
    let admit = |row: &mut AccountSecurity| -> Option<AccountSecurity> {
        row.email_limit_clears_at =
            count_against_limit(row.email_limit_clears_at, RESET_EMAIL_RATE, now).ok()?;
        Some(row.clone())
    };
    let admitted = roster.update_security(agent, admit).await.inspect_err(|problem| {
        tracing::warn!(agent = agent.0, error = %problem.detail, "cannot start a password reset");
    });
    let row = admitted.ok()??;
    // The link depends on the current password, which another node may have just changed.
    roster.refresh_center().await;
    let center = state.center();
    let account = center.agents.get(agent).filter(|account| can_request_reset(&center, agent, account))?;
    let expires = now.plus(Purpose::Reset.lifetime_ms());
    let link = Link { agent, account, generation: row.link_generation, expires };
    let url = link.url(state, center.staff_url()?);
    let language = StaffLanguage::of(&row).or(body.language);
    let email = link.build_email(center.mail.as_ref(), &url, Purpose::Reset, language.unwrap_or_default())?;
    state
        .audit_access(&origin.anonymous_audit_event(AUDIT_ACTION).object(format!("agent:{}", agent.0)), true);
    state.outbound.get()?.email_staff(email, BACKGROUND_EMAIL_TIMEOUT).await.ok()
}

/// The parameters in the fragment of a link.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
struct AccountLinkKey {
    account: String,
    expires: u64,
    key: String,
}

/// The account of a valid link.
#[derive(Serialize, ToSchema)]
struct AccountLinkOwner {
    nick: String,
    /// Whether the agent has not chosen a password yet.
    invitation: bool,
}

/// Check an invitation or a reset link without using it
#[utoipa::path(post, path = "/v1/sign-in/link", tag = "agents", security(()), request_body = AccountLinkKey,
    responses((status = 200, body = AccountLinkOwner), (status = 403, description = "link_invalid"),
        (status = 429, description = "too_many_attempts")))]
async fn check_account_link(
    state: SharedState,
    roster: Roster,
    origin: Origin,
    Body(body): Body<AccountLinkKey>,
) -> Result<Json<AccountLinkOwner>, Problem> {
    let account = verify_link(&state, &roster, &origin, &body).await?;
    Ok(Json(AccountLinkOwner { invitation: account.must_change_password(), nick: account.nick }))
}

/// A link, and the password to set with it.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
struct PasswordByLink {
    link: AccountLinkKey,
    /// At least 8 characters.
    new: String,
}

/// Choose a password with an invitation or a reset link
///
/// Ends all links of the account, and the tokens of its old password. All nodes accept the new one within a
/// second. After a 503, it may have been set.
#[utoipa::path(post, path = "/v1/sign-in/link/password", tag = "agents", security(()), request_body = PasswordByLink,
    responses((status = 204), (status = 403, description = "link_invalid"),
        (status = 429, description = "too_many_attempts")))]
async fn use_account_link(
    state: SharedState,
    roster: Roster,
    origin: Origin,
    Body(PasswordByLink { link, new }): Body<PasswordByLink>,
) -> Result<StatusCode, Problem> {
    validate_new_password(&new)?;
    let old = verify_link(&state, &roster, &origin, &link).await?.effective_password_hash().to_owned();
    let agent = AgentId(link.account);
    let new = state.passwords.hash(new).await?;
    let change = async {
        // Of concurrent uses, only one replaces the hash.
        if !roster.change_password(agent.clone(), old, new).await? {
            return Err(Code::LinkInvalid.into());
        }
        // Otherwise the link would work again if the old hash were configured again.
        revoke_links(&roster, &agent).await
    };
    let actor = format!("agent:{}", agent.0);
    state
        .audit_change(
            origin.audit_event(actor.clone(), "password_change").object(actor).detail("link"),
            change,
        )
        .await?;
    sign_out_after_change(&state, &roster, &agent, None).await;
    Ok(StatusCode::NO_CONTENT)
}

/// The account of a valid link. An unknown name takes the same steps as a wrong key.
async fn verify_link(
    state: &ApiState,
    roster: &Roster,
    origin: &Origin,
    given: &AccountLinkKey,
) -> Result<Agent, Problem> {
    let agent = AgentId(given.account.clone());
    let expires = Time(given.expires);
    if !is_sign_in_name(&agent.0) || expires <= state.runtime.now() {
        return Err(Code::LinkInvalid.into());
    }
    let name = format!("link {}", agent.0);
    let sign_in = SignInAttempt { agent: &name, device: None, address: origin.address };
    let attempt = state.sign_in_limiter.begin(sign_in, state.runtime.monotonic_nanos())?;
    roster.refresh_center().await;
    let generation = roster.security(&agent).await?.link_generation;
    let center = state.center();
    let account = center.agents.get(&agent).cloned().unwrap_or_default();
    let link = Link { agent: &agent, account: &account, generation, expires };
    if link.accepts_key(state, &given.key) && center.allows_password(&account) {
        attempt.cancel();
        return Ok(account);
    }
    attempt.record_failure(state.runtime.monotonic_nanos());
    state.audit_aggregated(&origin.anonymous_audit_event(AUDIT_ACTION));
    Err(Code::LinkInvalid.into())
}
