//! Every channel end to end, against the simulator. One node serves all channels of a test.

use futures_util::future::join_all;
use holdfast_provider_simulator::{Action, Fault, Kind, Phone, PushService};
use serde_json::{Value, json};

use super::support::Harness;
use crate::support::Customer;
use crate::support::http::http_request;
use crate::support::node::center;
use crate::support::wait::until;

const QUESTION: &str = "Où est ma commande? <b> & \"]]>\" 📦";
const ANSWER: &str = "Elle arrive demain <3 & merci 🚚";
const AGENT: &str = r#"
[agent.max]
nick = "Max"
units = ["demo"]
roles = ["agent"]
queues = ["support"]
capacity = 20
"#;
const TOPIC_FLOW: &str = r#"
[[flow.topic]]
step = "topic"
ask = "What is it about?"
choices = ["An order", "A bill"]
save = "customer.topic"

[[flow.topic]]
step = "confirm"
say = "Topic: {{ customer.topic }}"

[[flow.topic]]
step = "queue"
queue = "support"
"#;

fn photo(seed: u8) -> Vec<u8> {
    let mut photo = b"\x89PNG\r\n\x1a\n\0\0\0\rIHDR".to_vec();
    photo.extend((0..=255).cycle().take(5_000).map(|byte: u8| byte ^ seed));
    photo
}

/// Runs a scenario on all channels at once. No provider may have rejected a request.
async fn on_every_channel(harness: &Harness, scenario: impl AsyncFn(&Harness, Phone)) {
    join_all(Kind::ALL.map(|kind| scenario(harness, harness.phone(kind, 1)))).await;
    assert_eq!(harness.simulator.rejections(), [""; 0]);
}

async fn wait_until_sent(harness: &Harness, session: &str, seq: &Value) -> Value {
    let is_final = |event: &Value| event["type"] == "delivery_recorded" && event["outcome"] == "sent";
    harness.wait_event(session, |event| is_final(event) && event["of"] == *seq).await
}

#[tokio::test]
async fn a_customer_and_an_agent_exchange_text_and_a_file() {
    let center = center();
    let password = center.lines().find(|line| line.starts_with("password_hash")).expect("a demo agent");
    let harness = Harness::builder(&Kind::ALL).extra_toml(&format!("{AGENT}{password}")).start().await;
    let agent = harness.ready_agent("max").await;
    on_every_channel(&harness, async |harness, phone| {
        let kind = phone.kind();
        phone.send_text(QUESTION).await;
        let session = harness.wait_session(&phone).await;
        let events = harness.events(&session).await;
        assert!(events.iter().any(|event| event["text"] == QUESTION), "{kind:?}: {events:#?}");
        let post = |resource: &str| agent.request("POST", &format!("/v1/sessions/{session}/{resource}"));
        harness.accept(&agent, &session).await;
        let sent = post("messages").json(&json!({"text": ANSWER})).send().await.ok_json();
        harness.wait_received(&phone, |message| message.text.ends_with(ANSWER)).await;
        wait_until_sent(harness, &session, &sent["seq"]).await;

        if kind == Kind::Smpp {
            post("files?name=label.png").body(photo(2)).send().await.ok_json();
            let text = harness.wait_received(&phone, |message| message.text.contains("label.png")).await.text;
            let url = text.lines().last().expect("a link");
            assert!(
                url.starts_with(harness.simulator.url())
                    && http_request("GET", url).send_raw().await.2 == photo(2)
            );
            return;
        }
        phone.send(Action::file("lid.png", "image/png", &photo(1))).await;
        let file = harness.wait_event(&session, |event| event["kind"] == "file").await;
        let link =
            agent.request("GET", &format!("/v1/sessions/{session}/files/{}", file["seq"])).send().await;
        let url = format!("{}{}", harness.node.staff_url(), link.ok_json()["url"].as_str().expect("a path"));
        assert!(
            http_request("GET", &url).send_raw().await.2 == photo(1),
            "{kind:?}: the stored file differs"
        );

        post("files?name=label.png").body(photo(2)).send().await.ok_json();
        let file =
            harness.wait_received(&phone, |message| message.file.is_some()).await.file.expect("a file");
        assert!(file.data == photo(2), "{kind:?}: {file:?} differs from the sent file");
    })
    .await;
}

#[tokio::test]
async fn a_choice_is_answered_with_a_button_or_its_number() {
    let harness =
        Harness::builder(&Kind::ALL).service_keys("flow = \"topic\"").extra_toml(TOPIC_FLOW).start().await;
    on_every_channel(&harness, async |harness, phone| {
        phone.send_text("Hello").await;
        let has_buttons = !matches!(phone.kind(), Kind::Twilio | Kind::Smpp | Kind::X);
        if has_buttons {
            let offer = harness.wait_received(&phone, |message| !message.choices.is_empty()).await;
            assert!(offer.choices.iter().map(|choice| &choice.title).eq(["An order", "A bill"]), "{offer:?}");
        } else {
            harness.wait_received(&phone, |message| message.text.contains("1. An order\n2. A bill")).await;
        }
        harness.wait_received(&phone, |message| message.text.contains("What is it about?")).await;
        phone.send(Action::tap("A bill")).await;
        harness.wait_received(&phone, |message| message.text.contains("Topic: A bill")).await;
    })
    .await;
}

