//! What a drill has found, for people at a terminal, for programs, and as a page. Never judges.

mod page;
mod table;

use std::path::Path;
use std::process::ExitCode;

use anyhow::{Context as _, Result};
use holdfast_pauses::evaluate::Finding;
use holdfast_pauses::history::History;
use holdfast_pauses::impact::{Fault, Group, Impact, Victims};
use holdfast_pauses::window::Percentiles;
use serde_json::{Value, json};

use super::round::Round;

/// A round and its impact on the canaries.
#[derive(Debug)]
pub struct Measured {
    pub round: Round,
    pub impact: Impact,
}

impl Measured {
    /// `homes` are the nodes that customers are assigned to in turn.
    #[must_use]
    pub fn of(round: Round, history: &History, homes: &[String]) -> Self {
        let fault = Fault {
            baseline: round.quiet,
            window: round.fault,
            victims: Victims::new(&round.victims, &round.owners, homes),
            heartbeat_timeout_ms: round.suspected,
            ..Fault::default()
        };
        Self { round, impact: Impact::of(fault, history) }
    }

    /// The pauses of the baseline, of the affected conversations and of the others.
    fn pauses(&self) -> [Percentiles; 3] {
        let Self { impact, .. } = self;
        let baseline = Percentiles::of(impact.baseline.iter().copied());
        [baseline, impact.percentiles(Group::Affected), impact.percentiles(Group::Unaffected)]
    }

    fn failed_requests(&self) -> usize {
        self.impact.failures(Group::All).count()
    }
}

/// Everything that a drill has found.
#[derive(Debug, Default)]
pub struct Report {
    /// When it began, as RFC 3339.
    pub began: String,
    /// All rounds.
    pub rounds: Vec<Measured>,
    /// What was promised, and what became of it.
    pub findings: Vec<Finding>,
    /// Whether every message is there, once and in order, and the words for it.
    pub verdict: Option<(bool, String)>,
    /// Why it was broken off, if it was.
    pub broken: Option<String>,
}

/// A drill that could not be brought to its end.
pub const BROKEN_OFF: u8 = 4;

impl Report {
    /// Whether everything was as promised.
    #[must_use]
    pub fn is_passed(&self) -> bool {
        let ok = self.verdict.as_ref().is_some_and(|(is_ok, _)| *is_ok);
        ok && self.broken.is_none() && self.findings.iter().all(Finding::holds)
    }

    /// 0 when it is passed, 1 when something was not as promised, 4 when it was broken off.
    #[must_use]
    pub fn exit_code(&self) -> ExitCode {
        match self.broken {
            Some(_) => ExitCode::from(BROKEN_OFF),
            None => ExitCode::from(u8::from(!self.is_passed())),
        }
    }

    /// Prints the summary, after the table of rounds if `verbose`. The last line is the result.
    pub fn print(&self, verbose: bool) {
        if verbose {
            print!("{}", table::rounds(self));
        }
        print!("{}", table::summary(self));
    }

    /// Writes `report.json` and `report.html` into a folder.
    ///
    /// # Errors
    /// If they cannot be written.
    pub fn write(&self, folder: &Path, history: &History) -> Result<()> {
        let files =
            [("report.json", format!("{:#}\n", self.json())), ("report.html", page::page(self, history))];
        for (name, text) in files {
            let file = folder.join(name);
            std::fs::write(&file, text).with_context(|| format!("cannot write {}", file.display()))?;
        }
        Ok(())
    }

    /// The same for programs. A pause without end is null.
    fn json(&self) -> Value {
        let findings = self.findings.iter().map(|one| {
            json!({ "what": one.what, "found": one.found, "most": one.most, "unit": one.unit, "holds": one.holds() })
        });
        json!({
            "began": self.began, "passed": self.is_passed(), "broken_off": self.broken,
            "verdict": self.verdict.as_ref().map(|(_, words)| words),
            "findings": findings.collect::<Vec<_>>(),
            "rounds": self.rounds.iter().map(round).collect::<Vec<_>>(),
        })
    }
}

fn round(measured: &Measured) -> Value {
    let round = &measured.round;
    let [quiet, hit, others] = measured.pauses().map(
        |Percentiles { count, p50, p99, max }| json!({ "conversations": count, "p50": p50, "p99": p99, "max": max }),
    );
    json!({
        "scenario": round.scenario.name(), "number": round.number, "victims": round.victims,
        "began_unix_us": round.fault.from, "settled_ms": after(measured),
        "steps_ms": round.steps.iter().cloned().collect::<std::collections::BTreeMap<_, _>>(),
        "pause_ms": { "quiet": quiet, "hit": hit, "others": others },
        "failed_requests": measured.failed_requests(),
    })
}

/// Milliseconds until all was well again.
fn after(measured: &Measured) -> f64 {
    measured.round.settled.saturating_sub(measured.round.fault.from) as f64 / 1e3
}

#[cfg(test)]
mod tests {
    use holdfast_pauses::window::{Message, Span};

    use super::super::scenario::Scenario;
    use super::*;

    fn report() -> Report {
        let round = Round {
            scenario: Scenario::Kill,
            number: 1,
            victims: vec!["n<2>".into()],
            quiet: Span { from: 0, to: 1_000_000 },
            fault: Span { from: 1_000_000, to: 2_000_000 },
            settled: 4_500_000,
            owners: Vec::new(),
            suspected: 0.0,
            steps: vec![("found".into(), 3.0), ("deposed".into(), 9.0)],
        };
        let message = |session, scheduled, acknowledged| Message {
            session,
            scheduled,
            first_sent: scheduled,
            acknowledged,
        };
        let messages = vec![
            message(1, 0, Some(4_000)),
            message(1, 1_000_000, Some(1_120_000)),
            message(2, 1_000_000, None),
        ];
        let history = History { messages, ..History::default() };
        let rounds = vec![Measured::of(round, &history, &["n<2>".into(), "n3".into()])];
        let finding = Finding { what: "kill: pause".into(), found: 120.0, most: 504.0, unit: "ms" };
        let verdict = Some((true, "verdict: ok typed=9".into()));
        Report {
            began: "2026-01-01T00:00:00Z".into(),
            rounds,
            findings: vec![finding],
            verdict,
            broken: None,
        }
    }

    #[test]
    fn people_read_what_was_done_and_what_became_of_it() {
        let text = table::rounds(&report());
        for part in ["kill", "n<2>", "120/120/120", "found 3 · deposed 9"] {
            assert!(text.contains(part), "{part}: {text}");
        }
        assert_eq!(
            table::summary(&report()),
            "\nok      kill: pause: 120 ms (limit 504 ms)\nverdict: ok typed=9\ndrill: passed\n"
        );
    }

    #[test]
    fn what_is_missed_or_broken_off_is_not_passed() {
        let mut report = report();
        report.findings[0].most = 100.0;
        assert!(!report.is_passed() && table::summary(&report).ends_with("drill: FAILED\n"));
        report.findings.clear();
        report.verdict = None;
        assert!(!report.is_passed());
    }

    #[test]
    fn a_page_holds_the_picture_and_no_markup_of_others() {
        let message = Message { session: 1, scheduled: 1, first_sent: 1, acknowledged: Some(5_000) };
        let page = page::page(&report(), &History { messages: vec![message], ..History::default() });
        assert!(page.contains("<svg") && page.contains("n&lt;2&gt;") && !page.contains("n<2>"));
        assert_eq!(report().json()["rounds"][0]["pause_ms"]["others"]["max"], Value::Null);
    }
}
