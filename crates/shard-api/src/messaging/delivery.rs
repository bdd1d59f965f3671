//! What the worker passes to [`OutboundPort::deliver`](crate::outbound::OutboundPort::deliver),
//! and what it gets back. The port makes one attempt. The worker retries, keeps the order and records the
//! outcome.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;

use holdfast_base::types::{PartyId, Role, Seq, SessionId};
use holdfast_config::center::Center;
use holdfast_domain::session::Session;
use holdfast_domain::session::event::{DeliveryTarget, Event, TargetId, TargetKind, UndeliveredReason};

/// The requests after which a message fails if each had an ambiguous error.
pub const AMBIGUOUS_ATTEMPTS_MAX: u32 = 4;
/// The userdata key of generated conversations. Their channels are not configured, and replies count as sent.
pub const SAMPLE_KEY: &str = "system.sample";

/// One request to one target.
#[derive(Clone)]
pub struct Attempt {
    pub session: SessionId,
    pub service: String,
    /// The configured channel, webhook or push service; empty for email.
    pub target_name: String,
    pub center: Arc<Center>,
    /// The number of nodes that share a channel's rate; at least 1.
    pub live_nodes: u32,
    pub payload: Payload,
}

/// What an attempt sends.
#[derive(Clone)]
pub enum Payload {
    Webhook(WebhookEvent),
    Channel(Box<OutgoingMessage>),
    Push(Box<Notification>),
    Email(Box<Notification>),
}

impl Payload {
    /// The kind of its target.
    #[must_use]
    pub const fn kind(&self) -> TargetKind {
        match self {
            Self::Webhook(_) => TargetKind::Webhook,
            Self::Channel(_) => TargetKind::Channel,
            Self::Push(_) => TargetKind::Push,
            Self::Email(_) => TargetKind::Email,
        }
    }
}

/// One event for a webhook.
#[derive(Clone)]
pub struct WebhookEvent {
    pub event: Arc<Event>,
    /// Whether the webhook gets the fields that only staff see.
    pub for_staff: bool,
}

/// One part of a message, a file notice or a URL notice for a channel.
#[derive(Clone)]
pub struct OutgoingMessage {
    /// The published state of the conversation.
    pub session: Arc<Session>,
    pub address: String,
    /// On a channel with a quota, its text may include those of the following messages.
    pub event: Arc<Event>,
    /// The event's `seq`, or that of the request to resend it.
    pub position: Seq,
    /// The request to make, counted from 0. Splitting must give the same parts in every attempt.
    pub part: u32,
    /// `None` for the system and for API keys.
    pub author: Option<Author>,
    /// Whether a human agent or supervisor wrote it.
    pub is_by_agent: bool,
    pub quoted_provider_id: Option<String>,
    pub last_inbound: LastInbound,
}

impl OutgoingMessage {
    /// `SESSION.SEQ.PART`, which is the same in every retry and on every node.
    #[must_use]
    pub fn correlation_id(&self) -> String {
        format!("{}.{}.{}", self.session.id(), self.position, self.part)
    }
}

/// What a channel's latest inbound message tells about replying.
#[derive(Clone, Default)]
pub struct LastInbound {
    pub provider_id: Option<String>,
    /// Facts that the adapter reported, such as the capabilities of a device.
    pub facts: BTreeMap<String, String>,
}

/// The party that wrote an event.
#[derive(Clone, PartialEq, Eq)]
pub struct Author {
    pub role: Role,
    pub nick: String,
}

/// The unread events of a customer who is away.
#[derive(Clone)]
pub struct Notification {
    /// The published state of the conversation.
    pub session: Arc<Session>,
    pub target_id: TargetId,
    pub target: DeliveryTarget,
    /// The events up to this one were covered by earlier notifications.
    pub sent_seq: Seq,
    /// The last event that this notification covers.
    pub pending_seq: Seq,
    /// All events that the customer may see and has not read, up to `pending_seq`, oldest first. Of a long
    /// range, only the end is read.
    pub events: Vec<Arc<Event>>,
    /// Every party that wrote one of the events, and the present ones that the customer sees.
    pub authors: BTreeMap<PartyId, Author>,
    /// The cluster's secret, from which tokens are signed.
    pub secret: [u8; 32],
}

/// The result of one attempt.
#[derive(Clone, PartialEq, Eq)]
pub enum Outcome {
    Sent(Sent),
    /// The message has no such part, so all of it has been sent. This follows a part that only a receipt
    /// confirmed.
    NoMoreParts,
    /// It was not accepted, but may be later. `retry_after` is the receiver's `Retry-After`.
    Retry {
        cause: FailureCause,
        retry_after: Option<Duration>,
    },
    /// No request was made, because of this node's rate limit, concurrency limit or circuit breaker.
    Deferred {
        cause: Deferral,
        wait: Duration,
    },
    /// The request was written, but no response arrived. Only channels distinguish this from `Retry`.
    Unknown,
    /// A channel's error that may be an outage or a fault of the message, so it gets only
    /// [`AMBIGUOUS_ATTEMPTS_MAX`]. With `may_be_sent`, each of them is like [`Self::Unknown`].
    Ambiguous {
        cause: FailureCause,
        may_be_sent: bool,
    },
    /// It will never be accepted.
    Failed(FailureCause),
    /// There is deliberately nothing to send.
    Skipped(UndeliveredReason),
    /// The receiver no longer exists, so the target is removed.
    Gone,
}

impl Outcome {
    /// A temporary error without a code or a `Retry-After`.
    #[must_use]
    pub fn retry(reason: UndeliveredReason) -> Self {
        Self::Retry { cause: reason.into(), retry_after: None }
    }

    /// A permanent error without a code.
    #[must_use]
    pub fn failed(reason: UndeliveredReason) -> Self {
        Self::Failed(reason.into())
    }
}

/// An accepted request.
#[derive(Clone, Default, PartialEq, Eq)]
pub struct Sent {
    pub provider_id: Option<String>,
    /// Whether the channel got a simpler form of the content.
    pub used_fallback: bool,
    pub has_more_parts: bool,
    /// Whether the next request should briefly wait for this message's receipt, because it could overtake it.
    pub await_receipt: bool,
    /// For a notification that covered only some of its events: the last of them.
    pub covered_seq: Option<Seq>,
}

/// Why a request was not accepted.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FailureCause {
    pub reason: UndeliveredReason,
    /// The provider's error code or the HTTP status. It is stored and logged, so it is never a message.
    pub code: Option<String>,
}

impl From<UndeliveredReason> for FailureCause {
    fn from(reason: UndeliveredReason) -> Self {
        Self { reason, code: None }
    }
}

/// Why the port made no request.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Deferral {
    /// The destination works, and this request must wait its turn.
    Busy,
    /// The destination keeps failing.
    CircuitOpen,
}

/// A typing indicator for a channel. It is never retried.
#[derive(Clone)]
pub struct TypingIndicator {
    pub session: SessionId,
    pub channel: String,
    pub center: Arc<Center>,
    pub live_nodes: u32,
    pub address: String,
    pub last_inbound: LastInbound,
    pub is_typing: bool,
}
