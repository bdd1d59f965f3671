//! A drill's report in three formats: text for the terminal, JSON and HTML.

pub mod files;
mod page;
mod prose;
mod subject;
mod table;
mod verdicts;

use std::collections::BTreeSet;
use std::path::Path;
use std::process::ExitCode;

use anyhow::{Context as _, Result};
use holdfast_drill_analysis::evaluate::{Evaluator, Finding};
use holdfast_drill_analysis::history::History;
use holdfast_drill_analysis::impact::{Fault, Group, Impact, Victims, pooled_baseline};
use holdfast_drill_analysis::limits::{Suite, checks};
use holdfast_drill_analysis::window::{Percentiles, fault_pauses};
use serde::Serialize;
use serde_json::{Value, json};
pub use subject::TestedCluster;
pub use verdicts::is_scenario;

use super::round::Round;
use super::scenario::Scenario;
use crate::check::Verdict;

/// A round and its impact on the canaries.
#[derive(Debug)]
pub struct MeasuredRound {
    pub round: Round,
    pub impact: Impact,
}

impl MeasuredRound {
    /// Measures a round's impact. The canary customers connect to the nodes in `homes`, in round-robin order.
    #[must_use]
    pub fn measure(round: Round, history: &History, homes: &[String]) -> Self {
        let fault = Fault {
            baseline: round.baseline_window,
            window: round.fault_window,
            victims: Victims::new(&round.victims, &round.owners, homes),
            heartbeat_timeout_ms: round.heartbeat_timeout_ms,
            ..Fault::default()
        };
        let mut impact = Impact::measure(fault, history);
        if impact.baseline_pauses.is_empty() {
            // No message was acknowledged in the baseline window before the fault. Measure the baseline from
            // the messages that were still waiting during that window.
            impact.baseline_pauses =
                fault_pauses(&history.customer_messages, round.baseline_window).into_values().collect();
        }
        Self { round, impact }
    }

    /// The pause percentiles of three groups: all conversations before the fault (the baseline), the
    /// conversations that the fault affected, and the unaffected conversations.
    fn pauses(&self) -> [Percentiles; 3] {
        let Self { impact, .. } = self;
        let baseline = Percentiles::of(impact.baseline_pauses.iter().copied());
        [baseline, impact.percentiles(Group::Affected), impact.percentiles(Group::Unaffected)]
    }

    fn failed_requests(&self) -> usize {
        self.impact.failures(Group::All).count()
    }
}

/// The load that the canaries achieved.
#[derive(Clone, Copy, Debug, Serialize)]
pub struct Load {
    conversations: usize,
    acknowledged_per_second: f64,
}

impl Load {
    /// The average load from the first send to the last acknowledgement; `None` if no message was
    /// acknowledged.
    pub fn measure(history: &History) -> Option<Self> {
        let acknowledged = history.customer_messages.iter().filter_map(|message| message.acknowledged_at);
        let first = history.customer_messages.iter().map(|message| message.first_sent_at).min()?;
        let seconds = acknowledged.clone().max()?.saturating_sub(first).max(1) as f64 / 1e6;
        let sessions: BTreeSet<_> = history.customer_messages.iter().map(|message| message.session).collect();
        Some(Self {
            conversations: sessions.len(),
            acknowledged_per_second: acknowledged.count() as f64 / seconds,
        })
    }
}

/// The results of a drill.
#[derive(Debug, Default)]
pub struct Report {
    /// When the drill began, in RFC 3339 format.
    pub began_at: String,
    pub ended_at: String,
    pub subject: TestedCluster,
    pub scenarios: Vec<Scenario>,
    /// The operator's pause limit (`--most`), in milliseconds above the baseline.
    pub pause_limit_ms: Option<f64>,
    /// The SHA-256 of the history file, if the history is complete.
    pub history_sha256: Option<String>,
    pub load: Option<Load>,
    pub rounds: Vec<MeasuredRound>,
    /// Each limit with its measured value.
    pub findings: Vec<Finding>,
    /// Whether every message was stored exactly once and in order.
    pub verdict: Option<Verdict>,
    pub abort_reason: Option<String>,
}

/// The exit code of an aborted drill.
pub const EXIT_ABORTED: u8 = 4;
/// The exit code of a drill with an unhealthy baseline: the cluster was already slow before the fault.
const EXIT_INCONCLUSIVE: u8 = 5;
/// The highest p99 pause that counts as a healthy baseline, in milliseconds. The value is the service level
/// objective for send latency.
const HEALTHY_BASELINE_MS_MAX: f64 = 500.0;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Outcome {
    Passed,
    Failed,
    Inconclusive,
    Aborted,
}

