//! What is particular to SMPP: parts, binds and their status. `channels` has what all kinds share.

use std::future::ready;

use holdfast_provider_simulator::{Action, Fault, Kind, Phone};
use serde_json::Value;

use super::gateway::has_metric;
use super::support::Harness;
use crate::support::http::http_request;
use crate::support::wait::until;

const CARD: &str = "4111 1111 1111 1111";

async fn start() -> (Harness, Phone) {
    let harness =
        Harness::builder(&[Kind::Smpp]).channel_keys(Kind::Smpp, "on_unknown = \"ask\"").start().await;
    expect_binds(&harness, (1, 0)).await;
    let phone = harness.phone(Kind::Smpp, 1);
    (harness, phone)
}

/// Waits for the number of open binds, and of those that ended with `unbind`.
async fn expect_binds(harness: &Harness, expected: (usize, usize)) {
    until("the binds", || ready((harness.simulator.smpp_bind_counts() == expected).then_some(()))).await;
}

async fn inbound_texts(harness: &Harness, phone: &Phone) -> Vec<String> {
    let events = harness.events(&harness.wait_session(phone).await).await;
    let messages =
        events.iter().filter(|event| event["type"] == "message" && event["provider_id"].is_string());
    messages.map(|event| event["text"].as_str().expect("a text").to_owned()).collect()
}

async fn wait_for_outcome(harness: &Harness, session: &str, seq: u64, expected: (&str, &str)) -> Value {
    harness.wait_event(session, |event| event["of"] == seq && event[expected.0] == expected.1).await
}

#[tokio::test]
async fn long_messages_travel_in_parts_and_an_emoji_may_span_two() {
    let (harness, phone) = start().await;
    // The phone cuts after 66 code units.
    let text = format!("{}📦 and more than one part holds", "a".repeat(65));
    let parts = phone.webhooks(Action::text(&text));
    assert_eq!(parts.len(), 2);
    let short = phone.webhook(Action::text("Thanks"));
    for delivery in [&parts[1], &parts[1], &parts[0], &parts[0], &short] {
        assert_eq!(harness.simulator.post(delivery).await, Some(200));
    }
    assert_eq!(inbound_texts(&harness, &phone).await, [text.as_str(), "Thanks"]);

    let session = harness.wait_session(&phone).await;
    let reply = format!("{}🚚 {}", "b".repeat(66), "c".repeat(80));
    harness.simulator.inject(Kind::Smpp, Fault::Throttle, 1);
    let seq = harness.reply(&session, &reply).await;
    assert_eq!(harness.wait_received(&phone, |message| message.text == reply).await.request["segments"], 3);
    wait_for_outcome(&harness, &session, seq, ("status", "delivered")).await;
    assert_eq!(harness.simulator.rejections(), [""; 0]);
}

#[tokio::test]
async fn an_acknowledged_part_is_encrypted_and_survives_a_kill() {
    let (mut harness, phone) = start().await;
    // The phone cuts after 152 characters, inside the card number.
    let start = "Keep this part secret. ".repeat(6) + "Card ";
    let parts = phone.webhooks(Action::text(&format!("{start}{CARD} is mine")));
    assert_eq!(harness.simulator.post(&parts[0]).await, Some(200));
    harness.node.kill();
    let mut folders = vec![harness.node.data_dir()];
    while let Some(path) = folders.pop() {
        match std::fs::read_dir(&path) {
            Ok(entries) => folders.extend(entries.map(|entry| entry.expect("an entry").path())),
            Err(_) => {
                let content = std::fs::read(&path).expect("a file");
                assert!(!String::from_utf8_lossy(&content).contains("part secret"), "{path:?}");
            }
        }
    }
    expect_binds(&harness, (0, 0)).await;
    harness.node.start_and_wait().await;
    expect_binds(&harness, (1, 0)).await;
    assert_eq!(harness.simulator.post(&parts[1]).await, Some(200));
    let texts = inbound_texts(&harness, &phone).await;
    assert!(
        matches!(&texts[..], [text] if text.starts_with(&start) && text.ends_with(" is mine")),
        "{texts:?}"
    );
    assert!(!texts[0].contains("4111 1111"), "the joined text is masked: {texts:?}");
}

