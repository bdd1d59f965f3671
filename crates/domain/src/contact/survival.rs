//! Which identifiers a conversation takes along when its contact is erased and the conversation is not.

use holdfast_base::types::SessionId;

use super::provenance::{LookupValue, SuppliedValues};
use super::withdrawal::DepartingSession;
use super::{Contact, Identifier, Profile};

impl Contact {
    /// Records that a conversation which is being erased supplied these identifiers. They may be the erased
    /// person's, whichever conversation is their source from now on.
    pub fn mark_shared_with_erased(&mut self, erased: &SuppliedValues) {
        for source in self.profiles_mut().iter_mut().flat_map(|profile| &mut profile.sources) {
            let is_typed = source.session.is_some() && matches!(source.value, LookupValue::Identifier(_));
            source.is_shared_with_erased |= is_typed && erased.has(&source.value);
        }
    }

    /// The identifiers that a conversation's agent added for it.
    pub fn identifiers_added_through(
        &self,
        session: SessionId,
        supplied: &SuppliedValues,
    ) -> Vec<Identifier> {
        let is_from =
            |held: &Identifier| self.profiles().iter().any(|it| it.source_session(held) == Some(session));
        let mut added = self.identifiers();
        added.retain(|held| {
            is_from(held) && !supplied.identifiers.iter().any(|identifier| identifier.is_same(held))
        });
        added.into_iter().map(|held| Identifier { verified: false, ..held }).collect()
    }

    /// The conversations that are the sources of an identifier; `None` if staff entered it or an erased
    /// conversation supplied it too.
    pub fn sole_source_sessions(
        &self,
        identifier: &Identifier,
        departure: &DepartingSession,
    ) -> Option<Vec<SessionId>> {
        let supplier = |(profile, held): (&Profile, &Identifier)| {
            let value = LookupValue::Identifier(held.clone());
            match profile.source(&value) {
                Some(source) => source.session.filter(|_| !source.is_shared_with_erased),
                None => profile.is_from(&value, departure).then_some(departure.linked.session),
            }
        };
        let held = self.profiles().iter().flat_map(|it| it.identifiers.iter().map(move |held| (it, held)));
        held.filter(|(_, held)| identifier.matches_stored(held)).map(supplier).collect()
    }
}
