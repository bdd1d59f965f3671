//! An audit log on a store in memory, with a clock that the test sets.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::sync::atomic::AtomicU64;
use std::sync::atomic::Ordering::SeqCst;
use std::time::Duration;

use holdfast_audit::{AuditLog, Entry, Filter, query};
use holdfast_base::types::{SessionId, Time};
use holdfast_runtime::{Runtime, SystemRuntime};
use holdfast_store::rows::doubles::{FaultyRows, Memory};
use holdfast_store::rows::{BoxFuture, Mutation, Table};

pub const HOUR: u64 = 3_600_000;
pub const DAY: u64 = 24 * HOUR;
/// 2026-03-01, 00:00 UTC.
pub const MARCH: u64 = 1_772_323_200_000;

pub fn session(number: u8) -> SessionId {
    SessionId([number; 16])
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

    fn spawn(&self, task: BoxFuture<()>) {
        self.real.spawn(task);
    }

    fn sleep(&self, wait: Duration) -> BoxFuture<()> {
        self.real.sleep(wait)
    }

    fn spawn_blocking(&self, work: Box<dyn FnOnce() + Send>) {
        self.real.spawn_blocking(work);
    }

    fn terminate(&self, why: &str) {
        panic!("{why}");
    }

    fn random(&self) -> u128 {
        7
    }
}

pub struct Node {
    pub store: Arc<FaultyRows<Memory>>,
    pub clock: Arc<Clock>,
    pub log: AuditLog,
}

impl Node {
    pub fn start() -> Self {
        let store = Arc::new(FaultyRows::new(Arc::<Memory>::default()));
        let clock = Arc::new(Clock { real: SystemRuntime::start(), now: AtomicU64::new(MARCH) });
        let log = AuditLog::start(store.clone(), clock.clone(), "n1");
        Self { store, clock, log }
    }

    pub fn set_time(&self, millis: u64) {
        self.clock.now.store(millis, SeqCst);
    }

    pub fn live_rows(&self) -> usize {
        self.store.inner.table(Table::Audit).len()
    }

    /// Lets the background task flush once.
    pub async fn tick(&self) {
        self.clock.sleep(Duration::from_millis(1_100)).await;
    }

    /// The stored entries of all pages.
    pub async fn find(&self, filter: &Filter, limit: usize) -> Vec<Entry> {
        let mut entries = Vec::new();
        let mut cursor = None;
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

impl Drop for Node {
    fn drop(&mut self) {
        if std::thread::panicking() {
            return;
        }
        assert!(self.store.take_reads().iter().all(|slice| slice.reverse), "the log is read newest first");
        let mut rows = BTreeMap::new();
        for mutation in self.store.written() {
            if let Mutation::Put { table, partition, clustering, value, .. } = mutation {
                assert_eq!(table, Table::Audit);
                let old = rows.insert((partition, clustering), value.clone());
                assert!(old.is_none_or(|old| old == value), "a row is written once");
            }
        }
    }
}
