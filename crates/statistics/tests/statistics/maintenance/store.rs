//! A store in memory, a wrapper that holds back its writes, and a runtime on tokio's paused clock.

use std::collections::{BTreeMap, BTreeSet};
use std::future::ready;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, AtomicU64, AtomicUsize, Ordering::SeqCst};
use std::time::Duration;

use bytes::Bytes;
use holdfast_core::runtime::{Runtime, watch};
use holdfast_core::store::rows::{
    Batch, FenceKey, FenceState, Mutation, Page, Pending, ReadError, Refused, Row, Rows, Slice, Swap, Table,
    WriteError,
};
use holdfast_core::types::Time;
use parking_lot::Mutex;

/// Rows by clustering key, each with its timestamp. A deleted row has no value.
type Partition = BTreeMap<Bytes, (i64, Option<Bytes>)>;

#[derive(Default)]
pub struct Memory {
    partitions: Mutex<BTreeMap<(Table, Bytes), Partition>>,
    fences: Mutex<BTreeSet<FenceKey>>,
    /// Whether reads and writes fail.
    pub is_down: AtomicBool,
}

impl Memory {
    pub fn copy(&self) -> Arc<Self> {
        Arc::new(Self { partitions: Mutex::new(self.partitions.lock().clone()), ..Self::default() })
    }

    /// The timestamp and value of each row, by partition and clustering key.
    pub fn table(&self, table: Table) -> BTreeMap<(Bytes, Bytes), (i64, Bytes)> {
        let mut all = BTreeMap::new();
        for ((_, partition), rows) in self.partitions.lock().iter().filter(|((own, _), _)| *own == table) {
            for (clustering, (timestamp, value)) in rows {
                all.extend(
                    value.clone().map(|value| ((partition.clone(), clustering.clone()), (*timestamp, value))),
                );
            }
        }
        all
    }

    /// Replaces or removes a row without changing its timestamp, as a faulty disk would.
    pub fn damage(&self, table: Table, (partition, clustering): &(Bytes, Bytes), value: Option<Bytes>) {
        let mut partitions = self.partitions.lock();
        partitions.entry((table, partition.clone())).or_default().entry(clustering.clone()).or_default().1 =
            value;
    }

    pub fn apply(&self, mutation: Mutation) {
        let mut partitions = self.partitions.lock();
        let (table, partition, clustering, new) = match mutation {
            Mutation::Put { table, partition, clustering, value, timestamp } => {
                (table, partition, clustering, (timestamp, Some(value)))
            }
            Mutation::Delete { table, partition, clustering, timestamp } => {
                (table, partition, clustering, (timestamp, None))
            }
            Mutation::DeletePartition { table, partition } => {
                return drop(partitions.remove(&(table, partition)));
            }
        };
        let rank = |(timestamp, value): &(i64, Option<Bytes>)| (*timestamp, value.is_none(), value.clone());
        let row =
            partitions.entry((table, partition)).or_default().entry(clustering).or_insert((i64::MIN, None));
        if rank(&new) > rank(row) {
            *row = new;
        }
    }
}

impl Rows for Memory {
    fn admits(&self) -> Option<Refused> {
        None
    }

    fn write(&self, batch: Batch) -> Pending<Result<(), WriteError>> {
        if self.is_down.load(SeqCst) {
            return Box::pin(ready(Err(WriteError::Unknown("the store is down".into()))));
        }
        batch.mutations.into_iter().for_each(|mutation| self.apply(mutation));
        Box::pin(ready(Ok(())))
    }

    fn read(&self, slice: Slice) -> Pending<Result<Page, ReadError>> {
        if self.is_down.load(SeqCst) {
            return Box::pin(ready(Err(ReadError("the store is down".into()))));
        }
        let partitions = self.partitions.lock();
        let all = partitions.get(&(slice.table, slice.partition)).into_iter().flatten();
        let wanted =
            all.filter(|(key, _)| **key >= slice.from && slice.to.as_ref().is_none_or(|to| *key < to));
        let row = |(key, (_, value)): (&Bytes, &(i64, Option<Bytes>))| {
            Some(Row { clustering: key.clone(), value: value.clone()? })
        };
        let mut rows: Vec<_> = wanted.filter_map(row).collect();
        if slice.reverse {
            rows.reverse();
        }
        let more = rows.len() > slice.limit;
        rows.truncate(slice.limit);
        Box::pin(ready(Ok(Page { rows, more })))
    }

