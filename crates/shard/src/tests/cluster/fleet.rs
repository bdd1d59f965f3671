//! A cluster in one process, with real workers, routers and membership on one in-memory store. A shared table
//! replaces Raft, and direct calls replace the network. Nodes can be killed, cut off or drained.

#![expect(clippy::disallowed_methods, reason = "this runtime tracks its tasks in order to abort them")]

use std::collections::BTreeMap;
use std::pin::Pin;
use std::sync::Arc;
use std::sync::atomic::Ordering::SeqCst;
use std::sync::atomic::{AtomicBool, AtomicUsize};
use std::time::Duration;

use bytes::Bytes;
use futures_util::stream::{self, BoxStream, StreamExt as _};
use holdfast_base::types::{SessionId, Time};
use holdfast_config::center::level::NEWEST;
use holdfast_ownership::{
    Addresses, Command, Incarnation, Join, Map, NodeName, Nonce, Outcome, Reason, State, View, apply,
};
use holdfast_runtime::{Runtime, SystemRuntime, mpsc, watch};
use holdfast_shard_api::nodes::{Method, NoResponse, Peers};
use holdfast_shard_api::outbound::{NoOutbound, OutboundPort};
use holdfast_shard_api::ownership::{OwnershipLog, ProposalUnknown};
use holdfast_shard_api::{BoxFuture, SessionRouter, StaffRouter};
use holdfast_store::rows::embedded::Embedded;
use parking_lot::Mutex;
use tokio::task::AbortHandle;

use super::store_link::StoreLink;
use crate::fence::CheckPace;
use crate::generation;
use crate::membership::IsolationReceiver;
use crate::router::PeerServer;
use crate::router::edge::{EdgeFeed, EdgeView};
use crate::start::cluster::{ClusterNode, NodeIdentity, Ports, start_cluster_node};
use crate::start::edge::start_edge;
use crate::takeovers::TakeoverLog;

pub const SHARDS: u16 = 16;

struct KillableRuntime {
    real: Arc<dyn Runtime>,
    tasks: Mutex<Vec<AbortHandle>>,
    spawned: AtomicUsize,
    dead: AtomicBool,
    is_terminated: AtomicBool,
}

impl KillableRuntime {
    fn new() -> Arc<Self> {
        let tasks = Mutex::default();
        let spawned = AtomicUsize::new(0);
        let dead = AtomicBool::new(false);
        let is_terminated = AtomicBool::new(false);
        Arc::new(Self { real: SystemRuntime::start(), tasks, spawned, dead, is_terminated })
    }

    fn kill(&self) {
        self.dead.store(true, SeqCst);
        for task in self.tasks.lock().drain(..) {
            task.abort();
        }
    }
}

impl Runtime for KillableRuntime {
    fn now(&self) -> Time {
        self.real.now()
    }

    fn monotonic_nanos(&self) -> u64 {
        self.real.monotonic_nanos()
    }

    fn spawn(&self, task: Pin<Box<dyn Future<Output = ()> + Send + 'static>>) {
        let mut tasks = self.tasks.lock();
        if !self.dead.load(SeqCst) {
            self.spawned.fetch_add(1, SeqCst);
            tasks.retain(|task| !task.is_finished());
            tasks.push(tokio::spawn(task).abort_handle());
        }
    }

    fn sleep(&self, wait: Duration) -> Pin<Box<dyn Future<Output = ()> + Send + 'static>> {
        self.real.sleep(wait)
    }

    fn spawn_blocking(&self, work: Box<dyn FnOnce() + Send + 'static>) {
        self.real.spawn_blocking(work);
    }

    fn terminate(&self, _why: &str) {
        self.is_terminated.store(true, SeqCst);
    }

    fn random(&self) -> u128 {
        self.real.random()
    }
}

/// A substitute for Raft. It holds one ownership map and applies proposals immediately.
struct FakeRaft {
    view: Mutex<Arc<View>>,
    changed: watch::Sender<u64>,
}

