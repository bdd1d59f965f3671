//! What a [`Principal`] says about its caller.

use holdfast_base::codec::{Decoded, Fields, Peer, Writer};
use holdfast_base::types::{AgentId, PartyId};
use holdfast_config::center::StaffRole;
use holdfast_conversation::session::event::Actor;

use super::Principal;

/// Marks a customer's background connection. Callers build a `Principal`, so it cannot gain a field; the mark
/// takes the place of the units, which a customer does not have. No unit has this name.
const BACKGROUND: &str = "(background)";
/// The mark has its own key between nodes, because earlier releases reject an edge's caller who has units.
const BACKGROUND_KEY: u64 = 7;

impl Principal {
    /// A customer whose client follows the conversation without showing it, as a closed widget does. They
    /// are still notified of the messages that it receives.
    #[must_use]
    pub fn in_background(party: PartyId) -> Self {
        Self { by: Actor::Party(party), roles: Vec::new(), units: vec![BACKGROUND.to_owned()] }
    }

    /// Whether it is [such a customer](Self::in_background).
    #[must_use]
    pub fn is_in_background(&self) -> bool {
        matches!(self.by, Actor::Party(_)) && self.units == [BACKGROUND]
    }

    /// Whether the caller may read what supervisors may.
    #[must_use]
    pub fn is_supervisor(&self) -> bool {
        self.roles.contains(&StaffRole::Supervisor) || self.roles.contains(&StaffRole::Admin)
    }

    /// The account, unless it reads as a supervisor.
    #[must_use]
    pub fn plain_agent(&self) -> Option<&AgentId> {
        let Actor::Staff(agent) = &self.by else { return None };
        (!self.is_supervisor()).then_some(agent)
    }
}

pub(super) fn put_units(units: &[String], row: &mut Writer<'_, Peer>, key: u64) {
    if units == [BACKGROUND] {
        row.put(BACKGROUND_KEY, &true);
    } else {
        row.strings(key, units.iter().map(String::as_str));
    }
}

pub(super) fn get_units(row: &Fields<'_, Peer>, key: u64) -> Decoded<Vec<String>> {
    if row.get::<bool>(BACKGROUND_KEY)? { Ok(vec![BACKGROUND.to_owned()]) } else { row.strings(key) }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_background_customer_has_no_units_for_an_earlier_release() {
        let who = Principal::in_background(PartyId(1));
        let mut bytes = Vec::new();
        Writer::<Peer>::row(1, &mut bytes, |row| row.flatten(&who));
        let row = Fields::<Peer>::read(1, &bytes).unwrap();
        assert!(row.strings(6).unwrap().is_empty());
        assert_eq!(row.flatten::<Principal>().unwrap(), who);
    }
}
