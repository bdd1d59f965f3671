//! Compares the matchmaker with a reference that has no indexes and examines every pair of request and agent.

use std::collections::BTreeMap;
use std::sync::Arc;

use holdfast_base::limits;
use holdfast_base::types::routing::{
    AgentPreference, Availability, Requirements, RoutingRequest, RoutingRequestId, Skills, Tier,
};
use holdfast_base::types::{AgentId, ReservationId, Seq, Time};
use holdfast_config::center::{Center, Routing};
use proptest::collection::vec;
use proptest::option;
use proptest::prelude::*;
use proptest::sample::select;
use proptest::test_runner::RngSeed;

use super::{CENTER, agent, make_matches, parse_skills, profile, session};
use crate::{Matchmaker, Proposal};

#[derive(Clone, Debug)]
enum Call {
    Register(u32, Box<RoutingRequest>),
    Withdraw(RoutingRequestId),
    Announce(AgentId, Availability),
    SignedOut(AgentId),
    Reserved(usize),
    Denied(usize),
    Profile(AgentId, Skills, &'static str),
    Tuning(Option<u64>, u64, bool),
    Wait(u64),
    Match,
}

fn any_agent() -> impl Strategy<Value = AgentId> {
    select(vec!["ann", "bob", "cat", "dan"]).prop_map(agent)
}

fn any_queue() -> impl Strategy<Value = String> {
    select(vec!["q", "q", "r", "s"]).prop_map(str::to_owned)
}

fn any_skills() -> impl Strategy<Value = Skills> {
    select(vec!["", "", "law=1", "law=3", "tax=2", "law=3,tax=2"]).prop_map(parse_skills)
}

fn any_consult() -> impl Strategy<Value = Option<Seq>> {
    option::weighted(0.2, Just(Seq(7)))
}

fn any_request() -> impl Strategy<Value = Box<RoutingRequest>> {
    let order = (any_queue(), 0..3_i32, 0..9_000_u64, any_consult(), 0..3_u32);
    let preferences =
        (option::weighted(0.1, any_agent()), option::weighted(0.25, (any_agent(), 0..60_000_u64)));
    let agents = (vec(any_agent(), 0..2), vec(any_agent(), 0..2));
    let tiers = (any_skills(), vec((any_queue(), any_skills()), 0..3));
    (order, preferences, agents, tiers).prop_map(
        |(order, (preferred_agent, last), (avoid, exclude), (first, later))| {
            let (queue, priority, since, consult_seq, weight) = order;
            let tiers = [(queue.clone(), first)].into_iter().chain(later).zip(0_u64..);
            let requirements = Requirements {
                tag_priority: None,
                weight: if consult_seq.is_some() { weight } else { weight.max(1) },
                preference: last.map(|(agent, duration)| AgentPreference { agent, duration_ms: duration }),
                tiers: tiers
                    .map(|((queue, skills), n)| Tier {
                        opens_after_ms: n * 10_000,
                        queue,
                        min_skills: skills,
                    })
                    .collect(),
            };
            let since = Time(since);
            let unit = Some("shop".to_owned());
            let plain = RoutingRequest {
                queue,
                priority,
                waiting_since: since,
                preferred_agent,
                avoided_agents: avoid,
                ..RoutingRequest::default()
            };
            Box::new(RoutingRequest { consult_seq, unit, requirements, excluded_agents: exclude, ..plain })
        },
    )
}

fn any_call() -> impl Strategy<Value = Call> {
    let availability = (vec(any_queue(), 0..4), prop::bool::weighted(0.85), 0..4_u32, 0..2_u32, 0..9_000_u64);
    let availability = (availability, select(vec![0, 0, 1, 2]));
    let availability =
        availability.prop_map(|((queues, is_ready, free, free_consults, idle), used_capacity)| {
            Availability {
                queues,
                is_ready,
                free_capacity: if is_ready { free } else { 0 },
                free_consults,
                idle_since: Time(idle),
                used_capacity,
                capacity: used_capacity + free,
            }
        });
    let unit = select(vec!["shop", "shop", "shop", "bank"]);
    prop_oneof![
        5 => (0..8_u32, any_request()).prop_map(|(number, request)| Call::Register(number, request)),
        1 => (0..8_u32, any_consult())
            .prop_map(|(number, consult)| Call::Withdraw(RoutingRequestId { session: session(number), consult_seq: consult })),
        5 => (any_agent(), availability).prop_map(|(agent, announced)| Call::Announce(agent, announced)),
        1 => any_agent().prop_map(Call::SignedOut),
        2 => (0..8_usize).prop_map(Call::Reserved),
        1 => (0..8_usize).prop_map(Call::Denied),
        2 => (any_agent(), any_skills(), unit).prop_map(|(agent, skills, unit)| Call::Profile(agent, skills, unit)),
        1 => (option::of(Just(2_000)), select(vec![0, 1_500]), any::<bool>())
            .prop_map(|(aging, weight, balance)| Call::Tuning(aging, weight, balance)),
        3 => select(vec![500, 1_000, 2_000, 5_000, 15_000]).prop_map(Call::Wait),
        6 => Just(Call::Match),
    ]
}

struct Registered {
    request: RoutingRequest,
    first_registered_at: Time,
    renewed_at: Time,
    proposal: Option<ReservationId>,
}

struct InFlight {
    proposal: Proposal,
    at: Time,
    is_confirmed: bool,
    is_counted: bool,
}

/// The matchmaker under test, and the reference's own record of the same calls.
struct Model {
    matchmaker: Matchmaker,
    center: Center,
    now: Time,
    last_reservation_id: u128,
    requests: BTreeMap<RoutingRequestId, Registered>,
    /// The signed-in agents, and until when they are paused.
    agents: BTreeMap<AgentId, (Availability, Time)>,
    in_flight: Vec<InFlight>,
    /// When each agent was last proposed a request with a weight.
    proposed_at: BTreeMap<AgentId, Time>,
}

impl Model {
    fn new() -> Self {
        let mut center = CENTER.clone();
        for name in ["ann", "bob", "cat", "dan"] {
            profile(&mut center, name).skills = parse_skills("law=1");
        }
        Self {
            matchmaker: Matchmaker::new(Arc::new(center.clone())),
            center,
            now: Time(9_000),
            last_reservation_id: 0,
            requests: BTreeMap::new(),
            agents: BTreeMap::new(),
            in_flight: Vec::new(),
            proposed_at: BTreeMap::new(),
        }
    }

