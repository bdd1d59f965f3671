//! The metrics of messaging channels and deliveries. Labels are configured names, never addresses.

use std::collections::BTreeMap;
use std::sync::Arc;

use parking_lot::Mutex;
use prometheus::{IntCounterVec, IntGaugeVec, Registry};

use crate::backlog::{Backlog, BacklogEntry};
use crate::held::{counters, gauges};
use crate::table;

/// The handles of the messaging metrics.
#[derive(Debug)]
pub struct Messaging {
    /// Provider events, by channel and outcome.
    pub inbound_events: IntCounterVec,
    pub webhook_requests: IntCounterVec,
    pub billable_messages: IntCounterVec,
    /// Delivery attempts, by kind, name and outcome.
    pub deliveries: IntCounterVec,
    /// Destinations that need attention, by kind, name and reason.
    pub failing_destinations: IntGaugeVec,
    email_oldest: IntGaugeVec,
    email_review: IntCounterVec,
    deliveries_pending: IntGaugeVec,
    delivery_oldest: IntGaugeVec,
    /// By kind and name.
    backlogs: Mutex<BTreeMap<(&'static str, String), Arc<Backlog>>>,
}

impl Messaging {
    pub(super) fn register(registry: &Registry) -> Self {
        Self {
            inbound_events: counters(registry, table::CHANNEL_INBOUND),
            webhook_requests: counters(registry, table::CHANNEL_WEBHOOKS),
            billable_messages: counters(registry, table::CHANNEL_BILLABLE),
            deliveries: counters(registry, table::DELIVERIES),
            email_oldest: gauges(registry, table::EMAIL_OLDEST),
            email_review: counters(registry, table::EMAIL_REVIEW),
            deliveries_pending: gauges(registry, table::DELIVERIES_PENDING),
            failing_destinations: gauges(registry, table::DELIVERY_FAILING),
            delivery_oldest: gauges(registry, table::DELIVERY_OLDEST),
            backlogs: Mutex::default(),
        }
    }

    /// Reports the arrival of a channel's oldest waiting email in Unix seconds, or 0.
    pub fn set_oldest_email(&self, channel: &str, seconds: u64) {
        self.email_oldest.with_label_values(&[channel]).set(seconds.cast_signed());
    }

    /// Counts an email for the review folder.
    pub fn count_email_review(&self, channel: &str, reason: &str) {
        self.email_review.with_label_values(&[channel, reason]).inc();
    }

    /// Exports a destination's delivery counters, starting at zero.
    pub fn declare_destination(&self, kind: &str, name: &str) {
        for outcome in ["sent", "possibly_duplicated", "failed", "undelivered"] {
            self.deliveries.with_label_values(&[kind, name, outcome]);
        }
    }

    /// Exports the counters of a channel's webhook requests, starting at zero.
    pub fn declare_requests(&self, channel: &str) {
        for outcome in ["ok", "signature_bad", "too_large", "unavailable"] {
            self.webhook_requests.with_label_values(&[channel, outcome]);
        }
    }

    /// Adds a conversation to a destination's backlog. `since` is the Unix time at which its delivery was due.
    #[must_use]
    pub fn enter_backlog(&self, kind: &'static str, name: &str, since: i64) -> BacklogEntry {
        let create = || {
            let gauge = |gauges: &IntGaugeVec| gauges.with_label_values(&[kind, name]);
            Arc::new(Backlog::new(gauge(&self.deliveries_pending), gauge(&self.delivery_oldest)))
        };
        let backlog = self.backlogs.lock().entry((kind, name.to_owned())).or_insert_with(create).clone();
        backlog.enter(since)
    }
}
