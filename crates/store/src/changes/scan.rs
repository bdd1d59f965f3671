//! Reads a range of the feed once, and deletes expired partitions.

use bytes::Bytes;
use holdfast_base::limits;
use holdfast_base::types::Time;

use super::row::{QUARTER, partition, time_key};
use super::{Change, DAY, FeedCursor, RETENTION};
use crate::journal::keys;
use crate::rows::{Batch, Mutation, ReadError, Rows, Slice, Table, WriteError};

/// The maximum number of partitions that one call reads or deletes. They cover one day.
const PARTITIONS: u64 = DAY / QUARTER;

/// The partition of the row that records how far the feed has been deleted.
const EXPIRY: Bytes = Bytes::from_static(b"expiry");

/// One read of all rows in a range of time, oldest first.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FeedScan {
    /// The first clustering key that has not been read. It begins with a time.
    from: Bytes,
    until: Time,
}

impl FeedScan {
    /// The rows from `from` up to, but excluding, `until`.
    #[must_use]
    pub fn new(from: Time, until: Time) -> Self {
        Self { from: time_key(from), until }
    }

    /// Continues at a [`Self::position`]; `None` if the bytes are not a valid position.
    #[must_use]
    pub fn resume(position: &[u8], until: Time) -> Option<Self> {
        (8..=128).contains(&position.len()).then(|| Self { from: Bytes::copy_from_slice(position), until })
    }

    /// Where the scan continues.
    #[must_use]
    pub fn position(&self) -> &[u8] {
        &self.from
    }

    /// Every row before this time has been returned.
    #[must_use]
    pub fn reached(&self) -> Time {
        keys::due_of(&self.from)
    }

    /// Whether the whole range has been read.
    #[must_use]
    pub fn is_finished(&self) -> bool {
        self.reached() >= self.until
    }

    /// A copy of this scan with a different end time.
    pub(super) fn until(&self, until: Time) -> Self {
        Self { from: self.from.clone(), until }
    }

    /// Up to `limit` further rows. The result may be empty even if the scan is not finished. After an error
    /// the position is unchanged.
    pub async fn next(&mut self, rows: &dyn Rows, limit: usize) -> Result<Vec<Change>, ReadError> {
        let mut scan = self.clone();
        let mut changes = Vec::new();
        for _ in 0..PARTITIONS {
            if scan.is_finished() || changes.len() >= limit {
                break;
            }
            let at = scan.reached();
            let end = time_key(Time(at.0 - at.0 % QUARTER).plus(QUARTER).min(scan.until));
            let slice = Slice {
                table: Table::Changes,
                partition: partition(at),
                from: scan.from.clone(),
                to: Some(end.clone()),
                limit: (limit - changes.len()).min(limits::STORE_PAGE_ROWS),
                bytes: limits::STORE_PAGE_BYTES,
                reverse: false,
            };
            let page = rows.read(slice).await?;
            scan.from =
                page.rows.last().filter(|_| page.more).map_or(end, |last| successor(&last.clustering));
            // A row that cannot be decoded comes from a later release.
            changes.extend(page.rows.iter().filter_map(|row| Change::read(row).ok()));
        }
        *self = scan;
        Ok(changes)
    }
}

/// The first clustering key after this one.
pub(super) fn successor(key: &[u8]) -> Bytes {
    [key, &[0]].concat().into()
}

/// Expired partitions could not be deleted. The next call repeats the work.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum ExpiryError {
    #[error(transparent)]
    Read(#[from] ReadError),
    #[error(transparent)]
    Write(#[from] WriteError),
}

/// Deletes partitions that are older than both [`RETENTION`] and the stored `cursor`, at most one day's worth
/// per call. It records its own progress. The first call only marks where the feed begins, a day before
/// `cursor`.
pub async fn delete_expired(rows: &dyn Rows, cursor: FeedCursor, now: Time) -> Result<(), ExpiryError> {
    let slice = Slice {
        table: Table::Changes,
        partition: EXPIRY,
        from: Bytes::new(),
        to: None,
        limit: 1,
        bytes: usize::MAX,
        reverse: false,
    };
    let Some(first) = rows.read(slice).await?.rows.first().map(|row| keys::number(&row.value)) else {
        return record_expiry(rows, cursor.time().0.saturating_sub(DAY) / QUARTER).await;
    };
    let end = (now.0.saturating_sub(RETENTION).min(cursor.time().0) / QUARTER).min(first + PARTITIONS);
    if end <= first {
        return Ok(());
    }
    for quarter in first..end {
        let partition = partition(Time(quarter * QUARTER));
        let mutations = vec![Mutation::DeletePartition { table: Table::Changes, partition }];
        rows.write(Batch { mutations }).await?;
    }
    record_expiry(rows, end).await
}

/// Records the first quarter hour that has not been deleted. That number is also the write timestamp, so the
/// stored value never decreases.
async fn record_expiry(rows: &dyn Rows, quarter: u64) -> Result<(), ExpiryError> {
    let put = Mutation::Put {
        table: Table::Changes,
        partition: EXPIRY,
        clustering: Bytes::new(),
        value: Bytes::copy_from_slice(&quarter.to_be_bytes()),
        timestamp: quarter.cast_signed() + 1,
    };
    Ok(rows.write(Batch { mutations: vec![put] }).await?)
}
