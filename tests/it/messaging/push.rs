//! Push notifications, against a receiver on loopback that plays every push service.
#![expect(clippy::disallowed_methods, reason = "the receiver runs as a task of the test")]

use std::sync::Arc;

use aws_lc_rs::encoding::AsDer as _;
use aws_lc_rs::rsa;
use axum::http::{HeaderMap, StatusCode, Uri};
use base64::Engine as _;
use base64::engine::general_purpose::{STANDARD, URL_SAFE_NO_PAD};
use bytes::Bytes;
use parking_lot::Mutex;
use serde_json::{Value, json};

use crate::support::http::{HttpResponse, http_request};
use crate::support::node::{API_KEY, NodePlan, center};
use crate::support::wait::until;
use crate::support::{Agent, Customer, Node, Shell};

const SERVICE: &str = r#"
[gms]
[service.app]
unit = "demo"
queue = "support"
title = "Shop"
timers = { absent_after = "1s" }
"#;

#[derive(Clone)]
struct ReceivedRequest {
    path: String,
    headers: HeaderMap,
    body: Bytes,
}

impl ReceivedRequest {
    fn json(&self) -> Value {
        serde_json::from_slice(&self.body).expect("JSON")
    }

    fn header(&self, name: &str) -> &str {
        self.headers[name].to_str().expect("ASCII")
    }
}

/// Accepts everything, except that it responds once with each scripted status.
#[derive(Clone, Default)]
pub(super) struct Receiver {
    host: String,
    received: Arc<Mutex<Vec<ReceivedRequest>>>,
    script: Arc<Mutex<Vec<(&'static str, StatusCode)>>>,
}

impl Receiver {
    pub(super) async fn start() -> Self {
        let listener = tokio::net::TcpListener::bind("127.0.0.1:0").await.expect("a port");
        let receiver =
            Self { host: listener.local_addr().expect("an address").to_string(), ..Self::default() };
        let shared = receiver.clone();
        let handler = move |uri: Uri, headers: HeaderMap, body: Bytes| {
            std::future::ready(shared.respond(ReceivedRequest { path: uri.path().to_owned(), headers, body }))
        };
        tokio::spawn(axum::serve(listener, axum::Router::new().fallback(handler)).into_future());
        receiver
    }

    fn respond(&self, request: ReceivedRequest) -> (StatusCode, String) {
        let mut script = self.script.lock();
        let scripted = script.iter().position(|(prefix, _)| request.path.starts_with(prefix));
        let status = scripted.map_or(StatusCode::OK, |index| script.remove(index).1);
        self.received.lock().push(request);
        let token = format!("token-{}", self.requests("/token").len());
        (status, json!({ "access_token": token, "expires_in": 3600 }).to_string())
    }

    fn requests(&self, prefix: &str) -> Vec<ReceivedRequest> {
        self.received.lock().iter().filter(|request| request.path.starts_with(prefix)).cloned().collect()
    }

    pub(super) fn count(&self, prefix: &str) -> usize {
        self.requests(prefix).len()
    }

    async fn wait_for_request(&self, prefix: &str, index: usize) -> ReceivedRequest {
        until(prefix, || std::future::ready(self.requests(prefix).into_iter().nth(index))).await
    }

    /// A browser's registration with this path at the receiver.
    pub(super) fn subscription(&self, path: &str) -> Value {
        let p256dh = URL_SAFE_NO_PAD.encode(ec_key().public_key_raw());
        let keys = json!({ "p256dh": p256dh, "auth": URL_SAFE_NO_PAD.encode([1; 16]) });
        let endpoint = format!("http://{}{path}", self.host);
        json!({ "kind": "web", "endpoint": endpoint, "expirationTime": null, "keys": keys })
    }

    pub(super) fn web_table(&self, key: &rcgen::KeyPair) -> String {
        let key = key.serialize_pem();
        let host = &self.host;
        format!("[push.web]\nkey = {key:?}\nsubject = \"mailto:ops@example.com\"\nhosts = [\"{host}\"]\n")
    }

