//! Starts a cluster node: its router, its peer server, and the membership task, which joins the ownership map
//! and runs the shards that the map assigns to this node.

use std::sync::Arc;
use std::time::Duration;

use holdfast_base::limits;
use holdfast_config_store::levels::Levels;
use holdfast_ownership::Join;
use holdfast_runtime::{Runtime, mpsc, oneshot};
use holdfast_shard_api::nodes::{Method, Owner, Peers};
use holdfast_shard_api::outbound::OutboundPort;
use holdfast_shard_api::ownership::OwnershipLog;
use holdfast_shard_api::request::Request;
use holdfast_shard_api::wire::PeerResponse;
use holdfast_shard_api::{StaffRouter, place};
use holdfast_store::rows::Rows;

use super::{LocalSettings, StartError, create_services, poll};
use crate::fence::CheckPace;
use crate::membership::{DrainRequest, HealthWatch, IsolationReceiver, MapOwners, Membership};
use crate::router::edge::EdgeFeed;
use crate::router::{ClusterRouter, OwnerSearch, PeerServer, PeerShards};
use crate::services::NodeServices;
use crate::start::gather::poll_overview;
use crate::takeovers::TakeoverLog;

/// The interfaces through which a node reaches its cluster.
#[derive(Clone)]
pub struct Ports {
    pub ownership_log: Arc<dyn OwnershipLog>,
    pub peers: Arc<dyn Peers>,
    pub takeover_log: Arc<TakeoverLog>,
    pub outbound: Arc<dyn OutboundPort>,
    pub local: LocalSettings,
}

/// The identity and settings of a cluster node.
#[derive(Clone, Debug)]
pub struct NodeIdentity {
    pub shards: u16,
    pub cluster_secret: [u8; 32],
    /// The key for customer tokens, which edges receive instead of the secret.
    pub customer_token_key: [u8; 32],
    /// The node's join command. Each incarnation generates a new nonce.
    pub join_command: Join,
    pub fence_check_pace: CheckPace,
}

/// A running node of a cluster.
pub struct ClusterNode {
    pub router: Arc<dyn StaffRouter>,
    pub peer_server: PeerServer,
    /// Sends the ownership map and the configuration to edges.
    pub edge_feed: EdgeFeed,
    pub isolated: IsolationReceiver,
    /// Collects the delays of all nodes.
    pub health: HealthWatch,
    drain_requests: mpsc::Sender<DrainRequest>,
    runtime: Arc<dyn Runtime>,
}

/// Starts a cluster node. It joins the ownership map in the background, without a timeout.
///
/// # Errors
/// When the configuration cannot be read.
pub async fn start_cluster_node(
    runtime: Arc<dyn Runtime>,
    rows: Arc<dyn Rows>,
    ports: Ports,
    identity: NodeIdentity,
) -> Result<ClusterNode, StartError> {
    let owners = MapOwners::new(ports.ownership_log.clone(), &identity.join_command.node.0);
    let seen: Arc<MapOwners> = owners.clone();
    let remote =
        PeerShards::new(runtime.clone(), identity.shards, Arc::new(seen.clone()), ports.peers.clone());
    let cluster = (identity.shards, identity.cluster_secret);
    let services = create_services((runtime.clone(), rows), cluster, Arc::new(remote), ports.local).await?;
    let levels = Levels::clustered(services.runtime.clone(), ports.ownership_log.clone());
    let services =
        NodeServices { takeover_log: ports.takeover_log, outbound: ports.outbound, levels, ..services };
    if ports.peers.round_trip().is_some() {
        services.recovery.widen_for_sites();
    }
    let services = poll::start(services);
    let parts = (runtime.clone(), services.local_shards.clone());
    let search = OwnerSearch::new(parts, Arc::new(owners.clone()), ports.peers.clone());
    let ownership_log = ports.ownership_log.clone();
    let (membership, drain_requests) = Membership::new(
        services.clone(),
        ports.ownership_log,
        owners,
        ports.peers,
        identity.join_command,
        identity.fence_check_pace,
    );
    let isolated = membership.isolated();
    let health = membership.health_watch();
    runtime.spawn(Box::pin(seen.notify_changes()));
    runtime.spawn(Box::pin(membership.run()));
    runtime.spawn(Box::pin(poll_queue_stats(services.clone(), search.clone())));
    runtime.spawn(Box::pin(poll_overview(services.clone(), Some(search.clone()))));
    let edge_feed = EdgeFeed {
        runtime: runtime.clone(),
        ownership_log,
        centers: services.centers.clone(),
        customer_token_key: identity.customer_token_key,
        status: services.status.clone(),
        isolated: isolated.clone(),
        derive_vapid_key: |_| None,
    };
    Ok(ClusterNode {
        edge_feed,
        router: Arc::new(ClusterRouter::with_search(search.clone(), services.clone())),
        peer_server: PeerServer::new(services, search),
        isolated,
        health,
        drain_requests,
        runtime,
    })
}

impl ClusterNode {
    /// Hands over all shards, or stops their workers if no other node is up. Waits for at most `deadline`.
    pub async fn stop(self, deadline: Duration) {
        let (done, ended) = oneshot::channel();
        let timeout = Duration::from_millis(limits::HANDOVER_FLUSH_TIMEOUT_MS);
        if self.drain_requests.send(DrainRequest { worker_timeout: timeout, done }).await.is_ok() {
            let late =
                self.runtime.sleep(deadline.min(Duration::from_millis(limits::WORKER_STOP_TIMEOUT_MS)));
            futures_util::future::select(ended, late).await;
        }
    }
}

/// Polls the matchmaker for queue statistics while it runs on another node.
async fn poll_queue_stats(services: NodeServices, search: OwnerSearch) {
    let matchmaker = place::shard_of_matchmaker(services.local_shards.shard_count());
    loop {
        services.runtime.sleep(Duration::from_millis(limits::QUEUE_STATS_POLL_MS)).await;
        let Owner::Remote(node, _) = search.owners.owner(matchmaker) else { continue };
        let timeout = Duration::from_millis(limits::QUEUE_STATS_POLL_MS);
        let answer = search.peers.call(&node, Method::Call, Request::QueueStats.encode(), timeout).await;
        let queues =
            answer.ok().and_then(|answer| PeerResponse::decode(&answer).ok()?.0.ok()?.into_queues().ok());
        // The statistics are only a hint, so keep the previous ones after a failure.
        if let Some(queues) = queues {
            services.queue_stats.set(queues);
        }
    }
}
