//! Runs one seed: bootstrap, traffic under faults, recovery, and the final audit. After the faults end, every
//! request must get a response, and every session must end by its own timers.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, AtomicU64, Ordering};
use std::time::Duration;

use holdfast_ownership::Reason;
use parking_lot::Mutex;

use crate::breaks::Breaks;
use crate::cluster::faults::Faults;
use crate::cluster::{Cluster, SHARDS};
use crate::coverage::Coverage;
use crate::oracle::Oracle;
use crate::oracle::feed::Consumer;
use crate::people::customer::Behavior;
use crate::people::words::{self, AGENTS};
use crate::people::{ClientEnv, agent, customer, shopper};
use crate::world::{FOREVER, Rng, World};

/// The numbers of quick and slow customers.
const SESSIONS: (u64, u64) = (16, 8);
/// Messages per quick and per slow customer.
const MESSAGES: (u64, u64) = (110, 50);
/// The timeout of the cluster's start.
const BEGINS: Duration = Duration::from_secs(60);
/// The maximum duration of the fault phase.
const BREAKS: Duration = Duration::from_secs(280);
/// The time within which all requests must complete after the faults end.
const ANSWERS: Duration = Duration::from_secs(240);
/// How long sessions may take to end by themselves, in seconds.
const ENDS: u64 = 1_500;

/// How many rounds of takeovers may be forced to clear the active lists. Each lasts at most `ROUND_SECONDS`.
const TAKEOVER_ROUNDS: u64 = 16;
const ROUND_SECONDS: u64 = 10;

/// The timeout, in seconds, for the consumer to read each change feed row twice (rule H5). It includes a
/// margin for clock skew.
const FEED_READ: u64 = 200;

/// The result of one seed.
#[derive(Clone, Debug)]
pub struct Outcome {
    pub seed: u64,
    pub hash: (u64, u64),
    pub failures: Vec<String>,
    pub coverage: BTreeMap<&'static str, u64>,
    pub inputs: u64,
    pub changes: u64,
    pub notes: Vec<String>,
    /// The simulated duration.
    pub seconds: u64,
}

struct Simulation {
    world: World,
    oracle: Oracle,
    cluster: Cluster,
    env: ClientEnv,
    consumer: Consumer,
    /// Customers who still have messages to send.
    talking: Arc<AtomicU64>,
    broken: Arc<AtomicBool>,
}

/// Runs a seed with random faults.
pub fn play(seed: u64, breaks: Breaks) -> Outcome {
    let rng = Rng::new(seed);
    let world = World::new(&rng);
    let names: Vec<String> = ["a", "b", "c", "d", "e"].map(String::from).into();
    let names = names[..3 + rng.index(3)].to_vec();
    let stage = prepare(seed, world, &rng, breaks, &names);
    stage.talk(SESSIONS.0 + SESSIONS.1);
    (0..shopper::SHOPPERS).for_each(|number| stage.shop(number));
    stage.inject_faults((&rng, breaks), names);
    stage.finish(seed)
}

/// Runs a script instead of random faults, with the same checks.
pub fn scripted(
    seed: u64,
    names: &[String],
    sessions: u64,
    script: impl FnOnce(&World, &Cluster),
) -> Outcome {
    let rng = Rng::new(seed);
    let stage = prepare(seed, World::new(&rng), &rng, Breaks::default(), names);
    stage.talk(sessions);
    script(&stage.world, &stage.cluster);
    stage.finish(seed)
}

/// Advances the simulated clock until the condition holds, and returns whether it did.
pub fn within(world: &World, seconds: u64, condition: impl Fn() -> bool) -> bool {
    let end = world.now() + seconds * 1_000_000_000;
    while !condition() && world.now() < end && !world.is_spinning() {
        world.run_until(Duration::from_millis(100), || false);
    }
    condition()
}

fn prepare(seed: u64, world: World, rng: &Rng, breaks: Breaks, names: &[String]) -> Simulation {
    let oracle = Oracle::new(&world);
    let coverage = Coverage::default();
    let begun = begin(&world, rng, breaks, names, &coverage);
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
        inputs: Arc::default(),
        over: Arc::default(),
    };
    let talking = Arc::default();
    let broken = Arc::default();
    let consumer = Consumer::start(&cluster, &oracle);
    Simulation { world, oracle, cluster, env, consumer, talking, broken }
}

/// Bootstraps the cluster, starts its nodes and applies the configuration.
fn begin(world: &World, rng: &Rng, breaks: Breaks, names: &[String], coverage: &Coverage) -> Option<Cluster> {
    let slot: Arc<Mutex<Option<Cluster>>> = Arc::default();
    let done = slot.clone();
    let names = names.to_vec();
    let coverage = coverage.clone();
    let its_world = world.clone();
    let rng = rng.clone();
    world.spawn(FOREVER, async move {
        let cluster = Cluster::found(&its_world, (&rng, breaks), &coverage).await;
        for name in &names {
            cluster.start(name).await;
        }
        let nodes = cluster.nodes().living();
        let router = nodes[0].router.clone();
        nodes[0].process.within(async move { router.apply_center(0, words::center()).await }).await;
        while nodes.iter().any(|node| node.router.center().version == 0) {
            its_world.sleep(Duration::from_millis(50)).await;
        }
        *done.lock() = Some(cluster);
    });
    world.run_until(BEGINS, || slot.lock().is_some());
    slot.lock().take()
}

