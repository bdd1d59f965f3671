//! Applies edits and a flow's tags, and records whom the new values describe.

use holdfast_base::types::{ContactId, SessionId};
use holdfast_domain::contact::disclosure::TagSource;
use holdfast_domain::contact::provenance::{Supplied, Visit};
use holdfast_domain::contact::{Contact, ContactTags, Edit, edit};

use super::{Attempt, Directory};

impl Directory {
    /// Applies a flow's or bot's change once.
    pub(super) async fn change_tags(
        &self,
        visit: &Visit,
        id: ContactId,
        tags: &ContactTags,
    ) -> Attempt<Contact> {
        let request = self.own_request("tags", visit.session, tags.seq.0);
        let (_guard, [before]) = self.lock_contacts([id]).await?;
        let mut after = before.clone();
        if before.applied(request.id).is_none() {
            after.change_tags_for(id, visit, tags);
            after.update(before.id(), |survivor| survivor.remember(request));
        }
        self.store(Some(&before), after).await
    }

    /// A locked contact after an edit, with the sources of what the edit adds.
    pub(super) async fn edited(&self, before: &Contact, version: u64, change: &Edit) -> Attempt<Contact> {
        // Only validates.
        edit::apply(before, version, change)?;
        let through = match change.through {
            Some(session) => self.services.contacts().visit(before, session).await?,
            None => None,
        };
        let mut rest = Edit { add_tags: Vec::new(), ..change.clone() };
        // What an unverified customer tells an agent is no more certain than what they type.
        let is_unverified = through.as_ref().is_some_and(|(_, visit)| !visit.verified);
        let told = if is_unverified { std::mem::take(&mut rest.add_identifiers) } else { Vec::new() };
        let target = through.as_ref().map_or(before.id(), |(profile, _)| *profile);
        let mut after = edit::apply_to(before, target, version, &rest)?;
        after.enter(&rest.add_identifiers);
        if let Some((profile, visit)) = through {
            change.add_tags.iter().for_each(|tag| after.add_tag(profile, TagSource::of_visit(tag, &visit)));
            if let Some(stored) = before.profile(profile).filter(|_| is_unverified) {
                after.update(profile, |profile| {
                    profile.attribute_to(visit.session, &change.set, stored);
                    profile.record_removals(&visit, stored);
                });
            }
            let told = Visit { supplied: Supplied { identifiers: told, name: None }, ..visit };
            after.update(profile, |profile| profile.contribute(&told));
        } else if !change.add_tags.is_empty() {
            let doubt = self.doubt(&after, &[]).await?;
            change
                .add_tags
                .iter()
                .for_each(|tag| after.add_tag(before.id(), TagSource::of_contact(tag, doubt)));
        }
        Ok(after)
    }

    /// A conversation that may be another person's than the contact's verified customer. Members without such a
    /// customer do not count, because staff have merged them.
    pub(super) async fn doubt(&self, contact: &Contact, except: &[SessionId]) -> Attempt<Option<SessionId>> {
        for profile in contact.profiles() {
            let member = Contact::single(profile.clone());
            if member.has_verified_identifier()
                && let Some(session) = contact.doubt(&self.services.contacts().visits(&member, except).await?)
            {
                return Ok(Some(session));
            }
        }
        Ok(None)
    }
}
