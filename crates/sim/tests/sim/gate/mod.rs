//! The simulation's tests: every seed keeps all promises and is reproducible, and every mutation is detected.

mod playing;

use std::collections::BTreeMap;
use std::sync::LazyLock;

use self::playing::{Wanted, failure_report, played, run_seeds};
use crate::breaks::{Break, Breaks};
use crate::coverage::WANTED;
use crate::run::Outcome;

/// The default number of seeds: a few in CI's debug build, otherwise enough to cover every wanted situation.
const SEEDS: u64 = if cfg!(debug_assertions) { 4 } else { 100 };
/// The number of seeds that are run twice to check determinism.
const TWICE: u64 = if cfg!(debug_assertions) { 1 } else { 10 };
/// A mutation must be detected within this many seeds. The hardest one is detected by only 3% of seeds. A
/// debug build skips the mutation test.
const MUTATED: u64 = if cfg!(debug_assertions) { 0 } else { 300 };
/// A run with at least this many seeds must cover all situations in `WANTED`.
const ENOUGH: usize = 100;
/// The minimum number of inputs per seed.
const INPUTS: u64 = 2_000;
const CHANGES: u64 = 5;

/// Reads a numeric environment variable, as set by `cargo xtask sim`.
fn setting(name: &str) -> Option<u64> {
    std::env::var(name).ok().and_then(|value| value.parse().ok())
}

/// The outcomes of the selected seeds, computed once for all tests.
static PLAYED: LazyLock<BTreeMap<u64, Outcome>> = LazyLock::new(|| {
    let from = setting("HOLDFAST_SIM_FROM");
    let seeds = setting("HOLDFAST_SIM_SEEDS");
    let minutes = setting("HOLDFAST_SIM_MINUTES");
    let wanted = Wanted { from: from.unwrap_or(1), seeds: seeds.unwrap_or(SEEDS), minutes, first: false };
    run_seeds("whole clusters", &wanted, Breaks::default())
});

#[test]
fn every_seed_keeps_every_promise() {
    let outcomes = &*PLAYED;
    let of = |number: fn(&Outcome) -> u64| outcomes.values().map(number).sum::<u64>();
    println!(
        "{} seeds: {} inputs, {} changes of owner, {} polls, {} s of virtual time",
        outcomes.len(),
        of(|o| o.inputs),
        of(|o| o.changes),
        of(|o| o.hash.1),
        of(|o| o.seconds)
    );
    let coverage =
        |what: &'static str| outcomes.values().filter_map(move |outcome| outcome.coverage.get(what)).copied();
    println!("    times  in seeds");
    for what in WANTED {
        println!("{:>9} {:>9}  {what}", coverage(what).sum::<u64>(), coverage(what).count());
    }
    let failed: Vec<String> =
        outcomes.values().filter(|o| !o.failures.is_empty()).map(failure_report).collect();
    assert!(failed.is_empty(), "{} of {} seeds failed:\n{}", failed.len(), outcomes.len(), failed.join("\n"));
    for outcome in outcomes.values() {
        let Outcome { seed, inputs, changes, .. } = outcome;
        assert!(
            *inputs >= INPUTS && *changes >= CHANGES,
            "seed {seed}: {inputs} inputs, {changes} changes of owner"
        );
    }
    let missed: Vec<_> = WANTED.into_iter().filter(|&what| coverage(what).count() == 0).collect();
    let is_proof = missed.is_empty() || outcomes.len() < ENOUGH;
    assert!(is_proof, "no seed covered these required situations: {}", missed.join(", "));
}

#[test]
fn a_seed_is_reproducible_event_by_event() {
    let first = PLAYED.values().take(usize::try_from(TWICE).unwrap_or(1));
    let from = PLAYED.keys().next().copied().unwrap_or(1);
    let seeds = TWICE.min(PLAYED.len() as u64);
    let wanted = Wanted { from, seeds, minutes: None, first: false };
    let again = run_seeds("determinism check", &wanted, Breaks::default());
    for outcome in first {
        let seed = outcome.seed;
        assert_eq!(outcome.hash, again[&seed].hash, "seed {seed} is not deterministic");
    }
}

#[test]
fn one_seed_can_be_looked_at() {
    let Some(seed) = setting("HOLDFAST_SIM_SEED") else { return };
    let outcome = played(seed, Breaks(chosen()));
    outcome.notes.iter().for_each(|note| println!("{note}"));
    let Outcome { coverage, inputs, changes, hash, seconds, .. } = &outcome;
    coverage.iter().for_each(|(what, times)| println!("{times:>9}  {what}"));
    println!("{inputs} inputs, {changes} changes, {seconds} s, {} polls, hash {:x}", hash.1, hash.0);
    assert!(outcome.failures.is_empty(), "{}", failure_report(&outcome));
}

/// The mutation that `HOLDFAST_SIM_BREAK` selects.
fn chosen() -> Option<Break> {
    let name = std::env::var("HOLDFAST_SIM_BREAK").ok()?;
    let known = Break::ALL.into_iter().find(|(known, _)| *known == name);
    let names = || Break::ALL.map(|(name, _)| name).join(", ");
    Some(known.unwrap_or_else(|| panic!("no mutation is called {name}; there are {}", names())).1)
}

#[test]
#[ignore = "takes minutes; run it with `cargo xtask sim --mutations`"]
fn every_mutation_is_found() {
    // To measure detection rates, this many seeds are run even after the first detection.
    let counted = setting("HOLDFAST_SIM_MUTATED").unwrap_or(0);
    if counted + MUTATED == 0 {
        return;
    }
    // Wait for the unmutated runs, because they use every core.
    LazyLock::force(&PLAYED);
    let mut missed = Vec::new();
    println!("mutation                 found in of seeds  first broken promise");
    for (name, what) in Break::ALL {
        if chosen().is_some_and(|chosen| chosen != what) {
            continue;
        }
        let breaks = Breaks(Some(what));
        let mut outcomes =
            run_seeds(name, &Wanted { from: 1, seeds: counted, minutes: None, first: false }, breaks);
        if outcomes.values().all(|outcome| outcome.failures.is_empty()) {
            let wanted = Wanted { from: 1 + counted, seeds: MUTATED, minutes: None, first: true };
            outcomes.extend(run_seeds(name, &wanted, breaks));
        }
        let found: Vec<&Outcome> = outcomes.values().filter(|outcome| !outcome.failures.is_empty()).collect();
        println!("{name:<24} {:>8} {:>8}  {}", found.len(), outcomes.len(), promises(&found));
        if found.is_empty() {
            missed.push(name);
        }
    }
    assert!(missed.is_empty(), "no seed detected these mutations: {}", missed.join(", "));
}

/// Counts the seeds by the first promise that they violated.
fn promises(found: &[&Outcome]) -> String {
    let mut counts: BTreeMap<&str, u64> = BTreeMap::new();
    for outcome in found {
        let promise = outcome.failures[0].split(": ").find(|part| part.starts_with('P') && part.len() <= 3);
        *counts.entry(promise.unwrap_or("a panic")).or_default() += 1;
    }
    counts.iter().map(|(promise, count)| format!("{promise} ×{count}")).collect::<Vec<_>>().join(", ")
}
