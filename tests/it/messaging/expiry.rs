//! What outlives its lifetime at a provider: file links, Instagram's token, and a message that arrives late.

use std::future::ready;

use axum::response::IntoResponse as _;
use holdfast_provider_simulator::Kind;
use serde_json::json;

use super::gateway::{APP_SECRET, Mock, accepting_api, batch, conversations, post, text, whatsapp_toml};
use super::support::{Harness, SERVICE};
use crate::released::clock;
use crate::support::http::http_request;
use crate::support::node::Plan;
use crate::support::wait::until;

#[tokio::test]
async fn opening_an_expired_file_link_sends_one_new_link() {
    let Some(library) = clock::library() else { return eprintln!("\n!!! SKIPPED: libfaketime is missing\n") };
    let offset = tempfile::NamedTempFile::new().unwrap();
    std::fs::write(&offset, "+0").unwrap();
    let plan =
        Plan::new().set("LD_PRELOAD", library.to_str().unwrap()).set("FAKETIME_DONT_FAKE_MONOTONIC", "1");
    let plan = plan.set("NO_FAKE_STAT", "1");
    let plan = plan.set("FAKETIME_TIMESTAMP_FILE", offset.path().to_str().unwrap());
    let mut harness = Harness::builder(&[Kind::Twilio]).service_keys("inbox = true").start_with(plan).await;
    let mut sent = Vec::new();
    for (number, is_closed) in [(1, false), (2, true)] {
        let phone = harness.phone(Kind::Twilio, number);
        phone.text("Send me the list").await;
        let session = format!("/v1/sessions/{}", harness.session(&phone).await);
        let upload = harness.staff("POST", &format!("{session}/files?id=f&name=list.docx"));
        upload.text_body([b"PK\x03\x04".as_slice(), &vec![0; 6 << 20]].concat()).send().await.good();
        let link = harness.received(&phone, |it| it.text.contains("/v1/files/")).await.text;
        harness.event(&harness.session(&phone).await, |it| it["type"] == "delivery_recorded").await;
        if is_closed {
            harness.staff("POST", &format!("{session}/close")).json(&json!({"id": "c"})).send().await.good();
        }
        sent.push((phone, link));
    }
    harness.node.stop().await;
    std::fs::write(&offset, "+8d").unwrap();
    harness.node.start_again().await;
    let open = async |text: &str| {
        let path = &text[text.find("/v1/files/").expect("a link")..];
        http_request("GET", &format!("{}{path}", harness.node.public())).raw().await
    };
    for (phone, old) in &sent {
        for _ in 0..2 {
            let is_renewed =
                || async { String::from_utf8_lossy(&open(old).await.2).contains("sent you a new one") };
            until("the expiry", || async { is_renewed().await.then_some(()) }).await;
        }
        let new = harness.received(phone, |it| it.text.contains("/v1/files/") && it.text != *old).await;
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
    let harness = Harness::builder(&[]).tables(&table).start().await;
    let refresh = "/refresh_access_token";
    until("the renewal", || ready(api.requests().into_iter().find(|it| it.path == refresh))).await;
    until("the new token", || async {
        harness.staff("POST", "/v1/admin/channels/ig/check").json(&json!({})).send().await.good();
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
    let harness = Harness::builder(&[]).service_keys("inbox = true").tables(&table).start().await;
    let sent = jiff::Timestamp::now().as_second() - 3 * 3_600;
    let mut message = text("12025550101", "Where is my order?");
    message["timestamp"] = json!(sent.to_string());
    post(&harness, "wa", &batch(&[("wa", vec![message])])).await.good();
    let path = format!("/v1/inbox/{}", conversations(&harness, 1).await[0]);
    let since = until("the entry", || async {
        harness.staff("GET", &path).send().await.json()["inbox"]["waiting_since"]
            .as_str()?
            .parse::<jiff::Timestamp>()
            .ok()
    });
    assert_eq!(since.await.as_second(), sent);
}
