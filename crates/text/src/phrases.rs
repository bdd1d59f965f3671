//! Finds many phrases in one pass, by the rules of [`crate::matching::contains_phrase`].

use aho_corasick::AhoCorasick;

use crate::matching::{is_whole_phrase, search_key};
use crate::normalize::fold_name;

/// Phrases, each with a number that names its group.
#[derive(Clone, Debug, Default)]
pub struct Phrases {
    /// `None` without words.
    words: Option<AhoCorasick>,
    pattern_groups: Vec<usize>,
    /// The phrases that consist of emoji or punctuation.
    symbol_phrases: Vec<(usize, String)>,
}

impl Phrases {
    /// Prepares the search.
    pub fn new<'a>(phrases: impl IntoIterator<Item = (usize, &'a str)>) -> Self {
        let mut all = Self::default();
        let mut keys = Vec::new();
        for (group, phrase) in phrases {
            let key = search_key(phrase);
            if key.is_empty() {
                all.symbol_phrases
                    .extend(Some((group, fold_name(phrase))).filter(|(_, symbols)| !symbols.is_empty()));
            } else {
                all.pattern_groups.push(group);
                keys.push(key);
            }
        }
        // It fails only for gigabytes of patterns.
        all.words = AhoCorasick::new(&keys).ok().filter(|_| !keys.is_empty());
        all
    }

    /// Adds the groups that have a phrase in the text, unless they are listed already.
    pub fn add_matching_groups(&self, text: &str, found: &mut Vec<usize>) {
        if let Some(words) = &self.words {
            let key = search_key(text);
            for hit in words.find_overlapping_iter(key.as_str()) {
                let group = self.pattern_groups[hit.pattern().as_usize()];
                if is_whole_phrase(&key, hit.start(), &key[hit.range()]) && !found.contains(&group) {
                    found.push(group);
                }
            }
        }
        if !self.symbol_phrases.is_empty() {
            let folded = fold_name(text);
            for (group, symbols) in &self.symbol_phrases {
                if !found.contains(group) && folded.contains(symbols.as_str()) {
                    found.push(*group);
                }
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::matching::contains_phrase;

    #[test]
    fn it_finds_what_a_search_for_each_phrase_finds() {
        let phrases =
            ["refund", "Refund", "money back", "back", "fund", "退款", "😡", "Rückruf", "موظف", "\u{200b}"];
        let all = Phrases::new(phrases.into_iter().enumerate());
        for text in
            ["A REFUND!", "refunds", "my money, back", "我要退款。", "no 😡", "RUCKRUF", "اريد الموظف", ""]
        {
            let mut found = Vec::new();
            all.add_matching_groups(text, &mut found);
            found.sort_unstable();
            let expected: Vec<_> =
                (0..phrases.len()).filter(|at| contains_phrase(text, phrases[*at])).collect();
            assert_eq!(found, expected, "{text}");
        }
    }
}
