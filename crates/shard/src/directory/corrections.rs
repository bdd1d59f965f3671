//! Separates two people's conversations when the mistyped identifier that joined them is corrected.

use holdfast_base::types::{ContactId, SessionId};
use holdfast_domain::contact::coincidence::{StatedBy, is_stranger};
use holdfast_domain::contact::provenance::Supplied;
use holdfast_domain::contact::{
    Contact, ContactError, Edit, Identifier, IdentifierKind, Identify, Link, Policy, Profile, SessionFacts,
    Written, edit, matching,
};

use super::selection::Selection;
use super::{Attempt, Directory};

impl Directory {
    /// Returns the link and contact that apply now. The writes follow rule C8, and a retry decides the same. The
    /// caller has locked the session and its identifiers.
    pub(super) async fn follow_correction(
        &self,
        request: &Identify,
        (old, contact): (Link, Contact),
    ) -> Attempt<(Link, Contact)> {
        if !self.is_mislinked(&request.conversation, &old, &contact).await? {
            return Ok((old, contact));
        }
        self.move_out(&request.conversation, request.author.as_deref(), old, contact.id()).await
    }

    /// Moves out the conversations that joined a contact through an identifier that `session` mistyped. It
    /// precedes the correction, so that a retry completes it. The caller holds no lock. Returns whether any moved.
    pub(super) async fn release_joiners(&self, session: SessionId, mistyped: &[Identifier]) -> Attempt<bool> {
        let reader = self.services.contacts();
        let mut has_moved = false;
        for identifier in mistyped {
            let Some(link) = reader.link(session).await? else { break };
            let found = reader.contact(link.contact).await?;
            let Some(contact) = found.filter(|it| it.typed_by(identifier) == Some(session)) else { continue };
            let Some((_, typist)) = reader.visit(&contact, session).await? else { break };
            // Conversations of other members are in the contact because staff merged them.
            let Some(own) = contact.profile(link.contact).cloned().map(Contact::single) else { break };
            let visits = reader.visits(&own, &[session]).await?;
            for joiner in contact.joiners(identifier, &typist, &visits) {
                has_moved |= self.release(joiner, &contact).await?;
            }
        }
        Ok(has_moved)
    }

    /// Like [`Self::release_joiners`], for the identifiers that a valid edit removes. Returns the version to
    /// which the edit then applies.
    pub(super) async fn release_before_edit(
        &self,
        id: ContactId,
        version: u64,
        change: &Edit,
    ) -> Attempt<u64> {
        if change.remove_identifiers.is_empty() {
            return Ok(version);
        }
        let reader = self.services.contacts();
        let mut has_moved = false;
        let found = reader.contact(id).await?;
        let Some(contact) = found.filter(|it| edit::apply(it, version, change).is_ok()) else {
            return Ok(version);
        };
        for removed in &change.remove_identifiers {
            if let Some(typist) = contact.typed_by(removed) {
                has_moved |= self.release_joiners(typist, std::slice::from_ref(removed)).await?;
            }
        }
        if !has_moved {
            return Ok(version);
        }
        Ok(reader.contact(id).await?.map_or(version, |contact| contact.version()))
    }

    /// Does nothing if the conversation has been moved or verified meanwhile.
    async fn release(&self, session: SessionId, from: &Contact) -> Attempt<bool> {
        let reader = self.services.contacts();
        let (Some(head), Some(link)) = reader.head_and_link(session).await? else { return Ok(false) };
        let recorded = reader.conversation(&head);
        let Supplied { identifiers, name } = link.visit(&recorded).supplied;
        let conversation = SessionFacts { identifiers, name, ..recorded };
        let _subjects = self.lock_subjects(&[session.0], &conversation.identifiers).await;
        let current = reader.link(session).await?;
        let Some(link) = current.filter(|link| !link.verified && from.profile(link.contact).is_some()) else {
            return Ok(false);
        };
        self.move_out(&conversation, None, link, from.id()).await.map(|_| true)
    }

