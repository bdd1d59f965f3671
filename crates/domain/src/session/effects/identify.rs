//! A session's request to the contact directory, and the result as an event.

use holdfast_base::types::Seq;
use holdfast_config::center::Center;

use crate::contact::{
    ChannelAddress, ContactTagChange, Identification, Identifier, IdentifierPolicy, IdentifyRequest,
    NAME_ATTRIBUTE, SessionFacts, signed,
};
use crate::session::Session;
use crate::session::email::STARTED_BY_KEY;
use crate::session::event::{Actor, ContactIdentified, Event, SessionInit};
use crate::session::state::contact::IDENTIFYING_ATTRIBUTES;
use crate::session::state::messaging::inbound::DEFAULT_NICK;

impl Session {
    /// The request that resolves [`Session::pending_identification`]. Normalizing identifiers is slow, so
    /// call this only to send the request.
    #[must_use]
    pub fn identify_request(&self, center: &Center) -> IdentifyRequest {
        let init = self.init.as_deref();
        let mut attributes = self.identifying_attributes();
        if !matches!(self.customer_nick(), "" | DEFAULT_NICK) {
            attributes.entry(NAME_ATTRIBUTE.to_owned()).or_insert_with(|| self.customer_nick().to_owned());
        }
        let identity = init.and_then(|init| init.signed_subject.as_deref());
        let policy = IdentifierPolicy::new(center, Some(self.service()));
        let mut conversation =
            policy.session_facts(self.id, self.unit(), self.created_at, &attributes, identity);
        signed::replace_typed_with_signed(center, &policy, self.data(), &mut conversation.identifiers);
        if let Some(channel) = self.channel() {
            let addresses = std::iter::once(&channel.address).chain(&channel.aliases);
            policy.add_addresses(&mut conversation.identifiers, &channel.name, addresses);
        }
        let author = self.init.as_ref().and_then(|init| match &init.creator {
            Actor::Staff(agent) => Some(format!("agent:{}", agent.0)),
            Actor::Integration(key) => Some(format!("key:{key}")),
            Actor::System => self.data().get(STARTED_BY_KEY).map(|agent| format!("agent:{agent}")),
            Actor::Party(_) => None,
        });
        IdentifyRequest {
            author,
            conversation,
            reopened_session: init
                .and_then(|init| init.reopened.as_ref())
                .map(|reopened| reopened.predecessor),
            tags: self.contact.pending_tags.as_ref().map(|tags| ContactTagChange {
                seq: tags.last_seq,
                add: tags.add.clone(),
                remove: tags.remove.clone(),
            }),
        }
    }

    /// The identifiers that its signed identity states, for the privacy search.
    #[must_use]
    pub fn signed_identifiers(&self, center: &Center) -> Vec<Identifier> {
        let is_signed = self.init.as_ref().is_some_and(|init| init.signed_subject.is_some());
        let policy = IdentifierPolicy::new(center, Some(self.service()));
        if is_signed { signed::signed_identifiers(&policy, self.data()) } else { Vec::new() }
    }

    /// Whether the event has contact data that the agent who started the thread must not get.
    pub fn needs_initiator_check(&self, event: &Event) -> bool {
        event.shows_contact_data() && self.init.as_ref().is_some_and(|init| init.may_have_initiator())
    }

    /// The name or identifier that one of an event's `text_fields` supplies to a profile, if any.
    pub(crate) fn contact_facts_in(&self, center: &Center, field: &str, text: &str) -> Option<SessionFacts> {
        let attribute = match field.split_once('.') {
            Some(("contact", attribute)) => attribute,
            Some(("data", key)) => IDENTIFYING_ATTRIBUTES.iter().find(|(_, known)| *known == key)?.0,
            None if field == "nick" => NAME_ATTRIBUTE,
            Some(_) | None => return None,
        };
        let attributes = [(attribute.to_owned(), text.to_owned())].into();
        let policy = IdentifierPolicy::new(center, Some(self.service()));
        let supplied = policy.session_facts(self.id, self.unit(), self.created_at, &attributes, None);
        (supplied.name.is_some() || !supplied.identifiers.is_empty()).then_some(supplied)
    }
}

impl SessionInit {
    /// Whether a message proves that the customer takes part. In a web chat it does not, because the creator
    /// holds the invitation. On a channel it proves only the address, and not an identifier that was typed
    /// beside it.
    pub fn can_reply_confirm(&self, center: &Center) -> bool {
        let Some(origin) = &self.channel else { return false };
        let (address, _) = ChannelAddress::split_email(&origin.address);
        let policy = IdentifierPolicy::new(center, Some(&self.service));
        let data = self.data.iter().filter_map(|(key, value)| Some((key.strip_prefix("customer.")?, value)));
        let mut typed = self.contact_attributes.iter().map(|(key, value)| (key.as_str(), value)).chain(data);
        !typed.any(|(key, value)| policy.is_identifying(key, value) && !value.eq_ignore_ascii_case(address))
    }
}

impl ContactIdentified {
    /// The directory's result for a request that reflected the events up to `covered_seq`.
    #[must_use]
    pub fn new(result: Identification, covered_seq: Seq) -> Self {
        let Identification {
            contact,
            verified,
            previous,
            tags,
            stamp,
            is_blocked: blocked,
            disclosure,
            is_manually_chosen: is_chosen,
            language,
        } = result;
        Self {
            contact_id: contact,
            verified,
            previous,
            tags,
            covered_seq,
            stamp,
            is_blocked: blocked,
            disclosure,
            is_manually_chosen: is_chosen,
            language,
        }
    }
}
