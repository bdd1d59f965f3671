//! Links a conversation to its contact, by its identifiers or at the request of staff.

use super::selection::Selection;
use super::{Attempt, Directory};
use crate::contact::{
    Applied, Contact, ContactError, ContactTags, Conversation, Identification, Identifier, Identify, Link,
    Profile, SharedNumbers, Written, edit, limits, matching,
};
use crate::session::Head;
use crate::store::contacts::{HistoryEntry, HistoryQuery, rows};
use crate::types::{AgentId, ContactId, Previous, SessionId};

/// A contact whose last [`limits::RECENT`] conversations began within this many milliseconds is logged.
const PLACEHOLDER_WITHIN: u64 = 3_600_000;
/// Logged contacts that are remembered, so that they are not logged again.
const PLACEHOLDERS: usize = 256;

impl Directory {
    pub(super) async fn identify(&self, request: &Identify) -> Attempt<Identification> {
        let conversation = &request.conversation;
        let sessions = [conversation.session.0, request.inherits.unwrap_or(conversation.session).0];
        let guard = self.lock_subjects(&sessions, &conversation.identifiers).await;
        let Some((link, mut contact)) = self.ensure_link(conversation, request.inherits).await? else {
            let contact = conversation.session.into();
            return Ok(Identification {
                contact,
                verified: false,
                previous: None,
                tags: Vec::new(),
                stamp: 0,
                blocked: false,
            });
        };
        if let Some(tags) = request.tags.as_ref().filter(|_| link.verified) {
            contact = self.change_tags(conversation.session, link.contact, tags).await?;
        }
        drop(guard);
        self.identification(conversation, &link, &contact).await
    }

    /// The conversation's link and contact, after creating the link if necessary; `None` if the conversation
    /// remains its own contact or is erased. The caller has locked the session and its identifiers.
    pub(super) async fn ensure_link(
        &self,
        conversation: &Conversation,
        inherits: Option<SessionId>,
    ) -> Attempt<Option<(Link, Contact)>> {
        let reader = self.services.contacts();
        let (head, link) = reader.stored_head_and_link(conversation.session).await?;
        if head.is_some_and(|head| head.erased) {
            return Ok(None);
        }
        if let Some(link) = link {
            crate::metrics::contacts().repeated.inc();
            return self.confirm_link(conversation, link).await.map(Some);
        }
        let request = self.own_request("identify", conversation.session, 0);
        let inherited = match inherits {
            Some(predecessor) => self.inheritable_link(predecessor).await?,
            None => None,
        };
        let (contact, link) = if let Some(inherited) = inherited {
            let contact = self.attach(conversation, inherited.contact, None).await?;
            (contact, new_link(inherited.contact, inherited.verified, self.next_decision()))
        } else if conversation.identifiers.is_empty() {
            return Ok(None);
        } else {
            let fill = |profile: &mut Profile, _: bool| add_conversation(profile, conversation);
            let Selection { contact, profile, decision } =
                self.select(&conversation.identifiers, request, fill).await?;
            (contact, new_link(profile, decision.verified, decision.position))
        };
        Ok(Some((self.store_link(conversation, link).await?, contact)))
    }

    /// A conversation's link, unless its contact was erased while the conversation was held.
    async fn inheritable_link(&self, session: SessionId) -> Attempt<Option<Link>> {
        let reader = self.services.contacts();
        let Some(link) = reader.link(session).await? else { return Ok(None) };
        Ok(reader.contact(link.contact).await?.map(|_| link))
    }

    /// Reads a link's contact, and stores again whatever is of an earlier epoch.
    async fn confirm_link(&self, conversation: &Conversation, mut link: Link) -> Attempt<(Link, Contact)> {
        if self.is_earlier(link.stamp) {
            link = self.store_link(conversation, link).await?;
        }
        let (_guard, mut found) = self.lock_candidates(&[link.contact]).await?;
        let contact = match found.pop() {
            Some(contact) => self.confirm(&contact).await?,
            // The first edit of the conversation's own contact stopped after the link.
            None => Contact::single(Profile::of_conversation(conversation)),
        };
        Ok((link, contact))
    }

    /// Adds a conversation's name, unit and year to a given profile. If staff requested it, the profile also
    /// remembers the request, and the conversation's verified identifiers become verified in it.
    async fn attach(
        &self,
        conversation: &Conversation,
        id: ContactId,
        by_staff: Option<Applied>,
    ) -> Attempt<Contact> {
        let (_guard, [before]) = self.lock_contacts([id]).await?;
        let mut after = before.clone();
        after.update(id, |profile| {
            add_conversation(profile, conversation);
            if let Some(request) = by_staff {
                matching::confirm(profile, &conversation.identifiers);
                profile.remember(request);
            } else if !profile.is_stored() {
                // A profile that is linked to must have a row, and only a changed one is written.
                profile.remember(self.own_request("identify", conversation.session, 0));
            }
        });
        self.store(Some(&before), after).await
    }

    async fn change_tags(&self, session: SessionId, id: ContactId, tags: &ContactTags) -> Attempt<Contact> {
        let request = self.own_request("tags", session, tags.seq.0);
        let (_guard, [before]) = self.lock_contacts([id]).await?;
        let mut after = before.clone();
        if before.applied(request.id).is_none() {
            edit::change_tags(&mut after, tags);
            after.update(before.id(), |survivor| survivor.remember(request));
        }
        self.store(Some(&before), after).await
    }

