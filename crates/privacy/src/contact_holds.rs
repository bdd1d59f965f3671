//! The changes that a contact's hold forbids: those that delete its data, or take data out of the hold.

use std::collections::BTreeMap;

use holdfast_base::types::{ContactId, SessionId};
use holdfast_domain::contact::{Change, Contact, Identifier};

use crate::rows::HoldTarget;
use crate::{Privacy, Result};

/// The contacts that holds named at one moment.
pub struct ContactHolds {
    privacy: Privacy,
    held_contacts: Vec<ContactId>,
    /// The conversations that have a hold of their own.
    held_sessions: Vec<SessionId>,
}

impl Privacy {
    /// Reads the holds once, for any number of changes.
    pub async fn contact_holds(&self) -> Result<ContactHolds> {
        let mut holds =
            ContactHolds { privacy: self.clone(), held_contacts: Vec::new(), held_sessions: Vec::new() };
        for hold in self.active_holds().await?.iter() {
            match hold.target {
                HoldTarget::Contact { contact } => holds.held_contacts.push(contact),
                HoldTarget::Session { session } => holds.held_sessions.push(session),
                HoldTarget::Service { .. } => {}
            }
        }
        Ok(holds)
    }
}

impl ContactHolds {
    /// Whether a hold forbids the change. One that is already applied is not forbidden, so a retry succeeds.
    pub async fn forbids(&self, change: &Change) -> Result<bool> {
        if self.held_contacts.is_empty() {
            return Ok(false);
        }
        Ok(match change {
            Change::DeleteNote { contact, .. } => self.held_contact(*contact).await?.is_some(),
            Change::Edit { contact, edit, .. } => self.held_contact(*contact).await?.is_some_and(|held| {
                let attributes = held.attributes();
                let identifiers = held.identifiers();
                let is_stored = |removed: &Identifier| {
                    held.has_identifier(removed)
                        || identifiers
                            .iter()
                            .any(|own| (own.kind, &own.value) == (removed.kind, &removed.value))
                };
                overwrites(&held, &edit.set)
                    || edit.remove.iter().any(|key| attributes.contains_key(key))
                    || edit.remove_identifiers.iter().any(is_stored)
            }),
            Change::Split { contact, member } => self.held_contact(*contact).await?.is_some_and(|held| {
                let both_stay_held =
                    self.held_contacts.contains(member) && self.held_contacts.contains(&held.id());
                *member != held.id() && held.profile(*member).is_some() && !both_stay_held
            }),
            Change::Relink { conversation, contact, identifiers } => {
                !self.held_sessions.contains(&conversation.session)
                    && self.may_escape_hold(conversation.session, *contact, identifiers).await?
            }
            Change::ImportRow(row) => {
                let holders = self.privacy.contacts().holders(&row.identifiers).await?;
                let found = row.find_in_unit(&self.privacy.source.center(), &holders);
                matches!(found, Ok(Some(found)) if self.covers(found) && overwrites(found, &row.attributes))
            }
            // A merge keeps both profiles, and extends the hold.
            Change::FindOrCreate { .. }
            | Change::AddNote { .. }
            | Change::AddNoteViaSession { .. }
            | Change::Merge { .. }
            | Change::AddItem { .. }
            | Change::SetReplyAddress { .. }
            | Change::Block { .. } => false,
        })
    }

    /// Whether a new link may take a conversation from its held contact.
    async fn may_escape_hold(
        &self,
        session: SessionId,
        target: Option<ContactId>,
        identifiers: &[Identifier],
    ) -> Result<bool> {
        let reader = self.privacy.contacts();
        // The hold of a conversation's own contact covers it under any link.
        let Some(link) = reader.link(session).await? else { return Ok(false) };
        let Some(held) = self.held_contact(link.contact).await? else { return Ok(false) };
        if let Some(target) = target {
            return Ok(held.profile(target).is_none());
        }
        let holders = reader.holders(identifiers).await?;
        let is_only_match =
            holders.iter().all(|holder| holder.id() == held.id()) && held.accepts_lookup(identifiers);
        Ok(!(is_only_match && identifiers.first().is_some_and(|strongest| held.has_identifier(strongest))))
    }

    async fn held_contact(&self, id: ContactId) -> Result<Option<Contact>> {
        Ok(self.privacy.contacts().contact(id).await?.filter(|contact| self.covers(contact)))
    }

    fn covers(&self, contact: &Contact) -> bool {
        contact.profiles().iter().any(|profile| self.held_contacts.contains(&profile.id))
    }
}

fn overwrites(contact: &Contact, values: &BTreeMap<String, String>) -> bool {
    contact.attributes().iter().any(|(key, stored)| values.get(key).is_some_and(|value| value != stored))
}
