//! Schedules when each client is told that its node is stopping. The times are staggered, so that clients do
//! not all reconnect to the next node at once, and their requests are still accepted meanwhile.

use std::sync::atomic::{AtomicU64, Ordering};
use std::time::Duration;

use holdfast_base::limits::{GOODBYE_GAP_US, GOODBYE_SPREAD_MAX_MS};
use holdfast_runtime::Runtime;
use tokio_util::sync::{CancellationToken, WaitForCancellationFuture};
use tokio_util::task::TaskTracker;
use tokio_util::task::task_tracker::TaskTrackerToken;

/// Tracks the open connections of one kind and staggers their shutdown notices.
#[derive(Debug, Default)]
pub struct StaggeredClose {
    started: CancellationToken,
    /// Monotonic time in nanoseconds.
    started_at: AtomicU64,
    /// The period over which the notices are spread.
    spread_us: AtomicU64,
    open: TaskTracker,
}

impl StaggeredClose {
    /// Tracks a connection until the token is dropped.
    pub fn track(&self) -> TaskTrackerToken {
        self.open.token()
    }

    /// The number of open connections.
    #[must_use]
    pub fn count(&self) -> u64 {
        u64::try_from(self.open.len()).unwrap_or(u64::MAX)
    }

    /// Whether the drain has started.
    #[must_use]
    pub fn is_draining(&self) -> bool {
        self.started.is_cancelled()
    }

    /// Completes when the drain starts.
    pub fn draining(&self) -> WaitForCancellationFuture<'_> {
        self.started.cancelled()
    }

    /// Completes when it is a connection's turn to be notified. `random` selects the turn, so one connection
    /// must always pass the same value.
    pub async fn wait_for_turn(&self, runtime: &dyn Runtime, random: u128) {
        self.draining().await;
        runtime.sleep(self.until_turn(runtime, random)).await;
    }

    /// The time until that turn; meaningful only after the drain has started.
    pub fn until_turn(&self, runtime: &dyn Runtime, random: u128) -> Duration {
        let offset = random % u128::from(self.spread_us.load(Ordering::Acquire).max(1));
        let offset = u64::try_from(offset).unwrap_or(0).saturating_mul(1_000);
        let at = self.started_at.load(Ordering::Acquire).saturating_add(offset);
        Duration::from_nanos(at.saturating_sub(runtime.monotonic_nanos()))
    }

    /// Starts the drain and waits until all connections have closed, at most `timeout_ms` after the last
    /// turn.
    pub async fn drain(&self, runtime: &dyn Runtime, timeout_ms: u64) {
        let spread_us = self.count().saturating_mul(GOODBYE_GAP_US).min(GOODBYE_SPREAD_MAX_MS * 1_000);
        self.spread_us.store(spread_us, Ordering::Release);
        self.started_at.store(runtime.monotonic_nanos(), Ordering::Release);
        self.open.close();
        self.started.cancel();
        self.wait_closed(runtime, spread_us / 1_000 + timeout_ms).await;
    }

    /// Waits until all connections have closed, for at most `timeout_ms`.
    pub async fn wait_closed(&self, runtime: &dyn Runtime, timeout_ms: u64) {
        tokio::select! {
            () = self.open.wait() => {}
            () = runtime.sleep(Duration::from_millis(timeout_ms)) => {}
        }
    }
}
