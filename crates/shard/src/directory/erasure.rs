//! Unlinks erased conversations, and erases contacts. An erased profile keeps only its id, its years and its
//! merges, so that its id is never reused and a repeated request finds every member and history row.

use holdfast_base::types::{Seq, SessionId};
use holdfast_domain::contact::{
    Contact, ContactErasure, ContactError, EntryId, ErasureResult, Link, SessionFacts,
};
use holdfast_store::changes::{self, Change, ChangeState};
use holdfast_store::contacts::keys::Subject;
use holdfast_store::contacts::{HistoryRow, erasure, rows};
use holdfast_store::erasure::ERASURE_TIMESTAMP;

use super::{Directory, DirectoryResult};

/// The history rows that are deleted under one set of locks.
const ROWS_PER_ROUND: usize = 128;
const DELETES_PER_WRITE: usize = 64;

impl Directory {
    /// Deletes an erased conversation's history row, and then its link. The stub prevents a new link.
    pub(super) async fn unlink(&self, session: SessionId) -> DirectoryResult<()> {
        let _subjects = self.lock_subjects(&[session.0], &[]).await;
        let (head, link) = self.services.contact_reader().stored_head_and_link(session).await?;
        let stub = head.filter(|head| head.erased);
        let stub =
            stub.ok_or(ContactError::Malformed { field: "session", requirement: "must be erased first" })?;
        if let Some(link) = link {
            let entry = (stub.started_at, Subject::Conversation(session));
            self.write(vec![erasure::delete_history(link.contact, entry)]).await;
        }
        self.write(vec![erasure::delete_link(session)]).await;
        Ok(())
    }

    /// Deletes the history in rounds, and then the profiles. Sessions and items must be locked before contacts,
    /// so each round locks those that the one before has found.
    pub(super) async fn erase_contact(&self, request: &ContactErasure) -> DirectoryResult<ErasureResult> {
        let reader = self.services.contact_reader();
        let mut erased = ErasureResult::default();
        let mut round = Vec::<HistoryRow>::new();
        let mut identifiers = Vec::new();
        loop {
            self.relink_kept_sessions(request, &round).await?;
            let subjects: Vec<_> = round.iter().map(HistoryRow::id).chain([request.contact.0]).collect();
            let _subjects = self.lock_subjects(&subjects, &identifiers).await;
            let (_contacts, contact) = self.lock_including_erased(request.contact).await?;
            let Some(contact) = contact else { return Ok(erased) };
            let mut history = reader.whole_history(&contact, &request.held_sessions).await?;
            if self.is_in_use(&contact, &history, request).await? {
                return Ok(erased);
            }
            for row in history.extract_if(.., |row| round.contains(row)).collect::<Vec<_>>() {
                erased.erased_items += u64::from(self.erase_entry(&contact, &row).await?);
            }
            let held = contact.identifiers();
            if history.is_empty() && held == identifiers {
                erased.erased_notes = self.empty_profiles(&contact).await?;
                erased.emptied_profiles = contact.profiles().iter().map(|profile| profile.id).collect();
                return Ok(erased);
            }
            history.truncate(ROWS_PER_ROUND);
            (round, identifiers) = (history, held);
        }
    }

    /// Whether retention must leave the contact alone.
    async fn is_in_use(
        &self,
        contact: &Contact,
        history: &[HistoryRow],
        request: &ContactErasure,
    ) -> DirectoryResult<bool> {
        let Some(since) = request.unused_since else { return Ok(false) };
        // An item changes the profile only if it is the first of its unit or year.
        if history.iter().any(|row| row.session().is_none() && row.at >= since) {
            return Ok(true);
        }
        let reader = self.services.contact_reader();
        for profile in contact.profiles() {
            if reader.changed_at(profile.id).await?.is_some_and(|changed| changed >= since) {
                return Ok(true);
            }
        }
        let linked = history.iter().filter_map(HistoryRow::session);
        for session in linked.chain(request.held_sessions.iter().copied()).collect::<Vec<_>>() {
            let (head, link) = reader.stored_head_and_link(session).await?;
            let is_linked = link.is_some_and(|link| contact.profile(link.contact).is_some());
            if is_linked && !head.is_some_and(|head| head.erased) {
                return Ok(true);
            }
        }
        Ok(false)
    }

