//! Posts a session's events to a webhook, one per request and in order. Progress is recorded in batches,
//! because the consumer drops duplicates.

use std::sync::Arc;

use holdfast_base::limits;
use holdfast_base::types::{Seq, Time};
use holdfast_domain::session::event::{
    DeliveryOutcome, DeliveryReason, DeliveryRecorded, Event, TargetKind, TargetRemoval,
};
use holdfast_domain::session::input::Input;
use holdfast_domain::session::{Phase, Reader};
use holdfast_shard_api::messaging::delivery::{Cause, Outcome, Payload, WebhookEvent};
use holdfast_store::rows::BoxFuture;

use super::backoff::{Backoff, WEBHOOK_BACKOFF_MAX};
use super::run::Run;
use super::source::{EventSource, unreadable};
use super::{AttemptResult, Plan, Sender, Situation, meter, record, removal};
use crate::worker::Worker;

/// Accepted events after which progress is recorded.
const RECORD_EVERY: usize = 32;
/// Milliseconds of silence after which progress is recorded.
const RECORD_AFTER: u64 = 5_000;
/// Events that one batch examines.
const BATCH_EVENTS: usize = 128;

/// The next events of a webhook.
struct Batch {
    source: EventSource,
    sender: Sender,
    reader: Reader,
    types: Vec<String>,
    for_staff: bool,
    range: (Seq, Seq),
    /// The number of events to post at most.
    limit: usize,
}

pub(super) struct BatchResult {
    /// All events up to this one were accepted, or are not for the webhook.
    cursor: Seq,
    accepted: usize,
    /// Why it ended early, and the position and time of each event that it did not deliver.
    stop: Option<(Outcome, Vec<(Seq, Time)>)>,
}

impl Batch {
    async fn post(self) -> BatchResult {
        let mut result = BatchResult { cursor: self.range.0, accepted: 0, stop: None };
        let page = match self.source.page(self.range, BATCH_EVENTS).await {
            Ok(page) => page,
            Err(error) => return BatchResult { stop: Some((unreadable(&error), Vec::new())), ..result },
        };
        let is_wanted = |event: &Arc<Event>| event.what.is_one_of(&self.types) && self.reader.may_see(event);
        for (index, event) in page.iter().enumerate() {
            if is_wanted(event) {
                if result.accepted >= self.limit {
                    break;
                }
                let payload =
                    Payload::Webhook(WebhookEvent { event: event.clone(), for_staff: self.for_staff });
                let outcome = self.sender.send(payload).await;
                if !matches!(outcome, Outcome::Sent(_)) {
                    let rest = page[index..].iter().filter(|event| is_wanted(event));
                    result.stop = Some((outcome, rest.map(|event| (event.seq, event.at)).collect()));
                    break;
                }
                meter::count(TargetKind::Webhook, &self.sender.name, "sent");
                result.accepted += 1;
            }
            result.cursor = event.seq;
        }
        result
    }
}

fn failure(at: &Situation<'_>, seq: Seq, Cause { reason, code }: Cause) -> Box<Input> {
    let failed = DeliveryRecorded::new(at.state.id, seq, DeliveryOutcome::Failed);
    record(DeliveryRecorded { reason: Some(reason), code, ..failed }, None)
}

impl Worker {
    pub(super) fn plan_webhook(&self, at: &Situation<'_>, run: &Run) -> Plan {
        let state = at.state;
        let progress = &run.webhook;
        let cursor = progress.cursor.max(state.sent_seq);
        let is_complete = cursor >= state.pending_seq;
        let is_waiting = at.now < run.retry_at;
        let has_news = cursor > state.sent_seq;
        let silent_at = progress.last_attempt.plus(RECORD_AFTER);
        let is_ending = self.stopping.is_some()
            || at.session.phase() == Phase::Stopped
            || at.now >= at.journal.used.plus(limits::DORMANT_AFTER);
        let must_record = if is_complete {
            is_ending || at.now >= silent_at
        } else {
            progress.unrecorded > 0 && (is_waiting || self.stopping.is_some())
        };
        if has_news && (must_record || progress.unrecorded >= RECORD_EVERY) {
            Plan::Report(record(DeliveryRecorded::new(state.id, cursor, DeliveryOutcome::Sent), None))
        } else if is_complete {
            Plan::Hold(silent_at)
        } else if at.center.subscription(&state.target.name).is_none() {
            Plan::Report(failure(at, state.pending_seq, DeliveryReason::Unconfigured.into()))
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
        at: &Situation<'_>,
        run: &mut Run,
        sender: Sender,
    ) -> Option<BoxFuture<AttemptResult>> {
        let target = &at.state.target;
        let progress = &mut run.webhook;
        if progress.cursor <= at.state.sent_seq {
            (progress.cursor, progress.unrecorded) = (at.state.sent_seq, 0);
        }
        // An audience that was narrowed since the conversation began applies at once.
        let for_staff = target.staff && at.center.subscription(&target.name)?.for_staff;
        let batch = Batch {
            source: self.event_source(at.journal),
            sender,
            reader: at.session.webhook_reader(for_staff).as_of(at.journal.readable()),
            types: target.events.clone(),
            for_staff,
            range: (progress.cursor, at.state.pending_seq),
            limit: RECORD_EVERY.saturating_sub(progress.unrecorded),
        };
        Some(Box::pin(async move { AttemptResult::Webhook(batch.post().await) }))
    }

    pub(super) fn on_webhook_result(
        &self,
        at: &Situation<'_>,
        run: &mut Run,
        batch: BatchResult,
    ) -> Option<Box<Input>> {
        let progress = &mut run.webhook;
        (progress.cursor, progress.last_attempt) = (batch.cursor, at.now);
        progress.unrecorded += batch.accepted;
        run.due_since = Some(at.now);
        let (outcome, undelivered) = batch.stop?;
        let name = &at.state.target.name;
        let retry_for = at.center.subscription(name).map_or(0, |subscription| subscription.retry_for);
        let backoff = |since: Time| Backoff { since, retry_for, max: WEBHOOK_BACKOFF_MAX };
        let code = match &outcome {
            Outcome::Gone => return Some(removal(at.state, TargetRemoval::Gone)),
            Outcome::Failed(cause) => return Some(failure(at, undelivered.first()?.0, cause.clone())),
            Outcome::Retry { cause, .. } | Outcome::Ambiguous { cause, .. } => {
                meter::count(TargetKind::Webhook, name, "retrying");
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
            return Some(failure(at, *last, Cause { reason: DeliveryReason::Expired, code }));
        }
        let since = undelivered.first().map_or(at.now, |(_, written)| at.worker_time(*written));
        run.due_since = Some(since);
        run.retry_at = backoff(since).next_attempt(&outcome, at.now, self.services.runtime.random());
        None
    }
}
