//! A reference, such as an invoice number, matches however separators divide it: `INV202600417` is
//! `INV-2026-00417`. It is matched as any sequence of adjacent tokens that spells it.

use std::ops::{Range, RangeInclusive};

use holdfast_text::tokens::Tokens;

use crate::query::{Phrase, Term};

/// With fewer characters, `1250` would find the price `12.50`. An IBAN has up to 34.
const REFERENCE_CHARS_RANGE: RangeInclusive<usize> = 5..=40;

/// Folded letters and digits, with at least one digit.
pub(crate) struct Reference {
    text: String,
    is_prefix: bool,
}

impl Reference {
    pub(crate) fn of(phrase: &Phrase) -> Option<Self> {
        let text: String = phrase.terms.iter().map(|term| term.text.as_str()).collect();
        // The terms of scripts without spaces overlap. All their characters have three bytes or more.
        let is_reference = REFERENCE_CHARS_RANGE.contains(&text.chars().count())
            && text.contains(|c: char| c.is_ascii_digit())
            && text.chars().all(|c| c.len_utf8() < 3);
        is_reference.then_some(Self { text, is_prefix: phrase.terms.last()?.is_prefix })
    }

    pub(crate) const fn byte_len(&self) -> usize {
        self.text.len()
    }

    /// Each term that may continue it at the byte `start`, with the byte at which that term ends.
    pub(crate) fn terms_from(&self, start: usize) -> impl Iterator<Item = (usize, Term)> {
        let rest = &self.text[start..];
        let is_number = rest.starts_with(|c: char| c.is_ascii_digit());
        rest.char_indices().take_while(move |(_, c)| c.is_ascii_digit() == is_number).map(move |(at, c)| {
            let length = at + c.len_utf8();
            let is_prefix = self.is_prefix && length == rest.len();
            (start + length, Term { text: rest[..length].to_owned(), offset: 0, is_prefix })
        })
    }

    /// Its bytes in a text, if it starts with the token at index `first`.
    pub(crate) fn occurrence(&self, tokens: &Tokens, first: usize) -> Option<Range<usize>> {
        let list = &tokens.list()[first..];
        let mut rest = self.text.as_str();
        for token in list {
            let text = tokens.text(token);
            if text == rest || (self.is_prefix && text.starts_with(rest)) {
                return Some(list[0].source_range.start..token.source_range.end);
            }
            rest = rest.strip_prefix(text)?;
        }
        None
    }
}
