//! Passes inputs to their state machine. A duplicate gets its original result; anything new is decided and
//! appended. No result is sent before it is published.

mod agent;
pub(super) mod channel;
pub(super) mod earlier;
mod id_search;
mod level;
pub(super) mod links;
pub(super) mod recorded;
pub(super) mod senders;

use std::panic::{AssertUnwindSafe, catch_unwind};
use std::sync::Arc;

use holdfast_base::limits;
use holdfast_base::types::{AgentId, Seq, Time};
use holdfast_domain::agent::event::AgentInput;
use holdfast_domain::session::event::{Actor, Event, EventKind, Pull};
use holdfast_domain::session::input::{Act, ActRequest, FromAgent, Input};
use holdfast_domain::session::{Decision, DecisionContext, Draft, Phase, Rejection, Session};
use holdfast_history::idempotency;
use holdfast_shard_api::messages::{Reply, ToAgent, ToSession};
use holdfast_shard_api::{Principal, Receipt, RequestError};
use holdfast_store::journal::ids::{IdLookup, hash};
use holdfast_store::rows::WriteRejection;

use self::id_search::IdLocation;
pub(super) use self::id_search::IdSearchResult;
use self::senders::{canonical_actor, id_scope, possible_authors};
use super::center::report_template_failures;
use super::effects::shift_deadline;
use super::journal::{AfterPublish, JournalEvent, Machine, OpenJournal, PendingInput, StageTrigger};
use super::publish::CallerAhead;
use super::{QUEUE_FULL_ERROR, Worker, shed_request};
use crate::services::overload::RequestClass;
use crate::worker::effects::routing::SessionQueues;

const CROWDED_UNPUBLISHED_MAX: u64 = 2;

/// A request with its sender and reply channel.
type Request = (Principal, ActRequest, Reply);

/// Looks up a request's ids among those in memory.
fn look_up_ids(
    journal: &OpenJournal,
    session: &Session,
    request: &ActRequest,
    after: Option<Seq>,
) -> IdLookup {
    let sender = id_scope(&canonical_actor(session, &request.by));
    let mut known = request.ids().map(|id| journal.recent_ids.look_up(hash(&sender, &id.0), after));
    let first = known.next().unwrap_or(IdLookup::New);
    if matches!(first, IdLookup::HashMatch(_)) {
        return first;
    }
    known.find(|known| matches!(known, IdLookup::HashMatch(_))).unwrap_or(first)
}

impl Worker {
    pub(super) fn on_input(&mut self, journal: &mut OpenJournal, input: PendingInput) {
        journal.stage.advance(StageTrigger::Input);
        journal.last_used_at = self.now();
        let waits = journal.stage.is_unloading() || self.must_wait(journal, &input);
        if waits || input.is_change() {
            // Any result, even a rejection, may be disclosed only after the claim.
            self.ensure_claimed(journal);
        }
        if !waits {
            return self.dispatch_input(journal, input);
        }
        Self::hold_input(journal, input);
    }

    fn hold_input(journal: &mut OpenJournal, input: PendingInput) {
        if journal.held_inputs.len() >= limits::SESSION_WAITING_INPUTS_MAX {
            return input.reject(shed_request("session_queue"));
        }
        journal.held_inputs.push_back(input);
    }

    pub(super) fn dispatch_input(&mut self, journal: &mut OpenJournal, input: PendingInput) {
        match input {
            PendingInput::Session(input) => self.on_session_input(journal, input),
            PendingInput::Agent(input) => self.on_agent_input(journal, input),
        }
    }

