//! Parking, missed deadlines, the close, and what counts at the close.

use std::collections::{BTreeMap, BTreeSet};

use holdfast_base::types::Time;
use holdfast_config::center::Survey;
use holdfast_config::center::flow::steps::ANSWERED_RESULT;
use holdfast_domain::session::event::{
    Actor, CloseReason, DeadlineKind, EventKind, ReplyDeadlineMissed, UnparkReason,
};

use super::ledger::Cell;
use super::queue::{EntryEnd, RequeueReason};
use super::{Breakdown, Tracked, Tracker};
use crate::aggregate::{Closure, ConversationSummary, NONE_LABEL, Outcome};
use crate::reports::{Dimensions, Measure, Quarter, Vector};

/// The channel of a conversation that has no configured one.
const WEB_CHANNEL: &str = "web";

#[derive(Default)]
pub(super) struct Outcomes<'a> {
    /// Whether it has been listed as needing a follow-up.
    needed_follow_up: bool,
    pub disposition: Option<&'a str>,
    /// Whether the flow asked a question before the close.
    pub had_question: bool,
    /// The last queue that a custom flow found full.
    pub full_queue: Option<&'a str>,
    pub has_work_after_close: bool,
    /// Whether the customer was asked for a rating.
    was_surveyed: bool,
    /// The last value under the survey's key that staff did not write.
    survey_answer: Option<String>,
    missed_deadlines: BTreeSet<&'static str>,
    parked_since: Option<Time>,
    is_parked_again: bool,
    retracted_at: Option<Time>,
    /// The length of a snooze that staff have just ended, until the next events show whether they undid it.
    ended_snooze_ms: Option<u64>,
    /// The last queue before the close.
    last_queue: Option<&'a str>,
}

impl<'a> Tracker<'a> {
    /// Initial userdata is never an answer, because it precedes the conversation.
    pub(super) fn on_userdata_changed(
        &mut self,
        by: &Actor,
        set: &BTreeMap<String, String>,
        removed: &[String],
    ) {
        let key = &self.settings.survey().key;
        let value = set.get(key);
        if (value.is_some() || removed.contains(key)) && !self.sender(by).is_human_staff() {
            self.outcomes.survey_answer = value.cloned();
        }
    }

    pub(super) fn on_question_asked(&mut self) {
        self.outcomes.had_question |= self.closed.is_none();
        let question = self.step.and_then(|step| self.settings.question_of_step(step));
        let saved = question.and_then(|question| question.save.as_ref());
        self.outcomes.was_surveyed |= saved == Some(&self.settings.survey().key);
    }

    /// An answer that equals the saved value causes no `UserdataChanged` event, so it is read from the state.
    pub(super) fn on_question_ended(&mut self, result: &str) {
        self.replies.mark_answered();
        let key = &self.settings.survey().key;
        let Some(question) = self.step.and_then(|step| self.settings.question_of_step(step)) else { return };
        let is_answered = result == ANSWERED_RESULT || question.choices.iter().any(|choice| choice == result);
        if is_answered && question.save.as_ref() == Some(key) {
            self.outcomes.survey_answer = self.session.data().get(key).cloned();
        }
    }

    pub(super) fn on_deadline_missed(&mut self, missed: &'a ReplyDeadlineMissed) {
        let (measure, name) = match missed.kind {
            DeadlineKind::FirstReply => (Measure::MissedFirstReply, "first"),
            DeadlineKind::NextReply => (Measure::MissedNextReply, "next"),
            DeadlineKind::Idle => (Measure::MissedIdle, "idle"),
        };
        let cell = self.cell_of(missed.assigned_agent.as_ref());
        self.inbox.agent = cell.agent;
        self.ledger.at(self.event_time, cell).add(measure, 1);
        self.outcomes.missed_deadlines.insert(name);
    }

    /// A conversation counts once, when it is first listed. An entry that the same decision dismisses was never
    /// shown, and a delayed reply may still arrive.
    pub(super) fn count_follow_up(&mut self) {
        let is_listed = self.session.open_follow_up().is_some() && !self.session.is_reply_delayed();
        if is_listed && !std::mem::replace(&mut self.outcomes.needed_follow_up, true) {
            let cell = Cell { agent: self.engagements.last_agent, ..self.cell_of(None) };
            self.ledger.at(self.event_time, cell).add(Measure::FollowUps, 1);
        }
    }

