//! Runs one seed: bootstrap, traffic under faults, recovery, and the final audit. After the faults end, every
//! request must get a response, and every session must end by its own timers.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, AtomicU64, Ordering};
use std::time::Duration;

use holdfast_ownership::Reason;
use parking_lot::Mutex;

use crate::breaks::ActiveBreak;
use crate::cluster::faults::FaultInjector;
use crate::cluster::{Cluster, SHARDS};
use crate::coverage::Coverage;
use crate::oracle::Oracle;
use crate::oracle::feed::Consumer;
use crate::people::customer::Behavior;
use crate::people::words::{self, AGENTS};
use crate::people::{ClientEnv, agent, customer, shopper};
use crate::world::{PERMANENT_GROUP, Rng, World};

/// The numbers of quick and slow customers.
const CUSTOMER_COUNTS: (u64, u64) = (16, 8);
/// Messages per quick and per slow customer.
const MESSAGE_COUNTS: (u64, u64) = (110, 50);
const START_TIMEOUT: Duration = Duration::from_secs(60);
const FAULT_PHASE_MAX: Duration = Duration::from_secs(280);
/// The time within which all requests must complete after the faults end.
const RESPONSE_TIMEOUT: Duration = Duration::from_secs(240);
const SESSION_END_TIMEOUT_SECS: u64 = 1_500;

/// How many rounds of takeovers may be forced to clear the active lists. Each lasts at most `ROUND_SECONDS`.
const TAKEOVER_ROUNDS_MAX: u64 = 16;
const ROUND_SECONDS: u64 = 10;

/// The timeout, in seconds, for the consumer to read each change feed row twice (rule H5). It includes a
/// margin for clock skew.
const FEED_TIMEOUT_SECS: u64 = 200;

/// The result of one seed.
#[derive(Clone, Debug)]
pub struct Outcome {
    pub seed: u64,
    pub trace_hash: (u64, u64),
    pub failures: Vec<String>,
    pub coverage: BTreeMap<&'static str, u64>,
    pub inputs: u64,
    pub ownership_changes: u64,
    pub trace_lines: Vec<String>,
    pub simulated_secs: u64,
}

struct Simulation {
    world: World,
    oracle: Oracle,
    cluster: Cluster,
    env: ClientEnv,
    consumer: Consumer,
    /// Customers who still have messages to send.
    active_customers: Arc<AtomicU64>,
    are_faults_over: Arc<AtomicBool>,
}

/// Runs a seed with random faults.
pub fn run_seed(seed: u64, breaks: ActiveBreak) -> Outcome {
    let rng = Rng::new(seed);
    let world = World::new(&rng);
    let names: Vec<String> = ["a", "b", "c", "d", "e"].map(String::from).into();
    let names = names[..3 + rng.index(3)].to_vec();
    let simulation = prepare(seed, world, &rng, breaks, &names);
    simulation.start_clients(CUSTOMER_COUNTS.0 + CUSTOMER_COUNTS.1);
    (0..shopper::SHOPPERS).for_each(|number| simulation.start_shopper(number));
    simulation.inject_faults(&rng, breaks, names);
    simulation.finish(seed)
}

/// Runs a script instead of random faults, with the same checks.
pub fn run_scripted(
    seed: u64,
    names: &[String],
    sessions: u64,
    script: impl FnOnce(&World, &Cluster),
) -> Outcome {
    let rng = Rng::new(seed);
    let simulation = prepare(seed, World::new(&rng), &rng, ActiveBreak::default(), names);
    simulation.start_clients(sessions);
    script(&simulation.world, &simulation.cluster);
    simulation.finish(seed)
}

/// Advances the simulated clock until the condition holds, and returns whether it did.
pub fn advance_until(world: &World, seconds: u64, condition: impl Fn() -> bool) -> bool {
    let end = world.now() + seconds * 1_000_000_000;
    while !condition() && world.now() < end && !world.is_livelocked() {
        world.run_until(Duration::from_millis(100), || false);
    }
    condition()
}

