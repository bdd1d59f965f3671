//! Assembles a cluster member from the peer port, links, Raft, the failure detector and the shards.

mod admin;
pub(super) mod figures;
mod founding;
#[cfg(test)]
mod founding_tests;
mod levels;
pub(super) mod peers;
mod sites;
mod threads;
#[cfg(test)]
mod tls_tests;
mod transport;
mod watching;

use std::net::{IpAddr, SocketAddr};
use std::path::PathBuf;
use std::sync::Arc;
use std::time::Duration;

use anyhow::Context as _;
use holdfast_api::auth::token::customers_key;
use holdfast_base::limits;
use holdfast_cluster::detector::Detector;
use holdfast_cluster::link::{Dialer, Handler, Identity, LinkCounters, Links, Port, Services};
use holdfast_cluster::ownership::{Addresses, Command, Join, NodeName, Nonce, Outcome};
use holdfast_cluster::{Cluster, ProposeError, View};
use holdfast_config::center;
use holdfast_integrations::Outbound;
use holdfast_runtime::{Runtime, watch};
use holdfast_shard::fence::CheckPace;
use holdfast_shard::membership::IsolationReceiver;
use holdfast_shard::takeovers::TakeoverLog;
use holdfast_shard::{ClusterNode, NodeIdentity, Ports};
use holdfast_shard_api::ownership::{OwnershipLog, ProposalUnknown};
use holdfast_shard_api::{BoxFuture, StaffRouter};
use holdfast_store::rows::Rows;
use secrecy::ExposeSecret as _;

use self::admin::RaftAdmin;
use self::founding::Bootstrap;
use self::peers::{EdgeServices, LinkedPeers, LinkedRelay, PeerHandler};
use self::threads::RaftThread;
use self::transport::{InboundPipes, RaftTransport};
use self::watching::ClusterWatcher;
use super::{StopShards, pods};
use crate::assembly::PeerSocket;
use crate::lifecycle::Lifecycle;
use crate::listeners::MutualTls;
use crate::ops;
use crate::settings::Settings;
use watching::has_quorum;

/// Below this much free space, the Raft log's disk counts as full.
const DISK_FULL_BYTES: u64 = 16 << 20;

pub(super) struct Inputs<'a> {
    pub settings: &'a Settings,
    pub runtime: &'a Arc<dyn Runtime>,
    pub rows: Arc<dyn Rows>,
    pub lifecycle: &'a Lifecycle,
    /// The open peer port.
    pub peer: PeerSocket,
    pub fence_checks: CheckPace,
    pub join_timeout: Duration,
}

pub(super) struct Member {
    pub router: Arc<dyn StaffRouter>,
    pub outbound: Arc<Outbound>,
    pub admin: Arc<dyn ops::ClusterAdmin>,
    pub stop: StopShards,
    pub relay: LinkedRelay,
    /// Whether this node is partitioned from the others.
    pub isolated: IsolationReceiver,
}

struct PeerNetwork {
    identity: Arc<Identity>,
    dialer: Dialer,
    links: Arc<Links>,
    port: Arc<Port>,
    node_handler: Arc<PeerHandler>,
    edge_handler: Arc<PeerHandler>,
    pipes: Arc<InboundPipes>,
    detector: Arc<Detector>,
    link_observer: Arc<watching::LinkObserver>,
}

