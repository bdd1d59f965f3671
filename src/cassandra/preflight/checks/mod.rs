//! Facts in, findings out: what the protocol assumes of Cassandra, judged. Pure; every code comes out of every check, good
//! or bad, so that a metric that is missing means that nothing was checked.

mod cluster;
mod keyspace;
mod servers;
mod tables;

use super::facts::Facts;
use super::finding::Finding;

/// Every code, in the order of the findings. Each is a heading of the runbook.
pub const CODES: [&str; 23] = [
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

/// Judges everything that was seen.
#[must_use]
pub fn run(facts: &Facts) -> Vec<Finding> {
    let mut findings = vec![quorum(facts), schema(facts)];
    findings.extend(keyspace::run(facts));
    findings.extend(cluster::run(facts));
    findings.extend(tables::run(facts));
    findings.extend(servers::run(facts));
    findings
}

/// The code of what may be cured by waiting.
pub const QUORUM: &str = "quorum";

fn quorum(facts: &Facts) -> Finding {
    if facts.read_errors.is_empty() {
        return Finding::ok(QUORUM, "a quorum responds");
    }
    Finding::refuse(QUORUM, format!("could not read at quorum: {}", list(&facts.read_errors)))
}

fn schema(facts: &Facts) -> Finding {
    match &facts.schema {
        None => Finding::warn("schema", "could not read the schema status"),
        Some(status) if status.is_usable() => Finding::ok("schema", status.to_string()),
        Some(status) => Finding::refuse("schema", status.to_string()),
    }
}

/// A list for a sentence, cut where it gets long.
fn list(items: &[String]) -> String {
    const SHOWN: usize = 5;
    let more = items.len().saturating_sub(SHOWN);
    let shown = items.get(..SHOWN.min(items.len())).unwrap_or_default().join(", ");
    if more == 0 { shown } else { format!("{shown} and {more} more") }
}
