//! Tests that a new configuration applies immediately to signed-in agents and open conversations.

use std::time::Duration;

use holdfast_base::types::{AgentId, MessageId, SessionId};
use holdfast_domain::agent::event::AgentAct;
use holdfast_domain::session::event::{Event, EventKind, Notice};
use holdfast_domain::session::input::Act;
use holdfast_store::rows::embedded::disk::Disk;

use super::super::harness::{
    Clock, Node, auditor, center_with_agents, customer, expect_accepted, run_process, session, staff,
};

const APPLY_TIMEOUT: Duration = Duration::from_secs(1);

async fn wait_until(mut condition: impl AsyncFnMut() -> bool) {
    let waiting = async {
        while !condition().await {
            tokio::task::yield_now().await;
        }
    };
    assert!(
        tokio::time::timeout(APPLY_TIMEOUT, waiting).await.is_ok(),
        "the change did not apply within a second"
    );
}

async fn apply(node: &Node, change: impl FnOnce(String) -> String) {
    let version = node.router.center().version;
    let text = change(center_with_agents());
    node.router.apply_center(version, text).await.expect("the configuration must be accepted");
}

async fn has_event(node: &Node, id: SessionId, predicate: impl Fn(&Event) -> bool) -> bool {
    node.events(id).await.unwrap().iter().any(|event| predicate(event))
}

/// Adds the queue `billing`, and a service that uses that queue.
fn with_billing(text: String) -> String {
    text + "[queue.billing]\nunit = \"demo\"\npriority = 4\n[service.bills]\nunit = \"demo\"\nqueue = \"billing\"\n"
}

#[test]
fn a_signed_in_agent_gets_the_new_capacity_and_queues() {
    run_process(async {
        let node = Node::start(&Disk::new(), &Clock::new()).await.unwrap();
        expect_accepted(&node.create(session(1)).await);
        node.accept_offer("ann", session(1)).await;
        apply(&node, |text| {
            let ann = "[agent.ann]\nnick = \"ann\"\nunits = [\"demo\"]\nroles = [\"agent\"]\nqueues = [";
            let (before, after) = text.split_once(ann).expect("the configuration must contain ann");
            let after =
                after.replacen("\"support\"", "\"billing\"", 1).replacen("capacity = 2", "capacity = 5", 1);
            with_billing(format!("{before}{ann}{after}"))
        })
        .await;
        wait_until(async || node.agent_summary("ann").await.capacity == 5).await;
        assert_eq!(node.agent_summary("ann").await.reservations.len(), 1, "ann must keep her current chat");
        expect_accepted(&node.create(session(2)).await);
        apply(&node, |text| with_billing(text).replace("queue = \"support\"", "queue = \"billing\"")).await;
        let billing =
            |event: &Event| matches!(&event.kind, EventKind::Queued { queue, .. } if queue == "billing");
        wait_until(async || has_event(&node, session(2), billing).await).await;
    });
}

#[test]
fn a_chat_keeps_its_queue_position_when_its_agent_signs_out_or_is_removed() {
    run_process(async {
        let node = Node::start(&Disk::new(), &Clock::new()).await.unwrap();
        let id = session(1);
        expect_accepted(&node.create(id).await);
        node.accept_offer("ann", id).await;
        let out = AgentAct::SignOut { device: "d".into() };
        node.router.act_as_agent(AgentId("ann".into()), MessageId("out".into()), out).await.unwrap();
        tokio::time::timeout(APPLY_TIMEOUT, node.accept_offer("ben", id))
            .await
            .expect("the next agent must get the chat");
        expect_accepted(&node.send_text(&staff("ben"), id, ("hi", None, "Ben here")).await);
        apply(&node, |text| text.replace("[agent.ben]", "[agent.bill]")).await;
        tokio::time::timeout(APPLY_TIMEOUT, node.accept_offer("sue", id))
            .await
            .expect("the next agent must get the chat");
        let events = node.events(id).await.unwrap();
        let since = events.iter().filter_map(|event| match &event.kind {
            EventKind::Queued { since, .. } => Some(*since),
            _ => None,
        });
        let since: Vec<_> = since.collect();
        assert!(
            since.len() == 3 && since.iter().all(|at| *at == since[0]),
            "the chat must keep its queue position: {since:?}"
        );
    });
}

#[test]
fn an_open_conversation_uses_the_new_timers_texts_and_codes() {
    run_process(async {
        let node = Node::start(&Disk::new(), &Clock::new()).await.unwrap();
        let id = session(1);
        expect_accepted(&node.create(id).await);
        node.accept_offer("ann", id).await;
        expect_accepted(&node.send_text(&staff("ann"), id, ("a", None, "hello")).await);
        apply(&node, |text| {
            let more = "dispositions = [\"sold\"]\ntimers = { idle_alert_after = \"1s\" }\ntexts = { idle = \"Hello?\" }\n";
            let service = "[service.support]\n";
            text.replace(service, &format!("{service}{more}"))
                .replace("nick = \"ann\"", "nick = \"Anna\"")
        })
        .await;
        let is_named = |event: &Event| matches!(&event.kind, EventKind::Notice(Notice::NickChanged(nick)) if nick == "Anna");
        wait_until(async || has_event(&node, id, is_named).await).await;
        let says = |event: &Event| matches!(&event.kind, EventKind::Message { text, .. } if text == "Hello?");
        tokio::time::timeout(APPLY_TIMEOUT * 3, async { until_event(&node, id, says).await })
            .await
            .expect("the new idle timer must fire");
        let file = |code: &str| Act::Disposition { code: code.into() };
        assert!(node.submit(&staff("ann"), id, ("f1", None, file("odd"))).await.is_err());
        expect_accepted(&node.submit(&auditor(), id, ("f2", None, file("sold"))).await);
        expect_accepted(&node.send_text(&customer(), id, ("m", None, "still here")).await);
    });
}

async fn until_event(node: &Node, id: SessionId, predicate: impl Fn(&Event) -> bool) {
    while !has_event(node, id, &predicate).await {
        tokio::task::yield_now().await;
    }
}
