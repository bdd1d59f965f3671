//! The limits and the health of one channel, webhook, push service or SMTP server on this node.

use std::time::Duration;

use parking_lot::Mutex;
use tokio::sync::{Semaphore, SemaphorePermit};

use super::token_bucket::TokenBucket;
use crate::metrics;
use crate::outbound::circuit_breaker::{COOLDOWN, CircuitBreaker};
use crate::outbound::health::{HealthLog, Kind};
use crate::session::event::{DeliveryReason, TargetKind};
use crate::shard::api::messaging::delivery::{Deferral, Outcome};

/// Attempts that may wait for a permit. Further ones are deferred at once, so that a destination that hangs
/// keeps a bounded number of sessions in memory.
const WAITING_MAX: usize = 512;
/// A failing destination is logged at most once per this interval.
const WARNING_INTERVAL: Duration = Duration::from_secs(300);

pub(super) struct Destination {
    kind: TargetKind,
    name: String,
    pub(super) bucket: TokenBucket,
    breaker: CircuitBreaker,
    permits: Semaphore,
    waiting: Semaphore,
    health: Mutex<Health>,
}

#[derive(Default)]
struct Health {
    /// Whether `holdfast_delivery_failing` is raised for it.
    is_failing: bool,
    next_warning: Duration,
}

impl Destination {
    pub(super) fn new(kind: TargetKind, name: &str, concurrency: usize) -> Self {
        Self {
            kind,
            name: name.to_owned(),
            bucket: TokenBucket::default(),
            breaker: CircuitBreaker::default(),
            permits: Semaphore::new(concurrency),
            waiting: Semaphore::new(WAITING_MAX),
            health: Mutex::default(),
        }
    }

    /// The outcome of an attempt while the circuit breaker is open.
    pub(super) fn open_circuit(&self, now: Duration) -> Option<Outcome> {
        self.breaker
            .is_open(now)
            .then_some(Outcome::Deferred { cause: Deferral::CircuitOpen, wait: COOLDOWN })
    }

    /// `None` if too many attempts are waiting already.
    pub(super) async fn permit(&self) -> Option<SemaphorePermit<'_>> {
        let _waiting = self.waiting.try_acquire().ok()?;
        self.permits.acquire().await.ok()
    }

    /// Updates the circuit breaker, the metrics, the log and the health with the outcome of a request.
    pub(super) fn observe(&self, outcome: &Outcome, now: Duration, log: &HealthLog) {
        match outcome {
            Outcome::Sent(_) | Outcome::Gone => self.on_success(log),
            Outcome::Retry { cause, .. } if cause.reason != DeliveryReason::RateLimited => {
                self.on_failure(cause.reason, cause.code.as_deref(), now, log);
            }
            Outcome::Ambiguous { cause, .. } => {
                self.on_failure(cause.reason, cause.code.as_deref(), now, log)
            }
            Outcome::Unknown => self.on_failure(DeliveryReason::Timeout, None, now, log),
            Outcome::Failed(cause) if cause.reason == DeliveryReason::Credentials => {
                self.on_failure(cause.reason, cause.code.as_deref(), now, log);
            }
            // These say nothing about the destination as a whole.
            Outcome::Retry { .. }
            | Outcome::Failed(_)
            | Outcome::Deferred { .. }
            | Outcome::Skipped(_)
            | Outcome::NoMoreParts => {}
        }
    }

    fn on_success(&self, log: &HealthLog) {
        let (kind, name) = Kind::of_target(self.kind, &self.name);
        log.record(kind, name, Ok(()));
        self.breaker.record_success();
        let mut health = self.health.lock();
        if std::mem::take(&mut health.is_failing) {
            self.set_failing("circuit_open", 0);
            self.set_failing("credentials_rejected", 0);
        }
    }

    fn on_failure(&self, reason: DeliveryReason, code: Option<&str>, now: Duration, log: &HealthLog) {
        let (kind, name) = Kind::of_target(self.kind, &self.name);
        let error = format!("{reason:?} {}", code.unwrap_or_default());
        log.record(kind, name, Err(error.trim_end().to_owned()));
        let has_opened = self.breaker.record_failure(now);
        if has_opened {
            log.record_circuit_opened(kind, name);
        }
        let mut health = self.health.lock();
        let alerts =
            [(has_opened, "circuit_open"), (reason == DeliveryReason::Credentials, "credentials_rejected")];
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
        metrics::messaging().failing.with_label_values(&[self.kind.label(), &self.name, reason]).set(value);
    }
}
