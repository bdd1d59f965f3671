//! Ends a conversation in one decision, so that it can be erased. Nothing more leaves the conversation: the flow
//! takes no further step, and pending deliveries are abandoned.

use holdfast_base::types::{Audience, Time};

use crate::session::decide::DecisionBuilder;
use crate::session::event::{
    Actor, CloseReason, CloseVerdict, ConcludeReason, ConsultEnd, EventKind, OfferEnd, StopReason,
    TargetKind, TargetRemoval,
};
use crate::session::{AcceptedOffer, Decision, DecisionContext, Phase, Rejection, Session};

impl Session {
    /// Decides [`crate::session::input::Act::StopForErasure`]. A conversation that has stopped only loses the
    /// webhooks that delay its archiving.
    pub(in crate::session::decide) fn stop_for_erasure(
        &self,
        by: &Actor,
        rules: &DecisionContext<'_>,
        now: Time,
    ) -> Result<Decision, Rejection> {
        if *by != Actor::System {
            return Err(Rejection::NotAllowed);
        }
        if self.phase == Phase::NotCreated {
            return Err(Rejection::NoSession);
        }
        let mut builder = DecisionBuilder::new(self, rules, now);
        let is_stopped = self.phase == Phase::Stopped;
        for state in self.targets().filter(|state| !is_stopped || state.target.kind == TargetKind::Webhook) {
            builder.remove_target(state.id, TargetRemoval::CustomerRequest);
        }
        if !is_stopped {
            builder.force_stop();
        }
        Ok(builder.finish())
    }
}

impl DecisionBuilder<'_> {
    fn force_stop(&mut self) {
        self.fail_pending_attachments();
        if self.state.phase == Phase::Online {
            // A customer who is being erased gets no follow-up.
            let verdict = Some(CloseVerdict::Answered);
            self.push_system(Audience::All, EventKind::Closed { reason: CloseReason::Requested, verdict });
        }
        while self.state.open_action().is_some() {
            self.abandon_action();
        }
        self.withdraw_offer(OfferEnd::Withdrawn);
        let consults: Vec<_> = self.state.consults().iter().map(|consult| consult.request_seq).collect();
        for consult in consults {
            self.end_consult(&Actor::System, consult, ConsultEnd::Withdrawn);
        }
        let parties: Vec<_> = self.state.present.iter().map(|here| here.party.id).collect();
        for party in parties {
            self.remove_after_close(party);
        }
        if let Some(AcceptedOffer { reservation, agent }) = self.state.routing.assignment.clone() {
            self.push_system(
                Audience::Staff,
                EventKind::Concluded { reservation, agent, reason: ConcludeReason::AgentLeft },
            );
        }
        self.push_system(Audience::Staff, EventKind::Stopped { reason: StopReason::Done });
    }
}
