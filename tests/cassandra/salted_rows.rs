//! Isolates tests that share a keyspace by prefixing every partition key with a salt. Fences are not salted,
//! because each test uses its own generations.

use std::sync::Arc;

use bytes::Bytes;
use holdfast_store::rows::{
    Batch, BoxFuture, FenceKey, FenceState, Mutation, Page, ReadError, Rows, Slice, Swap, Table, WriteError,
    WriteRejection,
};

/// A view of the store with salted partition keys.
#[derive(Clone)]
pub struct SaltedRows {
    /// The shared store.
    pub store: Arc<dyn Rows>,
    /// The prefix of every partition key.
    pub salt: u128,
}

impl SaltedRows {
    fn salted(&self, partition: &Bytes) -> Bytes {
        [&self.salt.to_be_bytes()[..], partition].concat().into()
    }
}

impl Rows for SaltedRows {
    fn admits(&self) -> Option<WriteRejection> {
        self.store.admits()
    }

    fn write(&self, mut batch: Batch) -> BoxFuture<Result<(), WriteError>> {
        for mutation in &mut batch.mutations {
            let (Mutation::Put { table, partition, .. }
            | Mutation::Delete { table, partition, .. }
            | Mutation::DeletePartition { table, partition }) = mutation;
            if *table != Table::Fences {
                *partition = self.salted(partition);
            }
        }
        self.store.write(batch)
    }

    fn read(&self, slice: Slice) -> BoxFuture<Result<Page, ReadError>> {
        self.store.read(Slice { partition: self.salted(&slice.partition), ..slice })
    }

    fn check_fence(&self, of: FenceKey) -> BoxFuture<Result<FenceState, ReadError>> {
        self.store.check_fence(of)
    }

    fn fence(&self, of: FenceKey) -> BoxFuture<Result<(), WriteError>> {
        self.store.fence(of)
    }

    fn compare_and_set(
        &self,
        table: Table,
        key: (Bytes, Bytes),
        expected: Option<Bytes>,
        value: Bytes,
    ) -> BoxFuture<Result<Swap, WriteError>> {
        self.store.compare_and_set(table, (self.salted(&key.0), key.1), expected, value)
    }
}
