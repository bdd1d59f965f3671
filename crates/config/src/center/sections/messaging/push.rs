//! `[push.*]`: the services that notify web and app customers who are away.

use holdfast_base::limits;

use super::formats::{base_url, hosts, is_loopback, provider_id};
use crate::center::reader::formats::{Flag, Localized, Text, nested, secret};
use crate::center::reader::{Format, Section};
use crate::center::sections::integrations::credentials::{
    CREDENTIAL_BYTES_MAX, check_signing_secret, endpoint, token,
};
use crate::center::values::{Secret, TranslatedText};

/// The push services. A device can register only with one that is configured.
#[derive(Clone, Debug, PartialEq, Eq, Section)]
pub struct Push {
    /// Web Push, for browsers.
    #[key(nested::<WebPush>(), unset_if_unavailable)]
    pub web: Option<WebPush>,
    /// Firebase Cloud Messaging, for Android and iOS apps.
    #[key(nested::<Fcm>(), unset_if_unavailable)]
    pub fcm: Option<Fcm>,
    /// The Apple Push Notification service.
    #[key(nested::<Apns>(), unset_if_unavailable)]
    pub apns: Option<Apns>,
    /// A server of your own, in the format of Genesys Mobile Services.
    #[key(nested::<CustomPush>(), unset_if_unavailable)]
    pub custom: Option<CustomPush>,
}

/// The part of [`Push`] that the public API needs.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct PublicPush {
    pub services: Vec<String>,
    pub web_push_hosts: Vec<String>,
    /// The public VAPID key, in base64url.
    pub vapid_key: Option<String>,
}

/// Derives the public VAPID key from the private one, which needs cryptography that this crate lacks.
pub type DeriveVapidKey = fn(&str) -> Option<String>;

/// What a notification says.
#[derive(Clone, Debug, PartialEq, Eq, Section)]
pub struct PushContent {
    /// Whether a notification shows the text of the latest message, which then passes through the push service.
    #[key(Flag)]
    pub text: bool,
    /// What it shows otherwise. It may be given per language.
    #[key(Localized(limits::NAME_CHARS), default = "You have a new message.")]
    pub message: TranslatedText,
}

/// Web Push with VAPID.
#[derive(Clone, Debug, PartialEq, Eq, Section)]
pub struct WebPush {
    /// The VAPID key: a P-256 private key in PEM. Browsers must subscribe again after it changes.
    #[key(private_key(), required)]
    pub key: Secret,
    /// How push services can contact you: `mailto:` and an email address, or an `https://` URL.
    #[key(Text(limits::NAME_CHARS).check(check_subject), required)]
    pub subject: String,
    /// The only hosts to which notifications are sent. By default the services of the browser vendors.
    #[key(hosts(), default = BROWSER_PUSH_HOSTS.map(String::from).to_vec())]
    pub hosts: Vec<String>,
    /// What a notification says.
    #[key(flatten)]
    pub content: PushContent,
}

/// The push services of the browser vendors.
pub const BROWSER_PUSH_HOSTS: [&str; 5] = [
    "fcm.googleapis.com",
    "jmt17.google.com",
    "*.push.services.mozilla.com",
    "*.push.apple.com",
    "*.notify.windows.com",
];

/// Firebase Cloud Messaging.
#[derive(Clone, Debug, PartialEq, Eq, Section)]
pub struct Fcm {
    /// The JSON key file of a service account of the Firebase project.
    #[key(secret(CREDENTIAL_BYTES_MAX, check_service_account), required)]
    pub account: Secret,
    /// The base URL of the API, for a proxy or a simulator. By default Google's.
    #[key(base_url())]
    pub api_url: Option<String>,
    /// What a notification says.
    #[key(flatten)]
    pub content: PushContent,
}

/// The Apple Push Notification service.
#[derive(Clone, Debug, PartialEq, Eq, Section)]
pub struct Apns {
    /// The signing key: the content of the `.p8` file.
    #[key(private_key(), required)]
    pub key: Secret,
    /// The ID of that key.
    #[key(provider_id(), required)]
    pub key_id: String,
    /// The ID of the developer team.
    #[key(provider_id(), required)]
    pub team_id: String,
    /// The app's bundle ID.
    #[key(token(limits::NAME_CHARS), required)]
    pub topic: String,
    /// Whether to use Apple's sandbox, for development builds.
    #[key(Flag)]
    pub sandbox: bool,
    /// The base URL of the API, for a proxy or a simulator. By default Apple's.
    #[key(base_url())]
    pub api_url: Option<String>,
    /// What a notification says.
    #[key(flatten)]
    pub content: PushContent,
}

/// A server that receives `{"deviceId", "message"}`.
#[derive(Clone, Debug, PartialEq, Eq, Section)]
pub struct CustomPush {
    /// The URL that receives the notifications.
    #[key(endpoint(), required)]
    pub url: Secret,
    /// Signs every request as Standard Webhooks. By default they are unsigned.
    #[key(secret(limits::TITLE_CHARS_MAX, check_signing_secret))]
    pub secret: Option<Secret>,
    /// Whether to post each chat event in the format of Genesys Mobile Services, instead of one notification.
    #[key(Flag)]
    pub payload: bool,
    /// What a notification says.
    #[key(flatten)]
    pub content: PushContent,
}

fn private_key() -> impl Format<Value = Secret> {
    secret(CREDENTIAL_BYTES_MAX, |key| {
        let expected = "must be a PKCS #8 key in PEM, which starts with -----BEGIN PRIVATE KEY-----; convert \
                        another form with: openssl pkcs8 -topk8 -nocrypt -in FILE";
        if key.contains("-----BEGIN PRIVATE KEY-----") { Ok(()) } else { Err(expected) }
    })
}

fn check_service_account(json: &str) -> Result<(), &'static str> {
    let valid = ["project_id", "client_email", "private_key_id", "private_key", "token_uri"]
        .iter()
        .all(|key| json.contains(&format!("\"{key}\"")));
    if valid { Ok(()) } else { Err("must be the whole JSON key file of a service account") }
}

fn check_subject(subject: &str) -> Result<(), &'static str> {
    let domain = subject.strip_prefix("mailto:").and_then(|address| Some(address.split_once('@')?.1));
    match domain.or_else(|| subject.strip_prefix("https://")) {
        Some(host) if is_loopback(host) => {
            Err("must not be at localhost, because Safari's push service rejects that")
        }
        Some(host) if !host.is_empty() && !subject.contains(char::is_whitespace) => Ok(()),
        Some(_) | None => {
            Err("must be a contact such as \"mailto:ops@example.com\" or \"https://example.com\"")
        }
    }
}
