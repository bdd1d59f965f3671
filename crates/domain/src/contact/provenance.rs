//! Where a profile's identifiers and names came from. A value that conversations supplied names one of them as
//! its source. A value that was stored below level 4 has no source; the profile's requests are the only
//! evidence for it.

use holdfast_base::codec::{Redacted, Row};
use holdfast_base::types::SessionId;

use super::coincidence::{StatedBy, is_coincidental_match};
use super::{Contact, Identifier, NAME_ATTRIBUTE, Profile, SessionFacts, limits, names};

/// A value by which a contact is found.
#[derive(Clone, Redacted, PartialEq, Eq, Row)]
#[store(tag = 1)]
pub enum LookupValue {
    #[store(1)]
    Identifier(#[store(2)] Identifier),
    #[store(2)]
    Name(#[store(3)] String),
}

impl LookupValue {
    pub(super) fn is_same(&self, other: &Self) -> bool {
        match (self, other) {
            (Self::Identifier(identifier), Self::Identifier(other)) => identifier.is_same(other),
            (Self::Name(identifier), Self::Name(other)) => {
                names::folded_words(identifier) == names::folded_words(other)
            }
            (Self::Identifier(_) | Self::Name(_), _) => false,
        }
    }
}

/// The source of one value.
#[derive(Clone, Redacted, PartialEq, Eq, Row)]
pub struct ValueSource {
    #[store(1)]
    pub value: LookupValue,
    /// `None` if staff, an integration or an import entered the value.
    #[store(2)]
    pub session: Option<SessionId>,
    #[store(170, default)]
    pub is_shared_with_erased: bool,
}

/// The values that one conversation supplied.
#[derive(Clone, Redacted, Default, PartialEq, Eq, Row)]
pub struct SuppliedValues {
    #[store(1)]
    pub identifiers: Vec<Identifier>,
    #[store(2)]
    pub name: Option<String>,
}

impl SuppliedValues {
    /// The values of a conversation that a profile can hold.
    #[must_use]
    pub fn from_session(conversation: &SessionFacts) -> Self {
        Self {
            identifiers: conversation.identifiers.iter().take(limits::IDENTIFIERS_MAX).cloned().collect(),
            name: conversation.name.as_deref().and_then(names::stored_form),
        }
    }

    /// These identifiers, without a name.
    pub fn from_identifiers(identifiers: &[Identifier]) -> Self {
        Self { identifiers: identifiers.to_vec(), name: None }
    }

    /// The identifiers that were signed, or that a channel supplied.
    pub fn proven_identifiers(&self) -> impl Iterator<Item = &Identifier> {
        self.identifiers.iter().filter(|identifier| identifier.verified)
    }

    /// Whether the customer has proven this identifier.
    #[must_use]
    pub fn has_proven(&self, identifier: &Identifier) -> bool {
        self.proven_identifiers().any(|proof| proof.matches_stored(identifier))
    }

    pub(super) fn values(&self) -> Vec<LookupValue> {
        values(&self.identifiers, self.name.as_slice())
    }

    pub(super) fn has(&self, value: &LookupValue) -> bool {
        self.values().iter().any(|own| own.is_same(value))
    }

    /// These values, except for the `removed` ones.
    pub fn without(mut self, removed: &Self) -> Self {
        self.identifiers.retain(|own| !removed.has(&LookupValue::Identifier(own.clone())));
        self.name.take_if(|own| removed.has(&LookupValue::Name(own.clone())));
        self
    }
}

/// A conversation that is linked to a profile.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LinkedSession {
    pub session: SessionId,
    pub verified: bool,
    pub supplied: SuppliedValues,
}

fn values(identifiers: &[Identifier], names: &[String]) -> Vec<LookupValue> {
    let identifiers = identifiers.iter().cloned().map(LookupValue::Identifier);
    identifiers.chain(names.iter().cloned().map(LookupValue::Name)).collect()
}

impl Profile {
    pub(super) fn values(&self) -> Vec<LookupValue> {
        values(&self.identifiers, &self.names)
    }

    pub(super) fn source(&self, value: &LookupValue) -> Option<&ValueSource> {
        self.sources.iter().find(|source| source.value.is_same(value))
    }

    pub(super) fn source_session(&self, identifier: &Identifier) -> Option<SessionId> {
        self.source(&LookupValue::Identifier(identifier.clone()))?.session
    }

