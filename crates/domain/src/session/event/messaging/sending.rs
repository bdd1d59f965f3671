//! The types of the rules for sending on a channel, and the act that starts a conversation there.

use holdfast_base::codec::{Redacted, Row, not_redacted};
use holdfast_base::types::Time;
use holdfast_config::center::messaging::ReplyWindow;

use super::{UndeliveredReason, WholeEmail};
use crate::session::content::RichPart;
use crate::session::event::{EventKind, PullReservation, SessionInit};

/// What the rules for sending remember about a thread. Each conversation passes it on to the next.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Row)]
pub struct SendHistory {
    #[row(1)]
    pub last_inbound_at: Option<Time>,
    #[row(2, default)]
    pub sent_since_inbound: u32,
    /// The start of the hour, or for email the day, in which `automatic_count` is counted.
    #[row(3, default)]
    pub automatic_since: Time,
    #[row(4, default)]
    pub automatic_count: u32,
}

not_redacted!(SendHistory);

/// Automatic messages per thread and hour, which stops two automatic responders from answering each other.
pub(crate) const AUTOMATIC_MESSAGE_RATE_MAX: (u32, u64) = (30, HOUR_MS);
pub(crate) const HOUR_MS: u64 = 3_600_000;

impl SendHistory {
    /// When the reply window closes or closed; `None` if the customer has never written.
    #[must_use]
    pub fn window_end(&self, window: ReplyWindow, is_agent: bool) -> Option<Time> {
        Some(self.last_inbound_at?.plus(if is_agent { window.agent_ms } else { window.automated_ms }))
    }

    /// Checks the reply window and its quota, which do not apply to templates.
    ///
    /// # Errors
    /// Which of them forbids a message.
    pub fn check_window(
        &self,
        window: ReplyWindow,
        is_agent: bool,
        now: Time,
    ) -> Result<(), UndeliveredReason> {
        if self.window_end(window, is_agent).is_none_or(|end| now >= end) {
            Err(UndeliveredReason::ReplyWindowClosed)
        } else if window.messages_max.is_some_and(|quota| self.sent_since_inbound >= quota) {
            Err(UndeliveredReason::QuotaExceeded)
        } else {
            Ok(())
        }
    }

    /// Milliseconds until automatic messages may be sent again; `None` if they may be now.
    pub(crate) fn automatic_pause_ms(&self, (limit, period_ms): (u32, u64), now: Time) -> Option<u64> {
        let rest = self.automatic_since.plus(period_ms).since(now);
        (self.automatic_count >= limit && rest > 0).then_some(rest)
    }

    pub(crate) const fn count_automatic(&mut self, period_ms: u64, now: Time) {
        if self.automatic_count == 0 || now.since(self.automatic_since) >= period_ms {
            (self.automatic_since, self.automatic_count) = (now, 0);
        }
        self.automatic_count = self.automatic_count.saturating_add(1);
    }
}

impl EventKind {
    pub(crate) fn is_template(&self) -> bool {
        matches!(self, Self::Message { rich: Some(rich), .. } if matches!(**rich, RichPart::Template(_)))
    }
}

/// A request by an agent or an API key to start a conversation on a channel, or by an agent to reply to one that
/// needs a follow-up.
#[derive(Clone, Redacted, PartialEq, Eq, Row)]
pub struct StartOnChannel {
    /// Without a `channel` or `reopened`, the request only finds out whether its id is a duplicate.
    #[peer(1)]
    pub init: Box<SessionInit>,
    #[peer(2)]
    pub customer_nick: String,
    /// The first message; empty if it is a template.
    #[peer(3, default)]
    pub text: String,
    #[peer(4)]
    pub rich: Option<Box<RichPart>>,
    /// The agent's capacity. Without it, the session only checks an agent's request.
    #[peer(10)]
    pub reservation: Option<PullReservation>,
    /// Whether the initial data comes from a listed conversation. The system then counts as the creator.
    #[peer(100)]
    pub is_follow_up: bool,
    /// Replaces `rich`.
    #[peer(170)]
    pub email: Option<Box<WholeEmail>>,
}
