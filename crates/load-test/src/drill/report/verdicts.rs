//! The verdict of each scenario, which the drill reports to the cluster for its metrics.

use clap::ValueEnum as _;
use holdfast_drill_analysis::impact::{Group, pooled_percentiles};
use serde_json::{Value, json};

use super::super::nodes::Nodes;
use super::super::scenario::Scenario;
use super::Report;

/// Whether `holdfast drill` has a scenario of this name.
#[must_use]
pub fn is_scenario(name: &str) -> bool {
    Scenario::from_str(name, false).is_ok()
}

impl Report {
    /// Reports the verdicts to the cluster. A failure is printed, and does not change the drill's result.
    pub async fn submit_verdicts(&self, nodes: &Nodes, rounds_per_scenario: u32) {
        match nodes.store_verdicts(&self.verdicts(rounds_per_scenario)).await {
            Ok(()) => eprintln!("the verdict was recorded for the cluster's metrics"),
            Err(error) => eprintln!(
                "warning: the verdict was not recorded for the cluster's metrics, which needs a node newer than \
                 0.6.0: {error:#}"
            ),
        }
    }

    /// A request body for each scenario, or only for the one that was aborted. The others then keep their
    /// earlier verdicts.
    pub(super) fn verdicts(&self, rounds_per_scenario: u32) -> Vec<Value> {
        let last =
            (self.rounds.len() / rounds_per_scenario as usize).min(self.scenarios.len().saturating_sub(1));
        let begun =
            self.scenarios.iter().take(last + 1).skip(if self.abort_reason.is_some() { last } else { 0 });
        let verdict = |&scenario: &Scenario| {
            let result = self.outcome_of(&[scenario]).label();
            json!({ "scenario": scenario.name(), "result": result, "pause_ms": self.pause_ms(scenario) })
        };
        begun.map(verdict).collect()
    }

    /// The p99 pause of the affected conversations, or of all if the scenario targets no node.
    fn pause_ms(&self, scenario: Scenario) -> Option<u32> {
        let impacts = self.impacts(scenario);
        let groups = [Group::Affected, Group::All].map(|group| pooled_percentiles(&impacts, group));
        let pause = groups.iter().find(|pauses| pauses.count > 0)?.p99;
        pause.is_finite().then(|| pause.round() as u32)
    }
}
