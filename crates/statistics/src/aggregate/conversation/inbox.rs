//! Customers' waits in the team inbox, which are judged by their reply target and not as queue entries.

use holdfast_base::types::Time;
use holdfast_domain::session::SPAM_KEY;
use holdfast_domain::session::event::{Event, EventKind, InboxReason, InboxWait};

use super::Tracker;
use super::ledger::{Cell, Ledger};
use crate::reports::Measure;

#[derive(Default)]
pub(super) struct InboxWaits<'a> {
    pub has_entered: bool,
    /// Who has just replied or missed the target.
    pub agent: Option<&'a str>,
    /// The assignee, now or at the close.
    pub assignee: Option<&'a str>,
    current: Option<InboxWait>,
    /// The start of the current reply time. After a promise it is the customer's next message.
    reply_time_start: Option<Time>,
    /// Whether the current wait has been counted as late.
    is_late: bool,
    /// The wait that a snooze hides or that is inherited, if it has been counted as late.
    hidden_late_wait: Option<Time>,
    /// Counted at the end, because a reply may still be canceled or fail.
    replies: Vec<CountedReply<'a>>,
    /// Kept apart until the end, because the conversation may turn out to be spam.
    ledger: Ledger<'a>,
}

/// A reply that ended a wait.
struct CountedReply<'a> {
    /// The start of the wait, and of the reply time.
    wait_start: Time,
    from: Time,
    at: Time,
    cell: Cell<'a>,
    is_late: bool,
}

impl InboxWaits<'_> {
    /// A wait with a deadline has started or returned.
    fn start(&mut self, since: Time, reason: Option<InboxReason>, now: Time) {
        self.is_late |= self.hidden_late_wait.take() == Some(since);
        if reason == Some(InboxReason::ReplyFailed) {
            self.roll_back_replies(since);
        }
        let promise = self.replies.last().filter(|reply| reply.wait_start == since && reply.at > since);
        self.reply_time_start =
            promise.map(|promise| self.reply_time_start.filter(|from| *from > promise.at).unwrap_or(now));
    }

    /// A wait has returned with its old time, so the replies since then no longer count. Up to 0.5.0 a lost reply
    /// started a new wait instead.
    fn roll_back_replies(&mut self, since: Time) {
        while let Some(reply) = self.replies.pop_if(|reply| reply.wait_start >= since && reply.at > since) {
            self.is_late |= reply.is_late;
            if reply.wait_start == since {
                break;
            }
        }
    }
}

impl Tracker<'_> {
    pub(super) fn track_inbox(&mut self, event: &Event) {
        if matches!(event.kind, EventKind::Created(_)) {
            self.inbox.hidden_late_wait = self.session.resumed_late_wait_start();
        }
        if let Some(inbox) = self.session.inbox() {
            self.inbox.assignee = inbox.assignee.as_ref().and_then(|agent| self.settings.agent_name(agent));
        }
        let state = self.session.inbox().map(|inbox| inbox.open_since.is_some());
        if let Some(is_open) = state {
            self.inbox.has_entered = true;
            self.end_entry_at_inbox();
            if is_open {
                self.end_parking();
            }
        }
        // Only this event has a wait's deadline, and the reason for its end.
        let changed = if let EventKind::InboxChanged(changed) = &event.kind { Some(changed) } else { None };
        let changed = changed.filter(|changed| changed.has_entered());
        let next = changed
            .map_or(state.and(self.inbox.current), |it| it.wait.filter(|wait| wait.is_customer_waiting));
        if let Some(next) = next.filter(|next| self.inbox.current.is_none_or(|it| next.since < it.since)) {
            self.inbox.start(next.since, changed.map(|changed| changed.reason), self.event_time);
        }
        let Some(wait) = std::mem::replace(&mut self.inbox.current, next) else { return };
        let inbox = &mut self.inbox;
        let now = self.event_time;
        let cell = Cell { queue: self.queue, agent: inbox.agent, bot: None };
        // A late wait counts at once, or else never answering would improve the share.
        if !inbox.is_late && matches!(event.kind, EventKind::ReplyDeadlineMissed(_)) {
            inbox.is_late = true;
            inbox.ledger.at(now, cell).add(Measure::InboxLate, 1);
        }
        if next.is_some() {
            return;
        }
        let vector = inbox.ledger.at(now, cell);
        let is_counted = std::mem::take(&mut inbox.is_late);
        vector.add(Measure::InboxLate, u64::from(!is_counted && now > wait.due_at));
        let is_late = is_counted || now > wait.due_at;
        if changed.is_some_and(|changed| changed.reason == InboxReason::Replied) {
            let from = inbox.reply_time_start.map_or(wait.since, |from| from.max(wait.since));
            inbox.replies.push(CountedReply { wait_start: wait.since, from, at: now, cell, is_late });
        } else {
            inbox.hidden_late_wait = is_late.then_some(wait.since);
        }
    }

    pub(super) fn count_inbox(&mut self) {
        if self.settings.counts_requests() {
            if self.is_forward() {
                return;
            }
            // After the close, no wait returns to report a loss.
            self.inbox.replies.retain(|reply| !self.requests.has_lost_answer(reply.at));
        }
        for reply in std::mem::take(&mut self.inbox.replies) {
            let vector = self.inbox.ledger.at(reply.at, reply.cell);
            vector.add(Measure::InboxReplies, 1);
            vector.add(Measure::InboxInTime, u64::from(!reply.is_late));
            self.settings
                .reply_time(reply.cell.queue, reply.from, reply.at)
                .add_to(vector, Measure::InboxReplyTime);
        }
        if !self.session.data().contains_key(SPAM_KEY) {
            self.ledger.merge(&self.inbox.ledger);
        }
    }
}
