//! One side's progress through a conversation's script: sent, pending and received turns. It writes the
//! history lines, and leaves network I/O to its caller.

use std::collections::VecDeque;
use std::fmt::Write;
use std::sync::Arc;
use std::sync::atomic::Ordering;
use std::time::Duration;

use super::link::wire::{Ack, Event, OutgoingMessage, Rejection};
use super::options::Content;
use super::run::{Counts, Run, SessionState};
use super::strew;
use crate::history::{
    ActorLog, Digest, Event as Seen, Line, Micros, Outcome, Response, Send, Side, StreamStart, digest,
};
use holdfast_base::limits::{
    LOAD_IDLE_AFTER, LOAD_IDLE_RECONNECT_DELAY_MAX, LOAD_RECONNECT_BACKOFF, LOAD_RESPONSE_TIMEOUT,
    LOAD_RETRY_DELAY,
};
use holdfast_base::types::MessageId;
use holdfast_base::types::synthetic::DRILL_NAME;

/// The minimum delay before an idle client reconnects, which gives the takeover time to finish. The web
/// clients also wait.
const IDLE_RECONNECT_DELAY_MIN: Duration = Duration::from_millis(500);

pub(super) struct SideProgress {
    run: Arc<Run>,
    number: usize,
    side: Side,
    /// The number that identifies the session in the history file.
    session: u32,
    /// Whether this side may send, which requires an agent to have joined.
    pub may_send: bool,
    began: Micros,
    /// The number of turns started. `settled_turns` counts those with a final response.
    started_turns: u32,
    settled_turns: u32,
    received_turns: u32,
    /// The highest seq received, from which a stream resumes.
    pub last_seq: u64,
    /// The highest seq seen in either an event or an acknowledgement.
    known_seq: u64,
    /// The turns without a final response, oldest first.
    pending: VecDeque<Pending>,
    /// The intended send time of the next turn, set once the turns that it depends on have arrived.
    next_send_at: Option<Micros>,
    pub progressed_at: Micros,
    pending_max: usize,
    keeps_texts: bool,
}

struct Pending {
    turn: u32,
    after: u64,
    intended: Micros,
    attempts: u32,
    /// When the current attempt was sent, or when the next is due.
    state: State,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum State {
    Sent(Micros),
    Waiting(Micros),
}

#[derive(Debug, PartialEq, Eq)]
pub(super) enum NextAction {
    Send(String),
    WaitUntil(Micros),
    WaitForFrame,
}

/// The connection details that determine a send's format.
#[derive(Clone, Copy, Debug)]
pub(super) struct SendChannel<'a> {
    /// The WebSocket's number, or 0 for HTTP requests.
    pub connection: u32,
    /// The session's id, if the socket carries several sessions.
    pub session: Option<&'a str>,
}

impl SideProgress {
    /// Starts at the beginning of the script.
    pub fn new(run: &Arc<Run>, number: usize, side: Side, session: u32) -> Self {
        let (pending_max, keeps_texts) = match run.options.content {
            Content::Corpus(_) => (1, true),
            Content::Synthetic { sends_in_flight: outstanding, .. } => (outstanding, false),
        };
        Self {
            run: Arc::clone(run),
            number,
            side,
            session,
            may_send: false,
            began: 0,
            started_turns: 0,
            settled_turns: 0,
            received_turns: 0,
            last_seq: 0,
            known_seq: 0,
            pending: VecDeque::new(),
            next_send_at: None,
            progressed_at: run.now(),
            pending_max,
            keeps_texts,
        }
    }

    /// The number that identifies the session in the history file.
    pub fn session(&self) -> u32 {
        self.session
    }

    /// Resumes the script after `sent` turns have been sent and `seen` turns received.
    pub fn resume_script(&mut self, (sent, seen): (u32, u32)) {
        (self.started_turns, self.settled_turns, self.received_turns) = (sent, sent, seen);
    }

    /// The numbers of started and received turns.
    pub fn script_position(&self) -> (u32, u32) {
        (self.started_turns, self.received_turns)
    }

