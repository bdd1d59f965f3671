//! The edge's metrics, in one place, so that handlers do not know how they are counted.

use std::sync::Arc;
use std::time::Duration;

use crate::runtime::Runtime;
use crate::types::MessageId;

/// One answered request: how long it took and what came of it.
pub fn request(surface: &'static str, outcome: &'static str, seconds: f64) {
    crate::metrics::edge(surface, outcome, seconds);
}

/// A change that a client asked for, counted when it has its answer. One that goes without an answer, because the client or
/// this node is gone, is unknown to whoever asked.
pub struct Sent {
    runtime: Arc<dyn Runtime>,
    began: u64,
    outcome: &'static str,
    is_canary: bool,
}

impl Sent {
    /// It is here.
    #[must_use]
    pub fn begin(runtime: &Arc<dyn Runtime>) -> Self {
        Self {
            runtime: Arc::clone(runtime),
            began: runtime.monotonic(),
            outcome: outcome(503),
            is_canary: false,
        }
    }

    /// Counts the change separately if a drill sent it.
    pub(crate) fn with_id(mut self, id: &MessageId) -> Self {
        self.is_canary = id.0.ends_with(MessageId::CANARY_SUFFIX);
        self
    }

    /// It is answered, over HTTP with this status or over a WebSocket with what would have it.
    pub fn answered(mut self, status: u16) {
        self.outcome = outcome(status);
    }
}

impl Drop for Sent {
    fn drop(&mut self) {
        let took = Duration::from_nanos(self.runtime.monotonic().saturating_sub(self.began));
        let record = if self.is_canary { crate::metrics::drill_sent } else { crate::metrics::sent };
        record(self.outcome, took.as_secs_f64());
    }
}

impl std::fmt::Debug for Sent {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_struct("Sent").field("outcome", &self.outcome).finish_non_exhaustive()
    }
}

/// Something was turned away, with the reason.
pub fn shed(reason: &'static str) {
    crate::metrics::shed(reason);
}

/// Open sockets changed.
pub fn sockets(surface: &'static str, delta: i64) {
    crate::metrics::sockets(surface, delta);
}

/// The outcome of a status: a handful of words, never the status of each.
#[must_use]
pub const fn outcome(status: u16) -> &'static str {
    match status {
        100..=399 => "ok",
        400..=499 => "refused",
        503 => "unknown",
        _ => "failed",
    }
}

/// Counts a socket for as long as it lives.
#[derive(Debug)]
pub struct Socket(&'static str);

impl Socket {
    /// One more.
    #[must_use]
    pub fn open(surface: &'static str) -> Self {
        sockets(surface, 1);
        Self(surface)
    }
}

impl Drop for Socket {
    fn drop(&mut self) {
        sockets(self.0, -1);
    }
}
