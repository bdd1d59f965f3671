//! Finds the matches of a query in original text, by the same rules as the index, and cuts snippets.

use std::collections::HashSet;
use std::ops::Range;

use holdfast_text::tokens::{Token, Tokens, extends_cluster};
use serde::{Deserialize, Serialize};

use crate::phone::{self, PhoneNumber, PhoneTerms};
use crate::query::{Clause, Phrase, Query, Term};
use crate::reference::Reference;

const SNIPPETS_MAX: usize = 3;
/// The most characters before the first match of a snippet.
const LEAD_CHARS_MAX: usize = 50;
/// The most characters from the start of that match.
const BODY_CHARS_MAX: usize = 150;
const MATCHING_KEYS_MAX: usize = 1_000;
const WORDS_MAX: usize = 200;

/// Where a query matches a document.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Excerpts {
    /// Up to three, in the order of the passages. They show as many parts of the query as possible.
    pub snippets: Vec<Snippet>,
    /// The keys of the first 1,000 passages with a match.
    pub matching: Vec<u64>,
    /// The first 200 distinct pieces of text that match, as they were written.
    pub words: Vec<String>,
}

/// A piece of one passage. `…` marks omitted text.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Snippet {
    /// The key of its passage.
    pub key: u64,
    pub parts: Vec<Part>,
}

/// Plain text, exactly as it was written.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Part {
    pub text: String,
    pub is_match: bool,
}

/// One occurrence of a phrase or phone number of the query.
struct Match {
    clause: usize,
    /// The phrase within the clause; `None` for a phone number or a reference that matches all of it.
    phrase: Option<usize>,
    source: Range<usize>,
}

struct Passage<'a> {
    key: u64,
    text: &'a str,
    matches: Vec<Match>,
}

/// Matches a query against the passages of one document, each with a key of the caller's choice. Returns `None`
/// unless the whole query matches.
pub fn excerpts<'a>(
    query: &Query,
    passages: impl IntoIterator<Item = (u64, &'a str)>,
    phones: PhoneTerms<'_>,
) -> Option<Excerpts> {
    let has_phones = query.clauses.iter().any(|clause| !clause.phones.is_empty());
    let mut tokens = Tokens::default();
    let mut found = Vec::new();
    for (key, text) in passages {
        tokens.retokenize(text);
        let numbers = if has_phones { phone::find_numbers(text, phones) } else { Vec::new() };
        let matches = find_matches(query, &tokens, &numbers);
        if !matches.is_empty() {
            found.push(Passage { key, text, matches });
        }
    }
    for (index, clause) in query.clauses.iter().enumerate() {
        let has = |phrase| {
            found
                .iter()
                .flat_map(|passage| &passage.matches)
                .any(|it| (it.clause, it.phrase) == (index, phrase))
        };
        let has_all = (0..clause.phrases.len()).all(|phrase| has(Some(phrase)));
        let has_whole = has(None);
        if !has_all && !has_whole && clause.granted.is_empty() {
            return None;
        }
        if !has_all || (has_whole && clause.phrases.len() > 1) {
            // The number matches as a whole, so stray groups of its digits are not highlighted.
            for passage in &mut found {
                passage.matches.retain(|it| it.clause != index || it.phrase.is_none());
            }
        }
    }
    found.retain(|passage| !passage.matches.is_empty());
    let mut matching: Vec<u64> = found.iter().map(|passage| passage.key).collect();
    matching.dedup();
    matching.truncate(MATCHING_KEYS_MAX);
    Some(Excerpts {
        snippets: choose_snippets(&found, query.clauses.len()),
        matching,
        words: matched_words(&found),
    })
}

