//! Sends push notifications and resume email. One attempt covers everything that the customer has not read;
//! the session decides when one is due.

use std::sync::Arc;

use holdfast_base::types::{Seq, Time};
use holdfast_domain::session::Reader;
use holdfast_domain::session::event::{
    Actor, DeliveryOutcome, DeliveryRecorded, TargetKind, TargetRemoval, UndeliveredReason,
};
use holdfast_domain::session::input::Input;
use holdfast_shard_api::messaging::delivery::{Deferral, FailureCause, Notification, Outcome, Payload};
use holdfast_store::rows::{BoxFuture, ReadError};

use super::backoff::{BACKOFF_MAX_MS, Backoff};
use super::run::TargetRun;
use super::source::{EventSource, read_failure_outcome};
use super::{AttemptResult, DeliveryContext, Plan, TargetSender, meter, outcome_input, removal_input};
use crate::worker::Worker;

const RETRY_FOR_MS: u64 = 86_400_000;
const SCANNED_EVENTS_MAX: u64 = 1_000;

#[derive(Clone, Copy)]
pub(super) struct CoveredRange {
    last_seq: Seq,
    /// The journal's time of the oldest event that no earlier notification covered.
    oldest_at: Option<Time>,
}

pub(super) fn plan(at: &DeliveryContext<'_>, run: &TargetRun, not_before: Time) -> Plan {
    let due = at.worker_time(not_before).max(run.retry_at);
    if at.now < due {
        Plan::Wait(due)
    } else if at.is_published() {
        Plan::Attempt
    } else {
        Plan::AwaitPublication
    }
}

/// Why an attempt is repeated, unless it only had to wait for its turn.
fn delay_cause(outcome: Outcome) -> Option<FailureCause> {
    if let Outcome::Retry { cause, .. } = outcome {
        return Some(cause);
    }
    let is_busy = matches!(outcome, Outcome::Deferred { cause: Deferral::Busy, .. });
    (!is_busy).then(|| UndeliveredReason::Unavailable.into())
}

/// Adds the events above `after` that the reader sees, and their authors.
async fn add_visible_events(
    notification: &mut Notification,
    source: &EventSource,
    reader: Option<&Reader>,
    after: Seq,
) -> Result<(), ReadError> {
    let Some(reader) = reader else { return Ok(()) };
    let last = notification.pending_seq;
    let mut events = source.range(after.max(Seq(last.0.saturating_sub(SCANNED_EVENTS_MAX))), last).await?;
    events.retain(|event| reader.may_see(event));
    notification.authors = source.authors(&notification.session, reader, &events).await?;
    notification.events = events;
    Ok(())
}

impl Worker {
    pub(super) fn attempt_notification(
        &self,
        at: &DeliveryContext<'_>,
        sender: TargetSender,
    ) -> Option<BoxFuture<AttemptResult>> {
        let state = at.state;
        let source = self.event_source(at.journal);
        let reader = at.session.reader(&Actor::Party(state.target.party?), false).ok();
        let after = at.session.unread_after(state);
        let mut notification = Box::new(Notification {
            session: Arc::new(at.session.clone()),
            target_id: state.id,
            target: state.target.clone(),
            sent_seq: state.sent_seq,
            pending_seq: state.pending_seq,
            events: Vec::new(),
            authors: std::collections::BTreeMap::new(),
            secret: self
                .services
                .status
                .get()
                .customer_keys
                .signing_secret(self.services.runtime.now())
                .unwrap_or(self.services.cluster_secret),
        });
        Some(Box::pin(async move {
            let filled = add_visible_events(&mut notification, &source, reader.as_ref(), after).await;
            let oldest = notification.events.iter().find(|event| event.seq > notification.sent_seq);
            let range =
                CoveredRange { last_seq: notification.pending_seq, oldest_at: oldest.map(|event| event.at) };
            let outcome = match filled {
                Err(error) => read_failure_outcome(&error),
                Ok(()) if range.oldest_at.is_none() => Outcome::Skipped(UndeliveredReason::Cancelled),
                Ok(()) if notification.target.kind == TargetKind::Email => {
                    sender.send(Payload::Email(notification)).await
                }
                Ok(()) => sender.send(Payload::Push(notification)).await,
            };
            AttemptResult::Notification(range, outcome)
        }))
    }

    pub(super) fn on_notification_outcome(
        &self,
        at: &DeliveryContext<'_>,
        run: &mut TargetRun,
        range: CoveredRange,
        outcome: Outcome,
    ) -> Option<Box<Input>> {
        let ended = |seq: Seq, outcome: DeliveryOutcome, cause: Option<FailureCause>| {
            let (reason, code) = cause.map_or((None, None), |cause| (Some(cause.reason), cause.code));
            Some(outcome_input(
                DeliveryRecorded {
                    reason,
                    error_code: code,
                    ..DeliveryRecorded::new(at.state.id, seq, outcome)
                },
                None,
            ))
        };
        let since = range.oldest_at.map_or(at.now, |since| at.worker_time(since));
        let backoff = Backoff { pending_since: since, retry_for_ms: RETRY_FOR_MS, max_ms: BACKOFF_MAX_MS };
        run.due_since = Some(at.now);
        match outcome {
            Outcome::Sent(sent) => {
                ended(sent.covered_seq.unwrap_or(range.last_seq), DeliveryOutcome::Sent, None)
            }
            Outcome::NoMoreParts => ended(range.last_seq, DeliveryOutcome::Sent, None),
            Outcome::Failed(cause) => ended(range.last_seq, DeliveryOutcome::Failed, Some(cause)),
            Outcome::Skipped(reason) => ended(range.last_seq, DeliveryOutcome::Skipped, Some(reason.into())),
            Outcome::Gone => Some(removal_input(at.state, TargetRemoval::Gone)),
            Outcome::Retry { .. }
            | Outcome::Deferred { .. }
            | Outcome::Unknown
            | Outcome::Ambiguous { .. }
                if backoff.is_expired(at.now) =>
            {
                ended(range.last_seq, DeliveryOutcome::Failed, Some(UndeliveredReason::Expired.into()))
            }
            Outcome::Retry { .. }
            | Outcome::Deferred { .. }
            | Outcome::Unknown
            | Outcome::Ambiguous { .. } => {
                meter::count_outcome(at.state.target.kind, &at.state.target.name, "retrying");
                run.due_since = Some(since);
                run.retry_at = backoff.next_attempt(&outcome, at.now, self.services.runtime.random());
                // Staff see the first delay of an email.
                let is_first = at.state.target.kind == TargetKind::Email && !at.session.is_email_delayed();
                ended(
                    range.last_seq,
                    DeliveryOutcome::Retrying,
                    Some(delay_cause(outcome).filter(|_| is_first)?),
                )
            }
        }
    }
}
