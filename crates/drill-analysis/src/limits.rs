//! The limits of every drill scenario. Times are in milliseconds.

use super::impact::Group::{
    self, Affected, All, ClientNodeFailed, Disrupted, KeptConnection, OwnerFailed, Reconnected, Unaffected,
    Undisrupted,
};
use Check::{
    ClientsReconnect, LastReconnection, Longest, Median, NoEviction, NoFailure, P99, Reconnections, Recovers,
    Rejoins, SecondConnections, SettledLatency,
};
use Limit::{AboveBaseline, AboveTimeout, Absolute};

/// The command that runs a drill. Each has its own scenarios, and knows more or less about the cluster.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Suite {
    /// `holdfast drill`, on an operator's cluster. These limits are released: never tighten them.
    Operator,
    /// `cargo xtask drill takeover`, on a local cluster. These are the project's targets.
    Takeover,
    /// `cargo xtask k8s test`, where a pause lasts until the other side has the message.
    Kubernetes,
}

/// The longest allowed pause.
#[derive(Debug, Clone, Copy, PartialEq)]
pub enum Limit {
    Absolute(f64),
    /// Added to the baseline p99.
    AboveBaseline(f64),
    /// Added to the baseline p99 and the heartbeat timeout.
    AboveTimeout(f64),
}

/// A condition on all rounds of a scenario.
#[derive(Debug, Clone, Copy, PartialEq)]
pub enum Check {
    /// The median pause of a group.
    Median(Group, Limit),
    /// The p99 pause of a group.
    P99(Group, Limit),
    /// The longest pause of a group.
    Longest(Group, Limit),
    /// The p99 latency of the sends from ten seconds after the fault began, as a multiple of the baseline's.
    SettledLatency(f64),
    /// No request of the group fails, not even temporarily.
    NoFailure(Group),
    /// Every message is acknowledged eventually.
    Recovers,
    /// No eviction is proposed, and no node withdraws as slow.
    NoEviction,
    /// The victim joins again.
    Rejoins,
    /// Every client of the victims reconnects.
    ClientsReconnect,
    /// The time until the last of them has reconnected.
    LastReconnection(f64),
    /// Reconnections per sending client, in the worst round.
    Reconnections(f64),
    /// The same for second connections, whether or not the client then used them.
    SecondConnections(f64),
}

/// The checks of a scenario, given its name on the command line; `None` if the suite has no such scenario.
#[must_use]
pub fn checks(suite: Suite, scenario: &str) -> Option<Vec<Check>> {
    match suite {
        Suite::Operator => operator(scenario).map(<[Check]>::to_vec),
        Suite::Takeover => takeover(scenario).map(|checks| [checks, &[Recovers]].concat()),
        Suite::Kubernetes => kubernetes(scenario).map(<[Check]>::to_vec),
    }
}

fn operator(scenario: &str) -> Option<&'static [Check]> {
    Some(match scenario {
        "noop" | "custom" => &[],
        "kill" => &[P99(Affected, AboveBaseline(500.0))],
        "kill-leader" | "kill-two" => &[P99(Affected, AboveBaseline(900.0))],
        "freeze" | "cut-peers" | "cut-store" => {
            &[P99(Affected, AboveBaseline(5_000.0)), P99(Unaffected, AboveTimeout(500.0))]
        }
        "flap" | "stutter" | "stuck" | "slow-node" | "slow-disk" => &[P99(Affected, AboveBaseline(5_000.0))],
        // Ten times the injected latency.
        "slow-store" => &[P99(Affected, AboveBaseline(500.0))],
        // The store is full for ten seconds.
        "full-store" => &[P99(Affected, AboveBaseline(11_500.0))],
        "clock" | "flood" => &[P99(Affected, AboveBaseline(50.0)), P99(Unaffected, AboveBaseline(50.0))],
        "drain" | "rolling" => {
            &[P99(Affected, AboveBaseline(50.0)), P99(Unaffected, AboveBaseline(50.0)), NoFailure(All)]
        }
        _ => return None,
    })
}

fn takeover(scenario: &str) -> Option<&'static [Check]> {
    Some(match scenario {
        "kill-follower" => &[P99(Disrupted, Absolute(50.0))],
        "kill-leader" => {
            &[P99(Disrupted, Absolute(50.0)), P99(Undisrupted, AboveBaseline(50.0)), NoFailure(Undisrupted)]
        }
        "zone-kill" => &[Median(Disrupted, AboveBaseline(100.0)), P99(Disrupted, AboveBaseline(500.0))],
        "stop" => &[
            P99(Affected, Absolute(600.0)),
            P99(OwnerFailed, AboveTimeout(500.0)),
            P99(ClientNodeFailed, Absolute(1_500.0)),
            Rejoins,
        ],
        "zone-stop" | "cut-peers" | "cut-store" => {
            &[P99(OwnerFailed, AboveTimeout(500.0)), P99(ClientNodeFailed, Absolute(5_000.0)), Rejoins]
        }
        "rolling" | "upgrade" | "add-remove" => &[P99(All, AboveBaseline(50.0)), NoFailure(All), NoEviction],
        "busy" | "store-hangs" => &[NoEviction, Reconnections(1.0), SecondConnections(1.0)],
        "flap" | "stutter" | "stuck" | "slow-node" | "slow-disk" | "slow-server" | "packet-loss" => {
            &[Longest(All, Absolute(5_000.0)), SettledLatency(2.0)]
        }
        "flap-then-hang" => &[Longest(All, Absolute(5_000.0))],
        "slow-store" => &[NoEviction],
        "address-owner" => &[P99(OwnerFailed, AboveBaseline(1_000.0))],
        "address-edge" => &[P99(ClientNodeFailed, Absolute(2_000.0))],
        "address-edge-stop" | "address-edge-cut" => &[P99(ClientNodeFailed, Absolute(5_000.0))],
        "crowd" => &[P99(Disrupted, AboveBaseline(1_000.0)), ClientsReconnect, LastReconnection(10_000.0)],
        "two-in-a-row" | "restart-all" | "silent" | "wiped" | "poison" | "full-load" => &[],
        _ => return None,
    })
}

fn kubernetes(step: &str) -> Option<&'static [Check]> {
    Some(match step {
        "upgrade" | "rollback" | "scale-up" | "scale-down" | "add-learners" | "remove-learners"
        | "delete-pod" | "drain" | "lose-volume" | "lose-first" => &[NoFailure(All)],
        "kill-leader" | "kill-edge" => {
            &[P99(KeptConnection, Absolute(1_000.0)), P99(Reconnected, Absolute(2_000.0))]
        }
        "freeze" | "cut" | "power-off" | "drills" => {
            &[P99(KeptConnection, Absolute(5_000.0)), P99(Reconnected, Absolute(5_000.0))]
        }
        "hang-store" => &[],
        _ => return None,
    })
}
