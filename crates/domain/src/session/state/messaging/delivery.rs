//! A conversation's delivery targets, and how far each has been served. The journal is the outbox, so this
//! holds positions and no content.

use std::collections::{BTreeMap, VecDeque};

use holdfast_base::codec::{Redacted, Row};
use holdfast_base::types::{Seq, Time};
use holdfast_config::center::Center;

use crate::session::Session;
use crate::session::event::{Correlation, DeliveryTarget, ReceiptStatus, TargetId, TargetKind};

/// Bytes of the texts that share a request, with their separators. They must fit one part on every channel
/// with a quota.
const JOINED_BYTES_MAX: u32 = 1_500;
/// Milliseconds after the last send for which `Stopped` waits for receipts.
const RECEIPTS_WAIT_MS: u64 = 30_000;

#[derive(Clone, Debug, Default, PartialEq, Eq, Row)]
pub(crate) struct DeliveryState {
    #[store(1)]
    pub(crate) targets: Vec<TargetState>,
    /// The highest id that a target ever had.
    #[store(2, default)]
    pub(crate) last_target_id: TargetId,
    /// Set if there is a channel target.
    #[store(3)]
    pub(crate) outbox: Option<Box<ChannelOutbox>>,
    #[store(4)]
    pub(crate) undelivered: Vec<Undelivered>,
}

/// A delivery target with its progress.
#[derive(Clone, Debug, PartialEq, Eq, Row)]
pub struct TargetState {
    #[store(1)]
    pub id: TargetId,
    #[store(2)]
    pub target: DeliveryTarget,
    /// The latest event that it receives.
    #[store(3, default)]
    pub pending_seq: Seq,
    /// Everything up to this event was sent, has failed or was skipped.
    #[store(4, default)]
    pub sent_seq: Seq,
}

/// A channel or webhook to which a delivery has failed.
#[derive(Clone, Debug, PartialEq, Eq, Row)]
pub struct Undelivered {
    #[row(1)]
    pub name: String,
    #[row(2)]
    pub failure_seq: Seq,
}

#[derive(Clone, Redacted, Default, PartialEq, Eq, Row)]
pub(crate) struct ChannelOutbox {
    /// The messages without a final outcome, in the order of sending.
    #[store(1)]
    #[show]
    pub(crate) queue: VecDeque<QueuedMessage>,
    /// The progress of the first of them.
    #[store(2, default)]
    #[show]
    pub(crate) head_progress: HeadProgress,
    /// The most recent messages that were sent or have failed.
    #[store(3)]
    #[show]
    pub(crate) tracked: VecDeque<TrackedMessage>,
    /// The provider's id of the customer's latest message.
    #[store(4)]
    pub(crate) last_inbound_id: Option<String>,
    /// The facts that the adapter last reported about the customer.
    #[store(5)]
    pub(crate) facts: BTreeMap<String, String>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Row)]
pub(crate) struct QueuedMessage {
    #[store(1)]
    pub(crate) message_seq: Seq,
    /// The message's own event, or the request to resend it.
    #[store(2)]
    pub(crate) send_position: Seq,
    /// The time of the event at `position`.
    #[store(3)]
    pub(crate) queued_at: Time,
    #[store(4, default)]
    pub(crate) next_part: u32,
    /// The size of a plain text from a flow or bot, which may share a request with its neighbors. In an email,
    /// any message or file may.
    #[store(5)]
    pub(crate) joinable_bytes: Option<u32>,
    /// How often a temporary error in a receipt has caused it to be sent again.
    #[store(140, default)]
    pub(crate) retries: u32,
    /// Whether it is resent after a request with an unknown outcome.
    #[store(141)]
    pub(crate) had_unknown_outcome: bool,
    /// A hash of its Cc or Bcc addresses. Only messages with the same ones share an email.
    #[store(142, default)]
    pub(crate) cc_hash: Option<u64>,
    /// With `inbox`, a hash of the agent or API key that wrote it. An email has one author.
    #[store(143, default)]
    pub(crate) author_hash: Option<u64>,
    /// The first and the last event of the whole email that it is part of.
    #[store(170, default)]
    pub(crate) email_range: Option<(Seq, Seq)>,
}

