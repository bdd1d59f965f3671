//! Follows the change feed with two scans. The first reads rows while they are new. The second rereads them
//! once they are *settled* (older than [`SETTLED_AFTER_MS`]), to find rows that appeared late because the write
//! was slow or the writer's clock was behind. Only the second scan moves the cursor.

use std::collections::btree_map::Entry;
use std::collections::{BTreeMap, BTreeSet};

use bytes::Bytes;
use holdfast_base::types::Time;

use super::row::time_key;
use super::{Change, ChangeState, FeedScan, RETENTION_MS, SETTLED_AFTER_MS, Subject};
use crate::journal::Unreadable;
use crate::rows::{ReadError, Rows};

/// Each scan of new rows overlaps the previous one by this many milliseconds, because concurrent writes are
/// not stored in the order of their times.
const SCAN_OVERLAP_MS: u64 = 10_000;

/// An open journal is returned again only after a delay of this many milliseconds times its number of events.
const PAUSE_PER_EVENT_MS: u64 = 50;

const RETRY_DELAY_MS: u64 = 2_000;

/// No further rows are read while this many subjects are waiting to be returned.
const PENDING_SUBJECTS_MAX: usize = 100_000;

const ROWS_PER_SCAN_MAX: usize = 10_000;

const VERSION: u8 = 1;

/// A consumer's stored position: it has processed every row before this time.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct FeedCursor(Time);

impl FeedCursor {
    /// The cursor of a consumer that needs every change from `at` on, by any node's clock.
    #[must_use]
    pub const fn starting_at(at: Time) -> Self {
        Self(Time(at.0.saturating_sub(SETTLED_AFTER_MS)))
    }

    /// Every row before this time is processed.
    #[must_use]
    pub const fn time(self) -> Time {
        self.0
    }

    /// Whether rows after the cursor may have been deleted.
    #[must_use]
    pub const fn is_expired(self, now: Time) -> bool {
        now.since(self.0) > RETENTION_MS
    }

    /// The stored form.
    #[must_use]
    pub fn to_bytes(self) -> Vec<u8> {
        [&[VERSION][..], &self.0.0.to_be_bytes()].concat()
    }

    /// Reverses [`Self::to_bytes`].
    pub fn from_bytes(bytes: &[u8]) -> Result<Self, Unreadable> {
        let time = bytes.strip_prefix(&[VERSION]).and_then(|time| time.try_into().ok());
        let time = time.ok_or_else(|| Unreadable::new("feed cursor", "unknown version or length"))?;
        Ok(Self(Time(u64::from_be_bytes(time))))
    }
}

/// The result of [`FeedReader::read`].
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FeedBatch {
    /// One merged change per subject, oldest first. A new reader may return changes that the consumer has
    /// already processed; see [`Change::needs_reread`].
    pub changes: Vec<Change>,
    /// The time up to which rows have been read and returned, except for late and deferred ones.
    pub as_of: Time,
    /// Whether more is ready, so that the consumer should not pause.
    pub has_more: bool,
}

#[derive(Debug)]
struct PendingChange {
    change: Change,
    oldest_row_at: Time,
    retry_at: Time,
}

/// One consumer's view of the feed.
#[derive(Debug)]
pub struct FeedReader {
    settled_scan: FeedScan,
    fresh_scan: FeedScan,
    /// The keys of the rows that the first scan has found and the second has not reached.
    seen_keys: BTreeSet<Bytes>,
    pending: BTreeMap<Subject, PendingChange>,
    /// The `since` of each change in the last batch, in case the consumer defers it.
    last_batch: BTreeMap<Subject, Time>,
    paused_until: BTreeMap<Subject, Time>,
}

impl FeedReader {
    /// A reader that continues at a cursor.
    #[must_use]
    pub fn new(cursor: FeedCursor) -> Self {
        let start = FeedScan::new(cursor.0, cursor.0);
        Self {
            settled_scan: start.clone(),
            fresh_scan: start,
            seen_keys: BTreeSet::new(),
            pending: BTreeMap::new(),
            last_batch: BTreeMap::new(),
            paused_until: BTreeMap::new(),
        }
    }

    /// The position to store once every returned change is processed or deferred.
    #[must_use]
    pub fn cursor(&self) -> FeedCursor {
        FeedCursor(
            self.pending
                .values()
                .map(|waiting| waiting.oldest_row_at)
                .fold(self.settled_scan.reached(), Time::min),
        )
    }