    /// Whether at least one turn is complete, and none is pending.
    pub fn is_between_turns(&self) -> bool {
        self.settled_turns > 0 && self.pending.is_empty()
    }

    /// The conversation's shared state.
    pub fn session_state(&self) -> &SessionState {
        &self.run.sessions[self.number]
    }

    /// Allows this side to send.
    pub fn allow_sending(&mut self) {
        if !self.may_send {
            self.may_send = true;
            self.began = self.run.now();
        }
    }

    /// Whether all turns are sent and received, or the conversation was abandoned.
    pub fn is_finished(&self) -> bool {
        let state = self.session_state();
        let sent = state.total(self.side).is_some_and(|total| self.settled_turns >= total);
        let seen = state.total(other_side(self.side)).is_some_and(|total| self.received_turns >= total);
        (sent && seen) || state.is_abandoned()
    }

    /// Whether a response has timed out, so that the connection counts as lost.
    pub fn is_overdue(&self, now: Micros) -> bool {
        let wait = micros(LOAD_RESPONSE_TIMEOUT);
        self.pending.front().is_some_and(|p| matches!(p.state, State::Sent(at) if now > at + wait))
    }

    /// When the oldest attempt in flight was sent.
    pub fn in_flight_since(&self) -> Option<Micros> {
        self.pending.iter().find_map(|p| if let State::Sent(at) = p.state { Some(at) } else { None })
    }

    /// Records that a stream starts after seq `from`.
    pub fn log_stream_start(&mut self, log: &mut ActorLog, connection: u32, from: u64) {
        let a = log.number();
        let s = self.session;
        let b = self.run.now();
        log.write(&Line::Listen(StreamStart { a, s, c: connection, from, b }));
    }

    /// Schedules retries of the sends that a lost connection had in flight.
    pub fn on_disconnected(&mut self) {
        for pending in &mut self.pending {
            if matches!(pending.state, State::Sent(_)) {
                pending.state = State::Waiting(0);
            }
        }
    }

    /// The delay before reconnecting. Idle clients wait longer, so that they do not hold up active senders
    /// when a node dies.
    pub fn reconnect_delay(&self) -> Duration {
        if !self.pending.is_empty() {
            return Duration::ZERO;
        }
        let now = self.run.now();
        let (shortest, longest) = if self.is_stalled(now) {
            (IDLE_RECONNECT_DELAY_MIN, LOAD_IDLE_RECONNECT_DELAY_MAX)
        } else {
            (Duration::ZERO, LOAD_RECONNECT_BACKOFF)
        };
        let next = self.next_send_at.map_or(longest, |at| Duration::from_micros(at.saturating_sub(now)));
        (shortest + self.run.random_up_to(longest.saturating_sub(shortest))).min(next)
    }

    /// Whether nothing has happened in the conversation for a long time.
    pub fn is_stalled(&self, now: Micros) -> bool {
        now >= self.progressed_at + micros(LOAD_IDLE_AFTER)
    }

    /// The next action. Retries go first, oldest first, so that messages stay in order.
    pub fn next_action(&mut self, log: &mut ActorLog, channel: SendChannel<'_>) -> NextAction {
        let now = self.run.now();
        let waiting = self.pending.iter().position(|p| matches!(p.state, State::Waiting(_)));
        if let Some(place) = waiting {
            return match self.pending[place].state {
                State::Waiting(at) if at > now => NextAction::WaitUntil(at),
                _ => NextAction::Send(self.build_send(log, channel, place)),
            };
        }
        match self.plan_next_send(now) {
            Some(at) if at > now => {
                NextAction::WaitUntil(self.run.deadline().map_or(at, |deadline| at.min(deadline)))
            }
            Some(intended) => {
                self.next_send_at = None;
                self.pending.push_back(Pending {
                    turn: self.started_turns,
                    after: self.known_seq,
                    intended,
                    attempts: 0,
                    state: State::Waiting(0),
                });
                self.started_turns += 1;
                NextAction::Send(self.build_send(log, channel, self.pending.len() - 1))
            }
            // Also wake at the run's deadline.
            None => self
                .run
                .deadline()
                .filter(|at| *at > now)
                .map_or(NextAction::WaitForFrame, NextAction::WaitUntil),
        }
    }

