//! The changes that staff and integrations request. Each is validated before its first write, and the write
//! that completes it also records its id, so a retry either finishes it or is recognized.

use std::collections::BTreeMap;

use holdfast_base::codec::{Peer, Writer};
use holdfast_base::types::{ContactId, Seq};
use holdfast_domain::contact::scope::LookupScope;
use holdfast_domain::contact::{
    AppliedRequest, Change, ChangeRequest, ChangeResult, Contact, ContactError, ContactRow, Edit, EntryId,
    ExternalItem, Identifier, MatchDecision, NewItem, Note, Profile, edit, limits, merge,
};
use holdfast_store::changes::{self, ChangeState, Subject};
use holdfast_store::contacts::rows;

use super::locks::LockGuard;
use super::selection::SelectedContact;
use super::{Directory, DirectoryResult};

impl Directory {
    pub(super) async fn change(&self, request: &ChangeRequest) -> DirectoryResult<ChangeResult> {
        let now = self.services.runtime.now();
        request.change.validate(now)?;
        let applied = self.request_hashes(request);
        let scope = |unit| LookupScope::for_author(&self.services.centers.current(), &request.author, unit);
        let note = |unit: &str, text: &str, conversation| {
            let author = request.author.clone();
            let unit = unit.to_owned();
            let text = text.to_owned();
            Note { id: EntryId(applied.id), author, unit, at: now, text, session: conversation }
        };
        match &request.change {
            Change::FindOrCreate { identifiers, attributes, unit } => {
                self.find_or_create(identifiers, attributes, &scope(unit), applied).await
            }
            Change::Edit { contact, version, edit } => self.edit(*contact, *version, edit, applied).await,
            Change::AddNote { contact, unit, text } => {
                self.add_note(*contact, note(unit, text, None), applied).await
            }
            Change::AddNoteViaSession { contact, unit, text, via_session } => {
                let link = self.services.contact_reader().link(*via_session).await?;
                let conversation = link.is_none_or(|link| !link.verified).then_some(*via_session);
                self.add_note(*contact, note(unit, text, conversation), applied).await
            }
            Change::DeleteNote { contact, note } => self.delete_note(*contact, *note).await,
            Change::Merge { contact, from, chosen_attributes } => {
                self.merge([*contact, *from], chosen_attributes, applied).await
            }
            Change::Split { contact, member } => self.split([*contact, *member], applied).await,
            Change::Relink { conversation, contact, identifiers } => {
                self.relink(
                    &scope(&conversation.unit).for_link(),
                    conversation,
                    *contact,
                    identifiers,
                    applied,
                    request.author.starts_with("agent:"),
                )
                .await
            }
            Change::AddItem { identifiers, item } => {
                self.add_item(&scope(&item.unit), identifiers, item, applied).await
            }
            Change::SetReplyAddress { conversation, address } => {
                self.set_reply_address(conversation, address).await
            }
            Change::ImportRow(row) => self.import_row(row, applied).await,
            Change::Block { conversation, until } => self.block(conversation, *until, &request.author).await,
        }
    }

    /// The hashes by which a retry is recognized.
    fn request_hashes(&self, request: &ChangeRequest) -> AppliedRequest {
        let mut change = request.change.clone();
        // These depend on the configuration and on the conversation's state, which may differ in a retry.
        if let Change::Relink { conversation, .. } = &mut change {
            (conversation.identifiers, conversation.name) = (Vec::new(), None);
        }
        // The stored hashes leave out the conversation.
        if let Change::Edit { edit, .. } = &mut change {
            edit.via_session = None;
        }
        if let Change::AddNoteViaSession { contact, unit, text, .. } = change {
            change = Change::AddNote { contact, unit, text };
        }
        let mut content = Vec::new();
        Writer::<Peer>::row(1, &mut content, |row| row.flatten(&change));
        let hasher = &self.services.hasher;
        AppliedRequest {
            id: hasher.hash("request", &[request.author.as_bytes(), request.id.0.as_bytes()]),
            content_hash: (hasher.hash("content", &[&content]) >> 64) as u64,
            decision: None,
        }
    }

    async fn find_or_create(
        &self,
        identifiers: &[Identifier],
        attributes: &BTreeMap<String, String>,
        scope: &LookupScope<'_>,
        request: AppliedRequest,
    ) -> DirectoryResult<ChangeResult> {
        let _subjects = self.lock_subjects(&[], identifiers).await;
        if let Some(contact) = self.read_only_match(scope, identifiers).await? {
            return Ok(ChangeResult::for_existing(&contact));
        }
        let fill = |profile: &mut Profile, is_new: bool| {
            profile.add_unit(scope.own_unit);
            if is_new {
                edit::set_attributes(profile, attributes);
            }
        };
        let SelectedContact { contact, decision, .. } =
            self.select_contact(scope, identifiers, request, fill).await?;
        Ok(ChangeResult { was_created: decision.created, ..ChangeResult::for_existing(&contact) })
    }

