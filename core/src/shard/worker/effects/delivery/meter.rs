//! The metrics of deliveries, and the log line of a failure. Labels are configured names, never addresses.

use std::collections::BTreeMap;

use crate::center::Center;
use crate::metrics::{self, IntGauge};
use crate::session::event::{DeliveryOutcome, DeliveryRecorded, TargetId, TargetKind};
use crate::session::{Session, TargetState};
use crate::types::SessionId;

/// Counts a shard's targets that have something to send, also while their sessions are dormant.
#[derive(Default)]
pub(crate) struct PendingGauges(BTreeMap<(SessionId, TargetId), Counted>);

struct Counted(IntGauge);

impl Drop for Counted {
    fn drop(&mut self) {
        self.0.dec();
    }
}

impl PendingGauges {
    pub(super) fn update(&mut self, session: &Session) {
        let id = session.id();
        let is_pending = |target: TargetId| session.pending_deliveries().any(|(state, _)| state.id == target);
        let counted = self.0.range((id, TargetId(0))..=(id, TargetId(u32::MAX))).map(|(key, _)| *key);
        for key in counted.filter(|(_, target)| !is_pending(*target)).collect::<Vec<_>>() {
            self.0.remove(&key);
        }
        for (TargetState { id: target, target: to, .. }, _) in session.pending_deliveries() {
            self.0.entry((id, *target)).or_insert_with(|| {
                let gauge = metrics::messaging().pending.with_label_values(&[to.kind.label(), &to.name]);
                gauge.inc();
                Counted(gauge)
            });
        }
    }
}

pub(super) fn count(kind: TargetKind, name: &str, outcome: &str) {
    metrics::messaging().deliveries.with_label_values(&[kind.label(), name, outcome]).inc();
}

/// Counts a record before it is applied. Retries and a webhook's events are counted per attempt instead.
pub(crate) fn record_delivery_metrics(session: &Session, record: &DeliveryRecorded) {
    let Some(TargetState { target, .. }) = session.target(record.target) else { return };
    let is_counted = target.kind == TargetKind::Webhook
        || session.next_send().is_some_and(|next| next.target == record.target && record.part < next.part);
    let outcome = match record.outcome {
        DeliveryOutcome::Retrying => return,
        DeliveryOutcome::Sent if is_counted => return,
        DeliveryOutcome::Sent if record.possibly_duplicated => "possibly_duplicated",
        DeliveryOutcome::Sent => "sent",
        DeliveryOutcome::Unknown => "unknown",
        DeliveryOutcome::Skipped => "skipped",
        DeliveryOutcome::Failed => {
            let reason = record.reason.map(|reason| format!("{reason:?}"));
            let error = reason.iter().chain(&record.code).cloned().collect::<Vec<_>>().join(" ");
            tracing::warn!(outside = target.name, session = %session.id(), error, "a delivery failed");
            "failed"
        }
    };
    count(target.kind, &target.name, outcome);
}

/// Ends the alerts of channels and webhooks that a new configuration has removed.
pub(crate) fn forget_removed_destinations(before: &Center, now: &Center) {
    let channels = before.channels.keys().filter(|name| now.configured_channel(name).is_none());
    let webhooks =
        before.subscriptions().map(|(name, _)| name).filter(|name| now.subscription(name).is_none());
    let removed = channels.map(|name| (TargetKind::Channel, name));
    for (kind, name) in removed.chain(webhooks.map(|name| (TargetKind::Webhook, name))) {
        for reason in ["circuit_open", "credentials_rejected"] {
            // The series exists only if the destination has ever failed in this way.
            let _ = metrics::messaging().failing.remove_label_values(&[kind.label(), name, reason]);
        }
    }
}
