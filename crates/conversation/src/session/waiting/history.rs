//! What reports need of the fold. The fold keeps only what decides the current wait, so a reader of a whole
//! journal notes the requests and answers here before they are forgotten or dismissed.

use std::collections::BTreeMap;

use holdfast_base::types::{Seq, Time};
use holdfast_config::center::Service;

use super::{TURNS_MAX, TurnKind};
use crate::session::{Phase, Session};

/// A person's answer to a request.
#[derive(Clone, Copy, Debug)]
pub struct PersonsAnswer<T> {
    pub at: Time,
    pub author: T,
    stands: bool,
}

/// The requests and answers of one conversation. `T` identifies the author of an answer.
#[derive(Clone, Debug, Default)]
pub struct WaitHistory<T> {
    own_request: Option<Time>,
    first_request: Option<Time>,
    /// Until then, a request may still be unsent or turn out to answer the flow.
    are_requests_final: bool,
    answers: BTreeMap<Seq, PersonsAnswer<T>>,
    is_answered: bool,
}

impl<T: Copy> WaitHistory<T> {
    /// Call it after each event, with that event's author. `service` tells which form fields hold a question.
    pub fn observe(&mut self, session: &Session, service: Option<&Service>, author: T) {
        let waits = &session.waits;
        let is_open = session.phase == Phase::Online;
        self.are_requests_final |= !is_open;
        self.observe_requests(session, service);
        for turn in waits.turns.iter().filter(|turn| turn.kind == TurnKind::Answer) {
            let stands = turn.loss.is_none();
            if let Some(answer) = self.answers.get_mut(&turn.seq) {
                answer.stands = stands;
            } else if turn.seq == session.seq && self.first_request.is_some() {
                self.answers.insert(turn.seq, PersonsAnswer { at: turn.at, author, stands });
            }
        }
        // An answer that a dismissal has removed from the fold can still fail.
        for seq in &session.follow_up.failed {
            self.answers.entry(*seq).and_modify(|answer| answer.stands = false);
        }
        self.are_requests_final |= !self.answers.is_empty() || waits.turns.len() >= TURNS_MAX;
        // A dismissal empties the fold, but answers nothing.
        if is_open || !waits.turns.is_empty() {
            let trust = session.trust(false);
            // The target of a merge is resolved in place of its source.
            self.is_answered =
                waits.wait(trust).is_none() && waits.has_answer(trust) && session.merged_into().is_none();
        }
    }

    fn observe_requests(&mut self, session: &Session, service: Option<&Service>) {
        if !self.are_requests_final {
            (self.own_request, self.first_request) = (None, None);
        } else if self.own_request.is_some() {
            return;
        }
        let has_form = service.is_some_and(|service| session.has_form_question(service, |_| true));
        let turns = session.waits.turns.iter().filter(|turn| turn.kind == TurnKind::Request);
        let requests = turns.map(|turn| turn.at).chain(has_form.then_some(session.born_at));
        self.first_request = self.first_request.or_else(|| requests.clone().min());
        self.own_request = requests.filter(|at| *at >= session.born_at).min();
    }

    /// The first request that the customer made in this conversation.
    #[must_use]
    pub const fn own_request(&self) -> Option<Time> {
        self.own_request
    }

    /// The first request, which may be inherited from an earlier conversation.
    #[must_use]
    pub const fn first_request(&self) -> Option<Time> {
        self.first_request
    }

    /// The answers of people that still stand, oldest first.
    pub fn standing_answers(&self) -> impl DoubleEndedIterator<Item = &PersonsAnswer<T>> {
        self.answers.values().filter(|answer| answer.stands)
    }

    /// Whether there was a request, and an answer has ended the wait.
    #[must_use]
    pub const fn is_answered(&self) -> bool {
        self.is_answered && self.first_request.is_some()
    }
}
