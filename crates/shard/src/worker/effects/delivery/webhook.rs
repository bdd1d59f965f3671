//! Posts a session's events to a webhook, one per request and in order. Progress is recorded in batches,
//! because the consumer drops duplicates.

use std::sync::Arc;

use holdfast_base::limits;
use holdfast_base::types::{Seq, Time};
use holdfast_domain::session::event::{
    DeliveryOutcome, DeliveryRecorded, Event, TargetKind, TargetRemoval, UndeliveredReason,
};
use holdfast_domain::session::input::Input;
use holdfast_domain::session::{Phase, Reader};
use holdfast_shard_api::messaging::delivery::{FailureCause, Outcome, Payload, WebhookEvent};
use holdfast_store::rows::BoxFuture;

use super::backoff::{Backoff, WEBHOOK_BACKOFF_MAX_MS};
use super::run::TargetRun;
use super::source::{EventSource, read_failure_outcome};
use super::{AttemptResult, DeliveryContext, Plan, TargetSender, meter, outcome_input, removal_input};
use crate::worker::Worker;

const EVENTS_PER_PROGRESS_RECORD: usize = 32;
const RECORD_AFTER_IDLE_MS: u64 = 5_000;
const BATCH_EVENTS_MAX: usize = 128;

/// The next events of a webhook.
struct Batch {
    source: EventSource,
    sender: TargetSender,
    reader: Reader,
    event_types: Vec<String>,
    for_staff: bool,
    range: (Seq, Seq),
    posts_max: usize,
}

pub(super) struct BatchResult {
    /// All events up to this one were accepted, or are not for the webhook.
    cursor: Seq,
    accepted_count: usize,
    /// Why it ended early, and the position and time of each event that it did not deliver.
    early_stop: Option<(Outcome, Vec<(Seq, Time)>)>,
}

impl Batch {
    async fn post(self) -> BatchResult {
        let mut result = BatchResult { cursor: self.range.0, accepted_count: 0, early_stop: None };
        let page = match self.source.page(self.range, BATCH_EVENTS_MAX).await {
            Ok(page) => page,
            Err(error) => {
                return BatchResult {
                    early_stop: Some((read_failure_outcome(&error), Vec::new())),
                    ..result
                };
            }
        };
        let is_wanted =
            |event: &Arc<Event>| event.kind.is_one_of(&self.event_types) && self.reader.may_see(event);
        for (index, event) in page.iter().enumerate() {
            if is_wanted(event) {
                if result.accepted_count >= self.posts_max {
                    break;
                }
                let payload =
                    Payload::Webhook(WebhookEvent { event: event.clone(), for_staff: self.for_staff });
                let outcome = self.sender.send(payload).await;
                if !matches!(outcome, Outcome::Sent(_)) {
                    let rest = page[index..].iter().filter(|event| is_wanted(event));
                    result.early_stop = Some((outcome, rest.map(|event| (event.seq, event.at)).collect()));
                    break;
                }
                meter::count_outcome(TargetKind::Webhook, &self.sender.name, "sent");
                result.accepted_count += 1;
            }
            result.cursor = event.seq;
        }
        result
    }
}

fn failure_input(
    at: &DeliveryContext<'_>,
    seq: Seq,
    FailureCause { reason, code }: FailureCause,
) -> Box<Input> {
    let failed = DeliveryRecorded::new(at.state.id, seq, DeliveryOutcome::Failed);
    outcome_input(DeliveryRecorded { reason: Some(reason), error_code: code, ..failed }, None)
}

