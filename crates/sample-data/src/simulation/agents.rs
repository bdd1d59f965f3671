//! Agents' shifts and breaks, and their journals.

use holdfast_base::types::{AgentId, JournalId, MessageId, Time};
use holdfast_config::center::{self, Center, StaffRole};
use holdfast_domain::agent::event::{AgentAct, AgentEvent, AgentEventKind, AgentInput};
use holdfast_domain::agent::{AgentDay, AgentReceipt, CarriedOver, DevicePresence};
use holdfast_domain::stored::encode_agent_event;

use super::{Simulation, Task};
use crate::configuration::{AGENT_CAPACITY, AGENT_QUEUES};
use crate::plan::{HOUR, MINUTE, SECOND};
use crate::random::Random;
use crate::records::OpenJournal;
use crate::script::Habits;

const DEVICE: &str = "desk";
/// Hours of agent capacity that a conversation takes on average, counting those that the bot resolves.
const AGENT_HOURS_PER_SESSION: f64 = 0.078;
/// Square-root staffing: the spare capacity, in standard deviations of the load.
const STAFFING_SAFETY_FACTOR: f64 = 0.35;
/// The share of a shift that is not a break.
const WORKING_SHARE: f64 = 0.88;
const SHIFT_SPACING_MS_MIN: u64 = 12 * HOUR;

#[derive(Clone, Copy)]
pub(super) enum Duty {
    SignIn,
    Ready,
    /// The reason, and the length in milliseconds.
    Pause(&'static str, u64),
    /// Signs out once all conversations are concluded.
    SignOut,
}

pub(super) struct Agent<'a> {
    pub(super) id: &'a AgentId,
    pub(super) settings: &'a center::Agent,
    pub(super) habits: Habits,
    pub(super) day: AgentDay,
    presence: DevicePresence,
    journal: OpenJournal,
    /// The start and end of the latest shift.
    shift: (Time, Time),
    is_leaving: bool,
}

/// All agents except supervisors.
pub(super) fn roster<'a>(center: &'a Center, random: &mut Random) -> Vec<Agent<'a>> {
    let working = center.agents.iter().filter(|(_, agent)| !agent.roles.contains(&StaffRole::Supervisor));
    let agent = |(id, settings): (&'a AgentId, &'a center::Agent)| Agent {
        id,
        settings,
        habits: Habits {
            time_factor: random.log_normal_factor(0.2),
            score_bonus: random.log_normal_factor(0.22) - 1.0,
        },
        day: AgentDay::new(id.clone(), 1),
        presence: DevicePresence::default(),
        journal: OpenJournal::new(JournalId::Agent(id.clone(), 1)),
        shift: (Time(0), Time(0)),
        is_leaving: false,
    };
    working.map(agent).collect()
}

impl Agent<'_> {
    /// How much of the demand the agent can serve, by the number of their queues.
    fn demand_share(&self) -> f64 {
        (self.settings.queues.len() as f64 / AGENT_QUEUES.len() as f64 * 1.5).min(1.0)
    }

    fn is_rested(&self, at: Time) -> bool {
        at.since(self.shift.0) > SHIFT_SPACING_MS_MIN && !self.day.is_open()
    }

    fn append(&mut self, id: Option<MessageId>, kind: AgentEventKind, at: Time) {
        let event = AgentEvent { seq: self.day.seq().next(), at, request_id: id, kind };
        self.day.apply(&event);
        let mut body = Vec::new();
        encode_agent_event(&event, &mut body);
        self.journal.push(event.seq, body);
    }
}

