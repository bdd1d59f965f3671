//! What the clients have done, and therefore expect of the server; and the results of the checks.

use std::collections::BTreeMap;

use super::chat::Chat;
use super::scripts::Sequel;
use crate::report::{Bound, Report};

/// How many failures of one check the summary shows.
const SHOWN: usize = 3;

#[derive(Default)]
pub struct Ledger {
    /// The last number that a conversation or contact got.
    pub last_number: u32,
    /// The expected total of each report metric.
    pub totals: BTreeMap<&'static str, u64>,
    /// How many conversations have each canary.
    pub canaries: BTreeMap<String, u64>,
    /// The work for the next day.
    pub pending: Vec<(Sequel, Chat)>,
    /// The conversations that need no more work, by the day of their last event.
    pub ended: BTreeMap<u32, Vec<Chat>>,
    /// The contacts that wait for their erasure.
    pub to_erase: Vec<String>,
    pub rotated_key: Option<String>,
    /// Replaced API keys, and tokens of agents who have signed out.
    pub revoked: Vec<String>,
    /// For each time that a check ran, its failure.
    pub checks: BTreeMap<&'static str, Vec<Option<String>>>,
}

impl Ledger {
    pub fn next_number(&mut self) -> u32 {
        self.last_number += 1;
        self.last_number
    }

    pub fn count(&mut self, metric: &'static str) {
        *self.totals.entry(metric).or_default() += 1;
    }

    pub fn report(&self, report: &mut Report) {
        let totals: Vec<_> = self.totals.iter().map(|(metric, total)| format!("{metric} {total}")).collect();
        report.note(totals.join(", "));
        for (name, runs) in &self.checks {
            let failures = runs.iter().flatten();
            failures.clone().take(SHOWN).for_each(|failure| report.note(format!("{name}: {failure:.600}")));
            let name = format!("{name} ({} checked)", runs.len());
            report.bounded(name, failures.count() as f64, "failed", Bound::Most(0.0));
        }
    }
}
