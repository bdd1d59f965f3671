//! Checks what each server reports: version, commit log, thresholds and clock. An unresponsive server is
//! reported as such, and nothing is assumed about it.

use std::collections::{BTreeMap, BTreeSet};

use super::super::facts::{Facts, ServerInfo};
use super::super::finding::Finding;
use super::join_truncated;

const TESTED_VERSIONS: [&str; 2] = ["4.1", "5.0"];

const CLOCK_SKEW_WARN_MS: u64 = 2_000;

const MUTATION_KIB_MIN: u64 = 2_048;

/// Each threshold's name, minimum value and unit. The minimums allow for the tombstones that one read may
/// scan, and for the largest single-partition and multi-partition batches plus headroom.
const fn threshold_minimums(mutation_kib: u64) -> [(&'static str, u64, &'static str); 3] {
    [
        ("tombstone_failure_threshold", 100_000, ""),
        ("max_mutation_size", mutation_kib, " KiB"),
        ("batch_size_fail_threshold", 8, " KiB"),
    ]
}

pub(super) fn run(facts: &Facts) -> [Finding; 8] {
    [
        servers(facts),
        versions(facts),
        commitlog(facts),
        thresholds(facts, 0),
        timestamps(facts),
        hints(facts),
        paxos(facts),
        clocks(facts),
    ]
}

fn servers(facts: &Facts) -> Finding {
    let silent: Vec<String> = facts
        .local_servers()
        .filter(|server| server.info.is_none())
        .map(|server| server.address.clone())
        .collect();
    let count = facts.local_servers().count();
    if silent.is_empty() {
        return Finding::ok("servers", format!("all {count} servers responded"));
    }
    Finding::warn("servers", format!("no response from: {} (of {count})", join_truncated(&silent)))
}

fn minor_version(version: &str) -> String {
    version.split(['.', '-']).take(2).collect::<Vec<_>>().join(".")
}

fn versions(facts: &Facts) -> Finding {
    let all: BTreeSet<String> = facts.responding_servers().map(|(_, info)| info.version.clone()).collect();
    let minors: BTreeSet<String> = all.iter().map(|version| minor_version(version)).collect();
    let listed = join_truncated(&all.into_iter().collect::<Vec<_>>());
    if minors.is_empty() {
        return Finding::warn("versions", "no server reported its version");
    }
    if let Some(other) = minors.iter().find(|minor| !TESTED_VERSIONS.contains(&minor.as_str())) {
        let message =
            format!("{other} is not tested with this release (tested: {})", TESTED_VERSIONS.join(", "));
        return Finding::warn("versions", message);
    }
    if minors.len() > 1 {
        let message = format!("mixed versions: {listed}; finish the upgrade before any schema change");
        return Finding::warn("versions", message);
    }
    Finding::ok("versions", format!("Apache Cassandra {listed}"))
}

/// Groups the addresses of the responding servers by a value; `None` holds those without one.
fn group_servers<T: Ord>(
    facts: &Facts,
    get: impl Fn(&ServerInfo) -> Option<T>,
) -> BTreeMap<Option<T>, Vec<String>> {
    let mut found: BTreeMap<Option<T>, Vec<String>> = BTreeMap::new();
    for (server, info) in facts.responding_servers() {
        found.entry(get(info)).or_default().push(server.address.clone());
    }
    found
}

/// How durable a write is when a server acknowledges it, from best to worst.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Durability {
    Synced,
    /// Survives a process crash, but not a power failure.
    InPageCache,
    /// A crash loses the writes of the last sync period.
    InProcessMemory,
}

fn durability(info: &ServerInfo) -> Option<Durability> {
    let setting = |name: &str| info.settings.get(name).map(String::as_str).filter(|value| *value != "null");
    let compressed = info.settings.iter().any(|(name, value)| {
        name.starts_with("commitlog_compression") && name.contains("class_name") && value != "null"
            || name == "commitlog_compression"
                && value.contains("class_name")
                && !value.contains("class_name=null")
    });
    let encrypted = info.settings.iter().any(|(name, value)| {
        name.starts_with("transparent_data_encryption_options")
            && name.ends_with("enabled")
            && value == "true"
    });
    // `auto` means direct on an SSD if the log is neither compressed nor encrypted. The server reports the
    // configured value, not the mode that it chose.
    let direct = matches!(setting("commitlog_disk_access_mode"), Some("direct" | "auto"));
    match setting("commitlog_sync")? {
        "batch" | "group" => Some(Durability::Synced),
        _ if compressed || encrypted || direct => Some(Durability::InProcessMemory),
        _ => Some(Durability::InPageCache),
    }
}

