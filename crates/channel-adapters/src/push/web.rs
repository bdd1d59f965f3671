//! Web Push (RFC 8030), with an encrypted payload (RFC 8291) and a VAPID token (RFC 8292).

use aws_lc_rs::hmac;
use aws_lc_rs::signature::{ECDSA_P256_SHA256_FIXED_SIGNING, EcdsaKeyPair, KeyPair as _};
use base64::Engine as _;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use jsonwebtoken::{Algorithm, EncodingKey, Header};
use serde_json::json;
use url::{Host, Url};
use web_push_native::p256::{PublicKey, SecretKey};

use super::{Credential, InvalidInput, Notification, Outcome, Request, TTL_SECONDS};

const TOKEN_TTL_SECS: u64 = 12 * 3_600;
const ENDPOINT_BYTES_MAX: usize = 2_048;
/// RFC 8291 requires a record size above the length of the only record, but the library declares exactly
/// that length. The field is not part of the encryption, so it can be overwritten.
const RECORD_SIZE: u32 = 4_096;
const RECORD_SIZE_FIELD: std::ops::Range<usize> = 16..20;
const INVALID_KEY: InvalidInput =
    InvalidInput { field: "private_key", expected: "must be a P-256 key in PKCS #8 PEM (BEGIN PRIVATE KEY)" };

/// The key with which this server identifies itself to push services.
pub struct VapidKey {
    private: EncodingKey,
    public: String,
}

impl VapidKey {
    /// Reads a private key.
    ///
    /// # Errors
    /// It is not a P-256 key in PKCS #8 PEM.
    pub fn from_pem(pem: &str) -> Result<Self, InvalidInput> {
        let private = EncodingKey::from_ec_pem(pem.as_bytes()).map_err(|_| INVALID_KEY)?;
        let pair = EcdsaKeyPair::from_pkcs8(&ECDSA_P256_SHA256_FIXED_SIGNING, private.as_bytes())
            .map_err(|_| INVALID_KEY)?;
        Ok(Self { private, public: URL_SAFE_NO_PAD.encode(pair.public_key()) })
    }

    /// Derives a key from a secret, so that all nodes have the same one without any setup.
    ///
    /// # Errors
    /// The derived number is outside the curve's range, as for one secret in four billion.
    pub fn derive(secret: &[u8]) -> Result<Self, InvalidInput> {
        let seed = hmac::sign(&hmac::Key::new(hmac::HMAC_SHA256, secret), b"holdfast vapid key");
        let public =
            SecretKey::from_slice(seed.as_ref()).map_err(|_| INVALID_KEY)?.public_key().to_sec1_bytes();
        let algorithm = &ECDSA_P256_SHA256_FIXED_SIGNING;
        let pair = EcdsaKeyPair::from_private_key_and_public_key(algorithm, seed.as_ref(), &public)
            .map_err(|_| INVALID_KEY)?;
        let der = pair.to_pkcs8v1().map_err(|_| INVALID_KEY)?;
        Ok(Self { private: EncodingKey::from_ec_der(der.as_ref()), public: URL_SAFE_NO_PAD.encode(public) })
    }

    /// The `applicationServerKey` with which browsers subscribe, in base64url.
    #[must_use]
    pub fn public_key(&self) -> &str {
        &self.public
    }

    /// A credential for all subscriptions of one [origin](Subscription::origin).
    ///
    /// # Errors
    /// The key cannot sign.
    pub fn credential(&self, origin: &str, subject: &str, now: u64) -> Result<Credential, InvalidInput> {
        let claims = json!({ "aud": origin, "sub": subject, "exp": now + TOKEN_TTL_SECS });
        let token = jsonwebtoken::encode(&Header::new(Algorithm::ES256), &claims, &self.private)
            .map_err(|_| INVALID_KEY)?;
        let authorization = format!("vapid t={token},k={}", self.public);
        Ok(Credential { authorization, renew_at_secs: now + TOKEN_TTL_SECS / 2 })
    }
}

/// A browser's `PushSubscription`, with an endpoint on an allowed host.
pub struct Subscription {
    endpoint: Url,
    key: PublicKey,
    auth: [u8; 16],
}

