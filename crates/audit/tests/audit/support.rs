//! A store that keeps tombstones like Cassandra, and a clock that the test sets.

use std::collections::BTreeMap;
use std::future::{pending, ready};
use std::sync::Arc;
use std::sync::atomic::Ordering::SeqCst;
use std::sync::atomic::{AtomicBool, AtomicU64};
use std::time::Duration;

use bytes::Bytes;
use holdfast_audit::{AuditLog, Entry, Filter, query};
use holdfast_core::runtime::{Real, Runtime};
use holdfast_core::store::rows::{
    Batch, FenceKey, FenceState, Mutation, Page, Pending, ReadError, Refused, Row, Rows, Slice, Swap, Table,
    WriteError,
};
use holdfast_core::types::{SessionId, Time};
use parking_lot::Mutex;

pub const HOUR: u64 = 3_600_000;
pub const DAY: u64 = 24 * HOUR;
/// 2026-03-01, 00:00 UTC.
pub const MARCH: u64 = 1_772_323_200_000;

pub fn session(number: u8) -> SessionId {
    SessionId([number; 16])
}

/// What happens to a write.
#[derive(Clone, Copy, Default, PartialEq, Eq)]
pub enum Writes {
    #[default]
    Succeed,
    /// It is stored, but reported as unknown.
    LoseResponse,
    Hang,
    /// So many succeed, and then none is stored.
    FailAfter(usize),
    /// It succeeds, but the store admits no new input.
    UseReserve,
}

#[derive(Default)]
pub struct Store {
    /// `None` is a tombstone.
    partitions: Mutex<BTreeMap<Bytes, BTreeMap<Bytes, Option<Bytes>>>>,
    pub writes: Mutex<Writes>,
    /// The partition of every read.
    pub reads: Mutex<Vec<Bytes>>,
}

impl Store {
    pub fn live_rows(&self) -> usize {
        self.partitions.lock().values().flat_map(BTreeMap::values).flatten().count()
    }

    fn apply(&self, mutation: Mutation) {
        let mut partitions = self.partitions.lock();
        match mutation {
            Mutation::Put { table, partition, clustering, value, .. } => {
                assert_eq!(table, Table::Audit);
                let row =
                    partitions.entry(partition).or_default().entry(clustering).or_insert(Some(value.clone()));
                assert!(row.as_ref().is_none_or(|old| *old == value), "a row is written once");
            }
            Mutation::Delete { partition, clustering, .. } => {
                partitions.entry(partition).or_default().insert(clustering, None);
            }
            Mutation::DeletePartition { partition, .. } => drop(partitions.remove(&partition)),
        }
    }
}

impl Rows for Store {
    fn admits(&self) -> Option<Refused> {
        (*self.writes.lock() == Writes::UseReserve).then_some(Refused::Full)
    }

    fn write(&self, batch: Batch) -> Pending<Result<(), WriteError>> {
        let (mut writes, unknown) = (self.writes.lock(), Err(WriteError::Unknown("injected".into())));
        match &mut *writes {
            Writes::Hang => return Box::pin(pending()),
            Writes::FailAfter(0) => return Box::pin(ready(unknown)),
            Writes::FailAfter(left) => *left -= 1,
            Writes::Succeed | Writes::LoseResponse | Writes::UseReserve => {}
        }
        batch.mutations.into_iter().for_each(|mutation| self.apply(mutation));
        Box::pin(ready(if *writes == Writes::LoseResponse { unknown } else { Ok(()) }))
    }

    fn read(&self, slice: Slice) -> Pending<Result<Page, ReadError>> {
        assert!(slice.reverse, "the log is read newest first");
        self.reads.lock().push(slice.partition.clone());
        let (partitions, range) = (self.partitions.lock(), slice.from..slice.to.expect("an end"));
        let stored =
            partitions.get(&slice.partition).into_iter().flat_map(|rows| rows.range(range.clone()).rev());
        let mut live =
            stored.filter_map(|(key, value)| Some(Row { clustering: key.clone(), value: value.clone()? }));
        let rows = live.by_ref().take(slice.limit).collect();
        Box::pin(ready(Ok(Page { rows, more: live.next().is_some() })))
    }

    fn check_fence(&self, _: FenceKey) -> Pending<Result<FenceState, ReadError>> {
        unreachable!("the audit log uses no fences")
    }

    fn fence(&self, _: FenceKey) -> Pending<Result<(), WriteError>> {
        unreachable!("the audit log uses no fences")
    }

    fn compare_and_set(
        &self,
        _: Table,
        _: (Bytes, Bytes),
        _: Option<Bytes>,
        _: Bytes,
    ) -> Pending<Result<Swap, WriteError>> {
        unreachable!("the audit log uses no compare-and-set")
    }
}

/// The wall clock is fixed; sleeps follow Tokio's paused clock.
pub struct Clock {
    real: Arc<dyn Runtime>,
    pub now: AtomicU64,
}

impl Runtime for Clock {
    fn now(&self) -> Time {
        Time(self.now.load(SeqCst))
    }

    fn monotonic(&self) -> u64 {
        self.real.monotonic()
    }

    fn spawn(&self, task: Pending<()>) {
        self.real.spawn(task);
    }

    fn sleep(&self, wait: Duration) -> Pending<()> {
        self.real.sleep(wait)
    }

    fn beside(&self, work: Box<dyn FnOnce() + Send>) {
        self.real.beside(work);
    }

    fn give_up(&self, why: &str) {
        panic!("{why}");
    }

    fn random(&self) -> u128 {
        7
    }
}

pub struct Node {
    pub store: Arc<Store>,
    pub clock: Arc<Clock>,
    pub is_enabled: Arc<AtomicBool>,
    pub log: AuditLog,
}

impl Node {
    pub fn start() -> Self {
        let (store, is_enabled) = (Arc::<Store>::default(), Arc::new(AtomicBool::new(true)));
        let clock = Arc::new(Clock { real: Real::start(), now: AtomicU64::new(MARCH) });
        let flag = is_enabled.clone();
        let log = AuditLog::start(store.clone(), clock.clone(), "n1", move || flag.load(SeqCst));
        Self { store, clock, is_enabled, log }
    }

    pub fn set_time(&self, millis: u64) {
        self.clock.now.store(millis, SeqCst);
    }

    pub fn set_writes(&self, writes: Writes) {
        *self.store.writes.lock() = writes;
    }

    /// Lets the background task flush once.
    pub async fn tick(&self) {
        self.clock.sleep(Duration::from_millis(1_100)).await;
    }

    /// The stored entries of all pages.
    pub async fn find(&self, filter: &Filter, limit: usize) -> Vec<Entry> {
        let (mut entries, mut cursor) = (Vec::new(), None);
        loop {
            let page = query(&*self.store, filter, cursor, limit).await.expect("readable");
            assert!(page.entries.len() <= limit);
            assert!(page.next.is_none() || page.next != cursor, "every page makes progress");
            entries.extend(page.entries);
            cursor = page.next;
            if cursor.is_none() {
                return entries;
            }
        }
    }

    pub async fn all(&self) -> Vec<Entry> {
        self.find(&Filter::default(), 1_000).await
    }
}
