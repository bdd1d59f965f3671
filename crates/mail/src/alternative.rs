//! Chooses between the plain and the formatted version of a text.

use std::collections::BTreeSet;

/// A longer text says more than that the email needs HTML.
const PLACEHOLDER_BYTES: usize = 400;

// Link targets and picture names, in which equal versions differ.
pattern!(MARKUP = r"https?://[^ \n]+|<[^ <>\n]+>|\[(image|cid):[^\]\n]*\]");
pattern!(PLACEHOLDER = r"(?i-u)html|mime|plain[- ]?text|mail (client|reader|program)");
pattern!(TABLE = r"(?m)^([^>\n].*)?\t.*\n.*\t");

/// The plain version, unless the formatted one has a table or says more. If they differ altogether, both.
pub(crate) fn choose(plain: &str, formatted: &str) -> String {
    let plain_words = words(plain);
    let formatted_words = words(formatted);
    let shared = plain_words.intersection(&formatted_words).count();
    let has_plain = shared == plain_words.len();
    let says_more = 2 * shared < formatted_words.len();
    let is_short = plain.len() <= PLACEHOLDER_BYTES;
    let is_preview = is_short
        && shared < formatted_words.len()
        && plain.trim_end().ends_with(['…', '.'])
        && !formatted.contains("\n>");
    if plain.trim().is_empty()
        || has_plain && (says_more || is_preview || TABLE.is_match(formatted))
        || says_more && is_short && PLACEHOLDER.is_match(plain)
    {
        formatted.to_owned()
    } else if says_more {
        [plain, formatted].concat()
    } else {
        plain.to_owned()
    }
}

/// Whether `other` is more than another version of a known text.
pub(crate) fn adds_to(known: &str, other: &str) -> bool {
    let other = words(other);
    !other.is_empty() && 10 * other.difference(&words(known)).count() > other.len()
}

/// Scripts without spaces are wrapped anywhere, so each of their characters counts as a word.
fn words(text: &str) -> BTreeSet<String> {
    let text = MARKUP.replace_all(text, " ").to_lowercase();
    let runs = text.split(|c: char| !c.is_alphanumeric());
    runs.flat_map(|run| run.split_inclusive(|c: char| c >= '\u{e00}')).map(str::to_owned).collect()
}
