//! The unmasked text of recent messages, for staff in the conversation if `live = "staff"` is set. It exists
//! only in the owner's memory: it is never stored, and a takeover loses it.

use std::collections::VecDeque;
use std::sync::Arc;

use holdfast_base::limits;
use holdfast_base::types::{Role, Seq, Time};
use holdfast_domain::session::event::{Actor, Event};
use holdfast_domain::session::{Reader, Session};
use holdfast_shard_api::{Delivery, Mailbox, Principal, UnmaskedText};

/// The most recent originals, oldest first.
#[derive(Debug, Default)]
pub struct UnmaskedTexts(VecDeque<(Arc<Event>, UnmaskedText)>);

impl UnmaskedTexts {
    /// Keeps the original text of an event, and drops expired ones.
    pub fn insert(&mut self, event: &Arc<Event>, text: &str) {
        self.0.retain(|(_, original)| original.expires_at > event.at);
        if self.0.len() >= limits::UNMASKED_MESSAGES_MAX {
            self.0.pop_front();
        }
        let until = event.at.plus(limits::UNMASKED_VISIBLE_MS);
        self.0.push_back((
            event.clone(),
            UnmaskedText { seq: event.seq, expires_at: until, text: text.into() },
        ));
    }

    /// Drops the original text of a redacted event.
    pub fn remove(&mut self, seq: Seq) {
        self.0.retain(|(event, _)| event.seq != seq);
    }

    /// Sends the originals of the events in a range to a reader who may see them.
    pub fn send_range(
        &self,
        session: &Session,
        principal: &Principal,
        reader: &Reader,
        mailbox: &Mailbox,
        (from, upto): (Seq, Seq),
        now: Time,
    ) {
        let Actor::Staff(agent) = &principal.by else { return };
        let is_present = session
            .parties()
            .any(|(party, _)| party.agent.as_ref() == Some(agent) && party.role != Role::Bot);
        let shown = self.0.iter().filter(|(event, original)| {
            event.seq > from && event.seq <= upto && original.expires_at > now && reader.may_see(event)
        });
        for (_, original) in shown.filter(|_| is_present) {
            mailbox.put(Delivery::Unmasked { session: session.id(), original: original.clone() });
        }
    }
}
