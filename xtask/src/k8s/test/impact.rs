//! Reports each step's impact on the clients, as figures with limits and as a chart.

use std::path::Path;

use holdfast_drill_analysis::evaluate::Evaluator;
use holdfast_drill_analysis::impact::{Fault, Group, Impact};
use holdfast_drill_analysis::limits::Suite;

use super::alerts::Observations;
use super::step::{NODES, Step};
use crate::drill::observe::history::History;
use crate::drill::observe::window::{Percentiles, Span};
use crate::drill::report::chart::{self, FaultBand};
use crate::drill::report::figures::add_findings;
use crate::report::{Bound, Report};

#[derive(Debug, Clone)]
pub struct CompletedStep {
    pub step: Step,
    /// From its start until full recovery.
    pub span: Span,
    /// What Prometheus recorded, if it was running.
    pub observations: Option<Observations>,
}

impl CompletedStep {
    fn name(&self) -> String {
        use clap::ValueEnum as _;
        self.step.to_possible_value().map_or_else(String::new, |value| value.get_name().to_owned())
    }

    fn add_figures(&self, report: &mut Report, history: &History, is_optimized: bool) -> anyhow::Result<()> {
        let name = self.name();
        let impact = Impact::measure(Fault { window: self.span, ..Fault::default() }, history);
        let mut findings = Evaluator::new(Suite::Kubernetes).evaluate(&name, &[&impact])?;
        findings.retain(|finding| is_optimized || finding.unit != "ms");
        let has_pause_limits = findings.iter().any(|finding| finding.unit == "ms");
        add_findings(report, findings);
        let seconds = (self.span.to - self.span.from) as f64 / 1e6;
        report.figure(format!("{name}: time to full recovery"), seconds, "s");
        for group in [Group::KeptConnection, Group::Reconnected] {
            let Percentiles { count, p50, p99, .. } = impact.percentiles(group);
            if count > 0 {
                report.figure(format!("{name}: median pause of {count} {}", group.label()), p50, "ms");
            }
            if count > 0 && !has_pause_limits {
                report.headline(format!("{name}: p99 pause of {count} {}", group.label()), p99, "ms");
            }
        }
        let failed = impact.failures(Group::All).count() as f64;
        report.figure(format!("{name}: failed requests, total"), failed, "");
        if let Some(Observations { elections, wrong_alerts, .. }) = &self.observations {
            // Each node may hand over the leadership once. After a leader's failure, a split vote may add an
            // election.
            let each = if self.step.is_planned() { 1.0 } else { 2.0 };
            let bound = Bound::AtMost(each * NODES as f64);
            report.bounded(format!("{name}: elections"), *elections, "", bound);
            let label = format!("{name}: unexpected or missing alerts: {}", wrong_alerts.join(", "));
            report.bounded(
                label.trim_end_matches([':', ' ']),
                wrong_alerts.len() as f64,
                "",
                Bound::AtMost(0.0),
            );
        }
        Ok(())
    }
}

/// Reports all steps from the load run's history. Pauses have limits only if `is_optimized`, because a debug
/// build cannot meet them.
pub fn add_steps(
    report: &mut Report,
    done: &[CompletedStep],
    folder: &Path,
    is_optimized: bool,
) -> anyhow::Result<()> {
    let mut history = History::read(&folder.join("history.jsonl"))?;
    history.use_delivery_times();
    for done in done {
        done.add_figures(report, &history, is_optimized)?;
    }
    if let Some(last) = done.last().and_then(|done| done.observations.as_ref()) {
        report.headline(
            "failovers that took over a second to read all journals",
            last.slow_failovers,
            "times",
        );
    }
    let marks: Vec<_> = done.iter().map(|done| FaultBand { span: done.span, label: done.name() }).collect();
    chart::save(&folder.join("k8s.svg"), &history.customer_messages, &marks)
}

#[cfg(test)]
mod tests {
    use clap::ValueEnum as _;
    use holdfast_drill_analysis::limits::{Check, checks};

    use super::*;

    #[test]
    fn every_step_has_limits_and_a_planned_one_allows_no_failed_request() {
        for step in Step::value_variants() {
            let done = CompletedStep { step: *step, span: Span::default(), observations: None };
            let checks = checks(Suite::Kubernetes, &done.name()).unwrap();
            assert_eq!(checks.contains(&Check::NoFailure(Group::All)), step.is_planned(), "{step:?}");
        }
    }
}
