//! Removes what a spreadsheet adds to a value, and recognizes what it damages.

use icu_normalizer::{ComposingNormalizer, DecomposingNormalizer};

/// Characters of a value that a message or a sample shows.
const SHOWN_CHARS_MAX: usize = 80;

/// The errors of formulas in English and German spreadsheets, without their `#` and final mark.
const FORMULA_ERRORS: [&str; 14] = [
    "N/A",
    "NAME",
    "REF",
    "VALUE",
    "DIV/0",
    "NUM",
    "NULL",
    "SPILL",
    "ERROR",
    "NV",
    "BEZUG",
    "WERT",
    "ZAHL",
    "ÜBERLAUF",
];

pub(crate) fn is_padding(c: char) -> bool {
    let is_direction = matches!(c, '\u{200e}' | '\u{200f}' | '\u{202a}'..='\u{202e}');
    c.is_whitespace()
        || c.is_ascii_control()
        || is_direction
        || matches!(c, '\u{200b}' | '\u{2060}' | '\u{feff}')
}

/// The value that a cell stands for: trimmed, composed, and without the markers that keep a spreadsheet from
/// reading it as a number or a formula (`="007"`, `'007`, `'+49 30 1234`).
#[must_use]
pub fn clean(cell: &str) -> String {
    let cell = cell.trim_matches(is_padding);
    let formula = cell.strip_prefix("=\"").and_then(|rest| rest.strip_suffix('"'));
    let is_marked = |rest: &&str| {
        rest.starts_with(['=', '+', '-', '@'])
            || rest.chars().all(|c| c.is_ascii_digit() || " ()/.-".contains(c))
    };
    let text = match formula {
        Some(quoted) => quoted.replace("\"\"", "\""),
        None => cell.strip_prefix('\'').filter(is_marked).unwrap_or(cell).to_owned(),
    };
    trim_and_compose(&text)
}

pub(crate) fn trim_and_compose(text: &str) -> String {
    let text = text.trim_matches(is_padding);
    if text.is_ascii() {
        text.to_owned()
    } else {
        ComposingNormalizer::new_nfc().normalize(text).into_owned()
    }
}

/// The form in which headers and words are compared: lower-case letters and digits without accents.
#[must_use]
pub fn header_key(title: &str) -> String {
    let start: String = title.chars().take(SHOWN_CHARS_MAX).collect();
    let plain = DecomposingNormalizer::new_nfkd().normalize(&start).to_lowercase();
    plain.chars().filter(|c| c.is_alphanumeric()).collect()
}

/// The start of a value, on one line.
#[must_use]
pub fn shorten(text: &str) -> String {
    let mut chars = text.chars().map(|c| if c.is_control() { ' ' } else { c });
    let mut shown: String = chars.by_ref().take(SHOWN_CHARS_MAX).collect();
    shown.extend(chars.next().map(|_| '…'));
    shown
}

/// Whether a row's first cell labels it as sums.
#[must_use]
pub fn is_total_label(cell: &str) -> bool {
    let word = cell.trim().trim_end_matches(':');
    ["total", "sum", "summe", "gesamt", "grand total", "gesamtergebnis"]
        .iter()
        .any(|total| word.eq_ignore_ascii_case(total))
}

/// Whether a spreadsheet has rounded a long number, as in `4,91512E+11`.
#[must_use]
pub fn is_scientific(value: &str) -> bool {
    value.split_once(['e', 'E']).is_some_and(|(mantissa, exponent)| {
        let has_fraction = split_decimal(mantissa).is_some();
        let digits = exponent.strip_prefix(['+', '-']).or(has_fraction.then_some(exponent));
        (has_fraction || (mantissa.len() == 1 && is_digits(mantissa))) && digits.is_some_and(is_digits)
    })
}

pub(crate) fn is_digits(text: &str) -> bool {
    !text.is_empty() && text.bytes().all(|byte| byte.is_ascii_digit())
}

fn split_decimal(text: &str) -> Option<(&str, &str)> {
    text.split_once(['.', ',']).filter(|(whole, fraction)| is_digits(whole) && is_digits(fraction))
}

/// The digits of a whole number that is written with decimals. `1.000` could be a thousand, and gives `None`.
pub(crate) fn without_zero_fraction(text: &str) -> Option<&str> {
    split_decimal(text).filter(|(_, fraction)| matches!(*fraction, "0" | "00")).map(|(whole, _)| whole)
}

pub(crate) fn is_formula_error(value: &str) -> bool {
    value.strip_prefix('#').is_some_and(|rest| {
        let is_too_narrow = rest.len() > 2 && rest.bytes().all(|byte| byte == b'#');
        is_too_narrow || FORMULA_ERRORS.contains(&rest.trim_end_matches(['!', '?']))
    })
}

/// Whether a value has bytes that its encoding does not define, or is UTF-8 that was read as Windows-1252.
pub(crate) fn is_garbled(value: &str) -> bool {
    if value.contains(|c| matches!(c, '\u{fffd}' | '\u{80}'..='\u{9f}')) {
        return true;
    }
    value.contains(['Ã', 'Â', 'Ä', 'Å', 'Ð', 'Ñ', 'â']) && {
        let (bytes, _, is_lossy) = encoding_rs::WINDOWS_1252.encode(value);
        !is_lossy && std::str::from_utf8(&bytes).is_ok()
    }
}
