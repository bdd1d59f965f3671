//! The effects of consults that are waiting for an offer.

use crate::session::event::ConsultTarget;
use crate::session::{Effect, OpenConsult, PendingEffect, Session};
use crate::types::Invitation;

impl Session {
    pub(super) fn consult_effects(&self) -> impl Iterator<Item = PendingEffect> {
        let waiting = self.consults().iter().filter(|consult| consult.colleague.is_none());
        waiting.filter_map(|consult| {
            Some(PendingEffect { after: consult.changed, what: self.consult_effect(consult)? })
        })
    }

    fn consult_effect(&self, consult: &OpenConsult) -> Option<Effect> {
        match &consult.target {
            ConsultTarget::Agent(agent) => {
                let invitation = Invitation {
                    reservation: consult.named_reservation(self.id),
                    queue: self.place().unwrap_or_default().to_owned(),
                    deadline: consult.deadline,
                    weight: consult.weight,
                    consult: consult.seq,
                };
                Some(Effect::Invite { agent: agent.clone(), invitation })
            }
            ConsultTarget::Queue(_) => None,
        }
    }
}
