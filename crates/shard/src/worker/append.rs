//! Appends the events of a decision: assigns their numbers and times, and stores them in one write. The write
//! is retried with the same bytes until its outcome is known. This module does not acknowledge or publish
//! events.

use std::sync::Arc;
use std::time::Duration;

use holdfast_base::limits;
use holdfast_base::types::{AssignedVia, ConsultMode, Seq, Time};
use holdfast_domain::agent::AgentDraft;
use holdfast_domain::agent::event::AgentEvent;
use holdfast_domain::session::event::{ConsultEnd, Event, EventKind, OfferEnd, StepState, TargetRemoval};
use holdfast_domain::session::{Draft, Session};
use holdfast_domain::stored;
use holdfast_store::journal::adopt::extend;
use holdfast_store::journal::checkpoint::Checkpoint;
use holdfast_store::journal::claim;
use holdfast_store::journal::ids::hash;
use holdfast_store::journal::lists::ListPosition;
use holdfast_store::journal::row::{StoredEvent, WriterState};
use holdfast_store::journal::window::WriteProgress;
use holdfast_store::rows::{Batch, Mutation, WriteError};

use super::journal::{JournalEvent, Journals, Machine, OpenJournal, StageTrigger, WriteInFlight};
use super::publish::Replacement;
use super::requests::senders::event_hash;
use super::{Completion, JournalKey, Worker, backoff};

/// The write of one decision, under construction.
struct WriteBuilder {
    mutations: Vec<Mutation>,
    first_seq: Seq,
    remaining_events: u32,
    list_position: Option<ListPosition>,
}

struct EncodedEvent<'a> {
    seq: Seq,
    /// The hash under which a retry is looked up; 0 if the event has no id.
    id_hash: u64,
    body: &'a [u8],
    item: JournalEvent,
}

impl Worker {
    /// Appends a session's events, and returns the seq and time of the first one. If there is nothing to
    /// append, returns those of the journal's last event.
    pub(super) fn append_session(
        &mut self,
        journal: &mut OpenJournal,
        drafts: Vec<Draft>,
        now: Time,
    ) -> (Seq, Time) {
        let mut write = self.begin_write(journal, drafts.len());
        let mut first = None;
        for mut draft in drafts {
            let unmasked_text = draft.masked_parts.unmasked_text.take();
            let Machine::Session(session, _) = &mut journal.machine else { break };
            let event = draft.into_event(session.seq().next(), now.max(session.last_event_at()));
            first.get_or_insert((event.seq, event.at));
            let id_hash = event_hash(session, &event);
            record_metrics(session, &event);
            super::wait_metrics::record_wait(session, &event, &self.center);
            if let EventKind::DeliveryTargetRemoved(removed) = &event.kind
                && removed.reason == TargetRemoval::CustomerRequest
                && let Some(state) = session.target(removed.target)
            {
                self.services.outbound.record_unsubscribe(session.id(), state.target.kind, state.id);
            }
            journal.action_run.observe(&event);
            session.apply(&event);
            let mut body = Vec::with_capacity(160);
            stored::encode_event(&event, &mut body);
            let seq = event.seq;
            let event = Arc::new(event);
            unmasked_text.iter().for_each(|text| journal.unmasked.insert(&event, text));
            let item = JournalEvent::Session(event);
            self.add_event(journal, &mut write, EncodedEvent { seq, id_hash, body: &body, item });
        }
        let now_at =
            journal.session().map_or((Seq(0), now), |session| (session.seq(), session.last_event_at()));
        self.finish_write(journal, write);
        first.unwrap_or(now_at)
    }

    pub(super) fn append_agent(
        &mut self,
        journal: &mut OpenJournal,
        drafts: Vec<AgentDraft>,
        now: Time,
    ) -> (Seq, Time) {
        let mut write = self.begin_write(journal, drafts.len());
        let mut first = None;
        for draft in drafts {
            let Machine::Agent(day, _) = &mut journal.machine else { break };
            let at = now.max(day.last_event_at());
            let event =
                AgentEvent { seq: day.seq().next(), at, request_id: draft.request_id, kind: draft.kind };
            first.get_or_insert((event.seq, event.at));
            let id_hash = event.request_id.as_ref().map_or(0, |id| hash("", &id.0));
            day.apply(&event);
            let mut body = Vec::with_capacity(96);
            stored::encode_agent_event(&event, &mut body);
            let seq = event.seq;
            let item = JournalEvent::Agent(Arc::new(event));
            self.add_event(journal, &mut write, EncodedEvent { seq, id_hash, body: &body, item });
        }
        let last = journal.window.last_seq();
        self.finish_write(journal, write);
        first.unwrap_or((last, now))
    }