#[tokio::test]
async fn forged_and_oversized_webhooks_are_rejected_and_unknown_kinds_are_stored() {
    let harness = Harness::start(&Kind::ALL).await;
    on_every_channel(&harness, async |harness, phone| {
        let kind = phone.kind();
        let simulator = &harness.simulator;
        // It has no webhooks.
        if kind == Kind::Smpp {
            let url = format!("{}/channels/smpp", harness.node.public_url());
            return assert_eq!(http_request("POST", &url).json(&json!({})).send_raw().await.0, 403);
        }
        let forged = phone.webhook(Action::text("forged")).forged();
        assert_eq!(simulator.post(&forged).await, Some(403), "{kind:?}");
        let mut oversized = phone.webhook(Action::text("oversized"));
        oversized.body.push_str(&" ".repeat(3 << 20));
        assert_eq!(simulator.post(&oversized).await, Some(413), "{kind:?}");
        let unknown = phone.webhook(Action::Unknown);
        for _ in 0..2 {
            assert_eq!(simulator.post(&unknown).await, Some(200), "{kind:?}");
        }
        let events = harness.events(&harness.wait_session(&phone).await).await;
        let inbound =
            events.iter().filter(|event| event["provider_id"].is_string() && event["type"] == "message");
        let texts: Vec<_> = inbound.filter_map(|event| event["text"].as_str()).collect();
        assert!(
            matches!(texts[..], [text] if text.starts_with("Unsupported message (")),
            "{kind:?}: {texts:?}"
        );
    })
    .await;
}

#[tokio::test]
async fn a_lost_response_is_resolved_by_the_receipt() {
    let builder = Harness::builder(&[Kind::WhatsApp]).channel_keys(Kind::WhatsApp, "on_unknown = \"ask\"");
    let harness = builder.with_webhook("events = [\"message\"]").start().await;
    let phone = harness.phone(Kind::WhatsApp, 1);
    phone.hide_number();
    phone.send_text(QUESTION).await;
    let session = harness.wait_session(&phone).await;
    harness.accept_as_ann(&session).await;
    harness.simulator.inject(Kind::WhatsApp, Fault::Disconnect, 1);
    let seq = harness.reply(&session, ANSWER).await;
    assert_eq!(wait_until_sent(&harness, &session, &json!(seq)).await.get("possibly_duplicated"), None);
    assert_eq!(phone.received().iter().filter(|message| message.text == ANSWER).count(), 1);
    let is_answer = |body: &Value| body["data"]["event"]["seq"] == seq;
    until("the event webhook", || async {
        harness.simulator.deduplicated_events().into_iter().find(is_answer)
    })
    .await;
}

#[tokio::test]
async fn every_push_service_accepts_our_notification() {
    let services = [PushService::Web, PushService::Fcm, PushService::Apns, PushService::Custom];
    let harness =
        Harness::builder(&[]).push(&services).service_keys("timers.absent_after = \"1s\"").start().await;
    let notify = async |service| {
        let device = harness.simulator.subscribe_device(service);
        let customer = Customer::create(&harness.node, super::support::SERVICE).await;
        customer.request("PUT", "/push/phone").json(&device.registration()).send().await.ok_json();
        harness.reply(&customer.session, ANSWER).await;
        let notification = until("a notification", || async { device.notifications().pop() }).await;
        assert!(notification.to_string().contains("new message"), "{service:?}: {notification}");
    };
    join_all(services.map(notify)).await;
}

#[tokio::test]
async fn markdown_is_converted_for_every_channel_but_the_open_one() {
    const TYPED: &str = "**Soon**: see [the status](https://example.com/s)";
    let harness = Harness::start(&Kind::ALL).await;
    on_every_channel(&harness, async |harness, phone| {
        phone.send_text("When?").await;
        harness.reply(&harness.wait_session(&phone).await, TYPED).await;
        let expected = match phone.kind() {
            Kind::Open => TYPED,
            Kind::WhatsApp => "*Soon*: see the status (https://example.com/s)",
            _ => "Soon: see the status (https://example.com/s)",
        };
        assert_eq!(
            harness.wait_received(&phone, |message| message.text.contains("Soon")).await.text,
            expected
        );
    })
    .await;
}

#[tokio::test]
async fn a_credential_that_a_customer_pastes_is_removed_on_every_channel() {
    let harness = Harness::start(&Kind::ALL).await;
    let customer = Customer::create(&harness.node, super::support::SERVICE).await;
    let pasted = format!("Broken: t={}", customer.token);
    let check = async |session: &str| {
        let is_pasted = |event: &Value| event["text"].as_str().is_some_and(|text| text.starts_with("Broken"));
        assert_eq!(harness.wait_event(session, is_pasted).await["text"], "Broken: t=[removed]");
    };
    for _ in 0..2 {
        customer.send("retried", &pasted).await.ok_json();
    }
    check(&customer.session).await;
    on_every_channel(&harness, async |harness, phone| {
        phone.send_text(&pasted).await;
        check(&harness.wait_session(&phone).await).await;
    })
    .await;
}
