//! Compares the measured pauses and failures with each scenario's limits. Pure.

use super::analysis::RoundAnalysis;
use super::long_pauses::{LongPauses, NOTICEABLE_MS};
use crate::bench::report::{Bound, Report};
use crate::drill::observe::window::Percentiles;
use crate::drill::scenario::Scenario;
use crate::drill::scene::round::Fact;

/// Time within which every client of a killed node must have reconnected to another.
const RECONNECT_MAX_MS: f64 = 10_000.0;

/// Adds the figures and limits of one scenario over all its rounds. With more than one Cassandra server,
/// pause limits are relative to the baseline p99.
pub fn add_scenario(report: &mut Report, scenario: Scenario, (rounds, servers): (&[RoundAnalysis], u8)) {
    let (name, bounds) = (scenario.name(), scenario.bounds());
    // Several rounds may share one baseline window, which counts only once.
    let baseline = rounds.iter().filter(|analysis| analysis.round.has_quiet());
    let baseline = Percentiles::of(baseline.flat_map(|analysis| &analysis.baseline).copied());
    let pauses = pooled(rounds, |round| &round.pauses);
    let base = if servers > 1 { baseline.p99 } else { 0.0 };
    let detection_delay = rounds.iter().map(|analysis| analysis.round.suspect_after).fold(0.0, f64::max);
    let base = if scenario.is_silent() { base + detection_delay } else { base };
    let bound = |most: Option<f64>| most.map_or(Bound::None, |most| Bound::Most((base + most).round()));
    report.figure(format!("{name}: rounds"), rounds.len() as f64, "");
    if pauses.count == 0 {
        add_facts(report, &name, rounds);
        return add_phases(report, &name, rounds);
    }
    report.figure(format!("{name}: baseline, p99 of {} sessions", baseline.count), baseline.p99, "ms");
    report.figure(format!("{name}: pause, p99 of all {} sessions", pauses.count), pauses.p99, "ms");
    match scenario {
        Scenario::Stop | Scenario::ZoneStop | Scenario::CutPeers | Scenario::CutStore => {
            add_silent_node(report, scenario, (rounds, &bound))
        }
        Scenario::AddressEdge | Scenario::AddressEdgeStop | Scenario::AddressEdgeCut => {
            let edge = pooled(rounds, |round| &round.roles.edge);
            let most = bounds.edge_p99.map_or(Bound::None, Bound::Most);
            let label = format!("{name}: send to delivery, {} sessions, p99", edge.count);
            report.bounded(label, edge.p99, ("ms", most));
        }
        Scenario::AddressOwner => {
            let owner = pooled(rounds, |round| &round.roles.owner);
            let label = format!("{name}: send to delivery, {} affected sessions, p99", owner.count);
            report.bounded(label, owner.p99, ("ms", bound(bounds.p99)));
        }
        Scenario::Crowd => add_crowd(report, (&name, bound(bounds.p99)), rounds),
        Scenario::KillFollower | Scenario::KillLeader | Scenario::ZoneKill => {
            let (affected, others) =
                (pooled(rounds, |round| &round.affected), pooled(rounds, |round| &round.others));
            let label = format!("{name}: {} affected sessions, median pause", affected.count);
            report.bounded(label, affected.p50, ("ms", bound(bounds.p50)));
            let label = format!("{name}: {} affected sessions, p99 pause", affected.count);
            report.bounded(label, affected.p99, ("ms", bound(bounds.p99)));
            let most = bound(bounds.others_p99);
            let label = format!("{name}: {} unaffected sessions, p99 pause", others.count);
            report.bounded(label, others.p99, ("ms", most));
            let failed: usize = rounds.iter().map(|analysis| analysis.failed_of_others).sum();
            let none = if bounds.others_p99.is_some() { Bound::Most(0.0) } else { Bound::None };
            let label = format!("{name}: failed requests of unaffected sessions");
            report.bounded(label, failed as f64, ("", none));
        }
        _ => {
            report.bounded(format!("{name}: pause, median"), pauses.p50, ("ms", bound(bounds.p50)));
            report.bounded(format!("{name}: pause, p99"), pauses.p99, ("ms", bound(bounds.p99)));
        }
    }
    report.figure(format!("{name}: pause, max"), pauses.max, "ms");
    add_failures(report, scenario, rounds);
    add_long_pauses(report, &name, rounds);
    add_facts(report, &name, rounds);
    add_phases(report, &name, rounds);
}

/// The percentiles of one list of pauses over all rounds.
fn pooled(rounds: &[RoundAnalysis], pauses: fn(&RoundAnalysis) -> &Vec<f64>) -> Percentiles {
    Percentiles::of(rounds.iter().flat_map(pauses).copied())
}

