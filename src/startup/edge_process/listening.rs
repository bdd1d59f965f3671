//! Subscribes an edge to the *feed* (the stream of cluster updates) of every node in the ownership map, and
//! sends heartbeats to those nodes. While no link delivers a feed, it falls back to the seed addresses.

use std::collections::BTreeSet;
use std::sync::Arc;
use std::time::Duration;

use bytes::Bytes;
use futures_util::future::{Either, select};
use futures_util::stream::BoxStream;
use holdfast_base::limits;
use holdfast_cluster::link::{Addressee, CallClient, ConnectionKind, Dialer, Links, Peer};
use holdfast_runtime::{Runtime, watch};
use holdfast_shard::router::edge::EdgeView;
use parking_lot::Mutex;

use super::super::cluster::peers::{send_heartbeats, subscribe_to_feed};
use crate::lifecycle::Lifecycle;

pub(super) struct FeedSubscriptions {
    runtime: Arc<dyn Runtime>,
    lifecycle: Lifecycle,
    view: Arc<EdgeView>,
    dialer: Dialer,
    links: Arc<Links>,
    /// Nodes that have a subscription task, connected or not.
    followed_nodes: Mutex<BTreeSet<String>>,
    /// The number of open feeds on links.
    open_feeds: watch::Sender<usize>,
}

impl FeedSubscriptions {
    pub(super) fn new(
        runtime: Arc<dyn Runtime>,
        lifecycle: Lifecycle,
        view: Arc<EdgeView>,
        dialer: Dialer,
        links: Arc<Links>,
    ) -> Arc<Self> {
        let followed = Mutex::default();
        let open_feeds = watch::channel(0).0;
        Arc::new(Self { runtime, lifecycle, view, dialer, links, followed_nodes: followed, open_feeds })
    }

    pub(super) fn start(self: &Arc<Self>, addresses: Vec<String>) {
        let map = self.clone();
        let first = self.clone();
        self.runtime.spawn(Box::pin(async move { map.follow_map().await }));
        self.runtime.spawn(Box::pin(async move { first.follow_seeds(addresses).await }));
    }

    /// Maintains a link to every active node.
    async fn follow_map(self: Arc<Self>) {
        let mut changes = self.view.owner_changes();
        while changes.changed().await.is_ok() {
            changes.mark_unchanged();
            let nodes = &self.view.owner_table().nodes;
            let peers: Vec<Peer> = nodes.iter().map(|(name, address)| Peer::new(name, 0, address)).collect();
            self.links.set_peers(&peers);
            nodes.iter().for_each(|(name, _)| self.ensure_following(name));
        }
    }

    fn ensure_following(self: &Arc<Self>, node: &str) {
        if self.followed_nodes.lock().insert(node.to_owned()) {
            let this = self.clone();
            let node = node.to_owned();
            self.runtime.spawn(Box::pin(async move { this.follow(&node).await }));
        }
    }

    /// Resubscribes to a node until it leaves the map.
    async fn follow(&self, node: &str) {
        loop {
            if self.links.wait_until_up(node).await
                && let Some(feed) =
                    subscribe_to_feed(|stream, body| self.links.open_stream(node, stream, body))
            {
                self.open_feeds.send_modify(|count| *count += 1);
                let heartbeats = Box::pin(send_heartbeats(&self.links, node, &*self.runtime));
                select(Box::pin(self.view.listen(node, feed)), heartbeats).await;
                self.open_feeds.send_modify(|count| *count -= 1);
            }
            {
                // Check under the lock, so that a concurrent rejoin of the node is not missed.
                let mut followed = self.followed_nodes.lock();
                let is_known = self.links.states().iter().any(|(peer, _)| *peer.name == *node);
                if !is_known {
                    followed.remove(node);
                    return;
                }
            }
            self.pause().await;
        }
    }

    /// Cycles through the seed addresses while no link has a feed.
    async fn follow_seeds(self: Arc<Self>, addresses: Vec<String>) {
        let mut open_feeds = self.open_feeds.subscribe();
        for address in addresses.iter().cycle() {
            // Cannot fail, because `self` owns the sender.
            let _ = open_feeds.wait_for(|count| *count == 0).await;
            match self.subscribe_to_seed(address).await {
                Ok((node, feed)) => {
                    let listening = Box::pin(self.view.listen(&node, feed));
                    let link_opened = Box::pin(async { drop(open_feeds.wait_for(|count| *count > 0).await) });
                    if let Either::Right(((), listening)) = select(listening, link_opened).await {
                        // Keep the seed's feed briefly, so that clients are not disconnected before the new
                        // feed delivers its first update.
                        let overlap =
                            self.runtime.sleep(Duration::from_millis(limits::EDGE_HEARTBEAT_TIMEOUT_MS));
                        select(listening, overlap).await;
                    }
                }
                Err(error) => self
                    .lifecycle
                    .set_waiting_for(Some(format!("waiting for the cluster: {address}: {error}"))),
            }
            self.pause().await;
        }
    }

    async fn subscribe_to_seed(&self, address: &str) -> Result<(String, BoxStream<'static, Bytes>), String> {
        let dialed = self.dialer.dial(address, Addressee::Any, ConnectionKind::Edge).await;
        let connection = dialed.map_err(|error| error.to_string())?;
        let node = connection.peer().name.to_string();
        let calls =
            CallClient::start(connection, self.dialer.counters()).map_err(|error| error.to_string())?;
        let feed = subscribe_to_feed(|stream, body| calls.open_stream(stream, body))
            .ok_or("the node has no free stream")?;
        Ok((node, feed))
    }

    async fn pause(&self) {
        self.runtime.sleep(Duration::from_millis(limits::EDGE_RECONNECT_MS)).await;
    }
}
