//! Builds the events of a conversation.

use std::collections::BTreeMap;

use holdfast_base::types::{AgentId, Audience, PartyId, Role, Seq, SessionId, Time};
use holdfast_domain::session::Session;
use holdfast_domain::session::event::{Actor, Event, EventKind, Party, SessionInit};
use holdfast_search::Document;
use holdfast_search::indexer::session_document;

pub const UNIT: &str = "support";
pub const CUSTOMER: PartyId = PartyId(1);
/// The party of the agent `ann`.
pub const AGENT_PARTY: PartyId = PartyId(2);

#[derive(Clone)]
pub struct Conversation {
    pub id: SessionId,
    pub started: Time,
    pub events: Vec<Event>,
}

pub fn map(entries: &[(&str, &str)]) -> BTreeMap<String, String> {
    entries.iter().map(|(key, value)| ((*key).to_owned(), (*value).to_owned())).collect()
}

pub fn data(key: &str, value: &str) -> EventKind {
    EventKind::UserdataChanged { set: map(&[(key, value)]), removed: Vec::new() }
}

impl Conversation {
    /// A conversation that a customer and an agent have joined.
    pub fn new(number: u128, started: Time) -> Self {
        let mut conversation = Self { id: SessionId(number.to_be_bytes()), started, events: Vec::new() };
        let init = SessionInit {
            service: "help".to_owned(),
            unit: UNIT.to_owned(),
            config_version: 1,
            contact_attributes: map(&[("phone", "+49 30 23125007")]),
            signed_subject: None,
            creator: Actor::Party(CUSTOMER),
            data: map(&[("customer.tier", "gold"), ("system.sample", "yes")]),
            reopened: None,
            channel: None,
            has_excerpt: false,
        };
        conversation.push(Audience::Staff, EventKind::Created(init));
        for (id, role, nick, agent) in
            [(CUSTOMER, Role::Customer, "Carla", None), (AGENT_PARTY, Role::Agent, "Ann", Some("ann"))]
        {
            let agent = agent.map(|name| AgentId(name.to_owned()));
            let party = Party {
                id,
                role,
                nick: nick.to_owned(),
                agent,
                audience: Audience::All,
                invitation_holder: None,
            };
            conversation.push(Audience::All, EventKind::Joined(party));
        }
        conversation
    }

    pub fn push(&mut self, audience: Audience, kind: EventKind) -> Seq {
        let seq = self.seq().next();
        self.events.push(Event {
            seq,
            at: self.started,
            by: Actor::System,
            audience,
            request_id: None,
            masked_count: 0,
            kind,
        });
        seq
    }

    pub fn with_message(mut self, text: &str) -> Self {
        self.push(Audience::All, EventKind::message(text));
        self
    }

    pub fn seq(&self) -> Seq {
        Seq(self.events.len() as u64)
    }

    pub fn session(&self) -> Session {
        let mut session = Session::new(self.id);
        self.events.iter().for_each(|event| session.apply(event));
        session
    }

    pub fn document(&self) -> Document {
        session_document(&self.session().head(), &self.events)
    }
}
