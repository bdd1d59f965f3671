//! Drains, handovers, isolation and the takeover log.

use std::sync::Arc;
use std::time::Duration;

use holdfast_base::limits::{self, CONCURRENT_HANDOVERS};
use holdfast_base::types::SessionId;
use holdfast_ownership::{Command, Reason, State};
use holdfast_shard_api::place;

use super::fixtures::{LocalLog, Node, SlowRecovery, shared_store, start_node, start_slow_node};
use crate::takeovers::{TakeoverEntry, TakeoverKind};
use crate::tests::harness::{self, SHARDS, expect_accepted, run_process, session};

async fn two_balanced_nodes(ownership_log: &Arc<LocalLog>) -> (Node, Node) {
    let store = shared_store();
    let one = start_node("one", ownership_log, &store).await;
    let owns = |name: &'static str, count: u16| {
        move |ownership_log: &LocalLog| ownership_log.shards(name).len() == usize::from(count)
    };
    ownership_log.wait_until("node one owns all shards", owns("one", SHARDS)).await;
    let two = start_node("two", ownership_log, &store).await;
    ownership_log.wait_until("node two owns half of the shards", owns("two", SHARDS / 2)).await;
    (one, two)
}

async fn create_in_each_shard(node: &Node, ownership_log: &LocalLog, name: &str) {
    let session_in = |shard: &holdfast_ownership::Shard| -> SessionId {
        let all = (1..10_000).map(session);
        let mut here = all.filter(|id| place::shard_of_session(*id, SHARDS) == shard.0);
        here.next().expect("some session id should map to this shard")
    };
    for id in ownership_log.shards(name).iter().map(session_in) {
        let asked = holdfast_domain::session::input::ActRequest {
            by: harness::customer().by,
            id: holdfast_base::types::MessageId("create".into()),
            known_seq: None,
            act: harness::create_act(),
        };
        expect_accepted(&node.router.act(harness::customer(), id, asked).await);
    }
}

async fn wait_for_takeover(
    node: &Node,
    what: &str,
    condition: impl Fn(&TakeoverEntry) -> bool,
) -> TakeoverEntry {
    let runtime = holdfast_runtime::SystemRuntime::start();
    let polling = async {
        loop {
            if let Some(entry) = node.takeover_log.entries().into_iter().find(&condition) {
                return entry;
            }
            runtime.sleep(Duration::from_millis(5)).await;
        }
    };
    let found = tokio::time::timeout(Duration::from_secs(10), polling).await;
    found.unwrap_or_else(|_| panic!("timed out waiting until {what}; {:?}", node.takeover_log.entries()))
}

#[test]
fn a_drained_node_hands_over_all_shards_and_returns_as_a_new_incarnation() {
    run_process(async {
        let ownership_log = LocalLog::new();
        let (one, two) = two_balanced_nodes(&ownership_log).await;
        let (drained, _) = ownership_log.incarnation_of("one").expect("the node should have joined");
        ownership_log.apply_command(&Command::Drain { incarnation: drained });
        ownership_log
            .wait_until("one is drained", |ownership_log| ownership_log.shards("one").is_empty())
            .await;
        assert_eq!(
            ownership_log.incarnation_of("one"),
            Some((drained, State::Draining)),
            "the drained node remains a member"
        );
        create_in_each_shard(&two, &ownership_log, "two").await;
        let entry = wait_for_takeover(&two, "the hand-over is acknowledged", |entry| {
            entry.kind == TakeoverKind::HandOver
                && entry.incarnation == drained
                && entry.phases.first_ack.is_some()
        });
        let entry = entry.await;
        assert!(entry.gained_shards >= 1 && entry.phases.lists_read.is_some(), "{entry:?}");

        ownership_log.apply_command(&Command::Evict { incarnation: drained, reason: Reason::Operator });
        let back = |ownership_log: &LocalLog| {
            let incarnation = ownership_log.incarnation_of("one");
            incarnation.is_some_and(|(incarnation, state)| incarnation != drained && state == State::Up)
                && ownership_log.shards("one").len() == usize::from(SHARDS / 2)
        };
        ownership_log.wait_until("node one owns half of the shards again", back).await;
        drop((one, two));
    });
}

