//! Links a conversation to its contact, by its identifiers or at the request of staff.

use holdfast_base::types::{AgentId, ContactId, DisclosedContact, PreviousSession, SessionId};
use holdfast_domain::contact::provenance::{LinkedSession, SuppliedValues};
use holdfast_domain::contact::scope::{self, LookupScope};
use holdfast_domain::contact::{
    AppliedRequest, Contact, Identification, IdentifierKind, IdentifyRequest, Link, Profile, SessionFacts,
    SharedNumbers, limits,
};
use holdfast_domain::session::{Head, language};
use holdfast_store::contacts::{HistoryEntry, HistoryQuery};

use super::selection::SelectedContact;
use super::{Directory, DirectoryResult};

/// A contact is logged as a possible placeholder if its last [`limits::RECENT_SESSIONS_MAX`] conversations began within
/// this many milliseconds.
const PLACEHOLDER_WINDOW_MS: u64 = 3_600_000;
/// Logged contacts that are remembered, so that they are not logged again.
const LOGGED_PLACEHOLDERS_MAX: usize = 256;

impl Directory {
    pub(super) async fn identify(&self, request: &IdentifyRequest) -> DirectoryResult<Identification> {
        let conversation = &request.conversation;
        let sessions = [conversation.session.0, request.reopened_session.unwrap_or(conversation.session).0];
        let mut guard = self.lock_subjects(&sessions, &conversation.identifiers).await;
        let mut linked =
            self.ensure_link(conversation, request.reopened_session, request.author.as_deref()).await?;
        let known = linked.as_ref().and_then(|(link, _)| link.supplied_values.as_ref());
        let replaced = known
            .map(|known| known.replaced_by(&SuppliedValues::from_session(conversation)))
            .unwrap_or_default();
        if !replaced.identifiers.is_empty() {
            drop(guard);
            self.move_out_mislinked(conversation.session, &replaced.identifiers).await?;
            guard = self.lock_subjects(&sessions, &conversation.identifiers).await;
            linked =
                self.ensure_link(conversation, request.reopened_session, request.author.as_deref()).await?;
        }
        let Some(linked) = linked else {
            let contact = conversation.session.into();
            return Ok(Identification {
                contact,
                verified: false,
                previous: None,
                tags: Vec::new(),
                stamp: 0,
                is_blocked: false,
                disclosure: None,
                is_manually_chosen: false,
                language: None,
            });
        };
        let (link, mut contact) = self.follow_correction(request, linked).await?;
        let link = self.add_late_values(conversation, link, &mut contact).await?;
        let visit = link.linked_session(conversation);
        let may_change =
            self.is_verified(&visit) && contact.is_visible_in(std::slice::from_ref(&conversation.unit));
        if let Some(tags) = request.tags.as_ref().filter(|_| may_change) {
            contact = self.change_tags(&visit, link.contact, tags).await?;
        }
        drop(guard);
        let mut result = self.identification(conversation, &link, &contact).await?;
        // An agent can create a conversation with anyone's address, and read its events.
        let is_signed =
            link.verified && conversation.identifiers.iter().any(|it| it.kind == IdentifierKind::Identity);
        let center = self.services.centers.current();
        if !is_signed && request.author.as_ref().is_some_and(|author| scope::is_agent(&center, author)) {
            result.hide_contact_data();
        }
        Ok(result)
    }

