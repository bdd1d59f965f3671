//! Applies a new configuration to open journals. A state machine is only woken for changes that it can detect
//! itself; for the others, the worker sends it an input.

use holdfast_base::types::{Audience, MessageId, Role};
use holdfast_config::center::{Agent, Center, StaffRole};
use holdfast_config_store::centers::ServiceConfig;
use holdfast_domain::agent::AgentDay;
use holdfast_domain::agent::event::AgentAct;
use holdfast_domain::session::event::{Actor, AfterLeave, Notice};
use holdfast_domain::session::input::{Act, FromAgent};
use holdfast_domain::session::{DecisionContext, Session};
use holdfast_shard_api::messages::{Reply, ToAgent, ToSession};

use super::journal::{Journals, Machine, OpenJournal, PendingInput};
use super::{Completion, Worker};

impl Worker {
    /// The context for a session's decision. `clock_offset` is how far its time is ahead of the worker's.
    pub(super) fn decision_context<'a>(
        &'a self,
        config: &'a ServiceConfig,
        clock_offset: i64,
    ) -> DecisionContext<'a> {
        let queue_status = self.services.queue_stats.queue(&config.service().queue);
        DecisionContext {
            service: config.service(),
            service_queue: config.queue(),
            is_service_open: config.is_open(),
            hours_ended_at: config.closed_at(clock_offset - self.clock_offset),
            restored_at: self.services.status.get().restored_at,
            is_staffed: queue_status.is_staffed,
            others_waiting: queue_status.waiting,
            center: config.center(),
            queues: &*self.services.queue_stats,
            masks: config.masks(),
        }
    }

    /// Waits for the next configuration or absence.
    pub(super) fn watch_center(&mut self) {
        let changed = self.services.centers.wait_for_change(&self.center);
        self.spawn_completion(async move {
            changed.await;
            Completion::CenterChanged
        });
    }

    pub(super) fn on_center_changed(&mut self, journals: &mut Journals) {
        let before = std::mem::replace(&mut self.center, self.services.centers.current());
        self.watch_center();
        super::effects::delivery::forget_removed_destinations(&before, &self.center);
        for journal in journals.all_open() {
            self.apply_center(journal, &before);
            self.wake(journal);
        }
    }

    /// Applies the changes between `before` and the active configuration to one journal.
    pub(super) fn apply_center(&mut self, journal: &mut OpenJournal, before: &Center) {
        let center = self.center.clone();
        let requests = match &journal.machine {
            Machine::Agent(day, _) => {
                let is_known = self.services.centers.is_known_agent(day.agent());
                let acts = agent_updates(day, before, &center, is_known).into_iter();
                acts.map(|act| PendingInput::Agent(ToAgent::Act(self.random_id(), act, Reply::Nobody)))
                    .collect()
            }
            Machine::Session(session, _) => self.session_updates(session, before, &center),
        };
        requests.into_iter().for_each(|request: PendingInput| self.on_input(journal, request));
    }

    fn random_id(&self) -> MessageId {
        MessageId(format!("center-{:032x}", self.services.runtime.random()))
    }

    /// The inputs that rename parties, and remove those who have lost a role or unit.
    fn session_updates(&self, session: &Session, before: &Center, current: &Center) -> Vec<PendingInput> {
        let mut requests = Vec::new();
        for (party, _) in session.parties() {
            let Some(agent) = &party.agent else { continue };
            let (Some(old), Some(new)) = (before.agents.get(agent), current.agents.get(agent)) else {
                continue;
            };
            let supervises = |known: &Agent| known.roles.contains(&StaffRole::Supervisor);
            // A party keeps the powers of its role, so a demoted supervisor must leave.
            if party.role == Role::Supervisor && supervises(old) && !supervises(new) {
                let act = Act::Leave { then: AfterLeave::Keep };
                requests.push(PendingInput::internal(Actor::Staff(agent.clone()), self.random_id(), act));
                continue;
            }
            // A party that chose its own nickname keeps it.
            if old.nick != new.nick && party.nick == old.nick {
                let act =
                    Act::Notice { notice: Notice::NickChanged(new.nick.clone()), audience: Audience::All };
                requests.push(PendingInput::internal(Actor::Staff(agent.clone()), self.random_id(), act));
            }
        }
        let colleagues = session.colleagues().map(|colleague| (&colleague.agent, colleague.reservation));
        for (agent, reservation) in session.assignment().into_iter().chain(colleagues) {
            let is_in_unit = |center: &Center| {
                let known = center.agents.get(agent);
                known.is_some_and(|known| known.units.iter().any(|unit| unit == session.unit()))
            };
            if is_in_unit(before) && !is_in_unit(current) {
                let left = FromAgent::SignedOut { reservation, agent: agent.clone() };
                requests.push(PendingInput::Session(ToSession::Agent(agent.clone(), left)));
            }
        }
        requests
    }
}

pub(super) fn report_template_failures(session: &Session, decision: &holdfast_domain::session::Decision) {
    for holdfast_domain::session::TemplateFailure { config_path: template, error } in
        &decision.template_failures
    {
        holdfast_metrics::shard().template_failures.with_label_values(&["flow"]).inc();
        tracing::warn!(session = %session.id(), %template, %error, "a template failed");
    }
}

/// The acts that sign an agent out, or update their capacity and queues.
fn agent_updates(day: &AgentDay, before: &Center, current: &Center, is_known: bool) -> Vec<AgentAct> {
    let is_agent = |known: &&Agent| known.roles.contains(&StaffRole::Agent);
    let old = before.agents.get(day.agent());
    let Some(new) = current.agents.get(day.agent()) else {
        return if is_known { sign_out(day) } else { Vec::new() };
    };
    let lost_role = old.filter(is_agent).is_some() && !is_agent(&new);
    if lost_role || new.disabled || old.is_some_and(|old| old.password != new.password) {
        return sign_out(day);
    }
    let capacity = new.capacity;
    let queues = new.served_queues();
    let differs = day.capacity() != capacity || day.queues() != queues;
    let devices = day.devices().keys().filter(|_| differs).cloned();
    devices.map(|device| AgentAct::SignIn { device, capacity, queues: queues.to_vec() }).collect()
}

fn sign_out(day: &AgentDay) -> Vec<AgentAct> {
    day.devices().keys().cloned().map(|device| AgentAct::SignOut { device }).collect()
}
