//! The safety checks before a drill, and the choice of target nodes. Performs no I/O.

use std::cmp::Reverse;

use super::super::scenario::{Scenario, TargetNodes};
use super::status::{DrillStatus, Node, Status};

/// The reasons why a scenario must not start. The list is empty if the scenario is safe.
#[must_use]
pub fn blockers(scenario: Scenario, status: &Status, drill_statuses: &[DrillStatus]) -> Vec<String> {
    let mut reasons = Vec::new();
    let unavailable = status.members().filter(|node| node.state != "up");
    reasons.extend(
        unavailable
            .map(|node| format!("{} is {}: all nodes must be up before a drill", node.name, node.state)),
    );
    if status.raft.leader.is_none() {
        reasons.push("there is no Raft leader, so failover is not possible".to_owned());
    }
    let orphans = status.shards.iter().filter(|shard| shard.owner.is_none()).count();
    if orphans > 0 {
        reasons.push(format!("{orphans} shards already have no owner"));
    }
    reasons.extend(quorum_problem(scenario, status));
    for DrillStatus { name, is_allowed, by, .. } in drill_statuses {
        if !is_allowed {
            reasons.push(format!("drills are disabled on {name}: node.drills is false"));
        }
        reasons.extend(by.as_ref().map(|by| format!("a drill by {by} is already running on {name}")));
    }
    reasons
}

/// Checks that the scenario leaves a quorum of voters, and at least one node to take over the shards. Returns
/// the reason if the check fails.
fn quorum_problem(scenario: Scenario, status: &Status) -> Option<String> {
    let lost_nodes = scenario.unavailable_nodes();
    let voters = status.members().filter(|node| node.votes).count();
    let needed = voters / 2 + 1;
    let left = voters.saturating_sub(lost_nodes);
    if lost_nodes == 0 || left >= needed && status.members().count() > lost_nodes {
        return None;
    }
    Some(format!("{lost_nodes} of {voters} voters would be down, and a quorum needs {needed}"))
}

/// Returns the nodes on which no process manager, such as systemd, was detected. The result is empty unless
/// the scenario ends processes.
#[must_use]
pub fn unmanaged_nodes(scenario: Scenario, drill_statuses: &[DrillStatus]) -> Vec<&str> {
    let unmanaged = drill_statuses.iter().filter(|drill_status| drill_status.restarted_by.is_none());
    if scenario.ends_processes() {
        unmanaged.map(|drill_status| drill_status.name.as_str()).collect()
    } else {
        Vec::new()
    }
}

/// The nodes that the scenario would target now.
#[must_use]
pub fn victims(scenario: Scenario, status: &Status) -> Vec<String> {
    let leader = status.raft.leader.as_deref();
    let mut nodes: Vec<&Node> = status.members().collect();
    let all = |nodes: &[&Node]| nodes.iter().map(|node| node.name.clone()).collect::<Vec<_>>();
    if matches!(scenario.target_nodes(), TargetNodes::AllAtOnce | TargetNodes::EachInTurn) {
        return all(&nodes);
    }
    nodes.sort_by_key(|node| (leader == Some(&node.name), Reverse(node.shards), node.name.clone()));
    match scenario.target_nodes() {
        TargetNodes::Owner => all(&nodes[..nodes.len().min(1)]),
        TargetNodes::TwoOwners => all(&nodes[..nodes.len().min(2)]),
        TargetNodes::Leader => leader.map(ToOwned::to_owned).into_iter().collect(),
        TargetNodes::Nobody | TargetNodes::AllAtOnce | TargetNodes::EachInTurn => Vec::new(),
    }
}

#[cfg(test)]
mod tests {
    use super::super::status::{Raft, Shard};
    use super::*;

    fn cluster(nodes: usize) -> Status {
        let node = |number: usize| Node {
            name: format!("n{number}"),
            state: "up".to_owned(),
            votes: number <= 3,
            shards: 10 + number,
            ..Node::default()
        };
        Status {
            raft: Raft { leader: Some(format!("n{nodes}")) },
            nodes: (1..=nodes).map(node).collect(),
            shards: vec![Shard { shard: 0, owner: Some("n1".to_owned()) }],
            ..Status::default()
        }
    }

    fn drill_status(is_allowed: bool, by: Option<&str>) -> DrillStatus {
        DrillStatus { name: "n1".to_owned(), is_allowed, by: by.map(Into::into), restarted_by: None }
    }

    #[test]
    fn a_drill_needs_a_quorum_without_its_targets() {
        assert!(blockers(Scenario::Kill, &cluster(3), &[]).is_empty());
        assert_eq!(blockers(Scenario::KillTwo, &cluster(3), &[]).len(), 1);
        assert_eq!(blockers(Scenario::Kill, &cluster(1), &[]).len(), 1);
        assert!(blockers(Scenario::SlowStore, &cluster(1), &[]).is_empty());
    }

    #[test]
    fn an_unhealthy_cluster_blocks_a_drill() {
        let mut status = cluster(3);
        status.nodes[1].state = "deposed".to_owned();
        status.shards[0].owner = None;
        status.raft.leader = None;
        assert_eq!(blockers(Scenario::Noop, &status, &[]).len(), 3);
        let drill_statuses = [drill_status(false, None), drill_status(true, Some("ann"))];
        assert_eq!(blockers(Scenario::Noop, &cluster(3), &drill_statuses).len(), 2);
        assert_eq!(unmanaged_nodes(Scenario::Kill, &drill_statuses), ["n1", "n1"]);
        assert!(unmanaged_nodes(Scenario::Freeze, &drill_statuses).is_empty());
    }

    #[test]
    fn the_default_targets_are_the_raft_followers_with_the_most_shards() {
        let victims = |scenario| victims(scenario, &cluster(3));
        assert_eq!(victims(Scenario::Kill), ["n2"]);
        assert_eq!(victims(Scenario::KillTwo), ["n2", "n1"]);
        assert_eq!(victims(Scenario::KillLeader), ["n3"]);
        assert_eq!(victims(Scenario::Rolling).len(), 3);
        assert!(victims(Scenario::Noop).is_empty());
    }
}
