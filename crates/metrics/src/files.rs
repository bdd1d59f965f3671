//! The metrics of file uploads, virus scans and cleanup.

use prometheus::{Histogram, IntCounter, IntCounterVec, Registry};

use crate::held::{counter, counters, histogram};
use crate::table;

/// The handles of the file metrics.
#[derive(Debug)]
pub struct Files {
    pub accepted_uploads: IntCounter,
    pub rejected_uploads: IntCounterVec,
    pub deleted_orphans: IntCounter,
    pub deleted_expired: IntCounter,
    pub scan_seconds: Histogram,
    pub scanner_unavailable: IntCounter,
}

impl Files {
    pub(super) fn register(registry: &Registry) -> Self {
        let results = counters(registry, table::FILES);
        // Export these series at zero, so that alerts see the first failure as an increase.
        for outcome in ["files_away", "scanner_away"] {
            results.with_label_values(&[outcome]);
        }
        let swept = counters(registry, table::FILES_SWEPT);
        Self {
            accepted_uploads: results.with_label_values(&["taken"]),
            rejected_uploads: results,
            deleted_orphans: swept.with_label_values(&["orphaned"]),
            deleted_expired: swept.with_label_values(&["over"]),
            scan_seconds: histogram(registry, table::SCAN_SECONDS),
            scanner_unavailable: counter(registry, table::SCANNER_AWAY),
        }
    }
}
