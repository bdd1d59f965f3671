//! Finds text that could be a phone number. The caller decides which terms it stands for.

use std::ops::{Range, RangeInclusive};

use holdfast_text::tokens::to_ascii_digit;

/// Maps a possible phone number, as ASCII digits with an optional leading `+`, to its terms. Two numbers match
/// if they share a term.
pub type PhoneTerms<'a> = &'a dyn Fn(&str) -> Vec<String>;

/// E.164 allows 15 digits, which may follow a dialing prefix.
const PHONE_DIGITS_RANGE: RangeInclusive<usize> = 7..=18;

/// The most characters between two digits, as in `) - `.
const DIGIT_GAP_CHARS_MAX: usize = 4;

pub(crate) struct PhoneNumber {
    pub byte_range: Range<usize>,
    pub terms: Vec<String>,
}

pub(crate) fn find_numbers(text: &str, phones: PhoneTerms<'_>) -> Vec<PhoneNumber> {
    let mut found = Vec::new();
    let mut from = 0;
    while let Some(offset) = text[from..].find(|c| to_ascii_digit(c).is_some()) {
        let before = &text[from..from + offset];
        let (digits, length) = digits_at(&text[from + offset..]);
        let end = from + offset + length;
        let is_in_word = before.ends_with(|c: char| c.is_ascii_alphabetic());
        if PHONE_DIGITS_RANGE.contains(&digits.len()) && !is_in_word {
            let before = before.strip_suffix('(').unwrap_or(before);
            let (before, number) = match before.strip_suffix(['+', '＋']) {
                Some(before) => (before, format!("+{digits}")),
                None => (before, digits),
            };
            found.push(PhoneNumber { byte_range: from + before.len()..end, terms: phones(&number) });
        }
        from = end;
    }
    found.retain(|number| !number.terms.is_empty());
    found
}

/// The digits of the number with which `text` starts, and its length in bytes.
fn digits_at(text: &str) -> (String, usize) {
    let (mut digits, mut end, mut gap) = (String::new(), 0, 0);
    for (at, c) in text.char_indices() {
        if let Some(digit) = to_ascii_digit(c) {
            digits.push(digit);
            (end, gap) = (at + c.len_utf8(), 0);
            continue;
        }
        gap += 1;
        let is_separator =
            matches!(c, ' ' | '-' | '.' | '/' | '(' | ')' | '\u{a0}' | '\u{2010}'..='\u{2015}');
        if !is_separator || gap > DIGIT_GAP_CHARS_MAX || text[at..].starts_with(". ") {
            break;
        }
    }
    (digits, end)
}
