//! The discrete-event loop of a replay. It connects the matchmaker with agents' journals, and stands in for
//! the sessions: every offer is accepted at once.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use holdfast_base::types::routing::{AgentPreference, RoutingRequest};
use holdfast_base::types::{AgentId, ReservationId, ReservationPurpose, ReservationTerms, SessionId, Time};
use holdfast_config::center::{Agent, Center, Service, StaffRole, level};
use holdfast_domain::agent::event::AgentInput;
use holdfast_domain::session::default_requirements;
use holdfast_domain::session::event::ReservationCommand;
use holdfast_routing::{Matchmaker, Proposal};

use super::journal::Journal;
use super::{Answer, Outcome, OutcomeKind, Roster, Wait};

/// Customers still count as waiting if nobody arrives, leaves or is concluded for this long.
const STALLED_AFTER_MS: u64 = 2 * 86_400_000;
/// The handle time of an unanswered customer if nobody at all was answered.
pub const DEFAULT_HANDLE_MS: u64 = 300_000;

/// Steps at the same time run in this order, so a customer is answered rather than lost in a tie.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Step {
    Conclude { agent: usize, reservation: ReservationId },
    Wake { agent: usize },
    ShiftChange { agent: usize, shift: usize },
    Arrive { wait: usize },
    Match,
    Abandon { wait: usize },
}

/// The agents as they are simulated. One who is in `center` gets its capacity and queues. Any other keeps
/// the recorded ones, and is added to `center` as a member of all units.
pub fn simulated_rosters(center: &mut Center, recorded: &[Roster]) -> Vec<Roster> {
    let mut rosters = recorded.to_vec();
    let units: Vec<String> = center.units.keys().cloned().collect();
    for roster in &mut rosters {
        let name = AgentId(roster.agent.clone());
        let Some(agent) = center.agents.get(&name) else {
            let (units, roles, skills) = (units.clone(), vec![StaffRole::Agent], roster.skills.clone());
            center.agents.insert(name, Agent { units, roles, skills, ..Agent::default() });
            continue;
        };
        for shift in &mut roster.shifts {
            (shift.capacity, shift.queues) = (agent.capacity, agent.served_queues().to_vec());
        }
    }
    rosters
}

/// The simulated outcome of each wait. `progress` is called once for each that ends.
#[must_use]
pub fn run(center: &Center, waits: &[Wait], rosters: &[Roster], progress: &dyn Fn()) -> Vec<Outcome> {
    let mut simulation = Simulation::new(center, waits, rosters);
    let mut open = waits.len();
    while let Some((at, step)) = simulation.steps.pop_first() {
        if simulation.open_waits == 0 || at > simulation.active_until.plus(STALLED_AFTER_MS) {
            break;
        }
        simulation.now = at;
        simulation.step(step);
        (simulation.open_waits..open).for_each(|_| progress());
        open = simulation.open_waits;
    }
    let end = simulation.active_until;
    let waiting = |wait: &Wait| Outcome {
        ending: OutcomeKind::Waiting,
        wait: end.since(Time(wait.arrives)),
        answer: None,
    };
    simulation
        .outcomes
        .into_iter()
        .zip(waits)
        .map(|(known, wait)| known.unwrap_or_else(|| waiting(wait)))
        .collect()
}

struct Simulation<'a> {
    center: Arc<Center>,
    default_service: Service,
    waits: &'a [Wait],
    rosters: &'a [Roster],
    matchmaker: Matchmaker,
    journals: Vec<Journal>,
    agents: BTreeMap<AgentId, usize>,
    /// The median handle time by queue, and of all queues under `None`.
    median_handle_times: BTreeMap<Option<&'a str>, u64>,
    steps: BTreeSet<(Time, Step)>,
    outcomes: Vec<Option<Outcome>>,
    open_waits: usize,
    last_reservation_id: u128,
    now: Time,
    /// The last arrival, abandonment or conclusion that is known.
    active_until: Time,
}

impl<'a> Simulation<'a> {
    fn new(center: &Center, waits: &'a [Wait], rosters: &'a [Roster]) -> Self {
        let center = Arc::new(Center { level: level::NEWEST, ..center.clone() });
        let arrivals =
            waits.iter().enumerate().map(|(wait, known)| (Time(known.arrives), Step::Arrive { wait }));
        let changes = rosters.iter().enumerate().flat_map(|(agent, roster)| {
            roster
                .shifts
                .iter()
                .enumerate()
                .map(move |(shift, known)| (Time(known.at), Step::ShiftChange { agent, shift }))
        });
        let names = || rosters.iter().map(|roster| AgentId(roster.agent.clone()));
        Self {
            matchmaker: Matchmaker::new(Arc::clone(&center)),
            center,
            default_service: Service::default(),
            waits,
            rosters,
            journals: names().map(Journal::new).collect(),
            agents: names().zip(0..).collect(),
            median_handle_times: median_handle_times(waits),
            steps: arrivals.chain(changes).collect(),
            outcomes: vec![None; waits.len()],
            open_waits: waits.len(),
            last_reservation_id: 0,
            now: Time(0),
            active_until: Time(waits.iter().map(|wait| wait.arrives).max().unwrap_or(0)),
        }
    }

