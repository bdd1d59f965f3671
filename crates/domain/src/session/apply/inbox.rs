//! Applies events to the inbox state. Messages, snoozes and wakes change it at once, and `settle` then reports
//! the result in an `InboxChanged`, which adds the customer's wait and what depends on the configuration.

use holdfast_base::limits;
use holdfast_base::types::{AgentId, Seq, Time};

use crate::session::event::{
    Actor, Event, EventKind, InboxChanged, InboxReason, InboxWait, OnDue, TransferTo, UnparkReason,
};
use crate::session::state::GuessedAssignee;
use crate::session::waiting::{AnswerTrust, Wait};
use crate::session::{EventMark, Inbox, ParkStage, Parking, Phase, Session, UnseenMention};

/// What an event must change for the inbox to report it.
#[derive(Clone, Copy, Default, PartialEq, Eq)]
pub(super) struct InboxFacts {
    wait: Option<Wait>,
    silent_since: Option<Time>,
    failed_replies: usize,
}

impl Session {
    pub(super) fn inbox_facts(&self) -> InboxFacts {
        if self.inbox.current.is_none() {
            return InboxFacts::default();
        }
        InboxFacts {
            wait: self.waits.wait(AnswerTrust::None),
            silent_since: self.waits.silent_since(),
            failed_replies: self.failed_reply_count(),
        }
    }

    /// Runs last.
    pub(super) fn apply_inbox(&mut self, event: &Event, before: InboxFacts) {
        let mark = EventMark { at: event.at, seq: event.seq };
        if let EventKind::Note { mentions, .. } = &event.kind {
            mentions.iter().for_each(|agent| self.add_mention(agent, mark));
        } else if let EventKind::RuleApplied(applied) = &event.kind {
            if let Some(queue) = &applied.language_queue {
                self.apply_language_queue(queue);
            }
            if let Some(agent) = applied.guessed_assignee.clone() {
                self.routing.guessed_assignee = Some(Box::new(GuessedAssignee { agent, is_wrong: false }));
            }
            self.inbox.replied_rules.extend(applied.has_replied.then(|| applied.rule.clone()));
            self.inbox.deferred_rules.extend(applied.is_deferred.then(|| applied.rule.clone()));
        } else if let EventKind::UserdataChanged { set, removed } = &event.kind
            && self.acting_agent(&event.by).is_some()
        {
            let edited = &mut self.inbox.staff_edited_keys;
            edited.retain(|key| !set.contains_key(key) && !removed.contains(key));
            edited.splice(..0, set.keys().chain(removed).cloned());
            edited.truncate(limits::USERDATA_KEYS_MAX);
        } else if let EventKind::Seen(seen) = &event.kind {
            self.inbox.mentions.retain(|it| it.agent != seen.agent || it.mark.seq > seen.through_seq);
        } else if let EventKind::InboxChanged(changed) = &event.kind {
            if matches!(changed.reason, InboxReason::Entered | InboxReason::Assigned) {
                self.inbox.is_returned_to_queue =
                    changed.assignee.is_none() && matches!(event.by, Actor::Staff(_));
                self.routing.guessed_queue.take_if(|_| event.by != Actor::System);
                // A rule that also sets tags has its event before the entry, and assigns after it.
                self.routing.guessed_assignee.take_if(|guess| {
                    let is_replaced = changed.assignee.as_ref().is_some_and(|agent| *agent != guess.agent);
                    event.by != Actor::System || guess.is_wrong || is_replaced
                });
            }
            let with_bot = self.inbox.bot_listing.take();
            if changed.has_entered() {
                self.apply_inbox_changed(changed, mark);
            } else if changed.reason == InboxReason::WithBot {
                self.inbox.deferred_rules.clear();
                self.inbox.bot_listing =
                    Some(Box::new(Inbox::while_with_bot(with_bot.as_deref(), changed, mark)));
            }
            return;
        } else if matches!(
            event.kind,
            EventKind::Transferred(TransferTo::Step { .. }) | EventKind::Closed { .. }
        ) {
            self.inbox.bot_listing = None;
            self.inbox.deferred_rules.clear();
        }
        if self.is_bulk_reply_in_queue(event) {
            self.record_reply(self.acting_agent(&event.by), event.seq);
        }
        let after = self.inbox_facts();
        let Some(mut inbox) = self.inbox.current.take() else { return };
        if let EventKind::Transferred(TransferTo::Step { returns_to_agent: returns, .. }) = &event.kind {
            self.pull.return_to = inbox.assignee.take().filter(|_| *returns);
            (self.park.current, self.inbox.unreported_change) = (None, None);
            return self.update_deadline_start();
        }
        if matches!(event.kind, EventKind::Closed { .. }) {
            (self.park.current, self.inbox.unreported_change) = (None, None);
            self.add_record_agent(self.acting_agent(&event.by));
        } else if self.phase == Phase::Online {
            let reason = self.change_inbox(&mut inbox, event, before, after);
            self.inbox.unreported_change = self.inbox.unreported_change.or(reason);
        }
        self.inbox.current = Some(inbox);
    }

