//! The effects of consults that are waiting for an offer.

use holdfast_base::types::Invitation;
use holdfast_base::types::routing::{Requirements, RoutingRequest};

use crate::session::event::ConsultTarget;
use crate::session::{Effect, OpenConsult, PendingEffect, Session};

impl Session {
    pub(super) fn consult_effects(&self) -> impl Iterator<Item = PendingEffect> {
        let waiting = self.consults().iter().filter(|consult| consult.colleague.is_none());
        waiting.map(|consult| PendingEffect { after: consult.changed, what: self.consult_effect(consult) })
    }

    fn consult_effect(&self, consult: &OpenConsult) -> Effect {
        match &consult.target {
            ConsultTarget::Agent(agent) => {
                let invitation = Invitation {
                    reservation: consult.named_reservation(self.id),
                    queue: self.place().unwrap_or_default().to_owned(),
                    deadline: consult.deadline,
                    weight: consult.weight,
                    consult: consult.seq,
                };
                Effect::Invite { agent: agent.clone(), invitation }
            }
            ConsultTarget::Queue(queue) => Effect::Seek(Box::new(RoutingRequest {
                queue: queue.clone(),
                priority: consult.priority,
                since: consult.since,
                avoid: consult.avoid.clone(),
                consult: Some(consult.seq),
                unit: Some(self.unit().to_owned()),
                requirements: Requirements { weight: consult.weight, ..Requirements::default() },
                exclude: self.involved_agents(consult),
                ..RoutingRequest::default()
            })),
        }
    }
}
