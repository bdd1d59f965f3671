//! Chooses the victims of a round. Pure.

use holdfast_testkit::cluster::snapshot::Snapshot;

use crate::drill::scenario::Scenario;

/// Returns the nodes that the fault hits. If several nodes qualify, successive rounds choose them in turn.
pub fn victims(scenario: Scenario, number: u32, snapshots: &[(u8, Snapshot)]) -> Vec<u8> {
    let nodes_by_role = |is_leader: bool| {
        let found = snapshots
            .iter()
            .filter(move |(_, snapshot)| snapshot.is_leader() == is_leader && snapshot.owned_shards() > 0);
        found.map(|(number, _)| *number).collect::<Vec<u8>>()
    };
    let all: Vec<u8> = snapshots.iter().map(|(number, _)| *number).collect();
    let rotated = |mut of: Vec<u8>, count: usize| {
        if !of.is_empty() {
            let by = usize::try_from(number).unwrap_or(0) % of.len();
            of.rotate_left(by);
        }
        of.truncate(count);
        of
    };
    match scenario {
        Scenario::KillFollower | Scenario::ZoneKill => rotated(nodes_by_role(false), 1),
        Scenario::KillLeader | Scenario::SlowDisk => rotated(nodes_by_role(true), 1),
        Scenario::Silent
        | Scenario::Stop
        | Scenario::Flap
        | Scenario::FlapThenHang
        | Scenario::Stutter
        | Scenario::Stuck
        | Scenario::SlowNode
        | Scenario::PacketLoss
        | Scenario::ZoneStop
        | Scenario::CutPeers
        | Scenario::CutStore
        | Scenario::Crowd => rotated(all, 1),
        Scenario::TwoInARow => rotated(all, 2),
        Scenario::RestartAll | Scenario::Rolling | Scenario::Upgrade => all,
        Scenario::Wiped => rotated(all.clone(), all.len()),
        // Customers connect to one of the three nodes, and staff to another. Choose the third node, which has
        // no clients.
        Scenario::AddressOwner => node_with_lowest(snapshots, &|snapshot| {
            connections(snapshot, "public") + connections(snapshot, "staff")
        }),
        Scenario::AddressEdge | Scenario::AddressEdgeStop | Scenario::AddressEdgeCut => {
            node_with_lowest(snapshots, &|snapshot| -connections(snapshot, "public"))
        }
        // These scenarios have no victim, or choose their victim during the round. For example, `Poison`
        // kills the canary's owner.
        Scenario::AddRemove
        | Scenario::Busy
        | Scenario::SlowServer
        | Scenario::SlowStore
        | Scenario::StoreHangs
        | Scenario::Poison
        | Scenario::FullLoad => Vec::new(),
    }
}

fn connections(snapshot: &Snapshot, listener: &str) -> f64 {
    snapshot.sum("holdfast_connections", &format!("\"{listener}\""))
}

fn node_with_lowest(snapshots: &[(u8, Snapshot)], of: &dyn Fn(&Snapshot) -> f64) -> Vec<u8> {
    let lowest = snapshots.iter().min_by(|(_, one), (_, other)| of(one).total_cmp(&of(other)));
    lowest.map(|(number, _)| *number).into_iter().collect()
}
