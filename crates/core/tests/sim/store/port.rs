//! The store as one process reaches it: the rows port over the quorums. While the process is cut off, nothing comes back. A
//! mutation of the protocol may lie here. Never answers before it must.

use std::sync::Arc;
use std::time::Duration;

use bytes::Bytes;
use holdfast_core::store::rows::{
    Batch, FenceKey, FenceState, Mutation, Page, Pending, ReadError, Refused, Rows, Slice, Swap, Table,
    WriteError, fences,
};
use parking_lot::Mutex;

use super::Store;
use crate::breaks::Break;
use crate::world::Gate;

/// The way of one process to the store.
pub struct Port {
    store: Store,
    cut: Gate,
    /// What the latest look of which life saw, for the mutation that fence checks too early.
    looked: Arc<Mutex<Option<(FenceKey, FenceState)>>>,
    /// The newest incarnation whose fence was asked for.
    newest: Mutex<u64>,
}

impl Port {
    pub fn new(store: &Store) -> Arc<Self> {
        Arc::new(Self {
            store: store.clone(),
            cut: Gate::default(),
            looked: Arc::default(),
            newest: Mutex::default(),
        })
    }

    /// Nothing comes back from now on, or it does again.
    pub fn cut(&self, off: bool) {
        self.cut.shut(off);
    }

    /// The answer, once nothing is between.
    fn back<T: Send + 'static>(&self, answer: Pending<T>) -> Pending<T> {
        let cut = self.cut.clone();
        Box::pin(async move {
            let answer = answer.await;
            cut.passes().await;
            answer
        })
    }

    fn breaks(&self, what: Break) -> bool {
        self.store.0.breaks.is(what)
    }

    /// Whether success must wait for this.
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

    /// What success does not wait for lands late, or never: nobody was told that it is stored.
    fn send_late(&self, batch: Batch) {
        let (store, chance) = (self.store.clone(), &self.store.0.chance);
        if batch.mutations.is_empty() || chance.happens(500) {
            return;
        }
        let wait = Duration::from_millis(chance.between(50, 10_000));
        self.store.0.world.after(wait, move || drop(store.send(batch)));
    }

    fn fence_checks(&self, of: FenceKey) -> Pending<Result<FenceState, ReadError>> {
        let partition = fences::partition(of);
        let (from, limit, bytes) = (Bytes::new(), 10_000, usize::MAX);
        let slice = Slice { table: Table::Fences, partition, from, to: None, limit, bytes, reverse: false };
        let (page, store) = (self.store.fetch(slice), self.store.clone());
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

    /// Answers what the fence check before saw, as if this one had begun then.
    fn looks_early(&self, of: FenceKey) -> Pending<Result<FenceState, ReadError>> {
        let (fence_checks, looked) = (self.fence_checks(of), self.looked.clone());
        Box::pin(async move {
            let now = fence_checks.await?;
            let before = looked.lock().replace((of, now));
            Ok(before.filter(|(life, _)| *life == of).map_or(now, |(_, look)| look))
        })
    }
}

impl Rows for Port {
    fn admits(&self) -> Option<Refused> {
        None
    }

    fn write(&self, batch: Batch) -> Pending<Result<(), WriteError>> {
        let Batch { mutations } = batch;
        let (mutations, late) = mutations.into_iter().partition(|mutation| self.counts(mutation));
        self.send_late(Batch { mutations: late });
        self.back(self.store.send(Batch { mutations }))
    }

    fn read(&self, slice: Slice) -> Pending<Result<Page, ReadError>> {
        if slice.table == Table::Records && self.breaks(Break::RecordNotLookedFor) && slice.limit == 1 {
            return Box::pin(async { Ok(Page::default()) });
        }
        self.back(self.store.fetch(slice))
    }

    fn check_fence(&self, of: FenceKey) -> Pending<Result<FenceState, ReadError>> {
        if self.breaks(Break::NoLook) {
            let pause = self.store.0.world.sleep(Duration::from_micros(200));
            return Box::pin(async move {
                pause.await;
                Ok(FenceState::Clean)
            });
        }
        if self.breaks(Break::LookTooEarly) {
            return self.back(self.looks_early(of));
        }
        self.back(self.fence_checks(of))
    }

    fn fence(&self, of: FenceKey) -> Pending<Result<(), WriteError>> {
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
    ) -> Pending<Result<Swap, WriteError>> {
        let store = self.store.clone();
        self.back(Box::pin(
            async move { store.claims(table, (partition, clustering), (expected, value)).await },
        ))
    }
}
