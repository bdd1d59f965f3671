//! The ownership map and its queries. Only `apply` changes it.

use std::collections::{BTreeMap, VecDeque};
use std::sync::Arc;

use serde::{Deserialize, Serialize};

use super::command::Reason;
use super::words::{Addresses, Epoch, Incarnation, NodeName, Nonce, Shard};

/// The cluster's nodes and the owner of each shard.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Map {
    pub(super) generation: u32,
    pub(super) level: u32,
    pub(super) nodes: BTreeMap<NodeName, Node>,
    pub(super) incarnations: BTreeMap<Incarnation, IncarnationInfo>,
    pub(super) shards: Vec<ShardOwnership>,
    pub(super) newest: Incarnation,
}

/// An immutable snapshot of the map.
#[derive(Clone, Debug, Default)]
pub struct View {
    pub map: Arc<Map>,
    /// The index of the last applied log entry, or 0 if there is none.
    pub applied_index: u64,
}

/// A node, as described by its latest join.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Node {
    /// Its newest incarnation.
    pub incarnation: Incarnation,
    pub addresses: Addresses,
    /// Its failure domain.
    pub zone: String,
    /// The highest feature level that it supports.
    pub level: u32,
    /// Its recent joins, oldest first, for recognizing retries.
    pub(super) joins: VecDeque<(Nonce, Incarnation)>,
}

/// The map's entry for one incarnation.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct IncarnationInfo {
    pub node: NodeName,
    pub state: State,
    /// Why it was evicted, if it was.
    pub ended: Option<Reason>,
}

/// The state of an incarnation. It only moves forward, so an evicted one never becomes active again (rule 2).
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum State {
    /// It owns shards and accepts more.
    Up,
    /// It is releasing its shards and accepts no more.
    Draining,
    /// It is evicted and owns nothing, but its fence may not be stored yet.
    Deposed,
    /// Its fence is stored.
    Gone,
}

/// A shard's owner and epoch.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct ShardOwnership {
    /// `None` while no node is up, or after the shard's epochs are exhausted.
    pub owner: Option<Incarnation>,
    /// Raised by every change of owner (rule 1).
    pub epoch: Epoch,
}

impl Map {
    /// Whether the cluster has been bootstrapped.
    #[must_use]
    pub fn is_bootstrapped(&self) -> bool {
        self.generation != 0
    }

    /// The cluster's generation, or 0 before the bootstrap.
    #[must_use]
    pub fn generation(&self) -> u32 {
        self.generation
    }

    /// The active feature level, which all nodes support.
    #[must_use]
    pub fn feature_level(&self) -> u32 {
        self.level
    }

    /// All nodes by name.
    #[must_use]
    pub fn nodes(&self) -> &BTreeMap<NodeName, Node> {
        &self.nodes
    }

    /// All incarnations that are not fenced yet, and the most recent fenced ones.
    #[must_use]
    pub fn incarnations(&self) -> &BTreeMap<Incarnation, IncarnationInfo> {
        &self.incarnations
    }

    /// How many shards there are.
    #[must_use]
    pub fn shard_count(&self) -> u16 {
        u16::try_from(self.shards.len()).unwrap_or(u16::MAX)
    }

    /// All shards with their owners.
    pub fn shards(&self) -> impl Iterator<Item = (Shard, ShardOwnership)> + '_ {
        (0..).map(Shard).zip(self.shards.iter().copied())
    }

    /// A shard's owner and epoch, or `None` if the shard does not exist.
    #[must_use]
    pub fn ownership(&self, shard: Shard) -> Option<ShardOwnership> {
        self.shards.get(usize::from(shard.0)).copied()
    }

    /// An incarnation's shards, in ascending order.
    pub fn owned_by(&self, incarnation: Incarnation) -> impl Iterator<Item = (Shard, Epoch)> + '_ {
        let mine = move |(_, ownership): &(Shard, ShardOwnership)| ownership.owner == Some(incarnation);
        self.shards().filter(mine).map(|(shard, ownership)| (shard, ownership.epoch))
    }

    /// An incarnation's state, or `None` if its number is 0 or above the newest incarnation's. A pruned
    /// incarnation is `Gone`.
    #[must_use]
    pub fn state(&self, incarnation: Incarnation) -> Option<State> {
        let was_issued = (1..=self.newest.0).contains(&incarnation.0);
        self.incarnations.get(&incarnation).map(|info| info.state).or(was_issued.then_some(State::Gone))
    }

    /// The incarnations in `state`, oldest first.
    pub fn in_state(&self, state: State) -> impl Iterator<Item = Incarnation> + '_ {
        self.incarnations.iter().filter(move |(_, info)| info.state == state).map(|(at, _)| *at)
    }

    /// The evicted incarnations that a new owner must fence before it reads (rule 4).
    pub fn unfenced(&self) -> impl Iterator<Item = Incarnation> + '_ {
        self.in_state(State::Deposed)
    }
}

impl State {
    /// Whether an incarnation in this state may own shards.
    #[must_use]
    pub const fn can_own_shards(self) -> bool {
        matches!(self, Self::Up | Self::Draining)
    }
}
