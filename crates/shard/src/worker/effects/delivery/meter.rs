//! The metrics of deliveries, and the log line of a failure. Labels are configured names, never addresses.

use std::collections::BTreeMap;

use holdfast_base::types::{SessionId, Time};
use holdfast_config::center::Center;
use holdfast_domain::session::event::{
    DeliveryOutcome, DeliveryRecorded, DeliveryStatus, ReceiptStatus, TargetId, TargetKind, UndeliveredReason,
};
use holdfast_domain::session::{Session, TargetState};
use holdfast_metrics::BacklogEntry;

use super::DeliveryContext;
use super::run::{Deliveries, TargetRun};
use crate::worker::Worker;
use crate::worker::journal::OpenJournal;

/// Counts a shard's targets that have something to send, also while their sessions are dormant. Each has the
/// worker's time since which it is due.
#[derive(Default)]
pub(crate) struct PendingGauges(BTreeMap<(SessionId, TargetId), (Time, BacklogEntry)>);

impl PendingGauges {
    pub(crate) fn remove_session(&mut self, session: SessionId) {
        self.retain(session, |_| false);
    }

    fn retain(&mut self, session: SessionId, keep: impl Fn(TargetId) -> bool) {
        let counted =
            self.0.range((session, TargetId(0))..=(session, TargetId(u32::MAX))).map(|(key, _)| *key);
        for key in counted.filter(|(_, target)| !keep(*target)).collect::<Vec<_>>() {
            self.0.remove(&key);
        }
    }

    /// Adds or updates the target's entry if it has something to send, and returns since when.
    fn update(&mut self, at: &DeliveryContext<'_>, run: &TargetRun, clock_offset: i64) -> Option<Time> {
        let key = (at.session.id(), run.target);
        let target = &at.state.target;
        let (state, not_before) =
            at.session.pending_deliveries().find(|(state, _)| state.id == run.target)?;
        // The run is new after dormancy, but the entry is not.
        let known = run.due_since.or_else(|| self.0.get(&key).map(|(since, _)| *since)).unwrap_or(at.now);
        let since = match target.kind {
            TargetKind::Channel => at.worker_time(at.session.next_send()?.queued_at),
            // Accepted events stay pending in the journal until they are recorded.
            TargetKind::Webhook => (run.webhook.cursor < state.pending_seq).then_some(known)?,
            TargetKind::Push | TargetKind::Email => known.max(at.worker_time(not_before)),
        };
        let seconds = (since.shifted(clock_offset).0 / 1_000).cast_signed();
        let enter = || {
            (since, holdfast_metrics::messaging().enter_backlog(target.kind.label(), &target.name, seconds))
        };
        let (stored, entry) = self.0.entry(key).or_insert_with(enter);
        *stored = since;
        entry.set_since(seconds);
        Some(since)
    }
}

impl Worker {
    pub(super) fn update_backlog_metrics(&mut self, journal: &OpenJournal, deliveries: &mut Deliveries) {
        let Some(session) = journal.session().map(Session::id) else { return };
        for run in deliveries.runs() {
            let at = self.delivery_context(journal, run.target);
            run.due_since = at.and_then(|at| self.pending_gauges.update(&at, run, self.clock_offset));
        }
        self.pending_gauges.retain(session, |target| deliveries.is_due(target));
    }
}

pub(super) fn count_outcome(kind: TargetKind, name: &str, outcome: &str) {
    holdfast_metrics::messaging().deliveries.with_label_values(&[kind.label(), name, outcome]).inc();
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
            log_failure(session, &target.name, record.reason, record.error_code.as_ref());
            "failed"
        }
    };
    count_outcome(target.kind, &target.name, outcome);
}

/// Counts a failure that a provider reports after it accepted the message. It has its own outcome, because the
/// attempt is already counted as sent.
pub(crate) fn record_receipt_metrics(session: &Session, receipt: &DeliveryStatus) {
    if receipt.status == ReceiptStatus::Failed
        && let Some(TargetState { target, .. }) = session.target(receipt.target)
    {
        log_failure(session, &target.name, receipt.reason, receipt.error_code.as_ref());
        count_outcome(target.kind, &target.name, "undelivered");
    }
}

fn log_failure(session: &Session, name: &str, reason: Option<UndeliveredReason>, code: Option<&String>) {
    let reason = reason.map(|reason| format!("{reason:?}"));
    let error = reason.iter().chain(code).cloned().collect::<Vec<_>>().join(" ");
    tracing::warn!(outside = name, session = %session.id(), error, "a delivery failed");
}

/// Ends the alerts of channels and webhooks that a new configuration has removed.
pub(crate) fn forget_removed_destinations(before: &Center, current: &Center) {
    let channels = before.channels.keys().filter(|name| current.configured_channel(name).is_none());
    let webhooks =
        before.subscriptions().map(|(name, _)| name).filter(|name| current.subscription(name).is_none());
    let removed = channels.map(|name| (TargetKind::Channel, name));
    for (kind, name) in removed.chain(webhooks.map(|name| (TargetKind::Webhook, name))) {
        for reason in ["circuit_open", "credentials_rejected"] {
            // The series exists only if the destination has ever failed in this way.
            let _ = holdfast_metrics::messaging().failing_destinations.remove_label_values(&[
                kind.label(),
                name,
                reason,
            ]);
        }
    }
}