fn prepare(seed: u64, world: World, rng: &Rng, breaks: ActiveBreak, names: &[String]) -> Simulation {
    let oracle = Oracle::new(&world);
    let coverage = Coverage::default();
    let begun = start_cluster(&world, rng, breaks, names, &coverage);
    let cluster = begun.expect("the cluster should start on a store without faults");
    let env = ClientEnv {
        world: world.clone(),
        rng: rng.fork(),
        nodes: cluster.nodes().clone(),
        log: cluster.log().clone(),
        oracle: oracle.clone(),
        coverage,
        seed,
        shards: SHARDS,
        input_count: Arc::default(),
        should_stop: Arc::default(),
    };
    let active_customers = Arc::default();
    let are_faults_over = Arc::default();
    let consumer = Consumer::start(&cluster, &oracle);
    Simulation { world, oracle, cluster, env, consumer, active_customers, are_faults_over }
}

/// Bootstraps the cluster, starts its nodes and applies the configuration.
fn start_cluster(
    world: &World,
    rng: &Rng,
    breaks: ActiveBreak,
    names: &[String],
    coverage: &Coverage,
) -> Option<Cluster> {
    let slot: Arc<Mutex<Option<Cluster>>> = Arc::default();
    let done = slot.clone();
    let names = names.to_vec();
    let coverage = coverage.clone();
    let its_world = world.clone();
    let rng = rng.clone();
    world.spawn(PERMANENT_GROUP, async move {
        let cluster = Cluster::bootstrap(&its_world, &rng, breaks, &coverage).await;
        for name in &names {
            cluster.start(name).await;
        }
        let nodes = cluster.nodes().live();
        let router = nodes[0].router.clone();
        nodes[0].process.run_inside(async move { router.apply_center(0, words::center_toml()).await }).await;
        while nodes.iter().any(|node| node.router.center().version == 0) {
            its_world.sleep(Duration::from_millis(50)).await;
        }
        *done.lock() = Some(cluster);
    });
    world.run_until(START_TIMEOUT, || slot.lock().is_some());
    slot.lock().take()
}

impl Simulation {
    fn finish(self, seed: u64) -> Outcome {
        self.heal();
        let outcome = self.outcome(seed, &self.env.coverage);
        self.cluster.shut_down();
        outcome
    }

    fn start_clients(&self, sessions: u64) {
        self.active_customers.store(sessions, Ordering::Relaxed);
        for number in 0..sessions {
            let slow = number >= CUSTOMER_COUNTS.0;
            let behavior = Behavior {
                session_number: number,
                message_count: if slow { MESSAGE_COUNTS.1 } else { MESSAGE_COUNTS.0 },
                is_slow: slow,
            };
            let person = self.env.fork();
            let active_customers = self.active_customers.clone();
            self.env.spawn(async move {
                customer::run(person, behavior).await;
                active_customers.fetch_sub(1, Ordering::Relaxed);
            });
        }
        for principal in AGENTS {
            self.env.spawn(agent::run(self.env.fork(), principal));
        }
    }

    fn start_shopper(&self, number: u64) {
        let (person, active_customers) = (self.env.fork(), self.active_customers.clone());
        active_customers.fetch_add(1, Ordering::Relaxed);
        self.env.spawn(async move {
            shopper::run(person, number).await;
            active_customers.fetch_sub(1, Ordering::Relaxed);
        });
    }

    fn are_customers_done(&self) -> bool {
        self.active_customers.load(Ordering::Relaxed) == 0
    }

    /// Injects faults until the customers have finished.
    fn inject_faults(&self, rng: &Rng, breaks: ActiveBreak, names: Vec<String>) {
        let faults = FaultInjector {
            world: self.world.clone(),
            rng: rng.fork(),
            cluster: self.cluster.clone(),
            breaks,
            names,
            with_read_repair: rng.per_mille(300),
            is_stopped: self.are_faults_over.clone(),
        };
        self.cluster.spawn(faults.clone().inject_faults());
        self.cluster.spawn(faults.restart_exited());
        self.world.run_until(FAULT_PHASE_MAX, || !self.oracle.has_no_failures() || self.are_customers_done());
    }

