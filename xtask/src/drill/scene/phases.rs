//! Extracts takeover measurements from the nodes' metrics. Pure.

use holdfast_testkit::cluster::snapshot::Snapshot;

/// Returns the cluster-wide increase of each `_sum` and `_count` series of the histogram
/// `holdfast_takeover_seconds`. A restart resets a node's series to zero. If a value has decreased, the whole
/// new value therefore counts as the increase.
pub fn phase_increases(before: &[(u8, Snapshot)], after: &[(u8, Snapshot)]) -> Vec<(String, f64)> {
    let mut grown = std::collections::BTreeMap::<String, f64>::new();
    for (number, snapshot) in after {
        let old = before.iter().find(|(other, _)| other == number).map(|(_, snapshot)| snapshot);
        for (line, value) in snapshot
            .series("holdfast_takeover_seconds")
            .filter(|(line, _)| !line.contains("_bucket") && !line.contains("drill="))
        {
            let old = old.and_then(|old| old.series(line).next()).map_or(0.0, |(_, value)| value);
            *grown.entry(line.to_owned()).or_default() += if value >= old { value - old } else { value };
        }
    }
    grown.into_iter().collect()
}

pub fn highest_term(snapshots: &[(u8, Snapshot)]) -> usize {
    snapshots.iter().map(|(_, snapshot)| snapshot.count("holdfast_raft_term")).max().unwrap_or(0)
}
