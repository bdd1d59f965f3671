//! The index on disk. All functions here block.

mod directory;
mod encrypted;
mod matching;
mod replica;
mod schema;
mod writer;

use std::collections::HashSet;
use std::ops::Range;
use std::panic::{AssertUnwindSafe, catch_unwind};
use std::sync::Arc;

use tantivy::columnar::ColumnValues;
use tantivy::schema::IndexRecordOption;
use tantivy::{DocSet as _, IndexReader, Searcher, SegmentReader, TERMINATED, Term};

pub use self::directory::{DiscardReason, has_index, is_index_file};
pub use self::encrypted::Cipher;
pub use self::replica::{Manifest, Replica, read_chunk};
pub use self::schema::Document;
use self::schema::{Column, EXACT_FIELD, ID_HIGH, ID_LOW, TIME, VERSION, id_term};
pub use self::writer::{OpenedIndex, Writer};
use crate::{Filter, Hit, Id, PAGE_HITS_MAX, Page, Request};

const COUNTED_MATCHES_MAX: u64 = 10_000;
/// With a phrase it also stops after this many documents, because a rare phrase of common words is slow.
const COUNTED_PHRASE_DOCS_MAX: u64 = 500_000;

/// Why an operation on the index failed.
#[derive(Debug, thiserror::Error)]
pub enum IndexError {
    #[error("another process uses the search index; each node needs its own directory")]
    Locked,
    #[error("cannot access the search index: {0}")]
    Io(#[from] std::io::Error),
    #[error("the search index failed: {0}")]
    Engine(#[from] tantivy::TantivyError),
    #[error("the search index contains invalid data")]
    Damaged,
}

/// Searches the last commit. Clones share one reader.
#[derive(Clone)]
pub struct Index {
    reader: IndexReader,
}

impl Index {
    /// One page of the matching documents, newest first.
    ///
    /// # Errors
    /// If the index cannot be read.
    pub fn search(&self, request: &Request) -> Result<Page, IndexError> {
        catch_panic(|| search_page(&self.reader.searcher(), request))
    }

    /// Those of a request's hits that fail one of the further filters, as of one commit.
    ///
    /// # Errors
    /// If the index cannot be read.
    pub fn rejected_by(&self, request: &Request, filters: Vec<Filter>) -> Result<Vec<Hit>, IndexError> {
        catch_panic(|| {
            let searcher = self.reader.searcher();
            let mut narrowed = request.clone();
            narrowed.filters.extend(filters);
            let mut hits = search_page(&searcher, request)?.hits;
            let passing = search_page(&searcher, &narrowed)?.hits;
            hits.retain(|hit| passing.binary_search(hit).is_err());
            Ok(hits)
        })
    }

    /// The version of a document, if it is in the index.
    fn version(&self, id: &Id) -> Result<Option<u64>, IndexError> {
        let term = Term::from_field_bytes(EXACT_FIELD, &id_term(id));
        for segment in self.reader.searcher().segment_readers() {
            let postings =
                segment.inverted_index(EXACT_FIELD)?.read_postings(&term, IndexRecordOption::Basic)?;
            let Some(mut postings) = postings else { continue };
            while postings.doc() != TERMINATED && segment.is_deleted(postings.doc()) {
                postings.advance();
            }
            if postings.doc() != TERMINATED {
                return Ok(Some(column(segment, &VERSION)?.get_val(postings.doc())));
            }
        }
        Ok(None)
    }
}

fn search_page(searcher: &Searcher, request: &Request) -> Result<Page, IndexError> {
    let period = request.from.unwrap_or(0)..request.to.unwrap_or(u64::MAX);
    let mut segments = Vec::new();
    for segment in searcher.segment_readers() {
        segments.push((segment, column(segment, &TIME)?));
    }
    segments.retain(|(_, times)| times.max_value() >= period.start && times.min_value() < period.end);
    segments.sort_by_key(|(_, times)| std::cmp::Reverse(times.max_value()));
    let mut collector = Collector::new(request);
    let mut searched_docs = 0;
    let mut total_is_minimum = false;
    for (segment, times) in segments {
        let has_counted_enough = collector.total >= COUNTED_MATCHES_MAX
            || (searched_docs >= COUNTED_PHRASE_DOCS_MAX && matching::has_phrase(request));
        if request.bounded && has_counted_enough && collector.is_off_page(&*times) {
            total_is_minimum = true;
        } else {
            collector.collect(segment, &*times, &period)?;
            searched_docs += u64::from(segment.num_docs());
        }
    }
    let Collector { mut hits, total, first_off_page: overflow, .. } = collector;
    hits.sort_unstable();
    Ok(Page { hits, total, total_is_minimum, more: overflow.is_some() })
}

/// Tantivy trusts its files, and can panic if one has changed on disk.
fn catch_panic<T>(work: impl FnOnce() -> Result<T, IndexError>) -> Result<T, IndexError> {
    catch_unwind(AssertUnwindSafe(work)).unwrap_or(Err(IndexError::Damaged))
}

fn column(segment: &SegmentReader, column: &Column) -> tantivy::Result<Arc<dyn ColumnValues<u64>>> {
    Ok(segment.fast_fields().u64(column.name)?.first_or_default_col(0))
}

/// Counts the matches and keeps the first ones after the cursor.
struct Collector<'a> {
    request: &'a Request,
    ids: Option<HashSet<Id>>,
    limit: usize,
    total: u64,
    hits: Vec<Hit>,
    first_off_page: Option<Hit>,
}

impl<'a> Collector<'a> {
    fn new(request: &'a Request) -> Self {
        let ids = request.ids.as_ref().map(|ids| ids.iter().copied().collect());
        let limit = request.limit.clamp(1, PAGE_HITS_MAX);
        Self { request, ids, limit, total: 0, hits: Vec::new(), first_off_page: None }
    }

    /// Whether all of these times belong to later pages, or all to earlier ones.
    fn is_off_page(&self, times: &dyn ColumnValues<u64>) -> bool {
        self.first_off_page.is_some_and(|next| times.max_value() < next.time)
            || self.request.after.is_some_and(|after| times.min_value() > after.time)
    }

    fn collect(
        &mut self,
        segment: &SegmentReader,
        times: &dyn ColumnValues<u64>,
        period: &Range<u64>,
    ) -> tantivy::Result<()> {
        let request = self.request;
        let high = column(segment, &ID_HIGH)?;
        let low = column(segment, &ID_LOW)?;
        for doc in matching::matching_docs(segment, request)?.iter().filter(|doc| !segment.is_deleted(*doc)) {
            let time = times.get_val(doc);
            if period.contains(&time) {
                let id = (u128::from(high.get_val(doc)) << 64) | u128::from(low.get_val(doc));
                self.push(Hit { time, id: id.to_be_bytes() });
            }
        }
        self.trim();
        Ok(())
    }

    fn push(&mut self, hit: Hit) {
        if self.request.excluded == Some(hit.id)
            || self.ids.as_ref().is_some_and(|ids| !ids.contains(&hit.id))
        {
            return;
        }
        self.total += 1;
        if self.request.after.is_none_or(|after| hit > after)
            && self.first_off_page.is_none_or(|worst| hit < worst)
        {
            self.hits.push(hit);
            if self.hits.len() >= self.limit + PAGE_HITS_MAX {
                self.trim();
            }
        }
    }

    fn trim(&mut self) {
        if self.hits.len() > self.limit {
            self.first_off_page = Some(*self.hits.select_nth_unstable(self.limit).1);
            self.hits.truncate(self.limit);
        }
    }
}