    /// Whether the input must wait for the claim, for room in the window, or behind earlier inputs.
    fn must_wait(&self, journal: &OpenJournal, input: &PendingInput) -> bool {
        if matches!(
            input,
            PendingInput::Session(ToSession::Detach(_)) | PendingInput::Agent(ToAgent::Detach(_))
        ) {
            return false;
        }
        if !Self::is_claimed(journal) {
            return match input {
                PendingInput::Session(ToSession::Query(principal, query)) => {
                    !super::read::has_nothing_new_for(
                        journal,
                        principal,
                        query,
                        &self.services.centers.current(),
                    )
                }
                // New events may be pipelined behind the claim (rule 7), and every response waits for it. A
                // sender that is ahead of the adopted events must wait.
                PendingInput::Session(ToSession::Act(_, request, _)) => {
                    request.known_seq.is_some_and(|after| after > journal.window.last_seq())
                        || !self.has_turn(journal)
                        || journal.held_inputs.iter().any(PendingInput::is_change)
                }
                PendingInput::Session(_) | PendingInput::Agent(_) => true,
            };
        }
        input.is_change()
            && !journal.gauge.is_quarantined()
            && (!self.has_turn(journal) || !journal.held_inputs.is_empty())
    }

    /// Whether a client's change may be decided now. A client that floods its conversation waits for its own
    /// writes, instead of filling the queue that all conversations share.
    pub(super) fn has_turn(&self, journal: &OpenJournal) -> bool {
        let unpublished = journal.window.last_seq().0 - journal.window.published().0;
        Self::accepts_changes(journal)
            && (unpublished < CROWDED_UNPUBLISHED_MAX || !self.services.overload.is_crowded())
    }

    /// Whether a change may be decided now: the window has room, and no id search is running. After the end of
    /// an agent's day, changes wait until it is archived, and then go to the next day.
    pub(super) fn accepts_changes(journal: &OpenJournal) -> bool {
        let awaits_next_day = matches!(&journal.machine, Machine::Agent(day, _) if day.carried_reservations().is_some())
            && !journal.gauge.is_quarantined();
        journal.window.has_capacity() && !journal.is_searching_id && !awaits_next_day
    }

    fn on_session_input(&mut self, journal: &mut OpenJournal, input: ToSession) {
        let Some(input) = self.await_earlier_events(journal, input) else { return };
        match input {
            ToSession::Act(principal, request, reply) => self.on_request(journal, principal, request, reply),
            ToSession::Query(principal, query) => self.serve_query(journal, principal, query),
            ToSession::Agent(agent, message) => self.on_agent_message(journal, agent, message),
            ToSession::Detach(mailbox) => self.detach(journal, &mailbox),
        }
    }

    fn on_request(
        &mut self,
        journal: &mut OpenJournal,
        principal: Principal,
        request: ActRequest,
        reply: Reply,
    ) {
        let Machine::Session(session, _) = &journal.machine else { return };
        if journal.gauge.is_quarantined() {
            return reply.send(Err(RequestError::Quarantined));
        }
        if let Err(rejection) = Self::check_unit(journal, &principal, &request) {
            return self.reply_when_published(journal, AfterPublish::Reply(reply, Err(rejection)));
        }
        if request.known_seq.is_some_and(|after| after > journal.window.last_seq()) {
            return self.reject_caller_ahead(journal, CallerAhead::Request(reply));
        }
        if request.act.may_follow_stop() && session.is_ready_for_archiving() {
            // Rule A1: it waits for the record.
            return Self::hold_input(
                journal,
                PendingInput::Session(ToSession::Act(principal, request, reply)),
            );
        }
        let mut request = ActRequest { act: request.act.normalized(), ..request };
        if let ActRequest { by, id, act: Act::ReceiveChannelEvent(event), known_seq: _ } = request {
            return self.on_channel_event(journal, channel::IncomingEvent { by, id, event, reply });
        }
        request.act.trim_page(|created| {
            let config = self.services.centers.service_config(
                created.unwrap_or(session.service()),
                false,
                self.wall_clock(),
            );
            config.is_some_and(|config| config.service().track_page)
        });
        if self.needs_link_check(session, &request) {
            return self.check_links(journal, (principal, request, reply));
        }
        self.decide_unless_retry(journal, (principal, request, reply));
    }

