//! Reads a customer's message: which of its terms may name a subject, and which are filler or references.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::LazyLock;

use holdfast_text::tokens::Kind;
use regex::{Captures, Regex};

use crate::terms::{is_katakana, is_number, is_stop_word, stem_term, stop_words_of, word_root, words};

/// Words that introduce a reference, folded as tokens are.
const REFERENCE_LABELS: &str = "order number nr id ref reference bestellung bestellnummer auftrag nummer commande numero \
                      pedido ordine bestelling bestelnummer zamowienie zamowienia numer siparis numarasi заказ \
                      заказа номер رقم الطلب 订 单 号 订单 单号 注 文 番 注文 番号";
/// Lets the subject of a question outweigh the label of its reference.
const LABEL_EMPHASIS: f32 = 0.35;
/// A shorter run of letters in a reference is a code, and a shorter root begins too many words.
const WORD_CHARS_MIN: usize = 4;
/// A shorter number is an amount, unless it follows a letter. Others may name an error or a product.
const NAME_DIGITS_MIN: usize = 3;
/// Fewer words may be a list of keywords.
const SENTENCE_WORDS_MIN: usize = 4;
/// The unknown words of a question that are compared with every word of the titles.
const COMPARED_WORDS_MAX: usize = 16;

/// What it means if an article has a term, weakest first.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum TermRole {
    #[default]
    Stop,
    /// A stop word in the question's language only, such as "need" or "today".
    Filler,
    /// Weak evidence, such as an amount or one character of a script without spaces.
    Fragment,
    Subject,
}

#[derive(Clone, Copy)]
pub(crate) struct TermUsage {
    pub role: TermRole,
    /// An article loses nothing for lacking it.
    pub is_optional: bool,
    pub weight_factor: f32,
}

/// The distinct terms of a question. `is_known` tells whether any article has a term.
pub(crate) fn question_terms(
    text: &str,
    title_words: &BTreeSet<String>,
    is_known: impl Fn(&str) -> bool,
) -> BTreeMap<String, TermUsage> {
    let plain = without_references(text, &is_known);
    let words = words(&plain);
    let has_reference = plain != text;
    let mut terms = BTreeMap::new();
    let mut comparisons = 0..COMPARED_WORDS_MAX;
    for ((word, kind), role) in words.iter().zip(roles(&plain, &words)) {
        let is_optional = has_reference && REFERENCE_LABELS.split(' ').any(|it| it == word);
        let emphasis = match role {
            _ if is_optional => LABEL_EMPHASIS,
            // A word counts twice too, because it has a stem.
            TermRole::Subject if is_number(word) => 2.0,
            TermRole::Stop | TermRole::Filler | TermRole::Fragment | TermRole::Subject => 1.0,
        };
        let usage = TermUsage { role, is_optional, weight_factor: emphasis };
        // Most unknown pairs span two words.
        if *kind != Kind::Pair || is_known(word) {
            terms.insert(word.clone(), usage);
        }
        if *kind == Kind::Word && role == TermRole::Subject && !is_number(word) {
            let stem = stem_term(word);
            let compares = !is_known(&stem) && comparisons.next().is_some();
            let related = compares.then(|| related_title_word(word, title_words)).flatten();
            terms.insert(related.map_or(stem, stem_term), usage);
        }
    }
    terms
}

/// Removes addresses and links, and the order numbers, dates and other codes that no article has.
fn without_references(text: &str, is_known: impl Fn(&str) -> bool) -> String {
    static REFERENCE: LazyLock<Regex> =
        LazyLock::new(|| Regex::new(r"[!-~]*(?:\d|[!-~]@|://)[!-~\d]*").expect("a valid pattern"));
    let replace = |found: &Captures<'_>| {
        let reference = &found[0];
        let mut parts = words(&found[0]);
        let is_address = reference.contains('@') || reference.contains("://");
        if !is_address && parts.iter().all(|(part, _)| is_known(part)) {
            return reference.to_owned();
        }
        parts.retain(|(part, _)| !is_address && !is_number(part) && part.len() >= WORD_CHARS_MIN);
        parts.iter().fold(" ".to_owned(), |kept, (part, _)| kept + part + " ")
    };
    REFERENCE.replace_all(text, replace).into_owned()
}

fn roles(text: &str, words: &[(String, Kind)]) -> Vec<TermRole> {
    let fillers = stop_words_of(words);
    // In a sentence of a language without a list, most short words are stop words.
    let is_foreign = fillers.is_none() && words.len() >= SENTENCE_WORDS_MIN;
    let is_code = |number: &str| {
        text.match_indices(number).any(|(at, _)| text[..at].ends_with(|c: char| c.is_ascii_alphabetic()))
    };
    let role = |(word, kind): &(String, Kind)| match kind {
        // Some Japanese nouns are written in hiragana too.
        Kind::Pair if is_stop_word(word) => TermRole::Filler,
        _ if is_stop_word(word) => TermRole::Stop,
        _ if fillers.is_some_and(|it| it.contains(word)) => TermRole::Filler,
        Kind::Word if is_number(word) && word.len() < NAME_DIGITS_MIN && !is_code(word) => TermRole::Fragment,
        Kind::Word if is_foreign && word.len() < WORD_CHARS_MIN && !is_number(word) => TermRole::Fragment,
        Kind::Character => TermRole::Fragment,
        Kind::Word | Kind::Pair => TermRole::Subject,
    };
    let mut roles: Vec<_> = words.iter().map(role).collect();
    // A pair is listed between its two characters.
    let pairs = || (1..words.len().saturating_sub(1)).filter(|at| words[*at].1 == Kind::Pair);
    for at in pairs().filter(|at| is_stop_word(&words[*at].0)) {
        (roles[at - 1], roles[at + 1]) = (TermRole::Stop, TermRole::Stop);
    }
    for at in pairs() {
        if roles[at - 1].max(roles[at + 1]) == TermRole::Stop {
            roles[at] = TermRole::Filler;
        }
    }
    roles
}

/// The word of a title that shares a compound with this word, or of which it is a misspelling.
fn related_title_word<'a>(word: &str, title_words: &'a BTreeSet<String>) -> Option<&'a str> {
    let is_long =
        |it: &str| it.chars().count() > if it.starts_with(is_katakana) { 2 } else { WORD_CHARS_MIN };
    let ends = |whole: &str, part: &str| {
        whole.len() >= part.len() + WORD_CHARS_MIN && whole.ends_with(part) && is_long(part)
    };
    let root =
        Some(word_root(word)).filter(|it| it.len() >= WORD_CHARS_MIN && word.len() > WORD_CHARS_MIN + 1);
    let is_related = |other: &&str| {
        root.is_some_and(|root| other.starts_with(root))
            || ends(word, other)
            || ends(other, word)
            || is_typo(word.as_bytes(), other.as_bytes())
    };
    is_long(word).then(|| title_words.iter().map(String::as_str).find(is_related)).flatten()
}

/// Two letters are swapped, or a long word has one more or less. A replaced letter is too often another word.
fn is_typo(a: &[u8], b: &[u8]) -> bool {
    let (short, long) = if a.len() < b.len() { (a, b) } else { (b, a) };
    let same = a.iter().zip(b).take_while(|(a, b)| a == b).count();
    match (&short[same..], &long[same..]) {
        _ if same == 0 => false,
        ([a, b, rest @ ..], [c, d, other @ ..]) if (a, b, rest) == (d, c, other) => true,
        (rest, [_, other @ ..]) => rest == other && short.len() > WORD_CHARS_MIN + 1,
        (_, []) => false,
    }
}
