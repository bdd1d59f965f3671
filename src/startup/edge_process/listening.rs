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
        let linked = watch::channel(0).0;
        Arc::new(Self {
            runtime,
            lifecycle,
            view,
            dialer,
            links,
            followed_nodes: followed,
            open_feeds: linked,
        })
    }

    pub(super) fn start(self: &Arc<Self>, addresses: Vec<String>) {
        let map = self.clone();
        let first = self.clone();
        self.runtime.spawn(Box::pin(async move { map.follow_map().await }));
        self.runtime.spawn(Box::pin(async move { first.follow_seeds(addresses).await }));
    }

    /// Maintains a link to every active node.
    async fn follow_map(self: Arc<Self>) {
        let mut charts = self.view.owner_changes();
        while charts.changed().await.is_ok() {
            charts.mark_unchanged();
            let nodes = &self.view.owner_table().nodes;
            let peers: Vec<Peer> = nodes.iter().map(|(name, address)| Peer::new(name, 0, address)).collect();
            self.links.set_peers(&peers);
            nodes.iter().for_each(|(name, _)| self.begin_to_follow(name));
        }
    }

    fn begin_to_follow(self: &Arc<Self>, node: &str) {
        if self.followed_nodes.lock().insert(node.to_owned()) {
            let ears = self.clone();
            let node = node.to_owned();
            self.runtime.spawn(Box::pin(async move { ears.follow(&node).await }));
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
                let here = Box::pin(send_heartbeats(&self.links, node, &*self.runtime));
                select(Box::pin(self.view.listen(node, feed)), here).await;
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
        let mut linked = self.open_feeds.subscribe();
        for address in addresses.iter().cycle() {
            // Cannot fail, because `self` owns the sender.
            let _ = linked.wait_for(|count| *count == 0).await;
            match self.subscribe_to_seed(address).await {
                Ok((node, feed)) => {
                    let listening = Box::pin(self.view.listen(&node, feed));
                    let relieved = Box::pin(async { drop(linked.wait_for(|count| *count > 0).await) });
                    if let Either::Right(((), listening)) = select(listening, relieved).await {
                        // Keep the seed's feed briefly, so that clients are not disconnected before the new
                        // feed delivers its first update.
                        let a_moment =
                            self.runtime.sleep(Duration::from_millis(limits::EDGE_HEARTBEAT_TIMEOUT_MS));
                        select(listening, a_moment).await;
                    }
                }
                Err(why) => {
                    self.lifecycle.set_waiting_for(Some(format!("waiting for the cluster: {address}: {why}")))
                }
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
