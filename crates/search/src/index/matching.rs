//! Finds the documents of one segment that match a query and its filters.
//!
//! This reads the posting lists directly, because tantivy's query for a phrase that ends in a prefix expands
//! to a limited number of terms. With a limit, text that a user may not read would decide what they find.

use std::collections::BTreeMap;
use std::io;

use tantivy::postings::{Postings as _, SegmentPostings, TermInfo};
use tantivy::schema::IndexRecordOption;
use tantivy::{DocId, DocSet as _, InvertedIndexReader, SegmentReader, TERMINATED};

use super::schema::{EXACT_FIELD, OPEN_FIELDS, RESTRICTED_FIELDS, TextFields, id_term, key_term};
use crate::Request;
use crate::query::{Clause, Phrase, Term};
use crate::reference::Reference;

/// A posting list that is this many times longer than the candidates is searched instead of read.
const SEEK_RATIO: u32 = 32;

/// The matching documents, including deleted ones.
pub(crate) fn matching_docs(segment: &SegmentReader, request: &Request) -> tantivy::Result<Docs> {
    let exact = segment.inverted_index(EXACT_FIELD)?;
    let text = segment.inverted_index(OPEN_FIELDS.field)?;
    // The rarest conditions narrow the set first, so that long posting lists are searched instead of read.
    let (phrases, mut words): (Vec<&Clause>, Vec<&Clause>) =
        clauses(request).partition(|clause| reads_positions(clause));
    words.sort_by_cached_key(|clause| {
        clause.phrases.iter().flat_map(|phrase| &phrase.terms).map(|term| cost(&text, term)).min()
    });
    let mut docs = with_clauses(segment, request, words, Docs::all(segment.max_doc()))?;
    let mut broad = Vec::new();
    for filter in &request.filters {
        let keys = filter.any_of.iter().map(|value| key_term(&filter.name, value));
        let max_frequency = keys.clone().map(|key| doc_frequency(&exact, &key)).max().unwrap_or(0);
        let terms = keys.chain(filter.granted.iter().map(id_term));
        if max_frequency <= segment.max_doc() / 4 {
            docs = with_any_term(&exact, terms, &docs)?;
        } else if max_frequency < segment.max_doc() {
            broad.push(terms);
        }
    }
    docs = with_clauses(segment, request, phrases, docs)?;
    for terms in broad {
        docs = with_any_term(&exact, terms, &docs)?;
    }
    Ok(docs)
}

/// The number of documents with a term. An error counts as none, and recurs when the term is read.
fn doc_frequency(field: &InvertedIndexReader, term: &[u8]) -> u32 {
    field.terms().get(term).ok().flatten().map_or(0, |info| info.doc_freq)
}

fn cost(field: &InvertedIndexReader, term: &Term) -> u32 {
    if term.is_prefix { u32::MAX } else { doc_frequency(field, term.text.as_bytes()) }
}

pub(crate) fn has_phrase(request: &Request) -> bool {
    clauses(request).any(reads_positions)
}

fn clauses(request: &Request) -> impl Iterator<Item = &Clause> {
    request.query.iter().flat_map(|query| &query.clauses)
}

fn reads_positions(clause: &Clause) -> bool {
    clause.phrases.iter().any(|phrase| phrase.terms.len() > 1)
}

fn with_clauses(
    segment: &SegmentReader,
    request: &Request,
    clauses: Vec<&Clause>,
    mut docs: Docs,
) -> tantivy::Result<Docs> {
    let exact = segment.inverted_index(EXACT_FIELD)?;
    let scopes: &[TextFields] =
        if request.restricted { &[OPEN_FIELDS, RESTRICTED_FIELDS] } else { &[OPEN_FIELDS] };
    for clause in clauses {
        let phones = scopes.iter().flat_map(|scope| clause.phones.iter().map(|term| scope.phone_term(term)));
        let mut by_alternative =
            with_any_term(&exact, phones.chain(clause.granted.iter().map(id_term)), &docs)?;
        if let Some(joined) = &clause.joined {
            by_alternative.unite(&in_scopes(segment, scopes, joined, &docs)?);
        }
        for phrase in &clause.phrases {
            docs = in_scopes(segment, scopes, phrase, &docs)?;
        }
        docs.unite(&by_alternative);
    }
    Ok(docs)
}

fn in_scopes(
    segment: &SegmentReader,
    scopes: &[TextFields],
    phrase: &Phrase,
    candidates: &Docs,
) -> tantivy::Result<Docs> {
    let mut found = candidates.empty_like();
    for scope in scopes {
        found.unite(&with_phrase(&*segment.inverted_index(scope.field)?, phrase, candidates.clone())?);
    }
    Ok(found)
}

