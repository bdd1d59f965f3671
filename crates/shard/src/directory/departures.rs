//! Moves a conversation to another contact, or withdraws its values before it is erased.

use holdfast_base::types::{ContactId, SessionId};
use holdfast_domain::contact::provenance::Supplied;
use holdfast_domain::contact::scope::Scope;
use holdfast_domain::contact::withdrawal::Withdrawn;
use holdfast_domain::contact::{
    Applied, Contact, ContactError, EntryId, Identifier, Link, Note, Profile, SessionFacts, Written, matching,
};
use holdfast_store::contacts::rows;

use super::locks::Guard;
use super::selection::Selection;
use super::{Attempt, Directory};

impl Directory {
    /// Sets a verified link to `target`, or else to the contact that the identifiers select.
    pub(super) async fn relink(
        &self,
        scope: &Scope<'_>,
        conversation: &SessionFacts,
        target: Option<ContactId>,
        identifiers: &[Identifier],
        request: Applied,
        is_by_person: bool,
    ) -> Attempt<Written> {
        let session = conversation.session;
        let replaced = Supplied::by(conversation).replaced_by(&Supplied::unnamed(identifiers));
        self.release_joiners(session, &replaced.identifiers).await?;
        let locked = [identifiers, &conversation.identifiers].concat();
        let guard = self.lock_subjects(&[session.0, target.map_or(session.0, |id| id.0)], &locked).await;
        let (head, old) = self.services.contacts().stored_head_and_link(session).await?;
        if head.is_some_and(|head| head.erased) {
            return Err(ContactError::NoContact.into());
        }
        let known =
            old.as_ref().and_then(|link| link.requests.iter().find(|known| known.id == request.id)).copied();
        let verified = old.as_ref().filter(|link| link.verified).map(|link| link.contact);
        let (link, contact) = match old.zip(known) {
            Some((_, known)) if known.content != request.content => return Err(ContactError::IdReused.into()),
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
        let decision = contact.applied(request.id).and_then(|(_, applied)| applied.decision);
        Ok(Written {
            created: decision.is_some_and(|decision| decision.created),
            link: Some(self.identification(conversation, &link, &contact).await?),
            ..Written::of(&contact)
        })
    }

    /// Whether a profile has all the identifiers, and no other contact has any. If so, a conversation with a
    /// verified link to the profile stays linked to it, even if the customer only typed the identifiers.
    async fn is_sole_holder(
        &self,
        scope: &Scope<'_>,
        profile: ContactId,
        identifiers: &[Identifier],
    ) -> Attempt<bool> {
        let mut holders = self.services.contacts().holders(identifiers).await?;
        holders.retain(|contact| scope.owns(contact));
        let [holder] = &holders[..] else { return Ok(false) };
        let own = holder.profile(profile).cloned().map(Contact::single);
        Ok(own.is_some_and(|own| identifiers.iter().all(|one| own.holds(one))))
    }

    /// Adds the conversation's year to the target's profile and stores the profile. Also adds the
    /// conversation's unit, unless the author has read-only access to the contact.
    async fn relink_target(
        &self,
        scope: &Scope<'_>,
        conversation: &SessionFacts,
        target: Option<ContactId>,
        identifiers: &[Identifier],
        request: Applied,
    ) -> Attempt<ContactId> {
        let fill =
            |profile: &mut Profile, _: bool| profile.add_history(&conversation.unit, conversation.started);
        let Some(target) = target else {
            let Selection { profile, .. } = self.select(scope, identifiers, request, fill).await?;
            return Ok(profile);
        };
        let (_guard, [before]) = self.lock_contacts([target]).await?;
        let mut after = before.clone();
        after.update(target, |profile| {
            if scope.owns(&before) {
                fill(profile, false);
            } else {
                profile.add_year(conversation.started);
            }
            profile.remember(request);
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
        request: Applied,
        is_by_person: bool,
    ) -> Attempt<(Link, Contact)> {
        let reader = self.services.contacts();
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
        let visit = old.visit(conversation);
        let is_moved = old.contact != target;
        let mut left = None;
        let mut withdrawn = Withdrawn::default();
        if let Some(previous) = holder(old.contact).filter(|_| is_moved) {
            let (remainder, mut taken) = self.without(previous, conversation, &old).await?;
            if previous.id() != before.id() {
                taken.leave_with(&remainder);
            }
            withdrawn = taken;
            left = Some((previous, remainder));
        }
        after.update(target, |profile| {
            if !before.is_visible_in(std::slice::from_ref(&conversation.unit)) {
                return profile.receive_blocks(withdrawn);
            }
            profile.receive(&visit, withdrawn);
            matching::confirm(profile, &visit.supplied.identifiers);
        });
        let doubt = if after.doubts(session) { self.doubt(&after, &[session]).await? } else { None };
        after.confirm_tags(session, doubt);
        let mut contact = self.store(Some(before), after).await?;
        if let Some(profile) = left.as_ref().and_then(|(previous, _)| previous.profile(old.contact)) {
            self.move_notes(&Contact::single(profile.clone()), session, Some((target, request))).await?;
        }
        match left {
            Some((previous, _)) if previous.id() == contact.id() => {
                let (remainder, _) = self.without(&contact, conversation, &old).await?;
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
        let mut link = Link { contact: target, verified: true, decided: self.next_decision(), ..old.clone() };
        // Confirming a proven link, or moving a conversation back to it, chooses nothing.
        let is_restored = old.first == Some(target) && visit.supplied.proofs().next().is_some();
        let is_proven = if is_moved { is_restored } else { old.verified && !old.is_chosen };
        link.is_chosen = is_by_person && !is_proven;
        if is_moved {
            (link.supplied, link.first) = (Some(visit.supplied), old.first.or(Some(old.contact)));
        }
        link.remember(request);
        Ok((self.store_moved_link(conversation, link, stored.map(|it| it.contact)).await?, contact))
    }

    /// Removes a conversation's values from its profile, and then from its link, which stays until the erasure.
    pub(super) async fn withdraw(&self, conversation: &SessionFacts) -> Attempt<()> {
        let _subjects = self.lock_subjects(&[conversation.session.0], &conversation.identifiers).await;
        let Some(link) = self.services.contacts().link(conversation.session).await? else { return Ok(()) };
        if let Some(_guard) = self.leave_profile(conversation, &link, true).await? {
            self.store_link(conversation, Link { supplied: Some(Supplied::default()), ..link }).await?;
        }
        Ok(())
    }

    /// Removes the values that `redacted` lists from the conversation's profile, and then from its link.
    pub(super) async fn redact(&self, redacted: &SessionFacts) -> Attempt<()> {
        let reader = self.services.contacts();
        let session = redacted.session;
        let values = Supplied::by(redacted);
        let _subjects = self.lock_subjects(&[session.0], &redacted.identifiers).await;
        let (Some(head), Some(link)) = reader.head_and_link(session).await? else { return Ok(()) };
        let (_guard, found) = self.lock_candidates(&[link.contact]).await?;
        if let Some(before) = found.iter().find_map(|contact| contact.profile(link.contact)) {
            let remaining = reader.visits(&Contact::single(before.clone()), &[session]).await?;
            let mut after = before.clone();
            after.redact(&values, &reader.departure(redacted, &link), &remaining);
            if after != *before {
                after.remember(self.own_request("withdraw", session, 0));
                self.store_profile(Some(before), after).await?;
            }
        }
        let supplied = link.supplied.clone().map(|supplied| supplied.without(&values));
        if supplied != link.supplied {
            self.store_link(&reader.conversation(&head), Link { supplied, ..link }).await?;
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
    ) -> Attempt<Option<Guard<'_>>> {
        let (guard, mut found) = self.lock_candidates(&[link.contact]).await?;
        let Some(before) = found.pop() else { return Ok(None) };
        let (mut remainder, _) = self.without(&before, conversation, link).await?;
        if is_erased {
            self.move_notes(&before, conversation.session, None).await?;
            remainder.mark_shared(&link.visit(conversation).supplied);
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
        target: Option<(ContactId, Applied)>,
    ) -> Attempt<()> {
        let mut notes = self.services.contacts().notes(from).await?;
        notes.retain(|note| note.conversation == Some(session));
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
    pub(super) async fn without(
        &self,
        contact: &Contact,
        conversation: &SessionFacts,
        link: &Link,
    ) -> Attempt<(Contact, Withdrawn)> {
        let reader = self.services.contacts();
        let before = contact.profile(link.contact).ok_or(ContactError::NoContact)?;
        let mut after = before.clone();
        let departure = reader.departure(conversation, link);
        let mut remaining = Vec::new();
        if before.depends_on(&departure) {
            remaining = reader.visits(&Contact::single(before.clone()), &[conversation.session]).await?;
        }
        let withdrawn = after.withdraw(&departure, &remaining);
        if after != *before {
            // This counts as a local change, so an import of an older copy does not restore the values.
            after.remember(self.own_request("withdraw", conversation.session, 0));
        }
        let mut remainder = contact.clone();
        remainder.update(link.contact, |profile| *profile = after);
        remainder.forget_choices(&withdrawn.attributes);
        Ok((remainder, withdrawn))
    }

    /// Stores a contact that a conversation has left. If it has lost all identifiers but holds data from staff,
    /// it keeps `last`; otherwise nobody could find that data to export or erase it.
    async fn store_remainder(
        &self,
        before: &Contact,
        mut after: Contact,
        last: Option<Identifier>,
        session: SessionId,
    ) -> Attempt<()> {
        if let Some(last) = last
            && after.identifiers().is_empty()
            && self.has_staff_data(&after).await?
            && let Some(holder) = before.profiles().iter().find(|profile| !profile.identifiers.is_empty())
        {
            after.update(holder.id, |profile| profile.keep_findable(&last, session));
        }
        self.store(Some(before), after).await.map(drop)
    }

    async fn has_staff_data(&self, contact: &Contact) -> Attempt<bool> {
        let reader = self.services.contacts();
        let is_blocked = contact.profiles().iter().any(|profile| !profile.blocks.is_empty());
        Ok(is_blocked
            || !contact.attributes().is_empty()
            || !reader.notes(contact).await?.is_empty()
            || reader.whole_history(contact, &[]).await?.iter().any(|row| row.session().is_none()))
    }
}
