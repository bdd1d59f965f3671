//! Records the metrics of the API layer, so that handlers need not know the details of each metric.

use std::sync::Arc;
use std::time::Duration;

use holdfast_api_types::errors::{Code, Problem};
use holdfast_base::types::MessageId;
use holdfast_runtime::Runtime;

/// Records the duration and outcome of a request.
pub fn record_request(surface: &'static str, outcome: &'static str, seconds: f64) {
    holdfast_metrics::record_request(surface, outcome, seconds);
}

/// Measures the latency of a client's write, and records the measurement when this value is dropped. A write
/// without a response counts as having an unknown outcome. That happens when the client disconnects or the
/// node stops.
pub struct WriteTimer {
    runtime: Arc<dyn Runtime>,
    started_nanos: u64,
    outcome: &'static str,
    is_canary: bool,
}

impl WriteTimer {
    /// Starts the measurement.
    #[must_use]
    pub fn start(runtime: &Arc<dyn Runtime>) -> Self {
        Self {
            runtime: Arc::clone(runtime),
            started_nanos: runtime.monotonic_nanos(),
            outcome: outcome_label(503, None),
            is_canary: false,
        }
    }

    /// Selects separate metrics if `id` marks the write as part of a drill (a fault-injection exercise).
    pub(crate) fn with_id(mut self, id: &MessageId) -> Self {
        self.is_canary = id.0.ends_with(MessageId::CANARY_SUFFIX);
        self
    }

    /// Records the response: a success, or this problem.
    pub fn finish(mut self, problem: Option<&Problem>) {
        self.outcome = problem.map_or("ok", |it| outcome_label(it.code.spec().status, Some(it.code)));
    }
}

impl Drop for WriteTimer {
    fn drop(&mut self) {
        let took = Duration::from_nanos(self.runtime.monotonic_nanos().saturating_sub(self.started_nanos));
        let record =
            if self.is_canary { holdfast_metrics::record_drill_act } else { holdfast_metrics::record_act };
        record(self.outcome, took.as_secs_f64());
    }
}

impl std::fmt::Debug for WriteTimer {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_struct("Sent").field("outcome", &self.outcome).finish_non_exhaustive()
    }
}

/// Counts a request or connection that the server dropped to limit its load.
pub fn count_shed(reason: &'static str) {
    holdfast_metrics::count_shed(reason);
}

/// Counts a request that exceeds a limit on concurrent work, and returns its error.
pub fn reject_as_busy(reason: &'static str, retry_ms: u64) -> Problem {
    count_shed(reason);
    Problem::retry_after(Code::Busy, retry_ms)
}

/// Adjusts the number of open sockets.
pub fn adjust_open_sockets(surface: &'static str, delta: i64) {
    holdfast_metrics::add_open_sockets(surface, delta);
}

/// The outcome label of a status. Statuses are grouped to keep the number of labels small.
#[must_use]
pub const fn outcome_label(status: u16, code: Option<Code>) -> &'static str {
    match status {
        _ if matches!(code, Some(Code::Busy)) => "busy",
        100..=399 => "ok",
        400..=499 => "refused",
        503 => "unknown",
        _ => "failed",
    }
}

/// A guard that counts a socket as open until the guard is dropped.
#[derive(Debug)]
pub struct OpenSocketGuard(&'static str);

impl OpenSocketGuard {
    /// Counts a newly opened socket.
    #[must_use]
    pub fn open(surface: &'static str) -> Self {
        adjust_open_sockets(surface, 1);
        Self(surface)
    }
}

impl Drop for OpenSocketGuard {
    fn drop(&mut self) {
        adjust_open_sockets(self.0, -1);
    }
}
