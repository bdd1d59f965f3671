//! Moves a conversation to another contact, or withdraws its values before it is erased.

use holdfast_base::types::{ContactId, SessionId};
use holdfast_domain::contact::provenance::SuppliedValues;
use holdfast_domain::contact::scope::LookupScope;
use holdfast_domain::contact::withdrawal::WithdrawnValues;
use holdfast_domain::contact::{
    AppliedRequest, ChangeResult, Contact, ContactError, EntryId, Identifier, Link, Note, Profile,
    SessionFacts, matching,
};
use holdfast_store::contacts::rows;

use super::locks::LockGuard;
use super::selection::SelectedContact;
use super::{Directory, DirectoryResult};

impl Directory {
    /// Sets a verified link to `target`, or else to the contact that the identifiers select.
    pub(super) async fn relink(
        &self,
        scope: &LookupScope<'_>,
        conversation: &SessionFacts,
        target: Option<ContactId>,
        identifiers: &[Identifier],
        request: AppliedRequest,
        is_by_person: bool,
    ) -> DirectoryResult<ChangeResult> {
        let session = conversation.session;
        let replaced = SuppliedValues::from_session(conversation)
            .replaced_by(&SuppliedValues::from_identifiers(identifiers));
        self.move_out_mislinked(session, &replaced.identifiers).await?;
        let locked = [identifiers, &conversation.identifiers].concat();
        let guard = self.lock_subjects(&[session.0, target.map_or(session.0, |id| id.0)], &locked).await;
        let (head, old) = self.services.contact_reader().stored_head_and_link(session).await?;
        if head.is_some_and(|head| head.erased) {
            return Err(ContactError::NoContact.into());
        }
        let known = old
            .as_ref()
            .and_then(|link| link.recent_requests.iter().find(|known| known.id == request.id))
            .copied();
        let verified = old.as_ref().filter(|link| link.verified).map(|link| link.contact);
        let (link, contact) = match old.zip(known) {
            Some((_, known)) if known.content_hash != request.content_hash => {
                return Err(ContactError::IdReused.into());
            }
            Some((link, _)) => self.confirm_link(conversation, link).await?,
            None => {
                let target = match (target, verified) {
                    (None, Some(own)) => self.is_sole_holder(scope, own, identifiers).await?.then_some(own),
                    (Some(_), _) | (None, None) => target,
                };
                let profile = self.relink_target(scope, conversation, target, identifiers, request).await?;
                self.replace_link(conversation, profile, request, is_by_person).await?
            }
        };
        drop(guard);
        let decision = contact.applied_request(request.id).and_then(|(_, applied)| applied.decision);
        Ok(ChangeResult {
            was_created: decision.is_some_and(|decision| decision.created),
            link: Some(self.identification(conversation, &link, &contact).await?),
            ..ChangeResult::for_existing(&contact)
        })
    }

    /// Whether a profile has all the identifiers, and no other contact has any. If so, a conversation with a
    /// verified link to the profile stays linked to it, even if the customer only typed the identifiers.
    async fn is_sole_holder(
        &self,
        scope: &LookupScope<'_>,
        profile: ContactId,
        identifiers: &[Identifier],
    ) -> DirectoryResult<bool> {
        let mut holders = self.services.contact_reader().holders(identifiers).await?;
        holders.retain(|contact| scope.may_always_select(contact));
        let [holder] = &holders[..] else { return Ok(false) };
        let own = holder.profile(profile).cloned().map(Contact::single);
        Ok(own.is_some_and(|own| identifiers.iter().all(|identifier| own.has_identifier(identifier))))
    }

    /// Adds the conversation's year to the target's profile and stores the profile. Also adds the
    /// conversation's unit, unless the author has read-only access to the contact.
    async fn relink_target(
        &self,
        scope: &LookupScope<'_>,
        conversation: &SessionFacts,
        target: Option<ContactId>,
        identifiers: &[Identifier],
        request: AppliedRequest,
    ) -> DirectoryResult<ContactId> {
        let fill =
            |profile: &mut Profile, _: bool| profile.add_history(&conversation.unit, conversation.started_at);
        let Some(target) = target else {
            let SelectedContact { profile, .. } =
                self.select_contact(scope, identifiers, request, fill).await?;
            return Ok(profile);
        };
        let (_guard, [before]) = self.lock_contacts([target]).await?;
        let mut after = before.clone();
        after.update_profile(target, |profile| {
            if scope.may_always_select(&before) {
                fill(profile, false);
            } else {
                profile.add_year(conversation.started_at);
            }
            profile.remember_request(request);
        });
        self.store(Some(&before), after).await?;
        Ok(target)
    }

