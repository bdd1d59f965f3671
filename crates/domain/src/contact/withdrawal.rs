//! Removes from a profile the values that one conversation added, when that conversation is moved, excluded
//! or erased.

use std::collections::BTreeMap;

use holdfast_base::types::{ContactId, SessionId};

use super::disclosure::TagSource;
use super::provenance::{Supplied, Value, Visit};
use super::{Contact, ContactBlock, Identifier, Profile, limits};

/// A conversation that leaves a profile.
#[derive(Clone, Debug)]
pub struct Departure {
    pub visit: Visit,
    /// The id of the request that identified the conversation. Set only if the conversation's values were
    /// stored without a source.
    pub untracked: Option<u128>,
}

/// The values that were removed from a profile together with a conversation.
#[derive(Clone, Default)]
pub struct Withdrawn {
    pub attributes: BTreeMap<String, String>,
    identifiers: Vec<Identifier>,
    replaced: Vec<Identifier>,
    tags: Vec<TagSource>,
    blocks: Vec<ContactBlock>,
}

impl Withdrawn {
    /// Omits the identifiers that a member of the previous contact still holds.
    pub fn leave_with(&mut self, previous: &Contact) {
        self.identifiers.retain(|identifier| !previous.holds(identifier));
    }
}

impl Profile {
    /// Whether the profile has values that depend on this conversation, unless another one supplies them too.
    pub fn depends_on(&self, departure: &Departure) -> bool {
        self.values().iter().any(|value| self.is_from(value, departure))
            || self.replaced.iter().any(|it| it.conversation == departure.visit.session)
            || self.identifiers.iter().any(|held| self.is_only_proven(held, &departure.visit))
    }

    /// Whether `held` was originally typed by a customer, and may be verified only because this conversation
    /// verified it.
    fn is_only_proven(&self, held: &Identifier, visit: &Visit) -> bool {
        held.verified && held.scope.is_empty() && self.supplier(held).is_some() && visit.supplied.proves(held)
    }

    pub(super) fn is_from(&self, value: &Value, Departure { visit, untracked }: &Departure) -> bool {
        match (self.source(value), untracked) {
            _ if self.is_staff_name(value) => false,
            (Some(source), _) => source.conversation == Some(visit.session),
            (None, Some(request)) => visit.supplied.has(value) && self.may_have_added(value, visit, *request),
            (None, None) => false,
        }
    }

    /// Whether this conversation may have added a value that has no recorded source. Values are stored in
    /// order of arrival. Unless the conversation created the profile, it added neither the earliest name nor
    /// its own earliest stored identifier, which is the one that matched it to the profile.
    fn may_have_added(&self, value: &Value, visit: &Visit, request: u128) -> bool {
        if self.was_created_by(visit.session, request) {
            return true;
        }
        match value {
            Value::Name(name) => {
                self.names.first() != Some(name) || self.creation().is_some_and(|first| first.is_by_staff())
            }
            // The profile remembers every request that has changed it.
            Value::Identifier(_) if self.creation().is_some() && self.applied(request).is_none() => false,
            Value::Identifier(identifier) => {
                let is_supplied =
                    |held: &&Identifier| visit.supplied.identifiers.iter().any(|one| one.finds(held));
                !self.is_entered(identifier) && self.identifiers.iter().find(is_supplied) != Some(identifier)
            }
        }
    }

    fn was_created_by(&self, session: SessionId, request: u128) -> bool {
        self.id == ContactId::from(session) || self.creation().is_some_and(|creation| creation.id == request)
    }

    /// Removes what a conversation added. A value that one of the `remaining` conversations also supplied stays,
    /// and gets the first of them as its source.
    pub fn withdraw(&mut self, departure: &Departure, remaining: &[Visit]) -> Withdrawn {
        self.restore_removals(departure.visit.session, |_| true);
        let attributes = self.take_attributes(departure.visit.session);
        let mut added = self.values();
        added.retain(|value| self.is_from(value, departure));
        let identifiers = self.release(added, remaining);
        let mut kept = self.identifiers.clone();
        for held in kept.iter_mut().filter(|held| self.is_only_proven(held, &departure.visit)) {
            held.verified = remaining.iter().any(|visit| visit.verified && visit.supplied.proves(held));
        }
        self.identifiers = kept;
        let has_left = |block: &mut ContactBlock| {
            block.identity.as_ref().is_some_and(|blocked| identifiers.iter().any(|one| one.is_same(blocked)))
        };
        let blocks = self.blocks.extract_if(.., has_left).collect();
        let tags = self.take_tags(|source| source.conversation == Some(departure.visit.session));
        self.prune_sources();
        let replaced = self.take_replaced(departure.visit.session, |_| true);
        Withdrawn { attributes, identifiers, replaced, tags, blocks }
    }

