//! Offers waiting conversations to free agents, who accept, decline or miss them.

use holdfast_base::types::{ReservationId, ReservationTerms, Time};
use holdfast_domain::agent::event::AgentInput;
use holdfast_domain::session::input::{FromAgent, Input};

use super::sessions::Chat;
use super::{ChatTask, Simulation, Task};

const DECLINE_PROBABILITY: f64 = 0.02;
const MISS_PROBABILITY: f64 = 0.025;

/// A conversation that needs an offer. Live chats go before messaging, and then the longest wait.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct QueuePosition {
    pub(super) is_on_channel: bool,
    pub(super) since: Time,
    pub(super) chat: u64,
    pub(super) queue: &'static str,
}

impl<'a> Simulation<'a> {
    pub(super) fn make_offers(&mut self) {
        while let Some((position, agent)) = self.next_match() {
            self.waiting.remove(&position);
            self.with_chat(position.chat, |this, chat| this.offer(chat, position, agent));
        }
    }

    fn next_match(&self) -> Option<(QueuePosition, usize)> {
        self.waiting.first()?;
        let agents = self.agents.iter().enumerate();
        let mut free: Vec<_> =
            agents.filter(|(_, agent)| agent.day.readiness().0 && agent.day.free_capacity() > 0).collect();
        free.first()?;
        free.sort_by_key(|(_, agent)| {
            (agent.day.reservations().len(), agent.settings.queues.len(), agent.day.last_event_at())
        });
        self.waiting.iter().find_map(|position| {
            let serves = |queues: &[String]| queues.iter().any(|queue| queue == position.queue);
            free.iter()
                .find(|(_, agent)| serves(&agent.settings.queues))
                .map(|(index, _)| (*position, *index))
        })
    }

    /// The agent's journal reserves capacity, the session makes the offer, and the journal learns of it.
    fn offer(&mut self, chat: &mut Chat<'a>, position: QueuePosition, agent: usize) {
        let settings = &self.center.queues[position.queue];
        let reservation = ReservationId(self.random.bits());
        let deadline = self.now.plus(settings.offer_timeout);
        let session = chat.session.id();
        let queue = position.queue.to_owned();
        let terms = ReservationTerms::default();
        let reserve = AgentInput::Reserve {
            reservation,
            session,
            queue: queue.clone(),
            deadline,
            terms: terms.clone(),
        };
        if self.apply_agent_input(agent, &reserve).is_none() {
            // The chat keeps its `position`, so it is not matched again in an endless loop.
            return;
        }
        let id = self.agents[agent].id.clone();
        let reserved = FromAgent::Reserved { reservation, agent: id, queue, deadline, terms };
        if let Some(reply) = self.apply_session_input(chat, &Input::Agent(reserved)) {
            self.apply_agent_input(agent, &AgentInput::SessionReply { reservation, reply });
        }
        // Consecutive missed offers would make the agent not ready.
        let may_miss = settings.missed_max == 0 && self.agents[agent].day.as_checkpoint().missed_offers == 0;
        if self.random.chance(MISS_PROBABILITY) && may_miss {
            return;
        }
        let reaction = self.random.delay_ms(6.5 * self.agents[agent].habits.time_factor, 0.55);
        let response =
            if self.random.chance(DECLINE_PROBABILITY) { ChatTask::Decline } else { ChatTask::Accept };
        self.schedule_after(
            reaction.min(settings.offer_timeout - 1),
            Task::Chat(chat.number, response(reservation)),
        );
    }
}