/// Adds lost sessions, failed requests and evictions.
fn add_failures(report: &mut Report, scenario: Scenario, rounds: &[RoundAnalysis]) {
    let (name, bounds) = (scenario.name(), scenario.bounds());
    let unrecovered =
        rounds.iter().flat_map(|round| &round.pauses).filter(|pause| pause.is_infinite()).count();
    let label = format!("{name}: sessions that never recovered");
    report.bounded(label, unrecovered as f64, ("", Bound::Most(0.0)));
    let failed: usize = rounds.iter().map(RoundAnalysis::failed).sum();
    let none = |required: bool| if required { Bound::Most(0.0) } else { Bound::None };
    report.bounded(format!("{name}: failed requests"), failed as f64, ("", none(bounds.no_failure)));
    let evictions: usize = rounds.iter().map(|round| round.evictions).sum();
    report.bounded(format!("{name}: evictions proposed"), evictions as f64, ("", none(bounds.no_deposition)));
}

/// Adds the breakdown of noticeable pauses.
fn add_long_pauses(report: &mut Report, name: &str, rounds: &[RoundAnalysis]) {
    let long = rounds.iter().fold(LongPauses::default(), |long, analysis| long.merge(analysis.long));
    report.figure(format!("{name}: pauses over {NOTICEABLE_MS} ms"), long.count as f64, "");
    if long.count > 0 {
        let share = |of: f64| 100.0 * of / long.total;
        let label = format!("{name}: share of pause time before the client sent");
        report.figure(label, share(long.before_send), "%");
        let label = format!("{name}: share of pause time spent waiting for a CPU");
        report.figure(label, share(long.cpu_wait), "%");
    }
}

/// Adds the figures for the failure of a node with many clients.
fn add_crowd(report: &mut Report, (name, most): (&str, Bound), rounds: &[RoundAnalysis]) {
    let affected = pooled(rounds, |round| &round.affected);
    let label = format!("{name}: {} affected sessions that send, p99 pause", affected.count);
    report.bounded(label, affected.p99, ("ms", most));
    let returned: usize = rounds.iter().map(|analysis| analysis.reconnects.returned).sum();
    let clients: usize = rounds.iter().map(|analysis| analysis.reconnects.clients).sum();
    let label = format!("{name}: clients not reconnected, of {clients}");
    report.bounded(label, (clients - returned) as f64, ("", Bound::Most(0.0)));
    let last = rounds.iter().map(|analysis| analysis.reconnects.last_ms).fold(0.0, f64::max);
    let label = format!("{name}: last client reconnected after");
    report.bounded(label, last, ("ms", Bound::Most(RECONNECT_MAX_MS)));
}

/// Adds the figures for a node that stops responding. Sessions that only changed owner are reported
/// separately from those whose clients had to detect the dead connection.
fn add_silent_node(
    report: &mut Report,
    scenario: Scenario,
    (rounds, bound): (&[RoundAnalysis], &dyn Fn(Option<f64>) -> Bound),
) {
    let (name, bounds) = (scenario.name(), scenario.bounds());
    let (owner, edge) =
        (pooled(rounds, |round| &round.roles.owner), pooled(rounds, |round| &round.roles.edge));
    let label = format!("{name}: {} sessions whose owner failed, p99 pause", owner.count);
    report.bounded(label, owner.p99, ("ms", bound(bounds.p99)));
    let most = bounds.edge_p99.map_or(Bound::None, Bound::Most);
    let label = format!("{name}: {} sessions whose connection failed, p99 pause", edge.count);
    report.bounded(label, edge.p99, ("ms", most));
    let others = pooled(rounds, |round| &round.roles.others);
    report.figure(format!("{name}: {} other sessions, p99 pause", others.count), others.p99, "ms");
    let rejoined = rounds.iter().filter(|analysis| analysis.rejoined.is_some()).count();
    let all = Bound::Least(rounds.len() as f64);
    report.bounded(format!("{name}: frozen nodes that rejoined"), rejoined as f64, ("", all));
}

/// Adds the scenario's own figures, each with its worst value over all rounds.
fn add_facts(report: &mut Report, name: &str, rounds: &[RoundAnalysis]) {
    let mut worst = std::collections::BTreeMap::<&str, &Fact>::new();
    for fact in rounds.iter().flat_map(|analysis| &analysis.round.facts) {
        let current = worst.entry(&fact.name).or_insert(fact);
        let is_worse = match fact.bound {
            Bound::Least(_) => fact.value < current.value,
            Bound::Most(_) | Bound::None => fact.value > current.value,
        };
        if is_worse {
            *current = fact;
        }
    }
    for fact in worst.into_values() {
        report.bounded(format!("{name}: {}", fact.name), fact.value, (fact.unit, fact.bound));
    }
}

