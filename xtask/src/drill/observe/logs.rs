//! Reads eviction proposals and joins from the node logs.

use anyhow::Context as _;
use holdfast_testkit::cluster::control::Cluster;
use serde_json::Value;

use super::window::UnixMicros;

/// Logged when a node proposes to evict another.
pub const EVICTION_PROPOSED: &str = "a node is to be deposed";
/// Logged when a node joins as a new incarnation.
pub const JOINED: &str = "this node has joined";

/// A log line with one of these messages.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Entry {
    pub at: UnixMicros,
    /// The node that logged it.
    pub node: u8,
    pub message: String,
    /// The node to be evicted.
    pub peer: String,
    pub reason: String,
}

/// The entries of all nodes, sorted by time.
pub fn read(cluster: &Cluster) -> anyhow::Result<Vec<Entry>> {
    let mut entries = Vec::new();
    for node in cluster.nodes() {
        let path = node.log();
        let text = std::fs::read(&path).with_context(|| format!("cannot read {}", path.display()))?;
        let text = String::from_utf8_lossy(&text);
        entries.extend(text.lines().filter_map(|line| entry(node.slot.number, line)));
    }
    entries.sort_by_key(|entry| entry.at);
    Ok(entries)
}

fn entry(node: u8, line: &str) -> Option<Entry> {
    if ![EVICTION_PROPOSED, JOINED].iter().any(|message| line.contains(message)) {
        return None;
    }
    let value: Value = serde_json::from_str(line).ok()?;
    let text = |name: &str| value[name].as_str().unwrap_or_default().to_owned();
    Some(Entry {
        at: parse_timestamp(&text("timestamp"))?,
        node,
        message: text("message"),
        peer: text("peer"),
        reason: text("why"),
    })
}

/// Parses a timestamp such as `2026-11-29T16:41:58.217083Z`.
pub fn parse_timestamp(timestamp: &str) -> Option<UnixMicros> {
    let (date, time) = timestamp.strip_suffix('Z')?.split_once('T')?;
    let mut date = date.splitn(3, '-').map(|part| part.parse::<u64>().ok());
    let year = date.next()??;
    let month = date.next()??;
    let day = date.next()??;
    let mut time = time.splitn(3, ':');
    let hour = time.next()?.parse::<u64>().ok()?;
    let minute = time.next()?.parse::<u64>().ok()?;
    let (second, fraction) = time.next()?.split_once('.')?;
    let micros: u64 = format!("{fraction:0<6}").get(..6)?.parse().ok()?;
    let seconds = ((days_since_epoch(year, month, day)? * 24 + hour) * 60 + minute) * 60
        + second.parse::<u64>().ok()?;
    Some(seconds * 1_000_000 + micros)
}

/// Converts a Gregorian date. Years are counted from March, so that the leap day is the last of its year.
fn days_since_epoch(year: u64, month: u64, day: u64) -> Option<u64> {
    let (year, month) = if month > 2 { (year, month - 3) } else { (year.checked_sub(1)?, month + 9) };
    let year_days = year * 365 + year / 4 - year / 100 + year / 400;
    (year_days + (153 * month + 2) / 5 + day).checked_sub(719_469)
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
        let found = entry(1, line).unwrap();
        assert_eq!(
            (found.at, found.node, found.peer.as_str(), found.reason.as_str()),
            (1_000_000, 1, "n2", "silent")
        );
        assert_eq!(entry(1, &line.replace("deposed", "liked")), None);
        assert_eq!(entry(1, "a node is to be deposed, says a panic"), None);
    }
}