impl FakeRaft {
    fn propose(&self, command: &Command) -> Result<Outcome, ProposalUnknown> {
        let (answer, index) = {
            let mut now = self.view.lock();
            let mut map = Map::clone(&now.map);
            let index = now.applied_index + 1;
            let answer = apply(&mut map, command, index).map_err(|error| ProposalUnknown(error.to_string()));
            *now = Arc::new(View { map: Arc::new(map), applied_index: index });
            (answer, index)
        };
        // Notify after releasing the lock, because the woken tasks take that lock to read the map.
        self.changed.send_modify(|known| *known = index.max(*known));
        answer
    }
}

/// One node's view of the [`FakeRaft`]. While the node is cut off or frozen, its view is not updated and its
/// proposals are blocked.
struct MapView {
    raft: Arc<FakeRaft>,
    partitioned: Arc<watch::Sender<bool>>,
    frozen: Arc<watch::Sender<bool>>,
    seen: Mutex<Arc<View>>,
    changed: watch::Sender<u64>,
}

impl MapView {
    fn new(
        raft: Arc<FakeRaft>,
        partitioned: Arc<watch::Sender<bool>>,
        frozen: Arc<watch::Sender<bool>>,
    ) -> Arc<Self> {
        let seen = Mutex::new(raft.view.lock().clone());
        Arc::new(Self { raft, partitioned, frozen, seen, changed: watch::channel(0).0 })
    }

    async fn keep_current(self: Arc<Self>) {
        let mut table = self.raft.changed.subscribe();
        let mut cut = self.partitioned.subscribe();
        let mut held = self.frozen.subscribe();
        loop {
            if cut.wait_for(|cut| !cut).await.is_err() || held.wait_for(|held| !held).await.is_err() {
                return;
            }
            let now = self.raft.view.lock().clone();
            *self.seen.lock() = now.clone();
            self.changed.send_replace(now.applied_index);
            if table.changed().await.is_err() {
                return;
            }
        }
    }
}

impl OwnershipLog for MapView {
    fn view(&self) -> Arc<View> {
        self.seen.lock().clone()
    }

    fn changed(&self) -> watch::Receiver<u64> {
        self.changed.subscribe()
    }

    fn propose(&self, command: Command) -> BoxFuture<Result<Outcome, ProposalUnknown>> {
        let table = self.raft.clone();
        let mut cut = self.partitioned.subscribe();
        let mut seen = self.changed.subscribe();
        let mut held = self.frozen.subscribe();
        Box::pin(async move {
            let _ = cut.wait_for(|cut| !cut).await;
            let _ = held.wait_for(|held| !held).await;
            let answer = table.propose(&command)?;
            let index = table.view.lock().applied_index;
            let _ = seen.wait_for(|seen| *seen >= index).await;
            Ok(answer)
        })
    }
}

/// The handle through which peers and edges reach a node.
#[derive(Clone)]
struct Endpoint {
    runtime: Arc<KillableRuntime>,
    peer_server: PeerServer,
    edge_server: PeerServer,
    edge_feed: EdgeFeed,
    partitioned: Arc<watch::Sender<bool>>,
    frozen: Arc<watch::Sender<bool>>,
}

impl Endpoint {
    async fn until_unfrozen(&self) {
        let _ = self.frozen.subscribe().wait_for(|held| !held).await;
    }
}

/// The network as one node or edge sees it.
pub struct Network {
    name: String,
    is_edge: bool,
    nodes: Arc<Mutex<BTreeMap<String, Endpoint>>>,
    partitioned: Arc<watch::Sender<bool>>,
}

impl Network {
    fn server(&self, endpoint: &Endpoint) -> PeerServer {
        if self.is_edge { endpoint.edge_server.clone() } else { endpoint.peer_server.clone() }
    }

