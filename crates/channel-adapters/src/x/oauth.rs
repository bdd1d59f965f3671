//! OAuth 1.0a request signatures (RFC 5849) with HMAC-SHA1.

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use percent_encoding::{AsciiSet, NON_ALPHANUMERIC, utf8_percent_encode};
use url::{Position, Url};

use super::X;
use crate::signature::hmac_sha1;
use crate::{Request, Time};

const RESERVED: &AsciiSet = &NON_ALPHANUMERIC.remove(b'-').remove(b'.').remove(b'_').remove(b'~');

impl X {
    /// The `Authorization` header of a request whose body is not a form; `None` if its URL is invalid.
    #[must_use]
    pub fn authorization(&self, request: &Request, nonce: &str, now: Time) -> Option<String> {
        let url = Url::parse(&request.url).ok()?;
        let timestamp = now.seconds().to_string();
        let protocol = [
            ("oauth_nonce", nonce),
            ("oauth_timestamp", &timestamp),
            ("oauth_version", "1.0"),
            ("oauth_signature_method", "HMAC-SHA1"),
            ("oauth_consumer_key", self.consumer_key.expose()),
            ("oauth_token", self.token.expose()),
        ];
        let mut parameters = protocol.map(|(name, value)| (encode(name), encode(value))).to_vec();
        parameters.extend(url.query_pairs().map(|(name, value)| (encode(&name), encode(&value))));
        parameters.sort_unstable();
        let parameters: Vec<String> =
            parameters.iter().map(|(name, value)| format!("{name}={value}")).collect();
        let base = [request.method.as_str(), &url[..Position::AfterPath], &parameters.join("&")].map(encode);
        let key = [self.consumer_secret(), self.token_secret.expose()].map(encode);
        let signature = STANDARD.encode(hmac_sha1(key.join("&").as_bytes(), base.join("&").as_bytes()));
        let fields = protocol.into_iter().chain([("oauth_signature", signature.as_str())]);
        let fields: Vec<String> =
            fields.map(|(name, value)| format!("{name}=\"{}\"", encode(value))).collect();
        Some(format!("OAuth {}", fields.join(", ")))
    }
}

pub(super) fn encode(text: &str) -> String {
    utf8_percent_encode(text, RESERVED).to_string()
}
