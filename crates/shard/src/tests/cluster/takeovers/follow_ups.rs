//! Tests the "Needs follow-up" list while shard owners crash.

use std::collections::BTreeSet;

use futures_util::future::{join, join_all};
use holdfast_base::types::SessionId;
use holdfast_domain::session::event::{EventKind, FollowUpResolved};
use holdfast_domain::session::input::Act;
use holdfast_shard_api::RequestError;
use holdfast_shard_api::parking::Paging;

use super::super::super::delivery::wait_until;
use super::super::super::harness::{Node, auditor, customer, expect_accepted, session};
use super::super::{node_of, run_test, start_fleet};

async fn wait_for_follow_ups(node: &Node, expected: &BTreeSet<SessionId>) {
    wait_until("the follow-ups", async || {
        node.router.invalidate_follow_ups("demo");
        let count = node.router.follow_up_count(auditor().units).await.unwrap();
        let page = node.router.follow_ups(auditor().units, Paging { limit: 50, cursor: None }).await.unwrap();
        let mut listed: Vec<_> = page.heads.iter().map(|(id, _)| *id).collect();
        listed.sort();
        listed.iter().eq(expected) && count as usize == expected.len()
    })
    .await;
}

async fn resolve(node: &Node, id: SessionId, key: &str, resolved: FollowUpResolved) {
    loop {
        match node.submit(&auditor(), id, (key, None, Act::ResolveFollowUp(resolved))).await {
            Ok(_) => return,
            Err(RequestError::Unknown | RequestError::Busy { .. }) => {}
            Err(error) => panic!("{key}: {error}"),
        }
    }
}

#[test]
fn a_follow_up_outlives_its_owners_and_is_resolved_once() {
    run_test(async {
        let (fleet, store, members) = start_fleet(&["a", "b", "c", "d"]).await;
        let [first, second] = [0, 1].map(|member| node_of(&members[member], &store));
        let owned_by =
            |name| (0..1_000).map(session).filter(|id| fleet.is_owner(name, *id)).take(4).collect();
        let owned: [Vec<SessionId>; 2] = ["c", "d"].map(owned_by);
        let mut open = BTreeSet::new();
        for id in owned.concat() {
            wait_for_follow_ups(&first, &open).await;
            expect_accepted(&first.create(id).await);
            expect_accepted(&first.send_text(&customer(), id, ("m", None, "Where is my parcel?")).await);
            expect_accepted(&first.submit(&auditor(), id, ("close", None, Act::Close)).await);
            open.insert(id);
        }
        // The owner may not have listed or archived the last conversation yet.
        members[3].kill();
        fleet.evict("d");
        wait_for_follow_ups(&second, &open).await;

        // Two nodes race to resolve each entry, and another owner crashes as soon as one is resolved.
        let race = async |(id, replied_in): (&SessionId, Option<SessionId>)| {
            let resolved = FollowUpResolved { replied_in, is_other_thread: false };
            join(resolve(&first, *id, "one", resolved), resolve(&second, *id, "two", resolved)).await;
        };
        let races = || join_all(open.iter().zip([None, Some(session(1_000))].into_iter().cycle()).map(&race));
        let resolutions = async |id: SessionId| {
            let events = second.events(id).await.unwrap();
            events.iter().filter(|event| matches!(event.kind, EventKind::FollowUpResolved(_))).count()
        };
        let crash = async {
            wait_until("a resolution", async || resolutions(owned[0][0]).await > 0).await;
            members[2].kill();
            fleet.evict("c");
        };
        join(races(), crash).await;
        races().await;
        for node in [&first, &second] {
            wait_for_follow_ups(node, &BTreeSet::new()).await;
        }
        assert_eq!(join_all(open.iter().map(|id| resolutions(*id))).await, [1; 8]);
    });
}
