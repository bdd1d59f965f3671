//! What a session needs from others. Effects are derived from the state after every change and takeover, so
//! nothing about earlier requests must be remembered. The worker performs them.

mod action;
mod identify;
pub mod outbound;

use holdfast_base::types::routing::{Requirements, RoutingRequest};
use holdfast_base::types::{AgentId, Alert, ConsultInvitation, PartyId, ReservationId, Seq};

use crate::session::event::{ConsultTarget, ReservationCommand};
use crate::session::{OpenConsult, Session};

pub use self::action::ActionRequest;

/// An effect, and the event that must be published before it is performed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PendingEffect {
    pub after_seq: Seq,
    pub effect: Effect,
}

/// A request of a session to another component.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Effect {
    /// Find an agent for the conversation, or for a consult with a queue.
    FindAgent(Box<RoutingRequest>),
    /// A command to an agent's journal, which confirms it with [`crate::session::input::FromAgent::CommandDone`].
    /// `is_offer_missed` marks the release of an offer that timed out.
    ReservationCommand {
        agent: AgentId,
        reservation: ReservationId,
        command: ReservationCommand,
        is_offer_missed: bool,
    },
    /// Reserve a named colleague for a consult. Their journal replies with `Reserved` or `GaveUp`.
    Invite {
        agent: AgentId,
        invitation: ConsultInvitation,
    },
    /// Alert the agent in whose workbin the session woke. Their journal replies only with `Absent`.
    Alert {
        agent: AgentId,
        alert: Alert,
    },
    /// A request to an external system.
    Outbound(OutboundId),
    /// Send the request of the action that this event proposed.
    SendAction(Seq),
    /// Download the file of this `AttachmentPending` event.
    Download(Seq),
    Archive,
}

/// Identifies a request to an external system.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum OutboundId {
    /// The webhook call or email of the step that this event entered.
    Step(Seq),
    /// A bot's turn for this event.
    Turn(PartyId, Seq),
}

impl Session {
    /// All effects that are currently pending.
    #[must_use]
    pub fn effects(&self) -> Vec<PendingEffect> {
        if let Some((_, after_seq)) = self.stopped {
            let archive = PendingEffect { after_seq, effect: Effect::Archive };
            return if self.awaits_webhooks() { Vec::new() } else { vec![archive] };
        }
        let commands = self.routing.outbox.iter().map(|entry| PendingEffect {
            after_seq: entry.seq,
            effect: Effect::ReservationCommand {
                agent: entry.agent.clone(),
                reservation: entry.reservation,
                command: entry.command,
                is_offer_missed: entry.is_offer_missed,
            },
        });
        let routing =
            commands.chain(self.find_agent_effect()).chain(self.consult_effects()).chain(self.alert_effect());
        routing
            .chain(self.outbound_effect())
            .chain(self.action_effect())
            .chain(self.download_effects())
            .collect()
    }

    /// Whether its journal is complete: an owner may have begun to build the record from it.
    #[must_use]
    pub fn is_ready_for_archiving(&self) -> bool {
        self.stopped.is_some() && !self.awaits_webhooks()
    }

    /// The reservations whose release no agent's journal has confirmed.
    pub fn unconfirmed_releases(&self) -> impl Iterator<Item = (&AgentId, ReservationId)> {
        let releases =
            self.routing.outbox.iter().filter(|entry| entry.command == ReservationCommand::Release);
        releases.map(|entry| (&entry.agent, entry.reservation))
    }

    fn alert_effect(&self) -> Option<PendingEffect> {
        let parking = self.paused_parking()?;
        let alert = Alert { seq: parking.seq, route_at: parking.alert_until?, inbox: None };
        Some(PendingEffect {
            after_seq: alert.seq,
            effect: Effect::Alert { agent: parking.workbin_agent()?.clone(), alert },
        })
    }

    fn outbound_effect(&self) -> Option<PendingEffect> {
        let custom = self
            .flow
            .as_ref()
            .filter(|at| at.is_in_step && !self.is_bot_awaiting_action())?
            .custom_step
            .as_ref()?;
        let turn = custom.bot.as_ref().and_then(|bot| Some((bot.party, *bot.pending_turns.front()?)));
        let (after_seq, id) = match turn {
            Some((party, seq)) => (seq, OutboundId::Turn(party, seq)),
            None if custom.outbound_request.is_empty() => return None,
            None => (custom.entered_seq, OutboundId::Step(custom.entered_seq)),
        };
        Some(PendingEffect { after_seq, effect: Effect::Outbound(id) })
    }

    fn find_agent_effect(&self) -> Option<PendingEffect> {
        let line = &self.routing;
        let entry = line.queue_entry.as_ref()?;
        if !line.is_waiting || line.offer.is_some() {
            return None;
        }
        let effect = Effect::FindAgent(Box::new(RoutingRequest {
            queue: entry.queue.clone(),
            priority: self.queued_priority().0,
            waiting_since: entry.since,
            preferred_agent: line.preferred_agent.clone(),
            avoided_agents: line.avoided_agents.clone(),
            unit: Some(self.unit().to_owned()),
            requirements: line.requirements.as_deref().cloned().unwrap_or_default(),
            queued_at: line.queued_at,
            ..RoutingRequest::default()
        }));
        Some(PendingEffect { after_seq: line.changed_seq, effect })
    }
}

impl Session {
    fn consult_effects(&self) -> impl Iterator<Item = PendingEffect> {
        let waiting = self.consults().iter().filter(|consult| consult.colleague.is_none());
        waiting.map(|consult| PendingEffect {
            after_seq: consult.changed_seq,
            effect: self.consult_effect(consult),
        })
    }

    fn consult_effect(&self, consult: &OpenConsult) -> Effect {
        match &consult.target {
            ConsultTarget::Agent(agent) => {
                let invitation = ConsultInvitation {
                    reservation: consult.named_reservation(self.id),
                    queue: self.last_queue().unwrap_or_default().to_owned(),
                    deadline: consult.deadline,
                    weight: consult.weight,
                    consult_seq: consult.request_seq,
                };
                Effect::Invite { agent: agent.clone(), invitation }
            }
            ConsultTarget::Queue(queue) => Effect::FindAgent(Box::new(RoutingRequest {
                queue: queue.clone(),
                priority: consult.priority,
                waiting_since: consult.requested_at,
                avoided_agents: consult.avoided_agents.clone(),
                consult_seq: Some(consult.request_seq),
                unit: Some(self.unit().to_owned()),
                requirements: Requirements { weight: consult.weight, ..Requirements::default() },
                excluded_agents: self.involved_agents(consult),
                ..RoutingRequest::default()
            })),
        }
    }
}
