//! A process's cluster, name, incarnation and handshake keys. An edge (a process that serves only customers)
//! holds only the edge secret, so a compromised edge cannot impersonate a node.

use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};

use tokio_util::sync::CancellationToken;

use super::key::Key;
use crate::link::limits;
use crate::link::words::{ConnectionKind, PeerId};

/// Why an identity cannot be used.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum IdentityError {
    #[error("a node or cluster name must have 1 to {} bytes", limits::NAME_BYTES_MAX)]
    InvalidName,
    /// An empty secret would let any client authenticate.
    #[error("the cluster's secret is empty")]
    EmptySecret,
    #[error("the edge secret must differ from the cluster secret, or an edge could impersonate a node")]
    SameSecrets,
}

/// The names and keys with which this process authenticates.
#[derive(Debug)]
pub struct Identity {
    pub(crate) cluster: String,
    pub(crate) name: Arc<str>,
    incarnation: AtomicU64,
    /// The key for connections between nodes. An edge has none.
    node_key: Option<Key>,
    /// The key for connections from edges, if this process makes or accepts them.
    edge_key: Option<Key>,
    /// Canceled once peers without TLS are rejected.
    pub(crate) encryption_required: CancellationToken,
}

impl Identity {
    /// A node that has no incarnation yet, and serves no edges.
    pub fn new(cluster: &str, name: &str, secret: &[u8]) -> Result<Arc<Self>, IdentityError> {
        Self::build(cluster, name, Some(secret), None)
    }

    /// A node that has no incarnation yet, and accepts edges with a separate secret.
    pub fn with_edges(
        cluster: &str,
        name: &str,
        secret: &[u8],
        edge_secret: &[u8],
    ) -> Result<Arc<Self>, IdentityError> {
        if secret == edge_secret {
            return Err(IdentityError::SameSecrets);
        }
        Self::build(cluster, name, Some(secret), Some(edge_secret))
    }

    /// An edge, which can open only edge connections and tunnels.
    pub fn for_edge(cluster: &str, name: &str, secret: &[u8]) -> Result<Arc<Self>, IdentityError> {
        Self::build(cluster, name, None, Some(secret))
    }

    fn build(
        cluster: &str,
        name: &str,
        node: Option<&[u8]>,
        edge: Option<&[u8]>,
    ) -> Result<Arc<Self>, IdentityError> {
        let fits = |name: &str| (1..=limits::NAME_BYTES_MAX).contains(&name.len());
        if !fits(cluster) || !fits(name) {
            return Err(IdentityError::InvalidName);
        }
        if node.into_iter().chain(edge).any(<[u8]>::is_empty) {
            return Err(IdentityError::EmptySecret);
        }
        Ok(Arc::new(Self {
            cluster: cluster.to_owned(),
            name: name.into(),
            incarnation: AtomicU64::new(0),
            node_key: node.map(Key::derive),
            edge_key: edge.map(Key::derive),
            encryption_required: CancellationToken::new(),
        }))
    }

    /// The key for a connection kind, or `None` if this process neither opens nor accepts it.
    pub(crate) fn key(&self, kind: ConnectionKind) -> Option<&Key> {
        match kind {
            ConnectionKind::Edge | ConnectionKind::Tunnel => self.edge_key.as_ref(),
            ConnectionKind::Calls | ConnectionKind::Beats | ConnectionKind::Pipe(_) => self.node_key.as_ref(),
        }
    }

    pub(crate) fn call_connection_kind(&self) -> ConnectionKind {
        if self.node_key.is_some() { ConnectionKind::Calls } else { ConnectionKind::Edge }
    }

    /// Rejects peers that cannot encrypt from now on, and closes the connections that they opened.
    pub fn require_encryption(&self) {
        self.encryption_required.cancel();
    }

    /// Sets the incarnation that later handshakes and heartbeats carry.
    pub fn set_incarnation(&self, incarnation: u64) {
        self.incarnation.store(incarnation, Ordering::Release);
    }

    /// The current incarnation, or 0 before the first join.
    #[must_use]
    pub fn incarnation(&self) -> u64 {
        self.incarnation.load(Ordering::Acquire)
    }

    /// This node as its peers see it.
    #[must_use]
    pub fn id(&self) -> PeerId {
        PeerId { name: Arc::clone(&self.name), incarnation: self.incarnation() }
    }
}
