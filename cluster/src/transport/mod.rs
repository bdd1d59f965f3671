//! The network interface that Raft needs: ordered pipes of opaque frames, which are never resent.
//!
//! The server implements it with the peer port. For tests, [`local`] is an in-process network with fault
//! injection, and [`tcp`] is unauthenticated TCP.

pub mod local;
pub mod tcp;

use std::future::Future;
use std::pin::Pin;

use bytes::Bytes;
use serde::{Deserialize, Serialize};

use crate::ownership::NodeName;

/// A boxed future, which keeps the traits below object safe.
pub type BoxFuture<'a, T> = Pin<Box<dyn Future<Output = T> + Send + 'a>>;

/// A destination.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct Peer {
    /// `None` accepts any node at the address, as for a seed node.
    pub name: Option<NodeName>,
    /// The address of its peer port.
    pub address: String,
}

/// The traffic that a pipe carries. Separate pipes avoid head-of-line blocking.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum Lane {
    /// Entries of the log.
    Append,
    /// Heartbeats and votes.
    Heartbeat,
    /// Snapshots.
    Snapshot,
    /// Proposals and changes of membership.
    Ask,
}

/// Opens pipes to peers.
pub trait Transport: Send + Sync + 'static {
    /// Opens a pipe to a peer. Its other end is passed to the peer's [`crate::Cluster::serve`].
    fn connect<'a>(&'a self, to: &'a Peer, lane: Lane) -> BoxFuture<'a, Result<Box<dyn Pipe>, Unreachable>>;
}

/// A connection that delivers complete frames in order until it fails permanently. A frame has at most
/// [`crate::limits::FRAME_BYTES_MAX`] bytes.
pub trait Pipe: Send {
    /// Sends a frame. Not cancel safe: a caller that drops the future must also drop the pipe.
    fn send(&mut self, frame: Bytes) -> BoxFuture<'_, Result<(), BrokenPipe>>;

    /// Receives the next frame. Cancel safe.
    fn recv(&mut self) -> BoxFuture<'_, Result<Bytes, BrokenPipe>>;
}

/// The pipe could not be opened, so nothing was sent.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[error("{to} cannot be reached: {why}")]
pub struct Unreachable {
    /// The address.
    pub to: String,
    /// The transport's error message.
    pub why: String,
}

/// The pipe has failed. Frames that were sent may or may not have arrived.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[error("the pipe is broken: {0}")]
pub struct BrokenPipe(pub String);
