//! `[webhook.NAME]`: an endpoint that flows call, or that receives the events of conversations.

use holdfast_base::limits;
use holdfast_base::types::synthetic::is_test_service;
use holdfast_text::normalize::did_you_mean;

use super::credentials::{check_signing_secret, endpoint};
use super::event_types::{CUSTOMER_EVENT_TYPES, STAFF_EVENT_TYPES};
use crate::center::reader::formats::{
    Choice, Duration, HOUR_MS, List, NonEmpty, Reference, SECOND_MS, TITLE, secret,
};
use crate::center::reader::{Section, Table};
use crate::center::values::Secret;

/// How long a delivery may be retried.
pub(in crate::center) const RETRY_FOR_FORMAT: Duration = Duration(SECOND_MS..=7 * 24 * HOUR_MS);
pub(in crate::center) const RETRY_FOR_DEFAULT_MS: u64 = 24 * HOUR_MS;

/// An endpoint that flows call, or that receives events.
#[derive(Clone, Debug, PartialEq, Eq, Section)]
pub struct Webhook {
    /// The URL that receives the calls.
    #[key(endpoint(), required)]
    pub url: Secret,
    /// What signs the calls.
    #[key(flatten)]
    pub secrets: SigningSecrets,
    /// `None` if only flows call it.
    #[key(flatten)]
    pub subscription: Option<Subscription>,
}

/// The events that a webhook receives.
#[derive(Clone, Debug, PartialEq, Eq, Section)]
#[section(validate)]
pub struct Subscription {
    /// The event types that it receives from every new conversation, such as `message` and `closed`.
    #[key(NonEmpty(List(TITLE), "must list event types, such as [\"message\", \"closed\"]"), required)]
    pub events: Vec<String>,
    /// The services whose conversations it receives. By default all.
    #[key(List(Reference("service")))]
    pub services: Vec<String>,
    /// Whose view it gets: `customer`, or `staff`, which includes notes, routing and staff-only messages.
    #[key(Choice(&[("customer", false), ("staff", true)]), name = "audience")]
    pub for_staff: bool,
    /// How long an event is retried before it fails.
    #[key(RETRY_FOR_FORMAT, default = RETRY_FOR_DEFAULT_MS)]
    pub retry_for: u64,
}

impl Subscription {
    fn validate(&self, table: &mut Table<'_>) {
        for name in self.events.iter().map(String::as_str).filter(|name| !CUSTOMER_EVENT_TYPES.contains(name))
        {
            if !STAFF_EVENT_TYPES.contains(&name) {
                let hint = did_you_mean(name, CUSTOMER_EVENT_TYPES.into_iter().chain(STAFF_EVENT_TYPES));
                table.input_at("events").error(format!("`{name}` is not an event type{hint}"));
            } else if !self.for_staff {
                table
                    .input_at("events")
                    .error(format!("only staff see `{name}`; set audience = \"staff\" or remove it"));
            }
        }
    }

    /// Whether it receives the conversations of this service.
    #[must_use]
    pub fn covers(&self, service: &str, unit: &str) -> bool {
        (self.services.is_empty() && !is_test_service(service, unit))
            || self.services.iter().any(|own| own == service)
    }
}

/// Standard Webhooks secrets.
#[derive(Clone, Debug, PartialEq, Eq, Section)]
pub struct SigningSecrets {
    /// Signs every request: `whsec_` followed by 24 to 64 random bytes in Base64.
    #[key(secret(limits::TITLE_CHARS_MAX, check_signing_secret), name = "secret", required)]
    pub current: Secret,
    /// The old secret during a rotation. Requests then carry both signatures.
    #[key(secret(limits::TITLE_CHARS_MAX, check_signing_secret), name = "previous_secret")]
    pub previous: Option<Secret>,
}
