//! The scenarios of `holdfast drill`, and the faults that they inject. The pass/fail limits of each scenario
//! are in `holdfast_drill_analysis::limits`.

use std::time::Duration;

use clap::ValueEnum;
use holdfast_base::limits::DRILL_FAULT_DURATION;
use serde_json::{Value, json};

/// A fault or a maintenance operation that a drill can run.
#[derive(Clone, Copy, Debug, PartialEq, Eq, ValueEnum)]
pub enum Scenario {
    /// Inject no fault: measure the baseline
    Noop,
    /// Kill a node that owns conversations
    Kill,
    /// Kill the Raft leader
    KillLeader,
    /// Kill two nodes at once; needs at least five nodes
    KillTwo,
    /// Freeze a node for ten seconds
    Freeze,
    /// Freeze a node for three of every five seconds, for half a minute; when it has returned, for ten seconds
    Flap,
    /// Freeze a node for four fifths of every half second, for half a minute
    Stutter,
    /// Block a node's worker threads for ten seconds, while its heartbeat thread runs
    Stuck,
    /// Add 300 ms of store latency on one node for half a minute
    SlowNode,
    /// Add 500 ms to each write of the leader's Raft log for ten seconds, and drain it meanwhile
    SlowDisk,
    /// Partition a node from its peers for ten seconds
    CutPeers,
    /// Partition a node from the store for ten seconds
    CutStore,
    /// Add 50 ms of store latency on every node for ten seconds
    SlowStore,
    /// Simulate a full store for ten seconds
    FullStore,
    /// Set a node's clock 30 seconds ahead for ten seconds
    Clock,
    /// Drain a node, then undrain it
    Drain,
    /// Restart each node gracefully in turn
    Rolling,
    /// Hold 1,000 idle connections for ten seconds
    Flood,
    /// Inject a fault with your own command (--break) and repair it with another (--mend)
    Custom,
}

/// Which nodes a scenario targets.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum TargetNodes {
    Nobody,
    /// The node with the most shards, excluding the leader if possible.
    Owner,
    /// The Raft leader.
    Leader,
    /// The two nodes with the most shards, excluding the leader if possible.
    TwoOwners,
    AllAtOnce,
    EachInTurn,
}

const STORE_DELAY_MS: u64 = 50;
const CLOCK_AHEAD_MS: i64 = 30_000;

impl Scenario {
    /// The scenario's name, as on the command line.
    #[must_use]
    pub fn name(self) -> String {
        self.to_possible_value().map_or_else(String::new, |value| value.get_name().to_owned())
    }

    /// The scenario's one-line description.
    #[must_use]
    pub fn description(self) -> String {
        let value = self.to_possible_value();
        value.and_then(|value| value.get_help().map(ToString::to_string)).unwrap_or_default()
    }

    /// The nodes that the scenario targets.
    #[must_use]
    pub fn target_nodes(self) -> TargetNodes {
        match self {
            Self::Noop | Self::Custom => TargetNodes::Nobody,
            Self::KillLeader | Self::SlowDisk => TargetNodes::Leader,
            Self::KillTwo => TargetNodes::TwoOwners,
            Self::SlowStore | Self::FullStore => TargetNodes::AllAtOnce,
            Self::Rolling => TargetNodes::EachInTurn,
            Self::Kill
            | Self::Freeze
            | Self::Flap
            | Self::Stutter
            | Self::Stuck
            | Self::SlowNode
            | Self::CutPeers
            | Self::CutStore
            | Self::Clock
            | Self::Drain
            | Self::Flood => TargetNodes::Owner,
        }
    }

    /// The fault to inject, in the JSON form of `POST /v1/drill`.
    #[must_use]
    pub fn fault(self) -> Option<Value> {
        Some(match self {
            Self::Kill | Self::KillLeader | Self::KillTwo => json!("kill"),
            Self::Freeze => json!("freeze"),
            Self::Flap => json!({ "stutter": { "stall_ms": 3_000, "run_ms": 2_000 } }),
            Self::Stutter => json!({ "stutter": { "stall_ms": 400, "run_ms": 100 } }),
            Self::Stuck => json!("stuck_workers"),
            Self::SlowNode => json!({ "slow_store": { "by_ms": 300 } }),
            Self::SlowDisk => json!({ "slow_disk": { "by_ms": 500 } }),
            Self::CutPeers => json!("cut_peers"),
            Self::CutStore => json!("silent_store"),
            Self::SlowStore => json!({ "slow_store": { "by_ms": STORE_DELAY_MS } }),
            Self::FullStore => json!("full_store"),
            Self::Clock => json!({ "clock": { "ahead_ms": CLOCK_AHEAD_MS } }),
            Self::Drain => json!("drain"),
            Self::Rolling => json!("stop"),
            Self::Noop | Self::Flood | Self::Custom => return None,
        })
    }

    /// How long the fault lasts. The duration is zero for a scenario that ends a process: such a node stays
    /// down until it is restarted.
    #[must_use]
    pub fn fault_duration(self) -> Duration {
        match self {
            Self::Noop | Self::Kill | Self::KillLeader | Self::KillTwo | Self::Rolling => Duration::ZERO,
            Self::Flap | Self::Stutter | Self::SlowNode => DRILL_FAULT_DURATION * 3,
            _ => DRILL_FAULT_DURATION,
        }
    }

    /// How many nodes are unavailable at the same time.
    #[must_use]
    pub fn unavailable_nodes(self) -> usize {
        match self {
            Self::Kill
            | Self::KillLeader
            | Self::Freeze
            | Self::Flap
            | Self::Stutter
            | Self::Stuck
            | Self::SlowNode
            | Self::SlowDisk
            | Self::CutPeers
            | Self::CutStore
            | Self::Drain
            | Self::Rolling => 1,
            Self::KillTwo => 2,
            _ => 0,
        }
    }

    /// Whether the scenario ends processes, which must then be restarted.
    #[must_use]
    pub fn ends_processes(self) -> bool {
        matches!(self, Self::Kill | Self::KillLeader | Self::KillTwo | Self::Rolling)
    }

    /// Whether sends are expected to fail during the fault. If so, failed sends do not abort the drill.
    #[must_use]
    pub fn expects_failed_sends(self) -> bool {
        self == Self::FullStore
    }
}

#[cfg(test)]
mod tests {
    use holdfast_drill_analysis::limits::{Suite, checks};

    use super::*;

    #[test]
    fn every_scenario_is_in_the_table_of_limits() {
        for scenario in Scenario::value_variants() {
            assert!(checks(Suite::Operator, &scenario.name()).is_some(), "{scenario:?}");
        }
    }

    #[test]
    fn every_scenario_has_a_description_and_a_target() {
        for scenario in Scenario::value_variants() {
            assert!(!scenario.description().is_empty(), "{}", scenario.name());
            assert_eq!(
                scenario.fault().is_some(),
                scenario.target_nodes() != TargetNodes::Nobody && *scenario != Scenario::Flood
            );
        }
        assert_eq!(Scenario::from_str("kill-leader", false), Ok(Scenario::KillLeader));
    }
}
