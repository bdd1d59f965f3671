//! Fixtures: nodes that share an in-process map and a store, but cannot call each other.

use std::sync::Arc;
use std::time::Duration;

use bytes::Bytes;
use futures_util::stream::BoxStream;
use holdfast_config::center::level::NEWEST;
use holdfast_ownership::{Addresses, Command, Incarnation, Join, Map, Nonce, Outcome, Shard, State, apply};
use holdfast_runtime::{Runtime, SystemRuntime, watch};
use holdfast_shard_api::nodes::{Method, NoResponse, Peers};
use holdfast_shard_api::outbound::NoOutbound;
use holdfast_shard_api::ownership::{OwnershipLog, ProposalUnknown, View};
use holdfast_shard_api::request::{Request, Response};
use holdfast_shard_api::wire::PeerResponse as Read;
use holdfast_shard_api::{BoxFuture, StaffRouter};
use holdfast_store::rows::embedded::disk::Disk;
use holdfast_store::rows::embedded::{Embedded, Options, open_at};
use parking_lot::Mutex;

use crate::fence::CheckPace;
use crate::takeovers::TakeoverLog;
use crate::tests::harness::{SHARDS, center_with_agents};
use crate::{ClusterNode, NodeIdentity, Ports, start_cluster_node};

/// An ownership log that applies proposals immediately, without Raft.
pub struct LocalLog {
    view: Mutex<Arc<View>>,
    changed: watch::Sender<u64>,
    /// While set, joins fail with an unknown outcome.
    pub fails_joins: Mutex<bool>,
    pub lacks_quorum: Mutex<bool>,
}

impl LocalLog {
    pub fn new() -> Arc<Self> {
        let view = Mutex::new(Arc::new(View { map: Arc::new(Map::default()), applied_index: 0 }));
        let changed = watch::channel(0).0;
        let closed = Mutex::new(false);
        let alone = Mutex::new(false);
        let agreed = Arc::new(Self { view, changed, fails_joins: closed, lacks_quorum: alone });
        agreed.apply_command(&Command::Found { generation: 1, shards: SHARDS });
        agreed
    }

    /// Applies a command. A rejection is returned as `Unchanged`.
    pub fn apply_command(&self, command: &Command) -> Outcome {
        let mut view = self.view.lock();
        let mut map = (*view.map).clone();
        let applied = view.applied_index + 1;
        let answer = apply(&mut map, command, applied).unwrap_or(Outcome::Unchanged);
        *view = Arc::new(View { map: Arc::new(map), applied_index: applied });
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

    pub async fn wait_until(&self, what: &str, condition: impl Fn(&Self) -> bool) {
        let mut changed = self.changed.subscribe();
        let waiting = async {
            while !condition(self) {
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

    fn propose(&self, command: Command) -> BoxFuture<Result<Outcome, ProposalUnknown>> {
        let answer = match command {
            Command::Join(_) if *self.fails_joins.lock() => Err(ProposalUnknown("closed".into())),
            command => Ok(self.apply_command(&command)),
        };
        Box::pin(std::future::ready(answer))
    }

    fn lacks_quorum(&self) -> bool {
        *self.lacks_quorum.lock()
    }
}

struct NoPeers;

impl Peers for NoPeers {
    fn call(&self, _: &str, _: Method, _: Bytes, _: Duration) -> BoxFuture<Result<Bytes, NoResponse>> {
        Box::pin(std::future::ready(Err(NoResponse)))
    }

    fn open_stream(&self, _: &str, _: Bytes) -> Result<BoxStream<'static, Bytes>, NoResponse> {
        Err(NoResponse)
    }
}

/// Holds back the responses to `Request::AwaitRecovery`, like a next owner that reads slowly.
pub struct SlowRecovery {
    /// The current and the highest number of held requests.
    pub held_counts: Mutex<(usize, usize)>,
    gate: watch::Sender<bool>,
}

impl SlowRecovery {
    pub fn new() -> Arc<Self> {
        Arc::new(Self { held_counts: Mutex::default(), gate: watch::channel(false).0 })
    }

    /// Responds to all held and future requests.
    pub fn release_all(&self) {
        self.gate.send_replace(true);
    }
}

/// Adapts `SlowRecovery` to `Peers`.
struct SlowPeers(Arc<SlowRecovery>);

impl Peers for SlowPeers {
    fn call(&self, _: &str, _: Method, body: Bytes, _: Duration) -> BoxFuture<Result<Bytes, NoResponse>> {
        let Ok(Request::AwaitRecovery { .. }) = Request::decode(&body) else {
            return Box::pin(std::future::ready(Err(NoResponse)));
        };
        let slow = Arc::clone(&self.0);
        let mut waiting = slow.held_counts.lock();
        waiting.0 += 1;
        waiting.1 = waiting.1.max(waiting.0);
        drop(waiting);
        Box::pin(async move {
            slow.gate.subscribe().wait_for(|open| *open).await.map_err(|_| NoResponse)?;
            slow.held_counts.lock().0 -= 1;
            Ok(Read(Ok(Response::Done)).encode())
        })
    }

    fn open_stream(&self, _: &str, _: Bytes) -> Result<BoxStream<'static, Bytes>, NoResponse> {
        Err(NoResponse)
    }
}

pub fn shared_store() -> Arc<Embedded> {
    let options = Options {
        reserve_bytes: 0,
        cache_bytes: 1 << 20,
        on_fatal: Arc::new(|_| ()),
        ..Options::new("unused")
    };
    open_at(Box::new(Disk::new()), options).expect("the store should open")
}

/// A running node and its takeover log.
pub struct Node {
    pub cluster_node: ClusterNode,
    pub takeover_log: Arc<TakeoverLog>,
    pub router: Arc<dyn StaffRouter>,
}

/// Starts a node; it joins in the background.
pub async fn start_node(name: &str, ownership_log: &Arc<LocalLog>, store: &Arc<Embedded>) -> Node {
    start_node_with(name, ownership_log, store, Arc::new(NoPeers)).await
}

/// Starts a node whose handovers wait for `slow`.
pub async fn start_slow_node(
    name: &str,
    ownership_log: &Arc<LocalLog>,
    store: &Arc<Embedded>,
    slow: &Arc<SlowRecovery>,
) -> Node {
    start_node_with(name, ownership_log, store, Arc::new(SlowPeers(slow.clone()))).await
}

async fn start_node_with(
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
        outbound: Arc::new(NoOutbound),
        local: crate::LocalSettings::default(),
    };
    let addresses = Addresses::default();
    let me = Join { node: name.into(), addresses, zone: String::new(), level: NEWEST, nonce: Nonce(0) };
    let member = NodeIdentity {
        shards: SHARDS,
        cluster_secret: [7; 32],
        customer_token_key: [9; 32],
        join_command: me,
        fence_check_pace: CheckPace::default(),
    };
    let cluster_node =
        start_cluster_node(runtime, store.clone(), ports, member).await.expect("the node should start");
    let router = cluster_node.router.clone();
    if router.center().version == 0 {
        router.apply_center(0, center_with_agents()).await.expect("the configuration should be valid");
    }
    Node { cluster_node, takeover_log, router }
}
