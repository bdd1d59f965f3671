//! The simulator's own rules, against a stand-in for Holdfast. The wire formats are tested end to end, in the
//! server's `messaging::channels`.
#![expect(clippy::disallowed_methods, reason = "the stand-in runs as a task of the test")]

use std::time::Duration;

use axum::http::StatusCode;
use holdfast_provider_simulator::{Action, Fault, Kind, Simulator, Status};
use serde_json::{Value, json};
use tokio::sync::mpsc::{UnboundedReceiver, unbounded_channel};

const WHATSAPP_SEND_PATH: &str = "/whatsapp/104000000000000/messages?access_token=simulated-meta-token";

struct Fixture {
    simulator: Simulator,
    webhooks: UnboundedReceiver<String>,
}

impl Fixture {
    /// The stand-in responds to its first `failures` webhooks with 503.
    async fn start(failures: usize) -> Self {
        let (sender, webhooks) = unbounded_channel();
        let count = std::sync::Arc::new(std::sync::atomic::AtomicUsize::new(0));
        let receive = move |body: bytes::Bytes| {
            sender.send(String::from_utf8_lossy(&body).into_owned()).ok();
            let fails = count.fetch_add(1, std::sync::atomic::Ordering::SeqCst) < failures;
            std::future::ready(if fails { StatusCode::SERVICE_UNAVAILABLE } else { StatusCode::OK })
        };
        let listener = tokio::net::TcpListener::bind("127.0.0.1:0").await.expect("a port");
        let url = format!("http://{}", listener.local_addr().expect("an address"));
        tokio::spawn(axum::serve(listener, axum::Router::new().fallback(receive)).into_future());
        let simulator = Simulator::start(0, 7).await.expect("it starts");
        simulator.set_nodes(&[url]).expect("loopback");
        Self { simulator, webhooks }
    }

    async fn webhook(&mut self) -> String {
        let next = tokio::time::timeout(Duration::from_secs(20), self.webhooks.recv()).await;
        next.expect("a webhook in time").expect("the stand-in runs")
    }

    async fn whatsapp_status(&mut self) -> Value {
        let body: Value = serde_json::from_str(&self.webhook().await).expect("JSON");
        body["entry"][0]["changes"][0]["value"]["statuses"][0].clone()
    }

    /// `None` if the connection was closed without a response.
    async fn post(&self, path: &str, body: Value) -> Option<(u16, Value)> {
        let client = reqwest::Client::builder().no_proxy().tls_certs_only([]).build().expect("a client");
        let response =
            client.post(format!("{}{path}", self.simulator.url())).json(&body).send().await.ok()?;
        Some((response.status().as_u16(), response.json().await.unwrap_or_default()))
    }

    async fn send_whatsapp(&self, field: &str, address: &str) -> Option<(u16, Value)> {
        self.post(
            WHATSAPP_SEND_PATH,
            json!({"messaging_product": "whatsapp", field: address, "text": {"body": "Hi"}}),
        )
        .await
    }
}

#[tokio::test]
async fn a_webhook_is_redelivered_until_it_is_acknowledged_and_can_be_duplicated() {
    let mut fixture = Fixture::start(1).await;
    fixture.simulator.inject(Kind::Telegram, Fault::DuplicateWebhook, 1);
    let phone = fixture.simulator.phone(Kind::Telegram, 1);
    phone.send_text("Hello").await;
    let first = fixture.webhook().await;
    assert_eq!([fixture.webhook().await, fixture.webhook().await], [first.clone(), first]);
    assert_eq!(phone.messages()[0].status, Status::Delivered);
}

#[tokio::test]
async fn whatsapp_checks_credentials_and_loses_a_scoped_id_in_to() {
    let fixture = Fixture::start(0).await;
    let phone = fixture.simulator.phone(Kind::WhatsApp, 1);
    phone.send_text("Hello").await;
    let (status, body) = fixture.post(&format!("{WHATSAPP_SEND_PATH}x"), json!({})).await.unwrap();
    assert_eq!((status, &body["error"]["code"]), (401, &json!(190)));
    let scoped_id = "US.13491208650000000001";
    assert_eq!(fixture.send_whatsapp("to", scoped_id).await.unwrap().0, 200);
    assert!(phone.received().is_empty());
    assert_eq!(fixture.send_whatsapp("recipient", scoped_id).await.unwrap().0, 200);
    assert_eq!(phone.received()[0].text, "Hi");
    assert_eq!(fixture.simulator.rejections().len(), 2);
}

#[tokio::test]
async fn whatsapp_reports_a_closed_window_in_a_receipt() {
    let mut fixture = Fixture::start(0).await;
    let phone = fixture.simulator.phone(Kind::WhatsApp, 1);
    phone.backdated(Duration::from_secs(25 * 3_600)).send_text("Hello").await;
    fixture.webhook().await;
    assert_eq!(fixture.send_whatsapp("to", &phone.address()).await.unwrap().0, 200);
    assert_eq!(fixture.whatsapp_status().await["errors"][0]["code"], 131_047);
    assert!(phone.received().is_empty());
}