    pub(super) fn on_parked(&mut self) {
        self.end_entry(EntryEnd::FlowOut, self.event_time, None);
        self.waits.requeue_reason = Some(RequeueReason::Parking);
        self.engagements.is_in_transfer = false;
        // A parked conversation can be parked again, in another workbin.
        self.outcomes.is_parked_again = self.outcomes.parked_since.is_some();
        if !self.outcomes.is_parked_again {
            self.outcomes.parked_since = Some(self.event_time);
            self.facts.park_count += 1;
        }
    }

    /// Takes an undone snooze out of the figures. Staff have ended it without a transfer, or together with the
    /// cancellation of its email. Must precede [`Self::end_parking`].
    pub(super) fn track_snooze_undo(&mut self, kind: &EventKind) {
        let outcomes = &mut self.outcomes;
        if let EventKind::Unparked(unparked) = kind {
            let is_with_email =
                unparked.reason == UnparkReason::Pull && outcomes.retracted_at == Some(self.event_time);
            let may_be_undo = (is_with_email || unparked.reason == UnparkReason::Staff)
                && self.session.inbox().is_some()
                && !outcomes.is_parked_again;
            let since = outcomes.parked_since.filter(|_| may_be_undo);
            outcomes.ended_snooze_ms = since.map(|since| self.event_time.since(since));
        } else if matches!(kind, EventKind::MessageDeleted(deleted) if deleted.retracted) {
            outcomes.retracted_at = Some(self.event_time);
        } else if matches!(kind, EventKind::Transferred(_)) {
            outcomes.ended_snooze_ms = None;
        } else if matches!(kind, EventKind::InboxChanged(_))
            && let Some(length) = outcomes.ended_snooze_ms.take()
        {
            self.facts.park_count -= 1;
            self.facts.parked_time -= length;
        }
    }

    pub(super) fn end_parking(&mut self) {
        if let Some(since) = self.outcomes.parked_since.take() {
            self.facts.parked_time += self.event_time.since(since);
        }
    }

    pub(super) fn on_closed(&mut self, by: &Actor, reason: CloseReason) {
        if self.closed.is_some() {
            return;
        }
        self.end_entry_at_close(by, reason);
        self.end_parking();
        self.end_served_time();
        self.engagements.is_in_transfer = false;
        self.outcomes.last_queue = self.queue;
        self.closed = Some((self.event_time, reason));
    }

    fn is_contained(&self) -> bool {
        self.replies.wrote_to_bot && self.session.is_solved_by_bot() && self.needed_no_agent()
    }

    fn needed_no_agent(&self) -> bool {
        !self.engagements.has_bot_given_up
            && !self.outcomes.has_work_after_close
            && !self.outcomes.needed_follow_up
            && self.outcomes.full_queue.is_none()
            && self.waits.entries.is_empty()
            && !self.inbox.has_entered
            && self.engagements.last_agent.is_none()
    }

    fn outcome(&self, reason: CloseReason) -> Outcome {
        let agent = self.engagements.last_agent;
        let bot = self.engagements.last_bot;
        let was_admitted = self.outcomes.had_question || self.outcomes.last_queue.or(agent).or(bot).is_some();
        match self.waits.entries.last().and_then(|entry| entry.ended) {
            _ if reason == CloseReason::Flow && !was_admitted => Outcome::TurnedAway,
            Some((EntryEnd::Abandoned, _)) => Outcome::Abandoned,
            Some((EntryEnd::TimedOut, _)) => Outcome::TimedOut,
            _ if agent.is_some() => Outcome::Handled,
            _ if self.is_contained() => Outcome::Contained,
            Some((EntryEnd::Answered | EntryEnd::FlowOut, _)) | None => Outcome::Other,
        }
    }

