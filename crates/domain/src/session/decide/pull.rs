//! Assigning a conversation without an offer: a pull, a supervisor's takeover and a warm transfer.
//!
//! Each is decided twice. A valid request without a reservation is rejected with
//! [`Rejection::NeedsCapacity`]; the node that handles it then reserves the capacity and sends it again under
//! the same id.

use holdfast_base::types::{AgentId, AssignedVia, Audience, PartyId, Role};
use holdfast_config::center::StaffRole;

use crate::session::decide::{Caller, DecisionBuilder, Privilege};
use crate::session::event::{
    Actor, AfterLeave, CapacityDemand, ConcludeReason, EventKind, LeaveReason, OfferEnd, Pull,
    PullReservation,
};
use crate::session::{AcceptedOffer, Phase, ReceiptDetail, Rejection};

/// A valid request to assign the conversation.
struct Handover {
    to: AgentId,
    previous_agent: Option<AgentId>,
    via: AssignedVia,
    /// By how many conversations the new agent's capacity may be exceeded.
    overload_allowance: u32,
}

impl DecisionBuilder<'_> {
    pub(in crate::session::decide) fn pull(
        &mut self,
        caller: &Caller<'_>,
        pull: &Pull,
    ) -> Result<(), Rejection> {
        if self.state.inbox().is_some() {
            return self.pull_in_inbox(caller, pull);
        }
        let handover = match &pull.transfer_to {
            Some(colleague) => self.check_warm_transfer(caller, colleague)?,
            None => {
                let agent = caller.agent.ok_or(Rejection::NotAllowed)?;
                if self.state.assignment().is_some_and(|(assigned, _)| assigned == agent) {
                    let party = self.state.party_of(agent);
                    self.receipt = party.map_or(ReceiptDetail::None, |party| ReceiptDetail::Joined { party });
                    return Ok(());
                }
                self.check_pull(caller, agent, pull.expected_agent.as_ref())?
            }
        };
        let Some(reservation) = pull.reservation else {
            let Handover { to: agent, overload_allowance: allowance, .. } = handover;
            let queue = self.queue_name();
            let weight = self.conversation_weight();
            return Err(Rejection::NeedsCapacity(Box::new(CapacityDemand {
                agent,
                queue,
                weight,
                overload_allowance: allowance,
            })));
        };
        self.assign_directly(&caller.named_actor(), handover, reservation)
    }

    fn check_pull(
        &self,
        caller: &Caller<'_>,
        agent: &AgentId,
        expected_agent: Option<&AgentId>,
    ) -> Result<Handover, Rejection> {
        if self.state.phase == Phase::Offline && !self.state.is_follow_up_queued(self.rules) {
            return Err(Rejection::Closed);
        }
        let is_supervisor =
            caller.privilege == Privilege::Supervisor || self.has_role(agent, StaffRole::Supervisor);
        let allowance = match self.state.assignment() {
            Some((assigned, _)) if expected_agent != Some(assigned) => {
                return Err(Rejection::AlreadyAssigned);
            }
            Some(_) if is_supervisor => 0,
            Some(_) => return Err(Rejection::NotAllowed),
            None => self.check_pull_source(agent, is_supervisor)?,
        };
        // An agent who started the conversation has it without an assignment.
        let expected_agent = expected_agent.filter(|expected_agent| {
            is_supervisor && *expected_agent != agent && self.state.has_served(expected_agent)
        });
        Ok(Handover {
            to: agent.clone(),
            previous_agent: expected_agent.cloned(),
            via: AssignedVia::Pull,
            overload_allowance: allowance,
        })
    }

    /// Whether the agent may take a conversation that nobody is assigned. Returns by how many conversations
    /// their capacity may be exceeded.
    fn check_pull_source(&self, agent: &AgentId, is_supervisor: bool) -> Result<u32, Rejection> {
        if let Some(allowance) = self.state.resume_overload_allowance(agent, is_supervisor, self.rules) {
            return allowance;
        }
        let is_open_to_agent = |queue| self.rules.center.allows_pull(agent, queue);
        if is_supervisor || self.state.queue().is_some_and(is_open_to_agent) {
            Ok(0)
        } else {
            Err(Rejection::NotAllowed)
        }
    }

    fn check_warm_transfer(&self, caller: &Caller<'_>, colleague: &AgentId) -> Result<Handover, Rejection> {
        let assigned = self.assignment_for(caller)?.map(|(agent, _)| agent);
        self.state.active_consult(colleague).ok_or(Rejection::UnknownTarget)?;
        let own =
            caller.agent.filter(|agent| caller.privilege == Privilege::Agent && *agent != colleague).cloned();
        Ok(Handover {
            to: colleague.clone(),
            previous_agent: assigned.or(own),
            via: AssignedVia::WarmTransfer,
            overload_allowance: 0,
        })
    }

    /// The new agent joins before the previous one leaves, so the customer is never without one.
    fn assign_directly(
        &mut self,
        by: &Actor,
        handover: Handover,
        reserved: PullReservation,
    ) -> Result<(), Rejection> {
        let Handover { to: agent, previous_agent: from, via, .. } = handover;
        if self.now >= reserved.deadline || self.state.was_used(reserved.id) {
            return Err(Rejection::NoOffer);
        }
        let leaving = self.state.assignment().map(|(agent, _)| agent.clone()).or(from);
        if let Some(reservation) = self.state.routing.offer.as_ref().map(|offer| offer.reservation) {
            self.push(
                by.clone(),
                Audience::Staff,
                EventKind::OfferEnded { reservation, reason: OfferEnd::Withdrawn },
            );
        }
        if let Some(AcceptedOffer { reservation, agent }) = self.state.routing.assignment.clone() {
            let reason = ConcludeReason::Transferred;
            self.push(by.clone(), Audience::Staff, EventKind::Concluded { reservation, agent, reason });
        }
        let assigned = EventKind::Assigned { reservation: reserved.id, agent: agent.clone(), via };
        self.push(by.clone(), Audience::Staff, assigned);
        if self.state.phase == Phase::Online {
            self.join_as_staff(&agent, Audience::All);
        }
        if via == AssignedVia::WarmTransfer {
            // The receipt goes to the agent who transfers.
            self.receipt = ReceiptDetail::None;
        }
        if let Some(party) = leaving.and_then(|agent| self.state.party_of(&agent)) {
            self.leave_transferred(party);
        }
        Ok(())
    }

    pub(in crate::session::decide) fn leave_transferred(&mut self, party: PartyId) {
        let reason = LeaveReason::Transferred;
        let then = AfterLeave::Keep;
        self.push_party_event(party, EventKind::Left { party, reason, then });
    }

    /// Gives the agent a party with this audience, in place of one with another.
    pub(in crate::session::decide) fn join_as_staff(&mut self, agent: &AgentId, audience: Audience) {
        let by = Actor::Staff(agent.clone());
        let here = self.state.party_of(agent).and_then(|party| self.state.present_party(party));
        match here.map(|here| (here.party.id, here.party.audience)) {
            Some((party, own)) if own == audience => {
                self.receipt = ReceiptDetail::Joined { party };
                return;
            }
            Some((party, own)) => {
                let left = EventKind::Left { party, reason: LeaveReason::Requested, then: AfterLeave::Keep };
                self.push(by.clone(), own, left);
            }
            None => {}
        }
        let is_agent = self.has_role(agent, StaffRole::Agent);
        let role = if is_agent { self.rules.role_of(agent) } else { Role::Supervisor };
        let party = self.new_party(role, self.nick_of(agent), Some(agent), audience);
        self.add_party(&by, party);
    }

    pub(in crate::session::decide) fn has_role(&self, agent: &AgentId, role: StaffRole) -> bool {
        self.rules.center.agents.get(agent).is_some_and(|known| known.roles.contains(&role))
    }

    /// The current or last queue, or else the service's.
    pub(in crate::session::decide) fn queue_name(&self) -> String {
        self.state.last_queue().unwrap_or(&self.rules.service.queue).to_owned()
    }

    pub(in crate::session::decide) fn conversation_weight(&self) -> u32 {
        self.rules.service.weight.unwrap_or(1)
    }
}

impl Caller<'_> {
    /// The author for events whose audience may be wider than that of the caller's party.
    pub(in crate::session::decide) fn named_actor(&self) -> Actor {
        self.agent.map_or_else(|| self.by.clone(), |agent| Actor::Staff(agent.clone()))
    }
}
