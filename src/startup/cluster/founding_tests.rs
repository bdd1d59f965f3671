//! Bootstraps a cluster from identically configured nodes, with real links and Raft directories in one
//! process. The store is in memory, and can pause a node while it updates the cluster row.

use std::cell::Cell;
use std::sync::atomic::{AtomicBool, AtomicUsize, Ordering};

use bytes::Bytes;
use holdfast_cluster::Config;
use holdfast_cluster::transport::local::Network;
use holdfast_decision_log::LogLocation;
use holdfast_runtime::SystemRuntime;
use holdfast_shard::generation;
use holdfast_store::rows::{
    Batch, BoxFuture, FenceKey, FenceState, Mutation, Page, ReadError, ReadMethod, RowsLayer, Slice,
    SwapOutcome, Table, WriteError,
};
use holdfast_testkit::ports::ReservedPort;
use parking_lot::Mutex;
use tempfile::TempDir;

use super::super::edge_process::tests::{Process, bind_with_retry, wait_until};
use super::super::initial::initialize;
use super::*;
use crate::cli::demo;
use crate::settings::{BootstrapPolicy, StoreKind};
use crate::temporary_store::store;

/// A join timeout so long that waiting nodes never start a competing bootstrap, even on a busy machine.
const LONG_JOIN_TIMEOUT: Duration = Duration::from_secs(60);
/// A join timeout for tests in which a node must stop waiting, for example to replace a stalled bootstrap.
const SHORT_JOIN_TIMEOUT: Duration = Duration::from_secs(1);

/// The name, port and directory that a node keeps across restarts.
struct NodeSlot {
    name: &'static str,
    port: ReservedPort,
    folder: TempDir,
}

type Started = Arc<Mutex<Option<anyhow::Result<Member>>>>;

struct Node {
    lifecycle: Lifecycle,
    started: Started,
}

impl Node {
    /// Its generation and the nodes that own shards, or `None` until it has started.
    fn generation_and_owners(&self) -> Option<(u32, Vec<String>)> {
        let started = self.started.lock();
        let report = started.as_ref()?.as_ref().expect("the node should start").admin.report();
        let up = report.nodes.iter().filter(|node| node.state == "up" && node.shards > 0);
        Some((report.generation, up.map(|node| node.name.clone()).collect()))
    }

    fn lacks_owner(&self, name: &str) -> bool {
        self.generation_and_owners().is_some_and(|(_, up)| !up.iter().any(|other| other == name))
    }

    /// Whether it sees three voters and no membership change in progress.
    fn sees_three_voters(&self) -> bool {
        let started = self.started.lock();
        let Some(Ok(member)) = &*started else { return false };
        let report = member.admin.report();
        !report.raft.changing && report.nodes.iter().filter(|node| node.votes && !node.learns).count() == 3
    }

    fn waits_for(&self, text: &str) -> bool {
        self.lifecycle.waiting_for().is_some_and(|reason| reason.contains(text))
    }
}

fn node_slots() -> Vec<NodeSlot> {
    let slot = |name| NodeSlot {
        name,
        port: ReservedPort::loopback(),
        folder: TempDir::new().expect("a temporary directory"),
    };
    ["a", "b", "c"].map(slot).into()
}

impl NodeSlot {
    fn address(&self) -> String {
        self.port.address().to_string()
    }

