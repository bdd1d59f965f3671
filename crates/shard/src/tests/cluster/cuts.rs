//! Tests of nodes that are cut off from the store, or from the other nodes.

use holdfast_base::limits;

use super::super::harness::{expect_accepted, session};
use super::fleet::Member;
use super::{AckedMessages, is_balanced, node_of, run_test, send_through_all, start_fleet};

const SESSIONS: u64 = 12;

/// Milliseconds until a node has detected that the store does not respond, and has asked the other nodes
/// whether they can reach the store.
const fn detection_time_ms() -> u64 {
    limits::IDLE_FENCE_CHECK_MS + limits::STORE_PEER_PROBE_AFTER_MS + limits::STORE_PEER_PROBE_TIMEOUT_MS
}

async fn hang_store_except_first(members: &[Member]) {
    members.iter().for_each(|member| member.store_link().set_partitioned(true));
    members[0].sleep_ms(2 * detection_time_ms()).await;
    members[0].store_link().set_partitioned(false);
}

#[test]
fn an_owner_cut_off_from_the_store_gives_up_its_shards() {
    run_test(async {
        let (fleet, store, members) = start_fleet(&["a", "b"]).await;
        let sessions: Vec<_> = (0..SESSIONS).map(session).collect();
        for id in &sessions {
            expect_accepted(&node_of(&members[0], &store).create(*id).await);
        }
        let acked = AckedMessages::default();
        let cutting = async {
            acked.wait_for_more(200).await;
            members[1].store_link().set_partitioned(true);
            fleet.wait_for_counts(|shares| shares.get("a") == Some(&16)).await;
            acked.wait_for_more(200).await;
            assert!(*members[1].isolated().borrow(), "b must send its clients elsewhere");
            members[1].store_link().set_partitioned(false);
        };
        send_through_all(&members, &store, &sessions, 60, &acked, cutting).await;
        acked.assert_stored_once(&node_of(&members[0], &store), &sessions).await;
        fleet.wait_for_counts(|shares| shares.len() == 2 && is_balanced(shares)).await;
        assert!(!*members[1].isolated().borrow());
    });
}

#[test]
fn nodes_keep_their_shards_when_the_store_is_down_for_all_of_them() {
    run_test(async {
        let (fleet, store, members) = start_fleet(&["a", "b"]).await;
        expect_accepted(&node_of(&members[0], &store).create(session(1)).await);
        members.iter().for_each(|member| member.store_link().set_partitioned(true));
        members[0].sleep_ms(2 * detection_time_ms()).await;
        assert_eq!(fleet.shard_counts().len(), 2, "both nodes must keep their shards");
        assert_eq!(fleet.incarnation_count(), 2, "expected no new incarnation");
        members.iter().for_each(|member| member.store_link().set_partitioned(false));
        expect_accepted(&node_of(&members[1], &store).create(session(2)).await);
    });
}

#[test]
fn a_brief_store_hang_ends_no_incarnation() {
    run_test(async {
        let (fleet, store, members) = start_fleet(&["a", "b"]).await;
        expect_accepted(&node_of(&members[0], &store).create(session(1)).await);
        for hang in (450..1_300).step_by(100) {
            members.iter().for_each(|member| member.store_link().set_partitioned(true));
            members[0].sleep_ms(hang).await;
            for member in &members {
                member.store_link().set_partitioned(false);
                members[0].sleep_ms(20).await;
            }
            members[0].sleep_ms(detection_time_ms()).await;
            assert_eq!((fleet.shard_counts().len(), fleet.incarnation_count()), (2, 2), "after {hang} ms");
        }
    });
}

#[test]
fn a_node_that_reconnects_to_the_store_slightly_later_keeps_its_incarnation() {
    run_test(async {
        let (fleet, store, members) = start_fleet(&["a", "b"]).await;
        expect_accepted(&node_of(&members[0], &store).create(session(1)).await);
        hang_store_except_first(&members).await;
        members[0].sleep_ms(detection_time_ms()).await;
        assert_eq!(
            (fleet.shard_counts().len(), fleet.incarnation_count()),
            (2, 2),
            "b must get time to reconnect"
        );
        members[1].store_link().set_partitioned(false);
        members[0].sleep_ms(2 * detection_time_ms()).await;
        assert_eq!((fleet.shard_counts().len(), fleet.incarnation_count()), (2, 2));
        members[1].store_link().set_partitioned(true);
        fleet.wait_for_counts(|shares| shares.get("a") == Some(&16)).await;
    });
}

#[test]
fn a_node_gives_up_its_shards_if_the_store_returns_only_for_others() {
    run_test(async {
        let (fleet, _store, members) = start_fleet(&["a", "b"]).await;
        hang_store_except_first(&members).await;
        fleet.wait_for_counts(|shares| shares.get("a") == Some(&16)).await;
    });
}

#[test]
fn an_evicted_node_rejoins_only_when_the_store_responds() {
    run_test(async {
        let (fleet, _store, members) = start_fleet(&["a", "b"]).await;
        members.iter().for_each(|member| member.store_link().set_partitioned(true));
        members[0].sleep_ms(detection_time_ms()).await;
        fleet.evict("b");
        members[0].store_link().set_partitioned(false);
        members[0].sleep_ms(3 * detection_time_ms()).await;
        members[1].store_link().set_partitioned(false);
        fleet.wait_for_counts(|shares| shares.len() == 2 && is_balanced(shares)).await;
        assert_eq!(fleet.incarnation_count(), 3, "b must rejoin only once, after it reaches the store again");
    });
}

#[test]
fn an_evicted_node_without_peers_is_isolated_until_it_rejoins() {
    run_test(async {
        let (fleet, _store, members) = start_fleet(&["a", "b"]).await;
        let mut isolated = members[1].isolated();
        members[1].set_partitioned(true);
        fleet.evict("b");
        isolated.wait_for(|isolated| *isolated).await.expect("the node must be running");
        members[1].set_partitioned(false);
        isolated.wait_for(|isolated| !isolated).await.expect("the node must be running");
        fleet.wait_for_counts(|shares| shares.len() == 2 && is_balanced(shares)).await;
        assert!(!*members[0].isolated().borrow());
    });
}
