//! Accepting and declining offers, transfers, notes, dispositions and concluding. An agent's capacity is kept
//! in the agent's own journal, which the session updates through its outbox.

use holdfast_base::limits;
use holdfast_base::types::{AgentId, AssignedVia, Audience, PartyId, ReservationId};
use holdfast_config::center::StaffRole;
use holdfast_text::normalize::fold_name;

use crate::session::decide::{Caller, DecisionBuilder, Privilege, validate};
use crate::session::event::{
    Actor, AfterLeave, CloseReason, ConcludeReason, EventKind, LeaveReason, OfferEnd, Pull, TransferTo,
};
use crate::session::{Phase, PresentParty, ReceiptDetail, Rejection};

impl DecisionBuilder<'_> {
    /// The agent accepts the offer and joins in the same decision.
    pub(crate) fn accept_offer(
        &mut self,
        caller: &Caller<'_>,
        reservation: ReservationId,
    ) -> Result<(), Rejection> {
        let agent = caller.agent.ok_or(Rejection::NotAllowed)?;
        let is_assigned = self
            .state
            .routing
            .assignment
            .as_ref()
            .is_some_and(|work| work.reservation == reservation && work.agent == *agent);
        if is_assigned {
            self.receipt = self
                .state
                .party_of(agent)
                .map_or(ReceiptDetail::None, |party| ReceiptDetail::Joined { party });
            return Ok(());
        }
        if self.state.consult_for_reservation(reservation, agent).is_some() {
            return self.accept_consult(agent, reservation);
        }
        self.check_offer(agent, reservation)?;
        let kind = EventKind::Assigned { reservation, agent: agent.clone(), via: AssignedVia::Offer };
        self.push(caller.by.clone(), Audience::Staff, kind);
        if self.state.phase == Phase::Offline {
            return Ok(());
        }
        match caller.present {
            Some(here) if here.is_serving() => {
                self.receipt = ReceiptDetail::Joined { party: here.party.id };
                return Ok(());
            }
            // A coach who accepts rejoins as a new, visible party.
            Some(here) => self.push_left(caller, here.party.id, LeaveReason::Requested),
            None => {}
        }
        let by = Actor::Staff(agent.clone());
        let party =
            self.new_party(self.rules.role_of(agent), self.nick_of(agent), Some(agent), Audience::All);
        self.add_party(&by, party);
        Ok(())
    }

    pub(crate) fn decline_offer(
        &mut self,
        caller: &Caller<'_>,
        reservation: ReservationId,
    ) -> Result<(), Rejection> {
        let agent = caller.agent.ok_or(Rejection::NotAllowed)?;
        if self.state.consult_for_reservation(reservation, agent).is_some() {
            return self.decline_consult(agent, reservation);
        }
        self.check_offer(agent, reservation)?;
        let kind = EventKind::OfferEnded { reservation, reason: OfferEnd::Declined };
        self.push(caller.by.clone(), Audience::Staff, kind);
        Ok(())
    }

    fn check_offer(&self, agent: &AgentId, reservation: ReservationId) -> Result<(), Rejection> {
        let offer = self.state.routing.offer.as_ref().ok_or(Rejection::NoOffer)?;
        let is_callers = offer.reservation == reservation && offer.agent == *agent;
        if is_callers && self.now < offer.deadline { Ok(()) } else { Err(Rejection::NoOffer) }
    }

    pub(crate) fn push_left(&mut self, caller: &Caller<'_>, party: PartyId, reason: LeaveReason) {
        let Some(audience) = self.state.present_party(party).map(|here| here.party.audience) else { return };
        self.push(caller.by.clone(), audience, EventKind::Left { party, reason, then: AfterLeave::Keep });
    }

    /// The assignment that the caller may conclude or transfer: their own, or any for programs and
    /// supervisors. A visible agent may also do so in a session that has no assignment.
    pub(crate) fn assignment_for(
        &self,
        caller: &Caller<'_>,
    ) -> Result<Option<(AgentId, ReservationId)>, Rejection> {
        let work = self.state.routing.assignment.as_ref();
        let is_callers = work.is_some_and(|work| Some(&work.agent) == caller.agent);
        let unassigned = work.is_none()
            && caller.privilege == Privilege::Agent
            && (caller.present.is_some_and(PresentParty::is_serving) || self.may_wrap_up(caller));
        if matches!(caller.privilege, Privilege::Customer | Privilege::Bot) {
            return Err(Rejection::NotAllowed);
        }
        if is_callers || caller.can_act_for_others() || caller.is_inbox_member || unassigned {
            return Ok(work.map(|work| (work.agent.clone(), work.reservation)));
        }
        Err(Rejection::NotAssigned)
    }

    fn may_wrap_up(&self, caller: &Caller<'_>) -> bool {
        self.state.phase == Phase::Offline && caller.agent.is_some_and(|agent| self.state.has_served(agent))
    }

    /// Ends an agent's work. This closes the chat unless other staff are serving it.
    pub(crate) fn conclude(
        &mut self,
        caller: &Caller<'_>,
        disposition: Option<&str>,
        note: Option<&str>,
    ) -> Result<(), Rejection> {
        if self.state.is_consult_participant(caller) {
            return self.conclude_consult(caller, disposition, note);
        }
        let work = self.assignment_for(caller)?;
        let bot =
            caller.present.filter(|here| here.is_bot_agent() && self.state.custom_step(self.rules).is_some());
        if let (Some(bot), Some(work)) = (bot, &work) {
            return self.conclude_bot(caller, bot.party.id, work.clone(), disposition, note);
        }
        self.record_wrap_up(caller, disposition, note)?;
        let assignee = work.as_ref().map(|(agent, _)| agent).or(caller.agent).cloned();
        if let Some((agent, reservation)) = work {
            let kind = EventKind::Concluded { reservation, agent, reason: ConcludeReason::Done };
            self.push(caller.by.clone(), Audience::Staff, kind);
        }
        if self.state.phase == Phase::Online {
            let party = assignee.and_then(|agent| self.state.party_of(&agent));
            match party {
                Some(party)
                    if self.state.has_serving_party_except(Some(party)) && self.state.inbox().is_none() =>
                {
                    self.push_left(caller, party, LeaveReason::Requested)
                }
                _ => self.push(
                    caller.by.clone(),
                    Audience::All,
                    EventKind::Closed { reason: CloseReason::Requested, verdict: None },
                ),
            }
        }
        Ok(())
    }

    pub(in crate::session::decide) fn record_wrap_up(
        &mut self,
        caller: &Caller<'_>,
        disposition: Option<&str>,
        note: Option<&str>,
    ) -> Result<(), Rejection> {
        let disposition = disposition.map(|code| self.disposition_code(code)).transpose()?;
        note.map_or(Ok(()), |note| validate::check_text("note", note))?;
        let audience = caller.staff_audience();
        if let Some(code) = disposition {
            self.push(caller.by.clone(), audience, EventKind::Disposition { code });
        }
        if let Some(text) = note {
            self.push(caller.by.clone(), audience, EventKind::note(text));
        }
        Ok(())
    }

    /// In a custom flow, a bot concludes its step instead of the chat, with a result of its choice and a
    /// summary for the next agent.
    fn conclude_bot(
        &mut self,
        caller: &Caller<'_>,
        party: PartyId,
        (agent, reservation): (AgentId, ReservationId),
        result: Option<&str>,
        summary: Option<&str>,
    ) -> Result<(), Rejection> {
        let result = result.unwrap_or("done");
        validate::check_name("disposition", result, limits::NAME_CHARS)?;
        summary.map_or(Ok(()), |summary| validate::check_text("note", summary))?;
        self.push(
            caller.by.clone(),
            Audience::Staff,
            EventKind::Concluded { reservation, agent, reason: ConcludeReason::Done },
        );
        self.store_userdata(
            summary.iter().map(|summary| ("system.summary".to_owned(), (*summary).to_owned())).collect(),
        );
        self.push_left(caller, party, LeaveReason::Requested);
        self.end_step(result);
        Ok(())
    }

    /// Transfers the interaction. The customer's waiting time so far still counts in the new queue.
    pub(crate) fn transfer(&mut self, caller: &Caller<'_>, target: &TransferTo) -> Result<(), Rejection> {
        let work = self.assignment_for(caller)?;
        if self.state.inbox().is_some() {
            return self.transfer_in_inbox(caller, target);
        }
        if let TransferTo::Agent(agent) = target
            && self.state.active_consult(agent).is_some()
        {
            return self.pull(caller, &Pull { transfer_to: Some(agent.clone()), ..Pull::default() });
        }
        let (queue, priority) = self.target_queue(target)?;
        if let Some(offer) = self.state.routing.offer.as_ref().map(|offer| offer.reservation) {
            let kind = EventKind::OfferEnded { reservation: offer, reason: OfferEnd::Withdrawn };
            self.push(caller.by.clone(), Audience::Staff, kind);
        }
        let own = caller.agent.filter(|_| caller.privilege == Privilege::Agent).cloned();
        let assignee = work.as_ref().map(|(agent, _)| agent.clone()).or(own);
        if let Some((agent, reservation)) = work {
            let kind = EventKind::Concluded { reservation, agent, reason: ConcludeReason::Transferred };
            self.push(caller.by.clone(), Audience::Staff, kind);
        }
        self.push(caller.by.clone(), Audience::Staff, EventKind::Transferred(target.clone()));
        self.end_consults();
        let since = self.state.routing.queue_entry.as_ref().map_or(self.now, |place| place.since);
        let queued = self.queued_event(queue, priority, since, None);
        self.push(caller.by.clone(), Audience::All, queued);
        if let Some(party) = assignee.and_then(|agent| self.state.party_of(&agent)) {
            self.push_left(caller, party, LeaveReason::Transferred);
        }
        Ok(())
    }

    pub(in crate::session::decide) fn target_queue(
        &self,
        target: &TransferTo,
    ) -> Result<(String, i32), Rejection> {
        let center = self.rules.center;
        let queue = match target {
            TransferTo::Queue(queue) => queue,
            TransferTo::Step { .. } => return Err(Rejection::UnknownTarget),
            TransferTo::Agent(agent) => {
                let agent = center.agents.get(agent).ok_or(Rejection::UnknownTarget)?;
                if !agent.roles.contains(&StaffRole::Agent) {
                    return Err(Rejection::UnknownTarget);
                }
                let current = self.state.routing.queue_entry.as_ref().map(|place| &place.queue);
                let same = current.filter(|queue| agent.queues.contains(queue));
                same.or(agent.queues.first()).ok_or(Rejection::UnknownTarget)?
            }
        };
        let found = center.queues.get(queue).ok_or(Rejection::UnknownTarget)?;
        // Only an agent of the conversation's unit is ever offered it. Sign-in groups can add such agents later.
        let unit = self.state.unit();
        let can_be_served = found.unit == unit
            || center.sign_in.values().any(|provider| !provider.group.is_empty())
            || center
                .agents
                .values()
                .any(|agent| agent.queues.contains(queue) && agent.units.iter().any(|own| own == unit));
        if can_be_served { Ok((queue.clone(), found.priority)) } else { Err(Rejection::UnknownTarget) }
    }

    pub(crate) fn add_note(
        &mut self,
        caller: &Caller<'_>,
        text: &str,
        mentions: &[AgentId],
    ) -> Result<(), Rejection> {
        if !caller.agent.is_some_and(|agent| self.state.inbox.mentioned_agents.contains(agent)) {
            self.check_may_annotate(caller)?;
        }
        validate::check_text("note", text)?;
        self.check_mentions(caller, mentions)?;
        let note = EventKind::Note { text: text.to_owned(), mentions: mentions.to_vec(), envelope: None };
        self.push(caller.by.clone(), caller.staff_audience(), note);
        Ok(())
    }

    pub(crate) fn set_disposition(&mut self, caller: &Caller<'_>, code: &str) -> Result<(), Rejection> {
        self.check_may_annotate(caller)?;
        let code = self.disposition_code(code)?;
        self.push(caller.by.clone(), caller.staff_audience(), EventKind::Disposition { code });
        Ok(())
    }

    fn check_may_annotate(&self, caller: &Caller<'_>) -> Result<(), Rejection> {
        if matches!(caller.privilege, Privilege::Customer | Privilege::Bot) {
            return Err(Rejection::NotAllowed);
        }
        self.state.check_may_edit(caller)
    }

    /// The service's spelling of a code. Any code is valid if the service defines none.
    pub(in crate::session::decide) fn disposition_code(&self, code: &str) -> Result<String, Rejection> {
        validate::check_name("disposition", code, limits::NAME_CHARS)?;
        let codes = &self.rules.service.dispositions;
        let exactly = codes.iter().find(|known| *known == code);
        match exactly.or_else(|| codes.iter().find(|known| fold_name(known) == fold_name(code))) {
            Some(known) => Ok(known.clone()),
            None if codes.is_empty() => Ok(code.to_owned()),
            None => Err(Rejection::NoDisposition),
        }
    }
}
