//! The query syntax: words, `prefix*` and `"phrases"`, all of which must match. There are no operators or field
//! names, so punctuation never causes an error.

use holdfast_text::tokens::{Kind, Token, Tokens, expand_umlauts};
use serde::{Deserialize, Serialize};

use crate::Id;
use crate::phone::{self, PhoneTerms};
use crate::reference::Reference;

const QUERY_CHARS_MAX: usize = 1_000;
/// A run of characters in a script without spaces counts as one term.
const QUERY_TERMS_MAX: usize = 64;
const PREFIX_CHARS_MIN: usize = 2;
/// Shorter words with `ae`, `oe` or `ue`, such as `does`, would find other words.
const DIGRAPH_WORD_CHARS_MIN: usize = 5;

const QUOTES: [char; 8] = ['"', '“', '”', '„', '‟', '«', '»', '＂'];

/// A parsed query. Its debug output omits the text, which must not be logged.
#[derive(Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Query {
    pub(crate) clauses: Vec<Clause>,
}

/// Why a query is invalid.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum QueryError {
    #[error("must contain a letter or a digit")]
    Empty,
    #[error("must have at most {QUERY_CHARS_MAX} characters")]
    TooLong,
    #[error("must have at most {QUERY_TERMS_MAX} words and numbers")]
    TooManyTerms,
    #[error("must have at least {PREFIX_CHARS_MIN} letters or digits before each *")]
    ShortPrefix,
}

/// Matches if all phrases do, or one of the alternatives. An earlier release ignores the last two.
#[derive(Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Clause {
    pub phrases: Vec<Phrase>,
    pub phones: Vec<String>,
    /// The phrases as one, if they may be the groups of a [`Reference`], or a single phrase with the other spelling
    /// of its umlauts.
    #[serde(default)]
    pub joined: Option<Phrase>,
    /// Documents that match whatever their text is.
    #[serde(default)]
    pub granted: Vec<Id>,
}

/// One or more terms at fixed distances.
#[derive(Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Phrase {
    pub terms: Vec<Term>,
}

#[derive(Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Term {
    pub text: String,
    /// Its distance from the first term of the phrase.
    pub offset: u32,
    /// Only the last term of a phrase can be a prefix.
    pub is_prefix: bool,
}

impl Query {
    /// Parses what a user typed.
    ///
    /// # Errors
    /// If there is nothing to search for, or the query exceeds a limit.
    pub fn parse(text: &str, phones: PhoneTerms<'_>) -> Result<Self, QueryError> {
        let clauses: Vec<Clause> =
            parse_clauses(text, phones)?.into_iter().map(|(_, clause)| clause).collect();
        if clauses.is_empty() { Err(QueryError::Empty) } else { Ok(Self { clauses }) }
    }

    /// The words, phrases and numbers of a valid query that must each match, as they were typed.
    pub fn parts<'a>(text: &'a str, phones: PhoneTerms<'_>) -> Vec<&'a str> {
        parse_clauses(text, phones).into_iter().flatten().map(|(part, _)| part).collect()
    }

    /// This query, with documents that match a part whatever their text is. A part is an index into
    /// [`Self::parts`]. For [`crate::excerpts`], a part with any such document is optional.
    #[must_use]
    pub fn with_forced_matches(&self, documents: impl IntoIterator<Item = (usize, Vec<Id>)>) -> Self {
        let mut query = self.clone();
        for (part, ids) in documents {
            if let Some(clause) = query.clauses.get_mut(part) {
                clause.granted = ids;
            }
        }
        query
    }

    /// Whether [`Self::with_forced_matches`] has named this document.
    #[must_use]
    pub fn has_forced_match(&self, id: &Id) -> bool {
        self.clauses.iter().any(|clause| clause.granted.contains(id))
    }
}

impl std::fmt::Debug for Query {
    fn fmt(&self, formatter: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(formatter, "Query({} clauses)", self.clauses.len())
    }
}

impl Term {
    pub(crate) fn matches(&self, token: &str) -> bool {
        if self.is_prefix { token.starts_with(&self.text) } else { token == self.text }
    }
}

/// Each clause with its text.
fn parse_clauses<'a>(text: &'a str, phones: PhoneTerms<'_>) -> Result<Vec<(&'a str, Clause)>, QueryError> {
    if text.chars().nth(QUERY_CHARS_MAX).is_some() {
        return Err(QueryError::TooLong);
    }
    if count_terms(&Tokens::from_text(text)) > QUERY_TERMS_MAX {
        return Err(QueryError::TooManyTerms);
    }
    let sections: Vec<&str> = text.split(QUOTES).collect();
    let mut clauses = Vec::new();
    for (index, section) in sections.iter().enumerate() {
        // The last section follows either a closing quote or an unmatched one.
        if index % 2 == 1 && index + 1 < sections.len() {
            clauses.extend(
                quoted_clause(section, phones)
                    .map(|clause| (section.trim_end_matches(['*', '＊', ' ']), clause)),
            );
        } else {
            clauses.extend(unquoted_clauses(section, phones)?);
        }
    }
    Ok(clauses)
}

fn count_terms(tokens: &Tokens) -> usize {
    let pairs = tokens.list().iter().filter(|token| token.kind == Kind::Pair).count();
    // A run of n characters has n - 1 pairs.
    tokens.list().len() - 2 * pairs
}