    /// Starts a node without waiting for it to join.
    async fn start(&self, rows: &Arc<dyn Rows>, all: &[Self], join_timeout: Duration) -> Process<Node> {
        wait_until("the directory is free", || self.is_unlocked()).await;
        let mut settings = Settings::default();
        settings.node.name = self.name.to_owned();
        settings.cluster.join.0 = all.iter().map(Self::address).collect();
        settings.cluster.found = BootstrapPolicy::Once;
        settings.cluster.electorate = all.iter().map(|slot| slot.name.to_owned()).collect();
        settings.store.directory = self.folder.path().to_owned();
        settings.decision_log.url = Some(self.folder.path().join("decisions").display().to_string());
        let address = self.port.address();
        let rows = rows.clone();
        Process::start(async move {
            let lifecycle = Lifecycle::default();
            let started = Started::default();
            let node = Node { lifecycle: lifecycle.clone(), started: started.clone() };
            let peer = PeerSocket { socket: Some(bind_with_retry(address).await), tls: None };
            let runtime = SystemRuntime::start();
            let at = runtime.clone();
            runtime.spawn(Box::pin(async move {
                let fence_checks = CheckPace { in_flight_max: 2, interval_min: Duration::ZERO };
                let settings = &settings;
                let runtime = &at;
                let lifecycle = &lifecycle;
                let inputs = Inputs { settings, runtime, rows, lifecycle, peer, fence_checks, join_timeout };
                let member = super::start(inputs).await;
                if let Ok(member) = &member {
                    initialize(member.router.as_ref(), &*at, StoreKind::Cassandra, demo::InitialData::Demo)
                        .await
                        .expect("the initial configuration should be applied");
                }
                *started.lock() = Some(member);
            }));
            node
        })
        .await
    }

    /// Whether the threads of a killed node have released the directory lock.
    fn is_unlocked(&self) -> bool {
        let lock = std::fs::File::open(self.folder.path().join("raft/lock"));
        lock.map_or(true, |lock| lock.try_lock().is_ok())
    }

    async fn wipe(&self) {
        wait_until("the directory is free", || self.is_unlocked()).await;
        std::fs::remove_dir_all(self.folder.path().join("raft")).expect("the Raft directory should exist");
    }
}

/// Starts the nodes from index `first` on, concurrently.
async fn start_from(
    first: usize,
    rows: &Arc<dyn Rows>,
    slots: &[NodeSlot],
    join_timeout: Duration,
) -> Vec<Process<Node>> {
    futures_util::future::join_all(slots[first..].iter().map(|slot| slot.start(rows, slots, join_timeout)))
        .await
}

/// Waits until all nodes are in the store's current generation, and returns it.
async fn wait_for_one_generation<'a>(
    nodes: impl IntoIterator<Item = &'a Process<Node>>,
    rows: &Arc<dyn Rows>,
) -> u32 {
    let nodes: Vec<&Process<Node>> = nodes.into_iter().collect();
    let generation = || {
        let (first, _) = nodes[0].inner.generation_and_owners()?;
        let is_there = |(seen, up): (u32, Vec<String>)| seen == first && up.len() == nodes.len();
        nodes.iter().all(|node| node.inner.generation_and_owners().is_some_and(is_there)).then_some(first)
    };
    // Save the generation during the wait. A later read could return `None`, because a node on a busy machine
    // can miss heartbeats and be evicted.
    let seen = Cell::new(None);
    let is_one = || {
        seen.set(generation());
        seen.get().is_some()
    };
    wait_until("all nodes are in one cluster", is_one).await;
    let generation = seen.get().expect("the wait should have recorded a generation");
    assert_eq!(stored_generations(rows).await, (generation, generation));
    generation
}

async fn wait_for_all_voters(nodes: &[Process<Node>]) {
    wait_until("all nodes are voters", || nodes.iter().all(|node| node.inner.sees_three_voters())).await;
}

/// The latest claimed generation and the latest finished one.
async fn stored_generations(rows: &Arc<dyn Rows>) -> (u32, u32) {
    let row = generation::read_cluster(&**rows)
        .await
        .expect("the read should succeed")
        .expect("the cluster row should exist");
    (row.generation, row.fenced_below)
}