pub(in crate::preflight) fn commitlog(facts: &Facts) -> Finding {
    const SYNC_ADVICE: &str = "set `commitlog_sync: group` and `commitlog_sync_group_window: 5ms` in cassandra.yaml, \
                        remove commitlog_sync_period, and restart the servers one at a time";
    let code = "commitlog";
    let found = group_servers(facts, durability);
    let risk = if let Some(servers) = found.get(&Some(Durability::InProcessMemory)) {
        format!(
            "commitlog_sync is periodic with a compressed, encrypted or direct log (auto is direct on an SSD) \
             on {}: a killed process loses what it acknowledged in the last period; {SYNC_ADVICE}",
            join_truncated(servers)
        )
    } else if let Some(servers) = found.get(&Some(Durability::InPageCache)) {
        format!(
            "commitlog_sync is periodic on {}: acknowledged messages survive a process crash, but not a \
             power failure; {SYNC_ADVICE}",
            join_truncated(servers)
        )
    } else if let Some(servers) = found.get(&None) {
        format!(
            "commitlog_sync could not be read on {}: grant this role SELECT on the keyspace system_views",
            join_truncated(servers)
        )
    } else if found.is_empty() {
        return Finding::warn(code, "commitlog_sync could not be read on any server");
    } else {
        return Finding::ok(code, "acknowledged writes are on disk on a quorum");
    };
    if facts.config.allow_unsynced_commitlog {
        return Finding::warn(code, risk);
    }
    Finding::refuse(code, format!("{risk}; or accept the risk with store.cassandra.allow_unsynced_commitlog"))
}

/// Parses a number with an optional size unit; sizes are converted to KiB.
fn parse_threshold(text: &str) -> Option<u64> {
    let digits = text.find(|c: char| !c.is_ascii_digit()).unwrap_or(text.len());
    let (number, unit) = text.split_at(digits);
    let number: u64 = number.parse().ok()?;
    match unit {
        "B" => Some(number / 1024),
        "" | "KiB" => Some(number),
        "MiB" => Some(number * 1024),
        "GiB" => Some(number * 1024 * 1024),
        _ => None,
    }
}

/// Checks the servers' size thresholds. The contact center's configuration is written as one mutation, so
/// `max_mutation_size` must exceed its size by 25%.
pub fn thresholds(facts: &Facts, configuration_bytes: usize) -> Finding {
    let mutation_kib = MUTATION_KIB_MIN.max(configuration_bytes as u64 * 5 / 4 / 1_024);
    let mut low = Vec::new();
    for (server, info) in facts.responding_servers() {
        for (name, minimum, unit) in threshold_minimums(mutation_kib) {
            let found = info.settings.get(name).and_then(|value| parse_threshold(value));
            if let Some(found) = found.filter(|found| *found < minimum) {
                low.push(format!(
                    "{name} = {found}{unit} on {}, must be at least {minimum}{unit}",
                    server.address
                ));
            }
        }
    }
    if low.is_empty() {
        return Finding::ok("thresholds", "batches and lists fit within the servers' thresholds");
    }
    Finding::warn("thresholds", format!("too low: {}", join_truncated(&low)))
}

/// Cassandra's guardrails may reject the timestamps that Holdfast writes: most are small numbers, and those
/// of erasures are close to `i64::MAX`.
fn timestamps(facts: &Facts) -> Finding {
    let rejecting_guardrail = |info: &ServerInfo| {
        let get = |name: &str| info.settings.get(name).map(String::as_str);
        let thresholds =
            [("minimum_timestamp_fail_threshold", "write"), ("maximum_timestamp_fail_threshold", "erasure")];
        let disabled = get("user_timestamps_enabled") == Some("false");
        thresholds
            .into_iter()
            .find(|(name, _)| get(name).is_some_and(|value| !matches!(value, "null" | "")))
            .or_else(|| disabled.then_some(("user_timestamps_enabled", "write")))
    };
    let found = group_servers(facts, rejecting_guardrail);
    match found.iter().find_map(|(guardrail, servers)| Some(((*guardrail)?, servers))) {
        None => Finding::ok("timestamps", "the servers accept client timestamps"),
        Some(((guardrail, rejected), servers)) => Finding::warn(
            "timestamps",
            format!(
                "{guardrail} on {} rejects every {rejected} except a superuser's",
                join_truncated(servers)
            ),
        ),
    }
}

fn hints(facts: &Facts) -> Finding {
    let found = group_servers(facts, |info| info.settings.get("hinted_handoff_enabled").cloned());
    match found.get(&Some("false".to_owned())) {
        None => Finding::ok("hints", "hinted handoff is enabled"),
        Some(servers) => Finding::warn(
            "hints",
            format!(
                "hinted handoff is off on {}: run a repair after every server outage",
                join_truncated(servers)
            ),
        ),
    }
}

fn paxos(facts: &Facts) -> Finding {
    let mut found = group_servers(facts, |info| info.settings.get("paxos_variant").cloned());
    found.remove(&None);
    if found.len() > 1 {
        return Finding::warn("paxos", "the servers differ in paxos_variant: set one value for all of them");
    }
    Finding::ok("paxos", "the servers agree on paxos_variant, as far as it can be read")
}

fn clocks(facts: &Facts) -> Finding {
    let ahead =
        facts.responding_servers().map(|(server, info)| (info.clock_ahead_ms, server.address.clone()));
    let mut ahead: Vec<(i64, String)> = ahead.collect();
    ahead.sort_unstable();
    let (Some((first, slow)), Some((last, fast))) = (ahead.first(), ahead.last()) else {
        return Finding::ok("clocks", "no server reported its time");
    };
    let skew = last.abs_diff(*first);
    if skew <= CLOCK_SKEW_WARN_MS {
        return Finding::ok("clocks", format!("the servers' clocks are within {CLOCK_SKEW_WARN_MS} ms"));
    }
    let message = format!(
        "the clock of {fast} is {skew} ms ahead of {slow}: no guarantee depends on clocks, but deletes and \
         leases do"
    );
    Finding::warn("clocks", message)
}
