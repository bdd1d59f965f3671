//! The state of an account, its language and its signature.

use axum::Json;
use axum::extract::Path;
use axum::http::StatusCode;
use holdfast_api_types::errors::{Code, Problem};
use holdfast_base::types::AgentId;
use holdfast_config::center::{Agent, Center};
use holdfast_config_store::accounts::security::AccountSecurity;
use holdfast_text::normalize::multiline;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::links::can_request_reset;
use crate::http::Body;
use crate::policy::{Caller, Roster};
use crate::resource::{Routes, handlers};

const SIGNATURE_BYTES: usize = 2_000;

pub(super) fn routes() -> Routes {
    handlers![show_own_account, set_language, set_signature]
}

pub(super) fn admin_routes() -> Routes {
    handlers![show_account]
}

/// A language of the staff pages.
#[derive(Clone, Copy, Default, Deserialize, Serialize, ToSchema)]
#[serde(rename_all = "lowercase")]
pub(super) enum StaffLanguage {
    #[default]
    En,
    De,
}

impl StaffLanguage {
    const fn code(self) -> &'static str {
        match self {
            Self::En => "en",
            Self::De => "de",
        }
    }

    pub(super) fn of(row: &AccountSecurity) -> Option<Self> {
        [Self::En, Self::De].into_iter().find(|language| row.language.as_deref() == Some(language.code()))
    }
}

/// The password of an account.
#[derive(Serialize, ToSchema)]
#[serde(rename_all = "snake_case")]
enum PasswordState {
    /// The account is disabled, or signs in only through an identity provider.
    None,
    /// The agent was invited or given a temporary password, and has not chosen one yet.
    Temporary,
    Set,
}

/// How an account signs in.
#[derive(Serialize, ToSchema)]
struct StaffAccount {
    /// Where invitations and password resets are sent.
    #[schema(required)]
    email: Option<String>,
    /// Null if the browser decides.
    #[schema(required)]
    language: Option<StaffLanguage>,
    /// The Markdown below the agent's whole emails, if it was set without a channel.
    #[schema(required)]
    signature: Option<String>,
    password: PasswordState,
    /// Whether every sign-in is rejected.
    disabled: bool,
    /// Whether the account has an authenticator app.
    second_factor: bool,
    /// Whether the configuration requires one.
    second_factor_required: bool,
    /// The number of unused recovery codes.
    recovery_codes: usize,
    /// Whether the agent can request a password reset by email.
    password_reset: bool,
    /// Whether the pages use one sign-in for all tabs of a browser.
    share_sign_in: bool,
}

/// Show the caller's account
#[utoipa::path(get, path = "/v1/agents/me/account", tag = "agents", responses((status = 200, body = StaffAccount)))]
async fn show_own_account(roster: Roster, caller: Caller) -> Result<Json<StaffAccount>, Problem> {
    let (agent, _) = caller.agent()?;
    describe(&roster, &agent.0).await
}

/// Show an agent's account
#[utoipa::path(get, path = "/v1/admin/agents/{agent}/account", tag = "admin",
    responses((status = 200, body = StaffAccount), (status = 404, description = "not_found")))]
async fn show_account(roster: Roster, Path(name): Path<String>) -> Result<Json<StaffAccount>, Problem> {
    roster.refresh_center().await;
    describe(&roster, &name).await
}

async fn describe(roster: &Roster, name: &str) -> Result<Json<StaffAccount>, Problem> {
    let center = roster.center();
    let (agent, account) = find_agent(&center, name)?;
    let row = roster.security(agent).await?;
    Ok(Json(StaffAccount {
        email: account.email_address(agent).map(str::to_owned),
        language: StaffLanguage::of(&row),
        signature: row.signature.clone(),
        password: match (center.allows_password(account), account.must_change_password()) {
            (false, _) => PasswordState::None,
            (true, true) => PasswordState::Temporary,
            (true, false) => PasswordState::Set,
        },
        disabled: account.disabled,
        second_factor: row.totp_secret.is_some(),
        second_factor_required: center.requires_second_factor(account),
        recovery_codes: row.recovery_code_hashes.len(),
        password_reset: can_request_reset(&center, agent, account),
        share_sign_in: center.accounts.as_ref().is_some_and(|rules| rules.share_sign_in),
    }))
}

/// A language preference.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
struct LanguagePreference {
    /// Null lets the browser decide.
    language: Option<StaffLanguage>,
}

/// Set the language of the caller's pages and emails
#[utoipa::path(put, path = "/v1/agents/me/language", tag = "agents", request_body = LanguagePreference,
    responses((status = 204)))]
async fn set_language(
    roster: Roster,
    caller: Caller,
    Body(body): Body<LanguagePreference>,
) -> Result<StatusCode, Problem> {
    let (agent, _) = caller.agent()?;
    let code = body.language.map(StaffLanguage::code);
    roster.update_security(agent, |row| row.language = code.map(str::to_owned)).await?;
    Ok(StatusCode::NO_CONTENT)
}

/// A personal signature.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
struct SignaturePreference {
    /// Markdown of up to 2,000 bytes. Null selects the mailbox's signature, and an empty text none.
    signature: Option<String>,
    /// The email channel whose emails it signs. Without one, it applies only while the caller's units have one
    /// mailbox.
    channel: Option<String>,
}

/// Set the signature of the caller's whole emails
#[utoipa::path(put, path = "/v1/agents/me/signature", tag = "agents", request_body = SignaturePreference,
    responses((status = 204)))]
async fn set_signature(
    roster: Roster,
    caller: Caller,
    Body(body): Body<SignaturePreference>,
) -> Result<StatusCode, Problem> {
    let (agent, _) = caller.agent()?;
    let signature = body.signature.map(|text| multiline(&text).trim().to_owned());
    if signature.as_ref().is_some_and(|text| text.len() > SIGNATURE_BYTES) {
        return Err(Problem::malformed("signature", "`signature` must have at most 2,000 bytes."));
    }
    let mailboxes = caller.mailbox_channels();
    if body.channel.as_ref().is_some_and(|name| !mailboxes.contains(name)) {
        return Err(Problem::malformed("channel", "`channel` must be an email channel of your units."));
    }
    let channel = body.channel.filter(|_| roster.center().level >= 7);
    let has_one_mailbox = mailboxes.len() == 1;
    let change = |row: &mut AccountSecurity| {
        row.mailbox_signatures
            .retain(|name, _| !has_one_mailbox && mailboxes.contains(name) && Some(name) != channel.as_ref());
        row.mailbox_signatures.extend(channel.clone().zip(signature.clone()));
        if has_one_mailbox || channel.is_none() {
            row.signature = signature.clone().filter(|_| channel.is_none());
        }
    };
    roster.update_security(agent, change).await?;
    Ok(StatusCode::NO_CONTENT)
}

pub(crate) fn find_agent<'a>(center: &'a Center, name: &str) -> Result<(&'a AgentId, &'a Agent), Problem> {
    let unknown = || Problem::field(Code::NotFound, "agent", "There is no agent with this sign-in name.");
    center.agent(name).ok_or_else(unknown)
}
