//! Single sign-on: the list of providers, and the last step of a sign-in. The page keeps the state of a pending
//! sign-in, so any node can complete it.

mod accounts;
pub mod identities;

use std::sync::Arc;

use axum::Json;
use axum::extract::State;
use axum::response::{IntoResponse, Response};
use futures_util::future::join_all;
use serde::Serialize;
use utoipa::ToSchema;

use super::sign_in::{sign_in_end, signed_in};
use crate::center::{Center, Passwords, SignIn};
use crate::edge::ApiState;
use crate::edge::auth::Staff;
use crate::edge::auth::callers::Renewal;
use crate::edge::auth::oidc::Return;
use crate::json::bodies;
use crate::json::errors::{Code, Problem};
use crate::json::responses::SignedIn;
use crate::shard::api::StaffRouter;
use crate::types::AgentId;

/// Longest parameter that is passed on to a provider. The codes of Entra ID have about 2 KiB.
const PARAMETER_BYTES: usize = 16 * 1024;

/// Available sign-in methods.
#[derive(Serialize, ToSchema)]
pub struct Ways<'a> {
    /// Who may use a password: `all` or `admins`.
    passwords: &'static str,
    /// Identity providers.
    providers: Vec<Way<'a>>,
}

/// An identity provider.
#[derive(Serialize, ToSchema)]
pub struct Way<'a> {
    /// Its name, for `POST /v1/sign-in`.
    provider: &'a str,
    /// Display title.
    title: &'a str,
    /// Its issuer URL, to compare with the `iss` parameter of the authorization response.
    issuer: &'a str,
    /// The authorization endpoint; null while the provider is unavailable.
    authorize: Option<String>,
    /// `client_id`.
    client: &'a str,
    /// `scope`.
    scope: &'a str,
}

/// List sign-in methods
#[utoipa::path(get, path = "/v1/sign-in", tag = "agents", responses((status = 200, body = Ways)))]
pub async fn ways(State(shared): State<Arc<ApiState>>) -> Response {
    let (center, shared) = (shared.router.center(), &shared);
    let mut pending = Vec::new();
    for (name, way) in &center.sign_in {
        pending.push(async move {
            Way {
                provider: name,
                title: way.title.as_deref().unwrap_or(name),
                issuer: &way.issuer,
                authorize: shared.providers.authorization_endpoint(way, &*shared.runtime).await.ok(),
                client: &way.client,
                scope: &way.scope,
            }
        });
    }
    let providers = join_all(pending).await;
    let only_admins = center.sign_in.values().any(|way| way.passwords == Passwords::Admins);
    Json(Ways { passwords: if only_admins { "admins" } else { "all" }, providers }).into_response()
}

/// Completes a single sign-on: the account, and the sign-in that its tokens belong to.
pub async fn returned(
    (shared, router): (&Arc<ApiState>, &Arc<dyn StaffRouter>),
    body: bodies::SignIn,
    device: &str,
) -> Result<(AgentId, Renewal), Problem> {
    let center = shared.router.center();
    let (name, way) = way(&center, body.provider.as_deref())?;
    let needed = |field: &'static str, value: Option<String>| match value {
        Some(value) if value.len() > PARAMETER_BYTES => {
            Err(Problem::too_large(field, PARAMETER_BYTES as u64))
        }
        Some(value) => Ok(value),
        None => Err(Problem::malformed(field, "`code` requires `verifier`, `nonce` and `redirect`.")),
    };
    let back = Return {
        code: needed("code", body.code)?,
        verifier: needed("verifier", body.verifier)?,
        nonce: needed("nonce", body.nonce)?,
        redirect: needed("redirect", body.redirect)?,
    };
    let identity = shared.providers.exchange(way, &back, &*shared.runtime).await?;
    let agent = accounts::resolve(&**router, (name, way), identity).await?;
    let until = sign_in_end((shared, &**router), &agent, device).await?;
    Ok((agent, Renewal::by_way(name, until)))
}

/// The provider that is named; the only one need not be.
fn way<'a>(center: &'a Center, name: Option<&str>) -> Result<(&'a str, &'a SignIn), Problem> {
    let found = match name {
        Some(name) => center.sign_in.get_key_value(name),
        None => center.sign_in.first_key_value().filter(|_| center.sign_in.len() == 1),
    };
    let (name, way) = found.ok_or_else(|| {
        Problem::malformed("provider", "`provider` must be one of the names that `GET /v1/sign-in` lists.")
    })?;
    Ok((name, way))
}

/// Renew the token of a signed-in device
///
/// Tokens of an identity provider last an hour and can be renewed for twelve; the staff socket sends new ones by itself.
#[utoipa::path(post, path = "/v1/agents/me/token", tag = "agents", security(("bearer" = [])),
    responses((status = 200, body = SignedIn)))]
pub async fn renew(State(shared): State<Arc<ApiState>>, caller: Staff) -> Result<Response, Problem> {
    let (agent, device) = caller.agent()?;
    let renewal = caller.renewal.ok_or(Code::NotAllowed)?;
    Ok(Json(signed_in(&shared, agent, device, renewal)?).into_response())
}
