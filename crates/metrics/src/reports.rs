//! The metrics of statistics, search and exports.

use prometheus::{IntCounter, IntGauge, IntGaugeVec, Registry};

use crate::held::{counter, gauge, gauges};
use crate::table;

const WAIT_RESULT_LABELS: [&str; 2] = ["in_time", "missed"];

/// The handles of those metrics. A gauge is 0 on a node that does not do the work.
#[derive(Debug)]
pub struct Reports {
    pub statistics_lag: IntGauge,
    pub statistics_repairs: IntCounter,
    pub search_lag: IntGauge,
    pub search_rebuilding: IntGauge,
    pub search_free_bytes: IntGauge,
    pub export_age: IntGauge,
    service_level_waits: IntGaugeVec,
    service_level_target: IntGaugeVec,
}

impl Reports {
    pub(super) fn register(registry: &Registry) -> Self {
        Self {
            statistics_lag: gauge(registry, table::STATISTICS_BEHIND),
            statistics_repairs: counter(registry, table::STATISTICS_REPAIRS),
            search_lag: gauge(registry, table::SEARCH_BEHIND),
            search_rebuilding: gauge(registry, table::SEARCH_REBUILDING),
            search_free_bytes: gauge(registry, table::SEARCH_FREE),
            export_age: gauge(registry, table::EXPORT_AGE),
            service_level_waits: gauges(registry, table::SERVICE_LEVEL_WAITS),
            service_level_target: gauges(registry, table::SERVICE_LEVEL_TARGET),
        }
    }

    /// Sets a queue's recent waits, and its target in percent.
    pub fn set_service_level(&self, queue: &str, in_time: u64, missed: u64, target: u32) {
        for (result, waits) in WAIT_RESULT_LABELS.into_iter().zip([in_time, missed]) {
            self.service_level_waits.with_label_values(&[queue, result]).set(waits.cast_signed());
        }
        self.service_level_target.with_label_values(&[queue]).set(target.into());
    }

    /// Removes a queue's series, if it has any.
    pub fn remove_service_level(&self, queue: &str) {
        for result in WAIT_RESULT_LABELS {
            let _ = self.service_level_waits.remove_label_values(&[queue, result]);
        }
        let _ = self.service_level_target.remove_label_values(&[queue]);
    }
}
