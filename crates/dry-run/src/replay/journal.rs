//! An agent's journal in a replay: the real state machine, without storage and always connected.

use holdfast_base::limits;
use holdfast_base::types::routing::Availability;
use holdfast_base::types::{AgentId, MessageId, Seq, Time};
use holdfast_config::center::Center;
use holdfast_domain::agent::event::{AgentAct, AgentEvent, AgentEventKind, AgentInput};
use holdfast_domain::agent::{AgentDay, AgentEffect, CarriedOver, DevicePresence, EXTERNAL_TTL_MS_MAX};

use super::Shift;

const DEVICE: &str = "replay";

#[derive(Debug)]
pub(super) struct Journal {
    day: AgentDay,
    presence: DevicePresence,
}

impl Journal {
    pub(super) fn new(agent: AgentId) -> Self {
        let mut presence = DevicePresence::default();
        presence.on_connected(DEVICE, Time(0));
        Self { day: AgentDay::new(agent, 1), presence }
    }

    pub(super) const fn agent(&self) -> &AgentId {
        self.day.agent()
    }

    /// Whether the journal accepted the input.
    pub(super) fn try_apply(&mut self, input: &AgentInput, center: &Center, now: Time) -> bool {
        let Ok(decision) = self.day.decide(&mut self.presence, input, center, now) else { return false };
        decision.drafts.into_iter().for_each(|draft| self.append(draft.kind, now));
        if self.day.carried_reservations().is_some() {
            let next = AgentDay::new(self.agent().clone(), self.day.day_number().saturating_add(1));
            let ended = std::mem::replace(&mut self.day, next);
            if !ended.devices().is_empty() || !ended.carried_over().is_empty() {
                ended.next_day_events().into_iter().for_each(|kind| self.append(kind, now));
            }
        }
        true
    }

    pub(super) fn apply_shift(&mut self, shift: &Shift, center: &Center, now: Time) {
        let device = DEVICE.to_owned();
        let work = "external".to_owned();
        let mut acts = Vec::new();
        if shift.signed_in {
            if self.day.seq() == Seq(0) {
                self.append(self.day.open_event(CarriedOver::default()), now);
            }
            acts.push(AgentAct::SignIn { device, capacity: shift.capacity, queues: shift.queues.clone() });
            acts.push(AgentAct::SetReady { ready: shift.ready, reason: None });
        } else {
            acts.push(AgentAct::SignOut { device });
        }
        acts.push(match shift.external.min(limits::AGENT_CAPACITY_MAX) {
            0 => AgentAct::EndBusy { work },
            weight => AgentAct::SetBusy { work, weight: Some(weight), ttl_ms: EXTERNAL_TTL_MS_MAX },
        });
        for act in acts {
            self.try_apply(&AgentInput::Request { id: MessageId(DEVICE.to_owned()), act }, center, now);
        }
    }

    /// What the journal announces to the matchmaker; `None` while the agent is signed out.
    pub(super) fn availability(&self, now: Time) -> Option<Availability> {
        self.day.effects(now).into_iter().find_map(|effect| match effect.effect {
            AgentEffect::AnnounceSignedIn(available) => Some(available),
            AgentEffect::AnnounceSignedOut
            | AgentEffect::NotifySession { .. }
            | AgentEffect::CheckReservation { .. }
            | AgentEffect::ArchiveDay => None,
        })
    }

    pub(super) fn next_wake(&self, now: Time) -> Option<Time> {
        self.day.next_wake(&self.presence, now)
    }

    fn append(&mut self, kind: AgentEventKind, at: Time) {
        self.day.apply(&AgentEvent { seq: self.day.seq().next(), at, request_id: None, kind });
    }
}