    fn call(&mut self, call: Call) {
        let now = self.now;
        match call {
            Call::Register(number, request) => self.register(number, *request),
            Call::Withdraw(id) => {
                self.matchmaker.withdraw(id, now);
                self.requests.remove(&id);
            }
            Call::Announce(agent, announced) => {
                self.matchmaker.announce(&agent, announced.clone());
                let included =
                    self.in_flight.iter_mut().filter(|it| it.is_confirmed && it.proposal.agent == agent);
                included.for_each(|it| it.is_counted = false);
                self.agents.insert(agent, (announced, Time(0)));
            }
            Call::SignedOut(agent) => {
                self.matchmaker.on_signed_out(&agent);
                self.agents.remove(&agent);
            }
            Call::Reserved(index) if index < self.in_flight.len() => {
                self.matchmaker.on_reserved(self.in_flight[index].proposal.reservation);
                self.in_flight[index].is_confirmed = true;
            }
            Call::Denied(index) if index < self.in_flight.len() => {
                let Proposal { reservation, agent, .. } = self.in_flight.remove(index).proposal;
                self.matchmaker.on_denied(reservation, now);
                self.agents
                    .entry(agent)
                    .and_modify(|(_, paused)| *paused = now.plus(limits::REJECTED_PROPOSAL_PAUSE_MS));
            }
            Call::Reserved(_) | Call::Denied(_) => {}
            Call::Profile(agent, skills, unit) => {
                let profile = profile(&mut self.center, &agent.0);
                (profile.skills, profile.units) = (skills, vec![unit.to_owned()]);
                self.matchmaker.configure(Arc::new(self.center.clone()), now);
            }
            Call::Tuning(priority_aging, skill_weight, balance_load) => {
                self.center.routing =
                    Some(Routing { priority_aging, balance_load: Some(balance_load), ..Routing::default() });
                self.center.queues.get_mut("q").unwrap().skill_weight = skill_weight;
                self.matchmaker.configure(Arc::new(self.center.clone()), now);
            }
            Call::Wait(millis) => self.now = now.plus(millis),
            Call::Match => self.compare(),
        }
    }