    /// Stores the target, the previous profile and the link, in this order, so that no value is lost wherever
    /// the writes stop.
    async fn replace_link(
        &self,
        conversation: &SessionFacts,
        target: ContactId,
        request: AppliedRequest,
        is_by_person: bool,
    ) -> DirectoryResult<(Link, Contact)> {
        let reader = self.services.contact_reader();
        let session = conversation.session;
        // Read again, because storing the conversation's own contact writes its link.
        let stored = reader.link(session).await?;
        let old = stored.clone().unwrap_or_else(|| Link::new(session.into(), false, 0));
        // If this fails, a later directory owner has confirmed the link, so the conversation's values must
        // not be moved.
        self.next_stamp(old.stamp)?;
        let (_guard, found) = self.lock_candidates(&[target, old.contact]).await?;
        let holder = |id| found.iter().find(|contact| contact.profile(id).is_some());
        let before = holder(target).ok_or(ContactError::NoContact)?;
        let mut after = before.clone();
        let visit = old.linked_session(conversation);
        let is_moved = old.contact != target;
        let mut left = None;
        let mut withdrawn = WithdrawnValues::default();
        if let Some(previous) = holder(old.contact).filter(|_| is_moved) {
            let (remainder, mut taken) = self.without_session_values(previous, conversation, &old).await?;
            if previous.id() != before.id() {
                taken.omit_still_held_by(&remainder);
            }
            withdrawn = taken;
            left = Some((previous, remainder));
        }
        after.update_profile(target, |profile| {
            if !before.is_visible_in(std::slice::from_ref(&conversation.unit)) {
                return profile.add_withdrawn_blocks(withdrawn);
            }
            profile.add_relinked_values(&visit, withdrawn);
            matching::mark_verified(profile, &visit.supplied.identifiers);
        });
        let doubtful_session = if after.withholds_tags_for(session) {
            self.doubtful_session(&after, &[session]).await?
        } else {
            None
        };
        after.confirm_tags(session, doubtful_session);
        let mut contact = self.store(Some(before), after).await?;
        if let Some(profile) = left.as_ref().and_then(|(previous, _)| previous.profile(old.contact)) {
            self.move_notes(&Contact::single(profile.clone()), session, Some((target, request))).await?;
        }
        match left {
            Some((previous, _)) if previous.id() == contact.id() => {
                let (remainder, _) = self.without_session_values(&contact, conversation, &old).await?;
                contact = self.store(Some(&contact), remainder).await?;
            }
            Some((previous, remainder)) => {
                // Keep only an unverified identifier: a verified one would match the customer to this profile
                // again.
                let typed =
                    previous.identifiers().into_iter().find(|held| held.scope.is_empty() && !held.verified);
                self.store_remainder(previous, remainder, typed, session).await?;
            }
            None => {}
        }
        let mut link = Link {
            contact: target,
            verified: true,
            decision_position: self.next_decision_position(),
            ..old.clone()
        };
        // Confirming a proven link, or moving a conversation back to it, chooses nothing.
        let is_restored =
            old.original_contact == Some(target) && visit.supplied.proven_identifiers().next().is_some();
        let is_proven = if is_moved { is_restored } else { old.verified && !old.is_manually_chosen };
        link.is_manually_chosen = is_by_person && !is_proven;
        if is_moved {
            (link.supplied_values, link.original_contact) =
                (Some(visit.supplied), old.original_contact.or(Some(old.contact)));
        }
        link.remember_request(request);
        Ok((self.store_moved_link(conversation, link, stored.map(|it| it.contact)).await?, contact))
    }

    /// Removes a conversation's values from its profile, and then from its link, which stays until the erasure.
    pub(super) async fn withdraw_values(&self, conversation: &SessionFacts) -> DirectoryResult<()> {
        let _subjects = self.lock_subjects(&[conversation.session.0], &conversation.identifiers).await;
        let Some(link) = self.services.contact_reader().link(conversation.session).await? else {
            return Ok(());
        };
        if let Some(_guard) = self.leave_profile(conversation, &link, true).await? {
            self.store_link(conversation, Link { supplied_values: Some(SuppliedValues::default()), ..link })
                .await?;
        }
        Ok(())
    }

    /// Removes the values that `redacted` lists from the conversation's profile, and then from its link.
    pub(super) async fn redact(&self, redacted: &SessionFacts) -> DirectoryResult<()> {
        let reader = self.services.contact_reader();
        let session = redacted.session;
        let values = SuppliedValues::from_session(redacted);
        let _subjects = self.lock_subjects(&[session.0], &redacted.identifiers).await;
        let (Some(head), Some(link)) = reader.head_and_link(session).await? else { return Ok(()) };
        let (_guard, found) = self.lock_candidates(&[link.contact]).await?;
        if let Some(before) = found.iter().find_map(|contact| contact.profile(link.contact)) {
            let remaining = reader.linked_sessions(&Contact::single(before.clone()), &[session]).await?;
            let mut after = before.clone();
            after.redact(&values, &reader.departure(redacted, &link), &remaining);
            if after != *before {
                after.remember_request(self.derived_request("withdraw", session, 0));
                self.store_profile(Some(before), after).await?;
            }
        }
        let supplied = link.supplied_values.clone().map(|supplied| supplied.without(&values));
        if supplied != link.supplied_values {
            self.store_link(&reader.session_facts(&head), Link { supplied_values: supplied, ..link }).await?;
        }
        Ok(())
    }

