//! Each round as a line for people, and as JSON for programs. Never judges.

use std::fmt::Write as _;

use serde_json::{Value, json};

use super::noticed::Noticed;
use crate::drill::seen::window::Spread;

/// A table with a line for each round.
pub fn text<'a>(rounds: impl Iterator<Item = &'a Noticed>) -> String {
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
    for noticed in rounds {
        let round = &noticed.round;
        let victims: Vec<String> = round.victims.iter().map(u8::to_string).collect();
        let number = |value: Option<f64>| value.map_or_else(|| "-".to_owned(), |value| format!("{value:.0}"));
        // Writing to a String does not fail.
        let _ = writeln!(
            table,
            "{:<17} {:>3} {:<6} | {:>14} | {:>20} {:>20} {:>20} | {:>6} | {:>8} {:>8} {:>8} {:>8} {:>8} | {:>8}",
            round.scenario.name(),
            round.number,
            victims.join(","),
            Spread::of(noticed.quiet.iter().copied()),
            Spread::of(noticed.roles.owner.iter().copied()),
            Spread::of(noticed.roles.edge.iter().copied()),
            Spread::of(noticed.roles.others.iter().copied()),
            noticed.failed(),
            number(noticed.proposed.as_ref().map(|(at, _)| *at)),
            number(noticed.after(round.map_changed)),
            number(noticed.held_up.map(|(first, _)| first)),
            number(noticed.after(round.served)),
            number(noticed.held_up.map(|(_, last)| last)),
            number(noticed.after(Some(round.settled))),
        );
        for fact in &round.facts {
            let _ = writeln!(table, "{:<28} {}: {:.0} {}", "", fact.name, fact.value, fact.unit);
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

/// The same for programs. A value without end is null.
pub fn json<'a>(rounds: impl Iterator<Item = &'a Noticed>) -> Value {
    let spread = |values: &[f64]| {
        let spread = Spread::of(values.iter().copied());
        json!({ "sessions": spread.count, "p50": spread.p50, "p99": spread.p99, "max": spread.max })
    };
    let one = |noticed: &Noticed| {
        let round = &noticed.round;
        json!({
            "scenario": round.scenario.name(), "number": round.number, "victims": round.victims,
            "at_unix_us": round.fault.from, "window_us": round.fault.to - round.fault.from,
            "its_sessions_ms": spread(&noticed.hit), "other_sessions_ms": spread(&noticed.others),
            "failed_of_others": noticed.failed_of_others, "first_taken_ms": noticed.first_taken,
            "quiet_ms": spread(&noticed.quiet), "pause_ms": spread(&noticed.pauses),
            "kept_connection_ms": spread(&noticed.kept), "connected_again_ms": spread(&noticed.lost),
            "failures": noticed.failures.iter().map(|(why, count)| json!({ "why": why, "count": count })).collect::<Vec<_>>(),
            "proposed_ms": noticed.proposed.as_ref().map(|(at, _)| at),
            "proposed_why": noticed.proposed.as_ref().map(|(_, why)| why),
            "map_changed_ms": noticed.after(round.map_changed),
            "first_held_up_ms": noticed.held_up.map(|(first, _)| first),
            "workers_ms": noticed.after(round.served),
            "last_held_up_ms": noticed.held_up.map(|(_, last)| last),
            "settled_ms": noticed.after(Some(round.settled)), "rejoined_ms": noticed.rejoined,
            "depositions": noticed.depositions, "suspect_after_ms": round.suspect_after,
            "by_role_ms": {
                "owner": spread(&noticed.roles.owner), "edge": spread(&noticed.roles.edge),
                "others": spread(&noticed.roles.others),
            },
            "facts": round.facts.iter().map(|fact| json!({ "name": fact.name, "value": fact.value, "unit": fact.unit })).collect::<Vec<_>>(),
            "phases": round.phases,
        })
    };
    rounds.map(one).collect()
}
