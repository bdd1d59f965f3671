//! The exchange with a provider: discovery, signing keys, the token request and UserInfo. Caches discovery and keys,
//! never the client secret.

use std::collections::BTreeMap;
use std::sync::Arc;

use holdfast_api_types::errors::{Code, Problem};
use holdfast_config::center::SignIn;
use holdfast_integrations::health::{Stage, TestFailure};
use holdfast_runtime::Runtime;
use jsonwebtoken::jwk::{Jwk, JwkSet, PublicKeyUse};
use parking_lot::Mutex;
use serde::Deserialize;
use serde_json::Value;
use tokio::sync::Semaphore;

use super::claims::{Claims, Groups, InvalidToken, verify};
use super::http::{Failure, Http, one_line_excerpt, percent_encode};
use super::{AuthCallback, Identity};

/// The maximum number of concurrent code exchanges with one provider. The limit is needed because anonymous
/// clients can start an exchange.
const CONCURRENT_EXCHANGES_MAX: usize = 16;
const CACHE_TTL_MS: u64 = 3_600_000;
/// The minimum milliseconds between two key fetches that an unknown signing key triggers.
const KEY_REFETCH_INTERVAL_MS: u64 = 10_000;
const DISCOVERY_RETRY_DELAY_MS: u64 = 1_000;

#[derive(Debug, Deserialize)]
struct Discovery {
    issuer: String,
    authorization_endpoint: String,
    token_endpoint: String,
    userinfo_endpoint: Option<String>,
    jwks_uri: String,
    #[serde(default)]
    token_endpoint_auth_methods_supported: Vec<String>,
}

#[derive(Deserialize)]
struct Keys {
    keys: Vec<Value>,
}

#[derive(Debug)]
struct Metadata {
    discovery: Discovery,
    keys: JwkSet,
}

enum MetadataError {
    /// The named request failed.
    Request(&'static str, Failure),
    IssuerMismatch(String),
}

#[derive(Deserialize)]
struct Tokens {
    id_token: String,
    access_token: Option<String>,
}

/// Times are milliseconds of the monotonic clock.
#[derive(Default)]
struct Cache {
    fetched: Option<(u64, Arc<Metadata>)>,
    failed: Option<(u64, Problem)>,
}

struct Provider {
    /// Locked during a fetch, so that concurrent requests share it.
    cache: tokio::sync::Mutex<Cache>,
    exchanges: Semaphore,
}

/// The providers that this node has contacted, by issuer.
#[derive(Default)]
pub struct Providers {
    http: Http,
    by_issuer: Mutex<BTreeMap<String, Arc<Provider>>>,
}

impl std::fmt::Debug for Providers {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str("Providers")
    }
}

impl Providers {
    /// The provider's URL to which the sign-in page redirects the user.
    pub async fn authorization_endpoint(
        &self,
        sign_in: &SignIn,
        runtime: &dyn Runtime,
    ) -> Result<String, Problem> {
        Ok(self.metadata(sign_in, runtime, CACHE_TTL_MS).await?.discovery.authorization_endpoint.clone())
    }

    /// Exchanges a code for the user's identity.
    pub async fn exchange_code(
        &self,
        sign_in: &SignIn,
        callback: &AuthCallback,
        runtime: &dyn Runtime,
    ) -> Result<Identity, Problem> {
        let provider = self.provider(sign_in);
        let Ok(_permit) = provider.exchanges.try_acquire() else {
            return Err(crate::http::meter::reject_as_busy("sign_ins", 2_000));
        };
        let metadata = self.metadata(sign_in, runtime, CACHE_TTL_MS).await?;
        let tokens = self.request_tokens(sign_in, &metadata.discovery, callback).await;
        let tokens = tokens.map_err(|failure| failure.report(&sign_in.issuer, "token"))?;
        let mut claims = self.verify_id_token(sign_in, &tokens.id_token, &metadata.keys, runtime).await?;
        if claims.nonce.as_deref() != Some(&callback.nonce) {
            return Err(reject(
                sign_in,
                "The ID token belongs to another sign-in. Please sign in again.".into(),
            ));
        }
        let completed = match (&metadata.discovery.userinfo_endpoint, &tokens.access_token) {
            (Some(url), Some(token)) if claims.is_incomplete(sign_in) => {
                self.add_user_info(&mut claims, url, token).await
            }
            _ => Ok(()),
        };
        // An agent who is in the configuration needs no groups, so UserInfo may fail without locking them out.
        match (
            claims.identity(sign_in),
            completed.map_err(|failure| failure.report(&sign_in.issuer, "UserInfo")),
        ) {
            (Ok(identity), Err(_)) if identity.groups == Groups::Absent => {
                Ok(Identity { groups: Groups::Unavailable, ..identity })
            }
            (Ok(identity), _) => Ok(identity),
            (Err(_), Err(problem)) => Err(problem),
            (Err(reason), Ok(())) => Err(reject(sign_in, reason)),
        }
    }

