//! The in-memory overlay of changes that are durable in the log but not yet in the database.
//!
//! It has two layers: the changes of the current *lap* (one pass over half of the write-ahead log), and those
//! of the previous lap while it is flushed. A reader takes both and a database snapshot under one lock, which
//! gives it a consistent view.

use std::cmp::Ordering;
use std::collections::BTreeMap;
use std::collections::btree_map::Entry;
use std::ops::Bound;
use std::sync::Arc;

use bytes::Bytes;
use redb::{AccessGuard, ReadOnlyTable, ReadableTable as _, StorageError};

use super::file::wal::LogHalf;

/// Changes by database key. `None` is a delete.
pub(super) type Changes = BTreeMap<Bytes, Option<Bytes>>;

#[derive(Debug)]
pub(super) struct FrozenLap {
    pub(super) changes: Changes,
    pub(super) lap: u64,
    pub(super) half: LogHalf,
}

/// The layers over the database, newest first.
#[derive(Debug, Default)]
pub(super) struct Layers {
    pub(super) active: Changes,
    pub(super) flushing: Option<Arc<FrozenLap>>,
}

pub(super) type Snapshot = ReadOnlyTable<&'static [u8], &'static [u8]>;

type Pair<'a> = (AccessGuard<'a, &'static [u8]>, AccessGuard<'a, &'static [u8]>);

/// A range of keys, and the direction in which it is read.
#[derive(Clone, Copy, Debug)]
pub(super) struct KeyRange<'a> {
    pub(super) from: &'a [u8],
    pub(super) to: &'a [u8],
    pub(super) reverse: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum WalkControl {
    Continue,
    Stop,
}

impl Layers {
    pub(super) fn get(&self, key: &[u8]) -> Option<&Option<Bytes>> {
        self.active.get(key).or_else(|| self.flushing.as_ref()?.changes.get(key))
    }

    /// The changes in a range that can affect its first `limit` rows, in the range's direction.
    pub(super) fn changes_in(&self, range: KeyRange<'_>, limit: usize) -> Vec<(Bytes, Option<Bytes>)> {
        let older = self.flushing.as_ref().map(|frozen| &frozen.changes);
        overlay([Some(&self.active), older], range, limit)
    }
}

/// Merges the layers, given newest first, within a range. Once a layer has supplied more than `limit` live
/// rows, later keys cannot be on the reader's page and are skipped.
pub(super) fn overlay<'a>(
    layers: impl IntoIterator<Item = Option<&'a Changes>>,
    range: KeyRange<'_>,
    limit: usize,
) -> Vec<(Bytes, Option<Bytes>)> {
    let mut found = Changes::new();
    let mut last: Option<Bytes> = None;
    for layer in layers.into_iter().flatten() {
        let mut live = 0;
        let mut take = |(key, value): (&Bytes, &Option<Bytes>)| {
            let behind = |last: &Bytes| if range.reverse { key < last } else { key > last };
            if last.as_ref().is_some_and(behind) {
                return WalkControl::Stop;
            }
            // A row that a newer layer overrides is not counted, because it may be deleted.
            if let Entry::Vacant(entry) = found.entry(key.clone()) {
                entry.insert(value.clone());
                live += usize::from(value.is_some());
            }
            if live > limit {
                last = Some(key.clone());
                return WalkControl::Stop;
            }
            WalkControl::Continue
        };
        let mut entries = layer.range::<[u8], _>((Bound::Included(range.from), Bound::Excluded(range.to)));
        while let Some(entry) = if range.reverse { entries.next_back() } else { entries.next() } {
            if take(entry) == WalkControl::Stop {
                break;
            }
        }
    }
    if range.reverse { found.into_iter().rev().collect() } else { found.into_iter().collect() }
}

/// Visits the live rows of a range, merging `changes` with the snapshot.
pub(super) fn visit_live_rows(
    changes: Vec<(Bytes, Option<Bytes>)>,
    base: &Snapshot,
    range: KeyRange<'_>,
    visit: impl FnMut(&[u8], &[u8]) -> Result<WalkControl, StorageError>,
) -> Result<(), StorageError> {
    let rows = base.range((Bound::Included(range.from), Bound::Excluded(range.to)))?;
    if range.reverse { merge(changes, rows.rev(), true, visit) } else { merge(changes, rows, false, visit) }
}

fn merge<'a>(
    changes: Vec<(Bytes, Option<Bytes>)>,
    rows: impl Iterator<Item = Result<Pair<'a>, StorageError>>,
    reverse: bool,
    mut visit: impl FnMut(&[u8], &[u8]) -> Result<WalkControl, StorageError>,
) -> Result<(), StorageError> {
    let mut rows = rows;
    let mut row = rows.next().transpose()?;
    let mut changes = changes.into_iter().peekable();
    loop {
        let order = match (changes.peek(), &row) {
            (None, None) => return Ok(()),
            (Some(_), None) => Ordering::Less,
            (None, Some(_)) => Ordering::Greater,
            (Some((key, _)), Some((at, _))) if reverse => at.value().cmp(&key[..]),
            (Some((key, _)), Some((at, _))) => key[..].cmp(at.value()),
        };
        let step = match (&row, order) {
            (Some((key, value)), Ordering::Greater) => visit(key.value(), value.value())?,
            _ => match changes.next() {
                Some((key, Some(value))) => visit(&key, &value)?,
                _ => WalkControl::Continue,
            },
        };
        if step == WalkControl::Stop {
            return Ok(());
        }
        if order != Ordering::Less {
            row = rows.next().transpose()?;
        }
    }
}