/// What is recorded about the next request.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Row)]
pub(crate) struct HeadProgress {
    /// The latest event that made it the next request or recorded an attempt, and its time.
    #[store(1, default)]
    pub(crate) changed_seq: Seq,
    #[store(2, default)]
    pub(crate) changed_at: Time,
    /// Whether `retrying` is recorded for its message.
    #[store(3)]
    pub(crate) is_retrying: bool,
    /// Whether it may have reached the provider.
    #[store(4)]
    pub(crate) is_outcome_unknown: bool,
    /// Whether it may be sent again despite that.
    #[store(5)]
    pub(crate) may_resend: bool,
    /// Whether it is an email whose delay has ended (rule D7).
    #[store(6)]
    pub(crate) is_email_started: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Row)]
pub(crate) struct TrackedMessage {
    #[store(1)]
    pub(crate) message_seq: Seq,
    #[store(2)]
    pub(crate) send_position: Seq,
    #[store(3)]
    pub(crate) earliest_accepted_at: Time,
    /// The furthest of `Sent`, `Delivered` and `Read`; `None` if no part is known to be sent.
    #[store(4)]
    pub(crate) status: Option<ReceiptStatus>,
    /// Set if it has failed: the part at which a resend starts.
    #[store(5)]
    pub(crate) failed_part: Option<u32>,
    /// The part at which the attempt at `send_position` started. Earlier parts were not resent.
    #[store(6, default)]
    pub(crate) first_part: u32,
    #[store(140, default)]
    pub(crate) retries: u32,
    /// Set if a request had an unknown outcome: the provider accepted it before this time, if at all.
    #[store(141)]
    pub(crate) latest_accepted_at: Option<Time>,
    /// Whether it took more than one request.
    #[store(142)]
    pub(crate) is_split: bool,
    /// The position of the earlier message whose request it shared.
    #[store(143)]
    pub(crate) joined_to: Option<Seq>,
    /// As in [`QueuedMessage`].
    #[store(170, default)]
    pub(crate) email_range: Option<(Seq, Seq)>,
}

/// The next request of the channel target.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct NextSend {
    pub target: TargetId,
    pub message_seq: Seq,
    /// The `SEQ` of its correlation id: the message's own event, or the request to resend it.
    pub send_position: Seq,
    pub part: u32,
    /// When the message was written, or its resend requested.
    pub queued_at: Time,
    /// The latest event that made it the next request or recorded an attempt, and its time.
    pub last_change: (Seq, Time),
    /// Whether `retrying` is recorded for the message.
    pub is_retrying: bool,
    /// Whether it may have reached the provider.
    pub is_outcome_unknown: bool,
    /// Whether it may be sent again despite that.
    pub may_resend: bool,
    /// How often a temporary error in a receipt has caused the message to be sent again.
    pub retries: u32,
}

impl NextSend {
    /// The part of its correlation id that follows the session.
    #[must_use]
    pub const fn correlation(&self) -> Correlation {
        Correlation { seq: self.send_position, part: self.part }
    }

    /// The milliseconds that a message waits before this retry, counted from 1.
    #[must_use]
    pub const fn retry_delay_ms(retry: u32) -> u64 {
        2_u64.saturating_pow(retry).saturating_mul(1_000)
    }
}

impl ChannelOutbox {
    pub(crate) fn find(&self, message: Seq) -> Option<&TrackedMessage> {
        self.tracked.iter().find(|tracked| tracked.message_seq == message)
    }
}

impl TrackedMessage {
    /// Whether a receipt with this status tells anything new.
    pub(crate) fn is_advanced_by(&self, status: ReceiptStatus) -> bool {
        match status {
            ReceiptStatus::Failed => self.failed_part.is_none(),
            ReceiptStatus::Sent | ReceiptStatus::Delivered | ReceiptStatus::Read => {
                self.status < Some(status)
            }
        }
    }

    /// A watermark says nothing about a message that never reached the customer.
    pub(crate) const fn follows_watermarks(&self) -> bool {
        self.failed_part.is_none() && self.status.is_some()
    }
}

impl Session {
    /// The delivery targets, oldest first.
    pub fn targets(&self) -> impl Iterator<Item = &TargetState> {
        self.messaging.delivery.targets.iter()
    }

    /// The target with this id, unless it was removed.
    #[must_use]
    pub fn target(&self, id: TargetId) -> Option<&TargetState> {
        self.targets().find(|state| state.id == id)
    }

    /// The target of a conversation on a channel.
    #[must_use]
    pub fn channel_target(&self) -> Option<&TargetState> {
        self.targets().find(|state| state.target.kind == TargetKind::Channel)
    }

    /// Whether it has a target or ever had one.
    #[must_use]
    pub const fn has_had_targets(&self) -> bool {
        self.messaging.delivery.last_target_id.0 > 0
    }

