//! The ports to who owns what and to other nodes. The real ones are a node's; tests and simulations have others.

use std::sync::Arc;
use std::time::Duration;

use bytes::Bytes;
use futures_util::stream::BoxStream;

use super::Wait;
use crate::limits;

/// Who owns a shard, as a node knows it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Owner {
    /// This node, at this epoch.
    Here(u64),
    /// Another node, at this epoch.
    There(Arc<str>, u64),
    /// No node is up.
    Nobody,
}

/// What a node knows of who owns what. It may be old; it never goes back.
pub trait Owners: Send + Sync + 'static {
    /// Who owns a shard.
    fn owner(&self, shard: u16) -> Owner;

    /// Ends when the owner of the shard is another than this one; at once if it is already.
    fn changed(&self, shard: u16, from: Owner) -> Wait<()>;

    /// All other nodes that are up.
    fn others(&self) -> Vec<Arc<str>>;
}

/// Implements [`Owners`] for `Arc<Self>`, which another crate cannot do directly.
#[doc(hidden)]
pub trait SharedOwners: Send + Sync + 'static {
    fn owner(&self, shard: u16) -> Owner;
    fn changed(self: &Arc<Self>, shard: u16, from: Owner) -> Wait<()>;
    fn others(&self) -> Vec<Arc<str>>;
}

impl<T: SharedOwners> Owners for Arc<T> {
    fn owner(&self, shard: u16) -> Owner {
        T::owner(self, shard)
    }

    fn changed(&self, shard: u16, from: Owner) -> Wait<()> {
        T::changed(self, shard, from)
    }

    fn others(&self) -> Vec<Arc<str>> {
        T::others(self)
    }
}

/// What a node asks another for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Method {
    /// A [`super::request::Request`]; answered with a [`crate::wire::Answer`].
    Call,
    /// A [`crate::wire::PeerNote`]; answered with nothing.
    Note,
    /// A `StreamFrame` of the router: one frame up a stream; answered with nothing once it has its place.
    Up,
}

/// There is no answer; what was asked may have been done.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
#[error("the other node did not respond")]
pub struct Lost;

/// The way to other nodes.
pub trait Peers: Send + Sync + 'static {
    /// Asks a node.
    fn call(&self, node: &str, method: Method, body: Bytes, within: Duration) -> Wait<Result<Bytes, Lost>>;

    /// Opens a stream that a node feeds; it ends when the node ends it, or is lost.
    ///
    /// # Errors
    /// When there is no way to the node now.
    fn open(&self, node: &str, open: Bytes) -> Result<BoxStream<'static, Bytes>, Lost>;

    /// The configured round-trip time between sites; `None` if the cluster has one site.
    fn round_trip(&self) -> Option<Duration> {
        None
    }
}

/// The timeouts that grow with the round-trip time between sites.
#[derive(Clone, Copy, Debug)]
#[doc(hidden)]
pub enum Timeout {
    /// See [`limits::STORE_SILENT`].
    StoreSilent,
    /// See [`limits::STORE_ASKED`].
    StoreAsked,
    /// See [`limits::STORE_TURN`].
    StoreTurn,
    /// Until the owner has confirmed a new stream.
    StreamOpen,
}

impl Timeout {
    /// Its duration on these links.
    #[doc(hidden)]
    pub fn on(self, peers: &dyn Peers) -> Duration {
        let (millis, round_trips) = match self {
            Self::StoreSilent => (limits::STORE_SILENT, 25),
            Self::StoreAsked => (limits::STORE_ASKED, 15),
            Self::StoreTurn => (limits::STORE_TURN, 10),
            Self::StreamOpen => (limits::OWNER_AGAIN * 10, 15),
        };
        Duration::from_millis(millis).max(peers.round_trip().unwrap_or_default() * round_trips)
    }
}
