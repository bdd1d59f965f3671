//! Changes the index.

use std::collections::HashMap;
use std::fs::File;
use std::ops::Bound;
use std::path::{Path, PathBuf};
use std::pin::Pin;
use std::task::{Context, Poll, Waker};

use tantivy::index::SegmentMeta;
use tantivy::indexer::{IndexWriterOptions, LogMergePolicy};
use tantivy::query::RangeQuery;
use tantivy::{FutureResult, IndexWriter, ReloadPolicy, Term};

use super::directory::{self, CommitLabel, DiscardReason};
use super::schema::{Analyzer, Document, EXACT_FIELD, SCHEMA_VERSION, TIME, TOKENIZER, id_term};
use super::{Cipher, Index, IndexError, catch_panic};
use crate::{Id, PhoneTerms, Request};

/// The buffer of the one indexing thread.
const BUFFER_BYTES: usize = 64 << 20;
/// Tantivy limits its input queue only by count, so a commit is due after this much content.
const UNCOMMITTED_BYTES_MAX: usize = 24 << 20;
const UNCOMMITTED_DOCS_MAX: usize = 50_000;
/// Larger segments are not merged again, because a merge needs memory for each document.
const MERGED_DOCS_MAX: usize = 200_000;
/// Segments up to this size count as equally small. A low value keeps frequent commits cheap.
const SMALL_SEGMENT_DOCS_MAX: u32 = 500;
/// A segment is rewritten when this share of it is deleted.
const DELETED_SHARE_MAX: f32 = 0.5;

/// The result of [`Writer::open`].
pub struct OpenedIndex {
    pub writer: Writer,
    /// The payload of the last commit; `None` if the index is new.
    pub payload: Option<String>,
    pub discarded: Option<DiscardReason>,
}

/// The only writer of an index. Dropping it discards uncommitted changes and abandons running merges.
pub struct Writer {
    engine: tantivy::Index,
    /// Started at the first change, because it has three threads.
    tantivy_writer: Option<IndexWriter>,
    index: Index,
    directory: PathBuf,
    owner: String,
    /// The new version of each changed document; `None` if it is deleted.
    uncommitted: HashMap<Id, Option<u64>>,
    uncommitted_bytes: usize,
    purge_merges: Vec<FutureResult<Option<SegmentMeta>>>,
    _lock: File,
}

impl Writer {
    /// Opens the index of `owner`. If it is missing, damaged or foreign, an empty one takes its place.
    ///
    /// # Errors
    /// If the directory is in use or cannot be written.
    pub fn open(directory: &Path, owner: &str, cipher: Option<&Cipher>) -> Result<OpenedIndex, IndexError> {
        let lock = directory::lock(directory)?;
        let (engine, payload, discarded) = match directory::open_existing(directory, owner, cipher) {
            Ok(Some((engine, payload))) => (engine, Some(payload), None),
            unusable => (directory::create(directory, cipher)?, None, unusable.err()),
        };
        engine.tokenizers().register(TOKENIZER, Analyzer::default());
        let reader = engine.reader_builder().reload_policy(ReloadPolicy::Manual).try_into()?;
        let writer = Self {
            engine,
            tantivy_writer: None,
            index: Index { reader },
            directory: directory.to_owned(),
            owner: owner.to_owned(),
            uncommitted: HashMap::new(),
            uncommitted_bytes: 0,
            purge_merges: Vec::new(),
            _lock: lock,
        };
        Ok(OpenedIndex { writer, payload, discarded })
    }

    /// The handle for searches.
    #[must_use]
    pub fn index(&self) -> Index {
        self.index.clone()
    }

    /// Whether the index was deleted from the disk after it was opened.
    #[must_use]
    pub fn is_deleted(&self) -> bool {
        !directory::has_index(&self.directory)
    }

    /// The version of a document, including uncommitted changes.
    ///
    /// # Errors
    /// If the index cannot be read.
    pub fn version(&self, id: &Id) -> Result<Option<u64>, IndexError> {
        self.uncommitted
            .get(id)
            .map_or_else(|| catch_panic(|| self.index.version(id)), |version| Ok(*version))
    }

    /// Adds a document, or replaces the one with the same id.
    ///
    /// # Errors
    /// If the index cannot be written.
    pub fn put(&mut self, document: &Document, phones: PhoneTerms<'_>) -> Result<(), IndexError> {
        self.delete(&document.id)?;
        self.ensure_writer()?.add_document(document.encode(phones))?;
        self.uncommitted.insert(document.id, Some(document.version));
        self.uncommitted_bytes += document.approx_bytes();
        Ok(())
    }

