//! The store as one node reaches it: nothing comes back while it is cut off, and no journal is opened while openings are held.
//! What was on its way is stored or not, as on a network; it is told afterwards.

use std::collections::BTreeSet;
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, AtomicUsize, Ordering::SeqCst};
use std::time::Duration;

use bytes::Bytes;
use parking_lot::Mutex;

use crate::runtime::{Real, watch};
use crate::store::rows::embedded::Embedded;
use crate::store::rows::{
    Batch, FenceKey, FenceState, Mutation, Page, Pending, ReadError, Refused, Rows, Slice, Swap, Table,
    WriteError,
};
use crate::types::SessionId;

/// The way of one node to the store of all.
pub struct Strait {
    store: Arc<Embedded>,
    cut: watch::Sender<bool>,
    holding: watch::Sender<bool>,
    blind: watch::Sender<bool>,
    /// Milliseconds that an opening takes at least.
    far: AtomicU64,
    /// Readings of lists of sleepers that have begun.
    looked: AtomicUsize,
    /// Journals whose opening is held, and the most there were at once.
    held: Arc<Mutex<(BTreeSet<Bytes>, usize)>>,
    /// How many openings at once the store answers in time, and how often there were more.
    bears: Arc<(AtomicUsize, AtomicUsize)>,
    /// Journals of which this node has told the lists of records.
    told: Arc<Mutex<BTreeSet<Bytes>>>,
    /// Whose writes are not answered.
    silent: watch::Sender<Option<SessionId>>,
    /// How many of them there are.
    unanswered: AtomicUsize,
}

impl Strait {
    pub fn new(store: Arc<Embedded>) -> Arc<Self> {
        Arc::new(Self {
            store,
            cut: watch::channel(false).0,
            holding: watch::channel(false).0,
            blind: watch::channel(false).0,
            far: AtomicU64::new(0),
            looked: AtomicUsize::new(0),
            held: Arc::default(),
            bears: Arc::new((AtomicUsize::new(usize::MAX), AtomicUsize::new(0))),
            told: Arc::default(),
            silent: watch::channel(None).0,
            unanswered: AtomicUsize::new(0),
        })
    }

    /// Nothing comes back from now on, or it does again.
    pub fn cut(&self, off: bool) {
        self.cut.send_replace(off);
    }

    /// Whoever opens a journal waits from now on, or does not any more.
    pub fn hold_openings(&self, on: bool) {
        self.holding.send_replace(on);
    }

    /// Whoever opens a journal from now on waits so many milliseconds.
    pub fn put_away(&self, ms: u64) {
        self.far.store(ms, SeqCst);
    }

    /// Whoever opens a journal while more than so many are opened gets no answer, and neither do the others.
    pub fn bear(&self, openings: usize) {
        self.bears.0.store(openings, SeqCst);
    }

    /// No fence check comes back from now on, or they do again.
    pub fn hold_looks(&self, on: bool) {
        self.blind.send_replace(on);
    }

    /// What is written of a session is stored and not answered from now on; `None`: all is answered.
    pub fn hold_answers(&self, of: Option<SessionId>) {
        self.silent.send_replace(of);
    }

    /// Waits until so many writes of that session are under way.
    pub async fn unanswered(&self, count: usize) {
        while self.unanswered.load(SeqCst) < count {
            tokio::task::yield_now().await;
        }
    }

    /// Waits until so many openings are held.
    pub async fn held(&self, count: usize) {
        while self.held.lock().0.len() < count {
            tokio::task::yield_now().await;
        }
    }

    /// How many times this node has begun to look for sleepers.
    pub fn looked(&self) -> usize {
        self.looked.load(SeqCst)
    }

    /// Waits until the opening of this session is held.
    pub async fn holds_in_time(&self, id: SessionId) {
        let held = async {
            while !self.holds(id) {
                tokio::task::yield_now().await;
            }
        };
        tokio::time::timeout(Duration::from_secs(30), held).await.expect("it waits for the others");
    }

