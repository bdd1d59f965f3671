//! Fixtures: nodes that share an in-process map and a store, but cannot call each other.

use std::sync::Arc;
use std::time::Duration;

use bytes::Bytes;
use futures_util::stream::BoxStream;
use holdfast_config::center::level::NEWEST;
use holdfast_ownership::{Addresses, Answer, Command, Incarnation, Join, Map, Nonce, Shard, State, apply};
use holdfast_runtime::{Runtime, SystemRuntime, watch};
use holdfast_shard_api::nodes::{Method, NoResponse, Peers};
use holdfast_shard_api::outbound::NoOutbound;
use holdfast_shard_api::ownership::{OwnershipLog, ProposalUnknown, View};
use holdfast_shard_api::request::{Request, Response};
use holdfast_shard_api::wire::Answer as Read;
use holdfast_shard_api::{BoxFuture, StaffRouter};
use holdfast_store::rows::embedded::disk::Disk;
use holdfast_store::rows::embedded::{Embedded, Options, open_at};
use parking_lot::Mutex;

use crate::fence::CheckPace;
use crate::takeovers::TakeoverLog;
use crate::tests::harness::{SHARDS, center};
use crate::{ClusterNode, NodeIdentity, Ports, start_cluster_node};

/// An ownership log that applies proposals immediately, without Raft.
pub struct LocalLog {
    view: Mutex<Arc<View>>,
    changed: watch::Sender<u64>,
    /// While set, joins fail with an unknown outcome.
    pub closed: Mutex<bool>,
    /// While set, nodes appear to reach no peer.
    pub alone: Mutex<bool>,
}

impl LocalLog {
    pub fn new() -> Arc<Self> {
        let view = Mutex::new(Arc::new(View { map: Arc::new(Map::default()), applied: 0 }));
        let changed = watch::channel(0).0;
        let closed = Mutex::new(false);
        let alone = Mutex::new(false);
        let agreed = Arc::new(Self { view, changed, closed, alone });
        agreed.apply_command(&Command::Found { generation: 1, shards: SHARDS });
        agreed
    }

    /// Applies a command. A rejection is returned as `Unchanged`.
    pub fn apply_command(&self, command: &Command) -> Answer {
        let mut view = self.view.lock();
        let mut map = (*view.map).clone();
        let applied = view.applied + 1;
        let answer = apply(&mut map, command, applied).unwrap_or(Answer::Unchanged);
        *view = Arc::new(View { map: Arc::new(map), applied });
        drop(view);
        self.changed.send_replace(applied);
        answer
    }

    pub fn map(&self) -> Arc<Map> {
        self.view.lock().map.clone()
    }

    /// A node's newest incarnation and its state.
    pub fn incarnation_of(&self, name: &str) -> Option<(Incarnation, State)> {
        let map = self.map();
        let incarnation = map.nodes().get(&name.into())?.incarnation;
        Some((incarnation, map.state(incarnation)?))
    }

    /// The shards of a node's newest incarnation.
    pub fn shards(&self, name: &str) -> Vec<Shard> {
        let map = self.map();
        let incarnation = self.incarnation_of(name).map(|(incarnation, _)| incarnation);
        incarnation
            .map(|incarnation| map.owned_by(incarnation).map(|(shard, _)| shard).collect())
            .unwrap_or_default()
    }

    /// Waits until the map satisfies a condition.
    pub async fn until(&self, what: &str, is_so: impl Fn(&Self) -> bool) {
        let mut changed = self.changed.subscribe();
        let waiting = async {
            while !is_so(self) {
                changed.changed().await.expect("the map's channel should be open");
            }
        };
        let waited = tokio::time::timeout(Duration::from_secs(10), waiting).await;
        assert!(waited.is_ok(), "timed out waiting until {what}; {:?}", self.map());
    }
}

impl OwnershipLog for LocalLog {
    fn view(&self) -> Arc<View> {
        self.view.lock().clone()
    }

    fn changed(&self) -> watch::Receiver<u64> {
        self.changed.subscribe()
    }

    fn propose(&self, command: Command) -> BoxFuture<Result<Answer, ProposalUnknown>> {
        let answer = match command {
            Command::Join(_) if *self.closed.lock() => Err(ProposalUnknown("closed".into())),
            command => Ok(self.apply_command(&command)),
        };
        Box::pin(std::future::ready(answer))
    }

    fn is_alone(&self) -> bool {
        *self.alone.lock()
    }
}

