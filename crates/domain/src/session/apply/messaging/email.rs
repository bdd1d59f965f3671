//! Applies events to the state of a conversation that receives email.

use holdfast_base::types::{Audience, SessionId};

use crate::session::event::{Actor, Event, EventKind, MessageMeta, Notice, StepState, UndeliveredReason};
use crate::session::state::messaging::email::HANDED_OVER_RESULT;
use crate::session::state::messaging::sending::ChannelSender;
use crate::session::{Session, email};

/// Inline pictures that are recognized when they arrive again.
const KNOWN_PICTURES_MAX: usize = 64;

impl Session {
    pub(super) fn apply_email(&mut self, event: &Event) {
        if let (EventKind::UserdataChanged { set, .. }, Actor::System) = (&event.kind, &event.by)
            && let Some(copy) = set.get(email::FORWARDED_TO_KEY).filter(|id| SessionId::parse(id).is_some())
            && !self.messaging.forwards.contains(copy)
            && self.messaging.forwards.len() < email::FORWARDS_MAX
        {
            self.messaging.forwards.push(copy.clone());
        }
        if let Some(meta) = event.kind.meta().filter(|meta| meta.is_email() && !meta.is_sent_externally) {
            return self.apply_received_email(event, meta);
        }
        let is_reply = self.messaging.email.is_some()
            && matches!(event.kind, EventKind::Message { .. } | EventKind::Notice(Notice::File { .. }))
            && event.audience == Audience::All
            && self.sender_kind(&event.by) == ChannelSender::Agent;
        let Some(state) = self.messaging.email.as_deref_mut() else { return };
        state.has_skipped_auto_reply |= event.kind.meta().is_some_and(|meta| meta.skip_reason.is_some());
        if let EventKind::DeliveryRecorded(record) = &event.kind {
            state.has_skipped_auto_reply |=
                state.awaits_agent && record.reason == Some(UndeliveredReason::AutomaticLimit);
        }
        state.has_skipped_auto_reply &= !is_reply && !matches!(event.kind, EventKind::Assigned { .. });
        state.is_handed_over |= matches!(&event.kind, EventKind::Step { state: StepState::Done(result), .. } if result == HANDED_OVER_RESULT);
        if is_reply && std::mem::take(&mut state.awaits_agent) {
            self.allow_resume_emails();
        }
    }

    fn apply_received_email(&mut self, event: &Event, meta: &MessageMeta) {
        let party = self.resume_email_party();
        let emailed = self.last_emailed_seq();
        for customer in self.messaging.notify.customers.iter_mut().filter(|it| Some(it.party) == party) {
            customer.seen_seq = customer.seen_seq.max(emailed);
        }
        let state = self.messaging.email.get_or_insert_default();
        state.forbids_auto_reply =
            meta.facts.get(email::KIND_FACT).is_some_and(|kind| kind == email::KIND_UNATTENDED);
        state.has_received_personal_email |=
            meta.facts.get(email::KIND_FACT).is_some_and(|kind| kind == email::KIND_PERSONAL);
        state.is_machine_mail = meta.facts.contains_key(email::MACHINE_MAIL_FACT);
        (state.has_skipped_auto_reply, state.is_handed_over) = (false, false);
        if let EventKind::AttachmentPending(pending) = &event.kind {
            state.picture_hashes.extend(pending.media.details.get(email::PICTURE_HASH_DETAIL).cloned());
            let excess = state.picture_hashes.len().saturating_sub(KNOWN_PICTURES_MAX);
            state.picture_hashes.drain(..excess);
        }
        // Only once until an agent writes, or an unmarked responder and a flow would answer each other forever.
        if !std::mem::replace(&mut state.awaits_agent, true) {
            self.allow_resume_emails();
        }
    }

    fn allow_resume_emails(&mut self) {
        if let Some(emails) = self.messaging.notify.email.as_deref_mut() {
            (emails.sent_while_away, emails.skips_wait) = (0, true);
        }
    }
}

/// The size that an event adds to an email; `None` if it is skipped.
pub(super) fn content_bytes(kind: &EventKind) -> Option<u32> {
    if let EventKind::Notice(Notice::File { bytes, .. }) = kind {
        return Some(u32::try_from(*bytes).unwrap_or(u32::MAX));
    }
    let bytes = u32::try_from(kind.redactable_text().map_or(0, str::len)).ok();
    bytes.filter(|_| kind.meta().is_none_or(|meta| meta.skip_reason.is_none()))
}