    fn endpoint(&self, node: &str) -> Result<Endpoint, NoResponse> {
        let endpoint = self.nodes.lock().get(node).cloned().ok_or(NoResponse)?;
        let cut = *self.partitioned.borrow()
            || *endpoint.partitioned.borrow()
            || endpoint.runtime.dead.load(SeqCst);
        if cut { Err(NoResponse) } else { Ok(endpoint) }
    }
}

impl Peers for Network {
    fn call(
        &self,
        node: &str,
        method: Method,
        body: Bytes,
        within: Duration,
    ) -> BoxFuture<Result<Bytes, NoResponse>> {
        let endpoint = self.endpoint(node);
        let from = self.name.clone();
        let endpoint = endpoint.map(|endpoint| (self.server(&endpoint), endpoint));
        Box::pin(async move {
            let (serve, endpoint) = endpoint?;
            let mut cut = endpoint.partitioned.subscribe();
            tokio::select! {
                answer = tokio::time::timeout(within, async {
                    endpoint.until_unfrozen().await;
                    serve.call(&from, method, body).await
                }) => answer.map_err(|_| NoResponse)?,
                _ = cut.wait_for(|cut| *cut) => Err(NoResponse),
            }
        })
    }

    fn open_stream(&self, node: &str, open: Bytes) -> Result<BoxStream<'static, Bytes>, NoResponse> {
        let endpoint = self.endpoint(node)?;
        let (down, downs) = mpsc::channel(64);
        let serve = self.server(&endpoint);
        let mut cut = endpoint.partitioned.subscribe();
        let from = self.name.clone();
        let held = endpoint.clone();
        endpoint.runtime.spawn(Box::pin(async move {
            tokio::select! {
                () = async {
                    held.until_unfrozen().await;
                    serve.serve_stream(&from, open, down).await;
                } => {}
                _ = cut.wait_for(|cut| *cut) => {}
            }
        }));
        Ok(stream::unfold(downs, |mut downs| async move { Some((downs.recv().await?, downs)) }).boxed())
    }
}

pub struct Member {
    pub name: String,
    pub router: Arc<dyn StaffRouter>,
    cluster_node: Option<ClusterNode>,
    runtime: Arc<KillableRuntime>,
    partitioned: Arc<watch::Sender<bool>>,
    frozen: Arc<watch::Sender<bool>>,
    store_link: Arc<StoreLink>,
    isolated: IsolationReceiver,
}

pub struct Edge {
    pub router: Arc<dyn SessionRouter>,
    pub edge_view: Arc<EdgeView>,
    /// Raw access to the nodes, as a compromised edge would have.
    pub network: Arc<Network>,
    partitioned: Arc<watch::Sender<bool>>,
    _runtime: Arc<KillableRuntime>,
}

/// A test cluster whose nodes share one store.
pub struct Fleet {
    store: Arc<Embedded>,
    raft: Arc<FakeRaft>,
    nodes: Arc<Mutex<BTreeMap<String, Endpoint>>>,
    secret: [u8; 32],
    pub outbound: Arc<dyn OutboundPort>,
    /// The highest storage level of the next node that joins.
    pub next_node_level: u32,
    pub next_secret_directory: Option<std::path::PathBuf>,
}

impl Fleet {
    pub async fn bootstrap(store: Arc<Embedded>) -> Self {
        let cluster_row =
            generation::start_generation(&*store, SHARDS, [7; 32]).await.expect("expected success");
        let view = Arc::new(View { map: Arc::default(), applied_index: 0 });
        let raft = Arc::new(FakeRaft { view: Mutex::new(view), changed: watch::channel(0).0 });
        let found = Command::Found { generation: cluster_row.generation, shards: SHARDS };
        raft.propose(&found).expect("the bootstrap must succeed");
        let outbound = Arc::new(NoOutbound);
        let nodes = Arc::default();
        let secret = cluster_row.secret;
        Self { store, raft, nodes, secret, outbound, next_node_level: NEWEST, next_secret_directory: None }
    }

