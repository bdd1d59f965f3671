//! Provider events that refer to our own messages, which need a real send. The core's tests cover the rest.

use holdfast_provider_simulator::{Action, Fault, Kind};
use serde_json::Value;

use super::support::{Harness, SERVICE};
use crate::support::Shell;
use crate::support::node::API_KEY;

fn refers_to(event: &Value, kind: &str, of: u64) -> bool {
    event["type"] == kind && event["of"] == of
}

#[tokio::test]
async fn quotes_reactions_and_receipts_find_the_message_that_we_sent() {
    let kinds = [Kind::WhatsApp, Kind::Messenger, Kind::Instagram, Kind::Telegram];
    let harness = Harness::start(&kinds).await;
    for kind in kinds {
        let phone = harness.phone(kind, 1);
        phone.send_text("Hello").await;
        let session = harness.wait_session(&phone).await;
        let seq = harness.reply(&session, "Which order?").await;
        let sent = harness.wait_received(&phone, |message| message.text.contains("Which order?")).await;
        harness.wait_event(&session, |event| refers_to(event, "delivery_recorded", seq)).await;

        phone.send(Action::Text { text: "This one".into(), reply_to: Some(sent.id.clone()) }).await;
        assert_eq!(harness.wait_event(&session, |event| event["text"] == "This one").await["reply_to"], seq);
        phone.send(Action::Reaction { message: sent.id, emoji: "👍".into() }).await;
        harness.wait_event(&session, |event| refers_to(event, "reaction", seq)).await;
        if kind != Kind::Telegram {
            phone.send(Action::Read).await;
            harness
                .wait_event(&session, |event| {
                    refers_to(event, "delivery_status", seq) && event["status"] == "read"
                })
                .await;
        }
        let events = harness.events(&session).await;
        assert!(events.iter().all(|event| event.get("external").is_none()), "{kind:?}: {events:#?}");
    }
}

#[tokio::test]
async fn an_echo_confirms_our_message_by_its_text_and_any_other_is_external() {
    let harness = Harness::start(&[Kind::Instagram]).await;
    let phone = harness.phone(Kind::Instagram, 1);
    phone.send_text("Hello").await;
    let session = harness.wait_session(&phone).await;
    // The service's first text must not take the fault.
    harness.wait_event(&session, |event| event["type"] == "delivery_recorded").await;
    harness.simulator.inject(Kind::Instagram, Fault::Disconnect, 1);
    let seq = harness.reply(&session, "It ships **today**").await;
    let is_sent = |event: &Value| refers_to(event, "delivery_recorded", seq) && event["outcome"] == "sent";
    assert_eq!(harness.wait_event(&session, is_sent).await.get("possibly_duplicated"), None);

    phone.send(Action::Echo { text: "From the app".into() }).await;
    harness.reply(&session, "Anything else?").await;
    harness.wait_received(&phone, |message| message.text == "Anything else?").await;
    let texts: Vec<String> = phone.received().into_iter().skip(1).map(|message| message.text).collect();
    assert_eq!(texts, ["It ships today", "From the app", "Anything else?"]);
    let events = harness.events(&session).await;
    let external = events.iter().filter(|event| event["external"] == true).map(|event| &event["text"]);
    assert_eq!(external.collect::<Vec<_>>(), ["From the app"]);

    let shell =
        Shell::new().env("STAFF", &harness.node.staff_url()).env("TOKEN", API_KEY).env("SESSION", &session);
    let service = format!("service={SERVICE}");
    shell
        .run_document(
            include_str!("../../../docs/administration/channels/receiving.md"),
            &[("service=messages", &service)],
        )
        .await;
}
