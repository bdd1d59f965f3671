//! Gives a trace exact control over three real replicas: which of them store a write, and which two serve a
//! quorum read. The production adapter sends every statement, through a proxy to one coordinator.
//!
//! To write to one replica, the stage isolates it and the proxy lowers the consistency to ONE. To use two
//! replicas, it isolates the third.

use std::collections::BTreeSet;
use std::net::SocketAddr;
use std::sync::Arc;

use bytes::Bytes;
use holdfast_base::types::{JournalId, SessionId, Time};
use holdfast_cassandra::Cassandra;
use holdfast_cassandra::options::Options;
use holdfast_runtime::{SystemRuntime, oneshot};
use holdfast_store::journal::lists::{self, ListPosition};
use holdfast_store::reading;
use holdfast_store::rows::{Batch, FenceKey, FenceState, Mutation, ReadError, Row, Rows, Table, fences};
use tokio::sync::Semaphore;

use super::flight::PendingWrite;
use super::links::Topology;
use super::turns::{RegisteredTrace, Scheduler};
use super::verdict::History;
use crate::proxy::{Action, Matcher, Proxy, start_proxies};
use crate::salted_rows::SaltedRows;
use crate::suites::shards::harness::Run;

/// Attempts per operation, because an isolated server takes a while to reconnect.
const ATTEMPTS_MAX: usize = 20;

const CONCURRENT_NODE_RUNS: usize = 2;

pub type ReplicaPair = [usize; 2];

/// All traces use this shard, each with salted keys.
const SHARD: u16 = 1;

/// Connections that use one server as their coordinator.
struct Replica {
    _proxies: [Proxy; 2],
    at_quorum: Arc<Cassandra>,
    /// Uses consistency ONE.
    at_one: Arc<Cassandra>,
}

pub struct Testbed {
    replicas: Vec<Replica>,
    options: Options,
    /// Limits the traces that run full nodes, which would otherwise slow each other down.
    node_run_permits: Semaphore,
}

impl Testbed {
    pub async fn new(servers: &[SocketAddr], options: &Options) -> Self {
        let mut replicas = Vec::new();
        for server in servers {
            let strong = start_proxies(&[*server]).await.remove(0);
            let weak = start_proxies(&[*server]).await.remove(0);
            weak.always(Matcher::non_system_statements(), Action::ConsistencyOne);
            let open = |proxy: &Proxy| {
                let alone = Options { contact_points: vec![proxy.address().to_string()], ..options.clone() };
                Cassandra::open(SystemRuntime::start(), alone, holdfast_cassandra::no_check())
            };
            let by_quorum = open(&strong);
            let by_one = open(&weak);
            replicas.push(Replica { _proxies: [strong, weak], at_quorum: by_quorum, at_one: by_one });
        }
        for replica in &replicas {
            replica.at_quorum.wait_until_available().await;
            replica.at_one.wait_until_available().await;
        }
        Self { replicas, options: options.clone(), node_run_permits: Semaphore::new(CONCURRENT_NODE_RUNS) }
    }
}

/// One run of a trace, with its own keys and generations.
pub struct TraceRun<'s> {
    testbed: &'s Testbed,
    registration: RegisteredTrace<'s>,
    salt: u128,
    pub id: JournalId,
    /// The trace's first generation.
    pub generation: u32,
    pub history: History,
}

impl<'s> TraceRun<'s> {
    /// Sets up trace `number` of a test run.
    pub fn new(testbed: &'s Testbed, scheduler: &'s Scheduler, run: u128, number: u16) -> Self {
        let id = JournalId::Session(SessionId((run ^ u128::from(number)).to_be_bytes()));
        // The generation has 30 bits, derived from `run` and `number`. The lowest four bits are left free for
        // the trace's later generations.
        let generation =
            u32::try_from((run >> 90) & 0x3fff).expect("fits in u32") << 16 | u32::from(number) << 4;
        // Full nodes derive their generation from the salt's high bits. Mix `number` into those bits, so that
        // each trace's nodes get different generations.
        let salt = run ^ (u128::from(number) << 104);
        Self {
            testbed,
            registration: scheduler.register(),
            salt,
            id,
            generation,
            history: History::default(),
        }
    }

