//! Sends a session's messages to its channel, part by part. A request starts only after the previous record
//! is published, so a former owner can have sent only the first unrecorded one (protocol rules D2 and D3).

use std::sync::Arc;

use holdfast_base::limits;
use holdfast_base::types::{Audience, Role, Seq, Time};
use holdfast_config::center::messaging::{Channel, OnUnknown};
use holdfast_domain::session::event::{
    Actor, DeliveryOutcome, DeliveryReason, DeliveryRecorded, Event, EventKind, TargetKind,
};
use holdfast_domain::session::input::Input;
use holdfast_domain::session::{Decision, NextSend, Reader, Session};
use holdfast_shard_api::messaging::delivery::{
    AMBIGUOUS_ATTEMPTS, Cause, Deferral, LastInbound, Outcome, OutgoingMessage, Payload, SAMPLE_KEY, Sent,
    TypingIndicator,
};
use holdfast_store::addresses;
use holdfast_store::journal::Epoch;
use holdfast_store::rows::{BoxFuture, ReadError};

use super::backoff::{BACKOFF_MAX, Backoff};
use super::run::Run;
use super::source::{EventSource, unreadable};
use super::{AttemptResult, Plan, Sender, Situation, meter, record};
use crate::worker::journal::{Machine, OpenJournal};
use crate::worker::{Completion, Worker};

/// Milliseconds for which a retry waits after a request has loaded its session.
const LOADED_WAIT: u64 = 5_000;
/// Milliseconds for which a receipt or echo may resolve an unknown outcome.
const UNKNOWN_WAIT: u64 = 5_000;
/// Milliseconds after an ambiguous error of a request that was certainly not accepted.
const AMBIGUOUS_WAIT: u64 = 3_000;
/// Milliseconds for which a message waits for the receipt of one that it could overtake.
const RECEIPT_WAIT: u64 = 3_000;
/// The longest provider id that is stored.
const PROVIDER_ID_BYTES: usize = 4_096;
/// Milliseconds between two typing indicators.
const TYPING_EVERY: u64 = 5_000;

/// The record of the request `send`.
fn outcome_of(send: &NextSend, outcome: DeliveryOutcome, cause: Option<Cause>) -> DeliveryRecorded {
    let (reason, code) = cause.map_or((None, None), |cause| (Some(cause.reason), cause.code));
    DeliveryRecorded {
        part: send.part,
        reason,
        code,
        ..DeliveryRecorded::new(send.target, send.message, outcome)
    }
}

fn report(send: &NextSend, outcome: DeliveryOutcome, cause: impl Into<Cause>) -> Box<Input> {
    record(outcome_of(send, outcome, Some(cause.into())), None)
}

/// The step that follows a recorded unknown outcome, which no receipt has resolved so far.
fn plan_unknown(at: &Situation<'_>, channel: &Channel, next: &NextSend) -> Plan {
    let until = at.worker_time(next.changed.1).plus(UNKNOWN_WAIT);
    if at.now < until {
        return Plan::Hold(until);
    }
    Plan::Report(match channel.on_unknown {
        OnUnknown::Ask => report(next, DeliveryOutcome::Failed, DeliveryReason::Timeout),
        // The mark is stored first, so that it survives a takeover and a receipt that overtakes the response.
        OnUnknown::Resend => {
            let retrying = outcome_of(next, DeliveryOutcome::Retrying, Some(DeliveryReason::Timeout.into()));
            record(DeliveryRecorded { possibly_duplicated: true, ..retrying }, None)
        }
    })
}

/// Rule B5: fails the next message if it was waiting in a restored backup. It may have been sent or canceled since.
pub(super) fn fail_restored(at: &Situation<'_>, restored: Time) -> Option<Box<Input>> {
    let next = at.session.next_send().filter(|next| next.target == at.state.id && next.since < restored)?;
    Some(report(&next, DeliveryOutcome::Failed, DeliveryReason::Timeout))
}

