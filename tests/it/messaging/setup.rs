//! `holdfast channel try`, and the status of channels.

use std::process::Stdio;

use axum::http::StatusCode;
use axum::response::IntoResponse;
use holdfast_provider_simulator::{Action, Kind};
use serde_json::{Value, json};
use tokio::io::{AsyncBufReadExt as _, BufReader};

use super::gateway::{
    APP_SECRET, Mock, has_metric, post_webhook, text_message, wait_for_sessions, webhook_body, whatsapp_toml,
};
use super::support::Harness;
use crate::support::Agent;
use crate::support::http::http_request;
use crate::support::node::{API_KEY, center, holdfast};
use crate::support::wait::until;

/// Runs the command, and sends the phrase that it asks for. Returns its output, and whether it succeeded.
async fn try_channel(harness: &Harness, kind: Kind, options: &[&str]) -> (String, bool) {
    let mut command = tokio::process::Command::from(holdfast());
    command.args(["channel", "try", kind.name(), "--wait", "20"]).args(options);
    command.env("HOLDFAST_OPS_URL", harness.node.ops_url()).env("HOLDFAST_KEY", API_KEY);
    let mut child = command.stdout(Stdio::piped()).kill_on_drop(true).spawn().expect("the binary runs");
    let mut lines = BufReader::new(child.stdout.take().expect("a pipe")).lines();
    let mut output = String::new();
    while let Some(line) = lines.next_line().await.expect("text") {
        if let Some((_, phrase)) = line.split_once("seconds: ") {
            harness.phone(kind, 2).send_text("A real customer").await;
            harness.phone(kind, 1).send_text(&phrase.replace("hold", "Hold")).await;
        }
        output += &format!("{line}\n");
    }
    (output, child.wait().await.expect("it ends").success())
}

#[tokio::test]
async fn the_command_prints_the_settings_and_exchanges_a_message() {
    let harness = Harness::start(&[Kind::WhatsApp, Kind::Telegram]).await;
    let (output, succeeded) = try_channel(&harness, Kind::WhatsApp, &[]).await;
    assert!(succeeded && output.contains("The provider reported the reply as"), "{output}");
    let value =
        |label: &str| output.lines().find_map(|line| line.trim().strip_prefix(label)).expect(label).trim();
    assert_eq!(value("Webhook URL:"), format!("{}/channels/whatsapp", harness.simulator.url()));
    assert_eq!(value("Subscribe to:"), "messages, user_preferences, smb_message_echoes");
    let query = format!("hub.mode=subscribe&hub.challenge=42&hub.verify_token={}", value("Verify token:"));
    assert_eq!(
        http_request("GET", &format!("{}/channels/whatsapp?{query}", harness.node.public_url()))
            .send()
            .await
            .text,
        "42"
    );
    let replies = |number| {
        let received = harness.phone(Kind::WhatsApp, number).received();
        received.iter().filter(|message| message.text.contains("your test message")).count()
    };
    assert_eq!((replies(1), replies(2)), (1, 0));

    let start = output.find("# Approved templates").zip(output.find("\nSend this message"));
    let templates = start.map(|(start, end)| &output[start..end]).expect("templates");
    let active = harness.node.ops_request("GET", "/v1/config").send().await;
    let request = harness.node.ops_request("PUT", "/v1/config").header("if-match", &active.etag);
    request.text(format!("{}\n{templates}", active.text)).send().await.ok_json();
    assert!(status(&harness, "whatsapp").await["templates"][0]["key"].is_string());

    let (output, succeeded) = try_channel(&harness, Kind::Telegram, &["--register"]).await;
    assert!(
        succeeded && output.contains("is registered") && output.contains("sends no receipts"),
        "{output}"
    );
}

