//! Routing decisions per second on one core, with 2,000 agents and a mix of queues, skills, tiers, weights
//! and preferences: `cargo bench -p holdfast-routing --bench routing`.
//!
//! A decision includes its reasons and all calls that one conversation causes: the registration, the
//! confirmation, the withdrawal and two announcements. The rounds of estimates are included too.

use std::collections::VecDeque;
use std::error::Error;
use std::fmt::Write as _;
use std::hint::black_box;
use std::io::Write as _;
use std::sync::Arc;
use std::time::Instant;

use holdfast_base::types::routing::{AgentPreference, Availability, RoutingRequest};
use holdfast_base::types::{AgentId, ReservationId, SessionId, Time};
use holdfast_config::center::{Center, Source, parse};
use holdfast_domain::session::default_requirements;
use holdfast_routing::{Matchmaker, Proposal};

const AGENTS: u64 = 2_000;
const QUEUES: u64 = 20;
const SKILLS: u64 = 12;
const CAPACITY: u32 = 4;
const DECISIONS: u64 = 100_000;
const ARRIVAL_INTERVAL_MS: u64 = 20;
const TARGET_DECISIONS_PER_SEC: f64 = 10_000.0;

type Outcome<T> = Result<T, Box<dyn Error>>;

/// A reproducible number below `bound` for each pair of `seed` and `salt`.
fn seeded_below(seed: u64, salt: u64, bound: u64) -> u64 {
    xxhash_rust::xxh3::xxh3_64_with_seed(&seed.to_le_bytes(), salt) % bound
}

fn center() -> Outcome<Center> {
    let mut text =
        "[unit.shop]\ntitle = \"Shop\"\n[routing]\npriority_aging = \"1m\"\nbalance_load = true\n".to_owned();
    (0..SKILLS).try_for_each(|skill| writeln!(text, "[skill.k{skill}]"))?;
    for n in 0..QUEUES {
        writeln!(text, "[service.q{n}]\nunit = \"shop\"\nqueue = \"q{n}\"\n[queue.q{n}]\nunit = \"shop\"")?;
        if !n.is_multiple_of(4) {
            writeln!(
                text,
                "skills = {{ k{} = 4 }}\nrelax_every = \"45s\"\nskill_weight = \"30s\"",
                n % SKILLS
            )?;
            writeln!(text, "overflow = [{{ queue = \"q{}\", after = \"2m\" }}]", n / 4 * 4)?;
        }
    }
    let hash =
        "$argon2id$v=19$m=19456,t=2,p=1$r9bjPMwyW5czC3YmBoN30Q$g03ZkrHZ+YRpjxChZ8mnf7QBBz1n/nFwhDTo/e5ECt8";
    for n in 0..AGENTS {
        let queues = [0, 7, 13].map(|step| format!("\"q{}\"", (n + step) % QUEUES)).join(", ");
        let skills = (0..SKILLS).filter(|skill| seeded_below(n, *skill, 3) > 0);
        let skills: Vec<_> =
            skills.map(|skill| format!("k{skill} = {}", 1 + seeded_below(n, SKILLS + skill, 5))).collect();
        writeln!(
            text,
            "[agent.a{n}]\nnick = \"A\"\nunits = [\"shop\"]\nroles = [\"agent\"]\nqueues = [{queues}]"
        )?;
        writeln!(text, "skills = {{ {} }}\npassword_hash = \"{hash}\"", skills.join(", "))?;
    }
    parse(&[Source { name: "center.toml", text: &text }]).map_err(|problems| format!("{problems:?}").into())
}

struct Simulation {
    center: Arc<Center>,
    matchmaker: Matchmaker,
    now: Time,
    arrivals: u64,
    decisions: u64,
    free_capacity: std::collections::BTreeMap<AgentId, u32>,
    /// The conversations being served, oldest first.
    active: VecDeque<(AgentId, u32)>,
}

impl Simulation {
    fn new(center: Arc<Center>) -> Self {
        let free = center.agents.keys().map(|agent| (agent.clone(), CAPACITY)).collect();
        let matchmaker = Matchmaker::new(center.clone());
        let agents = center.agents.keys().cloned().collect::<Vec<_>>();
        let mut simulation = Self {
            center,
            matchmaker,
            now: Time(0),
            arrivals: 0,
            decisions: 0,
            free_capacity: free,
            active: VecDeque::new(),
        };
        agents.iter().for_each(|agent| simulation.announce(agent, |free| free));
        simulation
    }

