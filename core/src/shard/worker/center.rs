//! Another configuration is in force, and reaches those who are there already: agents at work, customers in line, conversations. What a
//! machine can see by itself, it is only woken for; what tells of a change is asked of it here. Never decides what comes of it.

use super::journal::{Journals, Machine, OpenJournal, PendingInput};
use super::{Done, Worker};
use crate::agent::AgentDay;
use crate::agent::event::AgentAct;
use crate::center::{Agent, Center, StaffRole};
use crate::session::event::{Actor, AfterLeave, Notice};
use crate::session::input::{Act, FromAgent};
use crate::session::{DecisionContext, Session};
use crate::shard::api::messages::{Reply, ToAgent, ToSession};
use crate::shard::config::centers::Place;
use crate::types::{Audience, MessageId, Role};

impl Worker {
    /// What the machine of a conversation has to know beside its own state, `ahead` being how far its time is before this worker's.
    pub(super) fn rules<'a>(&'a self, place: &'a Place, ahead: i64) -> DecisionContext<'a> {
        let queue_now = self.shared.queue_stats.queue(&place.service().queue);
        DecisionContext {
            service: place.service(),
            queue: place.queue(),
            open: place.open(),
            closed_at: place.closed_at(ahead - self.set),
            staffed: queue_now.staffed,
            waiting: queue_now.waiting,
            center: place.center(),
            queues: &*self.shared.queue_stats,
            masks: place.masks(),
        }
    }

    /// Waits for the next configuration.
    pub(super) fn heed_center(&mut self) {
        let renewed = self.shared.centers.renewed(self.center.version);
        self.wait(async move {
            renewed.await;
            Done::Renewed
        });
    }

    /// Everybody here hears of it.
    pub(super) fn renewed(&mut self, journals: &mut Journals) {
        let before = std::mem::replace(&mut self.center, self.shared.centers.current());
        self.heed_center();
        for journal in journals.all_open() {
            self.heed(journal, &before);
            self.wake(journal);
        }
    }

    /// What follows for one journal from the step from one configuration to that in force.
    pub(super) fn heed(&mut self, journal: &mut OpenJournal, before: &Center) {
        let center = self.center.clone();
        let asks = match &journal.machine {
            Machine::Agent(day, _) => {
                let knew = self.shared.centers.knew(day.agent());
                let acts = for_agent(day, (before, &center), knew).into_iter();
                acts.map(|act| PendingInput::Agent(ToAgent::Act(self.drawn(), act, Reply::Nobody))).collect()
            }
            Machine::Session(session, _) => self.for_session(session, (before, &center)),
        };
        asks.into_iter().for_each(|ask: PendingInput| self.input(journal, ask));
    }

    fn drawn(&self) -> MessageId {
        MessageId(format!("center-{:032x}", self.shared.runtime.random()))
    }

    /// New names of those who are here, and who may not go on with their work.
    fn for_session(&self, session: &Session, (before, now): (&Center, &Center)) -> Vec<PendingInput> {
        let mut asks = Vec::new();
        for (party, _) in session.parties() {
            let Some(agent) = &party.agent else { continue };
            let (Some(was), Some(is)) = (before.agents.get(agent), now.agents.get(agent)) else { continue };
            let supervises = |known: &Agent| known.roles.contains(&StaffRole::Supervisor);
            // A party keeps the powers of its role, so a demoted supervisor must leave.
            if party.role == Role::Supervisor && supervises(was) && !supervises(is) {
                let act = Act::Leave { then: AfterLeave::Keep };
                asks.push(PendingInput::internal(Actor::Staff(agent.clone()), self.drawn(), act));
                continue;
            }
            // Who has another name than the configuration gave them keeps it.
            if was.nick != is.nick && party.nick == was.nick {
                let act = Act::Notice { notice: Notice::Nick(is.nick.clone()), audience: Audience::All };
                asks.push(PendingInput::internal(Actor::Staff(agent.clone()), self.drawn(), act));
            }
        }
        if let Some((agent, reservation)) = session.assigned() {
            let may = |center: &Center| {
                let known = center.agents.get(agent);
                known.is_some_and(|known| known.units.iter().any(|unit| unit == session.unit()))
            };
            if may(before) && !may(now) {
                let left = FromAgent::Left { reservation, agent: agent.clone() };
                asks.push(PendingInput::Session(ToSession::Agent(agent.clone(), left)));
            }
        }
        asks
    }
}

/// Logs and counts the configured templates that failed during a decision.
pub(super) fn report_template_failures(session: &Session, decision: &crate::session::Decision) {
    for crate::session::TemplateFailure { template, error } in &decision.template_failures {
        crate::metrics::shard().template_failures.with_label_values(&["flow"]).inc();
        tracing::warn!(session = %session.id(), %template, %error, "a template failed");
    }
}

/// What is asked of an agent's day in their name: to be signed out, or to go on with what the configuration says.
fn for_agent(day: &AgentDay, (before, now): (&Center, &Center), knew: bool) -> Vec<AgentAct> {
    let is_agent = |known: &&Agent| known.roles.contains(&StaffRole::Agent);
    let was = before.agents.get(day.agent());
    let Some(is) = now.agents.get(day.agent()) else {
        return if knew { sign_out(day) } else { Vec::new() };
    };
    let lost_role = was.filter(is_agent).is_some() && !is_agent(&is);
    if lost_role || was.is_some_and(|was| was.password != is.password) {
        return sign_out(day);
    }
    let (capacity, queues) = (is.capacity, is.serves());
    let differs = day.capacity() != capacity || day.queues() != queues;
    let devices = day.signed_in().keys().filter(|_| differs).cloned();
    devices.map(|device| AgentAct::SignIn { device, capacity, queues: queues.to_vec() }).collect()
}

fn sign_out(day: &AgentDay) -> Vec<AgentAct> {
    day.signed_in().keys().cloned().map(|device| AgentAct::SignOut { device }).collect()
}
