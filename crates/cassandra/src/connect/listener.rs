//! Observes speculative executions, which the driver reports only to a history listener.

use std::net::SocketAddr;
use std::sync::Arc;
use std::sync::atomic::AtomicUsize;
use std::sync::atomic::Ordering::Relaxed;

use parking_lot::Mutex;
use scylla::errors::{RequestAttemptError, RequestError};
use scylla::observability::history::{AttemptId, HistoryListener, RequestId, SpeculativeId};
use scylla::policies::retry::RetryDecision;
use tokio::time::Instant;

use crate::stats::Stats;

const TRACKED_REQUESTS_MAX: usize = 4_096;
/// The id of every attempt that is not speculative. A speculative attempt has the id of its request.
const NON_SPECULATIVE_ATTEMPT: AttemptId = AttemptId(TRACKED_REQUESTS_MAX);

/// Counts speculative executions, and reports the servers that they overtake.
#[derive(Debug)]
pub struct SpeculationListener {
    stats: Arc<Stats>,
    request_count: AtomicUsize,
    /// The server of the ordinary attempt, by request id.
    first_servers: Box<[Mutex<Option<SocketAddr>>]>,
}

impl SpeculationListener {
    /// A listener that records in `stats`.
    #[must_use]
    pub fn new(stats: Arc<Stats>) -> Self {
        let first_servers = (0..TRACKED_REQUESTS_MAX).map(|_| Mutex::default()).collect();
        Self { stats, request_count: AtomicUsize::new(0), first_servers }
    }
}

impl HistoryListener for SpeculationListener {
    fn log_request_start(&self) -> RequestId {
        RequestId(self.request_count.fetch_add(1, Relaxed) % TRACKED_REQUESTS_MAX)
    }

    fn log_request_success(&self, _: RequestId) {}

    fn log_request_error(&self, _: RequestId, _: &RequestError) {}

    fn log_new_speculative_fiber(&self, _: RequestId) -> SpeculativeId {
        self.stats.speculative_requests.fetch_add(1, Relaxed);
        SpeculativeId(0)
    }

    fn log_attempt_start(
        &self,
        request: RequestId,
        speculation: Option<SpeculativeId>,
        server: SocketAddr,
    ) -> AttemptId {
        if speculation.is_some() {
            return AttemptId(request.0);
        }
        *self.first_servers[request.0].lock() = Some(server);
        NON_SPECULATIVE_ATTEMPT
    }

    fn log_attempt_success(&self, attempt: AttemptId) {
        if let Some(overtaken) = self.first_servers.get(attempt.0).and_then(|server| *server.lock()) {
            self.stats.slow_servers.record_overtaken(overtaken, Instant::now());
        }
    }

    fn log_attempt_error(&self, _: AttemptId, _: &RequestAttemptError, _: &RetryDecision) {}
}