    /// Deletes a document and returns whether it existed. Its terms stay in the files until a purge.
    ///
    /// # Errors
    /// If the index cannot be written.
    pub fn delete(&mut self, id: &Id) -> Result<bool, IndexError> {
        let exists = self.version(id)?.is_some();
        if exists {
            self.ensure_writer()?.delete_term(Term::from_field_bytes(EXACT_FIELD, &id_term(id)));
            self.uncommitted.insert(*id, None);
        }
        Ok(exists)
    }

    /// Deletes the committed documents before `time`, and returns whether there were any. Commit next, because
    /// [`Self::version`] reports them until then.
    ///
    /// # Errors
    /// If the index cannot be written.
    pub fn delete_before(&mut self, time: u64) -> Result<bool, IndexError> {
        let exist = self.index.search(&Request { to: Some(time), ..Request::default() })?.total > 0;
        if exist {
            let end = Bound::Excluded(Term::from_field_u64(TIME.field, time));
            self.ensure_writer()?.delete_query(Box::new(RangeQuery::new(Bound::Unbounded, end)))?;
        }
        Ok(exist)
    }

    /// Whether the caller must commit before adding more, to bound memory.
    #[must_use]
    pub fn needs_commit(&self) -> bool {
        self.uncommitted_bytes >= UNCOMMITTED_BYTES_MAX || self.uncommitted.len() >= UNCOMMITTED_DOCS_MAX
    }

    /// Stores all changes together with `payload`, and makes them searchable.
    ///
    /// # Errors
    /// If the index cannot be written. The caller must then open it again.
    pub fn commit(&mut self, payload: &str) -> Result<(), IndexError> {
        let label =
            CommitLabel { format: SCHEMA_VERSION, owner: self.owner.clone(), payload: payload.to_owned() };
        let mut commit = self.ensure_writer()?.prepare_commit()?;
        commit.set_payload(&serde_json::to_string(&label).map_err(std::io::Error::from)?);
        commit.commit()?;
        self.index.reader.reload()?;
        (self.uncommitted, self.uncommitted_bytes) = (HashMap::new(), 0);
        Ok(())
    }

    /// Starts to rewrite every segment that has deleted documents. Call it directly after a commit. Indexing
    /// can continue meanwhile.
    ///
    /// # Errors
    /// If the index cannot be written.
    pub fn start_purge(&mut self) -> Result<(), IndexError> {
        // A merge that started before a deletion would copy the deleted terms into a new segment.
        if let Some(running) = self.tantivy_writer.take() {
            running.wait_merging_threads()?;
        }
        self.purge_merges.clear();
        for segment in self.engine.searchable_segment_metas()?.iter().filter(|meta| meta.has_deletes()) {
            let merge = self.ensure_writer()?.merge(&[segment.id()]);
            self.purge_merges.push(merge);
        }
        Ok(())
    }

    /// Whether the purge has ended, so that no file holds a term of a document deleted before its start.
    ///
    /// # Errors
    /// If a segment could not be rewritten.
    pub fn poll_purge(&mut self) -> Result<bool, IndexError> {
        while let Some(merge) = self.purge_merges.last_mut() {
            let Poll::Ready(result) = Pin::new(merge).poll(&mut Context::from_waker(Waker::noop())) else {
                return Ok(false);
            };
            self.purge_merges.pop();
            result?;
        }
        self.index.reader.reload()?;
        let removal = self.ensure_writer()?.garbage_collect_files().wait()?;
        match removal.failed_to_delete_files.first() {
            Some(file) => Err(std::io::Error::other(format!("cannot delete {}", file.display())).into()),
            None => Ok(true),
        }
    }

    fn ensure_writer(&mut self) -> Result<&mut IndexWriter, IndexError> {
        let running = match self.tantivy_writer.take() {
            Some(running) => running,
            None => start_writer(&self.engine)?,
        };
        Ok(self.tantivy_writer.insert(running))
    }
}

fn start_writer(engine: &tantivy::Index) -> tantivy::Result<IndexWriter> {
    let options = IndexWriterOptions::builder()
        .num_worker_threads(1)
        .num_merge_threads(1)
        .memory_budget_per_thread(BUFFER_BYTES)
        .build();
    let writer = engine.writer_with_options(options)?;
    let mut policy = LogMergePolicy::default();
    policy.set_max_docs_before_merge(MERGED_DOCS_MAX);
    policy.set_min_layer_size(SMALL_SEGMENT_DOCS_MAX);
    policy.set_del_docs_ratio_before_merge(DELETED_SHARE_MAX);
    writer.set_merge_policy(Box::new(policy));
    Ok(writer)
}
