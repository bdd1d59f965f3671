//! Tracks what notified customers have not seen, and makes that pending for their push and email targets.

use holdfast_base::types::{Audience, PartyId, Role, Seq};

use crate::session::event::{
    Actor, DeliveryOutcome, DeliveryTargetAdded, Event, EventKind, LeaveReason, Notice, TargetKind,
    TargetRemoval,
};
use crate::session::state::messaging::notify::{
    NotifiedCustomer, OPENING_HOLD_MS, REMOVED_EMAIL_KEY, ResumeEmailState,
};
use crate::session::{Phase, Session};

impl Session {
    pub(super) fn apply_notify(&mut self, event: &Event) {
        if let EventKind::DeliveryTargetAdded(added) = &event.kind {
            self.start_notifying(event, added);
        }
        if self.messaging.notify.customers.is_empty() {
            return;
        }
        self.count_emails(event);
        self.hold_email_after_greeting(event);
        self.forget_wrong_recipient(event);
        let mut customers = std::mem::take(&mut self.messaging.notify.customers);
        customers.retain_mut(|customer| {
            let stays = customer.track_event(event);
            // No `back` follows the close, so a receipt or an answer to the survey is the only sign of a return.
            let has_returned = self.phase != Phase::Online && event.by == Actor::Party(customer.party);
            if has_returned && let EventKind::Notice(Notice::Read(seq)) = event.kind {
                customer.seen_seq = customer.seen_seq.max(seq);
            } else {
                customer.is_away &= !has_returned;
            }
            self.update_pending(customer, event);
            stays
        });
        self.messaging.notify.customers = customers;
    }

    fn start_notifying(&mut self, event: &Event, DeliveryTargetAdded { id, target }: &DeliveryTargetAdded) {
        let Some(party) = target.party.filter(|party| target.notifies(*party)) else { return };
        if self.notified_customer(party).is_none() {
            let is_away = self.present_party(party).is_some_and(|here| here.away_since.is_some());
            let customer = NotifiedCustomer {
                party,
                seen_seq: event.seq,
                last_message_seq: Seq(0),
                last_event_seq: Seq(0),
                is_away,
            };
            self.messaging.notify.customers.reserve_exact(1);
            self.messaging.notify.customers.push(customer);
        }
        if target.kind == TargetKind::Email {
            let emails = ResumeEmailState {
                party,
                target: *id,
                sent_while_away: 0,
                last_sent_at: None,
                is_unsubscribed: false,
                skips_wait: false,
                held_until: None,
            };
            let emails = self.messaging.notify.email.get_or_insert_with(|| Box::new(emails));
            let is_new = std::mem::replace(&mut emails.target, *id) != *id;
            // A corrected address also gets what was written while there was no target.
            if is_new && self.data.contains_key(REMOVED_EMAIL_KEY) {
                let targets = self.messaging.delivery.targets.iter_mut();
                targets.filter(|state| state.id == *id).for_each(|state| state.sent_seq = Seq(0));
            }
        }
    }

    /// When staff correct the address, what its owner received, read or unsubscribed from no longer counts.
    fn forget_wrong_recipient(&mut self, event: &Event) {
        if !matches!(&event.kind, EventKind::UserdataChanged { set, .. } if set.contains_key(REMOVED_EMAIL_KEY))
        {
            return;
        }
        let is_customer =
            |party| self.present_party(party).is_none_or(|here| here.party.role == Role::Customer);
        if matches!(event.by, Actor::Party(party) if is_customer(party)) {
            return;
        }
        let notify = &mut self.messaging.notify;
        let Some(emails) = &mut notify.email else { return };
        (emails.sent_while_away, emails.is_unsubscribed, emails.skips_wait) = (0, false, true);
        let customer = notify.customers.iter_mut().find(|customer| customer.party == emails.party);
        if let Some(customer) = customer.filter(|_| emails.last_sent_at.is_some()) {
            (customer.seen_seq, customer.last_message_seq) = (Seq(0), event.seq);
        }
    }

