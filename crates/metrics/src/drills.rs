//! The last verdict of each drill scenario.

use std::time::Duration;

use prometheus::{GaugeVec, IntGaugeVec, Registry};

use crate::held::{gauges, opts, register_collector};
use crate::table;

/// The handles of those metrics. A scenario that has never run has no series.
#[derive(Debug)]
pub struct Drills {
    passed: IntGaugeVec,
    pause: GaugeVec,
    finished_at: IntGaugeVec,
}

impl Drills {
    pub(super) fn register(registry: &Registry) -> Self {
        Self {
            passed: gauges(registry, table::DRILL_PASSED),
            pause: register_collector(
                registry,
                GaugeVec::new(opts(table::DRILL_PAUSE), table::DRILL_PAUSE.labels),
            ),
            finished_at: gauges(registry, table::DRILL_FINISHED),
        }
    }

    /// Replaces a scenario's verdict. `finished_at` is in Unix seconds.
    pub fn set(&self, scenario: &str, passed: bool, pause: Option<Duration>, finished_at: u64) {
        self.passed.with_label_values(&[scenario]).set(passed.into());
        self.finished_at.with_label_values(&[scenario]).set(finished_at.cast_signed());
        if let Some(pause) = pause {
            self.pause.with_label_values(&[scenario]).set(pause.as_secs_f64());
        } else {
            // An error only means that there was no earlier pause.
            let _ = self.pause.remove_label_values(&[scenario]);
        }
    }
}
