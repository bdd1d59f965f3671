//! Which values identify a customer under a configuration.

use std::collections::BTreeMap;

use holdfast_base::types::{SessionId, Time};
use holdfast_config::center::{Center, Contacts};
use holdfast_text::normalize::fold_name;
use holdfast_text::phone;

use super::coincidence::is_run_or_repetition;
use super::{
    ChannelAddress, Identifier, IdentifierKind, InvalidIdentifier, NAME_ATTRIBUTE, ParsedIdentifier,
    SessionFacts, limits,
};

const LOCAL_PHONE_DIGITS_MIN: usize = 6;

/// The rules of `[contacts]` as they apply to one service, or to values that staff enter.
pub struct IdentifierPolicy<'a> {
    center: &'a Center,
    rules: &'a Contacts,
    realm: &'a str,
    phone_region: Option<&'a str>,
}

impl<'a> IdentifierPolicy<'a> {
    /// The policy of a service. Without one, only the settings of `[contacts]` apply.
    #[must_use]
    pub fn new(center: &'a Center, service: Option<&'a str>) -> Self {
        let rules = center.contact_rules();
        let configured = service.and_then(|name| center.services.get(name));
        let realm = configured.and_then(|service| service.identity_realm.as_deref()).or(service);
        let phone_region = configured.and_then(|service| service.phone_region.as_deref());
        Self {
            center,
            rules,
            realm: realm.unwrap_or_default(),
            phone_region: phone_region.or(rules.phone_region.as_deref()),
        }
    }

    /// The region of phone numbers that have no country code.
    #[must_use]
    pub const fn phone_region(&self) -> Option<&'a str> {
        self.phone_region
    }

    /// The identifiers in a conversation's attributes and signed identity, strongest first. A value that
    /// identifies nobody is skipped.
    #[must_use]
    pub fn identifiers(
        &self,
        attributes: &BTreeMap<String, String>,
        identity: Option<&str>,
    ) -> Vec<Identifier> {
        let attribute = |kind, name: &str| self.parse(kind, attributes.get(name)?).ok();
        let identifier = |kind| match kind {
            IdentifierKind::Identity => identity
                .filter(|subject| (1..=limits::IDENTIFIER_BYTES_MAX).contains(&subject.len()))
                .filter(|subject| !self.rules.ignore.iter().any(|ignored| ignored == subject))
                .map(|subject| Identifier::identity(self.realm, subject)),
            IdentifierKind::Channel => None,
            IdentifierKind::CustomerNumber => attribute(kind, "customer"),
            IdentifierKind::Email => attribute(kind, "email").or_else(|| attribute(kind, "mail")),
            IdentifierKind::Phone => attribute(kind, "phone"),
        };
        self.enabled_kinds().filter_map(identifier).collect()
    }

    /// Adds the verified identifiers of a customer's addresses on a channel, and keeps the strongest first.
    pub fn add_addresses<'t>(
        &self,
        identifiers: &mut Vec<Identifier>,
        channel: &str,
        addresses: impl IntoIterator<Item = &'t String>,
    ) {
        let Some(kind) = self.center.configured_channel(channel).map(|channel| channel.kind()) else {
            return;
        };
        let mut all: Vec<Identifier> = Vec::new();
        let addresses = addresses.into_iter().filter_map(|address| ChannelAddress::new(kind, address));
        let verified = addresses.flat_map(|address| address.identifiers(channel));
        for identifier in
            verified.filter(|identifier| !self.is_ignored(identifier)).chain(identifiers.drain(..))
        {
            let is_used = self.enabled_kinds().any(|used| used == identifier.kind);
            if is_used && !all.iter().any(|known| known.is_same(&identifier)) {
                all.push(identifier);
            }
        }
        all.sort_by_key(|identifier| self.enabled_kinds().position(|kind| kind == identifier.kind));
        *identifiers = all;
    }

    /// What the directory needs to know of a conversation.
    #[must_use]
    pub fn session_facts(
        &self,
        session: SessionId,
        unit: &str,
        started_at: Time,
        attributes: &BTreeMap<String, String>,
        identity: Option<&str>,
    ) -> SessionFacts {
        SessionFacts {
            session,
            unit: unit.to_owned(),
            started_at,
            identifiers: self.identifiers(attributes, identity),
            name: attributes.get(NAME_ATTRIBUTE).cloned(),
        }
    }

    /// Reads a customer number, email address or phone number from a conversation or a request.
    pub fn parse(&self, kind: IdentifierKind, typed: &str) -> Result<Identifier, InvalidIdentifier> {
        self.require_enabled(kind)?;
        Ok(self.parse_allowed(kind, typed)?.identifier)
    }

    /// Like [`Self::parse`], for a value from a file; see [`ParsedIdentifier::parse_imported`].
    pub fn parse_imported(
        &self,
        kind: IdentifierKind,
        typed: &str,
    ) -> Result<ParsedIdentifier, InvalidIdentifier> {
        let reading = self.parse_allowed(kind, typed)?;
        self.require_enabled(kind)?;
        Ok(reading.with_repaired_format())
    }

    /// Whether two conversations that share this attribute value belong to one customer. That also holds for a
    /// national phone number of an unknown region, and for a kind that `identify` does not list.
    #[must_use]
    pub fn is_identifying(&self, key: &str, value: &str) -> bool {
        let Some(kind) = IdentifierKind::for_attribute(key) else { return false };
        let reading = self.parse_allowed(kind, value);
        let digits: String = value.chars().filter(|c| c.is_numeric()).collect();
        let is_number = || digits.chars().count() >= LOCAL_PHONE_DIGITS_MIN && !is_run_or_repetition(&digits);
        reading.is_ok() || (reading == Err(InvalidIdentifier::Phone) && is_number())
    }

    fn require_enabled(&self, kind: IdentifierKind) -> Result<(), InvalidIdentifier> {
        if matches!(kind, IdentifierKind::Identity | IdentifierKind::Channel) {
            return Err(InvalidIdentifier::KindNotEnterable);
        }
        if self.enabled_kinds().any(|used| used == kind) {
            Ok(())
        } else {
            Err(InvalidIdentifier::KindDisabled)
        }
    }

    fn parse_allowed(
        &self,
        kind: IdentifierKind,
        typed: &str,
    ) -> Result<ParsedIdentifier, InvalidIdentifier> {
        if typed.len() > limits::IDENTIFIER_BYTES_MAX {
            return Err(InvalidIdentifier::Length);
        }
        if self.is_masked(typed) {
            return Err(InvalidIdentifier::Masked);
        }
        let reading = ParsedIdentifier::parse_as_written(kind, typed, self.phone_region);
        let is_ignored = match &reading {
            Ok(reading) => self.is_ignored(&reading.identifier),
            Err(_) => {
                let folded = fold_name(typed);
                self.rules.ignore.iter().any(|ignored| fold_name(ignored) == folded)
            }
        };
        if is_ignored { Err(InvalidIdentifier::Ignored) } else { reading }
    }

    /// Parses the identifiers of a request, removes duplicates and well-formed values that identify nobody, and
    /// sorts the rest strongest first.
    pub fn parse_all<'t>(
        &self,
        typed: impl IntoIterator<Item = (IdentifierKind, &'t str)>,
    ) -> Result<Vec<Identifier>, InvalidIdentifier> {
        let mut identifiers = Vec::new();
        for (kind, value) in typed {
            let identifier = match self.parse(kind, value) {
                Err(InvalidIdentifier::Placeholder | InvalidIdentifier::Rounded) => {
                    Identifier::normalize(kind, value, self.phone_region)?;
                    continue;
                }
                parsed => parsed?,
            };
            if !identifiers.contains(&identifier) {
                identifiers.push(identifier);
            }
        }
        identifiers.sort_by_key(|identifier| self.enabled_kinds().position(|kind| kind == identifier.kind));
        Ok(identifiers)
    }

    /// Normalizes an entry of [`super::Edit::remove_identifiers`], which may be of any kind, or ignored.
    pub fn parse_removal(&self, kind: IdentifierKind, typed: &str) -> Result<Identifier, InvalidIdentifier> {
        Identifier::normalize(kind, typed, self.phone_region)
    }

    fn enabled_kinds(&self) -> impl Iterator<Item = IdentifierKind> {
        self.rules.identify.iter().copied().map(IdentifierKind::from)
    }

    fn is_masked(&self, typed: &str) -> bool {
        let mut replacements = self.center.masks.values().filter_map(|mask| mask.replace.as_deref());
        typed.contains('*') || replacements.any(|text| !text.is_empty() && typed.contains(text))
    }

    fn is_ignored(&self, identifier: &Identifier) -> bool {
        self.rules.ignore.iter().any(|ignored| match identifier.kind {
            // Parsing a phone number is slow, so entries that cannot be one are skipped.
            IdentifierKind::Phone => {
                !ignored.contains(char::is_alphabetic)
                    && Identifier::normalize(identifier.kind, ignored, self.phone_region)
                        .is_ok_and(|ignored| identifier.matches_stored(&ignored))
            }
            IdentifierKind::Identity | IdentifierKind::Channel => *ignored == identifier.value,
            IdentifierKind::CustomerNumber | IdentifierKind::Email => {
                identifier.matches_stored(&Identifier::unverified(identifier.kind, fold_name(ignored)))
            }
        })
    }
}

