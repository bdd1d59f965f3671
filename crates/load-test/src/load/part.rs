//! One side's progress through a conversation's script: sent, pending and received turns. It writes the
//! history lines, and leaves network I/O to its caller.

use std::collections::VecDeque;
use std::fmt::Write;
use std::sync::Arc;
use std::sync::atomic::Ordering;
use std::time::Duration;

use super::link::wire::{Ack, Event, Refused, Say};
use super::options::Content;
use super::run::{Counts, Run, Talk};
use super::strew;
use crate::history::{
    ActorLog, Answer, Digest, Event as Seen, Line, Listen, Micros, Outcome, Send, Side, digest,
};
use holdfast_base::limits::{
    LOAD_ANSWER_WAIT, LOAD_LEISURE, LOAD_QUIET, LOAD_RECONNECT_WAIT, LOAD_REPEAT_WAIT,
};
use holdfast_base::types::MessageId;
use holdfast_base::types::synthetic::DRILL;

/// The minimum delay before an idle client reconnects, which gives the takeover time to finish. The web
/// clients also wait.
const IDLE_DELAY_MIN: Duration = Duration::from_millis(500);

/// The progress of the customer or the agent through one conversation.
pub(super) struct Part {
    run: Arc<Run>,
    number: usize,
    side: Side,
    /// The number that identifies the session in the history file.
    session: u32,
    /// Whether this side may send, which requires an agent to have joined.
    pub open: bool,
    began: Micros,
    /// The number of turns started. `settled` counts those with a final response.
    next: u32,
    settled: u32,
    /// The number of the other side's turns received.
    seen: u32,
    /// The highest seq received, from which a stream resumes.
    pub last_seq: u64,
    /// The highest seq seen in either an event or an acknowledgement.
    known: u64,
    /// The turns without a final response, oldest first.
    pending: VecDeque<Pending>,
    /// The intended send time of the next turn, set once the turns that it depends on have arrived.
    planned: Option<Micros>,
    /// The time of the last progress.
    pub moved: Micros,
    depth: usize,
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

/// What a side does next.
#[derive(Debug, PartialEq, Eq)]
pub(super) enum Due {
    /// Send this text frame or body.
    Say(String),
    /// Wait until this time.
    At(Micros),
    /// Wait for a frame.
    Nothing,
}

/// The connection details that determine a send's format.
#[derive(Clone, Copy, Debug)]
pub(super) struct Carrier<'a> {
    /// The WebSocket's number, or 0 for HTTP requests.
    pub connection: u32,
    /// The session's id, if the socket carries several sessions.
    pub session: Option<&'a str>,
}

impl Part {
    /// Starts at the beginning of the script.
    pub fn new(run: &Arc<Run>, number: usize, side: Side, session: u32) -> Self {
        let (depth, keeps_texts) = match run.options.content {
            Content::Corpus(_) => (1, true),
            Content::Synthetic { outstanding, .. } => (outstanding, false),
        };
        Self {
            run: Arc::clone(run),
            number,
            side,
            session,
            open: false,
            began: 0,
            next: 0,
            settled: 0,
            seen: 0,
            last_seq: 0,
            known: 0,
            pending: VecDeque::new(),
            planned: None,
            moved: run.now(),
            depth,
            keeps_texts,
        }
    }

    /// The number that identifies the session in the history file.
    pub fn session(&self) -> u32 {
        self.session
    }

    /// Resumes the script after `sent` turns have been sent and `seen` turns received.
    pub fn resume_script(&mut self, (sent, seen): (u32, u32)) {
        (self.next, self.settled, self.seen) = (sent, sent, seen);
    }

    /// The numbers of started and received turns.
    pub fn script_position(&self) -> (u32, u32) {
        (self.next, self.seen)
    }

    /// Whether at least one turn is complete, and none is pending.
    pub fn is_between_turns(&self) -> bool {
        self.settled > 0 && self.pending.is_empty()
    }

    /// The conversation's shared state.
    pub fn talk(&self) -> &Talk {
        &self.run.talks[self.number]
    }

    /// Allows this side to send.
    pub fn open(&mut self) {
        if !self.open {
            self.open = true;
            self.began = self.run.now();
        }
    }

    /// Whether all turns are sent and received, or the conversation was abandoned.
    pub fn is_finished(&self) -> bool {
        let talk = self.talk();
        let sent = talk.total(self.side).is_some_and(|total| self.settled >= total);
        let seen = talk.total(other(self.side)).is_some_and(|total| self.seen >= total);
        (sent && seen) || talk.is_broken()
    }

    /// Whether a response has timed out, so that the connection counts as lost.
    pub fn is_overdue(&self, now: Micros) -> bool {
        let wait = micros(LOAD_ANSWER_WAIT);
        self.pending.front().is_some_and(|p| matches!(p.state, State::Sent(at) if now > at + wait))
    }

