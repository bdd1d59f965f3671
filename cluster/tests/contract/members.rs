//! Membership changes, elections and leadership transfers.

use std::time::{Duration, Instant};

use holdfast_cluster::contract::{
    Fixture, TIMEOUT, join_all_members, join_command, name_of, propose_until_ok, wait_for_leader,
    wait_for_same_map,
};
use holdfast_cluster::ownership::{Command, NodeName, Outcome, Reason, State};
use holdfast_cluster::transport::local::Network;
use holdfast_cluster::{BootstrapError, Cluster, Config, JoinError, MembershipError, ProposeError};

use crate::SERIAL;
use crate::fixture::{Members, TransportKind, format_times};

fn local(size: usize) -> Members {
    Members::new(TransportKind::Local(Network::default()), size)
}

/// Three voters that have all joined the map.
async fn three_voters() -> Members {
    let members = local(3).bootstrapped(16).await.all_voters().await;
    join_all_members(&members).await;
    members
}

fn names(of: &[NodeName]) -> Vec<String> {
    let mut names: Vec<String> = of.iter().map(ToString::to_string).collect();
    names.sort();
    names
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_new_node_stays_a_learner_unless_voters_are_missing() {
    let members = local(4).bootstrapped(16).await;
    join_all_members(&members).await;
    members.wait_until("there are 3 voters", || members.cluster(0).status().voters.len() == 3).await;
    assert_eq!(names(&members.cluster(0).status().voters), ["n0", "n1", "n2"]);
    assert_eq!(names(&members.cluster(0).status().learners), ["n3"]);
    let listener = members.cluster(3);
    assert_eq!(listener.map().map, wait_for_same_map(&members).await.map);
    assert_eq!(listener.propose(Command::SetLevel { level: 1 }, TIMEOUT).await, Ok(Outcome::Done));
    assert_eq!(listener.map().map.feature_level(), 1);
    members.stop_all().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_lost_voter_is_replaced_and_returns_as_a_learner() {
    let soon = |config| Config { replace_voter_after: Duration::from_millis(200), ..config };
    let members = local(4).with_config(soon).bootstrapped(16).await;
    join_all_members(&members).await;
    members.wait_until("there are 3 voters", || members.cluster(0).status().voters.len() == 3).await;
    members.stop_member(2).await;
    let incarnation = members.cluster(0).map().map.nodes()[&name_of(2)].incarnation;
    propose_until_ok(&members, 0, &Command::Evict { incarnation, reason: Reason::PortRefuses }).await;
    let voters = || names(&members.cluster(0).status().voters);
    members.wait_until("n3 replaces n2 as a voter", || voters() == ["n0", "n1", "n3"]).await;
    members.start_member(2).await;
    propose_until_ok(&members, 2, &join_command(2, 99)).await;
    wait_for_same_map(&members).await;
    assert_eq!(voters(), ["n0", "n1", "n3"]);
    members.stop_all().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn votes_move_to_the_electorate_even_from_the_leader_and_return_after_an_outage() {
    let chosen = |config| Config {
        preferred_voters: [1, 2, 3].map(name_of).into(),
        replace_voter_after: Duration::from_millis(200),
        ..config
    };
    let members = local(4).with_config(chosen).bootstrapped(16).await;
    join_all_members(&members).await;
    let voters = || names(&members.cluster(1).status().voters);
    members.wait_until("the preferred nodes are the voters", || voters() == ["n1", "n2", "n3"]).await;
    members.stop_member(3).await;
    let incarnation = members.cluster(1).map().map.nodes()[&name_of(3)].incarnation;
    propose_until_ok(&members, 1, &Command::Evict { incarnation, reason: Reason::PortRefuses }).await;
    members.wait_until("n0 replaces n3 as a voter", || voters() == ["n0", "n1", "n2"]).await;
    members.start_member(3).await;
    propose_until_ok(&members, 3, &join_command(3, 99)).await;
    members.wait_until("n3 votes again", || voters() == ["n1", "n2", "n3"]).await;
    members.stop_all().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_node_with_a_wiped_disk_replaces_its_old_member() {
    let members = three_voters().await;
    let leader = wait_for_leader(&members).await;
    let wiped = (leader + 1) % 3;
    let former = members.cluster(wiped).status().member_id;
    members.stop_member(wiped).await;
    members.wipe_disk(wiped);
    members.start_member(wiped).await;
    let cluster = members.cluster(wiped);
    assert_ne!(cluster.status().member_id, former);
    assert!(!cluster.map().map.is_bootstrapped(), "the new member accepted entries addressed to the old one");
    cluster.join(&[members.peer(leader)], TIMEOUT).await.unwrap();
    propose_until_ok(&members, wiped, &join_command(wiped, 99)).await;
    members
        .wait_until("it votes again", || cluster.status().is_voter && cluster.status().voters.len() == 3)
        .await;
    members
        .wait_until("its old member is gone", || members.cluster(leader).status().learners.is_empty())
        .await;
    wait_for_same_map(&members).await;
    members.stop_all().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_new_node_gets_a_snapshot_after_the_log_is_purged() {
    fn often(mut config: Config) -> Config {
        config.timing.entries_per_snapshot = 50;
        config
    }
    let members = local(2).with_config(often).bootstrapped_alone(16).await;
    for nonce in 1..=300 {
        propose_until_ok(&members, 0, &join_command(0, nonce)).await;
        let former = members.cluster(0).map().map.unfenced().last();
        if let Some(incarnation) = former {
            propose_until_ok(&members, 0, &Command::Fenced { incarnation }).await;
        }
    }
    members.wait_until("a snapshot is taken", || members.cluster(0).status().snapshot_index > 400).await;
    members.start_member(1).await;
    members.cluster(1).join(&[members.peer(0)], TIMEOUT).await.unwrap();
    let view = wait_for_same_map(&members).await;
    assert!(members.cluster(1).status().snapshot_index > 400, "{:?}", members.cluster(1).status());
    assert_eq!(view.map.nodes().len(), 1);
    // After a restart, it loads the snapshot from its own disk, without a leader.
    members.stop_member(1).await;
    members.stop_member(0).await;
    members.start_member(1).await;
    members.wait_until("the map is read from disk", || members.cluster(1).map().map.is_bootstrapped()).await;
    members.stop_all().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn leadership_is_handed_over_in_milliseconds() {
    let _one = SERIAL.lock().await;
    let members = three_voters().await;
    let mut times = Vec::new();
    for _ in 0..10 {
        let to = (wait_for_leader(&members).await + 1) % 3;
        let began = Instant::now();
        members.cluster(to).transfer_leader(&name_of(to), TIMEOUT).await.unwrap();
        propose_until_ok(&members, to, &Command::SetLevel { level: 0 }).await;
        times.push(began.elapsed());
    }
    println!("leadership handed over and used after {}", format_times(&times));
    times.sort();
    assert!(times[times.len() / 2] < Duration::from_millis(150), "{}", format_times(&times));
    members.stop_all().await;
}

/// A restarted node must catch up quickly, because other nodes start releasing shards to it as soon as its
/// join is committed.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_restarted_node_applies_its_join_without_waiting_for_the_leaders_backoff() {
    const SHORTEST_BACKOFF: Duration = Duration::from_millis(50);
    let _one = SERIAL.lock().await;
    let members = three_voters().await;
    let mut times = Vec::new();
    // A busy machine can only lengthen a round, so one quick round shows that the leader did not wait.
    while times.last().is_none_or(|time| *time >= SHORTEST_BACKOFF) {
        assert!(times.len() < 30, "{}", format_times(&times));
        let leader = wait_for_leader(&members).await;
        let restarted = (leader + 1) % 3;
        members.stop_member(restarted).await;
        for _ in 0..10 {
            propose_until_ok(&members, leader, &Command::SetLevel { level: 0 }).await;
        }
        members.start_member(restarted).await;
        let began = Instant::now();
        propose_until_ok(&members, restarted, &join_command(restarted, 100 + times.len() as u128)).await;
        times.push(began.elapsed());
    }
    println!("a restarted node joined after {}", format_times(&times));
    members.stop_all().await;
}

/// Kills the leader and triggers an early election. Returns the time until a proposal succeeds.
async fn measure_early_election(members: &Members) -> Duration {
    let leader = wait_for_leader(members).await;
    let others: Vec<Cluster> = (0..3).filter(|at| *at != leader).map(|at| members.cluster(at)).collect();
    let began = Instant::now();
    members.stop_member(leader).await;
    for other in &others {
        other.elect_now().await;
    }
    propose_until_ok(members, (leader + 1) % 3, &Command::SetLevel { level: 0 }).await;
    let gap = began.elapsed();
    members.start_member(leader).await;
    wait_for_same_map(members).await;
    gap
}

#[tokio::test(flavor = "multi_thread", worker_threads = 4)]
async fn an_early_election_does_not_wait_for_the_lease() {
    let _one = SERIAL.lock().await;
    let members = three_voters().await;
    let mut times = Vec::new();
    for _ in 0..7 {
        times.push(measure_early_election(&members).await);
    }
    println!("leader killed and election hurried, the new leader responded after {}", format_times(&times));
    times.sort();
    assert!(times[times.len() / 2] < Duration::from_millis(300), "{}", format_times(&times));
    members.stop_all().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 4)]
async fn an_unnecessary_election_loses_no_proposal() {
    let members = three_voters().await;
    for round in 0..10 {
        let follower = (wait_for_leader(&members).await + 1) % 3;
        members.cluster(follower).elect_now().await;
        let answer =
            propose_until_ok(&members, round % 3, &join_command(round % 3, 1000 + round as u128)).await;
        let Outcome::Joined(incarnation) = answer else { panic!("{answer:?}") };
        let view = wait_for_same_map(&members).await;
        assert_eq!(view.map.state(incarnation), Some(State::Up));
    }
    members.stop_all().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn any_node_but_the_last_voter_can_be_removed() {
    let members = three_voters().await;
    let leader = wait_for_leader(&members).await;
    let (stays, goes) = ((leader + 1) % 3, leader);
    members.cluster(stays).remove(&name_of(goes), TIMEOUT).await.unwrap();
    members
        .wait_until("the old leader is removed", || members.cluster(stays).status().voters.len() == 2)
        .await;
    members.stop_member(goes).await;
    let last = (0..3).find(|at| *at != goes && *at != stays).unwrap();
    members.cluster(stays).remove(&name_of(last), TIMEOUT).await.unwrap();
    let refused = members.cluster(stays).remove(&name_of(stays), TIMEOUT).await;
    assert!(matches!(refused, Err(MembershipError::Rejected(_))), "{refused:?}");
    propose_until_ok(&members, stays, &join_command(stays, 77)).await;
    members.stop_all().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_second_bootstrap_and_members_of_another_cluster_are_rejected() {
    let network = Network::default();
    let first = Members::new(TransportKind::Local(network.clone()), 1).bootstrapped(16).await;
    let again = first.cluster(0).bootstrap(8, 16, TIMEOUT).await;
    assert!(matches!(
        again,
        Err(BootstrapError::AlreadyMember | BootstrapError::Propose(ProposeError::Rejected(_)))
    ));
    let other = Members::new(TransportKind::Local(network), 2).numbered_from(1).bootstrapped_alone(16).await;
    let soon = Duration::from_millis(500);
    let refused = first.cluster(0).join(&[other.peer(0)], soon).await;
    assert!(matches!(refused, Err(JoinError::NobodyAnswered(_) | JoinError::OtherCluster)), "{refused:?}");
    assert_eq!(other.cluster(0).status().learners.len(), 0);
    first.cluster(0).join(&[], TIMEOUT).await.unwrap();
    first.cluster(0).join(&[first.peer(0)], TIMEOUT).await.unwrap();
    first.stop_all().await;
    other.stop_all().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn without_a_leader_proposals_are_not_sent_and_their_number_is_bounded() {
    let members = local(1);
    members.start_member(0).await;
    let cluster = members.cluster(0);
    let many = 0..holdfast_cluster::limits::PENDING_PROPOSALS_MAX + 3;
    let soon = Duration::from_millis(200);
    let outcomes =
        futures_util::future::join_all(many.map(|_| cluster.propose(join_command(0, 1), soon))).await;
    let count = |error| outcomes.iter().filter(|outcome| **outcome == Err(error)).count();
    assert_eq!(count(ProposeError::Busy), 3);
    assert_eq!(count(ProposeError::NoLeader), holdfast_cluster::limits::PENDING_PROPOSALS_MAX);
    assert_eq!(cluster.status().proposals_busy, 3);
    members.stop_all().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_proposal_to_an_isolated_leader_has_an_unknown_outcome() {
    let members = three_voters().await;
    let leader = wait_for_leader(&members).await;
    members.isolate(leader);
    let nonce = 555;
    let soon = Duration::from_millis(100);
    let outcome = members.cluster(leader).propose(join_command(leader, nonce), soon).await;
    assert_eq!(outcome, Err(ProposeError::Unknown));
    let other = (leader + 1) % 3;
    let Outcome::Joined(first) = propose_until_ok(&members, other, &join_command(leader, nonce)).await else {
        panic!()
    };
    members.heal();
    let Outcome::Joined(second) = propose_until_ok(&members, leader, &join_command(leader, nonce)).await
    else {
        panic!()
    };
    assert_eq!(first, second);
    members.stop_all().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 4)]
async fn a_slow_network_loses_no_proposal() {
    let _one = SERIAL.lock().await;
    let network = Network::default();
    let members =
        Members::new(TransportKind::Local(network.clone()), 3).bootstrapped(16).await.all_voters().await;
    join_all_members(&members).await;
    let term = members.cluster(0).status().term;
    network.set_delay(Duration::from_millis(8));
    holdfast_cluster::contract::linearizable_without_faults(&members).await;
    assert_eq!(members.cluster(0).status().term, term, "the link delay caused an election");
    members.stop_all().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_disk_failure_stops_the_member_and_is_reported() {
    let members = local(1).bootstrapped_alone(16).await;
    let cluster = members.cluster(0);
    assert_eq!(cluster.status().fatal_error, None);
    std::fs::remove_dir_all(members.dir(0)).unwrap();
    // Writes to the open segment still succeed; the failure comes at the next rollover.
    let mut nonce = 0;
    while cluster.status().fatal_error.is_none() {
        nonce += 1;
        assert!(nonce < 5000, "{:?}", cluster.status());
        let outcome = cluster.propose(large_join(nonce), Duration::from_millis(200)).await;
        assert!(matches!(outcome, Ok(Outcome::Joined(_)) | Err(ProposeError::Unknown)), "{outcome:?}");
    }
    let soon = Duration::from_millis(50);
    assert!(cluster.propose(large_join(0), soon).await.is_err());
    members.stop_all().await;
}

/// A join that fills the log quickly.
fn large_join(nonce: u128) -> Command {
    let Command::Join(mut join) = join_command(0, nonce) else {
        unreachable!("`join_of` always returns a join")
    };
    let wide = |at| (format!("door{at}"), "x".repeat(250));
    join.addresses.listeners = (0..8).map(wide).collect();
    Command::Join(join)
}

#[tokio::test(flavor = "multi_thread", worker_threads = 4)]
async fn a_member_that_receives_nothing_does_not_disrupt_the_leader() {
    let members = three_voters().await;
    let leader = wait_for_leader(&members).await;
    let (deaf, other) = ((leader + 1) % 3, (leader + 2) % 3);
    let term = members.cluster(leader).status().term;
    members.drop_one_way(deaf);
    // Keep proposing until the member that receives nothing has had several election timeouts.
    let began = Instant::now();
    let mut nonce = 0;
    while began.elapsed() < Duration::from_millis(1500) {
        nonce += 1;
        propose_until_ok(&members, other, &join_command(other, nonce)).await;
    }
    assert_eq!(members.cluster(leader).status().term, term);
    members.heal();
    wait_for_same_map(&members).await;
    assert_eq!(members.cluster(leader).status().term, term);
    members.stop_all().await;
}