impl Outcome {
    fn label(self) -> &'static str {
        match self {
            Self::Passed => "passed",
            Self::Failed => "failed",
            Self::Inconclusive => "inconclusive",
            Self::Aborted => "aborted",
        }
    }
}

impl Report {
    /// Compares the rounds with their limits.
    pub fn evaluate(&mut self) -> Result<()> {
        let evaluator = Evaluator { pause_limit_ms: self.pause_limit_ms, ..Evaluator::new(Suite::Operator) };
        for scenario in self.scenarios.iter().filter(|_| self.verdict.is_some()) {
            let findings = evaluator.evaluate(&scenario.name(), &self.impacts(*scenario))?;
            self.findings.extend(findings);
        }
        Ok(())
    }

    fn impacts(&self, scenario: Scenario) -> Vec<&Impact> {
        self.rounds.iter().filter(|one| one.round.scenario == scenario).map(|one| &one.impact).collect()
    }

    /// Returns a scenario's findings, each with the name of the measured quantity.
    fn findings_of(&self, scenario: Scenario) -> impl Iterator<Item = (&str, &Finding)> {
        let prefix = format!("{}: ", scenario.name());
        self.findings.iter().filter_map(move |one| Some((one.label.strip_prefix(prefix.as_str())?, one)))
    }

    /// The p99 pause in a scenario's baseline window; NaN if that window had no messages.
    fn baseline_p99(&self, scenario: Scenario) -> f64 {
        pooled_baseline(&self.impacts(scenario)).p99
    }

    fn baseline_limit(&self) -> f64 {
        self.pause_limit_ms.map_or(HEALTHY_BASELINE_MS_MAX, |limit_ms| limit_ms.max(HEALTHY_BASELINE_MS_MAX))
    }

    fn is_healthy(&self, scenario: Scenario) -> bool {
        self.baseline_p99(scenario) <= self.baseline_limit()
    }

    /// Whether a scenario's result is meaningful. A scenario with limits needs a healthy baseline. A scenario
    /// without limits only verifies messages, so its baseline does not matter.
    fn is_conclusive(&self, scenario: Scenario) -> bool {
        self.is_healthy(scenario)
            || checks(Suite::Operator, &scenario.name()).into_iter().flatten().next().is_none()
    }

    fn outcome(&self) -> Outcome {
        self.outcome_of(&self.scenarios)
    }

    /// Decides the result of some scenarios. A lost message fails all of them, even if a baseline is
    /// unhealthy. An exceeded limit fails only a scenario with a healthy baseline.
    fn outcome_of(&self, scenarios: &[Scenario]) -> Outcome {
        let has_missed = |one: &Scenario| {
            self.is_healthy(*one) && self.findings_of(*one).any(|(_, found)| !found.is_met())
        };
        if self.abort_reason.is_some() {
            Outcome::Aborted
        } else if !self.verdict.as_ref().is_some_and(Verdict::is_ok) || scenarios.iter().any(has_missed) {
            Outcome::Failed
        } else if scenarios.iter().all(|one| self.is_conclusive(*one)) {
            Outcome::Passed
        } else {
            Outcome::Inconclusive
        }
    }

    fn is_passed(&self) -> bool {
        self.outcome() == Outcome::Passed
    }

    /// The exit code, as listed in `holdfast drill --help`.
    pub fn exit_code(&self) -> ExitCode {
        ExitCode::from(match self.outcome() {
            Outcome::Passed => 0,
            Outcome::Failed => 1,
            Outcome::Aborted => EXIT_ABORTED,
            Outcome::Inconclusive => EXIT_INCONCLUSIVE,
        })
    }

    /// Prints the summary, whose last line is the result. With `verbose`, prints the table of rounds first.
    pub fn print(&self, verbose: bool) {
        if verbose {
            print!("{}", table::rounds_table(self));
        }
        print!("{}", table::summary(self));
    }

    /// Writes `report.json` and `report.html` into a folder.
    ///
    /// # Errors
    /// A file cannot be written.
    pub fn write(&self, folder: &Path, history: &History) -> Result<()> {
        let files = [
            ("report.json", format!("{:#}\n", self.to_json())),
            ("report.html", page::render_html(self, history)),
        ];
        for (name, text) in files {
            let file = folder.join(name);
            std::fs::write(&file, text).with_context(|| format!("cannot write {}", file.display()))?;
        }
        Ok(())
    }

