//! The metrics of the continuous canary, which is a process of its own and exports nothing else.

use std::time::Duration;

use prometheus::{Histogram, IntCounter, Registry, TextEncoder};

use crate::held::{counters, histogram};
use crate::table;

/// The canary's metrics. Clones share their values.
#[derive(Clone, Debug)]
pub struct Canary {
    registry: Registry,
    ok: IntCounter,
    failed: IntCounter,
    not_set_up: IntCounter,
    delay: Histogram,
}

impl Default for Canary {
    fn default() -> Self {
        let registry = Registry::new();
        let conversations = counters(&registry, table::CANARY_CONVERSATIONS);
        let [ok, failed, not_set_up] =
            ["ok", "failed", "not_set_up"].map(|outcome| conversations.with_label_values(&[outcome]));
        Self { delay: histogram(&registry, table::CANARY_DELAY), registry, ok, failed, not_set_up }
    }
}

impl Canary {
    /// Counts a successful conversation, and records its delay.
    pub fn record_success(&self, delay: Duration) {
        self.ok.inc();
        self.delay.observe(delay.as_secs_f64());
    }

    /// Counts a failed conversation.
    pub fn record_failure(&self) {
        self.failed.inc();
    }

    /// Counts an attempt to which a node responded that the canary's service is missing.
    pub fn record_missing_service(&self) {
        self.not_set_up.inc();
    }

    /// The metrics in the Prometheus text format.
    #[must_use]
    pub fn scrape(&self) -> String {
        let text = TextEncoder::new().encode_to_string(&self.registry.gather());
        text.expect("text of registered metrics can be written to memory")
    }
}