    /// The conversation's link and contact, after creating the link if necessary; `None` if the conversation
    /// remains its own contact or is erased. The caller has locked the session and its identifiers.
    pub(super) async fn ensure_link(
        &self,
        conversation: &SessionFacts,
        inherits: Option<SessionId>,
        author: Option<&str>,
    ) -> DirectoryResult<Option<(Link, Contact)>> {
        let reader = self.services.contact_reader();
        let (head, link) = reader.stored_head_and_link(conversation.session).await?;
        if head.is_some_and(|head| head.erased) {
            return Ok(None);
        }
        if let Some(link) = link {
            holdfast_metrics::contacts().already_linked.inc();
            return self.confirm_link(conversation, link).await.map(Some);
        }
        let request = AppliedRequest {
            id: self.services.hasher.identify_request_id(conversation.session),
            content_hash: 0,
            decision: None,
        };
        let inherited = match inherits {
            Some(predecessor) => self.inheritable_link(predecessor).await?,
            None => None,
        };
        let (contact, link) = if let Some(inherited) = inherited {
            let (contact, verified) = self.inherit_contact(conversation, &inherited, request).await?;
            let link = Link::new(inherited.contact, verified, self.next_decision_position());
            (contact, Link { is_manually_chosen: inherited.is_manually_chosen, ..link })
        } else if conversation.identifiers.is_empty() {
            return Ok(None);
        } else {
            let fill = |profile: &mut Profile, _: bool| {
                profile.add_history(&conversation.unit, conversation.started_at)
            };
            let scope = self.scope_of(conversation, author);
            let SelectedContact { contact, profile, decision } = self
                .select_contact_for(&scope, Some(conversation), &conversation.identifiers, request, fill)
                .await?;
            (contact, Link::new(profile, decision.verified, decision.position))
        };
        let link = Link { supplied_values: Some(SuppliedValues::from_session(conversation)), ..link };
        Ok(Some((self.store_link(conversation, link).await?, contact)))
    }

