//! Exponential backoff, without jitter.

use std::time::Duration;

use holdfast_base::limits;

/// The delays between attempts. Each is twice the previous one, up to a maximum.
#[derive(Clone, Debug)]
pub struct Backoff {
    first: Duration,
    max: Duration,
    retries: u32,
}

impl Backoff {
    /// For a failed write or read of the store.
    pub const STORE: Self = Self::from_millis(limits::WRITE_BACKOFF_MS, limits::WRITE_BACKOFF_MAX_MS);
    /// For a failed step of a node's startup.
    pub const STARTUP: Self =
        Self::from_millis(limits::STARTUP_BACKOFF_RANGE_MS.0, limits::STARTUP_BACKOFF_RANGE_MS.1);

    /// A backoff that starts at `first` and never exceeds `max`.
    #[must_use]
    pub const fn new(first: Duration, max: Duration) -> Self {
        Self { first, max, retries: 0 }
    }

    /// Like [`Self::new`], for limits in milliseconds.
    #[must_use]
    pub const fn from_millis(first: u64, max: u64) -> Self {
        Self::new(Duration::from_millis(first), Duration::from_millis(max))
    }

    /// The delay after this many earlier delays, for a caller that keeps the count.
    #[must_use]
    pub fn delay(&self, retries: u32) -> Duration {
        self.first.saturating_mul(2_u32.saturating_pow(retries)).min(self.max)
    }

    /// Returns the next delay, and advances.
    pub fn next_delay(&mut self) -> Duration {
        let delay = self.delay(self.retries);
        self.retries = self.retries.saturating_add(1);
        delay
    }

    /// Starts again at the first delay.
    pub const fn reset(&mut self) {
        self.retries = 0;
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_delay_doubles_up_to_the_maximum_until_a_reset() {
        let mut backoff = Backoff::from_millis(50, 300);
        assert_eq!([(); 5].map(|()| backoff.next_delay().as_millis()), [50, 100, 200, 300, 300]);
        assert_eq!(backoff.delay(u32::MAX).as_millis(), 300);
        backoff.reset();
        assert_eq!(backoff.next_delay().as_millis(), 50);
    }
}
