//! Calls: signatures, retries, and what is logged.

use aws_lc_rs::hmac;
use axum::response::IntoResponse as _;
use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use serde_json::json;

use super::{
    Mock, SECRET, assert_logged_once, chat, plan, reply, service_toml, wait_for_message, wait_for_result,
};
use crate::support::wait::until;

fn webhook_toml(name: &str, base: &str, step: &str) -> String {
    let flow = service_toml(name, &[&format!("call = \"{name}\"; {step}")]);
    format!("{flow}[webhook.{name}]\nurl = \"{base}/{name}?token=url-secret\"\nsecret = \"{SECRET}\"\n")
}

#[tokio::test]
async fn a_call_is_signed_with_both_secrets_during_a_rotation() {
    let previous = "whsec_AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA";
    let mock = Mock::start(|_| reply(200, &json!({}))).await;
    let node = plan(&[webhook_toml("crm", &mock.url, ""), format!("previous_secret = \"{previous}\"")])
        .start()
        .await;
    assert_eq!(wait_for_result(&chat(&node, "crm", "Hi").await).await, "ok");

    let call = mock.wait_for_request("/crm", 0).await;
    let content = format!("{}.{}.{}", call.header("webhook-id"), call.header("webhook-timestamp"), call.body);
    let expected = [SECRET, previous].map(|secret| {
        let key = hmac::Key::new(hmac::HMAC_SHA256, &STANDARD.decode(&secret["whsec_".len()..]).unwrap());
        format!("v1,{}", STANDARD.encode(hmac::sign(&key, content.as_bytes())))
    });
    assert_eq!(call.header("webhook-signature"), expected.join(" "));
}

#[tokio::test]
async fn retry_after_is_honored_in_every_format() {
    let formats = [
        ("seconds", "retry-after", "60"),
        ("fraction", "retry-after", "60.5"),
        ("date", "retry-after", "Fri, 01 Jan 2100 00:00:00 GMT"),
        ("millis", "retry-after-ms", "60000"),
    ];
    let mock = Mock::start(move |request| {
        let (_, header, value) =
            formats.iter().find(|(name, ..)| request.uri[1..].starts_with(name)).unwrap();
        ([(*header, *value)], reply(429, &json!({}))).into_response()
    })
    .await;
    let node = plan(&formats.map(|(name, ..)| webhook_toml(name, &mock.url, ""))).start().await;
    for (name, ..) in formats {
        assert_eq!(wait_for_result(&chat(&node, name, "Hi").await).await, "timeout");
        assert_eq!(mock.requests(&format!("/{name}")).len(), 1, "{name}");
    }
}

#[tokio::test]
async fn a_failure_is_logged_once_with_its_cause_and_without_secrets_or_chat_text() {
    let mock = Mock::start(|request| match &request.uri[..5] {
        "/busy" => reply(429, &json!({ "error": { "code": "insufficient_quota", "message": request.body } })),
        "/echo" => reply(400, &json!({ "error": "Cleo", "code": "url-secret" })),
        _ => reply(503, &json!({})),
    })
    .await;
    let send = "send = { name = \"{{ nick }}\" }";
    let tables = [
        webhook_toml("busy", &mock.url, &format!("{send}; within = \"2s\"")),
        webhook_toml("echo", &mock.url, send),
        webhook_toml("down", &mock.url, "within = \"1h\""),
    ];
    let node = plan(&tables).start().await;
    let busy = chat(&node, "busy", "Hi").await;
    let echo = chat(&node, "echo", "Hi").await;
    chat(&node, "down", "Hi").await;
    assert_eq!([wait_for_result(&busy).await, wait_for_result(&echo).await], ["timeout", "refused"]);
    assert_logged_once(&node, &busy, &["busy", "HTTP 429 insufficient_quota"]).await;
    assert_logged_once(&node, &echo, &["echo", "HTTP 400"]).await;

    mock.wait_for_request("/down", 2).await;
    let log = node.log();
    assert_eq!(log.matches("destination is failing").count(), 1, "{log}");
    assert!(!log.contains("Cleo") && !log.contains("url-secret"), "{log}");
}

#[tokio::test]
async fn a_large_successful_response_is_ok() {
    let mock = Mock::start(|request| {
        let padding = if request.uri.starts_with("/huge") { 3_000_000 } else { 70_000 };
        reply(200, &json!({ "padding": "x".repeat(padding), "tier": "gold" }))
    })
    .await;
    let keep = "keep = { \"system.tier\" = \"tier\" }";
    let tier =
        service_toml("tier", &[&format!("call = \"large\"; {keep}"), "say = \"tier: {{ system.tier }}\""]);
    let node = plan(&[webhook_toml("huge", &mock.url, keep), webhook_toml("large", &mock.url, ""), tier])
        .start()
        .await;
    assert_eq!(wait_for_result(&chat(&node, "huge", "Hi").await).await, "ok");
    assert_eq!(wait_for_message(&chat(&node, "tier", "Hi").await, "tier: ").await, "gold");
}

#[tokio::test]
async fn without_root_certificates_the_node_warns_and_only_tls_requests_fail() {
    let mock = Mock::start(|_| reply(200, &json!({}))).await;
    let empty = tempfile::tempdir().unwrap();
    let https = mock.url.replace("http:", "https:");
    let node = plan(&[webhook_toml("plain", &mock.url, ""), webhook_toml("tls", &https, "within = \"1s\"")])
        .env("SSL_CERT_DIR", empty.path().to_str().unwrap())
        .env("SSL_CERT_FILE", "/dev/null")
        .start()
        .await;
    until("the warning", || std::future::ready(node.log().find("no root certificates"))).await;
    assert_eq!(wait_for_result(&chat(&node, "tls", "Hi").await).await, "timeout");
    assert_eq!(wait_for_result(&chat(&node, "plain", "Hi").await).await, "ok");
}
