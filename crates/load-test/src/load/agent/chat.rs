//! An agent's actions in one session: accepting the offer, transferring and wrapping up.

use std::sync::Arc;
use std::sync::atomic::Ordering;

use super::super::link::SocketLink;
use super::super::link::wire::{Op, to_json};
use super::super::options::Content;
use super::super::part::{SideProgress, micros};
use super::super::run::Run;
use super::super::strew::canary;
use super::aside::StaffMessage;
use crate::history::{ActorLog, Assignment, Line, Micros, Side};
use holdfast_base::limits::{LOAD_POLL_INTERVAL, LOAD_RESPONSE_TIMEOUT, LOAD_RETRY_DELAY};

pub(super) const CONCLUDE_REQUEST_ID: &str = "conclude";
pub(super) const TRANSFER_REQUEST_ID: &str = "transfer";

/// One session of the agent.
pub(super) struct Chat {
    /// The session's id as clients see it.
    pub id: String,
    pub number: usize,
    pub progress: SideProgress,
    pub reservation: String,
    /// The current wake-up time. Any other entries for this chat in `AgentClient::wake_times` are stale.
    pub wake_at: Option<Micros>,
    /// A substitute connection number for the history. A conversation that is transferred back is streamed
    /// again from its start. If those events were recorded under the socket's own number, the checker would
    /// report them as duplicates.
    substitute_connection: Option<u32>,
    /// The queue that offered it, which is also the target of a transfer.
    queue: String,
    accept_at: Option<Micros>,
    transfer_sent_at: Option<Micros>,
    /// When to wrap up, once the customer has left.
    wrap_up_at: Option<Micros>,
    wrap_up_sent_at: Option<Micros>,
    pub staff_message: StaffMessage,
    /// The start of a confirmed assignment that has not been written to the history yet.
    assigned_since: Option<Micros>,
}

impl Chat {
    /// A newly offered chat. After a transfer, it continues the previous agent's script.
    pub fn new(run: &Arc<Run>, id: &str, number: usize) -> Self {
        let number_in_history = u32::try_from(number).unwrap_or(u32::MAX).saturating_add(1);
        let mut progress = SideProgress::new(run, number, Side::Agent, number_in_history);
        let turns_at_transfer = run.sessions[number].turns_at_transfer.get();
        // After a transfer, the staff-only message has already been sent.
        let sends_staff_message =
            turns_at_transfer.is_none() && matches!(run.options.content, Content::Corpus(_));
        progress.resume_script(turns_at_transfer.copied().unwrap_or_default());
        Self {
            id: id.to_owned(),
            number,
            progress,
            reservation: String::new(),
            wake_at: None,
            substitute_connection: turns_at_transfer.map(|_| run.next_connection()),
            queue: String::new(),
            accept_at: None,
            transfer_sent_at: None,
            wrap_up_at: None,
            wrap_up_sent_at: None,
            staff_message: StaffMessage::new(run, sends_staff_message, number, number_in_history),
            assigned_since: None,
        }
    }

    /// Records an offer, to be accepted at `at`.
    pub fn record_offer(&mut self, reservation: &str, queue: Option<&str>, at: Micros) {
        reservation.clone_into(&mut self.reservation);
        queue.unwrap_or_default().clone_into(&mut self.queue);
        self.accept_at = Some(at);
    }

    /// The connection number under which the history records this chat's events.
    pub fn history_connection(&self, connection: u32) -> u32 {
        self.substitute_connection.unwrap_or(connection)
    }

    /// Prepares for a new connection: pending requests are resent, and the server repeats open offers.
    pub fn prepare_resend(&mut self) {
        (self.substitute_connection, self.accept_at, self.wrap_up_sent_at) = (None, None, None);
        self.transfer_sent_at = self.transfer_sent_at.map(|_| 0);
        self.staff_message.on_disconnect();
    }

    /// Whether a response is pending on this connection.
    pub fn awaits_response(&self) -> bool {
        // An offer that is not accepted yet comes again on the next connection.
        let is_joining = !self.progress.may_send && self.accept_at.is_none();
        self.progress.in_flight_since().is_some() || is_joining || self.staff_message.awaits_response()
    }

    /// Records that the agent has joined.
    pub fn record_join(&mut self, now: Micros) {
        self.progress.allow_sending();
        self.assigned_since = Some(now);
    }

    /// Discards the assignment without recording it. If the server ended it, the end time is unknown, so the
    /// capacity check cannot use the period.
    pub fn forget_assignment(&mut self) {
        self.assigned_since = None;
    }

