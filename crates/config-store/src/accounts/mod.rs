//! Stored state of staff accounts, in partitions of the `config` table.

pub mod bindings;
pub mod preferences;
pub mod revocations;
pub mod security;

use bytes::Bytes;
use holdfast_shard_api::RequestError;
use holdfast_store::rows::{ReadError, Rows, Slice, Swap, Table, WriteError, WriteRejection};

/// The maximum number of attempts at a compare-and-set that conflicts with other nodes.
pub(super) const ATTEMPTS: usize = 20;
/// The error when every attempt conflicts.
pub(super) const CONTENDED: RequestError = RequestError::Busy { retry_ms: 1_000 };

/// One row of the `config` table.
struct Cell {
    partition: Bytes,
    key: Bytes,
}

impl Cell {
    /// The only row of a partition.
    fn single(partition: impl Into<Bytes>) -> Self {
        Self::numbered(partition, 0)
    }

    fn numbered(partition: impl Into<Bytes>, number: u8) -> Self {
        Self { partition: partition.into(), key: vec![number].into() }
    }

    fn slice(&self) -> Slice {
        Slice {
            table: Table::Config,
            partition: self.partition.clone(),
            from: self.key.clone(),
            to: Some([&self.key[..], &[0]].concat().into()),
            limit: 1,
            bytes: usize::MAX,
            reverse: false,
        }
    }

    async fn read(&self, rows: &dyn Rows) -> Result<Option<Bytes>, ReadError> {
        Ok(rows.read(self.slice()).await?.rows.pop().map(|row| row.value))
    }

    /// Compare-and-set; `false` if the row does not hold `old`.
    async fn swap(&self, rows: &dyn Rows, old: Option<Bytes>, new: Vec<u8>) -> Result<bool, RequestError> {
        let key = (self.partition.clone(), self.key.clone());
        swapped(rows.compare_and_set(Table::Config, key, old, new.into()).await)
    }
}

/// Whether a compare-and-set won.
pub(super) fn swapped(result: Result<Swap, WriteError>) -> Result<bool, RequestError> {
    match result {
        Ok(swap) => Ok(swap == Swap::Won),
        Err(WriteError::Unknown(_)) => Err(RequestError::Unknown),
        Err(WriteError::Rejected(WriteRejection::Full)) => Err(RequestError::Full),
        Err(WriteError::Rejected(WriteRejection::Busy)) => Err(CONTENDED),
        Err(WriteError::Rejected(WriteRejection::Closing)) => Err(RequestError::Closing),
    }
}

/// Logs why a row could not be read; the client is asked to retry.
pub(super) fn unreadable(error: impl std::fmt::Display) -> RequestError {
    tracing::warn!(%error, "cannot read stored sign-in state");
    RequestError::Unknown
}
