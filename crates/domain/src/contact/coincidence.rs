//! Distinguishes a returning customer from a different person who typed the same number. The easier a number
//! is to make up, the more closely the name and the other identifiers must match.

use std::collections::BTreeSet;

use holdfast_text::phone;

use super::provenance::Supplied;
use super::{Contact, Identifier, IdentifierKind, is_placeholder, names};

/// Sequences that people type part of as a dummy value in a form.
const RUNS: [&str; 7] =
    ["01234567890123456789", "09876543210", "abcdefgh", "asdfgh", "qwerty", "qwertz", "testing"];
/// The length of the shortest run or repetition.
const PATTERN_CHARS: usize = 3;
/// A customer number of at most this length is short.
const SHORT_CHARS: usize = 4;
/// A customer number with at most this many distinct characters, such as `112233`, also counts as short.
const SHORT_ALPHABET: usize = 3;

/// How likely two people are to type the same number.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Shape {
    /// `12345`, `999`
    Pattern,
    /// `4711`, `abc123`, `forgot`
    Short,
    Distinctive,
}

/// How a request compares with a contact.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Evidence {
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

/// Whether letters and digits are a run or one repeated character.
pub(super) fn is_pattern(text: &str) -> bool {
    text.chars().count() >= PATTERN_CHARS
        && (text.chars().min() == text.chars().max() || RUNS.iter().any(|run| run.contains(text)))
}

impl Identifier {
    /// How easy this identifier is to make up. `None` for an identifier that is not a number, or a phone
    /// number that looks real.
    fn shape(&self) -> Option<Shape> {
        match self.kind {
            IdentifierKind::Identity | IdentifierKind::Channel | IdentifierKind::Email => None,
            IdentifierKind::Phone => {
                // The first check avoids parsing most numbers.
                let end = self.value.get(self.value.len().saturating_sub(PATTERN_CHARS)..)?;
                (is_pattern(end) && is_pattern(phone::without_country_code(&self.value)?))
                    .then_some(Shape::Pattern)
            }
            IdentifierKind::Customer => {
                let text: String = self.value.chars().filter(|c| c.is_alphanumeric()).collect();
                let digits: String = text.chars().filter(|c| c.is_numeric()).collect();
                let is_short = digits.is_empty()
                    || is_pattern(&digits)
                    || text.chars().count() <= SHORT_CHARS
                    || text.chars().collect::<BTreeSet<_>>().len() <= SHORT_ALPHABET;
                Some(match (is_pattern(&text), is_short) {
                    (true, _) => Shape::Pattern,
                    (false, true) => Shape::Short,
                    (false, false) => Shape::Distinctive,
                })
            }
        }
    }

    /// Whether this is an unverified number that many people might type.
    pub fn is_guessable(&self) -> bool {
        !self.verified && matches!(self.shape(), Some(Shape::Pattern | Shape::Short))
    }

    pub(super) fn is_pattern(&self) -> bool {
        self.shape() == Some(Shape::Pattern)
    }
}

/// Whether a contact, which is one of the `candidates`, probably shares a number with a request only by chance.
pub fn is_stranger(contact: &Contact, candidates: &[&Contact], request: &Supplied, by: StatedBy) -> bool {
    let is_chance = |(number, shape): (&Identifier, Shape)| {
        let address = compare_addresses(contact, number, request);
        let is_confirmed = contact.confirmed_identifiers().into_iter().any(|held| number.finds(held));
        if address == Evidence::Agrees || is_confirmed && (number.verified || by == StatedBy::Staff) {
            return false;
        }
        let rivals = || candidates.iter().filter(|other| other.id() != contact.id() && other.holds(number));
        let name = compare_names(contact, request);
        let conflicts = address == Evidence::Differs;
        if conflicts && rivals().any(|other| compare_addresses(other, number, request) == Evidence::Agrees) {
            return true;
        }
        match (is_confirmed, shape) {
            (true, Shape::Short | Shape::Distinctive) => false,
            (true, Shape::Pattern) | (false, Shape::Distinctive) => conflicts && name == Evidence::Differs,
            (false, Shape::Short) if rivals().next().is_none() => conflicts || name == Evidence::Differs,
            (false, Shape::Short | Shape::Pattern) => conflicts || name != Evidence::Agrees,
        }
    };
    let shared = request.identifiers.iter().filter(|one| contact.holds(one));
    let mut numbers = shared.filter_map(|one| Some((one, one.shape()?))).peekable();
    numbers.peek().is_some() && numbers.all(is_chance)
}

/// Compares the request's identifiers other than `number` with the contact's. A verified identifier that both
/// share means agreement. Otherwise the strongest kind of identifier that both have decides.
fn compare_addresses(contact: &Contact, number: &Identifier, request: &Supplied) -> Evidence {
    let others = || request.identifiers.iter().filter(|one| !one.is_same(number) && !one.is_guessable());
    let strongest = others().find(|one| contact.held().any(|held| held.is_comparable(one)));
    let Some(strongest) = strongest else { return Evidence::Unknown };
    let agrees = others().any(|one| (one.verified || one.is_comparable(strongest)) && contact.holds(one));
    if agrees { Evidence::Agrees } else { Evidence::Differs }
}

/// `Ida` agrees with `Ida Lee`, and differs from a name with which it shares no word.
fn compare_names(contact: &Contact, request: &Supplied) -> Evidence {
    let mut known = contact.names();
    known.retain(|held| !is_placeholder(held));
    let name = request.name.as_deref().filter(|name| !known.is_empty() && !is_placeholder(name));
    let Some(name) = name else { return Evidence::Unknown };
    if known.iter().any(|held| names::matches(held, name) || names::matches(name, held)) {
        Evidence::Agrees
    } else if names::words(name).iter().any(|word| known.iter().any(|held| names::matches(held, word))) {
        Evidence::Unknown
    } else {
        Evidence::Differs
    }
}
