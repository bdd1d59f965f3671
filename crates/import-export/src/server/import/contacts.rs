//! Imports contacts and their items through the contact directory.

use holdfast_domain::contact::import::{ContactImport, ContactImported, DeletedNote, ProfileImport};
use holdfast_domain::contact::{self, Contact, ContactRequest, Item, Note, limits};
use holdfast_shard_api::request::Request;

use super::{Failure, Import, Imported, rejected};
use crate::api::{EntryResult, Outcome};
use crate::body::ContactBody;
use crate::server::RecordsError;

/// The notes of one request to the directory, which must fit a message between nodes.
const NOTES_AT_ONCE: usize = 128;

impl Import<'_> {
    pub(super) async fn contact(&self, body: ContactBody) -> Imported {
        let (ContactBody { profile, changed, mut notes }, reader) = (body, self.records.router.contacts());
        if notes.len() > limits::NOTES || profile.erased {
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
            if stored.covers(&profile) && notes.is_empty() && deleted.is_empty() {
                return Ok(Outcome::Unchanged.into());
            }
        }
        let whole = ProfileImport { profile, changed, notes, is_last: true, deleted };
        ContactImport::Profile(Box::new(whole.clone())).validate(self.records.now()).map_err(rejected)?;
        if self.options.dry_run {
            return Ok(result(whole.outcome(stored.as_ref())));
        }
        let (ProfileImport { profile, mut notes, deleted, .. }, mut first) = (whole, None);
        loop {
            let some = notes.split_off(notes.len().saturating_sub(NOTES_AT_ONCE));
            let profile = profile.clone();
            let is_last = notes.is_empty();
            let deleted = deleted.clone();
            let import = ProfileImport { profile, changed, notes: some, is_last, deleted };
            let outcome = self.ask_directory(ContactImport::Profile(Box::new(import))).await?;
            let first = *first.get_or_insert(outcome);
            if is_last {
                return Ok(result(first));
            }
        }
    }

    pub(super) async fn item(&self, item: Item) -> Imported {
        let reader = self.records.router.contacts();
        let import = ContactImport::Item(Box::new(item.clone()));
        import.validate(self.records.now()).map_err(rejected)?;
        if item.unit.len() > crate::conversation::NAME_BYTES {
            return Err(rejected("the name of its unit is too long"));
        }
        if !self.options.dry_run {
            return Ok(result(self.ask_directory(import).await?));
        }
        Ok(result(match reader.item(item.id).await? {
            Some(stored) if stored == item => ContactImported::Unchanged,
            Some(_) => ContactImported::Conflict,
            None if reader.profile(item.contact).await?.is_some_and(|known| known.erased) => {
                ContactImported::Erased
            }
            None => ContactImported::Added,
        }))
    }

    pub(super) async fn ask_directory(&self, import: ContactImport) -> Result<ContactImported, Failure> {
        if matches!(import, ContactImport::Link { .. }) {
            import.validate(self.records.now()).map_err(rejected)?;
        }
        let request = Request::Contact(Box::new(ContactRequest::Import(import)));
        match self.records.router.send(request).await?.into_contact()? {
            contact::Outcome::Imported(outcome) => Ok(outcome),
            contact::Outcome::Rejected(error) => Err(rejected(error)),
            _ => {
                Err(RecordsError::Unavailable("the contact directory gave another response".to_owned())
                    .into())
            }
        }
    }
}

fn result(outcome: ContactImported) -> EntryResult {
    match outcome {
        ContactImported::Added => Outcome::Added.into(),
        ContactImported::Updated => Outcome::Updated.because("the archive's copy is newer"),
        ContactImported::Unchanged => Outcome::Unchanged.into(),
        ContactImported::Erased => Outcome::Erased.into(),
        ContactImported::Conflict => {
            Outcome::Conflict.because("this store has its own changes, which are kept")
        }
        ContactImported::NoContact => Outcome::Rejected.because("its contact is missing"),
    }
}
