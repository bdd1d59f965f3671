//! Turns the observed state of a cluster into findings, without I/O. Every run yields a finding for every
//! code, passed or not, so a missing metric means that no check ran.

mod cluster;
mod keyspace;
mod servers;
mod tables;

pub(super) use self::servers::commitlog;
pub use self::servers::thresholds;
use super::facts::Facts;
use super::finding::Finding;

/// Every code, in the order of the findings. Each is a heading in the runbook.
pub const CHECK_CODES: [&str; 23] = [
    "quorum",
    "schema",
    "datacenter",
    "contact_points",
    "strategy",
    "redundancy",
    "replication_changed",
    "durable_writes",
    "shards",
    "generation",
    "fences",
    "ttl",
    "read_repair",
    "gc_grace",
    "compaction",
    "servers",
    "versions",
    "commitlog",
    "thresholds",
    "timestamps",
    "hints",
    "paxos",
    "clocks",
];

/// Runs all checks.
#[must_use]
pub fn run(facts: &Facts) -> Vec<Finding> {
    let mut findings = vec![quorum(facts), schema(facts)];
    findings.extend(keyspace::run(facts));
    findings.extend(cluster::run(facts));
    findings.extend(tables::run(facts));
    findings.extend(servers::run(facts));
    findings
}

/// The code of the check whose failure may be temporary.
pub const QUORUM_CODE: &str = "quorum";

fn quorum(facts: &Facts) -> Finding {
    if facts.read_errors.is_empty() {
        return Finding::ok(QUORUM_CODE, "a quorum responds");
    }
    Finding::refuse(QUORUM_CODE, format!("could not read at quorum: {}", join_truncated(&facts.read_errors)))
}

fn schema(facts: &Facts) -> Finding {
    match &facts.schema {
        None => Finding::warn("schema", "could not read the schema status"),
        Some(status) if status.is_usable() => Finding::ok("schema", status.to_string()),
        Some(status) => Finding::refuse("schema", status.to_string()),
    }
}

fn join_truncated(items: &[String]) -> String {
    const SHOWN_MAX: usize = 5;
    let more = items.len().saturating_sub(SHOWN_MAX);
    let shown = items.get(..SHOWN_MAX.min(items.len())).unwrap_or_default().join(", ");
    if more == 0 { shown } else { format!("{shown} and {more} more") }
}
