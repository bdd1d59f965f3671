//! The command line of `holdfast check`.

use std::path::PathBuf;
use std::process::ExitCode;

use anyhow::Result;
use clap::Args;

use super::search::SearchResult;
use super::{Report, RunThresholds};

/// Checks a history that `holdfast load` wrote. The last line and the exit code give the verdict.
///
/// ok (exit code 0) means: every message that was typed was acknowledged or refused, every acknowledged one
/// was shown live to the other side and appears in the transcript once, in order and byte for byte, and
/// nobody was shown anything else. BROKEN (exit code 1) comes with a few lines for each kind of finding. Exit
/// code 2: the file is not a valid history.
#[derive(Args, Clone, Debug)]
#[command(after_help = "Examples:
  holdfast check target/load/history.jsonl --expect 1000
  holdfast check history.jsonl --search /var/lib/holdfast --search holdfast.log")]
pub struct CheckArgs {
    /// The history file to check
    pub history: PathBuf,
    /// For the first finding of each kind, show the minimal history lines that prove it, without message text
    #[arg(long)]
    pub explain: bool,
    /// After `holdfast load --strew`: a file or directory to search for unmasked test values (repeatable)
    #[arg(long, value_name = "PATH")]
    pub search: Vec<PathBuf>,
    /// The thresholds that the run must meet
    #[command(flatten)]
    pub expect: RunThresholds,
}

impl CheckArgs {
    /// Runs the check, prints its report and returns the exit code.
    ///
    /// # Errors
    /// The file cannot be read, or is not a valid history.
    pub fn run(&self) -> Result<ExitCode> {
        if !self.search.is_empty() {
            let search = SearchResult::search(&self.search)?;
            search.print();
            if !search.files_with_canaries.is_empty() {
                return Ok(ExitCode::FAILURE);
            }
        }
        let report = super::check_file(&self.history, self.expect)?;
        if self.explain {
            self.explain(&report)?;
            report.print_outcome();
        } else {
            report.print();
        }
        Ok(report.verdict.exit_code())
    }

    fn explain(&self, report: &Report) -> Result<()> {
        let mut reported = Vec::new();
        for finding in &report.findings {
            println!("{finding}");
            if reported.contains(&finding.kind) {
                continue;
            }
            reported.push(finding.kind);
            match super::shrink(&self.history, self.expect, finding)? {
                Some(lines) => lines.iter().for_each(|line| println!("    {line}")),
                None => println!("    too many related lines to find a minimal example"),
            }
        }
        Ok(())
    }
}
