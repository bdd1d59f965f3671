//! The team inbox: when a conversation enters it, and the timers that keep it from being forgotten.

mod acts;
mod mentions;

use holdfast_base::types::{AgentId, Audience, Role, Time};
use holdfast_config::center::messaging::Channel;

use super::DecisionBuilder;
use super::center::deadlines::after_open_time;
use crate::session::event::{
    Actor, DeadlineKind, EventKind, InboxChanged, InboxWait, InboxWhy, OfferEnd, UnparkWhy,
};
use crate::session::{DecisionContext, Parking, Phase, Session};

/// What must follow from the state, at once or at a deadline.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum InboxMove {
    Enter,
    /// A wait has started while it was snoozed.
    Wake,
    Report(InboxWhy),
    MissTarget,
}

impl Session {
    /// Whether it is in the inbox, or goes there because its customer is on a channel.
    pub(crate) fn is_bound_for_inbox(&self, rules: &DecisionContext<'_>) -> bool {
        self.inbox().is_some() || self.channel().is_some() && rules.features().inbox
    }

    pub(super) fn inbox_move(&self, rules: &DecisionContext<'_>) -> Option<InboxMove> {
        match self.inbox() {
            None => self.enters_inbox_at(rules).filter(|at| *at <= self.last_at).map(|_| InboxMove::Enter),
            Some(inbox) if self.is_parked() && inbox.wait.is_some() => Some(InboxMove::Wake),
            Some(_) => self.inbox.unreported.map(InboxMove::Report),
        }
    }

    pub(super) fn inbox_deadline(&self, rules: &DecisionContext<'_>) -> Option<(Time, InboxMove)> {
        let Some(inbox) = self.inbox() else {
            return self.enters_inbox_at(rules).map(|at| (at, InboxMove::Enter));
        };
        let wait = inbox.wait.filter(|_| inbox.open.is_some())?;
        if inbox.unattended.is_none() {
            Some((wait.unattended_at, InboxMove::Report(InboxWhy::Unattended)))
        } else {
            (wait.is_customers && !self.deadlines.reported)
                .then_some((wait.due.max(self.last_at), InboxMove::MissTarget))
        }
    }

    /// When a queued conversation stops being offered, and enters the inbox.
    pub(super) fn enters_inbox_at(&self, rules: &DecisionContext<'_>) -> Option<Time> {
        let queue = self.queue().filter(|_| self.phase == Phase::Online && rules.features().inbox)?;
        let at = if self.channel().is_some() { self.born_at } else { self.customers_gone_at(rules)? };
        let mut bots = rules.center.agents.values().filter(|agent| agent.is_bot);
        let is_routed = self.served_but(None)
            || self.line.work.is_some()
            || self.custom_step(rules).is_some_and(|step| step.within.is_some())
            || bots.any(|bot| bot.serves().iter().any(|own| own == queue));
        (!is_routed).then_some(at)
    }

    /// When all customers of an asynchronous web chat have been disconnected for `leave_after`.
    fn customers_gone_at(&self, rules: &DecisionContext<'_>) -> Option<Time> {
        let timers = &rules.service.timers;
        let mut customers = self.present.iter().filter(|here| here.party.role == Role::Customer);
        let away = customers.try_fold(self.born_at, |latest, here| Some(latest.max(here.away?)))?;
        (self.has_customer() && self.is_asynchronous(rules.service))
            .then(|| away.plus(timers.leave_after.saturating_sub(timers.absent_after)))
    }

    /// The target of a transfer, else the agent who had this conversation or the previous one, else the
    /// agent whom the step prefers.
    fn inherited_assignee(&self, rules: &DecisionContext<'_>) -> Option<AgentId> {
        let parked_for = self.park.current.as_deref().and_then(Parking::agent);
        let previous = self.continued_agent();
        let candidates = if self.is_in_transfer() {
            let returning = self.line.requirements.as_ref().and_then(|it| it.prefer.as_ref());
            [parked_for, returning.map(|it| &it.agent), None]
        } else {
            [parked_for, self.last_human_agent(), previous.as_ref()]
        };
        let mut candidates = candidates.into_iter().flatten().chain(&self.line.prefer);
        candidates.find(|agent| rules.center.is_team_member(agent, self.unit())).cloned()
    }

