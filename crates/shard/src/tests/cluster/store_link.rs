//! One node's connection to the shared store, with injectable faults. As on a real network, a write can be
//! stored while its response is delayed. In this file, an "opening" is the read of a journal's partition in
//! `Table::Heads`. A worker makes that read when it starts to load the journal.

use std::collections::BTreeSet;
use std::sync::Arc;
use std::sync::atomic::Ordering::SeqCst;
use std::sync::atomic::{AtomicU64, AtomicUsize};
use std::time::Duration;

use bytes::Bytes;
use holdfast_base::types::SessionId;
use holdfast_runtime::{SystemRuntime, watch};
use holdfast_store::rows::embedded::Embedded;
use holdfast_store::rows::{
    Batch, BoxFuture, FenceKey, FenceState, Mutation, Page, ReadError, Rows, Slice, SwapOutcome, Table,
    WriteError, WriteRejection,
};
use parking_lot::Mutex;

pub struct StoreLink {
    store: Arc<Embedded>,
    partitioned: watch::Sender<bool>,
    holds_openings: watch::Sender<bool>,
    holds_checks: watch::Sender<bool>,
    open_latency_ms: AtomicU64,
    wakeup_reads: AtomicUsize,
    /// The journals whose opening is currently held back, and the highest number of openings that were held
    /// back at once.
    held_openings: Arc<Mutex<(BTreeSet<Bytes>, usize)>>,
    /// The number of concurrent openings that the store can serve, and how many times that limit was
    /// exceeded.
    opening_limit: Arc<(AtomicUsize, AtomicUsize)>,
    /// The journals for which this node has written a summary row to `Table::RecordHeads`.
    written_heads: Arc<Mutex<BTreeSet<Bytes>>>,
    held_session: watch::Sender<Option<SessionId>>,
    held_responses: AtomicUsize,
}

impl StoreLink {
    pub fn new(store: Arc<Embedded>) -> Arc<Self> {
        Arc::new(Self {
            store,
            partitioned: watch::channel(false).0,
            holds_openings: watch::channel(false).0,
            holds_checks: watch::channel(false).0,
            open_latency_ms: AtomicU64::new(0),
            wakeup_reads: AtomicUsize::new(0),
            held_openings: Arc::default(),
            opening_limit: Arc::new((AtomicUsize::new(usize::MAX), AtomicUsize::new(0))),
            written_heads: Arc::default(),
            held_session: watch::channel(None).0,
            held_responses: AtomicUsize::new(0),
        })
    }

    /// Holds back all responses, or releases them.
    pub fn set_partitioned(&self, off: bool) {
        self.partitioned.send_replace(off);
    }

    pub fn hold_openings(&self, on: bool) {
        self.holds_openings.send_replace(on);
    }

    pub fn delay_openings(&self, ms: u64) {
        self.open_latency_ms.store(ms, SeqCst);
    }

    /// Limits concurrent openings. If the limit is exceeded, all openings in progress time out.
    pub fn limit_openings(&self, openings: usize) {
        self.opening_limit.0.store(openings, SeqCst);
    }

    pub fn hold_fence_checks(&self, on: bool) {
        self.holds_checks.send_replace(on);
    }

    /// Holds back the responses to this session's writes. The writes themselves are still stored. `None`
    /// releases the responses.
    pub fn hold_responses(&self, of: Option<SessionId>) {
        self.held_session.send_replace(of);
    }

    pub async fn until_responses_held(&self, count: usize) {
        while self.held_responses.load(SeqCst) < count {
            tokio::task::yield_now().await;
        }
    }

    pub async fn until_openings_held(&self, count: usize) {
        while self.held_openings.lock().0.len() < count {
            tokio::task::yield_now().await;
        }
    }

    pub fn wakeup_reads(&self) -> usize {
        self.wakeup_reads.load(SeqCst)
    }

    /// Waits until the opening of this session is held back.
    pub async fn until_held(&self, id: SessionId) {
        let held = async {
            while !self.is_opening_held(id) {
                tokio::task::yield_now().await;
            }
        };
        tokio::time::timeout(Duration::from_secs(30), held)
            .await
            .expect("the opening must start without waiting for other openings");
    }