    pub(super) fn scope_of<'a>(
        &self,
        conversation: &'a SessionFacts,
        author: Option<&str>,
    ) -> LookupScope<'a> {
        let center = self.services.centers.current();
        match author {
            Some(author) => LookupScope::for_author(&center, author, &conversation.unit),
            None => LookupScope::for_customer(&center, &conversation.unit),
        }
    }

    /// A conversation's link, unless its contact was erased while the conversation was held.
    async fn inheritable_link(&self, session: SessionId) -> DirectoryResult<Option<Link>> {
        let reader = self.services.contact_reader();
        let Some(link) = reader.link(session).await? else { return Ok(None) };
        Ok(reader.contact(link.contact).await?.map(|_| link))
    }

    /// Reads a link's contact, and rewrites any of the rows that an earlier epoch wrote.
    pub(super) async fn confirm_link(
        &self,
        conversation: &SessionFacts,
        mut link: Link,
    ) -> DirectoryResult<(Link, Contact)> {
        if self.is_earlier_epoch(link.stamp) {
            link = self.store_link(conversation, link).await?;
        }
        let (_guard, mut found) = self.lock_candidates(&[link.contact]).await?;
        let contact = match found.pop() {
            Some(contact) => self.restamp(&contact).await?,
            // The first edit of the conversation's own contact stored the link, but stopped before storing
            // the profile.
            None => Contact::single(Profile::for_session(conversation)),
        };
        Ok((link, contact))
    }

    /// Adds a conversation to the profile of the conversation that it continues, and returns whether the new
    /// link is verified. Adds no identifiers, because staff may have corrected the link that those
    /// identifiers originally selected.
    async fn inherit_contact(
        &self,
        conversation: &SessionFacts,
        link: &Link,
        request: AppliedRequest,
    ) -> DirectoryResult<(Contact, bool)> {
        let (_guard, [before]) = self.lock_contacts([link.contact]).await?;
        let mut after = before.clone();
        let mut verified = link.verified;
        let is_read_only = scope::is_read_only(&self.services.centers.current(), &conversation.unit, &before);
        after.update_profile(link.contact, |profile| {
            verified |= profile.accepts_as_verified(&conversation.identifiers);
            if is_read_only {
                return profile.add_year(conversation.started_at);
            }
            let supplied =
                SuppliedValues { identifiers: Vec::new(), ..SuppliedValues::from_session(conversation) };
            profile.add_session_values(&LinkedSession { session: conversation.session, verified, supplied });
            profile.add_history(&conversation.unit, conversation.started_at);
            if !profile.is_stored() {
                // A profile that is linked to must have a row, and only a changed one is written.
                profile.remember_request(request);
            }
        });
        Ok((self.store(Some(&before), after).await?, verified))
    }

    /// A request that a session makes itself. No client supplies an id, so the id is derived from the
    /// arguments.
    pub(super) fn derived_request(&self, purpose: &str, session: SessionId, seq: u64) -> AppliedRequest {
        AppliedRequest {
            id: self.services.hasher.hash(purpose, &[&session.0, &seq.to_be_bytes()]),
            content_hash: 0,
            decision: None,
        }
    }

    pub(super) async fn identification(
        &self,
        conversation: &SessionFacts,
        link: &Link,
        contact: &Contact,
    ) -> DirectoryResult<Identification> {
        let units = vec![conversation.unit.clone()];
        let query = HistoryQuery {
            units,
            limit: limits::RECENT_SESSIONS_MAX + 1,
            cursor: None,
            include_items: false,
        };
        let page = self.services.contact_reader().history(contact, &query).await?;
        let others = page.entries.iter().filter_map(|entry| match entry {
            HistoryEntry::Conversation { head, verified } => Some((&**head, *verified)),
            HistoryEntry::Item(_) => None,
        });
        let recent: Vec<(&Head, bool)> = others
            .filter(|(head, _)| head.id != conversation.session)
            .take(limits::RECENT_SESSIONS_MAX)
            .collect();
        if recent
            .get(limits::RECENT_SESSIONS_MAX - 1)
            .is_some_and(|(head, _)| conversation.started_at.since(head.started_at) < PLACEHOLDER_WINDOW_MS)
            || SharedNumbers::has_shared_number(&contact.survivor().identifiers)
        {
            self.log_placeholder(contact.id());
        }
        let served = recent.into_iter().filter(|(head, _)| head.started_at <= conversation.started_at);
        let served: Vec<(PreviousSession, bool)> = served
            .filter_map(|(head, verified)| {
                Some((
                    PreviousSession {
                        session: head.id,
                        agent: self.last_human_agent(head)?,
                        at: head.started_at,
                    },
                    verified,
                ))
            })
            .collect();
        // Flows show `previous` to a verified customer, and an unverified conversation may be someone else's.
        let previous =
            served.iter().find(|(_, verified)| *verified || !link.verified).map(|(it, _)| it.clone());
        let mut disclosure =
            self.visible_to_flow(&link.linked_session(conversation), contact, served).await?;
        let language =
            disclosure.as_ref().and_then(|_| contact.attributes().remove(language::CONTACT_ATTRIBUTE));
        disclosure.take_if(|part| link.verified && part.previous == previous && part.tags == contact.tags());
        Ok(Identification {
            contact: contact.id(),
            verified: link.verified,
            previous,
            tags: contact.tags(),
            stamp: link.stamp,
            is_blocked: contact.active_block(conversation, link, self.services.runtime.now()).is_some(),
            disclosure: disclosure.map(Box::new),
            is_manually_chosen: link.is_manually_chosen,
            language,
        })
    }

    /// Whether the customer is verified, either through a verified link to the contact, or through a verified
    /// identifier, which gives access only to their own conversations.
    fn is_verified(&self, visit: &LinkedSession) -> bool {
        visit.verified || visit.supplied.proven_identifiers().next().is_some()
    }

    /// What a verified customer's flow may see. `served` holds earlier conversations, newest first, and whether
    /// each has a verified link.
    async fn visible_to_flow(
        &self,
        visit: &LinkedSession,
        contact: &Contact,
        served: Vec<(PreviousSession, bool)>,
    ) -> DirectoryResult<Option<DisclosedContact>> {
        if !self.is_verified(visit) {
            return Ok(None);
        }
        let reader = self.services.contact_reader();
        let tags = contact.tags_for(visit);
        let is_own = |(_, other): (ContactId, LinkedSession)| {
            other.supplied.proven_identifiers().any(|it| visit.supplied.has_proven(it))
        };
        for (previous, verified) in served {
            if verified && visit.verified
                || reader.linked_session(contact, previous.session).await?.is_some_and(is_own)
            {
                return Ok(Some(DisclosedContact { previous: Some(previous), tags }));
            }
        }
        Ok(Some(DisclosedContact { previous: None, tags }))
    }

    /// The last human agent of a conversation. Heads of earlier releases list only the assigned agents.
    fn last_human_agent(&self, head: &Head) -> Option<AgentId> {
        let center = self.services.centers.current();
        let is_human = |agent: &&AgentId| !center.agents.get(*agent).is_some_and(|agent| agent.is_bot);
        head.last_agent.iter().chain(head.agents.iter().rev()).find(is_human).cloned()
    }

    pub(super) fn log_placeholder(&self, contact: ContactId) {
        let mut logged = self.logged_placeholders.lock();
        if logged.contains(&contact) {
            return;
        }
        if logged.len() >= LOGGED_PLACEHOLDERS_MAX {
            logged.pop_front();
        }
        logged.push_back(contact);
        tracing::warn!(
            contact = %contact,
            "a contact began many conversations within an hour, or has one customer number and many email \
             addresses; if its identifier is a placeholder, add that to `ignore` in [contacts]"
        );
    }
}

