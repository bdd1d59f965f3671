//! The metrics of erasure, retention and the audit log.

use prometheus::{IntCounter, IntCounterVec, IntGauge, Registry};

use crate::held::{counter, counters, gauge};
use crate::table;

/// The handles of those metrics. A gauge is 0 on a node that does not do the work.
#[derive(Debug)]
pub struct Privacy {
    pub erasures_open: IntGauge,
    pub erasures_failing: IntGauge,
    pub erasures_held: IntGauge,
    pub erased: IntCounterVec,
    pub retention_paused: IntGauge,
    pub audit_dropped: IntCounter,
}

impl Privacy {
    pub(super) fn register(registry: &Registry) -> Self {
        let erased = counters(registry, table::ERASED);
        for (kind, reason) in [
            ("conversation", "request"),
            ("conversation", "retention"),
            ("contact", "request"),
            ("contact", "retention"),
            ("agent_day", "retention"),
        ] {
            erased.with_label_values(&[kind, reason]);
        }
        Self {
            erasures_open: gauge(registry, table::ERASURES_OPEN),
            erasures_failing: gauge(registry, table::ERASURES_FAILING),
            erasures_held: gauge(registry, table::ERASURES_HELD),
            erased,
            retention_paused: gauge(registry, table::RETENTION_PAUSED),
            audit_dropped: counter(registry, table::AUDIT_DROPPED),
        }
    }
}
