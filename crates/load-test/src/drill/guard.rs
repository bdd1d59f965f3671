//! Computes the failure rate of recent sends across all nodes. A drill aborts at a high rate, to protect real
//! users. This module performs no I/O.

use std::collections::{BTreeMap, VecDeque};

use holdfast_base::limits::{DRILL_GUARD_LEAST, DRILL_GUARD_SECONDS};

/// The metric that counts sends by outcome.
const SENT: &str = "holdfast_send_seconds_count{";
/// The outcomes that count as failures.
const BAD: [&str; 3] = ["outcome=\"busy\"", "outcome=\"failed\"", "outcome=\"unknown\""];

/// The total number of sends, and the number that failed.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
struct Count {
    all: f64,
    bad: f64,
}

/// A sliding window of send counts, with one sample per second.
#[derive(Debug, Default)]
pub struct Guard {
    /// Each node's counters in the previous sample.
    before: BTreeMap<String, Count>,
    /// How much the counters increased in each recent sample.
    recent: VecDeque<Count>,
}

impl Guard {
    /// Adds a sample with the metrics of all responding nodes. Call this method once a second.
    pub fn record(&mut self, metrics: &[(String, String)]) {
        let mut new = Count::default();
        for (node, text) in metrics {
            let now = count(text);
            let before = self.before.insert(node.clone(), now).unwrap_or(now);
            // A counter that has decreased belongs to a restarted node, which counts from 0 again.
            let since = |now: f64, before: f64| if now < before { now } else { now - before };
            new.all += since(now.all, before.all);
            new.bad += since(now.bad, before.bad);
        }
        self.recent.push_back(new);
        if self.recent.len() > DRILL_GUARD_SECONDS {
            self.recent.pop_front();
        }
    }

    /// The fraction of the window's sends that failed; `None` while there is too little data.
    #[must_use]
    pub fn failure_rate(&self) -> Option<f64> {
        let sum = |part: fn(&Count) -> f64| self.recent.iter().map(part).sum::<f64>();
        let all = sum(|count| count.all);
        let bad = sum(|count| count.bad);
        (self.recent.len() == DRILL_GUARD_SECONDS && all >= DRILL_GUARD_LEAST).then(|| bad / all)
    }
}

fn count(metrics: &str) -> Count {
    let mut count = Count::default();
    for line in metrics.lines().filter(|line| line.starts_with(SENT)) {
        let value = line.rsplit(' ').next().and_then(|value| value.parse::<f64>().ok()).unwrap_or(0.0);
        count.all += value;
        if BAD.iter().any(|outcome| line.contains(outcome)) {
            count.bad += value;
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
        let mut guard = Guard::default();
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
        let mut guard = Guard::default();
        (0..20).for_each(|second| guard.record(&metrics(second, second)));
        assert_eq!(guard.failure_rate(), None);
    }
}
