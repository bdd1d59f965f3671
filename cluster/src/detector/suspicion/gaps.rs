//! A sliding window of the gaps between a peer's heartbeats.

use std::collections::VecDeque;
use std::time::Duration;

use crate::detector::limits;

#[derive(Clone, Debug, Default)]
pub(super) struct Gaps(VecDeque<Duration>);

impl Gaps {
    /// Adds a gap, dropping the oldest if the window is full.
    pub(super) fn note(&mut self, gap: Duration) {
        if self.0.len() == limits::GAPS_KEPT {
            self.0.pop_front();
        }
        self.0.push_back(gap);
    }

    /// The 99th percentile of the gaps. With fewer than 100 samples this is the largest gap, and with no
    /// samples it is zero.
    pub(super) fn p99(&self) -> Duration {
        let mut sorted: Vec<Duration> = self.0.iter().copied().collect();
        sorted.sort_unstable();
        let above = sorted.len() / 100;
        sorted.len().checked_sub(1 + above).map_or(Duration::ZERO, |at| sorted[at])
    }
}

#[cfg(test)]
mod tests {
    //! The percentile of small and large samples.

    use super::*;

    #[test]
    fn the_p99_ignores_one_outlier_per_hundred_samples() {
        let millis = Duration::from_millis;
        let mut gaps = Gaps::default();
        assert_eq!(gaps.p99(), Duration::ZERO);
        gaps.note(millis(900));
        gaps.note(millis(50));
        assert_eq!(gaps.p99(), millis(900));
        (0..200).for_each(|_| gaps.note(millis(50)));
        assert_eq!(gaps.p99(), millis(50), "one long gap in two hundred does not count");
        (0..3).for_each(|_| gaps.note(millis(300)));
        assert_eq!(gaps.p99(), millis(300));
        (0..limits::GAPS_KEPT).for_each(|_| gaps.note(millis(40)));
        assert_eq!(gaps.p99(), millis(40), "old gaps leave the window");
    }
}
