//! Derives the input of a replay from the events of sessions and of agents' journals.

use std::collections::BTreeMap;

use holdfast_base::types::{AgentId, ReservationId, Time};
use holdfast_config::center::Center;
use holdfast_domain::agent::AgentDay;
use holdfast_domain::agent::event::{AgentEvent, AgentEventKind};
use holdfast_domain::session::Head;
use holdfast_domain::session::event::{Event, EventKind};

use super::{Answer, Outcome, OutcomeKind, Shift, Wait};

/// Collects the waits of one session from its events.
#[derive(Debug)]
pub struct SessionWaits<'a> {
    head: &'a Head,
    center: &'a Center,
    now: Time,
    waits: Vec<Wait>,
    is_waiting: bool,
    weight: u32,
    wait_by_assignment: BTreeMap<ReservationId, usize>,
}

impl<'a> SessionWaits<'a> {
    /// Waits and assignments that have not ended count until `now`.
    #[must_use]
    pub const fn new(head: &'a Head, center: &'a Center, now: Time) -> Self {
        Self {
            head,
            center,
            now,
            waits: Vec::new(),
            is_waiting: false,
            weight: 1,
            wait_by_assignment: BTreeMap::new(),
        }
    }

    /// Adds the session's next event.
    pub fn add(&mut self, event: &Event) {
        match &event.kind {
            EventKind::Queued { queue, priority, since, requirements } => {
                // The request is written again when a preferred agent becomes known.
                if !self.is_waiting || self.waits.last().is_some_and(|wait| wait.queue != *queue) {
                    self.abandon(event.at);
                    self.begin_wait(event.at, queue, *priority, *since);
                }
                self.weight = requirements.as_ref().map_or(1, |required| required.weight);
                let prefer = requirements.as_ref().and_then(|required| required.preference.as_ref());
                if let Some(wait) = self.waits.last_mut() {
                    wait.prefer = prefer.map(|preferred| preferred.agent.0.clone());
                }
            }
            EventKind::Assigned { reservation, agent, .. } => self.answer(event.at, *reservation, agent),
            EventKind::Concluded { reservation, .. } => self.conclude(event.at, *reservation),
            EventKind::Closed { .. } | EventKind::Stopped { .. } | EventKind::Parked(_) => {
                self.abandon(event.at)
            }
            _ => {}
        }
    }

    /// The waits, oldest first.
    #[must_use]
    pub fn finish(self) -> Vec<Wait> {
        self.waits
    }

    fn begin_wait(&mut self, at: Time, queue: &str, priority: i32, since: Time) {
        let configured = self.center.queues.get(queue).map(|queue| queue.priority);
        self.is_waiting = true;
        self.waits.push(Wait {
            id: self.head.id.to_string(),
            service: self.head.service.clone(),
            queue: queue.to_owned(),
            priority: Some(priority).filter(|priority| configured != Some(*priority)),
            arrives: at.0,
            since: since.0,
            actual: Some(Outcome { ending: OutcomeKind::Waiting, wait: self.now.since(at), answer: None }),
            ..Wait::default()
        });
    }

    fn end_wait(&mut self, at: Time, ending: OutcomeKind, answer: Option<Answer>) -> Option<&mut Wait> {
        let was_waiting = std::mem::take(&mut self.is_waiting);
        let wait = self.waits.last_mut().filter(|_| was_waiting)?;
        wait.actual = Some(Outcome { ending, wait: at.since(Time(wait.arrives)), answer });
        Some(wait)
    }

    fn abandon(&mut self, at: Time) {
        if let Some(wait) = self.end_wait(at, OutcomeKind::Abandoned, None) {
            wait.patience = Some(at.since(Time(wait.arrives)));
        }
    }

    fn answer(&mut self, at: Time, reservation: ReservationId, agent: &AgentId) {
        let handle = self.now.since(at);
        let answer = Answer { agent: agent.0.clone(), weight: self.weight, handle };
        if let Some(wait) = self.end_wait(at, OutcomeKind::Answered, Some(answer)) {
            wait.handle = Some(handle);
            self.wait_by_assignment.insert(reservation, self.waits.len() - 1);
        }
    }

    fn conclude(&mut self, at: Time, reservation: ReservationId) {
        let Some(wait) =
            self.wait_by_assignment.remove(&reservation).and_then(|index| self.waits.get_mut(index))
        else {
            return;
        };
        if let Some(Outcome { wait: waited, answer: Some(answer), .. }) = &mut wait.actual {
            answer.handle = at.since(Time(wait.arrives).plus(*waited));
            wait.handle = Some(answer.handle);
        }
    }
}

/// An agent's availability after each of these events.
#[must_use]
pub fn shifts(agent: &AgentId, events: &[AgentEvent]) -> Vec<Shift> {
    let mut day = AgentDay::new(agent.clone(), 0);
    let mut shifts = Vec::with_capacity(events.len());
    for event in events {
        if matches!(event.kind, AgentEventKind::Opened { .. }) {
            day = AgentDay::new(agent.clone(), 0);
        }
        day.apply(event);
        shifts.push(Shift {
            at: event.at.0,
            signed_in: !day.devices().is_empty(),
            ready: day.readiness().0,
            capacity: day.capacity(),
            queues: day.queues().to_vec(),
            external: day.external_work().values().map(|work| work.weight).sum(),
        });
    }
    shifts
}
