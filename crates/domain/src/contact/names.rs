//! Names never identify a customer. These are their exact words; `search` adds prefixes and ignores accents.

use holdfast_text::normalize::{fold_name, single_line};

use super::limits;

/// The folded words of a name or a search term.
#[must_use]
pub fn folded_words(name: &str) -> Vec<String> {
    let is_separator = |c: char| c.is_whitespace() || matches!(c, ',' | '-' | '.' | '(' | ')' | '"');
    let folded = fold_name(name);
    let words = folded.split(is_separator).filter(|word| !word.is_empty());
    words.take(limits::NAME_WORDS_MAX).map(str::to_owned).collect()
}

/// The terms under which a name is indexed: all its words together, then each word.
#[must_use]
pub fn index_terms(name: &str) -> Vec<String> {
    let mut terms = folded_words(name);
    if terms.len() > 1 {
        terms.insert(0, terms.join(" "));
    }
    terms
}

/// Whether a name has every word of a search term.
#[must_use]
pub fn matches(name: &str, search: &str) -> bool {
    let held = folded_words(name);
    let wanted = folded_words(search);
    !wanted.is_empty() && wanted.iter().all(|word| held.contains(word))
}

/// The form in which a profile stores a name, or `None` if it is empty, masked or too long.
#[must_use]
pub fn stored_form(name: &str) -> Option<String> {
    let name = single_line(name).trim().to_owned();
    let is_usable =
        name.len() <= limits::NAME_BYTES_MAX && !name.contains('*') && !folded_words(&name).is_empty();
    is_usable.then_some(name)
}
