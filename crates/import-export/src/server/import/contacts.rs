//! Imports contacts and their items through the contact directory.

use holdfast_domain::contact::import::{ContactImport, ContactImportOutcome, DeletedNote, ProfileImport};
use holdfast_domain::contact::{self, Contact, ContactRequest, ExternalItem, Note, limits};
use holdfast_shard_api::request::Request;

use super::{BatchImport, EntryError, ImportResult, rejected};
use crate::api::{EntryResult, Outcome};
use crate::body::ContactBody;
use crate::server::RecordsError;

/// The notes of one request to the directory, which must fit a message between nodes.
const NOTES_PER_REQUEST: usize = 128;

impl BatchImport<'_> {
    pub(super) async fn import_contact(&self, body: ContactBody) -> ImportResult {
        let (ContactBody { profile, changed_at, mut notes }, reader) = (body, self.records.router.contacts());
        if notes.len() > limits::NOTES_MAX || profile.erased {
            return Err(rejected("it has too many notes, or is marked as erased"));
        }
        let stored = reader.profile(profile.id).await?;
        let mut deleted = Vec::new();
        if let Some(stored) = &stored {
            let known = reader.notes(&Contact::single(stored.clone())).await?;
            let lacks = |list: &[Note], note: &Note| list.iter().all(|other| other.id != note.id);
            deleted.extend(
                known.iter().filter(|note| lacks(&notes, note)).map(|note| DeletedNote { id: note.id }),
            );
            notes.retain(|note| lacks(&known, note));
            if stored.has_all_content_of(&profile) && notes.is_empty() && deleted.is_empty() {
                return Ok(Outcome::Unchanged.into());
            }
        }
        let whole = ProfileImport { profile, changed_at, notes, is_last_batch: true, deleted_notes: deleted };
        ContactImport::Profile(Box::new(whole.clone())).validate(self.records.now()).map_err(rejected)?;
        if self.options.dry_run {
            return Ok(entry_result(whole.outcome(stored.as_ref())));
        }
        let (ProfileImport { profile, mut notes, deleted_notes: deleted, .. }, mut first) = (whole, None);
        loop {
            let batch = notes.split_off(notes.len().saturating_sub(NOTES_PER_REQUEST));
            let profile = profile.clone();
            let is_last = notes.is_empty();
            let deleted = deleted.clone();
            let import = ProfileImport {
                profile,
                changed_at,
                notes: batch,
                is_last_batch: is_last,
                deleted_notes: deleted,
            };
            let outcome = self.send_to_directory(ContactImport::Profile(Box::new(import))).await?;
            let first = *first.get_or_insert(outcome);
            if is_last {
                return Ok(entry_result(first));
            }
        }
    }

    pub(super) async fn import_item(&self, item: ExternalItem) -> ImportResult {
        let reader = self.records.router.contacts();
        let import = ContactImport::Item(Box::new(item.clone()));
        import.validate(self.records.now()).map_err(rejected)?;
        if item.unit.len() > crate::conversation::NAME_BYTES_MAX {
            return Err(rejected("the name of its unit is too long"));
        }
        if !self.options.dry_run {
            return Ok(entry_result(self.send_to_directory(import).await?));
        }
        Ok(entry_result(match reader.item(item.id).await? {
            Some(stored) if stored == item => ContactImportOutcome::Unchanged,
            Some(_) => ContactImportOutcome::Conflict,
            None if reader.profile(item.contact).await?.is_some_and(|known| known.erased) => {
                ContactImportOutcome::Erased
            }
            None => ContactImportOutcome::Added,
        }))
    }

    pub(super) async fn send_to_directory(
        &self,
        import: ContactImport,
    ) -> Result<ContactImportOutcome, EntryError> {
        if matches!(import, ContactImport::Link { .. }) {
            import.validate(self.records.now()).map_err(rejected)?;
        }
        let request = Request::Contact(Box::new(ContactRequest::Import(import)));
        match self.records.router.send(request).await?.into_contact()? {
            contact::DirectoryResponse::Imported(outcome) => Ok(outcome),
            contact::DirectoryResponse::Rejected(error) => Err(rejected(error)),
            _ => {
                Err(RecordsError::Unavailable("the contact directory gave another response".to_owned())
                    .into())
            }
        }
    }
}

fn entry_result(outcome: ContactImportOutcome) -> EntryResult {
    match outcome {
        ContactImportOutcome::Added => Outcome::Added.into(),
        ContactImportOutcome::Updated => Outcome::Updated.with_detail("the archive's copy is newer"),
        ContactImportOutcome::Unchanged => Outcome::Unchanged.into(),
        ContactImportOutcome::Erased => Outcome::Erased.into(),
        ContactImportOutcome::Conflict => {
            Outcome::Conflict.with_detail("this store has its own changes, which are kept")
        }
        ContactImportOutcome::NoContact => Outcome::Rejected.with_detail("its contact is missing"),
    }
}
