//! Raft on slow links. No result depends on the speed of the machine: phases that write to disk wait for
//! conditions, and the others run on a paused clock.

use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering::SeqCst};
use std::time::Duration;

use holdfast_cluster::contract::{TIMEOUT, join_all_members, join_command, name_of, propose_until_ok};
use holdfast_cluster::ownership::Command;
use holdfast_cluster::transport::local::{AcceptHandler, Network};
use holdfast_cluster::{Config, Status};

use crate::fixture::{Members, TransportKind};

/// With these timeouts, only the test changes the leader.
fn without_spontaneous_elections(mut config: Config) -> Config {
    config.timing.heartbeat_interval = Duration::from_secs(1);
    config.timing.election_min = TIMEOUT * 2;
    config.timing.election_max = TIMEOUT * 3;
    config
}

async fn three_voters(network: &Network, configure: fn(Config) -> Config) -> Members {
    Members::new(TransportKind::Local(network.clone()), 3)
        .with_config(configure)
        .bootstrapped(16)
        .await
        .all_voters()
        .await
}

fn statuses(members: &Members) -> [Status; 3] {
    [0, 1, 2].map(|index| members.cluster(index).status())
}

/// Waits until no election or disk write is pending, because a paused clock does not wait for the disk.
async fn wait_for_idle_leader(members: &Members) -> usize {
    let is_idle = || {
        let all = statuses(members);
        all.iter().any(|leader| {
            leader.is_leader
                && leader.quorum_silent_ms.is_some_and(|millis| millis < 100)
                && leader.lag.values().all(|lag| *lag == 0)
                && all
                    .iter()
                    .all(|other| (other.term, other.applied_index) == (leader.term, leader.last_log_index))
        })
    };
    members.wait_until("the cluster is idle", is_idle).await;
    statuses(members).iter().position(|status| status.is_leader).unwrap()
}

async fn simulate(seconds: u64) {
    tokio::time::pause();
    tokio::time::sleep(Duration::from_secs(seconds)).await;
    tokio::time::resume();
}

fn count_connections(network: &Network, members: &Members) -> Arc<AtomicUsize> {
    let count = Arc::new(AtomicUsize::new(0));
    for index in 0..3 {
        let (cluster, count) = (members.cluster(index), count.clone());
        let accept: AcceptHandler = Arc::new(move |pipe, _| {
            count.fetch_add(1, SeqCst);
            tokio::spawn(cluster.serve(None, pipe));
        });
        network.listen(&members.peer(index).address, accept);
    }
    count
}

#[tokio::test]
async fn a_connection_reset_on_a_slow_link_causes_no_election() {
    let network = Network::default();
    let members = three_voters(&network, |config| config).await;
    let connections = count_connections(&network, &members);
    let leader = wait_for_idle_leader(&members).await;
    tokio::time::pause();
    let term = members.cluster(leader).status().term;
    // Waits for any heartbeats that were delayed because the machine is busy.
    tokio::time::sleep(Duration::from_secs(1)).await;
    for round_trip in [10, 20, 40].map(Duration::from_millis) {
        network.set_delay(round_trip / 2);
        network.reset(&members.peer(leader).address);
        tokio::time::sleep(Duration::from_secs(2)).await;
        connections.store(0, SeqCst);
        tokio::time::sleep(Duration::from_secs(2)).await;
        let all = statuses(&members);
        assert!(all.iter().all(|status| status.term == term), "{round_trip:?}: {all:?}");
        assert!(all[leader].quorum_silent_ms.is_some_and(|millis| millis < 150), "{round_trip:?}: {all:?}");
        assert_eq!(connections.load(SeqCst), 0, "{round_trip:?}: an idle cluster keeps connecting");
    }
    tokio::time::resume();
    members.stop_all().await;
}

/// Without its lease, a leader rejects every proposal and every change of the voters.
#[tokio::test]
async fn late_heartbeat_replies_renew_the_lease() {
    let network = Network::default();
    let members = three_voters(&network, |config| config).await;
    let leader = members.cluster(wait_for_idle_leader(&members).await);
    tokio::time::pause();
    for round_trip in [0, 60, 120, 250, 0].map(Duration::from_millis) {
        network.set_delay(round_trip / 2);
        tokio::time::sleep(Duration::from_secs(2)).await;
        let status = leader.status();
        assert!(status.quorum_silent_ms.is_some_and(|millis| millis < 200), "{round_trip:?}: {status:?}");
    }
    network.set_delay(Duration::from_secs(60));
    tokio::time::sleep(Duration::from_secs(2)).await;
    let status = leader.status();
    assert!(
        status.quorum_silent_ms.is_none_or(|millis| millis > 1_000),
        "the lease was renewed without replies: {status:?}"
    );
    tokio::time::resume();
    members.stop_all().await;
}

