//! Starts, kills, drains and evicts simulated nodes. Each process has its own task group, clock, view of the
//! log and store connection.

pub mod faults;
pub mod shop;

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};
use std::time::Duration;

use holdfast_config::center::level::NEWEST;
use holdfast_ownership::{Addresses, Command, Join, NodeName, Nonce, Reason};
use holdfast_runtime::Runtime;
use holdfast_shard::fence::CheckPace;
use holdfast_shard::takeovers::TakeoverLog;
use holdfast_shard::{ClusterNode, NodeIdentity, Ports, generation, start_cluster_node};
use parking_lot::Mutex;

use self::shop::{ActionArrival, FakeOutbound};
use crate::breaks::ActiveBreak;
use crate::coverage::Coverage;
use crate::log::{Log, LogClient};
use crate::net::{Net, Node, Nodes, PeerLinks};
use crate::store::Store;
use crate::store::port::StoreLink;
use crate::world::process::Process;
use crate::world::{PERMANENT_GROUP, Rng, TaskGroup, World};

pub const SHARDS: u16 = 8;

/// A shared handle to the cluster.
#[derive(Clone)]
pub struct Cluster(Arc<Inner>);

struct Inner {
    world: World,
    rng: Rng,
    store: Store,
    log: Log,
    net: Net,
    nodes: Nodes,
    outbound: Arc<FakeOutbound>,
    coverage: Coverage,
    secret: [u8; 32],
    next_group: AtomicU64,
    running: Mutex<BTreeMap<String, ClusterNode>>,
    /// The nodes that are starting. This prevents two faults from restarting the same node concurrently.
    starting: Mutex<BTreeSet<String>>,
}

impl Cluster {
    pub async fn bootstrap(world: &World, rng: &Rng, breaks: ActiveBreak, coverage: &Coverage) -> Self {
        let store = Store::new(world, rng, breaks, coverage);
        let cluster_row = generation::start_generation(&*StoreLink::new(&store).rows(), SHARDS, [7; 32])
            .await
            .expect("taking the first generation should succeed");
        let log = Log::bootstrap(world, rng, coverage, cluster_row.generation, SHARDS);
        let inner = Inner {
            world: world.clone(),
            rng: rng.fork(),
            store,
            log,
            net: Net::new(world, rng),
            nodes: Nodes::default(),
            outbound: FakeOutbound::new(world, rng.fork()),
            coverage: coverage.clone(),
            secret: cluster_row.secret,
            next_group: AtomicU64::new(1),
            running: Mutex::default(),
            starting: Mutex::default(),
        };
        Self(Arc::new(inner))
    }

    pub fn store(&self) -> &Store {
        &self.0.store
    }

    pub fn action_arrivals(&self) -> Vec<ActionArrival> {
        self.0.outbound.arrivals.lock().clone()
    }

    pub fn coverage(&self) -> &Coverage {
        &self.0.coverage
    }

    pub fn set_store_outage(&self, silent: bool) {
        self.0.store.set_outage(silent);
    }

    pub fn log(&self) -> &Log {
        &self.0.log
    }

    pub fn net(&self) -> &Net {
        &self.0.net
    }

    pub fn nodes(&self) -> &Nodes {
        &self.0.nodes
    }

    /// Starts a process, unless one with this name is running. Others can reach it once it has started.
    pub async fn start(&self, name: &str) {
        if self.0.nodes.get(name).is_some() || !self.0.starting.lock().insert(name.to_owned()) {
            return;
        }
        self.start_process(name).await;
        self.0.starting.lock().remove(name);
    }

    async fn start_process(&self, name: &str) {
        let inner = &self.0;
        let group = TaskGroup(inner.next_group.fetch_add(1, Ordering::Relaxed));
        let process = Process::new(&inner.world, group, inner.rng.below(3_000), inner.rng.fork());
        let log_client = LogClient::connect(&inner.log);
        let store_link = StoreLink::new(&inner.store);
        inner.world.trace_line(&format!("{name} starts"));
        loop {
            let membership = self.membership(name);
            let ports = self.ports(name, &process, &log_client);
            let runtime: Arc<dyn Runtime> = process.clone();
            let rows = store_link.rows();
            let started = process.run_inside(start_cluster_node(runtime, rows, ports, membership)).await;
            match started {
                Some(Ok(cluster_node)) => {
                    let peer_server = cluster_node.peer_server.clone();
                    let router = cluster_node.router.clone();
                    let name = name.to_owned();
                    inner.running.lock().insert(name.clone(), cluster_node);
                    inner.nodes.put(Node { name, process, peer_server, router, log_client, store_link });
                    return;
                }
                Some(Err(_)) => inner.world.sleep(Duration::from_millis(250)).await,
                None => return log_client.disconnect(),
            }
        }
    }

