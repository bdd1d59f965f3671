//! What WhatsApp, Messenger and Instagram share: the app's credentials, signatures and Graph API errors.

use axum::response::Response;
use serde_json::{Value, json};

use crate::http::{Failure, Request, authorize, respond};
use crate::webhook::SignedWebhook;
use crate::{Webhook, crypto};

const TOKEN: &str = "simulated-meta-token";
const APP_SECRET: &str = "simulated-meta-app-secret";
pub(super) const APP_ID: u64 = 1_010_000_000_000_001;

pub(super) fn settings_toml(api_url: &str) -> String {
    format!("api_url = \"{api_url}\"\ntoken = \"{TOKEN}\"\napp_secret = \"{APP_SECRET}\"\n")
}

/// Meta escapes slashes and non-ASCII characters, so a signature over re-encoded JSON would not match.
pub(super) fn encode(body: &Value) -> String {
    let mut encoded = String::new();
    for character in body.to_string().chars() {
        match character {
            '/' => encoded.push_str("\\/"),
            ..='\x7f' => encoded.push(character),
            _ => encoded
                .extend(character.encode_utf16(&mut [0; 2]).iter().map(|unit| format!("\\u{unit:04x}"))),
        }
    }
    encoded
}

pub(super) fn sign(webhook: &Webhook) -> SignedWebhook {
    let signature = crypto::hex(crypto::hmac_sha256(&webhook.signing_key(APP_SECRET), &webhook.body));
    webhook.json_with_header("x-hub-signature-256", format!("sha256={signature}"))
}

pub(super) fn authenticate(request: &Request) -> Result<(), Failure> {
    authorize(request.bearer() == TOKEN || request.query("access_token") == TOKEN)
}

pub(super) fn unversioned_path(request: &Request) -> Vec<&str> {
    let is_version =
        |segment: &&str| segment.strip_prefix('v').is_some_and(|rest| rest.parse::<f32>().is_ok());
    request.segments().into_iter().skip_while(is_version).collect()
}

/// The Graph API reports even rate limits with status 400.
pub(super) fn error(failure: &Failure, code: u32, subcode: Option<u32>) -> Response {
    let status = match failure {
        Failure::Unauthorized => 401,
        Failure::Unavailable => 500,
        _ => 400,
    };
    let mut error = json!({
        "message": format!("(#{code}) {}", failure.detail()), "type": "OAuthException", "code": code,
        "error_data": {"details": failure.detail()}, "fbtrace_id": "Asimulated",
    });
    if let Some(subcode) = subcode {
        error["error_subcode"] = json!(subcode);
    }
    respond(status, json!({"error": error}))
}
