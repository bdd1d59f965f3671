//! The simulation's tests: every seed keeps all promises and is reproducible, and every mutation is detected.

mod playing;

use std::collections::BTreeMap;
use std::sync::LazyLock;

use self::playing::{SeedSelection, failure_report, run_seed_catching, run_seeds};
use crate::breaks::{ActiveBreak, Break};
use crate::coverage::REQUIRED_SITUATIONS;
use crate::run::Outcome;

/// The default number of seeds: a few in CI's debug build, otherwise enough to cover every wanted situation.
const DEFAULT_SEEDS: u64 = if cfg!(debug_assertions) { 4 } else { 100 };
const DETERMINISM_SEEDS: u64 = if cfg!(debug_assertions) { 1 } else { 10 };
/// A mutation must be detected within this many seeds. The hardest one is detected by only 3% of seeds. A
/// debug build skips the mutation test.
const MUTATION_SEEDS_MAX: u64 = if cfg!(debug_assertions) { 0 } else { 300 };
/// A run with at least this many seeds must cover all situations in `REQUIRED_SITUATIONS`.
const COVERAGE_SEEDS_MIN: usize = 100;
const SEED_INPUTS_MIN: u64 = 2_000;
const OWNER_CHANGES_MIN: u64 = 5;

/// Reads a numeric environment variable, as set by `cargo xtask sim`.
fn env_number(name: &str) -> Option<u64> {
    std::env::var(name).ok().and_then(|value| value.parse().ok())
}

/// The outcomes of the selected seeds, computed once for all tests.
static OUTCOMES: LazyLock<BTreeMap<u64, Outcome>> = LazyLock::new(|| {
    let from = env_number("HOLDFAST_SIM_FROM");
    let seeds = env_number("HOLDFAST_SIM_SEEDS");
    let minutes = env_number("HOLDFAST_SIM_MINUTES");
    let wanted = SeedSelection {
        from: from.unwrap_or(1),
        seeds: seeds.unwrap_or(DEFAULT_SEEDS),
        time_limit_minutes: minutes,
        stops_at_failure: false,
    };
    run_seeds("whole clusters", &wanted, ActiveBreak::default())
});

#[test]
fn every_seed_keeps_every_promise() {
    let outcomes = &*OUTCOMES;
    let of = |number: fn(&Outcome) -> u64| outcomes.values().map(number).sum::<u64>();
    println!(
        "{} seeds: {} inputs, {} changes of owner, {} polls, {} s of virtual time",
        outcomes.len(),
        of(|o| o.inputs),
        of(|o| o.ownership_changes),
        of(|o| o.trace_hash.1),
        of(|o| o.simulated_secs)
    );
    let coverage =
        |what: &'static str| outcomes.values().filter_map(move |outcome| outcome.coverage.get(what)).copied();
    println!("    times  in seeds");
    for what in REQUIRED_SITUATIONS {
        println!("{:>9} {:>9}  {what}", coverage(what).sum::<u64>(), coverage(what).count());
    }
    let failed: Vec<String> =
        outcomes.values().filter(|o| !o.failures.is_empty()).map(failure_report).collect();
    assert!(failed.is_empty(), "{} of {} seeds failed:\n{}", failed.len(), outcomes.len(), failed.join("\n"));
    for outcome in outcomes.values() {
        let Outcome { seed, inputs, ownership_changes, .. } = outcome;
        assert!(
            *inputs >= SEED_INPUTS_MIN && *ownership_changes >= OWNER_CHANGES_MIN,
            "seed {seed}: {inputs} inputs, {ownership_changes} changes of owner"
        );
    }
    let missed: Vec<_> =
        REQUIRED_SITUATIONS.into_iter().filter(|&what| coverage(what).count() == 0).collect();
    let is_proof = missed.is_empty() || outcomes.len() < COVERAGE_SEEDS_MIN;
    assert!(is_proof, "no seed covered these required situations: {}", missed.join(", "));
}