    /// Delivers the writes to these replicas, one at a time.
    pub async fn deliver_all(&self, writes: &[PendingWrite], replicas: &[usize]) {
        for write in writes {
            self.deliver(write, replicas).await;
        }
    }

    /// Like [`Self::deliver_all`], but in batches, so that it waits for the network topology less often.
    pub async fn deliver_batched(&self, writes: &[PendingWrite], replicas: &[usize]) {
        for batch in writes.chunks(256) {
            let together = batch.iter().flat_map(|write| write.mutations().to_vec()).collect();
            self.deliver(&PendingWrite::new(together), replicas).await;
            batch.iter().for_each(|write| write.record_acks(replicas));
        }
    }

    /// Delivers a write to these replicas. Delivering it again has no effect.
    pub async fn deliver(&self, write: &PendingWrite, replicas: &[usize]) {
        match *replicas {
            [one] => self.write(write, one, true, Topology::Isolated(one)).await,
            [one, two] => self.write(write, one, false, topology_for(&[one, two])).await,
            _ => {
                self.write(write, 0, false, topology_for(&[0, 1])).await;
                self.write(write, 2, true, Topology::Isolated(2)).await;
            }
        }
        write.record_acks(replicas);
    }

    async fn write(&self, write: &PendingWrite, via: usize, is_consistency_one: bool, topology: Topology) {
        if write.mutations().is_empty() {
            return;
        }
        let turn = self.registration.wait_for_topology(topology).await;
        turn.record_write();
        let replica = &self.testbed.replicas[via];
        let rows = self.salted(if is_consistency_one { &replica.at_one } else { &replica.at_quorum });
        let mut outcome = Ok(());
        for _ in 0..ATTEMPTS_MAX {
            let batch = Batch { mutations: write.mutations().to_vec() };
            outcome = rows.write(batch).await;
            if outcome.is_ok() {
                return;
            }
        }
        panic!("{topology:?}, server {via}: {outcome:?}");
    }

    fn salted(&self, store: &Arc<Cassandra>) -> SaltedRows {
        SaltedRows { store: store.clone(), salt: self.salt }
    }

    /// Reads a partition from `pair`.
    pub async fn read(&self, table: Table, partition: Bytes, pair: ReplicaPair) -> Vec<Row> {
        self.read_with(pair, async |rows| {
            reading::partition(rows, table, partition.clone(), Bytes::new()).await
        })
        .await
    }

    /// Reads a partition from one replica, to simulate a quorum read whose responses are far apart in time.
    pub async fn read_one(&self, table: Table, partition: Bytes, server: usize) -> Vec<Row> {
        let rows = [&self.testbed.replicas[server].at_one];
        let read =
            async |rows: &dyn Rows| reading::partition(rows, table, partition.clone(), Bytes::new()).await;
        self.read_with_retries(Topology::Isolated(server), &rows, read).await
    }

    pub async fn check_fence(&self, key: FenceKey, pair: ReplicaPair) -> FenceState {
        self.read_with(pair, async |rows| rows.check_fence(key).await).await
    }

    /// Runs a production read function on `pair`.
    pub async fn read_with<T>(
        &self,
        pair: ReplicaPair,
        read: impl AsyncFn(&dyn Rows) -> Result<T, ReadError>,
    ) -> T {
        let rows = pair.map(|server| &self.testbed.replicas[server].at_quorum);
        self.read_with_retries(topology_for(&pair), &rows, read).await
    }

    async fn read_with_retries<T>(
        &self,
        topology: Topology,
        rows: &[&Arc<Cassandra>],
        read: impl AsyncFn(&dyn Rows) -> Result<T, ReadError>,
    ) -> T {
        let _turn = self.registration.wait_for_topology(topology).await;
        let mut outcome = None;
        for attempt in 0..ATTEMPTS_MAX {
            match read(&self.salted(rows[attempt % rows.len()])).await {
                Ok(found) => return found,
                Err(error) => outcome = Some(error),
            }
        }
        panic!("{topology:?}: {outcome:?}");
    }