    /// Removes a conversation's values from its profile. Returns the contact's lock, if the contact is
    /// stored.
    pub(super) async fn leave_profile(
        &self,
        conversation: &SessionFacts,
        link: &Link,
        is_erased: bool,
    ) -> DirectoryResult<Option<LockGuard<'_>>> {
        let (guard, mut found) = self.lock_candidates(&[link.contact]).await?;
        let Some(before) = found.pop() else { return Ok(None) };
        let (mut remainder, _) = self.without_session_values(&before, conversation, link).await?;
        if is_erased {
            self.move_notes(&before, conversation.session, None).await?;
            remainder.mark_shared_with_erased(&link.linked_session(conversation).supplied);
        }
        let first = before.identifiers().into_iter().next();
        self.store_remainder(&before, remainder, first, conversation.session).await?;
        Ok(Some(guard))
    }

    /// Deletes the notes that were written through a conversation, after copying them to `target`. A copy gets an
    /// id from the request, because a deleted id can never be stored again.
    pub(super) async fn move_notes(
        &self,
        from: &Contact,
        session: SessionId,
        target: Option<(ContactId, AppliedRequest)>,
    ) -> DirectoryResult<()> {
        let mut notes = self.services.contact_reader().notes(from).await?;
        notes.retain(|note| note.session == Some(session));
        for note in notes {
            if let Some((target, request)) = target {
                let id = self
                    .services
                    .hasher
                    .hash("moved note", &[&note.id.0.to_be_bytes(), &request.id.to_be_bytes()]);
                self.write(vec![rows::put_note(target, &Note { id: EntryId(id), ..note.clone() })]).await;
            }
            self.write(
                from.profiles().iter().map(|profile| rows::delete_note(profile.id, note.id)).collect(),
            )
            .await;
        }
        Ok(())
    }

    /// Returns a locked contact without the values that the conversation added to it, and the removed values.
    pub(super) async fn without_session_values(
        &self,
        contact: &Contact,
        conversation: &SessionFacts,
        link: &Link,
    ) -> DirectoryResult<(Contact, WithdrawnValues)> {
        let reader = self.services.contact_reader();
        let before = contact.profile(link.contact).ok_or(ContactError::NoContact)?;
        let mut after = before.clone();
        let departure = reader.departure(conversation, link);
        let mut remaining = Vec::new();
        if before.depends_on(&departure) {
            remaining =
                reader.linked_sessions(&Contact::single(before.clone()), &[conversation.session]).await?;
        }
        let withdrawn = after.withdraw(&departure, &remaining);
        if after != *before {
            // This counts as a local change, so an import of an older copy does not restore the values.
            after.remember_request(self.derived_request("withdraw", conversation.session, 0));
        }
        let mut remainder = contact.clone();
        remainder.update_profile(link.contact, |profile| *profile = after);
        remainder.remove_merge_choices(&withdrawn.attributes);
        Ok((remainder, withdrawn))
    }

    /// Stores a contact that a conversation has left. If it has lost all identifiers but holds data from staff,
    /// it keeps `last_identifier`; otherwise nobody could find that data to export or erase it.
    async fn store_remainder(
        &self,
        before: &Contact,
        mut after: Contact,
        last_identifier: Option<Identifier>,
        session: SessionId,
    ) -> DirectoryResult<()> {
        if let Some(last_identifier) = last_identifier
            && after.identifiers().is_empty()
            && self.has_staff_data(&after).await?
            && let Some(holder) = before.profiles().iter().find(|profile| !profile.identifiers.is_empty())
        {
            after.update_profile(holder.id, |profile| profile.keep_findable(&last_identifier, session));
        }
        self.store(Some(before), after).await.map(drop)
    }

    async fn has_staff_data(&self, contact: &Contact) -> DirectoryResult<bool> {
        let reader = self.services.contact_reader();
        let is_blocked = contact.profiles().iter().any(|profile| !profile.blocks.is_empty());
        Ok(is_blocked
            || !contact.attributes().is_empty()
            || !reader.notes(contact).await?.is_empty()
            || reader.whole_history(contact, &[]).await?.iter().any(|row| row.session().is_none()))
    }
}