    /// Writes the assignment to the history, ending at `until`, the last time at which the agent certainly
    /// still had the conversation.
    pub fn log_assignment(&mut self, log: &mut ActorLog, (agent_capacity, until): (Option<u32>, Micros)) {
        if let (Some(from), Some(k)) = (self.assigned_since.take(), agent_capacity) {
            let a = log.number();
            let s = self.progress.session();
            log.write(&Line::Assignment(Assignment { a, s, from, until, k }));
        }
    }

    /// Accepts the offer or requests a transfer, if either is due. If messages must be held back, returns the
    /// time until which they wait.
    pub fn accept_or_transfer(
        &mut self,
        run: &Run,
        log: &mut ActorLog,
        link: &mut SocketLink,
        agent_capacity: Option<u32>,
    ) -> Option<Micros> {
        let now = run.now();
        if let Some(at) = self.accept_at {
            if at > now {
                return Some(at);
            }
            self.accept_at = None;
            let reservation = &self.reservation;
            let session = &self.id;
            let op = Op::Accept { id: reservation, reservation, session };
            link.write(to_json(&op));
        }
        if self.progress.may_send
            && let Some(aside) = self.staff_message.due_frame(
                log,
                link.connection_number,
                &self.id,
                self.progress.last_seq,
                now,
            )
        {
            link.write(aside);
        }
        if self.transfer_sent_at.is_none() && !self.should_transfer(run) {
            return None;
        }
        let resend_at = self.transfer_sent_at.map_or(now, |asked| asked + micros(LOAD_RESPONSE_TIMEOUT));
        if resend_at <= now {
            self.transfer_sent_at = Some(now);
            self.log_assignment(log, (agent_capacity, now));
            // Publish the script's position first, because the next agent may join before the response
            // arrives.
            let _ = run.sessions[self.number].turns_at_transfer.set(self.progress.script_position());
            let op = Op::Transfer { session: &self.id, id: TRANSFER_REQUEST_ID, queue: &self.queue };
            link.write(to_json(&op));
        }
        Some(now + micros(LOAD_RETRY_DELAY))
    }

    /// Whether to transfer now: at most once per conversation, after the agent's first message is
    /// acknowledged, and not at the end of the run.
    fn should_transfer(&self, run: &Run) -> bool {
        let every = run.options.transfer_every;
        let is_chosen = every > 0 && self.number.is_multiple_of(every) && !run.is_past_deadline();
        let is_first =
            run.sessions[self.number].turns_at_transfer.get().is_none() && self.staff_message.is_done();
        is_chosen
            && is_first
            && self.progress.may_send
            && self.progress.is_between_turns()
            && !self.progress.is_finished()
    }

    /// Whether a transfer was requested.
    pub fn is_transferring(&self) -> bool {
        self.transfer_sent_at.is_some()
    }

    /// Handles a rejected transfer, by retrying it or else keeping the conversation.
    pub fn on_transfer_rejected(&mut self, is_retryable: bool, now: Micros) {
        let waited = micros(LOAD_RESPONSE_TIMEOUT - LOAD_RETRY_DELAY);
        self.transfer_sent_at = is_retryable.then(|| now.saturating_sub(waited));
        self.assigned_since = self.transfer_sent_at.is_none().then_some(now);
    }

    /// Schedules a retry of a temporarily rejected wrap-up.
    pub fn schedule_wrap_up_retry(&mut self, now: Micros) {
        let waited = micros(LOAD_RESPONSE_TIMEOUT - LOAD_RETRY_DELAY);
        self.wrap_up_sent_at = Some(now.saturating_sub(waited));
    }

    /// Wraps up once the customer has left. Returns when to check again.
    pub fn conclude(
        &mut self,
        run: &Run,
        log: &mut ActorLog,
        link: &mut SocketLink,
        agent_capacity: Option<u32>,
    ) -> Option<Micros> {
        let now = run.now();
        let next_poll_at = now + micros(LOAD_POLL_INTERVAL);
        if !run.sessions[self.number].has_customer_left.load(Ordering::Acquire)
            || !self.staff_message.is_done()
        {
            return Some(next_poll_at);
        }
        let wrap_up_at = *self.wrap_up_at.get_or_insert_with(|| now + run.random_agent_delay());
        let resend_at =
            self.wrap_up_sent_at.map_or(wrap_up_at, |asked| asked + micros(LOAD_RESPONSE_TIMEOUT));
        if resend_at > now {
            return Some(resend_at.min(now + micros(LOAD_RETRY_DELAY)));
        }
        self.wrap_up_sent_at = Some(now);
        self.log_assignment(log, (agent_capacity, now));
        let note = run.options.plants_canaries.then(|| canary(self.number));
        let disposition = &run.options.disposition;
        let op = Op::Conclude { session: &self.id, id: CONCLUDE_REQUEST_ID, disposition, note };
        link.write(to_json(&op));
        Some(next_poll_at)
    }
}