#[tokio::test]
async fn a_failure_that_only_a_receipt_reports_is_counted_and_logged() {
    let (harness, phone) = start().await;
    phone.send_text("Hello").await;
    let session = harness.wait_session(&phone).await;
    harness.accept_as_ann(&session).await;
    let seq = harness.reply(&session, "First").await;
    wait_for_outcome(&harness, &session, seq, ("status", "delivered")).await;

    harness.simulator.inject(Kind::Smpp, Fault::Undeliverable, 1);
    let seq = harness.reply(&session, "Second").await;
    wait_for_outcome(&harness, &session, seq, ("status", "failed")).await;
    assert!(has_metric(&harness, &["holdfast_deliveries_total", "smpp", "undelivered"], 1).await);
    assert!(has_metric(&harness, &["holdfast_deliveries_total", "smpp", "failed"], 0).await);
    let is_warning = |line: &str| line.contains("a delivery failed") && line.contains("UNDELIV 001");
    until("the warning", || ready(harness.node.log().lines().any(is_warning).then_some(()))).await;
}

#[tokio::test]
async fn a_dropped_bind_is_reopened_and_an_unanswered_submission_is_marked() {
    let (mut harness, phone) = start().await;
    harness.simulator.drop_smpp_binds();
    phone.send_text("Hello").await;
    let session = harness.wait_session(&phone).await;
    harness.accept_as_ann(&session).await;
    let seq = harness.reply(&session, "First").await;
    wait_for_outcome(&harness, &session, seq, ("status", "delivered")).await;

    harness.simulator.inject(Kind::Smpp, Fault::Undeliverable, 1);
    let seq = harness.reply(&session, "Second").await;
    assert_eq!(wait_for_outcome(&harness, &session, seq, ("status", "failed")).await["code"], "UNDELIV 001");

    harness.simulator.inject(Kind::Smpp, Fault::Disconnect, 1);
    let seq = harness.reply(&session, "Third").await;
    wait_for_outcome(&harness, &session, seq, ("outcome", "unknown")).await;
    assert_eq!(phone.received().iter().filter(|message| message.text == "Third").count(), 1);
    expect_binds(&harness, (1, 0)).await;
    assert!(harness.node.stop().await.success());
    expect_binds(&harness, (0, 1)).await;
}

#[tokio::test]
async fn the_bind_follows_the_configuration_and_its_failure_is_reported() {
    let (harness, _) = start().await;
    let good =
        std::fs::read_to_string(harness.node.scratch_dir().join("center.toml")).expect("the configuration");
    let report = async |password: &str, status: &str| {
        std::fs::write(harness.node.scratch_dir().join("next.toml"), good.replace("\"simulate\"", password))
            .unwrap();
        let applied = harness.node.run_cli(&["apply", "next.toml"]).await;
        assert!(applied.status.success(), "{applied:?}");
        let channel = until("the status", || async {
            let channel =
                harness.staff_request("GET", "/v1/channels").send().await.ok_json()["channels"][0].clone();
            (channel["status"] == status).then_some(channel)
        });
        let channel = channel.await;
        let tried = harness.node.run_cli(&["channel", "try", "smpp", "--wait", "0"]).await;
        let metrics = http_request("GET", &format!("{}/metrics", harness.node.ops_url())).send().await.text;
        let gauge = metrics.lines().find(|line| line.contains("reason=\"disconnected\"")).expect("the gauge");
        (
            channel,
            tried.status.code(),
            String::from_utf8_lossy(&tried.stdout).into_owned(),
            gauge.ends_with(" 1"),
        )
    };
    let (channel, code, output, is_alerting) = report("\"wrong\"", "disconnected").await;
    assert_eq!((&channel["last_error"]["class"], code, is_alerting), (&"auth_expired".into(), Some(1), true));
    assert!(output.contains("Fix: Check `system_id`, `password`"), "{output}");
    expect_binds(&harness, (0, 1)).await;
    let (channel, code, output, is_alerting) = report("\"simulate\"", "ok").await;
    assert_eq!((channel.get("webhook_url"), code, is_alerting), (None, Some(0), false), "{output}");
    expect_binds(&harness, (1, 1)).await;
}

#[tokio::test]
async fn the_same_answer_counts_twice_once_the_first_was_acknowledged() {
    let (harness, phone) = start().await;
    for _ in 0..3 {
        phone.send_text("1").await;
    }
    assert_eq!(inbound_texts(&harness, &phone).await, ["1"; 3]);
}

#[tokio::test]
async fn a_long_password_is_accepted_with_a_warning() {
    let (harness, _) = start().await;
    let good = std::fs::read_to_string(harness.node.scratch_dir().join("center.toml")).unwrap();
    let long = good.replace("\"simulate\"", "\"twelve-chars\"");
    std::fs::write(harness.node.scratch_dir().join("next.toml"), long).unwrap();
    let applied = harness.node.run_cli(&["apply", "next.toml"]).await;
    assert!(applied.status.success() && format!("{applied:?}").contains("8 characters"), "{applied:?}");
}