fn with_any_term(
    field: &InvertedIndexReader,
    terms: impl Iterator<Item = Vec<u8>>,
    candidates: &Docs,
) -> io::Result<Docs> {
    let mut docs = candidates.empty_like();
    let count = candidates.len();
    for term in terms {
        let Some(info) = field.terms().get(term)? else { continue };
        insert_candidates(field, &info, candidates, count, &mut docs)?;
    }
    docs.intersect(candidates);
    Ok(docs)
}

fn with_phrase(field: &InvertedIndexReader, phrase: &Phrase, mut candidates: Docs) -> io::Result<Docs> {
    if let Some(reference) = Reference::of(phrase) {
        return with_adjacent_pieces(
            field,
            &reference,
            &with_reference_pieces(field, &reference, &candidates)?,
        );
    }
    let mut terms: Vec<&Term> = phrase.terms.iter().collect();
    terms.sort_by_cached_key(|term| cost(field, term));
    for term in terms {
        if candidates.is_empty() {
            return Ok(candidates);
        }
        let mut docs = candidates.empty_like();
        let count = candidates.len();
        expand_term(field, term, |info| insert_candidates(field, info, &candidates, count, &mut docs))?;
        candidates.intersect(&docs);
    }
    let [before @ .., last] = &phrase.terms[..] else { return Ok(candidates.empty_like()) };
    if before.is_empty() || candidates.is_empty() {
        return Ok(candidates);
    }
    let mut sequence =
        PhraseMatcher::new(field, if last.is_prefix { before } else { &phrase.terms }, last.offset)?;
    if last.is_prefix {
        return followed_by_prefix(field, &mut sequence, last, &candidates);
    }
    let mut docs = candidates.empty_like();
    candidates.iter().filter(|doc| !sequence.end_positions(*doc).is_empty()).for_each(|doc| docs.insert(doc));
    Ok(docs)
}

/// The candidates that have terms which spell the reference, wherever they are.
fn with_reference_pieces(
    field: &InvertedIndexReader,
    reference: &Reference,
    candidates: &Docs,
) -> io::Result<Docs> {
    // The documents that spell the reference up to each byte.
    let mut reached = BTreeMap::from([(0, candidates.clone())]);
    while let Some((start, before)) = reached.pop_first() {
        if start == reference.byte_len() {
            return Ok(before);
        }
        for (end, term) in reference.terms_from(start) {
            let mut docs = candidates.empty_like();
            expand_term(field, &term, |info| insert_postings(field, info, &mut docs))?;
            docs.intersect(&before);
            if !docs.is_empty() {
                reached.entry(end).or_insert_with(|| candidates.empty_like()).unite(&docs);
            }
        }
    }
    Ok(candidates.empty_like())
}

/// The candidates in which adjacent terms spell the reference.
fn with_adjacent_pieces(
    field: &InvertedIndexReader,
    reference: &Reference,
    candidates: &Docs,
) -> io::Result<Docs> {
    let mut docs = candidates.empty_like();
    // For each byte of the reference, the documents and positions at which it would continue.
    let mut reached: BTreeMap<usize, Vec<(DocId, u32)>> = BTreeMap::new();
    reached.extend((!candidates.is_empty()).then(|| (0, Vec::new())));
    while let Some((start, mut expected)) = reached.pop_first() {
        expected.sort_unstable();
        for (end, term) in reference.terms_from(start) {
            let advance = |doc: DocId, positions: &mut Vec<u32>, docs: &mut Docs| {
                positions.retain(|at| start == 0 || expected.binary_search(&(doc, *at)).is_ok());
                match &positions[..] {
                    [] => {}
                    _ if end == reference.byte_len() => docs.insert(doc),
                    found => reached.entry(end).or_default().extend(found.iter().map(|at| (doc, at + 1))),
                }
            };
            each_position(field, &term, candidates, &mut docs, advance)?;
        }
    }
    Ok(docs)
}

/// Visits the positions of a term in each candidate that is not in `found` yet.
fn each_position(
    field: &InvertedIndexReader,
    term: &Term,
    candidates: &Docs,
    found: &mut Docs,
    mut visit: impl FnMut(DocId, &mut Vec<u32>, &mut Docs),
) -> io::Result<()> {
    let mut positions = Vec::new();
    expand_term(field, term, |info| {
        let mut postings =
            field.read_postings_from_terminfo(info, IndexRecordOption::WithFreqsAndPositions)?;
        while postings.doc() != TERMINATED {
            let doc = postings.doc();
            if candidates.contains(doc) && !found.contains(doc) {
                postings.positions(&mut positions);
                visit(doc, &mut positions, found);
            }
            postings.advance();
        }
        Ok(())
    })
}

