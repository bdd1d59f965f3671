//! The ledger lists the stored files that may need to be deleted later: uploads whose outcome is not known
//! yet, and files with a retention period. The ledger is kept in the conversation store, so a sweep (the
//! cleanup job) never has to list a bucket. Each of the two kinds of entry has one partition per day. The
//! entries contain no file names.

use bytes::Bytes;
use holdfast_base::limits;
use holdfast_base::types::{SessionId, Time};
use holdfast_store::journal::claim::IMMUTABLE_TIMESTAMP;
use holdfast_store::journal::record::index_partition;
use holdfast_store::rows::{Mutation, Slice, Table};

use crate::retrying_store::RetryingStore;
use crate::{FileCopy, FilesError};

const DAY_MS: u64 = 86_400_000;

/// Why a file is listed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum CleanupReason {
    /// The upload has started. An event may or may not refer to the file.
    UploadStarted,
    /// An event refers to the file. The file is due for deletion at [`LedgerEntry::at`].
    Expires,
}

/// An entry of the ledger.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct LedgerEntry {
    pub copy: FileCopy,
    /// When the upload started, or when the file is due for deletion.
    pub at: Time,
    pub reason: CleanupReason,
}

/// The lists of files that need cleanup.
#[derive(Clone)]
pub struct Ledger {
    rows: RetryingStore,
}

impl Ledger {
    /// A ledger in this store.
    #[must_use]
    pub fn new(rows: RetryingStore) -> Self {
        Self { rows }
    }

    pub(super) async fn begin(&self, copy: FileCopy, at: Time) -> Result<LedgerEntry, FilesError> {
        let entry = LedgerEntry { copy, at, reason: CleanupReason::UploadStarted };
        self.put(&entry).await.map(|()| entry)
    }

    /// Removes the entry `entry`. Call this once an event is known to refer to the file. If the file has a
    /// retention period (`retention_ms`, in milliseconds), an entry for the file's deletion is added first.
    pub(super) async fn mark_referenced(
        &self,
        entry: &LedgerEntry,
        retention_ms: Option<u64>,
    ) -> Result<(), FilesError> {
        if let Some(retention_ms) = retention_ms {
            self.put(&LedgerEntry {
                at: entry.at.plus(retention_ms),
                reason: CleanupReason::Expires,
                ..*entry
            })
            .await?;
        }
        self.remove(entry).await
    }

    /// Removes an entry.
    ///
    /// # Errors
    /// The store does not confirm the deletion.
    pub async fn remove(&self, entry: &LedgerEntry) -> Result<(), FilesError> {
        self.delete_row(entry.row_key()).await
    }

    async fn delete_row(&self, (partition, clustering): (Bytes, Bytes)) -> Result<(), FilesError> {
        // Every row is written with the timestamp `IMMUTABLE_TIMESTAMP`, so a delete with the next timestamp always
        // wins.
        let timestamp = IMMUTABLE_TIMESTAMP + 1;
        self.rows
            .write(Mutation::Delete { table: Table::RecordIndex, partition, clustering, timestamp })
            .await
    }

    /// Hides a file that is under a legal hold, and postpones its deletion.
    pub(super) async fn hide(&self, entry: &LedgerEntry, until: Time) -> Result<(), FilesError> {
        self.put_row(hidden_marker_key(entry.copy)).await?;
        let postponed = LedgerEntry { at: until, reason: CleanupReason::Expires, ..*entry };
        self.put(&postponed).await?;
        if postponed == *entry { Ok(()) } else { self.remove(entry).await }
    }

    pub(super) async fn is_hidden(&self, copy: FileCopy) -> Result<bool, FilesError> {
        let (partition, from) = hidden_marker_key(copy);
        let table = Table::RecordIndex;
        let bytes = limits::STORE_PAGE_BYTES;
        let slice = Slice { table, partition, from, to: None, limit: 1, bytes_max: bytes, reverse: false };
        Ok(!self.rows.read(slice).await?.rows.is_empty())
    }

    pub(super) async fn remove_hidden_marker(&self, copy: FileCopy) -> Result<(), FilesError> {
        self.delete_row(hidden_marker_key(copy)).await
    }

    async fn put(&self, entry: &LedgerEntry) -> Result<(), FilesError> {
        self.put_row(entry.row_key()).await
    }

    async fn put_row(&self, (partition, clustering): (Bytes, Bytes)) -> Result<(), FilesError> {
        let value = Bytes::from_static(&[1]);
        let timestamp = IMMUTABLE_TIMESTAMP;
        self.rows
            .write(Mutation::Put { table: Table::RecordIndex, partition, clustering, value, timestamp })
            .await
    }

    /// The entries from the start of the day of `at`, up to and including `at`.
    pub(super) async fn due_entries(
        &self,
        reason: CleanupReason,
        at: Time,
    ) -> Result<Vec<LedgerEntry>, FilesError> {
        let mut from = Bytes::new();
        let mut all = Vec::new();
        loop {
            let slice = Slice {
                table: Table::RecordIndex,
                partition: partition(reason, at),
                from,
                to: Some(Bytes::copy_from_slice(&at.plus(1).0.to_be_bytes())),
                limit: 1_000,
                bytes_max: limits::STORE_PAGE_BYTES,
                reverse: false,
            };
            let page = self.rows.read(slice).await?;
            all.extend(page.rows.iter().filter_map(|row| parse(reason, &row.clustering)));
            match page.rows.last() {
                Some(last) if page.has_more => from = [&last.clustering[..], &[0]].concat().into(),
                _ => return Ok(all),
            }
        }
    }
}

impl LedgerEntry {
    fn row_key(&self) -> (Bytes, Bytes) {
        let key = [&self.at.0.to_be_bytes()[..], &self.copy.session.0, &self.copy.key.to_be_bytes()].concat();
        (partition(self.reason, self.at), key.into())
    }
}

/// The row that marks a file as hidden. Each such row has its own partition.
fn hidden_marker_key(FileCopy { session, key }: FileCopy) -> (Bytes, Bytes) {
    (index_partition("files:hidden", &format!("{session}/{key:032x}")), Bytes::from_static(&[0]))
}

fn partition(reason: CleanupReason, at: Time) -> Bytes {
    let name = match reason {
        CleanupReason::UploadStarted => "files:begun",
        CleanupReason::Expires => "files:until",
    };
    index_partition(name, &(at.0 / DAY_MS).to_string())
}

fn parse(reason: CleanupReason, key: &[u8]) -> Option<LedgerEntry> {
    let (at, rest) = key.split_first_chunk::<8>()?;
    let (session, key) = rest.split_first_chunk::<16>()?;
    let key = u128::from_be_bytes(key.try_into().ok()?);
    Some(LedgerEntry {
        copy: FileCopy { session: SessionId(*session), key },
        at: Time(u64::from_be_bytes(*at)),
        reason,
    })
}
