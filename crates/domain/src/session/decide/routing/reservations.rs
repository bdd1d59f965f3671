//! Handles messages from agents' journals. Every message is idempotent, because two journals reach agreement
//! by resending.

use holdfast_base::types::{AgentId, Audience, ReservationId, ReservationPurpose, ReservationTerms, Time};

use crate::session::decide::DecisionBuilder;
use crate::session::event::{
    Actor, AfterLeave, ConcludeReason, EventKind, LeaveReason, OfferEnd, ReservationCommand,
};
use crate::session::input::{FromAgent, ReservationReply};
use crate::session::{Decision, DecisionContext, Phase, Session};

impl Session {
    pub(crate) fn on_agent_message(
        &self,
        from: &FromAgent,
        rules: &DecisionContext<'_>,
        now: Time,
    ) -> Decision {
        let mut builder = DecisionBuilder::new(self, rules, now);
        let reply = match from {
            FromAgent::Reserved {
                reservation,
                agent,
                deadline,
                terms: ReservationTerms { purpose: ReservationPurpose::Consult(consult), .. },
                ..
            } => builder.offer_consult(*consult, *reservation, agent, *deadline),
            FromAgent::Reserved { reservation, agent, queue, deadline, terms } => {
                builder.on_reserved(*reservation, agent, queue, *deadline, terms)
            }
            FromAgent::GaveUp { reservation, agent } => builder.on_gave_up(*reservation, agent),
            FromAgent::SignedOut { reservation, agent } => builder.on_agent_signed_out(*reservation, agent),
            FromAgent::CheckHeld { reservation, agent } if self.holds_reservation(*reservation, agent) => {
                ReservationReply::Held
            }
            FromAgent::CheckHeld { .. } => ReservationReply::NotHeld,
            FromAgent::CommandDone { reservation, command } => {
                builder.on_command_done(*reservation, *command)
            }
            FromAgent::Absent { agent, alert_seq } => {
                builder.on_alert_missed(agent, *alert_seq);
                ReservationReply::Acknowledged
            }
        };
        let decision = if builder.drafts.is_empty() { Decision::default() } else { builder.finish() };
        Decision { reservation_reply: Some(reply), ..decision }
    }

    /// Whether the reservation is offered or in use here.
    fn holds_reservation(&self, reservation: ReservationId, agent: &AgentId) -> bool {
        let offer = self.routing.offer.as_ref().map(|offer| (offer.reservation, &offer.agent));
        let work = self.routing.assignment.as_ref().map(|work| (work.reservation, &work.agent));
        self.phase != Phase::Stopped
            && (offer == Some((reservation, agent))
                || work == Some((reservation, agent))
                || self.consult_for_reservation(reservation, agent).is_some())
    }

    /// Whether the reservation was used here before. A delayed duplicate must not bring it back.
    pub(crate) fn was_used(&self, reservation: ReservationId) -> bool {
        self.routing.ended_reservations.contains(&reservation)
            || self.routing.outbox.iter().any(|entry| entry.reservation == reservation)
    }

    /// Whether the agent's journal has yet to confirm this command.
    pub(crate) fn is_in_outbox(&self, reservation: ReservationId, command: ReservationCommand) -> bool {
        self.routing.outbox.iter().any(|entry| (entry.reservation, entry.command) == (reservation, command))
    }
}

impl DecisionBuilder<'_> {
    fn on_reserved(
        &mut self,
        reservation: ReservationId,
        agent: &AgentId,
        queue: &str,
        deadline: Time,
        terms: &ReservationTerms,
    ) -> ReservationReply {
        let state = &self.state;
        if state.holds_reservation(reservation, agent) {
            return ReservationReply::Held;
        }
        let wanted = (state.phase == Phase::Online || state.is_in_follow_up_step(self.rules))
            && state.waits_for_queue(queue)
            && state.routing.offer.is_none()
            && !state.was_used(reservation)
            && self.now < deadline;
        if !wanted {
            return ReservationReply::Denied;
        }
        let kind = EventKind::Offered {
            reservation,
            agent: agent.clone(),
            queue: queue.to_owned(),
            deadline,
            reasons: terms.reasons.clone(),
        };
        self.push_system(Audience::Staff, kind);
        ReservationReply::Held
    }

    fn on_gave_up(&mut self, reservation: ReservationId, agent: &AgentId) -> ReservationReply {
        if let Some(reply) = self.give_up_consult(reservation, agent) {
            return reply;
        }
        if !self.state.holds_reservation(reservation, agent) {
            return ReservationReply::Acknowledged;
        }
        if self.state.routing.offer.as_ref().is_some_and(|offer| offer.reservation == reservation) {
            self.push_system(
                Audience::Staff,
                EventKind::OfferEnded { reservation, reason: OfferEnd::AgentGone },
            );
            return ReservationReply::Acknowledged;
        }
        if !self.state.is_in_outbox(reservation, ReservationCommand::Engage) {
            // The agent's journal has confirmed the engagement, so this message is outdated.
            return ReservationReply::Held;
        }
        let concluded =
            EventKind::Concluded { reservation, agent: agent.clone(), reason: ConcludeReason::AgentLeft };
        self.push_system(Audience::Staff, concluded);
        self.requeue_follow_up();
        let here = self.state.present.iter().find(|here| here.party.agent.as_ref() == Some(agent));
        if let Some((party, audience)) = here.map(|here| (here.party.id, here.party.audience)) {
            let left = EventKind::Left { party, reason: LeaveReason::Absent, then: AfterLeave::Keep };
            self.push_system(audience, left);
        }
        ReservationReply::Acknowledged
    }

    /// An agent who signs out leaves their chats. After the close they may still return to wrap them up.
    fn on_agent_signed_out(&mut self, reservation: ReservationId, agent: &AgentId) -> ReservationReply {
        let state = &self.state;
        if !state.holds_reservation(reservation, agent) {
            return ReservationReply::NotHeld;
        }
        let is_assignee =
            state.routing.assignment.as_ref().is_some_and(|work| work.reservation == reservation);
        let here = state.present.iter().find(|here| here.party.agent.as_ref() == Some(agent));
        let leaves = here.filter(|_| is_assignee && state.phase == Phase::Online);
        if let Some((party, audience)) = leaves.map(|here| (here.party.id, here.party.audience)) {
            let left = EventKind::Left { party, reason: LeaveReason::Requested, then: AfterLeave::Keep };
            self.push(Actor::Party(party), audience, left);
        }
        self.on_colleague_lost(reservation, agent);
        ReservationReply::Acknowledged
    }

    fn on_command_done(
        &mut self,
        reservation: ReservationId,
        command: ReservationCommand,
    ) -> ReservationReply {
        if self.state.is_in_outbox(reservation, command) && self.state.phase != Phase::Stopped {
            self.push_system(Audience::Nobody, EventKind::CommandAcknowledged { reservation, command });
        }
        ReservationReply::Acknowledged
    }
}