/// Rule B5: whether the conversation is from a backup, and its customer has not written since the restore.
fn may_be_outdated(session: &Session, restored: Time) -> bool {
    session.created_at() < restored && session.send_history().last_inbound.is_none_or(|at| at < restored)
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
    let events = source.range((before, Seq(before.0.saturating_add(limits::PAGE_EVENTS as u64)))).await?;
    Ok(events.iter().find_map(|event| {
        if let EventKind::DeliveryRecorded(record) = &event.what {
            return record.provider_id.clone().filter(|_| record.seq == message);
        }
        event.what.meta().filter(|_| event.seq == message)?.provider_id.clone()
    }))
}

/// Reads the message and makes the attempt.
async fn send(
    (source, sender): (EventSource, Sender),
    (conversation, address): (Arc<Session>, String),
    (next, restored): (NextSend, Option<Time>),
) -> Result<Outcome, ReadError> {
    let mut event = source.event(next.message).await?;
    let mut events = vec![event.clone()];
    for seq in conversation.joined_messages(&sender.center).unwrap_or_default() {
        let further = source.event(seq).await?;
        if conversation.is_on_email() {
            events.push(further);
        } else if let (EventKind::Message { text, .. }, EventKind::Message { text: more, .. }) =
            (&mut Arc::make_mut(&mut event).what, &further.what)
        {
            *text = format!("{text}\n\n{more}");
        }
    }
    let meta = event.what.meta();
    if let Some(reason) = meta.and_then(|meta| meta.skip) {
        return Ok(Outcome::Skipped(reason));
    }
    let quoted_provider_id = match meta.and_then(|meta| meta.reply_to) {
        Some(quoted) => provider_id(&source, quoted).await?,
        None => None,
    };
    let customer = Reader::of_webhook(false);
    let authors = source.authors(&conversation, &customer, &events).await?;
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
    if restored.is_some_and(|restored| may_be_outdated(&conversation, restored))
        && next.position == next.message
        && events.iter().all(is_by_flow)
    {
        return Ok(Outcome::Skipped(DeliveryReason::Cancelled));
    }
    let message = OutgoingMessage {
        last_inbound: last_inbound(&conversation),
        conversation,
        address,
        event,
        position: next.position,
        part: next.part,
        author,
        by_agent,
        quoted_provider_id,
    };
    Ok(sender.send(Payload::Channel(Box::new(message))).await)
}

impl OpenJournal {
    /// Whether an owner before epoch `mine` may have sent this request without recording it.
    pub(crate) fn has_inherited(&self, next: &NextSend, mine: Epoch) -> bool {
        !self.session().is_some_and(Session::has_unstarted_email)
            && self.chain.iter().any(|(epoch, last)| *epoch < mine && next.changed.0 <= *last)
    }
}

impl Worker {
    /// Rule D5: the request that loads a session may be about to cancel or redact the message that waits.
    pub(crate) fn postpone_channel_retry(&self, journal: &mut OpenJournal) {
        let Machine::Session(session, _) = &journal.machine else { return };
        let Some(next) = session.next_send().filter(|next| next.is_retrying) else { return };
        journal.deliveries.match_targets(session);
        if let Some(run) = journal.deliveries.channel() {
            run.channel.retried = (next.position, next.part);
            run.retry_at = self.now().plus(LOADED_WAIT);
        }
    }