    pub async fn with_connected_cluster<T>(&self, act: impl AsyncFnOnce(Arc<dyn Rows>) -> T) -> T {
        let turn = self.registration.wait_for_topology(Topology::Connected).await;
        turn.record_write();
        let rows = self.salted(&self.testbed.replicas[0].at_quorum);
        for _ in 0..ATTEMPTS_MAX {
            if rows.check_fence(FenceKey { generation: self.generation, number: 1 }).await.is_ok() {
                break;
            }
        }
        act(Arc::new(rows)).await
    }

    /// Runs full nodes on the trace's keys, with the cluster fully connected.
    pub async fn run_full_nodes<T: Send + 'static>(&self, live: impl FnOnce(Run) -> T + Send + 'static) -> T {
        let turn = self.registration.wait_for_topology(Topology::Connected).await;
        turn.record_write();
        // Acquire the permit within the turn. Holding it while waiting for a turn could deadlock.
        let _leave = self.testbed.node_run_permits.acquire().await.expect("the semaphore is never closed");
        let run = Run::with_salt(self.testbed.options.clone(), self.salt);
        let (sender, receiver) = oneshot::channel();
        SystemRuntime::start().spawn_blocking(Box::new(move || {
            let _ = sender.send(live(run));
        }));
        receiver.await.expect("the nodes finish without a panic")
    }

    pub async fn write_fence(&self, key: FenceKey, pair: ReplicaPair) {
        self.deliver(&PendingWrite::new(fences::mutations(key)), &pair).await;
    }

    /// The session's positions in the active list, read from `pair` as a new owner would: from the list's
    /// stored start position (its *mark*).
    pub async fn list_positions(&self, pair: ReplicaPair) -> Vec<ListPosition> {
        let active = self.read_with(pair, async |rows| reading::active_list(rows, SHARD).await).await;
        active.rows.into_iter().filter(|(_, id)| *id == self.id).map(|(position, _)| position).collect()
    }

    pub async fn is_listed(&self, pair: ReplicaPair) -> bool {
        !self.list_positions(pair).await.is_empty()
    }

    pub async fn has_wakeup(&self, pair: ReplicaPair) -> bool {
        let read =
            async |rows: &dyn Rows| reading::due_wakeups(rows, SHARD, Bytes::new(), Time(u64::MAX)).await;
        self.read_with(pair, read).await.due.iter().any(|(_, id)| *id == self.id)
    }

    pub fn list_insert(&self, position: ListPosition, timestamp: i64) -> PendingWrite {
        PendingWrite::new(vec![lists::list(SHARD, &self.id, (position, timestamp))])
    }

    pub fn list_delete(&self, position: ListPosition, timestamp: i64) -> PendingWrite {
        PendingWrite::new(vec![lists::unlist(SHARD, &self.id, position, timestamp)])
    }

    pub fn wakeup_write(&self, timestamp: i64) -> PendingWrite {
        PendingWrite::new(vec![lists::put_wakeup(SHARD, Time(1), &self.id, timestamp)])
    }

    /// A write that sets the active list's mark.
    pub fn mark_write(&self, from: ListPosition, timestamp: i64) -> PendingWrite {
        PendingWrite::new(vec![lists::mark_active(SHARD, from, timestamp)])
    }

    /// Deletes a fence, as a TTL or an operator might.
    pub async fn lose_fence(&self, key: FenceKey) {
        let lost = fences::mutations(key).into_iter().map(|mutation| match mutation {
            Mutation::Put { table, partition, clustering, timestamp, .. } => {
                Mutation::Delete { table, partition, clustering, timestamp: timestamp + 1 }
            }
            other => other,
        });
        self.deliver(&PendingWrite::new(lost.collect()), &[0, 1, 2]).await;
    }
}

/// The topology that isolates the server outside `pair`.
fn topology_for(pair: &[usize]) -> Topology {
    let pair = pair.iter().copied().collect::<BTreeSet<_>>();
    Topology::Isolated((0..3).find(|server| !pair.contains(server)).expect("one server is outside the pair"))
}