    /// Truncates this side's script at the run's deadline. A customer without an agent stops expecting the
    /// agent's turns. An agent who has accepted the offer does not truncate until after joining; otherwise,
    /// the customer would leave before the agent has received all messages.
    fn truncate_script(&mut self) {
        if !self.may_send && self.side == Side::Agent {
            return;
        }
        let state = &self.run.sessions[self.number];
        if state.total(self.side).is_none_or(|total| self.started_turns < total) {
            self.next_send_at = None;
            state.set_total(self.side, self.started_turns);
        }
        if !self.may_send && self.side == Side::Customer {
            state.set_total(Side::Agent, 0);
        }
    }

    /// The intended send time of the next turn, or `None` if no turn can be scheduled now.
    fn plan_next_send(&mut self, now: Micros) -> Option<Micros> {
        if self.run.is_past_deadline() {
            self.truncate_script();
            return None;
        }
        if !self.may_send || self.pending.len() >= self.pending_max || self.session_state().is_abandoned() {
            return None;
        }
        if self.next_send_at.is_some() {
            return self.next_send_at;
        }
        let run = &*self.run;
        let state = &run.sessions[self.number];
        if state.total(self.side).is_some_and(|total| self.started_turns >= total) {
            return None;
        }
        let condition = state
            .script
            .turn_condition(self.side, self.started_turns)
            .filter(|condition| condition.needed_peer_turns <= self.received_turns)?;
        let intended = run.pacer.intended_send_time(&condition, self.began, now);
        state.last_planned_at.fetch_max(intended, Ordering::Relaxed);
        self.next_send_at = Some(intended);
        self.next_send_at
    }

    fn build_send(&mut self, log: &mut ActorLog, channel: SendChannel<'_>, place: usize) -> String {
        let run = &*self.run;
        let now = run.now();
        let pending = &mut self.pending[place];
        pending.attempts += 1;
        pending.state = State::Sent(now);
        if pending.attempts > 1 {
            Counts::increment(&run.counts.retried);
        }
        let mut text = run.sessions[self.number].script.text(self.side, pending.turn);
        // About every third message of a customer gets a sensitive test value that the server must mask, at
        // positions that vary between conversations.
        let place = self.number + 7 * pending.turn as usize;
        if run.options.plants_canaries && matches!(self.side, Side::Customer) && place.is_multiple_of(3) {
            text = strew::insert_canary(&text, place / 3).into();
        }
        let id = message_id(run, self.side, pending.turn);
        log.write(&Line::Send(Send {
            a: log.number(),
            s: self.session,
            m: id.as_str().into(),
            n: pending.attempts,
            c: channel.connection,
            i: pending.intended,
            b: now,
            h: digest(&text),
            k: if self.keeps_texts { masked_digest(run, &text) } else { None },
            x: (pending.attempts == 1).then(|| text.as_ref().into()),
            v: false,
        }));
        let op = (channel.connection != 0).then_some("send");
        let session = channel.session;
        let after = pending.after;
        OutgoingMessage { op, session, id: &id, text: &text, after, audience: None }.json()
    }

    /// Handles an acknowledgement, and returns whether it was for one of this side's turns.
    pub fn handle_ack(&mut self, log: &mut ActorLog, ack: &Ack<'_>) -> bool {
        let Some(place) = self.pending_index(&ack.id.0) else { return false };
        self.log_response(log, place, Outcome::Ack(ack.seq));
        self.pending.remove(place);
        self.settled_turns += 1;
        self.known_seq = self.known_seq.max(ack.seq);
        Counts::increment(&self.run.counts.acked);
        true
    }