    fn app_tables(&self) -> String {
        let der = rsa::KeyPair::generate(rsa::KeySize::Rsa2048).expect("a key").as_der().expect("PKCS #8");
        let key = STANDARD.encode(der.as_ref());
        let url = format!("http://{}", self.host);
        let account = json!({
            "project_id": "shop", "client_email": "push@example.com", "private_key_id": "k1",
            "private_key": format!("-----BEGIN PRIVATE KEY-----\n{key}\n-----END PRIVATE KEY-----\n"),
            "token_uri": format!("{url}/token"),
        });
        format!(
            "[push.fcm]\naccount = '{account}'\napi_url = \"{url}\"\ntext = true\n\
             [push.apns]\nkey = {:?}\nkey_id = \"KEY\"\nteam_id = \"TEAM\"\ntopic = \"com.example.shop\"\n\
             api_url = \"{url}\"\nmessage = {{ en = \"New message\", de = \"Neue Nachricht\" }}\n\
             [push.custom]\nurl = \"{url}/custom\"\nsecret = \"whsec_{}\"\n",
            ec_key().serialize_pem(),
            STANDARD.encode([2; 32]),
        )
    }
}

pub(super) fn ec_key() -> rcgen::KeyPair {
    rcgen::KeyPair::generate_for(&rcgen::PKCS_ECDSA_P256_SHA256).expect("a P-256 key")
}

pub(super) async fn start(tables: &str) -> Node {
    NodePlan::new().center(&format!("{}{SERVICE}{tables}", center())).start().await
}

pub(super) async fn register(customer: &Customer, device: &str, body: &Value) -> HttpResponse {
    customer.request("PUT", &format!("/push/{device}")).json(body).send().await
}

/// Sends a message with the API key, and returns its `seq`.
pub(super) async fn reply(node: &Node, session: &str, body: Value) -> u64 {
    let url = format!("{}/v1/sessions/{session}/messages", node.staff_url());
    http_request("POST", &url).bearer(API_KEY).json(&body).send().await.ok_json()["seq"]
        .as_u64()
        .expect("a seq")
}

/// Waits until staff see `count` events of a type, and returns all events.
pub(super) async fn wait_for_events(node: &Node, session: &str, kind: &str, count: usize) -> Vec<Value> {
    let url = format!("{}/v1/sessions/{session}/events?from=0", node.staff_url());
    until(kind, || async {
        let events =
            http_request("GET", &url).bearer(API_KEY).send().await.ok_json()["events"].as_array().cloned()?;
        (events.iter().filter(|event| event["type"] == kind).count() >= count).then_some(events)
    })
    .await
}

#[tokio::test]
async fn each_app_gets_one_notification_for_all_unread_messages() {
    let receiver = Receiver::start().await;
    receiver.script.lock().push(("/v1/projects", StatusCode::UNAUTHORIZED));
    let node = start(&receiver.app_tables()).await;
    let body = json!({ "service": "app", "data": { "customer.language": "de" } });
    let customer = Customer::create_with(&node, &body).await;
    let session = &customer.session;
    let apple = "ab".repeat(32);
    let mut socket = customer.socket(0).await.expect("a socket");
    for (kind, token) in [("fcm", "android-token"), ("apns", apple.as_str()), ("custom", "own-token")] {
        assert_eq!(register(&customer, kind, &json!({ "kind": kind, "token": token })).await.status, 204);
    }
    reply(&node, session, json!({ "text": "Seen" })).await;
    socket.wait_message("Seen").await;
    drop(socket);
    wait_for_events(&node, session, "away", 1).await;
    assert!(receiver.requests("/").is_empty());

    reply(&node, session, json!({ "text": "Internal", "audience": "staff" })).await;
    let first = reply(&node, session, json!({ "text": "Card ending in 1111" })).await;
    let android = receiver.wait_for_request("/v1/projects/shop/messages:send", 1).await;
    assert_eq!(android.header("authorization"), "Bearer token-2", "an expired token is replaced");
    let message = &android.json()["message"];
    assert_eq!((&message["token"], &message["data"]["unread"]), (&json!("android-token"), &json!("1")));
    let text = message["notification"]["body"].as_str().expect("a text");
    assert!(text.starts_with("Card ending"), "{text}");
    let iphone = receiver.wait_for_request(&format!("/3/device/{apple}"), 0).await;
    assert_eq!(iphone.json()["aps"]["alert"], json!({ "title": "Shop", "body": "Neue Nachricht" }));
    let own = receiver.wait_for_request("/custom", 0).await;
    assert_eq!((&own.json()["deviceId"], &own.json()["seq"]), (&json!("own-token"), &json!(first)));
    assert!(own.header("webhook-signature").starts_with("v1,"));

    let second = reply(&node, session, json!({ "text": "More" })).await;
    let again = receiver.wait_for_request("/3/device", 1).await;
    assert_eq!((&again.json()["unread"], &again.json()["seq"]), (&json!(2), &json!(second)));
    assert_eq!(again.header("authorization"), iphone.header("authorization"));
    let events = Value::from(wait_for_events(&node, session, "away", 1).await).to_string();
    assert!(!events.contains("android-token") && !node.log().contains("android-token"));

    let shell = Shell::new()
        .env("PUBLIC", &node.public_url())
        .env("SESSION", session)
        .env("CUSTOMER_TOKEN", &customer.token);
    shell.run_document(include_str!("../../../docs/administration/push.md"), &[]).await;
}

#[tokio::test]
async fn web_push_survives_a_restart_and_only_a_410_removes_a_browser() {
    let receiver = Receiver::start().await;
    let key = ec_key();
    let mut node = start(&receiver.web_table(&key)).await;
    let service =
        http_request("GET", &format!("{}/v1/services/app", node.public_url())).send().await.ok_json();
    let public_key = URL_SAFE_NO_PAD.encode(key.public_key_raw());
    assert_eq!(service["vapid_key"], public_key);
    let customer = Customer::create(&node, "app").await;
    for device in ["gone", "forbidden", "removed"] {
        assert_eq!(
            register(&customer, device, &receiver.subscription(&format!("/{device}"))).await.status,
            204
        );
    }
    for _ in 0..2 {
        assert_eq!(customer.request("DELETE", "/push/removed").send().await.status, 204);
    }
    receiver.script.lock().extend([("/gone", StatusCode::GONE), ("/forbidden", StatusCode::FORBIDDEN)]);
    reply(&node, &customer.session, json!({ "text": "Secret words" })).await;
    node.kill();
    node.start_and_wait().await;

    wait_for_events(&node, &customer.session, "away", 1).await;
    let sent = receiver.wait_for_request("/forbidden", 0).await;
    assert!(sent.header("authorization").ends_with(&format!(",k={public_key}")));
    assert_eq!(sent.header("content-encoding"), "aes128gcm");
    receiver.wait_for_request("/gone", 0).await;
    for index in 1..=2 {
        reply(&node, &customer.session, json!({ "text": "More" })).await;
        receiver.wait_for_request("/forbidden", index).await;
    }
    assert_eq!([receiver.requests("/gone").len(), receiver.requests("/removed").len()], [1, 0]);
}

#[tokio::test]
async fn only_the_customer_registers_and_only_on_allowed_hosts() {
    let receiver = Receiver::start().await;
    let other = Receiver::start().await;
    let key = ec_key();
    let node = start(&receiver.web_table(&key)).await;
    let customer = Customer::create(&node, "app").await;
    let stranger = Customer::create(&node, "app").await;
    let valid = receiver.subscription("/a");
    for (device, body, expected) in [
        ("d", other.subscription("/a"), (422, "endpoint")),
        ("d", json!({ "kind": "web", "token": "t" }), (422, "endpoint")),
        ("a%20b", valid.clone(), (422, "device")),
        ("d", json!({ "kind": "fcm", "token": "t" }), (409, "kind")),
    ] {
        let answer = register(&customer, device, &body).await;
        assert_eq!((answer.status, answer.json()["field"].as_str().unwrap_or_default()), expected);
    }
    let path = format!("/v1/sessions/{}/push/d", customer.session);
    let supervisor = Agent::sign_in(&node, "sue").await;
    for method in ["PUT", "DELETE"] {
        for (token, status) in
            [(stranger.token.as_str(), 403), (API_KEY, 401), (supervisor.token.as_str(), 401)]
        {
            let request = http_request(method, &format!("{}{path}", node.public_url())).bearer(token);
            assert_eq!(request.json(&valid).send().await.status, status);
        }
        assert_eq!(supervisor.request(method, &path).json(&valid).send().await.status, 404);
    }

    assert_eq!(register(&customer, "d", &valid).await.status, 204);
    let version = node.ops_request("GET", "/v1/config").send().await.etag;
    let changed = format!("{}{SERVICE}{}", center(), other.web_table(&key));
    node.ops_request("PUT", "/v1/config").header("if-match", &version).text(changed).send().await.ok_json();
    assert_eq!(register(&customer, "e", &other.subscription("/b")).await.status, 204);
    reply(&node, &customer.session, json!({ "text": "Hello" })).await;
    other.wait_for_request("/b", 0).await;
    assert!(receiver.requests("/").is_empty(), "its host is no longer allowed");
}

#[tokio::test]
async fn a_gms_subscription_gets_each_event_in_the_gms_format() {
    let receiver = Receiver::start().await;
    let node =
        start(&format!("[push.custom]\nurl = \"http://{}/gms\"\npayload = true\n", receiver.host)).await;
    let request_chat = async |keys: &str| {
        let request = http_request("POST", &format!("{}/genesys/2/chat/app", node.public_url()));
        let request = request.header("content-type", "application/x-www-form-urlencoded");
        let begun = request.body(format!("nickname=Ada&{keys}")).send().await.ok_json();
        assert_eq!(begun["statusCode"], 0, "{begun}");
        begun
    };
    request_chat("userData[push_notification_type]=ios&userData[push_notification_deviceid]=dropped").await;
    let begun = request_chat(
        "userData[GCTI_Chat_PushSubscribe]=true&userData[GCTI_GMS_PushDeviceType]=customhttp\
         &userData[GCTI_GMS_PushDeviceId]=device-7",
    )
    .await;
    let session = begun["chatId"].as_str().expect("a chat");
    for (index, text) in ["One", "Two"].into_iter().enumerate() {
        let seq = reply(&node, session, json!({ "text": text })).await;
        let posted = receiver.wait_for_request("/gms", index).await.json();
        let message = &posted["message"];
        assert_eq!((&posted["deviceId"], &message["userId"]), (&json!("device-7"), &begun["userId"]));
        assert_eq!((&message["messages"][0]["text"], &message["chatEnded"]), (&json!(text), &json!(false)));
        assert_eq!(message["nextPosition"], seq * 3 + 1);
    }
    let close = format!("{}/v1/sessions/{session}/close", node.staff_url());
    http_request("POST", &close).bearer(API_KEY).json(&json!({})).send().await.ok_json();
    let ended =
        || receiver.requests("/gms").into_iter().find(|sent| sent.json()["message"]["chatEnded"] == true);
    until("the end", || std::future::ready(ended())).await;
    let events = wait_for_events(&node, session, "stopped", 1).await;
    assert!(!Value::from(events).to_string().contains("device-7"));
}

#[tokio::test]
async fn a_gms_app_is_notified_while_it_is_away() {
    let receiver = Receiver::start().await;
    let mut node = start(&format!("[push.custom]\nurl = \"http://{}/gms\"\n", receiver.host)).await;
    let form = "userData[push_notification_type]=customhttp&userData[push_notification_deviceid]=device-8";
    let request = http_request("POST", &format!("{}/genesys/2/chat/app", node.public_url()));
    let begun = request.header("content-type", "application/x-www-form-urlencoded").body(form).send().await;
    reply(&node, begun.ok_json()["chatId"].as_str().expect("a chat"), json!({ "text": "Hello" })).await;
    // Otherwise the client would count as present until its next poll is due.
    node.kill();
    node.start_and_wait().await;
    let posted = receiver.wait_for_request("/gms", 0).await.json();
    assert_eq!(
        (&posted["deviceId"], &posted["message"]),
        (&json!("device-8"), &json!("You have a new message."))
    );
}
