//! The team inbox: when a conversation enters it, and the timers that keep it from being forgotten.

mod acts;
mod automation;
mod bots;
mod completion;
mod corrections;
mod mentions;
mod snooze;

use holdfast_base::types::{AgentId, Audience, Role, Time};
use holdfast_config::center::messaging::Channel;

use super::DecisionBuilder;
use crate::session::event::{
    Actor, DeadlineKind, EventKind, InboxChanged, InboxReason, InboxWait, OfferEnd, UnparkReason, Urgency,
};
use crate::session::waiting::AnswerTrust;
use crate::session::{DecisionContext, Inbox, Parking, Phase, Session};

/// What must follow from the state, at once or at a deadline.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum InboxMove {
    Enter,
    /// How it is listed while a bot has it has changed.
    ReportBotListing,
    /// The customer has waited with the bot for half of the reply target.
    LeaveBot,
    /// A wait has started while it was snoozed.
    Wake,
    Report(InboxReason),
    /// A wrong guess of the language has chosen its queue.
    Reroute,
    /// A wrong guess of the language has chosen its assignee.
    Reassign,
    MissTarget,
}

/// A wait whose deadlines are not set yet.
#[derive(Clone, Copy)]
struct UnscheduledWait {
    since: Time,
    target_start: Time,
    has_deadline: bool,
}

impl UnscheduledWait {
    fn is_reported_by(self, wait: InboxWait) -> bool {
        wait.since == self.since && wait.is_customer_waiting == self.has_deadline
    }
}

impl Session {
    /// Whether it is in the inbox, or goes there because its customer is on a channel.
    pub(crate) fn is_bound_for_inbox(&self, rules: &DecisionContext<'_>) -> bool {
        self.inbox().is_some() || self.channel().is_some() && rules.features().has_inbox
    }

    pub(super) fn next_inbox_move(&self, rules: &DecisionContext<'_>) -> Option<InboxMove> {
        match self.inbox() {
            None if self.enters_inbox_at(rules).is_some_and(|at| at <= self.last_event_at) => {
                Some(InboxMove::Enter)
            }
            None => self.is_bot_report_due(rules).then_some(InboxMove::ReportBotListing),
            Some(inbox) if self.is_parked() && inbox.wait.is_some() => Some(InboxMove::Wake),
            Some(inbox) => {
                let reranked =
                    || (inbox.urgency != self.urgency(rules)).then_some(InboxReason::Reprioritized);
                let reason = self.inbox.unreported_change.or_else(|| self.outdated_reason(inbox, rules));
                let reassigned = || self.has_assignee_of_wrong_guess().then_some(InboxMove::Reassign);
                let rerouted = || self.is_in_queue_of_wrong_guess(rules).then_some(InboxMove::Reroute);
                reason.or_else(reranked).map(InboxMove::Report).or_else(reassigned).or_else(rerouted)
            }
        }
    }

    /// Why the latest report no longer holds although no event said so, as after a change of the configuration.
    fn outdated_reason(&self, inbox: &Inbox, rules: &DecisionContext<'_>) -> Option<InboxReason> {
        inbox.open_since?;
        let is_current = match self.customer_wait(rules) {
            Some(due) => inbox.wait.is_some_and(|wait| due.is_reported_by(wait)),
            None => inbox.wait.is_none_or(|wait| !wait.is_customer_waiting),
        };
        if is_current {
            let is_hidden = inbox.wait.is_some() && inbox.unattended_since.is_none();
            (is_hidden && self.is_assignee_absent(inbox.assignee.as_ref(), rules, self.last_event_at))
                .then_some(InboxReason::Unattended)
        } else {
            Some(InboxReason::CustomerMessage)
        }
    }

    /// Whether there is no assignee who could answer, so that the team must.
    fn is_assignee_absent(&self, assignee: Option<&AgentId>, rules: &DecisionContext<'_>, now: Time) -> bool {
        assignee.is_none_or(|agent| !rules.center.is_at_work(agent, self.unit(), now))
    }

    fn customer_wait(&self, rules: &DecisionContext<'_>) -> Option<UnscheduledWait> {
        let since = self.wait(rules.service, AnswerTrust::None)?.since;
        Some(match (self.waits.silent_since(), self.waits.replied_at()) {
            (Some(request), _) => {
                UnscheduledWait { since, target_start: request.max(since), has_deadline: true }
            }
            // A promise has met the deadline. The team sees it again if nothing follows for another reply target.
            (None, Some(promise)) => UnscheduledWait {
                since,
                target_start: promise.max(self.waits.deadline_counts_from.unwrap_or(promise)),
                has_deadline: false,
            },
            (None, None) => UnscheduledWait { since, target_start: since, has_deadline: true },
        })
    }