/// Bootstraps or joins the cluster, and starts the shards.
pub(super) async fn start(inputs: Inputs<'_>) -> anyhow::Result<Member> {
    let Inputs { settings, lifecycle, runtime, .. } = inputs;
    let PeerSocket { socket, tls } = inputs.peer;
    let socket = socket.context("the node has no peer port")?;
    let local_address = socket.local_addr().context("cannot read the address of the peer port")?;
    let address = settings.cluster.advertise.clone().unwrap_or_else(|| local_address.to_string());
    let rows = inputs.rows.clone();
    let base_join_timeout = inputs.join_timeout;
    let bootstrap =
        Bootstrap { settings, peer_address: &address, lifecycle, runtime, rows, base_join_timeout };
    let stored = bootstrap.read_or_claim_row().await?;
    let secret = stored.row.secret;
    let raft_thread = RaftThread::start(&**inputs.runtime).context("cannot start the Raft thread")?;
    let network = build_network(settings, raft_thread, &secret, tls.as_deref())?;
    network.port.serve(socket);
    runtime.spawn(Box::pin(network.detector.watch_workers()));
    let directory: PathBuf = settings.store.directory.join("raft");
    let config = raft_config(settings, &address);
    let transport = Arc::new(RaftTransport::new(network.dialer.clone(), inputs.runtime.clone()));
    let log = founding::RaftInputs { directory, config, transport, pipes: &network.pipes };
    let cluster = bootstrap.join_or_bootstrap(stored, &log).await?;
    inputs.lifecycle.set_waiting_for(None);

    let edges = settings.cluster.pods.then(|| pods::start(inputs.runtime, &cluster, settings));
    let edges = edges.transpose()?;
    let takeover_log = TakeoverLog::new(inputs.runtime.clone());
    let has_sites = settings.site().is_some();
    let watcher = ClusterWatcher::new(inputs.runtime, &takeover_log, cluster.clone(), &network, has_sites);
    network.link_observer.set_watcher(watcher.clone());
    watcher.start();
    sites::start(inputs.runtime, &cluster, &network.links, settings.round_trip());
    export_metrics(&cluster, &network, log.directory.clone());
    let ownership_log = Arc::new(RaftOwnershipLog::new(cluster.clone(), network.detector.clone()));
    let peers = Arc::new(LinkedPeers::new(network.links.clone(), settings.round_trip()));
    let member = NodeIdentity {
        shards: limits::DEFAULT_SHARD_COUNT,
        cluster_secret: secret,
        customer_token_key: customers_key(&secret),
        join_command: own_join_command(settings, current_address(settings.cluster.ip, address.clone())),
        fence_check_pace: inputs.fence_checks,
    };
    let outbound = Arc::new(Outbound::new(inputs.runtime.clone(), holdfast_api::auth::links::sign));
    let local = settings.local_settings();
    let ports = Ports { ownership_log, peers, takeover_log, outbound: outbound.clone(), local };
    let node = bootstrap.start_shards(ports.clone(), member).await?;
    let admin = Arc::new(RaftAdmin {
        cluster_name: settings.cluster.name.clone(),
        keyspace: settings.store.cassandra.keyspace.clone(),
        cluster: cluster.clone(),
        links: network.links.clone(),
        port: network.port.clone(),
        takeover_log: ports.takeover_log,
        health: node.health.clone(),
        rows: inputs.rows.clone(),
        runtime: inputs.runtime.clone(),
    });
    watcher.levels.set_store_level(node.router.journals().center().level);
    network.node_handler.start_serving(node.peer_server.clone(), None);
    let edge_feed = node.edge_feed.clone().with_vapid_key(holdfast_integrations::push::vapid_public_key);
    let edge_services = EdgeServices { edge_feed, heartbeats: edges };
    network.edge_handler.start_serving(node.peer_server.for_edges(), Some(edge_services));
    let router = node.router.clone();
    let isolated = node.isolated.clone();
    let (links, handler) = (network.links.clone(), network.node_handler.clone());
    let node_name = settings.node.name.clone();
    let relay = LinkedRelay { node_name, links, handler, cluster: cluster.clone() };
    let stop: StopShards = Box::new(move |deadline| Box::pin(stop(node, network, cluster, deadline)));
    Ok(Member { router, outbound, admin, stop, relay, isolated })
}

fn export_metrics(cluster: &Cluster, network: &PeerNetwork, directory: PathBuf) {
    // The metrics registry outlives the node. It gets a weak reference to the detector, so that the
    // detector's thread can stop.
    let counted = cluster.clone();
    let detector = Arc::downgrade(&network.detector);
    let links = network.links.clone();
    let counters = network.dialer.counters().clone();
    let port = network.port.clone();
    holdfast_metrics::before_scrape(move || {
        let Some(detector) = detector.upgrade() else { return };
        figures::record_cluster(&counted, &detector, &links, &counters);
        figures::record_edge_count(&port);
        if let Ok(space) = rustix::fs::statvfs(&directory) {
            let free = space.f_bavail.saturating_mul(space.f_frsize);
            holdfast_metrics::cluster().is_disk_full.set(i64::from(free < DISK_FULL_BYTES));
        }
    });
}

fn raft_config(settings: &Settings, address: &str) -> holdfast_cluster::Config {
    let mut config = holdfast_cluster::Config::new(&settings.node.name, address);
    config.target_voters = settings.cluster.voters;
    config.preferred_voters =
        settings.cluster.electorate.iter().map(|name| NodeName::from(name.as_str())).collect();
    config.timing = holdfast_cluster::Timing::for_round_trip(settings.round_trip().unwrap_or_default());
    config
}

