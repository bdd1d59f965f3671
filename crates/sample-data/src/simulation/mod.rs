//! A discrete-event simulation: tasks run in the order of their times, and each may schedule further ones.
//! Journals reach each other at once, and the longest-waiting customer gets the least busy agent.

mod agents;
mod behavior;
mod offers;
mod sessions;

use std::collections::{BTreeMap, BTreeSet};

use holdfast_base::types::{MessageId, ReservationId, Time};
use holdfast_config::center::Center;
use holdfast_store::contacts::Hasher;
use holdfast_store::rows::Mutation;

use self::agents::{Agent, Duty};
use self::sessions::Chat;
use crate::customers::Customers;
use crate::demand::{self, Slot};
use crate::plan::{HOUR, MINUTE};
use crate::random::Random;
use crate::text::Language;
use crate::{Plan, SampleError};

const SEED: u64 = 47;
const SHIFT_PLANNING_LEAD_MS: u64 = 5 * MINUTE;
/// This long before the end, open conversations are closed. It leaves time for their survey to expire.
const WIND_DOWN_MS: u64 = 3 * MINUTE;

enum Task {
    /// Schedules the arrivals and shifts of this slot.
    PlanHour(usize),
    Arrive,
    Chat(u64, ChatTask),
    /// The agent's index.
    Agent(usize, Duty),
    WindDown,
}

enum ChatTask {
    /// A timer of the session may be due.
    Wake,
    /// The next action of the script with this number.
    Continue(u32),
    /// The customer's patience with the wait that began at this time has ended.
    GiveUp(Time),
    Accept(ReservationId),
    Decline(ReservationId),
    TakeFromInbox,
}

pub(crate) struct Simulation<'a> {
    center: &'a Center,
    languages: &'a [Language],
    hasher: Hasher,
    random: Random,
    slots: Vec<Slot>,
    now: Time,
    end: Time,
    /// By time, and then in the order in which they were scheduled.
    tasks: BTreeMap<(Time, u64), Task>,
    scheduled_count: u64,
    /// Open conversations by their number.
    chats: BTreeMap<u64, Box<Chat<'a>>>,
    /// The conversations that need an offer, in the order in which they get one.
    waiting: BTreeSet<offers::QueuePosition>,
    agents: Vec<Agent<'a>>,
    customers: Customers,
    pending_rows: Vec<Mutation>,
    finished_count: u64,
    rejected_count: u64,
}

impl<'a> Simulation<'a> {
    pub(crate) fn new(
        plan: Plan,
        center: &'a Center,
        languages: &'a [Language],
        hasher: Hasher,
    ) -> Result<Self, SampleError> {
        let mut random = Random::new(SEED);
        let missing = || SampleError::Configuration("[hours.office] is missing".to_owned());
        let slots = demand::slots(plan, center.hours.get("office").ok_or_else(missing)?, &mut random)?;
        let mut simulation = Self {
            center,
            languages,
            agents: agents::roster(center, &mut random),
            customers: Customers::new(hasher.clone()),
            hasher,
            random,
            slots,
            now: Time(0),
            end: plan.end,
            tasks: BTreeMap::new(),
            scheduled_count: 0,
            chats: BTreeMap::new(),
            waiting: BTreeSet::new(),
            pending_rows: Vec::new(),
            finished_count: 0,
            rejected_count: 0,
        };
        simulation.schedule_hour(0);
        simulation.schedule(simulation.wind_down_at(), Task::WindDown);
        Ok(simulation)
    }

    /// Runs until at least `count` rows are ready or the history ends. Returns no rows after its end.
    pub(crate) fn next_rows(&mut self, count: usize) -> Result<Vec<Mutation>, SampleError> {
        while self.pending_rows.len() < count {
            let Some(((at, _), task)) = self.tasks.pop_first() else {
                if self.chats.is_empty() {
                    break;
                }
                return Err(SampleError::Unfinished(self.chats.len()));
            };
            self.now = self.now.max(at);
            self.run(task);
            self.make_offers();
        }
        Ok(std::mem::take(&mut self.pending_rows))
    }

    pub(crate) const fn finished_count(&self) -> u64 {
        self.finished_count
    }

    pub(crate) const fn rejected_count(&self) -> u64 {
        self.rejected_count
    }

    fn run(&mut self, task: Task) {
        match task {
            Task::PlanHour(index) => {
                let Slot { start, length_ms, arrivals, .. } = self.slots[index];
                for _ in 0..arrivals {
                    let at = start.plus(self.random.number(0..length_ms));
                    self.schedule(at, Task::Arrive);
                }
                self.plan_shifts(index);
                self.schedule_hour(index + 1);
            }
            Task::Arrive => self.arrive(),
            Task::Chat(number, task) => self.with_chat(number, |this, chat| this.run_chat_task(chat, task)),
            Task::Agent(agent, duty) => self.perform_duty(agent, duty),
            Task::WindDown => {
                for number in self.chats.keys().copied().collect::<Vec<_>>() {
                    self.with_chat(number, Self::force_close);
                }
                (0..self.agents.len()).for_each(|agent| self.perform_duty(agent, Duty::SignOut));
            }
        }
    }

    fn schedule_hour(&mut self, index: usize) {
        if let Some(slot) = self.slots.get(index) {
            self.schedule(Time(slot.start.0 - SHIFT_PLANNING_LEAD_MS), Task::PlanHour(index));
        }
    }

    /// A task after the end never runs.
    fn schedule(&mut self, at: Time, task: Task) {
        self.scheduled_count += 1;
        if at <= self.end {
            self.tasks.insert((at, self.scheduled_count), task);
        }
    }

    fn schedule_after(&mut self, millis: u64, task: Task) {
        self.schedule(self.now.plus(millis), task);
    }

    const fn wind_down_at(&self) -> Time {
        Time(self.end.0 - WIND_DOWN_MS)
    }

    /// A time after the end counts as in the last slot.
    fn is_open_at(&self, at: Time) -> bool {
        let index = (at.since(self.slots[0].start) / HOUR) as usize;
        self.slots[index.min(self.slots.len() - 1)].is_open
    }

    fn new_message_id(&mut self) -> MessageId {
        MessageId(format!("{:016x}", self.random.number(0..u64::MAX)))
    }
}
