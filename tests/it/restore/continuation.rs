//! Conversations continue after a restore, although their seqs and party numbers were already used.

use std::future::ready;

use holdfast_provider_simulator::{Fault, Kind, Phone, Simulator};
use serde_json::json;

use super::removals::{session_and_contact, session_with_text, staff_request};
use super::story::{chat_with_message, contact_of, get, place_hold, post, text};
use super::{LOG_DIR, LOG_VARIABLE, back_up, expect_command, restore};
use crate::support::http::http_request;
use crate::support::node::{NodePlan, center};
use crate::support::wait::until;
use crate::support::{Customer, Node};

const INBOX: &str = "[service.inbox]\nunit = 'demo'\nqueue = 'support'\nasync = true\nreopen_within = '1h'\n";

/// `more` continues the table of the service.
async fn start(kind: Kind, more: &str) -> (Simulator, Node) {
    let simulator = Simulator::start(0, 1).await.expect("a simulator");
    let tables = [
        center(),
        format!("{INBOX}{more}"),
        simulator.messaging_toml(),
        simulator.channel_toml(kind, "inbox"),
        simulator.consumer_toml() + "events = ['message']\n",
    ];
    let node = NodePlan::new().center(&tables.join("\n")).env(LOG_VARIABLE, LOG_DIR).start().await;
    simulator.set_nodes(&[node.public_url()]).expect("connected");
    (simulator, node)
}

/// Returns the message's seq.
async fn reply(node: &Node, session: &str, text: &str) -> u64 {
    let sent = post(node, &format!("sessions/{session}/messages"), json!({"text": text})).await.ok_json();
    sent["seq"].as_u64().expect("a seq")
}

fn has_received(phone: &Phone, text: &str) -> bool {
    phone.received().iter().any(|message| message.text.contains(text))
}

async fn await_event(node: &Node, session: &str, part: &str) {
    let path = format!("sessions/{session}/events");
    until(part, || async { get(node, &path).await.text.contains(part).then_some(()) }).await;
}

#[tokio::test]
async fn receivers_do_not_take_new_messages_for_lost_ones() {
    let (simulator, mut node) = start(Kind::Open, "").await;
    let phone = simulator.phone(Kind::Open, 1);
    phone.send_text("Hello").await;
    let session = session_with_text(&node, "Hello").await;
    let has_arrived = |text: &str| {
        let is_consumed =
            simulator.deduplicated_events().iter().any(|body| body["data"]["event"]["text"] == text);
        ready((is_consumed && has_received(&phone, text)).then_some(()))
    };
    back_up(&mut node, "backup").await;
    for text in ["Lost reply", "Second reply", "Third reply"] {
        reply(&node, &session, text).await;
        until(text, || has_arrived(text)).await;
        restore(&mut node, "backup").await;
        expect_command(&node, "store release", 0, "running").await;
    }
    assert_eq!(
        simulator
            .deduplicated_events()
            .iter()
            .filter(|body| body["data"]["event"]["text"] == "Hello")
            .count(),
        1
    );
}

#[tokio::test]
async fn messages_that_waited_in_the_backup_are_left_to_staff() {
    let (simulator, mut node) = start(Kind::WhatsApp, "").await;
    let phone = simulator.phone(Kind::WhatsApp, 1);
    phone.send_text("Hello").await;
    let session = session_with_text(&node, "Hello").await;
    simulator.inject(Kind::WhatsApp, Fault::ServerError, u32::MAX);
    let waiting = reply(&node, &session, "Refund approved").await;
    back_up(&mut node, "backup").await;
    restore(&mut node, "backup").await;
    simulator.clear_faults();
    expect_command(&node, "store release", 0, "running").await;

    reply(&node, &session, "We are back").await;
    until("the new reply", || ready(has_received(&phone, "We are back").then_some(()))).await;
    assert!(!has_received(&phone, "Refund"));
    post(&node, &format!("sessions/{session}/messages/{waiting}/resend"), json!({})).await.ok_json();
    until("the resend", || ready(has_received(&phone, "Refund").then_some(()))).await;
    let path = format!("sessions/{session}/events");
    until("its receipt", || async {
        let page = get(&node, &path).await.ok_json();
        page["events"]
            .as_array()?
            .iter()
            .any(|it| it["type"] == "delivery_status" && it["of"] == waiting)
            .then_some(())
    })
    .await;
}

