//! Carries the router's calls and event streams, and the messages of edges, over the peer links in both
//! directions.

use std::sync::{Arc, OnceLock, Weak};
use std::time::Duration;

use bytes::Bytes;
use futures_util::future;
use futures_util::stream::{BoxStream, StreamExt as _};
use holdfast_api::policy::search::SearchPeers;
use holdfast_api::routes::RouteState;
use holdfast_api::{ApiState, Relay, handle_relayed};
use holdfast_base::limits;
use holdfast_cluster::Cluster;
use holdfast_cluster::link::{
    CallRejection, Handler, LinkState, Links, NotSent, PeerId, StreamSender, Subscription, TunnelHandler,
};
use holdfast_runtime::{Runtime, mpsc};
use holdfast_search::indexer::IndexPeers;
use holdfast_shard::router::PeerServer;
use holdfast_shard::router::edge::EdgeFeed;
use holdfast_shard_api::BoxFuture;
use holdfast_shard_api::nodes::{Method, NoResponse, Peers};

use crate::listeners::tunnel;
use crate::startup::pods::EdgeHeartbeats;

/// A stream: the events that a router has subscribed to.
const EVENT_STREAM: u16 = 1;
const EDGE_FEED_STREAM: u16 = 2;
/// A stream with one item: a relayed CometD response. If long polls were relayed as calls, they would use up
/// the call slots that messages need.
const RELAY_STREAM: u16 = 3;

const HEARTBEAT_CALL: u16 = 4;
/// A call: a search of this node's index, or a request for its state.
const SEARCH_CALL: u16 = 370;
/// A call: the list of this node's index files, or a part of one.
const INDEX_COPY_CALL: u16 = 371;
/// A call for measuring the round-trip time. Every release rejects it immediately.
pub(super) const PING_CALL: u16 = 0;

/// The rejection code for an unknown method, or a node that is still starting.
const NOT_SERVED_CODE: u16 = 1;

/// Implements the router's transport to other nodes over the peer links.
pub(in crate::startup) struct LinkedPeers {
    links: Arc<Links>,
    round_trip: Option<Duration>,
}

impl LinkedPeers {
    pub(in crate::startup) fn new(links: Arc<Links>, round_trip: Option<Duration>) -> Self {
        Self { links, round_trip }
    }
}

const fn method_number(method: Method) -> u16 {
    match method {
        Method::Call => 1,
        Method::Note => 2,
        Method::StreamFrame => 3,
    }
}

const fn method_from_number(number: u16) -> Option<Method> {
    match number {
        1 => Some(Method::Call),
        2 => Some(Method::Note),
        3 => Some(Method::StreamFrame),
        _ => None,
    }
}

impl Peers for LinkedPeers {
    fn call(
        &self,
        node: &str,
        method: Method,
        body: Bytes,
        timeout: Duration,
    ) -> BoxFuture<Result<Bytes, NoResponse>> {
        let links = self.links.clone();
        let node = node.to_owned();
        Box::pin(async move {
            links.call(&node, method_number(method), body, timeout).await.map_err(|_| NoResponse)
        })
    }

    fn open_stream(&self, node: &str, open: Bytes) -> Result<BoxStream<'static, Bytes>, NoResponse> {
        let opened = self.links.open_stream(node, EVENT_STREAM, open).map_err(|_| NoResponse)?;
        Ok(opened.into_stream().boxed())
    }

    fn round_trip(&self) -> Option<Duration> {
        self.round_trip
    }
}

impl SearchPeers for LinkedPeers {
    fn connected_nodes(&self) -> Vec<String> {
        let states = self.links.states().into_iter();
        states
            .filter(|(_, state)| *state == LinkState::Connected)
            .map(|(peer, _)| peer.name.to_string())
            .collect()
    }

    fn call(&self, node: &str, request: Bytes, timeout: Duration) -> BoxFuture<Option<Bytes>> {
        let links = self.links.clone();
        let node = node.to_owned();
        Box::pin(async move { links.call(&node, SEARCH_CALL, request, timeout).await.ok() })
    }
}

struct LinkedIndexes {
    links: Arc<Links>,
    cluster: Cluster,
    voters_only: bool,
}

impl IndexPeers for LinkedIndexes {
    fn should_index(&self) -> bool {
        !self.voters_only || self.cluster.status().is_voter
    }

    fn peer_names(&self) -> Vec<String> {
        self.links.states().into_iter().map(|(peer, _)| peer.name.to_string()).collect()
    }

    fn call(&self, node: &str, request: Vec<u8>, timeout: Duration) -> BoxFuture<Option<Vec<u8>>> {
        let links = self.links.clone();
        let node = node.to_owned();
        Box::pin(async move {
            links.call(&node, INDEX_COPY_CALL, Bytes::from(request), timeout).await.ok().map(Vec::from)
        })
    }
}

/// Relays CometD requests between nodes, and serves the file requests of edges.
pub(in crate::startup) struct LinkedRelay {
    pub(super) node_name: String,
    pub(super) links: Arc<Links>,
    pub(super) handler: Arc<PeerHandler>,
    pub(super) cluster: Cluster,
}

impl LinkedRelay {
    pub(in crate::startup) fn index_peers(&self, voters_only: bool) -> Arc<dyn IndexPeers> {
        Arc::new(LinkedIndexes { links: self.links.clone(), cluster: self.cluster.clone(), voters_only })
    }

    /// Enables inbound and outbound relaying.
    pub(in crate::startup) fn connect(self, api: &Arc<ApiState>) {
        // This cannot fail, because a node builds its API only once.
        let _ = self.handler.api.set(Arc::downgrade(api));
        api.indexes.set_peers(Box::new(LinkedPeers::new(self.links.clone(), None)));
        RouteState::get_or_init(api).comet_clients.set_relay(Box::new(self));
    }
}

