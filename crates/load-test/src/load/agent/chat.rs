//! An agent's actions in one session: accepting the offer, transferring and wrapping up.

use std::sync::Arc;
use std::sync::atomic::Ordering;

use super::super::link::SocketLink;
use super::super::link::wire::{Op, json};
use super::super::options::Content;
use super::super::part::{Part, micros};
use super::super::run::Run;
use super::super::strew::canary;
use super::aside::StaffMessage;
use crate::history::{ActorLog, Assignment, Line, Micros, Side};
use holdfast_base::limits::{LOAD_ANSWER_WAIT, LOAD_GLANCE, LOAD_REPEAT_WAIT};

/// The id of the wrap-up request.
pub(super) const CONCLUDE: &str = "conclude";
/// The id of the transfer request.
pub(super) const TRANSFER: &str = "transfer";

/// One session of the agent.
pub(super) struct Chat {
    /// The session's id as clients see it.
    pub id: String,
    pub number: usize,
    pub part: Part,
    pub reservation: String,
    /// The current wake-up time. Any other entries for this chat in `Desk::wakes` are stale.
    pub wake: Option<Micros>,
    /// A substitute connection number for the history. A conversation that is transferred back is streamed
    /// again from its start. If those events were recorded under the socket's own number, the checker would
    /// report them as duplicates.
    again: Option<u32>,
    /// The queue that offered it, which is also the target of a transfer.
    queue: String,
    /// When to accept the offer.
    answer_at: Option<Micros>,
    /// When the transfer was last requested.
    transfer_sent_at: Option<Micros>,
    /// When to wrap up, once the customer has left.
    filed_at: Option<Micros>,
    /// When the wrap-up was last requested.
    concluding: Option<Micros>,
    /// The staff-only message.
    pub aside: StaffMessage,
    /// The start of a confirmed assignment that has not been written to the history yet.
    assigned_since: Option<Micros>,
}

impl Chat {
    /// A newly offered chat. After a transfer, it continues the previous agent's script.
    pub fn new(run: &Arc<Run>, id: &str, number: usize) -> Self {
        let number_in_history = u32::try_from(number).unwrap_or(u32::MAX).saturating_add(1);
        let mut part = Part::new(run, number, Side::Agent, number_in_history);
        let handed = run.talks[number].handed.get();
        // After a transfer, the staff-only message has already been sent.
        let says_aside = handed.is_none() && matches!(run.options.content, Content::Corpus(_));
        part.resume_script(handed.copied().unwrap_or_default());
        Self {
            id: id.to_owned(),
            number,
            part,
            reservation: String::new(),
            wake: None,
            again: handed.map(|_| run.connection()),
            queue: String::new(),
            answer_at: None,
            transfer_sent_at: None,
            filed_at: None,
            concluding: None,
            aside: StaffMessage::new(run, says_aside, (number, number_in_history)),
            assigned_since: None,
        }
    }

    /// Records an offer, to be accepted at `at`.
    pub fn is_offered(&mut self, reservation: &str, queue: Option<&str>, at: Micros) {
        reservation.clone_into(&mut self.reservation);
        queue.unwrap_or_default().clone_into(&mut self.queue);
        self.answer_at = Some(at);
    }

    /// The connection number under which the history records this chat's events.
    pub fn history_connection(&self, connection: u32) -> u32 {
        self.again.unwrap_or(connection)
    }

    /// Prepares for a new connection: pending requests are resent, and the server repeats open offers.
    pub fn ask_again(&mut self) {
        (self.again, self.answer_at, self.concluding) = (None, None, None);
        self.transfer_sent_at = self.transfer_sent_at.map(|_| 0);
        self.aside.disconnected();
    }

    /// Whether a response is pending on this connection.
    pub fn waits(&self) -> bool {
        // An offer that is not accepted yet comes again on the next connection.
        let is_joining = !self.part.open && self.answer_at.is_none();
        self.part.waits_since().is_some() || is_joining || self.aside.waits()
    }

    /// Records that the agent has joined.
    pub fn begins(&mut self, now: Micros) {
        self.part.open();
        self.assigned_since = Some(now);
    }

    /// Discards the assignment without recording it. If the server ended it, the end time is unknown, so the
    /// capacity check cannot use the period.
    pub fn forget_assignment(&mut self) {
        self.assigned_since = None;
    }

