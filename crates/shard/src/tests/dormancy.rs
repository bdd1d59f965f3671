//! Tests of sessions that become dormant and are loaded again, with and without a restart.

use holdfast_base::limits;
use holdfast_base::types::{JournalId, Seq, SessionId};
use holdfast_domain::agent::event::Stage;
use holdfast_domain::session::event::{EventKind, LeaveReason};
use holdfast_shard_api::place;
use holdfast_store::reading;
use holdfast_store::rows::Rows;
use holdfast_store::rows::embedded::disk::Disk;

use super::harness::{
    Clock, Node, SHARDS, auditor, center_with_agents, customer, expect_accepted, run_process, session, staff,
};

async fn until_dormant(node: &Node, clock: &Clock, id: SessionId) {
    let store: &dyn Rows = &*node.store;
    // Advance far enough for the session to become dormant, but not so far that an absent party is removed.
    clock.advance(limits::DORMANT_AFTER_MS + 1_000);
    let asked = real_now_ms();
    let shard = place::shard_of_session(id, SHARDS);
    loop {
        assert!(real_now_ms() < asked + 10_000, "the session did not become dormant");
        let active = reading::active_list(store, shard).await.unwrap();
        if active.rows.iter().all(|(_, listed)| *listed != JournalId::Session(id)) {
            return;
        }
    }
}

#[test]
fn a_dormant_session_responds_immediately_after_a_restart() {
    let clock = Clock::new();
    let disk = Disk::new();
    let id = session(1);
    let first_seq = run_process(async {
        let node = Node::start(&disk, &clock).await.unwrap();
        expect_accepted(&node.create(id).await);
        node.accept_offer("ann", id).await;
        let (first_seq, _) = expect_accepted(&node.send_text(&customer(), id, ("m1", None, "first")).await);
        until_dormant(&node, &clock, id).await;
        // The session wakes and becomes dormant again. The owner is unchanged, so waking needs no second
        // claim.
        assert_eq!(
            expect_accepted(&node.send_text(&customer(), id, ("m1", None, "first")).await),
            (first_seq, true)
        );
        until_dormant(&node, &clock, id).await;
        first_seq
    });
    disk.kill();
    run_process(async {
        let node = Node::start(&disk, &clock).await.unwrap();
        let before = real_now_ms();
        assert_eq!(
            expect_accepted(&node.send_text(&customer(), id, ("m1", None, "first")).await),
            (first_seq, true)
        );
        let waited = real_now_ms() - before;
        assert!(waited < 1_000, "expected a response within a second, but waited {waited} ms");
        expect_accepted(&node.send_text(&staff("ann"), id, ("a1", None, "still here")).await);
        let events = node.events(id).await.unwrap();
        let summary = node.router.summary(auditor(), id).await.unwrap();
        assert_eq!(events.last().map(|event| event.seq), Some(summary.seq));
    });
}

/// Starts a node with a dormant chat whose customer and agent were last seen 31 seconds ago.
async fn start_with_abandoned_chat(clock: &std::sync::Arc<Clock>, id: SessionId, timers: &str) -> Node {
    let node = Node::start(&Disk::new(), clock).await.unwrap();
    let text = format!("{}[service.support.timers]\n{timers}", center_with_agents());
    node.router.apply_center(1, text).await.unwrap();
    expect_accepted(&node.create(id).await);
    node.accept_offer("ann", id).await;
    // Wait until the agent's journal has confirmed the assignment. The confirmation counts as activity in the
    // session. A confirmation after the clock has advanced would therefore delay dormancy.
    while node.agent_summary("ann").await.reservations.iter().any(|(_, held)| held.stage != Stage::Engaged) {}
    expect_accepted(&node.send_text(&staff("ann"), id, ("a1", None, "Hello")).await);
    until_dormant(&node, clock, id).await;
    node
}

/// Counts the events that marked a party as away, and the events that removed a party for being absent.
async fn count_absences(node: &Node, id: SessionId) -> (usize, usize) {
    // Loading the session can produce absence events. To wait for those events, send a message as Ben, who
    // has not joined. The owner rejects his message only after publishing the events.
    node.send_text(&staff("ben"), id, ("not-joined", None, "Hello")).await.unwrap_err();
    let events = node.events(id).await.unwrap();
    let count = |is: fn(&EventKind) -> bool| events.iter().filter(|event| is(&event.kind)).count();
    (
        count(|what| matches!(what, EventKind::Away { .. })),
        count(|what| matches!(what, EventKind::Left { reason: LeaveReason::Absent, .. })),
    )
}

#[test]
fn absence_timers_keep_running_while_a_session_is_dormant() {
    for (timers, before, after) in
        [("", (2, 0), (2, 2)), ("absent_after = '5m'\nleave_after = '8m'", (0, 0), (2, 0))]
    {
        let clock = Clock::new();
        let id = session(1);
        run_process(async {
            let node = start_with_abandoned_chat(&clock, id, timers).await;
            // The call to `count_absences` loads the session. Loading must not restart the absence timers.
            assert_eq!(count_absences(&node, id).await, before);
            clock.advance(270_000);
            let began = real_now_ms();
            while count_absences(&node, id).await != after {
                assert!(real_now_ms() < began + 10_000, "the absence timers must not restart");
            }
        });
    }
}

#[test]
fn a_late_wakeup_gives_absent_parties_time_to_reconnect() {
    let clock = Clock::new();
    let id = session(1);
    run_process(async {
        let node = start_with_abandoned_chat(&clock, id, "").await;
        clock.advance(360_000);
        assert_eq!(count_absences(&node, id).await, (2, 0));
    });
}

#[test]
fn an_agent_who_polls_is_not_absent() {
    let clock = Clock::new();
    let id = session(1);
    run_process(async {
        let node = start_with_abandoned_chat(&clock, id, "").await;
        node.router.page(staff("ann"), id, Seq(0), 10).await.unwrap();
        assert_eq!(count_absences(&node, id).await, (2, 0));
        let events = node.events(id).await.unwrap();
        assert!(matches!(events.last().unwrap().kind, EventKind::Returned(_)));
    });
}

fn real_now_ms() -> u64 {
    holdfast_runtime::SystemRuntime::start().now().0
}
