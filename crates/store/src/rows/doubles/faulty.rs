//! A store wrapper for tests that counts calls, and injects failures and delays.

use std::future::ready;
use std::sync::Arc;

use bytes::Bytes;
use parking_lot::Mutex;
use tokio::sync::watch;

use crate::rows::{
    Batch, BoxFuture, FenceKey, FenceState, Mutation, Page, ReadError, Rows, Slice, SwapOutcome, Table,
    WriteError, WriteRejection,
};

/// What happens to a write.
#[derive(Clone, Copy, Debug)]
pub enum Fault {
    /// It is not stored, and its outcome is reported as unknown.
    Fail,
    /// It is stored, but its outcome is reported as unknown.
    LoseResponse,
    /// It waits for [`FaultyRows::release`].
    Hold,
}

#[derive(Default)]
struct State {
    /// How many more writes succeed, and the fault that applies to later ones.
    fault: Option<(usize, Fault)>,
    reads_until_failure: Option<usize>,
    is_full: bool,
    reads: Vec<Slice>,
    written: Vec<Mutation>,
    fence_checks: usize,
    swap_count: usize,
    committed_reads: usize,
    /// The number of the compare-and-set whose response never arrives.
    hanging_swap: Option<usize>,
    read_delay: Option<fn() -> BoxFuture<()>>,
}

/// One client's connection to a store.
pub struct FaultyRows<R: ?Sized = dyn Rows> {
    pub inner: Arc<R>,
    /// Faults apply only to batches in which a mutation matches this predicate.
    fault_filter: fn(&Mutation) -> bool,
    state: Mutex<State>,
    held: watch::Sender<Vec<Batch>>,
}

impl<R: Rows + ?Sized> FaultyRows<R> {
    /// Forwards every call to `inner` until a fault is set.
    pub fn new(inner: Arc<R>) -> Self {
        Self { inner, fault_filter: |_| true, state: Mutex::default(), held: watch::Sender::default() }
    }

    /// Restricts faults to some writes. The others are always forwarded, and are not counted.
    #[must_use]
    pub fn with_fault_filter(self, filter: fn(&Mutation) -> bool) -> Self {
        Self { fault_filter: filter, ..self }
    }

    /// Lets `passing` more writes succeed, and applies the fault to all later ones.
    pub fn fault_after_writes(&self, passing: usize, fault: Fault) {
        self.state.lock().fault = Some((passing, fault));
    }

    /// Lets `passing` more reads succeed, and fails the next one.
    pub fn fail_read_after(&self, passing: usize) {
        self.state.lock().reads_until_failure = Some(passing);
    }

    /// Lets `passing` more compare-and-set operations complete. The next one is applied but never returns, as
    /// if its writer were killed.
    pub fn hang_swap_after(&self, passing: usize) {
        let mut state = self.state.lock();
        state.hanging_swap = Some(state.swap_count + passing);
    }

    /// Delays every read. On a paused clock, a test can then derive the number of sequential reads from the
    /// elapsed time.
    pub fn delay_reads(&self, delay: Option<fn() -> BoxFuture<()>>) {
        self.state.lock().read_delay = delay;
    }

    /// The number of fence checks so far.
    pub fn fence_checks(&self) -> usize {
        self.state.lock().fence_checks
    }

    /// The number of reads so far that avoided Paxos.
    pub fn committed_reads(&self) -> usize {
        self.state.lock().committed_reads
    }

    /// The number of compare-and-set operations so far.
    pub fn swaps(&self) -> usize {
        self.state.lock().swap_count
    }

    /// Simulates a full store, which rejects new input. Writes still succeed, because a full store has space
    /// reserved for them.
    pub fn simulate_full(&self) {
        self.state.lock().is_full = true;
    }

    /// Ends all faults. Held writes stay held.
    pub fn clear_faults(&self) {
        let mut state = self.state.lock();
        (state.fault, state.reads_until_failure, state.is_full) = (None, None, false);
    }