impl Worker {
    pub(super) fn plan_webhook(&self, at: &DeliveryContext<'_>, run: &TargetRun) -> Plan {
        let state = at.state;
        let progress = &run.webhook;
        let cursor = progress.cursor.max(state.sent_seq);
        let is_complete = cursor >= state.pending_seq;
        let is_waiting = at.now < run.retry_at;
        let has_unrecorded = cursor > state.sent_seq;
        let silent_at = progress.last_attempt_at.plus(RECORD_AFTER_IDLE_MS);
        let is_ending = self.stopping.is_some()
            || at.session.phase() == Phase::Stopped
            || at.now >= at.journal.last_used_at.plus(limits::DORMANT_AFTER_MS);
        let must_record = if is_complete {
            is_ending || at.now >= silent_at
        } else {
            progress.unrecorded_events > 0 && (is_waiting || self.stopping.is_some())
        };
        if has_unrecorded && (must_record || progress.unrecorded_events >= EVENTS_PER_PROGRESS_RECORD) {
            Plan::Report(outcome_input(DeliveryRecorded::new(state.id, cursor, DeliveryOutcome::Sent), None))
        } else if is_complete {
            Plan::WaitInMemory(silent_at)
        } else if at.center.subscription(&state.target.name).is_none() {
            Plan::Report(failure_input(at, state.pending_seq, UndeliveredReason::Unconfigured.into()))
        } else if is_waiting {
            Plan::Wait(run.retry_at)
        } else if cursor >= at.journal.window.published() {
            Plan::AwaitPublication
        } else {
            Plan::Attempt
        }
    }

    pub(super) fn attempt_webhook(
        &self,
        at: &DeliveryContext<'_>,
        run: &mut TargetRun,
        sender: TargetSender,
    ) -> Option<BoxFuture<AttemptResult>> {
        let target = &at.state.target;
        let progress = &mut run.webhook;
        if progress.cursor <= at.state.sent_seq {
            (progress.cursor, progress.unrecorded_events) = (at.state.sent_seq, 0);
        }
        // An audience that was narrowed since the conversation began applies at once.
        let for_staff = target.sees_staff_events && at.center.subscription(&target.name)?.for_staff;
        let batch = Batch {
            source: self.event_source(at.journal),
            sender,
            reader: at.session.webhook_reader(for_staff).as_of(at.journal.readable_seq()),
            event_types: target.event_types.clone(),
            for_staff,
            range: (progress.cursor, at.state.pending_seq),
            posts_max: EVENTS_PER_PROGRESS_RECORD.saturating_sub(progress.unrecorded_events),
        };
        Some(Box::pin(async move { AttemptResult::Webhook(batch.post().await) }))
    }

    pub(super) fn on_webhook_result(
        &self,
        at: &DeliveryContext<'_>,
        run: &mut TargetRun,
        batch: BatchResult,
    ) -> Option<Box<Input>> {
        let progress = &mut run.webhook;
        (progress.cursor, progress.last_attempt_at) = (batch.cursor, at.now);
        progress.unrecorded_events += batch.accepted_count;
        run.due_since = Some(at.now);
        let (outcome, undelivered) = batch.early_stop?;
        let name = &at.state.target.name;
        let retry_for_ms = at.center.subscription(name).map_or(0, |subscription| subscription.retry_for);
        let backoff =
            |since: Time| Backoff { pending_since: since, retry_for_ms, max_ms: WEBHOOK_BACKOFF_MAX_MS };
        let code = match &outcome {
            Outcome::Gone => return Some(removal_input(at.state, TargetRemoval::Gone)),
            Outcome::Failed(cause) => return Some(failure_input(at, undelivered.first()?.0, cause.clone())),
            Outcome::Retry { cause, .. } | Outcome::Ambiguous { cause, .. } => {
                meter::count_outcome(TargetKind::Webhook, name, "retrying");
                cause.code.clone()
            }
            Outcome::Sent(_)
            | Outcome::NoMoreParts
            | Outcome::Deferred { .. }
            | Outcome::Unknown
            | Outcome::Skipped(_) => None,
        };
        let is_expired = |(_, written): &&(Seq, Time)| backoff(at.worker_time(*written)).is_expired(at.now);
        if let Some((last, _)) = undelivered.iter().rfind(is_expired) {
            return Some(failure_input(at, *last, FailureCause { reason: UndeliveredReason::Expired, code }));
        }
        let since = undelivered.first().map_or(at.now, |(_, written)| at.worker_time(*written));
        run.due_since = Some(since);
        run.retry_at = backoff(since).next_attempt(&outcome, at.now, self.services.runtime.random());
        None
    }
}