    /// The wait to report. The current one keeps its deadlines, unless its reply time has changed or the loss of
    /// a reply may have moved them.
    fn inbox_wait(&self, changed: &InboxChanged, rules: &DecisionContext<'_>) -> Option<InboxWait> {
        let current = changed.wait;
        let reported = self.inbox().and_then(|inbox| inbox.urgency.as_deref());
        let customers = self.customer_wait(rules);
        let is_renewed = customers.is_some() && changed.reason == InboxReason::ReplyFailed
            || Urgency::reply_terms(reported) != Urgency::reply_terms(changed.urgency.as_deref());
        let staff_wait = current.filter(|wait| !wait.is_customer_waiting);
        let due = customers.or(staff_wait.map(|it| UnscheduledWait {
            since: it.since,
            target_start: it.since,
            has_deadline: false,
        }))?;
        let kept =
            current.filter(|wait| due.is_reported_by(*wait) && wait.due_at > wait.since && !is_renewed);
        Some(kept.unwrap_or_else(|| self.with_deadlines(due, rules)))
    }

    pub(super) fn inbox_deadline(&self, rules: &DecisionContext<'_>) -> Option<(Time, InboxMove)> {
        let Some(inbox) = self.inbox() else {
            let from_bot = || self.leaves_bot_at(rules).map(|at| (at, InboxMove::LeaveBot));
            return self.enters_inbox_at(rules).map(|at| (at, InboxMove::Enter)).or_else(from_bot);
        };
        let wait = inbox.wait.filter(|_| inbox.open_since.is_some())?;
        if inbox.unattended_since.is_none() {
            Some((wait.unattended_at.max(self.last_event_at), InboxMove::Report(InboxReason::Unattended)))
        } else {
            (wait.is_customer_waiting && !self.deadlines.is_miss_reported)
                .then_some((wait.due_at.max(self.last_event_at), InboxMove::MissTarget))
        }
    }

    pub(super) fn enters_inbox_at(&self, rules: &DecisionContext<'_>) -> Option<Time> {
        let queue = self.queue().filter(|_| self.phase == Phase::Online && rules.features().has_inbox)?;
        let at = if self.channel().is_some() { self.created_at } else { self.customers_gone_at(rules)? };
        let mut bots = rules.center.bot_accounts.iter().filter_map(|name| rules.center.agents.get(name));
        let is_routed = self.has_serving_party_except(None)
            || self.routing.assignment.is_some()
            || self.custom_step(rules).is_some_and(|step| step.within.is_some())
            || bots.any(|bot| bot.served_queues().iter().any(|own| own == queue));
        (!is_routed).then_some(at)
    }

    /// When all customers of an asynchronous web chat have been disconnected for `leave_after`.
    fn customers_gone_at(&self, rules: &DecisionContext<'_>) -> Option<Time> {
        let timers = &rules.service.timers;
        let mut customers = self.present.iter().filter(|here| here.party.role == Role::Customer);
        let away = customers.try_fold(self.created_at, |latest, here| Some(latest.max(here.away_since?)))?;
        (self.has_customer() && self.is_asynchronous(rules.service) && !self.is_queued_without_message())
            .then(|| away.plus(timers.leave_after.saturating_sub(timers.absent_after)))
    }

    /// The target of a transfer, else the agent who had this conversation or the previous one, else the
    /// agent whom the step prefers.
    fn inherited_assignee(&self, rules: &DecisionContext<'_>) -> Option<AgentId> {
        let parked_for = self.park.current.as_deref().and_then(Parking::workbin_agent);
        let previous = self.predecessor_agent();
        let candidates = if self.is_in_transfer() {
            let returning = self.routing.requirements.as_ref().and_then(|it| it.preference.as_ref());
            [parked_for, returning.map(|it| &it.agent), None]
        } else {
            [parked_for, self.last_human_agent(), previous.as_ref()]
        };
        let mut candidates = candidates.into_iter().flatten().chain(&self.routing.preferred_agent);
        candidates.find(|agent| rules.center.is_team_member(agent, self.unit())).cloned()
    }

    fn inbox_report(&self, reason: InboxReason) -> InboxChanged {
        let inbox = self.inbox();
        InboxChanged {
            reason: if inbox.is_some() { reason } else { InboxReason::Entered },
            is_open: !self.is_parked(),
            assignee: self.inbox_assignee().cloned(),
            is_unread: inbox.is_some_and(|it| it.last_unread.is_some()),
            is_unattended: inbox.is_some_and(|it| it.unattended_since.is_some()),
            wait: inbox.and_then(|it| it.wait),
            urgency: inbox.and_then(|it| it.urgency.clone()),
        }
    }

