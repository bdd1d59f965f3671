//! Compares the impact of a scenario's rounds with its limits. Pure.

use anyhow::Context as _;

use super::impact::{Group, Impact, pooled_baseline, pooled_percentiles};
use super::limits::{Check, PauseLimit, Suite, checks};
use super::window::Percentiles;

/// A measured value and its limit.
#[derive(Debug, Clone, PartialEq)]
pub struct Finding {
    /// The scenario, and what was measured.
    pub label: String,
    pub value: f64,
    pub limit: f64,
    /// The unit of both values; empty for a count.
    pub unit: &'static str,
}

impl Finding {
    /// Whether the limit was met. A value that could not be measured is NaN, and misses it.
    #[must_use]
    pub fn is_met(&self) -> bool {
        self.value <= self.limit
    }
}

/// Which limits apply, and how.
#[derive(Debug, Clone, Copy)]
pub struct Evaluator {
    pub suite: Suite,
    /// If false, the baseline counts as zero.
    pub adds_baseline: bool,
    /// Replaces each pause limit, in milliseconds above the baseline.
    pub pause_limit_ms: Option<f64>,
}

impl Evaluator {
    /// Uses the suite's limits as they are in the table.
    #[must_use]
    pub fn new(suite: Suite) -> Self {
        Self { suite, adds_baseline: true, pause_limit_ms: None }
    }

    /// The findings of a scenario over all its rounds. Without a round there are none.
    ///
    /// # Errors
    /// If the table of limits lacks the scenario.
    pub fn evaluate(&self, scenario: &str, rounds: &[&Impact]) -> anyhow::Result<Vec<Finding>> {
        let checks = checks(self.suite, scenario);
        let checks = checks.with_context(|| format!("the table of limits has no scenario {scenario}"))?;
        if rounds.is_empty() {
            return Ok(Vec::new());
        }
        let findings = checks.into_iter().filter_map(|check| self.measure(check, rounds));
        Ok(findings.map(|found| Finding { label: format!("{scenario}: {}", found.label), ..found }).collect())
    }

    fn measure(&self, check: Check, rounds: &[&Impact]) -> Option<Finding> {
        let none = |label: &str, count: &dyn Fn(&Impact) -> usize| {
            let found = rounds.iter().map(|round| count(round)).sum::<usize>() as f64;
            Some(Finding { label: label.to_owned(), value: found, limit: 0.0, unit: "" })
        };
        match check {
            Check::MedianPause(group, limit) => {
                self.pause_finding("median", |all| all.p50, group, limit, rounds)
            }
            Check::P99Pause(group, limit) => self.pause_finding("p99", |all| all.p99, group, limit, rounds),
            Check::LongestPause(group, limit) => {
                self.pause_finding("longest", |all| all.max, group, limit, rounds)
            }
            Check::SettledLatency(most) => {
                let p99 = |of: fn(&Impact) -> &[f64]| {
                    Percentiles::of(rounds.iter().flat_map(|round| of(round)).copied()).p99
                };
                let (settled, healthy) =
                    (p99(|round| &round.settled_latencies), p99(|round| &round.baseline_latencies));
                let label = format!(
                    "p99 latency after ten seconds ({settled:.1} ms) to the baseline's ({healthy:.1} ms)"
                );
                Some(Finding { label, value: settled / healthy, limit: most, unit: "times" })
            }
            Check::NoFailure(group) => {
                let of = if group == Group::All { String::new() } else { format!(" of {}", group.label()) };
                none(&format!("failed requests{of}"), &|round| round.failures(group).count())
            }
            Check::AllAcknowledged => none("conversations that never recovered", &|round| {
                round.pauses(Group::All).filter(|pause| pause.is_infinite()).count()
            }),
            Check::NoEviction => none("evictions proposed", &|round| round.fault.evictions)
                .map(|finding| Finding { unit: "nodes", ..finding }),
            Check::VictimRejoins => {
                none("nodes that did not rejoin", &|round| usize::from(!round.fault.has_rejoined))
            }
            Check::ClientsReconnect => {
                none("clients that did not reconnect", &|round| round.unreconnected_clients)
            }
            Check::LastReconnection(most) => {
                let found = worst(rounds, |round| round.last_reconnection_ms);
                Some(Finding {
                    label: "last client reconnected after".to_owned(),
                    value: found,
                    limit: most,
                    unit: "ms",
                })
            }
            Check::Reconnections(most) => {
                max_per_client("reconnections", most, rounds, |round| Some(round.reconnections))
            }
            Check::SecondConnections(most) => {
                max_per_client("second connections", most, rounds, |round| round.fault.second_connections)
            }
        }
    }

    fn pause_finding(
        &self,
        statistic: &str,
        select: fn(Percentiles) -> f64,
        group: Group,
        limit: PauseLimit,
        rounds: &[&Impact],
    ) -> Option<Finding> {
        let pauses = pooled_percentiles(rounds, group);
        // Only the takeover drill places its clients, so only there does an empty group show a broken drill.
        if pauses.count == 0 && self.suite != Suite::Takeover {
            return None;
        }
        let label = format!("{statistic} pause of {} {}", pauses.count, group.label());
        Some(Finding { label, value: select(pauses), limit: self.limit_ms(limit, rounds).ceil(), unit: "ms" })
    }

    fn limit_ms(&self, limit: PauseLimit, rounds: &[&Impact]) -> f64 {
        let baseline = pooled_baseline(rounds);
        let baseline = if self.adds_baseline && baseline.count > 0 { baseline.p99 } else { 0.0 };
        match self.pause_limit_ms.map_or(limit, PauseLimit::AboveBaseline) {
            PauseLimit::Absolute(ms) => ms,
            PauseLimit::AboveBaseline(ms) => baseline + ms,
            PauseLimit::AboveTimeout(ms) => {
                baseline + worst(rounds, |round| round.fault.heartbeat_timeout_ms) + ms
            }
        }
    }
}

fn worst(rounds: &[&Impact], value: impl Fn(&Impact) -> f64) -> f64 {
    rounds.iter().map(|round| value(round)).fold(0.0, f64::max)
}

/// The highest count per sending client; `None` if no round has the count.
fn max_per_client(
    label: &str,
    limit: f64,
    rounds: &[&Impact],
    count: fn(&Impact) -> Option<usize>,
) -> Option<Finding> {
    let clients = |round: &Impact| round.pauses(Group::All).count().max(1) as f64;
    let value =
        rounds.iter().filter_map(|round| Some(count(round)? as f64 / clients(round))).reduce(f64::max)?;
    Some(Finding { label: label.to_owned(), value, limit, unit: "per client" })
}
