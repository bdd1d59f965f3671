//! A plan describes a local cluster: the store, the nodes and their ports. The plan is saved between
//! commands.

use std::net::{Ipv4Addr, SocketAddr, TcpListener};
use std::path::{Path, PathBuf};

use anyhow::{Context as _, bail, ensure};
use serde_json::{Value, json};

use super::store::Store;
use crate::{sites, step};

/// The first port that is tried. This port is below the ephemeral range, so the kernel does not give a
/// stopped node's port to an outgoing connection.
const FIRST_PORT: u16 = 18_000;
const PORTS_PER_NODE: u16 = 10;
const PORTS_PER_CLUSTER: u16 = 200;
/// How many blocks of ports are tried in the search for a free block.
const PORT_BLOCKS_MAX: u16 = 20;
/// The base of the nodes' Unix group ids. The base is above the group ids of users and of the Cassandra
/// servers.
const GROUP_ID_BASE: u32 = 1_000_000;
/// The number of Raft voters in a cluster of five or more nodes. Smaller clusters use three voters.
const VOTERS_MAX: usize = 5;

/// The maximum number of nodes.
pub const NODES_MAX: u8 = 9;

/// The maximum number of edges. In a cluster's block of ports, the nodes come first, then the load balancer,
/// then the edges.
pub const EDGES_MAX: u8 = 4;

/// The role of a process.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Role {
    Node,
    Edge,
}

/// The number of a node or edge, and its four consecutive ports starting at `port`.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct NodeSlot {
    pub role: Role,
    /// The number of the node or edge, starting at 1.
    pub number: u8,
    /// The site whose network namespace the process runs in.
    pub site: Option<u8>,
    port: u16,
}

impl NodeSlot {
    fn address(self, listener: u16) -> SocketAddr {
        (self.site.map_or(Ipv4Addr::LOCALHOST, |site| sites::CASSANDRA_LAYOUT.ip(site)), self.port + listener)
            .into()
    }

    /// The address of the public listener.
    pub fn public(self) -> SocketAddr {
        self.address(0)
    }

    /// The address of the staff listener.
    pub fn staff(self) -> SocketAddr {
        self.address(1)
    }

    /// The address of the ops listener.
    pub fn ops(self) -> SocketAddr {
        self.address(2)
    }

    /// The address of the peer listener.
    pub fn peer(self) -> SocketAddr {
        self.address(3)
    }

    /// The Unix group id by which firewall rules identify the node's process. The id is unique on this
    /// machine.
    pub fn group_id(self) -> u32 {
        GROUP_ID_BASE + u32::from(self.port)
    }

    /// The name of the process, such as `n1` for a node or `e1` for an edge.
    pub fn name(self) -> String {
        match self.role {
            Role::Node => format!("n{}", self.number),
            Role::Edge => format!("e{}", self.number),
        }
    }

    fn is_free(self) -> bool {
        (0..4).all(|listener| TcpListener::bind(self.address(listener)).is_ok())
    }
}

/// The description of a local cluster.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Plan {
    pub folder: PathBuf,
    pub binary: PathBuf,
    pub store: Store,
    pub voters: usize,
    /// The file with the initial contact center configuration.
    pub center_file: PathBuf,
    /// An admin's API key, if the configuration was generated.
    pub admin_key: Option<String>,
    pub has_peer_tls: bool,
    /// The nodes, sorted by number.
    pub nodes: Vec<NodeSlot>,
    /// The edges, sorted by number.
    pub edges: Vec<NodeSlot>,
    /// Whether each node has its own group id, so that its links can be cut.
    pub has_own_group_ids: bool,
    /// Additional environment variables of the nodes. This field is not saved with the plan.
    pub env_vars: Vec<(&'static str, String)>,
    /// The `--sample-data` options that the first node gets instead of `center`. This field is not saved with
    /// the plan.
    pub sample_options: Vec<String>,
    first_port: u16,
}

