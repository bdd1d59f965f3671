//! Peer identifiers, addresses and connection kinds.

use std::sync::Arc;

use serde::{Deserialize, Serialize};

/// One incarnation of a peer.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct PeerId {
    pub name: Arc<str>,
    /// 0 if the node had not joined at the time of the handshake.
    pub incarnation: u64,
}

impl PeerId {
    /// A peer by name and incarnation.
    #[must_use]
    pub fn new(name: &str, incarnation: u64) -> Self {
        Self { name: name.into(), incarnation }
    }
}

impl std::fmt::Display for PeerId {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(f, "{}#{}", self.name, self.incarnation)
    }
}

/// A peer to connect to, as listed in the map.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Peer {
    pub name: Arc<str>,
    pub incarnation: u64,
    /// `host:port` of its peer port; the name is resolved at each attempt.
    pub addr: String,
}

impl Peer {
    /// A peer by name, incarnation and address.
    #[must_use]
    pub fn new(name: &str, incarnation: u64, addr: &str) -> Self {
        Self { name: name.into(), incarnation, addr: addr.to_owned() }
    }

    /// Its name and incarnation.
    #[must_use]
    pub fn id(&self) -> PeerId {
        PeerId { name: Arc::clone(&self.name), incarnation: self.incarnation }
    }
}

/// The node that a dialer intends to reach.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub enum Addressee {
    /// Any member of the cluster; used by a new node to join.
    Any,
    /// Only the node with this name, in case its address has been reassigned.
    Node(String),
}

/// What a connection is for.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum ConnectionKind {
    /// Calls and streams, many at once.
    Calls,
    /// Heartbeats of the failure detector.
    Beats,
    /// A pipe, which carries frames in order.
    Pipe(PipeLane),
    /// Calls and streams of an edge, which have their own secret and handler.
    Edge,
    /// Raw bytes from an edge, authenticated with the edge secret. An older node that does not support
    /// tunnels just disconnects. The edge does not treat this as a rejected handshake, so its other
    /// connections to that node do not back off.
    Tunnel,
}

/// The traffic that a pipe carries. Separate pipes avoid head-of-line blocking.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum PipeLane {
    /// Replication of the log.
    Append,
    /// Heartbeats of the leader.
    Heartbeat,
    /// Snapshots.
    Snapshot,
    /// Proposals and other requests to the leader.
    Ask,
}