    /// Whether the opening of this session is held.
    pub fn holds(&self, id: SessionId) -> bool {
        self.held.lock().0.iter().any(|key| key.windows(16).any(|part| part == id.0))
    }

    /// The most that were held at once.
    pub fn most(&self) -> usize {
        self.held.lock().1
    }

    /// Whether this node has told the lists of records of this session, and that is stored.
    pub fn has_told(&self, id: SessionId) -> bool {
        self.told.lock().iter().any(|key| key.windows(16).any(|part| part == id.0))
    }

    fn once_open<T: Send + 'static>(&self, answer: Pending<T>) -> Pending<T> {
        let mut cut = self.cut.subscribe();
        Box::pin(async move {
            let answer = answer.await;
            // Its sender lives as long as the node does.
            let _ = cut.wait_for(|cut| !cut).await;
            answer
        })
    }
}

/// Whether a row of the journal itself is written.
fn is_about(mutation: &Mutation, id: SessionId) -> bool {
    matches!(mutation, Mutation::Put { table: Table::Journal | Table::Heads, partition, .. }
        if partition.windows(16).any(|part| part == id.0))
}

impl Rows for Strait {
    fn admits(&self) -> Option<Refused> {
        self.store.admits()
    }

    fn write(&self, batch: Batch) -> Pending<Result<(), WriteError>> {
        let heads = batch.mutations.iter().filter_map(|mutation| match mutation {
            Mutation::Put { table: Table::RecordHeads, partition, .. } => Some(partition.clone()),
            _ => None,
        });
        let (heads, told) = (heads.collect::<Vec<_>>(), self.told.clone());
        let mut silent = self.silent.subscribe();
        let of = silent.borrow().filter(|id| batch.mutations.iter().any(|mutation| is_about(mutation, *id)));
        self.unanswered.fetch_add(usize::from(of.is_some()), SeqCst);
        let stored = self.once_open(self.store.write(batch));
        Box::pin(async move {
            let stored = stored.await;
            told.lock().extend(heads);
            if of.is_some() {
                let _ = silent.wait_for(|silent| *silent != of).await;
            }
            stored
        })
    }

    fn read(&self, slice: Slice) -> Pending<Result<Page, ReadError>> {
        self.looked.fetch_add(usize::from(slice.table == Table::Wakeups), SeqCst);
        let opens = (slice.table == Table::Heads).then(|| slice.partition.clone());
        let answer = self.once_open(self.store.read(slice));
        let far = self.far.load(SeqCst);
        let Some(journal) = opens.filter(|_| far > 0 || *self.holding.borrow()) else { return answer };
        let way = Real::start().sleep(Duration::from_millis(far));
        let (held, bears, mut holding) = (self.held.clone(), self.bears.clone(), self.holding.subscribe());
        Box::pin(async move {
            let before = {
                let (now, most) = &mut *held.lock();
                now.insert(journal.clone());
                *most = now.len().max(*most);
                let is_strained = now.len() > bears.0.load(SeqCst);
                bears.1.fetch_add(is_strained.into(), SeqCst)
            };
            way.await;
            let _ = holding.wait_for(|holding| !holding).await;
            held.lock().0.remove(&journal);
            let is_late = bears.1.load(SeqCst) > before;
            if is_late { Err(ReadError("no answer in time".into())) } else { answer.await }
        })
    }

    fn check_fence(&self, of: FenceKey) -> Pending<Result<FenceState, ReadError>> {
        let (look, mut blind) = (self.once_open(self.store.check_fence(of)), self.blind.subscribe());
        Box::pin(async move {
            let _ = blind.wait_for(|blind| !blind).await;
            look.await
        })
    }

    fn fence(&self, of: FenceKey) -> Pending<Result<(), WriteError>> {
        self.once_open(self.store.fence(of))
    }

    fn compare_and_set(
        &self,
        table: Table,
        key: (Bytes, Bytes),
        expected: Option<Bytes>,
        value: Bytes,
    ) -> Pending<Result<Swap, WriteError>> {
        self.once_open(self.store.compare_and_set(table, key, expected, value))
    }
}
