//! Posting a conversation's events to a webhook again. Any node does it, from the journal or the record.

use std::sync::Arc;

use holdfast_base::types::Seq;
use holdfast_domain::session::Head;

use super::delivery::FailureCause;
use crate::{BoxFuture, RequestError};

/// How far a replay got.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ReplayProgress {
    pub sent_count: u32,
    /// The event at which to continue; `None` if it reached the end.
    pub next_seq: Option<Seq>,
    /// Set if the webhook did not accept that event.
    pub error: Option<FailureCause>,
}

/// Replays event webhooks. The caller checks access.
pub trait WebhookReplay {
    /// Posts the events of the webhook's current subscription in order, starting at `from`, for a bounded
    /// time. Reaching the end removes the conversation from the webhook's list of undelivered records.
    fn replay_webhook(
        self: Arc<Self>,
        name: String,
        head: Head,
        from: Seq,
    ) -> BoxFuture<Result<ReplayProgress, RequestError>>;
}
