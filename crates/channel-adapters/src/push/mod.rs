//! Push notifications: builds the requests for Web Push, FCM, APNs and the Genesys custom form, and classifies
//! the responses. The caller supplies the time, sends the requests and caches the credentials.

pub mod apns;
pub mod custom;
pub mod fcm;
pub mod google;
pub mod web;

use http::header::{AUTHORIZATION, CONTENT_TYPE};
use http::{HeaderValue, request};
use serde_json::{Value, json};
use unicode_segmentation::UnicodeSegmentation;

/// How long a push service keeps a notification for a device that is offline.
const TTL_SECONDS: u64 = 24 * 3_600;
/// With these limits, a payload stays below the 4 KiB that every service allows, even if JSON escapes every
/// byte.
const TITLE_BYTES_MAX: usize = 128;
const BODY_BYTES_MAX: usize = 800;
const ERROR_CODE_BYTES_MAX: usize = 48;

/// A request to a push service.
pub type Request = http::Request<Vec<u8>>;

/// One notification about all unread messages of a conversation.
#[derive(Clone, Copy)]
pub struct Notification<'a> {
    pub session: &'a str,
    pub service: &'a str,
    pub last_unread_seq: u64,
    pub unread_count: usize,
    pub title: &'a str,
    pub body: &'a str,
}

/// The value of an `Authorization` header.
#[derive(Clone)]
pub struct Credential {
    pub authorization: String,
    /// When to replace it, in seconds since 1970. This is well before it expires.
    pub renew_at_secs: u64,
}

/// What a push service's response means.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Outcome {
    Sent,
    DeviceGone,
    CredentialExpired,
    /// The service rejects the account. The device stays registered, because the operator can fix that.
    Unauthorized,
    Retry,
    /// The service will never accept this notification.
    Rejected,
}

/// Why a request cannot be built. It never contains a key or an address.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
#[error("`{field}` {expected}")]
pub struct InvalidInput {
    /// The configuration key, or the field of the registration.
    pub field: &'static str,
    pub expected: &'static str,
}

impl Notification<'_> {
    fn title(&self) -> String {
        truncate_to_line(self.title, TITLE_BYTES_MAX)
    }

    fn body(&self) -> String {
        truncate_to_line(self.body, BODY_BYTES_MAX)
    }

    /// What an app needs to open the conversation.
    fn app_data(&self) -> Value {
        json!({ "session": self.session, "service": self.service, "seq": self.last_unread_seq, "unread": self.unread_count })
    }
}

/// One line of at most `limit` bytes, cut between characters as people see them.
fn truncate_to_line(text: &str, limit: usize) -> String {
    const ELLIPSIS: &str = "…";
    let words = text.split(|c: char| c.is_whitespace() || c.is_control()).filter(|word| !word.is_empty());
    let line = words.collect::<Vec<_>>().join(" ");
    if line.len() <= limit {
        return line;
    }
    let starts = line.grapheme_indices(true).map(|(start, _)| start);
    let end = starts.take_while(|start| start + ELLIPSIS.len() <= limit).last().unwrap_or(0);
    format!("{}{ELLIPSIS}", &line[..end])
}

/// The meaning of a status that a service defines no further.
const fn classify_status(status: u16) -> Outcome {
    match status {
        200..=299 => Outcome::Sent,
        410 => Outcome::DeviceGone,
        401 | 403 => Outcome::Unauthorized,
        408 | 425 | 429 | 500.. => Outcome::Retry,
        _ => Outcome::Rejected,
    }
}

/// The error code in a response of any of the services, such as `BadDeviceToken`. It is safe to log: only
/// letters and underscores are accepted, whereas error messages may quote the device's address.
#[must_use]
pub fn error_code(body: &[u8]) -> Option<String> {
    let json: Value = serde_json::from_slice(body).ok()?;
    let details = json["error"]["details"].as_array().into_iter().flatten();
    let others = [&json["error"]["status"], &json["reason"], &json["error"]];
    let code = details.map(|detail| &detail["errorCode"]).chain(others).find_map(Value::as_str)?;
    let is_identifier = code.bytes().all(|byte| byte.is_ascii_alphabetic() || byte == b'_');
    (is_identifier && code.len() <= ERROR_CODE_BYTES_MAX).then(|| code.to_owned())
}

fn post(url: &str, content_type: &'static str) -> request::Builder {
    http::Request::post(url).header(CONTENT_TYPE, content_type)
}

fn authorize(builder: request::Builder, credential: &Credential) -> Result<request::Builder, InvalidInput> {
    let invalid = InvalidInput { field: "authorization", expected: "must be a valid header value" };
    let mut value = HeaderValue::from_str(&credential.authorization).map_err(|_| invalid)?;
    value.set_sensitive(true);
    Ok(builder.header(AUTHORIZATION, value))
}

/// `url_field` names the source of the URL.
fn build_request(
    builder: request::Builder,
    body: Vec<u8>,
    url_field: &'static str,
) -> Result<Request, InvalidInput> {
    builder.body(body).map_err(|_| InvalidInput { field: url_field, expected: "must be a valid URL" })
}

/// Checks the token of a device for FCM or a custom gateway.
///
/// # Errors
/// It is empty, too long, or not printable ASCII.
pub fn check_token(token: &str) -> Result<(), InvalidInput> {
    let is_valid = (1..=1_024).contains(&token.len()) && token.bytes().all(|byte| byte.is_ascii_graphic());
    let expected = "must be 1 to 1024 printable ASCII characters";
    if is_valid { Ok(()) } else { Err(InvalidInput { field: "token", expected }) }
}
