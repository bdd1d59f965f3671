//! What is done to a cluster, and what people may notice of it. Never does it.

use std::time::Duration;

use clap::ValueEnum;

/// A kind of fault, or of work that an operator does.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, ValueEnum)]
pub enum Scenario {
    /// SIGKILL a follower that owns sessions
    KillFollower,
    /// SIGKILL the Raft leader
    KillLeader,
    /// SIGSTOP a node that owns sessions for ten seconds
    Stop,
    /// SIGKILL two of five nodes within 100 ms
    TwoInARow,
    /// SIGKILL all nodes at once, then restart them
    RestartAll,
    /// SIGTERM and restart each node in turn
    Rolling,
    /// Upgrade each node in turn to a release with unknown events and messages, then roll back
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
    /// Behind a load balancer: SIGSTOP the node that customers are connected to for ten seconds
    AddressEdgeStop,
    /// Behind a load balancer: isolate the node that customers are connected to for ten seconds
    AddressEdgeCut,
    /// SIGKILL a node with many clients (--crowd), few of which send (--talkers)
    Crowd,
    /// SIGKILL a node and one of three Cassandra servers at once
    ZoneKill,
    /// SIGSTOP a node and one of three Cassandra servers for ten seconds
    ZoneStop,
    /// SIGSTOP all Cassandra servers, briefly (like a GC pause) or for ten seconds
    StoreHangs,
    /// Wipe all Raft directories under the running nodes, then bootstrap a new cluster
    Wiped,
    /// Take a journal that cannot be replayed through three takeovers
    Poison,
    /// No fault: measure the cost of Raft at idle and at full load (--full-rate)
    FullLoad,
}

/// What has to be there for a scenario.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Ground {
    /// Nodes, and people who know the addresses of all of them.
    People,
    /// The same, with nodes whose links can be cut.
    Cuts,
    /// Nodes, and people who have fallen silent.
    Silence,
    /// Nodes behind one address, and people who know no other.
    Address,
    /// Nodes, and many people of whom few say anything.
    Crowd,
    /// Nodes on three servers of Cassandra, which fail with them.
    Zone,
    /// Nodes that lose what they have agreed on.
    Wiped,
    /// Nodes, and people who say as much as they can.
    Load,
    /// The same as the first, with two nodes more.
    Five,
}

impl Ground {
    /// What its folder is called.
    pub fn name(self) -> &'static str {
        match self {
            Self::People => "people",
            Self::Cuts => "cuts",
            Self::Silence => "silence",
            Self::Address => "address",
            Self::Crowd => "crowd",
            Self::Zone => "zone",
            Self::Wiped => "wiped",
            Self::Load => "load",
            Self::Five => "five",
        }
    }
}

/// What people may notice.
#[derive(Debug, Clone, Copy, PartialEq)]
pub struct Bounds {
    /// Half of the sessions pause no longer, milliseconds.
    pub p50: Option<f64>,
    /// 99 of 100 sessions pause no longer, milliseconds; after a stop that long beyond what it takes to suspect a node.
    pub p99: Option<f64>,
    /// The same for sessions whose own node was stopped: their clients have to find out for themselves.
    pub edge_p99: Option<f64>,
    /// The same for sessions that have nothing to do with a node that was killed; none of their requests may fail then.
    pub others_p99: Option<f64>,
    /// Whether no request may fail.
    pub no_failure: bool,
    /// Whether no node may be deposed.
    pub no_deposition: bool,
}

impl Scenario {
    /// Its name, as on the command line.
    pub fn name(self) -> String {
        self.to_possible_value().map_or_else(String::new, |value| value.get_name().to_owned())
    }

    /// What has to be there for it.
    pub fn ground(self) -> Ground {
        match self {
            Self::CutPeers | Self::CutStore => Ground::Cuts,
            Self::Silent => Ground::Silence,
            Self::AddressOwner | Self::AddressEdge | Self::AddressEdgeStop | Self::AddressEdgeCut => {
                Ground::Address
            }
            Self::Crowd => Ground::Crowd,
            Self::ZoneKill | Self::ZoneStop => Ground::Zone,
            Self::Wiped => Ground::Wiped,
            Self::TwoInARow => Ground::Five,
            Self::FullLoad => Ground::Load,
            _ => Ground::People,
        }
    }

    /// Whether it is about the node that clients are connected to.
    pub fn is_edge(self) -> bool {
        matches!(self, Self::AddressEdge | Self::AddressEdgeStop | Self::AddressEdgeCut)
    }

    /// Whether a node is silent in it, so that its peers have to suspect it first.
    pub fn is_silent(self) -> bool {
        matches!(self, Self::Stop | Self::ZoneStop | Self::CutPeers | Self::CutStore)
    }

    /// The fewest nodes that it makes sense with.
    pub fn nodes(self) -> u8 {
        match self {
            Self::TwoInARow => 5,
            Self::RestartAll | Self::Busy => 1,
            _ => 3,
        }
    }

    /// How long what it does is looked at, when a window is this long: a start of everything takes its time.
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
            | Self::Crowd => window.max(STOPPED),
            // A node that finds out that it is cut off does so after the store is back.
            Self::StoreHangs => window.max(STOPPED * 2),
            _ => window,
        }
    }

    /// What was promised of it.
    pub fn bounds(self) -> Bounds {
        let none = Bounds {
            p50: None,
            p99: None,
            edge_p99: None,
            others_p99: None,
            no_failure: false,
            no_deposition: false,
        };
        match self {
            Self::KillFollower | Self::ZoneKill => Bounds { p50: Some(100.0), p99: Some(500.0), ..none },
            Self::KillLeader => Bounds { p99: Some(900.0), others_p99: Some(50.0), ..none },
            Self::Stop | Self::ZoneStop | Self::CutPeers | Self::CutStore => {
                Bounds { p99: Some(500.0), edge_p99: Some(5_000.0), ..none }
            }
            Self::Rolling | Self::Upgrade | Self::AddRemove => {
                Bounds { p99: Some(50.0), no_failure: true, no_deposition: true, ..none }
            }
            Self::AddressOwner | Self::Crowd => Bounds { p99: Some(1_000.0), ..none },
            Self::AddressEdge => Bounds { edge_p99: Some(2_000.0), ..none },
            Self::AddressEdgeStop | Self::AddressEdgeCut => Bounds { edge_p99: Some(5_000.0), ..none },
            Self::Busy | Self::StoreHangs => Bounds { no_deposition: true, ..none },
            Self::TwoInARow
            | Self::RestartAll
            | Self::Silent
            | Self::Wiped
            | Self::Poison
            | Self::FullLoad => none,
        }
    }
}

/// How long a node is stopped or cut off.
pub const STOPPED: Duration = Duration::from_secs(10);
/// Between the two kills of two in a row.
pub const BETWEEN: Duration = Duration::from_millis(50);

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn names_are_those_of_the_command_line() {
        assert_eq!(Scenario::TwoInARow.name(), "two-in-a-row");
        assert_eq!(Scenario::from_str("kill-leader", false), Ok(Scenario::KillLeader));
    }
}
