//! Access tokens for XOAUTH2, obtained with the OAuth 2.0 client credentials grant.

use std::time::Duration;

use tokio::sync::Mutex;

use crate::center::integrations::OAuthClient;
use crate::json::bot_turn::plain;
use crate::outbound::http::{self, Post};
use crate::outbound::{Failure, Shared};

/// A token is renewed this long before it expires.
const RENEWAL_MARGIN: Duration = Duration::from_secs(120);

/// Holds one token. Concurrent senders wait for a single request to the token endpoint.
#[derive(Default)]
pub(in crate::outbound) struct TokenCache(Mutex<Option<Cached>>);

struct Cached {
    client: OAuthClient,
    value: String,
    renew_at: Duration,
}

pub(super) struct Token {
    pub(super) value: String,
    pub(super) was_cached: bool,
}

impl TokenCache {
    pub(super) async fn get(&self, shared: &Shared, client: &OAuthClient) -> Result<Token, Failure> {
        let mut cache = self.0.lock().await;
        let now = shared.clock();
        if let Some(cached) =
            cache.as_ref().filter(|cached| cached.client == *client && now < cached.renew_at)
        {
            return Ok(Token { value: cached.value.clone(), was_cached: true });
        }
        let (value, lifetime) =
            fetch(shared, client).await.map_err(|cause| Failure::Token(Box::new(cause)))?;
        let renew_at = now.saturating_add(lifetime.saturating_sub(RENEWAL_MARGIN));
        *cache = Some(Cached { client: client.clone(), value: value.clone(), renew_at });
        Ok(Token { value, was_cached: false })
    }

    pub(super) async fn clear(&self) {
        *self.0.lock().await = None;
    }
}

/// A token and its lifetime. Without `expires_in`, it is used once.
async fn fetch(shared: &Shared, client: &OAuthClient) -> Result<(String, Duration), Failure> {
    let form = form_urlencoded::Serializer::new(String::new())
        .append_pair("grant_type", "client_credentials")
        .append_pair("client_id", &client.client_id)
        .append_pair("client_secret", &client.client_secret)
        .append_pair("scope", &client.scope)
        .finish();
    let post = Post::new(http::parse_url(&client.token_url)?, "application/x-www-form-urlencoded", form);
    let json = http::parse_json(http::send(shared, post).await?.body()?)?;
    let token = json["access_token"]
        .as_str()
        .ok_or_else(|| Failure::invalid_response("`access_token` is missing"))?;
    // Some endpoints send the number as a string.
    let seconds = plain(&json["expires_in"]).parse().unwrap_or(0);
    Ok((token.to_owned(), Duration::from_secs(seconds)))
}
