//! Isolates tests that share a keyspace by prefixing every partition key with a salt. Fences are not salted,
//! because each test uses its own generations.

use std::sync::Arc;

use bytes::Bytes;
use holdfast_store::rows::{
    Batch, BoxFuture, Mutation, Page, ReadError, ReadMethod, Rows, RowsLayer, Slice, SwapOutcome, Table,
    WriteError,
};

#[derive(Clone)]
pub struct SaltedRows {
    pub store: Arc<dyn Rows>,
    pub salt: u128,
}

impl SaltedRows {
    fn salted(&self, partition: &Bytes) -> Bytes {
        [&self.salt.to_be_bytes()[..], partition].concat().into()
    }
}

impl RowsLayer for SaltedRows {
    fn inner(&self) -> &dyn Rows {
        &*self.store
    }

    fn on_write(&self, mut batch: Batch) -> BoxFuture<Result<(), WriteError>> {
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

    /// Every read is an ordinary one, which succeeds while a replica is down.
    fn on_read(&self, slice: Slice, _: ReadMethod) -> BoxFuture<Result<Page, ReadError>> {
        self.store.read(Slice { partition: self.salted(&slice.partition), ..slice })
    }

    fn on_compare_and_set(
        &self,
        table: Table,
        key: (Bytes, Bytes),
        expected: Option<Bytes>,
        value: Bytes,
    ) -> BoxFuture<Result<SwapOutcome, WriteError>> {
        self.store.compare_and_set(table, (self.salted(&key.0), key.1), expected, value)
    }
}
