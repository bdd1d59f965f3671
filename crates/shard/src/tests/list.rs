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

use super::harness::{Clock, Node, SHARDS, customer, expect_accepted, run_process, session};

pub(super) async fn read_active_list(node: &Node, shard: u16) -> (reading::ActiveRows, BTreeSet<SessionId>) {
    let active = reading::active_list(&*node.store, shard).await.unwrap();
    let ids = active.rows.iter().filter_map(|(_, id)| match id {
        JournalId::Session(id) => Some(*id),
        JournalId::Agent(..) => None,
    });
    let ids = ids.collect();
    (active, ids)
}

pub(super) async fn create_and_close(node: &Node, sessions: &[SessionId]) {
    // More at once would overload a slow machine.
    for chunk in sessions.chunks(50) {
        join_all(chunk.iter().map(async |id| expect_accepted(&node.create(*id).await))).await;
    }
    let close = async |id| expect_accepted(&node.submit(&customer(), id, ("bye", None, Act::Close)).await);
    for chunk in sessions.chunks(50) {
        join_all(chunk.iter().map(|id| close(*id))).await;
    }
}

pub(super) async fn wait_for_list(
    node: &Node,
    shard: u16,
    condition: impl Fn(&reading::ActiveRows, &BTreeSet<SessionId>) -> bool,
) {
    let now = || holdfast_runtime::SystemRuntime::start().now().0;
    let deadline = now() + 10_000;
    loop {
        let (active, ids) = read_active_list(node, shard).await;
        if condition(&active, &ids) {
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
    let mut chunk = |count| ids.by_ref().take(count).collect::<Vec<_>>();
    let sessions = [chunk(300), chunk(300), chunk(100), chunk(100)];
    let living = chunk(5);
    let alive: BTreeSet<_> = living.iter().copied().collect();
    run_process(async {
        let node = Node::start(&disk, &clock).await.unwrap();
        for sessions in &sessions {
            create_and_close(&node, sessions).await;
        }
        wait_for_list(&node, 0, |active, ids| ids.is_empty() && active.mark.counter > 500).await;
        for id in &living {
            expect_accepted(&node.create(*id).await);
        }
    });
    disk.kill();
    // The list is sorted by epoch, so the previous owner's rows for the open sessions come first. The mark
    // cannot advance past those rows. When other sessions end, the new owner rewrites the old rows with its
    // own epoch, and so moves them to the end of the list.
    run_process(async {
        let node = Node::start(&disk, &clock).await.unwrap();
        wait_for_list(&node, 0, |active, ids| *ids == alive && active.mark.epoch.generation() == 1).await;
        create_and_close(&node, &chunk(20)).await;
        let anew =
            |active: &reading::ActiveRows| active.rows.iter().all(|(place, _)| place.epoch.generation() == 2);
        wait_for_list(&node, 0, |active, ids| *ids == alive && anew(active)).await;
    });
    disk.kill();
    run_process(async {
        let node = Node::start(&disk, &clock).await.unwrap();
        for id in &living {
            expect_accepted(&node.send_text(&customer(), *id, ("m", None, "still here")).await);
        }
        assert_eq!(read_active_list(&node, 0).await.1, alive);
    });
}
