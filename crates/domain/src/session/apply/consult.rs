//! Applies the events of consults and conferences.

use holdfast_base::limits;
use holdfast_base::types::Seq;

use crate::session::event::{
    Actor, ConsultAccepted, ConsultEnded, ConsultOfferEnded, ConsultOffered, ConsultRequested, Event,
    EventKind, OfferEnd, ReservationCommand,
};
use crate::session::{Colleague, OpenConsult, Session};

impl Session {
    #[expect(clippy::wildcard_enum_match_arm, reason = "other events do not concern consults")]
    pub(super) fn apply_consult(&mut self, event: &Event) {
        match &event.kind {
            EventKind::ConsultRequested(request) => self.apply_consult_requested(event, request),
            EventKind::ConsultOffered(offered) => self.apply_consult_offered(offered),
            EventKind::ConsultOfferEnded(ended) => self.apply_consult_offer_ended(event, ended),
            EventKind::ConsultAccepted(accepted) => self.apply_consult_accepted(event, accepted),
            EventKind::ConsultEnded(ended) => self.apply_consult_ended(event, ended),
            EventKind::Concluded { .. } => self.set_consults_orphaned(true),
            EventKind::Assigned { .. } => self.set_consults_orphaned(false),
            _ => {}
        }
    }

    fn apply_consult_requested(&mut self, event: &Event, request: &ConsultRequested) {
        let from = match &event.by {
            Actor::Staff(agent) => Some(agent.clone()),
            Actor::Party(_) | Actor::Integration(_) | Actor::System => None,
        };
        self.consults.open.push(OpenConsult {
            request_seq: event.seq,
            mode: request.mode,
            target: request.target.clone(),
            inviter: from,
            colleague: None,
            weight: request.weight,
            priority: request.queue_priority,
            requested_at: event.at,
            deadline: request.deadline,
            changed_seq: event.seq,
            avoided_agents: Vec::new(),
            is_orphaned: false,
        });
    }

    fn apply_consult_offered(&mut self, offered: &ConsultOffered) {
        if let Some(consult) = self.consult_mut(offered.consult_seq) {
            let agent = offered.agent.clone();
            let reservation = offered.reservation;
            consult.colleague =
                Some(Colleague { agent, reservation, offer_deadline: Some(offered.deadline) });
        }
    }

    fn apply_consult_offer_ended(&mut self, event: &Event, ended: &ConsultOfferEnded) {
        let Some(consult) = self.consult_mut(ended.consult_seq) else { return };
        let Some(colleague) = consult.colleague.take_if(|known| known.reservation == ended.reservation)
        else {
            return;
        };
        consult.changed_seq = event.seq;
        if matches!(ended.reason, OfferEnd::Declined | OfferEnd::TimedOut) {
            consult.avoided_agents.retain(|agent| *agent != colleague.agent);
            consult.avoided_agents.push(colleague.agent.clone());
            if consult.avoided_agents.len() > limits::AVOIDED_AGENTS_MAX {
                consult.avoided_agents.remove(0);
            }
        }
        self.add_to_outbox(event, colleague.reservation, colleague.agent, ReservationCommand::Release);
    }

    fn apply_consult_accepted(&mut self, event: &Event, accepted: &ConsultAccepted) {
        let Some(consult) = self.consult_mut(accepted.consult_seq) else { return };
        let agent = accepted.agent.clone();
        let reservation = accepted.reservation;
        consult.colleague = Some(Colleague { agent: agent.clone(), reservation, offer_deadline: None });
        self.add_to_outbox(event, reservation, agent, ReservationCommand::Engage);
    }

    fn apply_consult_ended(&mut self, event: &Event, ended: &ConsultEnded) {
        let Some(at) = self.consults.open.iter().position(|consult| consult.request_seq == ended.consult_seq)
        else {
            return;
        };
        let Some(Colleague { agent, reservation, .. }) = self.consults.open.remove(at).colleague else {
            return;
        };
        // A promoted conference participant keeps the reservation as their assignment.
        if self.routing.assignment.as_ref().is_none_or(|work| work.reservation != reservation) {
            self.add_to_outbox(event, reservation, agent, ReservationCommand::Release);
        }
    }

    /// Records that the session has lost its assigned agent, or has a new one.
    fn set_consults_orphaned(&mut self, is_orphaned: bool) {
        self.consults.open.iter_mut().for_each(|consult| consult.is_orphaned = is_orphaned);
    }

    fn consult_mut(&mut self, seq: Seq) -> Option<&mut OpenConsult> {
        self.consults.open.iter_mut().find(|consult| consult.request_seq == seq)
    }
}