/// Every identifier that a search term may stand for: of one kind, or else of each typed kind. A national
/// phone number is read in every configured `phone_region`. Placeholders are included, because
/// earlier releases stored them.
#[must_use]
pub fn search_identifiers(center: &Center, kind: Option<IdentifierKind>, typed: &str) -> Vec<Identifier> {
    let mut identifiers = Vec::new();
    if typed.len() > limits::IDENTIFIER_BYTES_MAX {
        return identifiers;
    }
    let texts = [IdentifierKind::CustomerNumber, IdentifierKind::Email].into_iter().flat_map(|kind| {
        let read = ParsedIdentifier::parse_as_written(kind, typed, None).map(|reading| reading.identifier);
        // An address is often pasted with the punctuation around it.
        let trimmed = Identifier::normalize(kind, typed.trim_matches(|c: char| !c.is_alphanumeric()), None);
        let trimmed = trimmed.ok().filter(|_| kind == IdentifierKind::Email);
        read.into_iter().chain(Identifier::normalize(kind, typed, None)).chain(trimmed)
    });
    let folded = fold_name(typed);
    let numbers =
        center.phone_regions().into_iter().flat_map(|region| phone::possible_numbers(&folded, region));
    for identifier in texts.chain(numbers.map(|number| Identifier::unverified(IdentifierKind::Phone, number)))
    {
        if kind.is_none_or(|kind| kind == identifier.kind) && !identifiers.contains(&identifier) {
            identifiers.push(identifier);
        }
    }
    identifiers
}