    fn register(&mut self, number: u32, request: RoutingRequest) {
        let id = RoutingRequestId { session: session(number), consult_seq: request.consult_seq };
        let now = self.now;
        assert!(self.matchmaker.register(id.session, request.clone(), now));
        let known = self.requests.get(&id);
        let first_registered_at =
            known.filter(|known| known.request == request).map_or(now, |known| known.first_registered_at);
        let proposal =
            known.filter(|it| it.request.avoided_agents == request.avoided_agents).and_then(|it| it.proposal);
        self.requests.insert(id, Registered { request, first_registered_at, renewed_at: now, proposal });
    }

    fn compare(&mut self) {
        let now = self.now;
        self.in_flight.retain(|it| now < it.at.plus(limits::PROPOSAL_TIMEOUT_MS));
        let expiry = 3 * limits::ANNOUNCE_INTERVAL_MS;
        self.requests.retain(|id, known| id.consult_seq.is_none() || now < known.renewed_at.plus(expiry));
        for proposal in make_matches(&mut self.matchmaker, &mut self.last_reservation_id, now) {
            assert!(self.has_capacity(&proposal.agent, proposal.weight), "above capacity: {proposal:?}");
            let (id, ranking) = self.next_match().expect("the reference has no match");
            let reasons = &proposal.reasons;
            assert_eq!(
                (proposal.request_id(), &proposal.agent, reasons.tier),
                (id, &ranking[0].0, ranking[0].1)
            );
            assert_eq!(reasons.eligible_agents as usize, ranking.len());
            assert_eq!(reasons.runner_up.as_ref(), ranking.get(1).map(|(agent, _)| agent));
            self.requests.get_mut(&id).unwrap().proposal = Some(proposal.reservation);
            self.proposed_at.extend((proposal.weight > 0).then(|| (proposal.agent.clone(), now)));
            self.in_flight.push(InFlight { proposal, at: now, is_confirmed: false, is_counted: true });
        }
        assert_eq!(self.next_match(), None, "an eligible agent is idle while a request waits");
        assert!(self.matchmaker.next_wake().is_none_or(|wake| wake > now), "a timer is overdue");
    }

    /// Whether the agent's announced capacity has room for this weight, besides the proposals in flight.
    fn has_capacity(&self, agent: &AgentId, weight: u32) -> bool {
        let Some((announced, paused)) = self.agents.get(agent) else { return false };
        let counted = self.in_flight.iter().filter(|it| it.is_counted && it.proposal.agent == *agent);
        let weights = counted.map(|it| it.proposal.weight);
        let has_room = match weight {
            0 => weights.filter(|weight| *weight == 0).count() < announced.free_consults as usize,
            _ => weights.sum::<u32>() + weight <= announced.free_capacity,
        };
        has_room && announced.is_ready && *paused <= self.now
    }

    /// The first request that has eligible agents, and those agents with their tiers, best first.
    fn next_match(&self) -> Option<(RoutingRequestId, Vec<(AgentId, u32)>)> {
        let is_open = |known: &Registered| {
            self.in_flight.iter().all(|it| Some(it.proposal.reservation) != known.proposal)
        };
        let mut open: Vec<_> = self.requests.iter().filter(|(_, known)| is_open(known)).collect();
        let aging = self.center.routing.as_ref().and_then(|routing| routing.priority_aging);
        open.sort_by_key(|(id, Registered { request, .. })| {
            let since = request.waiting_since.0.cast_signed();
            let priority = i64::from(request.priority);
            (aging.map_or(-priority, |aging| since - priority * aging.cast_signed()), since, **id)
        });
        open.into_iter().map(|(id, known)| (*id, self.ranking(known))).find(|(_, agents)| !agents.is_empty())
    }