impl Simulation {
    fn finish(self, seed: u64) -> Outcome {
        self.heal();
        let outcome = self.outcome(seed, &self.env.coverage);
        self.cluster.end();
        outcome
    }

    /// Starts the clients.
    fn talk(&self, sessions: u64) {
        self.talking.store(sessions, Ordering::Relaxed);
        for number in 0..sessions {
            let slow = number >= SESSIONS.0;
            let manner = Behavior { number, message_count: if slow { MESSAGES.1 } else { MESSAGES.0 }, slow };
            let person = self.env.person();
            let talking = self.talking.clone();
            self.env.spawn(async move {
                customer::live(person, manner).await;
                talking.fetch_sub(1, Ordering::Relaxed);
            });
        }
        for principal in AGENTS {
            self.env.spawn(agent::live(self.env.person(), principal));
        }
    }

    fn shop(&self, number: u64) {
        let (person, talking) = (self.env.person(), self.talking.clone());
        talking.fetch_add(1, Ordering::Relaxed);
        self.env.spawn(async move {
            shopper::live(person, number).await;
            talking.fetch_sub(1, Ordering::Relaxed);
        });
    }

    fn is_silent(&self) -> bool {
        self.talking.load(Ordering::Relaxed) == 0
    }

    /// Injects faults until the customers have finished.
    fn inject_faults(&self, (rng, breaks): (&Rng, Breaks), names: Vec<String>) {
        let faults = Faults {
            world: self.world.clone(),
            rng: rng.fork(),
            cluster: self.cluster.clone(),
            breaks,
            names,
            repairs: rng.happens(300),
            over: self.broken.clone(),
        };
        self.cluster.spawn(faults.clone().inject_faults());
        self.cluster.spawn(faults.restart_exited());
        self.world.run_until(BREAKS, || !self.oracle.has_no_failures() || self.is_silent());
    }

    /// Ends the faults, waits for all requests, stops the clients, and waits for the sessions to end.
    fn heal(&self) {
        self.broken.store(true, Ordering::Relaxed);
        self.world.note(&format!("fault injection ends after {} polls", self.world.hash().1));
        self.cluster.calm();
        self.world.run_until(ANSWERS, || !self.oracle.has_no_failures() || self.is_silent());
        if self.oracle.has_no_failures() && !self.is_silent() && !self.world.is_spinning() {
            let waiting = self.talking.load(Ordering::Relaxed);
            self.oracle
                .hangs(vec![format!("P6: {waiting} customers still have no response after the faults")]);
        }
        self.env.over.store(true, Ordering::Relaxed);
        self.world.note(&format!("all clients stop after {} polls", self.world.hash().1));
        let mut open = Vec::new();
        for _ in 0..ENDS {
            if !self.oracle.has_no_failures() || self.world.is_spinning() {
                return;
            }
            self.world.run_until(Duration::from_secs(1), || !self.oracle.has_no_failures());
            open = self.oracle.waits_for(self.cluster.store());
            if open.is_empty() {
                self.forget();
                self.await_consumer();
                self.oracle.audit_actions(self.cluster.store(), &self.cluster.arrivals(), &self.env.coverage);
                return self.oracle.audit(self.cluster.store());
            }
        }
        self.oracle.hangs(open);
    }

    /// Forces takeovers until no archived journal is listed. Several may be needed, because a quorum read can
    /// miss a late row that is on only one replica.
    fn forget(&self) {
        let store = self.cluster.store();
        let log = self.cluster.log();
        if !self.eventually(|| self.oracle.overlooked_rows(store, log).is_empty()) {
            return self.oracle.hangs(self.oracle.overlooked_rows(store, log));
        }
        for _ in 0..TAKEOVER_ROUNDS {
            if self.oracle.stale_rows(store).is_empty() {
                return;
            }
            self.env.coverage.see("an archived journal was still on the active list");
            for node in self.cluster.nodes().living() {
                self.cluster.evict(&node.name, Reason::Silent);
            }
            self.eventually(|| self.oracle.stale_rows(store).is_empty());
        }
        self.oracle.hangs(self.oracle.stale_rows(store));
    }

    /// Waits until the feed's consumer has processed every record.
    fn await_consumer(&self) {
        let missed = || self.consumer.missed(self.cluster.store());
        if !(0..FEED_READ / ROUND_SECONDS).any(|_| self.eventually(|| missed().is_empty())) {
            self.oracle.hangs(missed());
        }
    }

    /// Whether a condition becomes true within one round.
    fn eventually(&self, so: impl Fn() -> bool) -> bool {
        for _ in 0..ROUND_SECONDS {
            if so() {
                return true;
            }
            self.world.run_until(Duration::from_secs(1), || !self.oracle.has_no_failures());
        }
        so()
    }

    fn outcome(&self, seed: u64, coverage: &Coverage) -> Outcome {
        if self.world.is_spinning() {
            self.oracle.hangs(vec!["P11: livelock: the run exceeded its limit on task polls".into()]);
        }
        Outcome {
            seed,
            hash: self.world.hash(),
            failures: self.oracle.failures(),
            coverage: coverage.counts(),
            inputs: self.env.inputs.load(Ordering::Relaxed),
            changes: self.cluster.log().changes(),
            notes: self.world.notes(),
            seconds: self.world.now() / 1_000_000_000,
        }
    }
}