    fn decide_unless_retry(&mut self, journal: &mut OpenJournal, (principal, request, reply): Request) {
        let Machine::Session(session, _) = &journal.machine else { return };
        match look_up_ids(journal, session, &request, request.known_seq) {
            IdLookup::New => self.decide_new(journal, request, reply),
            IdLookup::HashMatch(seq) => match Self::event_at(journal, seq) {
                Some(event) if self.needs_other_masks(session, &request, &event) => {
                    self.start_id_search(journal, (principal, request, reply), IdLocation::Memory(event));
                }
                Some(event) => self.decide_with_found(journal, (principal, request, reply), vec![event]),
                None => self.start_id_search(
                    journal,
                    (principal, request, reply),
                    IdLocation::Store(Seq(seq.0 - 1), seq),
                ),
            },
            IdLookup::OutsideWindow(after) => {
                let last = Seq(journal.recent_ids.first_seq().0 - 1);
                self.start_id_search(journal, (principal, request, reply), IdLocation::Store(after, last));
            }
        }
    }

    fn check_unit(
        journal: &OpenJournal,
        principal: &Principal,
        request: &ActRequest,
    ) -> Result<(), RequestError> {
        let Some(session) = journal.session() else { return Err(RequestError::Closing) };
        if session.phase() != Phase::NotCreated
            && !super::read::is_in_unit(session, principal)
            && !session.is_from_rating_page(request)
        {
            return Err(Rejection::NoSession.into());
        }
        Ok(())
    }

    /// The first of `events` may have the request's id. Returns the original result, rejects different content,
    /// or decides the request if the id is another sender's.
    fn decide_with_found(
        &mut self,
        journal: &mut OpenJournal,
        (principal, request, reply): Request,
        events: Vec<Arc<Event>>,
    ) {
        let Machine::Session(session, _) = &journal.machine else { return };
        let authors = possible_authors(session, &principal.by, &request.by);
        // The hash identifies the sender, even for a past party that the session has forgotten.
        let known = look_up_ids(journal, session, &request, None);
        let same_sender =
            |event: &Event| authors.contains(&event.by) || known == IdLookup::HashMatch(event.seq);
        let mut events = events.into_iter();
        match events.next().filter(|event| request.has_id_of(event) && same_sender(event)) {
            None => self.decide_new(journal, request, reply),
            Some(event) => {
                let unread = event.seq.0 + 1 + events.len() as u64;
                let later = events.chain((unread..).map_while(|seq| Self::event_at(journal, Seq(seq))));
                let masks = self.services.centers.known_masks(session.service());
                let result =
                    idempotency::retry_result(&request, &event, later, &masks).map_err(RequestError::from);
                let at = event.seq.max(journal.window.published());
                let due = AfterPublish::Reply(reply, result);
                if event.seq > journal.window.published() {
                    let index = journal.after_publish.partition_point(|(due_at, _)| *due_at <= at);
                    journal.after_publish.insert(index, (at, due));
                } else {
                    self.reply_when_published(journal, due);
                }
            }
        }
    }

    /// A full store accepts nothing new, but duplicates still get their result.
    pub(super) fn check_space(&self) -> Result<(), RequestError> {
        match self.services.rows.input_rejection() {
            None => Ok(()),
            Some(WriteRejection::Full) => Err(RequestError::StoreFull),
            Some(WriteRejection::Busy) => Err(shed_request("store")),
            Some(WriteRejection::Closing) => Err(RequestError::Closing),
        }
    }

