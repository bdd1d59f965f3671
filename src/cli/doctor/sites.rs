//! Checks the placement of the voters and the round-trip times, from the running node's metrics.

use holdfast_cassandra::preflight::Finding;
use holdfast_metrics::table::{ROUND_TRIP_LIMIT, ZONE_ROUND_TRIP, ZONE_VOTERS};

const RUNBOOK_PAGE: &str = "docs/runbook/sites.md";

/// There are no findings if the nodes have no zones.
pub(super) fn check_metrics(metrics: &str) -> Vec<Finding> {
    let limit_micros: Option<u64> =
        metrics.lines().find_map(|line| line.strip_prefix(ROUND_TRIP_LIMIT.name)?.trim().parse().ok());
    let limit_micros = limit_micros.unwrap_or(0);
    let findings = [
        check_voters(&by_zone(metrics, ZONE_VOTERS.name), limit_micros > 0),
        check_round_trip(&by_zone(metrics, ZONE_ROUND_TRIP.name), limit_micros),
    ];
    findings.into_iter().flatten().map(|finding| finding.with_runbook_page(RUNBOOK_PAGE)).collect()
}

fn by_zone<'a>(metrics: &'a str, name: &str) -> Vec<(u64, &'a str)> {
    let samples = metrics.lines().filter_map(|line| {
        let (zone, value) = line.strip_prefix(name)?.strip_prefix("{node_zone=\"")?.rsplit_once("\"} ")?;
        Some((value.parse::<u64>().ok()?, zone))
    });
    samples.collect()
}

fn check_voters(zones: &[(u64, &str)], has_sites: bool) -> Option<Finding> {
    let (max_voters, zone) = *zones.iter().max()?;
    let total: u64 = zones.iter().map(|(count, _)| count).sum();
    if 2 * max_voters < total {
        return Some(Finding::ok("voters", "a Raft quorum survives the loss of any one zone"));
    }
    let message = format!("zone {zone} has {max_voters} of {total} voters, so its loss stops failover");
    // A cluster in one zone is not meant to survive its loss.
    Some(if has_sites || zones.len() > 1 {
        Finding::warn("voters", message)
    } else {
        Finding::ok("voters", message)
    })
}

fn check_round_trip(zones: &[(u64, &str)], limit_micros: u64) -> Option<Finding> {
    let (longest, zone) = *zones.iter().max()?;
    let measured = longest.div_ceil(1_000);
    let configured = limit_micros / 1_000;
    let message = format!("{measured} ms to site {zone}; cluster.round_trip is {configured} ms");
    Some(if longest > limit_micros {
        Finding::warn("round_trip", message)
    } else {
        Finding::ok("round_trip", message)
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    fn report(voters: &[u64], round_trip: u64) -> String {
        let mut lines = vec![
            format!("{} 20000", ROUND_TRIP_LIMIT.name),
            format!("{}{{node_zone=\"b\"}} {round_trip}", ZONE_ROUND_TRIP.name),
        ];
        for (zone, count) in ["a", "b", "c"].iter().zip(voters) {
            lines.push(format!("{}{{node_zone=\"{zone}\"}} {count}", ZONE_VOTERS.name));
        }
        check_metrics(&lines.join("\n")).iter().map(ToString::to_string).collect::<Vec<_>>().join("\n")
    }

    #[test]
    fn a_crowded_or_distant_site_is_named() {
        assert!(check_metrics("").is_empty());
        assert!(check_voters(&[(2, "a"), (1, "b")], false).unwrap().to_string().contains("warn"));
        assert!(!report(&[1, 1, 1], 20_000).contains("warn"));
        assert!(report(&[1, 2, 0], 20_000).contains("warn   voters: zone b has 2 of 3 voters"));
        assert!(report(&[1, 1, 1], 20_001).contains("warn   round_trip: 21 ms to site b"));
    }
}