    fn membership(&self, name: &str) -> NodeIdentity {
        let me = Join {
            node: NodeName::from(name),
            addresses: Addresses::default(),
            zone: crate::sites::site_of(name).unwrap_or_default().to_owned(),
            level: NEWEST,
            nonce: Nonce(0),
        };
        NodeIdentity {
            shards: SHARDS,
            cluster_secret: self.0.secret,
            // Unused, because the simulation has no edges.
            customer_token_key: [0; 32],
            join_command: me,
            fence_check_pace: CheckPace { in_flight_max: 2, interval_min: Duration::ZERO },
        }
    }

    fn ports(&self, name: &str, process: &Arc<Process>, log_client: &Arc<LogClient>) -> Ports {
        let peers = PeerLinks::new(&self.0.net, &self.0.nodes, name);
        let outbound = self.0.outbound.clone();
        Ports {
            ownership_log: log_client.clone(),
            peers,
            takeover_log: TakeoverLog::new(process.clone()),
            outbound,
            local: holdfast_shard::LocalSettings::default(),
        }
    }

    /// Whether a running node considers itself isolated, and therefore sends its clients to other nodes.
    pub fn is_isolated(&self, name: &str) -> bool {
        self.0.running.lock().get(name).is_some_and(|cluster_node| *cluster_node.isolated.borrow())
    }

    pub fn kill(&self, name: &str) {
        if let Some(node) = self.0.nodes.remove(name) {
            self.0.world.trace_line(&format!("{name} is killed"));
            self.0.coverage.count("an owner was killed");
            self.clean_up(&node);
        }
    }

    fn clean_up(&self, node: &Node) {
        node.process.kill();
        node.log_client.disconnect();
        let cluster_node = self.0.running.lock().remove(&node.name);
        drop(cluster_node);
    }

    /// Removes the processes that have exited by themselves, and returns their names.
    pub fn remove_exited(&self) -> Vec<String> {
        let nodes = &self.0.nodes;
        let remove_exited: Vec<Node> =
            nodes.all().into_iter().filter(|node| node.process.is_dead()).collect();
        remove_exited.iter().for_each(|node| {
            nodes.remove(&node.name);
            self.clean_up(node);
        });
        remove_exited.into_iter().map(|node| node.name).collect()
    }

    pub fn evict(&self, name: &str, reason: Reason) {
        if let Some(incarnation) = self.0.log.incarnation_of(name) {
            if self.0.nodes.get(name).is_some_and(|node| !node.process.is_dead()) {
                self.0.coverage.count("a running owner was evicted");
            }
            // The result is ignored, because the incarnation may already have ended.
            let _ = self.0.log.apply(&Command::Evict { incarnation, reason });
        }
    }

    /// Stops a node gracefully.
    pub async fn drain(&self, name: &str) {
        let Some(node) = self.0.nodes.get(name) else { return };
        let Some(cluster_node) = self.0.running.lock().remove(name) else { return };
        self.0.world.trace_line(&format!("{name} drains"));
        self.0.coverage.count("a node was drained");
        node.process.run_inside(cluster_node.stop(Duration::from_secs(20))).await;
        // It may have been killed and restarted meanwhile.
        let same = self.0.nodes.get(name).is_some_and(|now| Arc::ptr_eq(&now.process, &node.process));
        if same {
            self.0.nodes.remove(name);
        }
        self.clean_up(&node);
    }

    pub fn end_faults(&self) {
        self.0.store.heal();
        self.0.log.set_fault_rates(0, 0);
        self.0.net.heal();
        for node in self.0.nodes.all() {
            node.log_client.set_partitioned(false);
            node.store_link.set_partitioned(false);
            node.store_link.slow_down(Duration::ZERO);
        }
    }

    /// Stops everything, which breaks the reference cycles between nodes and their connections.
    pub fn shut_down(&self) {
        for node in self.0.nodes.all() {
            self.0.nodes.remove(&node.name);
            self.clean_up(&node);
        }
        self.0.world.shut_down();
    }

    /// Spawns a task that belongs to no process.
    pub fn spawn(&self, task: impl Future<Output = ()> + Send + 'static) {
        self.0.world.spawn(PERMANENT_GROUP, task);
    }
}
