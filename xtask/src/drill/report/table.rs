//! The figures of each round, as a text table and as JSON.

use std::collections::BTreeMap;
use std::fmt::Write as _;

use holdfast_drill_analysis::impact::{Group, pooled_baseline};
use serde_json::{Value, json};

use super::analysis::RoundAnalysis;
use crate::drill::observe::window::Percentiles;

pub fn text<'a>(rounds: impl Iterator<Item = &'a RoundAnalysis>) -> String {
    let mut table = format!(
        "\n{:<17} {:>3} {:<6} | {:>14} | {:>20} {:>20} {:>20} | {:>6} | {:>8} {:>8} {:>8} {:>8} {:>8} | {:>8}\n",
        "scenario",
        "no.",
        "nodes",
        "baseline ms",
        "owner ms",
        "edge ms",
        "others ms",
        "failed",
        "proposed",
        "map",
        "first",
        "workers",
        "last",
        "settled"
    );
    for analysis in rounds {
        let RoundAnalysis { round, impact, .. } = analysis;
        let victims: Vec<String> = round.victims.iter().map(u8::to_string).collect();
        let number = |value: Option<f64>| value.map_or_else(|| "-".to_owned(), |value| format!("{value:.0}"));
        // Writing to a `String` cannot fail.
        let _ = writeln!(
            table,
            "{:<17} {:>3} {:<6} | {:>14} | {:>20} {:>20} {:>20} | {:>6} | {:>8} {:>8} {:>8} {:>8} {:>8} | {:>8}",
            round.scenario.name(),
            round.number,
            victims.join(","),
            pooled_baseline(&[impact]),
            impact.percentiles(Group::OwnerFailed),
            impact.percentiles(Group::ClientNodeFailed),
            impact.percentiles(Group::Unaffected),
            impact.failures(Group::All).count(),
            number(analysis.first_proposal.as_ref().map(|(at, _)| *at)),
            number(analysis.ms_since_fault(round.map_changed_at)),
            number(analysis.delayed_acks_ms.map(|(first, _)| first)),
            number(analysis.ms_since_fault(round.served_at)),
            number(analysis.delayed_acks_ms.map(|(_, last)| last)),
            number(analysis.ms_since_fault(Some(round.settled_at))),
        );
        for measurement in &round.measurements {
            let _ = writeln!(
                table,
                "{:<28} {}: {:.0} {}",
                "", measurement.name, measurement.value, measurement.unit
            );
        }
    }
    table.push_str(
        "Pauses are median/p99/max. owner: sessions owned by the failed node, with clients elsewhere. \
         edge: sessions\nwith clients on it. The last six columns are milliseconds from the fault to: the \
         first eviction proposal,\nthe map change, the first delayed acknowledgement, workers for all \
         shards, the last delayed\nacknowledgement, and full recovery.\n",
    );
    table
}

/// An array with one object per round. Infinite values become `null`.
pub fn json<'a>(rounds: impl Iterator<Item = &'a RoundAnalysis>) -> Value {
    let percentiles = |Percentiles { count, p50, p99, max }| json!({ "sessions": count, "p50": p50, "p99": p99, "max": max });
    let round_json = |analysis: &RoundAnalysis| {
        let RoundAnalysis { round, impact, .. } = analysis;
        let pauses = |group| percentiles(impact.percentiles(group));
        let mut failures = BTreeMap::<&str, usize>::new();
        impact.failures(Group::All).for_each(|reason| *failures.entry(reason).or_default() += 1);
        let failures = failures.iter().map(|(why, count)| json!({ "why": why, "count": count }));
        json!({
            "scenario": round.scenario.name(), "number": round.number, "victims": round.victims,
            "at_unix_us": round.fault_window.from, "window_us": round.fault_window.to - round.fault_window.from,
            "its_sessions_ms": pauses(Group::Disrupted),
            "other_sessions_ms": pauses(Group::Undisrupted),
            "failed_of_others": impact.failures(Group::Undisrupted).count(), "first_taken_ms": analysis.first_moved_ack_ms,
            "quiet_ms": percentiles(pooled_baseline(&[impact])), "pause_ms": pauses(Group::All),
            "kept_connection_ms": pauses(Group::KeptConnection),
            "connected_again_ms": pauses(Group::Reconnected),
            "failures": failures.collect::<Vec<_>>(),
            "proposed_ms": analysis.first_proposal.as_ref().map(|(at, _)| at),
            "proposed_why": analysis.first_proposal.as_ref().map(|(_, reason)| reason),
            "map_changed_ms": analysis.ms_since_fault(round.map_changed_at),
            "first_held_up_ms": analysis.delayed_acks_ms.map(|(first, _)| first),
            "workers_ms": analysis.ms_since_fault(round.served_at),
            "last_held_up_ms": analysis.delayed_acks_ms.map(|(_, last)| last),
            "settled_ms": analysis.ms_since_fault(Some(round.settled_at)), "rejoined_ms": analysis.rejoined_ms,
            "reconnections": impact.reconnections, "second_connections": round.second_connections,
            "depositions": impact.fault.evictions, "suspect_after_ms": round.suspect_after_ms,
            "by_role_ms": {
                "owner": pauses(Group::OwnerFailed), "edge": pauses(Group::ClientNodeFailed),
                "others": pauses(Group::Unaffected),
            },
            "facts": round.measurements.iter().map(|fact| json!({ "name": fact.name, "value": fact.value, "unit": fact.unit })).collect::<Vec<_>>(),
            "phases": round.phase_increases,
        })
    };
    rounds.map(round_json).collect()
}
