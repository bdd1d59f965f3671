//! Exponential backoff, with jitter so that nodes do not all reconnect at once.

use std::time::Duration;

use aws_lc_rs::rand;

use crate::link::limits;

#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Backoff {
    failures: u32,
}

impl Backoff {
    pub(super) const fn reset(&mut self) {
        self.failures = 0;
    }

    /// Records a failure, and returns the delay before the next attempt.
    pub(super) fn next_delay(&mut self) -> Duration {
        self.failures = self.failures.saturating_add(1);
        jittered(
            doubled(limits::RECONNECT_BACKOFF_MIN, limits::RECONNECT_BACKOFF_MAX, self.failures),
            random_byte(),
        )
    }
}

fn doubled(min: Duration, max: Duration, failures: u32) -> Duration {
    let factor = 1_u32.checked_shl(failures.saturating_sub(1)).unwrap_or(u32::MAX);
    min.saturating_mul(factor).min(max)
}

/// A duration between 50% and 100% of `wait`.
fn jittered(wait: Duration, random_byte: u8) -> Duration {
    wait / 2 + wait * u32::from(random_byte) / (2 * u32::from(u8::MAX))
}

fn random_byte() -> u8 {
    let mut byte = [0];
    // Any fallback value will do: without a working random source, the next handshake fails anyway.
    rand::fill(&mut byte).map_or(u8::MAX, |()| byte[0])
}

#[cfg(test)]
mod tests {
    //! Growth, limit and jitter of the backoff.

    use super::*;

    #[test]
    fn the_delay_doubles_up_to_the_limit() {
        let wait = |failures| doubled(limits::RECONNECT_BACKOFF_MIN, limits::RECONNECT_BACKOFF_MAX, failures);
        assert_eq!(wait(1), limits::RECONNECT_BACKOFF_MIN);
        assert_eq!(wait(3), limits::RECONNECT_BACKOFF_MIN * 4);
        assert_eq!(wait(40), limits::RECONNECT_BACKOFF_MAX);
        assert_eq!(wait(u32::MAX), limits::RECONNECT_BACKOFF_MAX);
    }

    #[test]
    fn jitter_removes_at_most_half_of_the_delay() {
        let wait = Duration::from_millis(100);
        assert_eq!(jittered(wait, 0), wait / 2);
        assert_eq!(jittered(wait, u8::MAX), wait);
    }

    #[test]
    fn the_backoff_is_bounded_and_can_be_reset() {
        let mut backoff = Backoff::default();
        for _ in 0..20 {
            assert!(backoff.next_delay() <= limits::RECONNECT_BACKOFF_MAX);
        }
        assert!(backoff.next_delay() >= limits::RECONNECT_BACKOFF_MAX / 2);
        backoff.reset();
        assert!(backoff.next_delay() <= limits::RECONNECT_BACKOFF_MIN);
    }
}