    /// The report as JSON. A pause that never ended is null.
    fn to_json(&self) -> Value {
        let findings = self.findings.iter().map(|one| {
            json!({ "what": one.label, "found": one.value, "most": one.limit, "unit": one.unit, "holds": one.is_met() })
        });
        json!({
            "began": self.began_at, "passed": self.is_passed(), "broken_off": self.abort_reason,
            "verdict": self.verdict.as_ref().map(ToString::to_string),
            "result": self.outcome().label(), "summary": prose::result_text(self), "ended": self.ended_at,
            "subject": self.subject, "objective_ms": self.pause_limit_ms, "history_sha256": self.history_sha256,
            "load": self.load, "not_tested": prose::untested(self),
            "findings": findings.collect::<Vec<_>>(),
            "rounds": self.rounds.iter().map(round_json).collect::<Vec<_>>(),
        })
    }
}

fn round_json(measured: &MeasuredRound) -> Value {
    let round = &measured.round;
    let [quiet, hit, others] = measured.pauses().map(
        |Percentiles { count, p50, p99, max }| json!({ "conversations": count, "p50": p50, "p99": p99, "max": max }),
    );
    json!({
        "scenario": round.scenario.name(), "number": round.number, "victims": round.victims,
        "began_unix_us": round.fault_window.from, "settled_ms": recovery_ms(measured),
        "steps_ms": round.takeover_phases.iter().cloned().collect::<std::collections::BTreeMap<_, _>>(),
        "pause_ms": { "quiet": quiet, "hit": hit, "others": others },
        "failed_requests": measured.failed_requests(),
    })
}

fn recovery_ms(measured: &MeasuredRound) -> f64 {
    measured.round.last_unhealthy_at.saturating_sub(measured.round.fault_window.from) as f64 / 1e3
}

#[cfg(test)]
mod tests {
    use holdfast_drill_analysis::window::{MessageTiming, Span};

    use super::*;

    fn report() -> Report {
        let round = Round {
            scenario: Scenario::Kill,
            number: 1,
            victims: vec!["n<2>".into()],
            baseline_window: Span { from: 0, to: 1_000_000 },
            fault_window: Span { from: 1_000_000, to: 2_000_000 },
            last_unhealthy_at: 4_500_000,
            owners: Vec::new(),
            heartbeat_timeout_ms: 0.0,
            takeover_phases: vec![("found".into(), 3.0), ("deposed".into(), 9.0)],
        };
        let message = |session, scheduled_at, acknowledged_at| MessageTiming {
            session,
            scheduled_at,
            first_sent_at: scheduled_at,
            acknowledged_at,
        };
        let messages = vec![
            message(1, 0, Some(4_000)),
            message(1, 1_000_000, Some(1_120_000)),
            message(2, 1_000_000, None),
        ];
        let history = History { customer_messages: messages, ..History::default() };
        let rounds = vec![MeasuredRound::measure(round, &history, &["n<2>".into(), "n3".into()])];
        let finding = Finding { label: "kill: pause".into(), value: 120.0, limit: 504.0, unit: "ms" };
        let verdict = Some(Verdict { sent: 9, acknowledged: 9, delivered: 9, ..Verdict::default() });
        Report {
            began_at: "2026-01-01T00:00:00Z".into(),
            rounds,
            findings: vec![finding],
            verdict,
            scenarios: vec![Scenario::Kill],
            ..Report::default()
        }
    }

    #[test]
    fn the_text_report_has_the_rounds_limits_and_result() {
        let text = table::rounds_table(&report());
        for part in ["kill", "n<2>", "120/120/120", "found 3 · deposed 9"] {
            assert!(text.contains(part), "{part}: {text}");
        }
        let text = table::summary(&report());
        for part in [
            "at most 500 ms plus the baseline.",
            "the p99 pause was 4 ms. This baseline is healthy",
            "Of 9 test messages, 9 were acknowledged",
            "\nok      kill: pause: 120 ms (limit 504 ms)\nverdict: ok typed=9",
            "\ndrill: passed\n",
        ] {
            assert!(text.contains(part), "{part}: {text}");
        }
    }

    #[test]
    fn an_unhealthy_baseline_is_inconclusive_unless_a_message_is_lost() {
        let mut report = report();
        for baseline in [vec![], vec![f64::INFINITY], vec![1_762.0]] {
            report.rounds[0].impact.baseline_pauses = baseline;
            assert!(table::summary(&report).ends_with("drill: INCONCLUSIVE\n"));
        }
        report.pause_limit_ms = Some(2_000.0);
        assert!(report.is_passed());
        (report.pause_limit_ms, report.verdict) = (None, Some(Verdict { lost: 1, ..Verdict::default() }));
        assert_eq!(report.outcome(), Outcome::Failed);
        assert!(prose::result_text(&report).ends_with("Violations: 1 lost."));
    }

