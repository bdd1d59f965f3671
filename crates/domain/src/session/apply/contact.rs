//! Applies the link to a contact, and tracks what the contact directory has yet to learn.

use holdfast_base::types::Seq;

use crate::session::Session;
use crate::session::event::{Actor, Event, EventKind, Identified, Notice, TagChange, TagScope};
use crate::session::state::contact::{ContactState, IDENTIFYING};

impl Session {
    pub(super) fn apply_contact(&mut self, event: &Event) {
        let is_from_channel = self.channel_party().is_some_and(|party| event.by == Actor::Party(party));
        let contact = &mut self.contact;
        if let EventKind::Identified(link) = &event.what {
            contact.confirm(link);
        } else if let EventKind::TagsChanged(change) = &event.what
            && change.of == TagScope::Contact
        {
            contact.change_tags(event.seq, change);
        } else if is_from_channel && matches!(event.what, EventKind::Notice(Notice::Nick(_))) {
            contact.late_value = Some(event.seq);
        } else if let EventKind::Data { set, .. } = &event.what
            && IDENTIFYING.iter().any(|(_, key)| set.contains_key(*key))
        {
            if contact.link.as_ref().is_some_and(|link| link.is_linked()) {
                contact.late_value = Some(event.seq);
            } else {
                contact.late_identifier = Some((event.at, event.seq));
            }
        }
    }
}

impl ContactState {
    fn confirm(&mut self, link: &Identified) {
        let settled = self.late_identifier.take_if(|(_, seq)| link.is_linked() || *seq <= link.covers);
        self.late_value = self.late_value.max(settled.map(|(_, seq)| seq));
        self.pending_tags.take_if(|tags| tags.seq <= link.covers);
        self.late_value.take_if(|seq| *seq <= link.covers);
        self.link = Some(Box::new(link.clone()));
    }

    fn change_tags(&mut self, seq: Seq, change: &TagChange) {
        let pending = self.pending_tags.get_or_insert_default();
        let is_untouched = |tag: &String| !change.add.contains(tag) && !change.remove.contains(tag);
        pending.seq = seq;
        pending.add.retain(is_untouched);
        pending.add.extend_from_slice(&change.add);
        pending.remove.retain(is_untouched);
        pending.remove.extend_from_slice(&change.remove);
    }
}