/// The candidates in which a term with the prefix completes the sequence.
fn followed_by_prefix(
    field: &InvertedIndexReader,
    sequence: &mut PhraseMatcher,
    prefix: &Term,
    candidates: &Docs,
) -> io::Result<Docs> {
    let mut ends: Vec<(DocId, u32)> = Vec::new();
    for doc in candidates.iter() {
        ends.extend(sequence.end_positions(doc).iter().map(|position| (doc, *position)));
    }
    let mut docs = candidates.empty_like();
    let mut positions = Vec::new();
    expand_term(field, prefix, |info| {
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

/// Calls `visit` with every indexed term that a query term stands for.
fn expand_term(
    field: &InvertedIndexReader,
    term: &Term,
    mut visit: impl FnMut(&TermInfo) -> io::Result<()>,
) -> io::Result<()> {
    if !term.is_prefix {
        return field.terms().get(&term.text)?.map_or(Ok(()), |info| visit(&info));
    }
    let end = [term.text.as_bytes(), b"\xff"].concat();
    let mut terms = field.terms().range().ge(&term.text).lt(end).into_stream()?;
    while terms.advance() {
        visit(terms.value())?;
    }
    Ok(())
}

/// Inserts at least those of the candidates that have the term.
fn insert_candidates(
    field: &InvertedIndexReader,
    info: &TermInfo,
    candidates: &Docs,
    candidate_count: u32,
    docs: &mut Docs,
) -> io::Result<()> {
    if candidate_count == 0 {
        return Ok(());
    }
    if info.doc_freq / SEEK_RATIO < candidate_count {
        return insert_postings(field, info, docs);
    }
    let mut postings = field.read_postings_from_terminfo(info, IndexRecordOption::Basic)?;
    let found = candidates.iter().filter(|doc| postings.doc() <= *doc && postings.seek(*doc) == *doc);
    found.for_each(|doc| docs.insert(doc));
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
struct PhraseMatcher {
    /// The postings of each term, rarest first, with its distance from the end of the phrase.
    terms: Vec<(SegmentPostings, u32)>,
    ends: Vec<u32>,
    scratch: Vec<u32>,
}

impl PhraseMatcher {
    fn new(field: &InvertedIndexReader, terms: &[Term], last_offset: u32) -> io::Result<Self> {
        let mut opened = Vec::new();
        for term in terms {
            expand_term(field, term, |info| {
                let postings =
                    field.read_postings_from_terminfo(info, IndexRecordOption::WithFreqsAndPositions)?;
                opened.push((postings, last_offset.saturating_sub(term.offset)));
                Ok(())
            })?;
        }
        opened.sort_by_key(|(postings, _)| postings.doc_freq());
        Ok(Self { terms: opened, ends: Vec::new(), scratch: Vec::new() })
    }

    /// The positions at which the phrase would end. Documents must be passed in ascending order.
    fn end_positions(&mut self, doc: DocId) -> &[u32] {
        for (index, (postings, distance)) in self.terms.iter_mut().enumerate() {
            postings.seek(doc);
            if index == 0 {
                postings.positions_with_offset(*distance, &mut self.ends);
                continue;
            }
            postings.positions_with_offset(*distance, &mut self.scratch);
            self.ends.retain(|end| self.scratch.binary_search(end).is_ok());
            if self.ends.is_empty() {
                break;
            }
        }
        &self.ends
    }
}

#[derive(Clone)]
pub(crate) struct Docs {
    words: Vec<u64>,
}

impl Docs {
    /// The documents from 0 to `count`, exclusive.
    pub(crate) fn all(count: DocId) -> Self {
        let mut words = vec![u64::MAX; count as usize / 64];
        words.push((1 << (count % 64)) - 1);
        Self { words }
    }

    pub(crate) fn empty_like(&self) -> Self {
        Self { words: vec![0; self.words.len()] }
    }

    pub(crate) fn insert(&mut self, doc: DocId) {
        self.words[doc as usize / 64] |= 1 << (doc % 64);
    }

    pub(crate) fn contains(&self, doc: DocId) -> bool {
        self.words[doc as usize / 64] & (1 << (doc % 64)) != 0
    }

    pub(crate) fn len(&self) -> u32 {
        self.words.iter().filter(|word| **word != 0).map(|word| word.count_ones()).sum()
    }

    pub(crate) fn is_empty(&self) -> bool {
        self.words.iter().all(|word| *word == 0)
    }

    pub(crate) fn intersect(&mut self, other: &Self) {
        self.words.iter_mut().zip(&other.words).for_each(|(word, other)| *word &= other);
    }

    pub(crate) fn unite(&mut self, other: &Self) {
        self.words.iter_mut().zip(&other.words).for_each(|(word, other)| *word |= other);
    }

    /// The documents in ascending order.
    pub(crate) fn iter(&self) -> impl Iterator<Item = DocId> {
        self.words.iter().zip((0..).step_by(64)).flat_map(|(word, first): (&u64, DocId)| {
            let nonzero = |rest: u64| (rest != 0).then_some(rest);
            std::iter::successors(nonzero(*word), move |rest| nonzero(rest & (rest - 1)))
                .map(move |rest| first + rest.trailing_zeros())
        })
    }
}