    pub fn is_opening_held(&self, id: SessionId) -> bool {
        self.held_openings.lock().0.iter().any(|key| key.windows(16).any(|part| part == id.0))
    }

    pub fn peak_held_openings(&self) -> usize {
        self.held_openings.lock().1
    }

    pub fn has_written_head(&self, id: SessionId) -> bool {
        self.written_heads.lock().iter().any(|key| key.windows(16).any(|part| part == id.0))
    }

    fn when_connected<T: Send + 'static>(&self, answer: BoxFuture<T>) -> BoxFuture<T> {
        let mut cut = self.partitioned.subscribe();
        Box::pin(async move {
            let answer = answer.await;
            // This cannot fail, because the node owns the sender.
            let _ = cut.wait_for(|cut| !cut).await;
            answer
        })
    }
}

fn writes_journal_of(mutation: &Mutation, id: SessionId) -> bool {
    matches!(mutation, Mutation::Put { table: Table::Journal | Table::Heads, partition, .. }
        if partition.windows(16).any(|part| part == id.0))
}

impl Rows for StoreLink {
    fn input_rejection(&self) -> Option<WriteRejection> {
        self.store.input_rejection()
    }

    fn write(&self, batch: Batch) -> BoxFuture<Result<(), WriteError>> {
        let heads = batch.mutations.iter().filter_map(|mutation| match mutation {
            Mutation::Put { table: Table::RecordHeads, partition, .. } => Some(partition.clone()),
            _ => None,
        });
        let heads = heads.collect::<Vec<_>>();
        let written_heads = self.written_heads.clone();
        let mut silent = self.held_session.subscribe();
        let of = silent
            .borrow()
            .filter(|id| batch.mutations.iter().any(|mutation| writes_journal_of(mutation, *id)));
        self.held_responses.fetch_add(usize::from(of.is_some()), SeqCst);
        let stored = self.when_connected(self.store.write(batch));
        Box::pin(async move {
            let stored = stored.await;
            written_heads.lock().extend(heads);
            if of.is_some() {
                let _ = silent.wait_for(|silent| *silent != of).await;
            }
            stored
        })
    }

    fn read(&self, slice: Slice) -> BoxFuture<Result<Page, ReadError>> {
        self.wakeup_reads.fetch_add(usize::from(slice.table == Table::Wakeups), SeqCst);
        let opens = (slice.table == Table::Heads).then(|| slice.partition.clone());
        let answer = self.when_connected(self.store.read(slice));
        let latency_ms = self.open_latency_ms.load(SeqCst);
        let Some(journal) = opens.filter(|_| latency_ms > 0 || *self.holds_openings.borrow()) else {
            return answer;
        };
        let delay = SystemRuntime::start().sleep(Duration::from_millis(latency_ms));
        let held = self.held_openings.clone();
        let capacity = self.opening_limit.clone();
        let mut holding = self.holds_openings.subscribe();
        Box::pin(async move {
            let before = {
                let (now, most) = &mut *held.lock();
                now.insert(journal.clone());
                *most = now.len().max(*most);
                let is_strained = now.len() > capacity.0.load(SeqCst);
                capacity.1.fetch_add(is_strained.into(), SeqCst)
            };
            delay.await;
            let _ = holding.wait_for(|holding| !holding).await;
            held.lock().0.remove(&journal);
            let is_late = capacity.1.load(SeqCst) > before;
            if is_late { Err(ReadError("no answer in time".into())) } else { answer.await }
        })
    }

    fn check_fence(&self, of: FenceKey) -> BoxFuture<Result<FenceState, ReadError>> {
        let check = self.when_connected(self.store.check_fence(of));
        let mut holding_checks = self.holds_checks.subscribe();
        Box::pin(async move {
            let _ = holding_checks.wait_for(|holding_checks| !holding_checks).await;
            check.await
        })
    }

    fn fence(&self, of: FenceKey) -> BoxFuture<Result<(), WriteError>> {
        self.when_connected(self.store.fence(of))
    }

    fn compare_and_set(
        &self,
        table: Table,
        key: (Bytes, Bytes),
        expected: Option<Bytes>,
        value: Bytes,
    ) -> BoxFuture<Result<SwapOutcome, WriteError>> {
        self.when_connected(self.store.compare_and_set(table, key, expected, value))
    }
}
