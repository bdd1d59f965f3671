//! Who counts as the same sender when a message id is looked up (rule 9).

use holdfast_base::types::MessageId;
use holdfast_domain::session::Session;
use holdfast_domain::session::event::{Actor, Event};
use holdfast_store::addresses::is_channel_id;
use holdfast_store::journal::ids::hash;

/// The hash under which a retry is looked up; 0 if the event has no id. Call it before the event is applied.
pub fn event_hash(session: &Session, event: &Event) -> u64 {
    match &event.request_id {
        None => 0,
        Some(id) if is_channel_id(id) => channel_hash(id),
        Some(id) => hash(&id_scope(&canonical_actor(session, &event.by)), &id.0),
    }
}

/// The same for an id that is derived from a provider's. These share one scope, for any author.
pub fn channel_hash(id: &MessageId) -> u64 {
    hash("c", &id.0)
}

/// Staff send by name but act as a party. Their ids belong to the name, so that they still match after a
/// rejoin.
pub fn canonical_actor(session: &Session, by: &Actor) -> Actor {
    let Actor::Party(party) = by else { return by.clone() };
    let present =
        session.parties().find(|(known, _)| known.id == *party).and_then(|(known, _)| known.agent.as_ref());
    // A retry may arrive after its sender has left, if the response was lost with a node.
    let before = || session.past_parties().find(|(id, ..)| id == party).and_then(|(.., agent)| agent);
    present.or_else(before).map_or_else(|| by.clone(), |agent| Actor::Staff(agent.clone()))
}

/// The actors as which the sender of a request may have authored events of this session.
pub fn possible_authors(session: &Session, sender: &Actor, by: &Actor) -> Vec<Actor> {
    let mut names = vec![by.clone(), canonical_actor(session, by), sender.clone()];
    let staff = names.iter().find_map(|name| match name {
        Actor::Staff(agent) => Some(agent.clone()),
        Actor::Party(_) | Actor::Integration(_) | Actor::System => None,
    });
    if let Some(agent) = staff {
        let present = session.parties().filter(|(known, _)| known.agent.as_ref() == Some(&agent));
        let present = present.map(|(known, _)| known.id);
        let before = session.past_parties().filter(|(.., own)| *own == Some(&agent)).map(|(id, ..)| id);
        names.extend(present.chain(before).map(Actor::Party));
    }
    names
}

/// The scope of a sender's message ids. A party that rejoins is a different sender.
pub fn id_scope(by: &Actor) -> String {
    match by {
        Actor::Party(party) => format!("p{}", party.0),
        Actor::Staff(agent) => format!("s{}", agent.0),
        Actor::Integration(name) => format!("i{name}"),
        Actor::System => "y".into(),
    }
}
