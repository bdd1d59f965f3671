//! A session's deadlines, computed from its state and presence, and what happens at each. One list determines
//! both when to wake and what to do, so the two cannot disagree. `docs/reference/endings.md` lists them.

use holdfast_base::limits;
use holdfast_base::types::{Audience, PartyId, Role, Seq, Time};
use holdfast_config::center::{OnUnanswered, ServiceText, Timers};

use super::DecisionBuilder;
use super::custom_flow::FlowMove;
use super::inbox::InboxMove;
use crate::session::event::{AfterLeave, CloseReason, ConcludeReason, EventKind, LeaveReason, OfferEnd};
use crate::session::{Decision, DecisionContext, Phase, Presence, PresentParty, Session};

/// Typing defers an idle deadline until this long after the last keystroke: `idle_close_after`, within these
/// bounds in milliseconds.
const TYPING_GRACE_RANGE_MS: (u64, u64) = (5_000, 60_000);
/// It defers each deadline by at most this multiple of the whole idle time, and this many milliseconds, so
/// that a client cannot hold a chat open without sending anything.
const TYPING_DEFERRAL_MAX: (u64, u64) = (5, 600_000);

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Timer {
    /// With the last event that the party was handed.
    Away(PartyId, Seq),
    Returned(PartyId),
    Absent(PartyId),
    OfferTimeout,
    /// The wait has become so long that a message is taken.
    SlowWait,
    /// The customer has ignored the flow's question or bot at this step, and their message goes to the queue.
    StepIgnored(usize),
    LongestWait,
    Invitation,
    IdleAlert,
    IdleClose,
    WrapUp,
    PostMax,
    /// A custom flow's step ends with this result.
    StepTimeout(&'static str),
    /// The flow stops waiting for the contact directory.
    ContactTimeout,
    ReceiptsTimeout,
    QueueAnnouncement,
    BotTimeout,
    /// The worker has not reported on the started action.
    ActionTimeout,
    Consult,
    Park,
    Inbox(InboxMove),
    UndoExpired,
    Reply,
    /// The journal ends within a decision, whose remaining events are due.
    TornDecision,
}

impl Session {
    /// The latest time for the next [`crate::session::input::Input::Clock`]. A past time means immediately,
    /// as after a torn decision. Call it again after every change of the state or of `presence`.
    #[must_use]
    pub fn next_wake(&self, presence: &Presence, rules: &DecisionContext<'_>) -> Option<Time> {
        self.earliest_timer(presence, rules).map(|(at, _)| at)
    }

    /// The earliest deadline that counts from when a party was last seen.
    pub fn absence_deadline(&self, presence: &Presence, rules: &DecisionContext<'_>) -> Option<Time> {
        let mut deadlines = Vec::new();
        for here in self.present.iter().filter(|_| self.phase == Phase::Online) {
            self.presence_deadline(here, presence, rules, &mut |at, _| deadlines.push(at));
        }
        deadlines.into_iter().min()
    }

    /// Whether only the idle timer is running. The next message resets it, so the clock may be corrected
    /// then.
    #[must_use]
    pub fn has_only_idle_timer(&self, rules: &DecisionContext<'_>) -> bool {
        let times = self.routing.is_waiting || self.routing.offer.is_some() || self.idle_close_at.is_some();
        let all_here = self.present.iter().all(|here| here.away_since.is_none());
        let flows = self.flow.as_ref().is_some_and(|at| at.custom_step.is_some());
        let due = self.park_due_at().or_else(|| self.consult_due()).or_else(|| self.reply_due(rules));
        self.phase == Phase::Online
            && !self.awaits_customer()
            && !times
            && !flows
            && all_here
            && due.is_none()
            && self.open_action().is_none()
            && self.inbox_deadline(rules).is_none()
            && self.completion().is_none()
    }

    pub(super) fn tick(&self, presence: &mut Presence, rules: &DecisionContext<'_>, now: Time) -> Decision {
        presence.drop_left_parties(self);
        let mut builder = DecisionBuilder::new(self, rules, now);
        builder.settle();
        while let Some((_, due)) = builder.state.earliest_timer(presence, rules).filter(|(at, _)| *at <= now)
        {
            if builder.drafts.len() >= limits::DECISION_EVENTS_MAX {
                break;
            }
            builder.fire(due);
            // The rules that waited for the contact must run before the flow starts, which `finish` ensures.
            if due == Timer::ContactTimeout && builder.state.is_before_flow() {
                break;
            }
            builder.settle();
        }
        builder.finish()
    }

    fn earliest_timer(&self, presence: &Presence, rules: &DecisionContext<'_>) -> Option<(Time, Timer)> {
        let mut first: Option<(Time, Timer)> = None;
        let mut add = |at: Time, due: Timer| {
            if first.is_none_or(|(before, _)| at < before) {
                first = Some((at, due));
            }
        };
        if self.next_change(rules).is_some() {
            add(self.last_event_at, Timer::TornDecision);
        }
        if let Some(at) = self.action_deadline() {
            add(at, Timer::ActionTimeout);
        }
        match self.phase {
            Phase::NotCreated | Phase::Stopped => {}
            Phase::Online => {
                self.present.iter().for_each(|here| self.presence_deadline(here, presence, rules, &mut add));
                if let Some((at, next)) = self.inbox_deadline(rules) {
                    add(at, Timer::Inbox(next));
                }
                if let Some(completion) = self.completion() {
                    add(completion.plan.closes_at, Timer::UndoExpired);
                }
                match (self.park_due_at(), self.inbox()) {
                    (Some(at), _) => add(at, Timer::Park),
                    (None, Some(inbox)) if inbox.wait.is_some() || self.completion().is_some() => {}
                    (None, Some(_)) => self.idle_deadlines(presence, rules, &mut add),
                    (None, None) => self.online_deadlines(presence, rules, &mut add),
                }
            }
            Phase::Offline => self.offline_deadlines(rules, &mut add),
        }
        first
    }

    fn presence_deadline(
        &self,
        here: &PresentParty,
        presence: &Presence,
        rules: &DecisionContext<'_>,
        add: &mut impl FnMut(Time, Timer),
    ) {
        let timers = &rules.service.timers;
        let party = here.party.id;
        // A customer on a channel has no connection that could show their presence.
        if !here.is_person() && !here.is_bot_agent() || self.channel_party() == Some(party) {
            return;
        }
        // The author of a reply in the inbox stays, also after signing out.
        if here.is_serving() && self.inbox().is_some() {
            return;
        }
        // A page view is no return, except for a customer who would otherwise be dropped.
        let is_held =
            |away| presence.background_until(party) > away && !self.stays_while_away(here, rules.service);
        if here.away_since.is_some_and(|away| presence.has_returned(party, away) || is_held(away)) {
            add(self.last_event_at, Timer::Returned(party));
            return;
        }
        let Some(absent_since) = self.absent_since(here, presence) else { return };
        if here.is_bot_agent() {
            // A bot gets no grace period as away.
            add(absent_since.plus(timers.absent_after), Timer::Absent(party));
        } else if here.away_since.is_none() {
            add(absent_since.plus(timers.absent_after), Timer::Away(party, presence.last_sent_seq(party)));
        } else if !self.stays_while_away(here, rules.service) {
            let due = if here.party.role != Role::Customer {
                Timer::Absent(party)
            } else if self.keeps_question_on_disconnect(rules.center, rules.service) {
                Timer::SlowWait
            } else {
                self.blocking_step(rules).map_or(Timer::Absent(party), Timer::StepIgnored)
            };
            add(absent_since.plus(timers.leave_after), due);
        }
    }

    fn online_deadlines(
        &self,
        presence: &Presence,
        rules: &DecisionContext<'_>,
        add: &mut impl FnMut(Time, Timer),
    ) {
        let timers = &rules.service.timers;
        if let Some(offer) = &self.routing.offer {
            add(offer.deadline, Timer::OfferTimeout);
        }
        // Before the other deadlines of the wait, because the first of two equal ones fires.
        if let Some(at) = self.slow_wait_at(rules) {
            add(at, Timer::SlowWait);
        }
        if let Some(step_index) = self.blocking_step(rules)
            && let Some(own) = self.flow.as_ref().and_then(|at| at.custom_step.as_ref())
        {
            add(
                own.entered_at.max(self.last_activity_at).plus(timers.leave_message_after),
                Timer::StepIgnored(step_index),
            );
        }
        let step = self.step_deadline(rules);
        if let Some((at, result)) = step {
            add(at, Timer::StepTimeout(result));
        }
        if let Some(at) = self.bot_deadline(rules) {
            add(at, Timer::BotTimeout);
        }
        if let Some(at) = self.contact_wait_deadline(rules) {
            add(at, Timer::ContactTimeout);
        }
        if let Some(at) = self.announcement_due_at(rules) {
            add(at, Timer::QueueAnnouncement);
        }
        if let Some(at) = self.consult_due() {
            add(at, Timer::Consult);
        }
        if let Some(at) = self.reply_due(rules) {
            add(at, Timer::Reply);
        }
        if self.awaits_customer() {
            add(self.created_at.plus(timers.longest_wait), Timer::Invitation);
        } else if self.routing.is_waiting && !self.has_serving_party_except(None) {
            // A queued customer is not idle. An open offer may expire first.
            let may_end = self.routing.offer.is_none() && step.is_none();
            if let Some(at) = self.wait_ends_at(None, rules).filter(|_| may_end) {
                add(at, Timer::LongestWait);
            }
        } else if !self.waits_for_person(rules) {
            self.idle_deadlines(presence, rules, add);
        }
    }

    /// Whether an asynchronous customer waits for a person who has the conversation. That is not idleness,
    /// unless `on_unanswered` says so.
    fn waits_for_person(&self, rules: &DecisionContext<'_>) -> bool {
        let is_closed_by_rule = self.deadlines.is_unanswered_since_assignment
            && rules.service.timers.on_unanswered == OnUnanswered::Close;
        self.is_asynchronous(rules.service)
            && !is_closed_by_rule
            && self.has_customer()
            && self.present.iter().any(|here| here.is_serving() && here.is_person())
            && self.awaits_answer(rules.service)
    }

    /// The silence until the idle alert, and the time from the last alert to the close.
    fn idle_times(&self, rules: &DecisionContext<'_>) -> (u64, u64) {
        let timers = &rules.service.timers;
        let (alert_after, close_after) =
            if self.is_asynchronous(rules.service) && !rules.service.asynchronous.enabled {
                timers.left_message_idle_timers()
            } else {
                (timers.idle_alert_after, timers.idle_close_after)
            };
        (
            self.idle_times.alert_after_ms.unwrap_or(alert_after),
            self.idle_times.close_after_ms.unwrap_or(close_after),
        )
    }

    fn idle_deadlines(
        &self,
        presence: &Presence,
        rules: &DecisionContext<'_>,
        add: &mut impl FnMut(Time, Timer),
    ) {
        let timers = &rules.service.timers;
        let (alert_after, close_after) = self.idle_times(rules);
        let grace = close_after.clamp(TYPING_GRACE_RANGE_MS.0, TYPING_GRACE_RANGE_MS.1);
        let (times, max_deferral_ms) = TYPING_DEFERRAL_MAX;
        let max_deferral_ms =
            alert_after.saturating_add(close_after).saturating_mul(times).min(max_deferral_ms);
        // Typing that ended in a message is over.
        let typing_until =
            presence.typed_at.filter(|at| *at > self.last_activity_at).map(|at| at.plus(grace));
        let mut add = |at: Time, due| {
            add(typing_until.map_or(at, |until| until.clamp(at, at.plus(max_deferral_ms))), due)
        };
        match self.idle_close_at {
            None if alert_after == Timers::OFF => {}
            None => {
                add(self.idle_alert_time(self.last_activity_at.plus(alert_after), rules), Timer::IdleAlert)
            }
            Some(closes) if timers.idle_alert2_after.is_some() && !self.idle_times.has_alerted_twice => {
                add(Time(closes.0.saturating_sub(close_after)), Timer::IdleAlert);
            }
            Some(closes) => add(closes, Timer::IdleClose),
        }
    }

    fn offline_deadlines(&self, rules: &DecisionContext<'_>, add: &mut impl FnMut(Time, Timer)) {
        let timers = &rules.service.timers;
        let closed = self.closed.map_or(self.created_at, |closed| closed.at);
        let grace = if self.routing.assignment.is_none() && !self.routing.outbox.is_empty() {
            limits::SESSION_STOP_GRACE_MS
        } else {
            0
        };
        if self.routing.assignment.is_some() {
            // Follow-up work counts from its assignment.
            let since = if self.is_follow_up_queued(rules) { self.last_activity_at } else { closed };
            add(since.plus(timers.wrap_up_max), Timer::WrapUp);
        }
        // A deadline must cause an event, or it would fire forever.
        let causes_move =
            |at: &Time| Self { last_event_at: *at, ..self.clone() }.next_change(rules).is_some();
        if let Some(at) = self.stop_delayed_until(rules).filter(causes_move) {
            add(at, Timer::ReceiptsTimeout);
        }
        if let Some((at, result)) = self.step_deadline(rules) {
            add(at, Timer::StepTimeout(result));
        }
        let is_awaiting =
            self.open_action().is_some() || self.routing.assignment.is_none() && self.awaits_directory();
        if !self.is_in_follow_up_step(rules) && !is_awaiting {
            let survey = self.long_survey_wait_ms(rules).unwrap_or(0);
            add(
                closed.max(self.last_activity_at).plus(survey).plus(timers.post_max).plus(grace),
                Timer::PostMax,
            );
        }
    }
}

impl DecisionBuilder<'_> {
    fn fire(&mut self, due: Timer) {
        match due {
            Timer::Away(party, last_sent_seq) => self.mark_away(party, last_sent_seq),
            Timer::Returned(party) => self.push_party_event(party, EventKind::Returned(party)),
            Timer::Absent(party) => {
                let reason = LeaveReason::Absent;
                let then = AfterLeave::Keep;
                self.push_party_event(party, EventKind::Left { party, reason, then });
            }
            Timer::OfferTimeout => self.withdraw_offer(OfferEnd::TimedOut),
            Timer::SlowWait => self.defer_slow_wait(),
            Timer::StepIgnored(step_index) => self.queue_past_question(step_index),
            Timer::LongestWait => {
                self.send_service_text(ServiceText::Waited);
                self.push_system(
                    Audience::All,
                    EventKind::Closed { reason: CloseReason::LongestWait, verdict: None },
                );
            }
            Timer::Invitation => self.push_system(
                Audience::All,
                EventKind::Closed { reason: CloseReason::LongestWait, verdict: None },
            ),
            Timer::IdleAlert => {
                // People ignore automatic email, and still expect an answer.
                if let Some(step_index) = self.state.ignored_email_step(self.rules) {
                    return self.perform_move(FlowMove::HandOver(step_index));
                }
                let timers = &self.rules.service.timers;
                let second = timers.idle_alert2_after.filter(|_| self.state.idle_close_at.is_none());
                let (alert_after, close_after) = self.state.idle_times(self.rules);
                // An alert that was sent early, before the reply window closes, does not advance the close.
                let planned =
                    self.state.idle_close_at.is_none().then(|| self.state.last_activity_at.plus(alert_after));
                let closes_at =
                    self.now.max(planned.unwrap_or_default()).plus(second.unwrap_or(0)).plus(close_after);
                self.push_system(Audience::All, EventKind::IdleAlert { closes_at });
                if !self.state.is_on_email() && !self.state.is_unused_reopening() {
                    self.send_service_text(ServiceText::Idle);
                }
            }
            Timer::IdleClose => self
                .push_system(Audience::All, EventKind::Closed { reason: CloseReason::Idle, verdict: None }),
            Timer::WrapUp => self.conclude_on_timeout(),
            Timer::StepTimeout(result) => self.end_step(result),
            Timer::ReceiptsTimeout => self.state.to_mut().last_event_at = self.now,
            Timer::ContactTimeout => self.end_contact_wait(),
            Timer::QueueAnnouncement => self.repeat_queue_announcement(),
            Timer::BotTimeout => self.fail_bot(),
            Timer::ActionTimeout => self.abandon_action(),
            Timer::Consult => self.on_consult_due(),
            Timer::Park => self.on_park_due(),
            Timer::Inbox(next) => self.move_inbox(next),
            Timer::UndoExpired => self.finish_completion(),
            Timer::Reply => self.on_reply_due(),
            // `settle` has done it.
            Timer::TornDecision => {}
            Timer::PostMax if self.state.routing.assignment.is_some() => self.conclude_on_timeout(),
            Timer::PostMax => self.stop_at_post_max(),
        }
    }

    /// Adds an event about a party, for the audience that may know of that party.
    pub(super) fn push_party_event(&mut self, party: PartyId, kind: EventKind) {
        let audience = self.state.present_party(party).map_or(Audience::Staff, |here| here.party.audience);
        self.push_system(audience, kind);
    }

    pub(super) fn withdraw_offer(&mut self, reason: OfferEnd) {
        if let Some(reservation) = self.state.routing.offer.as_ref().map(|offer| offer.reservation) {
            self.push_system(Audience::Staff, EventKind::OfferEnded { reservation, reason });
        }
    }

    fn conclude_on_timeout(&mut self) {
        if let Some(work) = self.state.routing.assignment.clone() {
            let reason = ConcludeReason::TimedOut;
            let kind = EventKind::Concluded { reservation: work.reservation, agent: work.agent, reason };
            self.push_system(Audience::Staff, kind);
            self.requeue_follow_up();
        }
    }
}
