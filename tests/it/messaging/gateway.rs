//! The webhook route, on nodes and through edges, and how replies reach a provider.
#![expect(clippy::disallowed_methods, reason = "the mock servers run as tasks of the test")]

use std::future::ready;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};

use aws_lc_rs::hmac;
use axum::Router;
use axum::body::{Body, Bytes};
use axum::extract::Request;
use axum::http::{HeaderMap, StatusCode, Uri};
use axum::response::{IntoResponse, Response};
use holdfast_provider_simulator::{Action, Fault, Kind};
use holdfast_runtime::SystemRuntime;
use jsonwebtoken::{EncodingKey, Header};
use parking_lot::Mutex;
use serde_json::{Value, json};
use tokio::net::TcpListener;
use tower::ServiceExt as _;

use super::support::{Harness, SERVICE};
use crate::support::http::{HttpResponse, http_request};
use crate::support::in_process::InProcess;
use crate::support::node::center;
use crate::support::tunnel::Tunnel;
use crate::support::wait::until;

pub const APP_SECRET: &str = "an-app-secret-of-the-tests";
pub const PNG: &[u8] = b"\x89PNG\r\n\x1a\n\0\0\0\rIHDR";

#[derive(Clone)]
pub struct ReceivedRequest {
    pub path: String,
    pub headers: HeaderMap,
    pub body: Bytes,
}

pub struct Mock {
    pub url: String,
    received: Arc<Mutex<Vec<ReceivedRequest>>>,
}

impl Mock {
    /// `respond` also gets the mock's own URL.
    pub async fn start(
        respond: impl Fn(&str, &ReceivedRequest) -> Response + Clone + Send + Sync + 'static,
    ) -> Self {
        let listener = TcpListener::bind("127.0.0.1:0").await.expect("a port");
        let url = format!("http://{}", listener.local_addr().expect("an address"));
        let received = Arc::new(Mutex::new(Vec::new()));
        let log = received.clone();
        let own = url.clone();
        let handler = move |uri: Uri, headers: HeaderMap, body: Bytes| {
            let request = ReceivedRequest { path: uri.path().to_owned(), headers, body };
            log.lock().push(request.clone());
            ready(respond(&own, &request))
        };
        tokio::spawn(axum::serve(listener, Router::new().fallback(handler)).into_future());
        Self { url, received }
    }

    pub fn host(&self) -> &str {
        self.url.trim_start_matches("http://")
    }

    pub fn requests(&self) -> Vec<ReceivedRequest> {
        self.received.lock().clone()
    }
}

pub async fn accepting_api() -> Mock {
    Mock::start(|_, _| json!({"messages": [{"id": "wamid.out"}]}).to_string().into_response()).await
}

/// A WhatsApp channel whose phone number id is its name.
pub fn whatsapp_toml(name: &str, secret: &str, api: &Mock) -> String {
    format!(
        "[channel.{name}]\nkind = \"whatsapp\"\nservice = \"{SERVICE}\"\nbusiness_account_id = \"1\"\n\
         phone_number_id = \"{name}\"\ntoken = \"a-token\"\napp_secret = \"{secret}\"\napi_url = \"{}\"\n",
        api.url
    )
}

/// A WhatsApp text whose id is its text.
pub fn text_message(from: &str, text: &str) -> Value {
    json!({"from": from, "id": format!("wamid.{text}"), "type": "text", "text": {"body": text}})
}

/// A WhatsApp webhook with messages for each phone number id.
pub fn webhook_body(changes: &[(&str, Vec<Value>)]) -> String {
    let change = |(number, messages): &(&str, Vec<Value>)| json!({"field": "messages", "value": {"metadata": {"phone_number_id": number}, "messages": messages}});
    let changes: Vec<Value> = changes.iter().map(change).collect();
    json!({"object": "whatsapp_business_account", "entry": [{"id": "1", "changes": changes}]}).to_string()
}

pub fn signature(body: &[u8]) -> String {
    let tag = hmac::sign(&hmac::Key::new(hmac::HMAC_SHA256, APP_SECRET.as_bytes()), body);
    tag.as_ref().iter().fold("sha256=".to_owned(), |text, byte| format!("{text}{byte:02x}"))
}

