//! Nodes with their background jobs in one process, on a store in memory and a paused clock.

use std::collections::{BTreeMap, BTreeSet};
use std::future::ready;
use std::sync::{Arc, Weak};
use std::time::Duration;

use axum::Router;
use bytes::Bytes;
use futures_util::stream::{self, BoxStream, StreamExt as _};
use holdfast_api::ApiState;
use holdfast_api::auth::creations::CreationsPerMinute;
use holdfast_api::auth::token::Signer;
use holdfast_api::http::address::TrustedProxies;
use holdfast_base::types::{JournalId, Time};
use holdfast_cluster::ownership::{
    Addresses, Command, Join, Map, NodeName, Nonce, Outcome, Reason, Shard, apply,
};
use holdfast_privacy::{EmailSelector, JobEvent, JobPorts, Privacy, PrivacyJob};
use holdfast_runtime::paused::PausedClock;
use holdfast_runtime::{Runtime as _, mpsc, watch};
use holdfast_search::indexer::{IndexPeers, Indexer, Options};
use holdfast_shard::fence::CheckPace;
use holdfast_shard::router::PeerServer;
use holdfast_shard::takeovers::TakeoverLog;
use holdfast_shard::{ClusterNode, LocalSettings, NodeIdentity, Ports, generation, start_cluster_node};
use holdfast_shard_api::nodes::{Method, NoResponse, Peers};
use holdfast_shard_api::outbound::NoOutbound;
use holdfast_shard_api::ownership::{OwnershipLog, ProposalUnknown, View};
use holdfast_shard_api::{BoxFuture, StaffRouter};
use holdfast_statistics::maintenance::{Finalizer, MaintenanceTask, ServiceLevelMetrics};
use holdfast_store::rows::doubles::{FaultyRows, MemoryRows};
use parking_lot::Mutex;
use tempfile::TempDir;

use crate::support::node::center;

/// Wednesday, 17 June 2026, 13:30 UTC.
pub const START: Time = Time(1_781_703_000_000);
/// The first nodes, which keep a search index.
pub const VOTERS: usize = 3;
const SHARDS: u16 = 6;
const SECRET: [u8; 32] = [7; 32];

pub struct Cluster {
    pub clock: Arc<PausedClock>,
    /// Counts the calls of all nodes.
    pub store: Arc<FaultyRows<MemoryRows>>,
    pub nodes: Vec<Member>,
    indexers: Arc<Indexers>,
    log: Arc<SharedLog>,
    servers: Servers,
}

pub struct Member {
    pub router: Arc<dyn StaffRouter>,
    pub public: Router,
    pub staff: Router,
    pub indexer: Indexer,
    _running: ClusterNode,
    pub directory: TempDir,
}

impl Cluster {
    /// Starts nodes that support these storage levels, and lets the work that follows a first start finish.
    pub async fn start(levels: [u32; 3]) -> Self {
        let clock = PausedClock::starting_at(START);
        let store = Arc::new(FaultyRows::new(Arc::new(MemoryRows::default())));
        let generation =
            generation::start_generation(&*store, SHARDS, SECRET).await.expect("a generation").generation;
        let view = Mutex::new(Arc::new(View { map: Arc::default(), applied_index: 0 }));
        let log = Arc::new(SharedLog { view, changed: watch::channel(0).0 });
        log.propose(Command::Found { generation, shards: SHARDS }).await.expect("a new map");
        let mut cluster = Self {
            clock,
            store,
            nodes: Vec::new(),
            indexers: Arc::default(),
            log,
            servers: Servers::default(),
        };
        for level in levels {
            cluster.join(level).await;
        }
        cluster.advance_ms(5_000).await;
        cluster.nodes[0].router.apply_center(0, center()).await.expect("a valid configuration");
        cluster.advance_ms(150_000).await;
        cluster
    }

    pub async fn advance_ms(&self, millis: u64) {
        self.clock.sleep(Duration::from_millis(millis)).await;
    }

    /// Evicts the node that runs the maintenance jobs. It stops its work, and then joins again.
    pub async fn evict_maintenance_node(&self) {
        let shard = Shard(holdfast_shard_api::place::shard_of_directory(SHARDS));
        let incarnation = self.log.view().map.ownership(shard).and_then(|it| it.owner).expect("an owner");
        self.log.propose(Command::Evict { incarnation, reason: Reason::Silent }).await.expect("an eviction");
    }

