//! How clients hear that their node is about to stop: one after the other, so that they do not all come to the next node at once, and
//! while whatever they say is still taken. Says when it is whose turn, and never what they hear.

use std::sync::atomic::{AtomicU64, Ordering};
use std::time::Duration;

use tokio_util::sync::{CancellationToken, WaitForCancellationFuture};
use tokio_util::task::TaskTracker;
use tokio_util::task::task_tracker::TaskTrackerToken;

use crate::limits::{GOODBYE_APART, GOODBYE_SPREAD_MAX};
use crate::runtime::Runtime;

/// Connections of one kind, and when each of them is told.
#[derive(Debug, Default)]
pub struct StaggeredClose {
    started: CancellationToken,
    /// When it began, nanoseconds by the runtime's clock for durations.
    started_at: AtomicU64,
    /// Over what time they are told, microseconds.
    spread_us: AtomicU64,
    open: TaskTracker,
}

impl StaggeredClose {
    /// Counts a connection until what is returned is dropped.
    pub fn join(&self) -> TaskTrackerToken {
        self.open.token()
    }

    /// How many there are.
    #[must_use]
    pub fn count(&self) -> u64 {
        u64::try_from(self.open.len()).unwrap_or(u64::MAX)
    }

    /// Whether the node is about to stop.
    #[must_use]
    pub fn is_draining(&self) -> bool {
        self.started.is_cancelled()
    }

    /// Ends when the node is about to stop.
    pub fn draining(&self) -> WaitForCancellationFuture<'_> {
        self.started.cancelled()
    }

    /// Ends when it is time to tell one of them; `chance` is any number, the same for each call of one.
    pub async fn turn(&self, runtime: &dyn Runtime, random: u128) {
        self.draining().await;
        runtime.sleep(self.until_turn(runtime, random)).await;
    }

    /// How long it is until then, once it has begun.
    pub fn until_turn(&self, runtime: &dyn Runtime, random: u128) -> Duration {
        let offset = random % u128::from(self.spread_us.load(Ordering::Acquire).max(1));
        let offset = u64::try_from(offset).unwrap_or(0).saturating_mul(1_000);
        let at = self.started_at.load(Ordering::Acquire).saturating_add(offset);
        Duration::from_nanos(at.saturating_sub(runtime.monotonic()))
    }

    /// Lets all of them be told, and waits until they have gone, or so many milliseconds after the last was told.
    pub async fn drain(&self, runtime: &dyn Runtime, timeout_ms: u64) {
        let spread_us = self.count().saturating_mul(GOODBYE_APART).min(GOODBYE_SPREAD_MAX * 1_000);
        self.spread_us.store(spread_us, Ordering::Release);
        self.started_at.store(runtime.monotonic(), Ordering::Release);
        self.open.close();
        self.started.cancel();
        self.wait_closed(runtime, spread_us / 1_000 + timeout_ms).await;
    }

    /// Waits until none is left, or so many milliseconds.
    pub async fn wait_closed(&self, runtime: &dyn Runtime, timeout_ms: u64) {
        tokio::select! {
            () = self.open.wait() => {}
            () = runtime.sleep(Duration::from_millis(timeout_ms)) => {}
        }
    }
}
