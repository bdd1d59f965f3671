//! Sends a session's messages to its channel, part by part. A request starts only after the previous record
//! is published, so a former owner can have sent only the first unrecorded one (protocol rules D2 and D3).

use std::sync::Arc;

use holdfast_base::limits;
use holdfast_base::types::{Audience, Role, Seq, Time};
use holdfast_config::center::messaging::{Channel, OnUnknownDelivery};
use holdfast_domain::session::event::{
    Actor, DeliveryOutcome, DeliveryRecorded, Event, EventKind, TargetKind, UndeliveredReason,
};
use holdfast_domain::session::input::Input;
use holdfast_domain::session::{Decision, NextSend, Reader, Session};
use holdfast_shard_api::messaging::delivery::{
    AMBIGUOUS_ATTEMPTS_MAX, Deferral, FailureCause, LastInbound, Outcome, OutgoingMessage, Payload,
    SAMPLE_KEY, Sent, TypingIndicator,
};
use holdfast_store::addresses;
use holdfast_store::journal::Epoch;
use holdfast_store::rows::{BoxFuture, ReadError};

use super::backoff::{BACKOFF_MAX_MS, Backoff};
use super::run::TargetRun;
use super::source::{EventSource, read_failure_outcome};
use super::{AttemptResult, DeliveryContext, Plan, TargetSender, meter, outcome_input};
use crate::worker::journal::{Machine, OpenJournal};
use crate::worker::{Completion, Worker};

const RETRY_DELAY_AFTER_LOAD_MS: u64 = 5_000;
/// Milliseconds for which a receipt or echo may resolve an unknown outcome.
const UNKNOWN_OUTCOME_WAIT_MS: u64 = 5_000;
/// Milliseconds after an ambiguous error of a request that was certainly not accepted.
const AMBIGUOUS_ERROR_WAIT_MS: u64 = 3_000;
/// Milliseconds for which a message waits for the receipt of one that it could overtake.
const RECEIPT_WAIT_MS: u64 = 3_000;
const PROVIDER_ID_BYTES_MAX: usize = 4_096;
const TYPING_INTERVAL_MS: u64 = 5_000;

fn delivery_record(
    send: &NextSend,
    outcome: DeliveryOutcome,
    cause: Option<FailureCause>,
) -> DeliveryRecorded {
    let (reason, code) = cause.map_or((None, None), |cause| (Some(cause.reason), cause.code));
    DeliveryRecorded {
        part: send.part,
        reason,
        error_code: code,
        ..DeliveryRecorded::new(send.target, send.message_seq, outcome)
    }
}

fn report(send: &NextSend, outcome: DeliveryOutcome, cause: impl Into<FailureCause>) -> Box<Input> {
    outcome_input(delivery_record(send, outcome, Some(cause.into())), None)
}

/// The step that follows a recorded unknown outcome, which no receipt has resolved so far.
fn plan_after_unknown(at: &DeliveryContext<'_>, channel: &Channel, next: &NextSend) -> Plan {
    let until = at.worker_time(next.last_change.1).plus(UNKNOWN_OUTCOME_WAIT_MS);
    if at.now < until {
        return Plan::WaitInMemory(until);
    }
    Plan::Report(match channel.on_unknown {
        OnUnknownDelivery::Ask => report(next, DeliveryOutcome::Failed, UndeliveredReason::Timeout),
        // The mark is stored first, so that it survives a takeover and a receipt that overtakes the response.
        OnUnknownDelivery::Resend => {
            let retrying =
                delivery_record(next, DeliveryOutcome::Retrying, Some(UndeliveredReason::Timeout.into()));
            outcome_input(DeliveryRecorded { possibly_duplicated: true, ..retrying }, None)
        }
    })
}

/// Rule B5: fails the next message if it was waiting in a restored backup. It may have been sent or canceled since.
pub(super) fn fail_restored(at: &DeliveryContext<'_>, restored_at: Time) -> Option<Box<Input>> {
    let next =
        at.session.next_send().filter(|next| next.target == at.state.id && next.queued_at < restored_at)?;
    Some(report(&next, DeliveryOutcome::Failed, UndeliveredReason::Timeout))
}

/// Rule B5: whether the conversation is from a backup, and its customer has not written since the restore.
fn may_be_outdated(session: &Session, restored_at: Time) -> bool {
    session.created_at() < restored_at
        && session.send_history().last_inbound_at.is_none_or(|at| at < restored_at)
}