    /// Ends the faults, waits for all requests, stops the clients, and waits for the sessions to end.
    fn heal(&self) {
        self.are_faults_over.store(true, Ordering::Relaxed);
        self.world.trace_line(&format!("fault injection ends after {} polls", self.world.trace_hash().1));
        self.cluster.end_faults();
        self.world
            .run_until(RESPONSE_TIMEOUT, || !self.oracle.has_no_failures() || self.are_customers_done());
        if self.oracle.has_no_failures() && !self.are_customers_done() && !self.world.is_livelocked() {
            let waiting = self.active_customers.load(Ordering::Relaxed);
            self.oracle.record_hangs(vec![format!(
                "P6: {waiting} customers still have no response after the faults"
            )]);
        }
        self.env.should_stop.store(true, Ordering::Relaxed);
        self.world.trace_line(&format!("all clients stop after {} polls", self.world.trace_hash().1));
        let mut open = Vec::new();
        for _ in 0..SESSION_END_TIMEOUT_SECS {
            if !self.oracle.has_no_failures() || self.world.is_livelocked() {
                return;
            }
            self.world.run_until(Duration::from_secs(1), || !self.oracle.has_no_failures());
            open = self.oracle.unfinished_journals(self.cluster.store());
            if open.is_empty() {
                self.force_unlisting();
                self.await_consumer();
                self.oracle.audit_actions(
                    self.cluster.store(),
                    &self.cluster.action_arrivals(),
                    &self.env.coverage,
                );
                return self.oracle.audit(self.cluster.store());
            }
        }
        self.oracle.record_hangs(open);
    }

    /// Forces takeovers until no archived journal is listed. Several may be needed, because a quorum read can
    /// miss a late row that is on only one replica.
    fn force_unlisting(&self) {
        let store = self.cluster.store();
        let log = self.cluster.log();
        if !self.holds_within_round(|| self.oracle.overlooked_rows(store, log).is_empty()) {
            return self.oracle.record_hangs(self.oracle.overlooked_rows(store, log));
        }
        for _ in 0..TAKEOVER_ROUNDS_MAX {
            if self.oracle.stale_rows(store).is_empty() {
                return;
            }
            self.env.coverage.count("an archived journal was still on the active list");
            for node in self.cluster.nodes().live() {
                self.cluster.evict(&node.name, Reason::Silent);
            }
            self.holds_within_round(|| self.oracle.stale_rows(store).is_empty());
        }
        self.oracle.record_hangs(self.oracle.stale_rows(store));
    }

    /// Waits until the feed's consumer has processed every record.
    fn await_consumer(&self) {
        let missed = || self.consumer.missed_records(self.cluster.store());
        if !(0..FEED_TIMEOUT_SECS / ROUND_SECONDS).any(|_| self.holds_within_round(|| missed().is_empty())) {
            self.oracle.record_hangs(missed());
        }
    }

    fn holds_within_round(&self, condition: impl Fn() -> bool) -> bool {
        for _ in 0..ROUND_SECONDS {
            if condition() {
                return true;
            }
            self.world.run_until(Duration::from_secs(1), || !self.oracle.has_no_failures());
        }
        condition()
    }

    fn outcome(&self, seed: u64, coverage: &Coverage) -> Outcome {
        if self.world.is_livelocked() {
            self.oracle.record_hangs(vec!["P11: livelock: the run exceeded its limit on task polls".into()]);
        }
        Outcome {
            seed,
            trace_hash: self.world.trace_hash(),
            failures: self.oracle.failures(),
            coverage: coverage.counts(),
            inputs: self.env.input_count.load(Ordering::Relaxed),
            ownership_changes: self.cluster.log().ownership_changes(),
            trace_lines: self.world.trace_lines(),
            simulated_secs: self.world.now() / 1_000_000_000,
        }
    }
}
