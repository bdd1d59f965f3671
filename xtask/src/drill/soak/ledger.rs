//! What the clients have done, and therefore expect of the server; and the results of the checks.

use std::collections::BTreeMap;

use super::chat::Chat;
use super::scripts::NextDayAction;
use crate::report::{Bound, Report};

const SHOWN_FAILURES_MAX: usize = 3;

#[derive(Default)]
pub struct Ledger {
    pub last_number: u32,
    pub expected_totals: BTreeMap<&'static str, u64>,
    pub canary_counts: BTreeMap<String, u64>,
    pub next_day_work: Vec<(NextDayAction, Chat)>,
    /// The conversations that need no more work, by the day of their last event.
    pub ended_by_day: BTreeMap<u32, Vec<Chat>>,
    pub contacts_to_erase: Vec<String>,
    pub rotated_key: Option<String>,
    /// Replaced API keys, and tokens of agents who have signed out.
    pub revoked_credentials: Vec<String>,
    /// For each time that a check ran, its failure.
    pub check_results: BTreeMap<&'static str, Vec<Option<String>>>,
}

impl Ledger {
    pub fn next_number(&mut self) -> u32 {
        self.last_number += 1;
        self.last_number
    }

    pub fn count(&mut self, metric: &'static str) {
        *self.expected_totals.entry(metric).or_default() += 1;
    }

    pub fn report(&self, report: &mut Report) {
        let totals: Vec<_> =
            self.expected_totals.iter().map(|(metric, total)| format!("{metric} {total}")).collect();
        report.note(totals.join(", "));
        for (name, runs) in &self.check_results {
            let failures = runs.iter().flatten();
            failures
                .clone()
                .take(SHOWN_FAILURES_MAX)
                .for_each(|failure| report.note(format!("{name}: {failure:.600}")));
            let name = format!("{name} ({} checked)", runs.len());
            report.bounded(name, failures.count() as f64, "failed", Bound::AtMost(0.0));
        }
    }
}
