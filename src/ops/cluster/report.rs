//! The cluster's status, which `/cluster.json` returns to clients such as the command line. The report
//! contains no conversation data. New fields must be optional, so that commands and nodes of different
//! releases work together.

use serde::{Deserialize, Serialize};

/// The cluster as one node sees it.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Report {
    /// The name of the reporting node.
    pub node: String,
    /// The reporting node's release.
    pub release: String,
    /// The reporting node's current time, in Unix milliseconds.
    pub at: u64,
    /// The cluster's generation, which changes with each bootstrap.
    pub generation: u32,
    /// The cluster's storage level, which all nodes support.
    pub level: u32,
    pub raft: Raft,
    /// All nodes in the ownership map or the Raft membership, sorted by name.
    pub nodes: Vec<Node>,
    /// All shards, sorted by number.
    pub shards: Vec<Shard>,
    /// The number of edges that are connected to the reporting node.
    #[serde(default)]
    pub edges: usize,
    /// The takeovers and handovers that the reporting node saw, oldest first.
    pub takeovers: Vec<Takeover>,
    /// The cluster's name.
    #[serde(default)]
    pub cluster: String,
    /// The store's status.
    pub store: Option<Store>,
}

/// Cassandra as one node sees it.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Store {
    /// The cluster's keyspace.
    pub keyspace: String,
    /// The data center and replication factor, such as `dc1:3`. It is set only in a report that was requested
    /// with `probe=true`.
    pub replication: Option<String>,
    /// Why the node cannot store messages now.
    pub error: Option<String>,
}

/// The state of Raft on the reporting node.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Raft {
    pub term: u64,
    /// The leader's name.
    pub leader: Option<String>,
    /// Whether a membership change is in progress. During the change, a quorum needs majorities of both the
    /// old and the new voters.
    #[serde(default)]
    pub changing: bool,
    /// The index of the last entry in the node's log.
    pub last_log: u64,
    /// The index of the last entry that the node knows to be committed.
    pub committed: u64,
    /// The index of the last entry that the node has applied to its ownership map.
    pub applied: u64,
    /// The index of the last entry in the node's snapshot.
    pub snapshot: u64,
    /// Milliseconds since a quorum last responded. It is set only if the reporting node is the leader.
    pub quorum_silent_ms: Option<u64>,
    /// The fatal error that stopped Raft. After such an error, the node must be restarted.
    pub failed: Option<String>,
}

/// One node.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Node {
    pub name: String,
    /// The node's latest incarnation: the index of the Raft entry that recorded the node's latest join. The
    /// value is 0 for a Raft member that is not in the ownership map yet.
    pub incarnation: u64,
    /// `up`, `draining`, `deposed`, `gone`, or `joining`.
    pub state: String,
    /// Why the node's latest incarnation ended; `None` while that incarnation is running.
    pub ended: Option<String>,
    /// The node's failure domain.
    pub zone: String,
    /// The node's advertised peer address.
    pub peer: String,
    /// The node's other listeners, each as `name=address`.
    pub doors: Vec<String>,
    /// Whether the node is a Raft voter.
    pub votes: bool,
    /// Whether the node is a Raft learner, which receives the log but does not vote.
    pub learns: bool,
    /// Whether the reporting node regards this node as the leader.
    pub leads: bool,
    /// The number of shards that this node owns.
    pub shards: usize,
    /// The highest storage level that this node's release supports.
    pub level: u32,
    /// The number of Raft entries that this node lacks. It is set only if the reporting node is the leader.
    pub lag: Option<u64>,
    /// The state of the link from the reporting node to this node. The value is `None` for a node without a
    /// link and for the reporting node itself.
    pub link: Option<String>,
    /// What this node measures about itself. It is set only in a report that was requested with `probe=true`,
    /// and only if the node responds.
    pub health: Option<Health>,
}

/// The delays of one node in the last seconds.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Health {
    /// The median time of a store read, in milliseconds.
    pub store_ms: u32,
    /// The median time for which a task that was due had to wait for a thread, in milliseconds.
    pub stall_ms: u32,
    /// The percentage of its peers' heartbeats that had to be retransmitted.
    pub loss_percent: u32,
    /// Whether the node gives up its shards because it is slower than its peers.
    pub slow: bool,
}

/// One shard.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Shard {
    /// The shard's number.
    pub shard: u16,
    /// The shard's owner; `None` while no node is up.
    pub owner: Option<String>,
    /// The owner's epoch, as `generation.counter`.
    pub epoch: String,
}

/// One takeover or handover.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Takeover {
    /// `takeover` or `hand_over`.
    pub what: String,
    /// The node that lost the shards.
    pub node: String,
    /// The incarnation of `node` that lost the shards.
    pub incarnation: u64,
    /// Why `incarnation` ended.
    pub why: Option<String>,
    /// Whether the reporting node detected the failure itself.
    pub found_here: bool,
    /// When the takeover or handover began, in Unix milliseconds.
    pub at: u64,
    /// The number of shards that changed their owner.
    pub shards: usize,
    /// The number of shards that the reporting node received.
    pub gained: usize,
    /// The number of sessions in the received shards.
    pub sessions: usize,
    /// The completed phases, in order.
    pub phases: Vec<Phase>,
}

/// A completed phase of a takeover.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Phase {
    /// `deposed`, `fenced`, `read`, `acknowledged`.
    pub phase: String,
    /// Milliseconds from the start of the takeover to the end of the phase.
    pub ms: f64,
}
