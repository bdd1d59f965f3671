//! What people type, taken as they mean it: line breaks of any kind, characters that nobody sees, names in any case. Never refuses
//! anything, and never changes a letter that can be seen.

use std::borrow::Cow;

use icu_normalizer::{ComposingNormalizer, ComposingNormalizerBorrowed};

const NFC: ComposingNormalizerBorrowed<'static> = ComposingNormalizer::new_nfc();
const NFKC: ComposingNormalizerBorrowed<'static> = ComposingNormalizer::new_nfkc();

/// Text that may have lines. Every line break is a line feed: texts from slides, documents, Windows and old Macs have others. Of the
/// other control characters the tab stays, and the rest, which nobody sees or meant, falls away.
#[must_use]
pub fn lines(text: &str) -> Cow<'_, str> {
    if is_plain(text.as_bytes()) {
        return Cow::Borrowed(text);
    }
    let mut plain = String::with_capacity(text.len());
    let mut letters = text.chars().peekable();
    while let Some(letter) = letters.next() {
        match letter {
            '\r' => {
                letters.next_if_eq(&'\n');
                plain.push('\n');
            }
            '\u{b}' | '\u{c}' | '\u{85}' | '\u{2028}' | '\u{2029}' => plain.push('\n'),
            '\n' | '\t' => plain.push(letter),
            letter if letter.is_control() => {}
            letter => plain.push(letter),
        }
    }
    Cow::Owned(plain)
}

/// Whether [`lines`] would change nothing. Reads bytes, for every message comes by here: the controls U+0080 to U+009F are the byte
/// C2 and one below A0, the separators U+2028 and U+2029 are E2 80 A8 and E2 80 A9, and all others are one byte.
fn is_plain(bytes: &[u8]) -> bool {
    let low = bytes.iter().fold(false, |found, byte| {
        found | (*byte < 0x20 && !matches!(byte, b'\n' | b'\t')) | (*byte == 0x7f)
    });
    let high = |pair: &[u8]| pair[0] == 0xc2 && pair[1] < 0xa0;
    let separator = |three: &[u8]| matches!(three, [0xe2, 0x80, 0xa8 | 0xa9]);
    !low && !bytes.windows(2).any(high) && !bytes.windows(3).any(separator)
}

/// Text of one line, such as a name: a line break or tab within it is a space, and none stands at its ends.
#[must_use]
pub fn line(text: &str) -> Cow<'_, str> {
    let lines = lines(text);
    if !lines.contains(['\n', '\t']) {
        return lines;
    }
    let parts: Vec<&str> = lines.split(['\n', '\t']).map(str::trim).filter(|part| !part.is_empty()).collect();
    Cow::Owned(parts.join(" "))
}

/// A name without what people do not mean by it: case, spaces around, wide letters, letters composed in another way. Two names that
/// are the same here are one to whoever types them.
#[must_use]
pub fn fold(name: &str) -> String {
    let around = |c: char| c.is_whitespace() || c.is_control() || is_invisible(c);
    NFC.normalize(&NFKC.normalize(name.trim_matches(around)).to_lowercase()).into_owned()
}

/// Whether nothing is shown of a character that is no space.
#[must_use]
pub const fn is_invisible(c: char) -> bool {
    matches!(c, '\u{ad}' | '\u{200b}'..='\u{200f}' | '\u{202a}'..='\u{202e}' | '\u{2060}'..='\u{2069}' | '\u{feff}')
}

/// The text with every letter in its composed form, for secrets that are typed on different keyboards.
#[must_use]
pub fn composed(text: &str) -> Cow<'_, str> {
    NFC.normalize(text)
}

/// The candidate that was probably meant, if any is close.
pub fn nearest<'a>(word: &str, allowed: impl Iterator<Item = &'a str>) -> Option<&'a str> {
    // A very long word is no misspelling, and comparing it would cost.
    if word.len() > 64 {
        return None;
    }
    let near = allowed.map(|candidate| (distance(word, candidate), candidate));
    let (distance, candidate) = near.min()?;
    (distance <= 1 + word.chars().count() / 3).then_some(candidate)
}

/// `; did you mean x?`, or nothing.
pub fn hint<'a>(word: &str, allowed: impl Iterator<Item = &'a str>) -> String {
    nearest(word, allowed).map_or_else(String::new, |meant| format!("; did you mean `{meant}`?"))
}

/// How many letters are to be added, removed, changed or changed places with their neighbour.
#[must_use]
pub fn distance(one: &str, two: &str) -> usize {
    let (one, two): (Vec<char>, Vec<char>) = (one.chars().collect(), two.chars().collect());
    let mut before: Vec<usize> = Vec::new();
    let mut row: Vec<usize> = (0..=two.len()).collect();
    for (at, letter) in one.iter().enumerate() {
        let mut next = vec![at + 1];
        for (column, other) in two.iter().enumerate() {
            let changed = row[column] + usize::from(letter != other);
            let mut least = changed.min(row[column + 1] + 1).min(next[column] + 1);
            if at > 0 && column > 0 && one[at - 1] == *other && *letter == two[column - 1] {
                least = least.min(before[column - 1] + 1);
            }
            next.push(least);
        }
        before = std::mem::replace(&mut row, next);
    }
    row.last().copied().unwrap_or_default()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_line_break_is_a_line_feed_and_what_nobody_sees_is_gone() {
        for (typed, meant) in [
            ("a\r\nb\rc\nd", "a\nb\nc\nd"),
            ("a\u{b}b\u{c}c\u{85}d\u{2028}e\u{2029}f", "a\nb\nc\nd\ne\nf"),
            ("a\r\r\nb", "a\n\nb"),
            ("bell\u{7} null\u{0} delete\u{7f} c1\u{92}", "bell null delete c1"),
            ("\ttab stays, so do\u{a0}spaces — 👩‍🚀 «é» £½", "\ttab stays, so do\u{a0}spaces — 👩‍🚀 «é» £½"),
        ] {
            assert_eq!(lines(typed), meant);
            assert!(matches!(lines(meant), Cow::Borrowed(_)), "{meant:?} is as it should be");
        }
    }

    #[test]
    fn a_name_has_one_line() {
        for (typed, meant) in [
            ("Zoë\r\n", "Zoë"),
            ("Ann\nLee", "Ann Lee"),
            ("offer\t2026 \n\n final.pdf", "offer 2026 final.pdf"),
            (" as typed ", " as typed "),
            ("\u{1b}[31mred", "[31mred"),
        ] {
            assert_eq!(line(typed), meant);
        }
    }

    #[test]
    fn names_that_look_the_same_are_the_same() {
        for typed in
            ["lou.b@shop", "Lou.B@Shop", " lou.b@shop\u{a0}", "\u{feff}lou.b@shop\r\n", "ｌｏｕ.b＠shop"]
        {
            assert_eq!(fold(typed), "lou.b@shop", "{typed:?}");
        }
        assert_eq!(fold("RU\u{308}CKRUF"), fold("rückruf"));
        assert_ne!(fold("ann lee"), fold("annlee"));
    }

    #[test]
    fn the_nearest_word_is_offered_and_a_strange_one_is_not() {
        let words = || ["agent", "service", "state", "from"].into_iter();
        for (typed, meant) in
            [("agnet", "agent"), ("sate", "state"), ("servcie", "service"), ("form", "from")]
        {
            assert_eq!(nearest(typed, words()), Some(meant));
        }
        assert_eq!(nearest("xylophone", words()), None);
        assert_eq!(nearest(&"agent".repeat(50), words()), None);
        assert_eq!(hint("agnet", words()), "; did you mean `agent`?");
    }
}
