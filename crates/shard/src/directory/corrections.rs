//! Separates two people's conversations when the mistyped identifier that joined them is corrected.

use holdfast_base::types::{ContactId, SessionId};
use holdfast_domain::contact::coincidence::{StatedBy, is_coincidental_match};
use holdfast_domain::contact::provenance::SuppliedValues;
use holdfast_domain::contact::{
    ChangeResult, Contact, ContactError, Edit, Identifier, IdentifierKind, IdentifierPolicy, IdentifyRequest,
    Link, Profile, SessionFacts, edit, matching,
};

use super::selection::SelectedContact;
use super::{Directory, DirectoryResult};

impl Directory {
    /// Returns the link and contact that apply now. The writes follow rule C8, and a retry decides the same. The
    /// caller has locked the session and its identifiers.
    pub(super) async fn follow_correction(
        &self,
        request: &IdentifyRequest,
        (old, contact): (Link, Contact),
    ) -> DirectoryResult<(Link, Contact)> {
        if !self.is_mislinked(&request.conversation, &old, &contact).await? {
            return Ok((old, contact));
        }
        self.move_out(&request.conversation, request.author.as_deref(), old, contact.id()).await
    }

    /// Moves out the conversations that joined a contact through an identifier that `session` mistyped. It
    /// precedes the correction, so that a retry completes it. The caller holds no lock. Returns whether any moved.
    pub(super) async fn move_out_mislinked(
        &self,
        session: SessionId,
        mistyped: &[Identifier],
    ) -> DirectoryResult<bool> {
        let reader = self.services.contact_reader();
        let mut has_moved = false;
        for identifier in mistyped {
            let Some(link) = reader.link(session).await? else { break };
            let found = reader.contact(link.contact).await?;
            let Some(contact) = found.filter(|it| it.first_typist(identifier) == Some(session)) else {
                continue;
            };
            let Some((_, typist)) = reader.linked_session(&contact, session).await? else { break };
            // Conversations of other members are in the contact because staff merged them.
            let Some(own) = contact.profile(link.contact).cloned().map(Contact::single) else { break };
            let visits = reader.linked_sessions(&own, &[session]).await?;
            for joiner in contact.sessions_joined_through(identifier, &typist, &visits) {
                has_moved |= self.move_out_if_unchanged(joiner, &contact).await?;
            }
        }
        Ok(has_moved)
    }

    /// Like [`Self::move_out_mislinked`], for the identifiers that a valid edit removes. Returns the version to
    /// which the edit then applies.
    pub(super) async fn move_out_before_edit(
        &self,
        id: ContactId,
        version: u64,
        change: &Edit,
    ) -> DirectoryResult<u64> {
        if change.remove_identifiers.is_empty() {
            return Ok(version);
        }
        let reader = self.services.contact_reader();
        let mut has_moved = false;
        let found = reader.contact(id).await?;
        let Some(contact) = found.filter(|it| edit::apply_edit(it, version, change).is_ok()) else {
            return Ok(version);
        };
        for removed in &change.remove_identifiers {
            if let Some(typist) = contact.first_typist(removed) {
                has_moved |= self.move_out_mislinked(typist, std::slice::from_ref(removed)).await?;
            }
        }
        if !has_moved {
            return Ok(version);
        }
        Ok(reader.contact(id).await?.map_or(version, |contact| contact.version()))
    }

    /// Does nothing if the conversation has been moved or verified meanwhile.
    async fn move_out_if_unchanged(&self, session: SessionId, from: &Contact) -> DirectoryResult<bool> {
        let reader = self.services.contact_reader();
        let (Some(head), Some(link)) = reader.head_and_link(session).await? else { return Ok(false) };
        let recorded = reader.session_facts(&head);
        let SuppliedValues { identifiers, name } = link.linked_session(&recorded).supplied;
        let conversation = SessionFacts { identifiers, name, ..recorded };
        let _subjects = self.lock_subjects(&[session.0], &conversation.identifiers).await;
        let current = reader.link(session).await?;
        let Some(link) = current.filter(|link| !link.verified && from.profile(link.contact).is_some()) else {
            return Ok(false);
        };
        self.move_out(&conversation, None, link, from.id()).await.map(|_| true)
    }

