//! Which replies did not reach the customer.

use std::collections::VecDeque;

use holdfast_base::types::{Audience, Seq, SessionId};

use super::Author;
use crate::session::event::{DeliveryOutcome, Event, EventKind, Notice, ReceiptStatus, TargetId, TargetKind};
use crate::session::waiting::LossReason;
use crate::session::{Deferral, Session};

/// The automatic messages and the failed replies that are remembered. An older message counts as a reply.
const TRACKED_MESSAGES_MAX: usize = 32;

impl Session {
    #[expect(clippy::wildcard_enum_match_arm, reason = "other events do not concern deliveries")]
    pub(super) fn track_deliveries(&mut self, event: &Event) {
        match &event.kind {
            EventKind::Message { .. } | EventKind::Notice(Notice::Url(_))
                if self.channel().is_some()
                    && self.author(&event.by) == Author::Automatic
                    && event.audience == Audience::All =>
            {
                push_bounded(&mut self.follow_up.automatic_messages, event.seq);
            }
            EventKind::DeliveryRecorded(record) if record.outcome == DeliveryOutcome::Failed => {
                self.track_failure(record.target, record.seq, event);
            }
            EventKind::DeliveryStatus(receipt) if receipt.status == ReceiptStatus::Failed => {
                self.track_failure(receipt.target, receipt.seq, event);
            }
            // A receipt may show that a message whose outcome was unknown has arrived.
            EventKind::DeliveryStatus(_) => {
                let outbox = self.messaging.delivery.outbox.as_deref();
                let tracked = |seq: &Seq| outbox.and_then(|outbox| outbox.find(*seq));
                self.follow_up
                    .failed_replies
                    .retain(|seq| tracked(seq).is_none_or(|it| it.failed_part.is_some()));
                self.restore_answers();
            }
            EventKind::ResendRequested(resend) => {
                self.follow_up.failed_replies.retain(|seq| *seq != resend.seq);
                self.restore_answers();
            }
            EventKind::DeliveryRecorded(record)
                if record.outcome == DeliveryOutcome::Skipped
                    && self.target_kind(record.target) == Some(TargetKind::Channel) =>
            {
                self.waits.mark_lost(record.seq, LossReason::Withdrawn);
                self.follow_up.last_loss_seq = Some(event.seq);
            }
            EventKind::DeliveryRecorded(record)
                if record.outcome == DeliveryOutcome::Sent
                    && self.target_kind(record.target) == Some(TargetKind::Email) =>
            {
                self.follow_up.has_email_failed = false;
                self.restore_answers();
            }
            EventKind::Returned(party) if self.follow_up.first_customer == Some(*party) => {
                (self.follow_up.has_email_failed, self.follow_up.has_unseen_reply) = (false, false);
                self.restore_answers();
            }
            _ => {}
        }
        // Only the records of deliveries to the customer are for staff.
        if let (EventKind::DeliveryRecorded(record), Audience::Staff) = (&event.kind, event.audience) {
            let is_over = record.outcome == DeliveryOutcome::Sent || self.next_send().is_none();
            let state = &mut self.follow_up;
            state.is_send_delayed =
                record.outcome == DeliveryOutcome::Retrying || state.is_send_delayed && !is_over;
        }
    }

    /// Whether a reply has not left, because it or a message before it is being retried.
    #[must_use]
    pub fn is_reply_delayed(&self) -> bool {
        let state = &self.follow_up;
        state.is_send_delayed
            && match self.messaging.delivery.outbox.as_deref() {
                Some(outbox) => {
                    outbox.queue.iter().any(|queued| !state.automatic_messages.contains(&queued.message_seq))
                }
                None => self.is_email_delayed() && state.dialog.has_reply,
            }
    }

    /// Whether this new event is a file of a whole email, whose first part counts for all of it.
    pub(super) fn is_attached_to_email(&self, seq: Seq) -> bool {
        let newest = self.messaging.delivery.outbox.as_ref().and_then(|outbox| outbox.queue.back());
        newest.is_some_and(|it| it.message_seq == seq && it.email_range.is_some_and(|(first, _)| first < seq))
    }

    /// Whether it is a forward whose only email was taken back, so that it has no content.
    pub(in crate::session) fn is_canceled_forward(&self) -> bool {
        self.is_forward()
            && self.predecessor().is_none()
            && self.waits.is_withdrawn()
            && self.park.last_customer_seq == Seq(0)
            && self.next_send().is_none()
    }

    /// The source of this forward, and the event after `after` with which its email failed or was canceled.
    #[must_use]
    pub fn failed_forward(&self, after: Seq) -> Option<(SessionId, Seq)> {
        let lost = self.follow_up.last_loss_seq.filter(|seq| *seq > after);
        let lost = lost.filter(|_| self.has_failed_reply() || self.is_canceled_forward());
        self.channel()?.forwarded_from.zip(lost)
    }

    pub(crate) const fn is_customer_removed(&self) -> bool {
        self.follow_up.dialog.is_customer_removed
    }

    fn restore_answers(&mut self) {
        self.waits.restore_undelivered(|seq| self.follow_up.failed_replies.contains(&seq));
    }

    /// Whether the web customer is away and gets no notification. Staff who reply from the list know that.
    pub(super) fn is_customer_unreachable(&self) -> bool {
        let customer = self.follow_up.first_customer.and_then(|party| self.present_party(party));
        customer.is_some_and(|here| here.away_since.is_some() && !self.can_be_notified(here.party.id))
            && self.channel().is_none()
            && self.deferral() != Some(Deferral::CustomerAway)
    }

    /// Whether a web customer never saw the reply. Without an address, the reply to a left message can only wait
    /// in the widget.
    pub(super) fn is_reply_unseen(&self) -> bool {
        self.follow_up.has_unseen_reply
            && (self.follow_up.has_left_by_absence || self.has_email_bounced() || self.may_email_customer())
    }

    fn track_failure(&mut self, target: TargetId, message: Seq, event: &Event) {
        let kind = self.target_kind(target);
        let state = &mut self.follow_up;
        match kind {
            Some(TargetKind::Channel) if !state.automatic_messages.contains(&message) => {
                push_bounded(&mut state.failed_replies, message);
                state.last_loss_seq = Some(event.seq);
                self.waits.mark_lost_or_restart(message, LossReason::Undelivered, event.at);
            }
            Some(TargetKind::Email) => {
                state.has_email_failed = state.dialog.has_reply;
                self.waits.lose_latest_answers();
            }
            Some(TargetKind::Channel | TargetKind::Webhook | TargetKind::Push) | None => {}
        }
    }

    pub(in crate::session) fn target_kind(&self, target: TargetId) -> Option<TargetKind> {
        self.target(target).map(|state| state.target.kind)
    }
}

fn push_bounded(messages: &mut VecDeque<Seq>, seq: Seq) {
    if messages.len() >= TRACKED_MESSAGES_MAX {
        messages.pop_front();
    }
    messages.push_back(seq);
}