    /// Starts a write with any rows that must be stored before events can be published in this epoch: the
    /// epoch start of a new journal, and the active-list row.
    fn begin_write(&mut self, journal: &mut OpenJournal, event_count: usize) -> WriteBuilder {
        let first_seq = journal.window.last_seq().next();
        let mut mutations = Vec::with_capacity(event_count + 2);
        let mut list = None;
        if event_count > 0 {
            if journal.stage.advance(StageTrigger::Append) {
                // A deadline fired while the journal was being unloaded. Keep the journal in memory for
                // another full idle period.
                journal.last_used_at = self.now();
            }
            // An adopted journal must be claimed before anything is appended.
            self.ensure_claimed(journal);
            if journal.window.claim_progress() == WriteProgress::Missing {
                mutations.push(claim::first_claim(&journal.id, self.epoch));
            }
            if journal.window.listing_progress() == WriteProgress::Missing {
                let (position, row) = self.new_list_row(&journal.id);
                mutations.push(row);
                list = Some(position);
            }
        }
        WriteBuilder {
            mutations,
            first_seq,
            list_position: list,
            remaining_events: u32::try_from(event_count).unwrap_or(u32::MAX),
        }
    }

    fn add_event(&self, journal: &mut OpenJournal, write: &mut WriteBuilder, event: EncodedEvent<'_>) {
        let EncodedEvent { seq, id_hash, body, item } = event;
        write.remaining_events = write.remaining_events.saturating_sub(1);
        let published = journal.window.published();
        let known =
            WriterState { watermark: published, is_indexed: journal.head_status.is_current(published) };
        let stored = StoredEvent::new(known, write.remaining_events, body);
        let placed = journal.window.push(stored.value.len(), write.remaining_events == 0);
        assert_eq!(placed, seq, "the window and the state machine must assign the same seq");
        extend(&mut journal.chain, self.epoch, seq);
        journal.recent_ids.push(id_hash);
        journal.push_recent(seq, item, stored.value.len());
        write.mutations.push(claim::put_event(&journal.id, self.epoch, seq, &stored));
        if seq.0 - journal.checkpoint_seq.0 >= limits::EVENTS_PER_CHECKPOINT {
            self.stage_checkpoint(journal);
        }
    }

    /// Saves the current state, which becomes a checkpoint once its last event is published (rule 19).
    pub(super) fn stage_checkpoint(&self, journal: &mut OpenJournal) {
        let seq = journal.window.last_seq();
        if journal.checkpoint_seq == seq {
            return;
        }
        journal.checkpoint_seq = seq;
        let state = journal.machine.encode();
        let writer = self.epoch;
        let chain = journal.chain.clone();
        let ids = journal.recent_ids.hashes();
        journal.staged_checkpoints.push_back(Checkpoint {
            seq,
            writer_epoch: writer,
            chain,
            id_hashes: ids,
            state,
        });
    }

    fn finish_write(&mut self, journal: &mut OpenJournal, write: WriteBuilder) {
        if write.mutations.is_empty() {
            return;
        }
        let claim = journal.window.claim_progress() == WriteProgress::Missing;
        let list = write.list_position;
        if claim {
            journal.window.mark_claim_sent();
        }
        if list.is_some() {
            journal.window.mark_listing_sent();
        }
        // The events are already applied in memory, so the write is sent even if the store is now full.
        let batch = Batch { mutations: write.mutations };
        let events = (write.first_seq, journal.window.last_seq());
        self.send_write(
            journal,
            WriteInFlight {
                batch,
                events,
                has_claim: claim,
                list_position: list,
                first_sent_at: 0,
                retries: 0,
            },
        );
    }

    /// Sends a write and keeps it until its outcome is known.
    pub(super) fn send_write(&mut self, journal: &mut OpenJournal, mut flight: WriteInFlight) {
        let ticket = self.next_ticket();
        flight.first_sent_at = self.services.runtime.monotonic_nanos();
        self.write(journal, ticket, &flight.batch);
        journal.writes_in_flight.insert(ticket, flight);
    }

    fn write(&mut self, journal: &OpenJournal, ticket: u64, batch: &Batch) {
        let key = journal.key();
        let write = self.services.rows.write(batch.clone());
        let operation = self.services.overload.begin_operation();
        self.spawn_completion(async move {
            let _operation = operation;
            Completion::Written(key, ticket, write.await)
        });
    }