    fn step(&mut self, step: Step) {
        match step {
            Step::Conclude { agent, reservation } => {
                self.send_command(agent, reservation, ReservationCommand::Release)
            }
            Step::Wake { agent } => {
                self.journals[agent].try_apply(&AgentInput::Clock, &self.center, self.now);
                self.announce(agent);
            }
            Step::ShiftChange { agent, shift } => {
                self.journals[agent].apply_shift(&self.rosters[agent].shifts[shift], &self.center, self.now);
                self.announce(agent);
            }
            Step::Arrive { wait } => self.arrive(wait),
            Step::Abandon { wait } => self.end_wait(wait, OutcomeKind::Abandoned, None),
            Step::Match => return self.match_all(),
        }
        self.steps.insert((self.now, Step::Match));
    }

    fn arrive(&mut self, index: usize) {
        let wait = &self.waits[index];
        let queue = self.center.queues.get(&wait.queue);
        let service = self.center.services.get(&wait.service);
        let mut required =
            default_requirements(&self.center, service.unwrap_or(&self.default_service), &wait.queue);
        let prefer = wait.prefer.clone().zip(queue.and_then(|queue| queue.prefer_for));
        required.preference =
            prefer.map(|(agent, duration)| AgentPreference { agent: AgentId(agent), duration_ms: duration });
        let request = RoutingRequest {
            queue: wait.queue.clone(),
            priority: wait.priority.or(queue.map(|queue| queue.priority)).unwrap_or(0),
            waiting_since: Time(wait.since),
            // Offers are accepted at once, so any valid timeout will do for a queue that was removed.
            offer_timeout_ms: 1_000,
            unit: service.map(|service| service.unit.clone()),
            requirements: required,
            queued_at: Some(self.now),
            ..RoutingRequest::default()
        };
        self.matchmaker.register(session_id(index), request, self.now);
        if let Some(patience) = wait.patience {
            self.steps.insert((self.now.plus(patience), Step::Abandon { wait: index }));
        }
    }

    fn match_all(&mut self) {
        loop {
            let mut next_id = || {
                self.last_reservation_id += 1;
                ReservationId(self.last_reservation_id)
            };
            let proposals = self.matchmaker.make_matches(self.now, &mut next_id);
            if proposals.is_empty() {
                break;
            }
            proposals.into_iter().for_each(|proposal| self.assign(proposal));
        }
        if let Some(at) = self.matchmaker.next_wake() {
            self.steps.insert((at.max(self.now.plus(1)), Step::Match));
        }
    }

    fn assign(&mut self, proposal: Proposal) {
        let Proposal { reservation, session, agent: name, queue, deadline, weight, .. } = proposal;
        let terms = ReservationTerms::new(weight, ReservationPurpose::Offer);
        let reserve = AgentInput::Reserve { reservation, session, queue, deadline, terms };
        let agent = self.agents.get(&name).copied();
        let Some(agent) =
            agent.filter(|agent| self.journals[*agent].try_apply(&reserve, &self.center, self.now))
        else {
            return self.matchmaker.on_denied(reservation, self.now);
        };
        self.matchmaker.on_reserved(reservation);
        let index = index_of(session);
        let wait = &self.waits[index];
        let median = || {
            self.median_handle_times
                .get(&Some(wait.queue.as_str()))
                .or_else(|| self.median_handle_times.get(&None))
                .copied()
        };
        let handle = wait.handle.or_else(median).unwrap_or(DEFAULT_HANDLE_MS);
        self.end_wait(index, OutcomeKind::Answered, Some(Answer { agent: name.0, weight, handle }));
        self.send_command(agent, reservation, ReservationCommand::Engage);
        self.steps.insert((self.now.plus(handle), Step::Conclude { agent, reservation }));
        self.active_until = self.active_until.max(self.now.plus(handle));
    }

    fn end_wait(&mut self, index: usize, ending: OutcomeKind, answer: Option<Answer>) {
        if self.outcomes[index].is_none() {
            self.matchmaker.withdraw(session_id(index).into(), self.now);
            let wait = self.now.since(Time(self.waits[index].arrives));
            self.outcomes[index] = Some(Outcome { ending, wait, answer });
            self.open_waits -= 1;
            self.active_until = self.active_until.max(self.now);
        }
    }

    fn send_command(&mut self, agent: usize, reservation: ReservationId, command: ReservationCommand) {
        let input = AgentInput::SessionCommand { reservation, command, missed: false };
        self.journals[agent].try_apply(&input, &self.center, self.now);
        self.announce(agent);
    }

    fn announce(&mut self, agent: usize) {
        let journal = &self.journals[agent];
        match journal.availability(self.now) {
            Some(available) => self.matchmaker.announce(journal.agent(), available),
            None => self.matchmaker.on_signed_out(journal.agent()),
        }
        if let Some(at) = journal.next_wake(self.now) {
            self.steps.insert((at.max(self.now.plus(1)), Step::Wake { agent }));
        }
    }
}

/// Ids sort like the waits, so customers who arrive at the same time are served in the input's order.
fn session_id(index: usize) -> SessionId {
    SessionId((index as u128).to_be_bytes())
}

fn index_of(session: SessionId) -> usize {
    usize::try_from(u128::from_be_bytes(session.0)).unwrap_or(usize::MAX)
}

fn median_handle_times(waits: &[Wait]) -> BTreeMap<Option<&str>, u64> {
    let mut handles: BTreeMap<Option<&str>, Vec<u64>> = BTreeMap::new();
    for wait in waits {
        for key in [None, Some(wait.queue.as_str())] {
            handles.entry(key).or_default().extend(wait.handle);
        }
    }
    let median = |(key, mut all): (_, Vec<u64>)| {
        all.sort_unstable();
        Some((key, *all.get(all.len() / 2)?))
    };
    handles.into_iter().filter_map(median).collect()
}