    /// The link then follows the address, as that of an open conversation does. A retry sets the same again.
    pub(super) async fn set_reply_address(
        &self,
        recorded: &SessionFacts,
        address: &str,
    ) -> DirectoryResult<ChangeResult> {
        let link = self.services.contact_reader().link(recorded.session).await?;
        let parsed = IdentifierPolicy::new(&self.services.centers.current(), None)
            .parse(IdentifierKind::Email, address);
        if let Some((SuppliedValues { mut identifiers, name }, new)) =
            link.and_then(|it| it.supplied_values).zip(parsed.ok())
        {
            if let Some(old) = identifiers.iter_mut().find(|old| !old.verified && old.is_comparable(&new)) {
                *old = new;
            }
            let conversation = SessionFacts { identifiers, name, ..recorded.clone() };
            Box::pin(self.identify(&IdentifyRequest {
                conversation,
                reopened_session: None,
                tags: None,
                author: None,
            }))
            .await?;
        }
        let _subjects = self.lock_subjects(&[recorded.session.0], &recorded.identifiers).await;
        let (link, contact) = self.ensure_link(recorded, None, None).await?.ok_or(ContactError::NoContact)?;
        self.store_link(recorded, Link { reply_address: Some(address.to_owned()), ..link }).await?;
        Ok(ChangeResult::for_existing(&contact))
    }

    /// Links a conversation to the contact that its identifiers select, apart from the one that it leaves.
    async fn move_out(
        &self,
        conversation: &SessionFacts,
        author: Option<&str>,
        old: Link,
        from: ContactId,
    ) -> DirectoryResult<(Link, Contact)> {
        let session = conversation.session;
        // A successor has confirmed the link if this fails, so its values must stay.
        self.next_stamp(old.stamp)?;
        let scope = self.scope_of(conversation, author).excluding(from);
        let applied = self.derived_request(
            "correct",
            session,
            xxhash_rust::xxh3::xxh3_64(&old.decision_position.to_be_bytes()),
        );
        let fill =
            |profile: &mut Profile, _: bool| profile.add_history(&conversation.unit, conversation.started_at);
        let SelectedContact { profile: target, decision, .. } = self
            .select_contact_for(&scope, Some(conversation), &conversation.identifiers, applied, fill)
            .await?;
        let (_guard, [before, previous]) = self.lock_contacts([target, old.contact]).await?;
        if before.id() == previous.id() {
            // Staff have just merged them.
            return Ok((old, previous));
        }
        let supplied = SuppliedValues::from_session(conversation);
        let replaced = old.linked_session(conversation).supplied.without(&supplied).identifiers;
        let (remainder, withdrawn) = self.without_session_values(&previous, conversation, &old).await?;
        let mut after = before.clone();
        after.update_profile(target, |profile| {
            profile.add_corrected_values(session, withdrawn);
            profile.add_replaced(session, &replaced);
        });
        let contact = self.store(Some(&before), after).await?;
        self.move_notes(&previous, session, Some((target, applied))).await?;
        self.store(Some(&previous), remainder).await?;
        let old_contact = Some(old.contact);
        let link = Link {
            contact: target,
            verified: decision.verified,
            decision_position: decision.position,
            supplied_values: Some(supplied),
            original_contact: old.original_contact.or(old_contact),
            ..old
        };
        Ok((self.store_moved_link(conversation, link, old_contact).await?, contact))
    }

    /// Whether the conversation would not have joined this contact with the identifiers that it has now.
    async fn is_mislinked(
        &self,
        conversation: &SessionFacts,
        link: &Link,
        contact: &Contact,
    ) -> DirectoryResult<bool> {
        let current = SuppliedValues::from_session(conversation);
        let Some(known) = link.supplied_values.as_ref().filter(|_| !link.verified) else { return Ok(false) };
        if current.clone().without(known).identifiers.is_empty() {
            return Ok(false);
        }
        let others = [self.without_session_values(contact, conversation, link).await?.0];
        // Unless someone else supplied one of its identifiers too, the contact is the conversation's own.
        if !known.identifiers.iter().any(|identifier| others[0].has_identifier(identifier)) {
            return Ok(false);
        }
        Ok(is_coincidental_match(&others[0], &[], &current, StatedBy::Conversation)
            || matching::select(&matching::in_match_order(&current.identifiers, &others), &others).is_none())
    }
}
