//! Applies the events of delivery targets, and notes for every event which targets receive it.

use holdfast_base::types::{Audience, Seq};
use xxhash_rust::xxh3::xxh3_64;

use crate::session::event::{
    Actor, DeliveryOutcome, DeliveryRecorded, DeliveryStatus, DeliveryTargetAdded, Event, EventKind, Notice,
    ReceiptStatus, TargetId, TargetKind,
};
use crate::session::state::messaging::delivery::{
    ChannelOutbox, HeadProgress, QueuedMessage, TargetState, TrackedMessage, Undelivered,
};
use crate::session::state::messaging::sending::ChannelSender;
use crate::session::{ParkStage, Reader, Session};

/// Sent and failed messages whose status is kept. An older one gets no receipts and cannot be resent.
const TRACKED_MESSAGES_MAX: usize = 128;

impl Session {
    pub(super) fn apply_delivery(&mut self, event: &Event) {
        if let EventKind::DeliveryTargetAdded(added) = &event.kind {
            self.apply_target_added(event, added);
        } else if self.messaging.delivery.targets.is_empty() {
            return;
        } else if let EventKind::DeliveryTargetRemoved(removed) = &event.kind {
            self.messaging.delivery.targets.retain(|state| state.id != removed.target);
            if self.channel_target().is_none() {
                self.messaging.delivery.outbox = None;
            }
        } else if let EventKind::DeliveryRecorded(record) = &event.kind {
            self.apply_delivery_record(event, record);
        } else if let EventKind::DeliveryStatus(receipt) = &event.kind {
            self.apply_delivery_status(event, receipt);
        } else if let EventKind::ResendRequested(resend) = &event.kind {
            self.apply_resend(event, resend.seq);
        } else {
            self.update_reply_address(event);
        }
        for index in 0..self.messaging.delivery.targets.len() {
            if self.receives(&self.messaging.delivery.targets[index], event) {
                self.mark_pending(index, event);
            }
        }
    }

    fn target_mut(&mut self, id: TargetId) -> Option<&mut TargetState> {
        self.messaging.delivery.targets.iter_mut().find(|state| state.id == id)
    }

    fn apply_target_added(
        &mut self,
        event: &Event,
        DeliveryTargetAdded { id, target }: &DeliveryTargetAdded,
    ) {
        if let Some(known) = self.target_mut(*id) {
            return known.target.clone_from(target);
        }
        // A webhook also receives the events that precede its own in the first decision.
        let sent_seq = if target.kind == TargetKind::Webhook { Seq(0) } else { event.seq };
        let delivery = &mut self.messaging.delivery;
        delivery.last_target_id = delivery.last_target_id.max(*id);
        delivery.targets.reserve_exact(1);
        delivery.targets.push(TargetState {
            id: *id,
            target: target.clone(),
            pending_seq: event.seq,
            sent_seq,
        });
        if target.kind == TargetKind::Channel {
            delivery.outbox.get_or_insert_default();
        }
    }

    fn receives(&self, state: &TargetState, event: &Event) -> bool {
        let target = &state.target;
        match target.kind {
            TargetKind::Webhook => {
                event.kind.is_one_of(&target.event_types)
                    && Reader::for_webhook(target.sees_staff_events).may_see(event)
            }
            TargetKind::Channel => {
                let is_content = matches!(
                    event.kind,
                    EventKind::Message { .. } | EventKind::Notice(Notice::Url(_) | Notice::File { .. })
                );
                let customer = target.party.map(Actor::Party).filter(|customer| *customer != event.by);
                is_content
                    && !event.kind.meta().is_some_and(|meta| meta.is_from_channel())
                    && customer
                        .is_some_and(|actor| self.reader(&actor, false).is_ok_and(|own| own.may_see(event)))
            }
            // These depend on the customer's presence; see `notify`.
            TargetKind::Push | TargetKind::Email => false,
        }
    }

    fn joinable_bytes(&self, event: &Event) -> Option<u32> {
        if self.is_on_email() {
            return super::email::content_bytes(&event.kind);
        }
        let EventKind::Message { text, rich: None, meta: None } = &event.kind else { return None };
        u32::try_from(text.len())
            .ok()
            .filter(|_| matches!(self.sender_kind(&event.by), ChannelSender::Automatic))
    }