#[tokio::test(flavor = "multi_thread")]
async fn concurrent_starts_bootstrap_one_cluster() {
    for _ in 0..3 {
        let rows = store();
        let slots = node_slots();
        let nodes = start_from(0, &rows, &slots, LONG_JOIN_TIMEOUT).await;
        assert_eq!(wait_for_one_generation(&nodes, &rows).await, 1);
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn a_bootstrap_waits_for_the_decision_log_of_its_store() {
    let rows = store();
    let slots = node_slots();
    let partition = "decisions".into();
    let clustering = "logged".into();
    let value = Bytes::from_static(&[0; 8]);
    let marker = Mutation::Put { table: Table::Audit, partition, clustering, value, timestamp: 1 };
    rows.write(Batch { mutations: vec![marker] }).await.unwrap();
    let node = slots[0].start(&rows, &slots, LONG_JOIN_TIMEOUT).await;
    wait_until("the node waits", || node.inner.waits_for("is missing or empty")).await;
    assert_eq!(stored_generations(&rows).await, (1, 0));

    let secret = generation::read_cluster(&*rows).await.unwrap().unwrap().secret;
    let folder = slots[0].folder.path().join("decisions").join(LogLocation::store_folder(&secret));
    std::fs::create_dir_all(&folder).unwrap();
    std::fs::write(folder.join("new"), "").unwrap();
    assert_eq!(wait_for_one_generation([&node], &rows).await, 1);
}

#[tokio::test(flavor = "multi_thread")]
async fn node_outside_the_electorate_waits_for_bootstrap() {
    let rows = store();
    let slots = node_slots();
    let seed_nodes = &slots[..2];
    let mut nodes = vec![slots[2].start(&rows, seed_nodes, LONG_JOIN_TIMEOUT).await];
    wait_until("the node waits", || nodes[0].inner.waits_for("waiting for another node to bootstrap")).await;
    for slot in seed_nodes {
        nodes.push(slot.start(&rows, seed_nodes, LONG_JOIN_TIMEOUT).await);
    }
    assert_eq!(wait_for_one_generation(&nodes, &rows).await, 1);
}

#[tokio::test(flavor = "multi_thread")]
async fn wiped_node_rejoins_and_never_bootstraps() {
    let rows = store();
    let slots = node_slots();
    let mut nodes = start_from(0, &rows, &slots, LONG_JOIN_TIMEOUT).await;
    // Wipe each node in turn, including the one that bootstrapped.
    for at in 0..3 {
        assert_eq!(wait_for_one_generation(&nodes, &rows).await, 1);
        wait_for_all_voters(&nodes).await;
        nodes[at].kill();
        slots[at].wipe().await;
        // Otherwise the test could mistake the old incarnation for the new one.
        wait_until("the killed node is evicted", || {
            (0..3).all(|other| other == at || nodes[other].inner.lacks_owner(slots[at].name))
        })
        .await;
        nodes[at] = slots[at].start(&rows, &slots, LONG_JOIN_TIMEOUT).await;
    }
    assert_eq!(wait_for_one_generation(&nodes, &rows).await, 1);
    wait_for_all_voters(&nodes).await;
    nodes.iter_mut().for_each(Process::kill);
    slots[2].wipe().await;
    nodes[2] = slots[2].start(&rows, &slots, SHORT_JOIN_TIMEOUT).await;
    wait_until("the node suggests `refound`", || nodes[2].inner.waits_for("holdfast cluster refound 1"))
        .await;
    assert!(nodes[2].inner.waits_for(&slots[0].address()), "{:?}", nodes[2].inner.lifecycle.waiting_for());
    assert_eq!(stored_generations(&rows).await, (1, 1));
    for at in 0..2 {
        nodes[at] = slots[at].start(&rows, &slots, SHORT_JOIN_TIMEOUT).await;
    }
    assert_eq!(wait_for_one_generation(&nodes, &rows).await, 1);
}

#[tokio::test(flavor = "multi_thread")]
async fn wiped_nodes_bootstrap_again_after_refound() {
    let rows = store();
    let slots = node_slots();
    let mut nodes = start_from(0, &rows, &slots, LONG_JOIN_TIMEOUT).await;
    assert_eq!(wait_for_one_generation(&nodes, &rows).await, 1);
    wait_for_all_voters(&nodes).await;
    nodes.iter_mut().for_each(Process::kill);
    // One node keeps its directory, but has no majority.
    for slot in &slots[1..] {
        slot.wipe().await;
    }
    nodes = start_from(0, &rows, &slots, SHORT_JOIN_TIMEOUT).await;
    wait_until("all nodes suggest `refound`", || {
        nodes.iter().all(|node| node.inner.waits_for("holdfast cluster refound 1"))
    })
    .await;
    generation::abandon(&*rows, 2).await.expect("the store should respond");
    assert_eq!(stored_generations(&rows).await, (1, 1), "abandoning a different generation changes nothing");
    for _ in 0..2 {
        generation::abandon(&*rows, 1).await.expect("the store should respond");
    }
    assert!(wait_for_one_generation(&nodes, &rows).await > 2);
    let level = || Some(nodes[0].inner.started.lock().as_ref()?.as_ref().ok()?.admin.report().level);
    wait_until("the new map has the store's level", || level() == Some(center::level::NEWEST)).await;
}

#[tokio::test(flavor = "multi_thread")]
async fn refound_rewrites_the_fences_that_a_restored_backup_lacks() {
    use holdfast_store::cluster_rows::{ClusterRow as Row, ROW_KEY};
    let rows = store();
    let row = Row { generation: 3, fenced_below: 3, shard_count: 4, secret: [7; 32], replication: None };
    let key = (Bytes::from_static(ROW_KEY.0), Bytes::from_static(ROW_KEY.1));
    rows.compare_and_set(Table::Cluster, key, None, row.to_bytes()).await.unwrap();
    let fence = async |generation| rows.check_fence(FenceKey { generation, number: 5 }).await.unwrap();
    generation::abandon(&*rows, 9).await.unwrap();
    assert_eq!(fence(2).await, FenceState::Clean, "abandoning a different generation changes nothing");
    generation::abandon(&*rows, 3).await.unwrap();
    assert_eq!((fence(1).await, fence(2).await), (FenceState::Fenced, FenceState::Fenced));
    assert_eq!(fence(3).await, FenceState::Clean, "a running cluster is not affected");
}

#[tokio::test(flavor = "multi_thread")]
async fn a_failed_configuration_read_at_startup_is_retried() {
    let rows = store();
    let slots = node_slots();
    let faulty = BlockingStore::new(&rows, usize::MAX, false);
    faulty.fails_config_reads.store(true, Ordering::SeqCst);
    let node = slots[0].start(&faulty.rows(), &slots[..1], LONG_JOIN_TIMEOUT).await;
    wait_until("the node reports the error", || node.inner.waits_for("injected timeout")).await;
    faulty.fails_config_reads.store(false, Ordering::SeqCst);
    assert_eq!(wait_for_one_generation([&node], &rows).await, 1);
    assert_eq!(node.inner.lifecycle.waiting_for(), None);
}

#[tokio::test(flavor = "multi_thread")]
async fn node_that_crashes_during_bootstrap_is_replaced_and_rejoins() {
    // Crash after claiming the generation, or after initializing Raft but before finishing the generation.
    for (claim, is_done) in [(1, true), (2, false)] {
        let rows = store();
        let slots = node_slots();
        let held = BlockingStore::new(&rows, claim, is_done);
        let mut founder = slots[0].start(&held.rows(), &slots, LONG_JOIN_TIMEOUT).await;
        wait_until("the bootstrap is paused", || held.is_blocked.load(Ordering::SeqCst)).await;
        founder.kill();
        assert_eq!(stored_generations(&rows).await, (1, 0));
        let mut nodes = start_from(1, &rows, &slots, SHORT_JOIN_TIMEOUT).await;
        assert!(wait_for_one_generation(&nodes, &rows).await > 1);
        nodes.push(slots[0].start(&rows, &slots, LONG_JOIN_TIMEOUT).await);
        assert!(wait_for_one_generation(&nodes, &rows).await > 1);
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn interrupted_bootstrap_resumes_after_quick_restart() {
    let rows = store();
    let slots = node_slots();
    let held = BlockingStore::new(&rows, 2, false);
    let mut founder = slots[0].start(&held.rows(), &slots, LONG_JOIN_TIMEOUT).await;
    wait_until("the bootstrap is paused", || held.is_blocked.load(Ordering::SeqCst)).await;
    founder.kill();
    let nodes = start_from(0, &rows, &slots, LONG_JOIN_TIMEOUT).await;
    assert_eq!(wait_for_one_generation(&nodes, &rows).await, 1);
}

#[tokio::test(flavor = "multi_thread")]
async fn node_that_crashed_before_logging_its_generation_joins_its_successor() {
    let rows = store();
    let slots = node_slots();
    let config = Config::new("a", &slots[0].address());
    let nobody = Network::default().transport("a");
    let log = slots[0].folder.path().join("raft");
    let founder = Cluster::open(&log, config, nobody).await.expect("an empty directory opens");
    founder
        .bootstrap(1, limits::DEFAULT_SHARD_COUNT, Duration::ZERO)
        .await
        .expect_err("the bootstrap should time out");
    founder.stop().await;
    drop(founder);
    let mut nodes = start_from(1, &rows, &slots, LONG_JOIN_TIMEOUT).await;
    assert_eq!(wait_for_one_generation(&nodes, &rows).await, 1);
    nodes.push(slots[0].start(&rows, &slots, SHORT_JOIN_TIMEOUT).await);
    assert_eq!(wait_for_one_generation(&nodes, &rows).await, 1);
}

#[tokio::test(flavor = "multi_thread")]
async fn preempted_node_joins_the_faster_bootstrap() {
    let rows = store();
    let slots = node_slots();
    let held = BlockingStore::new(&rows, 2, false);
    let founder = slots[0].start(&held.rows(), &slots, LONG_JOIN_TIMEOUT).await;
    wait_until("the bootstrap is paused", || held.is_blocked.load(Ordering::SeqCst)).await;
    let mut nodes = start_from(1, &rows, &slots, SHORT_JOIN_TIMEOUT).await;
    assert!(wait_for_one_generation(&nodes, &rows).await > 1);
    held.is_released.store(true, Ordering::SeqCst);
    nodes.push(founder);
    assert!(wait_for_one_generation(&nodes, &rows).await > 1);
}

/// A store that blocks one compare-and-set.
struct BlockingStore {
    rows: Arc<dyn Rows>,
    /// Which call blocks, and whether it is applied first.
    blocked_call: (usize, bool),
    cas_count: AtomicUsize,
    is_blocked: Arc<AtomicBool>,
    is_released: Arc<AtomicBool>,
    fails_config_reads: AtomicBool,
}

impl BlockingStore {
    fn new(rows: &Arc<dyn Rows>, claim: usize, is_done: bool) -> Arc<Self> {
        let rows = rows.clone();
        let at = (claim, is_done);
        Arc::new(Self {
            rows,
            blocked_call: at,
            cas_count: AtomicUsize::new(0),
            is_blocked: Arc::default(),
            is_released: Arc::default(),
            fails_config_reads: AtomicBool::new(false),
        })
    }
}

impl BlockingStore {
    fn rows(self: &Arc<Self>) -> Arc<dyn Rows> {
        self.clone()
    }
}

impl RowsLayer for BlockingStore {
    fn inner(&self) -> &dyn Rows {
        &*self.rows
    }

    fn on_read(&self, slice: Slice, read: ReadMethod) -> BoxFuture<Result<Page, ReadError>> {
        if slice.table == Table::Config && self.fails_config_reads.load(Ordering::SeqCst) {
            return Box::pin(async { Err(ReadError("injected timeout".into())) });
        }
        read(self.inner(), slice)
    }

    fn on_compare_and_set(
        &self,
        table: Table,
        key: (Bytes, Bytes),
        expected: Option<Bytes>,
        value: Bytes,
    ) -> BoxFuture<Result<SwapOutcome, WriteError>> {
        let is_held = self.cas_count.fetch_add(1, Ordering::SeqCst) + 1 == self.blocked_call.0;
        let rows = self.rows.clone();
        let is_done = self.blocked_call.1;
        let reached = self.is_blocked.clone();
        let free = self.is_released.clone();
        Box::pin(async move {
            if is_held && is_done {
                let _ = rows.compare_and_set(table, key.clone(), expected.clone(), value.clone()).await;
            }
            if is_held {
                reached.store(true, Ordering::SeqCst);
                wait_until("the compare-and-set is unblocked", || free.load(Ordering::SeqCst)).await;
            }
            rows.compare_and_set(table, key, expected, value).await
        })
    }
}
