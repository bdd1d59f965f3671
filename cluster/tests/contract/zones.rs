//! Tests how the set of Raft voters changes when a zone fails and recovers.

use std::time::Duration;

use holdfast_cluster::Config;
use holdfast_cluster::contract::{join_command, name_of, propose_until_ok};
use holdfast_cluster::ownership::{Command, Join, Reason};
use holdfast_cluster::transport::local::Network;

use crate::fixture::{Members, TransportKind};

const ZONES: [&str; 4] = ["a", "b", "c", "b"];

async fn join(members: &Members, index: usize, nonce: u128) {
    let Command::Join(join) = join_command(index, nonce) else {
        unreachable!("`join_of` always returns a join")
    };
    propose_until_ok(members, index, &Command::Join(Join { zone: ZONES[index].to_owned(), ..join })).await;
}

async fn until_voters_are_in(members: &Members, expected: [&str; 3]) {
    let is_reached = || {
        let status = members.cluster(0).status();
        let voters = (0..ZONES.len()).filter(|index| status.voters.contains(&name_of(*index)));
        let mut zones: Vec<_> = voters.map(|index| ZONES[index]).collect();
        zones.sort_unstable();
        !status.is_changing_voters && zones == expected
    };
    members.wait_until(&format!("the voters are in {expected:?}"), is_reached).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_zone_that_returns_gets_its_vote_back() {
    let at_once = |config| Config { replace_voter_after: Duration::ZERO, ..config };
    let members = Members::new(TransportKind::Local(Network::default()), ZONES.len())
        .with_config(at_once)
        .bootstrapped(16)
        .await;
    for index in 0..ZONES.len() {
        join(&members, index, 1 + index as u128).await;
    }
    until_voters_are_in(&members, ["a", "b", "c"]).await;
    let incarnation = members.cluster(2).map().map.nodes()[&name_of(2)].incarnation;
    members.stop_member(2).await;
    propose_until_ok(&members, 0, &Command::Evict { incarnation, reason: Reason::Silent }).await;
    until_voters_are_in(&members, ["a", "b", "b"]).await;
    members.start_member(2).await;
    join(&members, 2, 99).await;
    until_voters_are_in(&members, ["a", "b", "c"]).await;
    members.stop_all().await;
}
