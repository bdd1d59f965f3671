//! Applies events to the state of the rules for sending on a channel.

use crate::session::Session;
use crate::session::event::{
    AUTOMATIC_MESSAGE_RATE_MAX, Actor, DeliveryOutcome, DeliveryRecorded, DeliveryStatus, Event, EventKind,
    Reaction, UndeliveredReason,
};
use crate::session::state::messaging::email::AUTOMATIC_EMAIL_RATE_MAX;
use crate::session::state::messaging::sending::ChannelSender;

impl Session {
    pub(super) fn apply_sending(&mut self, event: &Event) {
        if let EventKind::Created(init) = &event.kind {
            self.messaging.sending.send_history =
                init.channel.as_ref().map(|channel| Box::new(channel.send_history));
        } else if let EventKind::OptOutChanged(change) = &event.kind {
            self.messaging.sending.opted_out = change.opted_out;
        } else if self.messaging.sending.send_history.is_some() {
            self.messaging.sending.opted_out |= is_opt_out_failure(&event.kind);
            self.update_send_history(event);
        }
    }

    fn update_send_history(&mut self, event: &Event) {
        let is_from_customer = self.channel_party().is_some_and(|party| event.by == Actor::Party(party));
        let sender = self.channel_sender(&event.by, event.audience, &event.kind);
        let batch = sender.and_then(|_| self.last_batch());
        let sending = &mut self.messaging.sending;
        let Some(history) = &mut sending.send_history else { return };
        if is_from_customer && opens_window(&event.kind) {
            // The provider counts from its own time, and its message may have arrived much later.
            let at = event
                .kind
                .meta()
                .and_then(|meta| meta.provider_sent_at)
                .map_or(event.at, |at| at.min(event.at));
            (history.last_inbound_at, history.sent_since_inbound) =
                (history.last_inbound_at.max(Some(at)), 0);
        }
        if sender.is_some() || matches!(event.kind, EventKind::ResendRequested(_)) {
            history.sent_since_inbound = history.sent_since_inbound.saturating_add(1);
        }
        if event.kind.is_template() {
            sending.last_template_seq = event.seq;
        }
        match sender {
            Some(ChannelSender::Agent) => history.automatic_count = 0,
            Some(ChannelSender::Automatic) => match batch.map(|batch| batch.message_count) {
                None => history.count_automatic(AUTOMATIC_MESSAGE_RATE_MAX.1, event.at),
                Some(1) => history.count_automatic(AUTOMATIC_EMAIL_RATE_MAX.1, event.at),
                Some(_) => {}
            },
            Some(ChannelSender::ApiKey) | None => {}
        }
    }
}

const fn opens_window(kind: &EventKind) -> bool {
    matches!(
        kind,
        EventKind::Message { .. }
            | EventKind::AttachmentPending(_)
            | EventKind::Reaction(Reaction { emoji: Some(_), .. })
    )
}

const fn is_opt_out_failure(kind: &EventKind) -> bool {
    matches!(
        kind,
        EventKind::DeliveryRecorded(DeliveryRecorded {
            outcome: DeliveryOutcome::Failed,
            reason: Some(UndeliveredReason::OptedOut),
            ..
        }) | EventKind::DeliveryStatus(DeliveryStatus { reason: Some(UndeliveredReason::OptedOut), .. })
    )
}
