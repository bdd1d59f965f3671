//! The metrics of messaging channels and deliveries. Labels are configured names, never addresses.

use prometheus::{IntCounterVec, IntGaugeVec, Registry};

use super::held::{counters, gauges};
use super::table;

/// The handles of the messaging metrics.
#[derive(Debug)]
pub struct Messaging {
    /// Provider events, by channel and outcome.
    pub inbound: IntCounterVec,
    /// Webhook requests, by channel and outcome.
    pub requests: IntCounterVec,
    /// Billed messages, by channel.
    pub billable: IntCounterVec,
    /// Delivery attempts, by kind, name and outcome.
    pub deliveries: IntCounterVec,
    /// Targets with undelivered events, by kind and name.
    pub pending: IntGaugeVec,
    /// Destinations that need attention, by kind, name and reason.
    pub failing: IntGaugeVec,
}

impl Messaging {
    pub(super) fn register(registry: &Registry) -> Self {
        Self {
            inbound: counters(registry, table::CHANNEL_INBOUND),
            requests: counters(registry, table::CHANNEL_WEBHOOKS),
            billable: counters(registry, table::CHANNEL_BILLABLE),
            deliveries: counters(registry, table::DELIVERIES),
            pending: gauges(registry, table::DELIVERIES_PENDING),
            failing: gauges(registry, table::DELIVERY_FAILING),
        }
    }
}
