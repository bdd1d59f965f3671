//! The metrics of zones and sites. Every node reports the whole cluster, so each site can alert by itself.

use prometheus::{IntGauge, IntGaugeVec, Registry};

use crate::held::{gauge, gauges};
use crate::table;

/// The handles of those metrics.
#[derive(Debug)]
pub struct Sites {
    pub nodes_up: IntGaugeVec,
    pub voters: IntGaugeVec,
    pub shards: IntGaugeVec,
    pub round_trip: IntGaugeVec,
    pub round_trip_limit: IntGauge,
    pub is_isolated: IntGauge,
}

impl Sites {
    pub(super) fn register(registry: &Registry) -> Self {
        Self {
            nodes_up: gauges(registry, table::ZONE_NODES_UP),
            voters: gauges(registry, table::ZONE_VOTERS),
            shards: gauges(registry, table::ZONE_SHARDS),
            round_trip: gauges(registry, table::ZONE_ROUND_TRIP),
            round_trip_limit: gauge(registry, table::ROUND_TRIP_LIMIT),
            is_isolated: gauge(registry, table::ISOLATED),
        }
    }
}