#[tokio::test]
async fn a_failover_needs_no_new_connection_even_after_a_reset() {
    let network = Network::default();
    let members = three_voters(&network, without_spontaneous_elections).await;
    assert_eq!(wait_for_idle_leader(&members).await, 0);
    network.set_delay(Duration::from_millis(20));
    simulate(2).await;
    network.reset(&members.peer(1).address);
    simulate(10).await;
    for survivor in [1, 2] {
        network.listen(&members.peer(survivor).address, Arc::new(|pipe, _| drop(pipe)));
    }
    members.stop_member(0).await;
    members.cluster(1).elect_now().await;
    propose_until_ok(&members, 2, &join_command(2, 1)).await;
    simulate(60).await;
    let status = members.cluster(1).status();
    assert!(status.quorum_silent_ms.is_some_and(|millis| millis < 30_000), "no heartbeats: {status:?}");
    members.stop_all().await;
}

/// Within a term, openraft prefers the higher member id, so that member could displace its successor.
#[tokio::test]
async fn a_restarted_leader_follows_its_successor() {
    let members = three_voters(&Network::default(), without_spontaneous_elections).await;
    let former = (0..3).max_by_key(|index| members.cluster(*index).status().member_id).unwrap();
    let successor = (former + 1) % 3;
    members.cluster(0).transfer_leader(&name_of(former), TIMEOUT).await.unwrap();
    members.wait_until("the leader has changed", || members.cluster(former).status().is_leader).await;
    assert_eq!(wait_for_idle_leader(&members).await, former);
    members.stop_member(former).await;
    members.cluster(successor).elect_now().await;
    propose_until_ok(&members, successor, &join_command(successor, 1)).await;
    let term = members.cluster(successor).status().term;
    members.start_member(former).await;
    assert_eq!(wait_for_idle_leader(&members).await, successor);
    assert_eq!(members.cluster(successor).status().term, term);
    members.stop_all().await;
}

#[tokio::test]
async fn leadership_is_not_handed_to_a_dead_voter_that_is_not_evicted_yet() {
    let members = three_voters(&Network::default(), without_spontaneous_elections).await;
    join_all_members(&members).await;
    let leader = members.cluster(0);
    let first = leader.status().voters.into_iter().find(|voter| voter != leader.name());
    let (dead, alive) = if first == Some(name_of(1)) { (1, 2) } else { (2, 1) };
    members.cluster(alive).hand_over_leadership(TIMEOUT).await.unwrap();
    assert!(leader.status().is_leader, "a follower has nothing to hand over");
    members.stop_member(dead).await;
    propose_until_ok(&members, 0, &Command::SetLevel { level: 1 }).await;
    members
        .wait_until("the dead voter lags", || {
            leader.status().lag[&name_of(dead)] > leader.status().lag[&name_of(alive)]
        })
        .await;
    leader.hand_over_leadership(TIMEOUT).await.unwrap();
    assert_eq!(leader.status().leader, Some(name_of(alive)));
    members.stop_all().await;
}

#[tokio::test]
async fn an_interrupted_change_of_voters_is_completed() {
    let members = Members::new(TransportKind::Local(Network::default()), 2);
    let members = members.with_config(without_spontaneous_elections).bootstrapped(16).await;
    let (leader, learner) = (members.cluster(0), name_of(1));
    members.stop_member(1).await;
    tokio::select! {
        result = leader.promote(&learner, TIMEOUT) => panic!("completed without a quorum: {result:?}"),
        () = members.wait_until("the change has begun", || leader.status().is_changing_voters) => {}
    }
    let retried = leader.promote(&learner, Duration::from_millis(100)).await;
    assert!(retried.is_err(), "a retry completed without a quorum");
    members.start_member(1).await;
    members.wait_until("the change is complete", || !leader.status().is_changing_voters).await;
    assert_eq!(leader.status().voters.len(), 2);
    members.stop_all().await;
}
