//! Runs exhaustive searches and random walks. A counterexample is printed as a header `# name: property` and
//! one line per step, `number actor verb object…`. `land` lines before a step show which rows reached which
//! replicas.

use std::collections::{BTreeMap, HashMap};
use std::fmt::Write as _;
use std::hash::Hash;
use std::num::NonZeroUsize;

use stateright::{Checker, HasDiscoveries, Model, Path, UniformChooser};

/// A model whose transitions can be printed.
pub trait Traceable: Model {
    /// One step as lines of text.
    fn describe(&self, before: &Self::State, act: &Self::Action, after: &Self::State) -> Vec<String>;
}

pub struct SearchResult {
    pub distinct_states: usize,
    /// The length and text of the shortest trace for each discovered property.
    pub traces: BTreeMap<&'static str, (usize, String)>,
}

/// The size of the bounds: `small`, `large` or `huge`.
fn bounds_size() -> String {
    let default = if cfg!(debug_assertions) { "small" } else { "large" };
    std::env::var("HOLDFAST_MODEL").unwrap_or_else(|_| default.into())
}

/// Whether the full bounds are searched.
pub fn is_large() -> bool {
    ["large", "huge"].contains(&bounds_size().as_str())
}

/// Whether to also run the searches that take too long for CI.
pub fn is_huge() -> bool {
    bounds_size() == "huge"
}

/// Searches breadth first, until all states are visited or a property fails.
pub fn search_breadth_first<M>(name: &str, model: M) -> SearchResult
where
    M: Traceable + Clone + Send + Sync + 'static,
    M::State: Clone + PartialEq + Hash + Send + Sync + 'static,
    M::Action: Clone + PartialEq,
{
    let began = now();
    let (mut found, depth) = run(name, &model, None);
    // The checker may replace a counterexample with a longer one before it stops, so retry with a depth
    // limit.
    while let Some(shorter) = shortest_failure(&model, &found).and_then(NonZeroUsize::new) {
        let (again, _) = run(name, &model, Some(shorter));
        if shortest_failure(&model, &again).is_none() {
            break;
        }
        found = again;
    }
    let size = bounds_size();
    let seconds = began.elapsed().as_secs_f64();
    eprintln!(
        "model {name} ({size} bounds): {} states, depth {depth}, {seconds:.1} s",
        found.distinct_states
    );
    found
}

fn shortest_failure<M: Traceable>(model: &M, found: &SearchResult) -> Option<usize> {
    let properties = model.properties();
    let failures = properties.iter().filter(|property| property.expectation.discovery_is_failure());
    failures.filter_map(|property| Some(found.traces.get(property.name)?.0)).min()
}

fn run<M>(name: &str, model: &M, depth: Option<NonZeroUsize>) -> (SearchResult, usize)
where
    M: Traceable + Clone + Send + Sync + 'static,
    M::State: Clone + PartialEq + Hash + Send + Sync + 'static,
    M::Action: Clone + PartialEq,
{
    let checker = model.clone().checker().finish_when(HasDiscoveries::AnyFailures);
    let checker = match depth {
        // The depth counts states, which is one more than the steps.
        Some(depth) => checker.target_max_depth(depth.get() + 1).spawn_bfs().join(),
        None => checker.spawn_bfs().join(),
    };
    let traces = format_traces(name, model, checker.discoveries());
    (SearchResult { distinct_states: checker.unique_state_count(), traces }, checker.max_depth())
}

fn format_traces<M: Traceable>(
    name: &str,
    model: &M,
    found: HashMap<&'static str, Path<M::State, M::Action>>,
) -> BTreeMap<&'static str, (usize, String)> {
    let to_finding = |(property, path): (&'static str, Path<M::State, M::Action>)| {
        let mut text = format!("# {name}: {property}\n");
        let steps = path.into_vec();
        for (at, pair) in steps.windows(2).enumerate() {
            let Some(act) = &pair[0].1 else { break };
            for line in model.describe(&pair[0].0, act, &pair[1].0) {
                let _ = match line.starts_with("land ") {
                    true => writeln!(text, "{line}"),
                    false => writeln!(text, "{} {line}", at + 1),
                };
            }
        }
        (property, (steps.len() - 1, text))
    };
    found.into_iter().map(to_finding).collect()
}

/// Searches everything depth first, which needs little memory.
fn search_depth_first<M>(name: &str, model: &M) -> SearchResult
where
    M: Traceable + Clone + Send + Sync + 'static,
    M::State: Clone + PartialEq + Hash + Send + Sync + 'static,
    M::Action: Clone + PartialEq,
{
    let began = now();
    let checker = model.clone().checker().finish_when(HasDiscoveries::AnyFailures).spawn_dfs().join();
    let traces = checker.discoveries().keys().map(|property| (*property, (0, String::new()))).collect();
    let found = SearchResult { distinct_states: checker.unique_state_count(), traces };
    eprintln!(
        "model {name} ({} bounds): {} states, {:.1} s",
        bounds_size(),
        found.distinct_states,
        began.elapsed().as_secs_f64()
    );
    found
}

