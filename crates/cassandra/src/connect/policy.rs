//! The driver's policies for retries and speculative execution. They never lower the consistency level, or
//! resend a non-idempotent request. A write that timed out is retried only by the store's caller, because
//! retrying at both layers would multiply the load.

use std::sync::Arc;
use std::sync::atomic::Ordering::Relaxed;
use std::time::Duration;

use holdfast_base::limits;
use scylla::errors::{DbError, RequestAttemptError};
use scylla::policies::retry::{RequestInfo, RetryDecision, RetryPolicy, RetrySession};
use scylla::policies::speculative_execution::{Context, SpeculativeExecutionPolicy};

use crate::stats::Stats;

/// Retries at the next server after an error that may be specific to the coordinator.
#[derive(Debug)]
pub struct Retry {
    stats: Arc<Stats>,
}

impl Retry {
    /// A policy that counts its retries in `stats`.
    #[must_use]
    pub fn new(stats: Arc<Stats>) -> Self {
        Self { stats }
    }
}

impl RetryPolicy for Retry {
    fn new_session(&self) -> Box<dyn RetrySession> {
        Box::new(RetryState { stats: self.stats.clone(), has_retried: false })
    }
}

struct RetryState {
    stats: Arc<Stats>,
    /// Whether the single retry for an unavailable quorum or a read timeout has been used.
    has_retried: bool,
}

impl RetrySession for RetryState {
    fn decide_should_retry(&mut self, info: RequestInfo<'_>) -> RetryDecision {
        let decision = retry_decision(info.error, info.is_idempotent, &mut self.has_retried);
        if decision != RetryDecision::DontRetry {
            self.stats.retries.fetch_add(1, Relaxed);
        }
        decision
    }

    fn reset(&mut self) {
        self.has_retried = false;
    }
}

/// Decides whether to retry. Retries are bounded, because a query plan lists each server once.
pub(crate) fn retry_decision(
    error: &RequestAttemptError,
    idempotent: bool,
    has_retried: &mut bool,
) -> RetryDecision {
    let next = RetryDecision::RetryNextTarget(None);
    match error {
        // Nothing was sent.
        RequestAttemptError::UnableToAllocStreamId => next,
        _ if !idempotent => RetryDecision::DontRetry,
        RequestAttemptError::BrokenConnectionError(_) => next,
        RequestAttemptError::DbError(error, _) => match error {
            DbError::Overloaded
            | DbError::ServerError
            | DbError::TruncateError
            | DbError::IsBootstrapping => next,
            // This coordinator's view of the live replicas may be stale, so try one other coordinator.
            DbError::Unavailable { .. } if !std::mem::replace(has_retried, true) => next,
            // Enough replicas sent digests, but the one that was asked for the data did not respond.
            DbError::ReadTimeout { received, required, data_present: false, .. } if received >= required => {
                if std::mem::replace(has_retried, true) {
                    RetryDecision::DontRetry
                } else {
                    next
                }
            }
            _ => RetryDecision::DontRetry,
        },
        _ => RetryDecision::DontRetry,
    }
}

/// Speculative execution: sends a slow request to a second server too. The delay is a multiple of the median
/// latency, within fixed bounds. If one of three servers pauses, the median stays low, so requests to the
/// paused server are soon sent to another. An overloaded cluster raises the median, so its load is not
/// doubled.
#[derive(Debug)]
pub struct Speculation {
    min_delay: Duration,
    stats: Arc<Stats>,
}

impl Speculation {
    /// `min_delay` is the minimum delay.
    #[must_use]
    pub fn new(min_delay: Duration, stats: Arc<Stats>) -> Self {
        Self { min_delay, stats }
    }
}

impl SpeculativeExecutionPolicy for Speculation {
    /// One extra attempt is enough: if two of three servers are silent, there is no quorum.
    fn max_retry_count(&self, _: &Context) -> usize {
        1
    }

    fn retry_interval(&self, _: &Context) -> Duration {
        let medians = self.stats.median().saturating_mul(limits::CASSANDRA_SPECULATE_LATENCY_FACTOR);
        medians.clamp(
            self.min_delay,
            self.min_delay.max(Duration::from_millis(limits::CASSANDRA_SPECULATE_MAX_MS)),
        )
    }
}