    pub async fn join(&self, name: &str) -> Member {
        let runtime = KillableRuntime::new();
        let partitioned = Arc::new(watch::channel(false).0);
        let frozen = Arc::new(watch::channel(false).0);
        let map_view = MapView::new(self.raft.clone(), partitioned.clone(), frozen.clone());
        runtime.spawn(Box::pin(map_view.clone().keep_current()));
        let me = Join {
            node: NodeName::from(name),
            addresses: Addresses::default(),
            zone: String::new(),
            level: self.next_node_level,
            nonce: Nonce(0),
        };
        let peers = Arc::new(Network {
            name: name.to_owned(),
            is_edge: false,
            nodes: self.nodes.clone(),
            partitioned: partitioned.clone(),
        });
        let fence_checks = CheckPace { in_flight_max: 2, interval_min: Duration::ZERO };
        let identity = NodeIdentity {
            shards: SHARDS,
            cluster_secret: self.secret,
            customer_token_key: [9; 32],
            join_command: me,
            fence_check_pace: fence_checks,
        };
        let takeover_log = TakeoverLog::new(runtime.clone());
        let outbound = self.outbound.clone();
        let secret_directory = self.next_secret_directory.clone();
        let local = crate::LocalSettings { secret_directory, public_url: None };
        let ports = Ports { ownership_log: map_view, peers, takeover_log, outbound, local };
        let store_link = StoreLink::new(self.store.clone());
        let cluster_node = start_cluster_node(runtime.clone(), store_link.clone(), ports, identity).await;
        let cluster_node = cluster_node.expect("the node must start");
        let endpoint = Endpoint {
            runtime: runtime.clone(),
            peer_server: cluster_node.peer_server.clone(),
            edge_server: cluster_node.peer_server.for_edges(),
            edge_feed: cluster_node.edge_feed.clone().with_vapid_key(|_| Some("public".into())),
            partitioned: partitioned.clone(),
            frozen: frozen.clone(),
        };
        self.nodes.lock().insert(name.to_owned(), endpoint);
        let (name, router, isolated) =
            (name.to_owned(), cluster_node.router.clone(), cluster_node.isolated.clone());
        Member {
            name,
            router,
            cluster_node: Some(cluster_node),
            runtime,
            partitioned,
            frozen,
            store_link,
            isolated,
        }
    }

    /// Starts an edge that follows all current nodes, and waits until the edge is ready.
    pub async fn join_edge(&self, name: &str) -> Edge {
        let runtime = KillableRuntime::new();
        let edge_view = EdgeView::start(runtime.clone());
        let partitioned = Arc::new(watch::channel(false).0);
        let network = Arc::new(Network {
            name: name.to_owned(),
            is_edge: true,
            nodes: self.nodes.clone(),
            partitioned: partitioned.clone(),
        });
        for (node, endpoint) in &*self.nodes.lock() {
            let listening =
                follow_edge_feed(edge_view.clone(), node.clone(), endpoint.clone(), partitioned.clone());
            runtime.spawn(Box::pin(listening));
        }
        let shards = edge_view.wait_until_ready().await;
        let router = start_edge(runtime.clone(), shards, &edge_view, network.clone());
        Edge { router, edge_view, network, partitioned, _runtime: runtime }
    }

    pub fn evict(&self, name: &str) {
        let incarnation = self.incarnation_of(name).expect("the node must have joined");
        let eviction = Command::Evict { incarnation, reason: Reason::Silent };
        self.raft.propose(&eviction).expect("the eviction must succeed");
    }

    fn incarnation_of(&self, name: &str) -> Option<Incarnation> {
        let map = self.raft.view.lock().map.clone();
        map.nodes().get(&NodeName::from(name)).map(|node| node.incarnation)
    }

