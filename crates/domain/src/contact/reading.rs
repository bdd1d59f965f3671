//! The one reader of customer numbers, email addresses and phone numbers. It needs no configuration;
//! [`super::IdentifierPolicy`] adds the rules that do.

use holdfast_text::normalize::fold_name;
use holdfast_text::phone::{self, Guess};
use holdfast_text::{email, number};

use super::{Identifier, IdentifierKind, InvalidIdentifier, is_placeholder, limits};

/// What a written value identifies.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ParsedIdentifier {
    pub identifier: Identifier,
    pub warning: Option<ParseWarning>,
}

/// Why a reading may not be what was meant. The messages complete a sentence that begins with the field's name.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, thiserror::Error)]
pub enum ParseWarning {
    #[error("has thousands separators, which a spreadsheet may have added; they are ignored")]
    ThousandsSeparators,
    #[error("has decimal places, which a spreadsheet may have added; they are ignored")]
    Decimal,
    #[error("has no plus sign, which a spreadsheet may have removed; it is read as an international number")]
    MissingPlus,
    #[error("is read as a national number, but a spreadsheet may have removed a plus sign")]
    MaybeInternational,
}

impl ParseWarning {
    /// Its name in the API.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::ThousandsSeparators => "thousands_separators",
            Self::Decimal => "decimal_number",
            Self::MissingPlus => "missing_plus",
            Self::MaybeInternational => "maybe_international",
        }
    }
}

impl ParsedIdentifier {
    /// Reads a value from a file, and undoes a spreadsheet's number formatting.
    pub fn parse_imported(
        kind: IdentifierKind,
        typed: &str,
        phone_region: Option<&str>,
    ) -> Result<Self, InvalidIdentifier> {
        Self::parse_as_written(kind, typed, phone_region).map(Self::with_repaired_format)
    }

    /// Like [`Self::parse_imported`], but a customer number keeps its format. Lookups ignore the difference.
    pub(super) fn parse_as_written(
        kind: IdentifierKind,
        typed: &str,
        phone_region: Option<&str>,
    ) -> Result<Self, InvalidIdentifier> {
        if typed.len() > limits::IDENTIFIER_BYTES_MAX {
            return Err(InvalidIdentifier::Length);
        }
        let folded = fold_name(typed);
        if is_placeholder(&folded) {
            return Err(InvalidIdentifier::Placeholder);
        }
        if number::is_rounded(&folded) {
            return Err(InvalidIdentifier::Rounded);
        }
        let reading = match kind {
            IdentifierKind::Identity | IdentifierKind::Channel => {
                return Err(InvalidIdentifier::KindNotEnterable);
            }
            IdentifierKind::CustomerNumber => {
                let decimal = number::without_zero_fraction(&folded).map(|_| ParseWarning::Decimal);
                let warning =
                    decimal.or_else(|| number::ungrouped(&folded).map(|_| ParseWarning::ThousandsSeparators));
                Self { identifier: Identifier::normalize(kind, typed, None)?, warning }
            }
            IdentifierKind::Email => Self {
                identifier: Identifier::normalize(kind, email::bare_address(&folded), None)?,
                warning: None,
            },
            IdentifierKind::Phone => {
                Self::parse_phone(&folded, phone_region).ok_or(InvalidIdentifier::Phone)?
            }
        };
        if reading.identifier.is_placeholder() { Err(InvalidIdentifier::Placeholder) } else { Ok(reading) }
    }

    fn parse_phone(folded: &str, region: Option<&str>) -> Option<Self> {
        let is_remark = |text: &str| text.ends_with(')') && !text.contains(char::is_numeric);
        let remark = folded.rsplit_once('(').filter(|(_, rest)| is_remark(rest));
        let folded = remark.map_or(folded, |(number, _)| number.trim_end());
        let (value, guess) = phone::most_likely_e164(folded, region)?;
        let warning = match guess {
            Some(Guess::International) => Some(ParseWarning::MissingPlus),
            Some(Guess::National) => Some(ParseWarning::MaybeInternational),
            None => number::without_zero_fraction(folded).map(|_| ParseWarning::Decimal),
        };
        Some(Self { identifier: Identifier::unverified(IdentifierKind::Phone, value), warning })
    }

    /// A format that lookups do not try, such as `20'577`, is kept: a contact may be stored under it.
    pub(super) fn with_repaired_format(mut self) -> Self {
        let Identifier { kind, value, .. } = &mut self.identifier;
        if *kind == IdentifierKind::CustomerNumber
            && (self.warning == Some(ParseWarning::Decimal) || number::formats(value).contains(value))
            && let Some(digits) = number::digits(value)
        {
            *value = digits;
        }
        self
    }
}
