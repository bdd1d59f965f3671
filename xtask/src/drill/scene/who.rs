//! Chooses the victims of a round. Pure.

use holdfast_testkit::cluster::look::Look;

use crate::drill::scenario::Scenario;

/// The nodes that the fault hits. Where several qualify, the choice rotates with the round's number.
pub fn victims(scenario: Scenario, number: u32, looks: &[(u8, Look)]) -> Vec<u8> {
    let nodes_by_role = |leads: bool| {
        let found = looks.iter().filter(move |(_, look)| look.leads() == leads && look.owned() > 0);
        found.map(|(number, _)| *number).collect::<Vec<u8>>()
    };
    let all: Vec<u8> = looks.iter().map(|(number, _)| *number).collect();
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
        Scenario::KillLeader => rotated(nodes_by_role(true), 1),
        Scenario::Silent
        | Scenario::Stop
        | Scenario::ZoneStop
        | Scenario::CutPeers
        | Scenario::CutStore
        | Scenario::Crowd => rotated(all, 1),
        Scenario::TwoInARow => rotated(all, 2),
        Scenario::RestartAll | Scenario::Rolling | Scenario::Upgrade => all,
        Scenario::Wiped => rotated(all.clone(), all.len()),
        // Of the three nodes, one serves the customers, one the staff, and one neither.
        Scenario::AddressOwner => {
            fewest(looks, &|look| connections(look, "public") + connections(look, "staff"))
        }
        Scenario::AddressEdge | Scenario::AddressEdgeStop | Scenario::AddressEdgeCut => {
            fewest(looks, &|look| -connections(look, "public"))
        }
        // These have no victim, or find it during the round, as `Poison` does with the canary's owner.
        Scenario::AddRemove
        | Scenario::Busy
        | Scenario::StoreHangs
        | Scenario::Poison
        | Scenario::FullLoad => Vec::new(),
    }
}

fn connections(look: &Look, listener: &str) -> f64 {
    look.sum("holdfast_connections", &format!("\"{listener}\""))
}

/// The node with the lowest value of `of`.
fn fewest(looks: &[(u8, Look)], of: &dyn Fn(&Look) -> f64) -> Vec<u8> {
    let least = looks.iter().min_by(|(_, one), (_, other)| of(one).total_cmp(&of(other)));
    least.map(|(number, _)| *number).into_iter().collect()
}
