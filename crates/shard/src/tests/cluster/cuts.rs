//! Tests of nodes that are cut off from the store, or from the other nodes.

use holdfast_base::limits;

use super::super::harness::{accepted, session};
use super::fleet::Member;
use super::{Acked, even, fleet, node, play, talk_everywhere};

const SESSIONS: u64 = 12;

/// Milliseconds until a node has detected that the store does not respond, and has asked the other nodes
/// whether they can reach the store.
const fn detection_time() -> u64 {
    limits::IDLE_FENCE_CHECK_MS + limits::STORE_SILENT + limits::STORE_ASKED
}

/// Makes the store hang for all nodes, and then reconnects only the first node.
async fn recover_for_first_node(members: &[Member]) {
    members.iter().for_each(|member| member.store_link().cut(true));
    members[0].pass(2 * detection_time()).await;
    members[0].store_link().cut(false);
}

#[test]
fn an_owner_cut_off_from_the_store_gives_up_its_shards() {
    play(async {
        let (fleet, store, members) = fleet(&["a", "b"]).await;
        let sessions: Vec<_> = (0..SESSIONS).map(session).collect();
        for id in &sessions {
            accepted(&node(&members[0], &store).create(*id).await);
        }
        let acked = Acked::default();
        let cutting = async {
            acked.grows_by(200).await;
            members[1].store_link().cut(true);
            fleet.until(|shares| shares.get("a") == Some(&16)).await;
            acked.grows_by(200).await;
            assert!(*members[1].isolated().borrow(), "b must send its clients elsewhere");
            members[1].store_link().cut(false);
        };
        talk_everywhere(&members, &store, &sessions, 60, &acked, cutting).await;
        acked.holds(&node(&members[0], &store), &sessions).await;
        fleet.until(|shares| shares.len() == 2 && even(shares)).await;
        assert!(!*members[1].isolated().borrow());
    });
}

#[test]
fn nodes_keep_their_shards_when_the_store_is_down_for_all_of_them() {
    play(async {
        let (fleet, store, members) = fleet(&["a", "b"]).await;
        accepted(&node(&members[0], &store).create(session(1)).await);
        members.iter().for_each(|member| member.store_link().cut(true));
        members[0].pass(2 * detection_time()).await;
        assert_eq!(fleet.shares().len(), 2, "both nodes must keep their shards");
        assert_eq!(fleet.incarnation_count(), 2, "expected no new incarnation");
        members.iter().for_each(|member| member.store_link().cut(false));
        accepted(&node(&members[1], &store).create(session(2)).await);
    });
}

#[test]
fn a_brief_store_hang_ends_no_incarnation() {
    play(async {
        let (fleet, store, members) = fleet(&["a", "b"]).await;
        accepted(&node(&members[0], &store).create(session(1)).await);
        for hang in (450..1_300).step_by(100) {
            members.iter().for_each(|member| member.store_link().cut(true));
            members[0].pass(hang).await;
            for member in &members {
                member.store_link().cut(false);
                members[0].pass(20).await;
            }
            members[0].pass(detection_time()).await;
            assert_eq!((fleet.shares().len(), fleet.incarnation_count()), (2, 2), "after {hang} ms");
        }
    });
}

#[test]
fn a_node_that_reconnects_to_the_store_slightly_later_keeps_its_incarnation() {
    play(async {
        let (fleet, store, members) = fleet(&["a", "b"]).await;
        accepted(&node(&members[0], &store).create(session(1)).await);
        recover_for_first_node(&members).await;
        members[0].pass(detection_time()).await;
        assert_eq!((fleet.shares().len(), fleet.incarnation_count()), (2, 2), "b must get time to reconnect");
        members[1].store_link().cut(false);
        members[0].pass(2 * detection_time()).await;
        assert_eq!((fleet.shares().len(), fleet.incarnation_count()), (2, 2));
        members[1].store_link().cut(true);
        fleet.until(|shares| shares.get("a") == Some(&16)).await;
    });
}

#[test]
fn a_node_gives_up_its_shards_if_the_store_returns_only_for_others() {
    play(async {
        let (fleet, _store, members) = fleet(&["a", "b"]).await;
        recover_for_first_node(&members).await;
        fleet.until(|shares| shares.get("a") == Some(&16)).await;
    });
}

#[test]
fn an_evicted_node_rejoins_only_when_the_store_responds() {
    play(async {
        let (fleet, _store, members) = fleet(&["a", "b"]).await;
        members.iter().for_each(|member| member.store_link().cut(true));
        members[0].pass(detection_time()).await;
        fleet.evict("b");
        members[0].store_link().cut(false);
        members[0].pass(3 * detection_time()).await;
        members[1].store_link().cut(false);
        fleet.until(|shares| shares.len() == 2 && even(shares)).await;
        assert_eq!(fleet.incarnation_count(), 3, "b must rejoin only once, after it reaches the store again");
    });
}

#[test]
fn an_evicted_node_without_peers_is_isolated_until_it_rejoins() {
    play(async {
        let (fleet, _store, members) = fleet(&["a", "b"]).await;
        let mut isolated = members[1].isolated();
        members[1].cut(true);
        fleet.evict("b");
        isolated.wait_for(|isolated| *isolated).await.expect("the node must be running");
        members[1].cut(false);
        isolated.wait_for(|isolated| !isolated).await.expect("the node must be running");
        fleet.until(|shares| shares.len() == 2 && even(shares)).await;
        assert!(!*members[0].isolated().borrow());
    });
}