    /// Like [`Self::withdraw`], for only the `redacted` values of a conversation that stays.
    pub fn redact(&mut self, redacted: &Supplied, departure: &Departure, remaining: &[Visit]) {
        self.restore_removals(departure.visit.session, |value| redacted.has(value));
        let mut added = self.values();
        added.retain(|value| redacted.has(value) && self.is_from(value, departure));
        self.release(added, remaining);
        self.take_replaced(departure.visit.session, |one| redacted.has(&Value::Identifier(one.clone())));
    }

    /// Removes the values that no remaining conversation supplied, and returns the identifiers among them.
    fn release(&mut self, added: Vec<Value>, remaining: &[Visit]) -> Vec<Identifier> {
        let mut identifiers = Vec::new();
        for value in added {
            match (remaining.iter().find(|visit| visit.supplied.has(&value)), value) {
                (Some(heir), value) => self.set_source(value, Some(heir.session)),
                (None, Value::Name(name)) => self.names.retain(|held| *held != name),
                (None, Value::Identifier(removed)) => {
                    self.identifiers.retain(|held| *held != removed);
                    self.origin.take_if(|origin| origin.is_same(&removed));
                    identifiers.push(removed);
                }
            }
        }
        identifiers
    }

    /// Adds a conversation's values to this profile when staff link the conversation to it. If the profile
    /// has only different identifiers of the same kind, an identifier that the customer typed may be a typo,
    /// so it is recorded as replaced instead of being added.
    pub fn receive(&mut self, visit: &Visit, mut withdrawn: Withdrawn) {
        let as_supplied = |moved: Identifier| Identifier { verified: visit.supplied.proves(&moved), ..moved };
        let is_supplied = |one: &Identifier| visit.supplied.has(&Value::Identifier(one.clone()));
        withdrawn.identifiers.extend(withdrawn.replaced.extract_if(.., |one| is_supplied(one)));
        let is_replaced = |one: &Identifier| {
            !one.verified
                && is_supplied(one)
                && self.identifiers.iter().any(|held| held.is_comparable(one))
                && !self.identifiers.iter().any(|held| one.finds(held))
        };
        let (replaced, identifiers): (Vec<_>, Vec<_>) =
            withdrawn.identifiers.drain(..).map(as_supplied).partition(is_replaced);
        withdrawn.replaced.extend(replaced);
        let supplied = Supplied { identifiers, name: visit.supplied.name.clone() };
        self.contribute(&Visit { session: visit.session, verified: true, supplied });
        self.add_replaced(visit.session, &withdrawn.replaced);
        for source in std::mem::take(&mut withdrawn.tags) {
            self.add_tag(TagSource { verified: true, ..source });
        }
        self.receive_attributes(visit.session, std::mem::take(&mut withdrawn.attributes));
        self.receive_blocks(withdrawn);
    }

    /// Like [`Self::receive`], for a conversation that matched this profile after its identifiers were
    /// corrected.
    pub fn receive_corrected(&mut self, session: SessionId, mut withdrawn: Withdrawn) {
        self.add_replaced(session, &withdrawn.replaced);
        for source in std::mem::take(&mut withdrawn.tags) {
            self.add_tag(source);
        }
        // Anyone can type this contact's address, so the conversation must not overwrite existing attributes.
        withdrawn.attributes.retain(|key, _| !self.attributes.contains_key(key));
        self.receive_attributes(session, std::mem::take(&mut withdrawn.attributes));
        self.receive_blocks(withdrawn);
    }

    /// Adds only the blocks, which concern the conversation's unit alone.
    pub fn receive_blocks(&mut self, withdrawn: Withdrawn) {
        for block in withdrawn.blocks {
            if !self.blocks.contains(&block) && self.blocks.len() < 2 * limits::UNITS {
                self.blocks.push(block);
            }
        }
    }

    /// Restores one identifier of a conversation that has left, so that staff can still find the profile.
    pub fn keep_findable(&mut self, identifier: &Identifier, session: SessionId) {
        self.identifiers.push(identifier.clone());
        self.set_source(Value::Identifier(identifier.clone()), Some(session));
    }

    /// Whether this profile, which has no conversations left, describes only the customer of the removed
    /// conversation `session`.
    pub fn is_left_over(&self, session: SessionId, request: u128) -> bool {
        let was_looked_up = self.requests.iter().any(|known| known.is_by_staff() && known.decision.is_some());
        let is_own = self.was_created_by(session, request) && !was_looked_up;
        is_own || self.identifiers.iter().all(|held| self.supplier(held) == Some(session))
    }
}
