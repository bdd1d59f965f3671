//! Replays the traces of `docs/protocol.md` on three real servers. Each trace must be safe with its rule and
//! cause a violation without it. The traces run concurrently and share topology changes.
//!
//! Requires root, and three local servers started by `cargo xtask`, which gives each its own group id.
//! Otherwise the test prints what is missing and is skipped.

mod flight;
mod hints;
mod links;
mod owner;
mod scripts;
mod table;
mod testbed;
mod through;
mod turns;
mod verdict;

use std::net::SocketAddr;

use futures_util::future::{join, join_all};

use self::hints::HintsDisabled;
use self::links::Firewall;
use self::scripts::Trace;
use self::testbed::{Testbed, TraceRun};
use self::turns::Scheduler;
use crate::{contact_points, keyspace};

#[tokio::test]
async fn each_trace_is_safe_only_with_its_rule() {
    let Some(servers) = three_servers() else { return };
    let points = || servers.iter().map(SocketAddr::to_string).collect::<Vec<_>>();
    let plain = keyspace::keyspace_without_repair(points()).await;
    let repairing = keyspace::shared_keyspace(points()).await;
    let Some(unhinted) = HintsDisabled::new(&plain).await else { return };
    let turns = Scheduler::new(Firewall::new(&servers), unhinted.write_timeout);
    let stages = [Testbed::new(&servers, &plain).await, Testbed::new(&servers, &repairing).await];
    let run = run_salt();
    let traces = scripts::all();
    let mut plays = Vec::new();
    for (has_read_repair, testbed) in stages.iter().enumerate() {
        for obeys_rule in [true, false] {
            for trace in &traces {
                let number = u16::try_from(plays.len()).expect("the number of runs fits in u16");
                let play = TraceRun::new(testbed, &turns, run, number);
                plays.push((trace, play, has_read_repair == 1, obeys_rule));
            }
        }
    }
    let playing = plays.into_iter().map(|(trace, play, has_read_repair, obeys_rule)| {
        run_trace(trace, play, has_read_repair, obeys_rule)
    });
    let (failures, changes) = join(join_all(playing), turns.run()).await;
    eprintln!("{} traces, four times each; links were changed {changes} times", traces.len());
    let failures = failures.into_iter().flatten().collect::<Vec<_>>();
    assert!(failures.is_empty(), "{}", failures.join("\n"));
}

/// Runs a trace, and describes the result if it is unexpected.
async fn run_trace(
    trace: &Trace,
    run: TraceRun<'_>,
    has_read_repair: bool,
    obeys_rule: bool,
) -> Option<String> {
    (trace.script)(&run, obeys_rule).await;
    let violations = run.history.violations();
    let harmless = obeys_rule || (has_read_repair && trace.is_fixed_by_read_repair);
    let where_ = if has_read_repair { "read repair" } else { "no read repair" };
    match (violations.is_empty(), harmless) {
        (true, true) | (false, false) => None,
        (false, true) => {
            Some(format!("{} ({where_}, rule kept: {obeys_rule}): {}", trace.name, violations.join("; ")))
        }
        (true, false) => Some(format!("{} ({where_}): breaking its rule caused no violation", trace.name)),
    }
}

/// The servers under test, if there are three on loopback.
fn three_servers() -> Option<Vec<SocketAddr>> {
    let points = contact_points()?;
    let servers = points.iter().map(|point| point.parse().expect("an address with a port"));
    let servers = servers.filter(|server: &SocketAddr| server.ip().is_loopback()).collect::<Vec<_>>();
    if servers.len() != 3 {
        eprintln!(
            "\n!!! SKIPPED: the traces need three servers on this machine: `cargo xtask cassandra up`\n"
        );
        return None;
    }
    Some(servers)
}

fn run_salt() -> u128 {
    holdfast_runtime::SystemRuntime::start().random()
}