    fn waiting(&self) -> u64 {
        self.arrivals - self.decisions
    }

    fn announce(&mut self, agent: &AgentId, change: impl FnOnce(u32) -> u32) {
        let Some(free) = self.free_capacity.get_mut(agent) else { return };
        *free = change(*free);
        let queues = self.center.agents[agent].queues.clone();
        let availability = Availability {
            queues,
            is_ready: true,
            free_capacity: *free,
            free_consults: 4,
            idle_since: self.now,
            used_capacity: CAPACITY - *free,
            capacity: CAPACITY,
        };
        self.matchmaker.announce(agent, availability);
    }

    /// A fifth of the requests are heavy, a third need a second skill, and a tenth prefer an agent.
    fn add_request(&mut self) {
        let n = self.arrivals;
        let number = seeded_below(self.arrivals, 0, QUEUES);
        let queue = format!("q{number}");
        let mut requirements = default_requirements(&self.center, &self.center.services[&queue], &queue);
        requirements.weight = 1 + u32::from(seeded_below(n, 1, 5) == 0);
        if seeded_below(n, 2, 3) == 0 {
            let language = format!("k{}", seeded_below(n, 3, 4));
            requirements.tiers.iter_mut().for_each(|tier| tier.min_skills.extend([(language.clone(), 1)]));
        }
        let agent = AgentId(format!("a{}", seeded_below(n, 4, AGENTS / QUEUES) * QUEUES + number));
        requirements.preference =
            (seeded_below(n, 5, 10) == 0).then_some(AgentPreference { agent, duration_ms: 60_000 });
        let request = RoutingRequest {
            queue,
            priority: i32::from(seeded_below(n, 6, 8) == 0),
            waiting_since: self.now,
            unit: Some("shop".to_owned()),
            requirements,
            ..RoutingRequest::default()
        };
        self.matchmaker.register(SessionId(u128::from(n).to_be_bytes()), request, self.now);
        self.arrivals += 1;
    }

    fn accept(&mut self, proposal: &Proposal) {
        self.matchmaker.on_reserved(proposal.reservation);
        self.matchmaker.withdraw(proposal.request_id(), self.now);
        self.announce(&proposal.agent, |free| free - proposal.weight);
        self.active.push_back((proposal.agent.clone(), proposal.weight));
        self.decisions += 1;
    }

    /// Refills the queues to `backlog`, ends the oldest conversation if there are `max_active`, and matches.
    fn step(&mut self, backlog: u64, max_active: usize) {
        self.now = self.now.plus(ARRIVAL_INTERVAL_MS);
        while self.waiting() < backlog {
            self.add_request();
        }
        if self.active.len() >= max_active
            && let Some((agent, weight)) = self.active.pop_front()
        {
            self.announce(&agent, |free| free + weight);
        }
        let mut id = u128::from(self.decisions);
        let proposals = self.matchmaker.make_matches(self.now, &mut || {
            id += 1;
            ReservationId(id)
        });
        black_box(&proposals).iter().for_each(|proposal| self.accept(proposal));
        if self.now.0.is_multiple_of(5_000) {
            black_box(self.matchmaker.changed_estimates(false, self.now));
        }
    }
}

#[expect(clippy::disallowed_methods, reason = "a benchmark measures real time")]
fn decisions_per_sec(center: &Arc<Center>, backlog: u64, max_active: usize) -> f64 {
    let mut simulation = Simulation::new(center.clone());
    while simulation.decisions < DECISIONS / 5 {
        simulation.step(backlog, max_active);
    }
    let started = Instant::now();
    let before = simulation.decisions;
    while simulation.decisions < before + DECISIONS {
        simulation.step(backlog, max_active);
    }
    (simulation.decisions - before) as f64 / started.elapsed().as_secs_f64()
}

fn main() -> Outcome<()> {
    let center = Arc::new(center()?);
    let mut is_met = true;
    for (name, backlog, active) in
        [("10,000 waiting, all agents busy", 10_000, 1), ("most agents free", 1, 1_000)]
    {
        let rate = decisions_per_sec(&center, backlog, active);
        writeln!(std::io::stdout(), "{name}: {rate:.0} decisions per second")?;
        is_met &= rate >= TARGET_DECISIONS_PER_SEC;
    }
    if is_met {
        Ok(())
    } else {
        Err(format!("below the target of {TARGET_DECISIONS_PER_SEC} decisions per second").into())
    }
}
