//! The traits for looking up shard owners and for calling other nodes. The server implements them with the
//! real cluster. Tests and simulations have their own implementations.

use std::sync::Arc;
use std::time::Duration;

use bytes::Bytes;
use futures_util::stream::BoxStream;
use holdfast_base::limits;

use crate::BoxFuture;

/// A shard's owner, according to this node.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Owner {
    /// This node, at this epoch.
    Local(u64),
    /// Another node, at this epoch.
    Remote(Arc<str>, u64),
    /// No node is up.
    Nobody,
}

/// This node's view of shard ownership. The view may be stale, but never reverts to an older state.
pub trait Owners: Send + Sync + 'static {
    fn owner(&self, shard: u16) -> Owner;

    /// Completes as soon as the shard's owner differs from `from`.
    fn changed(&self, shard: u16, from: Owner) -> BoxFuture<()>;

    /// All other nodes that are up.
    fn other_nodes(&self) -> Vec<Arc<str>>;
}

/// A helper trait: if `T` implements this trait, `Arc<T>` implements [`Owners`]. The orphan rule keeps other
/// crates from implementing [`Owners`] for an `Arc` directly.
pub trait SharedOwners: Send + Sync + 'static {
    fn owner(&self, shard: u16) -> Owner;
    fn changed(self: &Arc<Self>, shard: u16, from: Owner) -> BoxFuture<()>;
    fn other_nodes(&self) -> Vec<Arc<str>>;
}

impl<T: SharedOwners> Owners for Arc<T> {
    fn owner(&self, shard: u16) -> Owner {
        T::owner(self, shard)
    }

    fn changed(&self, shard: u16, from: Owner) -> BoxFuture<()> {
        T::changed(self, shard, from)
    }

    fn other_nodes(&self) -> Vec<Arc<str>> {
        T::other_nodes(self)
    }
}

/// The kind of a call to another node.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Method {
    /// A [`crate::request::Request`], whose response is a [`crate::wire::PeerResponse`].
    Call,
    /// A [`crate::wire::PeerNote`]. The response is empty.
    Note,
    /// A `StreamFrame` that the router sends to the owner of the stream's journal. The empty response
    /// confirms that the frame is queued.
    StreamFrame,
}

/// No response arrived. The other node may still have executed the call.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
#[error("the other node did not respond")]
pub struct NoResponse;

/// The transport to other nodes.
pub trait Peers: Send + Sync + 'static {
    /// Calls a node, with the timeout `timeout`.
    fn call(
        &self,
        node: &str,
        method: Method,
        body: Bytes,
        timeout: Duration,
    ) -> BoxFuture<Result<Bytes, NoResponse>>;

    /// Opens a stream of messages from a node. The stream lasts until that node closes it, or until the
    /// connection is lost.
    ///
    /// # Errors
    /// The node is currently unreachable.
    fn open_stream(&self, node: &str, open: Bytes) -> Result<BoxStream<'static, Bytes>, NoResponse>;

    /// The configured round-trip time between sites; `None` if the cluster has one site.
    fn round_trip(&self) -> Option<Duration> {
        None
    }
}

/// The timeouts that grow with the round-trip time between sites.
#[derive(Clone, Copy, Debug)]
pub enum Timeout {
    /// See [`limits::STORE_PEER_PROBE_AFTER_MS`].
    StoreProbeAfter,
    /// See [`limits::STORE_PEER_PROBE_TIMEOUT_MS`].
    StoreProbe,
    /// See [`limits::STORE_PEER_PROBE_GRACE_MS`].
    StoreProbeGrace,
    /// How long a router waits for the owner to confirm a new stream.
    StreamOpen,
    /// A node whose store requests take less than this is never slow, however fast its peers are.
    SlowThreshold,
}

impl Timeout {
    /// The timeout's duration. This is a multiple of the round-trip time of `peers`, but at least a fixed
    /// minimum.
    pub fn duration(self, peers: &dyn Peers) -> Duration {
        let (millis, round_trips) = match self {
            Self::StoreProbeAfter => (limits::STORE_PEER_PROBE_AFTER_MS, 25),
            Self::StoreProbe => (limits::STORE_PEER_PROBE_TIMEOUT_MS, 15),
            Self::StoreProbeGrace => (limits::STORE_PEER_PROBE_GRACE_MS, 10),
            Self::StreamOpen => (limits::OWNER_BACKOFF_MS * 10, 15),
            Self::SlowThreshold => (100, 5),
        };
        Duration::from_millis(millis).max(peers.round_trip().unwrap_or_default() * round_trips)
    }
}