    pub(super) fn on_written(
        &mut self,
        journals: &mut Journals,
        key: JournalKey,
        ticket: u64,
        result: Result<(), WriteError>,
    ) {
        let Some(journal) = journals.get_open(&key) else { return };
        if let Err(error) = result {
            return self.retry_later(journal, ticket, &error);
        }
        let Some(flight) = journal.writes_in_flight.remove(&ticket) else { return };
        let (first, last) = flight.events;
        if flight.has_claim {
            journal.window.mark_claim_stored(last);
        }
        if flight.list_position.is_some() {
            journal.window.mark_listing_stored();
        }
        journal.window.mark_stored(first, last);
        if flight.has_claim && journal.is_idle() {
            // Publishing normally sets the dormancy timer. This claim left nothing to publish, so the timer
            // is set here.
            self.set_timer(journal);
        }
        let took = Duration::from_nanos(
            self.services.runtime.monotonic_nanos().saturating_sub(flight.first_sent_at),
        );
        holdfast_metrics::shard().store_write_seconds.observe(took.as_secs_f64());
        self.maybe_publishable.insert(key);
        self.replacements
            .extend(flight.list_position.map(|position| Replacement::ByRow(journal.id.clone(), position)));
    }

    /// An unknown outcome is not a failure: the same bytes are sent again until the outcome is known.
    fn retry_later(&mut self, journal: &mut OpenJournal, ticket: u64, error: &WriteError) {
        let Some(flight) = journal.writes_in_flight.get_mut(&ticket) else { return };
        flight.retries += 1;
        let tries = flight.retries;
        holdfast_metrics::shard().unknown_write_outcomes.inc();
        tracing::debug!(shard = self.shard, tries, error = %error, "write outcome unknown; retrying");
        let key = journal.key();
        let sleep = self.services.runtime.sleep(backoff(tries));
        self.spawn_completion(async move {
            sleep.await;
            Completion::RetryWrite(key, ticket)
        });
    }

    pub(super) fn retry_write(&mut self, journals: &mut Journals, key: &JournalKey, ticket: u64) {
        let Some(journal) = journals.get_open(key) else { return };
        if let Some(flight) = journal.writes_in_flight.get(&ticket) {
            self.write(journal, ticket, &flight.batch);
        }
    }

    /// The session event at `seq`, if it is in memory.
    pub(super) fn event_at(journal: &OpenJournal, seq: Seq) -> Option<Arc<Event>> {
        match &journal.recent_at(seq)?.item {
            JournalEvent::Session(event) => Some(event.clone()),
            JournalEvent::Agent(_) => None,
        }
    }
}

/// Records the metrics of flows and offers. Call it before the event is applied.
#[expect(clippy::wildcard_enum_match_arm, reason = "other events have no metric")]
pub(super) fn record_metrics(session: &Session, event: &Event) {
    let shard = holdfast_metrics::shard();
    let offers = &shard.offers_total;
    match &event.kind {
        EventKind::Step { step, state: StepState::CustomEntered(entered) } => {
            shard.flow_steps.with_label_values(&[entered.flow.as_str(), step]).inc();
        }
        EventKind::Assigned { via: AssignedVia::Offer, .. } => offers.accepted.inc(),
        EventKind::ConsultAccepted(_) | EventKind::ConsultEnded(_) => {
            count_consult_results(session, &event.kind);
        }
        EventKind::DeliveryRecorded(record) => {
            super::effects::delivery::record_delivery_metrics(session, record);
        }
        EventKind::DeliveryStatus(receipt) => {
            super::effects::delivery::record_receipt_metrics(session, receipt);
        }
        EventKind::Action(action) => super::effects::action::record_metrics(session, action),
        EventKind::Parked(_) => shard.parked.inc(),
        EventKind::Unparked(unparked) => {
            shard.unparked.with_label_values(&[unparked.reason.label()]).inc();
        }
        EventKind::OfferEnded { reason: OfferEnd::Declined, .. } => offers.declined.inc(),
        EventKind::OfferEnded { reason: OfferEnd::TimedOut, .. } => offers.expired.inc(),
        EventKind::OfferEnded { .. } => offers.withdrawn.inc(),
        _ => {}
    }
}

/// Counts an event that settles an invitation. Call it before the event is applied.
fn count_consult_results(session: &Session, event: &EventKind) {
    let (seq, result) = if let EventKind::ConsultAccepted(accepted) = event {
        (accepted.consult_seq, "accepted")
    } else if let EventKind::ConsultEnded(ended) = event {
        (ended.consult_seq, consult_result_label(ended.reason))
    } else {
        return;
    };
    let Some(consult) = session.find_consult(seq).filter(|consult| consult.accepted_colleague().is_none())
    else {
        return;
    };
    let mode = match consult.mode {
        ConsultMode::Consult => "consult",
        ConsultMode::Conference => "conference",
    };
    holdfast_metrics::shard().consults_total.with_label_values(&[mode, result]).inc();
}

const fn consult_result_label(reason: ConsultEnd) -> &'static str {
    match reason {
        ConsultEnd::Declined => "declined",
        ConsultEnd::TimedOut => "expired",
        ConsultEnd::Unavailable => "unavailable",
        ConsultEnd::Cancelled
        | ConsultEnd::Left
        | ConsultEnd::Withdrawn
        | ConsultEnd::Replaced
        | ConsultEnd::Assigned => "withdrawn",
    }
}
