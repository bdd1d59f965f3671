//! The delays by which a node compares itself with its peers.

use prometheus::{IntGauge, Registry};

use crate::held::gauge;
use crate::table;

/// The handles of those metrics.
#[derive(Debug)]
pub struct Health {
    pub store_delay: IntGauge,
    pub stall_delay: IntGauge,
    pub is_withdrawn: IntGauge,
}

impl Health {
    pub(super) fn register(registry: &Registry) -> Self {
        Self {
            store_delay: gauge(registry, table::PROBE_STORE),
            stall_delay: gauge(registry, table::PROBE_STALL),
            is_withdrawn: gauge(registry, table::SLOW),
        }
    }
}
