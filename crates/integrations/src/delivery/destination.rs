//! The limits and the health of one channel, webhook, push service or SMTP server on this node.

use std::time::Duration;

use holdfast_domain::session::event::{TargetKind, UndeliveredReason};
use holdfast_shard_api::messaging::delivery::{Deferral, Outcome};
use parking_lot::Mutex;
use tokio::sync::{Semaphore, SemaphorePermit};

use super::RECEIPT_ERROR_HOLD;
use super::token_bucket::TokenBucket;
use crate::circuit_breaker::{COOLDOWN, CircuitBreaker};
use crate::health::{HealthLog, Kind};

/// Attempts that may wait for a permit. Further ones are deferred at once, so that a destination that hangs
/// keeps a bounded number of sessions in memory.
const WAITING_ATTEMPTS_MAX: usize = 512;
/// A failing destination is logged at most once per this interval.
const WARNING_INTERVAL: Duration = Duration::from_secs(300);

pub(super) struct Destination {
    kind: TargetKind,
    name: String,
    pub(super) bucket: TokenBucket,
    breaker: CircuitBreaker,
    permits: Semaphore,
    wait_slots: Semaphore,
    health: Mutex<Health>,
}

#[derive(Default)]
struct Health {
    /// Whether `holdfast_delivery_failing` is raised for it.
    is_failing: bool,
    next_warning: Duration,
    /// When a receipt last reported a failure of the destination, unless a delivery has followed.
    receipt_failed_at: Option<Duration>,
}

impl Destination {
    pub(super) fn new(kind: TargetKind, name: &str, concurrency: usize) -> Self {
        Self {
            kind,
            name: name.to_owned(),
            bucket: TokenBucket::default(),
            breaker: CircuitBreaker::default(),
            permits: Semaphore::new(concurrency),
            wait_slots: Semaphore::new(WAITING_ATTEMPTS_MAX),
            health: Mutex::default(),
        }
    }

    pub(super) fn outcome_if_circuit_open(&self, now: Duration) -> Option<Outcome> {
        self.breaker
            .is_open(now)
            .then_some(Outcome::Deferred { cause: Deferral::CircuitOpen, wait: COOLDOWN })
    }

    /// `None` if too many attempts are waiting already.
    pub(super) async fn acquire_permit(&self) -> Option<SemaphorePermit<'_>> {
        let _waiting = self.wait_slots.try_acquire().ok()?;
        self.permits.acquire().await.ok()
    }

    /// Updates the circuit breaker, the metrics, the log and the health with the outcome of a request.
    pub(super) fn observe(&self, outcome: &Outcome, now: Duration, log: &HealthLog) {
        if matches!(outcome, Outcome::Sent(_) | Outcome::Gone) {
            self.on_success(now, log);
        } else if let Some((reason, code)) = destination_failure(outcome) {
            self.on_failure(reason, code, now, log);
        }
    }

    /// The same for a receipt, in which `Sent` means delivered.
    pub(super) fn observe_receipt(&self, outcome: &Outcome, now: Duration, log: &HealthLog) {
        if let Some((reason, code)) = destination_failure(outcome) {
            self.health.lock().receipt_failed_at = Some(now);
            self.on_failure(reason, code, now, log);
        } else if matches!(outcome, Outcome::Sent(_)) && self.health.lock().receipt_failed_at.take().is_some()
        {
            self.on_success(now, log);
        }
    }

    fn on_success(&self, now: Duration, log: &HealthLog) {
        self.breaker.record_success();
        let mut health = self.health.lock();
        if health.receipt_failed_at.is_some_and(|at| now < at + RECEIPT_ERROR_HOLD) {
            return;
        }
        let (kind, name) = Kind::of_target(self.kind, &self.name);
        log.record(kind, name, Ok(()));
        if std::mem::take(&mut health.is_failing) {
            self.set_failing("circuit_open", 0);
            self.set_failing("credentials_rejected", 0);
        }
    }

    fn on_failure(&self, reason: UndeliveredReason, code: Option<&str>, now: Duration, log: &HealthLog) {
        let (kind, name) = Kind::of_target(self.kind, &self.name);
        let error = format!("{reason:?} {}", code.unwrap_or_default());
        log.record(kind, name, Err(error.trim_end().to_owned()));
        let has_opened = self.breaker.record_failure(now);
        if has_opened {
            log.record_circuit_opened(kind, name);
        }
        let mut health = self.health.lock();
        let alerts = [
            (has_opened, "circuit_open"),
            (reason == UndeliveredReason::BadCredentials, "credentials_rejected"),
        ];
        for (_, alert) in alerts.into_iter().filter(|(applies, _)| *applies) {
            health.is_failing = true;
            self.set_failing(alert, 1);
        }
        if now >= health.next_warning {
            health.next_warning = now + WARNING_INTERVAL;
            tracing::warn!(
                outside = self.name,
                error = error.trim_end(),
                "outbound destination is failing; requests are being retried"
            );
        }
    }

    fn set_failing(&self, reason: &str, value: i64) {
        holdfast_metrics::messaging()
            .failing_destinations
            .with_label_values(&[self.kind.label(), &self.name, reason])
            .set(value);
    }
}

/// The reason and code of an outcome that is a failure of the destination as a whole.
fn destination_failure(outcome: &Outcome) -> Option<(UndeliveredReason, Option<&str>)> {
    let cause = match outcome {
        Outcome::Retry { cause, .. } => (cause.reason != UndeliveredReason::RateLimited).then_some(cause),
        Outcome::Failed(cause) => (cause.reason == UndeliveredReason::BadCredentials).then_some(cause),
        Outcome::Ambiguous { cause, .. } => Some(cause),
        Outcome::Unknown => return Some((UndeliveredReason::Timeout, None)),
        Outcome::Sent(_)
        | Outcome::Gone
        | Outcome::Deferred { .. }
        | Outcome::Skipped(_)
        | Outcome::NoMoreParts => None,
    };
    cause.map(|cause| (cause.reason, cause.code.as_deref()))
}
