//! Mentions, which work in any conversation, and marking a conversation as seen.

use holdfast_base::types::{AgentId, Audience, Time};
use holdfast_config::center::StaffRole;

use crate::session::decide::{Caller, DecisionBuilder};
use crate::session::event::{Actor, EventKind, Seen};
use crate::session::input::ActRequest;
use crate::session::state::inbox::UNSEEN_MENTIONS_MAX;
use crate::session::{Decision, DecisionContext, Rejection, Session};

impl Session {
    /// Stores an event only if it clears the sender's unread mark or mention.
    pub(in crate::session::decide) fn mark_seen(
        &self,
        request: &ActRequest,
        rules: &DecisionContext<'_>,
        now: Time,
    ) -> Result<Decision, Rejection> {
        let Actor::Staff(agent) = &request.by else { return Err(Rejection::NotAllowed) };
        let mut builder = DecisionBuilder::new(self, rules, now);
        self.reader_with_center(rules.center, &request.by, builder.has_role(agent, StaffRole::Supervisor))?;
        let through_seq = request.known_seq.unwrap_or(self.seq);
        let unread =
            self.inbox().filter(|it| it.assignee.as_ref() == Some(agent)).and_then(|it| it.last_unread);
        let mentions = self.unseen_mentions().iter().filter(|it| it.agent == *agent).map(|it| it.mark);
        if mentions.chain(unread).all(|mark| mark.seq > through_seq) {
            return Ok(Decision::default());
        }
        builder.push(
            request.by.clone(),
            Audience::Staff,
            EventKind::Seen(Seen { agent: agent.clone(), through_seq }),
        );
        Ok(builder.finish())
    }
}

impl DecisionBuilder<'_> {
    /// Each agent must be able to read the note, and there must be room for their mentions.
    pub(in crate::session::decide) fn check_mentions(
        &self,
        caller: &Caller<'_>,
        agents: &[AgentId],
    ) -> Result<(), Rejection> {
        let others = self.state.unseen_mentions().iter().filter(|it| !agents.contains(&it.agent)).count();
        if others + agents.len() > UNSEEN_MENTIONS_MAX {
            return Err(Rejection::TooLarge { field: "mentions", limit: UNSEEN_MENTIONS_MAX as u64 });
        }
        let is_restricted = caller.staff_audience() == Audience::Supervisors;
        if is_restricted && !agents.iter().all(|agent| self.has_role(agent, StaffRole::Supervisor)) {
            return Err(Rejection::UnknownTarget);
        }
        agents.iter().try_for_each(|agent| self.require_team_member(agent))
    }
}
