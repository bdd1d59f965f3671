//! Stored state of staff accounts, in partitions of the `config` table.

pub mod bindings;
pub mod preferences;
pub mod revocations;
pub mod security;

use bytes::Bytes;
use holdfast_shard_api::RequestError;
use holdfast_store::rows::{ReadError, Rows, Slice, SwapOutcome, Table, WriteError, WriteRejection};

const CONCURRENT_ACCOUNTS_MAX: usize = 32;
pub(super) const SWAP_ATTEMPTS_MAX: usize = 20;
pub(super) const CONTENTION_ERROR: RequestError = RequestError::Busy { retry_ms: 1_000 };

struct ConfigRow {
    partition: Bytes,
    key: Bytes,
}

impl ConfigRow {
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
            bytes_max: usize::MAX,
            reverse: false,
        }
    }

    async fn read(&self, rows: &dyn Rows) -> Result<Option<Bytes>, ReadError> {
        Ok(rows.read(self.slice()).await?.rows.pop().map(|row| row.value))
    }

    /// Compare-and-set; `false` if the row does not hold `old`.
    async fn swap(&self, rows: &dyn Rows, old: Option<Bytes>, new: Vec<u8>) -> Result<bool, RequestError> {
        let key = (self.partition.clone(), self.key.clone());
        did_swap(rows.compare_and_set(Table::Config, key, old, new.into()).await)
    }
}

pub(super) fn did_swap(result: Result<SwapOutcome, WriteError>) -> Result<bool, RequestError> {
    match result {
        Ok(swap) => Ok(swap == SwapOutcome::Won),
        Err(WriteError::Unknown(_)) => Err(RequestError::Unknown),
        Err(WriteError::Rejected(WriteRejection::Full)) => Err(RequestError::StoreFull),
        Err(WriteError::Rejected(WriteRejection::Busy)) => Err(CONTENTION_ERROR),
        Err(WriteError::Rejected(WriteRejection::Closing)) => Err(RequestError::Closing),
    }
}

/// Logs why a row could not be read; the client is asked to retry.
pub(super) fn unreadable_error(error: impl std::fmt::Display) -> RequestError {
    tracing::warn!(%error, "cannot read stored sign-in state");
    RequestError::Unknown
}
