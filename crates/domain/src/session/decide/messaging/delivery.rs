//! Adds and removes delivery targets, and decides the worker's reports, providers' receipts and resends.

use holdfast_base::types::{Audience, MessageId, Seq, Time};
use holdfast_config::center::Center;

use crate::session::decide::{Caller, DecisionBuilder, Privilege};
use crate::session::event::{
    Actor, ChannelReceipt, Correlation, DeliveryOutcome, DeliveryRecorded, DeliveryStatus, DeliveryTarget,
    DeliveryTargetAdded, DeliveryTargetRemoved, EventKind, MessageDeleted, ReceiptStatus, ResendRequested,
    StopReason, TargetId, TargetKind, TargetRemoval, UndeliveredReason,
};
use crate::session::input::ActRequest;
use crate::session::state::messaging::delivery::{ChannelOutbox, TrackedMessage};
use crate::session::{Decision, DecisionContext, NextSend, Phase, Rejection, Session};

const TARGETS_MAX: usize = 8;
const WEBHOOK_TARGETS_MAX: usize = 4;
/// Messages that may wait for the channel. Further ones fail at once.
pub(super) const QUEUED_MESSAGES_MAX: usize = 1_000;

impl Session {
    /// Handles the worker's report of a delivery attempt. The report may arrive after `Stopped`, and changes
    /// nothing if it is outdated.
    pub(super) fn on_delivery_report(
        &self,
        request: &ActRequest,
        record: &DeliveryRecorded,
        rules: &DecisionContext<'_>,
        now: Time,
    ) -> Result<Decision, Rejection> {
        if request.by != Actor::System {
            return Err(Rejection::NotAllowed);
        }
        let mut builder = DecisionBuilder::new(self, rules, now);
        builder.record_report(record, record.provider_id.as_ref().map(|_| &request.id));
        Ok(builder.finish())
    }

    pub(super) fn on_target_gone(
        &self,
        id: TargetId,
        reason: TargetRemoval,
        rules: &DecisionContext<'_>,
        now: Time,
    ) -> Decision {
        let mut builder = DecisionBuilder::new(self, rules, now);
        if self.takes_reports(id) {
            builder.remove_target(id, reason);
        }
        builder.finish()
    }

    fn takes_reports(&self, id: TargetId) -> bool {
        let kind = self.target(id).map(|state| state.target.kind);
        kind.is_some_and(|kind| kind == TargetKind::Webhook || self.phase != Phase::Stopped)
    }

    /// Whether a failure in a receipt causes a resend. A split message is left to staff, because the customer may
    /// have its other parts.
    fn may_retry(&self, tracked: &TrackedMessage, receipt: &ChannelReceipt, center: &Center) -> bool {
        let channel = self.channel_target().and_then(|state| center.configured_channel(&state.target.name));
        // All delays up to the next retry add up to less than this.
        let total = NextSend::retry_delay_ms(tracked.retries.saturating_add(2));
        tracked.retries < receipt.retries_max
            && tracked.status == Some(ReceiptStatus::Sent)
            && !tracked.is_split
            && !self.is_message_queued(tracked.message_seq)
            && channel.is_some_and(|channel| total <= channel.retry_for)
    }

    pub(in crate::session::decide) fn is_message_queued(&self, message: Seq) -> bool {
        let outbox = self.messaging.delivery.outbox.as_ref();
        outbox.is_some_and(|outbox| outbox.queue.iter().any(|queued| queued.message_seq == message))
    }

    /// The failure record for the newest message, if too many messages are waiting for the channel.
    pub(in crate::session::decide) fn excess_message_failure(&self) -> Option<DeliveryRecorded> {
        let queue = &self.messaging.delivery.outbox.as_ref()?.queue;
        let newest = queue.back().filter(|_| queue.len() > QUEUED_MESSAGES_MAX)?;
        Some(failure_record(self.channel_target()?.id, newest.message_seq, UndeliveredReason::RateLimited))
    }
}

fn failure_record(target: TargetId, seq: Seq, reason: UndeliveredReason) -> DeliveryRecorded {
    DeliveryRecorded { reason: Some(reason), ..DeliveryRecorded::new(target, seq, DeliveryOutcome::Failed) }
}

const fn target_audience(kind: TargetKind) -> Audience {
    match kind {
        TargetKind::Channel | TargetKind::Email => Audience::Staff,
        TargetKind::Webhook | TargetKind::Push => Audience::Nobody,
    }
}

