//! Checks the placement and number of replicas, on which overlapping quorums depend.

use super::super::facts::Facts;
use super::super::finding::Finding;
use super::join_truncated;
use crate::schema::Replication;

pub(super) fn run(facts: &Facts) -> [Finding; 6] {
    [
        datacenter(facts),
        contact_points(facts),
        strategy(facts),
        redundancy(facts),
        replication_changed(facts),
        durable_writes(facts),
    ]
}

fn datacenter(facts: &Facts) -> Finding {
    let configured = &facts.config.datacenter;
    let servers = facts.local_servers().count();
    if servers > 0 {
        return Finding::ok("datacenter", format!("datacenter {configured} has {servers} servers"));
    }
    let mut others: Vec<String> = facts.servers.iter().map(|server| server.datacenter.clone()).collect();
    others.sort_unstable();
    others.dedup();
    let message =
        format!("no server is in datacenter {configured}; the cluster has: {}", join_truncated(&others));
    Finding::refuse("datacenter", message)
}

/// Only a warning: a remote contact point still works for discovering the cluster, and no request is routed
/// to it.
fn contact_points(facts: &Facts) -> Finding {
    let is_remote = |point: &&String| {
        let host = point.rsplit_once(':').map_or(point.as_str(), |(host, _)| host).trim_matches(['[', ']']);
        let server = facts.servers.iter().find(|server| server.address == host);
        server.is_some_and(|server| server.datacenter != facts.config.datacenter)
    };
    let found: Vec<String> = facts.config.contact_points.iter().filter(is_remote).cloned().collect();
    if found.is_empty() {
        return Finding::ok("contact_points", "no contact point is known to be in another datacenter");
    }
    let configured = &facts.config.datacenter;
    Finding::warn("contact_points", format!("not in datacenter {configured}: {}", join_truncated(&found)))
}

fn strategy(facts: &Facts) -> Finding {
    let name = &facts.config.keyspace;
    match facts.keyspace.as_ref().map(|keyspace| &keyspace.replication) {
        None => Finding::refuse(
            "strategy",
            format!(
                "keyspace {name} does not exist: run holdfast schema apply --replication \"{}:3\"",
                facts.config.datacenter
            ),
        ),
        Some(Replication::Other(class)) => Finding::refuse(
            "strategy",
            format!("keyspace {name} uses {class}, which does not give quorums within one datacenter"),
        ),
        Some(found @ Replication::Network(_)) => {
            Finding::ok("strategy", format!("keyspace {name} uses NetworkTopologyStrategy, {found}"))
        }
    }
}

fn redundancy(facts: &Facts) -> Finding {
    let (factor, servers) = (facts.replication_factor(), facts.local_servers().count());
    let quorum = factor as usize / 2 + 1;
    let location = format!("in datacenter {}", facts.config.datacenter);
    match factor {
        0 => Finding::refuse("redundancy", format!("the keyspace has no replica {location}")),
        1 => Finding::warn(
            "redundancy",
            format!("no redundancy: one replica {location}; any data that server loses is lost"),
        ),
        _ if factor.is_multiple_of(2) => Finding::refuse(
            "redundancy",
            format!(
                "{factor} replicas {location}: an even number tolerates no more failures than one replica \
                 fewer; use 3"
            ),
        ),
        _ if servers < quorum => Finding::refuse(
            "redundancy",
            format!("{factor} replicas {location}, which has {servers} servers: a quorum is {quorum}"),
        ),
        _ if servers < factor as usize => Finding::warn(
            "redundancy",
            format!("{factor} replicas {location}, which has {servers} servers: none may fail"),
        ),
        _ => Finding::ok(
            "redundancy",
            format!("{factor} replicas {location}: {} servers may fail", (factor - 1) / 2),
        ),
    }
}

/// Quorums from before and after a change may not overlap until a full repair has run.
fn replication_changed(facts: &Facts) -> Finding {
    let code = "replication_changed";
    let current = format!("{}:{}", facts.config.datacenter, facts.replication_factor());
    match facts.cluster.as_ref().and_then(|cluster| cluster.replication.as_ref()) {
        None => Finding::ok(code, format!("no replication is recorded yet; {current} will be recorded")),
        Some(recorded) if *recorded == current => Finding::ok(code, format!("{current}, as recorded")),
        Some(recorded) => Finding::refuse(
            code,
            format!(
                "the replication is {current}, but {recorded} was recorded: old and new quorums may not \
                 overlap. Stop all nodes, run a full repair, then run: holdfast schema accept \
                 --replication \"{current}\""
            ),
        ),
    }
}

fn durable_writes(facts: &Facts) -> Finding {
    match &facts.keyspace {
        Some(keyspace) if !keyspace.durable_writes => Finding::refuse(
            "durable_writes",
            "durable_writes is false: acknowledged writes bypass the commit log and are lost in a crash",
        ),
        _ => Finding::ok("durable_writes", "writes go through the commit log"),
    }
}
