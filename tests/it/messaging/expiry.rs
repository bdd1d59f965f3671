//! What outlives its lifetime at a provider: file links, Instagram's token, and a message that arrives late.

use std::future::ready;

use axum::response::IntoResponse as _;
use holdfast_provider_simulator::Kind;
use serde_json::json;

use super::gateway::{
    APP_SECRET, Mock, accepting_api, post_webhook, text_message, wait_for_sessions, webhook_body,
    whatsapp_toml,
};
use super::support::{Harness, SERVICE};
use crate::released::clock;
use crate::support::http::http_request;
use crate::support::node::NodePlan;
use crate::support::wait::until;

#[tokio::test]
async fn opening_an_expired_file_link_sends_one_new_link() {
    let Some(library) = clock::libfaketime_path() else {
        return eprintln!("\n!!! SKIPPED: libfaketime is missing\n");
    };
    let offset = tempfile::NamedTempFile::new().unwrap();
    std::fs::write(&offset, "+0").unwrap();
    let plan =
        NodePlan::new().env("LD_PRELOAD", library.to_str().unwrap()).env("FAKETIME_DONT_FAKE_MONOTONIC", "1");
    let plan = plan.env("NO_FAKE_STAT", "1");
    let plan = plan.env("FAKETIME_TIMESTAMP_FILE", offset.path().to_str().unwrap());
    let mut harness = Harness::builder(&[Kind::Twilio]).service_keys("inbox = true").start_with(plan).await;
    let mut sent = Vec::new();
    for (number, is_closed) in [(1, false), (2, true)] {
        let phone = harness.phone(Kind::Twilio, number);
        phone.send_text("Send me the list").await;
        let session = format!("/v1/sessions/{}", harness.wait_session(&phone).await);
        let upload = harness.staff_request("POST", &format!("{session}/files?id=f&name=list.docx"));
        upload.body([b"PK\x03\x04".as_slice(), &vec![0; 6 << 20]].concat()).send().await.ok_json();
        let link = harness.wait_received(&phone, |it| it.text.contains("/v1/files/")).await.text;
        harness.wait_event(&harness.wait_session(&phone).await, |it| it["type"] == "delivery_recorded").await;
        if is_closed {
            harness
                .staff_request("POST", &format!("{session}/close"))
                .json(&json!({"id": "c"}))
                .send()
                .await
                .ok_json();
        }
        sent.push((phone, link));
    }
    harness.node.stop().await;
    std::fs::write(&offset, "+8d").unwrap();
    harness.node.start_and_wait().await;
    let open = async |text: &str| {
        let path = &text[text.find("/v1/files/").expect("a link")..];
        http_request("GET", &format!("{}{path}", harness.node.public_url())).send_raw().await
    };
    for (phone, old) in &sent {
        for _ in 0..2 {
            let is_renewed =
                || async { String::from_utf8_lossy(&open(old).await.2).contains("sent you a new one") };
            until("the expiry", || async { is_renewed().await.then_some(()) }).await;
        }
        let new = harness.wait_received(phone, |it| it.text.contains("/v1/files/") && it.text != *old).await;
        assert_eq!(open(&new.text).await.0, 200);
        let events = harness.events(harness.sessions(phone).await.last().unwrap()).await;
        assert!(
            events
                .iter()
                .filter(|it| it["text"].as_str().is_some_and(|it| it.contains("/v1/files/")))
                .count()
                <= 1
        );
    }
}

#[tokio::test]
async fn instagram_gets_the_renewed_token() {
    let api =
        Mock::start(|_, _| json!({"access_token": "renewed", "user_id": "1"}).to_string().into_response())
            .await;
    let table = format!(
        "[channel.ig]\nkind = \"instagram\"\nservice = \"{SERVICE}\"\naccount_id = \"1\"\ntoken = \"a-token\"\n\
         app_secret = \"{APP_SECRET}\"\napi_url = \"{}\"\n",
        api.url
    );
    let harness = Harness::builder(&[]).extra_toml(&table).start().await;
    let refresh = "/refresh_access_token";
    until("the renewal", || ready(api.requests().into_iter().find(|it| it.path == refresh))).await;
    until("the new token", || async {
        harness.staff_request("POST", "/v1/admin/channels/ig/check").json(&json!({})).send().await.ok_json();
        api.requests()
            .pop()
            .filter(|it| it.headers.get("authorization").is_some_and(|it| it == "Bearer renewed"))
    })
    .await;
}

#[tokio::test]
async fn a_wait_counts_from_the_providers_time() {
    let api = accepting_api().await;
    let table = whatsapp_toml("wa", APP_SECRET, &api);
    let harness = Harness::builder(&[]).service_keys("inbox = true").extra_toml(&table).start().await;
    let sent = jiff::Timestamp::now().as_second() - 3 * 3_600;
    let mut message = text_message("12025550101", "Where is my order?");
    message["timestamp"] = json!(sent.to_string());
    post_webhook(&harness, "wa", &webhook_body(&[("wa", vec![message])])).await.ok_json();
    let path = format!("/v1/inbox/{}", wait_for_sessions(&harness, 1).await[0]);
    let since = until("the entry", || async {
        harness.staff_request("GET", &path).send().await.json()["inbox"]["waiting_since"]
            .as_str()?
            .parse::<jiff::Timestamp>()
            .ok()
    });
    assert_eq!(since.await.as_second(), sent);
}
