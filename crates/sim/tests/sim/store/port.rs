//! Implements `Rows` on the simulated store for one process. Network partitions between the process and the
//! store, and most protocol mutations, are injected here.

use std::sync::Arc;
use std::time::Duration;

use bytes::Bytes;
use holdfast_encryption::rows::Encrypted;
use holdfast_store::rows::{
    Batch, BoxFuture, FenceKey, FenceState, Mutation, Page, ReadError, Rows, Slice, Swap, Table, WriteError,
    WriteRejection, fences,
};
use parking_lot::Mutex;

use super::{CIPHER, Store};
use crate::breaks::Break;
use crate::world::Gate;

/// One process's connection to the store.
pub struct Port {
    store: Store,
    cut: Gate,
    /// The time that is added to each response.
    delay: Mutex<Duration>,
    /// The previous fence check's key and result, for `Break::LookTooEarly`.
    previous_check: Arc<Mutex<Option<(FenceKey, FenceState)>>>,
    /// The newest incarnation that this process has tried to fence.
    newest: Mutex<u64>,
}

impl Port {
    pub fn new(store: &Store) -> Arc<Self> {
        Arc::new(Self {
            store: store.clone(),
            cut: Gate::default(),
            delay: Mutex::default(),
            previous_check: Arc::default(),
            newest: Mutex::default(),
        })
    }

    /// The store as a node sees it.
    pub fn rows(self: &Arc<Self>) -> Arc<dyn Rows> {
        Encrypted::around(self.clone(), CIPHER.clone())
    }

    /// Starts or ends a partition that withholds all responses.
    pub fn cut(&self, off: bool) {
        self.cut.shut(off);
    }

    pub fn slow_down(&self, by: Duration) {
        *self.delay.lock() = by;
    }

    /// Delays a response until the partition ends.
    fn back<T: Send + 'static>(&self, answer: BoxFuture<T>) -> BoxFuture<T> {
        let cut = self.cut.clone();
        let (world, delay) = (self.store.0.world.clone(), *self.delay.lock());
        Box::pin(async move {
            let answer = answer.await;
            if !delay.is_zero() {
                world.sleep(delay).await;
            }
            cut.passes().await;
            answer
        })
    }

    fn breaks(&self, what: Break) -> bool {
        self.store.0.breaks.is(what)
    }

    /// Whether the store waits for this row to be stored before it confirms the write. Always true unless a
    /// `Break` is active.
    fn counts(&self, mutation: &Mutation) -> bool {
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
            Table::Heads => !self.breaks(Break::CutNotAwaited),
            Table::Journal => !self.breaks(Break::RowsNotAwaited),
            Table::ActiveSessions => !self.breaks(Break::ListNotAwaited),
            Table::Records => !self.breaks(Break::RecordNotAwaited),
            _ => true,
        }
    }

    /// Randomly delays or drops rows that the writer does not wait for.
    fn send_late(&self, batch: Batch) {
        let store = self.store.clone();
        let rng = &self.store.0.rng;
        if batch.mutations.is_empty() || rng.happens(500) {
            return;
        }
        let wait = Duration::from_millis(rng.between(50, 10_000));
        self.store.0.world.after(wait, move || drop(store.send(batch)));
    }

    fn fence_checks(&self, of: FenceKey) -> BoxFuture<Result<FenceState, ReadError>> {
        let partition = fences::partition(of);
        let from = Bytes::new();
        let limit = 10_000;
        let bytes = usize::MAX;
        let slice = Slice { table: Table::Fences, partition, from, to: None, limit, bytes, reverse: false };
        let page = self.store.fetch(slice);
        let store = self.store.clone();
        Box::pin(async move {
            let rows = page.await?.rows;
            let is_one = |number: u64| rows.iter().any(|row| row.clustering == fences::clustering(number));
            if is_one(0) || is_one(of.number) {
                store.witness(|witness| witness.fence_found());
                return Ok(FenceState::Fenced);
            }
            Ok(FenceState::Clean)
        })
    }

    /// Mutation: returns the previous check's result, as if this one had begun too early.
    fn stale_fence_check(&self, of: FenceKey) -> BoxFuture<Result<FenceState, ReadError>> {
        let fence_checks = self.fence_checks(of);
        let previous_check = self.previous_check.clone();
        Box::pin(async move {
            let now = fence_checks.await?;
            let before = previous_check.lock().replace((of, now));
            Ok(before.filter(|(incarnation, _)| *incarnation == of).map_or(now, |(_, checked_at)| checked_at))
        })
    }
}

impl Rows for Port {
    fn admits(&self) -> Option<WriteRejection> {
        None
    }

    fn write(&self, batch: Batch) -> BoxFuture<Result<(), WriteError>> {
        let Batch { mutations } = batch;
        let (mutations, late) = mutations.into_iter().partition(|mutation| self.counts(mutation));
        self.send_late(Batch { mutations: late });
        self.back(self.store.send(Batch { mutations }))
    }

    fn read(&self, slice: Slice) -> BoxFuture<Result<Page, ReadError>> {
        if slice.table == Table::Records && self.breaks(Break::RecordNotLookedFor) && slice.limit == 1 {
            return Box::pin(async { Ok(Page::default()) });
        }
        self.back(self.store.fetch(slice))
    }

    fn check_fence(&self, of: FenceKey) -> BoxFuture<Result<FenceState, ReadError>> {
        if self.breaks(Break::NoLook) {
            let pause = self.store.0.world.sleep(Duration::from_micros(200));
            return Box::pin(async move {
                pause.await;
                Ok(FenceState::Clean)
            });
        }
        if self.breaks(Break::LookTooEarly) {
            return self.back(self.stale_fence_check(of));
        }
        self.back(self.fence_checks(of))
    }

    fn fence(&self, of: FenceKey) -> BoxFuture<Result<(), WriteError>> {
        let batch = Batch { mutations: fences::mutations(of) };
        let is_newest = {
            let mut newest = self.newest.lock();
            *newest = of.number.max(*newest);
            of.number == *newest
        };
        if self.breaks(Break::NoFence) || (self.breaks(Break::OneFenceOnly) && !is_newest) {
            return Box::pin(async { Ok(()) });
        }
        if self.breaks(Break::FenceNotAwaited) {
            self.send_late(batch);
            return Box::pin(async { Ok(()) });
        }
        let stored = self.store.send(batch);
        if self.breaks(Break::FencesVanish) {
            self.store.forget_fences();
        }
        self.back(stored)
    }

    fn compare_and_set(
        &self,
        table: Table,
        (partition, clustering): (Bytes, Bytes),
        expected: Option<Bytes>,
        value: Bytes,
    ) -> BoxFuture<Result<Swap, WriteError>> {
        let store = self.store.clone();
        self.back(Box::pin(async move { store.claims(table, partition, clustering, expected, value).await }))
    }
}
