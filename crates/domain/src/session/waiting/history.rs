//! What reports need of the fold. The fold keeps only what decides the current wait, so a reader of a whole
//! journal notes the requests and answers here before they are forgotten or dismissed.

use std::collections::BTreeMap;

use holdfast_base::types::{Seq, Time};
use holdfast_config::center::Service;

use super::{TURNS_MAX, TurnKind};
use crate::session::event::{Actor, DeliveryOutcome, Event, EventKind, TargetKind};
use crate::session::{Phase, SPAM_KEY, Session};

/// Userdata of a reopened conversation: its request has not been counted, because it was marked as spam.
const WAS_SPAM_KEY: &str = "system.was_spam";
/// Likewise: the first reply has been counted.
const WAS_ANSWERED_KEY: &str = "system.was_answered";
/// Likewise: the inherited wait has been counted as a missed reply target.
const WAS_LATE_KEY: &str = "system.was_late";

/// A person's answer to a request.
#[derive(Clone, Copy, Debug)]
pub struct PersonAnswer<T> {
    pub at: Time,
    pub author: T,
    is_standing: bool,
}

/// The requests and answers of one conversation. `T` identifies the author of an answer.
#[derive(Clone, Debug, Default)]
pub struct WaitHistory<T> {
    own_request_at: Option<Time>,
    first_request_at: Option<Time>,
    /// Until then, a request may still be unsent or turn out to answer the flow.
    are_requests_final: bool,
    answers: BTreeMap<Seq, PersonAnswer<T>>,
    is_answered: bool,
}

impl<T: Copy> WaitHistory<T> {
    /// Call it after each event, with that event's author. `service` tells which form fields hold a question.
    pub fn observe(&mut self, session: &Session, event: &Event, service: Option<&Service>, author: T) {
        let waits = &session.waits;
        let is_open = session.phase == Phase::Online;
        self.are_requests_final |= !is_open;
        self.observe_requests(session, service);
        for turn in waits.turns.iter().filter(|turn| turn.kind == TurnKind::PersonAnswer) {
            let is_standing = turn.loss.is_none();
            if let Some(answer) = self.answers.get_mut(&turn.seq) {
                answer.is_standing = is_standing;
            } else if turn.seq == session.seq && self.first_request_at.is_some() {
                self.answers.insert(turn.seq, PersonAnswer { at: turn.at, author, is_standing });
            }
        }
        // An answer that a dismissal has removed from the fold can still be skipped, or fail.
        if let EventKind::DeliveryRecorded(record) = &event.kind
            && record.outcome == DeliveryOutcome::Skipped
            && session.target_kind(record.target) == Some(TargetKind::Channel)
        {
            self.answers.entry(record.seq).and_modify(|answer| answer.is_standing = false);
        }
        for seq in &session.follow_up.failed_replies {
            self.answers.entry(*seq).and_modify(|answer| answer.is_standing = false);
        }
        self.are_requests_final |= !self.answers.is_empty() || waits.turns.len() >= TURNS_MAX;
        // A dismissal empties the fold, but answers nothing.
        if is_open || !waits.turns.is_empty() {
            let trust = session.reply_trust(false);
            let is_reopened =
                session.follow_up.entry.as_ref().is_some_and(|entry| entry.replied_in.is_some());
            // The conversation that has taken over the wait is resolved instead.
            let has_moved = session.merged_into().is_some() || is_reopened && !self.is_answered;
            self.is_answered = waits.wait(trust).is_none() && waits.has_answer(trust) && !has_moved;
        }
    }

    fn observe_requests(&mut self, session: &Session, service: Option<&Service>) {
        if !self.are_requests_final {
            (self.own_request_at, self.first_request_at) = (None, None);
        } else if self.own_request_at.is_some() {
            return;
        }
        // Reopening copies the form, whose question belongs to the earlier conversation.
        let has_form = !session.is_reopened_by_staff()
            && service.is_some_and(|service| session.has_form_question(service, |_| true));
        let turns = session.waits.turns.iter().filter(|turn| turn.kind == TurnKind::Request);
        let form = has_form.then_some(session.created_at);
        self.first_request_at =
            self.first_request_at.or_else(|| turns.clone().map(|turn| turn.at).chain(form).min());
        // A message may have arrived at its provider before the conversation began.
        let own = turns.filter(|turn| turn.seq > Seq(0) || turn.at >= session.created_at);
        self.own_request_at = own.map(|turn| turn.at.max(session.created_at)).chain(form).min();
    }

