//! What a drill has found, for people at a terminal, for programs, and as a page. Never judges.

mod page;
mod table;

use std::path::Path;
use std::process::ExitCode;

use anyhow::{Context as _, Result};
use holdfast_pauses::history::History;
use holdfast_pauses::window::Percentiles;
use serde_json::{Value, json};

use super::noticed::{Finding, Noticed};

/// Everything that a drill has found.
#[derive(Debug, Default)]
pub struct Report {
    /// When it began, as RFC 3339.
    pub began: String,
    /// All rounds.
    pub rounds: Vec<Noticed>,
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

fn round(noticed: &Noticed) -> Value {
    let round = &noticed.round;
    let spread = |values: &[f64]| {
        let spread = Percentiles::of(values.iter().copied());
        json!({ "conversations": spread.count, "p50": spread.p50, "p99": spread.p99, "max": spread.max })
    };
    json!({
        "scenario": round.scenario.name(), "number": round.number, "victims": round.victims,
        "began_unix_us": round.fault.from, "settled_ms": after(noticed),
        "steps_ms": round.steps.iter().cloned().collect::<std::collections::BTreeMap<_, _>>(),
        "pause_ms": { "quiet": spread(&noticed.quiet), "hit": spread(&noticed.hit), "others": spread(&noticed.others) },
        "failed_requests": noticed.failed,
    })
}

/// Milliseconds until all was well again.
fn after(noticed: &Noticed) -> f64 {
    noticed.round.settled.saturating_sub(noticed.round.fault.from) as f64 / 1e3
}

#[cfg(test)]
mod tests {
    use holdfast_pauses::window::{Message, Span};

    use super::super::round::Round;
    use super::super::scenario::Scenario;
    use super::*;

    fn report() -> Report {
        let round = Round {
            scenario: Scenario::Kill,
            number: 1,
            victims: vec!["n<2>".into()],
            quiet: Span { from: 0, to: 1 },
            fault: Span { from: 1_000_000, to: 2_000_000 },
            settled: 4_500_000,
            owners: Vec::new(),
            suspected: 0.0,
            steps: vec![("found".into(), 3.0), ("deposed".into(), 9.0)],
        };
        let pauses = |pause| vec![pause];
        let rounds = vec![Noticed {
            round,
            quiet: pauses(4.0),
            hit: pauses(120.0),
            others: pauses(f64::INFINITY),
            failed: 2,
        }];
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