    pub(super) fn plan_channel(&self, at: &Situation<'_>, run: &Run) -> Plan {
        let Some(next) = at.session.next_send() else { return Plan::Idle };
        if !at.is_published() {
            return Plan::AwaitPublication;
        }
        let Some(channel) = at.center.configured_channel(&at.state.target.name) else {
            if at.session.data().contains_key(SAMPLE_KEY) && at.state.target.address.starts_with("sample-") {
                return Plan::Report(record(outcome_of(&next, DeliveryOutcome::Sent, None), None));
            }
            return Plan::Report(report(&next, DeliveryOutcome::Failed, DeliveryReason::Unconfigured));
        };
        if next.is_unknown && !next.is_repeated {
            return plan_unknown(at, channel, &next);
        }
        if at.journal.has_inherited(&next, self.epoch) && !next.is_repeated && !channel.drops_duplicates() {
            return Plan::Report(report(&next, DeliveryOutcome::Unknown, DeliveryReason::Timeout));
        }
        let open_until = at.worker_time(next.since).plus(at.session.email_delay().unwrap_or(0));
        if at.now <= open_until && at.session.joined_messages(&at.center).is_some() {
            // Once the clock has moved on, no further message can join the request.
            return Plan::Hold(open_until.plus(1));
        }
        // Rule D7. A worker that is stopping makes no attempt, and leaves the record to its successor.
        if at.session.has_unstarted_email() && self.stopping.is_none() {
            return Plan::Report(record(outcome_of(&next, DeliveryOutcome::Retrying, None), None));
        }
        let pace = &run.channel;
        if pace.retried == (next.position, next.part) && at.now < run.retry_at {
            // Dormancy would lose the count of ambiguous errors.
            let is_counting = pace.ambiguous.0 == pace.retried && run.retry_at <= at.now.plus(UNKNOWN_WAIT);
            return if is_counting { Plan::Hold(run.retry_at) } else { Plan::Wait(run.retry_at) };
        }
        let not_before = at.worker_time(next.since).plus(NextSend::retry_delay(next.retries));
        if next.retries > 0 && at.now < not_before {
            return Plan::Wait(not_before);
        }
        let receipt = pace.receipt.filter(|(message, _)| !at.session.has_receipt(*message));
        match receipt.map(|(_, until)| until) {
            Some(until) if at.now < until => Plan::Hold(until),
            _ => Plan::Attempt,
        }
    }

    pub(super) fn attempt_channel(
        &self,
        at: &Situation<'_>,
        sender: Sender,
    ) -> Option<BoxFuture<AttemptResult>> {
        let next = at.session.next_send()?;
        let conversation = (Arc::new(at.session.clone()), at.state.target.address.clone());
        let restored = self.services.status.get().restored_at;
        let attempt = send((self.event_source(at.journal), sender), conversation, (next, restored));
        Some(Box::pin(async move {
            AttemptResult::Channel(next, attempt.await.unwrap_or_else(|error| unreadable(&error)))
        }))
    }

