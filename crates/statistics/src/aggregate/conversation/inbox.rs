//! Customers' waits in the team inbox, which are judged by their reply target and not as queue entries.

use holdfast_conversation::session::SPAM;
use holdfast_conversation::session::event::{Event, EventKind, InboxWait, InboxWhy};
use holdfast_reports::Measure;

use super::Tracker;
use super::ledger::{Cell, Ledger};

#[derive(Default)]
pub(super) struct InboxWaits<'a> {
    pub has_entered: bool,
    /// Who has just replied or missed the target.
    pub agent: Option<&'a str>,
    current: Option<InboxWait>,
    /// Whether the current wait has been counted as late.
    is_late: bool,
    /// Kept apart until the end, because the conversation may turn out to be spam.
    ledger: Ledger<'a>,
}

impl Tracker<'_> {
    pub(super) fn track_inbox(&mut self, event: &Event) {
        let state = self.session.inbox().map(|inbox| inbox.open.is_some());
        if let Some(is_open) = state {
            self.inbox.has_entered = true;
            self.end_entry_at_inbox();
            if is_open {
                self.end_parking();
            }
        }
        // Only this event has a wait's deadline, and the reason for its end.
        let changed = if let EventKind::InboxChanged(changed) = &event.what { Some(changed) } else { None };
        let next =
            changed.map_or(state.and(self.inbox.current), |it| it.wait.filter(|wait| wait.is_customers));
        let Some(wait) = std::mem::replace(&mut self.inbox.current, next) else { return };
        let (inbox, now) = (&mut self.inbox, self.now);
        let cell = Cell { queue: self.queue, agent: inbox.agent, bot: None };
        // A late wait counts at once, or else never answering would improve the share.
        if !inbox.is_late && matches!(event.what, EventKind::ReplyDeadlineMissed(_)) {
            inbox.is_late = true;
            inbox.ledger.at(now, cell).add(Measure::InboxLate, 1);
        }
        if next.is_some() {
            return;
        }
        let vector = inbox.ledger.at(now, cell);
        let is_counted = std::mem::take(&mut inbox.is_late);
        vector.add(Measure::InboxLate, u64::from(!is_counted && now > wait.due));
        if changed.is_some_and(|changed| changed.why == InboxWhy::Replied) {
            vector.add(Measure::InboxReplies, 1);
            vector.add(Measure::InboxInTime, u64::from(!is_counted && now <= wait.due));
            self.settings.elapsed(wait.since, now).add_to(vector, Measure::InboxReplyTime);
        }
    }

    pub(super) fn count_inbox(&mut self) {
        if !self.session.data().contains_key(SPAM) {
            self.ledger.merge(&self.inbox.ledger);
        }
    }
}
