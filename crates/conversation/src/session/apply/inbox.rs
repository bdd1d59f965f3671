//! Applies events to the inbox state. Messages, snoozes and wakes change it at once, and `settle` then reports
//! the result in an `InboxChanged`, which adds what depends on the configuration.

use holdfast_base::limits;
use holdfast_base::types::AgentId;

use crate::session::event::{
    Actor, Event, EventKind, InboxChanged, InboxWait, InboxWhy, OnDue, Target, UnparkWhy,
};
use crate::session::follow_up::turns::Turn;
use crate::session::{Inbox, Mark, Mentioned, ParkStage, Parking, Phase, Session};

impl Session {
    /// Runs last. `has_failed` tells whether the event reported an undelivered reply.
    pub(super) fn apply_inbox(&mut self, event: &Event, has_failed: bool) {
        let mark = Mark { at: event.at, seq: event.seq };
        if let EventKind::Note { mentions, .. } = &event.what {
            mentions.iter().for_each(|agent| self.add_mention(agent, mark));
        } else if let EventKind::Seen(seen) = &event.what {
            self.inbox.mentions.retain(|it| it.agent != seen.agent || it.mark.seq > seen.through);
        } else if let EventKind::InboxChanged(changed) = &event.what {
            return self.apply_inbox_changed(changed, mark);
        }
        let Some(mut inbox) = self.inbox.current.take() else { return };
        if let EventKind::Transferred(Target::Step { returns, .. }) = &event.what {
            self.pull.return_to = inbox.assignee.take().filter(|_| *returns);
            (self.park.current, self.inbox.unreported) = (None, None);
            return;
        }
        if matches!(event.what, EventKind::Closed { .. }) {
            (self.park.current, self.inbox.unreported) = (None, None);
            self.count_agent(self.agent_behind(&event.by));
        } else if self.phase == Phase::Online {
            let why = self.change_inbox(&mut inbox, event, has_failed);
            self.inbox.unreported = self.inbox.unreported.or(why);
        }
        self.inbox.current = Some(inbox);
    }

    /// Returns the cause, if the change must be reported.
    fn change_inbox(&mut self, inbox: &mut Inbox, event: &Event, has_failed: bool) -> Option<InboxWhy> {
        let mark = Mark { at: event.at, seq: event.seq };
        if matches!(event.what, EventKind::Parked(_)) {
            (inbox.open, inbox.wait, inbox.unread) = (None, None, None);
            return Some(InboxWhy::Snoozed);
        }
        if let EventKind::Unparked(unparked) = &event.what {
            (inbox.open, inbox.assigned) = (Some(mark), mark);
            inbox.start_wait(mark, false);
            if unparked.why != UnparkWhy::Pull {
                inbox.unread = Some(mark);
            }
            self.pause_as_open(mark);
            return Some(InboxWhy::Woken);
        }
        if let EventKind::Seen(seen) = &event.what {
            let is_assignee = inbox.assignee.as_ref() == Some(&seen.agent);
            return inbox.unread.take_if(|it| is_assignee && it.seq <= seen.through).map(|_| InboxWhy::Read);
        }
        if matches!(event.what, EventKind::ResendRequested(_)) {
            return inbox.wait.take_if(|wait| !wait.is_customers).map(|_| InboxWhy::Replied);
        }
        if matches!(event.what, EventKind::Queued { .. }) {
            inbox.assigned = mark;
        }
        let before = (inbox.wait, inbox.unread.is_some(), inbox.assigned);
        let why = match self.turn_of(event) {
            Some(Turn::Reply) => {
                self.apply_inbox_reply(inbox, event, mark);
                InboxWhy::Replied
            }
            Some(Turn::Remark) => InboxWhy::Message,
            Some(Turn::Request) => {
                inbox.start_wait(mark, true);
                InboxWhy::Message
            }
            None if !has_failed => return None,
            turn @ (Some(Turn::Retraction) | None) => {
                inbox.start_wait(mark, turn.is_some());
                InboxWhy::Failed
            }
        };
        if why != InboxWhy::Replied {
            inbox.unread = Some(mark);
        }
        (before != (inbox.wait, inbox.unread.is_some(), inbox.assigned)).then_some(why)
    }

