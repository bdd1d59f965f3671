//! Normalizes typed text: line breaks, control characters and the case of names. Also suggests corrections
//! for misspelled words. Never rejects anything.

use std::borrow::Cow;

use icu_normalizer::{ComposingNormalizer, ComposingNormalizerBorrowed};

use crate::tokens::{Kind, Tokens};

const NFC: ComposingNormalizerBorrowed<'static> = ComposingNormalizer::new_nfc();
const NFKC: ComposingNormalizerBorrowed<'static> = ComposingNormalizer::new_nfkc();

/// Normalizes multiline text. Every kind of line break (from slides, documents, Windows or old Macs) becomes
/// a line feed, and all other control characters except the tab are removed.
#[must_use]
pub fn multiline(text: &str) -> Cow<'_, str> {
    if is_normalized(text.as_bytes()) {
        return Cow::Borrowed(text);
    }
    let mut normalized = String::with_capacity(text.len());
    let mut chars = text.chars().peekable();
    while let Some(c) = chars.next() {
        match c {
            '\r' => {
                chars.next_if_eq(&'\n');
                normalized.push('\n');
            }
            '\u{b}' | '\u{c}' | '\u{85}' | '\u{2028}' | '\u{2029}' => normalized.push('\n'),
            '\n' | '\t' => normalized.push(c),
            c if c.is_control() => {}
            c => normalized.push(c),
        }
    }
    Cow::Owned(normalized)
}

/// Whether [`multiline`] would change nothing. Works on bytes because every message passes here: U+0080 to U+009F
/// are C2 followed by a byte below A0, U+2028 and U+2029 are E2 80 A8 and E2 80 A9, and all other control
/// characters are one byte.
fn is_normalized(bytes: &[u8]) -> bool {
    let low = bytes.iter().fold(false, |found, byte| {
        found | (*byte < 0x20 && !matches!(byte, b'\n' | b'\t')) | (*byte == 0x7f)
    });
    let high = |pair: &[u8]| pair[0] == 0xc2 && pair[1] < 0xa0;
    let separator = |three: &[u8]| matches!(three, [0xe2, 0x80, 0xa8 | 0xa9]);
    !low && !bytes.windows(2).any(high) && !bytes.windows(3).any(separator)
}

/// Normalizes single-line text, such as a name. Line breaks and tabs become spaces, or are removed at the
/// ends.
#[must_use]
pub fn single_line(text: &str) -> Cow<'_, str> {
    let lines = multiline(text);
    if !lines.contains(['\n', '\t']) {
        return lines;
    }
    let parts: Vec<&str> = lines.split(['\n', '\t']).map(str::trim).filter(|part| !part.is_empty()).collect();
    Cow::Owned(parts.join(" "))
}

/// The form in which names are compared: ignores case, surrounding spaces, character width and composition.
#[must_use]
pub fn fold_name(name: &str) -> String {
    let is_padding = |c: char| c.is_whitespace() || c.is_control() || is_invisible(c);
    NFC.normalize(&NFKC.normalize(name.trim_matches(is_padding)).to_lowercase()).into_owned()
}

/// The words of a text as searches compare them: without case, accents and punctuation, separated by spaces.
#[must_use]
pub fn searchable(text: &str) -> String {
    let tokens = Tokens::from_text(text);
    let words = tokens.list().iter().filter(|token| token.kind != Kind::Pair);
    words.map(|token| tokens.text(token)).collect::<Vec<_>>().join(" ")
}

/// Whether a character is invisible without being a space.
#[must_use]
pub const fn is_invisible(c: char) -> bool {
    matches!(c, '\u{ad}' | '\u{200b}'..='\u{200f}' | '\u{202a}'..='\u{202e}' | '\u{2060}'..='\u{2069}' | '\u{feff}')
}

/// The text in NFC, for secrets that are typed on different keyboards.
#[must_use]
pub fn to_nfc(text: &str) -> Cow<'_, str> {
    NFC.normalize(text)
}

/// The candidate that was probably meant, if any is close.
pub fn nearest<'a>(word: &str, allowed: impl Iterator<Item = &'a str>) -> Option<&'a str> {
    // A very long word is not a misspelling, and would be expensive to compare.
    if word.len() > 64 {
        return None;
    }
    let near = allowed.map(|candidate| (edit_distance(word, candidate), candidate));
    let (distance, candidate) = near.min()?;
    (distance <= 1 + word.chars().count() / 3).then_some(candidate)
}

/// `; did you mean x?`, or nothing.
pub fn did_you_mean<'a>(word: &str, allowed: impl Iterator<Item = &'a str>) -> String {
    nearest(word, allowed).map_or_else(String::new, |meant| format!("; did you mean `{meant}`?"))
}

/// The edit distance: insertions, deletions, substitutions and swaps of adjacent characters.
#[must_use]
pub fn edit_distance(a: &str, b: &str) -> usize {
    strsim::osa_distance(a, b)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn line_breaks_become_line_feeds_and_controls_are_removed() {
        for (typed, meant) in [
            ("a\r\nb\rc\nd", "a\nb\nc\nd"),
            ("a\u{b}b\u{c}c\u{85}d\u{2028}e\u{2029}f", "a\nb\nc\nd\ne\nf"),
            ("a\r\r\nb", "a\n\nb"),
            ("bell\u{7} null\u{0} delete\u{7f} c1\u{92}", "bell null delete c1"),
            ("\ttab stays, so do\u{a0}spaces — 👩‍🚀 «é» £½", "\ttab stays, so do\u{a0}spaces — 👩‍🚀 «é» £½"),
        ] {
            assert_eq!(multiline(typed), meant);
            assert!(matches!(multiline(meant), Cow::Borrowed(_)), "{meant:?} is already normalized");
        }
    }

    #[test]
    fn a_name_is_normalized_to_one_line() {
        for (typed, meant) in [
            ("Zoë\r\n", "Zoë"),
            ("Ann\nLee", "Ann Lee"),
            ("offer\t2026 \n\n final.pdf", "offer 2026 final.pdf"),
            (" as typed ", " as typed "),
            ("\u{1b}[31mred", "[31mred"),
        ] {
            assert_eq!(single_line(typed), meant);
        }
    }

    #[test]
    fn equivalent_names_fold_to_the_same_text() {
        for typed in
            ["lou.b@shop", "Lou.B@Shop", " lou.b@shop\u{a0}", "\u{feff}lou.b@shop\r\n", "ｌｏｕ.b＠shop"]
        {
            assert_eq!(fold_name(typed), "lou.b@shop", "{typed:?}");
        }
        assert_eq!(fold_name("RU\u{308}CKRUF"), fold_name("rückruf"));
        assert_ne!(fold_name("ann lee"), fold_name("annlee"));
    }

    #[test]
    fn only_a_close_word_is_suggested() {
        let words = || ["agent", "service", "state", "from"].into_iter();
        for (typed, meant) in
            [("agnet", "agent"), ("sate", "state"), ("servcie", "service"), ("form", "from")]
        {
            assert_eq!(nearest(typed, words()), Some(meant));
        }
        assert_eq!(nearest("xylophone", words()), None);
        assert_eq!(nearest(&"agent".repeat(50), words()), None);
        assert_eq!(did_you_mean("agnet", words()), "; did you mean `agent`?");
    }
}
