//! Spreads the subscriptions that can wait. When a node fails, thousands resume at once and would delay the
//! senders.

use std::time::Duration;

use holdfast_base::limits::{QUIET_RESUME_DELAY_MAX_MS, QUIET_RESUME_GAP_US};
use parking_lot::Mutex;

/// Subscriptions that resume without a delay. One shard's handover seldom has more.
const UNDELAYED_BURST: u64 = 32;
/// The shortest delay of the others, in which the takeover serves the waiting senders.
const DELAY_MIN_US: u64 = 400_000;
/// Delays end on multiples of this, so that subscriptions share their writes to the new owner.
const DELAY_STEP_US: u64 = 20_000;

/// A leaky bucket: the monotonic microsecond at which it is empty.
#[derive(Debug, Default)]
pub(crate) struct Pacer(Mutex<u64>);

impl Pacer {
    /// The delay of one more subscription. It is random when the bucket is full.
    pub(crate) fn next_delay(&self, now_us: u64, random: u64) -> Duration {
        let capacity = QUIET_RESUME_DELAY_MAX_MS * 1_000 - DELAY_MIN_US;
        let mut empty_at = self.0.lock();
        let backlog = empty_at.saturating_sub(now_us);
        *empty_at = now_us + capacity.min(backlog + QUIET_RESUME_GAP_US);
        if backlog < UNDELAYED_BURST * QUIET_RESUME_GAP_US {
            return Duration::ZERO;
        }
        let delay =
            DELAY_MIN_US + if backlog + QUIET_RESUME_GAP_US < capacity { backlog } else { random % capacity };
        Duration::from_micros(delay - (now_us + delay) % DELAY_STEP_US)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_few_resume_at_once_and_a_crowd_is_spread_behind_the_senders() {
        let pacer = Pacer::default();
        let delays: Vec<_> = (0..5_000).map(|n| pacer.next_delay(0, n * 7_919).as_millis()).collect();
        let count = |range: std::ops::Range<u128>| delays.iter().filter(|it| range.contains(*it)).count();
        assert_eq!((count(0..1), count(400..3_000)), (32, 5_000 - 32));
        assert!((4..30).all(|tenth| count(tenth * 100..tenth * 100 + 100) < 250));
        assert_eq!(pacer.next_delay(3_000_000, 1), Duration::ZERO);
    }
}
