//! The identifiers and addresses in the map.

use std::collections::BTreeMap;
use std::fmt;

use serde::{Deserialize, Serialize};

use crate::limits;

/// A node's name, which is the same in all its incarnations: 1 to 64 characters of `a-z A-Z 0-9 . _ -`.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct NodeName(pub String);

impl NodeName {
    /// Whether the name has a valid length and valid characters.
    #[must_use]
    pub fn is_well_formed(&self) -> bool {
        let is_allowed = |c: char| c.is_ascii_alphanumeric() || matches!(c, '.' | '_' | '-');
        (1..=limits::NAME_BYTES_MAX).contains(&self.0.len()) && self.0.chars().all(is_allowed)
    }
}

impl fmt::Display for NodeName {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.0)
    }
}

impl From<&str> for NodeName {
    fn from(text: &str) -> Self {
        Self(text.to_owned())
    }
}

/// One period of a node's membership, from its join until its eviction. The number is the log index of the
/// join, so it is never 0 and never reused within a generation.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct Incarnation(pub u64);

impl fmt::Display for Incarnation {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.0.fmt(f)
    }
}

/// A group of journals with one owner, numbered from 0.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct Shard(pub u16);

impl fmt::Display for Shard {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.0.fmt(f)
    }
}

/// One period of ownership of a shard: the generation in the upper 32 bits, and a counter in the lower. A
/// shard never reuses an epoch.
///
/// Write timestamps limit the generation to 20 bits and the counter to 21 (rule 20).
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct Epoch(pub u64);

impl Epoch {
    /// Builds an epoch from its generation and counter.
    #[must_use]
    pub const fn new(generation: u32, counter: u32) -> Self {
        Self(((generation as u64) << 32) | counter as u64)
    }

    /// The generation that was allocated when the cluster was bootstrapped.
    #[must_use]
    pub const fn generation(self) -> u32 {
        (self.0 >> 32) as u32
    }

    /// The number within the generation.
    #[must_use]
    pub const fn counter(self) -> u32 {
        (self.0 & 0xffff_ffff) as u32
    }

    /// The next epoch of this generation, or `None` once about two million changes of owner have exhausted
    /// the counter.
    #[must_use]
    pub const fn next(self) -> Option<Self> {
        if self.counter() >= limits::EPOCH_COUNTER_MAX {
            return None;
        }
        Some(Self(self.0 + 1))
    }
}

impl fmt::Display for Epoch {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}.{}", self.generation(), self.counter())
    }
}

/// 128 random bits that identify one join across its retries.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct Nonce(pub u128);

/// A node's addresses. The cluster uses only `peer`, and just replicates the others.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct Addresses {
    /// The port of node-to-node links, `host:port`.
    pub peer: String,
    /// The other listeners by name, such as `public`.
    pub listeners: BTreeMap<String, String>,
}

impl Addresses {
    /// Whether the number and lengths of the addresses are within the limits.
    #[must_use]
    pub fn is_well_formed(&self) -> bool {
        let short = |text: &String| text.len() <= limits::ADDRESS_BYTES_MAX;
        let listeners = self.listeners.iter().all(|(name, at)| short(name) && short(at));
        short(&self.peer) && self.listeners.len() <= limits::LISTENERS_MAX && listeners
    }
}