    fn apply_inbox_reply(&mut self, inbox: &mut Inbox, event: &Event, mark: Mark) {
        let author = self.agent_behind(&event.by);
        inbox.wait = None;
        if inbox.assignee.is_none() && author.is_some() {
            (inbox.assignee, inbox.assigned) = (author.clone(), mark);
        }
        inbox.unread.take_if(|_| inbox.assignee == author);
        if self.inbox.replier != author {
            self.inbox.other_reply = self.inbox.reply;
        }
        (self.inbox.replier, self.inbox.reply) = (author.clone(), Some(event.seq));
        self.count_agent(author);
    }

    fn apply_inbox_changed(&mut self, changed: &InboxChanged, mark: Mark) {
        let before = self.inbox.current.take();
        let before = before.as_deref();
        let since = |holds: bool, earlier: Option<Mark>| holds.then(|| earlier.unwrap_or(mark));
        let same_assignee = before.filter(|it| it.assignee == changed.assignee);
        let unread = same_assignee.and_then(|it| it.unread).filter(|_| changed.why != InboxWhy::Woken);
        self.inbox.current = Some(Box::new(Inbox {
            assignee: changed.assignee.clone(),
            // A transfer to another queue also needs new list rows.
            assigned: same_assignee
                .filter(|_| changed.why != InboxWhy::Assigned)
                .map_or(mark, |it| it.assigned),
            open: since(changed.is_open, before.and_then(|it| it.open)),
            unattended: since(changed.is_unattended, before.and_then(|it| it.unattended)),
            unread: since(changed.is_unread, unread),
            wait: changed.wait,
        }));
        self.inbox.unreported = None;
        if before.is_none() && changed.is_open {
            self.pause_as_open(mark);
        }
        if before.is_none() || changed.wait.is_none() {
            (self.deadlines.overdue, self.deadlines.reported) = (None, false);
        }
        if changed.wait.is_some() {
            self.idle_closes = None;
        }
        (self.line.waiting, self.line.prefer, self.line.changed) = (false, None, mark.seq);
        self.count_agent(changed.assignee.clone());
    }

    fn pause_as_open(&mut self, mark: Mark) {
        self.park.current = Some(Box::new(Parking {
            stage: ParkStage::Open,
            workbin: None,
            due: mark.at,
            on_due: OnDue::Route,
            seq: mark.seq,
            nick: self.customer_nick().to_owned(),
            unread: false,
            alert_until: None,
        }));
    }

    fn add_mention(&mut self, agent: &AgentId, mark: Mark) {
        let state = &mut self.inbox;
        state.mentions.retain(|it| it.agent != *agent);
        state.mentions.push(Mentioned { agent: agent.clone(), mark });
        state.guests.retain(|guest| guest != agent);
        state.guests.push(agent.clone());
        if state.guests.len() > limits::PAST_PARTIES {
            state.guests.remove(0);
        }
    }

    fn agent_behind(&self, by: &Actor) -> Option<AgentId> {
        match by {
            Actor::Party(party) => self.find(*party).filter(|here| here.serves())?.party.agent.clone(),
            Actor::Staff(agent) => Some(agent.clone()),
            Actor::Integration(_) | Actor::System => None,
        }
    }

    /// Adds an agent to those of the record.
    pub(super) fn count_agent(&mut self, agent: Option<AgentId>) {
        let agents = &mut self.tally.agents;
        let new = agent.filter(|agent| agents.len() < limits::PAST_PARTIES && !agents.contains(agent));
        agents.extend(new);
    }
}

impl Inbox {
    /// A customer's wait replaces any other, and is never restarted.
    fn start_wait(&mut self, mark: Mark, is_customers: bool) {
        if self.wait.is_none_or(|wait| is_customers && !wait.is_customers) {
            self.wait = Some(InboxWait::starting(mark.at, is_customers));
        }
    }
}
