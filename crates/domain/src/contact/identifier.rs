//! An identifier is a kind and a normalized value by which a customer is recognized.

use holdfast_base::codec::{Redacted, Row};
use holdfast_config::center::IdentifyBy;
use holdfast_text::normalize::fold_name;
use holdfast_text::{number, phone};

use super::limits;

/// The kind of an identifier, in the default order: strongest first.
#[rustfmt::skip]
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Row)]
pub enum IdentifierKind {
    /// The subject of a signed identity.
    #[row(0)] Identity,
    /// The customer's address at a messaging provider.
    #[row(1)] Channel,
    #[row(2)] CustomerNumber,
    #[row(3)] Email,
    #[row(4)] Phone,
}

impl IdentifierKind {
    /// The kind of identifier that a conversation's attribute holds.
    #[must_use]
    pub fn for_attribute(key: &str) -> Option<Self> {
        match key {
            "customer" => Some(Self::CustomerNumber),
            "email" | "mail" => Some(Self::Email),
            "phone" => Some(Self::Phone),
            _ => None,
        }
    }

    /// The kind's name in the configuration and the API. Stored keys are derived from it.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::Identity => "identity",
            Self::Channel => "channel",
            Self::CustomerNumber => "customer",
            Self::Email => "email",
            Self::Phone => "phone",
        }
    }
}

impl From<IdentifyBy> for IdentifierKind {
    fn from(kind: IdentifyBy) -> Self {
        match kind {
            IdentifyBy::Identity => Self::Identity,
            IdentifyBy::Channel => Self::Channel,
            IdentifyBy::CustomerNumber => Self::CustomerNumber,
            IdentifyBy::Email => Self::Email,
            IdentifyBy::Phone => Self::Phone,
        }
    }
}

/// Why a value identifies nobody. The messages complete a sentence that begins with the field's name.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum InvalidIdentifier {
    #[error("must have a value of 1 to 320 bytes without control characters")]
    Length,
    #[error("must be an email address, such as ann@example.com")]
    Email,
    #[error("must be a phone number that starts with + and the country code, or a number of `phone_region`")]
    Phone,
    #[error("must not be a masked value")]
    Masked,
    #[error("must not be a value that `contacts.ignore` lists")]
    Ignored,
    #[error("must be of a kind that `contacts.identify` lists")]
    KindDisabled,
    #[error("must be of the kind customer, email or phone")]
    KindNotEnterable,
    #[error("must not be a placeholder such as n/a")]
    Placeholder,
    #[error("must not be a number that a spreadsheet has rounded, such as 4.91512E+11")]
    Rounded,
}

/// A normalized value that identifies a customer.
#[derive(Clone, Redacted, PartialEq, Eq, Row)]
pub struct Identifier {
    #[row(1)]
    pub kind: IdentifierKind,
    /// The identity realm or channel account in which the value is unique; empty for other kinds.
    #[row(2, default)]
    #[show]
    pub scope: String,
    #[row(3)]
    pub value: String,
    /// Whether a login system or a provider confirmed it.
    #[row(4)]
    pub verified: bool,
}

impl Identifier {
    /// The verified subject of a signed identity.
    #[must_use]
    pub fn identity(realm: &str, subject: &str) -> Self {
        Self { kind: IdentifierKind::Identity, scope: realm.into(), value: subject.into(), verified: true }
    }

    /// A verified address at a channel account.
    #[must_use]
    pub fn channel(account: &str, address: &str) -> Self {
        Self { kind: IdentifierKind::Channel, scope: account.into(), value: address.into(), verified: true }
    }

    /// A verified phone number that a provider supplied with its country code. It is never invalid.
    #[must_use]
    pub fn provider_phone(number: &str) -> Self {
        let value = std::iter::once('+').chain(number.chars().filter(char::is_ascii_digit)).collect();
        Self { kind: IdentifierKind::Phone, scope: String::new(), value, verified: true }
    }

    /// Normalizes a value, even a placeholder, to compare it with stored ones. The result is unverified and has
    /// no scope. New values go through [`super::ParsedIdentifier`].
    pub fn normalize(
        kind: IdentifierKind,
        typed: &str,
        phone_region: Option<&str>,
    ) -> Result<Self, InvalidIdentifier> {
        let fits = |text: &str| (1..=limits::IDENTIFIER_BYTES_MAX).contains(&text.len());
        if !fits(typed) {
            return Err(InvalidIdentifier::Length);
        }
        let value = match kind {
            IdentifierKind::Identity | IdentifierKind::Channel => typed.to_owned(),
            IdentifierKind::CustomerNumber => fold_name(typed),
            IdentifierKind::Email => {
                Some(fold_name(typed)).filter(|text| is_email(text)).ok_or(InvalidIdentifier::Email)?
            }
            IdentifierKind::Phone => {
                phone::most_likely_e164(&fold_name(typed), phone_region).ok_or(InvalidIdentifier::Phone)?.0
            }
        };
        if !fits(&value) || value.contains(char::is_control) {
            return Err(InvalidIdentifier::Length);
        }
        Ok(Self::unverified(kind, value))
    }

    pub(super) const fn unverified(kind: IdentifierKind, value: String) -> Self {
        Self { kind, scope: String::new(), value, verified: false }
    }

    /// Whether both have the same kind and scope, so that their values can be compared.
    #[must_use]
    pub fn is_comparable(&self, other: &Self) -> bool {
        self.kind == other.kind && self.scope == other.scope
    }

    /// Whether both are equal apart from the `verified` flag.
    #[must_use]
    pub fn is_same(&self, other: &Self) -> bool {
        self.is_comparable(other) && self.value == other.value
    }

    /// The other form in which a provider's phone number is also looked up.
    #[must_use]
    pub fn alternative_number(&self) -> Option<Self> {
        let is_from_provider = self.kind == IdentifierKind::Phone && self.verified;
        let value = is_from_provider.then(|| phone::alternative_form(&self.value))??;
        Some(Self { value, ..self.clone() })
    }

    /// The other forms under which the same number may be stored.
    #[must_use]
    pub fn other_forms(&self) -> Vec<Self> {
        let values = match self.kind {
            IdentifierKind::Identity | IdentifierKind::Channel | IdentifierKind::Email => Vec::new(),
            IdentifierKind::CustomerNumber => number::formats(&self.value),
            IdentifierKind::Phone => phone::alternative_form(&self.value)
                .into_iter()
                .chain(phone::legacy_misreadings(&self.value))
                .collect(),
        };
        let others = values.into_iter().filter(|value| *value != self.value);
        others.map(|value| Self { value, ..self.clone() }).collect()
    }

    /// Whether a lookup of this identifier finds a profile that holds `held`.
    #[must_use]
    pub fn matches_stored(&self, held: &Self) -> bool {
        // People write Argentina's 9 to tell a mobile number from a fixed line. Only providers mix them up.
        let is_exact = self.value.starts_with("+54") && !self.verified && !held.verified;
        self.is_same(held)
            || (self.is_comparable(held)
                && !is_exact
                && self.other_forms().iter().any(|form| form.is_same(held)))
    }
}

fn is_email(text: &str) -> bool {
    text.split_once('@')
        .is_some_and(|(local, domain)| !local.is_empty() && !domain.is_empty() && !domain.contains('@'))
}
