//! The report in sentences, for the page and the terminal. Pure.

use clap::ValueEnum as _;
use holdfast_drill_analysis::evaluate::Finding;
use holdfast_drill_analysis::limits::{Check, PauseLimit, Suite, checks};

use super::super::canaries::MESSAGES_PER_SECOND;
use super::super::scenario::Scenario;
use super::{Load, Outcome, Report, recovery_ms};
use crate::check::Verdict;

/// What was tested, when and by whom, with a label for each fact.
pub fn facts(report: &Report) -> Vec<(&'static str, String)> {
    let subject = &report.subject;
    let releases: Vec<_> =
        subject.releases.iter().map(|(node, release)| format!("{node} (Holdfast {release})")).collect();
    let load = report.load.map(|Load { conversations, acknowledged_per_second: rate }| {
        format!("{conversations} conversations, {rate:.0} acknowledged messages per second (target: {MESSAGES_PER_SECOND})")
    });
    let facts = [
        ("Cluster", subject.cluster.clone()),
        ("Nodes", Some(releases.join(", "))),
        ("Cassandra keyspace", subject.keyspace.clone()),
        ("Replication (data center:copies)", subject.replication.clone()),
        ("Operator", subject.operator.clone()),
        ("Authenticated as", subject.authenticated_as.clone()),
        ("Period", Some(format!("{} to {}", report.began_at, report.ended_at))),
        ("Test load", load),
        ("Customers' addresses", Some(subject.urls.join(", "))),
        ("Agents' addresses", Some(subject.staff_urls.join(", "))),
        ("SHA-256 of history.jsonl", report.history_sha256.clone()),
    ];
    facts
        .into_iter()
        .map(|(label, fact)| (label, fact.unwrap_or_else(|| "not recorded".to_owned())))
        .collect()
}

/// What the result says nothing about.
pub fn untested(report: &Report) -> Vec<String> {
    let has_run = |scenario: Scenario| report.rounds.iter().any(|one| one.round.scenario == scenario);
    let mut lines = Vec::new();
    if report.subject.bypasses_load_balancer {
        lines.push("A load balancer: the test conversations connected directly to the nodes.".to_owned());
    }
    let unless = if has_run(Scenario::Custom) { ", unless the operator's command caused it" } else { "" };
    let mut store = format!("The loss of a Cassandra server or of a whole machine{unless}.");
    if report.subject.has_one_replica() {
        store.push_str(" The keyspace has one replica, so the store would not survive that.");
    }
    lines.push(store);
    let faults =
        Scenario::value_variants().iter().filter(|one| !matches!(one, Scenario::Noop | Scenario::Custom));
    let omitted: Vec<_> = faults.filter(|one| !has_run(**one)).map(|one| one.name()).collect();
    if !omitted.is_empty() {
        lines.push(format!("Scenarios that did not run: {}.", omitted.join(", ")));
    }
    lines.push("Messaging channels, email, bots, files and backups.".to_owned());
    lines
}

/// The overall result, and what happened to the messages.
pub fn result_text(report: &Report) -> String {
    let outcome = match report.outcome() {
        Outcome::Passed => "The cluster met every objective of the scenarios that ran.".to_owned(),
        Outcome::Failed => "The cluster missed at least one objective.".to_owned(),
        Outcome::Aborted => {
            format!("The drill did not finish: {}.", report.abort_reason.as_deref().unwrap_or(""))
        }
        Outcome::Inconclusive => {
            "The cluster was unhealthy before a fault, so the pauses prove nothing. Find \
                                  the cause, and repeat the drill."
                .to_owned()
        }
    };
    let unverified = || "The messages could not be verified.".to_owned();
    format!("{outcome} {}", report.verdict.as_ref().map_or_else(unverified, messages_text))
}

fn messages_text(verdict: &Verdict) -> String {
    let violations = [
        (verdict.lost, "lost"),
        (verdict.duplicated, "duplicated"),
        (verdict.reordered, "out of order"),
        (verdict.changed, "changed"),
        (verdict.exposed, "shown to the wrong audience"),
        (verdict.phantoms, "that should not exist"),
        (verdict.unknown_outcomes, "without a response"),
        (verdict.over_capacity + verdict.late_timers + verdict.two_owners, "of routing or ownership"),
    ];
    let found =
        violations.iter().filter(|(count, _)| *count > 0).map(|(count, label)| format!("{count} {label}"));
    let found = found.chain(verdict.missed_thresholds()).collect::<Vec<_>>().join(", ");
    let violations = if found.is_empty() {
        "None was lost, duplicated, reordered, changed or shown to the wrong audience".to_owned()
    } else {
        format!("Violations: {found}")
    };
    let Verdict { sent: typed, acknowledged, delivered, .. } = verdict;
    format!(
        "Of {typed} test messages, {acknowledged} were acknowledged and {delivered} delivered. {violations}."
    )
}

/// A scenario's objective, baseline, rounds and measurements.
pub fn scenario_text(report: &Report, scenario: Scenario) -> Vec<String> {
    let checks = checks(Suite::Operator, &scenario.name()).into_iter().flatten();
    let objectives: String = checks.filter_map(|check| objective(check, report.pause_limit_ms)).collect();
    let source = if report.pause_limit_ms.is_some() { "set by the operator" } else { "Holdfast's default" };
    let mut lines =
        vec![format!("Objective ({source}): every message arrives once and in order{objectives}.")];
    let baseline = report.baseline_p99(scenario);
    let limit = report.baseline_limit();
    lines.push(if baseline.is_finite() {
        let health = if report.is_healthy(scenario) { "healthy (at most" } else { "unhealthy (above" };
        format!(
            "Before the fault, the p99 pause was {baseline:.0} ms. This baseline is {health} {limit:.0} ms)."
        )
    } else {
        "No baseline could be measured.".to_owned()
    });
    for measured in report.rounds.iter().filter(|measured| measured.round.scenario == scenario) {
        let round = &measured.round;
        let target = if round.victims.is_empty() { "no node".to_owned() } else { round.victims.join(", ") };
        let number = round.number;
        let seconds = recovery_ms(measured) / 1e3;
        lines.push(format!(
            "Round {number} targeted {target}. All nodes were in service after {seconds:.1} s."
        ));
    }
    lines.extend(report.findings_of(scenario).map(|(label, finding)| {
        let Finding { value, limit: most, unit, .. } = finding;
        let side = if finding.is_met() { "within" } else { "ABOVE" };
        let text = format!("The {label} came to {value:.0} {unit}");
        format!("{}, {side} the limit of {}.", text.trim_end(), format!("{most:.0} {unit}").trim_end())
    }));
    lines
}

fn objective(check: Check, limit_ms: Option<f64>) -> Option<String> {
    let Check::P99Pause(group, limit) = check else {
        return matches!(check, Check::NoFailure(_)).then(|| "; no request fails".to_owned());
    };
    let limit = match limit_ms.map_or(limit, PauseLimit::AboveBaseline) {
        PauseLimit::Absolute(ms) => format!("{ms} ms"),
        PauseLimit::AboveBaseline(ms) => format!("{ms} ms plus the baseline"),
        PauseLimit::AboveTimeout(ms) => format!("{ms} ms plus the baseline and the heartbeat timeout"),
    };
    Some(format!("; the p99 pause of {} is at most {limit}", group.label()))
}
