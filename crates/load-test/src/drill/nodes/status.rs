//! The parts of a node's cluster status that a drill uses.

use std::net::SocketAddr;

use anyhow::{Context as _, Result};
use serde::Deserialize;
use serde_json::Value;

/// The cluster as one node sees it.
#[derive(Clone, Debug, Default, Deserialize)]
pub struct Status {
    /// The node that reported this status.
    pub node: String,
    /// The reporting node's release.
    #[serde(default)]
    pub release: String,
    /// The reporting node's clock, in Unix milliseconds.
    pub at: u64,
    pub raft: Raft,
    /// All nodes.
    pub nodes: Vec<Node>,
    /// All shards, by number.
    pub shards: Vec<Shard>,
    /// The takeovers that the reporting node has observed.
    pub takeovers: Vec<Takeover>,
}

/// The state of the Raft group.
#[derive(Clone, Debug, Default, Deserialize)]
pub struct Raft {
    pub leader: Option<String>,
}

/// One node.
#[derive(Clone, Debug, Default, Deserialize)]
pub struct Node {
    pub name: String,
    /// `up`, `draining`, `deposed`, `gone`, `joining`.
    pub state: String,
    /// Whether the node is a Raft voter.
    pub votes: bool,
    /// The number of shards that the node owns.
    pub shards: usize,
    /// The address of the node's peer listener.
    pub peer: String,
    /// The node's other listeners, each as `name=address`.
    pub doors: Vec<String>,
}

/// A shard, as the cluster's status reports it.
#[derive(Clone, Debug, Default, Deserialize)]
pub struct Shard {
    pub shard: usize,
    /// The name of the node that owns the shard.
    pub owner: Option<String>,
}

/// One takeover or handover.
#[derive(Clone, Debug, Default, Deserialize)]
pub struct Takeover {
    /// `takeover` or `hand_over`.
    pub what: String,
    /// The node that lost the shards.
    pub node: String,
    /// When the takeover started, in Unix milliseconds.
    pub at: u64,
    /// The completed phases.
    pub phases: Vec<Phase>,
}

/// A completed phase of a takeover.
#[derive(Clone, Debug, Default, Deserialize)]
pub struct Phase {
    /// The phase's name.
    pub phase: String,
    /// Milliseconds from the start of the takeover to the end of this phase.
    pub ms: f64,
}

/// The listener addresses of a node.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct NodeEndpoints {
    pub name: String,
    /// `host:port` of the public listener.
    pub public: String,
    /// `host:port` of the staff listener.
    pub staff: String,
    /// `host:port` of the ops listener.
    pub ops: String,
}

/// A node's response to `GET /v1/drill`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct DrillStatus {
    pub name: String,
    pub is_allowed: bool,
    /// Who is running a drill on the node, if anyone.
    pub by: Option<String>,
    /// The process manager, such as systemd, that restarts the node; `None` if no manager was detected.
    pub restarted_by: Option<String>,
}

impl DrillStatus {
    pub(super) fn of(name: &str, json: &Value) -> Self {
        let text = |key: &str| json[key].as_str().map(ToOwned::to_owned);
        Self {
            name: name.to_owned(),
            is_allowed: json["allowed"] == true,
            by: text("by"),
            restarted_by: text("restarted_by"),
        }
    }
}

impl Status {
    pub(super) fn parse(text: &str) -> Result<Self> {
        serde_json::from_str(text)
            .context("cannot parse the node's response; it runs an incompatible release")
    }

    /// The nodes that have not left the cluster permanently.
    pub fn members(&self) -> impl Iterator<Item = &Node> {
        self.nodes.iter().filter(|node| node.votes || node.shards > 0 || node.state != "gone")
    }

    /// The reasons why the cluster is not fully healthy. In a healthy cluster, Raft has a leader, every node
    /// is up, and the shards are spread evenly.
    pub fn health_problems(&self) -> impl Iterator<Item = String> {
        let share = self.shards.len() / self.members().count().max(1);
        let leader = self.raft.leader.is_none().then(|| "there is no Raft leader".to_owned());
        let orphans = self.shards.iter().any(|shard| shard.owner.is_none());
        let orphans = orphans.then(|| "a shard has no owner".to_owned());
        let nodes = self.members().filter_map(move |node| match node.state.as_str() {
            "up" if node.shards >= share => None,
            "up" => Some(format!("{} is waiting for its share of the shards", node.name)),
            other => Some(format!("{} is {other}", node.name)),
        });
        leader.into_iter().chain(orphans).chain(nodes)
    }

    pub(super) fn endpoints(&self) -> Result<Vec<NodeEndpoints>> {
        self.members().map(node_endpoints).collect()
    }

    /// The owner of each shard.
    #[must_use]
    pub fn owners(&self) -> Vec<Option<String>> {
        let mut shards = self.shards.clone();
        shards.sort_unstable_by_key(|shard| shard.shard);
        shards.into_iter().map(|shard| shard.owner).collect()
    }
}

/// Extracts a node's listener addresses. If a listener is bound to a wildcard address, the host of the node's
/// peer listener is used instead.
fn node_endpoints(node: &Node) -> Result<NodeEndpoints> {
    let host = node.peer.rsplit_once(':').map_or(node.peer.as_str(), |(host, _)| host);
    let listener = |name: &str| {
        let address = node.doors.iter().find_map(|listener| listener.strip_prefix(name)?.strip_prefix('='));
        let address =
            address.with_context(|| format!("{} does not report its {name} listener", node.name))?;
        let everywhere = address.parse::<SocketAddr>().ok().filter(|address| address.ip().is_unspecified());
        Ok::<_, anyhow::Error>(match everywhere {
            Some(address) => format!("{host}:{}", address.port()),
            None => address.to_owned(),
        })
    };
    Ok(NodeEndpoints {
        name: node.name.clone(),
        public: listener("public")?,
        staff: listener("staff")?,
        ops: listener("ops")?,
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_cluster_is_healthy_when_every_node_has_its_share() {
        let node =
            |name: &str, shards| Node { name: name.into(), state: "up".into(), shards, ..Node::default() };
        let shard = |shard| Shard { shard, owner: Some("n1".into()) };
        let mut status = Status {
            raft: Raft { leader: Some("n1".into()) },
            nodes: vec![node("n1", 3), node("n2", 2)],
            shards: (0..5).map(shard).collect(),
            ..Status::default()
        };
        assert_eq!(status.health_problems().count(), 0);
        status.nodes[1].shards = 1;
        assert_eq!(
            status.health_problems().collect::<Vec<_>>(),
            ["n2 is waiting for its share of the shards"]
        );
        status.nodes[1].state = "deposed".into();
        status.shards[0].owner = None;
        status.raft.leader = None;
        assert_eq!(status.health_problems().count(), 3);
    }

    #[test]
    fn a_wildcard_listener_is_reached_at_the_peer_host() {
        let doors = ["public=0.0.0.0:7080", "staff=10.0.0.7:7081", "ops=[::]:7082"].map(Into::into).into();
        let node = Node { name: "n1".into(), peer: "chat-1.chat:7083".into(), doors, ..Node::default() };
        let found = node_endpoints(&node).expect("the node must report all three listeners");
        assert_eq!(
            [found.public, found.staff, found.ops],
            ["chat-1.chat:7080", "10.0.0.7:7081", "chat-1.chat:7082"]
        );
        assert!(node_endpoints(&Node { doors: Vec::new(), ..node }).is_err());
    }
}