fn quoted_clause(text: &str, phones: PhoneTerms<'_>) -> Option<Clause> {
    let phrase = phrase(&Tokens::from_text(text))?;
    let whole = phone::find_numbers(text, phones)
        .into_iter()
        .find(|number| number.byte_range.len() == text.trim().len());
    Some(Clause {
        joined: umlaut_variant(text, &phrase),
        phrases: vec![phrase],
        phones: whole.map(|number| number.terms).unwrap_or_default(),
        ..Clause::default()
    })
}

fn unquoted_clauses<'a>(text: &'a str, phones: PhoneTerms<'_>) -> Result<Vec<(&'a str, Clause)>, QueryError> {
    let mut clauses = Vec::new();
    let mut from = 0;
    for number in phone::find_numbers(text, phones) {
        let before = &text[..number.byte_range.start];
        let after = &text[number.byte_range.end..];
        let is_in_word = |rest: Option<&str>| {
            rest.is_some_and(|rest| rest.contains(|c: char| c.is_alphanumeric() || c == '*'))
        };
        if is_in_word(before.rsplit(char::is_whitespace).next())
            || is_in_word(after.split(char::is_whitespace).next())
        {
            continue;
        }
        clauses.extend(word_clauses(&before[from..])?);
        from = number.byte_range.end;
        let part = &text[number.byte_range];
        clauses.push((part, Clause { phones: number.terms, ..group_clause(part)? }));
    }
    clauses.extend(word_clauses(&text[from..])?);
    Ok(clauses)
}

/// One clause for each word, except that adjacent words with digits share one.
fn word_clauses(text: &str) -> Result<Vec<(&str, Clause)>, QueryError> {
    let is_group = |word: &str| word.contains(char::is_numeric) && !word.contains('@');
    let pieces: Vec<&str> = text.split_inclusive(char::is_whitespace).collect();
    let mut clauses = Vec::new();
    let mut rest = text;
    for run in pieces.chunk_by(|one, next| is_group(one) && is_group(next)) {
        let (part, after) = rest.split_at(run.iter().map(|piece| piece.len()).sum());
        rest = after;
        clauses.push((part.trim(), group_clause(part)?));
    }
    clauses.retain(|(_, clause)| !clause.phrases.is_empty());
    Ok(clauses)
}

fn group_clause(text: &str) -> Result<Clause, QueryError> {
    let phrases = word_phrases(text)?;
    let joined = match &phrases[..] {
        [] => None,
        [single] => umlaut_variant(text, single),
        [_, ..] => word_phrase(text)?.filter(|it| Reference::of(it).is_some()),
    };
    Ok(Clause { phrases, joined, ..Clause::default() })
}

/// `Mueller` for `Müller`, and the reverse.
fn umlaut_variant(text: &str, typed: &Phrase) -> Option<Phrase> {
    let mut other = match expand_umlauts(text) {
        Some(written) => phrase(&Tokens::from_text(&written))?,
        None => {
            let shorten = |term: &Term| Term { text: without_digraphs(&term.text), ..term.clone() };
            Phrase { terms: typed.terms.iter().map(shorten).collect() }
        }
    };
    other.terms.last_mut()?.is_prefix = typed.terms.last()?.is_prefix;
    (other != *typed).then_some(other)
}

/// A folded word without the `e` of each digraph that may stand for an umlaut, unlike those of `Bauer` and `value`.
fn without_digraphs(word: &str) -> String {
    let letters: Vec<char> = word.chars().collect();
    let is_digraph = |at: usize| {
        matches!(letters[..=at], [.., 'a' | 'o' | 'u', 'e'])
            && !matches!(letters[..at], [.., 'a' | 'e' | 'q', 'u'])
            && at + 1 < letters.len()
            && letters.len() >= DIGRAPH_WORD_CHARS_MIN
    };
    (0..letters.len()).filter(|at| !is_digraph(*at)).map(|at| letters[at]).collect()
}

fn word_phrases(text: &str) -> Result<Vec<Phrase>, QueryError> {
    text.split_whitespace().filter_map(|text| word_phrase(text).transpose()).collect()
}

fn word_phrase(text: &str) -> Result<Option<Phrase>, QueryError> {
    let tokens = Tokens::from_text(text);
    let (Some(mut phrase), Some(last)) = (phrase(&tokens), tokens.list().last()) else { return Ok(None) };
    // Characters and pairs already match anywhere in a run, so a star after them changes nothing.
    if last.kind == Kind::Word && text[last.source_range.end..].starts_with(['*', '＊']) {
        if phrase.terms.iter().map(|term| term.text.chars().count()).sum::<usize>() < PREFIX_CHARS_MIN {
            return Err(QueryError::ShortPrefix);
        }
        if let Some(term) = phrase.terms.last_mut() {
            term.is_prefix = true;
        }
    }
    Ok(Some(phrase))
}

/// The phrase of all tokens, except the characters that a pair covers.
fn phrase(tokens: &Tokens) -> Option<Phrase> {
    let list = tokens.list();
    let is_pair =
        |index: Option<usize>| index.and_then(|at| list.get(at)).is_some_and(|it| it.kind == Kind::Pair);
    let is_needed = |(index, token): &(usize, &Token)| {
        token.kind != Kind::Character || !(is_pair(index.checked_sub(1)) || is_pair(Some(index + 1)))
    };
    let term = |(_, token): (usize, &Token)| Term {
        text: tokens.text(token).to_owned(),
        offset: token.position,
        is_prefix: false,
    };
    let terms: Vec<Term> = list.iter().enumerate().filter(is_needed).map(term).collect();
    (!terms.is_empty()).then_some(Phrase { terms })
}
