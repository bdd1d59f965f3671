//! The metrics of the contact directory.

use prometheus::{Histogram, IntCounter, IntGauge, Registry};

use crate::held::{counters, gauge, histogram};
use crate::table;

/// The handles of the contact directory's metrics.
#[derive(Debug)]
pub struct Contacts {
    /// Lookups that created a contact.
    pub created: IntCounter,
    /// Lookups that found a contact.
    pub matched: IntCounter,
    pub already_linked: IntCounter,
    pub backfilled_records: IntCounter,
    /// The time that a running backfill has reached, in seconds.
    pub backfill_reached_at: IntGauge,
    pub identify_seconds: Histogram,
}

impl Contacts {
    pub(super) fn register(registry: &Registry) -> Self {
        let results = counters(registry, table::CONTACTS);
        Self {
            created: results.with_label_values(&["created"]),
            matched: results.with_label_values(&["matched"]),
            already_linked: results.with_label_values(&["repeated"]),
            backfilled_records: results.with_label_values(&["backfilled"]),
            backfill_reached_at: gauge(registry, table::BACKFILL_REACHED),
            identify_seconds: histogram(registry, table::IDENTIFY_SECONDS),
        }
    }
}
