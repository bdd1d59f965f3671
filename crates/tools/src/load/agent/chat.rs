//! One session of an agent of a load run: when its offer is answered, when it is handed to a colleague, when it is concluded.
//! Never listens.

use std::sync::Arc;
use std::sync::atomic::Ordering;

use super::super::link::SocketLink;
use super::super::link::wire::{Op, json};
use super::super::options::Content;
use super::super::part::{Part, micros};
use super::super::run::Run;
use super::super::strew::canary;
use super::aside::Aside;
use crate::history::{ActorLog, Assignment, Line, Micros, Side};
use holdfast_core::limits::{LOAD_ANSWER_WAIT, LOAD_GLANCE, LOAD_REPEAT_WAIT};

/// The id of the request that concludes.
pub(super) const CONCLUDE: &str = "conclude";
/// The id of the request that hands a conversation on.
pub(super) const TRANSFER: &str = "transfer";

/// One session of the agent.
pub(super) struct Chat {
    /// The session's id as clients see it.
    pub id: String,
    pub number: usize,
    pub part: Part,
    pub reservation: String,
    /// The one wake that counts; others in the heap are stale.
    pub wake: Option<Micros>,
    /// What its events are counted by, if not by the socket: an agent who is given a conversation back hears it from its beginning
    /// again.
    again: Option<u32>,
    /// The queue that it came from, and goes back to when it is handed on.
    queue: String,
    /// When the offer is to be answered.
    answer_at: Option<Micros>,
    /// When a colleague was last asked for.
    handing: Option<Micros>,
    /// When the agent is ready to conclude, once the customer has gone.
    filed_at: Option<Micros>,
    /// When the conclusion was last asked for.
    concluding: Option<Micros>,
    /// What is said among colleagues.
    pub aside: Aside,
    /// Since when it is this agent's for certain, and noted by nobody.
    had_since: Option<Micros>,
}

impl Chat {
    /// One that was offered just now; an earlier agent may have said a part of the script.
    pub fn new(run: &Arc<Run>, id: &str, number: usize) -> Self {
        let number_in_history = u32::try_from(number).unwrap_or(u32::MAX).saturating_add(1);
        let mut part = Part::new(run, number, Side::Agent, number_in_history);
        let handed = run.talks[number].handed.get();
        // Who is given a conversation back has said that before.
        let says_aside = handed.is_none() && matches!(run.options.content, Content::Corpus(_));
        part.go_on_from(handed.copied().unwrap_or_default());
        Self {
            id: id.to_owned(),
            number,
            part,
            reservation: String::new(),
            wake: None,
            again: handed.map(|_| run.connection()),
            queue: String::new(),
            answer_at: None,
            handing: None,
            filed_at: None,
            concluding: None,
            aside: Aside::new(run, says_aside, (number, number_in_history)),
            had_since: None,
        }
    }

    /// It is offered, and answered at `at`.
    pub fn is_offered(&mut self, reservation: &str, queue: Option<&str>, at: Micros) {
        reservation.clone_into(&mut self.reservation);
        queue.unwrap_or_default().clone_into(&mut self.queue);
        self.answer_at = Some(at);
    }

    /// The number by which the history counts what is heard on a connection.
    pub fn heard_on(&self, connection: u32) -> u32 {
        self.again.unwrap_or(connection)
    }

    /// On a new connection everything that was asked for is asked for again, and what was offered is offered again.
    pub fn ask_again(&mut self) {
        (self.again, self.answer_at, self.concluding) = (None, None, None);
        self.handing = self.handing.map(|_| 0);
        self.aside.disconnected();
    }

    /// Whether an answer is waited for on this connection.
    pub fn waits(&self) -> bool {
        // An offer that is not accepted yet comes again on the next connection.
        let is_joining = !self.part.open && self.answer_at.is_none();
        self.part.waits_since().is_some() || is_joining || self.aside.waits()
    }

