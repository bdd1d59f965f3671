//! How and when the customer of an open chat gets a reply.

use holdfast_base::types::Time;
use holdfast_domain::session::{Deferral, ReplyOutlook};
use serde::Serialize;
use utoipa::ToSchema;

use crate::time::Moment;

/// How and when the customer gets a reply.
#[derive(Serialize, ToSchema)]
pub(super) struct ReplyStatus {
    /// Present once the customer was told that the reply comes later. Absent while a queued chat is answered.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    deferred: Option<DeferralReason>,
    /// Present while the conversation is not kept, because the customer has left no message.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    needs_message: bool,
    /// Present if the client should ask for an email address, and set it as the userdata `customer.email`.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    asks_email: bool,
    /// Present if unread messages are sent by email.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    by_email: bool,
    /// Present while the conversation is parked.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    parked: bool,
    /// When the service opens next, while it is closed.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    opens_at: Option<Moment>,
    /// The configured reply deadline, in seconds of opening time.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    within_s: Option<u64>,
    /// Seconds after which a disconnected customer leaves the chat and the queue. Absent if they never do.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    leave_after_s: Option<u64>,
}

/// Why the reply comes later.
#[derive(Serialize, ToSchema)]
#[serde(rename_all = "snake_case")]
enum DeferralReason {
    Closed,
    Unstaffed,
    Full,
    Slow,
    Reply,
}

impl ReplyStatus {
    pub(super) fn new(outlook: &ReplyOutlook) -> Self {
        Self {
            deferred: outlook.deferral.map(|reason| match reason {
                Deferral::ServiceClosed => DeferralReason::Closed,
                Deferral::Unstaffed => DeferralReason::Unstaffed,
                Deferral::QueueFull => DeferralReason::Full,
                Deferral::SlowWait => DeferralReason::Slow,
                Deferral::CustomerAway => DeferralReason::Reply,
            }),
            needs_message: outlook.needs_message,
            asks_email: outlook.needs_email_address,
            by_email: outlook.emails_unread,
            parked: outlook.is_parked,
            opens_at: None,
            within_s: outlook.reply_within_ms.map(|millis| millis / 1_000),
            leave_after_s: outlook.leave_after_ms.map(|millis| millis / 1_000),
        }
    }

    pub(super) fn with_opens_at(self, opens_at: Option<Time>) -> Self {
        Self { opens_at: opens_at.map(Moment), ..self }
    }
}
