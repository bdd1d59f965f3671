//! Computes the failure rate of recent sends across all nodes. A drill aborts at a high rate, to protect real
//! users. This module performs no I/O.

use std::collections::{BTreeMap, VecDeque};

use holdfast_base::limits::{DRILL_GUARD_SENDS_MIN, DRILL_GUARD_WINDOW_SECS};

const SENDS_METRIC: &str = "holdfast_send_seconds_count{";
const FAILED_OUTCOMES: [&str; 3] = ["outcome=\"busy\"", "outcome=\"failed\"", "outcome=\"unknown\""];

#[derive(Clone, Copy, Debug, Default, PartialEq)]
struct SendCounts {
    total: f64,
    failed: f64,
}

/// A sliding window of send counts, with one sample per second.
#[derive(Debug, Default)]
pub struct FailureWindow {
    /// Each node's counters in the previous sample.
    previous_counts: BTreeMap<String, SendCounts>,
    recent_deltas: VecDeque<SendCounts>,
}

impl FailureWindow {
    /// Adds a sample with the metrics of all responding nodes. Call this method once a second.
    pub fn record(&mut self, metrics: &[(String, String)]) {
        let mut new = SendCounts::default();
        for (node, text) in metrics {
            let now = parse_counts(text);
            let before = self.previous_counts.insert(node.clone(), now).unwrap_or(now);
            // A counter that has decreased belongs to a restarted node, which counts from 0 again.
            let since = |now: f64, before: f64| if now < before { now } else { now - before };
            new.total += since(now.total, before.total);
            new.failed += since(now.failed, before.failed);
        }
        self.recent_deltas.push_back(new);
        if self.recent_deltas.len() > DRILL_GUARD_WINDOW_SECS {
            self.recent_deltas.pop_front();
        }
    }

    /// The fraction of the window's sends that failed; `None` while there is too little data.
    #[must_use]
    pub fn failure_rate(&self) -> Option<f64> {
        let sum = |part: fn(&SendCounts) -> f64| self.recent_deltas.iter().map(part).sum::<f64>();
        let all = sum(|count| count.total);
        let bad = sum(|count| count.failed);
        (self.recent_deltas.len() == DRILL_GUARD_WINDOW_SECS && all >= DRILL_GUARD_SENDS_MIN)
            .then(|| bad / all)
    }
}

fn parse_counts(metrics: &str) -> SendCounts {
    let mut count = SendCounts::default();
    for line in metrics.lines().filter(|line| line.starts_with(SENDS_METRIC)) {
        let value = line.rsplit(' ').next().and_then(|value| value.parse::<f64>().ok()).unwrap_or(0.0);
        count.total += value;
        if FAILED_OUTCOMES.iter().any(|outcome| line.contains(outcome)) {
            count.failed += value;
        }
    }
    count
}

#[cfg(test)]
mod tests {
    use super::*;

    fn metrics(ok: u32, failed: u32) -> Vec<(String, String)> {
        let line = |outcome: &str, value: u32| {
            format!("holdfast_send_seconds_count{{outcome=\"{outcome}\"}} {value}\n")
        };
        let others = "holdfast_requests_total{outcome=\"failed\",surface=\"ops\"} 999\n";
        vec![("n1".to_owned(), line("ok", ok) + &line("failed", failed) + others)]
    }

    #[test]
    fn the_failure_rate_covers_the_recent_window() {
        let mut guard = FailureWindow::default();
        for second in 0..10 {
            assert_eq!(guard.failure_rate(), None);
            guard.record(&metrics(1_000 + 90 * second, 10 * second));
        }
        assert_eq!(guard.failure_rate(), Some(0.1));
        // The node has restarted, so its counters have been reset.
        guard.record(&metrics(100, 0));
        assert!(guard.failure_rate().is_some_and(|share| share < 0.1));
    }

    #[test]
    fn there_is_no_failure_rate_with_too_few_sends() {
        let mut guard = FailureWindow::default();
        (0..20).for_each(|second| guard.record(&metrics(second, second)));
        assert_eq!(guard.failure_rate(), None);
    }
}
