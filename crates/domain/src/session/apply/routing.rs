//! Applies the events of routing: queues, offers and assignments, and the outbox for agents' journals.

use holdfast_base::limits;
use holdfast_base::types::routing::Requirements;
use holdfast_base::types::{AgentId, ReservationId, Time};
use holdfast_text::language;

use crate::session::event::{Event, OfferEnd, ReservationCommand, TransferTo};
use crate::session::{AcceptedOffer, PendingCommand, Phase, QueueEntry, Session};

impl Session {
    /// Must precede [`Self::apply_queued`]. Tiers keep their times while the wait continues in the same queue.
    pub(super) fn apply_requirements(
        &mut self,
        event: &Event,
        queue: &str,
        requirements: Option<&Requirements>,
    ) {
        let continues = self.queue() == Some(queue);
        let start = if continues {
            self.routing.queued_at.unwrap_or(self.routing.unassigned_since)
        } else {
            event.at
        };
        self.routing.queued_at = requirements.map(|_| start);
        self.routing.requirements = requirements.cloned().map(Box::new);
    }

    /// Ends the preference for `agent`, or for anyone.
    fn end_preference(&mut self, agent: Option<&AgentId>) {
        if let Some(requirements) = &mut self.routing.requirements {
            requirements.preference.take_if(|prefer| agent.is_none_or(|agent| *agent == prefer.agent));
        }
    }

    pub(super) fn apply_queued(&mut self, event: &Event, queue: &str, priority: i32, since: Time) {
        if !self.routing.is_waiting {
            self.routing.unassigned_since = event.at;
            self.routing.avoided_agents.clear();
        }
        if let Some(guess) = &mut self.routing.guessed_queue {
            let left = self.routing.queue_entry.as_ref().map(|entry| entry.queue.as_str());
            if guess.is_wrong {
                (guess.queue, guess.is_wrong) = (queue.to_owned(), false);
            } else if guess.queue == queue && left != Some(queue) {
                guess.previous = left.map(str::to_owned);
            }
        }
        // The place keeps the queue's or step's part, because the tags may change.
        let priority = priority.saturating_sub(self.queued_priority().1.map_or(0, |it| it.priority));
        self.routing.queue_entry = Some(QueueEntry { queue: queue.to_owned(), priority, since });
        self.routing.is_waiting = matches!(self.phase, Phase::Online | Phase::Offline);
        self.routing.changed_seq = event.seq;
        self.reset_idle(event);
    }

    pub(super) fn apply_assigned(&mut self, event: &Event, reservation: ReservationId, agent: &AgentId) {
        self.routing.offer = None;
        self.routing.is_waiting = false;
        self.routing.preferred_agent = None;
        self.routing.requirements = None;
        self.routing.queued_at = None;
        self.routing.guessed_queue = None;
        self.routing.avoided_agents.clear();
        self.routing.assignment = Some(AcceptedOffer { reservation, agent: agent.clone() });
        self.add_record_agent(Some(agent.clone()));
        self.add_to_outbox(event, reservation, agent.clone(), ReservationCommand::Engage);
        self.reset_idle(event);
    }

    pub(super) fn apply_concluded(&mut self, event: &Event, reservation: ReservationId, agent: &AgentId) {
        self.routing.assignment.take_if(|work| work.reservation == reservation);
        self.add_to_outbox(event, reservation, agent.clone(), ReservationCommand::Release);
    }

    pub(super) fn apply_language_queue(&mut self, queue: &str) {
        self.routing.rule_queue.get_or_insert_with(|| queue.to_owned());
        if self.known_language().is_none() {
            let guess = self.routing.guessed_queue.get_or_insert_default();
            (guess.queue, guess.is_wrong) = (queue.to_owned(), false);
        }
    }

    pub(super) fn guess_behind_rule_queue(&self) -> Option<String> {
        let is_routed = self.routing.rule_queue.is_some()
            || self.routing.guessed_queue.is_some()
            || self.routing.guessed_assignee.is_some();
        let is_guessed = is_routed && self.known_language().is_none();
        is_guessed.then(|| self.language().to_owned())
    }

    pub(super) fn drop_rule_queue_if_wrong(&mut self, guess: Option<String>) {
        if guess.is_some_and(|guess| !language::is_same(&guess, self.language())) {
            self.routing.rule_queue = None;
            if let Some(guessed) = &mut self.routing.guessed_queue {
                guessed.is_wrong = true;
            }
            if let Some(guessed) = &mut self.routing.guessed_assignee {
                guessed.is_wrong = true;
            }
        }
    }

    pub(super) fn apply_transferred(&mut self, target: &TransferTo) {
        self.routing.is_transferred = true;
        self.routing.guessed_assignee = None;
        self.end_preference(None);
        self.routing.preferred_agent = match target {
            TransferTo::Agent(agent) => Some(agent.clone()),
            TransferTo::Queue(_) | TransferTo::Step { .. } => None,
        };
    }

    pub(super) fn apply_offer_ended(&mut self, event: &Event, reservation: ReservationId, reason: OfferEnd) {
        let Some(offer) = self.routing.offer.take_if(|offer| offer.reservation == reservation) else {
            return;
        };
        self.routing.changed_seq = event.seq;
        if self.routing.preferred_agent.as_ref() == Some(&offer.agent) {
            self.routing.preferred_agent = None;
        }
        self.end_preference(Some(&offer.agent));
        if matches!(reason, OfferEnd::Declined | OfferEnd::TimedOut) {
            self.routing.avoided_agents.retain(|agent| *agent != offer.agent);
            self.routing.avoided_agents.push(offer.agent.clone());
            if self.routing.avoided_agents.len() > limits::AVOIDED_AGENTS_MAX {
                self.routing.avoided_agents.remove(0);
            }
        }
        self.add_to_outbox(event, reservation, offer.agent, ReservationCommand::Release);
        if let Some(release) = self.routing.outbox.last_mut() {
            release.is_offer_missed = reason == OfferEnd::TimedOut;
        }
    }

    /// A later command for a reservation replaces the earlier one, because a release is final.
    pub(super) fn add_to_outbox(
        &mut self,
        event: &Event,
        reservation: ReservationId,
        agent: AgentId,
        command: ReservationCommand,
    ) {
        self.routing.outbox.retain(|entry| entry.reservation != reservation);
        self.routing.outbox.push(PendingCommand {
            reservation,
            agent,
            command,
            seq: event.seq,
            is_offer_missed: false,
        });
        if command == ReservationCommand::Release && !self.routing.ended_reservations.contains(&reservation) {
            if self.routing.ended_reservations.len() >= limits::ENDED_RESERVATIONS_MAX {
                self.routing.ended_reservations.pop_front();
            }
            self.routing.ended_reservations.push_back(reservation);
        }
    }
}
