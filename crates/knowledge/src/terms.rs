//! The terms under which a text is indexed and searched. They do not depend on its language, which is often
//! unknown.

use std::collections::HashSet;
use std::sync::LazyLock;

use holdfast_text::tokens::{Kind, Tokens};

/// The characters that the forms of a word usually share.
const STEM_CHARS: usize = 5;
/// Forms of the Arabic article, which is written as part of the noun.
const ARABIC_ARTICLES: [&str; 4] = ["وال", "بال", "لل", "ال"];
/// Common endings, and the characters that must remain. One of each group is removed, in this order.
const WORD_ENDINGS: [(&[&str], usize); 3] = [
    (&["ing", "ed", "ment", "ar", "ات"], 3),
    (&["ungen", "ung", "en", "er", "ez", "si", "ом", "ой"], 4),
    (&["a", "e", "i", "o", "u", "y", "а", "е", "и", "у", "ы", "я", "ة", "ي"], 3),
];
/// The stop words of one language that identify it.
const LANGUAGE_WORDS_MIN: usize = 2;

fn stop_word_lists() -> impl Iterator<Item = &'static str> {
    include_str!("stop_words.txt").split("\n\n").skip(1)
}

/// Folds each word of a list as tokens are folded.
fn fold_words(list: &str) -> impl Iterator<Item = String> {
    list.split_whitespace()
        .filter_map(|it| words(it).into_iter().map(|(word, _)| word).max_by_key(String::len))
}

/// Whether a term says nothing about the subject of a question in any language. Japanese writes its particles
/// and endings in hiragana.
pub(crate) fn is_stop_word(term: &str) -> bool {
    static ALL: LazyLock<HashSet<String>> = LazyLock::new(|| {
        stop_word_lists().filter_map(|list| list.split('|').next()).flat_map(fold_words).collect()
    });
    ALL.contains(term) || term.chars().all(|c| matches!(c, 'ぁ'..='ゖ'))
}

/// All stop words of the language of these words, if it is recognizable.
pub(crate) fn stop_words_of(words: &[(String, Kind)]) -> Option<&'static HashSet<String>> {
    static LISTS: LazyLock<Vec<HashSet<String>>> =
        LazyLock::new(|| stop_word_lists().map(|list| fold_words(list).collect()).collect());
    let count = |list: &&HashSet<String>| words.iter().filter(|(word, _)| list.contains(word)).count();
    LISTS.iter().rev().max_by_key(count).filter(|list| count(list) >= LANGUAGE_WORDS_MIN)
}

pub(crate) fn is_katakana(c: char) -> bool {
    matches!(c, 'ァ'..='ー')
}

pub(crate) fn is_number(word: &str) -> bool {
    word.starts_with(|c: char| c.is_ascii_digit())
}

/// The folded tokens. A run of katakana becomes one word, because unrelated loanwords share many pairs.
pub(crate) fn words(text: &str) -> Vec<(String, Kind)> {
    let tokens = Tokens::from_text(text);
    let mut words = Vec::<(String, Kind)>::new();
    let mut run_end = None;
    for token in tokens.list() {
        let word = tokens.text(token);
        if !word.contains(is_katakana) {
            words.push((word.to_owned(), token.kind));
        } else if token.kind == Kind::Character {
            match words.last_mut().filter(|_| run_end == Some(token.source_range.start)) {
                Some((run, _)) => run.push_str(word),
                None => words.push((word.to_owned(), Kind::Word)),
            }
            run_end = Some(token.source_range.end);
        }
    }
    words
}

/// Each word and its stem, separated by spaces. So another form of a word matches, but counts half as much.
pub(crate) fn words_and_stems(text: &str) -> String {
    let mut terms = String::new();
    for (word, kind) in words(text) {
        terms.extend([&word, " "]);
        if kind == Kind::Word && !is_stop_word(&word) && !is_number(&word) {
            terms.extend([&stem_term(&word), " "]);
        }
    }
    terms
}

/// The term that all forms of a word share.
pub(crate) fn stem_term(word: &str) -> String {
    let mut stem: Vec<char> = word_root(word).chars().take(STEM_CHARS).collect();
    // An ending may double the letter before it, as in "shipping".
    if matches!(stem[..], [_, _, .., a, b] if a == b) {
        stem.pop();
    }
    stem.into_iter().chain(['*']).collect()
}

/// A word without its inflection.
pub(crate) fn word_root(word: &str) -> &str {
    let has = |rest: &str, chars: usize| rest.chars().count() >= chars;
    let word =
        ARABIC_ARTICLES.iter().filter_map(|it| word.strip_prefix(it)).find(|it| has(it, 3)).unwrap_or(word);
    let mut word =
        word.strip_suffix('s').filter(|it| has(it, 3) && !it.ends_with(['s', 'u'])).unwrap_or(word);
    for (endings, chars) in WORD_ENDINGS {
        word =
            endings.iter().filter_map(|it| word.strip_suffix(it)).find(|it| has(it, chars)).unwrap_or(word);
    }
    word
}