    /// The current state as an event.
    fn inbox_report(&self, why: InboxWhy) -> InboxChanged {
        let inbox = self.inbox();
        InboxChanged {
            why: if inbox.is_some() { why } else { InboxWhy::Entered },
            is_open: !self.is_parked(),
            assignee: self.inbox_assignee().cloned(),
            is_unread: inbox.is_some_and(|it| it.unread.is_some()),
            is_unattended: inbox.is_some_and(|it| it.unattended.is_some() && it.assignee.is_some()),
            wait: inbox.and_then(|it| it.wait),
        }
    }

    /// Sets the deadlines of a new wait. They lie within the channel's reply window, if that is still open.
    fn with_deadlines(&self, wait: InboxWait, rules: &DecisionContext<'_>) -> InboxWait {
        if wait.due > wait.since {
            return wait;
        }
        let channel = self.channel().map(|channel| channel.name.as_str());
        let target = rules.center.reply_target(rules.service, channel);
        let window =
            channel.and_then(|name| rules.center.configured_channel(name)).and_then(Channel::reply_window);
        let end =
            window.and_then(|it| self.send_history().window_end(it, true)).filter(|end| *end > wait.since);
        let after = |divisor: u64| {
            let length = target / divisor;
            let at = after_open_time(rules, wait.since, length).unwrap_or_else(|| wait.since.plus(length));
            end.map_or(at, |end| at.min(wait.since.plus(end.since(wait.since) / divisor)))
        };
        InboxWait { unattended_at: after(2), due: after(1), ..wait }
    }
}

impl DecisionBuilder<'_> {
    pub(super) fn move_inbox(&mut self, next: InboxMove) {
        match next {
            InboxMove::Enter => self.enter_inbox(),
            InboxMove::Wake => self.unpark(&Actor::System, UnparkWhy::Due),
            InboxMove::Report(why) => self.push_inbox(Actor::System, self.state.inbox_report(why)),
            InboxMove::MissTarget if self.state.deadlines.replied => {
                self.report_missed(DeadlineKind::NextReply)
            }
            InboxMove::MissTarget => self.report_missed(DeadlineKind::FirstReply),
        }
    }

    fn enter_inbox(&mut self) {
        let state = &self.state;
        let is_customers = !state.deadlines.replied || state.has_open_request();
        // Only a chat that was answered, and then lost its agent, needs nothing.
        let waits = is_customers || state.park.current.is_some() || state.is_in_transfer();
        // The customer's time in the queue counts.
        let since = state.deadlines.wait_from.filter(|_| is_customers).unwrap_or(self.now);
        let entered = InboxChanged {
            assignee: state.inherited_assignee(self.rules),
            is_unread: waits,
            wait: waits.then(|| InboxWait::starting(since, is_customers)),
            ..state.inbox_report(InboxWhy::Entered)
        };
        self.withdraw(OfferEnd::Withdrawn);
        self.end_consults();
        self.remove_bot();
        self.push_inbox(Actor::System, entered);
    }

    /// Makes an inbox conversation open, unread and waiting, although its customer has not written.
    pub(crate) fn flag_inbox(&mut self) {
        if self.state.inbox().is_some() {
            self.unpark(&Actor::System, UnparkWhy::Due);
            let current = self.state.inbox_report(InboxWhy::Woken);
            let wait = current.wait.or(Some(InboxWait::starting(self.now, false)));
            self.push_inbox(Actor::System, InboxChanged { is_unread: true, wait, ..current });
        }
    }

    /// Sets the assignee, and enters the inbox if necessary. It becomes unread for anyone but `by`.
    pub(super) fn assign_in_inbox(&mut self, by: Actor, assignee: Option<AgentId>, why: InboxWhy) {
        let is_own = matches!(&by, Actor::Staff(agent) if Some(agent) == assignee.as_ref());
        let current = self.state.inbox_report(why);
        self.push_inbox(by, InboxChanged { assignee, is_unread: current.is_open && !is_own, ..current });
    }

    /// Adds the deadlines, and whether it is unattended. Once its assignee has let it become so, it stays so
    /// until the wait ends.
    fn push_inbox(&mut self, by: Actor, mut changed: InboxChanged) {
        changed.wait = changed.wait.map(|wait| self.state.with_deadlines(wait, self.rules));
        let is_late =
            changed.wait.is_some_and(|wait| changed.is_unattended || wait.unattended_at <= self.now);
        changed.is_unattended = changed.is_open && (changed.assignee.is_none() || is_late);
        self.push(by, Audience::Staff, EventKind::InboxChanged(Box::new(changed)));
    }
}
