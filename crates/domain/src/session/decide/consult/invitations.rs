//! Inviting a colleague to a consult or conference: the request, its offers and the invitee's response.

use holdfast_base::types::{AgentId, Audience, ConsultMode, ReservationId, Seq, Time};
use holdfast_config::center::StaffRole;

use crate::session::decide::{Caller, DecisionBuilder, validate};
use crate::session::event::{
    Actor, CapacityDemand, Consult, ConsultAccepted, ConsultEnd, ConsultOfferEnded, ConsultOffered,
    ConsultRequested, ConsultTarget, EventKind, OfferEnd,
};
use crate::session::input::ReservationReply;
use crate::session::{OpenConsult, Phase, ReceiptDetail, Rejection};

/// Consults and conferences in one conversation, including those that are only requested.
const OPEN_CONSULTS_MAX: usize = 4;
const QUEUE_TIMEOUT_MS: u64 = 120_000;

impl DecisionBuilder<'_> {
    /// Invites an agent or a queue. A named agent's journal is checked first, so that the caller learns at
    /// once if the agent is signed out or has no capacity.
    pub(in crate::session::decide) fn request_consult(
        &mut self,
        caller: &Caller<'_>,
        consult: &Consult,
    ) -> Result<(), Rejection> {
        self.assignment_for(caller)?;
        if !self.state.has_assistable_agent() || self.state.inbox().is_some() {
            return Err(Rejection::NotAssigned);
        }
        let note = consult.note.as_ref().filter(|note| !note.trim().is_empty());
        note.map_or(Ok(()), |note| validate::check_text("note", note))?;
        let replaces = self.check_invitee(caller, consult)?;
        if self.state.consults().len() >= OPEN_CONSULTS_MAX && !replaces {
            return Err(Rejection::TooLarge { field: "consults", limit: OPEN_CONSULTS_MAX as u64 });
        }
        let weight = match consult.mode {
            ConsultMode::Consult => self.rules.service.consult_weight,
            ConsultMode::Conference => self.conversation_weight(),
        };
        let queues = &self.rules.center.queues;
        let (priority, wait) = match &consult.target {
            ConsultTarget::Agent(agent) if !consult.is_agent_available => {
                let demand = CapacityDemand {
                    agent: agent.clone(),
                    queue: self.queue_name(),
                    weight,
                    overload_allowance: 0,
                };
                return Err(Rejection::NeedsCapacity(Box::new(demand)));
            }
            ConsultTarget::Agent(_) => {
                (0, queues.get(&self.queue_name()).unwrap_or(self.rules.service_queue).offer_timeout)
            }
            ConsultTarget::Queue(queue) => {
                (queues.get(queue).map_or(0, |queue| queue.priority), QUEUE_TIMEOUT_MS)
            }
        };
        let request = ConsultRequested {
            target: consult.target.clone(),
            mode: consult.mode,
            note: note.cloned(),
            weight,
            queue_priority: priority,
            deadline: self.now.plus(wait),
        };
        self.push(caller.named_actor(), Audience::Staff, EventKind::ConsultRequested(request));
        Ok(())
    }

    /// Checks the target, and returns whether the invitation would replace the invitee's consult.
    fn check_invitee(&self, caller: &Caller<'_>, consult: &Consult) -> Result<bool, Rejection> {
        let center = self.rules.center;
        let unit = self.state.unit();
        let open = self.state.consults();
        let agent = match &consult.target {
            ConsultTarget::Queue(queue) => {
                center
                    .queues
                    .get(queue)
                    .filter(|queue| queue.unit == unit)
                    .ok_or(Rejection::UnknownTarget)?;
                let is_pending = |known: &OpenConsult| {
                    known.target == consult.target && known.accepted_colleague().is_none()
                };
                return if open.iter().any(is_pending) { Err(Rejection::AlreadyInvited) } else { Ok(false) };
            }
            ConsultTarget::Agent(agent) => agent,
        };
        let known = center.agents.get(agent).ok_or(Rejection::UnknownTarget)?;
        let is_staff =
            known.roles.iter().any(|role| matches!(role, StaffRole::Agent | StaffRole::Supervisor));
        if !is_staff || known.is_bot || !known.units.iter().any(|own| own == unit) {
            return Err(Rejection::UnknownTarget);
        }
        let replaced = self
            .state
            .active_consult(agent)
            .filter(|known| known.mode == ConsultMode::Consult && consult.mode == ConsultMode::Conference);
        let is_invited = |known: &OpenConsult| known.agent() == Some(agent) && Some(known) != replaced;
        let serves = self
            .state
            .present
            .iter()
            .any(|here| here.is_serving() && here.party.agent.as_ref() == Some(agent));
        if serves || caller.agent == Some(agent) || open.iter().any(is_invited) {
            return Err(Rejection::AlreadyInvited);
        }
        Ok(replaced.is_some())
    }

    /// An agent's journal has reserved capacity for a consult.
    pub(in crate::session::decide) fn offer_consult(
        &mut self,
        consult_seq: Seq,
        reservation: ReservationId,
        agent: &AgentId,
        deadline: Time,
    ) -> ReservationReply {
        let state = &self.state;
        if state.consult_for_reservation(reservation, agent).is_some() {
            return ReservationReply::Held;
        }
        let is_wanted = |known: &OpenConsult| {
            let is_invitee = match &known.target {
                ConsultTarget::Agent(named) => named == agent,
                ConsultTarget::Queue(_) => !state.involved_agents(known).contains(agent),
            };
            is_invitee && known.colleague.is_none() && self.now < known.deadline.min(deadline)
        };
        if state.phase != Phase::Online
            || state.was_used(reservation)
            || !state.find_consult(consult_seq).is_some_and(is_wanted)
        {
            return ReservationReply::Denied;
        }
        let offered = ConsultOffered { consult_seq, reservation, agent: agent.clone(), deadline };
        self.push_system(Audience::Staff, EventKind::ConsultOffered(offered));
        ReservationReply::Held
    }

    /// The invitee accepts, and joins in the same decision.
    pub(in crate::session::decide) fn accept_consult(
        &mut self,
        agent: &AgentId,
        reservation: ReservationId,
    ) -> Result<(), Rejection> {
        let consult = self.state.consult_for_reservation(reservation, agent).ok_or(Rejection::NoOffer)?;
        if consult.accepted_colleague().is_some() {
            self.receipt = self
                .state
                .party_of(agent)
                .map_or(ReceiptDetail::None, |party| ReceiptDetail::Joined { party });
            return Ok(());
        }
        let seq = self.require_open_offer(consult)?;
        let mode = consult.mode;
        let replaced = self.state.active_consult(agent).map(|consult| consult.request_seq);
        let by = Actor::Staff(agent.clone());
        let accepted = ConsultAccepted { consult_seq: seq, reservation, agent: agent.clone() };
        self.push(by.clone(), Audience::Staff, EventKind::ConsultAccepted(accepted));
        if let Some(replaced) = replaced {
            self.end_consult(&by, replaced, ConsultEnd::Replaced);
        }
        let audience = match mode {
            ConsultMode::Consult => Audience::Staff,
            ConsultMode::Conference => Audience::All,
        };
        self.join_as_staff(agent, audience);
        Ok(())
    }

    pub(in crate::session::decide) fn decline_consult(
        &mut self,
        agent: &AgentId,
        reservation: ReservationId,
    ) -> Result<(), Rejection> {
        let seq = self.require_open_offer(
            self.state.consult_for_reservation(reservation, agent).ok_or(Rejection::NoOffer)?,
        )?;
        self.end_consult_offer(&Actor::Staff(agent.clone()), seq, OfferEnd::Declined);
        Ok(())
    }

    /// The consult's number, if its offer can still be answered.
    fn require_open_offer(&self, consult: &OpenConsult) -> Result<Seq, Rejection> {
        let deadline = consult.colleague.as_ref().and_then(|colleague| colleague.offer_deadline);
        if deadline.is_some_and(|deadline| self.now < deadline) {
            Ok(consult.request_seq)
        } else {
            Err(Rejection::NoOffer)
        }
    }

    /// Ends an offer, and with it a named invitation. A request to a queue goes on to the next agent.
    pub(in crate::session::decide) fn end_consult_offer(&mut self, by: &Actor, seq: Seq, why: OfferEnd) {
        let Some(consult) = self.state.find_consult(seq) else { return };
        let Some(reservation) = consult.colleague.as_ref().map(|known| known.reservation) else { return };
        let is_named = matches!(consult.target, ConsultTarget::Agent(_));
        let ended = ConsultOfferEnded { consult_seq: seq, reservation, reason: why };
        self.push(by.clone(), Audience::Staff, EventKind::ConsultOfferEnded(ended));
        if is_named {
            let why = match why {
                OfferEnd::Declined => ConsultEnd::Declined,
                OfferEnd::TimedOut => ConsultEnd::TimedOut,
                OfferEnd::Withdrawn => ConsultEnd::Withdrawn,
                OfferEnd::AgentGone => ConsultEnd::Unavailable,
            };
            self.end_consult(by, seq, why);
        }
    }
}
