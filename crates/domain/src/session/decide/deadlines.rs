//! Reply deadlines, and the requeueing of a customer whose agent does not reply.

use holdfast_base::types::{Audience, PartyId, Time};
use holdfast_config::center::{OnMissedDeadline, OnUnanswered, Timers};

use crate::session::decide::DecisionBuilder;
use crate::session::event::{AfterLeave, DeadlineKind, EventKind, LeaveReason, ReplyDeadlineMissed};
use crate::session::{DecisionContext, Session};

/// How often one conversation is taken from an agent who does not reply.
const REQUEUES_MAX: u32 = 3;

#[derive(Clone, Copy)]
enum ReplyTimer {
    DeadlineMissed(DeadlineKind),
    /// The agent has had an overdue conversation for the deadline's length.
    Requeue,
    /// The agent has sent nothing since the assignment.
    Unanswered,
}

impl Session {
    pub(crate) fn reply_due(&self, rules: &DecisionContext<'_>) -> Option<Time> {
        self.reply_timer(rules).map(|(at, _)| at)
    }

    fn reply_timer(&self, rules: &DecisionContext<'_>) -> Option<(Time, ReplyTimer)> {
        let unanswered = self.unanswered_deadline(rules).map(|at| (at, ReplyTimer::Unanswered));
        let first =
            self.configured_reply_timer(rules).into_iter().chain(unanswered).min_by_key(|(at, _)| *at);
        first.filter(|_| self.expects_agent())
    }

    /// The timer of `first_reply` or `next_reply`.
    fn configured_reply_timer(&self, rules: &DecisionContext<'_>) -> Option<(Time, ReplyTimer)> {
        let state = &self.deadlines;
        let wait_from = state.waiting_since?;
        let deadlines = rules.center.reply_deadlines(rules.service, self.last_queue().unwrap_or_default());
        let (kind, length) = if state.has_first_reply {
            (DeadlineKind::NextReply, deadlines.next_reply?)
        } else {
            (DeadlineKind::FirstReply, deadlines.first_reply?)
        };
        if !state.is_miss_reported {
            return Some((self.add_reply_hours(rules, wait_from, length)?, ReplyTimer::DeadlineMissed(kind)));
        }
        // A bot cannot meet the deadline, so it keeps the conversation until it hands over.
        let is_bot = self.assignment().is_some_and(|(agent, _)| rules.is_bot(agent));
        if deadlines.on_missed != Some(OnMissedDeadline::Requeue)
            || is_bot
            || self.removable_agent().is_none()
        {
            return None;
        }
        Some((self.add_reply_hours(rules, state.assigned_at?, length)?, ReplyTimer::Requeue))
    }

    /// This is never later than the idle alert, because an assignment restarts the idle timer.
    fn unanswered_deadline(&self, rules: &DecisionContext<'_>) -> Option<Time> {
        let timers = &rules.service.timers;
        let assigned_at =
            self.deadlines.assigned_at.filter(|_| self.deadlines.is_unanswered_since_assignment)?;
        let after = self.idle_times.alert_after_ms.unwrap_or(timers.idle_alert_after);
        let is_on = timers.on_unanswered == OnUnanswered::Requeue && after != Timers::OFF;
        (is_on && self.assignment().is_some()).then(|| assigned_at.plus(after))
    }

    /// The party of the assigned agent, unless the conversation was requeued too often.
    fn removable_agent(&self) -> Option<PartyId> {
        let (agent, _) = self.assignment().filter(|_| self.deadlines.requeue_count < REQUEUES_MAX)?;
        self.party_of(agent)
    }

    /// The time at which `length` milliseconds of its reply hours have passed since `from`.
    pub(super) fn add_reply_hours(
        &self,
        rules: &DecisionContext<'_>,
        from: Time,
        length: u64,
    ) -> Option<Time> {
        match rules.center.reply_hours(rules.service, self.last_queue()) {
            Some(hours) => hours.after_open_time(from, length),
            None => Some(from.plus(length)),
        }
    }
}

impl DecisionBuilder<'_> {
    pub(crate) fn on_reply_due(&mut self) {
        match self.state.reply_timer(self.rules) {
            Some((_, ReplyTimer::DeadlineMissed(kind))) => self.report_missed(kind),
            Some((_, ReplyTimer::Requeue)) => self.remove_silent_agent(),
            Some((_, ReplyTimer::Unanswered)) => {
                self.report_missed(DeadlineKind::Idle);
                self.remove_silent_agent();
            }
            None => {}
        }
    }

    pub(in crate::session::decide) fn report_missed(&mut self, kind: DeadlineKind) {
        let agent = self.state.assignment().map(|(agent, _)| agent).or(self.state.inbox_assignee()).cloned();
        self.push_system(
            Audience::Staff,
            EventKind::ReplyDeadlineMissed(ReplyDeadlineMissed { kind, assigned_agent: agent }),
        );
    }

    /// `settle` then concludes the assignment and queues the customer, as for any agent who is lost.
    fn remove_silent_agent(&mut self) {
        if let Some(party) = self.state.removable_agent() {
            let reason = LeaveReason::Removed;
            let then = AfterLeave::Keep;
            self.push_party_event(party, EventKind::Left { party, reason, then });
        }
    }
}
