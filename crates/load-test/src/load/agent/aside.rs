//! Sends one staff-only message in some conversations, so that the checker can verify that no customer sees
//! it (guarantee P7).

use super::super::link::wire::{Ack, OutgoingMessage, Rejection};
use super::super::part::{masked_digest, micros};
use super::super::run::Run;
use super::super::strew::insert_canary;
use crate::history::{ActorLog, Digest, Line, Micros, Outcome, Response, Send, digest};
use holdfast_base::limits::{LOAD_RESPONSE_TIMEOUT, LOAD_RETRY_DELAY, LOAD_SESSIONS_PER_STAFF_MESSAGE};

const TEXT: &str = "Between us: has anybody seen this customer before?";

pub(super) struct StaffMessage {
    session: u32,
    attempts: u32,
    state: State,
    text: String,
    /// The digest of the masked text, if masking changes it.
    masked_digest: Option<Digest>,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum State {
    /// The message has its final response, or this conversation sends no such message.
    Done,
    /// It is to be sent at this time.
    Due(Micros),
    /// It was sent at this time, and has no response yet.
    Sent(Micros),
}

impl StaffMessage {
    /// Prepares the message of conversation `number`, which is `session` in the history.
    pub fn new(run: &Run, may_send: bool, number: usize, session: u32) -> Self {
        let should_send = may_send && number.is_multiple_of(LOAD_SESSIONS_PER_STAFF_MESSAGE);
        let text = if run.options.plants_canaries { insert_canary(TEXT, number) } else { TEXT.to_owned() };
        let state = if should_send { State::Due(0) } else { State::Done };
        let masked = masked_digest(run, &text);
        Self { session, attempts: 0, state, text, masked_digest: masked }
    }

    /// Whether nothing remains to send or await.
    pub fn is_done(&self) -> bool {
        self.state == State::Done
    }

    /// Whether a response is pending.
    pub fn awaits_response(&self) -> bool {
        matches!(self.state, State::Sent(_))
    }

    /// Schedules a retry if the connection was lost before the response arrived.
    pub fn on_disconnect(&mut self) {
        if matches!(self.state, State::Sent(_)) {
            self.state = State::Due(0);
        }
    }

    /// The frame to send now, if it is time.
    pub fn due_frame(
        &mut self,
        log: &mut ActorLog,
        c: u32,
        id: &str,
        after: u64,
        now: Micros,
    ) -> Option<String> {
        let at = match self.state {
            State::Done => return None,
            State::Due(at) => at,
            State::Sent(at) => at + micros(LOAD_RESPONSE_TIMEOUT),
        };
        if at > now {
            return None;
        }
        self.attempts += 1;
        self.state = State::Sent(now);
        let name = message_id(log);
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
            k: self.masked_digest,
            x: None,
            v: true,
        }));
        let message = OutgoingMessage {
            op: Some("send"),
            session: Some(id),
            id: &name,
            text: &self.text,
            after,
            audience: Some("staff"),
        };
        Some(message.json())
    }

    /// Handles an acknowledgement, if it is for this message.
    pub fn on_ack(&mut self, log: &mut ActorLog, ack: &Ack<'_>, now: Micros) {
        if ack.id.0 == message_id(log) {
            self.log_response(log, Outcome::Ack(ack.seq), now);
            self.state = State::Done;
        }
    }

    /// Handles a rejection, and returns whether it was for this message.
    pub fn on_rejection(&mut self, log: &mut ActorLog, rejection: &Rejection<'_>, now: Micros) -> bool {
        if rejection.id.as_ref().is_none_or(|id| id.0 != message_id(log)) {
            return false;
        }
        let code = rejection.code().to_owned().into();
        if rejection.is_retryable() {
            self.log_response(log, Outcome::Again(code), now);
            self.state = State::Due(now + micros(LOAD_RETRY_DELAY));
        } else {
            self.log_response(log, Outcome::Refused(code), now);
            self.state = State::Done;
        }
        true
    }

    fn log_response(&self, log: &mut ActorLog, r: Outcome<'_>, e: Micros) {
        // Ignore a duplicate response.
        if matches!(self.state, State::Sent(_)) {
            let a = log.number();
            let s = self.session;
            let n = self.attempts;
            let m = message_id(log).into();
            log.write(&Line::Answer(Response { a, s, m, n, e, r }));
        }
    }
}

/// The message's id, which differs between agents.
fn message_id(log: &ActorLog) -> String {
    format!("aside-{}", log.number())
}
