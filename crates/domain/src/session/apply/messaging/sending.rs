//! Applies events to the state of the rules for sending on a channel.

use crate::session::Session;
use crate::session::event::{
    AUTOMATIC_MESSAGES, Actor, DeliveryOutcome, DeliveryReason, DeliveryRecorded, DeliveryStatus, Event,
    EventKind, Reaction,
};
use crate::session::state::messaging::email::AUTOMATIC_EMAILS;
use crate::session::state::messaging::sending::Sender;

impl Session {
    pub(super) fn apply_sending(&mut self, event: &Event) {
        if let EventKind::Created(init) = &event.what {
            self.messaging.sending.history = init.channel.as_ref().map(|channel| Box::new(channel.history));
        } else if let EventKind::OptOutChanged(change) = &event.what {
            self.messaging.sending.opted_out = change.opted_out;
        } else if self.messaging.sending.history.is_some() {
            self.messaging.sending.opted_out |= reports_opt_out(&event.what);
            self.update_send_history(event);
        }
    }

    fn update_send_history(&mut self, event: &Event) {
        let is_customers = self.channel_party().is_some_and(|party| event.by == Actor::Party(party));
        let sender = self.channel_sender(&event.by, event.audience, &event.what);
        let batch = sender.and_then(|_| self.last_batch());
        let sending = &mut self.messaging.sending;
        let Some(history) = &mut sending.history else { return };
        if is_customers && opens_window(&event.what) {
            // The provider counts from its own time, and its message may have arrived much later.
            let at = event.what.meta().and_then(|meta| meta.sent_at).map_or(event.at, |at| at.min(event.at));
            (history.last_inbound, history.sent) = (history.last_inbound.max(Some(at)), 0);
        }
        if sender.is_some() || matches!(event.what, EventKind::ResendRequested(_)) {
            history.sent = history.sent.saturating_add(1);
        }
        if event.what.is_template() {
            sending.last_template = event.seq;
        }
        match sender {
            Some(Sender::Agent) => history.automatic = 0,
            Some(Sender::Automatic) => match batch.map(|batch| batch.messages) {
                None => history.count_automatic(AUTOMATIC_MESSAGES.1, event.at),
                Some(1) => history.count_automatic(AUTOMATIC_EMAILS.1, event.at),
                Some(_) => {}
            },
            Some(Sender::Other) | None => {}
        }
    }
}

const fn opens_window(what: &EventKind) -> bool {
    matches!(
        what,
        EventKind::Message { .. }
            | EventKind::AttachmentPending(_)
            | EventKind::Reaction(Reaction { emoji: Some(_), .. })
    )
}

/// Whether the provider rejected a message because the customer has opted out.
const fn reports_opt_out(what: &EventKind) -> bool {
    matches!(
        what,
        EventKind::DeliveryRecorded(DeliveryRecorded {
            outcome: DeliveryOutcome::Failed,
            reason: Some(DeliveryReason::OptedOut),
            ..
        }) | EventKind::DeliveryStatus(DeliveryStatus { reason: Some(DeliveryReason::OptedOut), .. })
    )
}
