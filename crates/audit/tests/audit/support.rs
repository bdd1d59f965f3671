//! An audit log on a store in memory, with a clock that the test sets.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;

use holdfast_audit::{AuditLog, Entry, Filter, query};
use holdfast_base::types::{SessionId, Time};
use holdfast_runtime::Runtime;
use holdfast_runtime::paused::PausedClock;
use holdfast_store::rows::doubles::{FaultyRows, MemoryRows};
use holdfast_store::rows::{Mutation, Table};

pub const HOUR_MS: u64 = 3_600_000;
pub const DAY_MS: u64 = 24 * HOUR_MS;
/// 2026-03-01, 00:00 UTC.
pub const MARCH_1_MS: u64 = 1_772_323_200_000;

pub fn session(number: u8) -> SessionId {
    SessionId([number; 16])
}

pub struct Node {
    pub store: Arc<FaultyRows<MemoryRows>>,
    pub clock: Arc<PausedClock>,
    pub log: AuditLog,
}

impl Node {
    pub fn start() -> Self {
        let store = Arc::new(FaultyRows::new(Arc::<MemoryRows>::default()));
        let clock = PausedClock::fixed(Time(MARCH_1_MS));
        let log = AuditLog::start(store.clone(), clock.clone(), "n1");
        Self { store, clock, log }
    }

    pub fn set_time(&self, millis: u64) {
        self.clock.set(Time(millis));
    }

    pub fn live_rows(&self) -> usize {
        self.store.inner.table(Table::Audit).len()
    }

    pub async fn wait_for_flush(&self) {
        self.clock.sleep(Duration::from_millis(1_100)).await;
    }

    pub async fn query_all(&self, filter: &Filter, limit: usize) -> Vec<Entry> {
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
        self.query_all(&Filter::default(), 1_000).await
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