/// Peers that are all unreachable.
struct NoPeers;

impl Peers for NoPeers {
    fn call(&self, _: &str, _: Method, _: Bytes, _: Duration) -> BoxFuture<Result<Bytes, NoResponse>> {
        Box::pin(std::future::ready(Err(NoResponse)))
    }

    fn open(&self, _: &str, _: Bytes) -> Result<BoxStream<'static, Bytes>, NoResponse> {
        Err(NoResponse)
    }
}

/// Holds back the responses to `Request::Recovered`, like a next owner that reads slowly.
pub struct Slow {
    /// The current and the highest number of held requests.
    pub waiting: Mutex<(usize, usize)>,
    gate: watch::Sender<bool>,
}

impl Slow {
    pub fn new() -> Arc<Self> {
        Arc::new(Self { waiting: Mutex::default(), gate: watch::channel(false).0 })
    }

    /// Responds to all held and future requests.
    pub fn open(&self) {
        self.gate.send_replace(true);
    }
}

/// Adapts `Slow` to `Peers`.
struct SlowPeers(Arc<Slow>);

impl Peers for SlowPeers {
    fn call(&self, _: &str, _: Method, body: Bytes, _: Duration) -> BoxFuture<Result<Bytes, NoResponse>> {
        let Ok(Request::Recovered { .. }) = Request::decode(&body) else {
            return Box::pin(std::future::ready(Err(NoResponse)));
        };
        let slow = Arc::clone(&self.0);
        let mut waiting = slow.waiting.lock();
        waiting.0 += 1;
        waiting.1 = waiting.1.max(waiting.0);
        drop(waiting);
        Box::pin(async move {
            slow.gate.subscribe().wait_for(|open| *open).await.map_err(|_| NoResponse)?;
            slow.waiting.lock().0 -= 1;
            Ok(Read(Ok(Response::Yes)).encode())
        })
    }

    fn open(&self, _: &str, _: Bytes) -> Result<BoxStream<'static, Bytes>, NoResponse> {
        Err(NoResponse)
    }
}

/// A store that all nodes of a test share.
pub fn store() -> Arc<Embedded> {
    let options =
        Options { reserve_bytes: 0, cache_bytes: 1 << 20, die: Arc::new(|_| ()), ..Options::new("unused") };
    open_at(Box::new(Disk::new()), options).expect("the store should open")
}

/// A running node and its takeover log.
pub struct Node {
    pub cluster_node: ClusterNode,
    pub takeover_log: Arc<TakeoverLog>,
    pub router: Arc<dyn StaffRouter>,
}

/// Starts a node; it joins in the background.
pub async fn node(name: &str, ownership_log: &Arc<LocalLog>, store: &Arc<Embedded>) -> Node {
    node_by(name, ownership_log, store, Arc::new(NoPeers)).await
}

/// Starts a node whose handovers wait for `slow`.
pub async fn slow_node(
    name: &str,
    ownership_log: &Arc<LocalLog>,
    store: &Arc<Embedded>,
    slow: &Arc<Slow>,
) -> Node {
    node_by(name, ownership_log, store, Arc::new(SlowPeers(slow.clone()))).await
}

async fn node_by(
    name: &str,
    ownership_log: &Arc<LocalLog>,
    store: &Arc<Embedded>,
    peers: Arc<dyn Peers>,
) -> Node {
    let runtime: Arc<dyn Runtime> = SystemRuntime::start();
    let takeover_log = TakeoverLog::new(runtime.clone());
    let ownership_log: Arc<dyn OwnershipLog> = ownership_log.clone();
    let ports = Ports {
        ownership_log,
        peers,
        takeover_log: takeover_log.clone(),
        outside: Arc::new(NoOutbound),
        local: crate::LocalSettings::default(),
    };
    let addresses = Addresses::default();
    let me = Join { node: name.into(), addresses, zone: String::new(), level: NEWEST, nonce: Nonce(0) };
    let member = NodeIdentity {
        shards: SHARDS,
        secret: [7; 32],
        customers: [9; 32],
        me,
        fence_checks: CheckPace::default(),
    };
    let cluster_node =
        start_cluster_node((runtime, store.clone()), ports, member).await.expect("the node should start");
    let router = cluster_node.router.clone();
    if router.center().version == 0 {
        router.apply_center(0, center()).await.expect("the configuration should be valid");
    }
    Node { cluster_node, takeover_log, router }
}
