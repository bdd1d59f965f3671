//! The retry loop for HTTP and SMTP. The request's deadline covers everything: waiting for a permit, each
//! attempt, and the backoff between attempts.

use std::time::Duration;

use parking_lot::Mutex;
use tokio::sync::Semaphore;

use crate::circuit_breaker::{COOLDOWN, CircuitBreaker};
use crate::health::Kind;
use crate::{Failure, RequestContext, Shared};

const BACKOFF_MIN: Duration = Duration::from_millis(500);
const BACKOFF_MAX: Duration = Duration::from_secs(600);
/// A request may be retried for hours before its failure is logged. If more than this time remains, the
/// destination is reported as failing right away, at most once per this interval.
const WARNING_INTERVAL: Duration = Duration::from_secs(300);

/// The state of one configured bot, webhook or SMTP server on this node.
pub(super) struct Destination {
    pub(super) kind: Kind,
    pub(super) name: String,
    /// Only bots and models use it: somebody is waiting for them, and there is a fallback.
    pub(super) breaker: CircuitBreaker,
    permits: Semaphore,
    next_warning: Mutex<Duration>,
    attempts_max: u32,
}

impl Destination {
    pub(super) fn new(kind: Kind, name: &str, concurrency: usize) -> Self {
        Self {
            kind,
            name: name.to_owned(),
            breaker: CircuitBreaker::default(),
            permits: Semaphore::new(concurrency),
            next_warning: Mutex::default(),
            attempts_max: u32::MAX,
        }
    }

    /// For a single attempt, with a circuit breaker of its own.
    pub(super) fn for_test(kind: Kind, name: &str) -> Self {
        Self::new(kind, name, 1).with_attempts_max(1)
    }

    pub(super) fn with_attempts_max(self, attempts_max: u32) -> Self {
        Self { attempts_max, ..self }
    }

    fn warn_of_retries(&self, failure: &Failure, now: Duration) {
        let mut next = self.next_warning.lock();
        if now >= *next {
            *next = now + WARNING_INTERVAL;
            tracing::warn!(
                outside = self.name,
                status = failure.status(),
                error = %failure,
                "outbound destination is failing; requests are being retried"
            );
        }
    }
}

/// One request to a destination, with its deadline.
#[derive(Clone, Copy)]
pub(super) struct Call<'a> {
    pub(super) shared: &'a Shared,
    pub(super) destination: &'a Destination,
    pub(super) timeout: Duration,
}

impl RequestContext<'_> {
    pub(super) const fn call(&self) -> Call<'_> {
        Call { shared: self.shared, destination: self.destination, timeout: self.request.timeout }
    }

    pub(super) fn record_health(&self, result: Result<(), &Failure>) {
        self.call().record_health(result);
    }

    /// See [`Call::retry`].
    pub(super) async fn retry<T, F>(
        &self,
        attempt_timeout: Duration,
        attempt: impl Fn() -> F,
    ) -> Result<T, Failure>
    where
        F: Future<Output = Result<T, Failure>>,
    {
        self.call().retry(attempt_timeout, attempt).await
    }
}

