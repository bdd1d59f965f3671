//! Adds a name that a conversation learned after it was linked, from a profile lookup or a reply to a template.

use super::{Attempt, Directory};
use crate::contact::provenance::{Supplied, Visit};
use crate::contact::{Contact, Conversation, Link};

impl Directory {
    /// Returns the link, which then records the name as supplied. The caller has locked the session.
    pub(super) async fn add_late_name(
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
        let name = Supplied::by(conversation).name;
        if !is_nameless || name.is_none() {
            return Ok(link);
        }
        let (guard, [before]) = self.lock_contacts([link.contact]).await?;
        let supplied = Supplied { identifiers: Vec::new(), name: name.clone() };
        let visit = Visit { session: conversation.session, verified: link.verified, supplied };
        let mut after = before.clone();
        after.update(link.contact, |profile| profile.contribute(&visit));
        *contact = self.store(Some(&before), after).await?;
        drop(guard);
        let Some(supplied) = &mut link.supplied else { return Ok(link) };
        supplied.name = name;
        self.store_link(conversation, link).await
    }
}
