//! Multiplexes calls and streams over one connection. Only the side that opened it makes requests, and
//! responses may arrive in any order. Nothing is retried, and errors distinguish "not executed" from "outcome
//! unknown".

mod client;
mod credit;
pub(crate) mod frames;
mod outbox;
mod pending;
mod server;
mod streams;
#[cfg(test)]
mod tests;

use bytes::Bytes;
use futures_util::future::BoxFuture;

use super::words::PeerId;

pub use client::CallClient;
pub(crate) use server::{ServerState, serve};
pub use streams::{PushError, StreamEvent, StreamSender, Subscription};

/// Why a call was definitely not executed.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum NotSent {
    /// There is no connection to this peer now.
    #[error("no link to the peer")]
    NoLink,
    #[error("too much is in flight to the peer")]
    Busy,
    /// The peer's concurrency limit is reached.
    #[error("the peer is busy")]
    PeerBusy,
    /// The body is larger than [`super::limits::BODY_BYTES_MAX`].
    #[error("the body is too large")]
    TooLarge,
}

/// Why a call's outcome is unknown. The peer may have executed it, or may still do so.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum UnknownOutcome {
    #[error("no response before the deadline")]
    Deadline,
    #[error("the link failed before the response")]
    LinkLost,
    /// The peer's handler panicked, or its response was too large.
    #[error("the peer failed while handling it")]
    HandlerFailed,
}

/// A rejection by the peer's handler.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[error("rejected with code {code}")]
pub struct CallRejection {
    /// An application-defined error code.
    pub code: u16,
    /// Application-defined details.
    pub body: Bytes,
}

/// Why a call did not succeed.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum CallError {
    #[error("not sent: {0}")]
    NotSent(#[from] NotSent),
    /// It may have been executed.
    #[error("outcome unknown: {0}")]
    Unknown(#[from] UnknownOutcome),
    #[error(transparent)]
    Rejected(#[from] CallRejection),
}

/// Serves calls and streams. Each runs in its own task, so concurrent calls are unordered. A call's future is
/// dropped if the caller cancels it, its deadline passes or the link fails.
pub trait Handler: Send + Sync + 'static {
    fn call(&self, from: PeerId, method: u16, body: Bytes) -> BoxFuture<'_, Result<Bytes, CallRejection>>;

    /// Produces one stream's items, and returns its closing code.
    fn stream(&self, from: PeerId, method: u16, body: Bytes, sender: StreamSender) -> BoxFuture<'_, u16>;
}