    fn decide_new(&mut self, journal: &mut OpenJournal, mut request: ActRequest, reply: Reply) {
        // Erasure frees space, so it may use the reserve.
        if let Err(error) = self.check_space()
            && !(error == RequestError::StoreFull && request.act == Act::StopForErasure)
        {
            return self.reply_when_published(journal, AfterPublish::Reply(reply, Err(error)));
        }
        // Nobody repeats the server's own acts, such as a bot's answer.
        let is_own = matches!(reply, Reply::Nobody)
            || (request.by == Actor::System && !matches!(request.act, Act::ReceiveChannelEvent(_)));
        if !is_own
            && !self.is_sent_only_once(&request.act)
            && let Err(error) = self.services.overload.admit(RequestClass::Running)
        {
            return self.reply_when_published(journal, AfterPublish::Reply(reply, Err(error)));
        }
        let now = self.time_of(journal);
        if let Machine::Session(session, presence) = &mut journal.machine {
            let party = match &request.by {
                Actor::Party(party) if session.phase() == Phase::Online => Some(*party),
                Actor::Staff(agent) => session.party_of(agent),
                Actor::Party(_) | Actor::Integration(_) | Actor::System => None,
            };
            party.into_iter().for_each(|party| presence.on_request(party, now));
        }
        if let Err(error) = self.check_conflicts(journal, &request.act) {
            return self.reply_when_published(journal, AfterPublish::Reply(reply, Err(error)));
        }
        if let Some(init) = request.act.session_init_mut() {
            init.config_version = self.services.centers.current().version;
        }
        if let Act::Pull(Pull { reservation: Some(reservation), .. }) = &mut request.act {
            reservation.deadline = reservation.deadline.shifted(journal.clock_offset - self.clock_offset);
        }
        match self.decide(journal, &Input::Request(request), now) {
            Err(error) => self.reply_when_published(journal, AfterPublish::Reply(reply, Err(error))),
            Ok(decision) => {
                self.send_typing(journal, &decision);
                self.send_channel_typing(journal, &decision);
                let party = match decision.receipt {
                    holdfast_domain::session::ReceiptDetail::Joined { party } => Some(party),
                    holdfast_domain::session::ReceiptDetail::None => None,
                };
                if matches!(decision.drafts.first(), Some(draft) if matches!(draft.kind, EventKind::Message { .. }))
                {
                    self.catch_up_clock(journal);
                }
                let now = self.time_of(journal);
                let own = Draft::receipt_position(&decision.drafts);
                let (first, at) = self.append_session(journal, decision.drafts, now);
                let seq = Seq(first.0 + own as u64);
                let receipt = Receipt {
                    seq,
                    at,
                    is_duplicate: false,
                    added_party: party,
                    masked_count: decision.masked_count,
                };
                self.reply_when_published(journal, AfterPublish::Reply(reply, Ok(receipt)));
            }
        }
    }

    /// Rejects an act that conflicts with work in progress, which the state machine cannot see.
    fn check_conflicts(&self, journal: &OpenJournal, act: &Act) -> Result<(), RequestError> {
        let Some(session) = journal.session() else { return Ok(()) };
        if act.may_follow_stop() && session.is_ready_for_archiving() {
            // It became ready while the request's id was searched.
            return Err(QUEUE_FULL_ERROR);
        }
        let (Act::Retract { seq }, Some(next)) = (act, session.next_send()) else { return Ok(()) };
        let joined = session.joined_messages(&self.center).unwrap_or_default();
        match (next.message_seq == *seq || joined.contains(seq), next.is_retrying || next.is_outcome_unknown)
        {
            (true, true) if journal.is_sending() => Err(QUEUE_FULL_ERROR),
            (true, false) if journal.is_sending() || journal.may_be_sent_already(&next, self.epoch) => {
                Err(Rejection::AlreadySent.into())
            }
            _ => Ok(()),
        }
    }

    /// A session whose clock is behind catches up at a message, if no other deadline is running. A clock that
    /// is ahead is never set back.
    fn catch_up_clock(&self, journal: &mut OpenJournal) {
        let lag_ms = self.clock_offset - journal.clock_offset;
        if let Machine::Session(session, presence) = &mut journal.machine
            && lag_ms > limits::CLOCK_TOLERANCE_MS.cast_signed()
            && let Some(config) =
                self.services.centers.service_config(session.service(), false, self.wall_clock())
            && session.has_only_idle_timer(&self.decision_context(&config, journal.clock_offset))
        {
            presence.shift_times(lag_ms);
            journal.clock_offset = self.clock_offset;
        }
    }

