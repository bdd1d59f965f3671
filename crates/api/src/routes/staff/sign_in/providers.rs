//! Single sign-on: the list of providers, and the last step of a sign-in. The page keeps the state of a pending
//! sign-in, so any node can complete it.

use axum::Json;
use axum::response::{IntoResponse, Response};
use futures_util::future::join_all;
use holdfast_api_types::bodies;
use holdfast_api_types::errors::{Code, Problem};
use holdfast_base::types::AgentId;
use holdfast_config::center::{Center, PasswordAccess, SignIn};
use holdfast_integrations::health::Kind;
use serde::Serialize;
use utoipa::ToSchema;

use super::{accounts, links, sign_in_end};
use crate::auth::oidc::AuthCallback;
use crate::auth::renewal::Renewal;
use crate::policy::{ApiState, Roster};
use crate::resource::{Routes, SharedState, handlers};

/// Longest parameter that is passed on to a provider. The codes of Entra ID have about 2 KiB.
const PARAMETER_BYTES_MAX: usize = 16 * 1024;

pub(super) fn routes() -> Routes {
    handlers![methods]
}

/// Available sign-in methods.
#[derive(Serialize, ToSchema)]
#[schema(as = Ways)]
struct SignInMethods<'a> {
    passwords: PasswordUsers,
    providers: Vec<Provider<'a>>,
    /// Present and true if staff can request a password reset by email.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    password_reset: Option<bool>,
}

/// Who may use a password.
#[derive(Serialize, ToSchema)]
#[serde(rename_all = "snake_case")]
enum PasswordUsers {
    All,
    Admins,
}

/// An identity provider.
#[derive(Serialize, ToSchema)]
#[schema(as = Way)]
struct Provider<'a> {
    /// Its name, for `POST /v1/sign-in`.
    provider: &'a str,
    title: &'a str,
    /// Its issuer URL, to compare with the `iss` parameter of the authorization response.
    issuer: &'a str,
    /// The authorization endpoint; null while the provider is unavailable.
    #[schema(required)]
    authorize: Option<String>,
    /// `client_id`.
    client: &'a str,
    scope: &'a str,
}

/// List sign-in methods
#[utoipa::path(get, path = "/v1/sign-in", tag = "agents", security(()), operation_id = "ways",
    responses((status = 200, body = SignInMethods)))]
async fn methods(state: SharedState) -> Response {
    let center = state.center();
    let state = &state;
    let mut pending = Vec::new();
    for (name, provider) in &center.sign_in {
        pending.push(async move {
            Provider {
                provider: name,
                title: provider.title.as_deref().unwrap_or(name),
                issuer: &provider.issuer,
                authorize: state
                    .identity_providers
                    .authorization_endpoint(provider, &*state.runtime)
                    .await
                    .ok(),
                client: &provider.client,
                scope: &provider.scope,
            }
        });
    }
    let providers = join_all(pending).await;
    let only_admins = center.sign_in.values().any(|provider| provider.passwords == PasswordAccess::Admins);
    let passwords = if only_admins { PasswordUsers::Admins } else { PasswordUsers::All };
    let password_reset = links::can_email_resets(&center).then_some(true);
    Json(SignInMethods { passwords, providers, password_reset }).into_response()
}

/// Completes a single sign-on: the account, and the sign-in that its tokens belong to.
pub async fn complete_sign_in(
    state: &ApiState,
    roster: &Roster,
    body: bodies::SignIn,
    device: &str,
) -> Result<(AgentId, Renewal), Problem> {
    let center = state.center();
    let (name, provider) = find_provider(&center, body.provider.as_deref())?;
    let required = |field: &'static str, value: Option<String>| match value {
        Some(value) if value.len() > PARAMETER_BYTES_MAX => {
            Err(Problem::too_large(field, PARAMETER_BYTES_MAX as u64))
        }
        Some(value) => Ok(value),
        None => Err(Problem::malformed(field, "`code` requires `verifier`, `nonce` and `redirect`.")),
    };
    let callback = AuthCallback {
        code: required("code", body.code)?,
        pkce_verifier: required("verifier", body.verifier)?,
        nonce: required("nonce", body.nonce)?,
        redirect_uri: required("redirect", body.redirect)?,
    };
    let identity = state.identity_providers.exchange_code(provider, &callback, &*state.runtime).await;
    record_health(state, name, identity.as_ref().err());
    let agent = accounts::resolve_account(roster, name, provider, identity?).await?;
    if state.center().agents.get(&agent).is_some_and(|known| known.disabled) {
        let detail = "This account is disabled. Ask an admin to enable it.";
        return Err(Problem { detail: detail.into(), ..Code::SignInFailed.into() });
    }
    let until = sign_in_end(state, roster, &agent, device).await?;
    Ok((agent, Renewal::by_provider(name, until)))
}

/// Anyone can send an invalid code, so a rejection says nothing about the provider.
fn record_health(state: &ApiState, name: &str, error: Option<&Problem>) {
    let result = match error {
        None => Ok(()),
        Some(problem) if problem.code == Code::ProviderUnavailable => Err(problem.detail.to_string()),
        Some(_) => return,
    };
    state.outbound.get().inspect(|outbound| outbound.health().record(Kind::SignIn, name, result));
}

/// The named provider. The name is optional if only one is configured.
pub fn find_provider<'a>(center: &'a Center, name: Option<&str>) -> Result<(&'a str, &'a SignIn), Problem> {
    let found = match name {
        Some(name) => center.sign_in.get_key_value(name),
        None => center.sign_in.first_key_value().filter(|_| center.sign_in.len() == 1),
    };
    let (name, provider) = found.ok_or_else(|| {
        Problem::malformed("provider", "`provider` must be one of the names that `GET /v1/sign-in` lists.")
    })?;
    Ok((name, provider))
}
