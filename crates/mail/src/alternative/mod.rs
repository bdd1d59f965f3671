//! Chooses between the plain and the formatted version of a text.

mod complete;

use std::collections::{BTreeMap, BTreeSet};

pub(crate) use self::complete::complete;
use self::complete::letters_of;

/// A longer text says more than that the email needs HTML.
const PLACEHOLDER_BYTES_MAX: usize = 400;
/// Letters by which a line is recognized in the other version.
const LINE_PREFIX_LETTERS: usize = 8;

// Link targets and picture names, in which equal versions differ.
pattern!(MARKUP = r"https?://[^ \t\n]+|<[^ <>\n]+>|\[(image|cid)(:[^\]\n]*)?\]");
pattern!(LINE_MARKS = r"^[> ]*(- |[0-9]{1,4}\. )?");
pattern!(PLACEHOLDER = r"(?i-u)html|mime|plain[- ]?text|mail (client|reader|program)");
// A table, or crossed-out text.
pattern!(LAYOUT = r"(?m)^([^>\n].*)?(\t.*\n.*\t|\[crossed out: )");

/// The plain version with what it lacks, unless the formatted one has a table or says much more. If they
/// differ altogether, both.
pub(crate) fn choose(plain: &str, formatted: &str) -> String {
    let plain_words = words(plain);
    let formatted_words = words(formatted);
    let shared = plain_words.intersection(&formatted_words).count();
    let has_plain = shared == plain_words.len();
    // Emphasis marks can split the words of the plain version.
    let says_more = 2 * shared < formatted_words.len() && !letters(plain).eq(letters(formatted));
    let is_short = plain.len() <= PLACEHOLDER_BYTES_MAX;
    let is_preview = is_short
        && shared < formatted_words.len()
        && plain.trim_end().ends_with(['…', '.'])
        && !formatted.contains("\n>");
    if plain.trim().is_empty()
        || has_plain && (says_more || is_preview || LAYOUT.is_match(formatted))
        || has_lost_accents(plain, formatted)
        || says_more && is_short && PLACEHOLDER.is_match(plain)
    {
        formatted.to_owned()
    } else if says_more {
        [plain, formatted].concat()
    } else {
        complete(plain, formatted)
    }
}

/// Whether the plain version is the formatted one with `?` or nothing for the letters outside of ASCII.
fn has_lost_accents(plain: &str, formatted: &str) -> bool {
    !letters(formatted).all(|it| it.is_ascii())
        && letters(plain).eq(letters(formatted).filter(char::is_ascii))
}

/// Whether `other` is more than another version of a known text.
pub(crate) fn has_new_words(known: &str, other: &str) -> bool {
    let other = words(other);
    !other.is_empty() && 10 * other.difference(&words(known)).count() > other.len()
}

/// Whether two versions of a line start with the same words. Either may be wrapped.
pub(crate) fn has_same_start(one: &str, other: &str) -> bool {
    let start = |line| letters(without_line_marks(line)).take(LINE_PREFIX_LETTERS);
    start(one).next().is_some() && start(one).zip(start(other)).all(|(one, other)| one == other)
}

fn letters(text: &str) -> impl Iterator<Item = char> {
    letters_of(text).map(|(_, letter)| letter)
}

fn without_line_marks(line: &str) -> &str {
    &line[LINE_MARKS.find(line).map_or(0, |found| found.end())..]
}

fn words(text: &str) -> BTreeSet<String> {
    split_words(&MARKUP.replace_all(text, " ").to_lowercase()).map(str::to_owned).collect()
}

/// Scripts without spaces are wrapped anywhere, so each of their characters counts as a word.
fn split_words(text: &str) -> impl Iterator<Item = &str> {
    text.split(|c: char| !c.is_alphanumeric()).flat_map(|run| run.split_inclusive(|c: char| c >= '\u{e00}'))
}

pub(crate) struct WordCounts(BTreeMap<String, usize>);

impl WordCounts {
    fn of(text: &str) -> Self {
        let mut counts = BTreeMap::new();
        for word in split_words(&text.to_lowercase()) {
            *counts.entry(word.to_owned()).or_default() += 1;
        }
        Self(counts)
    }

    /// Only the words that every version of the text has.
    pub(crate) fn of_content(text: &str) -> Self {
        let lines: Vec<&str> = text.lines().map(without_line_marks).collect();
        Self::of(&MARKUP.replace_all(&lines.join("\n"), " "))
    }

    pub(crate) fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// Removes the words of a text, and returns whether it had them all.
    pub(crate) fn remove_words(&mut self, text: &str) -> bool {
        let mut has_all = true;
        for word in split_words(&text.to_lowercase()) {
            match self.0.get_mut(word) {
                Some(1) => _ = self.0.remove(word),
                Some(count) => *count -= 1,
                None => has_all = false,
            }
        }
        has_all
    }
}
