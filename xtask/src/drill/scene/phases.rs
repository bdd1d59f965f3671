//! Extracts takeover measurements from the nodes' metrics. Pure.

use holdfast_testkit::cluster::look::Look;

/// The increase of each sum and count of `holdfast_takeover_seconds`, over all nodes. A lower value means
/// that the node restarted and counted from zero.
pub fn phases(before: &[(u8, Look)], after: &[(u8, Look)]) -> Vec<(String, f64)> {
    let mut grown = std::collections::BTreeMap::<String, f64>::new();
    for (number, look) in after {
        let old = before.iter().find(|(other, _)| other == number).map(|(_, look)| look);
        for (line, value) in look
            .lines("holdfast_takeover_seconds")
            .filter(|(line, _)| !line.contains("_bucket") && !line.contains("drill="))
        {
            let old = old.and_then(|old| old.lines(line).next()).map_or(0.0, |(_, value)| value);
            *grown.entry(line.to_owned()).or_default() += if value >= old { value - old } else { value };
        }
    }
    grown.into_iter().collect()
}

/// The highest Raft term of any node.
pub fn term(looks: &[(u8, Look)]) -> usize {
    looks.iter().map(|(_, look)| look.count("holdfast_raft_term")).max().unwrap_or(0)
}
