//! How consults and conferences end: on request, by a deadline, or because the conversation has moved on.

use holdfast_base::types::{AgentId, AssignedVia, Audience, ConsultMode, ReservationId, Seq, Time};

use crate::session::decide::{Caller, DecisionBuilder, Privilege};
use crate::session::event::{
    Actor, AfterLeave, ConsultEnd, ConsultEnded, EventKind, LeaveReason, OfferEnd, ReservationCommand,
};
use crate::session::input::ReservationReply;
use crate::session::{Colleague, OpenConsult, Phase, PresentParty, Rejection, Session};

pub(in crate::session::decide) enum ConsultMove {
    End(Seq, ConsultEnd),
    /// A conference participant becomes the assigned agent.
    Promote(Colleague),
}

impl Session {
    pub(in crate::session::decide) fn next_consult_move(&self) -> Option<ConsultMove> {
        let consults = self.consults();
        let is_orphaned = consults.first()?.is_orphaned || !self.has_assistable_agent();
        let ending =
            |consult: &OpenConsult| Some((consult.request_seq, self.consult_ending(consult, is_orphaned)?));
        if let Some((seq, reason)) = consults.iter().find_map(ending) {
            return Some(ConsultMove::End(seq, reason));
        }
        if !is_orphaned {
            return None;
        }
        // Only conference participants remain, and parties are in the order in which they joined.
        let mut agents = self.present.iter().filter_map(|here| here.party.agent.as_ref());
        agents
            .find_map(|agent| self.active_consult(agent)?.accepted_colleague().cloned())
            .map(ConsultMove::Promote)
    }

    fn consult_ending(&self, consult: &OpenConsult, is_orphaned: bool) -> Option<ConsultEnd> {
        let is_conference = consult.accepted_colleague().is_some() && consult.mode == ConsultMode::Conference;
        if self.phase != Phase::Online {
            Some(ConsultEnd::Withdrawn)
        } else if self.assignment().is_some_and(|(agent, _)| consult.agent() == Some(agent)) {
            Some(ConsultEnd::Assigned)
        } else if consult
            .accepted_colleague()
            .is_some_and(|colleague| self.party_of(&colleague.agent).is_none())
        {
            Some(ConsultEnd::Left)
        } else {
            (is_orphaned && !is_conference).then_some(ConsultEnd::Withdrawn)
        }
    }

    pub(in crate::session::decide) fn has_assistable_agent(&self) -> bool {
        let is_host = |here: &PresentParty| {
            here.is_serving()
                && here.party.agent.as_ref().is_none_or(|agent| self.active_consult(agent).is_none())
        };
        self.routing.assignment.is_some() || self.present.iter().any(is_host)
    }

    pub(in crate::session::decide) fn is_consult_participant(&self, caller: &Caller<'_>) -> bool {
        caller.agent.is_some_and(|agent| self.active_consult(agent).is_some())
    }

    pub(in crate::session::decide) fn consult_due(&self) -> Option<Time> {
        self.earliest_consult_deadline().map(|(at, _)| at)
    }

    /// The earliest deadline of any consult. An open offer uses its own deadline, which may be later than the
    /// request's. An accepted consult has no deadline.
    fn earliest_consult_deadline(&self) -> Option<(Time, Seq)> {
        let deadline = |consult: &OpenConsult| {
            let at =
                consult.colleague.as_ref().map_or(Some(consult.deadline), |known| known.offer_deadline)?;
            Some((at, consult.request_seq))
        };
        self.consults().iter().filter_map(deadline).min()
    }
}