    /// Sets the deadlines of a new wait. They lie within the channel's reply window, if that is still open.
    fn with_deadlines(&self, wait: UnscheduledWait, rules: &DecisionContext<'_>) -> InboxWait {
        let channel = self.channel().map(|channel| channel.name.as_str());
        let target = self.reply_target_ms(rules);
        let window =
            channel.and_then(|name| rules.center.configured_channel(name)).and_then(Channel::reply_window);
        let end = window
            .and_then(|it| self.send_history().window_end(it, true))
            .filter(|end| *end > wait.target_start);
        let after = |divisor: u64| {
            let length = target / divisor;
            let at = self
                .add_reply_hours(rules, wait.target_start, length)
                .unwrap_or_else(|| wait.target_start.plus(length));
            end.map_or(at, |end| at.min(wait.target_start.plus(end.since(wait.target_start) / divisor)))
        };
        InboxWait {
            since: wait.since,
            unattended_at: after(2),
            due_at: after(1),
            is_customer_waiting: wait.has_deadline,
        }
    }
}

impl DecisionBuilder<'_> {
    pub(super) fn move_inbox(&mut self, next: InboxMove) {
        match next {
            InboxMove::Enter => self.enter_inbox(self.state.inherited_assignee(self.rules)),
            InboxMove::ReportBotListing => self.report_bot_listing(),
            InboxMove::LeaveBot => self.move_from_bot_to_inbox(self.state.inherited_assignee(self.rules)),
            InboxMove::Wake => self.unpark(&Actor::System, UnparkReason::Due),
            InboxMove::Report(reason) => {
                self.push_inbox_change(Actor::System, self.state.inbox_report(reason))
            }
            InboxMove::Reroute => self.replace_guessed_queue(),
            InboxMove::Reassign => self.replace_guessed_assignee(),
            InboxMove::MissTarget if self.state.deadlines.has_first_reply => {
                self.report_missed(DeadlineKind::NextReply)
            }
            InboxMove::MissTarget => self.report_missed(DeadlineKind::FirstReply),
        }
    }

    fn enter_inbox(&mut self, assignee: Option<AgentId>) {
        let state = &self.state;
        let has_woken = state.park.current.is_some();
        let entered = InboxChanged {
            assignee,
            is_unread: has_woken || state.customer_wait(self.rules).is_some(),
            wait: has_woken.then(|| InboxWait::without_deadlines(self.now, false)),
            ..state.inbox_report(InboxReason::Entered)
        };
        self.withdraw_offer(OfferEnd::Withdrawn);
        self.end_consults();
        self.remove_bot();
        self.push_inbox_change(Actor::System, entered);
    }

    /// Makes an inbox conversation open, unread and waiting, although its customer has not written.
    pub(crate) fn mark_needs_attention(&mut self) {
        if self.state.inbox().is_some() {
            self.unpark(&Actor::System, UnparkReason::Due);
            let current = self.state.inbox_report(InboxReason::Woken);
            let wait = current.wait.or(Some(InboxWait::without_deadlines(self.now, false)));
            self.push_inbox_change(Actor::System, InboxChanged { is_unread: true, wait, ..current });
        }
    }

    /// Sets the assignee, and enters the inbox if necessary. It becomes unread for anyone but `by`.
    pub(super) fn assign_in_inbox(&mut self, by: Actor, assignee: Option<AgentId>, reason: InboxReason) {
        let is_own = matches!(&by, Actor::Staff(agent) if Some(agent) == assignee.as_ref());
        let current = self.state.inbox_report(reason);
        self.push_inbox_change(
            by,
            InboxChanged { assignee, is_unread: current.is_open && !is_own, ..current },
        );
    }

    /// Takes back the assignment that a reply to an unassigned conversation has caused.
    pub(super) fn unassign_replier(&mut self) {
        if self.state.inbox_assignee().is_some() {
            let current = self.state.inbox_report(InboxReason::Replied);
            self.push_inbox_change(Actor::System, InboxChanged { assignee: None, ..current });
        }
    }

    /// Adds the wait, and whether it is unattended. Once its assignee has let it become so, it stays so until
    /// a person replies.
    fn push_inbox_change(&mut self, by: Actor, mut changed: InboxChanged) {
        let state = &self.state;
        let rules = self.rules;
        changed.urgency = state.urgency(rules);
        changed.wait = state.inbox_wait(&changed, rules).filter(|_| changed.is_open);
        let was_neglected = changed.is_unattended
            && changed.reason != InboxReason::Replied
            && !state.is_assignee_absent(state.inbox_assignee(), rules, self.now);
        let is_absent = state.is_assignee_absent(changed.assignee.as_ref(), rules, self.now);
        // If a shorter target has passed, the timer reports it, which triggers the rules.
        let is_late =
            |wait: InboxWait| wait.unattended_at <= self.now && changed.reason != InboxReason::Reprioritized;
        let needs_team = changed.wait.is_some_and(|wait| was_neglected || is_absent || is_late(wait));
        changed.is_unattended = changed.is_open && (changed.assignee.is_none() || needs_team);
        self.push(by, Audience::Staff, EventKind::InboxChanged(Box::new(changed)));
    }
}
