//! Starts a conversation on a channel. An agent gets it as in a pull, so the request is decided twice. An API
//! key's conversation is parked until the customer replies. The reply to a web chat that needs a
//! follow-up starts in the same way.

use holdfast_base::types::{AgentId, AssignedVia, Audience, Time};

use crate::session::decide::DecisionBuilder;
use crate::session::event::{
    Actor, CapacityDemand, Correction, EventKind, InboxReason, OnDue, Parked, PullReservation,
    StartOnChannel, StepState,
};
use crate::session::input::{Act, ActRequest};
use crate::session::{Decision, DecisionContext, Phase, Rejection, Session};

/// The step of the default flow in which an agent has the conversation.
const AGENT_STEP: &str = "agent";

impl Session {
    pub(in crate::session::decide) fn start_on_channel(
        &self,
        request: &ActRequest,
        start: &StartOnChannel,
        rules: &DecisionContext<'_>,
        now: Time,
    ) -> Result<Decision, Rejection> {
        if !matches!(request.by, Actor::Staff(_) | Actor::Integration(_)) {
            return Err(Rejection::NotAllowed);
        }
        if self.phase != Phase::NotCreated {
            return Err(Rejection::SessionOpen);
        }
        let origin = start.init.channel.as_deref();
        if origin.is_none() && !(start.is_follow_up && start.init.reopened.is_some()) {
            return Err(Rejection::NoChannel);
        }
        let mut builder = DecisionBuilder::new(self, rules, now);
        let creator = if start.is_follow_up { &Actor::System } else { &request.by };
        builder.create_session(creator, &start.init, Some(&start.customer_nick), None)?;
        if let Some(origin) = origin {
            builder.add_channel_target(&origin.name, &origin.address)?;
        } else {
            builder.await_absent_customer();
        }
        if let (Actor::Staff(agent), true) = (&request.by, start.is_follow_up) {
            builder.join_as_staff(agent, Audience::All);
        }
        let mut sent = None;
        if let Act::Correct(Correction::Reopen { tags, .. }) = &request.act {
            builder.resume_previous(request, tags);
        } else if start.email.is_some() {
            sent = builder.push_email(request)?;
        } else {
            builder.push_first_message(request, start)?;
        }
        if let Actor::Staff(agent) = &request.by {
            builder.assign_to_starter(agent, start.reservation)?;
        } else {
            let due_at = now.plus(rules.service.asynchronous.park_for);
            builder.park_as(&request.by, Parked { workbin: None, due_at, on_due: OnDue::Close });
        }
        builder.apply_after_sending(request, sent)?;
        Ok(builder.finish())
    }
}

impl DecisionBuilder<'_> {
    /// The message gets the request's id, so that a retry is compared with it.
    fn push_first_message(&mut self, request: &ActRequest, start: &StartOnChannel) -> Result<(), Rejection> {
        let caller = self.state.caller(&request.by, self.rules)?;
        let content = (start.text.as_str(), start.rich.as_deref(), None);
        let decision = self.state.decide_send(&caller, content, Audience::All, self.rules, self.now)?;
        let first = self.drafts.len();
        for draft in decision.drafts {
            self.push(draft.by, draft.audience, draft.kind);
        }
        if let Some(message) = self.drafts.get_mut(first) {
            message.request_id = Some(request.id.clone());
        }
        Ok(())
    }

    fn assign_to_starter(
        &mut self,
        agent: &AgentId,
        reserved: Option<PullReservation>,
    ) -> Result<(), Rejection> {
        if reserved.is_none() && self.works_in_inbox(agent) {
            self.assign_in_inbox(Actor::Staff(agent.clone()), Some(agent.clone()), InboxReason::Entered);
        } else {
            self.assign_reserved(agent, reserved)?;
        }
        // The default flow would greet the customer after the agent's message. A custom flow does not.
        if self.state.flow_position(self.rules).is_none() {
            self.push_step(Audience::Staff, AGENT_STEP.to_owned(), StepState::BuiltInEntered);
        }
        Ok(())
    }

    fn assign_reserved(
        &mut self,
        agent: &AgentId,
        reserved: Option<PullReservation>,
    ) -> Result<(), Rejection> {
        let Some(reserved) = reserved else {
            let agent = agent.clone();
            let queue = self.queue_name();
            let weight = self.conversation_weight();
            return Err(Rejection::NeedsCapacity(Box::new(CapacityDemand {
                agent,
                queue,
                weight,
                overload_allowance: 0,
            })));
        };
        if self.now >= reserved.deadline {
            return Err(Rejection::NoOffer);
        }
        let assigned =
            EventKind::Assigned { reservation: reserved.id, agent: agent.clone(), via: AssignedVia::Pull };
        self.push(Actor::Staff(agent.clone()), Audience::Staff, assigned);
        Ok(())
    }
}
