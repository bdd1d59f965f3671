//! What a session knows about its contact, and what it still needs from the contact directory.

use std::collections::BTreeMap;

use holdfast_base::codec::Row;
use holdfast_base::types::{AgentId, Audience, Role, Seq, Time};

use crate::session::Session;
use crate::session::event::ContactIdentified;

/// The attributes that can identify a customer, each with the userdata key that supplies it later.
pub(crate) const IDENTIFYING_ATTRIBUTES: [(&str, &str); 4] = [
    ("customer", "customer.customer"),
    ("email", "customer.email"),
    ("mail", "customer.mail"),
    ("phone", "customer.phone"),
];

#[derive(Clone, Debug, Default, PartialEq, Eq, Row)]
pub(crate) struct ContactState {
    /// The contact directory's latest result.
    #[store(1)]
    pub(crate) identification: Option<Box<ContactIdentified>>,
    /// The latest event that supplied an identifier which the directory has not seen.
    #[store(2)]
    pub(crate) unseen_identifier_event: Option<(Time, Seq)>,
    #[store(4)]
    pub(crate) pending_tags: Option<Box<PendingTags>>,
    /// The event that named a channel's customer or gave a linked conversation an identifier, until the
    /// directory has seen it.
    #[store(150)]
    pub(crate) unseen_value_seq: Option<Seq>,
}

/// Changes to the contact's tags that the directory has not confirmed.
#[derive(Clone, Debug, Default, PartialEq, Eq, Row)]
pub(crate) struct PendingTags {
    #[store(1)]
    pub(crate) last_seq: Seq,
    #[store(2)]
    pub(crate) add: Vec<String>,
    #[store(3)]
    pub(crate) remove: Vec<String>,
}

impl Session {
    /// The event that a result of the contact directory must cover, if the session needs one.
    #[must_use]
    pub fn pending_identification(&self) -> Option<Seq> {
        let tags = self.contact.pending_tags.as_ref().map(|tags| tags.last_seq);
        self.pending_link()
            .map(|(_, seq)| seq)
            .max(tags)
            .max(self.contact.unseen_value_seq)
            .filter(|_| self.stopped.is_none())
    }

    /// The time and event from which the session has had identifiers that the directory has not seen. This
    /// only looks at keys: a value may still turn out to identify nobody.
    pub(crate) fn pending_link(&self) -> Option<(Time, Seq)> {
        if self.contact.identification.is_some() || self.contact.unseen_identifier_event.is_some() {
            return self.contact.unseen_identifier_event;
        }
        let init = self.init.as_deref()?;
        let is_given = |(name, key): &(&str, &str)| {
            init.contact_attributes.contains_key(*name) || self.data.contains_key(*key)
        };
        let has_identifiers = init.signed_subject.is_some()
            || init.channel.is_some()
            || IDENTIFYING_ATTRIBUTES.iter().any(is_given);
        (has_identifiers || init.reopened.is_some()).then_some((self.created_at, Seq(1)))
    }

    /// The customer's attributes, with identifiers from the userdata in place of earlier ones.
    #[must_use]
    pub fn identifying_attributes(&self) -> BTreeMap<String, String> {
        let mut attributes =
            self.init.as_ref().map(|init| init.contact_attributes.clone()).unwrap_or_default();
        let later = |(name, key): &(&str, &str)| Some(((*name).to_owned(), self.data.get(*key)?.clone()));
        attributes.extend(IDENTIFYING_ATTRIBUTES.iter().filter_map(later));
        attributes
    }

    /// Whether the directory has stored a link.
    pub fn is_linked(&self) -> bool {
        self.contact.identification.as_ref().is_some_and(|link| link.is_linked())
    }

    /// Whether a verified identifier or a staff member established the link.
    #[must_use]
    pub fn has_verified_contact(&self) -> bool {
        self.contact.identification.as_ref().is_some_and(|link| link.verified)
    }

    /// The contact's tags that the flow may see, including this conversation's unconfirmed changes.
    #[must_use]
    pub fn contact_tags(&self) -> Vec<String> {
        let Some((_, disclosed)) =
            self.contact.identification.as_deref().and_then(ContactIdentified::disclosed_data)
        else {
            return Vec::new();
        };
        let mut tags = disclosed.to_vec();
        if let Some(pending) = &self.contact.pending_tags {
            tags.retain(|tag| !pending.remove.contains(tag) && !pending.add.contains(tag));
            tags.extend_from_slice(&pending.add);
            tags.sort();
        }
        tags
    }

    /// The agent of the contact's previous conversation. The link may be unverified, so this is for routing
    /// only and must not reach the customer.
    #[must_use]
    pub fn previous_agent(&self) -> Option<&AgentId> {
        Some(&self.contact.identification.as_ref()?.previous.as_ref()?.agent)
    }

    /// The human agent who is assigned, or else the one who left last after an assignment.
    pub(crate) fn last_human_agent(&self) -> Option<&AgentId> {
        if let Some(inbox) = &self.inbox.current {
            return inbox.assignee.as_ref();
        }
        let assigned = self.routing.assignment.as_ref().map(|work| &work.agent);
        let present = self.present.iter().map(|here| &here.party).filter(|party| party.role == Role::Agent);
        let mut present = present.filter_map(|party| party.agent.as_ref());
        let past = self
            .past_parties
            .iter()
            .filter(|past| past.role == Role::Agent && past.audience == Audience::All);
        let mut past = past.filter_map(|past| past.agent.as_ref());
        present
            .find(|agent| Some(*agent) == assigned)
            .or_else(|| past.rfind(|agent| self.totals.agents.contains(agent)))
    }
}
