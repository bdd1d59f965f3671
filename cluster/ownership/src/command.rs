//! The commands that change the map, and their results.

use std::fmt;

use serde::{Deserialize, Serialize};

use super::words::{Addresses, Epoch, Incarnation, NodeName, Nonce, Shard};

/// A log entry that changes the map. Variants are stored by position, so add new ones only at the end.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Command {
    /// Bootstraps the map; the first command of a new log.
    Found {
        /// The generation number that was allocated in the store, from 1 to 2^20 − 1.
        generation: u32,
        /// The number of shards, which never changes.
        shards: u16,
    },
    /// Starts a new incarnation of a node, and evicts its previous one.
    Join(Join),
    /// Evicts an incarnation, and reassigns its shards to the nodes that are up.
    Evict {
        incarnation: Incarnation,
        /// For diagnostics only.
        reason: Reason,
    },
    /// Hands a shard over. The owner must have stopped the shard's worker first (rule 13).
    Release {
        shard: Shard,
        /// The command is ignored unless this is the shard's current epoch.
        epoch: Epoch,
        /// The command is ignored unless this is the shard's current owner.
        by: Incarnation,
        /// The next owner. If it is absent or not up, the least loaded incarnation is chosen.
        to: Option<Incarnation>,
    },
    /// Reports that an evicted incarnation's fence is stored (rule 4).
    Fenced { incarnation: Incarnation },
    /// Stops assigning shards to an incarnation, which then releases those that it has.
    Drain { incarnation: Incarnation },
    /// Raises the cluster's feature level.
    SetLevel {
        /// Must be supported by every node, and not below the current level.
        level: u32,
    },
    /// Removes a node whose last incarnation is fenced.
    Forget { node: NodeName },
    /// Wraps a command of a later release, so that this release can skip it. Such a command must not change
    /// any state that this release knows.
    Later {
        /// Identifies the command.
        kind: u16,
        /// The encoded command.
        body: Vec<u8>,
    },
}

/// A node's request to start an incarnation.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Join {
    pub node: NodeName,
    pub addresses: Addresses,
    /// The node's failure domain, or empty if it has none.
    pub zone: String,
    /// The highest feature level that the node supports.
    pub level: u32,
    /// Generated once per incarnation and reused in retries, which makes the join idempotent.
    pub nonce: Nonce,
}

/// Why an incarnation was evicted.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum Reason {
    /// Its link was reset and its port is closed.
    PortRefuses,
    /// Its link was reset and its host cannot be reached.
    Unreachable,
    /// Its heartbeats timed out.
    Silent,
    /// The node joined again.
    Rejoined,
    /// It requested its own eviction.
    GaveUp,
    /// It has drained and stopped.
    Stopped,
    /// An operator evicted it.
    Operator,
}

/// The result of an accepted command.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Outcome {
    /// The map changed.
    Done,
    /// The command had already taken effect, or it tried to release a shard that its sender does not own.
    Unchanged,
    /// The new incarnation. A retried join returns the same one.
    Joined(Incarnation),
    /// The shard was released.
    Released {
        /// The new owner, or `None` if the shard's epochs are exhausted.
        to: Option<Incarnation>,
        /// The shard's epoch after the release.
        epoch: Epoch,
    },
}

/// Why a command was rejected.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, thiserror::Error)]
pub enum Rejection {
    /// The first command must be `Found`.
    #[error("the cluster is not bootstrapped yet")]
    NotFounded,
    #[error("the cluster was already bootstrapped with a different generation or number of shards")]
    AlreadyFounded,
    #[error("a field of the command exceeds its limit")]
    Malformed,
    #[error("unknown incarnation")]
    UnknownIncarnation,
    /// `Fenced` named an incarnation that is still active.
    #[error("this incarnation has not been evicted")]
    NotDeposed,
    /// A joining node does not support the current level, or some node does not support the requested one.
    #[error("not every node supports this level")]
    LevelNotAnnounced,
    /// Levels are never lowered.
    #[error("the level is already higher")]
    LevelLowered,
    /// The limit on nodes or incarnations is reached.
    #[error("the ownership map is full: remove nodes, or wait until the fences are stored")]
    Full,
    /// `Forget` named a node whose last incarnation is not fenced.
    #[error("the node is not gone")]
    NotGone,
}

impl fmt::Display for Command {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Found { generation, shards } => {
                write!(f, "found generation {generation} of {shards} shards")
            }
            Self::Join(join) => write!(f, "join {}", join.node),
            Self::Evict { incarnation, reason } => write!(f, "depose {incarnation}: {reason:?}"),
            Self::Release { shard, epoch, by, .. } => write!(f, "release {shard} at {epoch} by {by}"),
            Self::Fenced { incarnation } => write!(f, "fenced {incarnation}"),
            Self::Drain { incarnation } => write!(f, "drain {incarnation}"),
            Self::SetLevel { level } => write!(f, "set level {level}"),
            Self::Forget { node } => write!(f, "forget {node}"),
            Self::Later { kind, .. } => write!(f, "command {kind} of a later release"),
        }
    }
}