    /// When the oldest attempt in flight was sent.
    pub fn waits_since(&self) -> Option<Micros> {
        self.pending.iter().find_map(|p| if let State::Sent(at) = p.state { Some(at) } else { None })
    }

    /// Records that a stream starts after seq `from`.
    pub fn listen(&mut self, log: &mut ActorLog, connection: u32, from: u64) {
        let a = log.number();
        let s = self.session;
        let b = self.run.now();
        log.write(&Line::Listen(Listen { a, s, c: connection, from, b }));
    }

    /// Schedules retries of the sends that a lost connection had in flight.
    pub fn disconnected(&mut self) {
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
        let (shortest, longest) = if self.is_quiet(now) {
            (IDLE_DELAY_MIN, LOAD_LEISURE)
        } else {
            (Duration::ZERO, LOAD_RECONNECT_WAIT)
        };
        let next = self.planned.map_or(longest, |at| Duration::from_micros(at.saturating_sub(now)));
        (shortest + self.run.random_up_to(longest.saturating_sub(shortest))).min(next)
    }

    /// Whether nothing has happened in the conversation for a long time.
    pub fn is_quiet(&self, now: Micros) -> bool {
        now >= self.moved + micros(LOAD_QUIET)
    }

    /// The next action. Retries go first, oldest first, so that messages stay in order.
    pub fn due(&mut self, log: &mut ActorLog, carrier: Carrier<'_>) -> Due {
        let now = self.run.now();
        let waiting = self.pending.iter().position(|p| matches!(p.state, State::Waiting(_)));
        if let Some(place) = waiting {
            return match self.pending[place].state {
                State::Waiting(at) if at > now => Due::At(at),
                _ => Due::Say(self.say(log, carrier, place)),
            };
        }
        match self.plan(now) {
            Some(at) if at > now => Due::At(self.run.deadline().map_or(at, |deadline| at.min(deadline))),
            Some(intended) => {
                self.planned = None;
                self.pending.push_back(Pending {
                    turn: self.next,
                    after: self.known,
                    intended,
                    attempts: 0,
                    state: State::Waiting(0),
                });
                self.next += 1;
                Due::Say(self.say(log, carrier, self.pending.len() - 1))
            }
            // Also wake at the run's deadline.
            None => self.run.deadline().filter(|at| *at > now).map_or(Due::Nothing, Due::At),
        }
    }

    /// Truncates this side's script at the run's deadline. A customer without an agent stops expecting the
    /// agent's turns. An agent who has accepted the offer does not truncate until after joining; otherwise,
    /// the customer would leave before the agent has received all messages.
    fn truncate_script(&mut self) {
        if !self.open && self.side == Side::Agent {
            return;
        }
        let talk = &self.run.talks[self.number];
        if talk.total(self.side).is_none_or(|total| self.next < total) {
            self.planned = None;
            talk.set_total(self.side, self.next);
        }
        if !self.open && self.side == Side::Customer {
            talk.set_total(Side::Agent, 0);
        }
    }

    /// The intended send time of the next turn, or `None` if no turn can be scheduled now.
    fn plan(&mut self, now: Micros) -> Option<Micros> {
        if self.run.is_late() {
            self.truncate_script();
            return None;
        }
        if !self.open || self.pending.len() >= self.depth || self.talk().is_broken() {
            return None;
        }
        if self.planned.is_some() {
            return self.planned;
        }
        let run = &*self.run;
        let talk = &run.talks[self.number];
        if talk.total(self.side).is_some_and(|total| self.next >= total) {
            return None;
        }
        let cue = talk.script.cue(self.side, self.next).filter(|cue| cue.needs <= self.seen)?;
        let intended = run.pacer.intended(&cue, self.began, now);
        talk.planned.fetch_max(intended, Ordering::Relaxed);
        self.planned = Some(intended);
        self.planned
    }

    fn say(&mut self, log: &mut ActorLog, carrier: Carrier<'_>, place: usize) -> String {
        let run = &*self.run;
        let now = run.now();
        let pending = &mut self.pending[place];
        pending.attempts += 1;
        pending.state = State::Sent(now);
        if pending.attempts > 1 {
            Counts::add(&run.counts.repeated);
        }
        let mut text = run.talks[self.number].script.text(self.side, pending.turn);
        // About every third message of a customer gets a sensitive test value that the server must mask, at
        // positions that vary between conversations.
        let place = self.number + 7 * pending.turn as usize;
        if run.options.strew && matches!(self.side, Side::Customer) && place.is_multiple_of(3) {
            text = strew::among(&text, place / 3).into();
        }
        let id = message_id(run, self.side, pending.turn);
        log.write(&Line::Send(Send {
            a: log.number(),
            s: self.session,
            m: id.as_str().into(),
            n: pending.attempts,
            c: carrier.connection,
            i: pending.intended,
            b: now,
            h: digest(&text),
            k: if self.keeps_texts { masked(run, &text) } else { None },
            x: (pending.attempts == 1).then(|| text.as_ref().into()),
            v: false,
        }));
        let op = (carrier.connection != 0).then_some("send");
        let session = carrier.session;
        let after = pending.after;
        Say { op, session, id: &id, text: &text, after, audience: None }.json()
    }

