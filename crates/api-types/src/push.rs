//! The request bodies of push notifications and resume links.

use holdfast_channel_adapters::push::web::Subscription;
use holdfast_channel_adapters::push::{self, InvalidInput, apns};
use serde::Deserialize;
use utoipa::ToSchema;

use crate::errors::{Code, Problem};

/// The push services.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
pub enum PushKind {
    Web,
    Fcm,
    Apns,
    Custom,
}

impl PushKind {
    /// The name of its table in `[push]`, which delivery targets store.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::Web => "web",
            Self::Fcm => "fcm",
            Self::Apns => "apns",
            Self::Custom => "custom",
        }
    }
}

/// Register a device for push notifications.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct PushRegistration {
    pub kind: PushKind,
    /// For `web`: the endpoint of the browser's `PushSubscription`.
    pub endpoint: Option<String>,
    pub keys: Option<PushKeys>,
    /// Ignored. It is accepted so that `PushSubscription.toJSON()` can be sent whole.
    #[serde(rename = "expirationTime")]
    pub expiration_time: Option<f64>,
    /// For the other kinds: the device's token.
    pub token: Option<String>,
}

/// For `web`: the keys of the browser's `PushSubscription`, in base64url.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct PushKeys {
    pub p256dh: String,
    pub auth: String,
}

/// Continue a conversation from a link.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct ResumeLink {
    /// The value of `resume` in the link.
    pub token: String,
}

impl PushRegistration {
    /// The address to store. A Web Push endpoint must be on one of `hosts`.
    ///
    /// # Errors
    /// A field is missing or invalid, or belongs to another kind.
    pub fn into_address(self, hosts: &[String]) -> Result<String, Problem> {
        let invalid = |field, expected| Err(InvalidInput { field, expected });
        let address = match (self.kind, self.endpoint, self.keys, self.token) {
            (PushKind::Web, Some(endpoint), Some(keys), None) => {
                Subscription::new(&endpoint, &keys.p256dh, &keys.auth, hosts).map(|valid| valid.address())
            }
            (PushKind::Web, ..) => invalid("endpoint", "and `keys` are required for `web`, without `token`"),
            (PushKind::Apns, None, None, Some(token)) => apns::check_token(&token).map(|()| token),
            (PushKind::Fcm | PushKind::Custom, None, None, Some(token)) => {
                push::check_token(&token).map(|()| token)
            }
            (PushKind::Fcm | PushKind::Apns | PushKind::Custom, ..) => {
                invalid("token", "is required for this kind, without `endpoint` and `keys`")
            }
        };
        address.map_err(|error| Problem::field(Code::Malformed, error.field, format!("{error}.")))
    }
}
