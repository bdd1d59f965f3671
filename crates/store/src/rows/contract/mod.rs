//! Black-box checks that every implementation of [`Rows`] must pass. A failed check panics.
//!
//! The contract leaves three things unspecified: the order of concurrent writes, a write to a partition whose
//! deletion has begun, and an older write that arrives after a delete.

use std::sync::Arc;

use bytes::Bytes;

use super::{Batch, Mutation, Page, Row, Rows, Slice, Table, WriteError};

pub mod claims;
pub mod load;
pub mod slices;
pub mod timestamps;

/// Attempts per operation, because a loaded store on a busy machine may time out.
const ATTEMPTS_MAX: usize = 10;

/// The fixture: a store, and a key prefix that isolates this run.
#[derive(Clone)]
pub struct Fixture {
    pub rows: Arc<dyn Rows>,
    /// The prefix of every key. Each run on a shared store needs a new one.
    pub key_prefix: String,
}

/// Runs all checks in sequence.
pub async fn run_all(fixture: &Fixture) {
    slices::order(fixture).await;
    slices::bounds(fixture).await;
    slices::limits(fixture).await;
    slices::reverse(fixture).await;
    slices::empty_keys(fixture).await;
    slices::partitions_are_isolated(fixture).await;
    slices::big_values(fixture).await;
    slices::partition_delete(fixture).await;
    timestamps::higher_timestamp_wins(fixture).await;
    timestamps::equal_timestamps(fixture).await;
    timestamps::writes_are_idempotent(fixture).await;
    claims::swap_needs_expected_value(fixture).await;
    claims::one_swap_wins(fixture).await;
    claims::fences(fixture).await;
    load::read_your_writes(fixture).await;
    load::many_writers(fixture).await;
    load::many_readers(fixture).await;
}

impl std::fmt::Debug for Fixture {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_struct("Fixture").field("salt", &self.key_prefix).finish_non_exhaustive()
    }
}

impl Fixture {
    /// A partition key of this run.
    #[must_use]
    pub fn partition(&self, name: &str) -> Bytes {
        format!("{}/{name}", self.key_prefix).into()
    }

    /// Writes a batch, retrying unknown outcomes. Panics if it is not stored.
    pub async fn write(&self, mutations: Vec<Mutation>) {
        let mut stored = Err(WriteError::Unknown(String::new()));
        for _ in 0..ATTEMPTS_MAX {
            stored = self.rows.write(Batch { mutations: mutations.clone() }).await;
            if !matches!(stored, Err(WriteError::Unknown(_))) {
                break;
            }
        }
        assert_eq!(stored, Ok(()), "a write to a healthy store should succeed");
    }

    /// Reads a slice, retrying errors. Panics if all attempts fail.
    pub async fn read(&self, slice: Slice) -> Page {
        let mut failed = None;
        for _ in 0..ATTEMPTS_MAX {
            match self.rows.read(slice.clone()).await {
                Ok(page) => return page,
                Err(error) => failed = Some(error),
            }
        }
        panic!("a read failed on a healthy store: {failed:?}")
    }

    /// All rows of a partition.
    pub async fn rows_of(&self, table: Table, partition: &Bytes) -> Vec<Row> {
        let page = self.read(whole_partition(table, partition)).await;
        assert!(!page.has_more, "the whole partition should fit in one page");
        page.rows
    }
}

/// The slice that reads a whole partition.
#[must_use]
pub fn whole_partition(table: Table, partition: &Bytes) -> Slice {
    Slice {
        table,
        partition: partition.clone(),
        from: Bytes::new(),
        to: None,
        limit: 10_000,
        bytes_max: 64 << 20,
        reverse: false,
    }
}

/// A put with timestamp 1.
#[must_use]
pub fn put(table: Table, partition: &Bytes, clustering: &[u8], value: &[u8]) -> Mutation {
    put_at(table, partition, clustering, (value, 1))
}

/// A put of a value with its timestamp.
#[must_use]
pub fn put_at(table: Table, partition: &Bytes, clustering: &[u8], stamped: (&[u8], i64)) -> Mutation {
    Mutation::Put {
        table,
        partition: partition.clone(),
        clustering: Bytes::copy_from_slice(clustering),
        value: Bytes::copy_from_slice(stamped.0),
        timestamp: stamped.1,
    }
}

/// A delete of one row.
#[must_use]
pub fn delete_at(table: Table, partition: &Bytes, clustering: &[u8], timestamp: i64) -> Mutation {
    Mutation::Delete {
        table,
        partition: partition.clone(),
        clustering: Bytes::copy_from_slice(clustering),
        timestamp,
    }
}

/// A row, for comparisons.
#[must_use]
pub fn row(clustering: &[u8], value: &[u8]) -> Row {
    Row { clustering: Bytes::copy_from_slice(clustering), value: Bytes::copy_from_slice(value) }
}
