//! A completion that can be undone. The conversation leaves the lists at once, but nothing else changes until
//! it closes, so an undo has nothing to restore.

use holdfast_base::types::{Audience, Seq};

use crate::session::Rejection;
use crate::session::decide::{Caller, DecisionBuilder};
use crate::session::event::{Actor, CloseReason, CompleteAs, CompletionStarted, EventKind, UnparkReason};

/// The milliseconds in which a completion can be undone, unless an email waits longer before it is sent.
const UNDO_WINDOW_MS: u64 = 10_000;

impl DecisionBuilder<'_> {
    /// Outside the inbox a customer may be watching, so it completes at once.
    pub(in crate::session::decide) fn complete(
        &mut self,
        caller: &Caller<'_>,
        disposition: Option<&str>,
        note: Option<&str>,
        outcome: CompleteAs,
        reply_after: Option<Seq>,
    ) -> Result<(), Rejection> {
        if self.state.inbox().is_none() {
            return match outcome {
                CompleteAs::Done => self.conclude(caller, disposition, note),
                CompleteAs::Dismissed => self.dismiss(caller, disposition, note, false),
                CompleteAs::Spam => self.dismiss(caller, disposition, note, true),
            };
        }
        self.assignment_for(caller)?;
        self.record_wrap_up(caller, disposition, note)?;
        if self.state.is_parked() {
            self.unpark(&caller.named_actor(), UnparkReason::Pull);
            self.settle();
        }
        // The recipient of a forward is no customer, so their answer needs no follow-up.
        let is_dismissed = outcome == CompleteAs::Done && self.state.is_forward();
        let outcome = if is_dismissed { CompleteAs::Dismissed } else { outcome };
        let closes_at = self.now.plus(UNDO_WINDOW_MS.max(self.state.email_delay_ms().unwrap_or(0)));
        let rating_message =
            if outcome == CompleteAs::Done { self.reply_before_survey(caller.named_actor()) } else { None };
        self.push(
            caller.named_actor(),
            Audience::Staff,
            EventKind::Completing(CompletionStarted { closes_at, outcome, reply_after, rating_message }),
        );
        Ok(())
    }

    /// Cancels the completion for its author, and the email that was sent with it unless that has left.
    pub(super) fn undo_completion(&mut self, caller: &Caller<'_>) -> Result<(), Rejection> {
        if let Some(after) = self.state.completion().and_then(|completion| completion.plan.reply_after) {
            for message in self.state.unstarted_emails(&caller.by, after) {
                self.cancel_delivery(caller, message)?;
            }
        }
        self.cancel_completion(caller.named_actor());
        Ok(())
    }

    pub(in crate::session::decide) fn cancel_completion(&mut self, by: Actor) {
        if self.state.completion().is_some() {
            self.push(by, Audience::Staff, EventKind::CompletionCanceled);
        }
    }

    /// Closes the conversation as its author asked.
    pub(in crate::session::decide) fn finish_completion(&mut self) {
        let Some(completion) = self.state.completion().cloned() else { return };
        if completion.plan.outcome == CompleteAs::Spam {
            self.mark_spam(completion.by.clone(), Audience::Staff);
        }
        let closed = EventKind::Closed { reason: CloseReason::Requested, verdict: None };
        self.push(completion.by.clone(), Audience::All, closed);
        if completion.plan.outcome != CompleteAs::Done {
            self.drop_follow_up(completion.by, None);
        }
    }
}
