//! A transfer to a flow step, such as a bot, and the customer's return to the agent afterwards.

use holdfast_base::types::routing::AgentPreference;
use holdfast_base::types::{Audience, PartyId};

use super::FlowPosition;
use crate::session::decide::{Caller, DecisionBuilder};
use crate::session::event::{ConcludeReason, EventKind, OfferEnd, TransferTo};
use crate::session::{AcceptedOffer, Rejection, Session};

/// How long the next wait is reserved for the agent who transferred the customer, in milliseconds.
const RETURN_PREFERENCE_MS: u64 = 120_000;

impl Session {
    /// The preference for the agent to whom the customer returns from a step.
    pub(in crate::session::decide) fn return_preference(&self) -> Option<AgentPreference> {
        self.pull.return_to.clone().map(|agent| AgentPreference { agent, duration_ms: RETURN_PREFERENCE_MS })
    }
}

impl<'a> DecisionBuilder<'a> {
    /// Enters the step, whatever its condition. All visible staff leave, because a flow rests while they stay.
    pub(in crate::session::decide) fn transfer_to_step(
        &mut self,
        caller: &Caller<'_>,
        step: &str,
        returns_to_agent: bool,
    ) -> Result<(), Rejection> {
        self.assignment_for(caller)?;
        let (position, step_index) = self.find_target_step(step).ok_or(Rejection::UnknownTarget)?;
        if !self.state.has_customer() {
            return Err(Rejection::NoParty);
        }
        let by = caller.named_actor();
        let target = TransferTo::Step { step: step.to_owned(), returns_to_agent };
        self.push(by.clone(), Audience::Staff, EventKind::Transferred(target));
        self.withdraw_offer(OfferEnd::Withdrawn);
        self.end_consults();
        if let Some(AcceptedOffer { reservation, agent }) = self.state.routing.assignment.clone() {
            let reason = ConcludeReason::Transferred;
            self.push(by, Audience::Staff, EventKind::Concluded { reservation, agent, reason });
        }
        let serving = self.state.present.iter().filter(|here| here.is_serving());
        let serving: Vec<PartyId> = serving.map(|here| here.party.id).collect();
        serving.into_iter().for_each(|party| self.leave_transferred(party));
        if self.state.custom_step(self.rules).is_some() {
            self.end_step("transferred");
        }
        self.enter_step(position, step_index);
        Ok(())
    }

    /// A step of the service's flow that is listed as a transfer target.
    fn find_target_step(&self, step: &str) -> Option<(FlowPosition<'a>, usize)> {
        let (name, flow) = self.rules.center.flows.get_key_value(self.rules.service.flow.as_ref()?)?;
        let step_index =
            flow.step_index(step).filter(|step_index| flow.steps[*step_index].title.is_some())?;
        Some((FlowPosition { name, flow, step_index: Some(step_index) }, step_index))
    }
}
