//! When a delivery is tried again. The backoff equals the age of what is pending, so it needs no stored count
//! of attempts. Pure.

use std::time::Duration;

use holdfast_base::types::Time;
use holdfast_shard_api::messaging::delivery::{Deferral, Outcome};

const BACKOFF_MIN_MS: u64 = 1_000;
/// The longest backoff while a customer is waiting.
pub(super) const BACKOFF_MAX_MS: u64 = 600_000;
pub(super) const WEBHOOK_BACKOFF_MAX_MS: u64 = 3_600_000;
/// The longest wait for a turn at a busy destination.
const BUSY_WAIT_MAX_MS: u64 = 30_000;

/// The retries of one event or message. Durations are milliseconds.
#[derive(Clone, Copy, Debug)]
pub(super) struct Backoff {
    pub(super) pending_since: Time,
    pub(super) retry_for_ms: u64,
    pub(super) max_ms: u64,
}

impl Backoff {
    pub(super) const fn is_expired(&self, now: Time) -> bool {
        now.since(self.pending_since) >= self.retry_for_ms
    }

    /// The time of the attempt after a temporary outcome. The last one is made when `retry_for_ms` ends.
    pub(super) fn next_attempt(&self, outcome: &Outcome, now: Time, random: u128) -> Time {
        let age = now.since(self.pending_since);
        let jitter = |wait: u64| wait / 4 * u64::from(random.to_le_bytes()[0]) / u64::from(u8::MAX);
        let spread = |wait: u64| wait.saturating_add(jitter(wait.min(self.max_ms)));
        // Four fifths of the maximum leave room for the jitter.
        let by_age = age.min(self.max_ms / 5 * 4).max(BACKOFF_MIN_MS);
        let wait = match outcome {
            Outcome::Retry { retry_after: Some(after), .. } => millis(*after).max(BACKOFF_MIN_MS),
            Outcome::Deferred { cause: Deferral::Busy, wait } => {
                millis(*wait).max((age / 4).min(BUSY_WAIT_MAX_MS))
            }
            Outcome::Deferred { cause: Deferral::CircuitOpen, wait } => millis(*wait).max(by_age),
            Outcome::Retry { retry_after: None, .. }
            | Outcome::Sent(_)
            | Outcome::NoMoreParts
            | Outcome::Unknown
            | Outcome::Ambiguous { .. }
            | Outcome::Failed(_)
            | Outcome::Skipped(_)
            | Outcome::Gone => by_age,
        };
        now.plus(spread(wait)).min(self.pending_since.plus(self.retry_for_ms)).max(now.plus(1))
    }
}

fn millis(duration: Duration) -> u64 {
    u64::try_from(duration.as_millis()).unwrap_or(u64::MAX)
}

#[cfg(test)]
mod tests {
    use holdfast_domain::session::event::UndeliveredReason;

    use super::*;

    const DAY: u64 = 86_400_000;

    fn range(age: u64, outcome: &Outcome) -> [u64; 2] {
        let backoff = Backoff { pending_since: Time(5), retry_for_ms: DAY, max_ms: BACKOFF_MAX_MS };
        let now = Time(5 + age);
        [0, u128::MAX].map(|random| backoff.next_attempt(outcome, now, random).since(now))
    }

    #[test]
    fn the_backoff_follows_the_age_within_its_bounds() {
        let retry = Outcome::retry(UndeliveredReason::Unavailable);
        assert_eq!(range(0, &retry), [1_000, 1_250]);
        assert_eq!(range(40_000, &retry), [40_000, 50_000]);
        assert_eq!(range(DAY / 2, &retry), [480_000, BACKOFF_MAX_MS]);
        assert_eq!(range(DAY - 7_000, &retry), [7_000, 7_000]);
    }

    #[test]
    fn retry_after_takes_precedence_but_an_open_circuit_only_lengthens_the_wait() {
        let asked =
            |after| Outcome::Retry { cause: UndeliveredReason::RateLimited.into(), retry_after: Some(after) };
        assert_eq!(range(400_000, &asked(Duration::from_secs(8))), [8_000, 10_000]);
        assert_eq!(range(0, &asked(Duration::ZERO))[0], BACKOFF_MIN_MS);
        assert_eq!(range(0, &asked(Duration::MAX)), [DAY, DAY]);
        let open = Outcome::Deferred { cause: Deferral::CircuitOpen, wait: Duration::from_secs(10) };
        assert_eq!((range(0, &open)[0], range(400_000, &open)[0]), (10_000, 400_000));
    }
}
