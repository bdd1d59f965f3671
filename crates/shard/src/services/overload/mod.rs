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

use self::judge::LoadEstimator;
pub use self::judge::RequestClass;

const NEW_SESSION_RETRY_MS: u64 = 2_000;
const PAUSE_CHECK_INTERVAL: Duration = Duration::from_millis(250);
/// After this time a paused job takes one step, so that erasure and retention never stop.
const JOB_PAUSE_MAX: Duration = Duration::from_secs(10);

/// The admission control that a node's workers share.
#[derive(Clone)]
pub struct Overload(Arc<Shared>);

struct Shared {
    runtime: Arc<dyn Runtime>,
    estimator: Mutex<LoadEstimator>,
}

pub(crate) struct BacklogGuard {
    overload: Overload,
    began: Duration,
}

impl Drop for BacklogGuard {
    fn drop(&mut self) {
        let now = self.overload.now();
        self.overload.0.estimator.lock().end_operation(self.began, now);
    }
}

impl Overload {
    pub(crate) fn new(runtime: Arc<dyn Runtime>) -> Self {
        Self(Arc::new(Shared { runtime, estimator: Mutex::default() }))
    }

    fn now(&self) -> Duration {
        Duration::from_nanos(self.0.runtime.monotonic_nanos())
    }

    pub(crate) fn begin_operation(&self) -> BacklogGuard {
        let began = self.now();
        self.0.estimator.lock().begin_operation();
        self.probe_cpu(began);
        BacklogGuard { overload: self.clone(), began }
    }

    /// Measures the wait for a CPU. Only work starts a probe, so an idle node runs none.
    fn probe_cpu(&self, now: Duration) {
        if !self.0.estimator.lock().begin_probe(now) {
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
            overload.0.estimator.lock().end_probe(now);
            Poll::Ready(())
        })));
    }

    pub(crate) fn begin_takeover(&self) {
        let now = self.now();
        self.0.estimator.lock().begin_takeover(now);
    }

    pub(crate) fn is_crowded(&self) -> bool {
        let now = self.now();
        self.0.estimator.lock().is_crowded(now)
    }

    /// Accepts a request, or counts its rejection.
    pub(crate) fn admit(&self, class: RequestClass) -> Result<(), RequestError> {
        let now = self.now();
        if self.0.estimator.lock().admits(class, now) {
            return Ok(());
        }
        self.probe_cpu(now);
        let (reason, retry_ms) = match class {
            RequestClass::New => ("overload_new", NEW_SESSION_RETRY_MS),
            RequestClass::Running => ("overload_running", limits::RESEND_INTERVAL_MS),
        };
        holdfast_metrics::count_shed(reason);
        Err(RequestError::Busy { retry_ms })
    }

    /// Completes when a background job may take its next step.
    pub(crate) fn yield_to_sessions(&self) -> BoxFuture<()> {
        let overload = self.clone();
        Box::pin(async move {
            let until = overload.now() + JOB_PAUSE_MAX;
            while overload.is_crowded() && overload.now() < until {
                overload.0.runtime.sleep(PAUSE_CHECK_INTERVAL).await;
            }
        })
    }
}
