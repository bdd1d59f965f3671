//! Tokens that a Google service account signs, for FCM and Dialogflow.

use jsonwebtoken::{Algorithm, EncodingKey, Header};
use serde_json::Value;

use super::InvalidInput;

/// The token lifetime that Google requires.
const TOKEN_TTL_SECS: u64 = 3_600;

/// The signing identity of a service account.
#[derive(Clone, Copy)]
pub struct Signer<'a> {
    pub client_email: &'a str,
    pub private_key_id: &'a str,
    pub private_key: &'a str,
}

impl Signer<'_> {
    /// Signs a token for `audience`, with one further claim. `now` is in seconds since 1970.
    ///
    /// # Errors
    /// The private key is invalid.
    pub fn sign(&self, audience: &str, claim: &str, value: &str, now: u64) -> Result<String, InvalidInput> {
        let mut header = Header::new(Algorithm::RS256);
        header.kid = Some(self.private_key_id.to_owned());
        let claims: Value = serde_json::json!({
            "iss": self.client_email, "aud": audience, "iat": now, "exp": now + TOKEN_TTL_SECS, claim: value,
        });
        EncodingKey::from_rsa_pem(self.private_key.as_bytes())
            .and_then(|key| jsonwebtoken::encode(&header, &claims, &key))
            .map_err(|_| InvalidInput { field: "private_key", expected: "is not a valid RSA key in PEM" })
    }
}