impl Call<'_> {
    /// Like [`Self::retry`], but fails at once while the destination's circuit breaker is open.
    pub(super) async fn retry_with_breaker<T, F>(&self, attempt: impl Fn() -> F) -> Result<T, Failure>
    where
        F: Future<Output = Result<T, Failure>>,
    {
        let Self { shared, destination, .. } = *self;
        if destination.breaker.is_open(shared.monotonic_now()) {
            return Err(Failure::CircuitOpen);
        }
        // A slow attempt is never abandoned for another: most of these APIs are not idempotent.
        let outcome = self.retry(Duration::MAX, attempt).await;
        // An empty response depends on what one customer wrote, and must not shut the bot off for everyone.
        if matches!(outcome, Ok(_) | Err(Failure::EmptyResponse(_))) {
            destination.breaker.record_success();
        } else if destination.breaker.record_failure(shared.monotonic_now()) {
            shared.health.record_circuit_opened(destination.kind, &destination.name);
            tracing::warn!(
                outside = destination.name,
                seconds = COOLDOWN.as_secs(),
                "circuit breaker opened"
            );
        }
        outcome
    }

    pub(super) fn record_health(&self, result: Result<(), &Failure>) {
        let result = match result {
            // The error that opened the circuit says more.
            Err(Failure::CircuitOpen) => return,
            Ok(()) | Err(Failure::EmptyResponse(_)) => Ok(()),
            Err(failure) => Err(failure.to_string()),
        };
        self.shared.health.record(self.destination.kind, &self.destination.name, result);
    }

    /// Runs `attempt` until it succeeds, fails permanently, or the deadline passes. An attempt gets the
    /// remaining time, up to `attempt_timeout`.
    pub(super) async fn retry<T, F>(
        &self,
        attempt_timeout: Duration,
        attempt: impl Fn() -> F,
    ) -> Result<T, Failure>
    where
        F: Future<Output = Result<T, Failure>>,
    {
        self.retry_while(attempt_timeout, || true, attempt).await
    }

    /// Like [`Self::retry`], but a failure is also final if `may_retry` is false after it.
    pub(super) async fn retry_while<T, F>(
        &self,
        attempt_timeout: Duration,
        may_retry: impl Fn() -> bool,
        attempt: impl Fn() -> F,
    ) -> Result<T, Failure>
    where
        F: Future<Output = Result<T, Failure>>,
    {
        let Self { shared, destination, timeout } = *self;
        let started = shared.monotonic_now();
        let elapsed = || shared.monotonic_now().saturating_sub(started);
        let remaining = || timeout.saturating_sub(elapsed());
        let (mut last_failure, mut attempts) = (None, 0);
        while !remaining().is_zero() {
            let Some(Ok(permit)) = shared.timeout(remaining(), destination.permits.acquire()).await else {
                return Err(last_failure.unwrap_or(Failure::Saturated));
            };
            if remaining().is_zero() {
                return Err(last_failure.unwrap_or(Failure::Saturated));
            }
            let outcome = shared.timeout(remaining().min(attempt_timeout), attempt()).await;
            drop(permit);
            let failure = match outcome {
                Some(Ok(output)) => {
                    self.record_health(Ok(()));
                    return Ok(output);
                }
                Some(Err(failure)) => failure,
                // The previous attempt's failure says more than one that the deadline cut short.
                None if remaining().is_zero() => break,
                None => Failure::NoResponse,
            };
            let retry_after = failure.retry_after();
            attempts += 1;
            let is_final = !failure.is_transient() || attempts >= destination.attempts_max || !may_retry();
            if is_final || retry_after.is_some_and(|wait| wait >= remaining()) {
                return Err(failure);
            }
            self.record_health(Err(&failure));
            if remaining() > WARNING_INTERVAL {
                destination.warn_of_retries(&failure, shared.monotonic_now());
            }
            last_failure = Some(failure);
            let pause = backoff(elapsed(), retry_after, remaining(), shared.runtime.random());
            shared.runtime.sleep(pause).await;
        }
        Err(last_failure.unwrap_or(Failure::NoResponse))
    }
}

/// Waits as long as the destination asks, or else as long as the request has taken so far. Jitter adds up to
/// half of that, but never uses up the time for the next attempt.
fn backoff(elapsed: Duration, retry_after: Option<Duration>, remaining: Duration, random: u128) -> Duration {
    let base = retry_after.unwrap_or(elapsed.min(BACKOFF_MAX)).max(BACKOFF_MIN).min(remaining);
    let jitter_max = base.min(remaining - base) / 2;
    base + jitter_max * u32::from(random.to_le_bytes()[0]) / u32::from(u8::MAX)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn backoff_grows_has_jitter_and_honors_retry_after() {
        let seconds = Duration::from_secs;
        let range = |elapsed, retry_after, remaining| {
            [0, u128::MAX].map(|random| backoff(seconds(elapsed), retry_after, seconds(remaining), random))
        };
        assert_eq!(range(0, None, 60), [500, 750].map(Duration::from_millis));
        assert_eq!(range(8, None, 60), [8, 12].map(seconds));
        assert_eq!(range(7_200, None, 7_200), [600, 900].map(seconds));
        assert_eq!(range(8, None, 2), [2, 2].map(seconds));
        assert_eq!(range(0, Some(seconds(8)), 10), [8, 9].map(seconds));
        assert_eq!(range(9, Some(Duration::ZERO), 60)[0], BACKOFF_MIN);
    }
}
