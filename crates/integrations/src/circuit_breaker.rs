//! Stops sending to a bot or a delivery destination that keeps failing, so that nothing waits for it.

use std::time::Duration;

use parking_lot::Mutex;

const FAILURE_THRESHOLD: u32 = 20;
/// How long it then stays open.
pub(super) const COOLDOWN: Duration = Duration::from_secs(10);

/// Times are those of the monotonic clock.
#[derive(Default)]
pub(super) struct CircuitBreaker(Mutex<State>);

#[derive(Default)]
struct State {
    failures: u32,
    open_until: Duration,
}

impl CircuitBreaker {
    pub(super) fn is_open(&self, now: Duration) -> bool {
        now < self.0.lock().open_until
    }

    pub(super) fn record_success(&self) {
        self.0.lock().failures = 0;
    }

    /// Returns whether this failure opened the circuit. Requests that fail while it is open were sent earlier
    /// and do not count.
    pub(super) fn record_failure(&self, now: Duration) -> bool {
        let mut state = self.0.lock();
        state.failures += u32::from(now >= state.open_until);
        let opens = state.failures >= FAILURE_THRESHOLD;
        if opens {
            *state = State { failures: 0, open_until: now + COOLDOWN };
        }
        opens
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_consecutive_failures_open_the_circuit_until_the_cooldown_ends() {
        let breaker = CircuitBreaker::default();
        let now = Duration::from_secs(1);
        let openings = |failures| (0..failures).filter(|_| breaker.record_failure(now)).count();
        assert_eq!(openings(FAILURE_THRESHOLD - 1), 0);
        breaker.record_success();
        assert_eq!(openings(FAILURE_THRESHOLD - 1), 0);
        assert!(!breaker.is_open(now));
        assert_eq!(openings(3 * FAILURE_THRESHOLD), 1);
        assert!(breaker.is_open(now) && !breaker.is_open(now + COOLDOWN));
    }
}