    /// Writes the assignment to the history, ending at `until`, the last time at which the agent certainly
    /// still had the conversation.
    pub fn note_end(&mut self, log: &mut ActorLog, (agent_capacity, until): (Option<u32>, Micros)) {
        if let (Some(from), Some(k)) = (self.assigned_since.take(), agent_capacity) {
            let a = log.number();
            let s = self.part.session();
            log.write(&Line::Assignment(Assignment { a, s, from, until, k }));
        }
    }

    /// Accepts the offer or requests a transfer, if either is due. If messages must be held back, returns the
    /// time until which they wait.
    pub fn accept_or_transfer(
        &mut self,
        (run, log): (&Run, &mut ActorLog),
        (link, agent_capacity): (&mut SocketLink, Option<u32>),
    ) -> Option<Micros> {
        let now = run.now();
        if let Some(at) = self.answer_at {
            if at > now {
                return Some(at);
            }
            self.answer_at = None;
            let reservation = &self.reservation;
            let session = &self.id;
            let op = Op::Accept { id: reservation, reservation, session };
            link.write(json(&op));
        }
        if self.part.open
            && let Some(aside) = self.aside.say(log, (link.number, &self.id, self.part.last_seq), now)
        {
            link.write(aside);
        }
        if self.transfer_sent_at.is_none() && !self.should_transfer(run) {
            return None;
        }
        let again = self.transfer_sent_at.map_or(now, |asked| asked + micros(LOAD_ANSWER_WAIT));
        if again <= now {
            self.transfer_sent_at = Some(now);
            self.note_end(log, (agent_capacity, now));
            // Publish the script's position first, because the next agent may join before the response
            // arrives.
            let _ = run.talks[self.number].handed.set(self.part.script_position());
            let op = Op::Transfer { session: &self.id, id: TRANSFER, queue: &self.queue };
            link.write(json(&op));
        }
        Some(now + micros(LOAD_REPEAT_WAIT))
    }

    /// Whether to transfer now: at most once per conversation, after the agent's first message is
    /// acknowledged, and not at the end of the run.
    fn should_transfer(&self, run: &Run) -> bool {
        let every = run.options.transfer_every;
        let is_chosen = every > 0 && self.number.is_multiple_of(every) && !run.is_late();
        let is_first = run.talks[self.number].handed.get().is_none() && self.aside.is_over();
        is_chosen && is_first && self.part.open && self.part.is_between_turns() && !self.part.is_finished()
    }

    /// Whether a transfer was requested.
    pub fn is_transferring(&self) -> bool {
        self.transfer_sent_at.is_some()
    }

    /// Handles a rejected transfer, by retrying it or else keeping the conversation.
    pub fn transfer_rejected(&mut self, for_now: bool, now: Micros) {
        let waited = micros(LOAD_ANSWER_WAIT - LOAD_REPEAT_WAIT);
        self.transfer_sent_at = for_now.then(|| now.saturating_sub(waited));
        self.assigned_since = self.transfer_sent_at.is_none().then_some(now);
    }

    /// Schedules a retry of a temporarily rejected wrap-up.
    pub fn retry_wrap_up(&mut self, now: Micros) {
        let waited = micros(LOAD_ANSWER_WAIT - LOAD_REPEAT_WAIT);
        self.concluding = Some(now.saturating_sub(waited));
    }

    /// Wraps up once the customer has left. Returns when to check again.
    pub fn conclude(
        &mut self,
        (run, log): (&Run, &mut ActorLog),
        (link, agent_capacity): (&mut SocketLink, Option<u32>),
    ) -> Option<Micros> {
        let now = run.now();
        let glance = now + micros(LOAD_GLANCE);
        if !run.talks[self.number].left.load(Ordering::Acquire) || !self.aside.is_over() {
            return Some(glance);
        }
        let filed_at = *self.filed_at.get_or_insert_with(|| now + run.hesitation());
        let again = self.concluding.map_or(filed_at, |asked| asked + micros(LOAD_ANSWER_WAIT));
        if again > now {
            return Some(again.min(now + micros(LOAD_REPEAT_WAIT)));
        }
        self.concluding = Some(now);
        self.note_end(log, (agent_capacity, now));
        let note = run.options.strew.then(|| canary(self.number));
        let disposition = &run.options.disposition;
        let op = Op::Conclude { session: &self.id, id: CONCLUDE, disposition, note };
        link.write(json(&op));
        Some(glance)
    }
}