fn matched_words(found: &[Passage<'_>]) -> Vec<String> {
    let mut seen = HashSet::new();
    let texts =
        found.iter().flat_map(|passage| passage.matches.iter().map(|it| &passage.text[it.source.clone()]));
    texts.filter(|text| seen.insert(*text)).take(WORDS_MAX).map(str::to_owned).collect()
}

/// The matches in one passage, ordered by their start.
fn find_matches(query: &Query, tokens: &Tokens, numbers: &[PhoneNumber]) -> Vec<Match> {
    let mut matches = Vec::new();
    for (clause, Clause { phrases, phones, joined, .. }) in query.clauses.iter().enumerate() {
        let same = numbers.iter().filter(|number| number.terms.iter().any(|term| phones.contains(term)));
        let same: Vec<&PhoneNumber> = same.collect();
        let is_in_number = |source: &Range<usize>| {
            let next = same.partition_point(|number| number.byte_range.end < source.end);
            same.get(next).is_some_and(|number| number.byte_range.start <= source.start)
        };
        let numbered = phrases.iter().enumerate().map(|(index, phrase)| (Some(index), phrase));
        for (index, phrase) in numbered.chain(joined.iter().map(|phrase| (None, phrase))) {
            let reference = Reference::of(phrase);
            let sources = (0..tokens.list().len()).filter_map(|first| match &reference {
                Some(reference) => reference.occurrence(tokens, first),
                None => occurrence(phrase, tokens, first),
            });
            let sources = sources.filter(|source| !is_in_number(source));
            matches.extend(sources.map(|source| Match { clause, phrase: index, source }));
        }
        matches.extend(same.iter().map(|number| Match {
            clause,
            phrase: None,
            source: number.byte_range.clone(),
        }));
    }
    matches.sort_by_key(|it| it.source.start);
    matches
}

/// The bytes of the phrase, if it starts with the token at index `first`.
fn occurrence(phrase: &Phrase, tokens: &Tokens, first: usize) -> Option<Range<usize>> {
    let mut rest = tokens.list()[first..].iter();
    let start = rest.next()?;
    let (head, tail) = phrase.terms.split_first()?;
    let is = |term: &Term, token: &Token| term.matches(tokens.text(token));
    let mut last = Some(start).filter(|token| is(head, token))?;
    for term in tail {
        let position = start.position.saturating_add(term.offset);
        let mut near = rest.by_ref().take_while(|token| token.position <= position);
        last = near.find(|token| token.position == position && is(term, token))?;
    }
    Some(start.source_range.start..last.source_range.end)
}

/// Takes the first match of each clause that no snippet shows yet, and then the earliest other passages.
fn choose_snippets(found: &[Passage<'_>], clause_count: usize) -> Vec<Snippet> {
    let mut windows: Vec<(usize, Range<usize>)> = Vec::new();
    for clause in 0..clause_count {
        let mut starts = found.iter().enumerate().flat_map(|(index, passage)| {
            passage
                .matches
                .iter()
                .filter(move |it| it.clause == clause)
                .map(move |it| (index, it.source.start))
        });
        let is_shown = |(index, start): (usize, usize)| {
            windows.iter().any(|(passage, window)| *passage == index && window.contains(&start))
        };
        if windows.len() < SNIPPETS_MAX
            && !starts.clone().any(is_shown)
            && let Some((index, start)) = starts.next()
        {
            windows.push((index, snippet_range(found[index].text, start)));
        }
    }
    for (index, passage) in found.iter().enumerate() {
        if windows.len() < SNIPPETS_MAX && windows.iter().all(|(shown, _)| *shown != index) {
            windows.extend(
                passage.matches.first().map(|it| (index, snippet_range(passage.text, it.source.start))),
            );
        }
    }
    windows.sort_by_key(|(index, window)| (*index, window.start));
    windows.into_iter().map(|(index, window)| cut_snippet(&found[index], window)).collect()
}

/// The bytes to show around a match. It ends at spaces if possible, and never separates a mark from its base.
fn snippet_range(text: &str, start: usize) -> Range<usize> {
    let (before, after) = text.split_at(start);
    let from = match before.char_indices().nth_back(LEAD_CHARS_MAX) {
        None => 0,
        Some((limit, _)) => {
            let lead = &before[limit..];
            let space = lead.find(' ').map(|space| space + 1);
            limit + space.or_else(|| lead.find(|c| !extends_cluster(c))).unwrap_or(lead.len())
        }
    };
    let length = match after.char_indices().nth(BODY_CHARS_MAX) {
        None => after.len(),
        Some((limit, _)) => {
            let body = &after[..limit];
            let space = body.rfind(' ').filter(|space| *space > limit / 2);
            space.or_else(|| body.rfind(|c| !extends_cluster(c)).filter(|base| *base > 0)).unwrap_or(limit)
        }
    };
    from..start + length
}

fn cut_snippet(passage: &Passage<'_>, window: Range<usize>) -> Snippet {
    let mut parts: Vec<Part> = Vec::new();
    let mut push = |text: &str, is_match: bool| match parts.last_mut() {
        _ if text.is_empty() => {}
        Some(last) if last.is_match == is_match => last.text.push_str(text),
        _ => parts.push(Part { text: text.to_owned(), is_match }),
    };
    let text = passage.text;
    let mut done = window.start;
    push(if window.start > 0 { "…" } else { "" }, false);
    for Match { source, .. } in &passage.matches {
        let start = source.start.clamp(done, window.end);
        let end = source.end.clamp(done, window.end);
        push(&text[done..start], false);
        push(&text[start..end], true);
        done = end;
    }
    push(&text[done..window.end], false);
    push(if window.end < text.len() { "…" } else { "" }, false);
    Snippet { key: passage.key, parts }
}
