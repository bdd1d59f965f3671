//! The report as text. Pure.

use std::fmt::Write as _;

use holdfast_drill_analysis::evaluate::Finding;

use super::{MeasuredRound, Outcome, Report, prose, recovery_ms};

/// A line for each round.
pub fn rounds_table(report: &Report) -> String {
    let mut text = format!(
        "\n{:<12} {:>3}  {:<18} {:>14} {:>18} {:>18} {:>7} {:>11}\n",
        "scenario", "no.", "node", "baseline ms", "affected ms", "others ms", "failed", "recovery ms"
    );
    report.rounds.iter().for_each(|round| write_round(&mut text, round));
    text.push_str(
        "Pauses are median/p99/max of each conversation's longest pause, from the intended send time.\n\
         affected: owned by the node, or its customer was connected to it.\n\
         recovery: until every node was up again and had its share of the shards.\n",
    );
    text
}

/// The report's sentences, each limit, the verdict, and a last line with the result.
pub fn summary(report: &Report) -> String {
    let mut text = String::from("\n");
    // Writing to a String does not fail.
    for (label, fact) in prose::facts(report) {
        let _ = writeln!(text, "{label}: {fact}");
    }
    for scenario in &report.scenarios {
        let _ = writeln!(
            text,
            "\n{}\n  {}",
            scenario.description(),
            prose::scenario_text(report, *scenario).join("\n  ")
        );
    }
    let _ = writeln!(text, "\nNot tested\n  {}", prose::untested(report).join("\n  "));
    let _ = writeln!(text, "\n{}\n", prose::result_text(report));
    for finding in &report.findings {
        let Finding { label: what, value, limit, unit } = finding;
        let word = if finding.is_met() { "ok    " } else { "MISSED" };
        let _ = writeln!(text, "{word}  {what}: {value:.0} {unit} (limit {limit:.0} {unit})");
    }
    if let Some(reason) = &report.abort_reason {
        let _ = writeln!(text, "ABORTED  {reason}");
    }
    if let Some(verdict) = &report.verdict {
        let _ = writeln!(text, "{verdict}");
    }
    let word = match report.outcome() {
        Outcome::Passed => "passed",
        Outcome::Inconclusive => "INCONCLUSIVE",
        Outcome::Failed => "FAILED",
        Outcome::Aborted => "ABORTED",
    };
    let _ = writeln!(text, "drill: {word}");
    text
}

fn write_round(text: &mut String, measured: &MeasuredRound) {
    let round = &measured.round;
    let [baseline, affected, others] = measured.pauses();
    let _ = writeln!(
        text,
        "{:<12} {:>3}  {:<18} {:>14} {:>18} {:>18} {:>7} {:>11.0}",
        round.scenario.name(),
        round.number,
        round.victims.join(","),
        baseline,
        affected,
        others,
        measured.failed_requests(),
        recovery_ms(measured),
    );
    let steps: Vec<String> =
        round.takeover_phases.iter().map(|(step, ms)| format!("{step} {ms:.0}")).collect();
    if !steps.is_empty() {
        let _ = writeln!(text, "{:<18}failover phases on the slowest node, ms: {}", "", steps.join(" · "));
    }
}