#[tokio::test]
async fn the_console_checks_every_kind_and_exchanges_a_message() {
    let harness = Harness::start(&Kind::ALL).await;
    for kind in Kind::ALL {
        let request = |route: &str, body: &Value| {
            harness.staff_request("POST", &format!("/v1/admin/channels/{}/{route}", kind.name())).json(body)
        };
        let options = json!({"register": kind == Kind::Telegram});
        let checked = request("check", &options).send().await.ok_json();
        let findings = checked["findings"].as_array().expect("findings");
        assert!(findings.iter().all(|finding| finding["fix"].is_null()), "{kind:?}: {checked}");
        assert_eq!(checked["webhook"].is_null(), kind == Kind::Smpp);
        assert_eq!(checked["templates"][0]["key"].is_string(), kind == Kind::WhatsApp);

        let started = request("test", &json!({})).send().await.ok_json();
        assert_eq!(started["problem"]["text"], "The test message did not arrive.");
        assert_eq!(request("test", &json!({"phrase": "hello", "since": 0})).send().await.status, 422);
        let phone = harness.phone(kind, 1);
        phone.send_text(started["phrase"].as_str().expect("a phrase")).await;
        let poll = json!({"phrase": started["phrase"], "since": started["since"]});
        until(kind.name(), || async {
            let progress = request("test", &poll).send().await.ok_json();
            // Instagram reports only that a message was read.
            if kind == Kind::Instagram && progress["sent"] == true {
                phone.send(Action::Read).await;
            }
            progress["problem"].is_null().then_some(())
        })
        .await;
        assert_eq!(phone.received().iter().filter(|it| it.text.contains("your test message")).count(), 1);
        assert!(status(&harness, kind.name()).await["last_bad_signature_at"].is_null(), "{kind:?}");
    }
}

async fn status(harness: &Harness, name: &str) -> Value {
    let list = harness.staff_request("GET", "/v1/channels").send().await.ok_json();
    list["channels"]
        .as_array()
        .and_then(|all| all.iter().find(|it| it["name"] == name))
        .expect("listed")
        .clone()
}

#[tokio::test]
async fn rejected_and_expiring_credentials_are_reported_with_their_fix() {
    let expired = json!({"error": {"code": 190, "message": "a-token has expired"}}).to_string();
    let api = Mock::start(move |_, _| (StatusCode::UNAUTHORIZED, expired.clone()).into_response()).await;
    let table = whatsapp_toml("wa", APP_SECRET, &api) + "token_expires = \"2020-01-01\"";
    let harness = Harness::builder(&[]).extra_toml(&table).start().await;
    let output = harness.node.run_cli(&["channel", "try", "wa"]).await;
    let printed = String::from_utf8_lossy(&output.stdout);
    assert_eq!((output.status.code(), printed.matches("Fix: ").count()), (Some(1), 2), "{printed}");
    assert!(
        printed.contains("190") && printed.contains("2020-01-01") && !printed.contains("a-token"),
        "{printed}"
    );
    let output = harness.node.run_cli(&["channel", "try", "whatsapp"]).await;
    assert!(String::from_utf8_lossy(&output.stderr).contains("configured: wa"));

    assert_eq!(status(&harness, "wa").await["status"], "credentials_expiring");
    assert!(has_metric(&harness, &["holdfast_delivery_failing", "credentials_expiring"], 1).await);
    post_webhook(&harness, "wa", &webhook_body(&[("wa", vec![text_message("12025550101", "in-1")])]))
        .await
        .ok_json();
    harness.reply(&wait_for_sessions(&harness, 1).await[0], "Welcome").await;
    let rejected = until("the status to change", || async {
        let status = status(&harness, "wa").await;
        (status["status"] == "credentials_rejected" && status["last_received_at"].is_string())
            .then_some(status)
    });
    let rejected = rejected.await;
    assert!(rejected["last_error"]["fix"].is_string() && rejected["last_sent_at"].is_null(), "{rejected}");
    let gauge = ["holdfast_delivery_failing", "credentials_rejected"];
    until("the gauge", || async { has_metric(&harness, &gauge, 1).await.then_some(()) }).await;
}