fn last_inbound(session: &Session) -> LastInbound {
    let known = session.last_inbound_message();
    known.map_or_else(LastInbound::default, |(id, facts)| LastInbound {
        provider_id: id.map(str::to_owned),
        facts: facts.clone(),
    })
}

/// The provider's id of a message in either direction, if it has one.
async fn provider_id(source: &EventSource, message: Seq) -> Result<Option<String>, ReadError> {
    let before = Seq(message.0.saturating_sub(1));
    let events = source.range(before, Seq(before.0.saturating_add(limits::EVENTS_PER_PAGE as u64))).await?;
    Ok(events.iter().find_map(|event| {
        if let EventKind::DeliveryRecorded(record) = &event.kind {
            return record.provider_id.clone().filter(|_| record.seq == message);
        }
        event.kind.meta().filter(|_| event.seq == message)?.provider_id.clone()
    }))
}

/// Reads the message and makes the attempt.
async fn send(
    source: EventSource,
    sender: TargetSender,
    (session, address): (Arc<Session>, String),
    next: NextSend,
    restored_at: Option<Time>,
) -> Result<Outcome, ReadError> {
    let mut event = source.event(next.message_seq).await?;
    let mut events = vec![event.clone()];
    for seq in session.joined_messages(&sender.center).unwrap_or_default() {
        let further = source.event(seq).await?;
        if session.is_on_email() {
            events.push(further);
        } else if let (EventKind::Message { text, .. }, EventKind::Message { text: more, .. }) =
            (&mut Arc::make_mut(&mut event).kind, &further.kind)
        {
            *text = format!("{text}\n\n{more}");
        }
    }
    let meta = event.kind.meta();
    if let Some(reason) = meta.and_then(|meta| meta.skip_reason) {
        return Ok(Outcome::Skipped(reason));
    }
    let quoted_provider_id = match meta.and_then(|meta| meta.reply_to) {
        Some(quoted) => provider_id(&source, quoted).await?,
        None => None,
    };
    let customer = Reader::for_webhook(false);
    let authors = source.authors(&session, &customer, &events).await?;
    let author_of =
        |by: &Actor| if let Actor::Party(party) = by { authors.get(party).cloned() } else { None };
    // An email counts as an agent's if any of its messages is.
    let agents_event = events.iter().find(|event| {
        matches!(event.by, Actor::Staff(_))
            || author_of(&event.by)
                .is_some_and(|author| matches!(author.role, Role::Agent | Role::Supervisor))
    });
    let author = author_of(&agents_event.unwrap_or(&event).by);
    let by_agent = agents_event.is_some();
    let is_by_flow = |event: &Arc<Event>| {
        event.by == Actor::System
            || author_of(&event.by).is_some_and(|author| matches!(author.role, Role::Flow | Role::System))
    };
    if restored_at.is_some_and(|restored_at| may_be_outdated(&session, restored_at))
        && next.send_position == next.message_seq
        && events.iter().all(is_by_flow)
    {
        return Ok(Outcome::Skipped(UndeliveredReason::Cancelled));
    }
    let message = OutgoingMessage {
        last_inbound: last_inbound(&session),
        session,
        address,
        event,
        position: next.send_position,
        part: next.part,
        author,
        is_by_agent: by_agent,
        quoted_provider_id,
    };
    Ok(sender.send(Payload::Channel(Box::new(message))).await)
}

impl OpenJournal {
    /// Whether an owner before epoch `own_epoch` may have sent this request without recording it.
    pub(crate) fn may_be_sent_already(&self, next: &NextSend, own_epoch: Epoch) -> bool {
        !self.session().is_some_and(Session::has_unstarted_email)
            && self.chain.iter().any(|(epoch, last)| *epoch < own_epoch && next.last_change.0 <= *last)
    }
}

impl Worker {
    /// Rule D5: the request that loads a session may be about to cancel or redact the message that waits.
    pub(crate) fn postpone_channel_retry(&self, journal: &mut OpenJournal) {
        let Machine::Session(session, _) = &journal.machine else { return };
        let Some(next) = session.next_send().filter(|next| next.is_retrying) else { return };
        journal.deliveries.sync_targets(session);
        if let Some(run) = journal.deliveries.channel_run() {
            run.channel.retried_part = (next.send_position, next.part);
            run.retry_at = self.now().plus(RETRY_DELAY_AFTER_LOAD_MS);
        }
    }