    /// Handles a rejection, and returns whether it was for one of this side's turns.
    pub fn handle_rejection(&mut self, log: &mut ActorLog, rejection: &Rejection<'_>) -> bool {
        let Some(place) = rejection.id.as_ref().and_then(|id| self.pending_index(&id.0)) else {
            return false;
        };
        let code = rejection.code().to_owned();
        self.run.counts.record_rejection("a message", &code);
        if rejection.is_retryable() {
            self.log_response(log, place, Outcome::Again(code.into()));
            let asked = Duration::from_millis(rejection.retry_ms).min(LOAD_RESPONSE_TIMEOUT);
            let wait = micros(if asked.is_zero() { self.run.jitter(LOAD_RETRY_DELAY) } else { asked });
            self.pending[place].state = State::Waiting(self.run.now() + wait);
            return true;
        }
        self.log_response(log, place, Outcome::Refused(code.into()));
        self.pending.remove(place);
        self.settled_turns += 1;
        // The rest of the script depends on this message, so abandon the conversation.
        self.session_state().is_abandoned.store(true, Ordering::Relaxed);
        true
    }

    fn log_response(&mut self, log: &mut ActorLog, place: usize, outcome: Outcome<'_>) {
        self.progressed_at = self.run.now();
        let pending = &self.pending[place];
        log.write(&Line::Answer(Response {
            a: log.number(),
            s: self.session,
            m: message_id(&self.run, self.side, pending.turn).into(),
            n: pending.attempts,
            e: self.progressed_at,
            r: outcome,
        }));
    }

    fn pending_index(&self, id: &str) -> Option<usize> {
        let turn = turn_of(self.side, id)?;
        self.pending.iter().position(|pending| pending.turn == turn)
    }

    /// Records a live event.
    pub fn record_event(&mut self, log: &mut ActorLog, event: &Event<'_>, connection: u32) {
        self.progressed_at = self.run.now();
        let line = history_event(event, log.number(), self.session, self.keeps_texts);
        log.write(&Line::Event(Seen { c: connection, t: self.progressed_at, ..line }));
        self.last_seq = self.last_seq.max(event.seq);
        self.known_seq = self.known_seq.max(event.seq);
        let theirs = event.id.as_ref().and_then(|id| turn_of(other_side(self.side), &id.0));
        // Use the turn's number, so that an event replayed after a reconnect or transfer is not counted
        // twice.
        if let Some(turn) = theirs.filter(|_| event.kind.0 == "message") {
            self.received_turns = self.received_turns.max(turn + 1);
        }
    }
}

/// The digest of the masked text, if masking changes it.
pub(super) fn masked_digest(run: &Run, text: &str) -> Option<Digest> {
    let shown = run.expected_masks.mask(text);
    (!shown.matched_rules.is_empty()).then(|| digest(&shown.text))
}

pub(super) fn history_event<'a>(event: &'a Event<'_>, actor: u32, session: u32, keep_text: bool) -> Seen<'a> {
    Seen {
        a: actor,
        s: session,
        c: 0,
        q: event.seq,
        t: 0,
        y: event.kind.0.as_ref().into(),
        by: event.by.unwrap_or(0),
        m: event.id.as_ref().map(|id| id.0.as_ref().into()),
        h: digest(event.text()),
        x: event.text.as_ref().filter(|_| keep_text).map(|text| text.0.as_ref().into()),
        v: event.is_staff_only(),
        d: None,
    }
}

fn other_side(side: Side) -> Side {
    match side {
        Side::Customer => Side::Agent,
        Side::Agent => Side::Customer,
    }
}

fn id_prefix(side: Side) -> char {
    match side {
        Side::Customer => 'c',
        Side::Agent => 'a',
    }
}

fn message_id(run: &Run, side: Side, turn: u32) -> String {
    let mut id = String::with_capacity(11);
    id.push(id_prefix(side));
    // Writing to a String does not fail.
    let _ = write!(id, "{turn}");
    if run.options.service == DRILL_NAME {
        id.push_str(MessageId::CANARY_SUFFIX);
    }
    id
}

fn turn_of(side: Side, id: &str) -> Option<u32> {
    id.strip_prefix(id_prefix(side))?.trim_end_matches(MessageId::CANARY_SUFFIX).parse().ok()
}

pub(super) fn micros(wait: Duration) -> Micros {
    u64::try_from(wait.as_micros()).unwrap_or(u64::MAX)
}
