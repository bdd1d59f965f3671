//! What is counted of the files that people send each other.

use prometheus::{Histogram, IntCounter, IntCounterVec, Registry};

use super::held::{counter, counters, histogram};
use super::table;

/// Its handles.
#[derive(Debug)]
pub struct Files {
    /// Files that were taken.
    pub taken: IntCounter,
    /// Files that were refused, by the code of the refusal.
    pub refused: IntCounterVec,
    /// Deleted because nobody names them.
    pub orphaned: IntCounter,
    /// Deleted because they are kept no longer.
    pub over: IntCounter,
    /// Time of a verdict.
    pub scan_seconds: Histogram,
    /// The scanner did not answer.
    pub scanner_away: IntCounter,
}

impl Files {
    pub(super) fn register(registry: &Registry) -> Self {
        let results = counters(registry, table::FILES);
        // There from the beginning, so that alerts see the first one.
        for away in ["files_away", "scanner_away"] {
            results.with_label_values(&[away]);
        }
        let swept = counters(registry, table::FILES_SWEPT);
        Self {
            taken: results.with_label_values(&["taken"]),
            refused: results,
            orphaned: swept.with_label_values(&["orphaned"]),
            over: swept.with_label_values(&["over"]),
            scan_seconds: histogram(registry, table::SCAN_SECONDS),
            scanner_away: counter(registry, table::SCANNER_AWAY),
        }
    }
}