    pub fn is_owner(&self, name: &str, session: SessionId) -> bool {
        self.owner(holdfast_shard_api::place::shard_of_session(session, SHARDS)).as_deref() == Some(name)
    }

    pub fn incarnation_count(&self) -> usize {
        self.raft.view.lock().map.incarnations().len()
    }

    pub fn shard_counts(&self) -> BTreeMap<String, usize> {
        let map = self.raft.view.lock().map.clone();
        let up = map
            .nodes()
            .iter()
            .filter(|(_, node)| map.state(node.incarnation).is_some_and(State::can_own_shards));
        up.map(|(name, node)| (name.0.clone(), map.owned_by(node.incarnation).count())).collect()
    }

    pub async fn wait_for_counts(&self, condition: impl Fn(&BTreeMap<String, usize>) -> bool) {
        let mut changed = self.raft.changed.subscribe();
        let within = tokio::time::timeout(
            Duration::from_secs(30),
            changed.wait_for(|_| condition(&self.shard_counts())),
        );
        within
            .await
            .unwrap_or_else(|_| panic!("the shard counts are still {:?}", self.shard_counts()))
            .expect("the table must exist");
    }

    pub fn owner(&self, shard: u16) -> Option<String> {
        let map = self.raft.view.lock().map.clone();
        let owner = map.ownership(holdfast_ownership::Shard(shard))?.owner?;
        map.incarnations().get(&owner).map(|info| info.node.0.clone())
    }
}

/// Receives the cluster state that a node sends to edges, and reconnects whenever the node is reachable.
async fn follow_edge_feed(
    edge_view: Arc<EdgeView>,
    node: String,
    endpoint: Endpoint,
    own: Arc<watch::Sender<bool>>,
) {
    loop {
        let (mut off, mut own) = (endpoint.partitioned.subscribe(), own.subscribe());
        let _ = off.wait_for(|off| !off).await;
        let _ = own.wait_for(|off| !off).await;
        let (down, downs) = mpsc::channel(64);
        let edge_feed = endpoint.edge_feed.clone();
        endpoint.runtime.spawn(Box::pin(async move { edge_feed.serve(down).await }));
        let feed = stream::unfold(downs, |mut downs| async move { Some((downs.recv().await?, downs)) });
        tokio::select! {
            () = edge_view.listen(&node, feed.boxed()) => {}
            _ = off.wait_for(|off| *off) => {}
            _ = own.wait_for(|off| *off) => {}
        }
        tokio::task::yield_now().await;
    }
}

impl Edge {
    pub fn set_partitioned(&self, off: bool) {
        self.partitioned.send_replace(off);
    }
}

impl Member {
    pub fn kill(&self) {
        self.runtime.kill();
    }

    /// If `off` is true, cuts the node off from the ownership map and its peers, but not from the store.
    /// Otherwise reconnects the node.
    pub fn set_partitioned(&self, off: bool) {
        self.partitioned.send_replace(off);
    }

    /// Makes the node appear frozen to its peers: their calls hang.
    pub fn freeze(&self) {
        self.frozen.send_replace(true);
    }

    pub fn store_link(&self) -> Arc<StoreLink> {
        self.store_link.clone()
    }

    pub fn isolated(&self) -> IsolationReceiver {
        self.isolated.clone()
    }

    pub async fn sleep_ms(&self, milliseconds: u64) {
        self.runtime.sleep(Duration::from_millis(milliseconds)).await;
    }

    pub fn spawned_tasks(&self) -> usize {
        self.runtime.spawned.load(SeqCst)
    }

    /// Hands over all shards, and then stops the node.
    pub async fn drain(&mut self) {
        if let Some(cluster_node) = self.cluster_node.take() {
            cluster_node.stop(Duration::from_secs(30)).await;
        }
    }

    pub fn has_fatal_error(&self) -> bool {
        self.runtime.is_terminated.load(SeqCst)
    }
}
