//! Reads the values that each conversation supplied to a profile, and computes the profile without the values
//! of selected conversations.

use std::cmp::Reverse;
use std::collections::BTreeMap;

use futures_util::future::try_join_all;
use holdfast_base::types::{ContactId, SessionId};
use holdfast_domain::contact::provenance::{LinkedSession, SuppliedValues};
use holdfast_domain::contact::withdrawal::DepartingSession;
use holdfast_domain::contact::{Contact, Identifier, IdentifierKind, Link, Profile, SessionFacts, limits};
use holdfast_domain::session::Head;

use super::{ContactReader, HistoryRow};
use crate::rows::ReadError;

const CONCURRENT_READS: usize = 32;

impl ContactReader {
    /// The newest [`limits::SEARCHED_SESSIONS_MAX`] conversations of a contact that are not in `except`, newest first.
    pub async fn linked_sessions(
        &self,
        contact: &Contact,
        except: &[SessionId],
    ) -> Result<Vec<LinkedSession>, ReadError> {
        let mut rows = self.whole_history(contact, except).await?;
        rows.sort_by_key(|row| Reverse(row.at));
        let sessions: Vec<SessionId> =
            rows.iter().filter_map(HistoryRow::session).take(limits::SEARCHED_SESSIONS_MAX).collect();
        let mut visits = Vec::new();
        for batch in sessions.chunks(CONCURRENT_READS) {
            let reads: Vec<_> = batch.iter().map(|session| self.linked_session(contact, *session)).collect();
            visits.extend(try_join_all(reads).await?.into_iter().flatten().map(|(_, visit)| visit));
        }
        Ok(visits)
    }

    /// The id of a conversation's profile and the values that the conversation supplied, or `None` if the
    /// conversation does not belong to this contact.
    pub async fn linked_session(
        &self,
        contact: &Contact,
        session: SessionId,
    ) -> Result<Option<(ContactId, LinkedSession)>, ReadError> {
        let (head, link) = self.head_and_link(session).await?;
        let (id, verified) =
            link.as_ref().map_or((session.into(), false), |link| (link.contact, link.verified));
        let Some(profile) = contact.profile(id) else { return Ok(None) };
        let supplied = link
            .and_then(|link| link.supplied_values)
            .or_else(|| Some(self.estimate_supplied(&head?, profile)));
        Ok(supplied.map(|supplied| (id, LinkedSession { session, verified, supplied })))
    }

    /// Estimates the values supplied by a conversation that was stored before level 4 was active. Its head
    /// lacks the channel address, so all of the profile's addresses on that channel count as supplied, but
    /// unverified.
    fn estimate_supplied(&self, head: &Head, profile: &Profile) -> SuppliedValues {
        let mut supplied = SuppliedValues::from_session(&self.session_facts(head));
        for address in &profile.identifiers {
            if address.kind == IdentifierKind::Channel && Some(&address.scope) == head.channel.as_ref() {
                let forms = profile.identifiers.iter().filter(|held| held.value == address.value);
                let unverified = |held| Identifier { verified: false, ..held };
                supplied.identifiers.extend(forms.cloned().map(unverified));
            }
        }
        supplied
    }

    /// Describes the removal of a conversation from its linked profile.
    pub fn departure(&self, facts: &SessionFacts, link: &Link) -> DepartingSession {
        let is_untracked = link.supplied_values.is_none() || link.contact == ContactId::from(facts.session);
        let untracked = is_untracked.then(|| self.hasher.identify_request_id(facts.session));
        DepartingSession { linked: link.linked_session(facts), untracked_request_id: untracked }
    }

    /// Computes the contact without the values that these conversations supplied. Nothing is written.
    pub async fn without_sessions(
        &self,
        mut contact: Contact,
        excluded: &[SessionFacts],
    ) -> Result<Contact, ReadError> {
        let sessions: Vec<SessionId> = excluded.iter().map(|facts| facts.session).collect();
        let mut departures: BTreeMap<ContactId, Vec<DepartingSession>> = BTreeMap::new();
        for facts in excluded {
            let own = || Link::new(facts.session.into(), false, 0);
            let link = self.link(facts.session).await?.unwrap_or_else(own);
            departures.entry(link.contact).or_default().push(self.departure(facts, &link));
        }
        for (id, departures) in departures {
            let Some(profile) = contact.profile(id) else { continue };
            let remaining = self.linked_sessions(&Contact::single(profile.clone()), &sessions).await?;
            for departure in &departures {
                let mut taken = BTreeMap::new();
                contact
                    .update_profile(id, |profile| taken = profile.withdraw(departure, &remaining).attributes);
                contact.remove_merge_choices(&taken);
            }
        }
        Ok(contact)
    }

    /// The profile that a conversation belonged to before staff moved it, if that profile has no other
    /// history and describes only this customer.
    pub async fn abandoned_profile(&self, head: &Head) -> Result<Option<ContactId>, ReadError> {
        let Some(link) = self.link(head.id).await?.filter(|link| !link.recent_requests.is_empty()) else {
            return Ok(None);
        };
        let request = self.hasher.identify_request_id(head.id);
        let mut ids: Vec<ContactId> = link.original_contact.into_iter().chain([head.id.into()]).collect();
        let certain_count = ids.len();
        if link.original_contact.is_none()
            && let Some(strongest) = self.session_facts(head).identifiers.first()
        {
            // A link written before level 4 was active does not record the original profile, but that
            // profile's id was derived from this identifier.
            ids.push(self.hasher.contact_id(strongest, 0));
            ids.extend(
                self.ids_under_term(self.hasher.identifier_term(strongest), limits::CANDIDATES_MAX).await?,
            );
        }
        for (index, id) in ids.into_iter().enumerate() {
            if id == link.contact {
                continue;
            }
            let Some(contact) = self.stored_contact(id).await? else { continue };
            let profile = contact.survivor();
            if (index < certain_count || profile.applied_request(request).is_some())
                && contact.members().is_empty()
                && profile.describes_only(head.id, request)
                && self.whole_history(&contact, &[head.id]).await?.is_empty()
            {
                return Ok(Some(id));
            }
        }
        Ok(None)
    }
}