    pub(super) fn set_source(&mut self, value: LookupValue, conversation: Option<SessionId>) {
        match self.sources.iter_mut().find(|source| source.value.is_same(&value)) {
            Some(source) => source.session = conversation,
            None => {
                self.sources.push(ValueSource { value, session: conversation, is_shared_with_erased: false })
            }
        }
    }

    pub(super) fn is_staff_name(&self, value: &LookupValue) -> bool {
        self.attributes
            .get(NAME_ATTRIBUTE)
            .is_some_and(|name| value.is_same(&LookupValue::Name(name.clone())))
    }

    /// Whether staff, an integration or an import entered an identifier that the profile holds.
    pub(super) fn is_staff_entered(&self, held: &Identifier) -> bool {
        if let Some(source) = self.source(&LookupValue::Identifier(held.clone())) {
            return source.session.is_none();
        }
        let was_created_by_staff = self.creating_request().is_some_and(|request| request.is_by_staff());
        let is_untouched = self.recent_requests.iter().all(|request| request.is_by_staff());
        was_created_by_staff && held.scope.is_empty() && (is_untouched || self.is_origin(held))
    }

    /// Whether an identifier that the profile holds is more than a value that a customer typed.
    fn is_confirmed(&self, held: &Identifier) -> bool {
        // Without sources, an import or a lookup may have added any identifier.
        let was_imported = !self.attributes.is_empty()
            || self.recent_requests.iter().any(|request| request.is_by_staff() && request.decision.is_some());
        held.verified
            || self.is_staff_entered(held)
            || was_imported && self.source(&LookupValue::Identifier(held.clone())).is_none()
    }

    /// Whether a conversation created the profile, and this is its first identifier of that kind.
    fn is_first_supplied(&self, identifier: &Identifier) -> bool {
        let first = self.identifiers.iter().find(|held| held.is_comparable(identifier));
        self.creating_request().is_none_or(|request| !request.is_by_staff())
            && first.is_some_and(|held| identifier.matches_stored(held))
    }

    pub(super) fn is_origin(&self, identifier: &Identifier) -> bool {
        self.origin.as_ref().is_some_and(|origin| origin.is_same(identifier))
    }

    /// Adds a conversation's values as far as there is room, and records it as the source of the new ones.
    /// Only a verified link makes an identifier verified.
    pub fn add_session_values(&mut self, linked: &LinkedSession) {
        let known = self.values();
        for identifier in &linked.supplied.identifiers {
            let verified = linked.verified && identifier.verified;
            let has_room = self.identifiers.len() < limits::IDENTIFIERS_MAX;
            match self.identifiers.iter_mut().find(|held| held.is_same(identifier)) {
                Some(held) => held.verified |= verified,
                None if has_room => self.identifiers.push(Identifier { verified, ..identifier.clone() }),
                None => {}
            }
        }
        self.add_name(linked.supplied.name.as_deref());
        for value in self.values() {
            if !known.iter().any(|known| known.is_same(&value)) {
                self.set_source(value, Some(linked.session));
            }
        }
    }

    /// Records what the requests of the stored profile show, because later requests displace them.
    pub fn infer_sources_from(&mut self, stored: &Self) {
        for held in stored.identifiers.iter().filter(|held| stored.is_staff_entered(held)) {
            let value = LookupValue::Identifier(held.clone());
            if self.source(&value).is_none() && self.identifiers.iter().any(|kept| kept.is_same(held)) {
                self.set_source(value, None);
            }
        }
    }

    /// Drops the sources of values that the profile no longer holds.
    pub fn prune_sources(&mut self) {
        let held = self.values();
        self.sources.retain(|source| held.iter().any(|value| value.is_same(&source.value)));
        self.tag_sources.retain(|source| self.tags.contains(&source.tag));
    }
}

impl Contact {
    /// The typed identifiers that a linked conversation adds to those that are `known` from it. If the contact
    /// has only other values of that kind from elsewhere, the link may be wrong, and adding the identifier would
    /// lead its owner's later conversations here too.
    pub fn late_identifiers(&self, conversation: &SessionFacts, known: &SuppliedValues) -> Vec<Identifier> {
        if !self.is_visible_in(std::slice::from_ref(&conversation.unit)) {
            return Vec::new();
        }
        let has_rival = |late: &Identifier| {
            self.profiles().iter().any(|profile| {
                let mut same_kind = profile.identifiers.iter().filter(|held| held.is_comparable(late));
                same_kind.any(|held| profile.source_session(held) != Some(conversation.session))
            })
        };
        let typed = conversation.identifiers.iter().filter(|it| !it.verified);
        let new = typed.filter(|it| !known.identifiers.iter().any(|old| old.is_same(it)));
        let room = limits::IDENTIFIERS_MAX.saturating_sub(known.identifiers.len());
        new.filter(|it| self.has_identifier(it) || !has_rival(it)).take(room).cloned().collect()
    }