    fn ranking(&self, known: &Registered) -> Vec<(AgentId, u32)> {
        let request = &known.request;
        let exclusive = self.exclusive_agent(known);
        let is_paused = |agent| {
            request.avoided_agents.contains(agent)
                && self.now < known.first_registered_at.plus(limits::REOFFER_DELAY_MS)
        };
        let agents = self.agents.keys().filter(|agent| {
            self.is_in_unit(agent)
                && self.has_capacity(agent, request.requirements.weight)
                && !request.excluded_agents.contains(agent)
                && !is_paused(*agent)
        });
        let tier = |agent: &AgentId| match exclusive {
            Some(exclusive) => (exclusive == agent).then_some(0),
            None => self.first_tier(request, agent),
        };
        let eligible = agents.filter_map(|agent| Some((agent.clone(), tier(agent)?)));
        let (mut busy, mut idle): (Vec<_>, Vec<_>) = eligible.partition(|(agent, _)| self.load(agent).0 > 0);
        let score = |agent: &AgentId, since: Option<Time>| self.score(request, agent, since);
        busy.sort_by_key(|(agent, _)| score(agent, None));
        idle.sort_by_key(|(agent, _)| score(agent, None));
        let mut ranking = Vec::new();
        while let (Some(one), Some(other)) = (busy.first(), idle.first()) {
            let busy_wins = score(&one.0, Some(self.now)) < score(&other.0, None);
            ranking.push(if busy_wins { busy.remove(0) } else { idle.remove(0) });
        }
        [ranking, busy, idle].concat()
    }

    /// The agent's load and the start of their idle time, with the proposals in flight.
    fn load(&self, agent: &AgentId) -> (u32, Time) {
        let counted = self.in_flight.iter().filter(|it| it.is_counted && it.proposal.agent == *agent);
        let proposed = counted.map(|it| it.proposal.weight).sum::<u32>();
        let announced = &self.agents[agent].0;
        (
            announced.used_capacity + proposed,
            if proposed > 0 { self.proposed_at[agent] } else { announced.idle_since },
        )
    }

    fn score(&self, request: &RoutingRequest, agent: &AgentId, since: Option<Time>) -> (bool, u32, i64, u32) {
        let required = request.requirements.tiers[0].min_skills.keys();
        let levels: u64 = required.map(|skill| u64::from(self.level(agent, skill))).sum();
        let bonus = levels * self.center.queues[&request.queue].skill_weight;
        let (load, idle_since) = self.load(agent);
        let balances = self.center.balances_load();
        let share = if balances { load * 60 / self.agents[agent].0.capacity.max(1) } else { 0 };
        (
            request.avoided_agents.contains(agent),
            share,
            since.unwrap_or(idle_since).ahead_of(Time(bonus)),
            load,
        )
    }

    fn exclusive_agent<'a>(
        &self,
        Registered { request, first_registered_at, .. }: &'a Registered,
    ) -> Option<&'a AgentId> {
        let agent = match &request.requirements.preference {
            Some(AgentPreference { agent, duration_ms: duration }) => {
                (self.now < request.waiting_since.plus(*duration)).then_some(agent)
            }
            None => request.preferred_agent.as_ref().filter(|_| self.now < first_registered_at.plus(30_000)),
        };
        agent.filter(|agent| {
            !request.avoided_agents.contains(agent)
                && self.serves(agent, &request.queue)
                && self.is_in_unit(agent)
        })
    }

    fn first_tier(&self, request: &RoutingRequest, agent: &AgentId) -> Option<u32> {
        let is_met = |tier: &Tier| {
            request.waiting_since.plus(tier.opens_after_ms) <= self.now
                && self.serves(agent, &tier.queue)
                && tier.min_skills.iter().all(|(skill, level)| self.level(agent, skill) >= *level)
        };
        request.requirements.tiers.iter().zip(1..).find(|(tier, _)| is_met(tier)).map(|(_, number)| number)
    }

    fn serves(&self, agent: &AgentId, queue: &String) -> bool {
        self.agents.get(agent).is_some_and(|(announced, _)| announced.queues.contains(queue))
    }

    fn is_in_unit(&self, agent: &AgentId) -> bool {
        self.center.agents[agent].units == ["shop"]
    }

    fn level(&self, agent: &AgentId, skill: &str) -> u8 {
        self.center.agents[agent].skills.get(skill).copied().unwrap_or(0)
    }
}

proptest! {
    #![proptest_config(ProptestConfig { cases: 400, rng_seed: RngSeed::Fixed(1), ..ProptestConfig::default() })]

    /// The reference allows the exceptions: preferences, proposals in flight, and the pauses after a decline
    /// or a rejection. A cooldown is an announcement without free capacity.
    #[test]
    fn nobody_exceeds_their_capacity_and_no_eligible_agent_stays_idle(calls in vec(any_call(), 1..100)) {
        let mut model = Model::new();
        calls.into_iter().chain([Call::Match]).for_each(|call| model.call(call));
    }
}