    /// A request that a session makes, which has no id of a client.
    fn own_request(&self, purpose: &str, session: SessionId, seq: u64) -> Applied {
        Applied {
            id: self.services.hasher.hash(purpose, &[&session.0, &seq.to_be_bytes()]),
            content: 0,
            decision: None,
        }
    }

    /// Sets a verified link to `target`, or else to the contact that the identifiers select.
    pub(super) async fn relink(
        &self,
        conversation: &Conversation,
        (target, identifiers): (Option<ContactId>, &[Identifier]),
        request: Applied,
    ) -> Attempt<Written> {
        let session = conversation.session;
        let guard = self.lock_subjects(&[session.0, target.map_or(session.0, |id| id.0)], identifiers).await;
        let (head, old) = self.services.contacts().stored_head_and_link(session).await?;
        if head.is_some_and(|head| head.erased) {
            return Err(ContactError::NoContact.into());
        }
        let known =
            old.as_ref().and_then(|link| link.requests.iter().find(|known| known.id == request.id)).copied();
        let (link, contact) = match old.zip(known) {
            Some((_, known)) if known.content != request.content => return Err(ContactError::IdReused.into()),
            Some((link, _)) => self.confirm_link(conversation, link).await?,
            None => {
                let (contact, profile) =
                    self.relink_target(conversation, (target, identifiers), request).await?;
                (self.replace_link(conversation, profile, request).await?, contact)
            }
        };
        drop(guard);
        let decision = contact.applied(request.id).and_then(|(_, applied)| applied.decision);
        Ok(Written {
            created: decision.is_some_and(|decision| decision.created),
            link: Some(self.identification(conversation, &link, &contact).await?),
            ..Written::of(&contact)
        })
    }

    async fn relink_target(
        &self,
        conversation: &Conversation,
        (target, identifiers): (Option<ContactId>, &[Identifier]),
        request: Applied,
    ) -> Attempt<(Contact, ContactId)> {
        if let Some(target) = target {
            return Ok((self.attach(conversation, target, Some(request)).await?, target));
        }
        let fill = |profile: &mut Profile, _: bool| {
            add_conversation(profile, conversation);
            matching::confirm(profile, &conversation.identifiers);
        };
        let Selection { contact, profile, .. } = self.select(identifiers, request, fill).await?;
        Ok((contact, profile))
    }

    async fn replace_link(
        &self,
        conversation: &Conversation,
        profile: ContactId,
        request: Applied,
    ) -> Attempt<Link> {
        // Read again, because storing the conversation's own contact writes its link.
        let old = self.services.contacts().link(conversation.session).await?;
        let mut link = new_link(profile, true, self.next_decision());
        if let Some(old) = &old {
            (link.stamp, link.requests) = (old.stamp, old.requests.clone());
        }
        link.remember(request);
        let link = self.store_link(conversation, link).await?;
        if let Some(old) = old.filter(|old| old.contact != profile) {
            self.write(vec![rows::delete_conversation(conversation, old.contact, link.stamp)]).await;
        }
        Ok(link)
    }

    async fn identification(
        &self,
        conversation: &Conversation,
        link: &Link,
        contact: &Contact,
    ) -> Attempt<Identification> {
        let units = vec![conversation.unit.clone()];
        let query = HistoryQuery { units, limit: limits::RECENT + 1, cursor: None, items: false };
        let page = self.services.contacts().history(contact, &query).await?;
        let others = page.entries.iter().filter_map(|entry| match entry {
            HistoryEntry::Conversation { head, verified } => Some((&**head, *verified)),
            HistoryEntry::Item(_) => None,
        });
        let recent: Vec<(&Head, bool)> =
            others.filter(|(head, _)| head.id != conversation.session).take(limits::RECENT).collect();
        if recent
            .get(limits::RECENT - 1)
            .is_some_and(|(head, _)| conversation.started.since(head.started) < PLACEHOLDER_WITHIN)
            || SharedNumbers::is_among(&contact.survivor().identifiers)
        {
            self.log_placeholder(contact.id());
        }
        // Flows show `previous` to a verified customer, and an unverified conversation may be someone else's.
        let mut earlier = recent
            .into_iter()
            .filter(|(head, verified)| head.started <= conversation.started && (*verified || !link.verified));
        let previous = earlier.find_map(|(head, _)| {
            Some(Previous { session: head.id, agent: self.last_human(head)?, at: head.started })
        });
        Ok(Identification {
            contact: contact.id(),
            verified: link.verified,
            previous,
            tags: contact.tags(),
            stamp: link.stamp,
            blocked: contact.block(conversation, link, self.services.runtime.now()).is_some(),
        })
    }

    /// The last human agent of a conversation. Heads of earlier releases list only the assigned agents.
    fn last_human(&self, head: &Head) -> Option<AgentId> {
        let center = self.services.centers.current();
        let is_human = |agent: &&AgentId| !center.agents.get(*agent).is_some_and(|agent| agent.is_bot);
        head.last_agent.iter().chain(head.agents.iter().rev()).find(is_human).cloned()
    }

    fn log_placeholder(&self, contact: ContactId) {
        let mut logged = self.placeholders.lock();
        if logged.contains(&contact) {
            return;
        }
        if logged.len() >= PLACEHOLDERS {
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

const fn new_link(contact: ContactId, verified: bool, decided: u128) -> Link {
    Link { contact, verified, decided, stamp: 0, requests: Vec::new() }
}

fn add_conversation(profile: &mut Profile, conversation: &Conversation) {
    profile.add_name(conversation.name.as_deref());
    profile.add_history(&conversation.unit, conversation.started);
}
