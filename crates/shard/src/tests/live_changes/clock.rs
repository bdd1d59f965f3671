//! Tests of a wall clock that jumps, or that was wrong at startup. In both cases, no party may be removed,
//! offers must keep their duration, and event times must never decrease.

use std::time::Duration;

use holdfast_base::types::{AgentId, MessageId, SessionId};
use holdfast_domain::agent::event::AgentAct;
use holdfast_domain::session::event::{Event, EventKind, OfferEnd};
use holdfast_store::rows::embedded::disk::Disk;

use super::super::harness::{
    Clock, Node, center_with_agents, customer, expect_accepted, run_process, session, staff,
};

const HOUR_MS: i64 = 3_600_000;

const OFFER_TIMEOUT: Duration = Duration::from_secs(1);

async fn start_node(disk: &Disk, clock: &std::sync::Arc<Clock>) -> Node {
    let node = Node::start(disk, clock).await.unwrap();
    if node.router.center().version == 1 {
        let text =
            center_with_agents().replace("[queue.support]\n", "[queue.support]\noffer_timeout = \"1s\"\n");
        node.router.apply_center(1, text).await.unwrap();
    }
    node
}

async fn wait_for_event(node: &Node, id: SessionId, predicate: impl Fn(&Event) -> bool) {
    let waiting = async {
        while !node.events(id).await.unwrap().iter().any(|event| predicate(event)) {
            tokio::task::yield_now().await;
        }
    };
    assert!(tokio::time::timeout(OFFER_TIMEOUT * 5, waiting).await.is_ok(), "the event did not arrive");
}

/// Asserts that no absence or idle timer has fired, and that event times are in order.
async fn assert_undisturbed(node: &Node, id: SessionId) {
    let events = node.events(id).await.unwrap();
    assert!(events.is_sorted_by_key(|event| event.at), "time ran backward");
    let gone = |event: &&std::sync::Arc<Event>| {
        matches!(
            event.kind,
            EventKind::Left { .. }
                | EventKind::Away { .. }
                | EventKind::Closed { .. }
                | EventKind::IdleAlert { .. }
        )
    };
    assert!(events.iter().find(gone).is_none(), "{events:?}");
}

async fn jump_clock(offset_ms: i64) {
    let clock = Clock::new();
    let disk = Disk::new();
    let node = start_node(&disk, &clock).await;
    let active = session(1);
    let queued = session(2);
    expect_accepted(&node.create(active).await);
    node.accept_offer("ann", active).await;
    let busy = AgentAct::SetReady { ready: false, reason: None };
    node.router.act_as_agent(AgentId("ann".into()), MessageId("busy".into()), busy).await.unwrap();
    expect_accepted(&node.create(queued).await);
    clock.set_wall_offset(offset_ms);
    // Ten seconds is too short for a party to count as away.
    clock.advance(10_000);
    expect_accepted(&node.send_text(&staff("ann"), active, ("a", None, "here I am")).await);
    expect_accepted(&node.send_text(&customer(), active, ("c", None, "so am I")).await);
    assert_undisturbed(&node, active).await;
    assert_undisturbed(&node, queued).await;
    // An offer after the jump has the normal duration.
    node.router
        .act_as_agent(
            AgentId("ben".into()),
            MessageId("in".into()),
            AgentAct::SignIn { device: "d".into(), capacity: 2, queues: vec!["support".into()] },
        )
        .await
        .unwrap();
    let ready = AgentAct::SetReady { ready: true, reason: None };
    node.router.act_as_agent(AgentId("ben".into()), MessageId("ready".into()), ready).await.unwrap();
    wait_for_event(&node, queued, |event| matches!(event.kind, EventKind::Offered { .. })).await;
    clock.set_wall_offset(0);
    wait_for_event(&node, queued, |event| {
        matches!(event.kind, EventKind::OfferEnded { reason: OfferEnd::TimedOut, .. })
    })
    .await;
    let events = node.events(queued).await.unwrap();
    let at = |is: fn(&EventKind) -> bool| events.iter().find(|event| is(&event.kind)).unwrap().at;
    let lasted = at(|what| matches!(what, EventKind::OfferEnded { .. }))
        .since(at(|what| matches!(what, EventKind::Offered { .. })));
    assert!(
        (900..2_500).contains(&lasted),
        "expected the offer to last one second, but it lasted {lasted} ms"
    );
}

