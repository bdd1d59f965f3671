//! Applies edits and a flow's tags, and records whom the new values describe.

use holdfast_base::types::{ContactId, SessionId};
use holdfast_domain::contact::disclosure::TagSource;
use holdfast_domain::contact::provenance::{LinkedSession, SuppliedValues};
use holdfast_domain::contact::{Contact, ContactTagChange, Edit, edit};

use super::{Directory, DirectoryResult};

impl Directory {
    /// Applies a flow's or bot's change once.
    pub(super) async fn change_tags(
        &self,
        visit: &LinkedSession,
        id: ContactId,
        tags: &ContactTagChange,
    ) -> DirectoryResult<Contact> {
        let request = self.derived_request("tags", visit.session, tags.seq.0);
        let (_guard, [before]) = self.lock_contacts([id]).await?;
        let mut after = before.clone();
        if before.applied_request(request.id).is_none() {
            after.change_tags_for(id, visit, tags);
            after.update_profile(before.id(), |survivor| survivor.remember_request(request));
        }
        self.store(Some(&before), after).await
    }

    /// A locked contact after an edit, with the sources of what the edit adds.
    pub(super) async fn apply_edit(
        &self,
        before: &Contact,
        version: u64,
        change: &Edit,
    ) -> DirectoryResult<Contact> {
        // Only validates.
        edit::apply_edit(before, version, change)?;
        let through = match change.via_session {
            Some(session) => self.services.contact_reader().linked_session(before, session).await?,
            None => None,
        };
        let mut rest = Edit { add_tags: Vec::new(), ..change.clone() };
        // What an unverified customer tells an agent is no more certain than what they type.
        let is_unverified = through.as_ref().is_some_and(|(_, visit)| !visit.verified);
        let unverified = if is_unverified { std::mem::take(&mut rest.add_identifiers) } else { Vec::new() };
        let target = through.as_ref().map_or(before.id(), |(profile, _)| *profile);
        let mut after = edit::apply_edit_to(before, target, version, &rest)?;
        after.mark_staff_entered(&rest.add_identifiers);
        if let Some((profile, visit)) = through {
            change
                .add_tags
                .iter()
                .for_each(|tag| after.add_tag(profile, TagSource::for_session(tag, &visit)));
            if let Some(stored) = before.profile(profile).filter(|_| is_unverified) {
                after.update_profile(profile, |profile| {
                    profile.record_attribute_source(visit.session, &change.set, stored);
                    profile.record_removals(&visit, stored);
                });
            }
            let unverified =
                LinkedSession { supplied: SuppliedValues { identifiers: unverified, name: None }, ..visit };
            after.update_profile(profile, |profile| profile.add_session_values(&unverified));
        } else if !change.add_tags.is_empty() {
            let doubtful_session = self.doubtful_session(&after, &[]).await?;
            change
                .add_tags
                .iter()
                .for_each(|tag| after.add_tag(before.id(), TagSource::for_contact(tag, doubtful_session)));
        }
        Ok(after)
    }

    /// A conversation that may be another person's than the contact's verified customer. Members without such a
    /// customer do not count, because staff have merged them.
    pub(super) async fn doubtful_session(
        &self,
        contact: &Contact,
        except: &[SessionId],
    ) -> DirectoryResult<Option<SessionId>> {
        for profile in contact.profiles() {
            let member = Contact::single(profile.clone());
            if member.has_verified_identifier()
                && let Some(session) = contact
                    .doubted_session(&self.services.contact_reader().linked_sessions(&member, except).await?)
            {
                return Ok(Some(session));
            }
        }
        Ok(None)
    }
}
