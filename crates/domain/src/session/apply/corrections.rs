//! Applies completions that can be undone, and links to other conversations.

use crate::session::event::{Event, EventKind, InboxReason, LinkKind, Linked};
use crate::session::state::corrections::Completion;
use crate::session::{Mark, Session};

impl Session {
    /// Runs before the inbox compares the wait, because the decision that adds a link also reports it.
    #[expect(clippy::wildcard_enum_match_arm, reason = "other events can only interrupt a completion")]
    pub(super) fn apply_corrections(&mut self, event: &Event) {
        match &event.what {
            EventKind::Completing(plan) => {
                let completion = Completion { plan: *plan, is_interrupted: false, by: event.by.clone() };
                self.corrections.get_or_insert_default().completion = Some(completion);
            }
            EventKind::CompletionCanceled => {
                self.corrections.get_or_insert_default().completion = None;
                // Its list rows were deleted, and a deleted key cannot be used again.
                if let Some(inbox) = &mut self.inbox.current {
                    inbox.assigned = Mark { at: event.at, seq: event.seq };
                }
            }
            EventKind::Linked(link) => self.apply_link(event, link),
            _ => {}
        }
        if self.completion().is_some()
            && self.interrupts_completion(event)
            && let Some(completion) = &mut self.corrections.get_or_insert_default().completion
        {
            completion.is_interrupted = true;
        }
    }

    fn apply_link(&mut self, event: &Event, link: &Linked) {
        match link.kind {
            LinkKind::MergedInto => self.corrections.get_or_insert_default().merged_into = Some(link.session),
            LinkKind::MergedFrom if !self.merged_from().contains(&link.session.to_string()) => {
                self.corrections.get_or_insert_default().merged_from.push(link.session.to_string());
            }
            LinkKind::Reopens => self.corrections.get_or_insert_default().is_reopened = true,
            LinkKind::MergedFrom
            | LinkKind::ForwardAnswered
            | LinkKind::ForwardFailed
            | LinkKind::Redirected => {}
        }
        // As after a message, staff must see it before they snooze, complete or merge the conversation.
        if !matches!(link.kind, LinkKind::MergedInto | LinkKind::Reopens) {
            self.park.customer_wrote = event.seq;
        }
        if let Some(since) = link.waiting_since {
            self.waits.demand_agent(since.min(event.at));
        }
    }

    #[expect(clippy::wildcard_enum_match_arm, reason = "other events change nothing that needs attention")]
    fn interrupts_completion(&self, event: &Event) -> bool {
        match &event.what {
            EventKind::InboxChanged(changed) => {
                matches!(
                    changed.why,
                    InboxReason::Assigned | InboxReason::Snoozed | InboxReason::Woken | InboxReason::Failed
                )
            }
            EventKind::MessageDeleted(deleted) => deleted.retracted,
            EventKind::Transferred(_) | EventKind::Linked(_) => true,
            _ => self.is_customers_content(event) || self.is_persons_reply(event),
        }
    }
}
