//! An edge's view of the cluster, from the feeds of all nodes that it can reach, so that it does not depend
//! on any one. The newest information wins: an older owner table is ignored while another node is sending
//! heartbeats. An edge without heartbeats from a node that can serve its clients is isolated.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;

use arc_swap::ArcSwap;
use bytes::Bytes;
use futures_util::StreamExt as _;
use futures_util::future::{Either, select};
use futures_util::stream::BoxStream;
use holdfast_base::limits;
use holdfast_config::center::{Asynchronous, Center, FeatureKeys, Service};
use holdfast_runtime::{Runtime, watch};
use holdfast_shard_api::BoxFuture;
use holdfast_shard_api::nodes::{Owner, SharedOwners};
use holdfast_shard_api::wire::{FeedMessage, OwnerTable, PublicCenter, decode_rotated_keys};
use holdfast_store::status::StatusCell;
use parking_lot::Mutex;

use crate::membership::IsolationReceiver;
use crate::router::CenterSource;

/// A node and the number of one connection to it.
type NodeConnection = (Arc<str>, u64);

/// An edge's view of the cluster.
pub struct EdgeView {
    runtime: Arc<dyn Runtime>,
    owners: ArcSwap<OwnerTable>,
    center: ArcSwap<Center>,
    /// The connections with recent heartbeats, and whether each of those nodes is itself isolated.
    heartbeats: Mutex<BTreeMap<NodeConnection, bool>>,
    /// The last configuration from each connected node, the most recently received last.
    centers: Mutex<Vec<(NodeConnection, PublicCenter)>>,
    /// Incremented for each new owner table.
    owner_changes: watch::Sender<u64>,
    token_key: watch::Sender<Option<[u8; 32]>>,
    status: StatusCell,
    /// Whether a node that can serve clients is sending heartbeats.
    is_reachable: watch::Sender<bool>,
    isolated: watch::Sender<bool>,
}

impl EdgeView {
    /// An empty view. Starts the task that detects isolation.
    #[must_use]
    pub fn start(runtime: Arc<dyn Runtime>) -> Arc<Self> {
        let view = Arc::new(Self {
            runtime,
            owners: ArcSwap::default(),
            center: ArcSwap::default(),
            heartbeats: Mutex::default(),
            centers: Mutex::default(),
            owner_changes: watch::channel(0).0,
            token_key: watch::channel(None).0,
            status: StatusCell::default(),
            is_reachable: watch::channel(false).0,
            isolated: watch::channel(false).0,
        });
        let watcher = view.clone();
        view.runtime.spawn(Box::pin(async move { watcher.watch_isolation().await }));
        view
    }

    /// Reads a node's feed until it ends. A silent node does not count until its next heartbeat.
    pub async fn listen(&self, node: &str, mut stream: BoxStream<'static, Bytes>) {
        let number = u64::try_from(self.runtime.random() & u128::from(u64::MAX)).unwrap_or(0);
        let source = FeedSource { view: self, id: (node.into(), number) };
        loop {
            let silent = self.runtime.sleep(Duration::from_millis(limits::EDGE_HEARTBEAT_TIMEOUT_MS));
            let bytes = match select(stream.next(), silent).await {
                Either::Left((Some(bytes), _)) => bytes,
                Either::Left((None, _)) => return,
                Either::Right(_) => {
                    source.on_silence();
                    continue;
                }
            };
            match FeedMessage::decode(&bytes) {
                Ok(FeedMessage::Owners(table)) => self.on_owner_table(table, source.is_only_source()),
                Ok(FeedMessage::Center(public)) => {
                    self.on_center(source.id.clone(), public, source.is_only_source())
                }
                Ok(FeedMessage::TokenKey(key)) => self.on_token_key(key),
                Ok(FeedMessage::Heartbeat { isolated }) => source.on_heartbeat(isolated),
                // A later release may send messages that this one does not know.
                Err(_) => {
                    decode_rotated_keys(&bytes).into_iter().for_each(|keys| self.status.set_if_newer(keys))
                }
            }
        }
    }

    /// Waits until the edge can serve clients, and returns the number of shards.
    pub async fn wait_until_ready(&self) -> u16 {
        let mut changes = self.owner_changes.subscribe();
        let mut key = self.token_key.subscribe();
        let mut reachable = self.is_reachable.subscribe();
        // The senders live as long as the view.
        let _ = changes.wait_for(|count| *count > 0 && !self.owners.load().shards.is_empty()).await;
        let _ = key.wait_for(Option::is_some).await;
        let _ = reachable.wait_for(|reachable| *reachable).await;
        u16::try_from(self.owners.load().shards.len()).unwrap_or(u16::MAX)
    }

