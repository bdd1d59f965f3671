//! What a conversation and its messages record about their channel.

use std::collections::BTreeMap;

use holdfast_base::codec::{Redacted, Row, not_redacted};
use holdfast_base::types::{Seq, SessionId, Time};

use super::{Envelope, SendHistory, UndeliveredReason};

/// The channel of a conversation. `SessionInit::reopened` names its thread and predecessor.
#[derive(Clone, Redacted, Default, PartialEq, Eq, Row)]
pub struct ChannelOrigin {
    #[row(1)]
    #[show]
    pub name: String,
    /// The customer's address when the conversation began.
    #[row(2)]
    pub address: String,
    /// The conversation's position in its thread, counted from 0.
    #[row(3, default)]
    pub thread_position: u32,
    /// Carried over from the previous conversation.
    #[row(4, default)]
    pub send_history: SendHistory,
    /// The customer's other addresses at that time.
    #[row(5)]
    pub aliases: Vec<String>,
    /// Distinguishes the email threads of one address.
    #[row(6, default)]
    pub topic: Option<String>,
    #[row(7, default)]
    pub forwarded_from: Option<SessionId>,
}

/// The optional facts of a message or file notice. Plain web messages have none.
#[derive(Clone, Redacted, Default, PartialEq, Eq, Row)]
pub struct MessageMeta {
    /// Set if it came from the channel, and so is never sent to it.
    #[row(1)]
    pub provider_id: Option<String>,
    #[row(2)]
    pub provider_sent_at: Option<Time>,
    #[row(3)]
    pub reply_to: Option<Seq>,
    /// The business sent it through another application.
    #[row(4)]
    pub is_sent_externally: bool,
    /// The address to reply to, exactly as the provider wrote it.
    #[row(5)]
    pub reply_address: Option<String>,
    /// Facts that the adapter needs for replies, such as the capabilities of an Apple device.
    #[row(6)]
    pub facts: BTreeMap<String, String>,
    /// On a file notice: the `AttachmentPending` event that it completes.
    #[row(7)]
    pub attachment_seq: Option<Seq>,
    /// The rules for sending forbid this automatic message, so the channel records it as skipped.
    #[row(8)]
    pub skip_reason: Option<UndeliveredReason>,
    /// The further recipients of an outgoing email, separated by commas.
    #[row(9, default)]
    pub cc: Option<String>,
    /// Set on the first event of an email.
    #[row(10, default)]
    pub envelope: Option<Box<Envelope>>,
}

impl MessageMeta {
    /// The fact that holds the event id of a quoted message which is not in this conversation.
    pub const QUOTED_ID_FACT: &'static str = "quoted_id";

    /// Whether the message came from the channel.
    #[must_use]
    pub const fn is_from_channel(&self) -> bool {
        self.provider_id.is_some() || self.is_sent_externally || self.attachment_seq.is_some()
    }
}

/// The customer opted out of messages on the channel, or back in.
#[derive(Clone, Debug, PartialEq, Eq, Row)]
pub struct OptOutChanged {
    #[store(1)]
    pub opted_out: bool,
    /// The time of the change in the address's flags.
    #[store(2, default)]
    pub consent_changed_at: Time,
}

not_redacted!(OptOutChanged);

impl crate::session::event::Event {
    /// When its message arrived at the provider, if it was stored noticeably later; otherwise its own time.
    #[must_use]
    pub fn arrived_at(&self) -> Time {
        /// Providers round their times, and their clocks differ from ours.
        const TOLERANCE_MS: u64 = 5_000;
        let sent_at = self.kind.meta().and_then(|meta| meta.provider_sent_at);
        sent_at.filter(|at| *at > Time(0) && at.plus(TOLERANCE_MS) < self.at).unwrap_or(self.at)
    }
}