impl Plan {
    /// Plans a cluster of this many nodes on a free block of ports.
    pub fn allocate(folder: PathBuf, (binary, store): (PathBuf, Store), nodes: u8) -> anyhow::Result<Self> {
        ensure!((1..=NODES_MAX).contains(&nodes), "a local cluster must have 1 to {NODES_MAX} nodes");
        let mut blocks = (0..PORT_BLOCKS_MAX).map(|block| FIRST_PORT + block * PORTS_PER_CLUSTER);
        let is_free =
            |first: &u16| (1..=NODES_MAX + 1 + EDGES_MAX).all(|number| slot(*first, number).is_free());
        let Some(first_port) = blocks.find(is_free) else {
            bail!("no block of free ports from {FIRST_PORT} on")
        };
        let voters = if usize::from(nodes) >= VOTERS_MAX { VOTERS_MAX } else { 3 };
        let nodes = (1..=nodes).map(|number| slot(first_port, number)).collect();
        Ok(Self {
            folder,
            binary,
            store,
            voters,
            center_file: PathBuf::new(),
            admin_key: None,
            has_peer_tls: false,
            nodes,
            edges: Vec::new(),
            has_own_group_ids: false,
            env_vars: Vec::new(),
            sample_options: Vec::new(),
            first_port,
        })
    }

    /// The slot of an existing node.
    pub fn slot(&self, number: u8) -> anyhow::Result<NodeSlot> {
        let found = self.nodes.iter().find(|slot| slot.number == number);
        let numbers: Vec<_> = self.nodes.iter().map(|slot| slot.number.to_string()).collect();
        found
            .copied()
            .with_context(|| format!("there is no node {number}; the nodes are {}", numbers.join(", ")))
    }

    /// Sets the number of edges.
    pub fn set_edges(&mut self, edges: u8) {
        self.edges = (1..=edges.min(EDGES_MAX)).map(|number| edge_slot(self.first_port, number)).collect();
    }

    /// The first port of the cluster's block of ports. No other running cluster has the same block.
    pub fn first_port(&self) -> u16 {
        self.first_port
    }

    /// The public and staff addresses of a load balancer in front of all nodes.
    pub fn balancer_addresses(&self) -> (SocketAddr, SocketAddr) {
        let at = slot(self.first_port, NODES_MAX + 1);
        (at.public(), at.staff())
    }

