//! A benchmark's results: figures with a value, a unit and an optional bound.

use std::fmt::{self, Write as _};
use std::path::Path;

use anyhow::Context as _;
use serde_json::json;

#[derive(Clone, Copy, Debug)]
pub enum Bound {
    None,
    AtLeast(f64),
    AtMost(f64),
}

#[derive(Debug)]
struct Figure {
    name: String,
    value: f64,
    unit: &'static str,
    bound: Bound,
    range: Option<[f64; 2]>,
    /// Whether the summary always shows this value. Other values appear only if they miss their bounds.
    is_headline: bool,
}

#[derive(Debug)]
pub struct Report {
    name: &'static str,
    notes: Vec<String>,
    figures: Vec<Figure>,
}

impl Report {
    pub const fn new(name: &'static str) -> Self {
        Self { name, notes: Vec::new(), figures: Vec::new() }
    }

    /// Adds and prints a note that is needed to interpret the figures.
    pub fn note(&mut self, note: impl Into<String>) {
        let note = note.into();
        eprintln!("--- {note}");
        self.notes.push(note);
    }

    /// Adds a figure that only the verbose summary shows.
    pub fn figure(&mut self, name: impl Into<String>, value: f64, unit: &'static str) {
        let name = name.into();
        self.figures.push(Figure { name, value, unit, bound: Bound::None, range: None, is_headline: false });
    }

    /// Adds a figure that has no bound and appears in the summary.
    pub fn headline(&mut self, name: impl Into<String>, value: f64, unit: &'static str) {
        self.bounded(name, value, unit, Bound::None);
    }

    /// Adds a figure with a bound. A figure with an empty `unit`, such as a count, appears in the summary
    /// only if the figure misses its bound.
    pub fn bounded(&mut self, name: impl Into<String>, value: f64, unit: &'static str, bound: Bound) {
        let name = name.into();
        self.figures.push(Figure { name, value, unit, bound, range: None, is_headline: !unit.is_empty() });
    }

    /// Adds the result of [`paired_ratios`]. The bound applies to the median.
    pub fn ratio(&mut self, name: impl Into<String>, [min, value, max]: [f64; 3], bound: Bound) {
        let (name, range) = (name.into(), Some([min, max]));
        self.figures.push(Figure { name, value, unit: "ratio", bound, range, is_headline: true });
    }

    pub fn has_missed_bound(&self) -> bool {
        self.figures.iter().any(|line| !line.meets_bound())
    }

    /// Writes every figure to `NAME.json` in a folder, and prints the summary.
    pub fn finish(&self, folder: &Path, verbose: bool) -> anyhow::Result<()> {
        print!("{}", self.summary(verbose));
        let figures: Vec<_> = self.figures.iter().map(Figure::json).collect();
        let report = json!({ "bench": self.name, "notes": self.notes, "figures": figures });
        let path = folder.join(format!("{}.json", self.name));
        std::fs::write(&path, format!("{report:#}\n"))
            .with_context(|| format!("cannot write {}", path.display()))?;
        eprintln!("all figures: {}", path.display());
        Ok(())
    }

    /// Formats the summary: the notes, the headline figures, every figure that missed its bound, and the
    /// overall result. If `verbose` is set, all figures are included.
    fn summary(&self, verbose: bool) -> String {
        let mut text = format!("\n{} summary\n", self.name);
        // Writing to a String does not fail.
        for note in &self.notes {
            let _ = writeln!(text, "  {note}");
        }
        for line in self.figures.iter().filter(|line| verbose || line.is_headline || !line.meets_bound()) {
            let _ = writeln!(text, "  {line}");
        }
        let limits = self.figures.iter().filter(|line| !matches!(line.bound, Bound::None));
        let met = limits.clone().filter(|line| line.meets_bound()).count();
        let all = limits.count();
        let result = if met == all { "passed" } else { "FAILED" };
        let _ = writeln!(text, "{}: {result}, {met} of {all} limits met", self.name);
        text
    }
}

impl Figure {
    fn meets_bound(&self) -> bool {
        match self.bound {
            Bound::None => true,
            Bound::AtLeast(min) => self.value >= min,
            Bound::AtMost(max) => self.value <= max,
        }
    }

    fn json(&self) -> serde_json::Value {
        let mut line = json!({ "name": self.name, "value": self.value, "unit": self.unit });
        if let Some(range) = self.range {
            line["range"] = json!(range);
        }
        match self.bound {
            Bound::None => {}
            Bound::AtLeast(min) => line["at_least"] = json!(min),
            Bound::AtMost(max) => line["at_most"] = json!(max),
        }
        line
    }
}