impl Relay for LinkedRelay {
    fn node_name(&self) -> &str {
        &self.node_name
    }

    fn other_nodes(&self) -> Vec<String> {
        self.links.states().into_iter().map(|(peer, _)| peer.name.to_string()).collect()
    }

    fn call(&self, node: &str, request: Bytes) -> BoxFuture<Option<Bytes>> {
        let opened = self.links.open_stream(node, RELAY_STREAM, request);
        Box::pin(async move { opened.ok()?.into_stream().boxed().next().await })
    }
}

pub(in crate::startup) fn subscribe_to_feed(
    open: impl FnOnce(u16, Bytes) -> Result<Subscription, NotSent>,
) -> Option<BoxStream<'static, Bytes>> {
    open(EDGE_FEED_STREAM, Bytes::new()).ok().map(|feed| feed.into_stream().boxed())
}

/// Sends an edge's heartbeats to a node until the future is dropped.
pub(in crate::startup) async fn send_heartbeats(links: &Links, node: &str, runtime: &dyn Runtime) {
    loop {
        let _ = links
            .call(
                node,
                HEARTBEAT_CALL,
                Bytes::new(),
                Duration::from_millis(limits::EDGE_HEARTBEAT_TIMEOUT_MS),
            )
            .await;
        runtime.sleep(Duration::from_millis(limits::EDGE_HEARTBEAT_MS)).await;
    }
}

pub(super) struct EdgeServices {
    pub(super) edge_feed: EdgeFeed,
    /// Records their heartbeats, if pod monitoring is enabled.
    pub(super) heartbeats: Option<Arc<EdgeHeartbeats>>,
}

/// Handles requests from other nodes or edges, once the shards have started.
#[derive(Default)]
pub(super) struct PeerHandler {
    shards: OnceLock<(PeerServer, Option<EdgeServices>)>,
    /// Handles relayed requests. Never set for edges.
    api: OnceLock<Weak<ApiState>>,
}

impl PeerHandler {
    /// Starts serving. `for_edges` is set on the handler for edges.
    pub(super) fn start_serving(&self, server: PeerServer, for_edges: Option<EdgeServices>) {
        // This cannot fail, because a node starts its shards only once.
        let _ = self.shards.set((server, for_edges));
    }

    pub(super) fn tunnel_handler(self: &Arc<Self>) -> TunnelHandler {
        let handler = self.clone();
        Arc::new(move |opened| {
            let api = handler.api.get().and_then(Weak::upgrade);
            let routes = api.map(|api| (api.runtime.clone(), holdfast_api::router_for_edges(api)));
            Box::pin(async move {
                if let Some((runtime, routes)) = routes {
                    tunnel::serve(opened, routes, runtime).await;
                }
            })
        })
    }

    async fn serve_relayed(&self, request: Bytes, sender: mpsc::Sender<Bytes>) {
        let Some(api) = self.api.get().and_then(Weak::upgrade) else { return };
        if let Some(response) = handle_relayed(&api, &request).await {
            // The caller may have disconnected.
            let _ = sender.send(response).await;
        }
    }
}

fn not_served() -> CallRejection {
    CallRejection { code: NOT_SERVED_CODE, body: Bytes::new() }
}

impl Handler for PeerHandler {
    fn call(
        &self,
        from: PeerId,
        number: u16,
        body: Bytes,
    ) -> future::BoxFuture<'_, Result<Bytes, CallRejection>> {
        Box::pin(async move {
            let (server, for_edges) = self.shards.get().ok_or_else(not_served)?;
            if let (HEARTBEAT_CALL, Some(EdgeServices { heartbeats: edges, .. })) = (number, for_edges) {
                edges.iter().for_each(|edges| edges.record_heartbeat(&from.name));
                return Ok(Bytes::new());
            }
            if number == SEARCH_CALL {
                // `api` is never set in the handler for edges, so their searches are rejected.
                let api = self.api.get().and_then(Weak::upgrade).ok_or_else(not_served)?;
                return api.indexes.serve_peer(&*api.runtime, &body).await.ok_or_else(not_served);
            }
            if number == INDEX_COPY_CALL {
                let api = self.api.get().and_then(Weak::upgrade).ok_or_else(not_served)?;
                return api.indexes.serve_copy(&body).await.ok_or_else(not_served);
            }
            let method = method_from_number(number).ok_or_else(not_served)?;
            server.call(&from.name, method, body).await.map_err(|NoResponse| not_served())
        })
    }

    fn stream(
        &self,
        from: PeerId,
        number: u16,
        body: Bytes,
        mut push: StreamSender,
    ) -> future::BoxFuture<'_, u16> {
        Box::pin(async move {
            let (sender, mut receiver) = mpsc::channel(limits::OWNER_STREAM_QUEUE_CAPACITY);
            let feed: future::BoxFuture<'_, ()> = match (self.shards.get(), number) {
                (Some((server, _)), EVENT_STREAM) => Box::pin(server.serve_stream(&from.name, body, sender)),
                (Some((_, Some(edges))), EDGE_FEED_STREAM) => Box::pin(edges.edge_feed.serve(sender)),
                (Some(_), RELAY_STREAM) => Box::pin(self.serve_relayed(body, sender)),
                _ => return NOT_SERVED_CODE,
            };
            let pump = async move {
                let mut reads = true;
                while reads && let Some(item) = receiver.recv().await {
                    reads = push.send(item).await.is_ok();
                }
            };
            // Forward the items that are still queued when the feed ends.
            futures_util::future::join(feed, pump).await;
            0
        })
    }
}
