//! The metrics of file uploads, virus scans and cleanup.

use prometheus::{Histogram, IntCounter, IntCounterVec, Registry};

use crate::held::{counter, counters, histogram};
use crate::table;

/// The handles of the file metrics.
#[derive(Debug)]
pub struct Files {
    /// Accepted uploads.
    pub taken: IntCounter,
    /// Rejected uploads, by error code.
    pub refused: IntCounterVec,
    /// Files that were deleted because no event refers to them.
    pub orphaned: IntCounter,
    /// Files that were deleted because their retention period ended.
    pub over: IntCounter,
    /// The duration of virus scans.
    pub scan_seconds: Histogram,
    /// Scans for which the scanner was unavailable.
    pub scanner_away: IntCounter,
}

impl Files {
    pub(super) fn register(registry: &Registry) -> Self {
        let results = counters(registry, table::FILES);
        // Export these series at zero, so that alerts see the first failure as an increase.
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
