//! Applies one row of a spreadsheet import.

use holdfast_domain::contact::{Applied, ContactError, ContactRow, Decision, Written};

use super::changes::is_retry;
use super::{Attempt, Directory};

impl Directory {
    /// The contact remembers the request, so a late retry does not undo an edit that followed the import.
    pub(super) async fn import_row(&self, row: &ContactRow, request: Applied) -> Attempt<Written> {
        let _subjects = self.lock_subjects(&[], &row.identifiers).await;
        let (_guard, candidates) = self.lock_candidates(&self.candidates(&row.identifiers).await?).await?;
        let before = row.find_in_unit(&self.services.centers.current(), &candidates)?;
        let mut after = match (before, row.identifiers.first()) {
            (Some(before), _) if is_retry(before, request)? => None,
            (Some(before), _) => row.update(before)?,
            (None, Some(strongest)) => Some(row.create(self.free_id(strongest, request).await?)?),
            (None, None) => None,
        };
        if let Some(after) = &mut after {
            let decision =
                Decision { position: self.next_decision(), verified: false, created: before.is_none() };
            let request = Applied { decision: Some(decision), ..request };
            after.update(after.id(), |survivor| survivor.remember(request));
        }
        let mut after = after.or_else(|| before.cloned()).ok_or(ContactError::NoContact)?;
        after.enter(&row.identifiers);
        let contact = self.store(before, after).await?;
        if before.is_none() {
            holdfast_metrics::contacts().created.inc();
        }
        let decision = contact.applied(request.id).and_then(|(_, applied)| applied.decision);
        Ok(Written { created: decision.is_some_and(|decision| decision.created), ..Written::of(&contact) })
    }
}
