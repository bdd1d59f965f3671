//! Checks that every model mutation and protocol trace is either replayed by a script or exempted with a
//! reason. Needs no server.

use std::collections::BTreeSet;

use super::scripts;

const MODEL_SOURCES: [&str; 2] = [
    include_str!("../../../crates/sim/tests/model/journal/config.rs"),
    include_str!("../../../crates/sim/tests/model/list/mod.rs"),
];

/// The traces in `docs/protocol.md`. Letters distinguish the parts of a trace.
const PROTOCOL_TRACES: [&str; 25] = [
    "F1", "F2", "F3", "F4", "F5", "F6", "F7", "F8a", "F8b", "F9a", "F9b", "F9c", "F9d", "F10a", "F10b",
    "F11", "F12a", "F12b", "F13a", "F13b", "F14", "F15a", "F15b", "F15c", "F15d",
];

const EXEMPTIONS: [(&str, &str); 5] = [
    ("F8a", "a voter's loss of its disk affects only Raft, not the store; the cluster crate tests it"),
    ("F15d", "a second claim in one epoch gives a key two values, as in F7; see goes_on_without_memory"),
    ("StaleMap", "an outdated map leaves an owner unfenced, which the FenceLastOnly script covers"),
    ("AheadByEarlierCheck", "it affects only a response to a client, not the store"),
    ("FencedEarly", "an early report leaves an owner unfenced, which the FenceLastOnly script covers"),
];

/// The variants of a model's `Break`.
fn mutations() -> BTreeSet<&'static str> {
    let bodies = MODEL_SOURCES.map(|model| model.split("enum Break {").nth(1).expect("a Break enum"));
    let bodies = bodies.map(|body| body.split('}').next().expect("the enum should have a closing brace"));
    let lines = bodies.into_iter().flat_map(str::lines).map(str::trim);
    lines.filter(|line| !line.starts_with("//")).filter_map(|line| line.strip_suffix(',')).collect()
}

fn names_to_cover() -> BTreeSet<&'static str> {
    let mut wanted = mutations();
    wanted.extend(PROTOCOL_TRACES);
    wanted
}

#[test]
fn every_mutation_and_trace_is_replayed_or_exempted() {
    assert!(mutations().len() > 40, "too few mutations were parsed from the models: {:?}", mutations());
    let replayed = scripts::all().iter().flat_map(|trace| trace.replays).copied().collect::<BTreeSet<_>>();
    let elsewhere = EXEMPTIONS.iter().map(|(name, _)| *name).collect::<BTreeSet<_>>();
    let covered = replayed.union(&elsewhere).copied().collect::<BTreeSet<_>>();
    let missing = names_to_cover().difference(&covered).copied().collect::<Vec<_>>();
    assert!(
        missing.is_empty(),
        "no script in tests/cassandra/traces replays {missing:?}: add a script or an exemption"
    );
    let unknown = covered.difference(&names_to_cover()).copied().collect::<Vec<_>>();
    assert!(
        unknown.is_empty(),
        "{unknown:?} is neither a mutation nor a trace: remove it or correct its name"
    );
    let both = replayed.intersection(&elsewhere).copied().collect::<Vec<_>>();
    assert!(both.is_empty(), "{both:?} has a script: remove its exemption");
}