pub async fn post_webhook(harness: &Harness, channel: &str, body: &str) -> HttpResponse {
    let request = http_request("POST", &format!("{}/channels/{channel}", harness.node.public_url()));
    request.header("x-hub-signature-256", &signature(body.as_bytes())).text(body).send().await
}

pub async fn wait_for_sessions(harness: &Harness, count: usize) -> Vec<String> {
    until("the conversations", || async {
        let list = harness.staff_request("GET", "/v1/records").send().await.ok_json();
        let ids = list["records"].as_array()?.iter().filter_map(|record| record["session"].as_str());
        Some(ids.map(str::to_owned).collect::<Vec<_>>()).filter(|ids| ids.len() == count)
    })
    .await
}

/// The texts that came from a channel, by conversation, sorted.
pub async fn inbound_texts(harness: &Harness, count: usize) -> Vec<Vec<String>> {
    let mut all = Vec::new();
    for session in wait_for_sessions(harness, count).await {
        let events = harness.events(&session).await;
        let texts = events.iter().filter_map(|event| event["text"].as_str());
        all.push(texts.filter(|text| text.starts_with("in-")).map(str::to_owned).collect());
    }
    all.sort();
    all
}

/// Whether `/metrics` has a line with this value and all these parts.
pub async fn has_metric(harness: &Harness, parts: &[&str], value: u32) -> bool {
    let page = harness.node.ops_request("GET", "/metrics").send().await.text;
    page.lines()
        .any(|line| parts.iter().all(|part| line.contains(part)) && line.ends_with(&format!(" {value}")))
}

#[tokio::test]
async fn failure_counters_are_exported_before_the_first_message() {
    let harness = Harness::start(&[Kind::WhatsApp]).await;
    assert!(has_metric(&harness, &["holdfast_deliveries_total", "whatsapp", "failed"], 0).await);
    for outcome in ["signature_bad", "too_large", "unavailable"] {
        assert!(has_metric(&harness, &["holdfast_channel_requests_total", outcome], 0).await, "{outcome}");
    }
}

#[tokio::test]
async fn bad_requests_are_rejected_and_store_nothing() {
    let harness = Harness::start(&[Kind::WhatsApp]).await;
    let phone = harness.phone(Kind::WhatsApp, 1);
    let public = harness.node.public_url();
    assert_eq!(harness.simulator.post(&phone.webhook(Action::text("in-forged")).forged()).await, Some(403));
    let url = format!("{public}/channels/whatsapp");
    for (request, expected) in [
        (http_request("POST", &url).text("{}"), (403, "signature_bad")),
        (
            http_request("GET", &format!("{url}?hub.mode=subscribe&hub.challenge=1&hub.verify_token=x")),
            (403, "signature_bad"),
        ),
        (http_request("POST", &url).text("x".repeat((3 << 20) + 1)), (413, "too_large")),
        (http_request("POST", &format!("{public}/channels/other")).text("{}"), (404, "no_channel")),
        (http_request("PUT", &url), (405, "wrong_method")),
        (
            http_request("POST", &format!("{}/channels/whatsapp", harness.node.staff_url())),
            (404, "not_found"),
        ),
    ] {
        let answer = request.send().await;
        assert_eq!((answer.status, answer.error_code().as_str()), expected);
        assert_eq!(answer.text.contains("the limit is 3 MiB."), answer.status == 413, "{}", answer.text);
    }
    phone.send_text("in-real").await;
    assert_eq!(inbound_texts(&harness, 1).await, [["in-real"]]);
    assert!(has_metric(&harness, &["holdfast_channel_requests_total", "signature_bad"], 3).await);
    assert!(has_metric(&harness, &["holdfast_channel_requests_total", "too_large"], 1).await);
}