    /// Returns up to `limit` changes. `now` is the wall-clock time before the call. Nothing is lost if the
    /// call fails or is canceled.
    pub async fn read(&mut self, rows: &dyn Rows, now: Time, limit: usize) -> Result<FeedBatch, ReadError> {
        self.paused_until.retain(|_, until| *until > now);
        let mut is_current = false;
        if self.pending.len() < PENDING_SUBJECTS_MAX && self.ready_subjects(now).len() < limit {
            is_current = self.read_settled(rows, now).await? && self.read_fresh(rows, now).await?;
        }
        let mut ready = self.ready_subjects(now);
        ready.sort_unstable();
        let reached =
            if is_current { now } else { self.fresh_scan.reached().max(self.settled_scan.reached()) };
        let as_of = ready.get(limit).map_or(reached, |(oldest_row_at, _)| reached.min(*oldest_row_at));
        let has_more = ready.len() > limit || (!is_current && self.pending.len() < PENDING_SUBJECTS_MAX);
        self.last_batch.clear();
        let changes =
            ready.into_iter().take(limit).filter_map(|(_, subject)| self.take(subject, now)).collect();
        Ok(FeedBatch { changes, as_of, has_more })
    }

    /// Takes back a change that the consumer cannot process now. It is returned again later, and the cursor
    /// stays before it.
    pub fn defer(&mut self, change: Change, now: Time) {
        let oldest_row_at = self.last_batch.get(&change.subject).copied().unwrap_or(change.at);
        self.paused_until.remove(&change.subject);
        self.add(PendingChange { change, oldest_row_at, retry_at: now.plus(RETRY_DELAY_MS) });
    }

    /// Continues the second scan, and returns whether it has reached the rows that are not yet settled.
    async fn read_settled(&mut self, rows: &dyn Rows, now: Time) -> Result<bool, ReadError> {
        let horizon = FeedCursor::starting_at(now).0;
        if self.settled_scan.reached() > horizon {
            // The clock was set back, or the previous consumer's clock was ahead.
            self.settled_scan = FeedScan::new(horizon, horizon);
            self.fresh_scan = self.settled_scan.clone();
        }
        self.settled_scan = self.settled_scan.with_end(horizon);
        for change in self.settled_scan.next(rows, ROWS_PER_SCAN_MAX).await? {
            if !self.seen_keys.remove(&change.key()) {
                self.add(PendingChange { oldest_row_at: change.at, change, retry_at: Time(0) });
            }
        }
        self.seen_keys = self.seen_keys.split_off(&time_key(self.settled_scan.reached()));
        Ok(self.settled_scan.is_finished())
    }

    /// Continues the first scan, and returns whether it has reached `now`.
    async fn read_fresh(&mut self, rows: &dyn Rows, now: Time) -> Result<bool, ReadError> {
        let until = now.plus(1);
        let floor = self.settled_scan.reached();
        self.fresh_scan = if self.fresh_scan.is_finished() || self.fresh_scan.reached() < floor {
            FeedScan::new(Time(self.fresh_scan.reached().0.saturating_sub(SCAN_OVERLAP_MS)).max(floor), until)
        } else {
            self.fresh_scan.with_end(until)
        };
        for change in self.fresh_scan.next(rows, ROWS_PER_SCAN_MAX).await? {
            if self.seen_keys.insert(change.key()) {
                self.add(PendingChange { oldest_row_at: change.at, change, retry_at: Time(0) });
            }
        }
        Ok(self.fresh_scan.is_finished())
    }

    fn add(&mut self, new: PendingChange) {
        match self.pending.entry(new.change.subject.clone()) {
            Entry::Vacant(entry) => drop(entry.insert(new)),
            Entry::Occupied(mut entry) => {
                let known = entry.get_mut();
                known.oldest_row_at = known.oldest_row_at.min(new.oldest_row_at);
                known.change.merge(new.change);
            }
        }
    }

    /// The subjects that may be returned now, each with the time of its oldest row.
    fn ready_subjects(&self, now: Time) -> Vec<(Time, Subject)> {
        let is_ready = |waiting: &&PendingChange| {
            let PendingChange { change, retry_at, .. } = waiting;
            *retry_at <= now
                && !(change.state == ChangeState::Open && self.paused_until.contains_key(&change.subject))
        };
        let ready = self.pending.values().filter(is_ready);
        ready.map(|waiting| (waiting.oldest_row_at, waiting.change.subject.clone())).collect()
    }

    fn take(&mut self, subject: Subject, now: Time) -> Option<Change> {
        let PendingChange { change, oldest_row_at, .. } = self.pending.remove(&subject)?;
        if change.state == ChangeState::Open {
            self.paused_until
                .insert(subject.clone(), now.plus(change.seq.0.saturating_mul(PAUSE_PER_EVENT_MS)));
        }
        self.last_batch.insert(subject, oldest_row_at);
        Some(change)
    }
}
