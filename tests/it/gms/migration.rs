//! CometD while an upstream GMS server runs beside Holdfast: the key decides where a message goes.

use std::collections::BTreeMap;
use std::sync::Arc;

use axum::Json;
use axum::extract::State;
use axum::http::HeaderMap;
use parking_lot::Mutex;
use serde_json::{Value, json};

use super::comet::Client;
use super::post_form;
use crate::support::Node;
use crate::support::http::http_request;
use crate::support::node::{NodePlan, center};
use crate::support::wait::until;

const UPSTREAM_KEY: &str = "4ee1aaaa1c343c8e";

/// A Bayeux server that responds to every publish with a delivery on the next poll.
#[derive(Default)]
struct MockUpstream {
    received: Vec<(Value, HeaderMap)>,
    deliveries_by_client: BTreeMap<String, Vec<Value>>,
}

type Shared = Arc<Mutex<MockUpstream>>;

impl MockUpstream {
    fn reply(&mut self, message: &Value, headers: &HeaderMap) -> Vec<Value> {
        self.received.push((message.clone(), headers.clone()));
        let mut reply = json!({"channel": message["channel"], "id": message["id"], "successful": true});
        if message["channel"] == "/meta/handshake" {
            let id = format!("old{}", self.received.len());
            reply["clientId"] = id.as_str().into();
            self.deliveries_by_client.insert(id, Vec::new());
            return vec![reply];
        }
        let is_sticky =
            headers.get("cookie").is_some_and(|all| all.to_str().expect("text").contains("route=7"));
        let session = self.deliveries_by_client.get_mut(message["clientId"].as_str().unwrap_or_default());
        let Some(queue) = session.filter(|_| is_sticky) else {
            return vec![
                json!({"channel": message["channel"], "successful": false, "error": "402::Unknown client"}),
            ];
        };
        if message["channel"] == "/meta/connect" {
            return queue.drain(..).chain([reply]).collect();
        }
        if message["data"].is_object() {
            let data = json!({"statusCode": 0, "chatEnded": false, "chatId": "0001", "alias": "117", "userId": "0075",
                "secureKey": UPSTREAM_KEY, "nextPosition": 2, "messages": [], "echo": message["data"]});
            queue.push(json!({"channel": message["channel"], "data": data}));
        }
        vec![reply]
    }

    fn received_on(&self, channel: &str) -> Vec<(Value, HeaderMap)> {
        self.received.iter().filter(|(message, _)| message["channel"] == channel).cloned().collect()
    }
}

async fn start_upstream() -> (String, Shared) {
    let shared = Shared::default();
    let bayeux =
        async |State(shared): State<Shared>, headers: HeaderMap, Json(messages): Json<Vec<Value>>| {
            let replies: Vec<_> =
                messages.iter().flat_map(|message| shared.lock().reply(message, &headers)).collect();
            ([("set-cookie", "route=7; Path=/")], Json(replies))
        };
    let server = axum::Router::new().route("/old/cometd", axum::routing::post(bayeux));
    let server = server.fallback(async || "upstream").with_state(Arc::clone(&shared));
    let listener = tokio::net::TcpListener::bind("127.0.0.1:0").await.expect("a port");
    let address = listener.local_addr().expect("an address");
    #[expect(clippy::disallowed_methods, reason = "the test's own server")]
    tokio::spawn(async move { axum::serve(listener, server).await });
    (format!("http://{address}/old"), shared)
}

fn configuration(url: &str, share: u32) -> String {
    let gms = "[gms]\nservice = { \"Customer Support\" = \"support\" }";
    format!("{}\n{gms}\n[service.support.gms]\nupstream = \"{url}\"\nshare = {share}\n", center())
}

/// Repeats the handshake and publishes, as a page does after a reload.
async fn reconnect_and_publish(node: &Node, data: Value) -> (Client, Value) {
    let client = Client::handshake(node).await;
    client.publish(data).await;
    let received = client.poll_data().await;
    (client, received)
}