    pub async fn join(&mut self, level: u32) {
        let log = self.log.clone();
        let servers = self.servers.clone();
        let name = format!("n{}", self.nodes.len());
        let ports = Ports {
            ownership_log: log,
            peers: Arc::new(DirectLinks {
                from: name.clone(),
                servers: servers.clone(),
                clock: self.clock.clone(),
            }),
            takeover_log: TakeoverLog::new(self.clock.clone()),
            outbound: Arc::new(NoOutbound),
            local: LocalSettings::default(),
        };
        let node = NodeName::from(name.as_str());
        let me = Join { node, addresses: Addresses::default(), zone: String::new(), level, nonce: Nonce(0) };
        let fence_checks = CheckPace { in_flight_max: 2, interval_min: Duration::ZERO };
        let identity = NodeIdentity {
            shards: SHARDS,
            cluster_secret: SECRET,
            customer_token_key: [9; 32],
            join_command: me,
            fence_check_pace: fence_checks,
        };
        let running = start_cluster_node(self.clock.clone(), self.store.clone(), ports, identity)
            .await
            .expect("a node");
        servers.lock().insert(name.clone(), running.peer_server.clone());
        let router = running.router.clone();
        let directory = tempfile::tempdir().expect("a directory");
        let peers =
            IndexLinks { is_voter: self.nodes.len() < VOTERS, indexers: Arc::downgrade(&self.indexers) };
        let indexer = start_jobs(&*router, &directory, peers);
        self.indexers.lock().insert(name, indexer.clone());
        let limits = (CreationsPerMinute { per_address: 0, per_node: 0 }, TrustedProxies::new(Vec::new()));
        let api = ApiState::new(
            router.clone(),
            Signer::new(&SECRET),
            self.clock.clone(),
            Arc::new(drop),
            limits,
            None,
        );
        let public = holdfast_api::public_router(api.clone());
        let staff = holdfast_api::staff_router(api, router.clone(), &[]);
        self.nodes.push(Member { router, public, staff, indexer, _running: running, directory });
    }
}

fn start_jobs(router: &dyn StaffRouter, directory: &TempDir, peers: IndexLinks) -> Indexer {
    let statistics = MaintenanceTask::new(router.journals());
    let privacy = Privacy::new(router.journals(), &SECRET);
    let ports = Arc::new(Unaudited(statistics.finalizer()));
    router.register_job(Arc::new(PrivacyJob::new(privacy, router.eraser(), ports)));
    router.register_job(Arc::new(statistics));
    router.register_job(router.assignment_job());
    router.register_job(Arc::new(ServiceLevelMetrics::new(router.journals())));
    let options = Options {
        directory: directory.path().join("search"),
        max_age: None,
        reserve_bytes: 0,
        secret: SECRET,
        cipher: None,
    };
    let indexer = Indexer::start_with_peers(options, router.journals(), Arc::new(peers));
    router.set_record_filter(Arc::new(indexer.clone()));
    indexer
}

struct Unaudited(Finalizer);

impl JobPorts for Unaudited {
    fn finalize_statistics(&self, journals: Vec<JournalId>) -> BoxFuture<BTreeSet<JournalId>> {
        Box::pin(self.0.clone().finalize(journals))
    }

    fn delete_emails(&self, _: EmailSelector) -> BoxFuture<Result<(), String>> {
        Box::pin(ready(Ok(())))
    }

    fn audit(&self, _: JobEvent) -> BoxFuture<Result<(), String>> {
        Box::pin(ready(Ok(())))
    }

    fn expire_audit(&self, _: Time) -> BoxFuture<Result<(), String>> {
        Box::pin(ready(Ok(())))
    }
}

struct SharedLog {
    view: Mutex<Arc<View>>,
    changed: watch::Sender<u64>,
}

impl OwnershipLog for SharedLog {
    fn view(&self) -> Arc<View> {
        self.view.lock().clone()
    }

    fn changed(&self) -> watch::Receiver<u64> {
        self.changed.subscribe()
    }

    fn propose(&self, command: Command) -> BoxFuture<Result<Outcome, ProposalUnknown>> {
        let before = self.view();
        let mut map = Map::clone(&before.map);
        let applied = before.applied_index + 1;
        let result = apply(&mut map, &command, applied).map_err(|error| ProposalUnknown(error.to_string()));
        *self.view.lock() = Arc::new(View { map: Arc::new(map), applied_index: applied });
        self.changed.send_replace(applied);
        Box::pin(ready(result))
    }
}

type Servers = Arc<Mutex<BTreeMap<String, PeerServer>>>;

struct DirectLinks {
    from: String,
    servers: Servers,
    clock: Arc<PausedClock>,
}

impl Peers for DirectLinks {
    fn call(
        &self,
        node: &str,
        method: Method,
        body: Bytes,
        _: Duration,
    ) -> BoxFuture<Result<Bytes, NoResponse>> {
        let call = self.servers.lock().get(node).map(|server| server.call(&self.from, method, body));
        Box::pin(async move { call.ok_or(NoResponse)?.await })
    }

    fn open_stream(&self, node: &str, open: Bytes) -> Result<BoxStream<'static, Bytes>, NoResponse> {
        let (server, from) = (self.servers.lock().get(node).cloned().ok_or(NoResponse)?, self.from.clone());
        let (sender, mut receiver) = mpsc::channel::<Bytes>(64);
        self.clock.spawn(Box::pin(async move { server.serve_stream(&from, open, sender).await }));
        Ok(stream::poll_fn(move |context| receiver.poll_recv(context)).boxed())
    }
}

type Indexers = Mutex<BTreeMap<String, Indexer>>;

struct IndexLinks {
    is_voter: bool,
    indexers: Weak<Indexers>,
}

impl IndexPeers for IndexLinks {
    fn should_index(&self) -> bool {
        self.is_voter
    }

    fn peer_names(&self) -> Vec<String> {
        self.indexers.upgrade().map(|all| all.lock().keys().cloned().collect()).unwrap_or_default()
    }

    fn call(&self, node: &str, request: Vec<u8>, _: Duration) -> BoxFuture<Option<Vec<u8>>> {
        let indexer = self.indexers.upgrade().and_then(|all| all.lock().get(node).cloned());
        Box::pin(async move { indexer?.serve_copy(&request).await })
    }
}