fn build_network(
    settings: &Settings,
    raft_thread: Arc<RaftThread>,
    store_secret: &[u8; 32],
    tls: Option<&MutualTls>,
) -> anyhow::Result<PeerNetwork> {
    // Without a configured secret, derive one that only nodes with access to the store know.
    let secret = match &settings.secret {
        Some(secret) => secret.expose_secret().as_bytes().to_vec(),
        None => [b"holdfast peer".as_slice(), store_secret].concat(),
    };
    let cluster = &settings.cluster.name;
    let name = &settings.node.name;
    let edges = settings.edge_secret.as_ref().map(|secret| secret.expose_secret().as_bytes());
    let identity = match edges {
        Some(edges) => Identity::with_edges(cluster, name, &secret, edges)?,
        None => Identity::new(cluster, name, &secret)?,
    };
    let counters = Arc::<LinkCounters>::default();
    let dialer = Dialer::new(identity.clone(), tls.map(MutualTls::outbound), counters.clone());
    let detector =
        Arc::new(Detector::start(dialer.clone()).context("cannot start the failure detector thread")?);
    detector.set_round_trip(settings.round_trip().unwrap_or_default());
    let node_handler = Arc::<PeerHandler>::default();
    let edge_handler = Arc::<PeerHandler>::default();
    let pipes = Arc::new(InboundPipes::new(raft_thread));
    let link_observer = Arc::<watching::LinkObserver>::default();
    let observer = link_observer.clone();
    let links = Links::new(dialer.clone(), Arc::new(move |peer, state| observer.on_change(peer, state)));
    let known_links = links.clone();
    let known_dialer = dialer.clone();
    let services = Services {
        call_handler: Some(node_handler.clone()),
        edge_handler: edges.is_some().then(|| edge_handler.clone() as Arc<dyn Handler>),
        tunnel_handler: edges.is_some().then(|| node_handler.tunnel_handler()),
        pipe_handler: Some(pipes.clone()),
        on_connected: Some(Arc::new(move |peer, at| {
            known_dialer.record_address(&peer.name, at);
            known_links.reconnect_now(&peer.name);
        })),
        heartbeat_connections: Some(detector.connection_sender()),
    };
    let port = Port::new(identity.clone(), services, tls.map(MutualTls::inbound), counters);
    if let Some(tls) = tls {
        tls.register_port(port.clone());
    }
    Ok(PeerNetwork {
        identity,
        dialer,
        links,
        port,
        node_handler,
        edge_handler,
        pipes,
        detector,
        link_observer,
    })
}

/// This incarnation's address, by IP if one is configured. Raft keeps the host name, so that nodes find each
/// other even if all restart with new IPs.
fn current_address(ip: Option<IpAddr>, address: String) -> String {
    let port = address.rsplit_once(':').and_then(|(_, port)| port.parse().ok());
    ip.zip(port).map_or(address, |(ip, port)| SocketAddr::new(ip, port).to_string())
}

fn own_join_command(settings: &Settings, peer: String) -> Join {
    let listen = &settings.listen;
    let listeners = [("public", &listen.public), ("staff", &listen.staff), ("ops", &listen.ops)];
    let listeners = listeners.map(|(name, listener)| (name.to_owned(), listener.address.to_string()));
    Join {
        node: NodeName::from(settings.node.name.as_str()),
        addresses: Addresses { peer, listeners: listeners.into() },
        zone: settings.node.zone.clone(),
        level: center::level::NEWEST,
        nonce: Nonce(0),
    }
}

/// Hands over the shards and leadership, then disconnects.
async fn stop(node: ClusterNode, network: PeerNetwork, cluster: Cluster, deadline: Duration) {
    node.stop(deadline).await;
    watching::hand_over_leadership(&cluster).await;
    network.detector.stop();
    network.links.stop().await;
    network.port.stop().await;
    cluster.stop().await;
    network.pipes.raft_thread().stop();
}

/// Implements [`OwnershipLog`] with Raft. A proposal that times out is reported as unknown.
struct RaftOwnershipLog {
    cluster: Cluster,
    detector: Arc<Detector>,
}

impl RaftOwnershipLog {
    fn new(cluster: Cluster, detector: Arc<Detector>) -> Self {
        Self { cluster, detector }
    }
}

impl OwnershipLog for RaftOwnershipLog {
    fn view(&self) -> Arc<View> {
        self.cluster.map()
    }

    fn changed(&self) -> watch::Receiver<u64> {
        self.cluster.watch_applied()
    }

    fn propose(&self, command: Command) -> BoxFuture<Result<Outcome, ProposalUnknown>> {
        let cluster = self.cluster.clone();
        Box::pin(async move {
            let joins = matches!(command, Command::Join(_));
            match cluster.propose(command, Duration::from_millis(limits::RAFT_PROPOSAL_TIMEOUT_MS)).await {
                Ok(outcome) => Ok(outcome),
                // A rejected command leaves the map unchanged. A rejected join is an error, so that the node
                // retries.
                Err(ProposeError::Rejected(_)) if !joins => Ok(Outcome::Unchanged),
                Err(error) => Err(ProposalUnknown(error.to_string())),
            }
        })
    }

    fn lacks_quorum(&self) -> bool {
        !has_quorum(&self.cluster, &self.detector.suspects().borrow())
    }

    fn loss_percent(&self) -> u32 {
        self.detector.loss_percent()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn configured_ip_replaces_advertised_host_name() {
        let name = "chat-0.peers:7083";
        assert_eq!(current_address(None, name.to_owned()), name);
        assert_eq!(current_address("10.244.1.7".parse().ok(), name.to_owned()), "10.244.1.7:7083");
        assert_eq!(current_address("fd00::7".parse().ok(), name.to_owned()), "[fd00::7]:7083");
    }
}
