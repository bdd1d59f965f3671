//! Adds a scenario to the report: the shared evaluator's findings, and figures that explain them. Pure.

use holdfast_drill_analysis::evaluate::{Evaluator, Finding};
use holdfast_drill_analysis::impact::{Group, Impact, pooled_baseline, pooled_percentiles};
use holdfast_drill_analysis::limits::Suite;

use super::analysis::RoundAnalysis;
use super::long_pauses::{LongPauses, NOTICEABLE_MS};
use crate::drill::observe::window::Percentiles;
use crate::drill::scenario::Scenario;
use crate::drill::scene::round::Measurement;
use crate::report::{Bound, Report};

/// Adds one scenario over all its rounds. Relative limits include the baseline only with more than one
/// Cassandra server.
pub fn add_scenario(
    report: &mut Report,
    scenario: Scenario,
    rounds: &[RoundAnalysis],
    servers: u8,
) -> anyhow::Result<()> {
    let name = scenario.name();
    let impacts: Vec<&Impact> = rounds.iter().map(|analysis| &analysis.impact).collect();
    let evaluator = Evaluator { adds_baseline: servers > 1, ..Evaluator::new(Suite::Takeover) };
    report.figure(format!("{name}: rounds"), rounds.len() as f64, "");
    add_findings(report, evaluator.evaluate(&name, &impacts)?);
    if pooled_percentiles(&impacts, Group::All).count > 0 {
        add_pauses(report, &name, &impacts);
        add_long_pauses(report, &name, rounds);
    }
    add_scenario_figures(report, &name, rounds);
    add_phases(report, &name, rounds);
    Ok(())
}

pub fn add_findings(report: &mut Report, findings: Vec<Finding>) {
    for Finding { label, value, limit, unit } in findings {
        report.bounded(label, value, unit, Bound::AtMost(limit));
    }
}

fn add_pauses(report: &mut Report, name: &str, impacts: &[&Impact]) {
    let baseline = pooled_baseline(impacts);
    let all = pooled_percentiles(impacts, Group::All);
    report.figure(format!("{name}: baseline, p99 of {} conversations", baseline.count), baseline.p99, "ms");
    report.headline(format!("{name}: pause of all {} conversations, p99", all.count), all.p99, "ms");
    for group in [Group::All, Group::Affected, Group::OwnerFailed, Group::ClientNodeFailed, Group::Unaffected]
    {
        let Percentiles { count, p50, p99, max } = pooled_percentiles(impacts, group);
        for (statistic, value) in
            [("median", p50), ("p99", p99), ("max", max)].into_iter().filter(|_| count > 0)
        {
            report.figure(format!("{name}: pause of {count} {}, {statistic}", group.label()), value, "ms");
        }
    }
    let total =
        |count: fn(&Impact) -> usize| impacts.iter().map(|impact| count(impact)).sum::<usize>() as f64;
    let failed = total(|impact| impact.failures(Group::All).count());
    report.figure(format!("{name}: failed requests, total"), failed, "");
    report.figure(
        format!("{name}: evictions proposed and withdrawals, total"),
        total(|impact| impact.fault.evictions),
        "",
    );
}

/// Adds the breakdown of noticeable pauses.
fn add_long_pauses(report: &mut Report, name: &str, rounds: &[RoundAnalysis]) {
    let long = rounds.iter().fold(LongPauses::default(), |long, analysis| long.merge(analysis.long_pauses));
    report.figure(format!("{name}: pauses over {NOTICEABLE_MS} ms"), long.count as f64, "");
    if long.count > 0 {
        let share = |of: f64| 100.0 * of / long.total_ms;
        let label = format!("{name}: share of pause time before the client sent");
        report.figure(label, share(long.before_send_ms), "%");
        let label = format!("{name}: share of pause time spent waiting for a CPU");
        report.figure(label, share(long.cpu_wait_ms), "%");
    }
}

/// Adds the scenario's own figures, each with its worst value over all rounds.
fn add_scenario_figures(report: &mut Report, name: &str, rounds: &[RoundAnalysis]) {
    let mut worst = std::collections::BTreeMap::<&str, &Measurement>::new();
    for measurement in rounds.iter().flat_map(|analysis| &analysis.round.measurements) {
        let current = worst.entry(&measurement.name).or_insert(measurement);
        let is_worse = match measurement.bound {
            Bound::AtLeast(_) => measurement.value < current.value,
            Bound::AtMost(_) | Bound::None => measurement.value > current.value,
        };
        if is_worse {
            *current = measurement;
        }
    }
    for measurement in worst.into_values() {
        report.bounded(
            format!("{name}: {}", measurement.name),
            measurement.value,
            measurement.unit,
            measurement.bound,
        );
    }
}

fn add_phases(report: &mut Report, name: &str, rounds: &[RoundAnalysis]) {
    let mut add_phase = |label: &str, of: &dyn Fn(&RoundAnalysis) -> Option<f64>| {
        let times = Percentiles::of(rounds.iter().filter_map(of));
        if times.count > 0 {
            report.figure(format!("{name}: {label}, median"), times.p50, "ms");
            report.figure(format!("{name}: {label}, max"), times.max, "ms");
        }
    };
    add_phase("to the first eviction proposal", &|analysis| Some(analysis.first_proposal.as_ref()?.0));
    add_phase("to the map change", &|analysis| analysis.ms_since_fault(analysis.round.map_changed_at));
    add_phase("to the first acknowledgement on a moved shard", &|analysis| analysis.first_moved_ack_ms);
    add_phase("to the first delayed acknowledgement", &|analysis| Some(analysis.delayed_acks_ms?.0));
    add_phase("to workers for all shards", &|analysis| analysis.ms_since_fault(analysis.round.served_at));
    add_phase("to the last delayed acknowledgement", &|analysis| Some(analysis.delayed_acks_ms?.1));
    let mut measured = std::collections::BTreeMap::<&str, f64>::new();
    for (line, increase) in rounds.iter().flat_map(|analysis| &analysis.round.phase_increases) {
        *measured.entry(line).or_default() += increase;
    }
    for (line, increase) in measured.iter().filter(|(line, _)| line.contains("_sum")) {
        let count = measured.get(line.replacen("_sum", "_count", 1).as_str()).copied().unwrap_or(0.0);
        if count > 0.0 {
            let label = format!("{name}: mean of {}", line.replacen("_sum", "", 1));
            report.figure(label, increase * 1e3 / count, "ms");
        }
    }
}

