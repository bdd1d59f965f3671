//! Finds the documents of one segment that match a query and its filters.
//!
//! This reads the posting lists directly, because tantivy's query for a phrase that ends in a prefix expands
//! to a limited number of terms. With a limit, text that a user may not read would decide what they find.

use std::io;

use tantivy::postings::{Postings as _, SegmentPostings, TermInfo};
use tantivy::schema::IndexRecordOption;
use tantivy::{DocId, DocSet as _, InvertedIndexReader, SegmentReader, TERMINATED};

use super::doc_set::Docs;
use super::schema::{EXACT, OPEN, RESTRICTED, Scope, key_term};
use crate::Request;
use crate::query::{Clause, Phrase, Term};

/// The matching documents, including deleted ones.
pub(crate) fn matching(segment: &SegmentReader, request: &Request) -> tantivy::Result<Docs> {
    let exact = segment.inverted_index(EXACT)?;
    let mut docs = Docs::all(segment.max_doc());
    for filter in &request.filters {
        docs = with_any(&exact, filter.any_of.iter().map(|value| key_term(&filter.name, value)), &docs)?;
    }
    let scopes: &[Scope] = if request.restricted { &[OPEN, RESTRICTED] } else { &[OPEN] };
    let mut clauses: Vec<&Clause> = request.query.iter().flat_map(|query| &query.clauses).collect();
    // Reading positions is the slowest step, so single words narrow the set first.
    clauses.sort_by_key(|clause| clause.phrases.iter().any(|phrase| phrase.terms.len() > 1));
    for clause in clauses {
        let phones = scopes.iter().flat_map(|scope| clause.phones.iter().map(|term| scope.phone_term(term)));
        let by_phone = with_any(&exact, phones, &docs)?;
        for phrase in &clause.phrases {
            let mut found = docs.cleared();
            for scope in scopes {
                found.unite(&with_phrase(&*segment.inverted_index(scope.field)?, phrase, docs.clone())?);
            }
            docs = found;
        }
        docs.unite(&by_phone);
    }
    Ok(docs)
}

/// The candidates that have one of the terms.
fn with_any(
    field: &InvertedIndexReader,
    terms: impl Iterator<Item = Vec<u8>>,
    candidates: &Docs,
) -> io::Result<Docs> {
    let mut docs = candidates.cleared();
    for term in terms {
        if let Some(info) = field.terms().get(term)? {
            insert_postings(field, &info, &mut docs)?;
        }
    }
    docs.intersect(candidates);
    Ok(docs)
}

fn with_phrase(field: &InvertedIndexReader, phrase: &Phrase, mut candidates: Docs) -> io::Result<Docs> {
    for term in &phrase.terms {
        if candidates.is_empty() {
            return Ok(candidates);
        }
        let mut docs = candidates.cleared();
        expand(field, term, |info| insert_postings(field, info, &mut docs))?;
        candidates.intersect(&docs);
    }
    let [before @ .., last] = &phrase.terms[..] else { return Ok(candidates.cleared()) };
    if before.is_empty() || candidates.is_empty() {
        return Ok(candidates);
    }
    let mut sequence =
        Sequence::new(field, if last.is_prefix { before } else { &phrase.terms }, last.offset)?;
    if last.is_prefix {
        return followed_by_prefix(field, &mut sequence, last, &candidates);
    }
    let mut docs = candidates.cleared();
    candidates.iter().filter(|doc| !sequence.ends(*doc).is_empty()).for_each(|doc| docs.insert(doc));
    Ok(docs)
}

/// The candidates in which a term with the prefix completes the sequence.
fn followed_by_prefix(
    field: &InvertedIndexReader,
    sequence: &mut Sequence,
    prefix: &Term,
    candidates: &Docs,
) -> io::Result<Docs> {
    let mut ends: Vec<(DocId, u32)> = Vec::new();
    for doc in candidates.iter() {
        ends.extend(sequence.ends(doc).iter().map(|position| (doc, *position)));
    }
    let (mut docs, mut positions) = (candidates.cleared(), Vec::new());
    expand(field, prefix, |info| {
        let mut postings =
            field.read_postings_from_terminfo(info, IndexRecordOption::WithFreqsAndPositions)?;
        while postings.doc() != TERMINATED {
            let doc = postings.doc();
            positions.clear();
            if candidates.contains(doc) && !docs.contains(doc) {
                postings.positions(&mut positions);
            }
            if positions.iter().any(|position| ends.binary_search(&(doc, *position)).is_ok()) {
                docs.insert(doc);
            }
            postings.advance();
        }
        Ok(())
    })?;
    Ok(docs)
}

/// Calls `each` with every indexed term that a query term stands for.
fn expand(
    field: &InvertedIndexReader,
    term: &Term,
    mut each: impl FnMut(&TermInfo) -> io::Result<()>,
) -> io::Result<()> {
    if !term.is_prefix {
        return field.terms().get(&term.text)?.map_or(Ok(()), |info| each(&info));
    }
    let end = [term.text.as_bytes(), b"\xff"].concat();
    let mut terms = field.terms().range().ge(&term.text).lt(end).into_stream()?;
    while terms.advance() {
        each(terms.value())?;
    }
    Ok(())
}

fn insert_postings(field: &InvertedIndexReader, info: &TermInfo, docs: &mut Docs) -> io::Result<()> {
    let mut blocks = field.read_block_postings_from_terminfo(info, IndexRecordOption::Basic)?;
    while !blocks.docs().is_empty() {
        blocks.docs().iter().for_each(|doc| docs.insert(*doc));
        blocks.advance();
    }
    Ok(())
}

/// Finds exact terms at fixed distances in documents that contain all of them.
struct Sequence {
    /// The postings of each term, rarest first, with its distance from the end of the phrase.
    terms: Vec<(SegmentPostings, u32)>,
    ends: Vec<u32>,
    other: Vec<u32>,
}

impl Sequence {
    fn new(field: &InvertedIndexReader, terms: &[Term], last_offset: u32) -> io::Result<Self> {
        let mut opened = Vec::new();
        for term in terms {
            expand(field, term, |info| {
                let postings =
                    field.read_postings_from_terminfo(info, IndexRecordOption::WithFreqsAndPositions)?;
                opened.push((postings, last_offset.saturating_sub(term.offset)));
                Ok(())
            })?;
        }
        opened.sort_by_key(|(postings, _)| postings.doc_freq());
        Ok(Self { terms: opened, ends: Vec::new(), other: Vec::new() })
    }

    /// The positions at which the phrase would end. Documents must be passed in ascending order.
    fn ends(&mut self, doc: DocId) -> &[u32] {
        for (index, (postings, distance)) in self.terms.iter_mut().enumerate() {
            postings.seek(doc);
            if index == 0 {
                postings.positions_with_offset(*distance, &mut self.ends);
                continue;
            }
            postings.positions_with_offset(*distance, &mut self.other);
            self.ends.retain(|end| self.other.binary_search(end).is_ok());
            if self.ends.is_empty() {
                break;
            }
        }
        &self.ends
    }
}
