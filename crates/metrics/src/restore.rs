//! The metrics of backups, restores, the decision log and encryption at rest.

use prometheus::{IntCounter, IntGauge, IntGaugeVec, Registry};

use crate::held::{counter, gauge, gauges};
use crate::table;

/// The handles of those metrics.
#[derive(Debug)]
pub struct Restore {
    pub decisions_pending: IntGauge,
    pub decisions_dropped: IntCounter,
    pub restore_held: IntGauge,
    pub maintained_at: IntGaugeVec,
    pub encryption_keys: IntGauge,
    pub encryption_key_failing: IntGauge,
    pub decryption_failures: IntCounter,
}

impl Restore {
    pub(super) fn register(registry: &Registry) -> Self {
        Self {
            decisions_pending: gauge(registry, table::DECISIONS_PENDING),
            decisions_dropped: counter(registry, table::DECISIONS_DROPPED),
            restore_held: gauge(registry, table::RESTORE_HELD),
            maintained_at: gauges(registry, table::STORE_MAINTAINED),
            encryption_keys: gauge(registry, table::ENCRYPTION_KEYS),
            encryption_key_failing: gauge(registry, table::ENCRYPTION_KEY_FAILING),
            decryption_failures: counter(registry, table::DECRYPTION_FAILURES),
        }
    }
}
