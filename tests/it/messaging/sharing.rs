//! Sharing an account with another system.

use axum::http::StatusCode;
use axum::response::IntoResponse;
use serde_json::Value;

use super::gateway::{
    APP_SECRET, Mock, accepting_api, has_metric, inbound_texts, post_webhook, signature, text_message,
    webhook_body, whatsapp_toml,
};
use super::support::Harness;
use crate::support::http::http_request;

async fn shared_harness(upstream: &Mock, share: u32) -> Harness {
    let channel = whatsapp_toml("wa", APP_SECRET, &accepting_api().await);
    let table = format!("{channel}upstream = \"{}/hook\"\nshare = {share}\n", upstream.url);
    Harness::builder(&[]).extra_toml(&table).start().await
}

async fn reconfigure(harness: &Harness, from: &str, to: &str) {
    let active = harness.node.ops_request("GET", "/v1/config").send().await;
    assert!(active.text.contains(from));
    let request = harness.node.ops_request("PUT", "/v1/config").header("if-match", &active.etag);
    request.text(active.text.replace(from, to)).send().await.ok_json();
}

#[tokio::test]
async fn authentic_requests_are_forwarded_unchanged_with_the_upstreams_response() {
    let upstream = Mock::start(|_, request| match String::from_utf8_lossy(&request.body).contains("in-2") {
        true => StatusCode::BAD_GATEWAY.into_response(),
        false => (StatusCode::ACCEPTED, "thanks").into_response(),
    });
    let upstream = upstream.await;
    let harness = shared_harness(&upstream, 0).await;
    let body = format!("{}\n ", webhook_body(&[("wa", vec![text_message("12025550101", "in-1")])]));
    let unsigned =
        http_request("POST", &format!("{}/channels/wa", harness.node.public_url())).text(body.clone());
    assert_eq!(unsigned.send().await.status, 403);
    let answer = post_webhook(&harness, "wa", &body).await;
    assert_eq!((answer.status, answer.text.as_str()), (202, "thanks"));
    let [request] = &upstream.requests()[..] else { panic!("not one request") };
    assert_eq!((request.path.as_str(), &request.body[..]), ("/hook", body.as_bytes()));
    assert_eq!(request.headers["x-hub-signature-256"], signature(body.as_bytes()));
    assert_eq!(
        post_webhook(&harness, "wa", &webhook_body(&[("wa", vec![text_message("12025550101", "in-2")])]))
            .await
            .status,
        502
    );
    assert!(has_metric(&harness, &["holdfast_channel_inbound_events_total", "forwarded"], 1).await);
    assert!(!has_metric(&harness, &["holdfast_channel_inbound_events_total", "stored"], 1).await);
}

#[tokio::test]
async fn a_batch_is_split_by_share_and_open_conversations_stay() {
    let upstream = Mock::start(|_, _| StatusCode::OK.into_response()).await;
    let harness = shared_harness(&upstream, 50).await;
    let round = async |round: u32| {
        let messages = (10..30)
            .map(|number| text_message(&format!("120255501{number}"), &format!("in-{number}-{round}")));
        post_webhook(&harness, "wa", &webhook_body(&[("wa", messages.collect())])).await.ok_json();
        let request = upstream.requests().pop().expect("a forwarded request");
        assert_eq!(request.headers["x-hub-signature-256"], signature(&request.body));
        let body: Value = serde_json::from_slice(&request.body).expect("JSON");
        let messages =
            body["entry"][0]["changes"][0]["value"]["messages"].as_array().expect("messages").iter();
        messages
            .map(|message| message["from"].as_str().expect("a sender")[9..].to_owned())
            .collect::<Vec<_>>()
    };
    let forwarded = round(1).await;
    assert!((5..=15).contains(&forwarded.len()), "{forwarded:?}");
    reconfigure(&harness, "share = 50", "share = 0").await;
    assert_eq!(round(2).await, forwarded);
    let here = (10..30).filter(|number| !forwarded.contains(&number.to_string()));
    let expected: Vec<_> =
        here.map(|number| vec![format!("in-{number}-1"), format!("in-{number}-2")]).collect();
    assert_eq!(inbound_texts(&harness, expected.len()).await, expected);
}

#[tokio::test]
async fn the_provider_gets_503_before_its_deadline_if_the_upstream_hangs() {
    // The system accepts connections for this listener, and nothing ever responds.
    let hanging = std::net::TcpListener::bind("127.0.0.1:0").expect("a port");
    let keys = format!("upstream = \"http://{}\"\nshare = 0", hanging.local_addr().expect("an address"));
    let kind = holdfast_provider_simulator::Kind::WeChat;
    let harness = Harness::builder(&[kind]).channel_keys(kind, &keys).start().await;
    let webhook = harness.phone(kind, 1).webhook(holdfast_provider_simulator::Action::text("Hello"));
    assert_eq!(harness.simulator.post(&webhook).await, Some(503));
}
