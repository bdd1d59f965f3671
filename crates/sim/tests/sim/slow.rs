//! Slow and flapping nodes. The test scripts act as the failure detector.

use std::time::Duration;

use holdfast_ownership::{Command, Reason, State};

use crate::cluster::{Cluster, SHARDS};
use crate::run::{advance_until, run_scripted};
use crate::world::{Rng, World};

const NAMES: [&str; 5] = ["a", "b", "c", "d", "e"];

struct Nodes<'a> {
    world: &'a World,
    cluster: &'a Cluster,
    names: &'a [&'a str],
}

fn run(seed: u64, count: usize, sessions: u64, script: impl FnOnce(&Nodes<'_>)) {
    let names = NAMES.map(String::from);
    let outcome = run_scripted(seed, &names[..count], sessions, |world, cluster| {
        let nodes = Nodes { world, cluster, names: &NAMES[..count] };
        assert!(advance_until(world, 5, || nodes.is_balanced()), "seed {seed}");
        script(&nodes);
    });
    assert!(outcome.failures.is_empty(), "seed {seed}: {:#?}", outcome.failures);
}

impl Nodes<'_> {
    fn shard_count(&self, name: &str) -> usize {
        let log = self.cluster.log();
        log.incarnation_of(name).map_or(0, |incarnation| log.map().owned_by(incarnation).count())
    }

    fn is_balanced(&self) -> bool {
        let share = usize::from(SHARDS) / self.names.len();
        self.names.iter().all(|name| self.shard_count(name) >= share && !self.cluster.is_isolated(name))
    }

    fn is_withdrawn(&self, name: &str) -> bool {
        self.shard_count(name) == 0 && self.cluster.is_isolated(name)
    }

    fn slow_down(&self, name: &str, millis: u64) {
        self.cluster
            .nodes()
            .get(name)
            .expect("a running node")
            .store_link
            .slow_down(Duration::from_millis(millis));
    }
}

#[test]
fn a_node_with_a_slow_store_link_hands_over_and_returns() {
    run(1, 3, 4, |nodes| {
        let incarnation = nodes.cluster.log().incarnation_of("b");
        nodes.slow_down("b", 300);
        assert!(advance_until(nodes.world, 8, || nodes.is_withdrawn("b")));
        assert_eq!(nodes.cluster.log().incarnation_of("b"), incarnation, "a handover needs no eviction");
        assert!(!advance_until(nodes.world, 30, || !nodes.is_withdrawn("b")));
        nodes.slow_down("b", 0);
        assert!(!advance_until(nodes.world, 8, || !nodes.is_withdrawn("b")));
        assert!(advance_until(nodes.world, 8, || nodes.is_balanced()));
    });
}

#[test]
fn a_withdrawn_node_that_gets_even_slower_accepts_no_clients() {
    run(1, 3, 0, |nodes| {
        nodes.slow_down("b", 300);
        assert!(advance_until(nodes.world, 8, || nodes.is_withdrawn("b")));
        nodes.slow_down("b", 900);
        assert!(!advance_until(nodes.world, 20, || !nodes.is_withdrawn("b")));
        nodes.slow_down("b", 0);
        assert!(advance_until(nodes.world, 20, || nodes.is_balanced()));
    });
}

#[test]
fn a_store_that_is_slow_for_all_moves_no_shard() {
    run(1, 3, 0, |nodes| {
        let changes = nodes.cluster.log().ownership_changes();
        for millis in [300, 0] {
            nodes.names.iter().for_each(|name| nodes.slow_down(name, millis));
            assert!(!advance_until(nodes.world, 30, || !nodes.is_balanced()));
        }
        assert_eq!(nodes.cluster.log().ownership_changes(), changes);
    });
}

#[test]
fn the_only_node_that_the_store_answers_in_time_keeps_its_shards() {
    run(1, 3, 0, |nodes| {
        for (name, millis) in [("a", 350), ("b", 900), ("c", 900)] {
            nodes.slow_down(name, millis);
        }
        assert!(!advance_until(nodes.world, 10, || !nodes.is_balanced()));
    });
}

#[test]
fn one_fast_answer_of_a_slow_store_evicts_nobody() {
    run(1, 3, 0, |nodes| {
        for _ in 0..3 {
            nodes.names.iter().for_each(|name| nodes.slow_down(name, 350));
            assert!(!advance_until(nodes.world, 5, || !nodes.is_balanced()));
            nodes.slow_down("a", 800);
            nodes.slow_down("b", 50);
            assert!(!advance_until(nodes.world, 1, || !nodes.is_balanced()));
        }
    });
}

#[test]
fn a_node_that_was_evicted_twice_gets_no_shards_until_it_is_steady() {
    run(1, 3, 0, |nodes| {
        nodes.cluster.evict("b", Reason::Silent);
        assert!(advance_until(nodes.world, 3, || nodes.is_balanced()), "one eviction costs no shards");
        advance_until(nodes.world, 4, || false);
        nodes.cluster.evict("b", Reason::Silent);
        assert!(advance_until(nodes.world, 2, || nodes.is_withdrawn("b")));
        advance_until(nodes.world, 2, || false);
        nodes.cluster.evict("b", Reason::Silent);
        assert!(!advance_until(nodes.world, 7, || !nodes.is_withdrawn("b")), "a rejoin ends no withdrawal");
        assert!(advance_until(nodes.world, 8, || nodes.is_balanced()));
    });
}

#[test]
fn a_withdrawn_node_returns_when_the_others_are_lost() {
    run(1, 3, 0, |nodes| {
        nodes.slow_down("b", 300);
        assert!(advance_until(nodes.world, 8, || nodes.is_withdrawn("b")));
        for name in ["a", "c"] {
            nodes.cluster.kill(name);
            nodes.cluster.evict(name, Reason::PortRefuses);
        }
        assert!(advance_until(nodes.world, 3, || nodes.shard_count("b") == usize::from(SHARDS)));
    });
}

#[test]
fn a_node_that_an_operator_drained_stays_drained_after_it_was_slow() {
    run(1, 3, 0, |nodes| {
        let incarnation = nodes.cluster.log().incarnation_of("b").expect("an active node");
        nodes.cluster.log().apply(&Command::Drain { incarnation }).expect("a valid command");
        for millis in [300, 0] {
            nodes.slow_down("b", millis);
            let is_replaced = || nodes.cluster.log().incarnation_of("b") != Some(incarnation);
            assert!(!advance_until(nodes.world, 20, is_replaced));
        }
    });
}

#[test]
fn of_several_slow_and_flapping_nodes_one_withdraws_at_a_time() {
    let seeds = if std::env::var_os("FULL_SWEEPS").is_some() { 1_000 } else { 2 };
    for seed in 1..=seeds {
        run(seed, 5, 2, |nodes| {
            let rng = Rng::new(seed);
            let draining = || nodes.cluster.log().map().in_state(State::Draining).count();
            ["a", "b"].iter().for_each(|name| nodes.slow_down(name, 300));
            assert!(advance_until(nodes.world, 10, || draining() > 0), "seed {seed}");
            for _ in 0..8 {
                assert!(!advance_until(nodes.world, rng.between(2, 8), || draining() > 1), "seed {seed}");
                let name = NAMES[rng.index(NAMES.len())];
                match rng.below(3) {
                    0 => nodes.cluster.evict(name, Reason::Silent),
                    1 => nodes.slow_down(name, rng.between(100, 550)),
                    _ => nodes.slow_down(name, 0),
                }
            }
        });
    }
}
