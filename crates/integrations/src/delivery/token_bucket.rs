//! A channel's token bucket on one node. It holds the tokens of one second, and at least one.

use std::time::Duration;

use parking_lot::Mutex;

const CAPACITY: Duration = Duration::from_secs(1);

/// Stores when it is full again, by the monotonic clock. The time that a token takes to refill is passed with
/// each call, because it changes with the configuration and the number of nodes.
#[derive(Default)]
pub(super) struct TokenBucket(Mutex<Duration>);

impl TokenBucket {
    /// Takes a token, and returns how long to wait for it. If that exceeds `wait_max`, it takes none and
    /// returns the wait as the error.
    pub(super) fn take(
        &self,
        now: Duration,
        interval: Duration,
        wait_max: Duration,
    ) -> Result<Duration, Duration> {
        let mut full_at = self.0.lock();
        let after = now.max(*full_at) + interval;
        let wait = after.saturating_sub(now + CAPACITY.max(interval));
        if wait > wait_max {
            return Err(wait);
        }
        *full_at = after;
        Ok(wait)
    }

    /// Takes a token only if that leaves the bucket at least half full.
    pub(super) fn take_spare(&self, now: Duration, interval: Duration) -> bool {
        let mut full_at = self.0.lock();
        let after = now.max(*full_at) + interval;
        let is_spare = after <= now + CAPACITY / 2;
        if is_spare {
            *full_at = after;
        }
        is_spare
    }

    pub(super) fn drain(&self, now: Duration, interval: Duration) {
        let mut full_at = self.0.lock();
        *full_at = (now + CAPACITY.max(interval)).max(*full_at);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const NOW: Duration = Duration::from_secs(100);
    const TENTH: Duration = Duration::from_millis(100);

    #[test]
    fn a_burst_of_one_second_passes_and_further_requests_wait_their_turn() {
        let bucket = TokenBucket::default();
        let waits: Vec<_> = (0..14).map(|_| bucket.take(NOW, TENTH, 2 * TENTH)).collect();
        assert_eq!(waits[..10], [Ok(Duration::ZERO); 10]);
        assert_eq!(waits[10..], [Ok(TENTH), Ok(2 * TENTH), Err(3 * TENTH), Err(3 * TENTH)]);
        assert!(!bucket.take_spare(NOW + 7 * TENTH, TENTH) && bucket.take_spare(NOW + 8 * TENTH, TENTH));
    }

    #[test]
    fn a_rate_below_one_per_second_still_has_a_token_until_it_is_emptied() {
        let bucket = TokenBucket::default();
        let interval = Duration::from_secs(3);
        assert_eq!(bucket.take(NOW, interval, Duration::ZERO), Ok(Duration::ZERO));
        bucket.drain(NOW + interval, interval);
        assert_eq!(bucket.take(NOW + interval, interval, Duration::ZERO), Err(interval));
    }
}