#[tokio::test]
async fn a_batch_is_assigned_by_account_and_keeps_each_customers_order() {
    let api = accepting_api().await;
    let channels = [("one", APP_SECRET), ("two", APP_SECRET), ("foreign", "another-app-secret")];
    let tables = channels.map(|(name, secret)| whatsapp_toml(name, secret, &api)).join("\n");
    let harness = Harness::builder(&[]).extra_toml(&tables).start().await;
    let ana = "12025550101";
    let ben = "12025550102";
    let body = webhook_body(&[
        (
            "one",
            vec![
                text_message(ana, "in-a1"),
                text_message(ben, "in-b1"),
                text_message(ana, "in-a2"),
                text_message(ana, "in-a3"),
            ],
        ),
        ("two", vec![text_message(ana, "in-c1")]),
        ("foreign", vec![text_message(ana, "in-foreign")]),
        ("unknown", vec![text_message(ana, "in-unknown")]),
    ]);
    for _ in 0..2 {
        assert_eq!(post_webhook(&harness, "one", &body).await.status, 200);
    }
    assert_eq!(
        inbound_texts(&harness, 3).await,
        [vec!["in-a1", "in-a2", "in-a3"], vec!["in-b1"], vec!["in-c1"]]
    );
    assert!(has_metric(&harness, &["holdfast_channel_inbound_events_total", "\"one\"", "ignored"], 4).await);
    assert!(has_metric(&harness, &["holdfast_channel_inbound_events_total", "\"two\"", "stored"], 1).await);
    assert_eq!(
        post_webhook(&harness, "one", "not JSON").await.status,
        200,
        "authentic content is never an error"
    );
}

#[tokio::test]
async fn a_file_is_uploaded_if_the_channel_carries_it_and_is_otherwise_a_link() {
    let harness = Harness::start(&[Kind::WhatsApp, Kind::WeChat]).await;
    let document = [b"%PDF-1.7\n".as_slice(), &[b'x'; 300_000]].concat();
    for kind in [Kind::WhatsApp, Kind::WeChat] {
        let phone = harness.phone(kind, 1);
        phone.send_text("Send me the invoice").await;
        let path = format!("/v1/sessions/{}/files?id=f&name=invoice.pdf", harness.wait_session(&phone).await);
        harness.staff_request("POST", &path).body(document.clone()).send().await.ok_json();
        let message =
            harness.wait_received(&phone, |it| it.file.is_some() || it.text.contains("/v1/files/")).await;
        assert_eq!(message.file.is_some(), kind == Kind::WhatsApp);
        let content = match message.file {
            Some(file) => file.data.to_vec(),
            None => {
                let link = message.text.split_whitespace().find(|word| word.contains("/v1/files/"));
                let path =
                    link.and_then(|link| link.strip_prefix(harness.simulator.url())).expect("a public link");
                http_request("GET", &format!("{}{path}", harness.node.public_url())).send_raw().await.2
            }
        };
        assert!(content == document, "{kind:?}");
    }
}

#[tokio::test]
async fn a_rejected_renewable_token_is_replaced_within_the_attempt() {
    let harness = Harness::start(&[Kind::WeChat]).await;
    let phone = harness.phone(Kind::WeChat, 1);
    harness.simulator.inject(Kind::WeChat, Fault::ExpiredToken, 1);
    phone.send_text("Hello").await;
    let session = harness.wait_session(&phone).await;
    harness.reply(&session, "Welcome").await;
    harness.wait_received(&phone, |message| message.text.contains("Welcome")).await;
    assert!(!harness.events(&session).await.iter().any(|event| event["outcome"] == "retrying"));
}

#[tokio::test]
async fn a_request_that_was_never_written_is_retried_and_an_unanswered_one_is_unknown() {
    let closed = holdfast_testkit::ports::ReservedPort::loopback();
    let url = format!("http://{}", closed.address());
    let table = whatsapp_toml("down", APP_SECRET, &Mock { url, received: Arc::default() });
    let harness = Harness::builder(&[Kind::Telegram]).extra_toml(&table).start().await;
    let first_outcome = async |session: &str| {
        harness.reply(session, "Welcome").await;
        harness.wait_event(session, |event| event["type"] == "delivery_recorded").await["outcome"].clone()
    };
    post_webhook(&harness, "down", &webhook_body(&[("down", vec![text_message("12025550101", "in-1")])]))
        .await
        .ok_json();
    assert_eq!(first_outcome(&wait_for_sessions(&harness, 1).await[0]).await, "retrying");
    harness.simulator.inject(Kind::Telegram, Fault::Disconnect, 1);
    let phone = harness.phone(Kind::Telegram, 1);
    phone.send_text("Hello").await;
    assert_eq!(first_outcome(&harness.wait_session(&phone).await).await, "unknown");
}

