//! Reads eviction proposals, withdrawals and joins from the node logs.

use anyhow::Context as _;
use holdfast_testkit::cluster::control::Cluster;
use serde_json::Value;

use super::window::UnixMicros;

pub const EVICTION_PROPOSED_LOG: &str = "a node is to be deposed";
/// Logged when a slow node gives up its shards.
pub const WITHDRAWAL_LOG: &str = "this node is slower than its peers; giving up its shards";
pub const JOINED_LOG: &str = "this node has joined";

/// A log line with one of these messages.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Entry {
    pub at: UnixMicros,
    pub node: u8,
    pub message: String,
    pub evicted_peer: String,
    pub reason: String,
}

/// The entries of all nodes, sorted by time.
pub fn read(cluster: &Cluster) -> anyhow::Result<Vec<Entry>> {
    let mut entries = Vec::new();
    for node in cluster.nodes() {
        let path = node.log_path();
        let text = std::fs::read(&path).with_context(|| format!("cannot read {}", path.display()))?;
        let text = String::from_utf8_lossy(&text);
        entries.extend(text.lines().filter_map(|line| parse_entry(node.slot.number, line)));
    }
    entries.sort_by_key(|entry| entry.at);
    Ok(entries)
}

fn parse_entry(node: u8, line: &str) -> Option<Entry> {
    if ![EVICTION_PROPOSED_LOG, WITHDRAWAL_LOG, JOINED_LOG].iter().any(|message| line.contains(message)) {
        return None;
    }
    let value: Value = serde_json::from_str(line).ok()?;
    let text = |name: &str| value[name].as_str().unwrap_or_default().to_owned();
    Some(Entry {
        at: parse_timestamp(&text("timestamp"))?,
        node,
        message: text("message"),
        evicted_peer: text("peer"),
        reason: text("why"),
    })
}

/// Parses a timestamp such as `2026-11-29T16:41:58.217083Z`.
pub fn parse_timestamp(timestamp: &str) -> Option<UnixMicros> {
    timestamp.parse::<jiff::Timestamp>().ok()?.as_microsecond().try_into().ok()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn timestamps_are_parsed_to_microseconds() {
        assert_eq!(parse_timestamp("1970-01-01T00:00:00.000001Z"), Some(1));
        assert_eq!(parse_timestamp("2000-03-01T00:00:00.5Z"), Some(951_868_800_500_000));
        assert_eq!(parse_timestamp("2024-02-29T23:59:59.000000Z"), Some(1_709_251_199_000_000));
        assert_eq!(parse_timestamp("yesterday"), None);
    }

    #[test]
    fn only_eviction_and_join_lines_are_read() {
        let line = r#"{"timestamp":"1970-01-01T00:00:01.000000Z","level":"WARN","message":"a node is to be deposed","peer":"n2","incarnation":9,"why":"silent","target":"x"}"#;
        let found = parse_entry(1, line).unwrap();
        assert_eq!(
            (found.at, found.node, found.evicted_peer.as_str(), found.reason.as_str()),
            (1_000_000, 1, "n2", "silent")
        );
        assert_eq!(parse_entry(1, &line.replace("deposed", "liked")), None);
        assert_eq!(parse_entry(1, "a node is to be deposed, says a panic"), None);
    }
}
