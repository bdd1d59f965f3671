//! The Apple Push Notification service, with a provider token. Apple accepts only HTTP/2, which the client
//! negotiates during the TLS handshake.

use jsonwebtoken::{Algorithm, EncodingKey, Header};
use serde_json::json;

use super::{Credential, InvalidInput, Notification, Outcome, Request, TTL_SECONDS};

/// Apple rejects a token that is over an hour old, and one that changes more often than every 20 minutes.
const TOKEN_RENEW_SECS: u64 = 40 * 60;

/// An app and the key that may notify it.
#[derive(Clone, Copy)]
pub struct App<'a> {
    pub api_url: &'a str,
    pub team_id: &'a str,
    pub key_id: &'a str,
    /// The content of the `.p8` file.
    pub private_key: &'a str,
    pub bundle_id: &'a str,
}

impl App<'_> {
    /// A provider token. `now` is in seconds since 1970.
    ///
    /// # Errors
    /// The private key is invalid.
    pub fn credential(&self, now: u64) -> Result<Credential, InvalidInput> {
        let mut header = Header::new(Algorithm::ES256);
        header.kid = Some(self.key_id.to_owned());
        let token = EncodingKey::from_ec_pem(self.private_key.as_bytes())
            .and_then(|key| jsonwebtoken::encode(&header, &json!({ "iss": self.team_id, "iat": now }), &key))
            .map_err(|_| InvalidInput {
                field: "private_key",
                expected: "must be the content of a .p8 file",
            })?;
        Ok(Credential { authorization: format!("bearer {token}"), renew_at_secs: now + TOKEN_RENEW_SECS })
    }

    /// The request for one notification to the device with this token.
    ///
    /// # Errors
    /// The token, the URL or the credential is invalid.
    pub fn request(
        &self,
        credential: &Credential,
        token: &str,
        notification: &Notification<'_>,
        now: u64,
    ) -> Result<Request, InvalidInput> {
        check_token(token)?;
        let mut payload = notification.app_data();
        payload["aps"] = json!({
            "alert": { "title": notification.title(), "body": notification.body() },
            "sound": "default",
            "thread-id": notification.session,
        });
        let url = format!("{}/3/device/{token}", self.api_url.trim_end_matches('/'));
        let builder = super::post(&url, "application/json")
            .header("apns-topic", self.bundle_id)
            .header("apns-push-type", "alert")
            .header("apns-priority", "10")
            .header("apns-expiration", now + TTL_SECONDS)
            .header("apns-collapse-id", notification.session);
        super::build_request(super::authorize(builder, credential)?, payload.to_string().into(), "api_url")
    }
}

/// Checks a device token, which becomes part of the URL.
///
/// # Errors
/// It is not hexadecimal, or has an impossible length.
pub fn check_token(token: &str) -> Result<(), InvalidInput> {
    let is_valid = (16..=400).contains(&token.len()) && token.bytes().all(|byte| byte.is_ascii_hexdigit());
    let expected = "must be an APNs device token of 16 to 400 hexadecimal digits";
    if is_valid { Ok(()) } else { Err(InvalidInput { field: "token", expected }) }
}

/// Classifies a response. `BadDeviceToken` does not remove the device: Apple also sends it when the server is
/// configured for the wrong environment.
#[must_use]
pub fn classify(status: u16, body: &[u8]) -> Outcome {
    match (status, super::error_code(body).as_deref()) {
        (403, Some("ExpiredProviderToken")) => Outcome::CredentialExpired,
        (400, Some("IdleTimeout")) => Outcome::Retry,
        _ => super::classify_status(status),
    }
}