    fn check_fence(&self, of: FenceKey) -> Pending<Result<FenceState, ReadError>> {
        let fences = self.fences.lock();
        let is_fenced = fences.contains(&of) || fences.contains(&FenceKey { number: 0, ..of });
        Box::pin(ready(Ok(if is_fenced { FenceState::Fenced } else { FenceState::Clean })))
    }

    fn fence(&self, of: FenceKey) -> Pending<Result<(), WriteError>> {
        self.fences.lock().insert(of);
        Box::pin(ready(Ok(())))
    }

    fn compare_and_set(
        &self,
        table: Table,
        key: (Bytes, Bytes),
        expected: Option<Bytes>,
        value: Bytes,
    ) -> Pending<Result<Swap, WriteError>> {
        let found = self.table(table).remove(&key).map(|(_, value)| value);
        if found != expected {
            return Box::pin(ready(Ok(Swap::Lost(found))));
        }
        self.damage(table, &key, Some(value));
        Box::pin(ready(Ok(Swap::Won)))
    }
}

/// Lets a number of writes pass. Of the next it stores half, and holds everything else back until it opens.
pub struct Gate {
    store: Arc<Memory>,
    passing: usize,
    writes: AtomicUsize,
    is_open: watch::Sender<bool>,
}

impl Gate {
    pub fn new(store: Arc<Memory>, passing: usize) -> Arc<Self> {
        Arc::new(Self { store, passing, writes: AtomicUsize::new(0), is_open: watch::Sender::new(false) })
    }

    pub fn is_holding(&self) -> bool {
        self.writes.load(SeqCst) > self.passing
    }

    pub fn open(&self) {
        self.is_open.send_replace(true);
    }
}

impl Rows for Gate {
    fn admits(&self) -> Option<Refused> {
        None
    }

    fn write(&self, batch: Batch) -> Pending<Result<(), WriteError>> {
        let number = self.writes.fetch_add(1, SeqCst);
        if number < self.passing {
            return self.store.write(batch);
        }
        if number == self.passing {
            batch.mutations.iter().skip(1).step_by(2).for_each(|mutation| self.store.apply(mutation.clone()));
        }
        let (store, mut is_open) = (self.store.clone(), self.is_open.subscribe());
        Box::pin(async move {
            is_open.wait_for(|is_open| *is_open).await.map(drop).expect("the gate outlives its writes");
            store.write(batch).await
        })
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

pub struct Clock {
    origin: tokio::time::Instant,
    /// The time of day at `origin`.
    start: AtomicU64,
    draws: AtomicU64,
}

impl Clock {
    pub fn starting(start: Time) -> Arc<Self> {
        Arc::new(Self {
            origin: tokio::time::Instant::now(),
            start: AtomicU64::new(start.0),
            draws: AtomicU64::new(1),
        })
    }

    /// Sets the time of day forward without running the timers in between.
    pub fn skip(&self, millis: u64) {
        self.start.fetch_add(millis, SeqCst);
    }

    /// Lets simulated time pass until the condition holds, for at most ten minutes.
    pub async fn until(&self, what: &str, mut condition: impl AsyncFnMut() -> bool) {
        let deadline = self.now().plus(600_000);
        while !condition().await {
            assert!(self.now() < deadline, "timed out waiting for {what}");
            self.sleep(Duration::from_millis(500)).await;
        }
    }
}

#[expect(clippy::disallowed_methods, reason = "this is the runtime")]
impl Runtime for Clock {
    fn now(&self) -> Time {
        Time(self.start.load(SeqCst)).plus(self.monotonic() / 1_000_000)
    }

    fn monotonic(&self) -> u64 {
        self.origin.elapsed().as_nanos() as u64
    }

    fn spawn(&self, task: Pending<()>) {
        tokio::spawn(task);
    }

    fn sleep(&self, wait: Duration) -> Pending<()> {
        Box::pin(tokio::time::sleep(wait))
    }

    fn beside(&self, work: Box<dyn FnOnce() + Send + 'static>) {
        work();
    }

    fn give_up(&self, why: &str) {
        panic!("the node gave up: {why}");
    }

    fn random(&self) -> u128 {
        u128::from(self.draws.fetch_add(1, SeqCst)).wrapping_mul(0x9e37_79b9_7f4a_7c15_f39c_c060_5ced_c835)
    }
}
