//! Delivery targets, and the progress of sending a conversation's events to them.

use std::collections::BTreeMap;

use holdfast_base::codec::{Redacted, Row, newtypes, not_redacted};
use holdfast_base::types::{PartyId, Seq};

/// A delivery target within its session. Ids count from 1 and are never reused.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct TargetId(pub u32);

newtypes!(TargetId);

/// The kinds of destination.
#[rustfmt::skip]
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Row)]
pub enum TargetKind {
    #[row(1)] Channel,
    #[row(2)] Webhook,
    #[row(3)] Push,
    #[row(4)] Email,
}

impl TargetKind {
    /// Its label in metrics.
    #[must_use]
    pub const fn label(self) -> &'static str {
        match self {
            Self::Channel => "channel",
            Self::Webhook => "webhook",
            Self::Push => "push",
            Self::Email => "email",
        }
    }
}

/// A destination of a conversation's events.
#[derive(Clone, Redacted, PartialEq, Eq, Row)]
pub struct DeliveryTarget {
    #[row(1)]
    pub kind: TargetKind,
    /// The configured channel, webhook or push service; empty for email.
    #[row(2, default)]
    #[show]
    pub name: String,
    /// The customer's address, device token or push endpoint; empty for a webhook.
    #[row(3, default)]
    pub address: String,
    /// The customer whom it reaches.
    #[row(4)]
    pub party: Option<PartyId>,
    /// For a webhook: the event types that it receives.
    #[row(5)]
    #[show]
    pub event_types: Vec<String>,
    /// For a webhook: whether it sees what staff see.
    #[row(6)]
    pub sees_staff_events: bool,
    /// For push: the client's name for its device.
    #[row(7)]
    pub device: Option<String>,
    /// Further data that the provider needs, such as the keys of a Web Push subscription.
    #[row(8)]
    pub details: BTreeMap<String, String>,
}

impl DeliveryTarget {
    /// A target without any of the optional fields.
    #[must_use]
    pub fn new(kind: TargetKind, name: impl Into<String>, address: impl Into<String>) -> Self {
        Self {
            kind,
            name: name.into(),
            address: address.into(),
            party: None,
            event_types: Vec::new(),
            sees_staff_events: false,
            device: None,
            details: BTreeMap::new(),
        }
    }
}

/// A target was added. With a known id, it replaces that target and keeps its progress.
#[derive(Clone, Redacted, PartialEq, Eq, Row)]
pub struct DeliveryTargetAdded {
    #[store(1)]
    pub id: TargetId,
    #[store(2)]
    pub target: DeliveryTarget,
}

/// A request to remove the targets that match all of its fields.
#[derive(Clone, Redacted, PartialEq, Eq, Row)]
pub struct RemoveDeliveryTarget {
    #[peer(1)]
    pub kind: TargetKind,
    #[peer(2)]
    pub id: Option<TargetId>,
    #[peer(3)]
    pub device: Option<String>,
    #[peer(4)]
    pub reason: TargetRemoval,
}

/// A target receives nothing further.
#[derive(Clone, Debug, PartialEq, Eq, Row)]
pub struct DeliveryTargetRemoved {
    #[store(1)]
    pub target: TargetId,
    #[store(2)]
    pub reason: TargetRemoval,
}

/// Why a target was removed.
#[rustfmt::skip]
#[derive(Clone, Copy, Debug, PartialEq, Eq, Row)]
pub enum TargetRemoval {
    /// The customer unregistered the device or unsubscribed.
    #[row(1)] CustomerRequest,
    /// The receiver reported that it no longer exists.
    #[row(2)] Gone,
    /// A newer device took its place.
    #[row(3)] Replaced,
    #[row(4)] Unconfigured,
}

