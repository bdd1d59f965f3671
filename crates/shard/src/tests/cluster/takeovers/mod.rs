//! Tests of owners that are killed, cut off or drained while clients send messages.

mod contacts;
mod deliveries;
mod follow_ups;

use std::collections::BTreeMap;

use futures_util::future::{join, join_all};

use super::super::harness::{expect_accepted, session};
use super::{AckedMessages, is_balanced, node_of, run_test, send_messages, send_through_all, start_fleet};

const SESSIONS: u64 = 12;

#[test]
fn every_node_reaches_every_session() {
    run_test(async {
        let (_fleet, store, members) = start_fleet(&["a", "b", "c"]).await;
        for number in 0..SESSIONS {
            let id = session(number);
            let [first, second, third] = [0, 1, 2].map(|member| node_of(&members[member], &store));
            expect_accepted(&first.create(id).await);
            let sent = second.send_text(&super::harness::customer(), id, ("m", None, "hello")).await;
            let again = third.send_text(&super::harness::customer(), id, ("m", None, "hello")).await;
            let (seq, repeated) = expect_accepted(&sent);
            let (same, known) = expect_accepted(&again);
            assert_eq!((repeated, known, seq), (false, true, same), "another node must detect the retry");
            assert_eq!(first.events(id).await, third.events(id).await);
        }
    });
}

#[test]
fn a_killed_owner_loses_no_acknowledged_message() {
    run_test(async {
        let (fleet, store, mut members) = start_fleet(&["a", "b", "c", "d"]).await;
        let sessions: Vec<_> = (0..SESSIONS).map(session).collect();
        for id in &sessions {
            expect_accepted(&node_of(&members[0], &store).create(*id).await);
        }
        let acked = AckedMessages::default();
        let mut from = 0;
        // Two owners are killed in turn while clients send through a surviving node.
        for victim in ["d", "c"] {
            let talking = sessions.iter().map(|id| {
                send_messages(members[0].router.clone(), store.clone(), *id, from, 40, acked.clone())
            });
            let dying = async {
                // Wait until 60 messages of this round are acknowledged.
                while acked.0.lock().len()
                    < usize::try_from(from * SESSIONS + 60).expect("the count must fit in usize")
                {
                    tokio::task::yield_now().await;
                }
                members.iter().find(|member| member.name == victim).expect("the node must exist").kill();
                fleet.evict(victim);
            };
            join(join_all(talking), dying).await;
            members.retain(|member| member.name != victim);
            from += 40;
        }
        acked.assert_stored_once(&node_of(&members[1], &store), &sessions).await;
    });
}

#[test]
fn an_isolated_owner_acknowledges_nothing_that_is_lost() {
    run_test(async {
        let (fleet, store, members) = start_fleet(&["a", "b"]).await;
        let sessions: Vec<_> = (0..SESSIONS).map(session).collect();
        for id in &sessions {
            expect_accepted(&node_of(&members[0], &store).create(*id).await);
        }
        let acked = AckedMessages::default();
        // Both nodes have clients. The node that is cut off from its peer can still reach the store.
        let cutting = async {
            acked.wait_for_more(200).await;
            members[1].set_partitioned(true);
            fleet.evict("b");
            fleet.wait_for_counts(|shares| shares.get("a") == Some(&16)).await;
            acked.wait_for_more(200).await;
            members[1].set_partitioned(false);
        };
        send_through_all(&members, &store, &sessions, 60, &acked, cutting).await;
        acked.assert_stored_once(&node_of(&members[0], &store), &sessions).await;
        fleet.wait_for_counts(|shares| shares.len() == 2 && is_balanced(shares)).await;
        assert!(!members[1].has_fatal_error(), "the node must rejoin without a fatal error");
    });
}

#[test]
fn a_join_and_a_drain_lose_no_message() {
    run_test(async {
        let (fleet, store, mut members) = start_fleet(&["a", "b", "c"]).await;
        let sessions: Vec<_> = (0..SESSIONS).map(session).collect();
        for id in &sessions {
            expect_accepted(&node_of(&members[0], &store).create(*id).await);
        }
        let acked = AckedMessages::default();
        let owners = || -> BTreeMap<u16, _> {
            (0..super::fleet::SHARDS).map(|shard| (shard, fleet.owner(shard))).collect()
        };
        let talking = sessions
            .iter()
            .map(|id| send_messages(members[0].router.clone(), store.clone(), *id, 0, 120, acked.clone()));
        let before = owners();
        let moving = async {
            let fourth = fleet.join("d").await;
            fleet.wait_for_counts(|shares| shares.len() == 4 && is_balanced(shares)).await;
            fourth
        };
        let (_, fourth) = join(join_all(talking), moving).await;
        let moved = owners().iter().filter(|(shard, owner)| before.get(*shard) != Some(*owner)).count();
        assert!(moved <= 4, "{moved} shards moved, more than the new node's share");
        let mut leaving = members.remove(1);
        let talking = sessions
            .iter()
            .map(|id| send_messages(members[0].router.clone(), store.clone(), *id, 120, 120, acked.clone()));
        join(join_all(talking), leaving.drain()).await;
        fleet.wait_for_counts(|shares| !shares.contains_key("b") && is_balanced(shares)).await;
        acked.assert_stored_once(&node_of(&fourth, &store), &sessions).await;
    });
}

/// A joining process evicts any process with the same node name, and the evicted process then rejoins. A
/// process that is evicted soon after joining, twice in a row, must wait before it rejoins. Without that
/// wait, the processes would evict each other in a tight loop.
#[test]
fn two_processes_with_the_same_name_back_off() {
    run_test(async {
        let (fleet, _store, members) = start_fleet(&["a", "b"]).await;
        let _other = fleet.join("b").await;
        let before = fleet.incarnation_count();
        members[0].sleep_ms(2_000).await;
        let incarnations = fleet.incarnation_count() - before;
        assert!(
            (1..20).contains(&incarnations),
            "expected 1 to 19 incarnations in two seconds, got {incarnations}"
        );
    });
}