#[tokio::test]
async fn the_key_decides_the_server_after_every_handshake_and_every_change_of_share() {
    let (url, old) = start_upstream().await;
    let node = NodePlan::new().center(&configuration(&url, 100)).start().await;
    let request = json!({"operation": "requestChat", "nickname": "Ada"});
    let (_, ours) = reconnect_and_publish(&node, request.clone()).await;
    assert!(old.lock().received.is_empty());
    let resume =
        |key: &Value| json!({"operation": "requestNotifications", "secureKey": key, "transcriptPosition": 1});
    for share in [50, 100, 0] {
        std::fs::write(node.scratch_dir().join("next.toml"), configuration(&url, share)).expect("written");
        assert!(node.run_cli(&["apply", "next.toml"]).await.status.success());
        for _ in 0..4 {
            assert_eq!(
                reconnect_and_publish(&node, resume(&ours["secureKey"])).await.1["chatId"],
                ours["chatId"]
            );
            let theirs = resume(&json!(UPSTREAM_KEY));
            assert_eq!(reconnect_and_publish(&node, theirs.clone()).await.1["echo"], theirs);
        }
    }
    let (client, theirs) = reconnect_and_publish(&node, request).await;
    assert_eq!(theirs["secureKey"], UPSTREAM_KEY, "new chats start upstream");
    client.publish(resume(&ours["secureKey"])).await;
    assert_eq!(client.poll_data().await["chatId"], ours["chatId"], "one session reaches both servers");

    let leave =
        json!({"channel": "/meta/disconnect", "clientId": client.id, "ext": {"transcriptPosition": "2"}});
    client.post("", &leave).await;
    let (sent, _) = until("the disconnect", async || old.lock().received_on("/meta/disconnect").pop()).await;
    assert_eq!(sent["ext"], leave["ext"]);

    let stray = json!([{"channel": "/service/chatV2/support", "clientId": "old1", "data": resume(&ours["secureKey"])}]);
    assert_eq!(client.post("", &stray).await[0]["advice"]["reconnect"], "handshake");
    let key = ours["secureKey"].as_str().expect("a key");
    assert!(old.lock().received.iter().all(|(message, _)| !message.to_string().contains(key)));
}

#[tokio::test]
async fn upstream_sees_each_clients_own_credentials_and_its_failure_ends_only_the_session() {
    let (url, old) = start_upstream().await;
    let node = NodePlan::new().center(&configuration(&url, 0)).start().await;
    let comet = format!("{}/genesys/cometd", node.public_url());
    let handshake = json!([{"channel": "/meta/handshake", "ext": {"token": "t", "ack": false}}]);
    let mut seen = Vec::new();
    for cookie in ["BAYEUX_BROWSER=any", "other=1"] {
        let request =
            http_request("POST", &comet).header("cookie", cookie).header("apikey", "k").json(&handshake);
        let (_, headers, body) = request.send_raw().await;
        let replies: Value = serde_json::from_slice(&body).expect("JSON");
        let client =
            Client { url: comet.clone(), id: replies[0]["clientId"].as_str().expect("an ID").into() };
        client.publish(json!({"operation": "requestChat"})).await;
        client.poll_data().await;
        let (message, forwarded) = old.lock().received_on("/meta/handshake").pop().expect("a handshake");
        let browser =
            headers["set-cookie"].to_str().expect("text").split(';').next().expect("a cookie").to_owned();
        let cookies = forwarded["cookie"].to_str().expect("text");
        assert!(
            cookies.contains(&browser) && !cookies.contains("=any") && !seen.contains(&browser),
            "{cookies}"
        );
        assert_eq!((&message["ext"], forwarded["apikey"].as_bytes()), (&json!({"token": "t"}), &b"k"[..]));
        seen.push(browser);

        old.lock().deliveries_by_client.clear();
        let poll = json!({"channel": "/meta/connect", "clientId": client.id});
        assert_eq!(client.post("", &poll).await[0]["advice"]["reconnect"], "handshake");
    }
}

#[tokio::test]
async fn forwarding_works_without_root_certificates() {
    let ((url, _), empty) = (start_upstream().await, tempfile::tempdir().expect("a directory"));
    let path = empty.path().display();
    let plan =
        NodePlan::new().env("SSL_CERT_DIR", &path.to_string()).env("SSL_CERT_FILE", &format!("{path}/none"));
    let node = plan.center(&configuration(&url, 0)).start().await;
    let answer =
        post_form(&format!("{}/genesys/2/chat/support", node.public_url()), &[("nickname", "Ada")]).await;
    assert_eq!(answer.text, "upstream");
}