/// The outcome of sending event `seq`, or one part of it, to a target.
#[derive(Clone, Redacted, PartialEq, Eq, Row)]
pub struct DeliveryRecorded {
    #[row(1)]
    pub target: TargetId,
    #[row(2)]
    pub seq: Seq,
    /// Counted from 0.
    #[row(3, default)]
    pub part: u32,
    #[row(4)]
    pub has_more_parts: bool,
    #[row(5)]
    pub outcome: DeliveryOutcome,
    /// Set unless it was sent.
    #[row(6)]
    pub reason: Option<UndeliveredReason>,
    /// The provider's error code or HTTP status; never its message, which may name the customer.
    #[row(7)]
    #[show]
    pub error_code: Option<String>,
    #[row(8)]
    pub provider_id: Option<String>,
    /// Whether the channel got a simpler form of the content.
    #[row(9)]
    pub used_fallback: bool,
    #[row(10)]
    pub possibly_duplicated: bool,
}

impl DeliveryRecorded {
    /// The record of an event with one part, without any of the optional fields.
    #[must_use]
    pub const fn new(target: TargetId, seq: Seq, outcome: DeliveryOutcome) -> Self {
        Self {
            target,
            seq,
            part: 0,
            has_more_parts: false,
            outcome,
            reason: None,
            error_code: None,
            provider_id: None,
            used_fallback: false,
            possibly_duplicated: false,
        }
    }
}

/// The result of a delivery attempt.
#[rustfmt::skip]
#[derive(Clone, Copy, Debug, PartialEq, Eq, Row)]
pub enum DeliveryOutcome {
    #[row(1)] Sent,
    #[row(2)] Retrying,
    /// The request may have reached the provider.
    #[row(3)] Unknown,
    #[row(4)] Failed,
    #[row(5)] Skipped,
}

impl DeliveryOutcome {
    /// Whether no further attempt follows.
    #[must_use]
    pub const fn is_final(self) -> bool {
        matches!(self, Self::Sent | Self::Failed | Self::Skipped)
    }
}

/// Why something was not delivered.
#[rustfmt::skip]
#[derive(Clone, Copy, Debug, PartialEq, Eq, Row)]
pub enum UndeliveredReason {
    /// The provider could not be reached, or reported a temporary error.
    #[row(1)] Unavailable,
    #[row(2)] RateLimited,
    #[row(3)] BadCredentials,
    /// The provider did not respond, so it may have been sent.
    #[row(4)] Timeout,
    #[row(5)] ReplyWindowClosed,
    /// The messages that the channel allows per customer message are used up.
    #[row(6)] QuotaExceeded,
    #[row(7)] OptedOut,
    /// The address does not exist, or cannot receive messages.
    #[row(8)] Unreachable,
    /// The channel cannot carry this content.
    #[row(9)] Unsupported,
    #[row(10)] TemplateRejected,
    /// The provider rejected it for another reason.
    #[row(11)] Rejected,
    /// It was retried for `retry_for`, or until the conversation stopped.
    #[row(12)] Expired,
    #[row(13)] Unconfigured,
    /// The thread has reached its hourly limit of automatic messages.
    #[row(14)] AutomaticLimit,
    /// It is no longer needed: the customer returned, or the message was retracted.
    #[row(15)] Cancelled,
}

/// A provider's receipt.
#[derive(Clone, Debug, PartialEq, Eq, Row)]
pub struct DeliveryStatus {
    #[store(1)]
    pub target: TargetId,
    #[store(2)]
    pub seq: Seq,
    #[store(3)]
    pub covers_earlier: bool,
    #[store(4)]
    pub status: ReceiptStatus,
    /// Set if it failed.
    #[store(5)]
    pub reason: Option<UndeliveredReason>,
    #[store(6)]
    pub error_code: Option<String>,
}

/// What a provider reports about a message.
#[rustfmt::skip]
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Row)]
pub enum ReceiptStatus {
    /// The provider accepted it, which resolves an unknown outcome.
    #[row(1)] Sent,
    #[row(2)] Delivered,
    #[row(3)] Read,
    #[row(4)] Failed,
}

/// The target sends the failed message `seq` again, at the position of this event.
#[derive(Clone, Debug, PartialEq, Eq, Row)]
pub struct ResendRequested {
    #[store(1)]
    pub target: TargetId,
    #[store(2)]
    pub seq: Seq,
}

not_redacted!(TargetId, DeliveryTargetRemoved, DeliveryStatus, ResendRequested);
