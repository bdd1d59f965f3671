//! Errors of a channel, through a running node: resending, unknown outcomes, errors in receipts and cancellation.

use holdfast_provider_simulator::{Fault, Kind, Phone};
use serde_json::{Value, json};

use super::support::Harness;
use crate::support::Agent;
use crate::support::http::{HttpRequest, http_request};
use crate::support::wait::until;

#[tokio::test]
async fn a_failed_message_is_listed_until_staff_of_its_conversation_resend_it() {
    let stranger = format!("hk_{}", "b".repeat(64));
    let hash = aws_lc_rs::digest::digest(&aws_lc_rs::digest::SHA256, stranger.as_bytes());
    let hash: String = hash.as_ref().iter().map(|byte| format!("{byte:02x}")).collect();
    let north = format!(
        "[unit.north]\ntitle = 'North'\n[key.north]\nkey_sha256 = '{hash}'\nroles = ['supervisor']\nunits = ['north']"
    );
    let harness = Harness::builder(&[Kind::WhatsApp]).extra_toml(&north).start().await;
    let phone = harness.phone(Kind::WhatsApp, 1);
    phone.send_text("Hello").await;
    let session = harness.wait_session(&phone).await;
    let ann = harness.accept_as_ann(&session).await;
    let ben = Agent::sign_in(&harness.node, "ben").await;
    let sent = harness.reply(&session, "First").await;
    harness.wait_received(&phone, |message| message.text == "First").await;

    harness.simulator.inject(Kind::WhatsApp, Fault::Undeliverable, 1);
    let failed = harness.reply(&session, "Second").await;
    let listed = |count: usize| {
        let harness = &harness;
        until("the list of failures", move || async move {
            let list =
                harness.staff_request("GET", "/v1/records?undelivered=whatsapp").send().await.ok_json();
            (list["records"].as_array().unwrap().len() == count).then_some(())
        })
    };
    listed(1).await;

    let path = |seq: u64| format!("/v1/sessions/{session}/messages/{seq}/resend");
    let send = |request: HttpRequest| request.json(&json!({"id": "again"})).send();
    let foreign =
        http_request("POST", &format!("{}{}", harness.node.staff_url(), path(failed))).bearer(&stranger);
    assert_eq!(send(foreign).await.error_code(), "no_session");
    assert!(matches!(send(ben.request("POST", &path(failed))).await.status, 403 | 404));
    assert_eq!(send(ann.request("POST", &path(sent))).await.error_code(), "not_failed");
    assert_eq!(send(ann.request("POST", &path(1))).await.error_code(), "no_message");

    harness.simulator.inject(Kind::WhatsApp, Fault::Throttle, 1);
    let position = send(ann.request("POST", &path(failed))).await.ok_json()["seq"].as_u64();
    assert_eq!(send(ann.request("POST", &path(failed))).await.ok_json()["repeated"], true);
    let follows = |event: &Value| event["of"] == failed && event["seq"].as_u64() > position;
    assert_eq!(harness.wait_event(&session, follows).await["reason"], "rate_limited");
    harness.wait_event(&session, |event| follows(event) && event["outcome"] == "sent").await;
    assert_eq!(phone.received().iter().filter(|message| message.text == "Second").count(), 1);
    listed(0).await;
}

async fn start_session(harness: &Harness, kind: Kind) -> (Phone, String) {
    let phone = harness.phone(kind, 1);
    phone.send_text("Hello").await;
    let session = harness.wait_session(&phone).await;
    // The first request, which a fault would otherwise hit, is the notice that no agent is available.
    harness.wait_event(&session, |event| event["outcome"] == "sent").await;
    (phone, session)
}

/// Waits until the provider has accepted a reply, whose receipts it holds back.
async fn reply_with_late_receipts(harness: &Harness, kind: Kind, session: &str) {
    harness.simulator.inject(kind, Fault::LateReceipts, 1);
    let seq = harness.reply(session, "Later").await;
    harness.wait_event(session, |event| event["of"] == seq && event["outcome"] == "sent").await;
}

fn copies(phone: &Phone, text: &str) -> usize {
    phone.received().iter().filter(|message| message.text == text).count()
}

#[tokio::test]
async fn a_server_error_after_the_delivery_is_an_unknown_outcome_that_an_echo_resolves() {
    let kinds = [(Kind::Telegram, "failed"), (Kind::Instagram, "sent"), (Kind::X, "sent")];
    let builder = Harness::builder(&kinds.map(|(kind, _)| kind));
    let harness = builder.channel_keys(Kind::Telegram, "on_unknown = 'ask'").start().await;
    for (kind, outcome) in kinds {
        let (phone, session) = start_session(&harness, kind).await;
        harness.simulator.inject_randomly(kind, Fault::ErrorAfterDelivery, 1.0);
        let seq = harness.reply(&session, "Once").await;
        harness.wait_event(&session, |event| event["of"] == seq && event["outcome"] == outcome).await;
        assert_eq!(copies(&phone, "Once"), 1, "{kind:?}");
        assert!(harness.events(&session).await.iter().all(|event| event["external"] != true), "{kind:?}");
    }
}