#[tokio::test]
async fn staff_see_the_channels_of_their_units_and_only_admins_try_them() {
    let api = Mock::start(|_, _| StatusCode::OK.into_response()).await;
    let other = "[unit.other]\ntitle = \"Other\"\n[queue.other]\nunit = \"other\"\n\
                 [service.other]\nunit = \"other\"\nqueue = \"other\"\nasync = true\n";
    let password = center().lines().find(|line| line.starts_with("password")).expect("a hash").to_owned();
    let supervisor =
        format!("[agent.sam]\nnick = \"Sam\"\nunits = [\"demo\"]\nroles = [\"supervisor\"]\n{password}\n");
    let channel = whatsapp_toml("foreign", APP_SECRET, &api).replace("\"inbox\"", "\"other\"");
    let harness =
        Harness::builder(&[Kind::Telegram]).extra_toml(other).extra_toml(&channel).extra_toml(&supervisor);
    let harness = harness.start().await;
    for name in ["ann", "sam"] {
        let agent = Agent::sign_in(&harness.node, name).await;
        let list = agent.request("GET", "/v1/channels").send().await.ok_json();
        let [channel] = &list["channels"].as_array().expect("channels")[..] else { panic!("{name}: {list}") };
        assert_eq!((&channel["name"], &channel["status"]), (&json!("telegram"), &json!("ok")));
        assert!(channel["webhook_url"].is_null());
        for route in ["check", "test"] {
            let request =
                http_request("POST", &format!("{}/channels/telegram/{route}", harness.node.ops_url()));
            assert_eq!(request.bearer(&agent.token).json(&json!({})).send().await.status, 403);
        }
    }
    assert!(status(&harness, "foreign").await["webhook_url"].is_string());
    let admin =
        Agent::sign_in(&harness.node, "sue").await.request("GET", "/v1/channels").send().await.ok_json();
    assert_eq!(admin["channels"].as_array().map(Vec::len), Some(2));
    assert_eq!(
        http_request("GET", &format!("{}/v1/channels", harness.node.staff_url())).send().await.status,
        401
    );
    assert_eq!(
        http_request("GET", &format!("{}/v1/channels", harness.node.public_url())).send().await.status,
        404
    );
}

#[tokio::test]
async fn a_failed_finding_fails_the_test_in_the_console_as_on_the_command_line() {
    // No app is subscribed.
    let api = Mock::start(|_, _| json!({"data": []}).to_string().into_response()).await;
    let harness = Harness::builder(&[]).extra_toml(&whatsapp_toml("wa", APP_SECRET, &api)).start().await;
    let admin = Agent::sign_in(&harness.node, "sue").await;
    let result = admin.request("POST", "/v1/admin/integrations/channel/wa/test").send().await.ok_json();
    assert_eq!((&result["ok"], &result["stage"]), (&json!(false), &json!("configuration")), "{result}");
    assert!(result["detail"].as_str().is_some_and(|detail| detail.contains("No app is subscribed")));
}

#[tokio::test]
async fn a_template_with_named_values_and_a_media_header_is_printed_and_sent() {
    let components = json!([{"type": "HEADER", "format": "IMAGE"}, {"type": "BODY", "text": "Hi {{name}}"}]);
    let template = json!({"name": "offer", "language": "en", "status": "APPROVED", "components": components});
    let response = json!({"data": [template], "messages": [{"id": "wamid.out"}]}).to_string();
    let api = Mock::start(move |_, _| response.clone().into_response()).await;
    let harness = Harness::builder(&[]).extra_toml(&whatsapp_toml("wa", APP_SECRET, &api)).start().await;
    let output = harness.node.run_cli(&["channel", "try", "wa", "--wait", "0"]).await;
    let printed = String::from_utf8_lossy(&output.stdout);
    let table =
        printed.split_once("# Approved").and_then(|(_, rest)| rest.split_once('\n')).expect("a table").1;
    let url = format!("{}/offer.png", api.url);
    let table = table.replace("header_url = \"\"", &format!("header_url = \"{url}\""));
    let active = harness.node.ops_request("GET", "/v1/config").send().await;
    let request = harness.node.ops_request("PUT", "/v1/config").header("if-match", &active.etag);
    request.text(format!("{}\n{table}", active.text)).send().await.ok_json();

    let start = json!({"channel": "wa", "to": "+12025550101", "template": "offer", "values": ["**Kim**"]});
    harness.staff_request("POST", "/v1/sessions").json(&start).send().await.ok_json();
    let sent =
        until("the template", || async { api.requests().into_iter().find(|it| it.path == "/wa/messages") });
    let sent: Value = serde_json::from_slice(&sent.await.body).unwrap();
    let expected = json!([
        {"type": "header", "parameters": [{"type": "image", "image": {"link": url}}]},
        {"type": "body", "parameters": [{"type": "text", "parameter_name": "name", "text": "**Kim**"}]},
    ]);
    assert_eq!(sent["template"]["components"], expected);
}
