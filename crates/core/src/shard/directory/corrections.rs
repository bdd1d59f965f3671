//! Moves an unverified conversation out of someone else's contact when its customer corrects an identifier.

use super::selection::Selection;
use super::{Attempt, Directory};
use crate::contact::coincidence::{StatedBy, is_stranger};
use crate::contact::provenance::{Supplied, Visit};
use crate::contact::{Contact, Conversation, Identify, Link, Profile, matching};
use crate::store::contacts::rows;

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
        // The earlier identifier may be the customer's too, so a privacy request must still find it.
        let supplied = old.visit(conversation).supplied.corrected(Supplied::by(conversation));
        let visit = Visit { session, verified: false, supplied };
        let (remainder, withdrawn) = self.without(&previous, conversation, &old).await?;
        let mut after = before.clone();
        after.update(target, |profile| profile.receive_unverified(&visit, withdrawn));
        let contact = self.store(Some(&before), after).await?;
        self.move_notes(&previous, session, Some((target, applied))).await?;
        self.store(Some(&previous), remainder).await?;
        let (left, supplied) = (old.contact, Some(visit.supplied));
        let first = old.first.or(Some(left));
        let link = Link { contact: target, decided: decision.position, supplied, first, ..old };
        let link = self.store_link(conversation, link).await?;
        self.write(vec![rows::delete_conversation(conversation, left, link.stamp)]).await;
        Ok((link, contact))
    }

    /// Whether the conversation would not have joined this contact with the identifiers that it has now.
    async fn is_mislinked(
        &self,
        conversation: &Conversation,
        link: &Link,
        contact: &Contact,
    ) -> Attempt<bool> {
        let current = Supplied::by(conversation);
        let is_typed = !link.verified && current.proofs().next().is_none();
        let Some(known) = link.supplied.as_ref().filter(|_| is_typed) else { return Ok(false) };
        if current.identifiers.iter().all(|one| known.is_latest(one)) {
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
