//! Who counts as the same sender when a message id is looked up (rule 9).

use crate::session::Session;
use crate::session::event::{Actor, Event};
use crate::store::journal::ids::hash;

/// The hash under which a repeat of the event's input is looked up; 0 when it has no id. Call before the event is applied.
pub fn event_hash(session: &Session, event: &Event) -> u64 {
    event.id.as_ref().map_or(0, |id| hash(&sender(&canonical(session, &event.by)), &id.0))
}

/// Staff ask by name and act as a party: their ids belong to the name, so that a re-join does not make them strangers.
pub fn canonical(session: &Session, by: &Actor) -> Actor {
    let Actor::Party(party) = by else { return by.clone() };
    let here =
        session.parties().find(|(known, _)| known.id == *party).and_then(|(known, _)| known.agent.as_ref());
    // A repeat may come after its sender has left, for the answer was lost with a node.
    let before = || session.past.iter().find(|stay| stay.id == *party).and_then(|stay| stay.agent.as_ref());
    here.or_else(before).map_or_else(|| by.clone(), |agent| Actor::Staff(agent.clone()))
}

/// Under which names the sender of an input may have authored events of this session.
pub fn authors(session: &Session, who: &Actor, by: &Actor) -> Vec<Actor> {
    let mut names = vec![by.clone(), canonical(session, by), who.clone()];
    let staff = names.iter().find_map(|name| match name {
        Actor::Staff(agent) => Some(agent.clone()),
        Actor::Party(_) | Actor::Integration(_) | Actor::System => None,
    });
    if let Some(agent) = staff {
        let here = session.parties().filter(|(known, _)| known.agent.as_ref() == Some(&agent));
        let here = here.map(|(known, _)| known.id);
        let before =
            session.past.iter().filter(|stay| stay.agent.as_ref() == Some(&agent)).map(|stay| stay.id);
        names.extend(here.chain(before).map(Actor::Party));
    }
    names
}

/// How a sender is called in the scope of its message ids; a party of a later stay is another sender.
pub fn sender(by: &Actor) -> String {
    match by {
        Actor::Party(party) => format!("p{}", party.0),
        Actor::Staff(agent) => format!("s{}", agent.0),
        Actor::Integration(name) => format!("i{name}"),
        Actor::System => "y".into(),
    }
}
