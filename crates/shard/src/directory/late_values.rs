//! Adds what a conversation learned after it was linked: a name from its channel, or a typed identifier,
//! which replaces its earlier one of that kind.

use holdfast_domain::contact::provenance::{Supplied, Visit};
use holdfast_domain::contact::{Contact, Link, SessionFacts};

use super::{Attempt, Directory};

impl Directory {
    /// Returns the link, which then records the values as supplied. The caller has locked the session.
    pub(super) async fn add_late_values(
        &self,
        conversation: &SessionFacts,
        mut link: Link,
        contact: &mut Contact,
    ) -> Attempt<Link> {
        let Some(profile) = contact.profile(link.contact).filter(|profile| profile.is_stored()) else {
            return Ok(link);
        };
        // A link that is older than sources does not say what it supplied.
        let is_nameless = link.supplied.as_ref().map_or(profile.names.is_empty(), |it| it.name.is_none());
        let current = Supplied::by(conversation);
        let replaced = link.supplied.as_ref().map(|known| known.replaced_by(&current)).unwrap_or_default();
        let name = current.name.filter(|_| is_nameless);
        let identifiers = link.supplied.as_ref().map(|known| contact.late_identifiers(conversation, known));
        let supplied = Supplied { identifiers: identifiers.unwrap_or_default(), name };
        if supplied == Supplied::default() && replaced.identifiers.is_empty() {
            return Ok(link);
        }
        let (guard, [before]) = self.lock_contacts([link.contact]).await?;
        let visit = Visit { session: conversation.session, verified: link.verified, supplied };
        let mut after = before.clone();
        if let Some(own) = before.profile(link.contact).filter(|_| !replaced.identifiers.is_empty()) {
            let reader = self.services.contacts();
            let remaining = reader.visits(&Contact::single(own.clone()), &[visit.session]).await?;
            after.update(link.contact, |profile| {
                profile.redact(&replaced, &reader.departure(conversation, &link), &remaining);
                profile.add_replaced(visit.session, &replaced.identifiers);
            });
        }
        after.update(link.contact, |profile| profile.contribute(&visit));
        *contact = self.store(Some(&before), after).await?;
        drop(guard);
        let Some(supplied) = &mut link.supplied else { return Ok(link) };
        *supplied = std::mem::take(supplied).without(&replaced);
        supplied.name = supplied.name.take().or(visit.supplied.name);
        supplied.identifiers.extend(visit.supplied.identifiers);
        self.store_link(conversation, link).await
    }
}
