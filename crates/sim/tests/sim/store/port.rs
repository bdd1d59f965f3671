//! Implements `Rows` on the simulated store for one process. Network partitions between the process and the
//! store, and most protocol mutations, are injected here.

use std::sync::Arc;
use std::time::Duration;

use bytes::Bytes;
use holdfast_encryption::rows::EncryptedRows;
use holdfast_store::rows::{
    Batch, BoxFuture, FenceKey, FenceState, Mutation, Page, ReadError, Rows, Slice, SwapOutcome, Table,
    WriteError, WriteRejection, fences,
};
use parking_lot::Mutex;

use super::{CIPHER, Store};
use crate::breaks::Break;
use crate::world::Gate;

pub struct StoreLink {
    store: Store,
    partition: Gate,
    response_delay: Mutex<Duration>,
    /// The previous fence check's key and result, for `Break::StaleFenceCheck`.
    previous_check: Arc<Mutex<Option<(FenceKey, FenceState)>>>,
    /// The newest incarnation that this process has tried to fence.
    newest_fenced: Mutex<u64>,
}

impl StoreLink {
    pub fn new(store: &Store) -> Arc<Self> {
        Arc::new(Self {
            store: store.clone(),
            partition: Gate::default(),
            response_delay: Mutex::default(),
            previous_check: Arc::default(),
            newest_fenced: Mutex::default(),
        })
    }

    /// The store as a node sees it.
    pub fn rows(self: &Arc<Self>) -> Arc<dyn Rows> {
        EncryptedRows::wrap(self.clone(), CIPHER.clone())
    }

    /// Starts or ends a partition that withholds all responses.
    pub fn set_partitioned(&self, is_partitioned: bool) {
        self.partition.set_closed(is_partitioned);
    }

    pub fn slow_down(&self, delay: Duration) {
        *self.response_delay.lock() = delay;
    }

    /// Delays a response until the partition ends.
    fn when_connected<T: Send + 'static>(&self, response: BoxFuture<T>) -> BoxFuture<T> {
        let partition = self.partition.clone();
        let (world, delay) = (self.store.0.world.clone(), *self.response_delay.lock());
        Box::pin(async move {
            let response = response.await;
            if !delay.is_zero() {
                world.sleep(delay).await;
            }
            partition.until_open().await;
            response
        })
    }

    fn has_break(&self, kind: Break) -> bool {
        self.store.0.breaks.is(kind)
    }

    /// Whether the store waits for this row to be stored before it confirms the write. Always true unless a
    /// `Break` is active.
    fn is_awaited(&self, mutation: &Mutation) -> bool {
        let table = match mutation {
            Mutation::Put { table, clustering, .. } => {
                if *table == Table::Heads && clustering.is_empty() {
                    return true;
                }
                *table
            }
            Mutation::Delete { .. } | Mutation::DeletePartition { .. } => return true,
        };
        match table {
            Table::Heads => !self.has_break(Break::EpochStartNotAwaited),
            Table::Journal => !self.has_break(Break::RowsNotAwaited),
            Table::ActiveSessions => !self.has_break(Break::ListNotAwaited),
            Table::Records => !self.has_break(Break::RecordNotAwaited),
            _ => true,
        }
    }

    /// Randomly delays or drops rows that the writer does not wait for.
    fn send_late(&self, batch: Batch) {
        let store = self.store.clone();
        let rng = &self.store.0.rng;
        if batch.mutations.is_empty() || rng.per_mille(500) {
            return;
        }
        let wait = Duration::from_millis(rng.between(50, 10_000));
        self.store.0.world.run_after(wait, move || drop(store.send_write(batch)));
    }

    fn read_fence_state(&self, fence_key: FenceKey) -> BoxFuture<Result<FenceState, ReadError>> {
        let partition = fences::partition(fence_key);
        let from = Bytes::new();
        let limit = 10_000;
        let bytes = usize::MAX;
        let slice = Slice {
            table: Table::Fences,
            partition,
            from,
            to: None,
            limit,
            bytes_max: bytes,
            reverse: false,
        };
        let page = self.store.quorum_read(slice);
        let store = self.store.clone();
        Box::pin(async move {
            let rows = page.await?.rows;
            let is_one = |number: u64| rows.iter().any(|row| row.clustering == fences::clustering(number));
            if is_one(0) || is_one(fence_key.number) {
                store.with_witness(|witness| witness.record_fence_found());
                return Ok(FenceState::Fenced);
            }
            Ok(FenceState::Clean)
        })
    }

    /// Mutation: returns the previous check's result, as if this one had begun too early.
    fn stale_fence_check(&self, fence_key: FenceKey) -> BoxFuture<Result<FenceState, ReadError>> {
        let fence_checks = self.read_fence_state(fence_key);
        let previous_check = self.previous_check.clone();
        Box::pin(async move {
            let now = fence_checks.await?;
            let before = previous_check.lock().replace((fence_key, now));
            Ok(before
                .filter(|(incarnation, _)| *incarnation == fence_key)
                .map_or(now, |(_, checked_at)| checked_at))
        })
    }
}

impl Rows for StoreLink {
    fn input_rejection(&self) -> Option<WriteRejection> {
        None
    }

    fn write(&self, batch: Batch) -> BoxFuture<Result<(), WriteError>> {
        let Batch { mutations } = batch;
        let (mutations, late) = mutations.into_iter().partition(|mutation| self.is_awaited(mutation));
        self.send_late(Batch { mutations: late });
        self.when_connected(self.store.send_write(Batch { mutations }))
    }

    fn read(&self, slice: Slice) -> BoxFuture<Result<Page, ReadError>> {
        if slice.table == Table::Records && self.has_break(Break::RecordNotRead) && slice.limit == 1 {
            return Box::pin(async { Ok(Page::default()) });
        }
        self.when_connected(self.store.quorum_read(slice))
    }

    fn check_fence(&self, fence_key: FenceKey) -> BoxFuture<Result<FenceState, ReadError>> {
        if self.has_break(Break::NoFenceCheck) {
            let pause = self.store.0.world.sleep(Duration::from_micros(200));
            return Box::pin(async move {
                pause.await;
                Ok(FenceState::Clean)
            });
        }
        if self.has_break(Break::StaleFenceCheck) {
            return self.when_connected(self.stale_fence_check(fence_key));
        }
        self.when_connected(self.read_fence_state(fence_key))
    }

    fn fence(&self, fence_key: FenceKey) -> BoxFuture<Result<(), WriteError>> {
        let batch = Batch { mutations: fences::mutations(fence_key) };
        let is_newest = {
            let mut newest = self.newest_fenced.lock();
            *newest = fence_key.number.max(*newest);
            fence_key.number == *newest
        };
        if self.has_break(Break::NoFence) || (self.has_break(Break::OneFenceOnly) && !is_newest) {
            return Box::pin(async { Ok(()) });
        }
        if self.has_break(Break::FenceNotAwaited) {
            self.send_late(batch);
            return Box::pin(async { Ok(()) });
        }
        let stored = self.store.send_write(batch);
        if self.has_break(Break::FencesVanish) {
            self.store.expire_fences();
        }
        self.when_connected(stored)
    }

    fn compare_and_set(
        &self,
        table: Table,
        (partition, clustering): (Bytes, Bytes),
        expected: Option<Bytes>,
        value: Bytes,
    ) -> BoxFuture<Result<SwapOutcome, WriteError>> {
        let store = self.store.clone();
        self.when_connected(Box::pin(async move {
            store.compare_and_set(table, partition, clustering, expected, value).await
        }))
    }
}
