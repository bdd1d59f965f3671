//! A member's settings. Fixed bounds are in `limits`.

use std::collections::BTreeSet;
use std::time::Duration;

use crate::ownership::NodeName;

/// A member's settings.
#[derive(Clone, Debug)]
pub struct Config {
    pub name: NodeName,
    pub peer_address: String,
    pub timing: Timing,
    /// The target number of voters: 1, 3 or 5.
    pub target_voters: usize,
    /// The preferred voters; other nodes vote only as substitutes. Empty means no preference. Use it to avoid
    /// making autoscaled nodes voters.
    pub preferred_voters: BTreeSet<NodeName>,
    pub replace_voter_after: Duration,
}

/// Raft's intervals and timeouts, which should be the same on all members.
#[derive(Clone, Debug)]
pub struct Timing {
    pub heartbeat_interval: Duration,
    pub election_min: Duration,
    /// The longest election timeout, and the duration of the leader's lease.
    pub election_max: Duration,
    pub entries_per_snapshot: u64,
}

impl Default for Timing {
    fn default() -> Self {
        Self {
            heartbeat_interval: Duration::from_millis(50),
            election_min: Duration::from_millis(150),
            election_max: Duration::from_millis(300),
            entries_per_snapshot: 5000,
        }
    }
}

impl Timing {
    /// The default timing, with each duration lengthened if it is too short for this round-trip time.
    #[must_use]
    pub fn for_round_trip(round_trip: Duration) -> Self {
        let default = Self::default();
        Self {
            heartbeat_interval: default.heartbeat_interval.max(round_trip * 4),
            election_min: default.election_min.max(round_trip * 12),
            election_max: default.election_max.max(round_trip * 24),
            ..default
        }
    }
}

impl Config {
    /// The default settings for a node with this name and address.
    #[must_use]
    pub fn new(name: &str, address: &str) -> Self {
        Self {
            name: NodeName::from(name),
            peer_address: address.to_owned(),
            timing: Timing::default(),
            target_voters: 3,
            preferred_voters: BTreeSet::new(),
            replace_voter_after: Duration::from_secs(60),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_round_trip_only_raises_timeouts() {
        for (round_trip, expected) in [(0, [50, 150, 300]), (10, [50, 150, 300]), (40, [160, 480, 960])] {
            let timing = Timing::for_round_trip(Duration::from_millis(round_trip));
            let actual = [timing.heartbeat_interval, timing.election_min, timing.election_max];
            assert_eq!(actual, expected.map(Duration::from_millis));
        }
    }
}
