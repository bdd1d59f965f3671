//! Distinguishes a returning customer from a different person who typed the same number. The easier a number
//! is to make up, the more closely the name and the other identifiers must match.

use std::collections::BTreeSet;

use holdfast_text::phone;

use super::provenance::SuppliedValues;
use super::{Contact, Identifier, IdentifierKind, is_placeholder, names};

const DUMMY_SEQUENCES: [&str; 7] =
    ["01234567890123456789", "09876543210", "abcdefgh", "asdfgh", "qwerty", "qwertz", "testing"];
const PATTERN_CHARS_MIN: usize = 3;
const SHORT_NUMBER_CHARS_MAX: usize = 4;
/// A customer number with at most this many distinct characters, such as `112233`, also counts as short.
const SHORT_DISTINCT_CHARS_MAX: usize = 3;

#[derive(Clone, Copy, PartialEq, Eq)]
enum Guessability {
    /// `12345`, `999`
    Pattern,
    /// `4711`, `abc123`, `forgot`
    Short,
    Distinctive,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum MatchEvidence {
    Agrees,
    Unknown,
    Differs,
}

/// Who states the identifiers of a request.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum StatedBy {
    Conversation,
    /// Staff, an integration or an import.
    Staff,
}

pub(super) fn is_run_or_repetition(text: &str) -> bool {
    text.chars().count() >= PATTERN_CHARS_MIN
        && (text.chars().min() == text.chars().max() || DUMMY_SEQUENCES.iter().any(|run| run.contains(text)))
}

impl Identifier {
    /// How easy this identifier is to make up. `None` for an identifier that is not a number, or a phone
    /// number that looks real.
    fn guessability(&self) -> Option<Guessability> {
        match self.kind {
            IdentifierKind::Identity | IdentifierKind::Channel | IdentifierKind::Email => None,
            IdentifierKind::Phone => {
                // The first check avoids parsing most numbers.
                let end = self.value.get(self.value.len().saturating_sub(PATTERN_CHARS_MIN)..)?;
                (is_run_or_repetition(end) && is_run_or_repetition(phone::without_country_code(&self.value)?))
                    .then_some(Guessability::Pattern)
            }
            IdentifierKind::CustomerNumber => {
                let text: String = self.value.chars().filter(|c| c.is_alphanumeric()).collect();
                let digits: String = text.chars().filter(|c| c.is_numeric()).collect();
                let is_short = digits.is_empty()
                    || is_run_or_repetition(&digits)
                    || text.chars().count() <= SHORT_NUMBER_CHARS_MAX
                    || text.chars().collect::<BTreeSet<_>>().len() <= SHORT_DISTINCT_CHARS_MAX;
                Some(match (is_run_or_repetition(&text), is_short) {
                    (true, _) => Guessability::Pattern,
                    (false, true) => Guessability::Short,
                    (false, false) => Guessability::Distinctive,
                })
            }
        }
    }

    /// Whether this is an unverified number that many people might type.
    pub fn is_guessable(&self) -> bool {
        !self.verified && matches!(self.guessability(), Some(Guessability::Pattern | Guessability::Short))
    }

    pub(super) fn is_pattern(&self) -> bool {
        self.guessability() == Some(Guessability::Pattern)
    }
}

/// Whether a contact, which is one of the `candidates`, probably shares a number with a request only by chance.
pub fn is_coincidental_match(
    contact: &Contact,
    candidates: &[&Contact],
    request: &SuppliedValues,
    by: StatedBy,
) -> bool {
    let is_coincidence = |(number, guessability): (&Identifier, Guessability)| {
        let address = compare_addresses(contact, number, request);
        let is_confirmed =
            contact.confirmed_identifiers().into_iter().any(|held| number.matches_stored(held));
        if address == MatchEvidence::Agrees || is_confirmed && (number.verified || by == StatedBy::Staff) {
            return false;
        }
        let rivals =
            || candidates.iter().filter(|other| other.id() != contact.id() && other.has_identifier(number));
        let name = compare_names(contact, request);
        let conflicts = address == MatchEvidence::Differs;
        if conflicts
            && rivals().any(|other| compare_addresses(other, number, request) == MatchEvidence::Agrees)
        {
            return true;
        }
        match (is_confirmed, guessability) {
            (true, Guessability::Short | Guessability::Distinctive) => false,
            (true, Guessability::Pattern) | (false, Guessability::Distinctive) => {
                conflicts && name == MatchEvidence::Differs
            }
            (false, Guessability::Short) if rivals().next().is_none() => {
                conflicts || name == MatchEvidence::Differs
            }
            (false, Guessability::Short | Guessability::Pattern) => {
                conflicts || name != MatchEvidence::Agrees
            }
        }
    };
    let shared = request.identifiers.iter().filter(|identifier| contact.has_identifier(identifier));
    let mut numbers =
        shared.filter_map(|identifier| Some((identifier, identifier.guessability()?))).peekable();
    numbers.peek().is_some() && numbers.all(is_coincidence)
}

/// Compares the request's identifiers other than `number` with the contact's. A verified identifier that both
/// share means agreement. Otherwise the strongest kind of identifier that both have decides.
fn compare_addresses(contact: &Contact, number: &Identifier, request: &SuppliedValues) -> MatchEvidence {
    let others = || {
        request
            .identifiers
            .iter()
            .filter(|identifier| !identifier.is_same(number) && !identifier.is_guessable())
    };
    let strongest =
        others().find(|identifier| contact.stored_identifiers().any(|held| held.is_comparable(identifier)));
    let Some(strongest) = strongest else { return MatchEvidence::Unknown };
    let agrees = others().any(|identifier| {
        (identifier.verified || identifier.is_comparable(strongest)) && contact.has_identifier(identifier)
    });
    if agrees { MatchEvidence::Agrees } else { MatchEvidence::Differs }
}

/// `Ida` agrees with `Ida Lee`, and differs from a name with which it shares no word.
fn compare_names(contact: &Contact, request: &SuppliedValues) -> MatchEvidence {
    let mut known = contact.names();
    known.retain(|held| !is_placeholder(held));
    let name = request.name.as_deref().filter(|name| !known.is_empty() && !is_placeholder(name));
    let Some(name) = name else { return MatchEvidence::Unknown };
    if known.iter().any(|held| names::matches(held, name) || names::matches(name, held)) {
        MatchEvidence::Agrees
    } else if names::folded_words(name).iter().any(|word| known.iter().any(|held| names::matches(held, word)))
    {
        MatchEvidence::Unknown
    } else {
        MatchEvidence::Differs
    }
}
