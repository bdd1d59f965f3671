//! Moves an unverified conversation out of someone else's contact when its customer corrects an identifier.

use super::selection::Selection;
use super::{Attempt, Directory};
use crate::contact::coincidence::{StatedBy, is_stranger};
use crate::contact::provenance::Supplied;
use crate::contact::{Contact, Conversation, Identify, Link, Profile, matching};

impl Directory {
    /// Returns the link and contact that apply now. The writes follow rule C8, and a retry decides the same. The
    /// caller has locked the session and its identifiers.
    pub(super) async fn follow_correction(
        &self,
        request: &Identify,
        (old, contact): (Link, Contact),
    ) -> Attempt<(Link, Contact)> {
        let (conversation, session) = (&request.conversation, request.conversation.session);
        if !self.is_mislinked(conversation, &old, &contact).await? {
            return Ok((old, contact));
        }
        // A successor has confirmed the link if this fails, so its values must stay.
        self.next_stamp(old.stamp)?;
        let scope = self.scope_of(conversation, request.author.as_deref()).except(contact.id());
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
        conversation: &Conversation,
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