#[tokio::test]
async fn errors_in_receipts_are_retried_or_shown_as_the_channels_health() {
    let kinds = [Kind::WhatsApp, Kind::Twilio];
    let harness = Harness::start(&kinds).await;
    for kind in kinds {
        let (phone, session) = start_session(&harness, kind).await;
        harness.simulator.inject(kind, Fault::ThrottleInReceipt, 1);
        let seq = harness.reply(&session, "Again").await;
        harness.wait_event(&session, |event| event["of"] == seq && event["status"] == "delivered").await;
        assert_eq!(copies(&phone, "Again"), 1, "{kind:?}");

        harness.simulator.inject(kind, Fault::AccountErrorInReceipt, 1);
        reply_with_late_receipts(&harness, kind, &session).await;
        harness.simulator.release_receipts().await;
        let channel = until("the channel's error", || async {
            let list = harness.staff_request("GET", "/v1/channels").send().await.ok_json();
            let channel = list["channels"].as_array()?.iter().find(|own| own["name"] == kind.name())?;
            (channel["status"] == "credentials_rejected").then(|| channel.clone())
        });
        assert!(channel.await["last_error"]["fix"].is_string(), "{kind:?}");
    }
}

#[tokio::test]
async fn an_agent_cancels_a_waiting_message() {
    let harness = Harness::start(&[Kind::Telegram]).await;
    let (phone, session) = start_session(&harness, Kind::Telegram).await;
    let ann = harness.accept_as_ann(&session).await;
    harness.simulator.inject_randomly(Kind::Telegram, Fault::Throttle, 1.0);
    let stuck = harness.reply(&session, "Stuck").await;
    let canceled = harness.reply(&session, "Wrong").await;
    harness.wait_event(&session, |event| event["of"] == stuck && event["outcome"] == "retrying").await;
    let path = format!("/v1/sessions/{session}/messages/{canceled}/retract");
    ann.request("POST", &path).json(&json!({})).send().await.ok_json();
    harness.wait_event(&session, |event| event["of"] == canceled && event["reason"] == "cancelled").await;
    harness.simulator.clear_faults();
    harness.reply(&session, "Right").await;
    harness.wait_received(&phone, |message| message.text == "Right").await;
    assert_eq!(copies(&phone, "Wrong"), 0);
}

#[tokio::test]
async fn a_colleague_gets_a_parked_chat_whose_reply_fails_after_its_agent_signed_out() {
    let harness = Harness::builder(&[Kind::Twilio]).service_keys("wake_prefer_for = '1h'").start().await;
    let (_, session) = start_session(&harness, Kind::Twilio).await;
    let ann = harness.accept_as_ann(&session).await;
    harness.simulator.inject(Kind::Twilio, Fault::AccountErrorInReceipt, 1);
    reply_with_late_receipts(&harness, Kind::Twilio, &session).await;
    ann.request("POST", &format!("/v1/sessions/{session}/park")).json(&json!({})).send().await.ok_json();
    assert!(ann.request("POST", "/v1/sign-out").send().await.status < 300);
    let ben = harness.ready_agent("ben").await;
    harness.simulator.release_receipts().await;
    harness.accept(&ben, &session).await;
}

#[tokio::test]
async fn after_an_error_in_a_receipt_only_a_delivery_restores_the_status() {
    let kind = Kind::Twilio;
    let harness = Harness::start(&[kind]).await;
    let (_, session) = start_session(&harness, kind).await;
    harness.wait_event(&session, |event| event["status"] == "delivered").await;
    let statuses = || async {
        let channels = harness.staff_request("GET", "/v1/channels").send().await.ok_json();
        let all = harness.staff_request("GET", "/v1/admin/integrations").send().await.ok_json();
        let integration = all["integrations"].as_array().unwrap().iter().find(|it| it["kind"] == "channel");
        [channels["channels"][0]["status"].clone(), integration.unwrap()["status"].clone()]
    };
    let failing = ["credentials_rejected", "failing"];
    harness.simulator.inject(kind, Fault::AccountErrorInReceipt, 1);
    reply_with_late_receipts(&harness, kind, &session).await;
    harness.simulator.release_receipts().await;
    until("the error", || async { (statuses().await == failing).then_some(()) }).await;

    reply_with_late_receipts(&harness, kind, &session).await;
    assert_eq!(statuses().await, failing, "after an accepted message");
    harness.simulator.inject(kind, Fault::Undeliverable, 1);
    harness.reply(&session, "Lost").await;
    harness.wait_event(&session, |event| event["reason"] == "unreachable").await;
    assert_eq!(statuses().await, failing, "after the error of one recipient");
    harness.simulator.release_receipts().await;
    until("the recovery", || async { (statuses().await == ["ok", "ok"]).then_some(()) }).await;
}

#[tokio::test]
async fn a_complaint_in_a_whatsapp_survey_is_listed_without_waiting_for_receipts() {
    let harness = Harness::builder(&[Kind::WhatsApp]).service_keys("ask_rating = true").start().await;
    let (phone, session) = start_session(&harness, Kind::WhatsApp).await;
    let ann = harness.accept_as_ann(&session).await;
    for (act, body) in [("messages", json!({"text": "It was shipped."})), ("conclude", json!({}))] {
        ann.request("POST", &format!("/v1/sessions/{session}/{act}")).json(&body).send().await.ok_json();
    }
    harness.simulator.inject_randomly(Kind::WhatsApp, Fault::NoReceipts, 1.0);
    for (question, answer) in
        [("rate this conversation", "1"), ("add a comment", "The parcel never arrived.")]
    {
        harness.wait_received(&phone, |message| message.text.contains(question)).await;
        phone.send_text(answer).await;
    }
    let entry =
        || async { ann.request("GET", "/v1/follow-ups").send().await.ok_json()["entries"].get(0).cloned() };
    assert_eq!(until("the follow-up", entry).await["session"], session);
    assert!(harness.events(&session).await.iter().all(|event| event["type"] != "stopped"));
}