#[expect(clippy::disallowed_methods, reason = "the duration of a search is only printed")]
fn now() -> std::time::Instant {
    std::time::Instant::now()
}

/// Asserts that no invariant fails on random walks, and that the reachability properties are met.
/// `HOLDFAST_MODEL_SEED` selects other walks.
pub fn assert_holds_on_walks<M>(name: &str, model: M)
where
    M: Traceable + Clone + Send + Sync + 'static,
    M::State: Clone + PartialEq + Hash + Send + Sync + 'static,
    M::Action: Clone + PartialEq,
{
    let steps = match bounds_size().as_str() {
        "small" => 20_000,
        "large" => 1_000_000,
        _ => 100_000_000,
    };
    let (found, _) = walk(name, &model, steps);
    for property in model.properties() {
        let trace = found.traces.get(property.name);
        match (property.expectation.discovery_is_failure(), trace) {
            (true, Some((steps, text))) => panic!("{} fails after {steps} steps\n{text}", property.name),
            // The short walks of a debug build may miss a reachable state.
            (false, None) if is_large() => panic!("{name}: never reached: {}", property.name),
            (true, None) | (false, _) => {}
        }
    }
}

/// Asserts that random walks violate an invariant. Returns the number of steps taken.
pub fn assert_fails_on_walks<M>(name: &str, model: M) -> usize
where
    M: Traceable + Clone + Send + Sync + 'static,
    M::State: Clone + PartialEq + Hash + Send + Sync + 'static,
    M::Action: Clone + PartialEq,
{
    let (found, steps) = walk(name, &model, 4_000_000);
    let failures =
        model.properties().into_iter().filter(|property| property.expectation.discovery_is_failure());
    let failed = failures.filter(|property| found.traces.contains_key(property.name)).count();
    assert!(failed > 0, "{name}: no violation was found in {steps} random steps");
    steps
}

/// Walks until an invariant fails or `steps` is reached. It uses one thread, so that a seed is reproducible.
fn walk<M>(name: &str, model: &M, steps: usize) -> (SearchResult, usize)
where
    M: Traceable + Clone + Send + Sync + 'static,
    M::State: Clone + PartialEq + Hash + Send + Sync + 'static,
    M::Action: Clone + PartialEq,
{
    let seed = std::env::var("HOLDFAST_MODEL_SEED")
        .map_or(1, |seed| seed.parse().expect("the seed must be a number"));
    let began = now();
    let checker = model.clone().checker().finish_when(HasDiscoveries::AnyFailures).target_state_count(steps);
    let checker = checker.spawn_simulation(seed, UniformChooser).join();
    let steps = checker.state_count();
    let seconds = began.elapsed().as_secs_f64();
    eprintln!("model {name}, seed {seed}: {steps} steps at random, {seconds:.1} s");
    (
        SearchResult { distinct_states: steps, traces: format_traces(name, model, checker.discoveries()) },
        steps,
    )
}

/// Asserts that no invariant fails in any state, and that the reachability properties are met.
pub fn assert_holds<M>(name: &str, model: M)
where
    M: Traceable + Clone + Send + Sync + 'static,
    M::State: Clone + PartialEq + Hash + Send + Sync + 'static,
    M::Action: Clone + PartialEq,
{
    let reachable: Vec<&str> = (model.properties().iter())
        .filter(|property| !property.expectation.discovery_is_failure())
        .map(|property| property.name)
        .collect();
    let found = search_depth_first(name, &model);
    if found.traces.keys().any(|property| !reachable.contains(property)) {
        let shortest = search_breadth_first(name, model).traces;
        let failed = shortest.iter().find(|(property, _)| !reachable.contains(*property));
        let (property, (steps, text)) = failed.expect("the second search should find the same violation");
        panic!("{property} fails after {steps} steps\n{text}");
    }
    for property in reachable {
        assert!(found.traces.contains_key(property), "{name}: never reached: {property}");
    }
}

/// Asserts that one of the `expected` invariants fails. Returns the length of the shortest counterexample.
pub fn assert_fails<M>(name: &str, model: M, expected: &[&str]) -> usize
where
    M: Traceable + Clone + Send + Sync + 'static,
    M::State: Clone + PartialEq + Hash + Send + Sync + 'static,
    M::Action: Clone + PartialEq,
{
    let found = search_breadth_first(name, model);
    let broken = expected.iter().filter_map(|property| Some((property, found.traces.get(*property)?)));
    let Some((property, (steps, text))) = broken.min_by_key(|(_, (steps, _))| *steps) else {
        let others: Vec<_> = found.traces.values().map(|(_, text)| text.as_str()).collect();
        panic!("{name}: the expected violation was not found; found {}", others.join("\n"));
    };
    eprintln!("mutation {name}: {property} fails after {steps} steps\n{text}");
    if let Ok(folder) = std::env::var("HOLDFAST_MODEL_TRACES") {
        let file = std::path::Path::new(&folder).join(format!("{}.trace", name.replace([' ', '/'], "-")));
        std::fs::create_dir_all(&folder).expect("creating the trace directory should succeed");
        std::fs::write(file, text).expect("writing the trace should succeed");
    }
    *steps
}