    async fn edit(
        &self,
        id: ContactId,
        version: u64,
        edit: &Edit,
        request: AppliedRequest,
    ) -> DirectoryResult<ChangeResult> {
        let version = self.move_out_before_edit(id, version, edit).await?;
        let identifiers = [&edit.add_identifiers[..], &edit.remove_identifiers].concat();
        let _subjects = self.lock_subjects(&[id.0], &identifiers).await;
        let (_guard, [before]) = self.lock_contacts([id]).await?;
        if is_retry(&before, request)? {
            return Ok(ChangeResult::for_existing(&self.restamp(&before).await?));
        }
        let mut after = self.apply_edit(&before, version, edit).await?;
        after.update_profile(before.id(), |survivor| survivor.remember_request(request));
        Ok(ChangeResult::for_existing(&self.store(Some(&before), after).await?))
    }

    async fn add_note(
        &self,
        id: ContactId,
        note: Note,
        request: AppliedRequest,
    ) -> DirectoryResult<ChangeResult> {
        let _subjects = self.lock_subjects(&[id.0], &[]).await;
        let (_guard, [before]) = self.lock_contacts([id]).await?;
        let mut after = before.clone();
        if !is_retry(&before, request)? {
            let notes = self.services.contact_reader().notes(&before).await?;
            match notes.iter().find(|known| known.id == note.id) {
                Some(known) if known.text != note.text => return Err(ContactError::IdReused.into()),
                Some(_) => {}
                None if notes.len() >= limits::NOTES_MAX => {
                    return Err(
                        ContactError::TooLarge { field: "notes", limit: limits::NOTES_MAX as u64 }.into()
                    );
                }
                None => {
                    // A member takes its notes along in a split.
                    let owner = before.profile(id).unwrap_or(before.survivor()).id;
                    self.write(vec![rows::put_note(owner, &note)]).await;
                }
            }
            after.update_profile(before.id(), |survivor| survivor.remember_request(request));
        }
        Ok(ChangeResult {
            added_entry: Some(note.id),
            ..ChangeResult::for_existing(&self.store(Some(&before), after).await?)
        })
    }

    async fn delete_note(&self, id: ContactId, note: EntryId) -> DirectoryResult<ChangeResult> {
        let (_guard, [contact]) = self.lock_contacts([id]).await?;
        let deletes = contact.profiles().iter().map(|profile| rows::delete_note(profile.id, note)).collect();
        self.write(deletes).await;
        Ok(ChangeResult::for_existing(&contact))
    }

    async fn merge(
        &self,
        ids: [ContactId; 2],
        values: &BTreeMap<String, String>,
        request: AppliedRequest,
    ) -> DirectoryResult<ChangeResult> {
        let _subjects = self.lock_subjects(&ids.map(|id| id.0), &[]).await;
        let (_guard, contacts) = self.lock_contacts(ids).await?;
        let [survivor, source] = &contacts;
        let is_done = is_retry(source, request)? || is_retry(survivor, request)?;
        let writes = if is_done { Vec::new() } else { merge::merge(survivor, source, values, request)? };
        self.store_merge_or_split(&contacts, writes).await
    }

    async fn split(&self, ids: [ContactId; 2], request: AppliedRequest) -> DirectoryResult<ChangeResult> {
        let (_guard, contacts) = self.lock_pair(ids).await?;
        let [contact, member] = &contacts;
        let is_done = is_retry(member, request)? || is_retry(contact, request)?;
        let writes = if is_done { Vec::new() } else { merge::split(contact, ids[1], request)? };
        self.store_merge_or_split(&contacts, writes).await
    }

    /// Locks a contact and a supposed member. A member that does not exist is not merged.
    async fn lock_pair(&self, ids: [ContactId; 2]) -> DirectoryResult<(LockGuard<'_>, [Contact; 2])> {
        let reader = self.services.contact_reader();
        if reader.profile(ids[1]).await?.is_none() && reader.contact(ids[0]).await?.is_some() {
            return Err(ContactError::NotMerged.into());
        }
        self.lock_contacts(ids).await
    }

    /// Stores the profiles of a merge or split in order, and returns the first contact as it then is.
    async fn store_merge_or_split(
        &self,
        contacts: &[Contact; 2],
        writes: Vec<Profile>,
    ) -> DirectoryResult<ChangeResult> {
        let mut current: BTreeMap<ContactId, Profile> = BTreeMap::new();
        for contact in contacts {
            if !current.contains_key(&contact.id()) {
                let confirmed = self.restamp(contact).await?;
                current.extend(confirmed.profiles().iter().map(|profile| (profile.id, profile.clone())));
            }
        }
        for profile in writes {
            let stored = self.store_profile(current.get(&profile.id), profile).await?;
            current.insert(stored.id, stored);
        }
        for profile in merge::with_updated_merge_hints(&current) {
            self.store_profile(current.get(&profile.id), profile).await?;
        }
        let version =
            current.get(&contacts[0].id()).map_or(contacts[0].version(), |survivor| survivor.version);
        Ok(ChangeResult { version, ..ChangeResult::for_existing(&contacts[0]) })
    }

