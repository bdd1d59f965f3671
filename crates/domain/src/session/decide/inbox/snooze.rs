//! Undoes a snooze. Unlike its end, that starts no wait, and is neither a take nor a transfer.

use holdfast_base::types::Seq;

use crate::session::decide::{Caller, DecisionBuilder};
use crate::session::event::{InboxChanged, InboxReason, InboxWait, UnparkReason};
use crate::session::state::park::BeforeSnooze;
use crate::session::{Rejection, Session};

impl Session {
    /// What the event `parked` has replaced, while its snooze lasts and nobody has replied.
    pub(in crate::session::decide) fn undoable_snooze(&self, parked: Seq) -> Option<&BeforeSnooze> {
        let is_current = self.paused_parking().is_some_and(|parking| parking.seq == parked);
        self.park.before_snooze.as_deref().filter(|_| is_current && self.inbox.last_reply_seq < Some(parked))
    }

    /// Whether the event `parked` is the current snooze, and has no inbox state to return to.
    pub(in crate::session::decide) fn is_irreversible_snooze(&self, parked: Seq) -> bool {
        let is_current = self.paused_parking().is_some_and(|parking| parking.seq == parked);
        is_current && self.is_parked() && self.park.before_snooze.is_none()
    }
}

impl DecisionBuilder<'_> {
    pub(in crate::session::decide) fn undo_snooze(
        &mut self,
        caller: &Caller<'_>,
        before: BeforeSnooze,
    ) -> Result<(), Rejection> {
        self.assignment_for(caller)?;
        let BeforeSnooze { inbox, earlier_snooze } = before;
        let by = caller.named_actor();
        if let Some(parked) = earlier_snooze {
            self.park_as(&by, parked);
            self.assign_in_inbox(by, inbox.assignee, InboxReason::Snoozed);
            return Ok(());
        }
        let snoozed = self.state.inbox_report(InboxReason::Woken);
        // A tag may have changed the reply time since.
        let wait = inbox.wait.map(|wait| {
            if inbox.urgency == snoozed.urgency {
                wait
            } else {
                InboxWait::without_deadlines(wait.since, wait.is_customer_waiting)
            }
        });
        let restored = InboxChanged {
            is_open: true,
            assignee: inbox.assignee,
            is_unread: inbox.last_unread.is_some() || snoozed.is_unread,
            is_unattended: inbox.unattended_since.is_some(),
            wait,
            ..snoozed
        };
        self.unpark(&by, UnparkReason::Staff);
        self.push_inbox_change(by, restored);
        Ok(())
    }
}