#[tokio::test]
async fn a_large_apple_reply_is_fetched_before_the_response() {
    let is_first = Arc::new(AtomicBool::new(true));
    // After one outage, the content has expired, so only the reply's title is left.
    let api = Mock::start(move |_, _| match is_first.swap(false, Ordering::SeqCst) {
        true => StatusCode::SERVICE_UNAVAILABLE.into_response(),
        false => StatusCode::BAD_REQUEST.into_response(),
    });
    let api = api.await;
    let table = format!(
        "[channel.apple]\nkind = \"apple\"\nservice = \"{SERVICE}\"\nmsp_id = \"msp\"\nbusiness_id = \"biz\"\n\
         secret = \"a2V5a2V5\"\napi_url = \"{}\"",
        api.url
    );
    let harness = Harness::builder(&[]).extra_toml(&table).start().await;
    let claims = json!({"aud": "msp", "iat": SystemRuntime::start().now().0 / 1_000});
    let token = jsonwebtoken::encode(
        &Header::default(),
        &claims,
        &EncodingKey::from_secret(b"keykey").expect("a key"),
    );
    let reference = json!({"url": "u", "owner": "o", "signature-base64": "c2ln", "title": "in-title"});
    let body = json!({"id": "m1", "type": "interactive", "sourceId": "urn:mbid:1", "destinationId": "biz",
        "interactiveDataRef": reference});
    let url = format!("{}/channels/apple/message", harness.node.public_url());
    let token = token.expect("a token");
    for (status, fetches) in [(503, 1), (200, 2)] {
        assert_eq!(http_request("POST", &url).bearer(&token).json(&body).send().await.status, status);
        assert_eq!(api.requests().iter().filter(|it| it.path.ends_with("preDownload")).count(), fetches);
    }
    assert_eq!(inbound_texts(&harness, 1).await, [["in-title"]]);
}

#[tokio::test]
async fn an_agents_typing_reaches_the_phone() {
    let harness = Harness::start(&[Kind::WhatsApp]).await;
    let phone = harness.phone(Kind::WhatsApp, 1);
    phone.send_text("Hello").await;
    let session = harness.wait_session(&phone).await;
    let agent = harness.accept_as_ann(&session).await;
    until("the indicator", || async {
        // An indicator may be dropped, so a desk repeats it.
        agent
            .request("POST", &format!("/v1/sessions/{session}/typing"))
            .json(&json!({"on": true}))
            .send()
            .await;
        phone.sees_typing().then_some(())
    })
    .await;
}

#[tokio::test(flavor = "multi_thread")]
async fn an_edge_passes_webhooks_to_a_node_even_if_it_is_slow() {
    let inner = InProcess::start().await;
    let api = accepting_api().await;
    let router = inner.shards.router.clone();
    let tables = format!(
        "[service.{SERVICE}]\nunit = \"demo\"\nqueue = \"support\"\nasync = true\n[messaging]\npublic_url = \"{}\"",
        api.url
    );
    let text_of_center = [center(), tables, whatsapp_toml("wa", APP_SECRET, &api)].join("\n");
    router.apply_center(0, text_of_center).await.expect("applied");
    let node = inner.api();
    let edge = inner.api();
    holdfast_api::routes::providers::start(&node, router.clone(), inner.rows.clone());
    let tunnel = Arc::new(Mutex::new(None));
    edge.file_relay.get_or_init(|| Box::new(Tunnel(tunnel.clone())));
    let public = holdfast_api::public_router(edge);
    let body = webhook_body(&[("wa", vec![text_message("12025550101", "in-1")])]);
    let status = async |signed: &str| {
        let request =
            Request::post("/channels/wa").header("x-hub-signature-256", signature(signed.as_bytes()));
        let request = request.body(Body::from(body.clone())).expect("a request");
        public.clone().oneshot(request).await.expect("a response").status()
    };
    let open = async || router.find_open_session("wa", &["12025550101".to_owned()]).await.expect("a lookup");
    assert_eq!(status(&body).await, StatusCode::SERVICE_UNAVAILABLE);
    node.watch_isolation(holdfast_runtime::watch::channel(true).1);
    node.streams.until_isolated().await;
    *tunnel.lock() = Some(holdfast_api::router_for_edges(node));
    assert_eq!((status("another body").await, open().await), (StatusCode::FORBIDDEN, None));
    assert_eq!(status(&body).await, StatusCode::OK);
    assert!(open().await.is_some());
}