    /// Returns the cause, if the change must be reported.
    fn change_inbox(
        &mut self,
        inbox: &mut Inbox,
        event: &Event,
        before: InboxFacts,
        after: InboxFacts,
    ) -> Option<InboxReason> {
        let mark = EventMark { at: event.at, seq: event.seq };
        if matches!(event.kind, EventKind::Parked(_)) {
            (inbox.open_since, inbox.wait, inbox.last_unread) = (None, None, None);
            return Some(InboxReason::Snoozed);
        }
        if let EventKind::Unparked(unparked) = &event.kind {
            (inbox.open_since, inbox.last_assignment) = (Some(mark), mark);
            inbox.start_attention_wait(mark);
            if unparked.reason != UnparkReason::Pull {
                inbox.last_unread = Some(mark);
            }
            self.pause_as_open(mark);
            return Some(InboxReason::Woken);
        }
        if let EventKind::Seen(seen) = &event.kind {
            let is_assignee = inbox.assignee.as_ref() == Some(&seen.agent);
            return inbox
                .last_unread
                .take_if(|it| is_assignee && it.seq <= seen.through_seq)
                .map(|_| InboxReason::Read);
        }
        if matches!(event.kind, EventKind::Queued { .. }) {
            inbox.last_assignment = mark;
        }
        let shown = (inbox.wait, inbox.last_unread.is_some(), inbox.last_assignment);
        let has_grown = after.wait.is_some_and(|wait| before.wait.is_none_or(|it| wait.since < it.since))
            || after.silent_since.is_some_and(|since| before.silent_since.is_none_or(|it| since < it));
        let is_reply = self.is_human_reply(event);
        let is_resend = matches!(event.kind, EventKind::ResendRequested(_));
        if is_reply || is_resend || before.wait.is_some() && after.wait.is_none() {
            inbox.wait.take_if(|wait| !wait.is_customer_waiting);
        }
        let reason = if is_reply {
            self.apply_inbox_reply(inbox, event, mark);
            InboxReason::Replied
        } else if self.is_customer_content(event) {
            inbox.last_unread = Some(mark);
            InboxReason::CustomerMessage
        } else if has_grown || after.failed_replies > before.failed_replies {
            inbox.last_unread = Some(mark);
            InboxReason::ReplyFailed
        } else if is_resend || after.failed_replies < before.failed_replies {
            InboxReason::Replied
        } else if before.wait != after.wait {
            InboxReason::CustomerMessage
        } else {
            return None;
        };
        // This also ends a snooze.
        if reason == InboxReason::ReplyFailed || reason == InboxReason::CustomerMessage && has_grown {
            inbox.start_attention_wait(mark);
        }
        let has_changed = shown != (inbox.wait, inbox.last_unread.is_some(), inbox.last_assignment)
            || inbox.open_since.is_some()
                && (before.wait, before.silent_since) != (after.wait, after.silent_since);
        has_changed.then_some(reason)
    }

    fn apply_inbox_reply(&mut self, inbox: &mut Inbox, event: &Event, mark: EventMark) {
        let author = self.acting_agent(&event.by);
        if inbox.assignee.is_none() && author.is_some() {
            (inbox.assignee, inbox.last_assignment) = (author.clone(), mark);
        }
        inbox.last_unread.take_if(|_| inbox.assignee == author);
        self.record_reply(author.clone(), event.seq);
        self.add_record_agent(author);
    }

    fn is_bulk_reply_in_queue(&self, event: &Event) -> bool {
        matches!(event.by, Actor::Staff(_))
            && self.inbox.current.is_none()
            && self.queue().is_some()
            && self.is_human_reply(event)
    }

    /// Remembers what `unless_answered` compares.
    fn record_reply(&mut self, author: Option<AgentId>, seq: Seq) {
        if self.inbox.last_replier != author {
            self.inbox.last_other_reply_seq = self.inbox.last_reply_seq;
        }
        (self.inbox.last_replier, self.inbox.last_reply_seq) = (author, Some(seq));
    }