    /// The first request that the customer made in this conversation.
    #[must_use]
    pub const fn first_own_request_at(&self) -> Option<Time> {
        self.own_request_at
    }

    /// The first request, which may be inherited from an earlier conversation.
    #[must_use]
    pub const fn first_request_at(&self) -> Option<Time> {
        self.first_request_at
    }

    /// When the conversation counts as received. A wait that staff have resumed counts where it started.
    #[must_use]
    pub fn received_at(&self, session: &Session) -> Option<Time> {
        let resumed = session.resumed_wait_start();
        if session.data.contains_key(WAS_SPAM_KEY) {
            resumed.or(Some(session.created_at))
        } else {
            self.first_own_request_at().filter(|_| resumed.is_none())
        }
    }

    /// The answer that counts as the first reply, unless an earlier conversation had it.
    #[must_use]
    pub fn first_reply(&self, session: &Session) -> Option<&PersonAnswer<T>> {
        self.standing_answers().next().filter(|_| session.resumed_wait_with(WAS_ANSWERED_KEY).is_none())
    }

    /// The userdata with which staff reopen the conversation, so that reports count each figure once.
    #[must_use]
    pub fn reopening_data(&self, session: &Session) -> BTreeMap<String, String> {
        let is_spam = session.data.contains_key(SPAM_KEY);
        let entry = session.follow_up.entry.as_ref();
        let is_answered = entry.is_some() && self.standing_answers().next().is_some();
        let is_late = session.inbox.current.is_some()
            && entry.is_some_and(|entry| session.waits.missed_deadline_start >= Some(entry.waiting_since));
        let flags = [
            (WAS_SPAM_KEY, is_spam && self.received_at(session).is_some()),
            (
                WAS_ANSWERED_KEY,
                is_answered && !is_spam || session.resumed_wait_with(WAS_ANSWERED_KEY).is_some(),
            ),
            (WAS_LATE_KEY, is_late && !is_spam || session.resumed_late_wait_start().is_some()),
        ];
        let set = flags.into_iter().filter(|(_, is_set)| *is_set);
        set.map(|(key, _)| (key.to_owned(), "true".to_owned())).collect()
    }

    /// Whether the answer that was written at this time is lost, and no later one stands.
    #[must_use]
    pub fn has_lost_answer(&self, at: Time) -> bool {
        self.answers.values().any(|answer| answer.at == at)
            && self.standing_answers().all(|answer| answer.at < at)
    }

    /// The answers of people that still stand, oldest first.
    pub fn standing_answers(&self) -> impl DoubleEndedIterator<Item = &PersonAnswer<T>> {
        self.answers.values().filter(|answer| answer.is_standing)
    }

    /// Whether there was a request, and an answer has ended the wait.
    #[must_use]
    pub const fn is_answered(&self) -> bool {
        self.is_answered && self.first_request_at.is_some()
    }
}

impl Session {
    fn is_reopened_by_staff(&self) -> bool {
        let init = self.init.as_ref();
        init.is_some_and(|init| init.reopened.is_some() && !matches!(init.creator, Actor::Party(_)))
    }

    /// The start of the wait that it has inherited, unless the customer started it.
    fn resumed_wait_start(&self) -> Option<Time> {
        self.init.as_ref()?.reopened.as_ref()?.waiting_since.filter(|_| self.is_reopened_by_staff())
    }

    fn resumed_wait_with(&self, key: &str) -> Option<Time> {
        self.resumed_wait_start().filter(|_| self.data.contains_key(key))
    }

    /// The start of the inherited wait, if an earlier conversation counts its missed reply target.
    pub fn resumed_late_wait_start(&self) -> Option<Time> {
        self.resumed_wait_with(WAS_LATE_KEY)
    }
}