impl DecisionBuilder<'_> {
    pub(in crate::session::decide) fn move_consult(&mut self, next: ConsultMove) {
        match next {
            ConsultMove::End(seq, reason) => self.end_consult(&Actor::System, seq, reason),
            ConsultMove::Promote(Colleague { agent, reservation, .. }) => {
                self.withdraw_offer(OfferEnd::Withdrawn);
                self.push_system(
                    Audience::Staff,
                    EventKind::Assigned { reservation, agent, via: AssignedVia::Promoted },
                );
            }
        }
    }

    pub(in crate::session::decide) fn on_consult_due(&mut self) {
        let Some((_, seq)) = self.state.earliest_consult_deadline() else { return };
        if self.state.find_consult(seq).is_some_and(|consult| consult.colleague.is_some()) {
            self.end_consult_offer(&Actor::System, seq, OfferEnd::TimedOut);
        } else {
            self.end_consult(&Actor::System, seq, ConsultEnd::TimedOut);
        }
    }

    /// Cancels a request or removes a colleague, who may also end their own part.
    pub(in crate::session::decide) fn cancel_consult(
        &mut self,
        caller: &Caller<'_>,
        seq: Seq,
    ) -> Result<(), Rejection> {
        if matches!(caller.privilege, Privilege::Customer | Privilege::Bot) {
            return Err(Rejection::NotAllowed);
        }
        let colleague = self.state.find_consult(seq).and_then(OpenConsult::accepted_colleague);
        let is_own = colleague.is_some_and(|colleague| Some(&colleague.agent) == caller.agent);
        if !is_own {
            self.assignment_for(caller)?;
        }
        self.state.find_consult(seq).ok_or(Rejection::NoConsult)?;
        self.end_consult(
            &caller.named_actor(),
            seq,
            if is_own { ConsultEnd::Left } else { ConsultEnd::Cancelled },
        );
        Ok(())
    }

    /// A colleague's `conclude` ends only their own part.
    pub(in crate::session::decide) fn conclude_consult(
        &mut self,
        caller: &Caller<'_>,
        disposition: Option<&str>,
        note: Option<&str>,
    ) -> Result<(), Rejection> {
        disposition.map_or(Ok(()), |code| self.set_disposition(caller, code))?;
        note.map_or(Ok(()), |note| self.add_note(caller, note, &[]))?;
        self.leave(caller, AfterLeave::Keep)
    }

    pub(in crate::session::decide) fn end_consults(&mut self) {
        while let Some(seq) = self.state.consults().first().map(|consult| consult.request_seq) {
            self.end_consult(&Actor::System, seq, ConsultEnd::Withdrawn);
        }
    }

    /// Ends a consult with its offer, if any. The colleague leaves unless they stay in another capacity.
    pub(in crate::session::decide) fn end_consult(&mut self, by: &Actor, seq: Seq, why: ConsultEnd) {
        let colleague = self.state.find_consult(seq).and_then(OpenConsult::accepted_colleague);
        let party = colleague.and_then(|colleague| self.state.party_of(&colleague.agent));
        self.push(
            by.clone(),
            Audience::Staff,
            EventKind::ConsultEnded(ConsultEnded { consult_seq: seq, reason: why }),
        );
        let reason = match why {
            ConsultEnd::Assigned | ConsultEnd::Replaced => return,
            ConsultEnd::Left => LeaveReason::Requested,
            ConsultEnd::Withdrawn if self.state.phase != Phase::Online => LeaveReason::ChatClosed,
            ConsultEnd::Withdrawn
            | ConsultEnd::Cancelled
            | ConsultEnd::Declined
            | ConsultEnd::TimedOut
            | ConsultEnd::Unavailable => LeaveReason::Removed,
        };
        if let Some(party) = party {
            self.push_party_event(party, EventKind::Left { party, reason, then: AfterLeave::Keep });
        }
    }

    /// Handles an agent's journal rejecting an invitation or giving up its reservation. Returns `None` if the
    /// reservation does not belong to a consult.
    pub(in crate::session::decide) fn give_up_consult(
        &mut self,
        reservation: ReservationId,
        agent: &AgentId,
    ) -> Option<ReservationReply> {
        let is_rejected = |consult: &&OpenConsult| {
            consult.agent() == Some(agent) && consult.named_reservation(self.state.id) == reservation
        };
        let consult = self.state.consult_for_reservation(reservation, agent);
        let consult = consult.or_else(|| self.state.consults().iter().find(is_rejected))?;
        let seq = consult.request_seq;
        let deadline = consult.colleague.as_ref().map(|known| known.offer_deadline);
        match deadline {
            Some(Some(_)) => self.end_consult_offer(&Actor::System, seq, OfferEnd::AgentGone),
            // The agent's journal has confirmed the engagement, so this message is outdated.
            Some(None) if !self.state.is_in_outbox(reservation, ReservationCommand::Engage) => {
                return Some(ReservationReply::Held);
            }
            Some(None) | None => self.end_consult(&Actor::System, seq, ConsultEnd::Unavailable),
        }
        Some(ReservationReply::Acknowledged)
    }

    /// Handles a colleague who signs out or loses access to the unit: ends their consult, or their offer if
    /// they have not accepted it yet.
    pub(in crate::session::decide) fn on_colleague_lost(
        &mut self,
        reservation: ReservationId,
        agent: &AgentId,
    ) {
        let Some(consult) = self.state.consult_for_reservation(reservation, agent) else { return };
        let seq = consult.request_seq;
        if consult.accepted_colleague().is_some() {
            self.end_consult(&Actor::System, seq, ConsultEnd::Left);
        } else {
            self.end_consult_offer(&Actor::System, seq, OfferEnd::AgentGone);
        }
    }
}
