//! A mock OpenID Connect provider with PKCE. The test chooses each user's claims.

use std::collections::BTreeMap;
use std::sync::Arc;

use aws_lc_rs::digest::{SHA256, digest};
use aws_lc_rs::rand::SystemRandom;
use aws_lc_rs::signature::{ECDSA_P256_SHA256_FIXED_SIGNING, EcdsaKeyPair, KeyPair as _};
use axum::extract::State;
use axum::http::{HeaderMap, StatusCode};
use axum::routing::{get, post};
use axum::{Json, Router};
use base64::Engine as _;
use base64::engine::general_purpose::{STANDARD, URL_SAFE_NO_PAD};
use jsonwebtoken::{Algorithm, EncodingKey, Header, encode};
use parking_lot::Mutex;
use serde_json::{Value, json};

pub const CLIENT_ID_AND_SECRET: (&str, &str) = ("holdfast", "a secret & more");
pub const REDIRECT_URI: &str = "https://desk.example.com/";

#[derive(Clone)]
pub struct MockProvider {
    pub issuer_url: String,
    inner: Arc<Inner>,
}

struct Inner {
    key: EncodingKey,
    public_jwk: Value,
    /// The PKCE challenge and the claims of each authorization code that has not been exchanged yet.
    codes: Mutex<BTreeMap<String, (String, Value)>>,
    /// The UserInfo response for each access token. The mock reuses the authorization code as the access
    /// token.
    user_info: Mutex<BTreeMap<String, Value>>,
}

impl MockProvider {
    /// Starts a provider on a free port.
    #[expect(clippy::disallowed_methods, reason = "the task ends with the test's runtime")]
    pub async fn start() -> Self {
        let random = SystemRandom::new();
        let bytes = EcdsaKeyPair::generate_pkcs8(&ECDSA_P256_SHA256_FIXED_SIGNING, &random).expect("a key");
        let pair = EcdsaKeyPair::from_pkcs8(&ECDSA_P256_SHA256_FIXED_SIGNING, bytes.as_ref()).expect("a key");
        let point = pair.public_key().as_ref();
        let part = |range: std::ops::Range<usize>| URL_SAFE_NO_PAD.encode(&point[range]);
        let public_jwk = json!({"kty": "EC", "crv": "P-256", "kid": "one", "alg": "ES256", "use": "sig", "x": part(1..33), "y": part(33..65)});
        let listener = tokio::net::TcpListener::bind("127.0.0.1:0").await.expect("a port");
        let url = format!("http://{}", listener.local_addr().expect("an address"));
        let key = EncodingKey::from_ec_der(bytes.as_ref());
        let provider = Self {
            issuer_url: url,
            inner: Arc::new(Inner { key, public_jwk, codes: Mutex::default(), user_info: Mutex::default() }),
        };
        let routes = Router::new()
            .route("/.well-known/openid-configuration", get(discovery_document))
            .route("/keys", get(keys))
            .route("/token", post(token_endpoint))
            .route("/userinfo", get(user_info))
            .with_state(provider.clone());
        tokio::spawn(async move { axum::serve(listener, routes).await });
        provider
    }

    /// Simulates a user's sign-in: registers an authorization code for these claims, and returns the code.
    pub fn issue_code(&self, code: &str, (verifier, nonce): (&str, &str), claims: &Value) -> String {
        let challenge = URL_SAFE_NO_PAD.encode(digest(&SHA256, verifier.as_bytes()));
        let mut claims = with_email_verified(claims);
        if claims.get("sub").is_none() {
            claims["sub"] = claims["email"].clone();
        }
        claims["iss"] = json!(self.issuer_url);
        claims["aud"] = json!(CLIENT_ID_AND_SECRET.0);
        claims["exp"] = json!(jsonwebtoken::get_current_timestamp() + 300);
        claims["nonce"] = json!(nonce);
        self.inner.codes.lock().insert(code.to_owned(), (challenge, claims));
        code.to_owned()
    }

    /// Sets the claims that the UserInfo endpoint returns after this code is exchanged. If a test does not
    /// call this method, the endpoint fails.
    pub fn set_user_info(&self, code: &str, claims: &Value) {
        self.inner.user_info.lock().insert(format!("Bearer {code}"), with_email_verified(claims));
    }
}

/// Marks an address as verified, unless the test has set the claim. Null stands for its absence.
fn with_email_verified(claims: &Value) -> Value {
    let mut claims = claims.clone();
    if claims.get("email").is_some() && claims.get("email_verified").is_none() {
        claims["email_verified"] = json!(true);
    }
    claims
}

async fn discovery_document(State(provider): State<MockProvider>) -> Json<Value> {
    let at = |path: &str| format!("{}/{path}", provider.issuer_url);
    Json(
        json!({"issuer": provider.issuer_url, "authorization_endpoint": at("authorize"), "token_endpoint": at("token"),
        "jwks_uri": at("keys"), "userinfo_endpoint": at("userinfo")}),
    )
}

async fn user_info(
    State(provider): State<MockProvider>,
    headers: HeaderMap,
) -> Result<Json<Value>, StatusCode> {
    let token = headers.get("authorization").and_then(|value| value.to_str().ok()).unwrap_or_default();
    provider.inner.user_info.lock().get(token).cloned().map(Json).ok_or(StatusCode::BAD_GATEWAY)
}

async fn keys(State(provider): State<MockProvider>) -> Json<Value> {
    Json(json!({ "keys": [provider.inner.public_jwk] }))
}

/// The token endpoint. An authorization code can be exchanged only once, and only with the client's
/// credentials and the PKCE verifier.
async fn token_endpoint(
    State(provider): State<MockProvider>,
    headers: HeaderMap,
    body: String,
) -> Result<Json<Value>, (StatusCode, Json<Value>)> {
    let error = |code: &str| (StatusCode::BAD_REQUEST, Json(json!({ "error": code })));
    let form: BTreeMap<_, _> = body.split('&').filter_map(|pair| pair.split_once('=')).collect();
    let field = |name: &str| form.get(name).copied().unwrap_or_default();
    let secret = STANDARD.encode(format!("{}:a%20secret%20%26%20more", CLIENT_ID_AND_SECRET.0));
    let is_client = headers.get("authorization").is_some_and(|given| *given == format!("Basic {secret}"));
    if !is_client {
        return Err(error("invalid_client"));
    }
    // Like Okta, reject a request that has client credentials in both the header and the form.
    if form.contains_key("client_id") {
        return Err(error("invalid_request"));
    }
    let (challenge, claims) =
        provider.inner.codes.lock().remove(field("code")).ok_or_else(|| error("invalid_grant"))?;
    let has_verifier =
        challenge == URL_SAFE_NO_PAD.encode(digest(&SHA256, field("code_verifier").as_bytes()));
    if !has_verifier || field("redirect_uri") != "https%3A%2F%2Fdesk.example.com%2F" {
        return Err(error("invalid_grant"));
    }
    let header = Header { kid: Some("one".into()), ..Header::new(Algorithm::ES256) };
    let token = encode(&header, &claims, &provider.inner.key).expect("a signed token");
    Ok(Json(json!({"access_token": field("code"), "token_type": "Bearer", "id_token": token})))
}
