//! Finds the conversations that are in a contact only because its customer mistyped an identifier.

use holdfast_base::types::SessionId;

use super::provenance::{LinkedSession, SuppliedValues};
use super::{Contact, Identifier, names};

fn shares_identifier(supplied: &SuppliedValues, identifiers: &[Identifier]) -> bool {
    supplied.identifiers.iter().any(|one| identifiers.iter().any(|other| one.matches_stored(other)))
}

fn has_same_name(supplied: &SuppliedValues, other: &SuppliedValues) -> bool {
    supplied
        .name
        .as_ref()
        .zip(other.name.as_ref())
        .is_some_and(|(a, b)| names::folded_words(a) == names::folded_words(b))
}

impl Contact {
    /// The conversation that first typed an identifier which nobody has confirmed.
    #[must_use]
    pub fn first_typist(&self, identifier: &Identifier) -> Option<SessionId> {
        if self.confirmed_identifiers().into_iter().any(|held| identifier.matches_stored(held)) {
            return None;
        }
        self.profiles().iter().find_map(|profile| profile.source_session(identifier))
    }

    /// The `sessions` that joined through the identifier that `typist` added, or through each other. Those
    /// that depend on another come first, so that an interrupted move finds the rest again.
    pub fn sessions_joined_through(
        &self,
        mistyped: &Identifier,
        typist: &LinkedSession,
        sessions: &[LinkedSession],
    ) -> Vec<SessionId> {
        // The contact belongs to the identifier's owner, so the typist's conversation is the one that leaves.
        if !typist.verified && self.profiles().iter().any(|profile| profile.is_origin(mistyped)) {
            return Vec::new();
        }
        let verified = sessions.iter().filter(|linked| linked.verified).chain([typist]);
        let own =
            verified.flat_map(|linked| &linked.supplied.identifiers).chain(self.confirmed_identifiers());
        let own: Vec<Identifier> = own.filter(|one| !one.is_same(mistyped)).cloned().collect();
        let may_be_anothers = |linked: &&LinkedSession| {
            !linked.verified
                && !shares_identifier(&linked.supplied, &own)
                && !has_same_name(&linked.supplied, &typist.supplied)
        };
        let mut others: Vec<&LinkedSession> = sessions.iter().filter(may_be_anothers).collect();
        let (mut reached, mut joiners) = (vec![mistyped.clone()], Vec::new());
        while let Some(index) = others.iter().position(|linked| shares_identifier(&linked.supplied, &reached))
        {
            let linked = others.remove(index);
            let new = linked.supplied.clone().without(&SuppliedValues::from_identifiers(&reached));
            reached.extend(new.identifiers);
            joiners.push(linked.session);
        }
        joiners.reverse();
        joiners
    }
}
