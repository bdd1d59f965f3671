//! Stores the verdict with the close, and takes a conversation off the list "Needs follow-up".

use holdfast_base::types::{Audience, Time};

use crate::session::decide::DecisionBuilder;
use crate::session::event::{Actor, EventKind, FOLLOW_UP_LEVEL, FollowUpResolved};
use crate::session::{Decision, DecisionContext, Phase, Refusal, Session};

impl Session {
    /// Decides a dismissal, or the report of a reply. A reply is also stored in a conversation that is not
    /// listed, because its customer finds the reply from there.
    pub(in crate::session::decide) fn resolve_follow_up(
        &self,
        by: &Actor,
        resolved: FollowUpResolved,
        rules: &DecisionContext<'_>,
        now: Time,
    ) -> Result<Decision, Refusal> {
        if matches!(by, Actor::Party(_)) {
            return Err(Refusal::NotAllowed);
        }
        match self.phase {
            Phase::Unborn => return Err(Refusal::NoSession),
            Phase::Online => return Err(Refusal::SessionOpen),
            Phase::Offline | Phase::Stopped => {}
        }
        let known = self.follow_up.entry.as_ref().and_then(|entry| entry.replied_in);
        if self.open_follow_up().is_none() && (resolved.continuation().is_none() || known.is_some()) {
            return Ok(Decision::default());
        }
        let mut builder = DecisionBuilder::new(self, rules, now);
        builder.push(by.clone(), Audience::Staff, EventKind::FollowUpResolved(resolved));
        Ok(builder.finish())
    }
}

impl DecisionBuilder<'_> {
    /// The event as it is stored: a close gets its verdict, unless it has one.
    pub(in crate::session::decide) fn with_verdict(&self, by: &Actor, mut what: EventKind) -> EventKind {
        if let EventKind::Closed { why, verdict } = &mut what
            && self.rules.has_level(FOLLOW_UP_LEVEL)
        {
            verdict.get_or_insert_with(|| self.state.verdict(by, *why, self.rules));
        }
        what
    }
}