    /// An agent is the same author inside and outside the conversation. Flows and bots sign nothing.
    pub(in crate::session) fn email_author_hash(&self, by: &Actor) -> Option<u64> {
        let has_inbox = self.inbox().is_some() || self.channel().is_some_and(|origin| origin.topic.is_some());
        if !has_inbox || !self.is_on_email() || self.sender_kind(by) == ChannelSender::Automatic {
            return None;
        }
        let name = match by {
            Actor::Party(party) => self.present_party(*party)?.party.agent.as_ref()?.0.clone(),
            Actor::Staff(agent) => agent.0.clone(),
            Actor::Integration(key) => format!("key {key}"),
            Actor::System => return None,
        };
        Some(xxh3_64(name.as_bytes()))
    }

    fn mark_pending(&mut self, index: usize, event: &Event) {
        let joinable_bytes = self.joinable_bytes(event);
        let author_hash = self.email_author_hash(&event.by);
        let state = &mut self.messaging.delivery.targets[index];
        let before = std::mem::replace(&mut state.pending_seq, event.seq);
        match (state.target.kind, &mut self.messaging.delivery.outbox) {
            // The events in between are not for this webhook, so nobody needs to read them.
            (TargetKind::Webhook, _) if before <= state.sent_seq => {
                state.sent_seq = Seq(event.seq.0.saturating_sub(1));
            }
            (TargetKind::Channel, Some(outbox)) => {
                let mut queued =
                    QueuedMessage { joinable_bytes, author_hash, ..QueuedMessage::from_event(event) };
                let previous = outbox.queue.back();
                if let Some(part) =
                    previous.filter(|it| it.email_range.is_some_and(|(_, last)| event.seq <= last))
                {
                    (queued.email_range, queued.cc_hash) = (part.email_range, part.cc_hash);
                }
                outbox.enqueue(event, queued);
            }
            (TargetKind::Channel | TargetKind::Webhook | TargetKind::Push | TargetKind::Email, _) => {}
        }
    }

    fn update_reply_address(&mut self, event: &Event) {
        let Some(meta) =
            event.kind.meta().filter(|meta| !meta.is_sent_externally && meta.attachment_seq.is_none())
        else {
            return;
        };
        let channel =
            self.messaging.delivery.targets.iter_mut().find(|state| state.target.kind == TargetKind::Channel);
        let (Some(state), Some(outbox)) = (channel, &mut self.messaging.delivery.outbox) else { return };
        if let Some(address) = &meta.reply_address {
            state.target.address.clone_from(address);
        }
        if meta.provider_id.is_some() {
            outbox.last_inbound_id.clone_from(&meta.provider_id);
        }
        outbox.facts.extend(meta.facts.clone());
    }

    fn apply_delivery_record(&mut self, event: &Event, record: &DeliveryRecorded) {
        let delivery = &mut self.messaging.delivery;
        let Some(state) = delivery.targets.iter_mut().find(|state| state.id == record.target) else { return };
        if let (TargetKind::Channel, Some(outbox)) = (state.target.kind, &mut delivery.outbox) {
            // A message that is sent out of turn shared the request of the first one, and so used no quota.
            let is_joined = outbox.queue.front().is_some_and(|first| first.message_seq != record.seq);
            let history = self.messaging.sending.send_history.as_mut();
            if let Some(history) = history.filter(|_| is_joined && record.outcome == DeliveryOutcome::Sent) {
                history.sent_since_inbound = history.sent_since_inbound.saturating_sub(1);
            }
            outbox.apply_record(event, record);
            let unsettled = outbox.queue.front().map(|next| Seq(next.send_position.0.saturating_sub(1)));
            state.sent_seq = unsettled.unwrap_or(state.pending_seq);
        } else if record.outcome.is_final() {
            state.sent_seq = state.sent_seq.max(record.seq);
        }
        if record.outcome == DeliveryOutcome::Failed {
            self.record_failure(event, record.target);
        }
    }

