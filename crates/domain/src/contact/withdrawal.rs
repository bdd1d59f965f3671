//! Removes from a profile the values that one conversation added, when that conversation is moved, excluded
//! or erased.

use std::collections::BTreeMap;

use holdfast_base::types::{ContactId, SessionId};

use super::disclosure::TagSource;
use super::provenance::{LinkedSession, LookupValue, SuppliedValues};
use super::{Contact, ContactBlock, Identifier, Profile, limits};

/// A conversation that leaves a profile.
#[derive(Clone, Debug)]
pub struct DepartingSession {
    pub linked: LinkedSession,
    /// The id of the request that identified the conversation. Set only if the conversation's values were
    /// stored without a source.
    pub untracked_request_id: Option<u128>,
}

/// The values that were removed from a profile together with a conversation.
#[derive(Clone, Default)]
pub struct WithdrawnValues {
    pub attributes: BTreeMap<String, String>,
    identifiers: Vec<Identifier>,
    replaced: Vec<Identifier>,
    tags: Vec<TagSource>,
    blocks: Vec<ContactBlock>,
}

impl WithdrawnValues {
    /// Omits the identifiers that a member of the previous contact still holds.
    pub fn omit_still_held_by(&mut self, previous: &Contact) {
        self.identifiers.retain(|identifier| !previous.has_identifier(identifier));
    }
}

impl Profile {
    /// Whether the profile has values that depend on this conversation, unless another one supplies them too.
    pub fn depends_on(&self, departure: &DepartingSession) -> bool {
        self.values().iter().any(|value| self.is_from(value, departure))
            || self.replaced_identifiers.iter().any(|it| it.conversation == departure.linked.session)
            || self.identifiers.iter().any(|held| self.is_verified_only_by(held, &departure.linked))
    }

    /// Whether `held` was originally typed by a customer, and may be verified only because this conversation
    /// verified it.
    fn is_verified_only_by(&self, held: &Identifier, linked: &LinkedSession) -> bool {
        held.verified
            && held.scope.is_empty()
            && self.source_session(held).is_some()
            && linked.supplied.has_proven(held)
    }

    pub(super) fn is_from(
        &self,
        value: &LookupValue,
        DepartingSession { linked, untracked_request_id: untracked }: &DepartingSession,
    ) -> bool {
        match (self.source(value), untracked) {
            _ if self.is_staff_name(value) => false,
            (Some(source), _) => source.session == Some(linked.session),
            (None, Some(request)) => {
                linked.supplied.has(value) && self.may_have_added(value, linked, *request)
            }
            (None, None) => false,
        }
    }

    /// Whether this conversation may have added a value that has no recorded source. Values are stored in
    /// order of arrival. Unless the conversation created the profile, it added neither the earliest name nor
    /// its own earliest stored identifier, which is the one that matched it to the profile.
    fn may_have_added(&self, value: &LookupValue, linked: &LinkedSession, request: u128) -> bool {
        if self.was_created_by(linked.session, request) {
            return true;
        }
        match value {
            LookupValue::Name(name) => {
                self.names.first() != Some(name)
                    || self.creating_request().is_some_and(|first| first.is_by_staff())
            }
            // The profile remembers every request that has changed it.
            LookupValue::Identifier(_)
                if self.creating_request().is_some() && self.applied_request(request).is_none() =>
            {
                false
            }
            LookupValue::Identifier(identifier) => {
                let is_supplied = |held: &&Identifier| {
                    linked.supplied.identifiers.iter().any(|one| one.matches_stored(held))
                };
                !self.is_staff_entered(identifier)
                    && self.identifiers.iter().find(is_supplied) != Some(identifier)
            }
        }
    }

    fn was_created_by(&self, session: SessionId, request: u128) -> bool {
        self.id == ContactId::from(session)
            || self.creating_request().is_some_and(|creation| creation.id == request)
    }

    /// Removes what a conversation added. A value that one of the `remaining` conversations also supplied stays,
    /// and gets the first of them as its source.
    pub fn withdraw(&mut self, departure: &DepartingSession, remaining: &[LinkedSession]) -> WithdrawnValues {
        self.restore_removals(departure.linked.session, |_| true);
        let attributes = self.take_attributes(departure.linked.session);
        let mut added = self.values();
        added.retain(|value| self.is_from(value, departure));
        let identifiers = self.remove_unsupplied(added, remaining);
        let mut kept = self.identifiers.clone();
        for held in kept.iter_mut().filter(|held| self.is_verified_only_by(held, &departure.linked)) {
            held.verified =
                remaining.iter().any(|linked| linked.verified && linked.supplied.has_proven(held));
        }
        self.identifiers = kept;
        let has_left = |block: &mut ContactBlock| {
            block
                .identity
                .as_ref()
                .is_some_and(|blocked| identifiers.iter().any(|identifier| identifier.is_same(blocked)))
        };
        let blocks = self.blocks.extract_if(.., has_left).collect();
        let tags = self.take_tags(|source| source.session == Some(departure.linked.session));
        self.prune_sources();
        let replaced = self.take_replaced(departure.linked.session, |_| true);
        WithdrawnValues { attributes, identifiers, replaced, tags, blocks }
    }