    /// The targets that have something to send, each with the earliest time for it.
    pub fn pending_deliveries(&self) -> impl Iterator<Item = (&TargetState, Time)> {
        self.targets().filter_map(|state| {
            let due = match state.target.kind {
                TargetKind::Channel => self.next_send().map(|_| Time(0)),
                TargetKind::Webhook => (state.pending_seq > state.sent_seq).then_some(Time(0)),
                TargetKind::Push | TargetKind::Email => self.notification_due_at(state),
            };
            Some((state, due?))
        })
    }

    pub(crate) fn awaits_deliveries(&self) -> bool {
        self.pending_deliveries().any(|(state, _)| state.target.kind != TargetKind::Webhook)
    }

    /// Until when `Stopped` must wait for receipts, because a message can no longer be resent after it.
    pub(crate) fn receipts_expected_until(&self, center: &Center) -> Option<Time> {
        let outbox = self.messaging.delivery.outbox.as_deref()?;
        let until = outbox.head_progress.changed_at.plus(RECEIPTS_WAIT_MS);
        let is_open =
            |known: &TrackedMessage| known.failed_part.is_none() && known.status == Some(ReceiptStatus::Sent);
        let channel = center.configured_channel(&self.channel_target()?.target.name)?;
        (self.last_event_at < until && channel.reports_failures() && outbox.tracked.iter().any(is_open))
            .then_some(until)
    }

    /// Whether archiving must wait for a delivery.
    pub(crate) fn awaits_webhooks(&self) -> bool {
        self.pending_deliveries().any(|(state, _)| state.target.kind == TargetKind::Webhook)
    }

    /// The first request to the channel that has no final outcome.
    #[must_use]
    pub fn next_send(&self) -> Option<NextSend> {
        let outbox = self.messaging.delivery.outbox.as_deref()?;
        let (QueuedMessage { message_seq, send_position, queued_at: at, next_part: part, retries, .. }, head) =
            (*outbox.queue.front()?, outbox.head_progress);
        Some(NextSend {
            target: self.channel_target()?.id,
            message_seq,
            send_position,
            part,
            queued_at: at,
            last_change: (head.changed_seq, head.changed_at),
            is_retrying: head.is_retrying,
            is_outcome_unknown: head.is_outcome_unknown,
            may_resend: head.may_resend,
            retries,
        })
    }

    /// The further messages that share the next request to save quota: plain texts that a flow or bot wrote
    /// at the same instant. On an email channel, those of the same email. `None`
    /// if the request cannot be shared.
    #[must_use]
    pub fn joined_messages(&self, center: &Center) -> Option<Vec<Seq>> {
        if self.is_on_email() {
            return self.next_batch();
        }
        let mut queue = self.messaging.delivery.outbox.as_ref()?.queue.iter();
        let first = queue.next()?;
        let mut bytes = first.joinable_bytes?;
        center.configured_channel(&self.channel_target()?.target.name)?.reply_window()?.messages_max?;
        let joined = queue.map_while(|queued| {
            bytes = bytes.saturating_add(queued.joinable_bytes?).saturating_add(2);
            (queued.queued_at == first.queued_at && bytes <= JOINED_BYTES_MAX).then_some(queued.message_seq)
        });
        Some(joined.collect())
    }

    /// The position of the message's latest resend, if the delivery record at `recorded` belongs to it.
    /// Otherwise the message's own position.
    pub fn attempt_position(&self, message: Seq, recorded: Seq) -> Seq {
        let tracked = self.messaging.delivery.outbox.as_ref().and_then(|outbox| outbox.find(message));
        tracked.map(|known| known.send_position).filter(|position| *position < recorded).unwrap_or(message)
    }

    /// Whether a receipt has reported what became of a message that the provider accepted.
    #[must_use]
    pub fn has_receipt(&self, message: Seq) -> bool {
        let tracked = self.messaging.delivery.outbox.as_ref().and_then(|outbox| outbox.find(message));
        tracked.is_some_and(|known| known.failed_part.is_some() || known.status > Some(ReceiptStatus::Sent))
    }

    /// The provider's id of the customer's latest message, and the facts that the adapter last reported.
    #[must_use]
    pub fn last_inbound_message(&self) -> Option<(Option<&str>, &BTreeMap<String, String>)> {
        self.messaging
            .delivery
            .outbox
            .as_ref()
            .map(|outbox| (outbox.last_inbound_id.as_deref(), &outbox.facts))
    }

    /// The event that stopped the interaction. Only webhook bookkeeping and amendments follow it.
    #[must_use]
    pub fn stopped_seq(&self) -> Option<Seq> {
        self.stopped.map(|(_, seq)| seq)
    }
}
