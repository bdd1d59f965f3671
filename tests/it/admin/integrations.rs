//! Tests and health of integrations, against mock servers on loopback.

use holdfast_provider_simulator::{Kind, PushService};
use serde_json::{Value, json};

use super::support::{admin, audit_entries, start};
use crate::api::outbound::smtp_server::{Behavior, SmtpServer};
use crate::api::outbound::{Mock, SECRET, reply, service_toml};
use crate::messaging::support::Harness;
use crate::support::provider::{CLIENT_ID_AND_SECRET, MockProvider};
use crate::support::wait::until;
use crate::support::{Customer, Node};

const PRIVATE_BODY: &str = "the body of a response is private";

async fn test_integration(node: &Node, integration: &str) -> Value {
    let response = admin(node, "POST", &format!("/v1/admin/integrations/{integration}/test")).send().await;
    assert!(!response.text.contains(PRIVATE_BODY));
    let result = response.ok_json();
    assert_eq!(result["ok"], result["stage"].is_null());
    result
}

async fn health(node: &Node, kind: &str, name: &str) -> Value {
    let list = admin(node, "GET", "/v1/admin/integrations").send().await.ok_json();
    let mut all = list["integrations"].as_array().expect("a list").iter();
    all.find(|one| one["kind"] == kind && one["name"] == name).expect("a listed integration").clone()
}

fn sign_in_toml(name: &str, issuer: &str, secret: &str) -> String {
    format!(
        "[sign_in.{name}]\nissuer = \"{issuer}\"\nclient = \"{}\"\nsecret = \"{secret}\"\n",
        CLIENT_ID_AND_SECRET.0
    )
}

#[tokio::test]
async fn a_test_names_the_failing_stage_and_health_follows_tests_and_traffic() {
    let mock = Mock::start(|request| match request.uri.as_str() {
        "/good" => reply(200, &json!({})),
        "/denied" => reply(401, &json!({ "message": PRIVATE_BODY })),
        "/garbled" => reply(200, &json!(PRIVATE_BODY)),
        _ => reply(500, &json!({ "message": PRIVATE_BODY })),
    })
    .await;
    let smtp = SmtpServer::start(Behavior::PlainOnly).await;
    let provider = MockProvider::start().await;
    let closed = holdfast_testkit::ports::ReservedPort::loopback();
    let table = |kind: &str, name: &str, base: &str| {
        format!("[{kind}.{name}]\nurl = \"{base}/{name}\"\nsecret = \"{SECRET}\"\n")
    };
    let tables = [
        ["good", "denied", "broken"].map(|name| table("webhook", name, &mock.url)).concat(),
        ["good", "garbled"].map(|name| table("bot", name, &mock.url)).concat(),
        table("bot", "closed", &format!("http://{}", closed.address())),
        table("push", "custom", &mock.url).replace("/custom", "/good"),
        format!("[mail]\nsmtp = \"smtp://127.0.0.1:{}\"\nfrom = \"chat@shop.example\"\n", smtp.port),
        sign_in_toml("good", &provider.issuer_url, CLIENT_ID_AND_SECRET.1),
        sign_in_toml("denied", &provider.issuer_url, "another secret"),
        sign_in_toml("broken", &mock.url, CLIENT_ID_AND_SECRET.1),
        service_toml("calls", &["call = \"broken\""]),
    ];
    let node = start(&tables.concat()).await;

    assert_eq!(
        health(&node, "webhook", "broken").await,
        json!({"kind": "webhook", "name": "broken", "status": "unused", "nodes": []})
    );
    Customer::create(&node, "calls").await;
    let failing = until("the failed call", || async {
        Some(health(&node, "webhook", "broken").await).filter(|health| health["status"] == "failing")
    });
    assert_eq!(failing.await["nodes"][0]["last_error"]["detail"], "HTTP 500");

    let passing =
        ["webhook/good", "bot/good", "push/custom", "mail/mail", "sign_in/good"].map(|name| (name, None));
    let failing = [
        ("webhook/denied", "authentication"),
        ("webhook/broken", "request"),
        ("bot/garbled", "response"),
        ("bot/closed", "connection"),
        ("sign_in/denied", "authentication"),
        ("sign_in/broken", "request"),
    ];
    for (integration, stage) in passing.into_iter().chain(failing.map(|(name, stage)| (name, Some(stage)))) {
        let result = test_integration(&node, integration).await;
        assert_eq!(result["stage"].as_str(), stage, "{integration}: {result}");
        let (kind, name) = integration.split_once('/').expect("two parts");
        assert_eq!(health(&node, kind, name).await["status"], if stage.is_none() { "ok" } else { "failing" });
    }
    let sent = mock.requests("/good");
    assert_eq!([&sent[0].json()["type"], &sent[1].json()["type"]], ["webhook.test", "bot.message"]);
    assert!(
        sent.len() == 3 && sent.iter().all(|request| request.header("webhook-signature").starts_with("v1,"))
    );
    assert!(
        smtp.commands().contains("EHLO") && !smtp.commands().contains("MAIL FROM"),
        "{}",
        smtp.commands()
    );
    assert_eq!(audit_entries(&node, "action=integration_test&object=bot:closed").await.len(), 1);

    for unknown in ["bot/absent", "robot/good", "push/web", "mail/other"] {
        assert_eq!(
            admin(&node, "POST", &format!("/v1/admin/integrations/{unknown}/test")).send().await.status,
            404
        );
    }
}

#[tokio::test]
async fn channels_and_push_services_are_tested_without_a_message() {
    let builder = Harness::builder(&[Kind::Telegram, Kind::WhatsApp]).push(&[
        PushService::Web,
        PushService::Fcm,
        PushService::Apns,
    ]);
    let harness = builder.start().await;
    let node = &harness.node;
    assert_eq!(test_integration(node, "channel/telegram").await["detail"], "The bot has no webhook.");
    for integration in ["channel/whatsapp", "push/web", "push/fcm", "push/apns"] {
        let result = test_integration(node, integration).await;
        assert_eq!(result["ok"], true, "{integration}: {result}");
    }
    assert_eq!(harness.simulator.rejections(), [""; 0]);
    assert_eq!(health(node, "push", "web").await["status"], "unused", "that test contacts nobody");

    let active = node.ops_request("GET", "/v1/config").send().await;
    let telegram = active.text.split("[channel.telegram]").nth(1).expect("the table");
    let token = telegram.lines().find(|line| line.starts_with("token")).expect("its token");
    let text = active.text.replace(token, "token = \"1:revoked\"");
    node.ops_request("PUT", "/v1/config").header("if-match", &active.etag).text(text).send().await.ok_json();
    let result = test_integration(node, "channel/telegram").await;
    assert_eq!(result["stage"], "authentication", "{result}");
    assert!(
        result["findings"][0]["fix"].is_string() && !result.to_string().contains("1:revoked"),
        "{result}"
    );
}