#[test]
fn handovers_wait_for_the_next_owner_to_read_its_journals() {
    run_process(async {
        let ownership_log = LocalLog::new();
        let store = shared_store();
        let slow = SlowRecovery::new();
        let _one = start_slow_node("one", &ownership_log, &store, &slow).await;
        let all = |name: &'static str, count: usize| {
            move |ownership_log: &LocalLog| ownership_log.shards(name).len() == count
        };
        ownership_log.wait_until("node one owns all shards", all("one", usize::from(SHARDS))).await;
        let _two = start_node("two", &ownership_log, &store).await;
        ownership_log.wait_until("node two owns the first shards", all("two", CONCURRENT_HANDOVERS)).await;
        let (drained, _) = ownership_log.incarnation_of("one").expect("the node should have joined");
        ownership_log.apply_command(&Command::Drain { incarnation: drained });
        slow.release_all();
        ownership_log.wait_until("node two owns all shards", all("two", usize::from(SHARDS))).await;
        assert_eq!(slow.held_counts.lock().1, CONCURRENT_HANDOVERS);
    });
}

#[test]
fn a_drained_node_can_still_be_stopped() {
    run_process(async {
        let ownership_log = LocalLog::new();
        let (one, _two) = two_balanced_nodes(&ownership_log).await;
        let (drained, _) = ownership_log.incarnation_of("one").expect("the node should have joined");
        ownership_log.apply_command(&Command::Drain { incarnation: drained });
        one.cluster_node.stop(Duration::from_secs(10)).await;
        let ended =
            |ownership_log: &LocalLog| ownership_log.incarnation_of("one") == Some((drained, State::Gone));
        ownership_log.wait_until("the incarnation is evicted and fenced", ended).await;
        assert_eq!(ownership_log.shards("two").len(), usize::from(SHARDS));
    });
}

#[test]
fn a_takeover_is_logged_from_detection_to_acknowledgement() {
    run_process(async {
        let ownership_log = LocalLog::new();
        let (_one, two) = two_balanced_nodes(&ownership_log).await;
        let (lost, _) = ownership_log.incarnation_of("one").expect("the node should have joined");
        *ownership_log.fails_joins.lock() = true;
        two.takeover_log.record_suspicion(lost);
        ownership_log.apply_command(&Command::Evict { incarnation: lost, reason: Reason::Silent });
        let of =
            move |entry: &TakeoverEntry| entry.kind == TakeoverKind::Takeover && entry.incarnation == lost;
        wait_for_takeover(&two, "all journals are read", |entry| {
            of(entry) && entry.phases.lists_read.is_some()
        })
        .await;
        create_in_each_shard(&two, &ownership_log, "two").await;
        let done = |entry: &TakeoverEntry| of(entry) && entry.phases.first_ack.is_some();
        let entry = wait_for_takeover(&two, "the new owner acknowledges an event", done).await;
        assert_eq!((entry.former_owner.0.as_str(), entry.reason), ("one", Some(Reason::Silent)));
        assert!(entry.is_detected_here);
        assert_eq!((entry.moved_shards, entry.gained_shards), (2, 2));
        let phases: Vec<_> = entry.phases.completed().map(|(_, since)| since).collect();
        assert!(phases.len() == 4 && phases.is_sorted(), "{entry:?}");
    });
}

#[test]
fn an_evicted_node_without_peers_is_isolated_immediately() {
    run_process(async {
        let ownership_log = LocalLog::new();
        let (one, _two) = two_balanced_nodes(&ownership_log).await;
        let (lost, _) = ownership_log.incarnation_of("one").expect("the node should have joined");
        (*ownership_log.fails_joins.lock(), *ownership_log.lacks_quorum.lock()) = (true, true);
        ownership_log.apply_command(&Command::Evict { incarnation: lost, reason: Reason::Silent });
        let mut isolated = one.cluster_node.isolated.clone();
        // Shorter than the grace period of a node that still reaches its peers.
        let soon = Duration::from_millis(limits::REJOIN_GRACE_MS * 3 / 4);
        let notified = tokio::time::timeout(soon, isolated.wait_for(|isolated| *isolated)).await;
        assert!(notified.is_ok_and(|notified| notified.is_ok()));
        *ownership_log.fails_joins.lock() = false;
        assert!(isolated.wait_for(|isolated| !isolated).await.is_ok(), "rejoining should end the isolation");
    });
}