    fn apply_inbox_changed(&mut self, changed: &InboxChanged, mark: EventMark) {
        let before = self.inbox.current.take();
        let before = before.as_deref();
        let since = |holds: bool, earlier: Option<EventMark>| holds.then(|| earlier.unwrap_or(mark));
        let same_assignee = before.filter(|it| it.assignee == changed.assignee);
        let unread =
            same_assignee.and_then(|it| it.last_unread).filter(|_| changed.reason != InboxReason::Woken);
        self.inbox.current = Some(Box::new(Inbox {
            assignee: changed.assignee.clone(),
            // A transfer to another queue also needs new list rows.
            last_assignment: same_assignee
                .filter(|_| changed.reason != InboxReason::Assigned)
                .map_or(mark, |it| it.last_assignment),
            open_since: since(changed.is_open, before.and_then(|it| it.open_since)),
            unattended_since: since(changed.is_unattended, before.and_then(|it| it.unattended_since)),
            last_unread: since(changed.is_unread, unread),
            wait: changed.wait,
            urgency: changed.urgency.clone(),
            priority_changed_seq: Inbox::priority_seq_after(before, changed, mark),
        }));
        self.inbox.unreported_change = None;
        if before.is_none() && changed.is_open {
            self.pause_as_open(mark);
        }
        if before.is_none() {
            self.waits.missed_deadline_start = None;
            self.update_deadline_start();
        }
        if before.is_none() || changed.wait.is_none() {
            (self.deadlines.missed_deadline, self.deadlines.is_miss_reported) = (None, false);
        }
        if changed.wait.is_some() {
            self.idle_close_at = None;
        }
        (self.routing.is_waiting, self.routing.preferred_agent, self.routing.changed_seq) =
            (false, None, mark.seq);
        self.add_record_agent(changed.assignee.clone());
    }

    fn pause_as_open(&mut self, mark: EventMark) {
        self.park.current = Some(Box::new(Parking {
            stage: ParkStage::Open,
            workbin: None,
            due_at: mark.at,
            on_due: OnDue::Route,
            seq: mark.seq,
            customer_nick: self.customer_nick().to_owned(),
            is_woken_by_customer: false,
            alert_until: None,
        }));
    }

    fn add_mention(&mut self, agent: &AgentId, mark: EventMark) {
        let state = &mut self.inbox;
        state.mentions.retain(|it| it.agent != *agent);
        state.mentions.push(UnseenMention { agent: agent.clone(), mark });
        state.mentioned_agents.retain(|guest| guest != agent);
        state.mentioned_agents.push(agent.clone());
        if state.mentioned_agents.len() > limits::PAST_PARTIES_MAX {
            state.mentioned_agents.remove(0);
        }
    }

    pub(super) fn acting_agent(&self, by: &Actor) -> Option<AgentId> {
        match by {
            Actor::Party(party) => {
                self.present_party(*party).filter(|here| here.is_serving())?.party.agent.clone()
            }
            Actor::Staff(agent) => Some(agent.clone()),
            Actor::Integration(_) | Actor::System => None,
        }
    }

    pub(super) fn add_record_agent(&mut self, agent: Option<AgentId>) {
        let agents = &mut self.totals.agents;
        let new = agent.filter(|agent| agents.len() < limits::PAST_PARTIES_MAX && !agents.contains(agent));
        agents.extend(new);
    }
}

impl Inbox {
    /// The state of a conversation that is with the bot. It is unattended while its customer waits.
    fn while_with_bot(before: Option<&Self>, changed: &InboxChanged, mark: EventMark) -> Self {
        let (wait, urgency) = (changed.wait, changed.urgency.clone());
        let ranked = Self::priority_seq_after(before, changed, mark);
        let listed = before.map_or(mark, |it| it.last_assignment);
        let unattended = wait.map(|_| before.and_then(|it| it.unattended_since).unwrap_or(mark));
        Self {
            assignee: None,
            last_assignment: listed,
            open_since: Some(listed),
            unattended_since: unattended,
            last_unread: None,
            wait,
            urgency,
            priority_changed_seq: ranked,
        }
    }

    fn priority_seq_after(before: Option<&Self>, changed: &InboxChanged, mark: EventMark) -> Seq {
        let (priority, ranked) = before.map_or((0, Seq(0)), |it| (it.priority(), it.priority_changed_seq));
        if priority == changed.urgency.as_ref().map_or(0, |it| it.priority) { ranked } else { mark.seq }
    }

    /// Starts a wait without a deadline. The next report replaces it if the customer waits.
    fn start_attention_wait(&mut self, mark: EventMark) {
        self.wait.get_or_insert(InboxWait::without_deadlines(mark.at, false));
    }
}