    /// Like [`Self::withdraw`], for only the `redacted` values of a conversation that stays.
    pub fn redact(
        &mut self,
        redacted: &SuppliedValues,
        departure: &DepartingSession,
        remaining: &[LinkedSession],
    ) {
        self.restore_removals(departure.linked.session, |value| redacted.has(value));
        let mut added = self.values();
        added.retain(|value| redacted.has(value) && self.is_from(value, departure));
        self.remove_unsupplied(added, remaining);
        self.take_replaced(departure.linked.session, |identifier| {
            redacted.has(&LookupValue::Identifier(identifier.clone()))
        });
    }

    /// Removes the values that no remaining conversation supplied, and returns the identifiers among them.
    fn remove_unsupplied(&mut self, added: Vec<LookupValue>, remaining: &[LinkedSession]) -> Vec<Identifier> {
        let mut identifiers = Vec::new();
        for value in added {
            match (remaining.iter().find(|linked| linked.supplied.has(&value)), value) {
                (Some(heir), value) => self.set_source(value, Some(heir.session)),
                (None, LookupValue::Name(name)) => self.names.retain(|held| *held != name),
                (None, LookupValue::Identifier(removed)) => {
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
    pub fn add_relinked_values(&mut self, linked: &LinkedSession, mut withdrawn: WithdrawnValues) {
        let as_supplied =
            |moved: Identifier| Identifier { verified: linked.supplied.has_proven(&moved), ..moved };
        let is_supplied =
            |identifier: &Identifier| linked.supplied.has(&LookupValue::Identifier(identifier.clone()));
        withdrawn.identifiers.extend(withdrawn.replaced.extract_if(.., |identifier| is_supplied(identifier)));
        let is_replaced = |identifier: &Identifier| {
            !identifier.verified
                && is_supplied(identifier)
                && self.identifiers.iter().any(|held| held.is_comparable(identifier))
                && !self.identifiers.iter().any(|held| identifier.matches_stored(held))
        };
        let (replaced, identifiers): (Vec<_>, Vec<_>) =
            withdrawn.identifiers.drain(..).map(as_supplied).partition(is_replaced);
        withdrawn.replaced.extend(replaced);
        let supplied = SuppliedValues { identifiers, name: linked.supplied.name.clone() };
        self.add_session_values(&LinkedSession { session: linked.session, verified: true, supplied });
        self.add_replaced(linked.session, &withdrawn.replaced);
        for source in std::mem::take(&mut withdrawn.tags) {
            self.add_tag(TagSource { verified: true, ..source });
        }
        self.receive_attributes(linked.session, std::mem::take(&mut withdrawn.attributes));
        self.add_withdrawn_blocks(withdrawn);
    }

    /// Like [`Self::add_relinked_values`], for a conversation that matched this profile after its identifiers were
    /// corrected.
    pub fn add_corrected_values(&mut self, session: SessionId, mut withdrawn: WithdrawnValues) {
        self.add_replaced(session, &withdrawn.replaced);
        for source in std::mem::take(&mut withdrawn.tags) {
            self.add_tag(source);
        }
        // Anyone can type this contact's address, so the conversation must not overwrite existing attributes.
        withdrawn.attributes.retain(|key, _| !self.attributes.contains_key(key));
        self.receive_attributes(session, std::mem::take(&mut withdrawn.attributes));
        self.add_withdrawn_blocks(withdrawn);
    }

    /// Adds only the blocks, which concern the conversation's unit alone.
    pub fn add_withdrawn_blocks(&mut self, withdrawn: WithdrawnValues) {
        for block in withdrawn.blocks {
            if !self.blocks.contains(&block) && self.blocks.len() < 2 * limits::UNITS_MAX {
                self.blocks.push(block);
            }
        }
    }

    /// Restores one identifier of a conversation that has left, so that staff can still find the profile.
    pub fn keep_findable(&mut self, identifier: &Identifier, session: SessionId) {
        self.identifiers.push(identifier.clone());
        self.set_source(LookupValue::Identifier(identifier.clone()), Some(session));
    }

    /// Whether this profile, which has no conversations left, describes only the customer of the removed
    /// conversation `session`.
    pub fn describes_only(&self, session: SessionId, request: u128) -> bool {
        let was_looked_up =
            self.recent_requests.iter().any(|known| known.is_by_staff() && known.decision.is_some());
        let is_own = self.was_created_by(session, request) && !was_looked_up;
        is_own || self.identifiers.iter().all(|held| self.source_session(held) == Some(session))
    }
}