    /// Tests the provider's configuration: fetches the discovery document and keys without the cache, and
    /// checks the client credentials by sending a token request with an invalid code.
    pub async fn check(&self, sign_in: &SignIn) -> Result<&'static str, TestFailure> {
        let Metadata { discovery, keys } =
            self.read_metadata(sign_in).await.map_err(|error| match error {
                MetadataError::Request(request, failure) => failure.to_test_failure(request),
                MetadataError::IssuerMismatch(reason) => TestFailure::new(Stage::Configuration, reason),
            })?;
        if keys.keys.is_empty() {
            return Err(TestFailure::new(Stage::Response, "the provider lists no supported signing key"));
        }
        let text = |text: &str| text.to_owned();
        let code = text("holdfast-test");
        let redirect = text("https://holdfast.invalid/");
        let callback = AuthCallback {
            code,
            pkce_verifier: "0".repeat(43),
            nonce: String::new(),
            redirect_uri: redirect,
        };
        match self.request_tokens(sign_in, &discovery, &callback).await {
            Ok(_) => Err(TestFailure::new(
                Stage::Response,
                "token: the provider accepted a code that it never issued",
            )),
            Err(Failure::Rejected { status: 400, error }) if !error.ends_with("_client") => Ok(
                "The provider's metadata and keys were read, and it did not reject the client's credentials.",
            ),
            Err(failure) => Err(failure.to_test_failure("token")),
        }
    }

    async fn verify_id_token(
        &self,
        sign_in: &SignIn,
        id_token: &str,
        keys: &JwkSet,
        runtime: &dyn Runtime,
    ) -> Result<Claims, Problem> {
        let claims = match verify(id_token, sign_in, keys, runtime.now()) {
            // The provider may have rotated its keys.
            Err(InvalidToken::UnknownKey) => {
                let metadata = self.metadata(sign_in, runtime, KEY_REFETCH_INTERVAL_MS).await?;
                verify(id_token, sign_in, &metadata.keys, runtime.now())
            }
            verified => verified,
        };
        claims.map_err(|reason| reject(sign_in, reason.to_string()))
    }

    async fn request_tokens(
        &self,
        sign_in: &SignIn,
        discovery: &Discovery,
        callback: &AuthCallback,
    ) -> Result<Tokens, Failure> {
        if sign_in.secret.as_deref() == Some("") {
            return Err(Failure::Unavailable("the file of the client secret is unavailable".into()));
        }
        let mut form = vec![
            ("grant_type", "authorization_code"),
            ("code", &callback.code),
            ("redirect_uri", &callback.redirect_uri),
            ("code_verifier", &callback.pkce_verifier),
        ];
        let methods = &discovery.token_endpoint_auth_methods_supported;
        let has_basic = methods.is_empty() || methods.iter().any(|method| method == "client_secret_basic");
        let basic = sign_in.secret.as_ref().filter(|_| has_basic);
        // Okta rejects a request that names the client both in the header and in the body.
        if basic.is_none() {
            form.push(("client_id", &sign_in.client));
            if let Some(secret) = &sign_in.secret {
                form.push(("client_secret", secret));
            }
        }
        let body: Vec<String> =
            form.iter().map(|(name, value)| format!("{name}={}", percent_encode(value))).collect();
        let build = |client: &reqwest::Client| {
            let request = client.post(&discovery.token_endpoint).body(body.join("&"));
            let request = request.header("content-type", "application/x-www-form-urlencoded");
            match basic {
                Some(secret) => {
                    request.basic_auth(percent_encode(&sign_in.client), Some(percent_encode(secret)))
                }
                None => request,
            }
        };
        self.http.fetch_json(build).await
    }

    async fn add_user_info(&self, claims: &mut Claims, url: &str, token: &str) -> Result<(), Failure> {
        let info = self.http.fetch_json(|client| client.get(url).bearer_auth(token)).await?;
        if claims.merge_user_info(info) {
            Ok(())
        } else {
            Err(Failure::Unavailable("its `sub` differs from that of the ID token".into()))
        }
    }

    fn provider(&self, sign_in: &SignIn) -> Arc<Provider> {
        let new = || {
            Arc::new(Provider {
                cache: tokio::sync::Mutex::default(),
                exchanges: Semaphore::new(CONCURRENT_EXCHANGES_MAX),
            })
        };
        Arc::clone(self.by_issuer.lock().entry(sign_in.issuer.clone()).or_insert_with(new))
    }

    /// Returns the discovery document and keys, and fetches them again if the cached copy is older than
    /// `max_age_ms` milliseconds. Falls back to the stale copy while the provider is unavailable.
    async fn metadata(
        &self,
        sign_in: &SignIn,
        runtime: &dyn Runtime,
        max_age_ms: u64,
    ) -> Result<Arc<Metadata>, Problem> {
        let provider = self.provider(sign_in);
        let mut cache = provider.cache.lock().await;
        let now = || runtime.monotonic_nanos() / 1_000_000;
        let is_fresh = cache.fetched.as_ref().is_some_and(|(at, _)| now() < at + max_age_ms);
        let has_just_failed =
            cache.failed.as_ref().is_some_and(|(at, _)| now() < at + DISCOVERY_RETRY_DELAY_MS);
        if !is_fresh && !has_just_failed {
            match self.fetch(sign_in).await {
                Ok(metadata) => cache.fetched = Some((now(), Arc::new(metadata))),
                Err(problem) => cache.failed = Some((now(), problem)),
            }
        }
        match (&cache.fetched, &cache.failed) {
            (Some((_, metadata)), _) => Ok(Arc::clone(metadata)),
            (None, Some((_, problem))) => Err(problem.clone()),
            (None, None) => Err(Code::ProviderUnavailable.into()),
        }
    }

    async fn fetch(&self, sign_in: &SignIn) -> Result<Metadata, Problem> {
        let issuer = sign_in.issuer.trim_end_matches('/');
        self.read_metadata(sign_in).await.map_err(|error| match error {
            MetadataError::Request(request, failure) => failure.report(issuer, request),
            MetadataError::IssuerMismatch(reason) => Problem {
                detail: reason.clone().into(),
                ..Failure::Unavailable(reason).report(issuer, "discovery")
            },
        })
    }

    async fn read_metadata(&self, sign_in: &SignIn) -> Result<Metadata, MetadataError> {
        let issuer = sign_in.issuer.trim_end_matches('/');
        let url = format!("{issuer}/.well-known/openid-configuration");
        let discovery = self.http.fetch_json::<Discovery>(|client| client.get(&url)).await;
        let discovery = discovery.map_err(|failure| MetadataError::Request("discovery", failure))?;
        if discovery.issuer.trim_end_matches('/') != issuer {
            let reason = format!(
                "`issuer` is {issuer}, but the provider calls itself {}",
                one_line_excerpt(&discovery.issuer)
            );
            return Err(MetadataError::IssuerMismatch(reason));
        }
        let keys = self.http.fetch_json::<Keys>(|client| client.get(&discovery.jwks_uri)).await;
        // Key sets also list encryption keys, and key types that are not supported here.
        let keys = keys.map_err(|failure| MetadataError::Request("signing keys", failure))?.keys.into_iter();
        let keys = keys.filter_map(|key| serde_json::from_value::<Jwk>(key).ok());
        let keys = keys.filter(|key| key.common.public_key_use != Some(PublicKeyUse::Encryption)).collect();
        Ok(Metadata { discovery, keys: JwkSet { keys } })
    }
}

fn reject(sign_in: &SignIn, reason: String) -> Problem {
    tracing::warn!(outside = sign_in.issuer, error = reason, "single sign-on rejected");
    Problem { detail: reason.into(), ..Code::SignInFailed.into() }
}
