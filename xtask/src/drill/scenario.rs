//! The scenarios of the takeover drill. Their limits are in `holdfast_drill_analysis::limits`.

use std::time::Duration;

use clap::ValueEnum;

/// A fault or a maintenance operation that a drill performs.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, ValueEnum)]
pub enum Scenario {
    /// SIGKILL a Raft follower that owns sessions
    KillFollower,
    /// SIGKILL the Raft leader
    KillLeader,
    /// SIGSTOP a node that owns sessions; resume the node after ten seconds
    Stop,
    /// SIGSTOP a node for three of every five seconds
    Flap,
    /// Like flap; when the node has returned, SIGSTOP it for ten seconds
    FlapThenHang,
    /// SIGSTOP a node for four fifths of every half second
    Stutter,
    /// Block a node's worker threads, but not its heartbeat thread
    Stuck,
    /// Add 300 ms of store latency on one node
    SlowNode,
    /// Add 500 ms to each write of the leader's Raft log, while another node restarts
    SlowDisk,
    /// Drop a tenth of one node's packets
    PacketLoss,
    /// SIGSTOP one of three Cassandra servers for four fifths of every half second
    SlowServer,
    /// Add 300 ms of store latency on every node
    SlowStore,
    /// SIGKILL two of five nodes within 100 ms
    TwoInARow,
    /// SIGKILL all nodes at once, then restart them
    RestartAll,
    /// SIGTERM and restart each node in turn
    Rolling,
    /// Upgrade each node in turn to a release that adds event and message types, then roll back
    Upgrade,
    /// Add a node, then remove it
    AddRemove,
    /// Saturate all cores with other work for a minute
    Busy,
    /// Partition a node from its peers, but not from Cassandra, for ten seconds
    CutPeers,
    /// Partition a node from Cassandra, but not from its peers, for ten seconds
    CutStore,
    /// SIGKILL a node while no client sends, and check that timers still fire
    Silent,
    /// Behind a load balancer: SIGKILL a node that owns sessions and has no clients
    AddressOwner,
    /// Behind a load balancer: SIGKILL the node that customers are connected to
    AddressEdge,
    /// Behind a load balancer: SIGSTOP the customers' node for ten seconds
    AddressEdgeStop,
    /// Behind a load balancer: isolate the customers' node for ten seconds
    AddressEdgeCut,
    /// SIGKILL a node with many clients (--crowd), few of which send messages (--talkers)
    Crowd,
    /// SIGKILL a node and one of three Cassandra servers at once
    ZoneKill,
    /// SIGSTOP a node and one of three Cassandra servers for ten seconds
    ZoneStop,
    /// SIGSTOP all Cassandra servers, briefly (like a GC pause) or for ten seconds
    StoreHangs,
    /// Wipe the Raft directories of all nodes while they run, then bootstrap a new cluster
    Wiped,
    /// Corrupt one conversation's journal, then kill the journal's owner three times
    Poison,
    /// No fault: measure the cost of Raft at idle and at full load (--full-rate)
    FullLoad,
}

/// The setup that a scenario needs.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Setup {
    /// Clients that know the addresses of all nodes.
    Direct,
    /// Like `Direct`, with nodes that can be partitioned.
    Partitionable,
    IdleClients,
    /// Clients that know only the address of a load balancer.
    Balanced,
    /// Many clients, few of which send messages.
    Crowd,
    /// Three Cassandra servers. A server and a node fail together, as in the outage of a zone.
    Zone,
    Wiped,
    FullRate,
    /// Like `Direct`, with five nodes.
    FiveNodes,
}

impl Setup {
    /// The name of the setup's output directory.
    pub fn name(self) -> &'static str {
        match self {
            Self::Direct => "people",
            Self::Partitionable => "cuts",
            Self::IdleClients => "silence",
            Self::Balanced => "address",
            Self::Crowd => "crowd",
            Self::Zone => "zone",
            Self::Wiped => "wiped",
            Self::FullRate => "load",
            Self::FiveNodes => "five",
        }
    }
}

impl Scenario {
    pub fn name(self) -> String {
        self.to_possible_value().map_or_else(String::new, |value| value.get_name().to_owned())
    }

    pub fn setup(self) -> Setup {
        match self {
            Self::CutPeers | Self::CutStore | Self::PacketLoss => Setup::Partitionable,
            Self::Silent => Setup::IdleClients,
            Self::AddressOwner | Self::AddressEdge | Self::AddressEdgeStop | Self::AddressEdgeCut => {
                Setup::Balanced
            }
            Self::Crowd => Setup::Crowd,
            Self::ZoneKill | Self::ZoneStop | Self::SlowServer => Setup::Zone,
            Self::Wiped => Setup::Wiped,
            Self::TwoInARow => Setup::FiveNodes,
            Self::FullLoad => Setup::FullRate,
            _ => Setup::Direct,
        }
    }

    pub fn hits_connected_node(self) -> bool {
        matches!(self, Self::AddressEdge | Self::AddressEdgeStop | Self::AddressEdgeCut)
    }

    /// Whether the scenario only slows the cluster down. In such a scenario, clients should keep their
    /// connections.
    pub fn is_slowdown(self) -> bool {
        matches!(self, Self::Busy | Self::StoreHangs)
    }

    pub fn nodes_min(self) -> u8 {
        match self {
            Self::TwoInARow => 5,
            Self::RestartAll | Self::Busy | Self::FullLoad => 1,
            _ => 3,
        }
    }

    /// How long the fault is observed, given the default `window`. Some scenarios, such as a restart of all
    /// nodes, need a longer window.
    pub fn window(self, window: Duration) -> Duration {
        match self {
            Self::RestartAll | Self::Wiped => window.max(Duration::from_secs(30)),
            Self::Busy => window.max(Duration::from_secs(60)),
            Self::Stop
            | Self::ZoneStop
            | Self::CutPeers
            | Self::CutStore
            | Self::AddressEdgeStop
            | Self::AddressEdgeCut
            | Self::Crowd => window.max(OUTAGE_TIME),
            // Keep observing after the hang ends. When the store responds again, a node that reconnects late
            // could wrongly conclude that it alone is cut off from the store.
            Self::StoreHangs => window.max(OUTAGE_TIME * 2),
            _ => window,
        }
    }
}

/// How long a node is stopped or cut off.
pub const OUTAGE_TIME: Duration = Duration::from_secs(10);
/// The interval between the two kills of `TwoInARow`.
pub const SECOND_KILL_DELAY: Duration = Duration::from_millis(50);

#[cfg(test)]
mod tests {
    use holdfast_drill_analysis::limits::{Check, Suite, checks};

    use super::*;

    /// A client opens a "second connection" when its first connection is unresponsive.
    #[test]
    fn every_scenario_has_limits_and_only_slowdowns_limit_second_connections() {
        for scenario in Scenario::value_variants() {
            let checks = checks(Suite::Takeover, &scenario.name()).unwrap();
            let is_limited = checks.iter().any(|check| matches!(check, Check::SecondConnections(_)));
            assert_eq!(is_limited, scenario.is_slowdown(), "{scenario:?}");
        }
    }

    #[test]
    fn names_match_the_command_line() {
        assert_eq!(Scenario::TwoInARow.name(), "two-in-a-row");
        assert_eq!(Scenario::from_str("kill-leader", false), Ok(Scenario::KillLeader));
    }
}