impl Simulation<'_> {
    /// Starts as many shifts as the slot's forecast needs.
    pub(super) fn plan_shifts(&mut self, index: usize) {
        let slot = self.slots[index];
        if !slot.is_open {
            return;
        }
        let load = slot.forecast * AGENT_HOURS_PER_SESSION;
        let needed =
            ((load + STAFFING_SAFETY_FACTOR * load.sqrt()) / f64::from(AGENT_CAPACITY) / WORKING_SHARE)
                .max(1.0);
        let open_hours = self.slots[index..].iter().take_while(|slot| slot.is_open).count() as u64;
        let hours_since_opening = self.slots[..index].iter().rev().take_while(|slot| slot.is_open).count();
        if hours_since_opening == 2 {
            self.start_demo_shift(slot.start, open_hours.min(4));
        }
        loop {
            let on_duty = || self.agents.iter().filter(|agent| agent.shift.1 > slot.start.plus(HOUR / 2));
            // Every queue needs an agent, and the demo's own agents serve only some.
            let is_covered = on_duty().any(|agent| agent.demand_share() >= 1.0);
            if is_covered && on_duty().map(Agent::demand_share).sum::<f64>() >= needed {
                return;
            }
            let fits =
                |agent: &Agent| agent.is_rested(slot.start) && (is_covered || agent.demand_share() >= 1.0);
            let rested: Vec<_> = (0..self.agents.len()).filter(|agent| fits(&self.agents[*agent])).collect();
            if rested.is_empty() {
                return;
            }
            // Visitors sign in as the demo's own agents, so those are preferred.
            let weight = |agent: &usize| {
                if self.agents[*agent].demand_share() < 1.0 { rested.len() as u64 } else { 1 }
            };
            let agent = *self.random.weighted(&rested, weight);
            let hours = *self.random.pick(&[4, 5, 6, 8, 8]);
            self.start_shift(agent, slot.start, hours.min(open_hours));
        }
    }

    /// The demo's own agents take turns at the morning peak, so that each has figures in any small history.
    fn start_demo_shift(&mut self, start: Time, hours: u64) {
        let own = self.agents.iter().enumerate().filter(|(_, agent)| agent.demand_share() < 1.0);
        let next = own.min_by_key(|(_, agent)| agent.shift.0).filter(|(_, agent)| agent.is_rested(start));
        if let Some((agent, _)) = next {
            self.start_shift(agent, start, hours);
        }
    }

    fn start_shift(&mut self, agent: usize, start: Time, hours: u64) {
        let end = start.plus(hours * HOUR + self.random.number(2 * MINUTE..8 * MINUTE));
        self.agents[agent].shift = (start, end);
        let signs_in = Time(start.0 - self.random.number(MINUTE..4 * MINUTE));
        let ready = signs_in.plus(self.random.number(20 * SECOND..MINUTE));
        let mut duties = vec![(signs_in, Duty::SignIn), (ready, Duty::Ready), (end, Duty::SignOut)];
        for hour in (2..hours).step_by(2) {
            let (reason, minutes) = match hour {
                4 => ("lunch", 30.0),
                _ if self.random.chance(0.15) => (*self.random.pick(&["meeting", "training"]), 25.0),
                _ => ("break", 10.0),
            };
            let at = start.plus(hour * HOUR - HOUR / 2 + self.random.number(0..HOUR / 2));
            duties.push((at, Duty::Pause(reason, self.random.delay_ms(minutes * 60.0, 0.15))));
        }
        duties.into_iter().for_each(|(at, duty)| self.schedule(at, Task::Agent(agent, duty)));
    }

    pub(super) fn perform_duty(&mut self, index: usize, duty: Duty) {
        let now = self.now;
        let is_winding_down = self.now >= self.wind_down_at();
        let agent = &mut self.agents[index];
        let not_ready = |reason: &str| AgentAct::SetReady { ready: false, reason: Some(reason.to_owned()) };
        match duty {
            Duty::SignIn if is_winding_down => {}
            Duty::SignIn => {
                agent.append(None, agent.day.open_event(CarriedOver::default()), now);
                agent.presence.on_connected(DEVICE, now);
                agent.is_leaving = false;
                let queues = agent.settings.queues.clone();
                self.agent_act(
                    index,
                    AgentAct::SignIn { device: DEVICE.to_owned(), capacity: AGENT_CAPACITY, queues },
                );
            }
            _ if !agent.day.is_open() => {}
            Duty::SignOut => {
                agent.is_leaving = true;
                if agent.day.reservations().is_empty() {
                    self.agent_act(index, AgentAct::SignOut { device: DEVICE.to_owned() });
                } else {
                    self.agent_act(index, not_ready("end_of_shift"));
                    self.schedule_after(30 * SECOND, Task::Agent(index, Duty::SignOut));
                }
            }
            _ if agent.is_leaving => {}
            Duty::Ready => self.agent_act(index, AgentAct::SetReady { ready: true, reason: None }),
            // Nobody leaves the queues unattended: the break is taken later, or not at all.
            Duty::Pause(..) if self.is_needed(index) => {
                if now.plus(HOUR) < self.agents[index].shift.1 {
                    self.schedule_after(12 * MINUTE, Task::Agent(index, duty));
                }
            }
            Duty::Pause(reason, length) => {
                self.agent_act(index, not_ready(reason));
                self.schedule_after(length, Task::Agent(index, Duty::Ready));
            }
        }
    }

    /// Whether the agent is already away, or no ready colleague serves every queue.
    fn is_needed(&self, index: usize) -> bool {
        let covers = |(other, agent): (usize, &Agent)| {
            other != index && agent.day.readiness().0 && agent.demand_share() >= 1.0
        };
        !self.agents[index].day.readiness().0 || !self.agents.iter().enumerate().any(covers)
    }

    fn agent_act(&mut self, index: usize, act: AgentAct) {
        let id = self.new_message_id();
        self.apply_agent_input(index, &AgentInput::Request { id, act });
    }

    /// Decides and applies an input, and archives the day if that ends it. `None` if it was rejected.
    pub(super) fn apply_agent_input(&mut self, index: usize, input: &AgentInput) -> Option<AgentReceipt> {
        let agent = &mut self.agents[index];
        let Ok(decision) = agent.day.decide(&mut agent.presence, input, self.center, self.now) else {
            self.rejected_count += 1;
            return None;
        };
        for draft in decision.drafts {
            agent.append(draft.request_id, draft.kind, self.now);
        }
        if agent.day.carried_reservations().is_some() {
            agent.journal.archive_day(&agent.day, &mut self.pending_rows);
            let run = agent.day.day_number() + 1;
            agent.day = AgentDay::new(agent.id.clone(), run);
            agent.journal = OpenJournal::new(JournalId::Agent(agent.id.clone(), run));
            agent.presence = DevicePresence::default();
        }
        Some(decision.receipt)
    }

    pub(super) fn agent_index(&self, id: &AgentId) -> Option<usize> {
        self.agents.binary_search_by(|agent| agent.id.cmp(id)).ok()
    }
}