impl Subscription {
    /// Checks a subscription. Each of `hosts` is a name or `*.SUFFIX`, with `:PORT` unless the port is the
    /// default. Only loopback addresses may use `http`.
    ///
    /// # Errors
    /// A field is malformed, or the endpoint is not on one of the hosts.
    pub fn new(endpoint: &str, p256dh: &str, auth: &str, hosts: &[String]) -> Result<Self, InvalidInput> {
        let invalid = |field, expected| InvalidInput { field, expected };
        let endpoint = Url::parse(endpoint)
            .ok()
            .filter(is_valid_endpoint)
            .ok_or(invalid("endpoint", "must be an https URL of at most 2048 bytes, without credentials"))?;
        if !hosts.iter().any(|pattern| matches_host(&endpoint, pattern)) {
            return Err(invalid("endpoint", "must be on a push service that this server allows"));
        }
        let key = decode_any_base64(p256dh)
            .and_then(|bytes| PublicKey::from_sec1_bytes(&bytes).ok())
            .ok_or(invalid("keys.p256dh", "must be a P-256 public key in base64url"))?;
        let auth = decode_any_base64(auth)
            .and_then(|bytes| bytes.try_into().ok())
            .ok_or(invalid("keys.auth", "must be 16 bytes in base64url"))?;
        Ok(Self { endpoint, key, auth })
    }

    /// Restores a subscription from its [`address`](Self::address).
    ///
    /// # Errors
    /// As for [`Self::new`]; `hosts` may have changed since the registration.
    pub fn from_address(address: &str, hosts: &[String]) -> Result<Self, InvalidInput> {
        let mut parts = address.splitn(3, ' ');
        let [p256dh, auth, endpoint] = [(); 3].map(|()| parts.next().unwrap_or_default());
        Self::new(endpoint, p256dh, auth, hosts)
    }

    /// The stored form: both keys and the endpoint, separated by spaces.
    #[must_use]
    pub fn address(&self) -> String {
        let key = URL_SAFE_NO_PAD.encode(self.key.to_sec1_bytes());
        format!("{key} {} {}", URL_SAFE_NO_PAD.encode(self.auth), self.endpoint)
    }

    /// The push service's origin, which is the audience of a VAPID token.
    #[must_use]
    pub fn origin(&self) -> String {
        self.endpoint.origin().ascii_serialization()
    }
}

fn is_valid_endpoint(url: &Url) -> bool {
    let is_loopback = match url.host() {
        Some(Host::Ipv4(address)) => address.is_loopback(),
        Some(Host::Ipv6(address)) => address.is_loopback(),
        Some(Host::Domain(name)) => name == "localhost",
        None => false,
    };
    (url.scheme() == "https" || url.scheme() == "http" && is_loopback)
        && url.username().is_empty()
        && url.password().is_none()
        && url.as_str().len() <= ENDPOINT_BYTES_MAX
}

fn matches_host(url: &Url, pattern: &str) -> bool {
    let port = url.port().map(|port| format!(":{port}")).unwrap_or_default();
    let authority = format!("{}{port}", url.host_str().unwrap_or_default());
    let pattern = pattern.to_ascii_lowercase();
    match pattern.strip_prefix("*.") {
        Some(suffix) => authority.strip_suffix(suffix).is_some_and(|rest| rest.ends_with('.')),
        None => authority == pattern,
    }
}

/// Browsers give base64url without padding, but many pages encode the keys themselves with `btoa`.
fn decode_any_base64(text: &str) -> Option<Vec<u8>> {
    URL_SAFE_NO_PAD.decode(text.trim_end_matches('=').replace('+', "-").replace('/', "_")).ok()
}

/// The request for one notification. A click on it opens `url`. The library generates a random salt and key.
///
/// # Errors
/// The subscription or the credential is unusable.
pub fn request(
    subscription: &Subscription,
    credential: &Credential,
    notification: &Notification<'_>,
    url: &str,
) -> Result<Request, InvalidInput> {
    let mut payload = notification.app_data();
    payload["title"] = notification.title().into();
    payload["body"] = notification.body().into();
    payload["url"] = url.into();
    let mut body =
        web_push_native::encrypt(payload.to_string().into(), &subscription.key, &subscription.auth)
            .map_err(|_| InvalidInput { field: "keys", expected: "must be usable for encryption" })?;
    body[RECORD_SIZE_FIELD].copy_from_slice(&RECORD_SIZE.to_be_bytes());
    let builder = super::post(subscription.endpoint.as_str(), "application/octet-stream")
        .header("content-encoding", "aes128gcm")
        .header("ttl", TTL_SECONDS)
        .header("urgency", "high")
        .header("topic", topic(notification.session));
    super::build_request(super::authorize(builder, credential)?, body, "endpoint")
}

/// A newer notification replaces an undelivered one with the same topic. The push service can read it, so it
/// is a hash. Its 32 characters are valid base64url, which Apple's service requires.
fn topic(session: &str) -> String {
    let hash = aws_lc_rs::digest::digest(&aws_lc_rs::digest::SHA256, session.as_bytes());
    URL_SAFE_NO_PAD.encode(&hash.as_ref()[..24])
}

/// Classifies a response. RFC 8030 reports an expired subscription as 404, and most services as 410.
#[must_use]
pub const fn classify(status: u16) -> Outcome {
    match status {
        404 => Outcome::DeviceGone,
        _ => super::classify_status(status),
    }
}
