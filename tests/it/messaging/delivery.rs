//! A failed message on a channel, through a running node: who may resend it, and the retry of a throttled send.

use holdfast_simulator::{Fault, Kind};
use serde_json::{Value, json};

use super::support::Harness;
use crate::support::Agent;
use crate::support::http::{Ask, ask};
use crate::support::wait::until;

#[tokio::test]
async fn a_failed_message_is_listed_until_staff_of_its_conversation_resend_it() {
    let stranger = format!("hk_{}", "b".repeat(64));
    let hash = aws_lc_rs::digest::digest(&aws_lc_rs::digest::SHA256, stranger.as_bytes());
    let hash: String = hash.as_ref().iter().map(|byte| format!("{byte:02x}")).collect();
    let north = format!(
        "[unit.north]\ntitle = 'North'\n[key.north]\nkey_sha256 = '{hash}'\nroles = ['supervisor']\nunits = ['north']"
    );
    let harness = Harness::builder(&[Kind::WhatsApp]).tables(&north).start().await;
    let phone = harness.phone(Kind::WhatsApp, 1);
    phone.text("Hello").await;
    let session = harness.session(&phone).await;
    let (ann, ben) = (harness.agent(&session).await, Agent::sign_in(&harness.node, "ben").await);
    let sent = harness.reply(&session, "First").await;
    harness.received(&phone, |message| message.text == "First").await;

    harness.simulator.inject(Kind::WhatsApp, Fault::Undeliverable, 1);
    let failed = harness.reply(&session, "Second").await;
    let listed = |count: usize| {
        let harness = &harness;
        until("the list of failures", move || async move {
            let list = harness.staff("GET", "/v1/records?undelivered=whatsapp").send().await.good();
            (list["records"].as_array().unwrap().len() == count).then_some(())
        })
    };
    listed(1).await;

    let path = |seq: u64| format!("/v1/sessions/{session}/messages/{seq}/resend");
    let send = |request: Ask| request.json(&json!({"id": "again"})).send();
    let foreign = ask("POST", &format!("{}{}", harness.node.staff(), path(failed))).bearer(&stranger);
    assert_eq!(send(foreign).await.code(), "no_session");
    assert!(matches!(send(ben.ask("POST", &path(failed))).await.status, 403 | 404));
    assert_eq!(send(ann.ask("POST", &path(sent))).await.code(), "not_failed");
    assert_eq!(send(ann.ask("POST", &path(1))).await.code(), "no_message");

    harness.simulator.inject(Kind::WhatsApp, Fault::Throttle, 1);
    let position = send(ann.ask("POST", &path(failed))).await.good()["seq"].as_u64();
    assert_eq!(send(ann.ask("POST", &path(failed))).await.good()["repeated"], true);
    let follows = |event: &Value| event["of"] == failed && event["seq"].as_u64() > position;
    assert_eq!(harness.event(&session, follows).await["reason"], "rate_limited");
    harness.event(&session, |event| follows(event) && event["outcome"] == "sent").await;
    assert_eq!(phone.received().iter().filter(|message| message.text == "Second").count(), 1);
    listed(0).await;
}
