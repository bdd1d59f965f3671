//! Shows progress and problems on standard error: a bar on a terminal, and occasional lines in a log.

use std::cell::Cell;
use std::time::Duration;

use holdfast_import_export::client::Observer;
use indicatif::ProgressBar;

use crate::cli::routing::progress_bar;

/// The count at which a log gets its first line, unless `LOG_INTERVAL` passes before.
const FIRST_LINE_COUNT: u64 = 1_000;
const LOG_INTERVAL: Duration = Duration::from_secs(5);

pub(super) struct Terminal {
    bar: ProgressBar,
    /// The time from the start until the latest line.
    last_line_elapsed: Cell<Duration>,
}

impl Terminal {
    /// `noun` names the things that are counted.
    pub fn new(total: Option<usize>, noun: &'static str) -> Self {
        Self { bar: progress_bar(total, noun), last_line_elapsed: Cell::default() }
    }

    /// Advances the bar, or prints a line if one is due.
    pub fn add(&self, count: u64) {
        self.bar.inc(count);
        let done = self.bar.position();
        let elapsed = self.bar.elapsed();
        let logged = self.last_line_elapsed.get();
        let is_due = elapsed >= logged + LOG_INTERVAL || (logged.is_zero() && done >= FIRST_LINE_COUNT);
        if is_due && self.bar.is_hidden() {
            self.last_line_elapsed.set(elapsed);
            let total = self.bar.length().map(|total| format!("/{total}")).unwrap_or_default();
            eprintln!("Progress: {done}{total} {}", self.bar.message());
        }
    }
}

impl Observer for Terminal {
    fn advance(&self, file: &str, entries: u64) {
        self.bar.set_message(format!("entries; {file}"));
        self.add(entries);
    }

    fn report_problem(&self, line: &str) {
        self.bar.suspend(|| eprintln!("{line}"));
    }
}
