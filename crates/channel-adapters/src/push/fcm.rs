//! Firebase Cloud Messaging, HTTP v1. A service account's signed token is exchanged for an access token.

use serde::Deserialize;
use serde_json::json;

use super::google::Signer;
use super::{Credential, InvalidInput, Notification, Outcome, Request, TTL_SECONDS};

const SCOPE: &str = "https://www.googleapis.com/auth/firebase.messaging";
const GRANT_TYPE: &str = "urn:ietf:params:oauth:grant-type:jwt-bearer";

/// The key file of a service account.
#[derive(Deserialize)]
pub struct ServiceAccount {
    project_id: String,
    client_email: String,
    private_key_id: String,
    private_key: String,
    token_uri: String,
}

#[derive(Deserialize)]
struct TokenResponse {
    access_token: String,
    expires_in: u64,
}

impl ServiceAccount {
    /// Reads the file that the Firebase console generates.
    ///
    /// # Errors
    /// It is not JSON, or lacks a field.
    pub fn from_json(json: &str) -> Result<Self, InvalidInput> {
        serde_json::from_str(json).map_err(|_| InvalidInput {
            field: "account",
            expected: "must be a service account's JSON key, with project_id, client_email, private_key_id, \
                       private_key and token_uri",
        })
    }

    /// The request for an access token; [`parse_credential`] reads the response.
    ///
    /// # Errors
    /// The account's key or token URL is invalid.
    pub fn token_request(&self, now: u64) -> Result<Request, InvalidInput> {
        let signer = Signer {
            client_email: &self.client_email,
            private_key_id: &self.private_key_id,
            private_key: &self.private_key,
        };
        let assertion = signer.sign(&self.token_uri, "scope", SCOPE, now)?;
        let body = form_urlencoded::Serializer::new(String::new())
            .extend_pairs([("grant_type", GRANT_TYPE), ("assertion", assertion.as_str())])
            .finish();
        let builder = super::post(&self.token_uri, "application/x-www-form-urlencoded");
        super::build_request(builder, body.into(), "token_uri")
    }

    /// The request for one notification to the device with this registration token.
    ///
    /// # Errors
    /// The URL or the credential is invalid.
    pub fn request(
        &self,
        api_url: &str,
        credential: &Credential,
        token: &str,
        notification: &Notification<'_>,
    ) -> Result<Request, InvalidInput> {
        let Notification { session, service, last_unread_seq: seq, unread_count, .. } = *notification;
        let message = json!({
            "token": token,
            "notification": { "title": notification.title(), "body": notification.body() },
            // FCM accepts only strings here.
            "data": {
                "session": session, "service": service, "seq": seq.to_string(), "unread": unread_count.to_string(),
            },
            "android": {
                "priority": "HIGH",
                "ttl": format!("{TTL_SECONDS}s"),
                "notification": { "tag": session, "notification_count": unread_count },
            },
            "apns": {
                "headers": { "apns-collapse-id": session },
                "payload": { "aps": { "sound": "default", "thread-id": session } },
            },
        });
        let url = format!("{}/v1/projects/{}/messages:send", api_url.trim_end_matches('/'), self.project_id);
        let builder = super::authorize(super::post(&url, "application/json"), credential)?;
        super::build_request(builder, json!({ "message": message }).to_string().into(), "api_url")
    }
}

/// Reads the response to a token request.
///
/// # Errors
/// [`Outcome::Retry`] if the token endpoint is unavailable, and otherwise [`Outcome::Unauthorized`].
pub fn parse_credential(status: u16, body: &[u8], now: u64) -> Result<Credential, Outcome> {
    match super::classify_status(status) {
        Outcome::Sent => {
            let token: TokenResponse = serde_json::from_slice(body).map_err(|_| Outcome::Retry)?;
            let authorization = format!("Bearer {}", token.access_token);
            Ok(Credential { authorization, renew_at_secs: now.saturating_add(token.expires_in / 4 * 3) })
        }
        Outcome::Retry => Err(Outcome::Retry),
        Outcome::DeviceGone | Outcome::CredentialExpired | Outcome::Unauthorized | Outcome::Rejected => {
            Err(Outcome::Unauthorized)
        }
    }
}

/// Classifies the response to a notification. Only the error code removes a device: a wrong project also
/// gets 404.
#[must_use]
pub fn classify(status: u16, body: &[u8]) -> Outcome {
    match (status, super::error_code(body).as_deref()) {
        (400..=499, Some("UNREGISTERED")) => Outcome::DeviceGone,
        // The token belongs to another project, or the project's APNs key is invalid.
        (400..=499, Some("SENDER_ID_MISMATCH" | "THIRD_PARTY_AUTH_ERROR")) => Outcome::Rejected,
        (401, _) => Outcome::CredentialExpired,
        _ => super::classify_status(status),
    }
}
