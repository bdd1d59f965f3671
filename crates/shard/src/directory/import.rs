//! Stores profiles, notes, items and links from another store. [`holdfast_domain::contact::import`] decides what a
//! repeated import may replace.

use holdfast_base::types::{ContactId, SessionId, Time};
use holdfast_domain::contact::import::{ContactImport, ContactImported, ProfileImport};
use holdfast_domain::contact::{Item, Link, scope};
use holdfast_store::contacts::rows;

use super::{Attempt, Directory};

impl Directory {
    pub(super) async fn import(&self, request: &ContactImport) -> Attempt<ContactImported> {
        match request {
            ContactImport::Profile(import) => self.import_profile(import).await,
            ContactImport::Item(item) => self.import_item(item).await,
            ContactImport::Link { session, link } => self.import_link(*session, link).await,
            ContactImport::Identify(session) => self.identify_imported(*session).await,
        }
    }

    /// The profile is stored before its notes, so that an erasure finds them, and again after them.
    async fn import_profile(&self, import: &ProfileImport) -> Attempt<ContactImported> {
        let id = import.profile.id;
        let _subjects = self.lock_subjects(&[id.0], &import.profile.identifiers).await;
        let (_guard, _) = self.lock_candidates(&[id]).await?;
        let mut stored = self.services.contacts().profile(id).await?;
        let outcome = import.outcome(stored.as_ref());
        if !matches!(outcome, ContactImported::Added | ContactImported::Updated) {
            return Ok(outcome);
        }
        let changed = import.changed.min(self.services.runtime.now());
        if !import.notes.is_empty() || !import.deleted.is_empty() {
            let incomplete = import.profile_over(stored.as_ref(), false);
            stored = Some(self.store_profile_as_of(stored.as_ref(), incomplete, changed).await?);
            self.write(import.deleted.iter().map(|note| rows::delete_note(id, note.id)).collect()).await;
            self.write(import.notes.iter().map(|note| rows::put_note(id, note)).collect()).await;
        }
        if import.is_last {
            let complete = import.profile_over(stored.as_ref(), true);
            self.store_profile_as_of(stored.as_ref(), complete, changed).await?;
        }
        Ok(outcome)
    }

    async fn import_item(&self, item: &Item) -> Attempt<ContactImported> {
        let _subjects = self.lock_subjects(&[item.id.0.to_be_bytes()], &[]).await;
        let outcome = match self.services.contacts().item(item.id).await? {
            Some(stored) if stored != *item => return Ok(ContactImported::Conflict),
            Some(_) => ContactImported::Unchanged,
            None => ContactImported::Added,
        };
        let Some(_guard) = self.add_history(item.contact, &item.unit, item.at).await? else {
            return self.absence(item.contact).await;
        };
        self.store_item(item).await?;
        Ok(outcome)
    }

    async fn import_link(&self, session: SessionId, link: &Link) -> Attempt<ContactImported> {
        let _subjects = self.lock_subjects(&[session.0], &[]).await;
        let reader = self.services.contacts();
        let (Some(head), old) = reader.head_and_link(session).await? else {
            return Ok(ContactImported::Erased);
        };
        if old.as_ref().is_some_and(|old| !link.replaces(old)) {
            return Ok(ContactImported::Unchanged);
        }
        // An earlier import without the contact identified the conversation here.
        if let Some(old) = old.as_ref().filter(|old| old.requests.is_empty() && old.contact != link.contact)
            && reader.stored_contact(link.contact).await?.is_some()
        {
            self.leave_profile(&reader.conversation(&head), old, false).await?;
        }
        let Some(_guard) = self.add_history(link.contact, &head.unit, head.started).await? else {
            return self.absence(link.contact).await;
        };
        let conversation = reader.conversation(&head);
        let link = link.imported(old.as_ref(), self.next_decision());
        self.store_moved_link(&conversation, link, old.as_ref().map(|it| it.contact)).await?;
        Ok(old.map_or(ContactImported::Added, |_| ContactImported::Updated))
    }

    async fn identify_imported(&self, session: SessionId) -> Attempt<ContactImported> {
        let reader = self.services.contacts();
        let conversation = match reader.head_and_link(session).await? {
            (None, _) => return Ok(ContactImported::Erased),
            (Some(_), Some(_)) => return Ok(ContactImported::Unchanged),
            (Some(head), None) => reader.conversation(&head),
        };
        let _subjects = self.lock_subjects(&[session.0], &conversation.identifiers).await;
        let link = self.ensure_link(&conversation, None, None).await?;
        Ok(link.map_or(ContactImported::Unchanged, |_| ContactImported::Added))
    }

    /// Locks a stored contact, and records that it has history in this unit and year.
    async fn add_history(
        &self,
        id: ContactId,
        unit: &str,
        at: Time,
    ) -> Attempt<Option<super::locks::Guard<'_>>> {
        let (guard, mut found) = self.lock_candidates(&[id]).await?;
        let Some(before) = found.pop() else { return Ok(None) };
        let mut after = before.clone();
        let is_read_only = scope::is_read_only(&self.services.centers.current(), unit, &before);
        after.update(
            id,
            |profile| if is_read_only { profile.add_year(at) } else { profile.add_history(unit, at) },
        );
        self.store(Some(&before), after).await?;
        Ok(Some(guard))
    }

    /// Why there is no stored contact with this id. Only an erased one has a profile.
    async fn absence(&self, id: ContactId) -> Attempt<ContactImported> {
        let profile = self.services.contacts().profile(id).await?;
        Ok(profile.map_or(ContactImported::NoContact, |_| ContactImported::Erased))
    }
}
