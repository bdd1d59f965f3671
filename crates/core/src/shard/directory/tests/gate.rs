//! A store that holds back the directory's writes after a given number, and lets them arrive late.

use std::sync::Arc;

use bytes::Bytes;
use parking_lot::Mutex;

use crate::runtime::watch;
use crate::store::contacts::keys::LINK;
use crate::store::rows::embedded::Embedded;
use crate::store::rows::{
    Batch, FenceKey, FenceState, Mutation, Page, Pending, ReadError, Refused, Rows, Slice, Swap, Table,
    WriteError,
};

pub(super) struct Gate {
    store: Arc<Embedded>,
    /// The writes that may still pass; `None` for all.
    allowed: watch::Sender<Option<usize>>,
    held: Mutex<Vec<Batch>>,
}

impl Gate {
    pub(super) fn new(store: Arc<Embedded>) -> Arc<Self> {
        Arc::new(Self { store, allowed: watch::channel(None).0, held: Mutex::default() })
    }

    pub(super) fn allow(&self, writes: usize) {
        self.allowed.send_replace(Some(writes));
    }

    /// Completes when a write is held back.
    pub(super) async fn holds(&self) {
        super::eventually(async || self.held.lock().first().map(drop)).await;
    }

    /// Stores what was held back, even if its writer has ended, and lets the writer continue.
    pub(super) async fn open(&self) {
        let held = std::mem::take(&mut *self.held.lock());
        for batch in held {
            self.store.write(batch).await.unwrap();
        }
        self.allowed.send_replace(None);
    }
}

fn is_of_directory(mutation: &Mutation) -> bool {
    match mutation {
        Mutation::Put { table: Table::RecordHeads, clustering, .. } => *clustering == LINK,
        Mutation::Put { table, .. } | Mutation::Delete { table, .. } => *table == Table::Contacts,
        Mutation::DeletePartition { .. } => false,
    }
}

impl Rows for Gate {
    fn write(&self, batch: Batch) -> Pending<Result<(), WriteError>> {
        let allowed = self.allowed.borrow().filter(|_| batch.mutations.iter().any(is_of_directory));
        match allowed {
            Some(0) => {
                self.held.lock().push(batch);
                let mut allowed = self.allowed.subscribe();
                Box::pin(async move {
                    let opened = allowed.wait_for(Option::is_none).await.map(drop);
                    opened.map_err(|error| WriteError::Unknown(error.to_string()))
                })
            }
            Some(left) => {
                self.allow(left - 1);
                self.store.write(batch)
            }
            None => self.store.write(batch),
        }
    }

    fn admits(&self) -> Option<Refused> {
        self.store.admits()
    }

    fn read(&self, slice: Slice) -> Pending<Result<Page, ReadError>> {
        self.store.read(slice)
    }

    fn check_fence(&self, of: FenceKey) -> Pending<Result<FenceState, ReadError>> {
        self.store.check_fence(of)
    }

    fn fence(&self, of: FenceKey) -> Pending<Result<(), WriteError>> {
        self.store.fence(of)
    }

    fn compare_and_set(
        &self,
        table: Table,
        key: (Bytes, Bytes),
        expected: Option<Bytes>,
        value: Bytes,
    ) -> Pending<Result<Swap, WriteError>> {
        self.store.compare_and_set(table, key, expected, value)
    }
}
