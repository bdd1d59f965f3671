//! Applies the events of routing: queues, offers and assignments, and the outbox for agents' journals.

use holdfast_base::limits;
use holdfast_base::types::routing::Requirements;
use holdfast_base::types::{AgentId, ReservationId, Time};
use holdfast_text::language;

use crate::session::event::{Event, OfferEnd, ReservationCommand, Target};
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
        let start =
            if continues { self.line.queued_at.unwrap_or(self.line.unassigned_since) } else { event.at };
        self.line.queued_at = requirements.map(|_| start);
        self.line.requirements = requirements.cloned().map(Box::new);
    }

    /// Ends the preference for `agent`, or for anyone.
    fn end_preference(&mut self, agent: Option<&AgentId>) {
        if let Some(requirements) = &mut self.line.requirements {
            requirements.prefer.take_if(|prefer| agent.is_none_or(|agent| *agent == prefer.agent));
        }
    }

    pub(super) fn apply_queued(&mut self, event: &Event, queue: &str, priority: i32, since: Time) {
        if !self.line.waiting {
            self.line.unassigned_since = event.at;
            self.line.avoided_agents.clear();
        }
        if let Some(guess) = &mut self.line.guessed_queue {
            let left = self.line.queue_entry.as_ref().map(|place| place.queue.as_str());
            if guess.is_wrong {
                (guess.queue, guess.is_wrong) = (queue.to_owned(), false);
            } else if guess.queue == queue && left != Some(queue) {
                guess.previous = left.map(str::to_owned);
            }
        }
        // The place keeps the queue's or step's part, because the tags may change.
        let priority = priority.saturating_sub(self.queued_priority().1.map_or(0, |it| it.priority));
        self.line.queue_entry = Some(QueueEntry { queue: queue.to_owned(), priority, since });
        self.line.waiting = matches!(self.phase, Phase::Online | Phase::Offline);
        self.line.changed_seq = event.seq;
        self.reset_idle(event);
    }

    pub(super) fn apply_assigned(&mut self, event: &Event, reservation: ReservationId, agent: &AgentId) {
        self.line.offer = None;
        self.line.waiting = false;
        self.line.prefer = None;
        self.line.requirements = None;
        self.line.queued_at = None;
        self.line.guessed_queue = None;
        self.line.avoided_agents.clear();
        self.line.work = Some(AcceptedOffer { reservation, agent: agent.clone() });
        self.add_record_agent(Some(agent.clone()));
        self.add_to_outbox(event, reservation, agent.clone(), ReservationCommand::Engage);
        self.reset_idle(event);
    }

    pub(super) fn apply_concluded(&mut self, event: &Event, reservation: ReservationId, agent: &AgentId) {
        self.line.work.take_if(|work| work.reservation == reservation);
        self.add_to_outbox(event, reservation, agent.clone(), ReservationCommand::Release);
    }

    pub(super) fn apply_language_queue(&mut self, queue: &str) {
        self.line.rule_queue.get_or_insert_with(|| queue.to_owned());
        if self.known_language().is_none() {
            let guess = self.line.guessed_queue.get_or_insert_default();
            (guess.queue, guess.is_wrong) = (queue.to_owned(), false);
        }
    }

    pub(super) fn guess_behind_rule_queue(&self) -> Option<String> {
        let is_routed = self.line.rule_queue.is_some() || self.line.guessed_queue.is_some();
        let is_guessed = is_routed && self.known_language().is_none();
        is_guessed.then(|| self.language().to_owned())
    }

    pub(super) fn drop_rule_queue_if_wrong(&mut self, guess: Option<String>) {
        if guess.is_some_and(|guess| !language::is_same(&guess, self.language())) {
            self.line.rule_queue = None;
            if let Some(guessed) = &mut self.line.guessed_queue {
                guessed.is_wrong = true;
            }
        }
    }

    pub(super) fn apply_transferred(&mut self, target: &Target) {
        self.line.is_transferred = true;
        self.end_preference(None);
        self.line.prefer = match target {
            Target::Agent(agent) => Some(agent.clone()),
            Target::Queue(_) | Target::Step { .. } => None,
        };
    }

    pub(super) fn apply_offer_ended(&mut self, event: &Event, reservation: ReservationId, why: OfferEnd) {
        let Some(offer) = self.line.offer.take_if(|offer| offer.reservation == reservation) else { return };
        self.line.changed_seq = event.seq;
        if self.line.prefer.as_ref() == Some(&offer.agent) {
            self.line.prefer = None;
        }
        self.end_preference(Some(&offer.agent));
        if matches!(why, OfferEnd::Declined | OfferEnd::TimedOut) {
            self.line.avoided_agents.retain(|agent| *agent != offer.agent);
            self.line.avoided_agents.push(offer.agent.clone());
            if self.line.avoided_agents.len() > limits::AVOIDED_AGENTS_MAX {
                self.line.avoided_agents.remove(0);
            }
        }
        self.add_to_outbox(event, reservation, offer.agent, ReservationCommand::Release);
        if let Some(release) = self.line.outbox.last_mut() {
            release.is_offer_missed = why == OfferEnd::TimedOut;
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
        self.line.outbox.retain(|entry| entry.reservation != reservation);
        self.line.outbox.push(PendingCommand {
            reservation,
            agent,
            command,
            seq: event.seq,
            is_offer_missed: false,
        });
        if command == ReservationCommand::Release && !self.line.ended_reservations.contains(&reservation) {
            if self.line.ended_reservations.len() >= limits::ENDED_RESERVATIONS_MAX {
                self.line.ended_reservations.pop_front();
            }
            self.line.ended_reservations.push_back(reservation);
        }
    }
}