    pub(super) fn plan_channel(&self, at: &DeliveryContext<'_>, run: &TargetRun) -> Plan {
        let Some(next) = at.session.next_send() else { return Plan::Idle };
        if !at.is_published() {
            return Plan::AwaitPublication;
        }
        let Some(channel) = at.center.configured_channel(&at.state.target.name) else {
            if at.session.data().contains_key(SAMPLE_KEY) && at.state.target.address.starts_with("sample-") {
                return Plan::Report(outcome_input(
                    delivery_record(&next, DeliveryOutcome::Sent, None),
                    None,
                ));
            }
            return Plan::Report(report(&next, DeliveryOutcome::Failed, UndeliveredReason::Unconfigured));
        };
        if next.is_outcome_unknown && !next.may_resend {
            return plan_after_unknown(at, channel, &next);
        }
        if at.journal.may_be_sent_already(&next, self.epoch)
            && !next.may_resend
            && !channel.drops_duplicates()
        {
            return Plan::Report(report(&next, DeliveryOutcome::Unknown, UndeliveredReason::Timeout));
        }
        let open_until = at.worker_time(next.queued_at).plus(at.session.email_delay_ms().unwrap_or(0));
        if at.now <= open_until && at.session.joined_messages(&at.center).is_some() {
            // Once the clock has moved on, no further message can join the request.
            return Plan::WaitInMemory(open_until.plus(1));
        }
        // Rule D7. A worker that is stopping makes no attempt, and leaves the record to its successor.
        if at.session.has_unstarted_email() && self.stopping.is_none() {
            return Plan::Report(outcome_input(
                delivery_record(&next, DeliveryOutcome::Retrying, None),
                None,
            ));
        }
        let pace = &run.channel;
        if pace.retried_part == (next.send_position, next.part) && at.now < run.retry_at {
            // Dormancy would lose the count of ambiguous errors.
            let is_counting = pace.ambiguous_errors.0 == pace.retried_part
                && run.retry_at <= at.now.plus(UNKNOWN_OUTCOME_WAIT_MS);
            return if is_counting { Plan::WaitInMemory(run.retry_at) } else { Plan::Wait(run.retry_at) };
        }
        let not_before = at.worker_time(next.queued_at).plus(NextSend::retry_delay_ms(next.retries));
        if next.retries > 0 && at.now < not_before {
            return Plan::Wait(not_before);
        }
        let receipt = pace.awaited_receipt.filter(|(message, _)| !at.session.has_receipt(*message));
        match receipt.map(|(_, until)| until) {
            Some(until) if at.now < until => Plan::WaitInMemory(until),
            _ => Plan::Attempt,
        }
    }

    pub(super) fn attempt_channel(
        &self,
        at: &DeliveryContext<'_>,
        sender: TargetSender,
    ) -> Option<BoxFuture<AttemptResult>> {
        let next = at.session.next_send()?;
        let session = (Arc::new(at.session.clone()), at.state.target.address.clone());
        let restored_at = self.services.status.get().restored_at;
        let attempt = send(self.event_source(at.journal), sender, session, next, restored_at);
        Some(Box::pin(async move {
            AttemptResult::Channel(next, attempt.await.unwrap_or_else(|error| read_failure_outcome(&error)))
        }))
    }

