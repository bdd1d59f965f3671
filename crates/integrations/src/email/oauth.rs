//! Access tokens for XOAUTH2, obtained with the OAuth 2.0 client credentials or refresh token grant.

use std::sync::Arc;
use std::time::Duration;

use holdfast_api_types::bot_turn::userdata_value;
use holdfast_config::center::Secret;
use holdfast_config::center::integrations::OAuthClient;
use parking_lot::Mutex;
use serde_json::Value;

use crate::http::{self, Post};
use crate::{Failure, Shared};

const RENEWAL_MARGIN: Duration = Duration::from_secs(120);
const CACHED_ACCOUNTS_MAX: usize = 256;

/// What obtains the tokens of one account.
#[derive(Clone, PartialEq, Eq)]
pub(crate) struct Grant {
    pub(super) client: OAuthClient,
    pub(super) refresh_token: Option<Secret>,
}

/// Holds one token per account. Its concurrent users wait for a single request to the token endpoint.
#[derive(Default)]
pub(crate) struct TokenCache(Mutex<Vec<(Grant, Slot)>>);

type Slot = Arc<tokio::sync::Mutex<Option<CachedToken>>>;

struct CachedToken {
    value: String,
    renew_at: Duration,
}

pub(crate) struct Token {
    pub(crate) value: String,
    pub(crate) was_cached: bool,
}

impl TokenCache {
    pub(crate) async fn get(&self, shared: &Shared, grant: &Grant) -> Result<Token, Failure> {
        let mut cache = self.slot(grant).lock_owned().await;
        let now = shared.monotonic_now();
        if let Some(cached) = cache.as_ref().filter(|cached| now < cached.renew_at) {
            return Ok(Token { value: cached.value.clone(), was_cached: true });
        }
        let (value, lifetime) =
            fetch_token(shared, grant).await.map_err(|cause| Failure::NoOAuthToken(Box::new(cause)))?;
        let renew_at = now.saturating_add(lifetime.saturating_sub(RENEWAL_MARGIN));
        *cache = Some(CachedToken { value: value.clone(), renew_at });
        Ok(Token { value, was_cached: false })
    }

    pub(crate) fn clear(&self, grant: &Grant) {
        self.0.lock().retain(|(known, _)| known != grant);
    }

    fn slot(&self, grant: &Grant) -> Slot {
        let mut slots = self.0.lock();
        if let Some((_, slot)) = slots.iter().find(|(known, _)| known == grant) {
            return slot.clone();
        }
        slots.insert(0, (grant.clone(), Slot::default()));
        slots.truncate(CACHED_ACCOUNTS_MAX);
        slots[0].1.clone()
    }
}

fn token_form(client: &OAuthClient, refresh_token: Option<&str>) -> String {
    let (kind, key, value): (&str, &str, &str) = match refresh_token {
        Some(token) => ("refresh_token", "refresh_token", token),
        None => ("client_credentials", "scope", client.scope.as_str()),
    };
    form_urlencoded::Serializer::new(String::new())
        .append_pair("grant_type", kind)
        .append_pair("client_id", &client.client_id)
        .append_pair("client_secret", &client.client_secret)
        .append_pair(key, value)
        .finish()
}

/// A token and its lifetime. Without `expires_in`, it is used once.
async fn fetch_token(shared: &Shared, grant: &Grant) -> Result<(String, Duration), Failure> {
    let json = match grant.refresh_token.as_deref() {
        Some(configured) => refresh(shared, &grant.client, configured).await?,
        None => request_token(shared, &grant.client, None).await?,
    };
    let token = json["access_token"]
        .as_str()
        .ok_or_else(|| Failure::invalid_response("`access_token` is missing"))?;
    // Some endpoints send the number as a string.
    let seconds = userdata_value(&json["expires_in"]).parse().unwrap_or(0);
    Ok((token.to_owned(), Duration::from_secs(seconds)))
}

/// Entra ID replaces the refresh token in every response, and the configured one expires after 90 days.
async fn refresh(shared: &Shared, client: &OAuthClient, configured: &str) -> Result<Value, Failure> {
    let channels = shared.channels.get().await.ok_or(Failure::NoResponse)?;
    let latest = channels.latest_refresh_token(configured).await;
    let json = match request_token(shared, client, latest.as_deref().or(Some(configured))).await {
        Err(failure) if latest.is_some() && !failure.is_transient() => {
            request_token(shared, client, Some(configured)).await?
        }
        result => result?,
    };
    if let Some(next) = json["refresh_token"].as_str().filter(|next| *next != configured) {
        channels.save_refresh_token(configured, next).await;
    }
    Ok(json)
}

async fn request_token(
    shared: &Shared,
    client: &OAuthClient,
    refresh_token: Option<&str>,
) -> Result<Value, Failure> {
    let url = http::parse_url(&client.token_url)?;
    let post = Post::new(url, "application/x-www-form-urlencoded", token_form(client, refresh_token));
    http::parse_json(http::send(shared, post).await?.body()?)
}
