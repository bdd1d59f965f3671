//! Stores the verdict with the close, and takes a conversation off the list "Needs follow-up".

use holdfast_base::types::{Audience, Time};

use crate::session::decide::DecisionBuilder;
use crate::session::event::{Actor, CloseReason, EventKind, FollowUpResolved};
use crate::session::input::ActRequest;
use crate::session::{Decision, DecisionContext, Phase, Rejection, Session};

impl Session {
    /// Decides a dismissal, or the report of a reply. A reply is also stored in a conversation that is not
    /// listed, because its customer finds the reply from there.
    pub(in crate::session::decide) fn resolve_follow_up(
        &self,
        request: &ActRequest,
        resolved: FollowUpResolved,
        rules: &DecisionContext<'_>,
        now: Time,
    ) -> Result<Decision, Rejection> {
        let by = &request.by;
        if matches!(by, Actor::Party(_)) {
            return Err(Rejection::NotAllowed);
        }
        match self.phase {
            Phase::NotCreated => return Err(Rejection::NoSession),
            Phase::Online => return Err(Rejection::SessionOpen),
            Phase::Offline | Phase::Stopped => {}
        }
        // An answer in another thread says nothing about this one. That thread must have taken the wait over,
        // so the report names the entry that it has moved.
        if resolved.is_other_thread && request.known_seq < self.open_follow_up().map(|entry| entry.listed_seq)
        {
            return Ok(Decision::default());
        }
        let known = self.follow_up.entry.as_ref().and_then(|entry| entry.replied_in);
        let is_dismissible = self.dismissible_follow_up().is_some();
        if !is_dismissible && self.open_follow_up().is_some() && resolved.replied_in.is_none() {
            return Err(if self.has_action_in_review() {
                Rejection::ActionOpen
            } else {
                Rejection::ActionUnresolved
            });
        }
        if !is_dismissible && (resolved.reply_session().is_none() || known.is_some()) {
            return Ok(Decision::default());
        }
        let mut builder = DecisionBuilder::new(self, rules, now);
        builder.push(by.clone(), Audience::Staff, EventKind::FollowUpResolved(resolved));
        Ok(builder.finish())
    }
}

impl DecisionBuilder<'_> {
    /// Dismisses machine mail that staff have completed, or that a flow has closed without trying to reply.
    /// It waits like any email until then, so that a misjudged customer is still seen.
    pub(in crate::session::decide) fn dismiss_machine_mail(&mut self) {
        let Some(closed) = self.state.closed else { return };
        let has_tried = self.state.messaging.email.as_ref().is_some_and(|email| email.has_skipped_auto_reply);
        let is_deliberate =
            closed.reason == CloseReason::Requested || closed.reason == CloseReason::Flow && !has_tried;
        if is_deliberate && self.state.waits.has_only_machine_mail() {
            self.drop_follow_up(Actor::System, None);
        }
    }

    /// The event as it is stored: a close gets its verdict, unless it has one.
    pub(in crate::session::decide) fn with_verdict(&self, by: &Actor, mut what: EventKind) -> EventKind {
        if let EventKind::Closed { reason, verdict } = &mut what {
            verdict.get_or_insert_with(|| self.state.close_verdict(by, *reason, self.rules));
        }
        what
    }
}