#[tokio::test]
async fn a_flow_sends_no_timeout_to_a_customer_whose_answer_may_be_lost() {
    let flow = "flow = 'topic'\n[[flow.topic]]\nstep = 'topic'\nask = 'Topic?'\nwithin = '5s'\n\
                save = 'customer.topic'\non = { timeout = 'bye' }\n[[flow.topic]]\nstep = 'bye'\nclose = 'No answer'\n";
    let (simulator, mut node) = start(Kind::WhatsApp, flow).await;
    let phone = simulator.phone(Kind::WhatsApp, 1);
    simulator.inject(Kind::WhatsApp, Fault::ServerError, u32::MAX);
    phone.send_text("Hello").await;
    let session = session_with_text(&node, "Hello").await;
    back_up(&mut node, "backup").await;
    restore(&mut node, "backup").await;
    simulator.clear_faults();
    expect_command(&node, "store release", 0, "running").await;

    await_event(&node, &session, "\"type\":\"stopped\"").await;
    assert!(!has_received(&phone, "No answer"));
    phone.send_text("Hello again").await;
    until("the new conversation's flow", || ready((!phone.received().is_empty()).then_some(()))).await;
}

/// Returns the guest's token.
async fn invite(node: &Node, session: &str) -> String {
    let invited = post(node, &format!("sessions/{session}/invitations"), json!({})).await.ok_json();
    let join = http_request("POST", &format!("{}/v1/sessions/{session}/join", node.public_url()));
    text(
        &join.json(&json!({"invitation": invited["invitation"], "nick": "Guest"})).send().await.ok_json()["token"],
    )
}

#[tokio::test]
async fn removed_blocked_and_lost_parties_cannot_write() {
    let mut node = NodePlan::new().env(LOG_VARIABLE, LOG_DIR).start().await;
    let host = chat_with_message(&node, "support", "ada").await.0;
    let removed = chat_with_message(&node, "support", "bob").await.0;
    let blocked = chat_with_message(&node, "support", "cyd").await.0;
    contact_of(&node, &blocked.session).await;
    let kept = invite(&node, &host.session).await;
    back_up(&mut node, "backup").await;
    let lost = invite(&node, &host.session).await;
    post(&node, &format!("sessions/{}/parties/{}/remove", removed.session, removed.party), json!({}))
        .await
        .ok_json();
    staff_request(&node, "PUT", &format!("sessions/{}/block", blocked.session))
        .json(&json!({}))
        .send()
        .await
        .ok_json();
    restore(&mut node, "backup").await;

    for customer in [removed, blocked] {
        assert!((400..500).contains(&customer.send("m2", "I am back").await.status));
    }
    let turn = format!("turns/{}.2.5", host.session);
    let plain = post(&node, &turn, json!({})).await;
    let restored = post(&node, &format!("{turn}.17"), json!({})).await;
    assert_eq!((restored.status, &restored.json()["detail"]), (plain.status, &plain.json()["detail"]));
    let url = format!("{}/v1/sessions/{}/messages", node.public_url(), host.session);
    let new = invite(&node, &host.session).await;
    for (token, code) in [(new, ""), (host.token, ""), (kept, ""), (lost, "not_in_session")] {
        assert_eq!(
            http_request("POST", &url).bearer(&token).json(&json!({"text": "Hi"})).send().await.error_code(),
            code
        );
        assert_eq!(
            http_request("GET", &url.replace("/messages", "/events"))
                .bearer(&token)
                .send()
                .await
                .error_code(),
            code
        );
    }
}

#[tokio::test]
async fn holds_on_lost_conversations_and_contacts_still_cover_the_restored_ones() {
    let mut node =
        NodePlan::new().center(&format!("{}\n{INBOX}", center())).env(LOG_VARIABLE, LOG_DIR).start().await;
    let first = Customer::create(&node, "inbox").await;
    first.send("m1", "Evidence").await.ok_json();
    first.request("POST", "/close").json(&json!({})).send().await.ok_json();
    await_event(&node, &first.session, "\"type\":\"stopped\"").await;
    let merged = session_and_contact(&node, "ada").await;
    let moved = session_and_contact(&node, "bob").await;
    let free = session_and_contact(&node, "cyd").await;
    back_up(&mut node, "backup").await;
    place_hold(
        &node,
        &text(&first.request("POST", "/reopen").json(&json!({})).send().await.ok_json()["session"]),
    )
    .await;
    let contact = session_and_contact(&node, "dee").await.1;
    post(&node, &format!("contacts/{contact}/merge"), json!({"from": merged.1})).await.ok_json();
    post(&node, &format!("sessions/{}/identify", moved.0), json!({"contact_id": contact})).await.ok_json();
    post(&node, "admin/holds", json!({"contact_id": contact, "reference": "LIT-2"})).await.ok_json();
    restore(&mut node, "backup").await;

    for (session, is_held) in [(first.session, true), (merged.0, true), (moved.0, true), (free.0, false)] {
        let preview = until("the contact backfill", || async {
            Some(post(&node, "admin/erasures?dry_run=true", json!({"session": session})).await)
                .filter(|it| it.status != 409)
        });
        let preview = preview.await.ok_json().to_string();
        assert_eq!(preview.contains("\"held\":true"), is_held, "{preview}");
    }
}
