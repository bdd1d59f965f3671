//! Tests the CometD features that third-party clients use: messages outside an array, messages without ids,
//! JSONP, WebSockets, and a new handshake after the node restarts.

use serde_json::{Value, json};

use super::super::support::http::http_request;
use super::super::support::{Node, Socket};
use super::{assert_well_formed, event_types, gms_node};

const CHANNEL: &str = "/service/chatV2/Customer Support";

pub(super) struct Client {
    pub url: String,
    pub id: String,
}

impl Client {
    pub async fn handshake(node: &Node) -> Self {
        let mut client = Self { url: format!("{}/genesys/cometd", node.public_url()), id: String::new() };
        let hello = json!({"channel": "/meta/handshake", "version": "1.0", "supportedConnectionTypes": ["long-polling"]});
        // Send one message, with no enclosing array and no id, to the path that the JavaScript client uses.
        let responses = client.post("/handshake", &hello).await;
        assert_eq!(
            (&responses[0]["successful"], responses[0].get("id")),
            (&json!(true), None),
            "{responses}"
        );
        client.id = responses[0]["clientId"].as_str().expect("an id").to_owned();
        client
    }

    pub async fn post(&self, path: &str, messages: &Value) -> Value {
        http_request("POST", &format!("{}{path}", self.url)).json(messages).send().await.ok_json()
    }

    pub async fn publish(&self, data: Value) {
        let message = json!({"channel": CHANNEL, "id": "7", "clientId": self.id, "data": data});
        let responses = self.post("/", &json!([message])).await;
        assert_eq!(responses, json!([{"channel": CHANNEL, "id": "7", "successful": true}]));
    }

    pub async fn poll_data(&self) -> Value {
        loop {
            let poll = json!([{"channel": "/meta/connect", "connectionType": "long-polling", "id": 9, "clientId": self.id}]);
            let responses = self.post("/connect", &poll).await;
            let responses = responses.as_array().expect("a list");
            let last = responses.last().expect("the response to the poll");
            assert_eq!(
                (&last["channel"], &last["id"], &last["successful"]),
                (&json!("/meta/connect"), &json!(9), &json!(true))
            );
            if let Some(message) = responses.iter().find(|message| message["channel"] == CHANNEL) {
                assert_well_formed(&message["data"]);
                return message["data"].clone();
            }
        }
    }
}

#[tokio::test]
async fn an_unknown_client_repeats_the_handshake_and_misses_nothing() {
    let mut node = gms_node().await;
    let client = Client::handshake(&node).await;
    client
        .publish(json!({"operation": "requestChat", "nickname": "Ada", "userData": {"Tier": "gold"}}))
        .await;
    let begun = client.poll_data().await;
    assert_eq!(event_types(&begun)[0], "ParticipantJoined");
    let key = &begun["secureKey"];
    client.publish(json!({"operation": "sendMessage", "message": "Hello", "secureKey": key})).await;
    let received = client.poll_data().await;
    assert_eq!(received["messages"][0]["text"], "Hello", "{received}");
    node.kill();
    node.start_and_wait().await;
    let poll = json!({"channel": "/meta/connect", "id": "1", "clientId": client.id, "connectionType": "long-polling"});
    let responses = client.post("", &poll).await;
    let unknown = json!([{"channel": "/meta/connect", "id": "1", "successful": false, "error": "402::Unknown client",
        "advice": {"reconnect": "handshake", "interval": 0}}]);
    assert_eq!(responses, unknown);
    let client = Client::handshake(&node).await;
    let from = begun["nextPosition"].clone();
    client
        .publish(json!({"operation": "requestNotifications", "secureKey": key, "transcriptPosition": from}))
        .await;
    let again = client.poll_data().await;
    assert_eq!(again["messages"], received["messages"], "messages must keep their indexes");
    client.publish(json!({"operation": "refresh", "secureKey": key, "transcriptPosition": -1})).await;
    assert_eq!(
        client.poll_data().await["messages"],
        received["messages"],
        "position -1 must return the newest message"
    );
    client.publish(json!({"operation": "refresh", "secureKey": "nobody's"})).await;
    assert_eq!(client.poll_data().await["errors"][0]["code"], 404);
    client.publish(json!({"operation": "disconnect", "secureKey": key})).await;
    assert_eq!(client.poll_data().await["chatEnded"], true);
}

#[tokio::test]
async fn a_position_lost_in_a_restore_gets_the_whole_transcript_and_live_events() {
    let node = gms_node().await;
    let earlier = Client::handshake(&node).await;
    earlier.publish(json!({"operation": "requestChat", "nickname": "Ada"})).await;
    let begun = earlier.poll_data().await;
    let key = &begun["secureKey"];
    let client = Client::handshake(&node).await;
    client
        .publish(json!({"operation": "requestNotifications", "secureKey": key, "transcriptPosition": 3_000}))
        .await;
    let again = client.poll_data().await;
    assert_eq!(again["messages"][0], begun["messages"][0], "{again}");
    earlier.publish(json!({"operation": "sendMessage", "message": "Hello", "secureKey": key})).await;
    let received = client.poll_data().await;
    assert_eq!(received["messages"][0]["text"], "Hello", "{received}");
}

#[tokio::test]
async fn jsonp_and_websocket_transports_work() {
    let node = gms_node().await;
    let hello = "%5B%7B%22channel%22%3A%22%2Fmeta%2Fhandshake%22%7D%5D";
    let url = format!("{}/genesys/cometd?jsonp=jQuery1&message={hello}", node.public_url());
    let response = http_request("GET", &url).send().await;
    assert!(
        response.content_type.starts_with("text/javascript") && response.text.starts_with("/**/jQuery1([{"),
        "{}",
        response.text
    );
    assert_eq!(
        http_request("GET", &format!("{}/genesys/cometd?jsonp=alert(1)&message={hello}", node.public_url()))
            .send()
            .await
            .status,
        400
    );

    let mut socket =
        Socket::open(&format!("{}/genesys/cometd", node.public_url()), "none").await.expect("a socket");
    assert!(socket.send(&json!([{"channel": "/meta/handshake", "id": "1"}])).await);
    let id = socket.find(|frames| frames[0]["clientId"].as_str().map(ToOwned::to_owned)).await;
    assert!(socket.send(&json!([{"channel": "/meta/connect", "id": "2", "clientId": id}])).await);
    let data = json!({"operation": "requestChat", "firstName": "Ada", "lastName": "Lee"});
    assert!(socket.send(&json!([{"channel": CHANNEL, "id": "3", "clientId": id, "data": data}])).await);
    let begun = socket.find(|frames| {
        (frames[0]["channel"] == CHANNEL).then(|| frames[0]["data"].clone()).filter(Value::is_object)
    });
    assert_eq!(begun.await["messages"][0]["from"]["nickname"], "Ada Lee");
}

/// A CometD client sends `timeout: 0` in its first poll, and after a failed poll. If that value follows a
/// normal long poll, the server assumes that the previous response was lost.
#[tokio::test]
async fn losing_a_poll_response_that_contained_a_message_forces_a_new_handshake() {
    let node = gms_node().await;
    let client = Client::handshake(&node).await;
    let at_once = json!({"channel": "/meta/connect", "clientId": client.id, "advice": {"timeout": 0}});
    assert_eq!(client.post("", &at_once).await[0]["successful"], true, "a client's first poll must succeed");
    client.publish(json!({"operation": "requestChat", "nickname": "Ada"})).await;
    client.poll_data().await;
    assert_eq!(client.post("", &at_once).await[0]["error"], "402::Unknown client");
}