/// Adds the duration of each takeover phase.
fn add_phases(report: &mut Report, name: &str, rounds: &[RoundAnalysis]) {
    let mut add_phase = |label: &str, of: &dyn Fn(&RoundAnalysis) -> Option<f64>| {
        let times = Percentiles::of(rounds.iter().filter_map(of));
        if times.count > 0 {
            report.figure(format!("{name}: {label}, median"), times.p50, "ms");
            report.figure(format!("{name}: {label}, max"), times.max, "ms");
        }
    };
    add_phase("to the first eviction proposal", &|analysis| Some(analysis.proposed.as_ref()?.0));
    add_phase("to the map change", &|analysis| analysis.since_fault(analysis.round.map_changed));
    add_phase("to the first acknowledgement on a moved shard", &|analysis| analysis.first_moved_ack);
    add_phase("to the first delayed acknowledgement", &|analysis| Some(analysis.delayed_acks?.0));
    add_phase("to workers for all shards", &|analysis| analysis.since_fault(analysis.round.served));
    add_phase("to the last delayed acknowledgement", &|analysis| Some(analysis.delayed_acks?.1));
    let mut measured = std::collections::BTreeMap::<&str, f64>::new();
    for (line, increase) in rounds.iter().flat_map(|analysis| &analysis.round.phases) {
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
    use crate::drill::observe::history::{Failure, History};
    use crate::drill::observe::logs::{EVICTION_PROPOSED, Entry, JOINED};
    use crate::drill::observe::owners::Owners;
    use crate::drill::observe::window::{Message, Span, UnixMicros};
    use crate::drill::scene::round::Round;

    fn round(scenario: Scenario) -> Round {
        let owners = json!({ "shards": [{ "shard": 0, "owner": "n2" }, { "shard": 1, "owner": "n1" }] });
        let baseline = Span { from: 0, to: 1_000_000 };
        let fault = Span { from: 1_000_000, to: 2_000_000 };
        let round = Round::new((scenario, 1), vec![2], (baseline, baseline.to));
        let owners = Owners::parse(&owners).expect("a map");
        let (map_changed, served) = (Some(1_020_000), Some(1_050_000));
        // The clients of sessions 1 and 4 are connected to node 2.
        let homes = vec![2, 1, 3];
        Round { owners, homes, fault, map_changed, served, settled: 3_000_000, suspect_after: 500.0, ..round }
    }

    fn message(session: u32, scheduled: UnixMicros, pause: UnixMicros) -> Message {
        Message { session, scheduled, first_sent: scheduled, acknowledged: Some(scheduled + pause) }
    }

    fn analysis(scenario: Scenario, pause: UnixMicros) -> RoundAnalysis {
        // Node 2 owns shard 0, and with it session 5, and dies. Sessions 1, 3 and 4 reconnect.
        let mut messages: Vec<Message> = (2..=5).map(|at| message(at, 1_002_000, 3_000)).collect();
        messages.extend([message(1, 500_000, 4_000), message(1, 1_001_000, pause)]);
        let failure = |at| Failure { session: 1, at, reason: "no answer".to_owned() };
        let history = History {
            messages,
            failures: vec![failure(900_000), failure(1_001_000)],
            reconnections: vec![(1, 1_100_000), (3, 1_100_000), (4, 1_100_000)],
            shards: HashMap::from([(1, 1), (2, 1), (5, 0)]),
            deliveries: Vec::new(),
        };
        let entry = |at, node, message: &str| Entry {
            at,
            node,
            message: message.to_owned(),
            peer: "n2".to_owned(),
            reason: "port_closed".to_owned(),
        };
        let entries = [
            entry(1_010_000, 1, EVICTION_PROPOSED),
            entry(1_011_000, 3, EVICTION_PROPOSED),
            entry(2_500_000, 2, JOINED),
        ];
        RoundAnalysis::of(&round(scenario), (&history, &entries), &CpuPressure::default())
    }

    #[test]
    fn a_round_is_analyzed_by_its_windows() {
        let found = analysis(Scenario::KillFollower, 90_000);
        assert_eq!(
            (found.baseline, found.kept_connection, found.reconnected),
            (vec![4.0], vec![3.0, 3.0], vec![90.0, 3.0, 3.0])
        );
        assert_eq!((found.affected, found.others), (vec![90.0, 3.0, 3.0, 3.0], vec![3.0]));
        assert_eq!((found.failed_of_others, found.first_moved_ack), (0, None));
        assert_eq!(found.proposed, Some((10.0, "port_closed".to_owned())));
        assert_eq!(found.failures, [("no answer".to_owned(), 1)]);
        assert_eq!(
            (found.evictions, found.delayed_acks, found.rejoined),
            (1, Some((91.0, 91.0)), Some(1_500.0))
        );
    }

    fn is_missed(scenario: Scenario, pause: UnixMicros, servers: u8) -> bool {
        let mut report = Report::new("test");
        add_scenario(&mut report, scenario, (&[analysis(scenario, pause)], servers));
        report.is_missed()
    }

    #[test]
    fn pauses_are_compared_with_the_limits() {
        assert!(!is_missed(Scenario::KillFollower, 499_000, 1));
        assert!(is_missed(Scenario::KillFollower, 502_000, 1));
        assert!(!is_missed(Scenario::KillFollower, 502_000, 3));
        assert!(!is_missed(Scenario::KillLeader, 502_000, 1));
        assert!(!is_missed(Scenario::Stop, 4_900_000, 1));
        assert!(is_missed(Scenario::Stop, 5_100_000, 1));
    }

    #[test]
    fn a_rolling_restart_allows_no_failed_request() {
        assert!(is_missed(Scenario::Rolling, 10_000, 1));
    }
}
