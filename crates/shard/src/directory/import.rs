//! Stores profiles, notes, items and links from another store. [`holdfast_domain::contact::import`] decides what a
//! repeated import may replace.

use holdfast_base::types::{ContactId, SessionId, Time};
use holdfast_domain::contact::import::{ContactImport, ContactImportOutcome, ProfileImport};
use holdfast_domain::contact::{ExternalItem, Link, scope};
use holdfast_store::contacts::rows;

use super::{Directory, DirectoryResult};

impl Directory {
    pub(super) async fn import(&self, request: &ContactImport) -> DirectoryResult<ContactImportOutcome> {
        match request {
            ContactImport::Profile(import) => self.import_profile(import).await,
            ContactImport::Item(item) => self.import_item(item).await,
            ContactImport::Link { session, link } => self.import_link(*session, link).await,
            ContactImport::Identify(session) => self.identify_imported(*session).await,
        }
    }

    /// The profile is stored before its notes, so that an erasure finds them, and again after them.
    async fn import_profile(&self, import: &ProfileImport) -> DirectoryResult<ContactImportOutcome> {
        let id = import.profile.id;
        let _subjects = self.lock_subjects(&[id.0], &import.profile.identifiers).await;
        let (_guard, _) = self.lock_candidates(&[id]).await?;
        let mut stored = self.services.contact_reader().profile(id).await?;
        let outcome = import.outcome(stored.as_ref());
        if !matches!(outcome, ContactImportOutcome::Added | ContactImportOutcome::Updated) {
            return Ok(outcome);
        }
        let changed = import.changed_at.min(self.services.runtime.now());
        if !import.notes.is_empty() || !import.deleted_notes.is_empty() {
            let incomplete = import.merged_with(stored.as_ref(), false);
            stored = Some(self.store_profile_as_of(stored.as_ref(), incomplete, changed).await?);
            self.write(import.deleted_notes.iter().map(|note| rows::delete_note(id, note.id)).collect())
                .await;
            self.write(import.notes.iter().map(|note| rows::put_note(id, note)).collect()).await;
        }
        if import.is_last_batch {
            let complete = import.merged_with(stored.as_ref(), true);
            self.store_profile_as_of(stored.as_ref(), complete, changed).await?;
        }
        Ok(outcome)
    }

    async fn import_item(&self, item: &ExternalItem) -> DirectoryResult<ContactImportOutcome> {
        let _subjects = self.lock_subjects(&[item.id.0.to_be_bytes()], &[]).await;
        let outcome = match self.services.contact_reader().item(item.id).await? {
            Some(stored) if stored != *item => return Ok(ContactImportOutcome::Conflict),
            Some(_) => ContactImportOutcome::Unchanged,
            None => ContactImportOutcome::Added,
        };
        let Some(_guard) = self.add_history(item.contact, &item.unit, item.at).await? else {
            return self.absence_reason(item.contact).await;
        };
        self.store_item(item).await?;
        Ok(outcome)
    }

    async fn import_link(&self, session: SessionId, link: &Link) -> DirectoryResult<ContactImportOutcome> {
        let _subjects = self.lock_subjects(&[session.0], &[]).await;
        let reader = self.services.contact_reader();
        let (Some(head), old) = reader.head_and_link(session).await? else {
            return Ok(ContactImportOutcome::Erased);
        };
        if old.as_ref().is_some_and(|old| !link.should_replace(old)) {
            return Ok(ContactImportOutcome::Unchanged);
        }
        // An earlier import without the contact identified the conversation here.
        if let Some(old) =
            old.as_ref().filter(|old| old.recent_requests.is_empty() && old.contact != link.contact)
            && reader.stored_contact(link.contact).await?.is_some()
        {
            self.leave_profile(&reader.session_facts(&head), old, false).await?;
        }
        let Some(_guard) = self.add_history(link.contact, &head.unit, head.started_at).await? else {
            return self.absence_reason(link.contact).await;
        };
        let conversation = reader.session_facts(&head);
        let link = link.merged_with(old.as_ref(), self.next_decision_position());
        self.store_moved_link(&conversation, link, old.as_ref().map(|it| it.contact)).await?;
        Ok(old.map_or(ContactImportOutcome::Added, |_| ContactImportOutcome::Updated))
    }

    async fn identify_imported(&self, session: SessionId) -> DirectoryResult<ContactImportOutcome> {
        let reader = self.services.contact_reader();
        let conversation = match reader.head_and_link(session).await? {
            (None, _) => return Ok(ContactImportOutcome::Erased),
            (Some(_), Some(_)) => return Ok(ContactImportOutcome::Unchanged),
            (Some(head), None) => reader.session_facts(&head),
        };
        let _subjects = self.lock_subjects(&[session.0], &conversation.identifiers).await;
        let link = self.ensure_link(&conversation, None, None).await?;
        Ok(link.map_or(ContactImportOutcome::Unchanged, |_| ContactImportOutcome::Added))
    }

    /// Locks a stored contact, and records that it has history in this unit and year.
    async fn add_history(
        &self,
        id: ContactId,
        unit: &str,
        at: Time,
    ) -> DirectoryResult<Option<super::locks::LockGuard<'_>>> {
        let (guard, mut found) = self.lock_candidates(&[id]).await?;
        let Some(before) = found.pop() else { return Ok(None) };
        let mut after = before.clone();
        let is_read_only = scope::is_read_only(&self.services.centers.current(), unit, &before);
        after.update_profile(id, |profile| {
            if is_read_only { profile.add_year(at) } else { profile.add_history(unit, at) }
        });
        self.store(Some(&before), after).await?;
        Ok(Some(guard))
    }

    /// Why there is no stored contact with this id. Only an erased one has a profile.
    async fn absence_reason(&self, id: ContactId) -> DirectoryResult<ContactImportOutcome> {
        let profile = self.services.contact_reader().profile(id).await?;
        Ok(profile.map_or(ContactImportOutcome::NoContact, |_| ContactImportOutcome::Erased))
    }
}
