//! The reader threads, which serve range reads from durable data only.

use std::time::Duration;

use bytes::Bytes;
use holdfast_base::limits;
use redb::{Error, ReadableDatabase, ReadableTable as _, StorageError};
use tokio::sync::oneshot;

use super::file::database;
use super::memory::{KeyRange, Snapshot, WalkControl, visit_live_rows};
use super::queue::{Taken, Weight};
use super::{Shared, key};
use crate::rows::{FenceKey, Page, ReadError, Row, Slice, Table, fences};

#[derive(Debug)]
pub(super) struct QueuedRead {
    pub(super) slice: Slice,
    pub(super) reply: oneshot::Sender<Result<Page, ReadError>>,
}

/// Serves reads until the queue is closed.
pub(super) fn run(shared: &Shared) {
    while step(shared, None) {}
}

/// Serves one batch of reads. Returns false when the queue is closed.
pub(super) fn step(shared: &Shared, max_wait: Option<Duration>) -> bool {
    let max_weight = Weight { ops: limits::STORE_READS_PER_SNAPSHOT, bytes: usize::MAX };
    match shared.reads.take(max_weight, max_wait) {
        Taken::Entries(reads) => serve(shared, reads),
        Taken::TimedOut => {}
        Taken::Closed => return false,
    }
    true
}

fn serve(shared: &Shared, reads: Vec<QueuedRead>) {
    let guard = shared.database.read();
    let Some(database) = guard.as_ref() else {
        return reject(reads, &ReadError("the store is being reopened".into()));
    };
    // One snapshot serves the whole batch: it is taken after the reads arrived, so it has every write that
    // they must see. The in-memory layers stay locked meanwhile. Otherwise, changes that are being flushed
    // could be missing from both the snapshot and the layers.
    let layers = shared.layers.read();
    let view = snapshot(database);
    let ranges: Vec<_> = reads.iter().map(|read| SliceKeys::of(&read.slice)).collect();
    let changes: Vec<_> = reads
        .iter()
        .zip(&ranges)
        .map(|(read, keys)| layers.changes_in(keys.range(), limit(&read.slice)))
        .collect();
    drop(layers);
    let view = match view {
        Ok(view) => view,
        Err(e) => {
            shared.request_reopen();
            return reject(reads, &ReadError(e.to_string()));
        }
    };
    for ((read, keys), changes) in reads.into_iter().zip(ranges).zip(changes) {
        let page = read_page(&view, &read.slice, &keys, changes).map_err(|e| {
            // An I/O error makes redb unusable, whereas a corrupt row affects only this read.
            if !matches!(e, StorageError::Corrupted(_)) {
                shared.request_reopen();
            }
            ReadError(e.to_string())
        });
        // The caller may have been canceled.
        let _ = read.reply.send(page);
    }
}

fn reject(reads: Vec<QueuedRead>, error: &ReadError) {
    for read in reads {
        let _ = read.reply.send(Err(error.clone()));
    }
}

pub(super) fn snapshot(database: &redb::Database) -> Result<Snapshot, Error> {
    Ok(database.begin_read()?.open_table(database::ROWS_TABLE)?)
}

/// Loads all fences. A single node has very few.
pub(super) fn all_fences(database: &redb::Database) -> Result<Vec<FenceKey>, Error> {
    let range = key::table_range(Table::Fences);
    let rows = snapshot(database)?;
    let mut found = Vec::new();
    for row in rows.range(&range.start[..]..&range.end[..])? {
        let (at, _) = row?;
        let parsed = key::split(at.value()).and_then(|(partition, number)| fences::parse(partition, number));
        found.push(parsed.ok_or_else(|| StorageError::Corrupted("a fence has an invalid key".into()))?);
    }
    Ok(found)
}

struct SliceKeys {
    prefix_len: usize,
    from: Vec<u8>,
    to: Vec<u8>,
    reverse: bool,
}

impl SliceKeys {
    fn of(slice: &Slice) -> Self {
        let mut prefix = Vec::new();
        key::write_prefix(&mut prefix, slice.table, &slice.partition);
        let from = [&prefix[..], &slice.from].concat();
        let to = slice.to.as_ref().map_or_else(|| key::prefix_end(&prefix), |to| [&prefix[..], to].concat());
        // A slice that ends before it begins is empty.
        Self { prefix_len: prefix.len(), to: to.max(from.clone()), from, reverse: slice.reverse }
    }

    fn range(&self) -> KeyRange<'_> {
        KeyRange { from: &self.from, to: &self.to, reverse: self.reverse }
    }
}

fn limit(slice: &Slice) -> usize {
    slice.limit.clamp(1, limits::STORE_PAGE_ROWS)
}

fn read_page(
    view: &Snapshot,
    slice: &Slice,
    keys: &SliceKeys,
    changes: Vec<(Bytes, Option<Bytes>)>,
) -> Result<Page, StorageError> {
    let mut page = Page::default();
    let mut bytes = 0;
    visit_live_rows(changes, view, keys.range(), |at, stored| {
        let (value, _) = key::decode_value(slice.table, stored)
            .ok_or_else(|| StorageError::Corrupted("a row has no timestamp".into()))?;
        let clustering = &at[keys.prefix_len..];
        bytes += clustering.len() + value.len();
        if page.rows.len() == limit(slice) || (!page.rows.is_empty() && bytes > slice.bytes_max) {
            page.has_more = true;
            return Ok(WalkControl::Stop);
        }
        let clustering = Bytes::copy_from_slice(clustering);
        let value = Bytes::copy_from_slice(value);
        page.rows.push(Row { clustering, value });
        Ok(WalkControl::Continue)
    })?;
    Ok(page)
}
