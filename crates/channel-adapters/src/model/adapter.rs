//! The interface of an adapter, and what the server must know about its provider.

use std::time::Duration;

use serde::Serialize;

use super::{Capabilities, InboundBatch, Job, RawRequest, Response, Step};

/// One configured account at a provider. The implementing struct holds its resolved settings.
pub trait ChannelAdapter: Send + Sync {
    /// The provider's id of this account. An event that names another [`account`] belongs to the channel of
    /// the same kind with that id, if that channel's `parse_webhook` accepts the request too.
    ///
    /// [`account`]: super::InboundEvent::account
    fn account(&self) -> &str;

    fn provider_profile(&self) -> ProviderProfile;

    fn setup(&self, cx: &Context) -> Setup;

    /// Verifies, then parses. Also answers the provider's URL challenge. Authentic content never causes an
    /// error.
    ///
    /// # Errors
    /// The request is not from the provider.
    fn parse_webhook(&self, cx: &Context, request: &RawRequest) -> Result<InboundBatch, InvalidSignature>;

    fn capabilities(&self, cx: &Context, conversation: &ConversationInfo) -> Capabilities;

    /// The next step of a job, given the responses to the earlier steps of this attempt. The server handles
    /// connection errors and timeouts itself.
    fn next_step(&self, cx: &Context, job: &Job, responses: &[Response]) -> Step;
}

/// A webhook request without a valid signature.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
#[error("the request has no valid signature")]
pub struct InvalidSignature;

/// Milliseconds since the Unix epoch.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize)]
pub struct Time(pub u64);

impl Time {
    /// From seconds since the Unix epoch.
    #[must_use]
    pub const fn from_seconds(seconds: u64) -> Self {
        Self(seconds.saturating_mul(1000))
    }

    /// Whole seconds since the Unix epoch.
    #[must_use]
    pub const fn seconds(self) -> u64 {
        self.0 / 1000
    }
}

/// A credential, which `Debug` does not show.
#[derive(Clone, Default, PartialEq, Eq)]
pub struct Secret(pub String);

impl Secret {
    /// The credential itself.
    #[must_use]
    pub fn expose(&self) -> &str {
        &self.0
    }
}

impl From<&str> for Secret {
    fn from(text: &str) -> Self {
        Self(text.to_owned())
    }
}

/// What the server supplies for one webhook request or one attempt at a job.
#[derive(Clone, Default)]
pub struct Context {
    pub now: Time,
    /// The channel's public URL, `{messaging.public_url}/channels/{name}`, without a query.
    pub webhook_url: String,
    /// The result of [`Job::FetchToken`], if the provider has a [`ProviderProfile::has_renewable_token`].
    pub token: Option<Secret>,
    /// Secure random bytes: new for each attempt, and the same for all of its steps.
    pub random: [u8; 32],
}

/// What an adapter may need to know about a conversation.
#[derive(Clone, Default, PartialEq, Eq)]
pub struct ConversationInfo {
    /// The provider's id of the customer's latest message.
    pub last_inbound_id: Option<String>,
    pub last_inbound_at: Option<Time>,
    /// The latest [`Profile::device`](super::Profile::device).
    pub device: Option<String>,
}

/// How the server must treat a provider.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ProviderProfile {
    /// How long the provider waits for the response to a webhook.
    pub response_deadline: Duration,
    /// The largest webhook body in bytes, also after decompression.
    pub body_bytes_max: usize,
    /// The default of `media_hosts`; `*.example.com` matches every subdomain. Every request of a job, except
    /// a forwarded one, must go to one of the channel's media hosts or to the origin of its API URL.
    pub media_hosts: &'static [&'static str],
    /// Whether the other jobs need the result of [`Job::FetchToken`] in [`Context::token`].
    pub has_renewable_token: bool,
    /// The sustained rate to one address, if the provider limits it.
    pub address_rate: Option<AddressRate>,
    /// Whether the provider reports delivery or reading. Otherwise "sent" is final.
    pub has_receipts: bool,
    /// Whether an event of an account without a channel belongs to the channel that received the request.
    pub accepts_unknown_accounts: bool,
    /// Whether webhooks lack the customer's name, which [`Job::Resolve`] then looks up for a message.
    pub needs_profile_lookup: bool,
    pub markup: Markup,
}

impl Default for ProviderProfile {
    fn default() -> Self {
        Self {
            response_deadline: Duration::from_secs(10),
            body_bytes_max: 3 << 20,
            media_hosts: &[],
            has_renewable_token: false,
            address_rate: None,
            has_receipts: false,
            accepts_unknown_accounts: false,
            needs_profile_lookup: false,
            markup: Markup::Plain,
        }
    }
}

/// The formatting syntax of a provider.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Markup {
    /// Text is passed on as it was typed.
    Markdown,
    WhatsApp,
    Plain,
}

/// A token bucket for one address.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct AddressRate {
    pub refill_interval: Duration,
    pub burst: u32,
}

/// What the operator must enter at the provider.
#[derive(Clone, Default, PartialEq, Eq)]
pub struct Setup {
    /// The URL exactly as it must be entered.
    pub webhook_url: String,
    pub verify_token: Option<String>,
    pub webhook_fields: Vec<&'static str>,
    /// Where to enter them, in a sentence or two.
    pub instructions: String,
}

redacted_debug!(Secret, Context, ConversationInfo, Setup);
