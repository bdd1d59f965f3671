//! Sends one staff-only message in some conversations, so that the checker can verify that no customer sees
//! it (guarantee P7).

use super::super::link::wire::{Ack, Refused, Say};
use super::super::part::{masked, micros};
use super::super::run::Run;
use super::super::strew::among;
use crate::history::{ActorLog, Answer, Digest, Line, Micros, Outcome, Send, digest};
use holdfast_base::limits::{LOAD_ANSWER_WAIT, LOAD_ASIDE_EVERY, LOAD_REPEAT_WAIT};

const TEXT: &str = "Between us: has anybody seen this customer before?";

/// An agent's staff-only message in one conversation.
pub(super) struct StaffMessage {
    session: u32,
    attempts: u32,
    state: State,
    text: String,
    /// The digest of the masked text, if masking changes it.
    masked: Option<Digest>,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum State {
    /// The message has its final response, or this conversation sends no such message.
    Over,
    /// It is to be sent at this time.
    Due(Micros),
    /// It was sent at this time, and has no response yet.
    Sent(Micros),
}

impl StaffMessage {
    /// Prepares the message of conversation `number`, which is `session` in the history.
    pub fn new(run: &Run, may_say: bool, (number, session): (usize, u32)) -> Self {
        let says = may_say && number.is_multiple_of(LOAD_ASIDE_EVERY);
        let text = if run.options.strew { among(TEXT, number) } else { TEXT.to_owned() };
        let state = if says { State::Due(0) } else { State::Over };
        let masked = masked(run, &text);
        Self { session, attempts: 0, state, text, masked }
    }

    /// Whether nothing remains to send or await.
    pub fn is_over(&self) -> bool {
        self.state == State::Over
    }

    /// Whether a response is pending.
    pub fn waits(&self) -> bool {
        matches!(self.state, State::Sent(_))
    }

    /// Schedules a retry if the connection was lost before the response arrived.
    pub fn disconnected(&mut self) {
        if matches!(self.state, State::Sent(_)) {
            self.state = State::Due(0);
        }
    }

    /// The frame to send now, if it is time.
    pub fn say(
        &mut self,
        log: &mut ActorLog,
        (c, id, after): (u32, &str, u64),
        now: Micros,
    ) -> Option<String> {
        let at = match self.state {
            State::Over => return None,
            State::Due(at) => at,
            State::Sent(at) => at + micros(LOAD_ANSWER_WAIT),
        };
        if at > now {
            return None;
        }
        self.attempts += 1;
        self.state = State::Sent(now);
        let name = name(log);
        let a = log.number();
        let s = self.session;
        let n = self.attempts;
        let h = digest(&self.text);
        log.write(&Line::Send(Send {
            a,
            s,
            m: name.as_str().into(),
            n,
            c,
            i: now,
            b: now,
            h,
            k: self.masked,
            x: None,
            v: true,
        }));
        let say = Say {
            op: Some("send"),
            session: Some(id),
            id: &name,
            text: &self.text,
            after,
            audience: Some("staff"),
        };
        Some(say.json())
    }

    /// Handles an acknowledgement, if it is for this message.
    pub fn acked(&mut self, log: &mut ActorLog, ack: &Ack<'_>, now: Micros) {
        if ack.id.0 == name(log) {
            self.answer(log, Outcome::Ack(ack.seq), now);
            self.state = State::Over;
        }
    }

    /// Handles a rejection, and returns whether it was for this message.
    pub fn refused(&mut self, log: &mut ActorLog, refused: &Refused<'_>, now: Micros) -> bool {
        if refused.id.as_ref().is_none_or(|id| id.0 != name(log)) {
            return false;
        }
        let code = refused.code().to_owned().into();
        if refused.is_retryable() {
            self.answer(log, Outcome::Again(code), now);
            self.state = State::Due(now + micros(LOAD_REPEAT_WAIT));
        } else {
            self.answer(log, Outcome::Refused(code), now);
            self.state = State::Over;
        }
        true
    }

    fn answer(&self, log: &mut ActorLog, r: Outcome<'_>, e: Micros) {
        // Ignore a duplicate response.
        if matches!(self.state, State::Sent(_)) {
            let a = log.number();
            let s = self.session;
            let n = self.attempts;
            let m = name(log).into();
            log.write(&Line::Answer(Answer { a, s, m, n, e, r }));
        }
    }
}

/// The message's id, which differs between agents.
fn name(log: &ActorLog) -> String {
    format!("aside-{}", log.number())
}
