//! Whether people suffer more than a drill may cost: of what all nodes were asked to store lately, how much failed. Pure.

use std::collections::{BTreeMap, VecDeque};

use holdfast_base::limits::{DRILL_GUARD_LEAST, DRILL_GUARD_SECONDS};

/// What is sent, by how it ended.
const SENT: &str = "holdfast_send_seconds_count{";
/// Ends that nobody wants.
const BAD: [&str; 2] = ["outcome=\"failed\"", "outcome=\"unknown\""];

/// What was sent, and how much of it failed.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
struct Count {
    all: f64,
    bad: f64,
}

/// Looks at one second after the other.
#[derive(Debug, Default)]
pub struct Guard {
    /// What each node had counted at the last look.
    before: BTreeMap<String, Count>,
    /// What was new at each of the last looks.
    lately: VecDeque<Count>,
}

impl Guard {
    /// Takes the metrics of all nodes that answer, once a second.
    pub fn look(&mut self, metrics: &[(String, String)]) {
        let mut new = Count::default();
        for (node, text) in metrics {
            let now = count(text);
            let before = self.before.insert(node.clone(), now).unwrap_or(now);
            // A node that was started again counts from 0.
            let since = |now: f64, before: f64| if now < before { now } else { now - before };
            new.all += since(now.all, before.all);
            new.bad += since(now.bad, before.bad);
        }
        self.lately.push_back(new);
        if self.lately.len() > DRILL_GUARD_SECONDS {
            self.lately.pop_front();
        }
    }

    /// The share that failed lately; none while too little was sent to tell.
    #[must_use]
    pub fn suffering(&self) -> Option<f64> {
        let sum = |part: fn(&Count) -> f64| self.lately.iter().map(part).sum::<f64>();
        let (all, bad) = (sum(|count| count.all), sum(|count| count.bad));
        (self.lately.len() == DRILL_GUARD_SECONDS && all >= DRILL_GUARD_LEAST).then(|| bad / all)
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
    fn what_fails_lately_is_a_share_of_all() {
        let mut guard = Guard::default();
        for second in 0..10 {
            assert_eq!(guard.suffering(), None);
            guard.look(&metrics(1_000 + 90 * second, 10 * second));
        }
        assert_eq!(guard.suffering(), Some(0.1));
        // Started again: it counts from the beginning.
        guard.look(&metrics(100, 0));
        assert!(guard.suffering().is_some_and(|share| share < 0.1));
    }

    #[test]
    fn few_requests_tell_nothing() {
        let mut guard = Guard::default();
        (0..20).for_each(|second| guard.look(&metrics(second, second)));
        assert_eq!(guard.suffering(), None);
    }
}
