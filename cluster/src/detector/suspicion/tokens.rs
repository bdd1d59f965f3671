//! The token bucket that limits how many nodes are evicted for missing heartbeats. An immediate suspicion,
//! after a closed port or an unreachable host, needs no token.

use super::Moment;
use crate::detector::limits;

/// Permission to evict one node, or all nodes of one zone.
#[derive(Debug)]
pub(super) struct EvictionToken;

/// The bucket, which starts full.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct EvictionBudget {
    /// Tokens in use; decreases with time.
    used: f64,
    refilled_at: Moment,
    capacity: usize,
}

impl EvictionBudget {
    /// Refills the bucket for the elapsed time, and sizes it for this many peers.
    pub(super) fn refill(&mut self, peers: usize, now: Moment) {
        let passed = now.saturating_sub(self.refilled_at);
        self.refilled_at = now;
        self.capacity = (peers / limits::EVICTION_BUDGET_DIVISOR).max(limits::EVICTION_BUDGET_MIN);
        let share = passed.as_secs_f64() / limits::EVICTION_REFILL_PERIOD.as_secs_f64();
        self.used = (self.used - share * self.capacity as f64).max(0.0);
    }

    pub(super) fn take(&mut self) -> Option<EvictionToken> {
        let one_left = self.used + 1.0 <= self.capacity as f64;
        if one_left {
            self.used += 1.0;
        }
        one_left.then_some(EvictionToken)
    }

    pub(super) fn refund(&mut self, token: Option<EvictionToken>) {
        if token.is_some() {
            self.used = (self.used - 1.0).max(0.0);
        }
    }
}

#[cfg(test)]
mod tests {
    //! How the bucket empties and fills.

    use std::time::Duration;

    use super::*;

    fn take_all(tokens: &mut EvictionBudget) -> usize {
        (0..100).filter_map(|_| tokens.take()).count()
    }

    #[test]
    fn an_empty_bucket_refills_within_its_period() {
        let mut tokens = EvictionBudget::default();
        tokens.refill(30, Duration::ZERO);
        assert_eq!(take_all(&mut tokens), 10);
        tokens.refill(30, limits::EVICTION_REFILL_PERIOD / 2);
        assert_eq!(take_all(&mut tokens), 5);
        tokens.refill(30, limits::EVICTION_REFILL_PERIOD * 10);
        assert_eq!(take_all(&mut tokens), 10);
    }

    #[test]
    fn a_small_cluster_has_the_minimum_number_of_tokens() {
        let mut tokens = EvictionBudget::default();
        tokens.refill(2, Duration::ZERO);
        assert_eq!(take_all(&mut tokens), limits::EVICTION_BUDGET_MIN);
    }
}
