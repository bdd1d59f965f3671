//! Reads a range of the feed once, and deletes expired partitions.

use bytes::Bytes;
use holdfast_base::limits;
use holdfast_base::types::Time;

use super::row::{PARTITION_SPAN_MS, partition, time_key};
use super::{Change, DAY_MS, FeedCursor, RETENTION_MS};
use crate::journal::keys;
use crate::rows::{Batch, Mutation, ReadError, Rows, Slice, Table, WriteError};

const PARTITIONS_PER_CALL: u64 = DAY_MS / PARTITION_SPAN_MS;

/// The partition of the row that records how far the feed has been deleted.
const EXPIRY_PARTITION: Bytes = Bytes::from_static(b"expiry");

/// One read of all rows in a range of time, oldest first.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FeedScan {
    /// The first clustering key that has not been read. It begins with a time.
    next_key: Bytes,
    until: Time,
}

impl FeedScan {
    /// The rows from `from` up to, but excluding, `until`.
    #[must_use]
    pub fn new(from: Time, until: Time) -> Self {
        Self { next_key: time_key(from), until }
    }

    /// Continues at a [`Self::position`]; `None` if the bytes are not a valid position.
    #[must_use]
    pub fn resume(position: &[u8], until: Time) -> Option<Self> {
        (8..=128)
            .contains(&position.len())
            .then(|| Self { next_key: Bytes::copy_from_slice(position), until })
    }

    /// Where the scan continues.
    #[must_use]
    pub fn position(&self) -> &[u8] {
        &self.next_key
    }

    /// Every row before this time has been returned.
    #[must_use]
    pub fn reached(&self) -> Time {
        keys::wakeup_time(&self.next_key)
    }

    /// Whether the whole range has been read.
    #[must_use]
    pub fn is_finished(&self) -> bool {
        self.reached() >= self.until
    }

    pub(super) fn with_end(&self, until: Time) -> Self {
        Self { next_key: self.next_key.clone(), until }
    }

    /// Up to `limit` further rows. The result may be empty even if the scan is not finished. After an error
    /// the position is unchanged.
    pub async fn next(&mut self, rows: &dyn Rows, limit: usize) -> Result<Vec<Change>, ReadError> {
        let mut scan = self.clone();
        let mut changes = Vec::new();
        for _ in 0..PARTITIONS_PER_CALL {
            if scan.is_finished() || changes.len() >= limit {
                break;
            }
            let at = scan.reached();
            let end = time_key(Time(at.0 - at.0 % PARTITION_SPAN_MS).plus(PARTITION_SPAN_MS).min(scan.until));
            let slice = Slice {
                table: Table::Changes,
                partition: partition(at),
                from: scan.next_key.clone(),
                to: Some(end.clone()),
                limit: (limit - changes.len()).min(limits::STORE_PAGE_ROWS),
                bytes_max: limits::STORE_PAGE_BYTES,
                reverse: false,
            };
            let page = rows.read(slice).await?;
            scan.next_key =
                page.rows.last().filter(|_| page.has_more).map_or(end, |last| key_after(&last.clustering));
            // A row that cannot be decoded comes from a later release.
            changes.extend(page.rows.iter().filter_map(|row| Change::read(row).ok()));
        }
        *self = scan;
        Ok(changes)
    }
}

pub(super) fn key_after(key: &[u8]) -> Bytes {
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

/// Deletes partitions that are older than both [`RETENTION_MS`] and the stored `cursor`, at most one day's worth
/// per call. It records its own progress. The first call only marks where the feed begins, a day before
/// `cursor`.
pub async fn delete_expired(rows: &dyn Rows, cursor: FeedCursor, now: Time) -> Result<(), ExpiryError> {
    let slice = Slice {
        table: Table::Changes,
        partition: EXPIRY_PARTITION,
        from: Bytes::new(),
        to: None,
        limit: 1,
        bytes_max: usize::MAX,
        reverse: false,
    };
    let Some(first) = rows.read(slice).await?.rows.first().map(|row| keys::parse_number(&row.value)) else {
        return record_expiry(rows, cursor.time().0.saturating_sub(DAY_MS) / PARTITION_SPAN_MS).await;
    };
    let end = (now.0.saturating_sub(RETENTION_MS).min(cursor.time().0) / PARTITION_SPAN_MS)
        .min(first + PARTITIONS_PER_CALL);
    if end <= first {
        return Ok(());
    }
    for quarter in first..end {
        let partition = partition(Time(quarter * PARTITION_SPAN_MS));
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
        partition: EXPIRY_PARTITION,
        clustering: Bytes::new(),
        value: Bytes::copy_from_slice(&quarter.to_be_bytes()),
        timestamp: quarter.cast_signed() + 1,
    };
    Ok(rows.write(Batch { mutations: vec![put] }).await?)
}