    #[test]
    fn a_scenario_without_limits_passes_on_a_slow_cluster() {
        let mut report = Report { scenarios: vec![Scenario::Custom], ..report() };
        report.rounds[0].round.scenario = Scenario::Custom;
        report.rounds[0].impact.baseline_pauses = vec![1_762.0];
        assert!(report.is_passed());
    }

    #[test]
    fn a_drill_with_an_exceeded_limit_or_without_a_verdict_does_not_pass() {
        let mut report = report();
        report.findings[0].limit = 100.0;
        assert!(!report.is_passed() && table::summary(&report).ends_with("drill: FAILED\n"));
        report.findings.clear();
        report.verdict = None;
        assert!(!report.is_passed());
    }

    #[test]
    fn the_report_has_the_measured_load_and_the_addresses() {
        let message = |n: u32| {
            let first_sent_at = u64::from(n) * 20_000;
            MessageTiming {
                session: n % 7,
                scheduled_at: 0,
                first_sent_at,
                acknowledged_at: Some(first_sent_at + 20_000),
            }
        };
        let history = History { customer_messages: (0..100).map(message).collect(), ..History::default() };
        let mut report = Report { load: Load::measure(&history), ..report() };
        report.subject.urls = vec!["http://chat.example.com".into()];
        let text = table::summary(&report);
        for part in
            ["7 conversations, 50 acknowledged messages per second", "addresses: http://chat.example.com"]
        {
            assert!(text.contains(part), "{part}: {text}");
        }
        assert!(Load::measure(&History::default()).is_none());
    }

    #[test]
    fn the_report_says_what_was_not_tested() {
        let mut report = report();
        let texts = |report: &Report| {
            [
                table::summary(report),
                page::render_html(report, &History::default()),
                report.to_json().to_string(),
            ]
        };
        report.subject.replication = Some("dc1:3".into());
        for text in texts(&report) {
            assert!(
                text.contains("loss of a Cassandra server") && text.contains("not run: kill-leader,"),
                "{text}"
            );
            assert!(!text.contains("one replica") && !text.contains("A load balancer"), "{text}");
        }
        report.subject.replication = Some("dc1:1".into());
        report.subject.bypasses_load_balancer = true;
        for text in texts(&report) {
            assert!(text.contains("one replica") && text.contains("A load balancer"), "{text}");
        }
    }

    #[test]
    fn an_aborted_drill_is_not_reported_as_failed() {
        let report = Report { abort_reason: Some("interrupted".into()), ..report() };
        assert!(table::summary(&report).ends_with("drill: ABORTED\n"));
    }

    #[test]
    fn each_scenario_that_began_gets_its_own_verdict() {
        let results = |report: &Report| -> Vec<Value> {
            report.verdicts(1).iter().map(|verdict| verdict["result"].clone()).collect()
        };
        let mut noop = report().rounds.remove(0);
        noop.round.scenario = Scenario::Noop;
        let mut report = report();
        assert_eq!(report.verdicts(1), [json!({ "scenario": "kill", "result": "passed", "pause_ms": 120 })]);
        report.scenarios.push(Scenario::Noop);
        report.rounds.push(noop);
        report.findings[0].limit = 100.0;
        assert_eq!(results(&report), ["failed", "passed"]);
        report.rounds[0].impact.baseline_pauses = vec![1_762.0];
        assert_eq!(results(&report), ["inconclusive", "passed"]);
        report.verdict = Some(Verdict { lost: 1, ..Verdict::default() });
        assert_eq!(results(&report), ["failed", "failed"]);
        report.abort_reason = Some("interrupted".into());
        assert_eq!(report.verdicts(1).iter().map(|it| &it["scenario"]).collect::<Vec<_>>(), ["noop"]);
        report.rounds.clear();
        assert_eq!(
            report.verdicts(1),
            [json!({ "scenario": "kill", "result": "aborted", "pause_ms": null })]
        );
    }

    #[test]
    fn the_html_report_has_the_chart_and_escapes_names() {
        let message =
            MessageTiming { session: 1, scheduled_at: 1, first_sent_at: 1, acknowledged_at: Some(5_000) };
        let page =
            page::render_html(&report(), &History { customer_messages: vec![message], ..History::default() });
        assert!(page.contains("<svg") && page.contains("n&lt;2&gt;") && !page.contains("n<2>"));
        assert_eq!(report().to_json()["rounds"][0]["pause_ms"]["others"]["max"], Value::Null);
    }
}
