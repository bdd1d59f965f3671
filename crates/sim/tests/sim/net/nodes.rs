//! The registry through which peers and clients find running processes.

use std::collections::BTreeMap;
use std::sync::Arc;

use holdfast_shard::router::PeerServer;
use holdfast_shard_api::StaffRouter;
use parking_lot::Mutex;

use crate::log::LogClient;
use crate::store::port::StoreLink;
use crate::world::process::Process;

/// A running process.
#[derive(Clone)]
pub struct Node {
    pub name: String,
    pub process: Arc<Process>,
    pub peer_server: PeerServer,
    pub router: Arc<dyn StaffRouter>,
    pub log_client: Arc<LogClient>,
    pub store_link: Arc<StoreLink>,
}

/// A shared handle to the registry.
#[derive(Clone, Default)]
pub struct Nodes(Arc<Mutex<BTreeMap<String, Node>>>);

impl Nodes {
    pub fn get(&self, name: &str) -> Option<Node> {
        self.0.lock().get(name).cloned()
    }

    pub fn put(&self, node: Node) {
        self.0.lock().insert(node.name.clone(), node);
    }

    pub fn remove(&self, name: &str) -> Option<Node> {
        self.0.lock().remove(name)
    }

    /// All registered processes, including dead ones.
    pub fn all(&self) -> Vec<Node> {
        self.0.lock().values().cloned().collect()
    }

    /// The live processes, sorted by name.
    pub fn live(&self) -> Vec<Node> {
        self.0.lock().values().filter(|node| !node.process.is_dead()).cloned().collect()
    }
}