    /// Handles an acknowledgement, and returns whether it was for one of this side's turns.
    pub fn acked(&mut self, log: &mut ActorLog, ack: &Ack<'_>) -> bool {
        let Some(place) = self.place(&ack.id.0) else { return false };
        self.answer(log, place, Outcome::Ack(ack.seq));
        self.pending.remove(place);
        self.settled += 1;
        self.known = self.known.max(ack.seq);
        Counts::add(&self.run.counts.acked);
        true
    }

    /// Handles a rejection, and returns whether it was for one of this side's turns.
    pub fn refused(&mut self, log: &mut ActorLog, refused: &Refused<'_>) -> bool {
        let Some(place) = refused.id.as_ref().and_then(|id| self.place(&id.0)) else { return false };
        let code = refused.code().to_owned();
        self.run.counts.refused("a message", &code);
        if refused.is_retryable() {
            self.answer(log, place, Outcome::Again(code.into()));
            let asked = Duration::from_millis(refused.retry_ms).min(LOAD_ANSWER_WAIT);
            let wait = micros(if asked.is_zero() { self.run.jitter(LOAD_REPEAT_WAIT) } else { asked });
            self.pending[place].state = State::Waiting(self.run.now() + wait);
            return true;
        }
        self.answer(log, place, Outcome::Refused(code.into()));
        self.pending.remove(place);
        self.settled += 1;
        // The rest of the script depends on this message, so abandon the conversation.
        self.talk().broken.store(true, Ordering::Relaxed);
        true
    }

    fn answer(&mut self, log: &mut ActorLog, place: usize, outcome: Outcome<'_>) {
        self.moved = self.run.now();
        let pending = &self.pending[place];
        log.write(&Line::Answer(Answer {
            a: log.number(),
            s: self.session,
            m: message_id(&self.run, self.side, pending.turn).into(),
            n: pending.attempts,
            e: self.moved,
            r: outcome,
        }));
    }

    fn place(&self, id: &str) -> Option<usize> {
        let turn = turn_of(self.side, id)?;
        self.pending.iter().position(|pending| pending.turn == turn)
    }

    /// Records a live event.
    pub fn shown(&mut self, log: &mut ActorLog, event: &Event<'_>, connection: u32) {
        self.moved = self.run.now();
        let line = seen(event, log.number(), self.session, self.keeps_texts);
        log.write(&Line::Event(Seen { c: connection, t: self.moved, ..line }));
        self.last_seq = self.last_seq.max(event.seq);
        self.known = self.known.max(event.seq);
        let theirs = event.id.as_ref().and_then(|id| turn_of(other(self.side), &id.0));
        // Use the turn's number, so that an event replayed after a reconnect or transfer is not counted
        // twice.
        if let Some(turn) = theirs.filter(|_| event.kind.0 == "message") {
            self.seen = self.seen.max(turn + 1);
        }
    }
}

/// The digest of the masked text, if masking changes it.
pub(super) fn masked(run: &Run, text: &str) -> Option<Digest> {
    let shown = run.masks.hide(text);
    (!shown.hits.is_empty()).then(|| digest(&shown.text))
}

/// Converts an event to its form in the history file.
pub(super) fn seen<'a>(event: &'a Event<'_>, actor: u32, session: u32, keep_text: bool) -> Seen<'a> {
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

fn other(side: Side) -> Side {
    match side {
        Side::Customer => Side::Agent,
        Side::Agent => Side::Customer,
    }
}

fn prefix(side: Side) -> char {
    match side {
        Side::Customer => 'c',
        Side::Agent => 'a',
    }
}

fn message_id(run: &Run, side: Side, turn: u32) -> String {
    let mut id = String::with_capacity(11);
    id.push(prefix(side));
    // Writing to a String does not fail.
    let _ = write!(id, "{turn}");
    if run.options.service == DRILL {
        id.push_str(MessageId::CANARY_SUFFIX);
    }
    id
}

fn turn_of(side: Side, id: &str) -> Option<u32> {
    id.strip_prefix(prefix(side))?.trim_end_matches(MessageId::CANARY_SUFFIX).parse().ok()
}

pub(super) fn micros(wait: Duration) -> Micros {
    u64::try_from(wait.as_micros()).unwrap_or(u64::MAX)
}