    /// The agent has joined.
    pub fn begins(&mut self, now: Micros) {
        self.part.open();
        self.had_since = Some(now);
    }

    /// The assignment has ended. If the server ended it, the time is unknown, so the period proves nothing.
    pub fn forget_assignment(&mut self) {
        self.had_since = None;
    }

    /// From now on it may be somebody else's, or nobody's.
    pub fn note_end(&mut self, log: &mut ActorLog, (room, until): (Option<u32>, Micros)) {
        if let (Some(from), Some(k)) = (self.had_since.take(), room) {
            let (a, s) = (log.number(), self.part.session());
            log.write(&Line::Assignment(Assignment { a, s, from, until, k }));
        }
    }

    /// What an agent does beside talking: answers the offer, hands the conversation on. When to look again, if nothing is to be
    /// said until then.
    pub fn beside(
        &mut self,
        (run, log): (&Run, &mut ActorLog),
        (link, room): (&mut SocketLink, Option<u32>),
    ) -> Option<Micros> {
        let now = run.now();
        if let Some(at) = self.answer_at {
            if at > now {
                return Some(at);
            }
            self.answer_at = None;
            let (reservation, session) = (&self.reservation, &self.id);
            let op = Op::Accept { id: reservation, reservation, session };
            link.write(json(&op));
        }
        if self.part.open
            && let Some(aside) = self.aside.say(log, (link.number, &self.id, self.part.last_seq), now)
        {
            link.write(aside);
        }
        if self.handing.is_none() && !self.hands_on(run) {
            return None;
        }
        let again = self.handing.map_or(now, |asked| asked + micros(LOAD_ANSWER_WAIT));
        if again <= now {
            self.handing = Some(now);
            self.note_end(log, (room, now));
            // Whoever is next may be there before the answer to this.
            let _ = run.talks[self.number].handed.set(self.part.said());
            let op = Op::Transfer { session: &self.id, id: TRANSFER, queue: &self.queue };
            link.write(json(&op));
        }
        Some(now + micros(LOAD_REPEAT_WAIT))
    }

    /// Whether it is time for a colleague: once in a conversation, as soon as the agent's first words are answered, and not when
    /// all are about to go.
    fn hands_on(&self, run: &Run) -> bool {
        let every = run.options.transfer_every;
        let is_chosen = every > 0 && self.number.is_multiple_of(every) && !run.is_late();
        let is_first = run.talks[self.number].handed.get().is_none() && self.aside.is_over();
        is_chosen && is_first && self.part.open && self.part.rests() && !self.part.is_finished()
    }

    /// Whether a colleague was asked for.
    pub fn is_handed_on(&self) -> bool {
        self.handing.is_some()
    }

    /// A transfer was refused: for now, or the conversation stays here.
    pub fn keeps(&mut self, for_now: bool, now: Micros) {
        let waited = micros(LOAD_ANSWER_WAIT - LOAD_REPEAT_WAIT);
        self.handing = for_now.then(|| now.saturating_sub(waited));
        self.had_since = self.handing.is_none().then_some(now);
    }

    /// A conclusion was refused for now: it is asked for again after a pause.
    pub fn concludes_later(&mut self, now: Micros) {
        let waited = micros(LOAD_ANSWER_WAIT - LOAD_REPEAT_WAIT);
        self.concluding = Some(now.saturating_sub(waited));
    }

    /// Concludes once the customer has gone. When to look again.
    pub fn conclude(
        &mut self,
        (run, log): (&Run, &mut ActorLog),
        (link, room): (&mut SocketLink, Option<u32>),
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
        self.note_end(log, (room, now));
        let note = run.options.strew.then(|| canary(self.number));
        let disposition = &run.options.disposition;
        let op = Op::Conclude { session: &self.id, id: CONCLUDE, disposition, note };
        link.write(json(&op));
        Some(glance)
    }
}