    /// The writes that are held.
    pub fn held_writes(&self) -> Vec<Batch> {
        self.held.borrow().clone()
    }

    /// Completes when a write is held.
    pub async fn wait_until_held(&self) {
        self.held.subscribe().wait_for(|held| !held.is_empty()).await.expect("`self` keeps the channel open");
    }

    /// Ends all faults, stores the held writes (even if their callers were canceled), and wakes the callers.
    pub async fn release(&self) {
        self.clear_faults();
        for batch in self.held_writes() {
            self.inner.write(batch).await.expect("the inner store accepts writes");
        }
        self.held.send_replace(Vec::new());
    }

    /// The reads since the last call.
    pub fn take_reads(&self) -> Vec<Slice> {
        std::mem::take(&mut self.state.lock().reads)
    }

    /// Every mutation that was submitted, in order.
    pub fn written(&self) -> Vec<Mutation> {
        self.state.lock().written.clone()
    }

    fn next_fault(&self, batch: &Batch) -> Option<Fault> {
        let mut state = self.state.lock();
        state.written.extend(batch.mutations.iter().cloned());
        let (passing, fault) =
            state.fault.as_mut().filter(|_| batch.mutations.iter().any(self.fault_filter))?;
        let is_due = *passing == 0;
        *passing = passing.saturating_sub(1);
        is_due.then_some(*fault)
    }
}

impl<R: Rows + ?Sized> Rows for FaultyRows<R> {
    fn input_rejection(&self) -> Option<WriteRejection> {
        if self.state.lock().is_full { Some(WriteRejection::Full) } else { self.inner.input_rejection() }
    }

    fn write(&self, batch: Batch) -> BoxFuture<Result<(), WriteError>> {
        let unknown = Err(WriteError::Unknown("injected".into()));
        match self.next_fault(&batch) {
            None => self.inner.write(batch),
            Some(Fault::Fail) => Box::pin(ready(unknown)),
            Some(Fault::LoseResponse) => {
                let stored = self.inner.write(batch);
                Box::pin(async move { stored.await.and(unknown) })
            }
            Some(Fault::Hold) => {
                self.held.send_modify(|held| held.push(batch));
                let mut held = self.held.subscribe();
                Box::pin(async move { held.wait_for(Vec::is_empty).await.map_or(unknown, |_| Ok(())) })
            }
        }
    }

    fn read(&self, slice: Slice) -> BoxFuture<Result<Page, ReadError>> {
        let mut state = self.state.lock();
        state.reads.push(slice.clone());
        let fails = state.reads_until_failure == Some(0);
        state.reads_until_failure = state.reads_until_failure.and_then(|passing| passing.checked_sub(1));
        let delay = state.read_delay;
        drop(state);
        if fails {
            return Box::pin(ready(Err(ReadError("injected".into()))));
        }
        let read = self.inner.read(slice);
        let Some(delay) = delay else { return read };
        Box::pin(async move {
            delay().await;
            read.await
        })
    }

    fn read_committed(&self, slice: Slice) -> BoxFuture<Result<Page, ReadError>> {
        self.state.lock().committed_reads += 1;
        self.read(slice)
    }

    fn check_fence(&self, key: FenceKey) -> BoxFuture<Result<FenceState, ReadError>> {
        self.state.lock().fence_checks += 1;
        self.inner.check_fence(key)
    }

    fn fence(&self, key: FenceKey) -> BoxFuture<Result<(), WriteError>> {
        self.inner.fence(key)
    }

    fn compare_and_set(
        &self,
        table: Table,
        key: (Bytes, Bytes),
        expected: Option<Bytes>,
        value: Bytes,
    ) -> BoxFuture<Result<SwapOutcome, WriteError>> {
        let mut state = self.state.lock();
        let hangs = state.hanging_swap == Some(state.swap_count);
        state.swap_count += 1;
        drop(state);
        let swap = self.inner.compare_and_set(table, key, expected, value);
        Box::pin(async move {
            let result = swap.await;
            if hangs { std::future::pending().await } else { result }
        })
    }
}