/// Adds what a conversation learned after it was linked: a name from its channel, or a typed identifier,
/// which replaces its earlier one of that kind.
impl Directory {
    /// Returns the link, which then records the values as supplied. The caller has locked the session.
    pub(super) async fn add_late_values(
        &self,
        conversation: &SessionFacts,
        mut link: Link,
        contact: &mut Contact,
    ) -> DirectoryResult<Link> {
        let Some(profile) = contact.profile(link.contact).filter(|profile| profile.is_stored()) else {
            return Ok(link);
        };
        // A link that is older than sources does not say what it supplied.
        let is_nameless =
            link.supplied_values.as_ref().map_or(profile.names.is_empty(), |it| it.name.is_none());
        let current = SuppliedValues::from_session(conversation);
        let replaced =
            link.supplied_values.as_ref().map(|known| known.replaced_by(&current)).unwrap_or_default();
        let name = current.name.filter(|_| is_nameless);
        let identifiers =
            link.supplied_values.as_ref().map(|known| contact.late_identifiers(conversation, known));
        let supplied = SuppliedValues { identifiers: identifiers.unwrap_or_default(), name };
        if supplied == SuppliedValues::default() && replaced.identifiers.is_empty() {
            return Ok(link);
        }
        let (guard, [before]) = self.lock_contacts([link.contact]).await?;
        let visit = LinkedSession { session: conversation.session, verified: link.verified, supplied };
        let mut after = before.clone();
        if let Some(own) = before.profile(link.contact).filter(|_| !replaced.identifiers.is_empty()) {
            let reader = self.services.contact_reader();
            let remaining = reader.linked_sessions(&Contact::single(own.clone()), &[visit.session]).await?;
            after.update_profile(link.contact, |profile| {
                profile.redact(&replaced, &reader.departure(conversation, &link), &remaining);
                profile.add_replaced(visit.session, &replaced.identifiers);
            });
        }
        after.update_profile(link.contact, |profile| profile.add_session_values(&visit));
        *contact = self.store(Some(&before), after).await?;
        drop(guard);
        let Some(supplied) = &mut link.supplied_values else { return Ok(link) };
        *supplied = std::mem::take(supplied).without(&replaced);
        supplied.name = supplied.name.take().or(visit.supplied.name);
        supplied.identifiers.extend(visit.supplied.identifiers);
        self.store_link(conversation, link).await
    }
}
