//! Tests that the supervisors' overview on every node has the conversations of all nodes, even after a
//! takeover.

use std::time::Duration;

use holdfast_shard_api::overview::{Overview, SessionFilter};

use super::super::harness::{expect_accepted, session};
use super::fleet::Member;
use super::{node_of, run_test, start_fleet};

async fn wait_for_overview(member: &Member, what: &str, condition: impl Fn(&Overview) -> bool) {
    let mut seen = member.router.watch_overview();
    let shown = async {
        while !condition(&seen.borrow_and_update().overview) {
            seen.changed().await.expect("the node must be running");
        }
    };
    let in_time = tokio::time::timeout(Duration::from_secs(10), shown).await;
    assert!(in_time.is_ok(), "{} does not show {what}: {:?}", member.name, seen.borrow().overview);
}

#[test]
fn every_node_lists_all_waiting_customers_before_and_after_a_takeover() {
    run_test(async {
        let (fleet, store, members) = start_fleet(&["a", "b", "c"]).await;
        let ids: Vec<_> = (0..12).map(session).collect();
        for id in &ids {
            expect_accepted(&node_of(&members[0], &store).create(*id).await);
        }
        let all = |overview: &Overview| {
            let waiting = overview.queues.values().map(|queue| queue.count).sum::<u32>();
            let is_there = |id: &holdfast_base::types::SessionId| {
                overview.sessions.iter().any(|line| line.id == *id && line.waiting_since.is_some())
            };
            overview.silent_shards.is_empty() && waiting == 12 && ids.iter().all(is_there)
        };
        for member in &members {
            wait_for_overview(member, "all waiting customers", all).await;
        }
        let all_lines = members[0].router.watch_overview().borrow().overview.sessions.clone();
        let (units, last) = (vec![all_lines[0].unit.clone()], &all_lines[3]);
        let after_time = last.waiting_since;
        let after_session = Some(last.id);
        let filter = SessionFilter { limit: 5, units, after_time, after_session, ..SessionFilter::default() };
        assert_eq!(SessionFilter::decode(&filter.encode()).ok().as_ref(), Some(&filter));
        assert_eq!(members[1].router.live_sessions(filter).await.sessions, all_lines[4..9]);
        members[2].kill();
        fleet.evict("c");
        wait_for_overview(&members[0], "all waiting customers after a takeover", all).await;
    });
}

#[test]
fn no_node_shows_an_older_overview_once_the_lists_are_forgotten() {
    run_test(async {
        let (_fleet, store, members) = start_fleet(&["a", "b", "c"]).await;
        let seen = members[1].router.watch_overview();
        for id in (0..12).map(session) {
            expect_accepted(&node_of(&members[0], &store).create(id).await);
            members[0].router.journals().invalidate_lists().await;
            assert!(seen.borrow().overview.sessions.iter().any(|line| line.id == id));
        }
    });
}