    async fn add_item(
        &self,
        scope: &LookupScope<'_>,
        identifiers: &[Identifier],
        new_item: &NewItem,
        request: AppliedRequest,
    ) -> DirectoryResult<ChangeResult> {
        let id = EntryId(request.id);
        let _subjects = self.lock_subjects(&[id.0.to_be_bytes()], identifiers).await;
        let (item, contact) = match self.services.contact_reader().item(id).await? {
            Some(item) if item.content_hash != request.content_hash => {
                return Err(ContactError::IdReused.into());
            }
            Some(item) => {
                let (_guard, [contact]) = self.lock_contacts([item.contact]).await?;
                (item, self.restamp(&contact).await?)
            }
            None => {
                let NewItem { unit, kind, at, title, text, url } = new_item.clone();
                let at = at.unwrap_or_else(|| self.services.runtime.now());
                let fill = |profile: &mut Profile, _: bool| profile.add_history(&unit, at);
                let SelectedContact { contact, profile, .. } =
                    self.select_contact(scope, identifiers, request, fill).await?;
                (
                    ExternalItem {
                        id,
                        contact: profile,
                        unit,
                        kind,
                        at,
                        title,
                        text,
                        url,
                        content_hash: request.content_hash,
                    },
                    contact,
                )
            }
        };
        self.store_item(&item).await?;
        let decision = contact.applied_request(request.id).and_then(|(_, applied)| applied.decision);
        let created = decision.is_some_and(|decision| decision.created);
        Ok(ChangeResult {
            was_created: created,
            added_entry: Some(id),
            ..ChangeResult::for_existing(&contact)
        })
    }

    /// Stores an item and announces it.
    pub(super) async fn store_item(&self, item: &ExternalItem) -> DirectoryResult<()> {
        // An item never changes, so one stamp for each epoch is enough.
        for mutation in self.services.list_writer.route_to_buckets(rows::put_item(item, self.next_stamp(0)?))
        {
            self.write(vec![mutation]).await;
        }
        let subject = Subject::Item(item.id);
        let state = ChangeState::Item;
        let change = changes::Change { at: item.at, subject, seq: Seq(0), state, unit: item.unit.clone() };
        changes::announce(&*self.services.rows, &*self.services.runtime, change).await;
        Ok(())
    }
}

pub(super) fn is_retry(contact: &Contact, request: AppliedRequest) -> Result<bool, ContactError> {
    match contact.applied_request(request.id) {
        Some((_, known)) if known.content_hash != request.content_hash => Err(ContactError::IdReused),
        known => Ok(known.is_some()),
    }
}

impl Directory {
    /// The contact remembers the request, so a late retry does not undo an edit that followed the import.
    pub(super) async fn import_row(
        &self,
        row: &ContactRow,
        request: AppliedRequest,
    ) -> DirectoryResult<ChangeResult> {
        let _subjects = self.lock_subjects(&[], &row.identifiers).await;
        let (_guard, candidates) = self.lock_candidates(&self.candidate_ids(&row.identifiers).await?).await?;
        let before = row.find_in_unit(&self.services.centers.current(), &candidates)?;
        let mut after = match (before, row.identifiers.first()) {
            (Some(before), _) if is_retry(before, request)? => None,
            (Some(before), _) => row.updated_contact(before)?,
            (None, Some(strongest)) => Some(row.create_contact(self.free_id(strongest, request).await?)?),
            (None, None) => None,
        };
        if let Some(after) = &mut after {
            let decision = MatchDecision {
                position: self.next_decision_position(),
                verified: false,
                created: before.is_none(),
            };
            let request = AppliedRequest { decision: Some(decision), ..request };
            after.update_profile(after.id(), |survivor| survivor.remember_request(request));
        }
        let mut after = after.or_else(|| before.cloned()).ok_or(ContactError::NoContact)?;
        after.mark_staff_entered(&row.identifiers);
        let contact = self.store(before, after).await?;
        if before.is_none() {
            holdfast_metrics::contacts().created.inc();
        }
        let decision = contact.applied_request(request.id).and_then(|(_, applied)| applied.decision);
        Ok(ChangeResult {
            was_created: decision.is_some_and(|decision| decision.created),
            ..ChangeResult::for_existing(&contact)
        })
    }
}