#[cfg(test)]
mod tests {
    use std::collections::HashMap;

    use serde_json::json;

    use super::*;
    use crate::drill::observe::cpu_pressure::CpuPressure;
    use crate::drill::observe::history::{FailedRequest, History};
    use crate::drill::observe::logs::{EVICTION_PROPOSED_LOG, Entry, JOINED_LOG};
    use crate::drill::observe::owners::Owners;
    use crate::drill::observe::window::{MessageTiming, Span, UnixMicros};
    use crate::drill::scene::round::Round;

    fn round(scenario: Scenario) -> Round {
        let owners = json!({ "shards": [{ "shard": 0, "owner": "n2" }, { "shard": 1, "owner": "n1" }] });
        let baseline = Span { from: 0, to: 1_000_000 };
        let fault = Span { from: 1_000_000, to: 2_000_000 };
        let round = Round::new(scenario, 1, vec![2], baseline, baseline.to);
        let owners = Owners::parse(&owners).expect("a map");
        let map_changed = Some(1_020_000);
        let served = Some(1_050_000);
        // The clients of sessions 1 and 4 are connected to node 2.
        let homes = vec![2, 1, 3];
        Round {
            owners_before: owners,
            home_nodes: homes,
            fault_window: fault,
            map_changed_at: map_changed,
            served_at: served,
            settled_at: 3_000_000,
            suspect_after_ms: 500.0,
            ..round
        }
    }

    fn message(session: u32, scheduled_at: UnixMicros, pause: UnixMicros) -> MessageTiming {
        MessageTiming {
            session,
            scheduled_at,
            first_sent_at: scheduled_at,
            acknowledged_at: Some(scheduled_at + pause),
        }
    }

    fn analysis(scenario: Scenario, pause: UnixMicros) -> RoundAnalysis {
        // Node 2 owns shard 0, and with it session 5, and dies. Sessions 1, 3 and 4 reconnect.
        let mut messages: Vec<MessageTiming> = (2..=5).map(|at| message(at, 1_002_000, 3_000)).collect();
        messages.extend([message(1, 500_000, 4_000), message(1, 1_001_000, pause)]);
        let failure = |at| FailedRequest { session: 1, at, reason: "no answer".to_owned() };
        let history = History {
            customer_messages: messages,
            failures: vec![failure(900_000), failure(1_001_000)],
            reconnections: vec![(1, 1_100_000), (3, 1_100_000), (4, 1_100_000)],
            session_shards: HashMap::from([(1, 1), (2, 1), (5, 0)]),
            deliveries: Vec::new(),
        };
        let entry = |at, node, message: &str| Entry {
            at,
            node,
            message: message.to_owned(),
            evicted_peer: "n2".to_owned(),
            reason: "port_closed".to_owned(),
        };
        let entries = [
            entry(1_010_000, 1, EVICTION_PROPOSED_LOG),
            entry(1_011_000, 3, EVICTION_PROPOSED_LOG),
            entry(2_500_000, 2, JOINED_LOG),
        ];
        RoundAnalysis::of(&round(scenario), &history, &entries, &CpuPressure::default())
    }

    #[test]
    fn a_round_is_analyzed_by_its_windows() {
        let found = analysis(Scenario::KillFollower, 90_000);
        let pauses = |group| found.impact.pauses(group).collect::<Vec<_>>();
        assert_eq!(found.impact.baseline_pauses, [4.0]);
        assert_eq!(
            (pauses(Group::Disrupted), pauses(Group::Undisrupted)),
            (vec![90.0, 3.0, 3.0, 3.0], vec![3.0])
        );
        assert_eq!(found.first_proposal, Some((10.0, "port_closed".to_owned())));
        assert_eq!(found.impact.failures(Group::All).collect::<Vec<_>>(), ["no answer"]);
        assert_eq!(
            (found.impact.fault.evictions, found.delayed_acks_ms, found.rejoined_ms),
            (1, Some((91.0, 91.0)), Some(1_500.0))
        );
    }

    fn is_missed(scenario: Scenario, pause: UnixMicros, servers: u8) -> bool {
        let mut report = Report::new("test");
        add_scenario(&mut report, scenario, &[analysis(scenario, pause)], servers).unwrap();
        report.has_missed_bound()
    }

    #[test]
    fn pauses_are_compared_with_the_limits() {
        assert!(!is_missed(Scenario::KillFollower, 50_000, 1));
        assert!(is_missed(Scenario::KillFollower, 51_000, 3));
        assert!(is_missed(Scenario::ZoneKill, 502_000, 1));
        assert!(!is_missed(Scenario::ZoneKill, 502_000, 3));
        assert!(!is_missed(Scenario::Stop, 600_000, 1));
        assert!(is_missed(Scenario::Stop, 601_000, 1));
    }

    #[test]
    fn a_rolling_restart_allows_no_failed_request() {
        assert!(is_missed(Scenario::Rolling, 10_000, 1));
    }
}