#[tokio::test]
async fn a_template_reaches_a_phone_that_was_never_used() {
    let fixture = Fixture::start(0).await;
    let template = json!({"name": "news", "language": {"code": "en"}, "components": []});
    let send = async |to: &str| {
        let body =
            json!({"messaging_product": "whatsapp", "to": to, "type": "template", "template": template});
        fixture.post(WHATSAPP_SEND_PATH, body).await.unwrap().0
    };
    assert_eq!(send("12025550107").await, 200);
    assert_eq!(fixture.simulator.phone(Kind::WhatsApp, 7).received()[0].template.as_deref(), Some("news"));
    assert_ne!(send("4930123456").await, 200);
}

#[tokio::test]
async fn scripted_faults_apply_once_each() {
    let mut fixture = Fixture::start(0).await;
    let phone = fixture.simulator.phone(Kind::WhatsApp, 1);
    phone.send_text("Hello").await;
    fixture.webhook().await;
    for fault in [Fault::Throttle, Fault::Disconnect, Fault::ReorderReceipts] {
        fixture.simulator.inject(Kind::WhatsApp, fault, 1);
    }
    assert_eq!(fixture.send_whatsapp("to", &phone.address()).await.unwrap().1["error"]["code"], 130_429);
    assert_eq!(fixture.send_whatsapp("to", &phone.address()).await, None);
    assert_eq!(phone.received().len(), 1, "it was accepted before the connection closed");
    assert_eq!(fixture.whatsapp_status().await["status"], "delivered");
    assert_eq!(fixture.whatsapp_status().await["status"], "sent");
    assert_eq!(fixture.send_whatsapp("to", &phone.address()).await.unwrap().0, 200);
    assert!(fixture.simulator.rejections().is_empty());
}

#[tokio::test]
async fn random_faults_repeat_with_their_seed() {
    let mut runs = Vec::new();
    for _ in 0..2 {
        let fixture = Fixture::start(0).await;
        let address = fixture.simulator.phone(Kind::WhatsApp, 1).address();
        fixture.simulator.inject_randomly(Kind::WhatsApp, Fault::ServerError, 0.5);
        let mut statuses = Vec::new();
        for _ in 0..12 {
            statuses.push(fixture.send_whatsapp("to", &address).await.unwrap().0);
        }
        runs.push(statuses);
    }
    assert!(runs[0] == runs[1] && runs[0].contains(&200) && runs[0].contains(&500), "{runs:?}");
}

#[tokio::test]
async fn wechat_allows_five_replies_and_its_tokens_expire() {
    let fixture = Fixture::start(0).await;
    let phone = fixture.simulator.phone(Kind::WeChat, 1);
    let send = async |token: u32| {
        let path = format!("/wechat/cgi-bin/message/custom/send?access_token=access-token-{token}");
        let body = json!({"touser": phone.address(), "msgtype": "text", "text": {"content": "Hi"}});
        fixture.post(&path, body).await.unwrap().1["errcode"].as_i64().unwrap()
    };
    assert_eq!(send(0).await, 45_015);
    phone.send_text("Hello").await;
    for expected in [0, 0, 0, 0, 0, 45_047] {
        assert_eq!(send(0).await, expected);
    }
    phone.send_text("More").await;
    fixture.simulator.inject(Kind::WeChat, Fault::ExpiredToken, 1);
    assert_eq!([send(0).await, send(0).await, send(1).await], [42_001, 42_001, 0]);
}

#[tokio::test]
async fn the_control_api_acts_and_rejects_bad_input() {
    let fixture = Fixture::start(0).await;
    let status =
        async |path: &str, body: Value| fixture.post(&format!("/control/{path}"), body).await.unwrap().0;
    for kind in Kind::ALL.into_iter().filter(|kind| *kind != Kind::Smpp) {
        let path = format!("phones/{}/3", kind.name());
        assert_eq!(status(&path, json!({"type": "text", "text": "Hello"})).await, 200);
        assert_eq!(
            status(&path, json!({"type": "file", "name": "a", "mime": "image/png", "data": "AA=="})).await,
            200
        );
        assert_eq!(status(&path, json!({"type": "tap", "title": "Yes"})).await, 422);
        assert_eq!(fixture.simulator.phone(kind, 3).messages().len(), 2);
    }
    assert_eq!(status("phones/twilio/3", json!({"type": "typing"})).await, 422);
    assert_eq!(status("faults", json!({"target": "x", "fault": "throttle", "times": 1})).await, 204);
    assert_eq!(
        status("faults", json!({"target": "consumer", "fault": "timeout", "probability": 2})).await,
        422
    );
    assert_eq!(status("nodes", json!(["https://chat.example.com"])).await, 422);
    let load = json!({"channel": "whatsapp", "rate": 1_000, "count": 20, "phones": 5});
    assert_eq!(fixture.post("/control/load", load).await.unwrap().1["acknowledged"], 20);
    assert!(fixture.simulator.phone(Kind::X, 3).try_send(Action::Voice).await.is_err());
}