#[test]
fn a_seed_is_reproducible_event_by_event() {
    let first = OUTCOMES.values().take(usize::try_from(DETERMINISM_SEEDS).unwrap_or(1));
    let from = OUTCOMES.keys().next().copied().unwrap_or(1);
    let seeds = DETERMINISM_SEEDS.min(OUTCOMES.len() as u64);
    let selection = SeedSelection { from, seeds, time_limit_minutes: None, stops_at_failure: false };
    let again = run_seeds("determinism check", &selection, ActiveBreak::default());
    for outcome in first {
        let seed = outcome.seed;
        assert_eq!(outcome.trace_hash, again[&seed].trace_hash, "seed {seed} is not deterministic");
    }
}

#[test]
fn one_seed_can_be_looked_at() {
    let Some(seed) = env_number("HOLDFAST_SIM_SEED") else { return };
    let outcome = run_seed_catching(seed, ActiveBreak(selected_break()));
    outcome.trace_lines.iter().for_each(|note| println!("{note}"));
    let Outcome { coverage, inputs, ownership_changes, trace_hash, simulated_secs: seconds, .. } = &outcome;
    coverage.iter().for_each(|(what, times)| println!("{times:>9}  {what}"));
    println!(
        "{inputs} inputs, {ownership_changes} changes, {seconds} s, {} polls, hash {:x}",
        trace_hash.1, trace_hash.0
    );
    assert!(outcome.failures.is_empty(), "{}", failure_report(&outcome));
}

/// The mutation that `HOLDFAST_SIM_BREAK` selects.
fn selected_break() -> Option<Break> {
    let name = std::env::var("HOLDFAST_SIM_BREAK").ok()?;
    let known = Break::ALL.into_iter().find(|(known, _)| *known == name);
    let names = || Break::ALL.map(|(name, _)| name).join(", ");
    Some(known.unwrap_or_else(|| panic!("no mutation is called {name}; there are {}", names())).1)
}

#[test]
#[ignore = "takes minutes; run it with `cargo xtask sim --mutations`"]
fn every_mutation_is_found() {
    // To measure detection rates, this many seeds are run even after the first detection.
    let counted = env_number("HOLDFAST_SIM_MUTATED").unwrap_or(0);
    if counted + MUTATION_SEEDS_MAX == 0 {
        return;
    }
    // Wait for the unmutated runs, because they use every core.
    LazyLock::force(&OUTCOMES);
    let mut missed = Vec::new();
    println!("mutation                 found in of seeds  first broken promise");
    for (name, what) in Break::ALL {
        if selected_break().is_some_and(|chosen| chosen != what) {
            continue;
        }
        let breaks = ActiveBreak(Some(what));
        let mut outcomes = run_seeds(
            name,
            &SeedSelection { from: 1, seeds: counted, time_limit_minutes: None, stops_at_failure: false },
            breaks,
        );
        if outcomes.values().all(|outcome| outcome.failures.is_empty()) {
            let selection = SeedSelection {
                from: 1 + counted,
                seeds: MUTATION_SEEDS_MAX,
                time_limit_minutes: None,
                stops_at_failure: true,
            };
            outcomes.extend(run_seeds(name, &selection, breaks));
        }
        let found: Vec<&Outcome> = outcomes.values().filter(|outcome| !outcome.failures.is_empty()).collect();
        println!("{name:<24} {:>8} {:>8}  {}", found.len(), outcomes.len(), violations_by_promise(&found));
        if found.is_empty() {
            missed.push(name);
        }
    }
    assert!(missed.is_empty(), "no seed detected these mutations: {}", missed.join(", "));
}

fn violations_by_promise(found: &[&Outcome]) -> String {
    let mut counts: BTreeMap<&str, u64> = BTreeMap::new();
    for outcome in found {
        let promise = outcome.failures[0].split(": ").find(|part| part.starts_with('P') && part.len() <= 3);
        *counts.entry(promise.unwrap_or("a panic")).or_default() += 1;
    }
    counts.iter().map(|(promise, count)| format!("{promise} ×{count}")).collect::<Vec<_>>().join(", ")
}