    /// Deletes what a history row refers to, and then the row. Returns whether that was an item.
    async fn erase_entry(&self, contact: &Contact, row: &HistoryRow) -> DirectoryResult<bool> {
        let is_item = match row.subject {
            Subject::Conversation(session) => {
                self.relink_to_own_contact(contact, session, row).await.map(|()| false)?
            }
            Subject::Item(item) => self.erase_item(contact, item, row).await?,
        };
        self.write(vec![erasure::delete_history(row.profile, (row.at, row.subject))]).await;
        Ok(is_item)
    }

    /// Links a conversation that stays, and has got no other contact, to its own. Its link row is not deleted,
    /// because the tombstone would hide a link that staff set later.
    async fn relink_to_own_contact(
        &self,
        contact: &Contact,
        session: SessionId,
        row: &HistoryRow,
    ) -> DirectoryResult<()> {
        let (head, link) = self.services.contact_reader().stored_head_and_link(session).await?;
        let Some(link) = link.filter(|link| contact.profile(link.contact).is_some()) else { return Ok(()) };
        if head.is_some_and(|head| head.erased) {
            self.write(vec![erasure::delete_link(session)]).await;
        } else if contact.profile(session.into()).is_none() {
            let own = Link {
                contact: session.into(),
                verified: false,
                decision_position: self.next_decision_position(),
                ..link
            };
            let unit = row.unit.clone();
            let started_at = row.at;
            self.store_link(
                &SessionFacts { session, unit, started_at, identifiers: Vec::new(), name: None },
                own,
            )
            .await?;
        }
        Ok(())
    }

    /// Returns whether the item was still stored. Its change row is written even if it was not, because an
    /// earlier attempt may have stopped before that.
    async fn erase_item(&self, contact: &Contact, id: EntryId, row: &HistoryRow) -> DirectoryResult<bool> {
        let item = self.services.contact_reader().item(id).await?;
        if item.as_ref().is_some_and(|item| contact.profile(item.contact).is_none()) {
            return Ok(false);
        }
        self.write(vec![erasure::delete_item(id)]).await;
        let subject = changes::Subject::Item(id);
        let unit = row.unit.clone();
        let change = Change { at: row.at, subject, seq: Seq(0), state: ChangeState::Erased, unit };
        changes::announce(&*self.services.rows, &*self.services.runtime, change).await;
        Ok(item.is_some())
    }

    /// Empties the members and then the survivor, and returns the number of deleted notes. Only a profile names
    /// its identifier rows, and retention finds it through its list row, hence the order.
    async fn empty_profiles(&self, contact: &Contact) -> DirectoryResult<u64> {
        let mut count = 0;
        for profile in contact.profiles().iter().rev() {
            let mut deletes = self.services.contact_reader().note_deletes(profile.id).await?;
            count += deletes.len() as u64;
            let terms = self.services.hasher.terms(profile);
            deletes.extend(terms.into_iter().map(|term| erasure::delete_term(term, profile.id)));
            let prefixes = self.services.hasher.prefix_rows(profile);
            deletes.extend(prefixes.iter().map(|row| row.delete(ERASURE_TIMESTAMP.cast_unsigned())));
            for batch in deletes.chunks(DELETES_PER_WRITE) {
                self.write(batch.to_vec()).await;
            }
            self.write(vec![rows::put_profile(&erasure::erased_profile(profile))]).await;
            self.write(vec![erasure::delete_list_row(profile.id)]).await;
        }
        Ok(count)
    }
}
