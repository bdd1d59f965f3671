//! The evaluator's verdicts on generated runs.

mod probe;

use crate::evaluate::{Evaluator, Finding};
use crate::impact::{Fault, Group, Impact, Victims, pooled_baseline};
use crate::limits::Suite;
use probe::{
    BASELINE_WINDOW, CLIENT_NODES, HEARTBEAT_TIMEOUT_MS, Run, SHARD_OWNERS, WINDOWS, describe_limits,
};

/// Lines of `verdicts.txt` whose limits were tightened since, with their present verdicts.
const TIGHTENED_VERDICTS: [&str; 10] = [
    "takeover kill-follower owned=50 client=50 other=any reconnected=50 all=50 fails: no-ack",
    "takeover kill-leader owned=50 client=50 other=50 reconnected=50 all=50 fails: other-failure no-ack",
    "takeover stop owned=600 client=600 other=any reconnected=any all=600 fails: no-ack no-rejoin no-victim",
    "takeover busy owned=any client=any other=any reconnected=any all=any fails: no-ack eviction storm",
    "takeover store-hangs owned=any client=any other=any reconnected=any all=any fails: no-ack eviction \
     storm",
    "takeover-3-servers kill-follower owned=50 client=50 other=any reconnected=50 all=50 fails: no-ack",
    "takeover-3-servers kill-leader owned=50 client=50 other=57 reconnected=50 all=50 fails: other-failure \
     no-ack",
    "takeover-3-servers stop owned=600 client=600 other=any reconnected=any all=600 fails: no-ack no-rejoin \
     no-victim",
    "takeover-3-servers busy owned=any client=any other=any reconnected=any all=any fails: no-ack eviction \
     storm",
    "takeover-3-servers store-hangs owned=any client=any other=any reconnected=any all=any fails: no-ack \
     eviction storm",
];

fn impacts(run: &Run) -> [Impact; 2] {
    let fault = |window, evictions, has_rejoined| Fault {
        baseline: BASELINE_WINDOW,
        window,
        victims: Victims::new(&run.victims, &SHARD_OWNERS, &CLIENT_NODES),
        heartbeat_timeout_ms: HEARTBEAT_TIMEOUT_MS,
        evictions,
        has_rejoined,
        second_connections: None,
    };
    [fault(WINDOWS[0], 0, true), fault(WINDOWS[1], run.evictions, run.has_rejoined)]
        .map(|fault| Impact::measure(fault, &run.history))
}

fn evaluator(name: &str) -> Evaluator {
    match name {
        "operator" => Evaluator::new(Suite::Operator),
        "operator-most-200" => Evaluator { pause_limit_ms: Some(200.0), ..Evaluator::new(Suite::Operator) },
        "takeover" => Evaluator { adds_baseline: false, ..Evaluator::new(Suite::Takeover) },
        "takeover-3-servers" => Evaluator::new(Suite::Takeover),
        "kubernetes" => Evaluator::new(Suite::Kubernetes),
        _ => panic!("unknown evaluator {name}"),
    }
}

fn passes(evaluator: &Evaluator, scenario: &str, rounds: &[Impact]) -> bool {
    let rounds: Vec<_> = rounds.iter().collect();
    evaluator.evaluate(scenario, &rounds).unwrap().iter().all(Finding::is_met)
}

#[test]
fn every_scenario_has_the_recorded_verdicts() {
    for recorded in include_str!("verdicts.txt").lines().filter(|line| !line.starts_with('#')) {
        let mut words = recorded.split(' ');
        let name = words.next().unwrap();
        let scenario = words.next().unwrap();
        let evaluator = evaluator(name);
        let key = format!("{name} {scenario} ");
        // A Kubernetes step has only one round.
        let first = usize::from(evaluator.suite == Suite::Kubernetes);
        let found = describe_limits(&|run| passes(&evaluator, scenario, &impacts(run)[first..]));
        let expected = TIGHTENED_VERDICTS.into_iter().find(|line| line.starts_with(&key)).unwrap_or(recorded);
        assert_eq!(key + &found, expected);
    }
}

#[test]
fn a_long_heartbeat_timeout_does_not_excuse_a_hung_node() {
    let passes = |pause_ms: u64| {
        let mut rounds = impacts(&Run::new(|_, session| if session == 1 { pause_ms } else { 1 }));
        rounds[0].fault.heartbeat_timeout_ms = 4_000.0;
        passes(&Evaluator::new(Suite::Takeover), "stop", &rounds)
    };
    assert_eq!([600, 601].map(passes), [true, false]);
}

#[test]
fn a_slow_cluster_allows_one_second_connection_per_client() {
    for scenario in ["busy", "store-hangs"] {
        let passes = |opened| {
            let mut rounds = impacts(&Run::new(|_, _| 1));
            rounds[1].fault.second_connections = Some(opened);
            passes(&Evaluator::new(Suite::Takeover), scenario, &rounds)
        };
        assert_eq!([4, 5].map(passes), [true, false]);
    }
}

#[test]
fn the_operator_findings_keep_their_released_wording() {
    let [first, second] = impacts(&Run::new(|_, session| u64::from(session) * 20));
    let findings = Evaluator::new(Suite::Operator).evaluate("drain", &[&first, &second]).unwrap();
    let finding = |what: &str, value, limit, unit| Finding { label: what.to_owned(), value, limit, unit };
    let expected = [
        finding("drain: p99 pause of 4 affected conversations", 40.0, 57.0, "ms"),
        finding("drain: p99 pause of 4 unaffected conversations", 80.0, 57.0, "ms"),
        finding("drain: failed requests", 0.0, 0.0, ""),
    ];
    assert_eq!(findings, expected);
    assert_eq!(pooled_baseline(&[&first, &second]).count, 4);
}

#[test]
fn behind_a_load_balancer_only_ownership_counts() {
    let run = Run::new(|_, session| u64::from(session));
    let fault =
        Fault { window: WINDOWS[0], victims: Victims::new(&[2], &SHARD_OWNERS, &[]), ..Fault::default() };
    assert_eq!(Impact::measure(fault, &run.history).pauses(Group::Affected).collect::<Vec<_>>(), [1.0]);
}

#[test]
fn an_unknown_scenario_is_an_error_and_one_without_rounds_has_no_findings() {
    let evaluator = Evaluator::new(Suite::Operator);
    assert!(evaluator.evaluate("kill-follower", &[]).is_err());
    assert_eq!(evaluator.evaluate("drain", &[]).unwrap(), []);
}