    fn hold_email_after_greeting(&mut self, event: &Event) {
        let is_reply = event.audience == Audience::All && is_message(&event.kind);
        if self.messaging.notify.email.is_none() || !is_reply || self.acting_agent(&event.by).is_none() {
            return;
        }
        let is_opening = matches!(&event.kind, EventKind::Message { text, .. }
            if text.trim_end().ends_with([',', ':', '，', '、', '،']) || self.is_greeting(text));
        if let Some(emails) = &mut self.messaging.notify.email {
            emails.held_until = is_opening.then(|| event.at.plus(OPENING_HOLD_MS));
        }
    }

    fn count_emails(&mut self, event: &Event) {
        let Some(emails) = &mut self.messaging.notify.email else { return };
        if let EventKind::DeliveryRecorded(record) = &event.kind
            && record.target == emails.target
            && matches!(record.outcome, DeliveryOutcome::Sent | DeliveryOutcome::Failed)
        {
            (emails.sent_while_away, emails.last_sent_at, emails.skips_wait) =
                (emails.sent_while_away.saturating_add(1), Some(event.at), false);
        } else if let EventKind::DeliveryTargetRemoved(removed) = &event.kind {
            emails.is_unsubscribed |=
                removed.target == emails.target && removed.reason == TargetRemoval::CustomerRequest;
        } else if matches!(event.kind, EventKind::Returned(party) if party == emails.party) {
            emails.sent_while_away = 0;
        } else if matches!(event.kind, EventKind::Closed { .. }) {
            emails.skips_wait = true;
        }
    }

    /// What is pending follows from the customer's state, so a return cancels it.
    fn update_pending(&mut self, customer: &NotifiedCustomer, event: &Event) {
        let is_removal = matches!(event.kind, EventKind::MessageDeleted(_) | EventKind::FileDeleted { .. });
        let targets = self.messaging.delivery.targets.iter_mut();
        for state in targets.filter(|state| state.target.notifies(customer.party)) {
            let latest = if state.target.is_payload_push() {
                customer.last_event_seq
            } else {
                customer.last_message_seq
            };
            let is_unseen = customer.is_away && latest > customer.seen_seq;
            state.pending_seq =
                if latest <= state.sent_seq || !is_unseen && !state.target.is_pushed_while_present() {
                    state.sent_seq
                } else if is_removal {
                    // The notification must cover this event, to omit its message.
                    event.seq
                } else {
                    state.pending_seq.max(latest)
                };
        }
    }
}

impl NotifiedCustomer {
    /// Returns false if the customer has left while the chat continues.
    fn track_event(&mut self, event: &Event) -> bool {
        if is_visible(event, self.party) && is_chat_event(&event.kind) {
            self.last_event_seq = event.seq;
            if is_message(&event.kind) && event.by != Actor::Party(self.party) {
                self.last_message_seq = event.seq;
            }
        }
        if let EventKind::Away { party, seen_seq } = event.kind
            && party == self.party
        {
            // Without `seen_seq`, the customer had no target.
            (self.is_away, self.seen_seq) = (true, self.seen_seq.max(seen_seq.unwrap_or(event.seq)));
        } else if matches!(event.kind, EventKind::Returned(party) if party == self.party) {
            self.is_away = false;
        } else if let EventKind::Left { party, reason, .. } = event.kind
            && party == self.party
            && !matches!(reason, LeaveReason::ChatClosed | LeaveReason::Idle)
        {
            (self.is_away, self.last_event_seq) = (false, Seq(0));
            return false;
        }
        true
    }
}

fn is_visible(event: &Event, customer: PartyId) -> bool {
    event.audience == Audience::All || event.audience == Audience::Only(customer)
}

const fn is_message(kind: &EventKind) -> bool {
    matches!(kind, EventKind::Message { .. } | EventKind::Notice(Notice::File { .. } | Notice::Url(_)))
}

/// Whether a GMS client may be shown it.
const fn is_chat_event(kind: &EventKind) -> bool {
    is_message(kind)
        || matches!(
            kind,
            EventKind::Joined(_)
                | EventKind::Left { .. }
                | EventKind::Notice(Notice::NickChanged(_) | Notice::Custom { .. })
                | EventKind::FileDeleted { .. }
                | EventKind::IdleAlert { .. }
                | EventKind::Closed { .. }
        )
}