    /// The current owner table.
    #[must_use]
    pub fn owner_table(&self) -> Arc<OwnerTable> {
        self.owners.load_full()
    }

    /// A counter that increases whenever the owner table changes.
    #[must_use]
    pub fn owner_changes(&self) -> watch::Receiver<u64> {
        self.owner_changes.subscribe()
    }

    /// The customer token key, once it is known.
    #[must_use]
    pub fn token_key(&self) -> watch::Receiver<Option<[u8; 32]>> {
        self.token_key.subscribe()
    }

    /// The rotated keys of customers' tokens.
    #[must_use]
    pub fn status(&self) -> StatusCell {
        self.status.clone()
    }

    /// Whether no node that can serve clients is reachable.
    #[must_use]
    pub fn isolated(&self) -> IsolationReceiver {
        self.isolated.subscribe()
    }

    /// Whether the node is sending heartbeats, and accepts clients.
    #[must_use]
    pub fn accepts_clients(&self, node: &str) -> bool {
        self.heartbeats.lock().iter().any(|((name, _), is_isolated)| **name == *node && !is_isolated)
    }

    /// The number of nodes that are sending heartbeats.
    #[must_use]
    pub fn live_node_count(&self) -> usize {
        let heartbeats = self.heartbeats.lock();
        let mut names: Vec<&Arc<str>> = heartbeats.keys().map(|(name, _)| name).collect();
        names.dedup();
        names.len()
    }

    /// The only reachable node is trusted even with an older table: the cluster may have been bootstrapped
    /// again.
    fn on_owner_table(&self, new: OwnerTable, is_only_source: bool) {
        let mut taken = false;
        self.owners.rcu(|old| {
            let is_newer = (new.generation, new.applied_index) > (old.generation, old.applied_index);
            taken = is_newer || is_only_source;
            if taken { Arc::new(new.clone()) } else { old.clone() }
        });
        if taken {
            self.owner_changes.send_modify(|count| *count += 1);
        }
    }

    fn on_center(&self, source: NodeConnection, public: PublicCenter, is_only_source: bool) {
        let mut centers = self.centers.lock();
        centers.retain(|(known, _)| *known != source);
        centers.push((source, public));
        self.merge_centers(&centers, is_only_source);
    }

    /// Nodes resolve secret files on their own, so one version can arrive with different identity keys. For
    /// each service the most recently received key counts; a node that cannot read its file does not erase
    /// it.
    fn merge_centers(&self, centers: &[(NodeConnection, PublicCenter)], is_only_source: bool) {
        let active = self.center.load().version;
        let mut newest_first = centers.iter().rev().map(|(_, public)| public);
        let Some(latest) = newest_first.find(|public| is_only_source || public.version >= active) else {
            return;
        };
        let mut new = center_from_public(latest);
        for other in
            newest_first.filter(|other| other.version == latest.version).flat_map(|other| &other.services)
        {
            if let Some(service) = new.services.get_mut(&other.name).filter(|own| own.identity_key.is_none())
            {
                service.identity_key.clone_from(&other.identity_key);
            }
        }
        self.center.store(Arc::new(new));
    }

    /// Drops a key that only the disconnected node had.
    fn on_disconnected(&self, source: &NodeConnection) {
        let mut centers = self.centers.lock();
        centers.retain(|(known, _)| known != source);
        self.merge_centers(&centers, false);
    }

    fn on_token_key(&self, key: [u8; 32]) {
        self.token_key.send_if_modified(|known| {
            let is_other_store = known.replace(key) != Some(key);
            if is_other_store {
                self.status.clear();
            }
            is_other_store
        });
    }

    /// Marks the edge as isolated after some time without heartbeats, until they resume.
    async fn watch_isolation(&self) {
        let mut reachable = self.is_reachable.subscribe();
        // The senders live as long as the view.
        while reachable.wait_for(|reachable| !reachable).await.is_ok() {
            let late = self.runtime.sleep(Duration::from_millis(limits::REJOIN_GRACE_MS));
            let recovered = Box::pin(reachable.wait_for(|reachable| *reachable));
            if matches!(select(recovered, late).await, Either::Left(_)) {
                continue;
            }
            if *self.owner_changes.borrow() == 0 {
                // The edge has never reached a node, so it has no clients.
                let _ = reachable.wait_for(|reachable| *reachable).await;
                continue;
            }
            tracing::warn!("no heartbeat from any node; turning clients away");
            self.isolated.send_replace(true);
            let _ = reachable.wait_for(|reachable| *reachable).await;
            tracing::info!("node heartbeats resumed; accepting clients");
            self.isolated.send_replace(false);
        }
    }

