//! The limits of every drill scenario. Times are in milliseconds.

use super::impact::Group::{
    self, Affected, All, ClientNodeFailed, Disrupted, KeptConnection, OwnerFailed, Reconnected, Unaffected,
    Undisrupted,
};
use Check::{
    AllAcknowledged, ClientsReconnect, LastReconnection, LongestPause, MedianPause, NoEviction, NoFailure,
    P99Pause, Reconnections, SecondConnections, SettledLatency, VictimRejoins,
};
use PauseLimit::{AboveBaseline, AboveTimeout, Absolute};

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
pub enum PauseLimit {
    Absolute(f64),
    /// Added to the baseline p99.
    AboveBaseline(f64),
    /// Added to the baseline p99 and the heartbeat timeout.
    AboveTimeout(f64),
}

/// A condition on all rounds of a scenario.
#[derive(Debug, Clone, Copy, PartialEq)]
pub enum Check {
    MedianPause(Group, PauseLimit),
    P99Pause(Group, PauseLimit),
    LongestPause(Group, PauseLimit),
    /// The p99 latency of the sends from ten seconds after the fault began, as a multiple of the baseline's.
    SettledLatency(f64),
    /// No request of the group fails, not even temporarily.
    NoFailure(Group),
    AllAcknowledged,
    /// No eviction is proposed, and no node withdraws as slow.
    NoEviction,
    VictimRejoins,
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
        Suite::Operator => operator_checks(scenario).map(<[Check]>::to_vec),
        Suite::Takeover => takeover_checks(scenario).map(|checks| [checks, &[AllAcknowledged]].concat()),
        Suite::Kubernetes => kubernetes_checks(scenario).map(<[Check]>::to_vec),
    }
}

fn operator_checks(scenario: &str) -> Option<&'static [Check]> {
    Some(match scenario {
        "noop" | "custom" => &[],
        "kill" => &[P99Pause(Affected, AboveBaseline(500.0))],
        "kill-leader" | "kill-two" => &[P99Pause(Affected, AboveBaseline(900.0))],
        "freeze" | "cut-peers" | "cut-store" => {
            &[P99Pause(Affected, AboveBaseline(5_000.0)), P99Pause(Unaffected, AboveTimeout(500.0))]
        }
        "flap" | "stutter" | "stuck" | "slow-node" | "slow-disk" => {
            &[P99Pause(Affected, AboveBaseline(5_000.0))]
        }
        // Ten times the injected latency.
        "slow-store" => &[P99Pause(Affected, AboveBaseline(500.0))],
        // The store is full for ten seconds.
        "full-store" => &[P99Pause(Affected, AboveBaseline(11_500.0))],
        "clock" | "flood" => {
            &[P99Pause(Affected, AboveBaseline(50.0)), P99Pause(Unaffected, AboveBaseline(50.0))]
        }
        "drain" | "rolling" => &[
            P99Pause(Affected, AboveBaseline(50.0)),
            P99Pause(Unaffected, AboveBaseline(50.0)),
            NoFailure(All),
        ],
        _ => return None,
    })
}

fn takeover_checks(scenario: &str) -> Option<&'static [Check]> {
    Some(match scenario {
        "kill-follower" => &[P99Pause(Disrupted, Absolute(50.0))],
        "kill-leader" => &[
            P99Pause(Disrupted, Absolute(50.0)),
            P99Pause(Undisrupted, AboveBaseline(50.0)),
            NoFailure(Undisrupted),
        ],
        "zone-kill" => {
            &[MedianPause(Disrupted, AboveBaseline(100.0)), P99Pause(Disrupted, AboveBaseline(500.0))]
        }
        "stop" => &[
            P99Pause(Affected, Absolute(600.0)),
            P99Pause(OwnerFailed, AboveTimeout(500.0)),
            P99Pause(ClientNodeFailed, Absolute(1_500.0)),
            VictimRejoins,
        ],
        "zone-stop" | "cut-peers" | "cut-store" => &[
            P99Pause(OwnerFailed, AboveTimeout(500.0)),
            P99Pause(ClientNodeFailed, Absolute(5_000.0)),
            VictimRejoins,
        ],
        "rolling" | "upgrade" | "add-remove" => {
            &[P99Pause(All, AboveBaseline(50.0)), NoFailure(All), NoEviction]
        }
        "busy" | "store-hangs" => &[NoEviction, Reconnections(1.0), SecondConnections(1.0)],
        "flap" | "stutter" | "stuck" | "slow-node" | "slow-disk" | "slow-server" | "packet-loss" => {
            &[LongestPause(All, Absolute(5_000.0)), SettledLatency(2.0)]
        }
        "flap-then-hang" => &[LongestPause(All, Absolute(5_000.0))],
        "slow-store" => &[NoEviction],
        "address-owner" => &[P99Pause(OwnerFailed, AboveBaseline(1_000.0))],
        "address-edge" => &[P99Pause(ClientNodeFailed, Absolute(2_000.0))],
        "address-edge-stop" | "address-edge-cut" => &[P99Pause(ClientNodeFailed, Absolute(5_000.0))],
        "crowd" => {
            &[P99Pause(Disrupted, AboveBaseline(1_000.0)), ClientsReconnect, LastReconnection(10_000.0)]
        }
        "two-in-a-row" | "restart-all" | "silent" | "wiped" | "poison" | "full-load" => &[],
        _ => return None,
    })
}

fn kubernetes_checks(step: &str) -> Option<&'static [Check]> {
    Some(match step {
        "upgrade" | "rollback" | "scale-up" | "scale-down" | "add-learners" | "remove-learners"
        | "delete-pod" | "drain" | "lose-volume" | "lose-first" => &[NoFailure(All)],
        "kill-leader" | "kill-edge" => {
            &[P99Pause(KeptConnection, Absolute(1_000.0)), P99Pause(Reconnected, Absolute(2_000.0))]
        }
        "freeze" | "cut" | "power-off" | "drills" => {
            &[P99Pause(KeptConnection, Absolute(5_000.0)), P99Pause(Reconnected, Absolute(5_000.0))]
        }
        "hang-store" => &[],
        _ => return None,
    })
}
