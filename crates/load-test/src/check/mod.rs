//! `holdfast check`: verifies a load run's history against `docs/promises.md`, offline and in linear time. It
//! compares the responses and live events that clients received with the transcripts that they read at the
//! end.
//!
//! | Count | Violation |
//! |---|---|
//! | lost | Acknowledged, but missing from a transcript, or no transcript could be read |
//! | duplicated | Stored twice, acknowledged with two seqs, or delivered twice on one connection |
//! | reordered | Stored before an earlier message of its sender, or delivered out of order or after a gap |
//! | changed | The text, type or party differs from the request or the transcript |
//! | ghosts | Delivered but not stored, or permanently rejected but stored |
//! | unknown | No final response. This breaks no guarantee, but makes the run inconclusive |
//! | exposed | A staff-only event reached a customer (P7), or a sensitive value was not masked (P8) |
//! | overloaded | An agent exceeded their capacity (P9) |
//! | late | An offer or idle timeout fired later than `--latest` allows (P6) |
//! | two_owners | Two nodes owned one shard in one epoch (P5) |
//!
//! A message is *earlier* if it was acknowledged before the other was sent, or was sent before it on the same
//! WebSocket. The checker keeps only digests of texts, so millions of messages fit in memory.

mod args;
mod expect;
mod figures;
mod findings;
mod gather;
mod model;
mod rules;
mod search;
mod shrink;
mod silence;
mod verdict;

#[cfg(test)]
mod tests;

use std::io::Read;
use std::path::Path;

pub use args::CheckArgs;
pub use expect::RunThresholds;
pub use figures::Figures;
pub use findings::{Finding, Findings, Kind};
pub use shrink::shrink;
pub use silence::Silence;
pub use verdict::Verdict;

use super::history::{ReadError, read};

/// The result of a check.
#[derive(Debug)]
pub struct Report {
    pub verdict: Verdict,
    pub figures: Figures,
    /// A bounded number of examples of each kind of violation.
    pub findings: Vec<Finding>,
}

/// Checks the history in a file against the guarantees and `thresholds`.
///
/// # Errors
/// The file cannot be read, or is not a valid history.
pub fn check_file(path: &Path, thresholds: impl Into<RunThresholds>) -> Result<Report, ReadError> {
    check(std::fs::File::open(path)?, thresholds)
}

/// Like [`check_file`], for any reader.
///
/// # Errors
/// As for [`check_file`].
pub fn check(input: impl Read, thresholds: impl Into<RunThresholds>) -> Result<Report, ReadError> {
    let mut builder = gather::RunBuilder::default();
    read(input, |line| builder.add_line(&line))?;
    let mut run = builder.finish();
    let mut findings = Findings::default();
    let thresholds = thresholds.into();
    rules::check_all(&mut run, &thresholds, &mut findings);
    let figures = Figures::of(&run);
    let verdict = Verdict::of(&run, &findings, &figures, thresholds);
    Ok(Report { verdict, figures, findings: findings.into_examples() })
}

impl Report {
    /// Prints findings and figures, and the verdict as the last line.
    pub fn print(&self) {
        for finding in &self.findings {
            println!("{finding}");
        }
        self.print_outcome();
    }

    /// Prints the figures, the missed thresholds and the verdict.
    fn print_outcome(&self) {
        println!("{}", self.figures);
        for missed in self.verdict.missed_thresholds() {
            println!("{missed}");
        }
        println!("{}", self.verdict);
    }
}
