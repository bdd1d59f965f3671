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
use holdfast_shard_api::wire::Answer;
use holdfast_shard_api::{StaffRouter, place};
use holdfast_store::rows::Rows;

use super::{LocalSettings, StartError, poll, services};
use crate::fence::CheckPace;
use crate::membership::{Drain, HealthWatch, Isolated, MapOwners, Membership};
use crate::router::edge::EdgeFeed;
use crate::router::{ClusterRouter, OwnerSearch, PeerServer, PeerShards};
use crate::services::NodeServices;
use crate::start::gather::keep_overview;
use crate::takeovers::TakeoverLog;

/// The interfaces through which a node reaches its cluster.
#[derive(Clone)]
pub struct Ports {
    /// The replicated log of the ownership map.
    pub ownership_log: Arc<dyn OwnershipLog>,
    /// The client for other nodes.
    pub peers: Arc<dyn Peers>,
    /// Records takeovers for operators.
    pub takeover_log: Arc<TakeoverLog>,
    /// The client for external systems.
    pub outside: Arc<dyn OutboundPort>,
    pub local: LocalSettings,
}

/// The identity and settings of a cluster node.
#[derive(Clone, Debug)]
pub struct NodeIdentity {
    /// How many shards the cluster has.
    pub shards: u16,
    /// The cluster's secret, from the store.
    pub secret: [u8; 32],
    /// The key for customer tokens, which edges receive instead of the secret.
    pub customers: [u8; 32],
    /// The node's join command. Each incarnation generates a new nonce.
    pub me: Join,
    /// The rate limit of fence checks.
    pub fence_checks: CheckPace,
}

/// A running node of a cluster.
pub struct ClusterNode {
    /// Routes requests to the owner of any session.
    pub router: Arc<dyn StaffRouter>,
    /// Handles requests from other nodes.
    pub serve: PeerServer,
    /// Sends the ownership map and the configuration to edges.
    pub edge_feed: EdgeFeed,
    /// Whether this node is cut off from the cluster.
    pub isolated: Isolated,
    /// Collects the delays of all nodes.
    pub health: HealthWatch,
    orders: mpsc::Sender<Drain>,
    runtime: Arc<dyn Runtime>,
}

/// Starts a cluster node. It joins the ownership map in the background, without a timeout.
///
/// # Errors
/// When the configuration cannot be read.
pub async fn start_cluster_node(
    (runtime, rows): (Arc<dyn Runtime>, Arc<dyn Rows>),
    ports: Ports,
    member: NodeIdentity,
) -> Result<ClusterNode, StartError> {
    let owners = MapOwners::new(ports.ownership_log.clone(), &member.me.node.0);
    let seen: Arc<MapOwners> = owners.clone();
    let away = PeerShards::new(runtime.clone(), member.shards, (Arc::new(seen.clone()), ports.peers.clone()));
    let cluster = (member.shards, member.secret);
    let services = services((runtime.clone(), rows), cluster, Arc::new(away), ports.local).await?;
    let levels = Levels::of(services.runtime.clone(), ports.ownership_log.clone());
    let services =
        NodeServices { takeover_log: ports.takeover_log, outside: ports.outside, levels, ..services };
    if ports.peers.round_trip().is_some() {
        services.recovery.widen_for_sites();
    }
    let services = poll::start(services);
    let stands = (runtime.clone(), services.local_shards.clone());
    let search = OwnerSearch::new(stands, Arc::new(owners.clone()), ports.peers.clone());
    let ownership_log = ports.ownership_log.clone();
    let (membership, orders) = Membership::new(
        services.clone(),
        (ports.ownership_log, owners, ports.peers),
        member.me,
        member.fence_checks,
    );
    let isolated = membership.isolated();
    let health = membership.health();
    runtime.spawn(Box::pin(seen.ring()));
    runtime.spawn(Box::pin(membership.run()));
    runtime.spawn(Box::pin(keep_board(services.clone(), search.clone())));
    runtime.spawn(Box::pin(keep_overview(services.clone(), Some(search.clone()))));
    let edge_feed = EdgeFeed {
        runtime: runtime.clone(),
        ownership_log,
        centers: services.centers.clone(),
        customers: member.customers,
        status: services.status.clone(),
        isolated: isolated.clone(),
        vapid_key: |_| None,
    };
    Ok(ClusterNode {
        edge_feed,
        router: Arc::new(ClusterRouter::on(search.clone(), services.clone())),
        serve: PeerServer::new(services, search),
        isolated,
        health,
        orders,
        runtime,
    })
}

impl ClusterNode {
    /// Hands over all shards, or stops their workers if no other node is up. Waits for at most `deadline`.
    pub async fn stop(self, deadline: Duration) {
        let (done, ended) = oneshot::channel();
        let within = Duration::from_millis(limits::HAND_OVER);
        if self.orders.send(Drain { within, done }).await.is_ok() {
            let late = self.runtime.sleep(deadline.min(Duration::from_millis(limits::STOP_MAX)));
            futures_util::future::select(ended, late).await;
        }
    }
}

/// Polls the matchmaker for queue statistics while it runs on another node.
async fn keep_board(services: NodeServices, search: OwnerSearch) {
    let matchmaker = place::shard_of_matchmaker(services.local_shards.count());
    loop {
        services.runtime.sleep(Duration::from_millis(limits::BOARD_EVERY)).await;
        let Owner::There(node, _) = search.owners.owner(matchmaker) else { continue };
        let within = Duration::from_millis(limits::BOARD_EVERY);
        let answer = search.peers.call(&node, Method::Call, Request::QueueStats.encode(), within).await;
        let queues = answer.ok().and_then(|answer| Answer::decode(&answer).ok()?.0.ok()?.into_queues().ok());
        // The statistics are only a hint, so keep the previous ones after a failure.
        if let Some(queues) = queues {
            services.queue_stats.set(queues);
        }
    }
}