    fn apply_delivery_status(&mut self, event: &Event, receipt: &DeliveryStatus) {
        let Some(outbox) = &mut self.messaging.delivery.outbox else { return };
        let named = outbox.find(receipt.seq).map_or(receipt.seq, |tracked| tracked.send_position);
        for tracked in &mut outbox.tracked {
            let is_covered = tracked.message_seq == receipt.seq
                || receipt.covers_earlier && tracked.send_position < named && tracked.follows_watermarks();
            if is_covered && tracked.is_advanced_by(receipt.status) {
                tracked.advance(receipt.status);
            }
        }
        if receipt.status == ReceiptStatus::Failed {
            self.record_failure(event, receipt.target);
        } else {
            self.forget_repaired_failures();
        }
    }

    fn apply_resend(&mut self, event: &Event, message_seq: Seq) {
        let channel =
            self.messaging.delivery.targets.iter_mut().find(|state| state.target.kind == TargetKind::Channel);
        let (Some(state), Some(outbox)) = (channel, &mut self.messaging.delivery.outbox) else { return };
        let mut queued = QueuedMessage { message_seq, ..QueuedMessage::from_event(event) };
        if let Some(tracked) = outbox.find(message_seq) {
            queued.next_part = tracked.failed_part.unwrap_or(0);
            queued.retries = if event.by == Actor::System { tracked.retries.saturating_add(1) } else { 0 };
            queued.had_unknown_outcome = tracked.latest_accepted_at.is_some();
            queued.email_range = tracked.email_range;
        }
        outbox.tracked.retain(|tracked| tracked.message_seq != message_seq);
        outbox.enqueue(event, queued);
        state.pending_seq = event.seq;
        self.forget_repaired_failures();
    }

    fn record_failure(&mut self, event: &Event, id: TargetId) {
        let Some(TargetState { target, .. }) = self.target(id) else { return };
        let kind = target.kind;
        let name = target.name.clone();
        if matches!(kind, TargetKind::Channel | TargetKind::Webhook) {
            self.messaging.delivery.undelivered.retain(|known| known.name != name);
            self.messaging.delivery.undelivered.push(Undelivered { name, failure_seq: event.seq });
        }
        self.park.has_delivery_failure |=
            self.is_parked() && matches!(kind, TargetKind::Channel | TargetKind::Email);
        let parked = self.park.current.as_mut().filter(|parking| parking.stage == ParkStage::Parked);
        if let Some(parking) =
            parked.filter(|parking| kind == TargetKind::Channel && !parking.is_woken_by_customer)
        {
            // The workbin row is replaced, because its key is never reused.
            (parking.is_woken_by_customer, parking.seq) = (true, event.seq);
        }
    }

    /// A channel is no longer undelivered once all of its failed messages were resent or turned out to be
    /// sent.
    fn forget_repaired_failures(&mut self) {
        let is_repaired =
            |outbox: &ChannelOutbox| outbox.tracked.iter().all(|known| known.failed_part.is_none());
        if self.messaging.delivery.undelivered.is_empty()
            || !self.messaging.delivery.outbox.as_deref().is_some_and(is_repaired)
        {
            return;
        }
        let name = self.channel_target().map(|state| state.target.name.clone());
        self.messaging.delivery.undelivered.retain(|known| Some(&known.name) != name.as_ref());
    }
}

impl ChannelOutbox {
    fn enqueue(&mut self, event: &Event, queued: QueuedMessage) {
        if self.queue.is_empty() {
            self.head_progress = HeadProgress::starting_at(event);
        }
        self.queue.push_back(queued);
    }

