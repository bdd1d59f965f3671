//! Identifiers that a customer typed and then replaced. One may not be theirs, so it never selects the contact
//! and is not shown as its own. It may also be the customer's, so a privacy request still finds the contact.

use holdfast_base::codec::{Redacted, Row};
use holdfast_base::types::SessionId;

use super::provenance::{LinkedSession, LookupValue, SuppliedValues, ValueSource};
use super::{Contact, Identifier, Profile, limits};

/// An identifier that a conversation no longer states.
#[derive(Clone, Redacted, PartialEq, Eq, Row)]
pub struct ReplacedIdentifier {
    #[store(1)]
    pub identifier: Identifier,
    #[store(2)]
    pub conversation: SessionId,
    /// Set if the conversation's agent removed it from the profile, to which it returns when the conversation leaves.
    #[store(3)]
    pub source: Option<ValueSource>,
}

impl SuppliedValues {
    /// The typed identifiers for which `current` has a new typed value of the same kind.
    pub fn replaced_by(&self, current: &Self) -> Self {
        let new = current.clone().without(self).identifiers;
        let mut identifiers = self.clone().without(current).identifiers;
        identifiers.retain(|old| {
            !old.verified
                && new.iter().any(|identifier| !identifier.verified && identifier.is_comparable(old))
        });
        Self { identifiers, name: None }
    }
}

impl Profile {
    /// Records a conversation's replaced identifiers, as far as there is room.
    pub fn add_replaced(&mut self, conversation: SessionId, identifiers: &[Identifier]) {
        for identifier in identifiers {
            let entry = ReplacedIdentifier { identifier: identifier.clone(), conversation, source: None };
            if !self.replaced_identifiers.contains(&entry)
                && self.replaced_identifiers.len() < limits::IDENTIFIERS_MAX
            {
                self.replaced_identifiers.push(entry);
            }
        }
    }

    /// Records which identifiers of an unverified conversation its agent removed from the profile, which was `before`.
    pub fn record_removals(&mut self, linked: &LinkedSession, before: &Self) {
        for held in before.identifiers.iter().filter(|held| held.scope.is_empty()) {
            let value = LookupValue::Identifier(held.clone());
            let is_removed = !self.identifiers.iter().any(|kept| kept.is_same(held));
            if is_removed
                && linked.supplied.has(&value)
                && self.replaced_identifiers.len() < limits::IDENTIFIERS_MAX
            {
                let known = before.source(&value).cloned();
                let source =
                    known.or(Some(ValueSource { value, session: None, is_shared_with_erased: false }));
                self.replaced_identifiers.push(ReplacedIdentifier {
                    identifier: held.clone(),
                    conversation: linked.session,
                    source,
                });
            }
        }
    }

    /// Undoes the matching removals of a conversation's agent.
    pub(super) fn restore_removals(
        &mut self,
        conversation: SessionId,
        matches: impl Fn(&LookupValue) -> bool,
    ) {
        let is_restored = |it: &mut ReplacedIdentifier| {
            it.conversation == conversation && it.source.as_ref().is_some_and(|source| matches(&source.value))
        };
        for ReplacedIdentifier { identifier, source, .. } in
            self.replaced_identifiers.extract_if(.., is_restored)
        {
            let is_missing = !self.identifiers.iter().any(|held| held.is_same(&identifier));
            if is_missing && self.identifiers.len() < limits::IDENTIFIERS_MAX {
                self.identifiers.push(identifier);
                self.sources.extend(source);
            }
        }
    }

    /// Removes and returns a conversation's replaced identifiers that match.
    pub(super) fn take_replaced(
        &mut self,
        conversation: SessionId,
        matches: impl Fn(&Identifier) -> bool,
    ) -> Vec<Identifier> {
        let is_taken =
            |it: &mut ReplacedIdentifier| it.conversation == conversation && matches(&it.identifier);
        self.replaced_identifiers.extract_if(.., is_taken).map(|it| it.identifier).collect()
    }
}

impl Contact {
    /// The replaced identifiers of all profiles.
    pub fn replaced_identifiers(&self) -> impl Iterator<Item = &ReplacedIdentifier> {
        self.profiles().iter().flat_map(|profile| &profile.replaced_identifiers)
    }

    /// Whether one of its conversations replaced one of these identifiers.
    pub fn has_replaced(&self, identifiers: &[Identifier]) -> bool {
        self.replaced_identifiers()
            .any(|it| identifiers.iter().any(|identifier| identifier.matches_stored(&it.identifier)))
    }
}