    pub(super) fn on_channel_outcome(
        &self,
        at: &DeliveryContext<'_>,
        run: &mut TargetRun,
        send: &NextSend,
        outcome: Outcome,
    ) -> Option<Box<Input>> {
        let channel = at.center.configured_channel(&at.state.target.name);
        let cause = match outcome {
            Outcome::Sent(sent) => return Some(self.on_channel_sent(at, run, send, sent)),
            Outcome::NoMoreParts if send.part > 0 => {
                let last = NextSend { part: send.part - 1, ..*send };
                return Some(outcome_input(delivery_record(&last, DeliveryOutcome::Sent, None), None));
            }
            Outcome::NoMoreParts => {
                return Some(report(send, DeliveryOutcome::Skipped, UndeliveredReason::Unsupported));
            }
            Outcome::Failed(cause) => return Some(report(send, DeliveryOutcome::Failed, cause)),
            Outcome::Gone => {
                return Some(report(send, DeliveryOutcome::Failed, UndeliveredReason::Unreachable));
            }
            Outcome::Skipped(reason) => return Some(report(send, DeliveryOutcome::Skipped, reason)),
            Outcome::Unknown if !send.may_resend && !channel.is_some_and(Channel::drops_duplicates) => {
                return Some(report(send, DeliveryOutcome::Unknown, UndeliveredReason::Timeout));
            }
            Outcome::Ambiguous { ref cause, may_be_sent } => {
                let attempts = run.channel.count_ambiguous((send.send_position, send.part));
                if may_be_sent && !send.may_resend {
                    return Some(report(send, DeliveryOutcome::Unknown, cause.clone()));
                }
                if attempts >= AMBIGUOUS_ATTEMPTS_MAX {
                    return Some(report(send, DeliveryOutcome::Failed, cause.clone()));
                }
                Some(cause.clone())
            }
            Outcome::Unknown => Some(FailureCause::from(UndeliveredReason::Timeout)),
            Outcome::Retry { ref cause, .. } => Some(cause.clone()),
            Outcome::Deferred { cause: Deferral::CircuitOpen, .. } => {
                Some(UndeliveredReason::Unavailable.into())
            }
            Outcome::Deferred { cause: Deferral::Busy, .. } => None,
        };
        let retry_for_ms = channel.map_or(0, |channel| channel.retry_for);
        let backoff =
            Backoff { pending_since: at.worker_time(send.queued_at), retry_for_ms, max_ms: BACKOFF_MAX_MS };
        if backoff.is_expired(at.now) {
            let expired =
                FailureCause { reason: UndeliveredReason::Expired, code: cause.and_then(|cause| cause.code) };
            return Some(report(send, DeliveryOutcome::Failed, expired));
        }
        run.channel.retried_part = (send.send_position, send.part);
        run.retry_at = backoff.next_attempt(&outcome, at.now, self.services.runtime.random());
        if outcome == Outcome::Unknown {
            run.retry_at = run.retry_at.max(at.now.plus(UNKNOWN_OUTCOME_WAIT_MS));
        } else if let Outcome::Ambiguous { may_be_sent, .. } = outcome {
            run.retry_at =
                at.now.plus(if may_be_sent { UNKNOWN_OUTCOME_WAIT_MS } else { AMBIGUOUS_ERROR_WAIT_MS });
        }
        let cause = cause?;
        meter::count_outcome(TargetKind::Channel, &at.state.target.name, "retrying");
        (!send.is_retrying).then(|| report(send, DeliveryOutcome::Retrying, cause))
    }

    fn on_channel_sent(
        &self,
        at: &DeliveryContext<'_>,
        run: &mut TargetRun,
        send: &NextSend,
        sent: Sent,
    ) -> Box<Input> {
        let (name, pace) = (&at.state.target.name, &mut run.channel);
        pace.awaited_receipt = sent.await_receipt.then(|| (send.message_seq, at.now.plus(RECEIPT_WAIT_MS)));
        pace.typing_sent_at = None;
        let Sent { provider_id, used_fallback: fallback, has_more_parts: more, .. } = sent;
        let provider_id = provider_id.filter(|id| (1..=PROVIDER_ID_BYTES_MAX).contains(&id.len()));
        let id = provider_id.as_ref().map(|id| addresses::message_id(&self.services.hasher, name, id));
        let accepted = delivery_record(send, DeliveryOutcome::Sent, None);
        outcome_input(
            DeliveryRecorded {
                provider_id,
                used_fallback: fallback,
                has_more_parts: more,
                possibly_duplicated: send.may_resend,
                ..accepted
            },
            id,
        )
    }

    /// Shows the customer on a channel that somebody is typing. The outcome does not matter.
    pub(crate) fn send_channel_typing(&mut self, journal: &mut OpenJournal, decision: &Decision) {
        let Some(typing) = decision.typing_signals.iter().rfind(|typing| typing.audience == Audience::All)
        else {
            return;
        };
        let Machine::Session(session, _) = &journal.machine else { return };
        let target = session.channel_target().map(|state| &state.target);
        let Some(target) = target.filter(|target| target.party != Some(typing.party)) else { return };
        let Some(run) = journal.deliveries.channel_run() else { return };
        let now = self.now();
        let shown = run.channel.typing_sent_at;
        let should_send = if typing.is_typing {
            shown.is_none_or(|since| now >= since.plus(TYPING_INTERVAL_MS))
        } else {
            shown.is_some()
        };
        if !should_send {
            return;
        }
        run.channel.typing_sent_at = typing.is_typing.then_some(now);
        let sent = self.services.outbound.show_typing(TypingIndicator {
            session: session.id(),
            channel: target.name.clone(),
            center: self.services.centers.current(),
            live_nodes: self.services.levels.live_node_count(),
            address: target.address.clone(),
            last_inbound: last_inbound(session),
            is_typing: typing.is_typing,
        });
        self.spawn_completion(async move {
            sent.await;
            Completion::Nothing
        });
    }
}