    pub(super) fn on_channel_outcome(
        &self,
        at: &Situation<'_>,
        run: &mut Run,
        send: &NextSend,
        outcome: Outcome,
    ) -> Option<Box<Input>> {
        let channel = at.center.configured_channel(&at.state.target.name);
        let cause = match outcome {
            Outcome::Sent(sent) => return Some(self.on_channel_sent(at, run, send, sent)),
            Outcome::NoMoreParts if send.part > 0 => {
                let last = NextSend { part: send.part - 1, ..*send };
                return Some(record(outcome_of(&last, DeliveryOutcome::Sent, None), None));
            }
            Outcome::NoMoreParts => {
                return Some(report(send, DeliveryOutcome::Skipped, DeliveryReason::Unsupported));
            }
            Outcome::Failed(cause) => return Some(report(send, DeliveryOutcome::Failed, cause)),
            Outcome::Gone => return Some(report(send, DeliveryOutcome::Failed, DeliveryReason::Unreachable)),
            Outcome::Skipped(reason) => return Some(report(send, DeliveryOutcome::Skipped, reason)),
            Outcome::Unknown if !send.is_repeated && !channel.is_some_and(Channel::drops_duplicates) => {
                return Some(report(send, DeliveryOutcome::Unknown, DeliveryReason::Timeout));
            }
            Outcome::Ambiguous { ref cause, may_be_sent } => {
                let attempts = run.channel.count_ambiguous((send.position, send.part));
                if may_be_sent && !send.is_repeated {
                    return Some(report(send, DeliveryOutcome::Unknown, cause.clone()));
                }
                if attempts >= AMBIGUOUS_ATTEMPTS {
                    return Some(report(send, DeliveryOutcome::Failed, cause.clone()));
                }
                Some(cause.clone())
            }
            Outcome::Unknown => Some(Cause::from(DeliveryReason::Timeout)),
            Outcome::Retry { ref cause, .. } => Some(cause.clone()),
            Outcome::Deferred { cause: Deferral::CircuitOpen, .. } => {
                Some(DeliveryReason::Unavailable.into())
            }
            Outcome::Deferred { cause: Deferral::Busy, .. } => None,
        };
        let retry_for = channel.map_or(0, |channel| channel.retry_for);
        let backoff = Backoff { since: at.worker_time(send.since), retry_for, max: BACKOFF_MAX };
        if backoff.is_expired(at.now) {
            let expired = Cause { reason: DeliveryReason::Expired, code: cause.and_then(|cause| cause.code) };
            return Some(report(send, DeliveryOutcome::Failed, expired));
        }
        run.channel.retried = (send.position, send.part);
        run.retry_at = backoff.next_attempt(&outcome, at.now, self.services.runtime.random());
        if outcome == Outcome::Unknown {
            run.retry_at = run.retry_at.max(at.now.plus(UNKNOWN_WAIT));
        } else if let Outcome::Ambiguous { may_be_sent, .. } = outcome {
            run.retry_at = at.now.plus(if may_be_sent { UNKNOWN_WAIT } else { AMBIGUOUS_WAIT });
        }
        let cause = cause?;
        meter::count(TargetKind::Channel, &at.state.target.name, "retrying");
        (!send.is_retrying).then(|| report(send, DeliveryOutcome::Retrying, cause))
    }

    fn on_channel_sent(&self, at: &Situation<'_>, run: &mut Run, send: &NextSend, sent: Sent) -> Box<Input> {
        let (name, pace) = (&at.state.target.name, &mut run.channel);
        pace.receipt = sent.await_receipt.then(|| (send.message, at.now.plus(RECEIPT_WAIT)));
        pace.typing_since = None;
        let Sent { provider_id, fallback, more, .. } = sent;
        let provider_id = provider_id.filter(|id| (1..=PROVIDER_ID_BYTES).contains(&id.len()));
        let id = provider_id.as_ref().map(|id| addresses::message_id(&self.services.hasher, name, id));
        let accepted = outcome_of(send, DeliveryOutcome::Sent, None);
        record(
            DeliveryRecorded {
                provider_id,
                fallback,
                more,
                possibly_duplicated: send.is_repeated,
                ..accepted
            },
            id,
        )
    }

    /// Shows the customer on a channel that somebody is typing. The outcome does not matter.
    pub(crate) fn send_channel_typing(&mut self, journal: &mut OpenJournal, decision: &Decision) {
        let Some(typing) = decision.ephemeral.iter().rfind(|typing| typing.audience == Audience::All) else {
            return;
        };
        let Machine::Session(session, _) = &journal.machine else { return };
        let target = session.channel_target().map(|state| &state.target);
        let Some(target) = target.filter(|target| target.party != Some(typing.party)) else { return };
        let Some(run) = journal.deliveries.channel() else { return };
        let now = self.now();
        let shown = run.channel.typing_since;
        let is_news = if typing.on {
            shown.is_none_or(|since| now >= since.plus(TYPING_EVERY))
        } else {
            shown.is_some()
        };
        if !is_news {
            return;
        }
        run.channel.typing_since = typing.on.then_some(now);
        let sent = self.services.outside.typing(TypingIndicator {
            session: session.id(),
            name: target.name.clone(),
            center: self.services.centers.current(),
            live_nodes: self.services.levels.live_nodes(),
            address: target.address.clone(),
            last_inbound: last_inbound(session),
            on: typing.on,
        });
        self.wait(async move {
            sent.await;
            Completion::Nothing
        });
    }
}