impl DecisionBuilder<'_> {
    /// Adds a target, or replaces the one with the same kind, name, party and device. An unchanged target
    /// causes no event.
    pub(in crate::session::decide) fn add_target(
        &mut self,
        target: DeliveryTarget,
    ) -> Result<TargetId, Rejection> {
        let target = self.with_send_delay(target);
        let is_same = |other: &DeliveryTarget| {
            (other.kind, &other.name, other.party, &other.device)
                == (target.kind, &target.name, target.party, &target.device)
        };
        let known = self.state.targets().find(|state| is_same(&state.target));
        let id = match known {
            Some(state) if state.target == target => return Ok(state.id),
            Some(state) => state.id,
            None if self.state.messaging.delivery.targets.len() >= TARGETS_MAX => {
                return Err(Rejection::Malformed {
                    field: "target",
                    requirement: "exceeds the limit of 8 delivery targets",
                });
            }
            None => TargetId(self.state.messaging.delivery.last_target_id.0.saturating_add(1)),
        };
        let audience = target_audience(target.kind);
        self.push_system(
            audience,
            EventKind::DeliveryTargetAdded(Box::new(DeliveryTargetAdded { id, target })),
        );
        Ok(id)
    }

    pub(in crate::session::decide) fn remove_target(&mut self, target: TargetId, reason: TargetRemoval) {
        if let Some(kind) = self.state.target(target).map(|state| state.target.kind) {
            self.push_system(
                target_audience(kind),
                EventKind::DeliveryTargetRemoved(DeliveryTargetRemoved { target, reason }),
            );
        }
    }

    /// If this decision creates the conversation, adds the service's event webhooks as delivery targets.
    pub(in crate::session::decide) fn add_webhooks_if_created(&mut self) {
        let creates = self.drafts.first().is_some_and(|draft| matches!(draft.kind, EventKind::Created(_)));
        if !creates {
            return;
        }
        let center = self.rules.center;
        let (service, unit) = (self.state.service(), self.state.unit());
        let subscribed =
            center.subscriptions().filter(|(_, subscription)| subscription.covers(service, unit));
        let targets = subscribed.take(WEBHOOK_TARGETS_MAX).map(|(name, subscription)| DeliveryTarget {
            event_types: subscription.events.clone(),
            sees_staff_events: subscription.for_staff,
            ..DeliveryTarget::new(TargetKind::Webhook, name, "")
        });
        for target in targets.collect::<Vec<_>>() {
            // A new conversation has room: it has at most a channel and an email target besides these.
            let _ = self.add_target(target);
        }
    }

    fn record_report(&mut self, record: &DeliveryRecorded, id: Option<&MessageId>) {
        let Some(state) = self.state.target(record.target).filter(|state| self.state.takes_reports(state.id))
        else {
            return;
        };
        if state.target.kind != TargetKind::Channel {
            if record.seq > state.sent_seq {
                self.record_delivery(record.clone(), None);
            }
            return;
        }
        let Some(next) = self.state.next_send().filter(|next| next.message_seq == record.seq) else { return };
        if record.outcome == DeliveryOutcome::Retrying && self.state.has_unstarted_email() {
            self.push_system(Audience::Nobody, EventKind::DeliveryRecorded(record.clone()));
            return;
        }
        let is_sent = record.outcome == DeliveryOutcome::Sent;
        // A receipt may already have confirmed this part without knowing that it was the last one. This
        // report then completes the message.
        let completes = is_sent && !record.has_more_parts && record.part.saturating_add(1) == next.part;
        if record.part == next.part {
            let possibly_duplicated = record.possibly_duplicated || is_sent && next.may_resend;
            let record = DeliveryRecorded { possibly_duplicated, ..record.clone() };
            let joined = self
                .state
                .joined_messages(self.rules.center)
                .filter(|_| record.outcome.is_final() && !record.has_more_parts);
            for seq in joined.into_iter().flatten() {
                self.record_delivery(
                    DeliveryRecorded { seq, part: 0, provider_id: None, ..record.clone() },
                    None,
                );
            }
            self.record_delivery(record, id);
        } else if completes {
            self.record_delivery(record.clone(), id);
        }
    }

    /// Adds a `DeliveryRecorded` event. `id` is derived from the provider's message id, so that quotes and
    /// receipts can find the record.
    pub(in crate::session::decide) fn record_delivery(
        &mut self,
        record: DeliveryRecorded,
        id: Option<&MessageId>,
    ) {
        let Some(kind) = self.state.target(record.target).map(|state| state.target.kind) else { return };
        self.push_system(target_audience(kind), EventKind::DeliveryRecorded(record));
        if let Some(draft) = self.drafts.last_mut() {
            draft.request_id = id.cloned();
        }
    }

    /// Handles a provider's receipt, or its echo of a message that we sent. The message is found by the
    /// receipt's `correlation` or `watermark`. `provider` holds the provider's message id and the `MessageId`
    /// derived from it. A receipt with no new information causes no event.
    pub(in crate::session::decide) fn on_channel_receipt(
        &mut self,
        receipt: &ChannelReceipt,
        provider: Option<(&str, &MessageId)>,
    ) {
        let is_stopped = self.state.phase == Phase::Stopped;
        let is_named = |next: &NextSend| !is_stopped && receipt.correlation == Some(next.correlation());
        if let Some(next) = self.state.next_send().filter(is_named) {
            if receipt.retries_max > 0 {
                // The request is about to be retried, or its unknown outcome is being handled.
                return;
            }
            self.confirm_send(&next, receipt, provider);
        }
        let (Some(state), Some(outbox)) =
            (self.state.channel_target(), &self.state.messaging.delivery.outbox)
        else {
            return;
        };
        let Some(tracked) = outbox.message_advanced_by(receipt) else { return };
        let is_failure = receipt.status == ReceiptStatus::Failed;
        // Once the session has stopped, amend its record only for a failure or a message's first status, not
        // for further progress.
        if is_stopped && !is_failure && tracked.status.is_some() {
            return;
        }
        if is_failure && !is_stopped && self.state.may_retry(tracked, receipt, self.rules.center) {
            let retrying = DeliveryRecorded {
                reason: receipt.reason,
                error_code: receipt.error_code.clone(),
                ..DeliveryRecorded::new(state.id, tracked.message_seq, DeliveryOutcome::Retrying)
            };
            let resend = ResendRequested { target: retrying.target, seq: retrying.seq };
            self.push_system(Audience::Staff, EventKind::ResendRequested(resend));
            return self.record_delivery(retrying, None);
        }
        let status = DeliveryStatus {
            target: state.id,
            seq: tracked.message_seq,
            covers_earlier: receipt.correlation.is_none(),
            status: receipt.status,
            reason: is_failure.then(|| receipt.reason.unwrap_or(UndeliveredReason::Rejected)),
            error_code: receipt.error_code.clone().filter(|_| is_failure),
        };
        let joined = outbox.tracked.iter().filter(|other| {
            is_failure && other.joined_to == Some(tracked.send_position) && other.failed_part.is_none()
        });
        let messages: Vec<Seq> = std::iter::once(tracked).chain(joined).map(|it| it.message_seq).collect();
        for seq in messages {
            self.push_system(
                Audience::Staff,
                EventKind::DeliveryStatus(DeliveryStatus { seq, ..status.clone() }),
            );
        }
    }

    /// Records the outcome of a request whose response has not arrived, or never will.
    fn confirm_send(
        &mut self,
        next: &NextSend,
        receipt: &ChannelReceipt,
        provider: Option<(&str, &MessageId)>,
    ) {
        let record = if receipt.status == ReceiptStatus::Failed {
            let reason = receipt.reason.unwrap_or(UndeliveredReason::Rejected);
            DeliveryRecorded {
                error_code: receipt.error_code.clone(),
                ..failure_record(next.target, next.message_seq, reason)
            }
        } else {
            // Only the adapter knows the number of parts, so the worker asks it for the next one.
            DeliveryRecorded {
                has_more_parts: true,
                ..DeliveryRecorded::new(next.target, next.message_seq, DeliveryOutcome::Sent)
            }
        };
        let provider_id = provider.map(|(id, _)| id.to_owned());
        let record =
            DeliveryRecorded { part: next.part, provider_id, possibly_duplicated: next.may_resend, ..record };
        let id = provider.map(|(_, id)| id);
        if self.state.is_on_email() {
            // A bounce concerns all messages of the email.
            self.record_report(&record, id);
        } else {
            self.record_delivery(record, id);
        }
    }

    /// Sends a failed message, or all parts of a whole email, to the channel again.
    pub(in crate::session::decide) fn resend(
        &mut self,
        caller: &Caller<'_>,
        seq: Seq,
    ) -> Result<(), Rejection> {
        self.check_may_manage_deliveries(caller)?;
        let (Some(state), Some(outbox)) =
            (self.state.channel_target(), &self.state.messaging.delivery.outbox)
        else {
            return Err(Rejection::NoChannel);
        };
        let parts = self.state.email_parts(seq)?.unwrap_or_else(|| vec![seq]);
        for part in &parts {
            let is_queued = self.state.is_message_queued(*part);
            match outbox.find(*part) {
                Some(tracked) if tracked.failed_part.is_some() && !is_queued => {}
                None if !is_queued => return Err(Rejection::NoMessage),
                Some(_) | None => return Err(Rejection::NotFailed),
            }
        }
        self.state.require_resendable(&caller.by, seq, self.rules, self.now)?;
        let target = state.id;
        for seq in parts {
            self.push(
                caller.by.clone(),
                Audience::Staff,
                EventKind::ResendRequested(ResendRequested { target, seq }),
            );
        }
        Ok(())
    }

    /// Retracts a message that waits for the channel, and ends its attempts.
    pub(in crate::session::decide) fn cancel_delivery(
        &mut self,
        caller: &Caller<'_>,
        seq: Seq,
    ) -> Result<(), Rejection> {
        self.check_may_manage_deliveries(caller)?;
        let target = self.state.channel_target().ok_or(Rejection::NoChannel)?.id;
        let deleted = MessageDeleted { seq, retracted: true };
        self.push(caller.by.clone(), Audience::All, EventKind::MessageDeleted(deleted));
        let skipped = DeliveryRecorded::new(target, seq, DeliveryOutcome::Skipped);
        let part = self.state.next_send().filter(|next| next.message_seq == seq).map_or(0, |next| next.part);
        self.record_delivery(
            DeliveryRecorded { part, reason: Some(UndeliveredReason::Cancelled), ..skipped },
            None,
        );
        Ok(())
    }

    fn check_may_manage_deliveries(&self, caller: &Caller<'_>) -> Result<(), Rejection> {
        if matches!(caller.privilege, Privilege::Customer) || !caller.is_visible_to_customer() {
            return Err(Rejection::NotAllowed);
        }
        self.state.check_may_edit(caller)
    }

    /// Handles the expiry of `post_max`: fails one delivery that is delaying `Stopped`, or stops the session
    /// if no such delivery is left.
    pub(in crate::session::decide) fn stop_at_post_max(&mut self) {
        self.fail_pending_attachments();
        let awaited =
            self.state.pending_deliveries().find(|(state, _)| state.target.kind != TargetKind::Webhook);
        let record = awaited.map(|(state, _)| {
            let next = self.state.next_send().filter(|next| next.target == state.id);
            let (seq, part) = next.map_or((state.pending_seq, 0), |next| (next.message_seq, next.part));
            DeliveryRecorded { part, ..failure_record(state.id, seq, UndeliveredReason::Expired) }
        });
        match record {
            Some(record) => self.record_delivery(record, None),
            None => self.push_system(Audience::Staff, EventKind::Stopped { reason: StopReason::TimedOut }),
        }
    }
}

impl ChannelOutbox {
    /// The message whose status the receipt advances; for a watermark, the latest such message.
    fn message_advanced_by(&self, receipt: &ChannelReceipt) -> Option<&TrackedMessage> {
        let mut advanced = self.tracked.iter().filter(|tracked| tracked.is_advanced_by(receipt.status));
        if let Some(Correlation { seq, part }) = receipt.correlation {
            // The failure of an earlier attempt matters only for a part that was not resent.
            let still_applies = |tracked: &TrackedMessage| {
                receipt.status != ReceiptStatus::Failed || part < tracked.first_part
            };
            return advanced.find(|tracked| {
                tracked.send_position == seq || tracked.message_seq == seq && still_applies(tracked)
            });
        }
        let watermark = receipt.watermark.filter(|_| receipt.status != ReceiptStatus::Failed)?;
        advanced.rfind(|tracked| tracked.follows_watermarks() && tracked.earliest_accepted_at <= watermark)
    }
}
