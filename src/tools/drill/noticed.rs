//! What people noticed of each round, and whether that is what was promised. Pure.

use std::collections::BTreeMap;

use holdfast_pauses::history::History;
use holdfast_pauses::window::{Percentiles, baseline_pauses, fault_pauses};

use super::round::Round;
use super::scenario::Scenario;

/// What was noticed of one round: of each conversation its longest pause, milliseconds.
#[derive(Clone, Debug)]
pub struct Noticed {
    /// The round.
    pub round: Round,
    /// In the window before.
    pub quiet: Vec<f64>,
    /// Of those that a victim owned, or whose customer was connected to it.
    pub hit: Vec<f64>,
    /// Of all others.
    pub others: Vec<f64>,
    /// Requests that failed, for now or for good.
    pub failed: usize,
}

impl Noticed {
    /// Of a round; `homes` are the nodes that customers begin at, in turn.
    #[must_use]
    pub fn of(round: &Round, history: &History, homes: &[String]) -> Self {
        let is_victim = |node: &String| round.victims.contains(node);
        let is_hit = |session: &u32| {
            let owner = history.shards.get(session).and_then(|shard| round.owners.get(*shard)?.as_ref());
            // Sessions count from 1.
            let place = (*session as usize).wrapping_sub(1) % homes.len().max(1);
            owner.is_some_and(is_victim) || homes.get(place).is_some_and(is_victim)
        };
        let (hit, others): (BTreeMap<_, _>, BTreeMap<_, _>) = fault_pauses(&history.messages, round.fault)
            .into_iter()
            .partition(|(session, _)| is_hit(session));
        Self {
            round: round.clone(),
            quiet: baseline_pauses(&history.messages, round.quiet).into_values().collect(),
            hit: hit.into_values().collect(),
            others: others.into_values().collect(),
            failed: history.failures.iter().filter(|one| round.fault.contains(one.at)).count(),
        }
    }
}

/// Something that was promised, and what became of it.
#[derive(Clone, Debug, PartialEq)]
pub struct Finding {
    /// What.
    pub what: String,
    /// What was measured.
    pub found: f64,
    /// What was promised at most.
    pub most: f64,
    /// The unit of both.
    pub unit: &'static str,
}

impl Finding {
    /// Whether it is as promised.
    #[must_use]
    pub fn holds(&self) -> bool {
        self.found <= self.most
    }
}

/// What all rounds of a scenario come to. `most` replaces each pause that it promises.
#[must_use]
pub fn judge(scenario: Scenario, rounds: &[Noticed], most: Option<f64>) -> Vec<Finding> {
    let of = |values: fn(&Noticed) -> &Vec<f64>| Percentiles::of(rounds.iter().flat_map(values).copied());
    let (quiet, hit, others) = (of(|one| &one.quiet), of(|one| &one.hit), of(|one| &one.others));
    let suspected = rounds.iter().map(|one| one.round.suspected).fold(0.0, f64::max);
    let bounds = scenario.bounds(suspected);
    let promised = |usual: Option<f64>| usual.map(|usual| most.unwrap_or(usual));
    let beyond = if quiet.count == 0 { 0.0 } else { quiet.p99 };
    let mut findings = Vec::new();
    let mut pause = |whose: &str, spread: Percentiles, most: Option<f64>| {
        if let Some(most) = most.filter(|_| spread.count > 0) {
            let what = format!("{}: p99 pause of {} {whose} conversations", scenario.name(), spread.count);
            findings.push(Finding { what, found: spread.p99, most: (beyond + most).ceil(), unit: "ms" });
        }
    };
    pause("affected", hit, promised(bounds.hit));
    pause("unaffected", others, promised(bounds.others));
    if bounds.no_failure && !rounds.is_empty() {
        let found = rounds.iter().map(|one| one.failed).sum::<usize>() as f64;
        let what = format!("{}: failed requests", scenario.name());
        findings.push(Finding { what, found, most: 0.0, unit: "" });
    }
    findings
}

#[cfg(test)]
mod tests {
    use holdfast_pauses::history::Failure;
    use holdfast_pauses::window::{Message, Span};

    use super::*;

    fn noticed(scenario: Scenario) -> Noticed {
        let round = Round {
            scenario,
            number: 1,
            victims: vec!["n2".into()],
            quiet: Span { from: 0, to: 1_000_000 },
            fault: Span { from: 1_000_000, to: 2_000_000 },
            settled: 2_000_000,
            owners: vec![Some("n2".into()), Some("n1".into())],
            suspected: 400.0,
            steps: Vec::new(),
        };
        let message = |session, scheduled, pause| Message {
            session,
            scheduled,
            first_sent: scheduled,
            acknowledged: Some(scheduled + pause),
        };
        let history = History {
            messages: vec![
                message(1, 500_000, 4_000),
                message(1, 1_000_000, 300_000),
                message(2, 1_000_000, 80_000),
                message(3, 1_000_000, 5_000),
            ],
            failures: vec![Failure { session: 1, at: 1_500_000, reason: "moved".into() }],
            // The first is owned by the victim, the customer of the second is connected to it.
            shards: [(1, 0), (2, 1), (3, 1)].into(),
            ..History::default()
        };
        Noticed::of(&round, &history, &["n1".into(), "n2".into(), "n3".into()])
    }

    #[test]
    fn who_was_hit_is_told_from_the_others() {
        let found = noticed(Scenario::Kill);
        assert_eq!((found.quiet, found.hit, found.others), (vec![4.0], vec![300.0, 80.0], vec![5.0]));
        assert_eq!(found.failed, 1);
    }

    #[test]
    fn a_promise_counts_from_a_quiet_day() {
        let judged = |scenario, most| judge(scenario, &[noticed(scenario)], most);
        let findings = judged(Scenario::Kill, None);
        assert_eq!((findings.len(), findings[0].found, findings[0].most), (1, 300.0, 504.0));
        assert!(findings[0].holds() && !judged(Scenario::Kill, Some(295.0))[0].holds());
        let missed: Vec<bool> = judged(Scenario::Drain, None).iter().map(Finding::holds).collect();
        assert_eq!(missed, [false, true, false]);
        assert!(judged(Scenario::Noop, None).is_empty());
        assert!(judge(Scenario::Drain, &[], None).is_empty(), "what was not done has not held");
    }
}