    fn apply_record(&mut self, event: &Event, record: &DeliveryRecorded) {
        let Some(index) = self.queue.iter().position(|queued| queued.message_seq == record.seq) else {
            return;
        };
        let queued = self.queue[index];
        let before = self.head_progress;
        let mut head = HeadProgress::starting_at(event);
        head.is_email_started = before.is_email_started && !record.outcome.is_final();
        match record.outcome {
            DeliveryOutcome::Retrying if event.audience == Audience::Nobody => head.is_email_started = true,
            DeliveryOutcome::Retrying => {
                let is_repeated = before.may_resend || record.possibly_duplicated;
                head = HeadProgress {
                    is_retrying: true,
                    is_outcome_unknown: before.is_outcome_unknown,
                    may_resend: is_repeated,
                    ..head
                };
            }
            DeliveryOutcome::Unknown => {
                head = HeadProgress { is_retrying: before.is_retrying, is_outcome_unknown: true, ..head };
            }
            DeliveryOutcome::Sent => {
                let joined_to = self.queue.front().filter(|_| index > 0).map(|first| first.send_position);
                let tracked = self.track(queued);
                tracked.joined_to = joined_to;
                tracked.status = tracked.status.max(Some(ReceiptStatus::Sent));
                tracked.is_split |= record.part > 0;
            }
            DeliveryOutcome::Failed => {
                self.track(queued).failed_part.get_or_insert(queued.next_part);
            }
            DeliveryOutcome::Skipped => {
                // The other messages of a canceled one's email may have arrived with it.
                let may_be_joined =
                    self.queue.get(1).is_some_and(|next| next.send_position < before.changed_seq);
                if before.is_email_started && before.is_outcome_unknown && may_be_joined {
                    head = before;
                }
            }
        }
        // A receipt or echo that confirms the only request leaves nothing unknown.
        let is_confirmed = record.outcome == DeliveryOutcome::Sent && !before.may_resend;
        if record.outcome.is_final()
            && (queued.had_unknown_outcome || index == 0 && before.is_outcome_unknown && !is_confirmed)
        {
            self.track(queued).latest_accepted_at = Some(event.at);
        }
        if record.outcome == DeliveryOutcome::Sent && record.has_more_parts {
            self.queue[index].next_part = record.part.saturating_add(1);
            head.is_retrying = before.is_retrying;
        } else if record.outcome.is_final() {
            self.queue.remove(index);
        }
        if index == 0 {
            self.head_progress = head;
        }
    }

    /// The entry of a message, which is added if it has none. Failed messages are forgotten last.
    fn track(&mut self, queued: QueuedMessage) -> &mut TrackedMessage {
        let QueuedMessage { message_seq, send_position, queued_at: at, .. } = queued;
        if let Some(index) = self.tracked.iter().position(|tracked| tracked.message_seq == message_seq) {
            return &mut self.tracked[index];
        }
        if self.tracked.len() >= TRACKED_MESSAGES_MAX {
            let mut older = self.tracked.iter().take(TRACKED_MESSAGES_MAX / 2);
            let oldest = older.position(|tracked| tracked.failed_part.is_none());
            self.tracked.remove(oldest.unwrap_or(0));
        }
        // A request with an unknown outcome may have been accepted before its latest record.
        let not_before =
            if self.head_progress.is_outcome_unknown { at } else { at.max(self.head_progress.changed_at) };
        let index = self.tracked.len();
        self.tracked.push_back(TrackedMessage {
            message_seq,
            send_position,
            earliest_accepted_at: not_before,
            status: None,
            failed_part: None,
            first_part: queued.next_part,
            retries: queued.retries,
            latest_accepted_at: None,
            is_split: false,
            joined_to: None,
            email_range: queued.email_range,
        });
        &mut self.tracked[index]
    }
}

impl QueuedMessage {
    fn from_event(event: &Event) -> Self {
        let envelope = event.kind.envelope();
        let bcc = envelope.map(|it| &it.bcc).filter(|bcc| !bcc.is_empty());
        let cc = event.kind.meta().and_then(|meta| meta.cc.as_ref()).or(bcc).map(|cc| xxh3_64(cc.as_bytes()));
        let email =
            envelope.map(|it| (event.seq, Seq(event.seq.0 + u64::from(it.part_count.saturating_sub(1)))));
        let message_seq = event.seq;
        let send_position = event.seq;
        let at = event.at;
        Self {
            message_seq,
            send_position,
            queued_at: at,
            next_part: 0,
            joinable_bytes: None,
            retries: 0,
            had_unknown_outcome: false,
            cc_hash: cc,
            author_hash: None,
            email_range: email,
        }
    }
}

impl HeadProgress {
    fn starting_at(event: &Event) -> Self {
        Self { changed_seq: event.seq, changed_at: event.at, ..Self::default() }
    }
}

impl TrackedMessage {
    fn advance(&mut self, status: ReceiptStatus) {
        if status == ReceiptStatus::Failed {
            self.failed_part = Some(0);
        } else if self.status.replace(status).is_none() {
            // It was recorded as failed because its outcome was unknown.
            self.failed_part = None;
        }
    }
}