#[test]
fn a_forward_clock_jump_removes_no_party() {
    run_process(jump_clock(HOUR_MS));
}

#[test]
fn a_backward_clock_jump_delays_no_timer() {
    run_process(jump_clock(-HOUR_MS));
}

/// A node starts with a clock that is an hour ahead, and restarts after the clock has been corrected.
#[test]
fn timers_keep_running_in_a_session_created_under_a_fast_clock() {
    let clock = Clock::new();
    let disk = Disk::new();
    let id = session(1);
    clock.set_wall_offset(HOUR_MS);
    let before = run_process(async {
        let node = start_node(&disk, &clock).await;
        expect_accepted(&node.create(id).await);
        node.events(id).await.unwrap().last().unwrap().at
    });
    disk.kill();
    clock.set_wall_offset(0);
    run_process(async {
        let node = start_node(&disk, &clock).await;
        node.accept_offer("ann", id).await;
        expect_accepted(&node.send_text(&staff("ann"), id, ("a", None, "hello")).await);
        clock.advance(700_000);
        wait_for_event(&node, id, |event| {
            matches!(event.kind, EventKind::IdleAlert { .. } | EventKind::Away { .. })
        })
        .await;
        let events = node.events(id).await.unwrap();
        assert!(
            events.is_sorted_by_key(|event| event.at) && events.last().unwrap().at > before.plus(700_000)
        );
        let new = session(2);
        expect_accepted(&node.create(new).await);
        let began = node.events(new).await.unwrap()[0].at;
        assert!(began < before, "a new session must use the corrected time");
    });
}

/// When a slow clock is corrected, a conversation adopts the correct time with its next message.
#[test]
fn a_conversation_adopts_the_corrected_time_with_its_next_message() {
    run_process(async {
        let clock = Clock::new();
        let disk = Disk::new();
        let id = session(1);
        clock.set_wall_offset(-HOUR_MS);
        let node = start_node(&disk, &clock).await;
        expect_accepted(&node.create(id).await);
        node.accept_offer("ann", id).await;
        expect_accepted(&node.send_text(&staff("ann"), id, ("a", None, "hello")).await);
        clock.set_wall_offset(0);
        expect_accepted(&node.send_text(&customer(), id, ("m0", None, "now?")).await);
        expect_accepted(&node.send_text(&customer(), id, ("m1", None, "now!")).await);
        let events = node.events(id).await.unwrap();
        let first = events[0].at;
        let last = events.last().unwrap().at;
        assert!(last.since(first) >= 3_600_000, "{} ms", last.since(first));
        clock.advance(10_000);
        assert_undisturbed(&node, id).await;
    });
}

/// A clock that was an hour slow is corrected before the agent's first reply. The conversation must not adopt
/// the corrected time yet, because the agent's reply would then be an hour overdue.
#[test]
fn a_corrected_clock_does_not_remove_an_agent_who_has_yet_to_reply() {
    run_process(async {
        let clock = Clock::new();
        let disk = Disk::new();
        let id = session(1);
        clock.set_wall_offset(-HOUR_MS);
        let node = start_node(&disk, &clock).await;
        expect_accepted(&node.create(id).await);
        node.accept_offer("ann", id).await;
        clock.set_wall_offset(0);
        expect_accepted(&node.send_text(&customer(), id, ("m0", None, "now?")).await);
        expect_accepted(&node.send_text(&customer(), id, ("m1", None, "now!")).await);
        let events = node.events(id).await.unwrap();
        assert!(events.last().unwrap().at.since(events[0].at) < 600_000, "{events:?}");
        expect_accepted(&node.send_text(&staff("ann"), id, ("a", None, "hello")).await);
        assert_undisturbed(&node, id).await;
    });
}
