//! Tests of a shard's active list (the stored list of its active journals), with real workers. Reads of the
//! list must skip the tombstones of deleted rows, and the list must contain exactly the open sessions.
//! A read starts at the list's mark, a stored position that the owner advances past the tombstones.

use std::collections::BTreeSet;

use futures_util::future::join_all;
use holdfast_base::types::{JournalId, SessionId};
use holdfast_domain::session::input::Act;
use holdfast_shard_api::place;
use holdfast_store::reading;
use holdfast_store::rows::embedded::disk::Disk;

use super::harness::{Clock, Node, SHARDS, accepted, customer, live, session};

/// Reads a shard's active list, and returns the list together with its session ids.
pub(super) async fn listed((node, shard): (&Node, u16)) -> (reading::Active, BTreeSet<SessionId>) {
    let active = reading::active(&*node.store, shard).await.unwrap();
    let ids = active.rows.iter().filter_map(|(_, id)| match id {
        JournalId::Session(id) => Some(*id),
        JournalId::Agent(..) => None,
    });
    let ids = ids.collect();
    (active, ids)
}

/// Creates and closes these sessions.
pub(super) async fn pass_through(node: &Node, many: &[SessionId]) {
    // More at once would overload a slow machine.
    for some in many.chunks(50) {
        join_all(some.iter().map(async |id| accepted(&node.create(*id).await))).await;
    }
    let close = async |id| accepted(&node.ask(&customer(), id, ("bye", None, Act::Close)).await);
    for some in many.chunks(50) {
        join_all(some.iter().map(|id| close(*id))).await;
    }
}

/// Waits up to ten seconds until the list satisfies a condition.
pub(super) async fn until(of: (&Node, u16), is: impl Fn(&reading::Active, &BTreeSet<SessionId>) -> bool) {
    let now = || holdfast_runtime::SystemRuntime::start().now().0;
    let deadline = now() + 10_000;
    loop {
        let (active, ids) = listed(of).await;
        if is(&active, &ids) {
            return;
        }
        assert!(now() < deadline, "the active list never met the condition: {active:?}");
        tokio::task::yield_now().await;
    }
}

#[test]
fn a_read_of_the_list_skips_ended_sessions_and_returns_the_open_ones() {
    let clock = Clock::new();
    let disk = Disk::new();
    let mut ids = (1..).map(session).filter(|id| place::shard_of_session(*id, SHARDS) == 0);
    let mut some = |count| ids.by_ref().take(count).collect::<Vec<_>>();
    let many = [some(300), some(300), some(100), some(100)];
    let living = some(5);
    let alive: BTreeSet<_> = living.iter().copied().collect();
    live(async {
        let node = Node::start(&disk, &clock).await.unwrap();
        for many in &many {
            pass_through(&node, many).await;
        }
        until((&node, 0), |active, ids| ids.is_empty() && active.mark.k > 500).await;
        for id in &living {
            accepted(&node.create(*id).await);
        }
    });
    disk.kill();
    // The list is sorted by epoch, so the previous owner's rows for the open sessions come first. The mark
    // cannot advance past those rows. When other sessions end, the new owner rewrites the old rows with its
    // own epoch, and so moves them to the end of the list.
    live(async {
        let node = Node::start(&disk, &clock).await.unwrap();
        until((&node, 0), |active, ids| *ids == alive && active.mark.epoch.generation() == 1).await;
        pass_through(&node, &some(20)).await;
        let anew =
            |active: &reading::Active| active.rows.iter().all(|(place, _)| place.epoch.generation() == 2);
        until((&node, 0), |active, ids| *ids == alive && anew(active)).await;
    });
    disk.kill();
    live(async {
        let node = Node::start(&disk, &clock).await.unwrap();
        for id in &living {
            accepted(&node.say(&customer(), *id, ("m", None, "still here")).await);
        }
        assert_eq!(listed((&node, 0)).await.1, alive);
    });
}