impl fmt::Display for Figure {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let digits = if self.value.abs() >= 100.0 || self.value.fract() == 0.0 { 0 } else { 2 };
        write!(f, "{:<60} {:>10.digits$} {:<6}", self.name, self.value, self.unit)?;
        if let Some([min, max]) = self.range {
            write!(f, " ({min:.2} to {max:.2})")?;
        }
        let verdict = if self.meets_bound() { "ok" } else { "MISSED" };
        match self.bound {
            Bound::None => Ok(()),
            Bound::AtLeast(least) => write!(f, " at least {}: {verdict}", round_for_display(least)),
            Bound::AtMost(most) => write!(f, " at most {}: {verdict}", round_for_display(most)),
        }
    }
}

/// Rounds a bound to two decimals for display, because many bounds are computed and have long fractions.
fn round_for_display(bound: f64) -> f64 {
    (bound * 100.0).round() / 100.0
}

/// The median, or NaN if there are no values.
pub fn median(values: &[f64]) -> f64 {
    let mut sorted = values.to_vec();
    sorted.sort_unstable_by(f64::total_cmp);
    sorted.get(sorted.len() / 2).copied().unwrap_or(f64::NAN)
}

pub fn min_median_max(values: &[f64]) -> [f64; 3] {
    let extreme = |pick: fn(f64, f64) -> f64| values.iter().copied().fold(f64::NAN, pick);
    [extreme(f64::min), median(values), extreme(f64::max)]
}

/// The minimum, median and maximum of the ratios within each round. The machine's speed drifts, so values of
/// different rounds are not comparable. A round with a NaN is ignored.
pub fn paired_ratios<T>(ours: &[T], theirs: &[T], figure: impl Fn(&T) -> f64) -> [f64; 3] {
    assert_eq!(ours.len(), theirs.len(), "both sides must have the same number of rounds");
    let ratios = ours.iter().zip(theirs).map(|(ours, theirs)| figure(ours) / figure(theirs));
    min_median_max(&ratios.filter(|ratio| !ratio.is_nan()).collect::<Vec<_>>())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_limit_applies_to_the_median_of_the_ratios_paired_by_round() {
        // The ratio of the two medians is 2.02.
        let ratios = paired_ratios(&[158.0, 404.0, 700.0], &[100.0, 200.0, 400.0], |rate| *rate);
        assert_eq!(ratios, [1.58, 1.75, 2.02]);
        let mut report = Report::new("test");
        report.ratio("rate", ratios, Bound::AtLeast(2.0));
        assert!(report.summary(false).contains("1.75 ratio  (1.58 to 2.02) at least 2: MISSED"));
        assert_eq!(paired_ratios(&[1.0, 6.0], &[f64::NAN, 2.0], |rate| *rate), [3.0; 3]);
    }

    #[test]
    fn a_missed_bound_is_reported_and_rounded() {
        let mut report = Report::new("test");
        report.bounded("rate", 0.8, "", Bound::AtLeast(0.75));
        report.bounded("time", 3.5, "ms", Bound::AtMost(3.0 * 1.1));
        assert!(report.has_missed_bound());
        let lines: Vec<_> = report.summary(true).lines().map(str::to_owned).collect();
        assert!(lines[2].ends_with(" at least 0.75: ok"), "{lines:?}");
        assert!(lines[3].ends_with(" at most 3.3: MISSED"), "{lines:?}");
    }

    #[test]
    fn the_summary_contains_headlines_missed_bounds_and_the_result() {
        let mut report = Report::new("test");
        report.headline("throughput", 9.0, "1/s");
        report.figure("detail", 1.0, "ms");
        report.bounded("errors", 0.0, "", Bound::AtMost(0.0));
        assert!(report.summary(false).ends_with("test: passed, 1 of 1 limits met\n"));
        report.bounded("lost", 1.0, "", Bound::AtMost(0.0));
        let names = ["throughput", "detail", "errors", "lost"];
        assert_eq!(names.map(|name| report.summary(false).contains(name)), [true, false, false, true]);
        assert_eq!(names.map(|name| report.summary(true).contains(name)), [true; 4]);
        assert!(report.summary(false).ends_with("test: FAILED, 1 of 2 limits met\n"));
    }
}