    /// Every slot that a node or edge could have, including those of removed nodes.
    pub fn slots(&self) -> impl Iterator<Item = NodeSlot> + '_ {
        let edges = (1..=EDGES_MAX).map(|number| edge_slot(self.first_port, number));
        (1..=NODES_MAX).map(|number| slot(self.first_port, number)).chain(edges)
    }

    /// Adds a node with the lowest free number.
    pub fn add_node(&mut self) -> anyhow::Result<NodeSlot> {
        let free = (1..=NODES_MAX).find(|number| self.nodes.iter().all(|slot| slot.number != *number));
        let added = slot(self.first_port, free.context("the maximum number of nodes is reached")?);
        self.nodes.push(added);
        self.nodes.sort_by_key(|slot| slot.number);
        Ok(added)
    }

    /// Removes a node from the plan.
    pub fn remove_node(&mut self, number: u8) {
        self.nodes.retain(|slot| slot.number != number);
    }

    fn file_path(folder: &Path) -> PathBuf {
        folder.join("cluster.json")
    }

    /// The folder of the cluster that `cargo xtask cluster up` starts.
    pub fn default_folder() -> PathBuf {
        step::target_dir().join("cluster")
    }

    /// Saves the plan for later commands.
    pub fn save(&self) -> anyhow::Result<()> {
        std::fs::create_dir_all(&self.folder)?;
        let file = Self::file_path(&self.folder);
        std::fs::write(&file, format!("{:#}\n", self.to_json()))
            .with_context(|| format!("cannot write {}", file.display()))
    }

    /// Loads the plan that was saved in a folder. Returns `None` if the folder has no plan.
    pub fn load(folder: &Path) -> anyhow::Result<Option<Self>> {
        let file = Self::file_path(folder);
        let Ok(text) = std::fs::read_to_string(&file) else { return Ok(None) };
        let read = serde_json::from_str(&text).ok().and_then(|value| Self::from_json(folder, &value));
        read.map(Some).with_context(|| format!("{} cannot be read; remove it", file.display()))
    }

    fn to_json(&self) -> Value {
        let nodes: Vec<_> = self.nodes.iter().map(|slot| slot.number).collect();
        let edges = self.edges.len();
        json!({
            "binary": self.binary, "store": self.store.to_json(), "voters": self.voters, "center": self.center_file, "key": self.admin_key,
            "first_port": self.first_port, "nodes": nodes, "edges": edges, "tls": self.has_peer_tls, "apart": self.has_own_group_ids,
        })
    }

    fn from_json(folder: &Path, value: &Value) -> Option<Self> {
        let first_port = u16::try_from(value["first_port"].as_u64()?).ok()?;
        let number = |value: &Value| Some(slot(first_port, u8::try_from(value.as_u64()?).ok()?));
        let edges = u8::try_from(value["edges"].as_u64().unwrap_or(0)).ok()?;
        let edges = 1..=edges.min(EDGES_MAX);
        Some(Self {
            folder: folder.to_owned(),
            binary: value["binary"].as_str()?.into(),
            store: Store::from_json(&value["store"])?,
            voters: usize::try_from(value["voters"].as_u64()?).ok()?,
            center_file: value["center"].as_str()?.into(),
            admin_key: value["key"].as_str().map(Into::into),
            has_peer_tls: value["tls"].as_bool().unwrap_or_default(),
            nodes: value["nodes"].as_array()?.iter().map(number).collect::<Option<_>>()?,
            edges: edges.map(|number| edge_slot(first_port, number)).collect(),
            has_own_group_ids: value["apart"].as_bool().unwrap_or(false),
            env_vars: Vec::new(),
            sample_options: Vec::new(),
            first_port,
        })
    }
}

fn slot(first_port: u16, number: u8) -> NodeSlot {
    NodeSlot { role: Role::Node, number, site: None, port: first_port + PORTS_PER_NODE * u16::from(number) }
}

fn edge_slot(first_port: u16, number: u8) -> NodeSlot {
    let port = slot(first_port, NODES_MAX + 1 + number).port;
    NodeSlot { role: Role::Edge, number, site: None, port }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn plan() -> Plan {
        let store = Store::on_servers("127.0.0.1:9042".to_owned(), 1, "somewhere");
        Plan::allocate("a-folder".into(), ("holdfast".into(), store), 3).unwrap()
    }

    #[test]
    fn a_saved_plan_round_trips() {
        let mut plan = plan();
        plan.set_edges(2);
        assert_eq!(Plan::from_json(&plan.folder, &plan.to_json()), Some(plan));
    }

    #[test]
    fn a_node_that_is_added_takes_the_first_free_number() {
        let mut plan = plan();
        assert_eq!(plan.add_node().unwrap().number, 4);
        plan.remove_node(2);
        assert!(plan.slot(2).is_err());
        assert_eq!(plan.add_node().unwrap().number, 2);
        assert_eq!(plan.nodes.iter().map(|slot| slot.number).collect::<Vec<_>>(), [1, 2, 3, 4]);
    }

    #[test]
    fn no_two_listeners_share_a_port() {
        let mut plan = plan();
        plan.set_edges(1);
        let listeners = plan
            .nodes
            .iter()
            .chain(&plan.edges)
            .flat_map(|at| [at.public(), at.staff(), at.ops(), at.peer()]);
        let mut ports: Vec<_> = listeners.map(|listener| listener.port()).collect();
        ports.dedup();
        assert_eq!(ports.len(), 16);
    }
}