    /// The identifiers that are verified, or that staff, an integration or an import entered.
    pub(super) fn confirmed_identifiers(&self) -> Vec<&Identifier> {
        let profiles = self.profiles().iter();
        profiles.flat_map(|it| it.identifiers.iter().filter(move |held| it.is_confirmed(held))).collect()
    }

    /// Whether it has confirmed identifiers, but none of these. Their owner may have typed anyone's address.
    pub(super) fn has_only_other_confirmed(&self, identifiers: &[Identifier]) -> bool {
        let confirmed = self.confirmed_identifiers();
        !confirmed.is_empty()
            && !confirmed
                .iter()
                .any(|held| identifiers.iter().any(|identifier| identifier.matches_stored(held)))
    }

    /// Whether a lookup by staff may select the contact, which adds the identifiers that it lacks. What was
    /// only typed into the contact of a signed-in, channel or imported customer does not select it.
    #[must_use]
    pub fn accepts_lookup(&self, identifiers: &[Identifier]) -> bool {
        let is_original = |identifier: &Identifier| {
            self.profiles().iter().any(|profile| profile.is_first_supplied(identifier))
        };
        let typed_values_suffice = !self.has_verified_identifier() && identifiers.iter().all(is_original);
        (typed_values_suffice || !self.has_only_other_confirmed(identifiers))
            && !is_coincidental_match(
                self,
                &[],
                &SuppliedValues::from_identifiers(identifiers),
                StatedBy::Staff,
            )
    }

    /// Whether the contact was only typed, and would show nothing new to someone who has these values.
    pub(super) fn reveals_nothing_beyond(&self, supplied: &SuppliedValues) -> bool {
        self.confirmed_identifiers().is_empty()
            && self.attributes().is_empty()
            && self.tags().is_empty()
            && self.profiles().iter().flat_map(Profile::values).all(|value| supplied.has(&value))
    }

    /// Records that staff or an import entered these identifiers, so that no conversation takes them along.
    pub fn mark_staff_entered(&mut self, identifiers: &[Identifier]) {
        for profile in self.profiles_mut() {
            for held in profile.identifiers.clone() {
                if identifiers.iter().any(|entered| entered.is_same(&held)) {
                    profile.set_source(LookupValue::Identifier(held), None);
                }
            }
        }
    }

    /// Records the sources after a request that is no conversation has selected the contact, which was `before`.
    pub fn record_lookup(&mut self, before: Option<&Self>, identifiers: &[Identifier]) {
        let known = before.map(Self::profiles).unwrap_or_default();
        let is_new = |identifier: &Identifier| {
            before.is_none_or(|old| !old.stored_identifiers().any(|held| held.is_same(identifier)))
        };
        // A lookup of a number that a stranger typed does not make it the contact's own.
        let names_contact = known.iter().any(|profile| {
            let mut own = profile
                .identifiers
                .iter()
                .filter(|held| profile.is_staff_entered(held))
                .chain(&profile.origin);
            own.any(|held| identifiers.iter().any(|identifier| identifier.matches_stored(held)))
        });
        let entered = identifiers
            .iter()
            .filter(|identifier| !identifier.verified && (names_contact || is_new(identifier)));
        self.mark_staff_entered(&entered.cloned().collect::<Vec<_>>());
        // A provider reported a further address, which belongs with the known one.
        for profile in known {
            let Some(session) = identifiers.iter().find_map(|identifier| profile.source_session(identifier))
            else {
                continue;
            };
            for address in identifiers.iter().filter(|identifier| identifier.verified && is_new(identifier)) {
                let value = LookupValue::Identifier(address.clone());
                self.update_profile(profile.id, |profile| profile.set_source(value, Some(session)));
            }
        }
    }
}