    /// Runs the state machine. A panic quarantines only this session.
    pub(super) fn decide(
        &mut self,
        journal: &mut OpenJournal,
        input: &Input,
        now: Time,
    ) -> Result<Decision, RequestError> {
        let Machine::Session(session, presence) = &mut journal.machine else {
            return Err(RequestError::Closing);
        };
        let init = match input {
            Input::Request(request) => request.act.session_init(),
            Input::Agent(_) | Input::Clock => None,
        };
        let begins = session.phase() == Phase::NotCreated;
        let service = init.filter(|_| begins).map_or(session.service(), |init| &init.service).to_owned();
        let Some(config) = self.services.centers.service_config(&service, begins, self.wall_clock()) else {
            return Err(
                Rejection::Malformed { field: "service", requirement: "names an unknown service" }.into()
            );
        };
        let queues = SessionQueues(&self.services.queue_stats, &journal.registrations);
        let context =
            DecisionContext { queues: &queues, ..self.decision_context(&config, journal.clock_offset) };
        let recent = journal.recent.iter().rev().filter_map(|recent| match &recent.item {
            JournalEvent::Session(event) => Some(&**event),
            JournalEvent::Agent(_) => None,
        });
        let decide = || session.decide_with_recent(recent, presence, input, &context, now);
        let decided = catch_unwind(AssertUnwindSafe(decide));
        let Ok(decision) = decided else {
            self.quarantine(journal, &"the state machine panicked on an input");
            return Err(RequestError::Quarantined);
        };
        let decision = decision?;
        report_template_failures(session, &decision);
        let events = decision.drafts.iter().map(|draft| &draft.kind);
        self.check_level(journal, events, matches!(input, Input::Request(_)))
            .map_err(|required| Rejection::LevelTooLow { required })?;
        Ok(decision)
    }

    /// Sends typing indicators immediately, because they are never stored.
    fn send_typing(&mut self, journal: &mut OpenJournal, decision: &Decision) {
        let now = self.time_of(journal);
        let Machine::Session(session, presence) = &mut journal.machine else { return };
        presence.track_typing(decision, now);
        let session = session.id();
        for ephemeral in &decision.typing_signals {
            let preview: Option<Arc<str>> = ephemeral.preview.as_deref().map(Arc::from);
            for follower in &journal.followers {
                let Some(reader) = follower.reader.as_ref().filter(|reader| reader.may_see_typing(ephemeral))
                else {
                    continue;
                };
                let preview = if reader.may_preview() { preview.clone() } else { None };
                follower.mailbox.put(holdfast_shard_api::Delivery::Typing {
                    session,
                    party: ephemeral.party,
                    agent: ephemeral.agent.clone().map(Box::new),
                    is_typing: ephemeral.is_typing,
                    preview,
                });
            }
        }
    }

    fn on_agent_message(&mut self, journal: &mut OpenJournal, agent: AgentId, message: FromAgent) {
        let now = self.time_of(journal);
        let denial = super::archive::rejection_reply(&message);
        let message = shift_deadline(message, journal.clock_offset - self.clock_offset);
        if journal.gauge.is_quarantined() {
            return;
        }
        if journal.window.last_seq() == Seq(0) {
            // Nothing was ever stored under this id, so the request is denied after a fence check.
            let Some((reservation, agent_reply)) = denial else { return };
            return self
                .reply_when_published(journal, AfterPublish::ToAgent(agent, reservation, agent_reply));
        }
        if let Ok(decision) = self.decide(journal, &Input::Agent(message), now) {
            self.append_session(journal, decision.drafts, now);
            if let (Some((reservation, _)), Some(agent_reply)) = (denial, decision.reservation_reply) {
                self.reply_when_published(journal, AfterPublish::ToAgent(agent, reservation, agent_reply));
            }
        }
    }

    pub(super) fn fire_deadlines(&mut self, journal: &mut OpenJournal) {
        let now = self.time_of(journal);
        if journal.gauge.is_quarantined() || !journal.window.has_capacity() {
            return;
        }
        match &mut journal.machine {
            Machine::Session(..) => {
                self.report_overdue_bot(journal, now);
                if let Ok(decision) = self.decide(journal, &Input::Clock, now) {
                    if !decision.drafts.is_empty() {
                        holdfast_metrics::shard().timers_fired_total.inc();
                    }
                    self.append_session(journal, decision.drafts, now);
                }
            }
            Machine::Agent(..) => {
                // No caller waits for the result.
                let _ = self.decide_agent(journal, &AgentInput::Clock);
            }
        }
    }
}
