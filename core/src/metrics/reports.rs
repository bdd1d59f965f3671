//! The metrics of statistics, search and exports.

use prometheus::{IntCounter, IntGauge, Registry};

use super::held::{counter, gauge};
use super::table;

/// The handles of those metrics. A gauge is 0 on a node that does not do the work.
#[derive(Debug)]
pub struct Reports {
    pub statistics_behind: IntGauge,
    pub statistics_repairs: IntCounter,
    pub search_behind: IntGauge,
    pub export_age: IntGauge,
}

impl Reports {
    pub(super) fn register(registry: &Registry) -> Self {
        Self {
            statistics_behind: gauge(registry, table::STATISTICS_BEHIND),
            statistics_repairs: counter(registry, table::STATISTICS_REPAIRS),
            search_behind: gauge(registry, table::SEARCH_BEHIND),
            export_age: gauge(registry, table::EXPORT_AGE),
        }
    }
}