    /// The link then follows the address, as that of an open conversation does. A retry sets the same again.
    pub(super) async fn set_reply_address(&self, recorded: &SessionFacts, address: &str) -> Attempt<Written> {
        let link = self.services.contacts().link(recorded.session).await?;
        let parsed =
            Policy::new(&self.services.centers.current(), None).parse(IdentifierKind::Email, address);
        if let Some((Supplied { mut identifiers, name }, new)) =
            link.and_then(|it| it.supplied).zip(parsed.ok())
        {
            if let Some(old) = identifiers.iter_mut().find(|old| !old.verified && old.is_comparable(&new)) {
                *old = new;
            }
            let conversation = SessionFacts { identifiers, name, ..recorded.clone() };
            Box::pin(self.identify(&Identify { conversation, inherits: None, tags: None, author: None }))
                .await?;
        }
        let _subjects = self.lock_subjects(&[recorded.session.0], &recorded.identifiers).await;
        let (link, contact) = self.ensure_link(recorded, None, None).await?.ok_or(ContactError::NoContact)?;
        self.store_link(recorded, Link { reply_address: Some(address.to_owned()), ..link }).await?;
        Ok(Written::of(&contact))
    }

    /// Links a conversation to the contact that its identifiers select, apart from the one that it leaves.
    async fn move_out(
        &self,
        conversation: &SessionFacts,
        author: Option<&str>,
        old: Link,
        from: ContactId,
    ) -> Attempt<(Link, Contact)> {
        let session = conversation.session;
        // A successor has confirmed the link if this fails, so its values must stay.
        self.next_stamp(old.stamp)?;
        let scope = self.scope_of(conversation, author).except(from);
        let applied =
            self.own_request("correct", session, xxhash_rust::xxh3::xxh3_64(&old.decided.to_be_bytes()));
        let fill =
            |profile: &mut Profile, _: bool| profile.add_history(&conversation.unit, conversation.started);
        let Selection { profile: target, decision, .. } =
            self.select_for(&scope, Some(conversation), &conversation.identifiers, applied, fill).await?;
        let (_guard, [before, previous]) = self.lock_contacts([target, old.contact]).await?;
        if before.id() == previous.id() {
            // Staff have just merged them.
            return Ok((old, previous));
        }
        let supplied = Supplied::by(conversation);
        let replaced = old.visit(conversation).supplied.without(&supplied).identifiers;
        let (remainder, withdrawn) = self.without(&previous, conversation, &old).await?;
        let mut after = before.clone();
        after.update(target, |profile| {
            profile.receive_corrected(session, withdrawn);
            profile.add_replaced(session, &replaced);
        });
        let contact = self.store(Some(&before), after).await?;
        self.move_notes(&previous, session, Some((target, applied))).await?;
        self.store(Some(&previous), remainder).await?;
        let left = Some(old.contact);
        let link = Link {
            contact: target,
            verified: decision.verified,
            decided: decision.position,
            supplied: Some(supplied),
            first: old.first.or(left),
            ..old
        };
        Ok((self.store_moved_link(conversation, link, left).await?, contact))
    }

    /// Whether the conversation would not have joined this contact with the identifiers that it has now.
    async fn is_mislinked(
        &self,
        conversation: &SessionFacts,
        link: &Link,
        contact: &Contact,
    ) -> Attempt<bool> {
        let current = Supplied::by(conversation);
        let Some(known) = link.supplied.as_ref().filter(|_| !link.verified) else { return Ok(false) };
        if current.clone().without(known).identifiers.is_empty() {
            return Ok(false);
        }
        let others = [self.without(contact, conversation, link).await?.0];
        // Unless someone else supplied one of its identifiers too, the contact is the conversation's own.
        if !known.identifiers.iter().any(|one| others[0].holds(one)) {
            return Ok(false);
        }
        Ok(is_stranger(&others[0], &[], &current, StatedBy::Conversation)
            || matching::select(&matching::ranked(&current.identifiers, &others), &others).is_none())
    }
}