    /// Adds what counts at the close, as of the latest event.
    fn count_close(
        &mut self,
        closure: Closure,
        last: Cell<'a>,
        disposition: Option<&str>,
        score: Option<usize>,
    ) {
        if closure.outcome == Outcome::TurnedAway {
            let queue = self.outcomes.full_queue.or_else(|| self.settings.queue_of_service());
            self.ledger.at(closure.at, Cell { queue, ..last }).add(Measure::TurnedAway, 1);
        }
        let mut vector = Vector::default();
        vector.add(Measure::Closed, 1);
        vector.add_labeled(Measure::CloseReasons, closure.reason_name(), 1);
        self.settings.elapsed(self.started, closure.at).add_to(&mut vector, Measure::ResolutionTime);
        let has_no_response = !self.waits.entries.is_empty() && !self.replies.has_answered_entry;
        vector.add(Measure::NoResponse, u64::from(has_no_response));
        if self.replies.wrote_to_bot {
            vector.add(Measure::BotConversations, 1);
            vector.add(Measure::BotContained, u64::from(self.is_contained()));
            vector.add(Measure::BotHandovers, u64::from(!self.needed_no_agent()));
        }
        vector.add_labeled(Measure::Dispositions, disposition.unwrap_or(NONE_LABEL), 1);
        // A client may ask for the rating itself, and then only its answer shows that it did.
        vector.add(Measure::ClosedWithoutSurvey, u64::from(!self.outcomes.was_surveyed && score.is_none()));
        if let Some(position) = score {
            add_score(&mut vector, self.settings.survey(), position);
        }
        self.ledger.at(closure.at, last).merge(&vector);
    }

    pub(super) fn finish(mut self) -> Tracked {
        self.count_open_entry(None);
        let init = self.init;
        let scores = &self.settings.survey().scores;
        let score = self
            .outcomes
            .survey_answer
            .as_ref()
            .and_then(|answer| scores.iter().position(|it| it == answer.trim()));
        let disposition = self.outcomes.disposition.map(|code| self.settings.disposition_label(code));
        let closed = self.closed.map(|(at, reason)| Closure { at, reason, outcome: self.outcome(reason) });
        let queue = if closed.is_some() { self.outcomes.last_queue } else { self.queue };
        let last = Cell { queue, agent: self.engagements.last_agent, bot: self.engagements.last_bot };
        if let Some(closure) = closed {
            self.count_close(closure, last, disposition, score);
        }
        self.count_requests(last);
        let channel = init.channel.as_ref().map_or(WEB_CHANNEL, |channel| channel.name.as_str());
        let fixed = Dimensions {
            unit: init.unit.clone(),
            service: Some(init.service.clone()),
            channel: Some(channel.to_owned()),
            ..Dimensions::default()
        };
        let (mut rows, totals) = self.ledger.into_rows(&fixed);
        let mut tags = self.session.head().tags;
        tags.sort_unstable();
        let missed: Vec<String> = self.outcomes.missed_deadlines.iter().copied().map(str::to_owned).collect();
        let missed_deadlines = if missed.is_empty() { vec![NONE_LABEL.to_owned()] } else { missed.clone() };
        let dimensions = Dimensions { tags: tags.clone(), missed_deadlines, ..last.dimensions(&fixed) };
        let counted_at = closed.map_or(self.started, |closure| closure.at);
        rows.entry(Quarter::containing(counted_at.0)).or_default().vector(&dimensions).merge(&totals);
        let summary = ConversationSummary {
            unit: fixed.unit,
            service: init.service.clone(),
            channel: channel.to_owned(),
            queue: last.queue.map(str::to_owned),
            agent: last.agent.map(str::to_owned),
            bot: last.bot.map(str::to_owned),
            thread: init.reopened.as_ref().map(|reopened| reopened.thread),
            started: self.started,
            closed,
            disposition: disposition.map(str::to_owned),
            score: score.map(|position| scores[position].clone()),
            tags,
            missed_deadlines: missed,
            totals,
            facts: self.facts,
            engagements: self.engagements.into_records(),
        };
        (Breakdown { summary, parties: self.parties.into_totals(), queue_entries: self.waits.entries }, rows)
    }
}

/// Adds the answer that has this position among the survey's scores.
fn add_score(vector: &mut Vector, survey: &Survey, position: usize) {
    let numbers: Option<Vec<u32>> = survey.scores.iter().map(|score| score.parse().ok()).collect();
    let is_satisfied = survey.scores[..=position].contains(&survey.satisfied_from);
    vector.add(Measure::SurveyAnswers, 1);
    vector.add(Measure::SurveySatisfied, u64::from(is_satisfied));
    vector.add(Measure::SurveyPoints, numbers.map_or(position as u64 + 1, |all| u64::from(all[position])));
    vector.add_labeled(Measure::SurveyScores, &survey.scores[position], 1);
}
