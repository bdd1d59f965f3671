//! A connection's two timeouts: one for receiving a request's head (its request line and headers), and one
//! for being idle.
//!
//! A proxy reuses connections. If the server closes a connection just as the proxy is sending a request, that
//! request is lost. The server's idle timeout is therefore longer than the idle timeouts of common proxies,
//! unless the listener is nearly full.

use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};
use std::time::Duration;

use holdfast_base::limits;
use holdfast_runtime::Runtime;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Phase {
    AwaitingHead = 0,
    Busy = 1,
    /// The last request has been answered.
    Idle = 2,
    /// The connection was upgraded to another protocol. That protocol has its own timeouts.
    Upgraded = 3,
}

/// A connection's current phase and that phase's start time. The two values are packed into one atomic,
/// because both the I/O stream and the request handler update them.
pub(super) struct ConnectionTimer {
    packed_phase: AtomicU64,
    runtime: Arc<dyn Runtime>,
}

impl ConnectionTimer {
    /// Starts tracking a new connection, which waits for its first request head.
    pub(super) fn begin(runtime: Arc<dyn Runtime>) -> Arc<Self> {
        let timer = Self { packed_phase: AtomicU64::new(0), runtime };
        timer.enter(Phase::AwaitingHead);
        Arc::new(timer)
    }

    fn enter(&self, phase: Phase) {
        self.packed_phase.store(self.now_ms() << 2 | phase as u64, Ordering::Relaxed);
    }

    fn now_ms(&self) -> u64 {
        self.runtime.monotonic_nanos() / 1_000_000
    }

    fn phase(&self) -> (Phase, u64) {
        let word = self.packed_phase.load(Ordering::Relaxed);
        let phase = match word & 3 {
            0 => Phase::AwaitingHead,
            1 => Phase::Busy,
            2 => Phase::Idle,
            _ => Phase::Upgraded,
        };
        (phase, word >> 2)
    }

    pub(super) fn on_read(&self) {
        if self.phase().0 == Phase::Idle {
            self.enter(Phase::AwaitingHead);
        }
    }

    /// Records that bytes were sent. Restarts the idle timer, so that a long or slow response is not cut off.
    pub(super) fn on_write(&self) {
        if self.phase().0 == Phase::Idle {
            self.enter(Phase::Idle);
        }
    }

    pub(super) fn on_request_head(&self) {
        self.enter(Phase::Busy);
    }

    pub(super) fn on_response_start(&self, upgraded: bool) {
        self.enter(if upgraded { Phase::Upgraded } else { Phase::Idle });
    }

    /// Completes when the current phase has timed out. `is_nearly_full` returns whether the listener is
    /// nearly full.
    pub(super) async fn wait_for_timeout(&self, is_nearly_full: impl Fn() -> bool) {
        loop {
            let (phase, since) = self.phase();
            let elapsed = self.now_ms().saturating_sub(since);
            let timeout = match phase {
                Phase::AwaitingHead => limits::REQUEST_HEAD_TIMEOUT_MS,
                Phase::Idle if is_nearly_full() => limits::REQUEST_HEAD_TIMEOUT_MS,
                Phase::Idle => limits::KEEP_ALIVE_MS,
                Phase::Busy | Phase::Upgraded => u64::MAX,
            };
            if elapsed >= timeout {
                return;
            }
            let wait = (timeout - elapsed).min(limits::KEEP_ALIVE_CHECK_MS);
            self.runtime.sleep(Duration::from_millis(wait)).await;
        }
    }
}

impl std::fmt::Debug for ConnectionTimer {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_tuple("ConnectionTimer").field(&self.phase()).finish()
    }
}
