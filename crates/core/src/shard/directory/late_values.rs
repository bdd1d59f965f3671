//! Adds what a conversation learned after it was linked: a name from its channel, or a typed identifier.

use super::{Attempt, Directory};
use crate::contact::provenance::{Supplied, Visit};
use crate::contact::{Contact, Conversation, Link};

impl Directory {
    /// Returns the link, which then records the values as supplied. The caller has locked the session.
    pub(super) async fn add_late_values(
        &self,
        conversation: &Conversation,
        mut link: Link,
        contact: &mut Contact,
    ) -> Attempt<Link> {
        let Some(profile) = contact.profile(link.contact).filter(|profile| profile.is_stored()) else {
            return Ok(link);
        };
        // A link that is older than sources does not say what it supplied.
        let is_nameless = link.supplied.as_ref().map_or(profile.names.is_empty(), |it| it.name.is_none());
        let name = Supplied::by(conversation).name.filter(|_| is_nameless);
        let identifiers = link.supplied.as_ref().map(|known| contact.late_identifiers(conversation, known));
        let supplied = Supplied { identifiers: identifiers.unwrap_or_default(), name };
        if supplied == Supplied::default() {
            return Ok(link);
        }
        let (guard, [before]) = self.lock_contacts([link.contact]).await?;
        let visit = Visit { session: conversation.session, verified: link.verified, supplied };
        let mut after = before.clone();
        after.update(link.contact, |profile| profile.contribute(&visit));
        *contact = self.store(Some(&before), after).await?;
        drop(guard);
        let Some(supplied) = &mut link.supplied else { return Ok(link) };
        supplied.name = supplied.name.take().or(visit.supplied.name);
        supplied.identifiers.extend(visit.supplied.identifiers);
        self.store_link(conversation, link).await
    }
}
