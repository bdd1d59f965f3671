//! Keeps running conversations fast when a node has more work than it can do. First, background jobs pause and
//! conversations take turns. Then new conversations are rejected, and running ones last. Only the requests of
//! clients are rejected: takeovers, fence checks, timers, heartbeats and Raft never ask.

mod judge;
#[cfg(test)]
mod tests;

use std::sync::Arc;
use std::task::Poll;
use std::time::Duration;

use holdfast_base::limits;
use holdfast_runtime::Runtime;
use holdfast_shard_api::{BoxFuture, RequestError};
use parking_lot::Mutex;

pub use self::judge::Demand;
use self::judge::Judge;

/// The `Retry-After` of a new conversation, in milliseconds.
const NEW_RETRY_MS: u64 = 2_000;
/// How often a paused job checks whether it may continue.
const PAUSE_STEP: Duration = Duration::from_millis(250);
/// After this time a paused job takes one step, so that erasure and retention never stop.
const PAUSE_MAX: Duration = Duration::from_secs(10);

/// The admission control that a node's workers share.
#[derive(Clone)]
pub struct Overload(Arc<Shared>);

struct Shared {
    runtime: Arc<dyn Runtime>,
    judge: Mutex<Judge>,
}

/// Counts as part of the backlog until it is dropped.
pub(crate) struct Operation {
    overload: Overload,
    began: Duration,
}

impl Drop for Operation {
    fn drop(&mut self) {
        let now = self.overload.now();
        self.overload.0.judge.lock().end(self.began, now);
    }
}

impl Overload {
    pub(crate) fn new(runtime: Arc<dyn Runtime>) -> Self {
        Self(Arc::new(Shared { runtime, judge: Mutex::default() }))
    }

    fn now(&self) -> Duration {
        Duration::from_nanos(self.0.runtime.monotonic())
    }

    pub(crate) fn begin(&self) -> Operation {
        let began = self.now();
        self.0.judge.lock().begin();
        self.probe(began);
        Operation { overload: self.clone(), began }
    }

    /// Measures the wait for a CPU. Only work starts a probe, so an idle node runs none.
    fn probe(&self, now: Duration) {
        if !self.0.judge.lock().begin_probe(now) {
            return;
        }
        let overload = self.clone();
        let mut has_queued = false;
        self.0.runtime.spawn(Box::pin(std::future::poll_fn(move |context| {
            // Tokio runs a new task first, but one that wakes itself last.
            if !std::mem::replace(&mut has_queued, true) {
                context.waker().wake_by_ref();
                return Poll::Pending;
            }
            let now = overload.now();
            overload.0.judge.lock().end_probe(now);
            Poll::Ready(())
        })));
    }

    pub(crate) fn begin_takeover(&self) {
        let now = self.now();
        self.0.judge.lock().begin_takeover(now);
    }

    pub(crate) fn is_crowded(&self) -> bool {
        let now = self.now();
        self.0.judge.lock().is_crowded(now)
    }

    /// Accepts a request, or counts its rejection.
    pub(crate) fn admit(&self, demand: Demand) -> Result<(), RequestError> {
        let now = self.now();
        if self.0.judge.lock().admits(demand, now) {
            return Ok(());
        }
        self.probe(now);
        let (reason, retry_ms) = match demand {
            Demand::New => ("overload_new", NEW_RETRY_MS),
            Demand::Running => ("overload_running", limits::REPEAT_AFTER),
        };
        holdfast_metrics::shed(reason);
        Err(RequestError::Busy { retry_ms })
    }

    /// Completes when a background job may take its next step.
    pub(crate) fn yield_to_chats(&self) -> BoxFuture<()> {
        let overload = self.clone();
        Box::pin(async move {
            let until = overload.now() + PAUSE_MAX;
            while overload.is_crowded() && overload.now() < until {
                overload.0.runtime.sleep(PAUSE_STEP).await;
            }
        })
    }
}
