//! Adds and removes tags, for staff, API keys, flows and bots.

use holdfast_base::types::Audience;
use holdfast_config::center::Center;

use crate::session::decide::{Caller, DecisionBuilder, Privilege};
use crate::session::event::{Actor, EventKind, TAGS_MAX, TagChange, TagScope};
use crate::session::{Rejection, Session};

impl Session {
    /// Rejects a change that names an unknown tag, or that both adds and removes one.
    pub(crate) fn check_tags(&self, change: &TagChange, center: &Center) -> Result<(), Rejection> {
        if change.add.iter().any(|tag| change.remove.contains(tag)) {
            return Err(Rejection::Malformed {
                field: "tag",
                requirement: "cannot be both added and removed",
            });
        }
        let is_known = |tag: &String| self.is_known_tag(tag, change.scope, center);
        if change.add.iter().chain(&change.remove).all(is_known) { Ok(()) } else { Err(Rejection::NoTag) }
    }

    /// A tag that has left the configuration stays on the conversation, and can still be removed.
    fn is_known_tag(&self, tag: &String, of: TagScope, center: &Center) -> bool {
        center.tags.get(tag).is_some_and(|known| known.is_for(self.unit()))
            || of == TagScope::Conversation && self.tags.names.contains(tag)
    }

    /// The part of a change that has an effect, and how many tags it may add. A contact's tags can change
    /// elsewhere, so the contact directory decides that for them.
    fn effective_tag_change(&self, change: &TagChange, center: &Center) -> (TagChange, usize) {
        let is_contact = change.scope == TagScope::Contact;
        let select = |tags: &[String], is_set: bool| {
            let mut selected = Vec::new();
            for tag in tags.iter().filter(|tag| self.is_known_tag(tag, change.scope, center)) {
                if (is_contact || self.tags.names.contains(tag) == is_set) && !selected.contains(tag) {
                    selected.push(tag.clone());
                }
            }
            selected
        };
        let add = select(&change.add, false);
        let remove = select(&change.remove, true);
        let kept = if is_contact { 0 } else { self.tags.names.len() - remove.len() };
        (TagChange { scope: change.scope, add, remove }, TAGS_MAX.saturating_sub(kept))
    }
}

impl DecisionBuilder<'_> {
    /// Staff and API keys tag the conversation here, and its contact through the contact directory.
    pub(crate) fn change_tags(&mut self, caller: &Caller<'_>, change: &TagChange) -> Result<(), Rejection> {
        if matches!(caller.privilege, Privilege::Customer | Privilege::Bot)
            || change.scope == TagScope::Contact
        {
            return Err(Rejection::NotAllowed);
        }
        self.state.check_may_edit(caller)?;
        self.state.check_tags(change, self.rules.center)?;
        let (change, room) = self.state.effective_tag_change(change, self.rules.center);
        if change.add.len() > room {
            return Err(Rejection::TooLarge { field: "tags", limit: TAGS_MAX as u64 });
        }
        self.push_tags(caller.by.clone(), caller.staff_audience(), change);
        Ok(())
    }

    /// Tags for a flow or a bot, where nobody would receive a rejection. Tags of another unit and those
    /// beyond the limit are dropped, and a contact is tagged only for a verified customer.
    pub(crate) fn tag_automatically(&mut self, by: Actor, change: &TagChange) {
        let is_verified =
            self.state.contact.identification.as_ref().is_some_and(|link| link.disclosed_data().is_some());
        if change.scope == TagScope::Contact && !is_verified {
            return;
        }
        let (mut change, room) = self.state.effective_tag_change(change, self.rules.center);
        change.add.truncate(room);
        self.push_tags(by, Audience::Staff, change);
    }

    fn push_tags(&mut self, by: Actor, audience: Audience, change: TagChange) {
        if !change.add.is_empty() || !change.remove.is_empty() {
            self.push(by, audience, EventKind::TagsChanged(change));
        }
    }
}