    fn update_reachable(&self, heartbeats: &BTreeMap<NodeConnection, bool>) {
        let now = heartbeats.values().any(|isolated| !isolated);
        self.is_reachable.send_if_modified(|reachable| std::mem::replace(reachable, now) != now);
    }
}

/// One connection to a node.
struct FeedSource<'a> {
    view: &'a EdgeView,
    id: NodeConnection,
}

impl FeedSource<'_> {
    fn on_heartbeat(&self, isolated: bool) {
        let mut heartbeats = self.view.heartbeats.lock();
        heartbeats.insert(self.id.clone(), isolated);
        self.view.update_reachable(&heartbeats);
    }

    /// Whether no other connection has recent heartbeats.
    fn is_only_source(&self) -> bool {
        self.view.heartbeats.lock().keys().all(|source| *source == self.id)
    }

    fn on_silence(&self) {
        let mut heartbeats = self.view.heartbeats.lock();
        heartbeats.remove(&self.id);
        self.view.update_reachable(&heartbeats);
    }
}

impl Drop for FeedSource<'_> {
    fn drop(&mut self) {
        self.on_silence();
        self.view.on_disconnected(&self.id);
    }
}

impl CenterSource for Arc<EdgeView> {
    fn center(&self) -> Arc<Center> {
        self.center.load_full()
    }
}

/// An edge owns no shard.
impl SharedOwners for EdgeView {
    fn owner(&self, shard: u16) -> Owner {
        let table = self.owners.load();
        let Some((Some(owner), epoch)) = table.shards.get(usize::from(shard)) else { return Owner::Nobody };
        match table.nodes.get(usize::from(*owner)) {
            Some((name, _)) => Owner::Remote(name.as_str().into(), *epoch),
            None => Owner::Nobody,
        }
    }

    fn changed(self: &Arc<Self>, shard: u16, from: Owner) -> BoxFuture<()> {
        let view = self.clone();
        let mut changes = self.owner_changes.subscribe();
        Box::pin(async move {
            // The sender lives as long as the view.
            let _ = changes.wait_for(|_| view.owner(shard) != from).await;
        })
    }

    fn other_nodes(&self) -> Vec<Arc<str>> {
        self.owners.load().nodes.iter().map(|(name, _)| name.as_str().into()).collect()
    }
}

/// The configuration for the public router. Whatever it does not need has the default value.
fn center_from_public(public: &PublicCenter) -> Center {
    let mut center = Center { version: public.version, gms: public.gms.clone(), ..Center::default() };
    center.relayed_push.clone_from(&public.push);
    center.relayed_email =
        public.services.iter().filter(|known| known.reply_by_email).map(|known| known.name.clone()).collect();
    for known in &public.services {
        let hours = known.hours.clone().map(|hours| {
            center.hours.insert(known.name.clone(), hours);
            known.name.clone()
        });
        let service = Service {
            title: known.title.clone(),
            appearance: known.appearance.clone(),
            greeting: known.greeting.clone(),
            hours,
            anonymous: known.allows_anonymous,
            identity_key: known.identity_key.clone(),
            fields: known.form_fields.clone(),
            gms: known.gms.clone(),
            track_page: known.track_page,
            typing_preview: known.typing_preview,
            answer_bot: known.answer_bot,
            identity_claims: known.trusts_identity_claims.then_some(true),
            features: FeatureKeys {
                leave_message: Some(known.leave_message),
                inbox: Some(known.has_inbox),
                ask_rating: Some(known.ask_rating),
                resume_by_identity: known.resume_by_identity.then_some(true),
                ..FeatureKeys::default()
            },
            asynchronous: Asynchronous {
                enabled: known.reopen_within_ms.is_some(),
                reopen_within: known.reopen_within_ms.unwrap_or(0),
                ..Asynchronous::default()
            },
            ..Service::default()
        };
        center.services.insert(known.name.clone(), service);
    }
    center
}
